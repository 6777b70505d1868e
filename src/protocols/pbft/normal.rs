//! Normal-case operation: section 4.2 of the paper.
//!
//! The functions follow one request through the three phases: pre-prepare, prepare and commit. The
//! first two fix its place within a view, and the third makes that place survive a view change.
//!
//! The paper's v, n, d and m are `view`, `sequence`, `digest` and `request`. Its 2f+1 is
//! `config.quorum`. No handler verifies a signature, because a `Signed` value cannot be forged: it
//! only checks who the signer is.
//!
//! Each method of `self.config.bug` names a rule, which holds unless an injected bug breaks it.
//! `self.byzantine` has no effect on a correct replica.

use super::byzantine::Behaviour;
use super::digest::Digest;
use super::messages::{
    Message, Output, Phase, PreparedCertificate, PreparedClaim, Reason, SignedRequest, View, Vote,
};
use super::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use super::replica::{ReplicaStep, insert_by_signer, matches_proposal};
use bivalent_engine::sim::{ProcessId, Signed};
use std::sync::Arc;

/// The maximum number of buffered votes for future views.
const MAX_FUTURE_VOTES: usize = 512;

/// The pre-prepare phase: the primary proposes a sequence number for a request.
impl ReplicaStep<'_> {
    /// Handles REQUEST, from its client or relayed by a backup.
    pub fn on_request(&mut self, from: ProcessId, request: &SignedRequest) {
        if let Err(reason) = self.authenticate(request) {
            return self.fx.ignored(reason);
        }

        // Section 5.1: a read-only request needs no sequence number.
        if request.read_only && self.config.fast_reads {
            return self.on_read(request);
        }

        // Sections 4.1 and 4.2, exactly-once semantics: a client's timestamps increase, so a
        // request that is not newer than the last reply is not executed. If it is the same request,
        // the client has missed that reply, and gets it again.
        let client = request.signer();
        let last_reply = self.last_reply_including_tentative(client);
        if request.timestamp < last_reply.timestamp {
            return self.fx.ignored(Reason::StaleRequest);
        }
        if request.timestamp == last_reply.timestamp {
            let committed = self.last_reply(&self.state.service, client);
            let is_tentative = request.timestamp > committed.timestamp;

            // A tentative execution may never commit in this view. The request must then run the
            // timer, and it is not queued yet if the replica knows it only from a NEW-VIEW.
            if is_tentative {
                self.enqueue(request, Digest::of_request(request));
            }
            return self.send_reply(request, last_reply.result, is_tentative);
        }

        // Section 4.1: a backup relays the request to the primary, which may never have got it.
        let is_active_backup = self.state.active && !self.is_primary();
        if is_active_backup && from == client {
            let primary = self.config.primary(self.state.view);
            self.fx.send(primary, Message::Request(Arc::clone(request)));
            if !self.config.bug.times_relayed_requests() {
                return;
            }
        }

        // Section 4.4: a queued request runs the timer, so a primary that ignores it is replaced.
        self.enqueue(request, Digest::of_request(request));
        self.propose_queued_requests();
    }

    /// At the primary: proposes the queued requests that have no sequence number yet. Those beyond
    /// the high water mark wait for the next stable checkpoint.
    pub fn propose_queued_requests(&mut self) {
        let is_active_primary = self.state.active && self.is_primary();
        if !is_active_primary || self.state.waiting.is_empty() {
            return;
        }

        // A Byzantine primary may stall, or wait until it has two requests to equivocate with.
        if self.byzantine.has_behaviour(Behaviour::Slow) {
            return self.delay_proposal();
        }
        let expects_second_request = self.config.clients > 1 && self.state.bodies.len() < 2;
        if self.byzantine.equivocates() && expects_second_request {
            return;
        }

        while let Some(digest) = self.next_to_propose() {
            self.propose_request(digest);
        }
    }

    /// Assigns a request the next sequence number, and logs and multicasts its PRE-PREPARE.
    pub fn propose_request(&mut self, digest: Digest) {
        let view = self.state.view;
        let sequence = self.state.last_assigned + 1;
        let high = self.high_water_mark();
        let pre_prepare = self.cx.sign(Vote { phase: Phase::PrePrepare, view, sequence, digest });

        let replica = self.state_mut();
        replica.last_assigned = sequence;
        replica.entry_mut(sequence).pre_prepare = Some(pre_prepare);
        self.record_pre_prepared(pre_prepare);

        // The request travels outside the signed part, so that a view change can quote the
        // PRE-PREPARE without it.
        if self.byzantine.equivocates() {
            self.equivocate(pre_prepare);
        } else {
            let request = self.state.bodies.get(&digest).cloned();
            self.send_to_others(&Message::PrePrepare(pre_prepare, request));
        }

        self.emit_event(ReplicationEvent::Assigned { sequence, high });
        self.check_prepared(sequence);
    }

    /// At a backup: handles PRE-PREPARE.
    pub fn on_pre_prepare(&mut self, pre_prepare: Signed<Vote>, request: Option<&SignedRequest>) {
        // An accomplice of a Byzantine primary checks nothing.
        if self.try_collude(pre_prepare) {
            return;
        }

        if let Err(reason) = self.validate_pre_prepare(pre_prepare, request) {
            self.buffer_future_vote(pre_prepare);
            return self.fx.ignored(reason);
        }

        if let Some(request) = request {
            self.enqueue(request, pre_prepare.digest);
        }
        self.accept_pre_prepare(pre_prepare);
    }

    /// Checks the four conditions under which a backup accepts a PRE-PREPARE.
    fn validate_pre_prepare(
        &self,
        pre_prepare: Signed<Vote>,
        request: Option<&SignedRequest>,
    ) -> Result<(), Reason> {
        let Vote { phase, view, sequence, digest } = *pre_prepare;

        // The view: the backup is in it, and its primary has signed the PRE-PREPARE.
        self.check_view(view)?;
        let primary = self.config.primary(view);
        let is_from_primary = pre_prepare.signer() == primary && phase == Phase::PrePrepare;
        if !is_from_primary || self.cx.me == primary {
            return Err(Reason::WrongRole);
        }

        // The water marks, h < n ≤ H: a faulty primary could otherwise use up the sequence numbers
        // with one proposal.
        self.check_water_marks(sequence)?;

        // No conflict: the backup accepts one digest per view and sequence number. If the primary
        // equivocates, at most one of its proposals can therefore gather a quorum.
        if let Some(entry) = self.state.log.get(&sequence)
            && let Some(accepted) = entry.pre_prepare
        {
            if accepted.digest == digest {
                return Err(Reason::AlreadyKnown);
            }
            return Err(Reason::ConflictingProposal);
        }

        // The request: a client has signed it, and d is its digest. All later votes name only the
        // digest, so this check is what makes them votes for the same request.
        let request = request.or_else(|| self.state.bodies.get(&digest)).ok_or(Reason::Invalid)?;
        self.authenticate(request)?;
        if Digest::of_request(request) != digest && self.config.bug.checks_digest() {
            return Err(Reason::WrongDigest);
        }

        Ok(())
    }

    /// Logs a PRE-PREPARE of the current view, and enters the prepare phase.
    pub fn accept_pre_prepare(&mut self, pre_prepare: Signed<Vote>) {
        let Vote { sequence, digest, .. } = *pre_prepare;
        let has_request = self.state.has_request(digest);
        if let Some(request) = self.state.bodies.get(&digest).cloned() {
            self.enqueue(&request, digest);
        }

        let entry = self.state_mut().entry_mut(sequence);
        entry.pre_prepare = Some(pre_prepare);
        entry.awaits_body = !has_request;
        self.record_pre_prepared(pre_prepare);

        let high = self.high_water_mark();
        self.emit_event(ReplicationEvent::Assigned { sequence, high });

        // The PRE-PREPAREs in a NEW-VIEW come without their requests. A backup that lacks one sends
        // its PREPARE after fetching it.
        if has_request {
            self.send_prepare(pre_prepare);
        }
    }
}

