//! How a replica catches up: it fetches missing requests and checkpoints (the end of section 4.4 of
//! the paper), and reports its status, so that the others retransmit lost messages (TOCS'02).

use super::digest::Digest;
use super::messages::{
    Checkpoint, FetchTarget, Message, Reason, ReplicaStatus, SignedRequest, Vote,
};
use super::monitors::{ReplicationEvent, SequenceNumber};
use super::replica::ReplicaStep;
use super::state::ServiceState;
use bivalent_engine::sim::{ProcessId, Signed};
use std::collections::BTreeSet;
use std::sync::Arc;

/// State transfer and missing requests. Any replica may supply them, even a Byzantine one, because
/// the receiver already knows their digests.
impl ReplicaStep<'_> {
    /// Returns the latest checkpoint ahead of this replica that at least one correct replica is
    /// known to have.
    pub fn latest_certified_checkpoint(&self) -> Option<Checkpoint> {
        let replica = &self.state;
        let mut later = replica.checkpoint_votes.range(replica.last_executed + 1..).rev();
        let announced = later.find_map(|(_, votes)| {
            votes.iter().find(|vote| self.is_vouched_for(vote.digest, votes)).map(|vote| **vote)
        });

        // A NEW-VIEW certifies the checkpoint from which its view starts.
        let view_start = replica.fetch_target.filter(|it| it.sequence > replica.last_executed);
        announced.into_iter().chain(view_start).max_by_key(|checkpoint| checkpoint.sequence)
    }

    /// True if f+1 of the CHECKPOINTs for one sequence number have this digest. One of them is then
    /// from a correct replica.
    fn is_vouched_for(&self, digest: Digest, votes: &[Signed<Checkpoint>]) -> bool {
        let matching = votes.iter().filter(|vote| vote.digest == digest);
        matching.count() as u32 >= self.config.weak_quorum()
    }

    /// Asks the other replicas for the service state at a checkpoint.
    pub fn fetch_state(&mut self, sequence: SequenceNumber) {
        let fetch = self.cx.sign(FetchTarget::State(sequence));
        self.send_to_others(&Message::Fetch(fetch));
    }

    /// Asks the other replicas for the requests that this one knows only by digest.
    pub fn fetch_bodies(&mut self) {
        let replica = &self.state;
        let incomplete = replica.log.values().filter(|entry| entry.awaits_body);
        let proposed = incomplete.filter_map(|entry| entry.pre_prepare).map(|vote| vote.digest);
        let committed = replica.log.values().filter_map(|entry| entry.committed);
        let missing: BTreeSet<Digest> =
            proposed.chain(committed).filter(|digest| !replica.has_request(*digest)).collect();

        for digest in missing {
            let fetch = self.cx.sign(FetchTarget::Request(digest));
            self.send_to_others(&Message::Fetch(fetch));
        }
    }

    /// Replies to a `Fetch` with the request or state, if this replica has it.
    pub fn on_fetch(&mut self, missing: Signed<FetchTarget>) {
        let replica = &self.state;
        let reply = match *missing {
            FetchTarget::Request(digest) => replica.bodies.get(&digest).cloned().map(Message::Body),
            FetchTarget::State(sequence) => {
                let checkpoint = replica.checkpoints.get(&sequence);
                checkpoint.map(|(_, state)| Message::State(sequence, Arc::clone(state)))
            }
        };

        match reply {
            Some(reply) => self.fx.send(missing.signer(), reply),
            None => self.fx.ignored(Reason::NotAvailable),
        }
    }

    /// Handles a fetched request, and resumes the log entries that were waiting for it.
    pub fn on_fetched_request(&mut self, request: &SignedRequest) {
        let digest = Digest::of_request(request);
        let is_in_log = self.state.log.values().any(|entry| {
            let proposed = entry.pre_prepare.map(|pre_prepare| pre_prepare.digest);
            proposed == Some(digest) || entry.committed == Some(digest)
        });
        if !is_in_log || self.state.has_request(digest) {
            return self.fx.ignored(Reason::AlreadyKnown);
        }
        Arc::make_mut(&mut self.state_mut().bodies).insert(digest, Arc::clone(request));

        // A backup can now send its PREPARE. The primary sends none, but may now have prepared.
        let incomplete = self.state.log.values().filter(|entry| entry.awaits_body);
        let pre_prepares = incomplete.filter_map(|entry| entry.pre_prepare);
        let resumed: Vec<Signed<Vote>> = pre_prepares.filter(|it| it.digest == digest).collect();
        for pre_prepare in resumed {
            // The replica may have left the view since it asked. Its VIEW-CHANGE would not report
            // a request that prepared now.
            if self.check_view(pre_prepare.view).is_err() {
                continue;
            }

            if self.is_primary() {
                self.state_mut().entry_mut(pre_prepare.sequence).awaits_body = false;
                self.check_prepared(pre_prepare.sequence);
            } else {
                self.send_prepare(pre_prepare);
            }
        }

        self.execute_ready_requests();
    }

    /// Handles a fetched state, which takes the place of executing all requests up to `sequence`.
    pub fn on_fetched_state(&mut self, sequence: SequenceNumber, state: &Arc<ServiceState>) {
        if sequence <= self.state.last_executed {
            return self.fx.ignored(Reason::AlreadyKnown);
        }

        // The sender may be Byzantine, so the digest must be one that f+1 replicas vouch for, or
        // the one from which the current view starts.
        let digest = Digest::of_state(state);
        let checkpoint = Checkpoint { sequence, digest };
        let votes = self.state.checkpoint_votes_at(sequence);
        if !self.is_vouched_for(digest, votes) && self.state.fetch_target != Some(checkpoint) {
            return self.fx.ignored(Reason::WrongDigest);
        }

        let replica = self.state_mut();
        replica.service = Arc::clone(state);
        replica.last_executed = sequence;
        replica.tentative = None;
        replica.status_attempts = 0;
        replica.fetch_target.take_if(|target| target.sequence <= sequence);
        Arc::make_mut(&mut replica.checkpoints).insert(sequence, (digest, Arc::clone(state)));
        self.emit_event(ReplicationEvent::Restored { sequence });

        // The replica goes on as if it had taken this checkpoint itself.
        self.dequeue_executed_requests();
        self.release_reads();
        self.announce_checkpoint(checkpoint);
        self.execute_ready_requests();
    }
}

