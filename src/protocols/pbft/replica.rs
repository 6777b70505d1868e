//! A PBFT replica, and the context shared by its event handlers.

use super::memory::Memory;
use super::messages::{Message, Output, Reason, Vote};
use super::process::{Disk, Node};
use super::rules::Rules;
use super::traitor::Treachery;
use bivalent_engine::check::{Deed, Sequence, Wait};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed};
use bivalent_wire::phrase;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub rules: Rules,
    pub memory: Arc<Memory>,
    /// The Byzantine behaviour, if any, and its state.
    pub treachery: Treachery,
}

impl Replica {
    pub(super) fn new(rules: Rules) -> Self {
        let memory = Arc::new(Memory::new(&rules));
        Self { rules, memory, treachery: Treachery::default() }
    }

    /// Runs an event handler, applies any Byzantine behaviour to its messages, and persists changes
    /// before those are sent.
    pub(super) fn step(
        &mut self,
        cx: Context,
        fx: &mut Effects<Node>,
        react: impl FnOnce(&mut Step<'_>),
    ) {
        let before = Arc::clone(&self.memory);
        let first = fx.list().len();
        let Self { rules, memory, treachery } = self;
        let mut step = Step { rules, memory, treachery, cx, fx };
        react(&mut step);
        step.watch();
        self.treachery.distort(&self.rules, cx, fx, first);
        if !Arc::ptr_eq(&before, &self.memory) {
            fx.persist_first(Disk::Replica(Arc::clone(&self.memory)));
        }
    }

    /// Returns the water marks (h, H). A sequence number n is accepted if h < n ≤ H.
    pub fn marks(&self) -> (Sequence, Sequence) {
        (self.memory.settled(), self.memory.high(&self.rules))
    }

    /// Returns the messages that the replica needs for the next sequence number or the pending view
    /// change.
    pub(super) fn missing(&self, me: ProcessId) -> Option<Wait> {
        let memory = &self.memory;
        let all = ProcessSet::first(self.rules.replicas);
        let wait = |kind, have: ProcessSet, need: u32, place| {
            let need = need.saturating_sub(have.len()).max(1);
            Wait { view: Some(memory.view), place, ..Wait::new(me, kind, need, all.without(have)) }
        };
        if !memory.active {
            let changes = memory.changes.iter().filter(|(_, change)| change.view == memory.view);
            let have: ProcessSet = changes.map(|(p, _)| *p).collect();
            let primary: ProcessSet = [self.rules.primary(memory.view)].into_iter().collect();
            return Some(match have.len() < self.rules.quorum {
                true => {
                    let kind = phrase!("view-change", "条视图切换消息");
                    wait(kind, have, self.rules.quorum, None)
                }
                false => wait(phrase!("new-view", "条新视图消息"), all.without(primary), 0, None),
            });
        }
        let place = memory.executed + 1;
        let primary: ProcessSet = [self.rules.primary(memory.view)].into_iter().collect();
        let entry = memory.log.get(&place);
        let Some((entry, proposal)) = entry.and_then(|entry| Some((entry, entry.proposal?))) else {
            let kind = phrase!("pre-prepare", "条预准备消息");
            let is_waiting = !memory.waiting.is_empty() && !primary.contains(me);
            return is_waiting.then(|| wait(kind, all.without(primary), 0, Some(place)));
        };
        let have = |votes: &[Signed<Vote>]| -> ProcessSet {
            votes.iter().filter(|vote| matches(vote, &proposal)).map(Signed::by).collect()
        };
        let is_prepared = entry.prepared.as_ref().is_some_and(|one| one.view == memory.view);
        Some(match is_prepared {
            false => {
                let mut wait = wait(
                    phrase!("prepare", "条准备消息"),
                    have(&entry.prepares),
                    self.rules.quorum - 1,
                    Some(place),
                );
                wait.from = wait.from.without(primary);
                wait
            }
            true => wait(
                phrase!("commit", "条提交消息"),
                have(&entry.commits),
                self.rules.quorum,
                Some(place),
            ),
        })
    }
}

/// A replica while it handles one event.
pub(super) struct Step<'a> {
    pub rules: &'a Rules,
    pub memory: &'a mut Arc<Memory>,
    pub treachery: &'a mut Treachery,
    pub cx: Context,
    pub fx: &'a mut Effects<Node>,
}

impl Step<'_> {
    /// Returns the state for modification, copying it first if it is shared.
    pub fn edit(&mut self) -> &mut Memory {
        Arc::make_mut(self.memory)
    }

    pub fn send_to_others(&mut self, message: &Message) {
        self.fx.send_all(self.rules.others(self.cx.me), message);
    }

    pub fn tell(&mut self, output: Output) {
        self.fx.output(output);
    }

    pub fn deed(&mut self, deed: Deed) {
        self.fx.output(Output::Deed(deed));
    }

    pub fn is_primary(&self) -> bool {
        self.rules.primary(self.memory.view) == self.cx.me
    }

    /// Returns H, the high water mark.
    pub fn high(&self) -> Sequence {
        self.memory.high(self.rules)
    }

    pub fn between_marks(&self, place: Sequence) -> Result<(), Reason> {
        let (low, high) = (self.memory.settled(), self.high());
        let has_room = place <= high || self.rules.takes_any_place();
        if low < place && has_room { Ok(()) } else { Err(Reason::OutsideMarks(low, high)) }
    }
}

/// True if a vote matches the view and digest of a PRE-PREPARE.
pub(super) fn matches(vote: &Signed<Vote>, proposal: &Signed<Vote>) -> bool {
    vote.view == proposal.view && vote.digest == proposal.digest
}

/// Inserts a signed message, sorted by signer so that the state does not depend on the arrival
/// order.
pub(super) fn log_signed<T>(signed: &mut Vec<Signed<T>>, one: Signed<T>) {
    let place = signed.partition_point(|known| known.by() <= one.by());
    signed.insert(place, one);
}

pub(super) fn signers<T>(signed: &[Signed<T>]) -> ProcessSet {
    signed.iter().map(Signed::by).collect()
}
