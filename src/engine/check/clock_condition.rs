//! Lamport's clock condition, checked against independent vector clocks.

use super::verdict::{Monitor, PropertyVerdict};
use crate::sim::{GlobalState, LocalState, MessageId, Process, ProcessId, digest_of};
use bivalent_wire::VerdictStatus;
use bivalent_wire::property::CLOCK_CONDITION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The kind of a timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClockEventKind {
    /// An internal event.
    Internal,
    /// The sending of the process's next message.
    Send,
    /// The receipt of the message that arrived.
    Receive,
}

/// The timestamp of an event, as its process reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StampedEvent {
    /// The kind of event.
    pub event: ClockEventKind,
    pub clock: u64,
}

/// The interface through which monitors check protocols that implement a logical clock.
pub trait LogicalClock: Process {
    /// Returns the timestamped event that an output reports, if any.
    fn stamped_event(output: &Self::Output) -> Option<StampedEvent>;

    /// The reading of the process's clock.
    fn clock(&self) -> u64;
}

/// The minimum number of stored vector clocks at which those of delivered or lost messages are
/// removed.
const MIN_COMPACT_SIZE: usize = 64;

/// A component of a vector clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct VectorEntry {
    /// The number of the process's events in the causal past.
    events: u32,
    /// The timestamp of the process's last event in the causal past.
    clock: u64,
    /// The step of the process's last event in the causal past.
    step: u32,
}

/// A violation: an event `a` happened before an event `b`, but its timestamp is not smaller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ClockViolation {
    before: (ProcessId, VectorEntry),
    after: (ProcessId, VectorEntry),
}

/// The clock condition (Lamport 1978): if a happened before b, then C(a) < C(b).
///
/// The monitor maintains vector clocks from the sends and receipts that it sees, without using the timestamps. Each
/// component also has the timestamp of its latest event. Comparing a new event with those suffices, because
/// violations by earlier ones were found earlier.
#[derive(Clone, Debug, Default)]
pub struct ClockCondition {
    /// The vector clock of each process.
    vectors: Vec<Vec<VectorEntry>>,
    /// The vector clock of each message that may still arrive.
    carried: BTreeMap<(ProcessId, u32), Arc<[VectorEntry]>>,
    /// The process at which a message arrived in this step, and the message's vector clock. They are merged only once
    /// the process reacts: it may be down, or crash in the middle of the step.
    arrived: Option<(ProcessId, Arc<[VectorEntry]>)>,
    /// The size of `carried` at which the vector clocks of messages no longer in transit are
    /// removed.
    compact_at: usize,
    pairs: u64,
    violation: Option<ClockViolation>,
}

impl ClockCondition {
    fn vector(&mut self, p: ProcessId) -> &mut Vec<VectorEntry> {
        let me = p.0 as usize;
        if self.vectors.len() <= me {
            self.vectors.resize(me + 1, Vec::new());
        }
        let vector = &mut self.vectors[me];
        if vector.len() <= me {
            vector.resize(me + 1, VectorEntry::default());
        }
        vector
    }

    fn merge(&mut self, p: ProcessId, other: &[VectorEntry]) {
        let vector = self.vector(p);
        if vector.len() < other.len() {
            vector.resize(other.len(), VectorEntry::default());
        }
        for (mine, theirs) in vector.iter_mut().zip(other) {
            if theirs.events > mine.events {
                *mine = *theirs;
            }
        }
    }

    /// Merges the vector clock of the message that arrived at a process, once that has reacted to it.
    fn learn(&mut self, process: ProcessId) {
        if let Some((_, vector)) = self.arrived.take_if(|(to, _)| *to == process) {
            self.merge(process, &vector);
        }
    }

    fn event(&mut self, step: u32, p: ProcessId, clock: u64) {
        let me = p.0 as usize;
        let vector = self.vector(p);
        let events = vector[me].events + 1;
        let this = VectorEntry { events, clock, step };
        let known = (0..).map(ProcessId).zip(vector.iter().copied());
        let not_earlier = known.filter(|(_, it)| it.events > 0).find(|(_, it)| it.clock >= clock);
        let breach = not_earlier.map(|before| ClockViolation { before, after: (p, this) });
        let pairs = vector.iter().filter(|known| known.events > 0).count() as u64;
        vector[me] = this;
        self.pairs += pairs;
        if self.violation.is_none() {
            self.violation = breach;
        }
    }
}

impl<P: LogicalClock> Monitor<P> for ClockCondition {
    fn property(&self) -> (&'static str, Phrase) {
        (CLOCK_CONDITION, phrase!("clock condition", "时钟条件"))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(StampedEvent { event, clock }) = P::stamped_event(output) {
            if event == ClockEventKind::Receive {
                self.learn(process);
            }
            self.event(step, process, clock);
        }
    }

    fn on_send(&mut self, _: u32, id: MessageId) {
        self.learn(id.from);
        if id.copy == 0 {
            let vector = Arc::from(self.vector(id.from).as_slice());
            self.carried.insert((id.from, id.nth), vector);
        }
    }

    fn on_deliver(&mut self, _: u32, id: MessageId, to: ProcessId) {
        let vector = self.carried.get(&(id.from, id.nth));
        self.arrived = vector.map(|vector| (to, Arc::clone(vector)));
    }

    /// A receive event propagates causality even if it has no timestamp.
    fn on_state(&mut self, _: u32, process: ProcessId, slot: LocalState<'_, P>) {
        if !slot.status.is_down() {
            self.learn(process);
        }
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<P>) {
        self.arrived = None;
        if self.carried.len() > self.compact_at {
            let in_transit = engine.messages();
            let names: BTreeSet<_> = in_transit.map(|(_, e)| (e.id.from, e.id.nth)).collect();
            self.carried.retain(|name, _| names.contains(name));
            self.compact_at = 2 * self.carried.len() + MIN_COMPACT_SIZE;
        }
    }

    fn status(&self, _: &dyn GlobalState<P>) -> VerdictStatus {
        if self.violation.is_some() { VerdictStatus::Violated } else { VerdictStatus::Holds }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = Monitor::<P>::status(self, engine);
        let Some(ClockViolation { before: (p, a), after: (q, b) }) = self.violation else {
            let pairs = self.pairs;
            let why = say!(
                language,
                "Pairs of events compared so far: {pairs}. In each, the one that happened before has the smaller timestamp.",
                "已比较 {pairs} 对事件，每一对中，先发生的事件时间戳都更小。",
            );
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let VectorEntry { step: first, clock: early, .. } = a;
        let VectorEntry { step: second, clock: late, .. } = b;
        let why = say!(
            language,
            "{p}'s event at step {first} happened before {q}'s at step {second}, but its timestamp {early} is not smaller than {late}.",
            "{p} 第 {first} 步的事件先于 {q} 第 {second} 步的事件，但它的时间戳 {early} 并不小于 {late}。",
        );
        PropertyVerdict { status, why, witness: vec![first, second] }
    }

    fn fingerprint(&self) -> u128 {
        let known = |vector: &[VectorEntry]| -> Vec<(u32, u64)> {
            vector.iter().map(|known| (known.events, known.clock)).collect()
        };
        let at: Vec<_> = self.vectors.iter().map(|vector| known(vector)).collect();
        let carried: Vec<_> =
            self.carried.iter().map(|(name, vector)| (*name, known(vector))).collect();
        digest_of(&(at, carried, self.violation.is_some()))
    }
}
