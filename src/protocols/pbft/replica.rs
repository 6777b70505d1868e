//! A PBFT replica, and the context shared by its event handlers.

use super::byzantine::Misbehaviour;
use super::config::Config;
use super::messages::{Message, Output, Reason, Vote};
use super::monitors::{ReplicationEvent, SequenceNumber};
use super::process::{Disk, PbftProcess};
use super::state::ReplicaState;
use bivalent_engine::check::MessageWait;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed};
use bivalent_wire::phrase;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub config: Config,
    pub state: Arc<ReplicaState>,
    /// The Byzantine behaviour, if any, and its state.
    pub byzantine: Misbehaviour,
}

impl Replica {
    pub(super) fn new(config: Config) -> Self {
        let state = Arc::new(ReplicaState::new(&config));
        Self { config, state, byzantine: Misbehaviour::default() }
    }

    /// Runs an event handler, applies any Byzantine behaviour to its messages, and persists changes
    /// before those are sent.
    pub(super) fn step(
        &mut self,
        cx: Context,
        fx: &mut Effects<PbftProcess>,
        react: impl FnOnce(&mut ReplicaStep<'_>),
    ) {
        let before = Arc::clone(&self.state);
        let first = fx.list().len();
        let Self { config, state, byzantine } = self;
        let mut step = ReplicaStep { config, state, byzantine, cx, fx };
        react(&mut step);
        step.update_timers();
        self.byzantine.tamper_with_messages(&self.config, cx, fx, first);
        if !Arc::ptr_eq(&before, &self.state) {
            fx.persist_first(Disk::Replica(Arc::clone(&self.state)));
        }
    }

    /// Returns the (low, high) water marks. A sequence number n is accepted if low < n ≤ high.
    pub fn water_marks(&self) -> (SequenceNumber, SequenceNumber) {
        (self.state.effective_low_water_mark(), self.state.high_water_mark(&self.config))
    }

    /// Returns the messages that the replica still needs to execute the next sequence number or to
    /// finish its view change.
    pub(super) fn awaited_messages(&self, me: ProcessId) -> Option<MessageWait> {
        let state = &self.state;
        let Config { replicas, quorum, .. } = self.config;
        let all = ProcessSet::from_count(replicas);
        let primary = ProcessSet::from_iter([self.config.primary(state.view)]);
        let wait = |kind, have: ProcessSet, need: u32, sequence| {
            let need = need.saturating_sub(have.len()).max(1);
            let wait = MessageWait::new(me, kind, need, all.without(have));
            MessageWait { view: Some(state.view), sequence, ..wait }
        };
        if !state.active {
            let have = state.view_change_senders(state.view);
            return Some(match have.len() < quorum {
                true => wait(phrase!("view-change", "条视图切换消息"), have, quorum, None),
                false => wait(phrase!("new-view", "条新视图消息"), all.without(primary), 0, None),
            });
        }
        let sequence = state.last_executed + 1;
        let entry = state.log.get(&sequence);
        let Some((entry, proposal)) = entry.and_then(|entry| Some((entry, entry.pre_prepare?)))
        else {
            let kind = phrase!("pre-prepare", "条预准备消息");
            let is_waiting = !state.waiting.is_empty() && !primary.contains(me);
            return is_waiting.then(|| wait(kind, all.without(primary), 0, Some(sequence)));
        };
        if entry.is_prepared_in(state.view) {
            let have = supporters(&entry.commits, &proposal);
            return Some(wait(phrase!("commit", "条提交消息"), have, quorum, Some(sequence)));
        }

        let have = supporters(&entry.prepares, &proposal);
        let wait = wait(phrase!("prepare", "条准备消息"), have, quorum - 1, Some(sequence));
        Some(MessageWait { from: wait.from.without(primary), ..wait })
    }
}

/// The context of a replica's event handlers: its configuration, its mutable state and the effects
/// of the current step.
pub(super) struct ReplicaStep<'a> {
    pub config: &'a Config,
    pub state: &'a mut Arc<ReplicaState>,
    pub byzantine: &'a mut Misbehaviour,
    pub cx: Context,
    pub fx: &'a mut Effects<PbftProcess>,
}

impl ReplicaStep<'_> {
    /// Returns the state for modification, copying it first if it is shared.
    pub fn state_mut(&mut self) -> &mut ReplicaState {
        Arc::make_mut(self.state)
    }

    pub fn send_to_others(&mut self, message: &Message) {
        self.fx.send_all(self.config.other_replicas(self.cx.me), message);
    }

    pub fn emit_event(&mut self, event: ReplicationEvent) {
        self.fx.output(Output::Event(event));
    }

    pub fn is_primary(&self) -> bool {
        self.config.primary(self.state.view) == self.cx.me
    }

    /// Returns the high water mark: the highest sequence number that the replica accepts.
    pub fn high_water_mark(&self) -> SequenceNumber {
        self.state.high_water_mark(self.config)
    }

    /// Checks that a sequence number lies between the water marks: h < n ≤ H.
    pub fn check_water_marks(&self, sequence: SequenceNumber) -> Result<(), Reason> {
        let low = self.state.effective_low_water_mark();
        let high = self.high_water_mark();
        let has_room = sequence <= high || !self.config.bug.checks_high_water_mark();
        if low < sequence && has_room { Ok(()) } else { Err(Reason::OutsideWaterMarks(low, high)) }
    }
}

/// True if a vote matches the view and digest of a PRE-PREPARE.
pub(super) fn matches_proposal(vote: &Signed<Vote>, proposal: &Signed<Vote>) -> bool {
    vote.view == proposal.view && vote.digest == proposal.digest
}

/// Returns the signers of the votes that match a PRE-PREPARE.
pub(super) fn supporters(votes: &[Signed<Vote>], proposal: &Signed<Vote>) -> ProcessSet {
    votes.iter().filter(|vote| matches_proposal(vote, proposal)).map(Signed::signer).collect()
}

/// Inserts a signed message into a list sorted by signer, so that the state does not depend on the
/// arrival order.
pub(super) fn insert_by_signer<T>(signed: &mut Vec<Signed<T>>, one: Signed<T>) {
    let index = signed.partition_point(|known| known.signer() <= one.signer());
    signed.insert(index, one);
}

pub(super) fn signers<T>(signed: &[Signed<T>]) -> ProcessSet {
    signed.iter().map(Signed::signer).collect()
}
