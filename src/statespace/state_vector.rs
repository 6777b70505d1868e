//! A global state, the moves that are enabled in it, and its successors.

use crate::lookup::Lookup;
use crate::tables::{CachedOutcome, Id, TransitionTables, splitmix64};
use crate::{FaultCounts, TraceStep};

/// A transition that is enabled in a global state.
pub(crate) struct EnabledMove {
    pub outcome: Id,
    /// The index of the delivered message among those in transit.
    pub message_index: Option<usize>,
    is_duplicate: bool,
    /// True if this delivery overtakes earlier messages on a FIFO link, which are then lost.
    pub drops: bool,
    budget_left: u32,
    pub monitor_state: Id,
    /// The amount that this transition adds to the global state's fingerprint (hash).
    pub fingerprint_delta: u64,
}

/// A global state: a view of the parts of a state vector.
pub(crate) struct StateVector<'a> {
    pub states: &'a [Id],
    pub budget_left: u32,
    pub monitor_state: Id,
    pub messages: &'a [Id],
}

impl<'a> StateVector<'a> {
    pub fn from_words(row: &'a [u32], processes: usize) -> Self {
        let (states, rest) = row.split_at(processes);
        Self { states, budget_left: rest[0], monitor_state: rest[1], messages: &rest[2..] }
    }

    pub fn fingerprint(&self, tables: &TransitionTables) -> u64 {
        let [states, messages] = [self.states, self.messages].map(|ids| ids.iter().copied());
        tables.fingerprint(states, self.budget_left, self.monitor_state, messages)
    }

    /// True if the transition `one` uses no fault budget and loses no message.
    pub fn is_fault_free(&self, one: &EnabledMove) -> bool {
        one.budget_left == self.budget_left && !one.drops
    }

    /// Fills `enabled` with the transitions enabled in this state. With `own_first`, lists only
    /// deliveries of a process's messages to itself if there are any, and then returns true.
    pub fn list_moves(
        &self,
        lookup: &mut impl Lookup,
        own_first: bool,
        enabled: &mut Vec<EnabledMove>,
    ) -> bool {
        enabled.clear();
        if own_first {
            for index in 0..self.messages.len() {
                let message = self.messages[index];
                let tables = lookup.tables();
                if tables.receiver(message).1 && !tables.is_behind(message, self.messages) {
                    self.add_deliveries(lookup, index, enabled);
                    if !enabled.is_empty() || lookup.has_missed() {
                        return true;
                    }
                }
            }
        }
        for index in 0..self.messages.len() {
            // Equal messages have equal outcomes.
            if index == 0 || self.messages[index - 1] != self.messages[index] {
                self.add_deliveries(lookup, index, enabled);
            }
        }

        // Some transitions consume no message, such as timeouts.
        for &state in self.states {
            for outcome in lookup.react(state, None) {
                self.add_move(lookup, (outcome, None, false), self.budget_left, enabled);
            }
        }
        false
    }

    /// Adds to `enabled` the transitions that deliver the in-transit message at `index`.
    #[inline(always)]
    pub fn add_deliveries(
        &self,
        lookup: &mut impl Lookup,
        index: usize,
        enabled: &mut Vec<EnabledMove>,
    ) {
        let message = self.messages[index];
        let tables = lookup.tables();
        let drops = tables.is_behind(message, self.messages);
        if drops && !tables.is_lossy {
            return;
        }
        let first = enabled.len();
        let receiver = self.states[tables.receiver(message).0];
        let outcomes = lookup.react(receiver, Some(message));
        if outcomes.is_empty() {
            return;
        }
        let twice = FaultCounts::unpack(self.budget_left)
            .checked_sub(FaultCounts { duplicates: 1, ..FaultCounts::default() });
        for outcome in outcomes {
            self.add_move(lookup, (outcome, Some(index), false), self.budget_left, enabled);
            if let Some(left) = twice {
                self.add_move(lookup, (outcome, Some(index), true), left.pack(), enabled);
            }
        }
        if drops {
            let tables = lookup.tables();
            let dropped = self.messages.iter().filter(|other| tables.precedes(**other, message));
            let delta = dropped.map(|id| tables.message_hash(*id)).fold(0, u64::wrapping_add);
            for one in &mut enabled[first..] {
                (one.drops, one.fingerprint_delta) =
                    (true, one.fingerprint_delta.wrapping_sub(delta));
            }
        }
    }

