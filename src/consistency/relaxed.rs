//! Checks whether some operations can be linearized if all others are relaxed. A relaxed operation
//! may take effect within its own interval any number of times, or never, with any result.
//!
//! It sweeps over time once and tracks the possible configurations: the object's state, and which
//! pending operations have taken effect. An operation that never returns need not take effect, so a
//! configuration is dropped if another differs only in having used fewer of those.

use crate::history::{History, Operation};
use crate::object::DataModel;
use std::collections::{BTreeMap, VecDeque};

/// One step of a linearization: an operation taking effect.
#[derive(Clone, Copy)]
pub(crate) struct LinearizationStep {
    /// The index of the preceding step.
    before: u32,
    pub operation: u32,
    /// True if the operation was relaxed: allowed to take effect any number of times, with any
    /// result.
    pub is_relaxed: bool,
    /// The index of the state that the operation led to, if it can lead to several.
    pub alternative: Option<u32>,
    /// The time at which the operation took effect.
    pub time: u64,
}

pub(crate) enum RelaxedSearchResult {
    /// A linearization of the required operations, including any optional (relaxed) ones that it
    /// needs.
    Order(Vec<LinearizationStep>),
    NoOrder,
    /// The work budget ran out before the search finished.
    Unknown,
}

/// A search state. Its lists of operations are in increasing order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Configuration<S> {
    /// The operations in progress that have taken effect and will return.
    done: Vec<u32>,
    state: S,
    /// The operations that have taken effect and never return. This field is last, so that
    /// configurations that differ only in it are adjacent in a sorted map.
    used: Vec<u32>,
}

impl<S> Configuration<S> {
    fn with_state(&self, state: S) -> Self {
        Self { done: self.done.clone(), state, used: self.used.clone() }
    }
}

struct Sweep<'a, O: DataModel> {
    object: O,
    history: &'a History<O>,
    now: u64,
    /// The operations in progress that must be linearized.
    open: Vec<(u32, O::Action)>,
    /// The optional (relaxed) operations in progress. Of equal ones, only the one that ends last is
    /// kept.
    relaxed: Vec<(u64, u32, O::Action)>,
    possible: BTreeMap<Configuration<O::State>, u32>,
    effects: Vec<LinearizationStep>,
    /// The configurations that are new and not yet expanded, each with the step that led to it.
    unexpanded: VecDeque<(Configuration<O::State>, u32)>,
}

const ROOT: u32 = u32::MAX;

/// The number of configurations with which a new one is compared. The limit keeps time proportional
/// to the work budget.
const MAX_COMPARISONS: usize = 32;

/// Looks for a linearization of `kept` (sorted indexes), where each other operation in `all` may
/// take effect any number of times, or never. All operations are on one object.
pub(crate) fn find_linearization<O: DataModel>(
    history: &History<O>,
    all: &[u32],
    kept: &[u32],
    budget: &mut usize,
) -> RelaxedSearchResult {
    let operation = |index: u32| &history.operations[index as usize];
    let Some(last) = kept.iter().filter_map(|it| operation(*it).end).max() else {
        return RelaxedSearchResult::Order(Vec::new());
    };
    let mut object = history.object.clone();
    let actions: Vec<O::Action> = kept.iter().map(|it| O::known_action(operation(*it))).collect();
    object.prepare(&actions.iter().collect::<Vec<_>>(), &[]);

    // At equal times, invocations sort before responses, so that the operations are concurrent.
    let mut events: Vec<(u64, bool, u32)> = Vec::new();
    for index in all {
        let Operation { start, end, action, .. } = operation(*index);
        let is_kept = kept.binary_search(index).is_ok();
        let mut can_help = || {
            let action = O::without_result(action);
            *budget = budget.saturating_sub(object.search_cost(&action));
            !O::is_read(&action) && object.affects_results(&action)
        };
        if *start <= last && (is_kept || can_help()) {
            events.push((*start, false, *index));
            events.extend(end.filter(|_| is_kept).map(|end| (end, true, *index)));
        }
        if *budget == 0 {
            return RelaxedSearchResult::Unknown;
        }
    }
    events.sort_unstable();
    *budget = budget.saturating_sub(all.len() / 4 + events.len());

    let state = object.initial_state(history.object_of(all));
    let start = Configuration { done: Vec::new(), state, used: Vec::new() };
    let possible = BTreeMap::from([(start, ROOT)]);
    let open = Vec::new();
    let relaxed = Vec::new();
    let effects = Vec::new();
    let unexpanded = VecDeque::new();
    let mut sweep = Sweep { object, history, now: 0, open, relaxed, possible, effects, unexpanded };
    for (time, is_end, index) in events {
        sweep.now = time;
        if is_end {
            sweep.finish(index);
        } else if let Ok(nth) = kept.binary_search(&index) {
            sweep.open.push((index, actions[nth].clone()));
            sweep.expand(None, budget);
        } else {
            sweep.relax(index, budget);
        }
        if sweep.possible.is_empty() {
            return RelaxedSearchResult::NoOrder;
        }
        if *budget == 0 {
            return RelaxedSearchResult::Unknown;
        }
    }
    let first = sweep.possible.values().next().copied();
    RelaxedSearchResult::Order(sweep.path_to(first.unwrap_or(ROOT)))
}

