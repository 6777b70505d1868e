//! The cached transition relation: how each local state reacts to each message.

use crate::FaultCounts;
use crate::closure::MessageSets;
use crate::partial_order::Dependencies;
use crate::sparse_row::SparseRow;
use crate::symmetry::Permutation;
use std::ops::Range;

/// The id of a local state, of a message, or of a state of the monitors.
pub type Id = u32;

/// The reaction without any outcome. It is by far the most common, so it needs no second lookup.
const IGNORED: Id = Id::MAX - 1;

/// The system being checked, as transitions on interned ids.
pub trait Model {
    /// Returns the possible results of delivering `message` to a process in `state`, or of its
    /// spontaneous steps if `message` is `None`. Results that change nothing are omitted.
    fn compute_steps(
        &mut self,
        tables: &mut TransitionTables,
        state: Id,
        message: Option<Id>,
    ) -> Vec<StepOutcome>;

    /// Returns a hash of everything that the monitors can observe of a transition; 0 if they ignore
    /// it.
    fn observation(&self, transition: Id) -> u64;

    /// True if the model has reached its resource limit, so that the search must stop.
    fn is_at_resource_limit(&self) -> bool {
        false
    }

    /// Returns the monitor state after a transition.
    fn step_monitors(
        &mut self,
        tables: &mut TransitionTables,
        monitor_state: Id,
        transition: Id,
    ) -> Id;
}

/// One possible result of a step of a process: its next state, sent messages and fault cost.
#[derive(Clone, Debug)]
pub struct StepOutcome {
    /// The local state after the step.
    pub after: Id,
    /// The messages that are sent.
    pub sent: Vec<Id>,
    /// The fault budget that the step consumes.
    pub cost: FaultCounts,
    /// The model's id of the transition.
    pub transition: Id,
}

/// The cache of everything the model has computed: local states, messages, monitor states and their
/// transitions.
#[derive(Default)]
pub struct TransitionTables {
    states: Vec<StateEntry>,
    messages: Vec<MessageEntry>,
    monitor_states: Vec<MonitorEntry>,
    reactions: Vec<Range<u32>>,
    outcomes: Vec<CachedOutcome>,
    sent: Vec<Id>,
    /// The number of transitions that the model has computed so far. Each takes far longer than a
    /// cache hit.
    pub(crate) evaluations: u64,
    /// True if links are FIFO.
    pub(crate) is_fifo: bool,
    /// True if FIFO links lose messages: any message may arrive, and those before it are dropped.
    pub(crate) is_lossy: bool,
    /// For each local state, the messages that can still have an effect; `None` until computed.
    alive: Option<MessageSets>,
    /// The dependencies between steps, for partial-order reduction.
    pub(crate) dependencies: Option<Dependencies>,
    /// The symmetries of the system, for symmetry reduction.
    pub(crate) permutations: Vec<Permutation>,
}

struct StateEntry {
    hash: u64,
    process: u32,
    /// True if the process is Byzantine.
    is_byzantine: bool,
    /// Indices into the table's `reactions`, or [`IGNORED`], by message id plus 1. Column 0 holds
    /// the spontaneous steps.
    reactions: SparseRow,
}

struct MessageEntry {
    hash: u64,
    from: u32,
    to: u32,
    nth: u32,
}

struct MonitorEntry {
    hash: u64,
    is_violation: bool,
    /// The next monitor state for each transition.
    after: SparseRow,
}

/// A [`StepOutcome`] as it is stored in the transition cache.
#[derive(Clone)]
pub(crate) struct CachedOutcome {
    pub process: u32,
    pub after: Id,
    pub transition: Id,
    pub cost: u32,
    sent: Range<u32>,
    /// The amount that the step adds to the global state's fingerprint.
    pub fingerprint_delta: u64,
    /// True if the step can leave a message in transit unable to affect its receiver.
    pub kills_messages: bool,
}

impl TransitionTables {
    /// Adds a local state of a process. `hash` is its contribution to fingerprints.
    pub fn add_state(&mut self, hash: u64, process: u32, is_byzantine: bool) -> Id {
        let reactions = SparseRow::default();
        self.states.push(StateEntry { hash, process, is_byzantine, reactions });
        self.states.len() as Id - 1
    }

    /// Adds a message. On FIFO links, `nth` is its sequence number from 1; otherwise it is 0.
    pub fn add_message(&mut self, hash: u64, (from, to): (u32, u32), nth: u32) -> Id {
        self.is_fifo |= nth > 0;
        self.messages.push(MessageEntry { hash, from, to, nth });
        self.messages.len() as Id - 1
    }

    /// Sets whether FIFO links lose messages. On other links a lost message is one that never arrives.
    pub fn set_lossy(&mut self, is_lossy: bool) {
        self.is_lossy = is_lossy;
    }

    /// Adds a monitor state, and whether a property is violated in it.
    pub fn add_monitor_state(&mut self, hash: u64, is_violation: bool) -> Id {
        self.monitor_states.push(MonitorEntry { hash, is_violation, after: SparseRow::default() });
        self.monitor_states.len() as Id - 1
    }

