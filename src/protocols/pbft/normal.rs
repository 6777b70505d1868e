//! PBFT's normal-case operation: a request gets its sequence number in three phases, PRE-PREPARE,
//! PREPARE and COMMIT.

use super::byzantine::Behaviour;
use super::digest::Digest;
use super::messages::{
    Message, Output, Phase, PreparedCertificate, PreparedClaim, Reason, SignedRequest, View, Vote,
};
use super::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use super::replica::{ReplicaStep, insert_by_signer, matches_proposal};
use super::state::LogEntry;
use bivalent_engine::sim::{ProcessId, Signed};
use std::sync::Arc;

/// The maximum number of buffered votes for future views.
const MAX_FUTURE_VOTES: usize = 512;

/// The three phases, in the order of the paper's section 4.2.
impl ReplicaStep<'_> {
    /// Handles REQUEST. The primary assigns it a sequence number. A backup relays it to the primary
    /// and starts its timer.
    pub fn on_request(&mut self, from: ProcessId, request: &SignedRequest) {
        if let Err(reason) = self.authenticate(request) {
            return self.fx.ignored(reason);
        }
        if request.read_only && self.config.fast_reads {
            return self.on_read(request);
        }
        let client = request.signer();
        let last = self.last_reply_including_tentative(request.signer());
        if request.timestamp < last.timestamp {
            return self.fx.ignored(Reason::StaleRequest);
        }
        if request.timestamp == last.timestamp {
            return self.send_reply(request, last.result, self.state.tentative.is_some());
        }
        let digest = Digest::of_request(request);
        let passes_on = self.state.active && !self.is_primary() && from == client;
        if passes_on {
            let primary = self.config.primary(self.state.view);
            self.fx.send(primary, Message::Request(Arc::clone(request)));
            if self.config.skips_timer_when_relaying() {
                return;
            }
        }
        self.enqueue(request, digest);
        self.propose_queued_requests();
    }

    /// Assigns the next sequence number and multicasts PRE-PREPARE with the request.
    pub fn propose_request(&mut self, digest: Digest) {
        let sequence = self.state.last_assigned + 1;
        let view = self.state.view;
        let high = self.high_water_mark();
        let body = self.state.bodies.get(&digest).cloned();
        let vote = self.cx.sign(Vote { phase: Phase::PrePrepare, view, sequence, digest });
        let replica = self.state_mut();
        replica.last_assigned = sequence;
        replica.entry_mut(sequence).pre_prepare = Some(vote);
        self.record_pre_prepared(vote);
        if self.byzantine.equivocates() {
            self.equivocate(vote);
        } else {
            self.send_to_others(&Message::PrePrepare(vote, body));
        }
        self.emit_event(ReplicationEvent::Assigned { sequence, high });
        self.check_prepared(sequence);
    }

    /// Handles PRE-PREPARE. It is accepted if the request matches its digest and no other
    /// PRE-PREPARE was accepted for this view and sequence number.
    pub fn on_pre_prepare(&mut self, vote: Signed<Vote>, body: Option<&SignedRequest>) {
        if self.try_collude(vote) {
            return;
        }
        if let Err(reason) = self.validate_pre_prepare(vote, body) {
            self.buffer_future_vote(vote);
            return self.fx.ignored(reason);
        }
        if let Some(body) = body {
            self.enqueue(body, vote.digest);
        }
        self.accept_pre_prepare(vote);
    }

    fn validate_pre_prepare(
        &self,
        vote: Signed<Vote>,
        body: Option<&SignedRequest>,
    ) -> Result<(), Reason> {
        let Vote { phase, view, sequence, digest } = *vote;
        self.check_view(view)?;
        let primary = self.config.primary(view);
        if vote.signer() != primary || self.cx.me == primary || phase != Phase::PrePrepare {
            return Err(Reason::WrongRole);
        }
        self.check_water_marks(sequence)?;
        match self.state.log.get(&sequence).and_then(|entry| entry.pre_prepare) {
            Some(known) if known.digest == digest => return Err(Reason::AlreadyKnown),
            Some(_) => return Err(Reason::ConflictingProposal),
            None => {}
        }
        let body = body.or_else(|| self.state.bodies.get(&digest)).ok_or(Reason::Invalid)?;
        self.authenticate(body)?;
        let fits = Digest::of_request(body) == digest || self.config.skips_digest_check();
        if fits { Ok(()) } else { Err(Reason::WrongDigest) }
    }

    /// Logs a PRE-PREPARE of the current view, and sends PREPARE unless the request body is
    /// missing.
    pub fn accept_pre_prepare(&mut self, vote: Signed<Vote>) {
        let Vote { sequence, digest, .. } = *vote;
        let knows = self.state.has_request(digest);
        if let Some(body) = self.state.bodies.get(&digest).cloned() {
            self.enqueue(&body, digest);
        }
        let entry = self.state_mut().entry_mut(sequence);
        entry.pre_prepare = Some(vote);
        entry.awaits_body = !knows;
        self.record_pre_prepared(vote);
        let high = self.high_water_mark();
        self.emit_event(ReplicationEvent::Assigned { sequence, high });
        if knows {
            self.send_prepare(vote);
        }
    }

    /// Logs this replica's PREPARE and multicasts it.
    pub fn send_prepare(&mut self, proposal: Signed<Vote>) {
        let vote = self.cx.sign(Vote { phase: Phase::Prepare, ..*proposal });
        let entry = self.state_mut().entry_mut(vote.sequence);
        entry.awaits_body = false;
        insert_by_signer(&mut entry.prepares, vote);
        self.send_to_others(&Message::Vote(vote));
        self.check_prepared(vote.sequence);
    }

    /// Handles PREPARE or COMMIT: logs at most one per replica, and checks for a quorum.
    pub fn on_vote(&mut self, vote: Signed<Vote>) {
        if let Err(reason) = self.validate_vote(vote) {
            self.buffer_future_vote(vote);
            return self.fx.ignored(reason);
        }
        let entry = self.state_mut().entry_mut(vote.sequence);
        match vote.phase {
            Phase::Prepare => insert_by_signer(&mut entry.prepares, vote),
            _ => insert_by_signer(&mut entry.commits, vote),
        }
        match vote.phase {
            Phase::Prepare => self.check_prepared(vote.sequence),
            _ => self.check_committed(vote.sequence),
        }
    }

    fn validate_vote(&self, vote: Signed<Vote>) -> Result<(), Reason> {
        self.check_view(vote.view)?;
        if !self.config.is_replica(vote.signer()) || vote.signer() == self.cx.me {
            return Err(Reason::WrongRole);
        }
        self.check_water_marks(vote.sequence)?;
        let entry = self.state.log.get(&vote.sequence);
        let counted = |votes: fn(&LogEntry) -> &Vec<Signed<Vote>>| {
            entry.is_some_and(|entry| {
                votes(entry).iter().any(|known| known.signer() == vote.signer())
            })
        };
        match vote.phase {
            Phase::PrePrepare => Err(Reason::WrongRole),
            // The PRE-PREPARE stands in for the primary's PREPARE, so none from the primary is
            // counted.
            Phase::Prepare if vote.signer() == self.config.primary(vote.view) => {
                Err(Reason::WrongRole)
            }
            Phase::Prepare if counted(|entry| &entry.prepares) => Err(Reason::AlreadyCounted),
            Phase::Commit if counted(|entry| &entry.commits) => Err(Reason::AlreadyCounted),
            _ => Ok(()),
        }
    }

    /// Multicasts COMMIT if the request at `sequence` has just become prepared: the replica has the
    /// request, its PRE-PREPARE and matching PREPAREs from 2f backups.
    pub fn check_prepared(&mut self, sequence: SequenceNumber) {
        let Some(entry) = self.state.log.get(&sequence) else { return };
        let Some(pre_prepare) = entry.pre_prepare else { return };
        let Vote { view, digest, .. } = *pre_prepare;
        let is_done = entry.prepared.as_ref().is_some_and(|known| known.view == view);
        let matching =
            entry.prepares.iter().filter(|vote| matches_proposal(vote, &pre_prepare)).copied();
        let prepares: Vec<Signed<Vote>> = matching.take(self.config.quorum as usize - 1).collect();
        let has_enough = prepares.len() as u32 + 1 >= self.config.quorum;
        if is_done || entry.awaits_body || !has_enough {
            return;
        }
        let proof = (!self.config.macs).then_some(PreparedCertificate { pre_prepare, prepares });
        let vote = self.cx.sign(Vote { phase: Phase::Commit, ..*pre_prepare });
        let is_enough = self.config.skips_commits();
        let entry = self.state_mut().entry_mut(sequence);
        entry.prepared = Some(Arc::new(PreparedClaim { view, sequence, digest, proof }));
        insert_by_signer(&mut entry.commits, vote);
        if is_enough && entry.committed.is_none() {
            entry.committed = Some(digest);
            self.emit_event(ReplicationEvent::Committed {
                sequence,
                view,
                digest: digest.prefix_u64(),
            });
        }
        self.emit_output(Output::Prepared(view, sequence, digest));
        self.send_to_others(&Message::Vote(vote));
        self.check_committed(sequence);
        self.execute_ready_requests();
    }

    /// Commits and executes the request at `sequence` if it is prepared and has matching COMMITs
    /// from 2f+1 replicas.
    fn check_committed(&mut self, sequence: SequenceNumber) {
        let Some(entry) = self.state.log.get(&sequence) else { return };
        let Some(proposal) = entry.pre_prepare else { return };
        let Vote { view, digest, .. } = *proposal;
        let is_prepared = entry.prepared.as_ref().is_some_and(|known| known.view == view);
        let count =
            entry.commits.iter().filter(|vote| matches_proposal(vote, &proposal)).count() as u32;
        if !is_prepared || count < self.config.quorum || entry.committed == Some(digest) {
            return;
        }
        self.state_mut().entry_mut(sequence).committed = Some(digest);
        self.emit_event(ReplicationEvent::Committed {
            sequence,
            view,
            digest: digest.prefix_u64(),
        });
        self.execute_ready_requests();
    }
}

