//! An over-approximation of the reachable local states and messages, which ignores the order of
//! deliveries.
//!
//! Before the search, the model is evaluated for every local state and every message that may ever
//! reach it. The state-space reductions are derived from the results.

use crate::FaultCounts;
use crate::tables::{Id, Model, TransitionTables, splitmix64};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of transitions of the property monitors that are computed before the search
/// starts.
const MAX_MONITOR_TRANSITIONS: usize = 100_000;

/// The initial global state: local states, monitor state, messages in transit.
pub type InitialState = (Vec<Id>, Id, Vec<Id>);

/// For each reachable local state or message, the largest fault budget that can remain when it is
/// reached.
#[derive(Default)]
struct BudgetBounds(Vec<Option<FaultCounts>>);

impl BudgetBounds {
    fn get(&self, id: Id) -> Option<FaultCounts> {
        self.0.get(id as usize).copied().flatten()
    }

    /// Raises the bound of `id` to at least `left`. Returns true if it changed.
    fn raise(&mut self, id: Id, left: FaultCounts) -> bool {
        let index = id as usize;
        if self.0.len() <= index {
            self.0.resize(index + 1, None);
        }
        let more = self.0[index].map_or(left, |known| known.max_each(left));
        self.0[index].replace(more) != Some(more)
    }
}

/// The possible results of delivering a message in a local state, or of the process's spontaneous
/// steps if `message` is `None`.
pub(crate) struct Reaction {
    pub state: Id,
    pub message: Option<Id>,
    outcomes: Range<u32>,
}

/// An over-approximation of the local states, messages and transitions that are reachable within a
/// fault budget.
#[derive(Default)]
pub struct ReachableSet {
    states: BudgetBounds,
    messages: BudgetBounds,
    pub(crate) reactions: Vec<Reaction>,
    /// The ids of the step results of all `reactions`, limited to those within the fault budget.
    outcomes: Vec<Id>,
    /// For each transition, a hash of its effect on all monitor states; 0 if the monitors ignore
    /// it.
    pub(crate) observations: Vec<u64>,
    /// For each transition, the first transition that has the same effect on the property monitors.
    pub(crate) representatives: Vec<Id>,
    /// All reachable monitor states; `None` if there are too many.
    pub(crate) monitor_states: Option<Vec<Id>>,
}

impl ReachableSet {
    /// True if a local state may be reachable.
    pub fn contains(&self, state: Id) -> bool {
        self.states.get(state).is_some()
    }

    /// Returns the ids of the possible step results of `reaction`.
    pub(crate) fn outcomes(&self, reaction: &Reaction) -> &[Id] {
        let Range { start, end } = reaction.outcomes;
        &self.outcomes[start as usize..end as usize]
    }
}

/// A set of messages for each local state, as a bitmap.
pub(crate) struct MessageSets(Vec<Vec<u64>>);

impl MessageSets {
    /// Creates an empty set of messages for each local state in `tables`.
    pub fn new(tables: &TransitionTables) -> Self {
        let words = tables.message_count().div_ceil(64) as usize;
        Self(vec![vec![0; words]; tables.state_count() as usize])
    }

    /// Returns the messages to which a process reacts in each local state.
    pub fn handled(
        tables: &mut TransitionTables,
        model: &mut dyn Model,
        closure: &ReachableSet,
    ) -> Self {
        let mut handled = Self::new(tables);
        for &Reaction { state, message, .. } in &closure.reactions {
            if let Some(id) = message
                && !tables.react(model, state, message).is_empty()
            {
                handled.add(state, id);
            }
        }
        handled
    }

    pub fn add(&mut self, state: Id, message: Id) {
        self.0[state as usize][message as usize / 64] |= 1 << (message % 64);
    }

    /// True if the message set of the local state `state` does not contain `message`.
    #[inline]
    pub fn lacks(&self, state: Id, message: Id) -> bool {
        let word = self.0.get(state as usize).and_then(|set| set.get(message as usize / 64));
        word.is_some_and(|word| word >> (message % 64) & 1 == 0)
    }

    /// True if the message set of the local state `state` includes that of the local state `other`.
    pub fn is_superset(&self, state: Id, other: Id) -> bool {
        let all = &self.0[state as usize];
        let some = &self.0[other as usize];
        all.iter().zip(some).all(|(all, some)| some & !all == 0)
    }

    /// True if the set of `state` in `self` and the set of `other` in `others` have a message in
    /// common.
    pub fn intersects(&self, state: Id, others: &Self, other: Id) -> bool {
        let one = &self.0[state as usize];
        let two = &others.0[other as usize];
        one.iter().zip(two).any(|(one, two)| one & two != 0)
    }

    /// Adds to each local state's set the sets of its successors under the transitions that
    /// `is_selected` accepts, until a fixpoint is reached.
    pub fn propagate_backwards(
        &mut self,
        tables: &TransitionTables,
        closure: &ReachableSet,
        is_selected: impl Fn(&Reaction) -> bool,
    ) {
        let mut changed = true;
        while changed {
            changed = false;
            let reactions = closure.reactions.iter().rev().filter(|reaction| is_selected(reaction));
            for reaction in reactions {
                let state = reaction.state;
                for outcome in closure.outcomes(reaction) {
                    let after = self.0[tables.outcome(*outcome).after as usize].clone();
                    for (word, after) in self.0[state as usize].iter_mut().zip(after) {
                        changed |= after & !*word != 0;
                        *word |= after;
                    }
                }
            }
        }
    }
}