/// The prepare and commit phases: the replicas vote twice on the primary's proposal.
impl ReplicaStep<'_> {
    /// Logs and multicasts this backup's PREPARE, which tells the others what the primary has
    /// proposed to it.
    pub fn send_prepare(&mut self, pre_prepare: Signed<Vote>) {
        let prepare = self.cx.sign(Vote { phase: Phase::Prepare, ..*pre_prepare });
        let entry = self.state_mut().entry_mut(prepare.sequence);
        entry.awaits_body = false;
        insert_by_signer(&mut entry.prepares, prepare);

        self.send_to_others(&Message::Vote(prepare));
        self.check_prepared(prepare.sequence);
    }

    /// Handles PREPARE or COMMIT. Either is logged even if it has overtaken its PRE-PREPARE.
    pub fn on_vote(&mut self, vote: Signed<Vote>) {
        if let Err(reason) = self.validate_vote(vote) {
            self.buffer_future_vote(vote);
            return self.fx.ignored(reason);
        }

        let entry = self.state_mut().entry_mut(vote.sequence);
        if vote.phase == Phase::Prepare {
            insert_by_signer(&mut entry.prepares, vote);
            self.check_prepared(vote.sequence);
        } else {
            insert_by_signer(&mut entry.commits, vote);
            self.check_committed(vote.sequence);
        }
    }

    /// Checks the conditions under which a replica accepts a PREPARE or a COMMIT.
    fn validate_vote(&self, vote: Signed<Vote>) -> Result<(), Reason> {
        let signer = vote.signer();

        // The vote is for the current view, from another replica, and between the water marks.
        self.check_view(vote.view)?;
        if !self.config.is_replica(signer) || signer == self.cx.me {
            return Err(Reason::WrongRole);
        }
        self.check_water_marks(vote.sequence)?;

        // Only backups send PREPARE. The primary has voted with its PRE-PREPARE, and would
        // otherwise count twice.
        let is_prepare = vote.phase == Phase::Prepare;
        let is_primarys_prepare = is_prepare && signer == self.config.primary(vote.view);
        if is_primarys_prepare || vote.phase == Phase::PrePrepare {
            return Err(Reason::WrongRole);
        }

        // A quorum consists of different replicas, so each has one vote per phase.
        if let Some(entry) = self.state.log.get(&vote.sequence) {
            let counted = if is_prepare { &entry.prepares } else { &entry.commits };
            if counted.iter().any(|other| other.signer() == signer) {
                return Err(Reason::AlreadyCounted);
            }
        }

        Ok(())
    }

    /// Enters the commit phase if the predicate `prepared(m, v, n, i)` has just become true.
    pub fn check_prepared(&mut self, sequence: SequenceNumber) {
        // The log has the request and its PRE-PREPARE.
        let Some(entry) = self.state.log.get(&sequence) else { return };
        let Some(pre_prepare) = entry.pre_prepare else { return };
        if entry.awaits_body || entry.is_prepared_in(pre_prepare.view) {
            return;
        }

        // It also has 2f matching PREPAREs from different backups, which with the primary form a
        // quorum. Any two quorums share a correct replica, so no other request can prepare at this
        // sequence number in this view.
        let needed = self.config.quorum as usize - 1;
        let matching = entry.prepares.iter().filter(|vote| matches_proposal(vote, &pre_prepare));
        let prepares: Vec<Signed<Vote>> = matching.copied().take(needed).collect();
        if prepares.len() == needed {
            self.send_commit(sequence, PreparedCertificate { pre_prepare, prepares });
        }
    }

    /// Records that a request has prepared, and logs and multicasts this replica's COMMIT.
    fn send_commit(&mut self, sequence: SequenceNumber, certificate: PreparedCertificate) {
        let Vote { view, digest, .. } = *certificate.pre_prepare;
        let commit = self.cx.sign(Vote { phase: Phase::Commit, ..*certificate.pre_prepare });

        // The certificate is kept for view changes. With MACs, it would convince no other replica.
        let proof = if self.config.macs { None } else { Some(certificate) };
        let entry = self.state_mut().entry_mut(sequence);
        entry.prepared = Some(Arc::new(PreparedClaim { view, sequence, digest, proof }));
        insert_by_signer(&mut entry.commits, commit);

        // Being prepared is not enough to execute the request. This replica may be the only one
        // that has prepared it, and a view change can go ahead without this replica.
        let is_committed = entry.committed.is_some();
        if !self.config.bug.waits_for_commits() && !is_committed {
            self.mark_committed(view, sequence, digest);
        }

        self.fx.output(Output::Prepared(view, sequence, digest));
        self.send_to_others(&Message::Vote(commit));

        // The other COMMITs may have arrived already. If not, the request may still be executed
        // tentatively (section 5.1).
        self.check_committed(sequence);
        self.execute_ready_requests();
    }

    /// Commits a request if the predicate `committed-local(m, v, n, i)` has just become true.
    fn check_committed(&mut self, sequence: SequenceNumber) {
        // The request is prepared here.
        let Some(entry) = self.state.log.get(&sequence) else { return };
        let Some(pre_prepare) = entry.pre_prepare else { return };
        let Vote { view, digest, .. } = *pre_prepare;
        if !entry.is_prepared_in(view) || entry.committed == Some(digest) {
            return;
        }

        // The log has 2f+1 matching COMMITs from different replicas. At least f+1 correct replicas
        // have then prepared the request, which is the predicate `committed(m, v, n)`. Every view
        // change hears from one of them.
        let commits = entry.commits.iter().filter(|vote| matches_proposal(vote, &pre_prepare));
        if (commits.count() as u32) < self.config.quorum {
            return;
        }

        // Requests may commit out of order, but each is executed only after all earlier ones.
        self.mark_committed(view, sequence, digest);
        self.execute_ready_requests();
    }

    fn mark_committed(&mut self, view: View, sequence: SequenceNumber, digest: Digest) {
        self.state_mut().entry_mut(sequence).committed = Some(digest);
        let digest = digest.prefix_u64();
        self.emit_event(ReplicationEvent::Committed { sequence, view, digest });
    }
}

