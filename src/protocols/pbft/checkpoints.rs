//! PBFT checkpoints, garbage collection, state transfer and retransmission.

use super::digest::Digest;
use super::messages::{
    Checkpoint, FetchTarget, Message, Output, Reason, ReplicaStatus, SignedRequest,
};
use super::monitors::{ReplicationEvent, SequenceNumber};
use super::replica::{ReplicaStep, insert_by_signer};
use super::state::ServiceState;
use bivalent_engine::sim::{ProcessId, Signed};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of sequence numbers for which CHECKPOINT messages are stored.
const MAX_PENDING_CHECKPOINTS: usize = 32;

impl ReplicaStep<'_> {
    /// Takes a checkpoint of the service state and multicasts its digest in a CHECKPOINT. Called
    /// once per checkpoint interval.
    pub fn take_checkpoint(&mut self, sequence: SequenceNumber) {
        let state = Arc::clone(&self.state.service);
        let digest = Digest::of_state(&state);
        self.state_mut().checkpoints.insert(sequence, (digest, state));
        let vote = self.cx.sign(Checkpoint { sequence, digest });
        self.send_to_others(&Message::Checkpoint(vote));
        self.count_checkpoint(vote);
    }

    /// Handles CHECKPOINT. 2f+1 matching ones make the checkpoint stable.
    pub fn on_checkpoint(&mut self, vote: Signed<Checkpoint>) {
        let votes = self.state.checkpoint_votes.get(&vote.sequence);
        let is_known =
            votes.is_some_and(|all| all.iter().any(|known| known.signer() == vote.signer()));
        let reason = match vote.sequence {
            sequence if sequence <= self.state.low_water_mark => Some(Reason::AlreadyKnown),
            _ if is_known => Some(Reason::AlreadyCounted),
            _ if !self.config.is_replica(vote.signer()) || vote.signer() == self.cx.me => {
                Some(Reason::WrongRole)
            }
            _ => None,
        };
        match reason {
            Some(reason) => self.fx.ignored(reason),
            None => self.count_checkpoint(vote),
        }
    }

    fn count_checkpoint(&mut self, vote: Signed<Checkpoint>) {
        let replica = self.state_mut();
        insert_by_signer(replica.checkpoint_votes.entry(vote.sequence).or_default(), vote);
        if replica.checkpoint_votes.len() > MAX_PENDING_CHECKPOINTS {
            replica.checkpoint_votes.pop_last();
        }
        let Some((digest, _)) = self.state.checkpoints.get(&vote.sequence) else { return };
        let own = Checkpoint { sequence: vote.sequence, digest: *digest };
        let votes = self.state.checkpoint_votes.get(&vote.sequence).into_iter().flatten();
        let proof: Vec<Signed<Checkpoint>> = votes.filter(|vote| ***vote == own).copied().collect();
        if proof.len() as u32 >= self.config.quorum {
            self.make_checkpoint_stable(vote.sequence, proof);
        }
    }

    /// Makes a checkpoint stable: discards the log up to it and advances the water marks.
    pub fn make_checkpoint_stable(
        &mut self,
        sequence: SequenceNumber,
        proof: Vec<Signed<Checkpoint>>,
    ) {
        let replica = self.state_mut();
        replica.low_water_mark = sequence;
        replica.proof = proof;
        replica.log = replica.log.split_off(&(sequence + 1));
        replica.checkpoint_votes = replica.checkpoint_votes.split_off(&(sequence + 1));
        replica.checkpoints = replica.checkpoints.split_off(&sequence);
        replica.fetch_target = replica.fetch_target.filter(|target| target.sequence > sequence);
        replica.last_assigned = replica.last_assigned.max(sequence);
        let mut needed: BTreeSet<Digest> = replica.waiting.iter().map(|(_, d)| *d).collect();
        for entry in replica.log.values() {
            needed.extend(entry.pre_prepare.iter().map(|vote| vote.digest));
            needed.extend(entry.prepared.iter().map(|prepared| prepared.digest));
            needed.extend(entry.committed);
        }
        replica.bodies.retain(|digest, _| needed.contains(digest));
        self.emit_output(Output::CheckpointStable(sequence));
        self.log_new_view_pre_prepares();
        self.propose_queued_requests();
    }

    /// Returns the latest checkpoint ahead of this replica that at least one correct replica is
    /// known to have.
    pub fn latest_certified_checkpoint(&self) -> Option<Checkpoint> {
        let replica = &self.state;
        let mut later = replica.checkpoint_votes.range(replica.last_executed + 1..).rev();
        let found = later.find_map(|(_, votes)| {
            let vouched = |vote: &&Signed<Checkpoint>| {
                let same = votes.iter().filter(|other| ***other == ***vote).count();
                same as u32 >= self.config.weak_quorum()
            };
            votes.iter().find(vouched).map(|vote| **vote)
        });
        let target = replica.fetch_target.filter(|target| target.sequence > replica.last_executed);
        found.into_iter().chain(target).max_by_key(|checkpoint| checkpoint.sequence)
    }

    pub fn fetch_state(&mut self, sequence: SequenceNumber) {
        let fetch = self.cx.sign(FetchTarget::State(sequence));
        self.send_to_others(&Message::Fetch(fetch));
    }

    /// Requests the missing bodies of the requests that this replica knows only by digest.
    pub fn fetch_bodies(&mut self) {
        let replica = &self.state;
        let proposed =
            replica.log.values().filter(|entry| entry.awaits_body).map(|entry| entry.pre_prepare);
        let committed = replica.log.values().filter_map(|entry| entry.committed);
        let all = proposed.flatten().map(|vote| vote.digest).chain(committed);
        let missing: BTreeSet<Digest> =
            all.filter(|digest| !replica.has_request(*digest)).collect();
        for digest in missing {
            let fetch = self.cx.sign(FetchTarget::Request(digest));
            self.send_to_others(&Message::Fetch(fetch));
        }
    }

    /// Replies to a `Fetch` with the request or state, if this replica has it.
    pub fn on_fetch(&mut self, missing: Signed<FetchTarget>) {
        let replica = &self.state;
        let found = match *missing {
            FetchTarget::Request(digest) => replica.bodies.get(&digest).cloned().map(Message::Body),
            FetchTarget::State(sequence) => {
                let held = replica.checkpoints.get(&sequence);
                held.map(|(_, state)| Message::State(sequence, Arc::clone(state)))
            }
        };
        match found {
            Some(message) => self.fx.send(missing.signer(), message),
            None => self.fx.ignored(Reason::NotAvailable),
        }
    }

    /// Handles a fetched request, and resumes the log entries that were waiting for it.
    pub fn on_fetched_request(&mut self, request: &SignedRequest) {
        let digest = Digest::of_request(request);
        let replica = &self.state;
        let is_lacking = replica.log.values().any(|entry| {
            let proposed = entry.pre_prepare.map(|vote| vote.digest);
            proposed == Some(digest) || entry.committed == Some(digest)
        });
        if replica.has_request(digest) || !is_lacking {
            return self.fx.ignored(Reason::AlreadyKnown);
        }
        self.state_mut().bodies.insert(digest, Arc::clone(request));
        let owing = self.state.log.values().filter(|entry| entry.awaits_body);
        let owing: Vec<_> = owing
            .filter_map(|entry| entry.pre_prepare.filter(|vote| vote.digest == digest))
            .collect();
        for proposal in owing {
            if self.is_primary() {
                self.state_mut().entry_mut(proposal.sequence).awaits_body = false;
                self.check_prepared(proposal.sequence);
            } else {
                self.send_prepare(proposal);
            }
        }
        self.execute_ready_requests();
    }

    /// Handles a fetched state. It is installed only if f+1 replicas vouch for its digest.
    pub fn on_fetched_state(&mut self, sequence: SequenceNumber, state: &Arc<ServiceState>) {
        if sequence <= self.state.last_executed {
            return self.fx.ignored(Reason::AlreadyKnown);
        }
        let digest = Digest::of_state(state);
        let vote = Checkpoint { sequence, digest };
        let votes = self.state.checkpoint_votes.get(&sequence).into_iter().flatten();
        let vouched =
            votes.filter(|known| ***known == vote).count() as u32 >= self.config.weak_quorum();
        if !vouched && self.state.fetch_target != Some(vote) {
            return self.fx.ignored(Reason::WrongDigest);
        }
        let replica = self.state_mut();
        replica.service = Arc::clone(state);
        replica.last_executed = sequence;
        replica.tentative = None;
        replica.status_attempts = 0;
        replica.fetch_target = replica.fetch_target.filter(|target| target.sequence > sequence);
        replica.checkpoints.insert(sequence, (digest, Arc::clone(state)));
        self.emit_event(ReplicationEvent::Restored { sequence });
        self.dequeue_executed_requests();
        let vote = self.cx.sign(vote);
        self.send_to_others(&Message::Checkpoint(vote));
        self.count_checkpoint(vote);
        self.execute_ready_requests();
    }

    /// Handles the status timer: multicasts this replica's status and fetches whatever it knows to
    /// be missing.
    pub fn on_status_timer(&mut self) {
        let replica = &self.state;
        let view = replica.view;
        let stable = replica.low_water_mark;
        let executed = replica.last_executed;
        let status = self.cx.sign(ReplicaStatus { view, stable, executed });
        self.send_to_others(&Message::Status(status));
        if !self.state.active
            && let Some(change) = self.state.view_changes.get(&self.cx.me).cloned()
        {
            self.send_to_others(&Message::ViewChange(change));
        }
        if let Some(checkpoint) = self.latest_certified_checkpoint() {
            self.fetch_state(checkpoint.sequence);
        }
        self.fetch_bodies();
        let replica = self.state_mut();
        replica.status_attempts += 1;
        replica.is_status_timer_set = true;
        self.set_status_timer();
    }

    /// Handles another replica's status report by retransmitting the messages that it seems to be
    /// missing.
    pub fn on_status(&mut self, status: Signed<ReplicaStatus>) {
        let from = status.signer();
        if !self.config.is_replica(from) || from == self.cx.me {
            return self.fx.ignored(Reason::WrongRole);
        }
        let replica = Arc::clone(self.state);
        for (&sequence, &(digest, _)) in replica.checkpoints.range(status.stable + 1..) {
            let vote = self.cx.sign(Checkpoint { sequence, digest });
            self.fx.send(from, Message::Checkpoint(vote));
        }
        if !replica.active {
            let own = replica.view_changes.get(&self.cx.me).cloned();
            if let Some(change) = own.filter(|change| change.view >= status.view) {
                self.fx.send(from, Message::ViewChange(change));
            }
        } else if status.view < replica.view {
            if let Some(new_view) = replica.new_view.clone() {
                self.fx.send(from, Message::NewView(new_view));
            }
        } else if status.view == replica.view {
            self.send_votes_again(from, status.executed);
        }
    }

    /// Retransmits this replica's messages of the current view for sequence numbers after
    /// `executed`.
    fn send_votes_again(&mut self, to: ProcessId, executed: SequenceNumber) {
        let replica = Arc::clone(self.state);
        let me = self.cx.me;
        for entry in replica.log.range(executed + 1..).map(|(_, entry)| entry) {
            let Some(proposal) = entry.pre_prepare else { continue };
            if proposal.signer() == me {
                let body = replica.bodies.get(&proposal.digest).cloned();
                self.fx.send(to, Message::PrePrepare(proposal, body));
            }
            let own =
                entry.prepares.iter().chain(&entry.commits).filter(|vote| vote.signer() == me);
            own.for_each(|vote| self.fx.send(to, Message::Vote(*vote)));
        }
    }
}