impl TransitionTables {
    /// Computes the reachable set. Returns `None` if that takes more than `max_calls` model calls
    /// or too much memory, or if links are FIFO.
    pub fn reachable_set(
        &mut self,
        model: &mut dyn Model,
        start: &InitialState,
        budget: FaultCounts,
        max_calls: usize,
    ) -> Option<ReachableSet> {
        let mut closure = self.reachable_steps(model, start, budget, max_calls)?;
        self.classify_transitions(model, start.1, &mut closure, max_calls);
        Some(closure)
    }

    /// Like [`Self::reachable_set`], without running the monitors. The result suffices only for
    /// [`Self::merge_bisimilar`], which then tells all observations apart.
    pub fn reachable_steps(
        &mut self,
        model: &mut dyn Model,
        (states, _, messages): &InitialState,
        budget: FaultCounts,
        max_calls: usize,
    ) -> Option<ReachableSet> {
        let mut it = ReachableSet::default();
        states.iter().for_each(|state| _ = it.states.raise(*state, budget));
        messages.iter().for_each(|message| _ = it.messages.raise(*message, budget));
        let mut changed = !self.is_fifo;
        while changed {
            changed = false;
            it.reactions.clear();
            it.outcomes.clear();
            let (mut state, mut asked) = (0, 0);
            while state < self.state_count() {
                let left = it.states.get(state);
                let all = std::iter::once(None).chain((0..self.message_count()).map(Some));
                let all: Vec<Option<Id>> = if left.is_some() { all.collect() } else { Vec::new() };
                for message in all {
                    let reached = message.map_or(left, |message| {
                        let is_for_it = self.receiver(message).0 == self.process(state);
                        it.messages.get(message).filter(|_| is_for_it)
                    });
                    let Some(left) = left.zip(reached).map(|(a, b)| a.min_each(b)) else {
                        continue;
                    };
                    asked += 1;
                    let first = it.outcomes.len() as u32;
                    for outcome in self.react(model, state, message) {
                        let known = self.outcome(outcome);
                        let Some(left) = left.checked_sub(FaultCounts::unpack(known.cost)) else {
                            continue;
                        };
                        it.outcomes.push(outcome);
                        changed |= it.states.raise(known.after, left);
                        for sent in self.sent(outcome) {
                            changed |= it.messages.raise(*sent, left);
                        }
                    }
                    let outcomes = first..it.outcomes.len() as u32;
                    if !outcomes.is_empty() {
                        it.reactions.push(Reaction { state, message, outcomes });
                    }
                }
                if asked > max_calls || model.is_at_resource_limit() {
                    return None;
                }
                state += 1;
            }
        }
        if self.is_fifo {
            return None;
        }
        let count = it.outcomes.iter().map(|id| self.outcome(*id).transition + 1).max();
        it.observations = (0..count.unwrap_or(0)).map(|id| model.observation(id)).collect();
        Some(it)
    }

    /// Determines which transitions the monitors can distinguish. If the monitors have too many
    /// states, transitions are compared by the monitors' inputs instead.
    fn classify_transitions(
        &mut self,
        model: &mut dyn Model,
        monitor_state: Id,
        closure: &mut ReachableSet,
        max_calls: usize,
    ) {
        let outcomes = closure.outcomes.iter();
        let transitions: Vec<Id> =
            outcomes.map(|outcome| self.outcome(*outcome).transition).collect();
        let last = closure.observations.len() as Id;
        closure.representatives = (0..last).collect();
        let mut heard = BTreeMap::new();
        for transition in transitions.into_iter().map(|transition| transition as usize) {
            if closure.observations[transition] != 0 {
                closure.representatives[transition] =
                    *heard.entry(closure.observations[transition]).or_insert(transition) as Id;
            }
        }
        let mut seen = vec![0u64; last as usize];
        let mut known = vec![monitor_state];
        let mut at = 0;
        let mut is_known = vec![true; monitor_state as usize + 1];
        while let Some(&monitor_state) = known.get(at) {
            at += 1;
            if self.is_violation(monitor_state) {
                continue;
            }
            if known.len() * heard.len() > max_calls.min(MAX_MONITOR_TRANSITIONS)
                || model.is_at_resource_limit()
            {
                return;
            }
            for &transition in heard.values() {
                let after = self.step_monitors(model, monitor_state, transition as Id);
                if after != monitor_state {
                    let change = splitmix64(u64::from(monitor_state) << 32 | u64::from(after));
                    seen[transition] = seen[transition].wrapping_add(change);
                    let size = is_known.len().max(after as usize + 1);
                    is_known.resize(size, false);
                    if !std::mem::replace(&mut is_known[after as usize], true) {
                        known.push(after);
                    }
                }
            }
        }
        closure.observations =
            closure.representatives.iter().map(|first| seen[*first as usize]).collect();
        closure.monitor_states = Some(known);
    }
}
