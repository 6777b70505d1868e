//! A greedy single pass for registers. It linearizes most histories whose writes overlap widely,
//! and is inconclusive for the others.
//!
//! A read takes effect as soon as its value is current. A write waits until it returns or a read
//! needs it. If another write took effect since its invocation, it can be placed just before that
//! write, where no read observes it.

use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value};
use std::collections::{BTreeMap, BTreeSet};

/// A write, the unobserved writes just before it, and the reads of its value.
#[derive(Default)]
struct WriteGroup {
    unseen: Vec<u32>,
    write: Option<u32>,
    reads: Vec<u32>,
}

/// The state of the greedy pass: the operations linearized so far, and those invoked but not yet
/// linearized.
struct GreedyPass<'a> {
    /// The register's value.
    current: &'a Value,
    groups: Vec<WriteGroup>,
    /// The time at which the last write took effect.
    since: Option<u64>,
    /// The invoked writes that are not linearized yet, grouped by value and ordered by end time.
    writes: BTreeMap<&'a Value, BTreeSet<(u64, u32)>>,
    reads: BTreeMap<&'a Value, Vec<u32>>,
    is_done: Vec<bool>,
}

impl<'a> GreedyPass<'a> {
    fn write(&mut self, value: &'a Value, one: (u64, u32), now: u64) {
        self.remove_pending(value, one);
        let reads = self.reads.remove(value).unwrap_or_default();
        reads.iter().for_each(|read| self.is_done[*read as usize] = true);
        self.groups.push(WriteGroup { unseen: Vec::new(), write: Some(one.1), reads });
        (self.current, self.since) = (value, Some(now));
    }

    /// Marks a write as linearized and removes it from `self.writes`.
    fn remove_pending(&mut self, value: &Value, one: (u64, u32)) {
        self.is_done[one.1 as usize] = true;
        if let Some(waiting) = self.writes.get_mut(value) {
            waiting.remove(&one);
        }
    }

    fn last_group(&mut self) -> &mut WriteGroup {
        let last = self.groups.len() - 1;
        &mut self.groups[last]
    }
}

/// Returns a linearization of reads and writes, if the greedy pass finds one.
pub(crate) fn linearize_greedily(history: &History<Register>, all: &[u32]) -> Option<Vec<u32>> {
    let operation = |nth: u32| &history.operations[all[nth as usize] as usize];
    let mut events = Vec::new();
    let mut awaited = Vec::new();
    for nth in 0..all.len() as u32 {
        let Operation { start, end, action, .. } = operation(nth);
        match (action, end) {
            (RegisterAction::Write(_), _) => {}
            (RegisterAction::Read(_), None) => continue,
            (RegisterAction::Read(value), Some(end)) => {
                awaited.extend(value.as_ref().map(|value| (*end, nth, value)));
            }
            _ => return None,
        }
        // Operations whose intervals touch are concurrent.
        events.push((*start, false, nth));
        events.extend(end.map(|end| (end, true, nth)));
    }
    events.sort_unstable();
    awaited.sort_unstable();
    let mut awaited = awaited.into_iter().peekable();
    let mut pass = GreedyPass {
        current: history.object.initial_value(history.object_of(all)),
        groups: vec![WriteGroup::default()],
        since: None,
        writes: BTreeMap::new(),
        reads: BTreeMap::new(),
        is_done: vec![false; all.len()],
    };
    for (now, is_end, nth) in events {
        let Operation { start, end, action, .. } = operation(nth);
        let one = (end.unwrap_or(u64::MAX), nth);
        match action {
            _ if pass.is_done[nth as usize] => {}
            RegisterAction::Write(value) if !is_end => {
                pass.writes.entry(value).or_default().insert(one);
            }
            RegisterAction::Write(value) => {
                while awaited.next_if(|(_, read, _)| pass.is_done[*read as usize]).is_some() {}
                let is_next = awaited.peek().is_some_and(|(.., next)| *next == value);
                let is_needed = is_next || pass.reads.contains_key(value);
                if pass.since >= Some(*start) && (!is_needed || pass.current == value) {
                    pass.remove_pending(value, one);
                    pass.last_group().unseen.push(nth);
                } else {
                    pass.write(value, one, now);
                }
            }
            RegisterAction::Read(Some(value)) if !is_end && value != pass.current => {
                pass.reads.entry(value).or_default().push(nth);
            }
            RegisterAction::Read(_) if !is_end => {
                pass.is_done[nth as usize] = true;
                pass.last_group().reads.push(nth);
            }
            RegisterAction::Read(value) => {
                let value = value.as_ref()?;
                let write = *pass.writes.get(value)?.first()?;
                pass.write(value, write, now);
            }
            _ => return None,
        }
    }
    let in_order = pass.groups.into_iter().flat_map(|WriteGroup { unseen, write, reads }| {
        unseen.into_iter().chain(write).chain(reads)
    });
    Some(in_order.map(|nth| all[nth as usize]).collect())
}
