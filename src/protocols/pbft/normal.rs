//! PBFT's normal-case operation: a request gets its sequence number in three phases, PRE-PREPARE,
//! PREPARE and COMMIT.

use super::digest::Digest;
use super::memory::Entry;
use super::messages::{
    Certificate, Message, Output, Phase, Prepared, Reason, SignedRequest, View, Vote,
};
use super::replica::{Step, log_signed, matches};
use super::traitor::Conduct;
use bivalent_engine::check::{Deed, RequestId, Sequence};
use bivalent_engine::sim::{ProcessId, Signed};
use std::sync::Arc;

/// The maximum number of buffered votes for future views.
const MOST_EARLY: usize = 512;

impl Step<'_> {
    /// Handles REQUEST. The primary assigns it a sequence number. A backup relays it to the primary
    /// and starts its timer.
    pub fn on_request(&mut self, from: ProcessId, request: &SignedRequest) {
        if let Err(reason) = self.readable(request) {
            return self.fx.ignored(reason);
        }
        if request.read && self.rules.reads {
            return self.on_read(request);
        }
        let (client, last) = (request.by(), self.reply_of(request.by()));
        if request.timestamp < last.timestamp {
            return self.fx.ignored(Reason::Old);
        }
        if request.timestamp == last.timestamp {
            return self.answer(request, last.result, self.memory.ahead.is_some());
        }
        let digest = Digest::of_request(request);
        let passes_on = self.memory.active && !self.is_primary() && from == client;
        if passes_on {
            let primary = self.rules.primary(self.memory.view);
            self.fx.send(primary, Message::Request(Arc::clone(request)));
            if self.rules.forgets_what_it_forwards() {
                return;
            }
        }
        self.want(request, digest);
        self.propose_waiting();
    }

    /// Stores a request and queues it for execution.
    fn want(&mut self, request: &SignedRequest, digest: Digest) {
        if !self.memory.bodies.contains_key(&digest) {
            self.edit().bodies.insert(digest, Arc::clone(request));
        }
        let id = RequestId { client: request.by(), timestamp: request.timestamp };
        let last = self.last_reply(&self.memory.state, id.client);
        let is_known = self.memory.waiting.iter().any(|(known, _)| *known == id);
        if id.timestamp > last.timestamp && !is_known {
            self.edit().waiting.push((id, digest));
        }
    }

    /// At the primary: proposes the queued requests that have no sequence number yet, up to the
    /// high water mark.
    pub fn propose_waiting(&mut self) {
        if !self.memory.active || !self.is_primary() || self.memory.waiting.is_empty() {
            return;
        }
        if self.treachery.does(Conduct::Slow) {
            return self.dawdle();
        }
        if self.treachery.equivocates() && self.rules.clients > 1 && self.memory.bodies.len() < 2 {
            // Equivocation needs two different requests, so wait for a second one.
            return;
        }
        while let Some(digest) = self.next_to_propose() {
            self.propose(digest);
        }
    }

    /// Returns the first queued request without a sequence number, unless the log is full.
    pub fn next_to_propose(&self) -> Option<Digest> {
        let memory = &self.memory;
        self.between_marks(memory.assigned + 1).ok()?;
        let starved = |id: &RequestId| {
            self.treachery.does(Conduct::Starve) && id.client.0 == self.rules.replicas
        };
        let has_place = |digest: Digest| {
            let mut proposals = memory.log.values().filter_map(|entry| entry.proposal);
            proposals.any(|proposal| proposal.digest == digest)
        };
        let mut waiting = memory.waiting.iter();
        waiting.find(|(id, digest)| !starved(id) && !has_place(*digest)).map(|(_, digest)| *digest)
    }

    /// Assigns the next sequence number and multicasts PRE-PREPARE with the request.
    pub fn propose(&mut self, digest: Digest) {
        let place = self.memory.assigned + 1;
        let (view, high) = (self.memory.view, self.high());
        let body = self.memory.bodies.get(&digest).cloned();
        let vote = self.cx.sign(Vote { phase: Phase::PrePrepare, view, place, digest });
        let memory = self.edit();
        memory.assigned = place;
        memory.entry(place).proposal = Some(vote);
        self.note_proposed(vote);
        if self.treachery.equivocates() {
            self.equivocate(vote);
        } else {
            self.send_to_others(&Message::PrePrepare(vote, body));
        }
        self.deed(Deed::Took { place, high });
        self.check_prepared(place);
    }

    /// Handles PRE-PREPARE. It is accepted if no other was for this view and sequence number, and
    /// the request matches its digest.
    pub fn on_pre_prepare(&mut self, vote: Signed<Vote>, body: Option<&SignedRequest>) {
        if self.conspire(vote) {
            return;
        }
        if let Err(reason) = self.acceptable(vote, body) {
            self.keep_early(vote);
            return self.fx.ignored(reason);
        }
        if let Some(body) = body {
            self.want(body, vote.digest);
        }
        self.accept(vote);
    }

    fn acceptable(&self, vote: Signed<Vote>, body: Option<&SignedRequest>) -> Result<(), Reason> {
        let Vote { phase, view, place, digest } = *vote;
        self.takes_part(view)?;
        let primary = self.rules.primary(view);
        if vote.by() != primary || self.cx.me == primary || phase != Phase::PrePrepare {
            return Err(Reason::WrongRole);
        }
        self.between_marks(place)?;
        match self.memory.log.get(&place).and_then(|entry| entry.proposal) {
            Some(known) if known.digest == digest => return Err(Reason::Known),
            Some(_) => return Err(Reason::OtherProposal),
            None => {}
        }
        let body = body.or_else(|| self.memory.bodies.get(&digest)).ok_or(Reason::Invalid)?;
        self.readable(body)?;
        let fits = Digest::of_request(body) == digest || self.rules.takes_any_body();
        if fits { Ok(()) } else { Err(Reason::WrongDigest) }
    }

    /// Logs a PRE-PREPARE of the current view, and sends PREPARE unless the request body is
    /// missing.
    pub fn accept(&mut self, vote: Signed<Vote>) {
        let Vote { place, digest, .. } = *vote;
        let knows = self.memory.knows(digest);
        if let Some(body) = self.memory.bodies.get(&digest).cloned() {
            self.want(&body, digest);
        }
        let entry = self.edit().entry(place);
        entry.proposal = Some(vote);
        entry.owes = !knows;
        self.note_proposed(vote);
        let high = self.high();
        self.deed(Deed::Took { place, high });
        if knows {
            self.prepare(vote);
        }
    }

    /// Logs this replica's PREPARE and multicasts it.
    pub fn prepare(&mut self, proposal: Signed<Vote>) {
        let vote = self.cx.sign(Vote { phase: Phase::Prepare, ..*proposal });
        let entry = self.edit().entry(vote.place);
        entry.owes = false;
        log_signed(&mut entry.prepares, vote);
        self.send_to_others(&Message::Vote(vote));
        self.check_prepared(vote.place);
    }

    /// With MACs: records a pre-prepared request in the set Q.
    pub fn note_proposed(&mut self, vote: Signed<Vote>) {
        if self.rules.macs {
            let Vote { view, place, digest, .. } = *vote;
            let proposed = &mut self.edit().entry(place).proposed;
            proposed.retain(|known| known.digest != digest);
            proposed.push(Arc::new(Prepared { view, place, digest, proof: None }));
        }
    }

    /// Handles PREPARE or COMMIT: logs at most one per replica, and checks for a quorum.
    pub fn on_vote(&mut self, vote: Signed<Vote>) {
        if let Err(reason) = self.countable(vote) {
            self.keep_early(vote);
            return self.fx.ignored(reason);
        }
        let entry = self.edit().entry(vote.place);
        match vote.phase {
            Phase::Prepare => log_signed(&mut entry.prepares, vote),
            _ => log_signed(&mut entry.commits, vote),
        }
        match vote.phase {
            Phase::Prepare => self.check_prepared(vote.place),
            _ => self.check_committed(vote.place),
        }
    }

    fn countable(&self, vote: Signed<Vote>) -> Result<(), Reason> {
        self.takes_part(vote.view)?;
        if !self.rules.is_replica(vote.by()) || vote.by() == self.cx.me {
            return Err(Reason::WrongRole);
        }
        self.between_marks(vote.place)?;
        let entry = self.memory.log.get(&vote.place);
        let counted = |votes: fn(&Entry) -> &Vec<Signed<Vote>>| {
            entry.is_some_and(|entry| votes(entry).iter().any(|known| known.by() == vote.by()))
        };
        match vote.phase {
            Phase::PrePrepare => Err(Reason::WrongRole),
            // The PRE-PREPARE stands in for the primary's PREPARE, so none from the primary is
            // counted.
            Phase::Prepare if vote.by() == self.rules.primary(vote.view) => Err(Reason::WrongRole),
            Phase::Prepare if counted(|entry| &entry.prepares) => Err(Reason::Counted),
            Phase::Commit if counted(|entry| &entry.commits) => Err(Reason::Counted),
            _ => Ok(()),
        }
    }

    /// Buffers a vote for a view that this replica has not entered yet.
    fn keep_early(&mut self, vote: Signed<Vote>) {
        let memory = &self.memory;
        let is_early = vote.view > memory.view || vote.view == memory.view && !memory.active;
        if is_early && memory.early.len() < MOST_EARLY && !memory.early.contains(&vote) {
            let early = &mut self.edit().early;
            let place = early.partition_point(|known| (**known, known.by()) < (*vote, vote.by()));
            early.insert(place, vote);
        }
    }

    /// Checks prepared(m, v, n, i): the request, its PRE-PREPARE and matching PREPAREs from 2f
    /// backups. If it holds, multicasts COMMIT.
    pub fn check_prepared(&mut self, place: Sequence) {
        let Some(entry) = self.memory.log.get(&place) else { return };
        let Some(proposal) = entry.proposal else { return };
        let Vote { view, digest, .. } = *proposal;
        let is_done = entry.prepared.as_ref().is_some_and(|known| known.view == view);
        let matching = entry.prepares.iter().filter(|vote| matches(vote, &proposal)).copied();
        let prepares: Vec<Signed<Vote>> = matching.take(self.rules.quorum as usize - 1).collect();
        let has_enough = prepares.len() as u32 + 1 >= self.rules.quorum;
        if is_done || entry.owes || !has_enough {
            return;
        }
        let proof = (!self.rules.macs).then_some(Certificate { proposal, prepares });
        let vote = self.cx.sign(Vote { phase: Phase::Commit, ..*proposal });
        let is_enough = self.rules.skips_commits();
        let entry = self.edit().entry(place);
        entry.prepared = Some(Arc::new(Prepared { view, place, digest, proof }));
        log_signed(&mut entry.commits, vote);
        if is_enough && entry.committed.is_none() {
            entry.committed = Some(digest);
            self.deed(Deed::Committed { place, view, digest: digest.word() });
        }
        self.tell(Output::Prepared(view, place, digest));
        self.send_to_others(&Message::Vote(vote));
        self.check_committed(place);
        self.execute();
    }

    /// Checks committed-local(m, v, n, i): prepared, and matching COMMITs from 2f+1 replicas. If it
    /// holds, executes.
    fn check_committed(&mut self, place: Sequence) {
        let Some(entry) = self.memory.log.get(&place) else { return };
        let Some(proposal) = entry.proposal else { return };
        let Vote { view, digest, .. } = *proposal;
        let is_prepared = entry.prepared.as_ref().is_some_and(|known| known.view == view);
        let count = entry.commits.iter().filter(|vote| matches(vote, &proposal)).count() as u32;
        if !is_prepared || count < self.rules.quorum || entry.committed == Some(digest) {
            return;
        }
        self.edit().entry(place).committed = Some(digest);
        self.deed(Deed::Committed { place, view, digest: digest.word() });
        self.execute();
    }

    /// Checks that normal-case messages of `view` are accepted now.
    fn takes_part(&self, view: View) -> Result<(), Reason> {
        let memory = &self.memory;
        if memory.active {
            return if view == memory.view { Ok(()) } else { Err(Reason::OtherView(memory.view)) };
        }
        if self.rules.lingers() && view == memory.last_active {
            return Ok(());
        }
        Err(Reason::Changing(memory.view))
    }

    /// Checks that a request comes from a client and, with MACs, is authentic for this replica.
    fn readable(&self, request: &SignedRequest) -> Result<(), Reason> {
        let client = request.by();
        if self.rules.is_replica(client) || client.0 >= self.cx.processes {
            return Err(Reason::Invalid);
        }
        let spoiled = self.rules.macs && request.unreadable.contains(self.cx.me);
        if spoiled { Err(Reason::Unreadable) } else { Ok(()) }
    }
}
