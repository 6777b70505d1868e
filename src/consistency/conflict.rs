//! Explains a violation by a minimal conflict: a few operations that contradict each other
//! regardless of the rest.
//!
//! The set starts with the operation at which the check failed. While the set can be linearized
//! with all other operations relaxed, that linearization ignores some real operation, and the
//! latest such operation is added. Finally, operations that are not needed are removed.

use crate::history::{History, Operation, sort_indexes};
use crate::object::DataModel;
use crate::relaxed::{self, LinearizationStep, RelaxedSearchResult};
use std::collections::BTreeMap;

/// The maximum number of mutually contradictory operations that are reported. A longer list would
/// not help the reader.
pub(crate) const MAX_CONFLICT_SIZE: usize = 12;

/// The maximum number of operations in a candidate conflict before it is minimized.
const MAX_WORKING_SIZE: usize = 3 * MAX_CONFLICT_SIZE;

/// Finds a minimal set of operations on one object that cannot be linearized, starting from
/// `first`, the operations at which a check failed. Returns `None` if the set is too large or the
/// budget runs out.
pub(crate) fn minimal_conflict<O: DataModel>(
    history: &History<O>,
    all: &[u32],
    first: &[u32],
    budget: &mut usize,
) -> Option<Vec<u32>> {
    let operation = |index: u32| &history.operations[index as usize];
    let last = first.iter().filter_map(|it| operation(*it).end).max()?;
    // Try updates before reads, and later operations first.
    let mut candidates: Vec<u32> =
        all.iter().copied().filter(|it| operation(*it).start <= last).collect();
    let order = |it: u32| (O::is_read(&operation(it).action), u64::MAX - operation(it).start);
    sort_indexes(&mut candidates, &order);
    let mut object = history.object.clone();
    let actions: Vec<&O::Action> = candidates.iter().map(|it| &operation(*it).action).collect();
    object.prepare(&actions, &[]);

    let mut core = first.to_vec();
    core.sort_unstable();
    core.dedup();
    loop {
        let effects = match relaxed::find_linearization(history, all, &core, budget) {
            RelaxedSearchResult::NoOrder => break,
            RelaxedSearchResult::Order(effects) if core.len() < MAX_WORKING_SIZE => effects,
            _ => return None,
        };
        let replay = OrderReplay::new(history, &object, history.object_of(all), &effects);
        let ignored = candidates.iter().copied().find(|index| {
            *budget = budget.saturating_sub(1);
            core.binary_search(index).is_err() && replay.ignores(*index)
        })?;
        let at = core.partition_point(|index| *index < ignored);
        core.insert(at, ignored);
    }

    // Try to remove reads first, because updates make a better explanation.
    let mut leaving = core.clone();
    sort_indexes(&mut leaving, &|it| (!O::is_read(&operation(it).action), operation(it).start));
    for index in leaving {
        let fewer: Vec<u32> = core.iter().copied().filter(|it| *it != index).collect();
        match relaxed::find_linearization(history, all, &fewer, budget) {
            RelaxedSearchResult::NoOrder => core = fewer,
            RelaxedSearchResult::Order(_) => {}
            RelaxedSearchResult::Unknown => return None,
        }
    }
    (core.len() <= MAX_CONFLICT_SIZE).then_some(core)
}

/// A linearization of a few operations, replayed to get the object's state after each.
struct OrderReplay<'a, O: DataModel> {
    history: &'a History<O>,
    object: &'a O,
    effects: &'a [LinearizationStep],
    /// The object's initial state, then its state after each step of the linearization.
    states: Vec<O::State>,
    /// For each operation: how often it took effect, and its first position.
    uses: BTreeMap<u32, (usize, usize)>,
}

impl<'a, O: DataModel> OrderReplay<'a, O> {
    fn new(
        history: &'a History<O>,
        object: &'a O,
        of: u32,
        effects: &'a [LinearizationStep],
    ) -> Self {
        let mut uses: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
        for (at, effect) in effects.iter().enumerate() {
            uses.entry(effect.operation).or_insert((0, at)).0 += 1;
        }
        let mut replay =
            Self { history, states: vec![object.initial_state(of)], object, effects, uses };
        for effect in effects {
            let before = &replay.states[replay.states.len() - 1];
            let after = replay.after(effect, before).unwrap_or_else(|| before.clone());
            replay.states.push(after);
        }
        replay
    }

    fn after(&self, effect: &LinearizationStep, state: &O::State) -> Option<O::State> {
        let operation = &self.history.operations[effect.operation as usize];
        let client = operation.client;
        let action = match effect.is_relaxed {
            true => O::without_result(&operation.action),
            false => O::known_action(operation),
        };
        match effect.alternative {
            Some(nth) => {
                self.object.alternative_states(state, &action).into_iter().nth(nth as usize)
            }
            None if effect.is_relaxed => self.object.apply_relaxed(state, client, &action),
            None => self.object.apply(state, client, &action),
        }
    }

    /// True if the linearization cannot account for operation `index`: it cannot be inserted with
    /// its recorded result at a point where it changes nothing.
    fn ignores(&self, index: u32) -> bool {
        let operation = &self.history.operations[index as usize];
        let Operation { client, start, end, .. } = operation;
        let action = O::known_action(operation);
        if let Some(&(uses, at)) = self.uses.get(&index) {
            let after = self.object.apply(&self.states[at], *client, &action);
            return uses > 1 || after.as_ref() != Some(&self.states[at + 1]);
        }
        let Some(end) = *end else { return false };
        // The operation can be inserted only at positions within its interval.
        let first = self.effects.partition_point(|effect| effect.time < *start);
        let last = self.effects.partition_point(|effect| effect.time <= end);
        let fits = |at: usize| {
            let before = &self.states[at];
            self.object.apply(before, *client, &action).is_some_and(|after| {
                // An update also fits just before an effect that hides it, by reaching the same
                // state with its own result.
                let is_hidden = |next: &LinearizationStep| {
                    if next.time > end || O::is_read(&action) {
                        return false;
                    }
                    let hider = &self.history.operations[next.operation as usize];
                    let then = self.object.apply(&after, hider.client, &O::known_action(hider));
                    then.as_ref() == Some(&self.states[at + 1])
                };
                after == *before || self.effects.get(at).is_some_and(is_hidden)
            })
        };
        !(first..=last).any(fits)
    }
}
