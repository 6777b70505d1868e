//! The moves that depend on the global state.
//!
//! The transition tables express steps that depend on one process. This system also expresses a
//! timer that waits for all messages, a timeout that needs its peer to be down, a crash that loses
//! messages, and a run that must be fair. Most of these come from a declared
//! [system model](bivalent_engine::sim::SystemModel).
//!
//! | file | contents |
//! |---|---|
//! | `state`, `zone` | global states, and the deadlines of their timers |
//! | `enabled`, `system` | the moves of a state, and their successors |
//! | `exhaustive`, `reduction` | the system as a state space for the exhaustive search |
//! | `fairness`, `graph`, `cycles` | runs that end or loop without reaching a goal |
//! | `trap` | states beyond the exhaustive search that no random choice leaves |
//! | `deadlock` | waits of a program that no continuation ends |
//! | `path`, `run` | single runs, and their moves for the random search |
//! | `replayer`, `timeline`, `replay` | from a trace to a shorter one, to its times, and to the actions of an ordinary run |

mod cycles;
mod deadlock;
mod enabled;
mod exhaustive;
mod fairness;
mod graph;
mod path;
mod reduction;
mod replay;
mod replayer;
mod run;
mod state;
mod system;
#[cfg(test)]
mod tests;
mod timeline;
mod trap;
mod zone;

pub use deadlock::Deadlock;
pub(crate) use deadlock::Waits;
pub(in crate::explore) use exhaustive::GlobalSearch;

use crate::explore::rules::{Rules, UNLIMITED, needs_down_states};
use crate::explore::{
    Check, CounterexampleTrace, EpisodeConfig, FaultCounts, Limits, ModelChecker, Obstacle,
    RandomSearchResult, Reductions, SearchStatus, TargetKind,
};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_portfolio::tuning::{
    MAX_PROGRAM_OPERATIONS, RANDOM_ROUNDS_FACTOR, STATES_PER_MEMORY_CHECK, liveness_bytes,
};
use bivalent_protocols::python;
use bivalent_statespace::Progress;
use exhaustive::{HAS_CRASH, HAS_TIMEOUT};
use fairness::{Ending, Trace};
use path::Path;
use run::GlobalRun;
use std::cell::RefCell;
use system::System;

