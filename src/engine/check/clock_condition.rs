//! Lamport's clock condition, checked against independent vector clocks.

use super::verdict::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, MessageId, Process, ProcessId, digest_of};
use bivalent_wire::Status;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The kind of a timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Local {
    /// An internal event.
    Internal,
    /// The sending of the process's next message.
    Send,
    /// The receipt of the message that arrived.
    Receive,
}

/// The timestamp of an event, as its process reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stamp {
    /// The kind of event.
    pub event: Local,
    pub clock: u64,
}

/// The problem trait of protocols that implement a logical clock.
pub trait LogicalClock: Process {
    /// The timestamp in an output.
    fn stamp(output: &Self::Output) -> Option<Stamp>;

    /// The reading of the process's clock.
    fn clock(&self) -> u64;
}

/// The minimum number of stored vectors at which unused ones are removed.
const TIDY: usize = 64;

/// A component of a vector clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Known {
    /// The number of the process's events in the causal past.
    events: u32,
    /// The timestamp of the last of them.
    clock: u64,
    /// The step of the last of them.
    step: u32,
}

/// A violation: an event `a` happened before an event `b`, but its timestamp is not smaller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Breach {
    before: (ProcessId, Known),
    after: (ProcessId, Known),
}

/// The clock condition (Lamport 1978): if a happened before b, then C(a) < C(b).
///
/// The monitor maintains vector clocks from the sends and receipts that it sees, without using the timestamps. Each
/// component also has the timestamp of its latest event. Comparing a new event with those suffices, because
/// violations by earlier ones were found earlier.
#[derive(Clone, Debug, Default)]
pub struct ClockCondition {
    /// The vector clock of each process.
    known: Vec<Vec<Known>>,
    /// The vector clock of each message that may still arrive.
    carried: BTreeMap<(ProcessId, u32), Arc<[Known]>>,
    /// The process at which a message arrived in this step, and the message's vector clock. They are merged only once
    /// the process reacts: it may be down, or crash in the middle of the step.
    arrived: Option<(ProcessId, Arc<[Known]>)>,
    /// The number of vectors at which those of undeliverable messages are collected.
    tidy_at: usize,
    pairs: u64,
    breach: Option<Breach>,
}

impl ClockCondition {
    fn vector(&mut self, p: ProcessId) -> &mut Vec<Known> {
        let me = p.0 as usize;
        if self.known.len() <= me {
            self.known.resize(me + 1, Vec::new());
        }
        let vector = &mut self.known[me];
        if vector.len() <= me {
            vector.resize(me + 1, Known::default());
        }
        vector
    }

    fn merge(&mut self, p: ProcessId, other: &[Known]) {
        let vector = self.vector(p);
        if vector.len() < other.len() {
            vector.resize(other.len(), Known::default());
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
        let this = Known { events, clock, step };
        let breach = vector
            .iter()
            .enumerate()
            .find(|(_, known)| known.events > 0 && known.clock >= clock)
            .map(|(q, &known)| Breach { before: (ProcessId(q as u32), known), after: (p, this) });
        let pairs = vector.iter().filter(|known| known.events > 0).count() as u64;
        vector[me] = this;
        self.pairs += pairs;
        if self.breach.is_none() {
            self.breach = breach;
        }
    }
}

impl<P: LogicalClock> Monitor<P> for ClockCondition {
    fn name(&self) -> &'static str {
        "clock-condition"
    }

    fn title(&self) -> Phrase {
        phrase!("clock condition", "时钟条件")
    }

    fn output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(Stamp { event, clock }) = P::stamp(output) {
            if event == Local::Receive {
                self.learn(process);
            }
            self.event(step, process, clock);
        }
    }

    fn sent(&mut self, _: u32, id: MessageId) {
        self.learn(id.from);
        if id.copy == 0 {
            let vector = Arc::from(self.vector(id.from).as_slice());
            self.carried.insert((id.from, id.nth), vector);
        }
    }

    fn delivered(&mut self, _: u32, id: MessageId, to: ProcessId) {
        let vector = self.carried.get(&(id.from, id.nth));
        self.arrived = vector.map(|vector| (to, Arc::clone(vector)));
    }

    /// A receive event propagates causality even if it has no timestamp.
    fn state(&mut self, _: u32, process: ProcessId, slot: LocalState<'_, P>) {
        if !slot.status.is_down() {
            self.learn(process);
        }
    }

    fn settled(&mut self, engine: &dyn GlobalState<P>) {
        self.arrived = None;
        if self.carried.len() > self.tidy_at {
            let under_way = engine.messages();
            let names: BTreeSet<_> = under_way.map(|(_, e)| (e.id.from, e.id.nth)).collect();
            self.carried.retain(|name, _| names.contains(name));
            self.tidy_at = 2 * self.carried.len() + TIDY;
        }
    }

    fn status(&self, _: &dyn GlobalState<P>) -> Status {
        if self.breach.is_some() { Status::Violated } else { Status::Holds }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        let Some(Breach { before: (p, a), after: (q, b) }) = self.breach else {
            let pairs = self.pairs;
            let why = say!(
                language,
                "Pairs of events compared so far: {pairs}. In each, the one that happened before has the smaller timestamp.",
                "已比较 {pairs} 对事件，每一对中，先发生的事件时间戳都更小。",
            );
            return Verdict { status, why, witness: Vec::new() };
        };
        let (first, second, early, late) = (a.step, b.step, a.clock, b.clock);
        let why = say!(
            language,
            "{p}'s event at step {first} happened before {q}'s at step {second}, but its timestamp {early} is not smaller than {late}.",
            "{p} 第 {first} 步的事件先于 {q} 第 {second} 步的事件，但它的时间戳 {early} 并不小于 {late}。",
        );
        Verdict { status, why, witness: vec![first, second] }
    }

    fn memory(&self) -> u128 {
        let known = |vector: &[Known]| -> Vec<(u32, u64)> {
            vector.iter().map(|known| (known.events, known.clock)).collect()
        };
        let at: Vec<_> = self.known.iter().map(|vector| known(vector)).collect();
        let carried: Vec<_> =
            self.carried.iter().map(|(name, vector)| (*name, known(vector))).collect();
        digest_of(&(at, carried, self.breach.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
