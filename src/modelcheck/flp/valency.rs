//! Determines valencies with the model checker, a limited amount of work at a time.
//!
//! A value is reachable once a run that decides it is found. Random runs usually find one at
//! once. Only an exhaustive search rules a value out.

use crate::decision::Decision;
use crate::explore::{FaultCounts, ModelChecker, Reductions, SearchStatus};
use bivalent_engine::check::Value;
use bivalent_engine::run::RunState;
use bivalent_engine::sim::{Recovery, digest_of};
use bivalent_protocols::AnyProtocol;
use bivalent_session::process_summaries;
use bivalent_wire::Valency;
use bivalent_wire::words::Language;
use std::collections::BTreeMap;

/// The number of further timeouts that the searches allow.
pub(super) const TIMEOUTS: u8 = 1;

/// The number of steps of the random runs that precede an exhaustive search.
const RANDOM_STEPS: u64 = 6_000;

/// The number of states at which an exhaustive search gives up.
const MAX_STATES: usize = 250_000;

/// The maximum number of calls of the protocol spent on merging equivalent states.
const MAX_MERGING_CALLS: usize = 200_000;

/// The memory limit for the local states and messages of one search.
const MAX_BYTES: u64 = 32 << 20;

/// The maximum numbers of processes and messages in flight of a configuration that is searched.
const MAX_SIZE: (u32, usize) = (9, 200);

/// The number of results above which all are forgotten.
const MAX_RESULTS: usize = 20_000;

pub(super) type State = RunState<AnyProtocol>;

/// The fingerprint of a configuration, and a value.
type Question = (u128, Value);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Reachability {
    Reachable,
    Unreachable,
    /// The random runs found no run, and the exhaustive search has not finished.
    Open,
    /// The search reached one of its limits.
    Abandoned,
}

/// The results of all searches so far, and the search in progress.
#[derive(Default)]
pub(super) struct Valencies {
    results: BTreeMap<Question, Reachability>,
    paused: Option<(Question, Box<ModelChecker<AnyProtocol>>)>,
    /// The number of states that may still be visited.
    budget: usize,
    /// True if an answer was incomplete because the budget ran out.
    is_unfinished: bool,
}

impl Valencies {
    /// Allows the following questions to visit about `states` states.
    pub fn begin(&mut self, states: usize) {
        if self.results.len() > MAX_RESULTS {
            self.results.clear();
        }
        (self.budget, self.is_unfinished) = (states, false);
    }

    pub fn is_unfinished(&self) -> bool {
        self.is_unfinished
    }

    /// Returns the valency of a configuration in which `values` have been proposed.
    pub fn valency(&mut self, state: &State, values: &[Value]) -> Valency {
        if self.finds_two_decisions(state, values) {
            return Valency::Bivalent;
        }
        let mut reachable = Vec::new();
        let mut is_complete = true;
        for &value in values {
            match self.search(state, value) {
                Reachability::Reachable => reachable.push(value),
                Reachability::Unreachable => {}
                Reachability::Open | Reachability::Abandoned => is_complete = false,
            }
        }
        match reachable[..] {
            [_, _, ..] => Valency::Bivalent,
            _ if !is_complete => Valency::Unknown,
            [value] => Valency::Univalent(value.0),
            [] => Valency::Blocked,
        }
    }

    /// True if the configuration is known to be bivalent without a new exhaustive search.
    pub fn finds_two_decisions(&mut self, state: &State, values: &[Value]) -> bool {
        let reachable = |value: &&Value| self.walk(state, **value) == Reachability::Reachable;
        values.iter().filter(reachable).count() >= 2
    }

    /// Returns the result so far, after random runs if the question is new.
    fn walk(&mut self, state: &State, value: Value) -> Reachability {
        let question = (fingerprint(state), value);
        if let Some(known) = self.results.get(&question) {
            return *known;
        }
        if self.budget == 0 {
            self.is_unfinished = true;
            return Reachability::Open;
        }
        let result = if has_decided(state, value) {
            Reachability::Reachable
        } else if let Some(checker) = new_search(state, value) {
            let (is_reached, steps) = checker.reaches_target_at_random(RANDOM_STEPS);
            self.budget = self.budget.saturating_sub(steps as usize);
            if is_reached { Reachability::Reachable } else { Reachability::Open }
        } else {
            Reachability::Abandoned
        };
        self.results.insert(question, result);
        result
    }

    /// Starts or continues the exhaustive search, unless the result is known.
    fn search(&mut self, state: &State, value: Value) -> Reachability {
        let known = self.walk(state, value);
        if known != Reachability::Open {
            return known;
        }
        if self.budget == 0 {
            self.is_unfinished = true;
            return known;
        }
        let question = (fingerprint(state), value);
        let mut checker = match self.paused.take().filter(|(paused, _)| *paused == question) {
            Some((_, checker)) => checker,
            None => {
                let Some(mut checker) = new_search(state, value) else { return known };
                // Merging would reach assertions in states that no run has.
                if !state.has_assertions() {
                    checker.apply_reductions(Reductions::MERGING, MAX_MERGING_CALLS);
                }
                Box::new(checker)
            }
        };
        let before = checker.visited_count();
        let status = checker.advance(self.budget.min(MAX_STATES));
        let visited = checker.visited_count();
        self.budget = self.budget.saturating_sub(visited - before);
        let result = match status {
            SearchStatus::Violation(_) => Reachability::Reachable,
            SearchStatus::Exhausted => Reachability::Unreachable,
            SearchStatus::InProgress
                if visited >= MAX_STATES || checker.total_bytes() > MAX_BYTES =>
            {
                Reachability::Abandoned
            }
            SearchStatus::InProgress => {
                (self.budget, self.is_unfinished) = (0, true);
                self.paused = Some((question, checker));
                Reachability::Open
            }
        };
        self.results.insert(question, result);
        result
    }
}

/// Identifies everything that the result of a search depends on.
fn fingerprint(state: &State) -> u128 {
    let engine = state.engine();
    let (configuration, network) = (engine.configuration(), engine.network());
    let forgets = |p| engine.crash_semantics_of(p).recovery == Recovery::Amnesia;
    let forgetful: Vec<bool> = configuration.process_ids().map(forgets).collect();
    // On FIFO links, the order of the messages matters too.
    let order = network.fifo.then(|| engine.digest());
    digest_of(&(configuration.fingerprint(), &network.cuts, order, forgetful))
}

fn has_decided(state: &State, value: Value) -> bool {
    let configuration = state.engine().configuration();
    let summaries = process_summaries(state.protocol(), configuration, Language::English);
    summaries.iter().any(|summary| summary.decided == Some(value))
}

/// Creates the search for a decision on `value`, unless the configuration is too large.
fn new_search(state: &State, value: Value) -> Option<ModelChecker<AnyProtocol>> {
    let configuration = state.engine().configuration();
    if configuration.process_count() > MAX_SIZE.0 || configuration.buffer.len() > MAX_SIZE.1 {
        return None;
    }
    let monitor = Decision::on(*state.protocol(), value);
    let budget = FaultCounts { timeouts: TIMEOUTS, ..FaultCounts::NONE };
    let start = state.with_only_monitor(Box::new(monitor));
    Some(ModelChecker::for_liveness_goal(&start, budget, false)?.with_memory_limit(MAX_BYTES))
}