/// Checks that all phases share, the request queue, and early votes.
impl ReplicaStep<'_> {
    /// Checks that the replica accepts normal-case messages of `view` now.
    pub fn check_view(&self, view: View) -> Result<(), Reason> {
        let replica = &self.state;

        // Section 4.4: a replica that has sent VIEW-CHANGE votes no more until the new view begins.
        // Its message would not report a request that prepared afterwards.
        if !replica.active {
            if view == replica.last_active && !self.config.bug.leaves_old_view() {
                return Ok(());
            }
            return Err(Reason::ChangingView(replica.view));
        }

        if view != replica.view {
            return Err(Reason::OtherView(replica.view));
        }
        Ok(())
    }

    /// Checks that a request comes from a client and, with MACs, is authentic for this replica.
    fn authenticate(&self, request: &SignedRequest) -> Result<(), Reason> {
        let signer = request.signer();
        let is_client = !self.config.is_replica(signer) && signer.0 < self.cx.processes;
        if !is_client {
            return Err(Reason::Invalid);
        }
        if self.config.macs && request.invalid_macs.contains(self.cx.me) {
            return Err(Reason::InvalidMac);
        }
        Ok(())
    }

    /// Stores a request, and queues it unless it is already queued or executed.
    fn enqueue(&mut self, request: &SignedRequest, digest: Digest) {
        if !self.state.bodies.contains_key(&digest) {
            Arc::make_mut(&mut self.state_mut().bodies).insert(digest, Arc::clone(request));
        }

        let id = RequestId::of(request);
        let is_executed = id.timestamp <= self.last_reply(&self.state.service, id.client).timestamp;
        let is_queued = self.state.waiting.iter().any(|(queued, _)| *queued == id);
        if !is_executed && !is_queued {
            self.state_mut().waiting.push((id, digest));
        }
    }

    /// Returns the first queued request without a sequence number, unless the log is full.
    pub fn next_to_propose(&self) -> Option<Digest> {
        let replica = &self.state;
        self.check_water_marks(replica.last_assigned + 1).ok()?;

        for &(id, digest) in &replica.waiting {
            // A Byzantine primary may starve the first client.
            let is_first_client = id.client.0 == self.config.replicas;
            if is_first_client && self.byzantine.has_behaviour(Behaviour::Starve) {
                continue;
            }

            let mut pre_prepares = replica.log.values().filter_map(|entry| entry.pre_prepare);
            let has_sequence_number = pre_prepares.any(|pre_prepare| pre_prepare.digest == digest);
            if !has_sequence_number {
                return Some(digest);
            }
        }
        None
    }

    /// With MACs: records that a request has pre-prepared here, for the set Q of a later
    /// VIEW-CHANGE.
    pub fn record_pre_prepared(&mut self, pre_prepare: Signed<Vote>) {
        if self.config.macs {
            let Vote { view, sequence, digest, .. } = *pre_prepare;
            let claims = &mut self.state_mut().entry_mut(sequence).pre_prepared;
            claims.retain(|claim| claim.digest != digest);
            claims.push(Arc::new(PreparedClaim { view, sequence, digest, proof: None }));
        }
    }

    /// Keeps a vote that has overtaken the NEW-VIEW of its view, until that view begins here.
    fn buffer_future_vote(&mut self, vote: Signed<Vote>) {
        let replica = &self.state;
        let has_room = replica.future_votes.len() < MAX_FUTURE_VOTES;
        if !replica.is_future_view(vote.view) || !has_room || replica.future_votes.contains(&vote) {
            return;
        }

        // The buffer is sorted, so that the state does not depend on the order of arrival.
        let buffer = &mut self.state_mut().future_votes;
        let index = buffer.partition_point(|other| *other < vote);
        buffer.insert(index, vote);
    }
}
