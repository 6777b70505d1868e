//! The memory budget of a run.
//!
//! Memory is estimated from counts and fixed weights, never measured, so a run reaches its limit at the same step on
//! every platform. Effects count for the rest of the run, because the event log can be asked for all of them at once.

use super::digest::Digest;
use std::collections::BTreeMap;
use std::hash::Hash;

/// The memory budget of a run, in bytes.
pub const MAX_MEMORY: u64 = 300_000_000;

/// The size of an effect in the event log, without its payload.
const EFFECT_BYTES: u64 = 72;

/// The size of a message in flight or a pending timer, without its payload.
const PENDING_BYTES: u64 = 128;

/// The number of copies of the current state besides snapshots: the state itself, the previous
/// step's, and the preview of the next.
const WORKING_COPIES: u64 = 3;

/// The number of copies of the longest replicated log that the property monitors keep.
const MONITORED_LOGS: u64 = 3;

/// The estimated size of a process's state, in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StateSize {
    /// The size of the replicated log, which snapshots share.
    pub log: u64,
    /// The size of the variables, of which each snapshot may have its own copy.
    pub variables: u64,
}

/// The statement of a user's program that caused an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EffectSource {
    pub line: u32,
    /// The estimated size of the effect's payload.
    pub bytes: u64,
}

/// The main consumer of memory in a run that has exceeded [`MAX_MEMORY`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemoryOverrun {
    /// The effects in the event log. `line` is the program line whose effects take the most memory.
    Effects { in_flight: usize, line: Option<u32> },
    /// The state of the processes.
    State,
}

/// The estimated memory use of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct MemoryFootprint {
    effects: u64,
    effects_by_line: BTreeMap<u32, u64>,
    /// The total ever appended to logs, since snapshots retain truncated entries.
    logs: u64,
    longest_log: u64,
    variables: u64,
}

impl MemoryFootprint {
    /// Counts an effect with a payload of `bytes`.
    pub fn add_effect(&mut self, bytes: u64, line: Option<u32>) {
        self.effects += EFFECT_BYTES + bytes;
        if let Some(line) = line {
            *self.effects_by_line.entry(line).or_default() += EFFECT_BYTES + bytes;
        }
    }

    /// Updates the estimate after a process's state changed size from `before` to `after`.
    pub fn update_state_size(&mut self, before: StateSize, after: StateSize) {
        self.logs += after.log.saturating_sub(before.log);
        self.longest_log = self.longest_log.max(after.log);
        self.variables = (self.variables + after.variables).saturating_sub(before.variables);
    }

    /// The size of a snapshot with `pending` messages and timers.
    pub fn snapshot_bytes(&self, pending: usize) -> u64 {
        self.variables + PENDING_BYTES * pending as u64
    }

    /// Returns what uses the most memory if the run, with `in_flight` messages in transit, exceeds
    /// its budget.
    pub fn find_overrun(&self, in_flight: usize) -> Option<MemoryOverrun> {
        let effects = self.effects + WORKING_COPIES * PENDING_BYTES * in_flight as u64;
        let state = self.logs + MONITORED_LOGS * self.longest_log + self.variables;
        if effects + state <= MAX_MEMORY {
            return None;
        }
        let line = self.effects_by_line.iter().max_by_key(|(_, bytes)| **bytes);
        let line = line.map(|(line, _)| *line);
        Some(if state > effects {
            MemoryOverrun::State
        } else {
            MemoryOverrun::Effects { in_flight, line }
        })
    }
}

/// The estimated size of a value: eight bytes for each number in it.
pub(super) fn size_of_payload(value: &impl Hash) -> u64 {
    let mut digest = Digest::default();
    value.hash(&mut digest);
    8 * digest.word_count()
}