impl<O: DataModel> Sweep<'_, O> {
    /// Handles the response of an operation: keeps only the search states in which it has taken
    /// effect.
    fn finish(&mut self, index: u32) {
        self.open.retain(|(open, _)| *open != index);
        for (mut configuration, number) in std::mem::take(&mut self.possible) {
            if let Ok(at) = configuration.done.binary_search(&index) {
                configuration.done.remove(at);
                self.possible.entry(configuration).or_insert(number);
            }
        }
    }

    fn relax(&mut self, index: u32, budget: &mut usize) {
        let Operation { client, end, action, .. } = &self.history.operations[index as usize];
        let end = end.unwrap_or(u64::MAX);
        let action = O::without_result(action);
        let now = self.now;
        self.relaxed.retain(|(end, ..)| *end >= now);
        let owner = |index: u32| match O::HAS_OWNER {
            true => self.history.operations[index as usize].client,
            false => *client,
        };
        let is_like =
            |(_, it, other): &&mut (u64, u32, O::Action)| *other == action && owner(*it) == *client;
        match self.relaxed.iter_mut().find(is_like) {
            Some(like) if like.0 >= end => {}
            Some(like) => *like = (end, index, action),
            None => {
                self.relaxed.push((end, index, action));
                self.expand(Some(self.relaxed.len() - 1), budget);
            }
        }
    }

    /// Adds the search states that become reachable when an operation is invoked:
    /// `self.relaxed[relaxed]` if given, or else the last one in `self.open`.
    fn expand(&mut self, relaxed: Option<usize>, budget: &mut usize) {
        let known: Vec<(Configuration<O::State>, u32)> =
            self.possible.iter().map(|(it, number)| (it.clone(), *number)).collect();
        let size = |Configuration { done, state, used }: &Configuration<O::State>| {
            1 + done.len() + used.len() + O::state_size(state)
        };
        *budget = budget.saturating_sub(known.iter().map(|(it, _)| size(it)).sum());
        for (configuration, number) in &known {
            if *budget == 0 {
                return;
            }
            match relaxed {
                Some(nth) => self.repeat(nth, configuration, *number),
                None => self.take(self.open.len() - 1, configuration, *number),
            }
        }
        while let Some((configuration, number)) = self.unexpanded.pop_front() {
            *budget = budget.saturating_sub(
                self.open.len() + self.relaxed.len() + O::state_size(&configuration.state),
            );
            if *budget == 0 {
                return;
            }
            for nth in 0..self.relaxed.len() {
                self.repeat(nth, &configuration, number);
            }
            for nth in 0..self.open.len() {
                self.take(nth, &configuration, number);
            }
        }
    }

    fn repeat(&mut self, nth: usize, from: &Configuration<O::State>, before: u32) {
        let (end, index, action) = &self.relaxed[nth];
        let client = self.history.operations[*index as usize].client;
        if *end < self.now {
            return;
        }
        let first = self.object.apply_relaxed(&from.state, client, action);
        let others = self.object.alternative_states(&from.state, action);
        let numbers = std::iter::once(None).chain((0..).map(Some));
        let all: Vec<_> = first.into_iter().chain(others).zip(numbers).collect();
        let (operation, time) = (*index, self.now);
        let action = action.clone();
        for (after, alternative) in all {
            if self.object.can_explain_results(&action, &after) {
                let step =
                    LinearizationStep { before, operation, is_relaxed: true, alternative, time };
                self.add(from.with_state(after), step);
            }
        }
    }

    fn take(&mut self, nth: usize, from: &Configuration<O::State>, before: u32) {
        let (index, action) = &self.open[nth];
        let (operation, time) = (*index, self.now);
        let Operation { client, end, .. } = self.history.operations[operation as usize];
        let taken = if end.is_some() { &from.done } else { &from.used };
        let Err(at) = taken.binary_search(&operation) else { return };
        let first = self.object.apply(&from.state, client, action).map(|after| (after, None));
        let others = self.object.alternative_states(&from.state, action);
        let others = others.into_iter().zip((0..).map(Some));
        let all: Vec<_> = first.into_iter().chain(others).collect();
        for (after, alternative) in all {
            let mut next = from.with_state(after);
            let taken = if end.is_some() { &mut next.done } else { &mut next.used };
            taken.insert(at, operation);
            let step =
                LinearizationStep { before, operation, is_relaxed: false, alternative, time };
            self.add(next, step);
        }
    }

    fn add(&mut self, configuration: Configuration<O::State>, step: LinearizationStep) {
        if !self.is_subsumed(&configuration) {
            let number = self.effects.len() as u32;
            self.effects.push(step);
            self.possible.insert(configuration.clone(), number);
            self.unexpanded.push_back((configuration, number));
        }
    }

    /// True if a known configuration equals this one, or differs only in having used fewer of the
    /// operations that never return.
    fn is_subsumed(&self, configuration: &Configuration<O::State>) -> bool {
        if self.possible.contains_key(configuration) {
            return true;
        }
        let Configuration { done, state, used } = configuration;
        let first = Configuration { done: done.clone(), state: state.clone(), used: Vec::new() };
        self.possible
            .range(first..)
            .map(|(known, _)| known)
            .take_while(|known| known.done == *done && known.state == *state)
            .take(MAX_COMPARISONS)
            .any(|known| known.used.iter().all(|index| used.contains(index)))
    }

    fn path_to(&self, last: u32) -> Vec<LinearizationStep> {
        let mut path = Vec::new();
        let mut at = last;
        while let Some(&effect) = self.effects.get(at as usize) {
            at = effect.before;
            path.push(effect);
        }
        path.reverse();
        path
    }
}