impl<P: Protocol> ModelChecker<P> {
    /// True if the declared system model has moves that depend on more than one process.
    pub fn has_global_moves(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.has_global_moves)
    }

    /// Tells the search that a user's program has buttons, so that waiting for the first press is
    /// not a liveness violation.
    pub fn expecting_requests(mut self) -> Self {
        self.rules.iter_mut().for_each(|rules| rules.has_buttons = true);
        self
    }

    fn system(&self, rules: Rules) -> System<P> {
        let requests = (&self.model.requests, self.model.max_requests);
        System::new(&self.start, self.model.cache.environment.clone(), rules, requests)
    }

    /// Returns the exhaustive search; `None` if the model has no global moves.
    pub(in crate::explore) fn global_search(&mut self) -> Option<&mut GlobalSearch<P>> {
        if self.declared.is_none() && self.has_global_moves() {
            let system = self.system(self.rules.clone()?);
            self.declared = Some(Box::new(GlobalSearch::new(system, None, self.is_depth_first)));
        }
        self.declared.as_deref_mut()
    }

    /// True for a declared model to which the reductions of the transition tables do not apply.
    pub(crate) fn needs_global_reduction(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.has_global_moves || rules.fifo)
    }

    /// Restarts the search with global moves and the bisimulation reduction, if that can be computed.
    pub(in crate::explore) fn reduce_globally(&mut self, max_calls: usize) {
        let Some(mut rules) = self.rules.clone() else { return };
        rules.has_global_moves = true;
        let mut system = self.system(rules);
        if let Some(dead) = system.reduce(max_calls, self.model.max_bytes) {
            (self.rules, self.reductions) = (Some(system.rules().clone()), Reductions::MERGING);
            self.declared = Some(Box::new(GlobalSearch::new(system, Some(dead), false)));
        }
    }

    /// Returns the result of an exhausted search for the liveness properties that it checks.
    pub fn liveness(&self) -> Check<CounterexampleTrace> {
        match self.declared.as_ref().filter(|search| search.is_exhausted) {
            Some(search) => search.liveness_obstacle().map_or(Check::Proved, Check::GaveUp),
            None => Check::GaveUp(Obstacle::Resources),
        }
    }

    /// Searches the runs with reliable links and up to `crashes` permanent crashes for one that ends,
    /// or loops fairly, without reaching the goal of a monitor. Gives up if a timeout can fire.
    pub fn check_fair_runs(
        start: &RunState<P>,
        crashes: u8,
        max_states: usize,
    ) -> Check<CounterexampleTrace> {
        let (budget, max_bytes) =
            (FaultCounts { crashes, ..FaultCounts::NONE }, liveness_bytes(max_states));
        let Some(search) = Self::with_target(start, budget, TargetKind::Nontermination, false)
        else {
            return Check::GaveUp(Obstacle::NoFairRun);
        };
        let mut search = search.with_memory_limit(max_bytes);
        loop {
            let status = search.advance(max_states.div_ceil(20));
            let Progress { states, bytes, marks, is_halted, .. } = search.progress();
            return match status {
                SearchStatus::Violation(_) => search.refutation(),
                _ if marks & HAS_TIMEOUT != 0 => Check::GaveUp(Obstacle::CutOff),
                _ if is_halted => Check::GaveUp(Obstacle::Resources),
                SearchStatus::InProgress if states < max_states && bytes < max_bytes => continue,
                SearchStatus::InProgress => Check::GaveUp(Obstacle::Resources),
                SearchStatus::Exhausted => search.liveness(),
            };
        }
    }

    /// Works like [`Self::check_fair_runs`], but with every kind of fault in `budget`. If
    /// `is_lossy`, a run may also lose messages before it ends or enters its loop.
    pub(crate) fn check_goals(
        start: &RunState<P>,
        budget: FaultCounts,
        is_lossy: bool,
        limits: Limits,
    ) -> Check<CounterexampleTrace> {
        let Some(search) = Self::with_target(start, budget, TargetKind::Nontermination, false)
        else {
            return Check::GaveUp(Obstacle::NoFairRun);
        };
        let mut search = search.with_memory_limit(limits.bytes);
        search.allow_operations(limits.operations);
        search.rules.iter_mut().for_each(|rules| rules.is_lossy = is_lossy);

        while !search.has_reached(limits) {
            match search.advance(STATES_PER_MEMORY_CHECK.min(limits.states)) {
                SearchStatus::InProgress => {}
                SearchStatus::Violation(_) => return search.refutation(),
                SearchStatus::Exhausted => return search.liveness(),
            }
        }
        Check::GaveUp(Obstacle::Resources)
    }

    fn refutation(&mut self) -> Check<CounterexampleTrace> {
        self.declared_counterexample().map_or(Check::GaveUp(Obstacle::NoReplay), Check::Refuted)
    }

    /// Follows one run without faults, and returns a loop at its end that no random choice leaves.
    pub(crate) fn find_trap(&self, seed: u64) -> Option<CounterexampleTrace> {
        let mut system = self.system(self.rules.clone().filter(|rules| rules.checks_liveness)?);
        let trace = trap::find(&mut system, seed, self.model.max_bytes)?;
        replay::replay(&self.start, &mut system, &trace)
    }

    /// Returns the counterexample that the exhaustive search has found.
    pub(in crate::explore) fn declared_counterexample(&mut self) -> Option<CounterexampleTrace> {
        let search = self.declared.as_mut()?;
        let trace = search.counterexample()?;
        // Such a loop is short already, and may hold random choices, which shrinking cannot judge.
        if matches!(trace.ending, Ending::Loop { .. }) {
            return replay::replay(&self.start, &mut search.space.system, &trace);
        }
        Self::finish(&self.start, &mut search.space.system, trace)
    }

    fn finish(
        start: &RunState<P>,
        system: &mut System<P>,
        trace: Trace,
    ) -> Option<CounterexampleTrace> {
        system.cache.environment.max_operations =
            python::operation_count() + MAX_PROGRAM_OPERATIONS;
        let trace = replayer::shrink(system, trace);
        replay::replay(start, system, &trace)
    }

    pub(in crate::explore) fn search_global_episodes(
        &self,
        mut rules: Rules,
        episodes: EpisodeConfig,
        seed: u64,
    ) -> RandomSearchResult {
        rules.inventions *= RANDOM_ROUNDS_FACTOR;
        rules.model.rounds = rules.model.rounds.saturating_mul(RANDOM_ROUNDS_FACTOR);
        let system = RefCell::new(self.system(rules));
        let result = episodes.search(self.global_run(&system), seed);
        let trace = result.found.and_then(|run| run.path.to_trace());
        let counterexample =
            trace.map(|it| Self::finish(&self.start, &mut system.borrow_mut(), it));
        RandomSearchResult { steps: result.steps, work: result.work, counterexample }
    }

    fn global_run<'a>(&'a self, system: &'a RefCell<System<P>>) -> GlobalRun<'a, P> {
        let (environment, max_bytes) = (&self.model.cache.environment, self.model.max_bytes);
        GlobalRun { system, environment, max_bytes, path: Path::start(&system.borrow()) }
    }

    /// Returns the faults that a search covers under the declared model, given those that it covers
    /// according to the transition tables.
    pub(in crate::explore) fn covered_declared_faults(
        &self,
        mut covered: FaultCounts,
    ) -> FaultCounts {
        if needs_down_states(&self.start) {
            covered.crashes = 0;
        }
        let Some(rules) = &self.rules else { return covered };
        let (budget, max) = (rules.budget, rules.max_faults);
        let limit = |count: u8, is_possible: bool| if is_possible { count } else { UNLIMITED };
        let exhausted = self.declared.as_ref().filter(|it| it.is_exhausted);
        let has = |mark| exhausted.is_none_or(|it| it.progress().marks & mark != 0);
        let may_crash = !rules.may_crash.is_empty() && (budget.crashes == 0 || has(HAS_CRASH));
        let (crashes, timeouts) = match rules.has_global_moves {
            true => (limit(budget.crashes, may_crash), limit(budget.timeouts, has(HAS_TIMEOUT))),
            false if rules.model.crashes.is_some() => (budget.crashes, covered.timeouts),
            false => (covered.crashes, covered.timeouts),
        };
        let allows_lies = max.byzantine > 0 || !rules.model.is_declared();
        let may_lie = allows_lies && !rules.may_be_byzantine.is_empty();
        FaultCounts {
            crashes: limit(crashes, max.crashes > 0),
            timeouts: limit(timeouts, max.timeouts > 0),
            duplicates: limit(budget.duplicates, max.duplicates > 0),
            byzantine: limit(budget.byzantine, may_lie),
        }
    }
}
