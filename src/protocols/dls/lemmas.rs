//! The safety proof of the DLS protocol, as checks for the random tester.
//!
//! 1. A process lists a value as acceptable only if it has no lock on another.
//! 2. A coordinator asks to lock one value in its phase, and n - t processes have listed that value.
//! 3. A process locks only that value, and acknowledges only while it has the lock.
//! 4. A lock is released only if another value was to be locked in the same phase or a later one.
//! 5. A value is decided only if t + 1 processes have acknowledged it in one phase.
//!
//! Suppose that v is decided in phase k, and take the first later phase with another value. By 4,
//! t + 1 processes still had their locks on v when it began. By 1, at most n - t - 1 listed the
//! other value, which contradicts 2.

use super::Dls;
use super::messages::{Disk, Message, Payload};
use super::process::{DlsProcess, phase_of_round};
use crate::shared::swarm::{Checked, Lemmas, Transition, require};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

pub struct DlsLemmas {
    n: u32,
    /// The number of faults tolerated.
    t: u32,
    /// The processes that have listed a value in a phase.
    listed: BTreeMap<(u32, Value), ProcessSet>,
    /// For each phase, the value to be locked and the processes that have acknowledged it.
    requests: BTreeMap<u32, (Value, ProcessSet)>,
}

impl Lemmas for DlsLemmas {
    type Process = DlsProcess;
    type Protocol = Dls;

    fn new(_: &DlsProcess, n: u32) -> Self {
        Self { n, t: (n - 1) / 2, listed: BTreeMap::new(), requests: BTreeMap::new() }
    }

    fn must_remember(process: &DlsProcess) -> Disk {
        process.state.clone()
    }

    fn check(&mut self, step: &Transition<'_, DlsProcess>) -> Checked {
        let (before, state) = (&step.before.process.state, &step.after().state);
        self.check_locks(before, state)?;

        // A coordinator puts its own message straight among those that it has received.
        if let Some(own) = state.received.get(&step.me) {
            self.check_payload(step.me, state, state.round, own)?;
        }
        for (_, message) in step.sent {
            if let Message::Round(round, payload, _) = message {
                self.check_payload(step.me, state, *round, payload)?;
            }
        }

        let Some(decided) = state.decided else { return Ok(()) };
        require(
            self.requests.values().any(|(value, acks)| *value == decided && acks.len() > self.t),
            "a decided value has t + 1 acknowledgements in one phase",
        )
    }
}

impl DlsLemmas {
    fn check_payload(&mut self, me: ProcessId, state: &Disk, round: u32, it: &Payload) -> Checked {
        let phase = phase_of_round(round);
        match it {
            Payload::Acceptable(values) => values.iter().try_for_each(|value| {
                self.listed.entry((phase, *value)).or_default().insert(me);
                let is_free = state.locks.keys().all(|locked| locked == value);
                require(is_free, "a process lists no value while it has a lock on another")
            }),
            Payload::Lock(value) => {
                let lists = self.listed.get(&(phase, *value)).map_or(0, ProcessSet::len);
                require(lists >= self.n - self.t, "a value to be locked is in n - t lists")?;

                let (first, _) = self.requests.entry(phase).or_insert((*value, Default::default()));
                require(first == value, "a phase has one value to be locked")
            }
            Payload::Ack => {
                let request = self.requests.get_mut(&phase);
                let (value, acks) =
                    request.ok_or("an acknowledgement follows a request to lock")?;
                acks.insert(me);
                let has_lock = state.locks.get(value) == Some(&phase);
                require(has_lock, "a process acknowledges only a lock of the current phase")
            }
            Payload::Locks(_) => Ok(()),
        }
    }

    fn check_locks(&self, before: &Disk, after: &Disk) -> Checked {
        require(after.round >= before.round, "a process never returns to an earlier round")?;

        for (value, phase) in &after.locks {
            let is_requested = self.requests.get(phase).is_some_and(|(it, _)| it == value);
            require(is_requested, "a lock has the value that its phase has requested")?;
        }

        for (value, phase) in &before.locks {
            let is_kept = after.locks.get(value) >= Some(phase);
            require(
                is_kept || self.requests.range(phase..).any(|(_, (other, _))| other != value),
                "a lock is released only for a lock on another value that is at least as recent",
            )?;
        }
        Ok(())
    }
}