    /// Adds a transition to `enabled` if the remaining fault budget allows it.
    #[inline(always)]
    pub fn add_move(
        &self,
        lookup: &mut impl Lookup,
        (outcome, index, is_duplicate): (Id, Option<usize>, bool),
        budget_left: u32,
        enabled: &mut Vec<EnabledMove>,
    ) {
        let tables = lookup.tables();
        let cached = tables.outcome(outcome);
        let transition = cached.transition;
        let mut delta = cached.fingerprint_delta;
        let budget_left = match cached.cost {
            0 => budget_left,
            cost => match FaultCounts::unpack(budget_left).checked_sub(FaultCounts::unpack(cost)) {
                Some(budget_left) if self.allows_byzantine(tables, cached) => budget_left.pack(),
                _ => return,
            },
        };
        if budget_left != self.budget_left {
            let weigh = |budget_left: u32| splitmix64(budget_left.into());
            delta = delta.wrapping_add(weigh(budget_left)).wrapping_sub(weigh(self.budget_left));
        }
        if let (Some(index), false) = (index, is_duplicate) {
            delta = delta.wrapping_sub(tables.message_hash(self.messages[index]));
        }
        if tables.drops_dead_messages() {
            let arrived = index.filter(|_| !is_duplicate);
            delta = delta.wrapping_sub(self.dead_messages_hash(tables, outcome, arrived));
        }
        let monitor_state = lookup.step_monitors(self.monitor_state, transition);
        let monitor_delta = lookup.tables().monitor_delta(self.monitor_state, monitor_state);
        delta = delta.wrapping_add(monitor_delta);
        enabled.push(EnabledMove {
            outcome,
            message_index: index,
            is_duplicate,
            drops: false,
            budget_left,
            monitor_state,
            fingerprint_delta: delta,
        });
    }

    /// True if the step is not a Byzantine fault, or makes no second process Byzantine.
    fn allows_byzantine(&self, tables: &TransitionTables, cached: &CachedOutcome) -> bool {
        FaultCounts::unpack(cached.cost).byzantine == 0
            || tables.is_byzantine(self.states[cached.process as usize])
            || !self.states.iter().any(|state| tables.is_byzantine(*state))
    }

    /// Returns the sum of the hashes of the messages that can no longer affect their receivers
    /// after a step.
    fn dead_messages_hash(
        &self,
        tables: &TransitionTables,
        outcome: Id,
        arrived: Option<usize>,
    ) -> u64 {
        let cached = tables.outcome(outcome);
        let indices = if cached.kills_messages { 0..self.messages.len() } else { 0..0 };
        let old = indices.filter(|index| Some(*index) != arrived).map(|index| self.messages[index]);
        let old = old.filter(|message| self.becomes_dead(tables, cached, *message));
        let new = tables.sent(outcome).iter().copied();
        let all = old.chain(new.filter(|message| self.is_dead_when_sent(tables, cached, *message)));
        all.map(|message| tables.message_hash(message)).fold(0, u64::wrapping_add)
    }

    /// True if a message in transit can no longer affect its receiver after the step `cached`.
    #[inline]
    fn becomes_dead(&self, tables: &TransitionTables, cached: &CachedOutcome, message: Id) -> bool {
        cached.kills_messages
            && tables.receiver(message).0 == cached.process as usize
            && tables.is_dead(cached.after, message)
    }

    /// True if a message sent by the step `cached` can never affect its receiver.
    fn is_dead_when_sent(
        &self,
        tables: &TransitionTables,
        cached: &CachedOutcome,
        message: Id,
    ) -> bool {
        let (to, _) = tables.receiver(message);
        let is_moved = to == cached.process as usize;
        tables.is_dead(if is_moved { cached.after } else { self.states[to] }, message)
    }

    /// Converts an enabled transition into a step of a trace.
    pub fn trace_step(&self, one: &EnabledMove, tables: &TransitionTables) -> TraceStep {
        let message = one.message_index.map(|index| self.messages[index]);
        TraceStep {
            message,
            is_duplicate: one.is_duplicate,
            transition: tables.outcome(one.outcome).transition,
        }
    }

    /// Returns the canonical fingerprint of a successor, given this state's `fingerprint`.
    #[inline]
    pub fn successor_fingerprint(
        &self,
        fingerprint: u64,
        one: &EnabledMove,
        tables: &TransitionTables,
        buffer: &mut Vec<u32>,
    ) -> u64 {
        if !tables.is_symmetric() {
            return fingerprint.wrapping_add(one.fingerprint_delta);
        }
        buffer.clear();
        self.write_successor(one, tables, buffer);
        StateVector::from_words(&buffer[1..], self.states.len()).canonical_fingerprint(tables)
    }

    /// Appends the successor state to `to`, prefixed by its length.
    pub fn write_successor(&self, one: &EnabledMove, tables: &TransitionTables, to: &mut Vec<u32>) {
        let start = to.len();
        to.push(0);
        to.extend_from_slice(self.states);
        let cached = tables.outcome(one.outcome);
        let process = cached.process as usize;
        to[start + 1 + process] = cached.after;
        to.extend([one.budget_left, one.monitor_state]);
        let first = to.len();
        to.extend_from_slice(self.messages);
        if let Some(index) = one.message_index.filter(|_| !one.is_duplicate) {
            to.remove(first + index);
        }
        let overtaking = one.message_index.filter(|_| one.drops).map(|index| self.messages[index]);
        let kills_messages = tables.drops_dead_messages() && cached.kills_messages;
        if kills_messages || overtaking.is_some() {
            let is_gone = |message: &mut Id| {
                self.becomes_dead(tables, cached, *message)
                    || overtaking.is_some_and(|later| tables.precedes(*message, later))
            };
            to.extract_if(first.., is_gone).for_each(drop);
        }
        for &message in tables.sent(one.outcome) {
            if !self.is_dead_when_sent(tables, cached, message) {
                to.insert(first + to[first..].partition_point(|it| *it <= message), message);
            }
        }
        to[start] = (to.len() - start - 1) as u32;
    }
}
