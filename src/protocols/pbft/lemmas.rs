//! The safety proof of PBFT and its optimizations, as checks for the random tester.
//!
//! The lemmas constrain only correct processes. A Byzantine replica may have told anyone anything,
//! so it counts toward every quorum. The premise is that any two quorums share a correct replica.
//!
//! **Within a view,** a replica supports one request for each sequence number, and prepares a request
//! only if a quorum supports it. No two requests therefore prepare at the same number. A replica
//! commits a request only if a quorum has prepared it in one view.
//!
//! **Across views,** a view starts only after a quorum has left the earlier ones. A replica that has
//! left a view votes in it no more, and its VIEW-CHANGE reports all that it has prepared after its
//! stable checkpoint. A new view relies on a report only for the numbers after that checkpoint. It
//! follows that no later view supports another request where one has committed or still could.
//!
//! **With MACs,** a VIEW-CHANGE also reports what its sender has supported, up to the capacity of its
//! log. Such a report only confirms that another's claim is not invented (condition A2). Omitting one
//! can therefore delay a view, but cannot make it replace a request.
//!
//! **Checkpoints.** Correct replicas announce the same state for a sequence number, which one of
//! them has reached by execution. A replica discards its log only up to a checkpoint of a quorum.
//!
//! **Replies.** A replica executes tentatively only what it has prepared in its current view. A
//! client accepts a result only if a quorum has prepared the request in one view, so every later
//! view keeps it.
//!
//! **Read-only requests.** A replica answers only after executing what it had prepared when the
//! request first arrived, and the client waits for a quorum. That quorum shares a correct replica
//! with the one that has prepared any write that completed before the read began. A Byzantine
//! client's reads are exempt: they change no state, and that client is promised nothing.

use super::Pbft;
use super::config::Config;
use super::digest::Digest;
use super::messages::{Checkpoint, Message, Output, Phase, Reply, View, ViewChange, Vote};
use super::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use super::process::{Disk, PbftProcess};
use super::state::ReplicaState;
use crate::shared::swarm::{Checked, Lemmas, Transition, require};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;
use std::sync::Arc;

type Step<'a> = Transition<'a, PbftProcess>;

/// The correct replicas that have voted for one request at a sequence number in a view.
#[derive(Clone, Copy, Default)]
struct Votes {
    /// Those that have sent its PRE-PREPARE or a PREPARE.
    supporting: ProcessSet,
    /// Those that have sent a COMMIT.
    prepared: ProcessSet,
}

pub struct PbftLemmas {
    config: Config,
    byzantine: ProcessSet,
    votes: BTreeMap<SequenceNumber, BTreeMap<(View, Digest), Votes>>,
    /// The latest view that each replica has asked for, entered or voted in.
    views: Vec<View>,
    /// The replicas that have sent a VIEW-CHANGE for each view.
    view_changes: BTreeMap<View, ProcessSet>,
    /// For each checkpoint, the digest of its state and the replicas that have announced it.
    checkpoints: BTreeMap<SequenceNumber, (Digest, ProcessSet)>,
    /// The digests of each request. A retransmission may ask other replicas for the full result.
    requests: BTreeMap<RequestId, Vec<Digest>>,
    /// For a read-only request and a replica, the last sequence number that the replica had prepared
    /// when the request first arrived.
    reads: BTreeMap<(RequestId, ProcessId), SequenceNumber>,
    /// The replicas that have answered each read-only request.
    read_replies: BTreeMap<RequestId, ProcessSet>,
}

impl Lemmas for PbftLemmas {
    type Process = PbftProcess;
    type Protocol = Pbft;

    const CLUSTER_SIZES: &[u32] = &[4, 4, 4, 4, 4, 4, 5, 7];

    fn new(process: &PbftProcess, _: u32) -> Self {
        let config = *process.config();
        Self {
            config,
            byzantine: ProcessSet::default(),
            votes: BTreeMap::new(),
            views: vec![0; config.replicas as usize],
            view_changes: BTreeMap::new(),
            checkpoints: BTreeMap::new(),
            requests: BTreeMap::new(),
            reads: BTreeMap::new(),
            read_replies: BTreeMap::new(),
        }
    }

    fn has_premises(&self) -> bool {
        self.config.replicas > 3 * self.config.faults
    }

    fn must_remember(process: &PbftProcess) -> Disk {
        match process {
            PbftProcess::Replica(replica) => Disk::Replica(Arc::clone(&replica.state)),
            PbftProcess::Client(client) => client.persistent_state(),
        }
    }

    fn check(&mut self, step: &Step<'_>) -> Checked {
        if step.all.state_of(step.me).byzantine.is_some() {
            if self.config.is_replica(step.me) {
                self.byzantine.insert(step.me);
            }
            return Ok(());
        }

        match step.after() {
            PbftProcess::Replica(replica) => self.check_replica(step, &replica.state),
            PbftProcess::Client(_) => self.check_client(step),
        }
    }
}

