//! Checkpoints and garbage collection: section 4.3 of the paper.
//!
//! A replica cannot discard a request from its log just because it has executed it: a view change
//! may still need the request's certificate. It first needs proof that enough replicas have reached
//! the same later state. That state then replaces the log, both in view changes and for replicas
//! that have fallen behind.

use super::digest::Digest;
use super::messages::{Checkpoint, Message, Output, Reason};
use super::monitors::SequenceNumber;
use super::replica::{ReplicaStep, insert_by_signer};
use bivalent_engine::sim::Signed;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of sequence numbers for which CHECKPOINT messages are stored.
const MAX_PENDING_CHECKPOINTS: usize = 32;

impl ReplicaStep<'_> {
    /// Takes a checkpoint: keeps a copy of the service state, and multicasts its digest in a
    /// CHECKPOINT. Called after executing each K-th sequence number.
    pub fn take_checkpoint(&mut self, sequence: SequenceNumber) {
        let state = Arc::clone(&self.state.service);
        let digest = Digest::of_state(&state);
        Arc::make_mut(&mut self.state_mut().checkpoints).insert(sequence, (digest, state));
        self.announce_checkpoint(Checkpoint { sequence, digest });
    }

    /// Multicasts CHECKPOINT for a state that this replica has. Its own message counts too.
    pub fn announce_checkpoint(&mut self, checkpoint: Checkpoint) {
        let vote = self.cx.sign(checkpoint);
        self.send_to_others(&Message::Checkpoint(vote));
        self.count_checkpoint(vote);
    }

    /// Handles CHECKPOINT. It names no view, and is accepted during a view change too.
    pub fn on_checkpoint(&mut self, vote: Signed<Checkpoint>) {
        if vote.sequence <= self.state.low_water_mark {
            return self.fx.ignored(Reason::AlreadyKnown);
        }

        // A proof consists of messages from different replicas, so each has one vote.
        let signer = vote.signer();
        let counted = self.state.checkpoint_votes_at(vote.sequence);
        if counted.iter().any(|other| other.signer() == signer) {
            return self.fx.ignored(Reason::AlreadyCounted);
        }
        if !self.config.is_replica(signer) || signer == self.cx.me {
            return self.fx.ignored(Reason::WrongRole);
        }

        self.count_checkpoint(vote);
    }

    /// Logs a CHECKPOINT, and makes the checkpoint stable if that completes its proof.
    fn count_checkpoint(&mut self, vote: Signed<Checkpoint>) {
        let sequence = vote.sequence;

        // Without a limit, a Byzantine replica could fill the log with invented checkpoints.
        let pending = Arc::make_mut(&mut self.state_mut().checkpoint_votes);
        insert_by_signer(pending.entry(sequence).or_default(), vote);
        if pending.len() > MAX_PENDING_CHECKPOINTS {
            pending.pop_last();
        }

        // A replica that has not reached this checkpoint needs its log to get there.
        let Some(&(digest, _)) = self.state.checkpoints.get(&sequence) else { return };

        // The proof of correctness is 2f+1 CHECKPOINTs with the same sequence number and digest. At
        // least f+1 are from correct replicas, from which any other can get the state.
        let votes = self.state.checkpoint_votes_at(sequence).iter();
        let proof: Vec<_> = votes.filter(|vote| vote.digest == digest).copied().collect();
        if proof.len() as u32 >= self.config.quorum {
            self.make_checkpoint_stable(sequence, proof);
        }
    }

    /// Records a stable checkpoint: advances the water marks, and discards what it replaces.
    pub fn make_checkpoint_stable(
        &mut self,
        sequence: SequenceNumber,
        proof: Vec<Signed<Checkpoint>>,
    ) {
        // The low water mark h is the last stable checkpoint. The high water mark H = h + L moves
        // with it. The log size L is k in OSDI'99.
        let replica = self.state_mut();
        replica.low_water_mark = sequence;
        replica.proof = proof;
        replica.last_assigned = replica.last_assigned.max(sequence);

        // Garbage collection: the messages up to this sequence number go, and so do all earlier
        // checkpoints.
        replica.log = replica.log.split_off(&(sequence + 1));
        Arc::make_mut(&mut replica.checkpoint_votes).retain(|other, _| *other > sequence);
        Arc::make_mut(&mut replica.checkpoints).retain(|other, _| *other >= sequence);
        replica.fetch_target.take_if(|target| target.sequence <= sequence);
        self.discard_unneeded_requests();
        self.fx.output(Output::CheckpointStable(sequence));

        // Proposals that were above the old high water mark can now go ahead.
        self.log_new_view_pre_prepares();
        self.propose_queued_requests();
    }

    /// Discards the requests to which neither the queue nor the log refers.
    fn discard_unneeded_requests(&mut self) {
        let replica = self.state_mut();
        let mut needed: BTreeSet<_> = replica.waiting.iter().map(|(_, digest)| *digest).collect();
        for entry in replica.log.values() {
            needed.extend(entry.pre_prepare.iter().map(|pre_prepare| pre_prepare.digest));
            needed.extend(entry.prepared.iter().map(|prepared| prepared.digest));
            needed.extend(entry.committed);
        }
        Arc::make_mut(&mut replica.bodies).retain(|digest, _| needed.contains(digest));
    }
}