/// Retransmission. The receiver asks for it, so a sender need not track what has arrived.
impl ReplicaStep<'_> {
    /// Handles the status timer: multicasts this replica's status, and fetches whatever it knows to
    /// be missing.
    pub fn on_status_timer(&mut self) {
        let status = self.cx.sign(ReplicaStatus {
            view: self.state.view,
            stable: self.state.low_water_mark,
            executed: self.state.last_executed,
        });
        self.send_to_others(&Message::Status(status));

        // A view change may be stuck because this replica's own VIEW-CHANGE was lost.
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

    /// Handles another replica's status by retransmitting the messages that it seems to lack.
    pub fn on_status(&mut self, status: Signed<ReplicaStatus>) {
        let from = status.signer();
        if !self.config.is_replica(from) || from == self.cx.me {
            return self.fx.ignored(Reason::WrongRole);
        }

        // The checkpoints after its last stable one.
        for (&sequence, &(digest, _)) in self.state.checkpoints.range(status.stable + 1..) {
            let vote = self.cx.sign(Checkpoint { sequence, digest });
            self.fx.send(from, Message::Checkpoint(vote));
        }

        // What it needs to reach this replica's view or, if it is there, to make progress in it.
        if !self.state.active {
            if let Some(change) = self.state.view_changes.get(&self.cx.me)
                && change.view >= status.view
            {
                self.fx.send(from, Message::ViewChange(Arc::clone(change)));
            }
        } else if status.view < self.state.view {
            self.resend_new_view(from);
        } else if status.view == self.state.view {
            self.resend_votes(from, status.executed);
        }
    }

    /// Sends the NEW-VIEW of the current view to a replica that has missed it. Any replica can do
    /// so, because the message has the primary's signature.
    pub fn resend_new_view(&mut self, to: ProcessId) {
        if let Some(new_view) = &self.state.new_view {
            self.fx.send(to, Message::NewView(Arc::clone(new_view)));
        }
    }

    /// Retransmits this replica's messages of the current view for the sequence numbers after
    /// `executed`.
    fn resend_votes(&mut self, to: ProcessId, executed: SequenceNumber) {
        let me = self.cx.me;
        for (_, entry) in self.state.log.range(executed + 1..) {
            let Some(pre_prepare) = entry.pre_prepare else { continue };
            if pre_prepare.signer() == me {
                let request = self.state.bodies.get(&pre_prepare.digest).cloned();
                self.fx.send(to, Message::PrePrepare(pre_prepare, request));
            }

            for vote in entry.prepares.iter().chain(&entry.commits) {
                if vote.signer() == me {
                    self.fx.send(to, Message::Vote(*vote));
                }
            }
        }
    }
}