impl PbftLemmas {
    fn check_replica(&mut self, step: &Step<'_>, state: &ReplicaState) -> Checked {
        let me = step.me;
        self.record_read(step);

        for (_, message) in step.sent {
            match message {
                Message::PrePrepare(vote, _) | Message::Vote(vote) => {
                    self.check_vote(me, **vote)?
                }
                Message::NewView(new_view) if new_view.signer() == me => {
                    new_view.pre_prepares.iter().try_for_each(|it| self.check_vote(me, **it))?;
                }
                Message::ViewChange(change) => self.check_view_change(me, change)?,
                Message::Checkpoint(checkpoint) => self.check_checkpoint(step, **checkpoint)?,
                Message::Reply(reply) => self.check_reply(step, state, reply)?,
                _ => {}
            }
        }

        step.outputs.iter().try_for_each(|output| self.check_output(me, *output))?;
        self.check_tentative_execution(me, state)
    }

    fn check_output(&mut self, me: ProcessId, output: Output) -> Checked {
        match output {
            Output::Event(ReplicationEvent::Committed { sequence, view, digest }) => require(
                self.votes_at(sequence).any(|((of, it), votes)| {
                    (*of, it.prefix_u64()) == (view, digest) && self.is_quorum(votes.prepared)
                }),
                "a replica commits a request only if a quorum has prepared it in that view",
            ),
            Output::Event(ReplicationEvent::Executed { sequence, .. }) => require(
                self.votes_at(sequence).any(|(_, votes)| self.is_quorum(votes.prepared)),
                "a replica executes only sequence numbers that have committed",
            ),
            Output::EnteredView(view) => {
                self.move_to_view(me, view)?;
                let senders = self.view_changes.get(&view).copied().unwrap_or_default();
                require(
                    self.is_quorum(senders),
                    "a view starts only after a quorum has asked for it",
                )
            }
            Output::CheckpointStable(sequence) => require(
                self.checkpoints.get(&sequence).is_some_and(|(_, by)| self.is_quorum(*by)),
                "a checkpoint becomes stable only after a quorum has announced it",
            ),
            _ => Ok(()),
        }
    }

    fn is_quorum(&self, correct: ProcessSet) -> bool {
        let Config { replicas, faults, .. } = self.config;
        2 * correct.union(self.byzantine).len() > replicas + faults
    }

    /// Returns the votes at a sequence number, by increasing view.
    fn votes_at(
        &self,
        sequence: SequenceNumber,
    ) -> impl DoubleEndedIterator<Item = (&(View, Digest), &Votes)> {
        self.votes.get(&sequence).into_iter().flatten()
    }

    /// Returns the request that a replica has prepared last at a sequence number, with its view.
    fn last_prepared(&self, p: ProcessId, sequence: SequenceNumber) -> Option<(View, Digest)> {
        self.votes_at(sequence).rfind(|(_, votes)| votes.prepared.contains(p)).map(|(it, _)| *it)
    }
}

/// The three phases and view changes.
impl PbftLemmas {
    fn check_vote(&mut self, me: ProcessId, vote: Vote) -> Checked {
        let Vote { phase, view, sequence, digest } = vote;
        let votes = self.votes.entry(sequence).or_default().entry((view, digest)).or_default();
        let voters =
            if phase == Phase::Commit { &mut votes.prepared } else { &mut votes.supporting };
        voters.insert(me);
        let supporting = votes.supporting;

        let latest = std::mem::replace(&mut self.views[me.0 as usize], view);
        require(view >= latest, "a replica does not vote in a view that it has left")?;

        if phase == Phase::Commit {
            let is_proposed = supporting.union(self.byzantine).contains(self.config.primary(view));
            return require(
                is_proposed && self.is_quorum(supporting),
                "a request prepares only with the support of a quorum that includes the primary",
            );
        }

        for (&(other_view, _), other) in
            self.votes_at(sequence).filter(|((_, it), _)| *it != digest)
        {
            if other_view == view {
                let is_first = !other.supporting.contains(me);
                require(is_first, "a replica supports one request per view and sequence number")?;
            } else if other_view < view {
                let remaining =
                    self.config.replica_ids().filter(|p| self.views[p.0 as usize] <= other_view);
                require(
                    !self.is_quorum(other.prepared.union(remaining.collect())),
                    "no view replaces a request that a quorum has prepared or still could",
                )?;
            }
        }
        Ok(())
    }

    fn move_to_view(&mut self, me: ProcessId, view: View) -> Checked {
        let earlier = std::mem::replace(&mut self.views[me.0 as usize], view);
        require(view >= earlier, "a replica never returns to an earlier view")
    }