    /// The allocated memory, in bytes. Takes time in proportion to the number of local states.
    #[cfg(feature = "parallel")]
    pub fn memory_bytes(&self) -> usize {
        fn bytes<T>(list: &Vec<T>) -> usize {
            list.capacity() * size_of::<T>()
        }
        let reactions = self.states.iter().map(|state| state.reactions.memory_bytes());
        let monitor_steps = self.monitor_states.iter().map(|state| state.after.memory_bytes());
        reactions.chain(monitor_steps).sum::<usize>()
            + bytes(&self.states)
            + bytes(&self.messages)
            + bytes(&self.monitor_states)
            + bytes(&self.reactions)
            + bytes(&self.outcomes)
            + bytes(&self.sent)
    }

    pub(crate) fn is_violation(&self, monitor_state: Id) -> bool {
        self.monitor_states[monitor_state as usize].is_violation
    }

    pub(crate) fn is_byzantine(&self, state: Id) -> bool {
        self.states[state as usize].is_byzantine
    }

    /// The hash of a local state, or after [`Self::merge_bisimilar`] that of its class.
    pub fn state_hash(&self, state: Id) -> u64 {
        self.states[state as usize].hash
    }

    pub(crate) fn message_hash(&self, message: Id) -> u64 {
        self.messages[message as usize].hash
    }

    /// The receiver of a message, and whether that is also its sender.
    #[inline]
    pub(crate) fn receiver(&self, message: Id) -> (usize, bool) {
        let MessageEntry { from, to, .. } = self.messages[message as usize];
        (to as usize, from == to)
    }

    /// The sender and the receiver of a message.
    pub(crate) fn link(&self, message: Id) -> (u32, u32) {
        let MessageEntry { from, to, .. } = self.messages[message as usize];
        (from, to)
    }

    /// True if an earlier message of a FIFO link has to arrive or be dropped first.
    #[inline]
    pub(crate) fn is_behind(&self, message: Id, in_transit: &[Id]) -> bool {
        self.is_fifo && in_transit.iter().any(|other| self.precedes(*other, message))
    }

    /// True if `earlier` was sent before `later` on the same FIFO link.
    #[inline]
    pub(crate) fn precedes(&self, earlier: Id, later: Id) -> bool {
        let [earlier, later] = [earlier, later].map(|id| &self.messages[id as usize]);
        (earlier.from, earlier.to) == (later.from, later.to) && earlier.nth < later.nth
    }

    pub(crate) fn outcome(&self, outcome: Id) -> &CachedOutcome {
        &self.outcomes[outcome as usize]
    }

    pub(crate) fn sent(&self, outcome: Id) -> &[Id] {
        let Range { start, end } = self.outcomes[outcome as usize].sent;
        &self.sent[start as usize..end as usize]
    }

    /// Returns the ids of the possible results of delivering `message` in `state`, or of the
    /// spontaneous steps if it is `None`. Calls the model on a cache miss.
    #[inline]
    pub(crate) fn react(
        &mut self,
        model: &mut dyn Model,
        state: Id,
        message: Option<Id>,
    ) -> Range<u32> {
        self.cached_reaction(state, message).unwrap_or_else(|| self.evaluate(model, state, message))
    }

    /// Returns the result of [`Self::react`] if it is cached.
    #[inline]
    pub(crate) fn cached_reaction(&self, state: Id, message: Option<Id>) -> Option<Range<u32>> {
        let known = self.states[state as usize].reactions.get(column(message))?;
        Some(self.outcomes_of(known))
    }

    #[inline]
    fn outcomes_of(&self, reaction: Id) -> Range<u32> {
        if reaction == IGNORED { 0..0 } else { self.reactions[reaction as usize].clone() }
    }

    #[cold]
    fn evaluate(&mut self, model: &mut dyn Model, state: Id, message: Option<Id>) -> Range<u32> {
        let outcomes = model.compute_steps(self, state, message);
        self.evaluations += outcomes.len().max(1) as u64;
        let first = self.outcomes.len() as u32;
        for StepOutcome { after, mut sent, cost, transition } in outcomes {
            sent.sort_unstable();
            let start = self.sent.len() as u32;
            self.sent.extend(&sent);
            self.outcomes.push(CachedOutcome {
                process: self.states[state as usize].process,
                after,
                transition,
                cost: cost.pack(),
                sent: start..self.sent.len() as u32,
                fingerprint_delta: self.step_delta(state, after, &sent),
                kills_messages: true,
            });
        }
        self.cache_reaction(state, column(message), first)
    }

    /// The amount added to a fingerprint when a process changes its state and sends messages.
    fn step_delta(&self, before: Id, after: Id, sent: &[Id]) -> u64 {
        let weigh = |state: Id| self.states[state as usize].hash;
        let moved = weigh(after).wrapping_sub(weigh(before));
        sent.iter().fold(moved, |sum, id| sum.wrapping_add(self.message_hash(*id)))
    }