/// The request queue, early votes and other helpers.
impl ReplicaStep<'_> {
    /// Stores a request and queues it for execution.
    fn enqueue(&mut self, request: &SignedRequest, digest: Digest) {
        if !self.state.bodies.contains_key(&digest) {
            self.state_mut().bodies.insert(digest, Arc::clone(request));
        }
        let id = RequestId { client: request.signer(), timestamp: request.timestamp };
        let last = self.last_reply(&self.state.service, id.client);
        let is_known = self.state.waiting.iter().any(|(known, _)| *known == id);
        if id.timestamp > last.timestamp && !is_known {
            self.state_mut().waiting.push((id, digest));
        }
    }

    /// At the primary: proposes the queued requests that have no sequence number yet, up to the
    /// high water mark.
    pub fn propose_queued_requests(&mut self) {
        if !self.state.active || !self.is_primary() || self.state.waiting.is_empty() {
            return;
        }
        if self.byzantine.has_behaviour(Behaviour::Slow) {
            return self.delay_proposal();
        }
        if self.byzantine.equivocates() && self.config.clients > 1 && self.state.bodies.len() < 2 {
            // Equivocation needs two different requests, so wait for a second one.
            return;
        }
        while let Some(digest) = self.next_to_propose() {
            self.propose_request(digest);
        }
    }

    /// Returns the first queued request without a sequence number, unless the log is full.
    pub fn next_to_propose(&self) -> Option<Digest> {
        let replica = &self.state;
        self.check_water_marks(replica.last_assigned + 1).ok()?;
        let starved = |id: &RequestId| {
            self.byzantine.has_behaviour(Behaviour::Starve) && id.client.0 == self.config.replicas
        };
        let has_sequence = |digest: Digest| {
            let mut proposals = replica.log.values().filter_map(|entry| entry.pre_prepare);
            proposals.any(|proposal| proposal.digest == digest)
        };
        let mut waiting = replica.waiting.iter();
        waiting
            .find(|(id, digest)| !starved(id) && !has_sequence(*digest))
            .map(|(_, digest)| *digest)
    }

    /// With MACs: records that a request pre-prepared here, for use in a later VIEW-CHANGE.
    pub fn record_pre_prepared(&mut self, vote: Signed<Vote>) {
        if self.config.macs {
            let Vote { view, sequence, digest, .. } = *vote;
            let proposed = &mut self.state_mut().entry_mut(sequence).pre_prepared;
            proposed.retain(|known| known.digest != digest);
            proposed.push(Arc::new(PreparedClaim { view, sequence, digest, proof: None }));
        }
    }

    /// Buffers a vote for a view that this replica has not entered yet.
    fn buffer_future_vote(&mut self, vote: Signed<Vote>) {
        let replica = &self.state;
        let is_early = vote.view > replica.view || vote.view == replica.view && !replica.active;
        if is_early
            && replica.future_votes.len() < MAX_FUTURE_VOTES
            && !replica.future_votes.contains(&vote)
        {
            let early = &mut self.state_mut().future_votes;
            let index =
                early.partition_point(|known| (**known, known.signer()) < (*vote, vote.signer()));
            early.insert(index, vote);
        }
    }

    /// Checks that normal-case messages of `view` are accepted now.
    fn check_view(&self, view: View) -> Result<(), Reason> {
        let replica = &self.state;
        if replica.active {
            return if view == replica.view {
                Ok(())
            } else {
                Err(Reason::OtherView(replica.view))
            };
        }
        if self.config.stays_in_old_view() && view == replica.last_active {
            return Ok(());
        }
        Err(Reason::ChangingView(replica.view))
    }

    /// Checks that a request comes from a client and, with MACs, is authentic for this replica.
    fn authenticate(&self, request: &SignedRequest) -> Result<(), Reason> {
        let client = request.signer();
        if self.config.is_replica(client) || client.0 >= self.cx.processes {
            return Err(Reason::Invalid);
        }
        let spoiled = self.config.macs && request.invalid_macs.contains(self.cx.me);
        if spoiled { Err(Reason::InvalidMac) } else { Ok(()) }
    }
}