    fn check_view_change(&mut self, me: ProcessId, change: &ViewChange) -> Checked {
        self.view_changes.entry(change.view).or_default().insert(me);
        self.move_to_view(me, change.view)?;

        for (&sequence, all) in self.votes.range(change.stable + 1..) {
            let claim = change.prepared.iter().find(|claim| claim.sequence == sequence);
            require(
                claim.map(|it| (it.view, it.digest)) == self.last_prepared(me, sequence),
                "a VIEW-CHANGE reports the last request prepared at each number after its checkpoint",
            )?;

            // With MACs, these claims take the place of the certificates (condition A2).
            if !self.config.macs || sequence > change.stable + self.config.log_capacity() {
                continue;
            }
            for (&(view, digest), votes) in all {
                let has_supported = votes.supporting.contains(me);
                let mut claims = change.pre_prepared.iter().filter(|it| it.sequence == sequence);
                require(
                    !has_supported || claims.any(|it| it.digest == digest && it.view >= view),
                    "with MACs, a VIEW-CHANGE reports every request that its sender has supported",
                )?;
            }
        }
        Ok(())
    }
}

/// Checkpoints.
impl PbftLemmas {
    fn check_checkpoint(&mut self, step: &Step<'_>, checkpoint: Checkpoint) -> Checked {
        let Checkpoint { sequence, digest } = checkpoint;
        let executes = |output: &Output| match *output {
            Output::Event(ReplicationEvent::Executed { sequence: it, .. }) => it == sequence,
            _ => false,
        };
        require(
            self.checkpoints.contains_key(&sequence) || step.outputs.iter().any(executes),
            "the first correct replica to reach a checkpoint has executed its requests",
        )?;

        let (first, by) = self.checkpoints.entry(sequence).or_insert((digest, Default::default()));
        by.insert(step.me);
        require(*first == digest, "correct replicas have the same state at a checkpoint")
    }
}

/// Tentative execution, read-only requests and the client.
impl PbftLemmas {
    fn check_tentative_execution(&self, me: ProcessId, state: &ReplicaState) -> Checked {
        let Some(tentative) = &state.tentative else { return Ok(()) };
        require(
            self.last_prepared(me, state.last_executed + 1) == Some((state.view, tentative.digest)),
            "a tentative execution is of the next request, as prepared in the current view",
        )
    }

    fn record_read(&mut self, step: &Step<'_>) {
        if let Some(Message::Request(request)) = step.received
            && request.read_only
            && self.config.fast_reads
        {
            let id = RequestId::of(request);
            let last = self.votes.keys().rfind(|it| self.last_prepared(step.me, **it).is_some());
            self.reads.entry((id, step.me)).or_insert(last.copied().unwrap_or_default());
        }
    }

    fn check_reply(&mut self, step: &Step<'_>, state: &ReplicaState, reply: &Reply) -> Checked {
        let id = RequestId { client: reply.client, timestamp: reply.timestamp };
        if !reply.tentative {
            let executed = state.service.replies[(id.client.0 - self.config.replicas) as usize];
            let has_committed = executed.timestamp >= id.timestamp;
            return require(has_committed, "a reply is tentative until its request has committed");
        }

        // A Byzantine client may use one timestamp for a read and a write.
        let is_correct = step.all.state_of(id.client).byzantine.is_none();
        let Some(prepared) = self.reads.get(&(id, step.me)).filter(|_| is_correct) else {
            return Ok(());
        };
        self.read_replies.entry(id).or_default().insert(step.me);

        require(
            state.last_executed >= *prepared,
            "a replica answers a read only after executing what it had prepared",
        )
    }

    fn check_client(&mut self, step: &Step<'_>) -> Checked {
        for (_, message) in step.sent {
            if let Message::Request(request) = message {
                let id = RequestId { client: step.me, timestamp: request.timestamp };
                let (digests, digest) =
                    (self.requests.entry(id).or_default(), Digest::of_request(request));
                if !digests.contains(&digest) {
                    digests.push(digest);
                }
            }
        }

        step.outputs.iter().try_for_each(|output| match *output {
            Output::Event(ReplicationEvent::Accepted { request, read: true, .. }) => require(
                self.is_quorum(self.read_replies.get(&request).copied().unwrap_or_default()),
                "a client accepts a read only from a quorum",
            ),
            Output::Event(ReplicationEvent::Accepted { request, .. }) => {
                let digests = self.requests.get(&request).map_or_default(Vec::as_slice);
                let mut all = self.votes.values().rev().flatten();
                require(
                    all.any(|((_, it), votes)| {
                        digests.contains(it) && self.is_quorum(votes.prepared)
                    }),
                    "an accepted request has prepared at a quorum in one view",
                )
            }
            _ => Ok(()),
        })
    }
}