    /// Caches the step results from index `first` on as the response of `state` to the message of
    /// `column`.
    fn cache_reaction(&mut self, state: Id, column: u32, first: u32) -> Range<u32> {
        let found = first..self.outcomes.len() as u32;
        let row = &mut self.states[state as usize].reactions;
        if found.is_empty() {
            row.set(column, IGNORED);
        } else {
            row.set(column, self.reactions.len() as Id);
            self.reactions.push(found.clone());
        }
        found
    }

    pub(crate) fn state_count(&self) -> Id {
        self.states.len() as Id
    }

    /// The number of messages.
    pub fn message_count(&self) -> Id {
        self.messages.len() as Id
    }

    /// Returns the index of the process that a local state belongs to.
    pub(crate) fn process(&self, state: Id) -> usize {
        self.states[state as usize].process as usize
    }

    /// Replaces the cached results of delivering `message` in `state`.
    pub(crate) fn replace_outcomes(&mut self, state: Id, message: Option<Id>, outcomes: &[Id]) {
        let first = self.outcomes.len() as u32;
        outcomes.iter().for_each(|it| self.outcomes.push(self.outcomes[*it as usize].clone()));
        self.cache_reaction(state, column(message), first);
    }

    /// Replaces the hashes of local states and messages by those of their equivalence classes.
    pub(crate) fn rehash(&mut self, states: &[u64], messages: &[u64]) {
        self.states.iter_mut().zip(states).for_each(|(state, hash)| state.hash = *hash);
        let messages = self.messages.iter_mut().zip(messages);
        messages.for_each(|(message, hash)| message.hash = *hash);
        self.for_each_outcome(|tables, state, outcome| {
            let after = tables.outcome(outcome).after;
            tables.outcomes[outcome as usize].fingerprint_delta =
                tables.step_delta(state, after, tables.sent(outcome));
        });
    }

    /// Records, for each local state, the messages that can still have an effect.
    pub(crate) fn set_live_messages(&mut self, alive: MessageSets) {
        self.for_each_outcome(|tables, state, outcome| {
            let known = &mut tables.outcomes[outcome as usize];
            known.kills_messages = !alive.is_superset(known.after, state);
        });
        self.alive = Some(alive);
    }

    /// Calls `change` with each local state and each cached step result that starts from it.
    fn for_each_outcome(&mut self, mut change: impl FnMut(&mut Self, Id, Id)) {
        for state in 0..self.state_count() {
            for reaction in self.states[state as usize].reactions.values() {
                self.outcomes_of(reaction).for_each(|outcome| change(self, state, outcome));
            }
        }
    }

    pub(crate) fn drops_dead_messages(&self) -> bool {
        self.alive.is_some()
    }

    /// True if the receiver of `message` will never react to it, in `state` or later.
    #[inline]
    pub fn is_dead(&self, state: Id, message: Id) -> bool {
        self.alive.as_ref().is_some_and(|alive| alive.lacks(state, message))
    }

    /// Returns the monitor state after a transition. Calls the model on a cache miss.
    #[inline]
    pub(crate) fn step_monitors(
        &mut self,
        model: &mut dyn Model,
        monitor_state: Id,
        transition: Id,
    ) -> Id {
        self.cached_monitor_step(monitor_state, transition).unwrap_or_else(|| {
            let after = model.step_monitors(self, monitor_state, transition);
            self.evaluations += 1;
            self.monitor_states[monitor_state as usize].after.set(transition, after);
            after
        })
    }

    /// Returns the result of [`Self::step_monitors`] if it is cached.
    #[inline]
    pub(crate) fn cached_monitor_step(&self, monitor_state: Id, transition: Id) -> Option<Id> {
        self.monitor_states[monitor_state as usize].after.get(transition)
    }

    /// The fingerprint of a global state. It is a sum of hashes, so that it is independent of the
    /// order of the parts and can be updated incrementally.
    #[inline]
    pub(crate) fn fingerprint(
        &self,
        states: impl Iterator<Item = Id>,
        left: u32,
        monitor_state: Id,
        messages: impl Iterator<Item = Id>,
    ) -> u64 {
        let states = states.map(|id| self.state_hash(id));
        let messages = messages.map(|id| self.message_hash(id));
        let rest = [splitmix64(left.into()), self.monitor_states[monitor_state as usize].hash];
        states.chain(messages).chain(rest).fold(0, u64::wrapping_add)
    }

    /// The amount added to a fingerprint when the monitor state changes.
    #[inline]
    pub(crate) fn monitor_delta(&self, before: Id, after: Id) -> u64 {
        let hash = |monitor_state: Id| self.monitor_states[monitor_state as usize].hash;
        if before == after { 0 } else { hash(after).wrapping_sub(hash(before)) }
    }
}

/// The column of a message, or of the spontaneous steps, in a local state's row of reactions.
#[inline]
fn column(message: Option<Id>) -> u32 {
    message.map_or(0, |message| message + 1)
}

/// The splitmix64 hash of a number.
pub(crate) fn splitmix64(number: u64) -> u64 {
    let mut bits = number.wrapping_add(1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    bits ^ (bits >> 31)
}
