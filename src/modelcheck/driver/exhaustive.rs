//! One resumable exhaustive search, as the rounds and the passes of the command run it.

use super::Driver;
use super::query::{Query, fault_budget};
use crate::explore::{CounterexampleTrace, ModelChecker, Reductions, SearchStatus};
use bivalent_portfolio::tuning::{
    MAX_BOUNDED_SEARCH_BYTES, MAX_REDUCTION_BYTES, REDUCTION_ATTEMPTS, REDUCTION_BYTES_PER_STATE,
};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::FaultBudget;
use bivalent_wire::words::Phrase;

pub(super) enum Outcome {
    Running,
    Found(CounterexampleTrace),
    /// Every reachable state was visited without reaching the target.
    Exhausted,
    OutOfMemory,
    /// The search reached the target, but only because clocks stand still.
    NeedsStillClocks,
}

/// An exhaustive search that can be paused and resumed.
pub(super) struct ExhaustiveSearch {
    pub query: Query,
    pub checker: ModelChecker<AnyProtocol>,
    /// The memory that another search may use while this one exists, in bytes.
    pub spare_bytes: u64,
}

impl ExhaustiveSearch {
    pub fn new(query: Query, checker: ModelChecker<AnyProtocol>) -> Self {
        Self { query, checker, spare_bytes: u64::MAX }
    }

    /// Creates a breadth-first search for a round of at most `max_states` states. It uses the
    /// bisimulation reduction if computing that takes at most `max_states` calls of the protocol.
    pub fn for_round(driver: &Driver, query: Query, max_states: usize) -> Result<Self, Phrase> {
        let mut checker = driver.new_search(query, false)?;

        // A small search with global moves ends sooner than its reduction.
        let may_pay = max_states >= REDUCTION_ATTEMPTS[0].0 || !checker.needs_global_reduction();
        // Asking `Driver::may_reduce` would make the result depend on the worker's earlier rounds.
        if may_pay && !driver.start().has_assertions() {
            let max_bytes = REDUCTION_BYTES_PER_STATE * max_states as u64;
            checker = driver.merged(query, max_states, max_bytes)?;
        }
        Ok(Self::new(query, checker.with_memory_limit(MAX_BOUNDED_SEARCH_BYTES)))
    }

    /// Creates a breadth-first search within the driver's limits. It uses the bisimulation
    /// reduction if computing that takes at most `max_calls` calls of the protocol.
    pub fn for_proof(driver: &Driver, query: Query, max_calls: usize) -> Result<Self, Phrase> {
        let checker = match max_calls > 0 && driver.may_reduce() {
            true => driver.merged(query, max_calls, driver.limits.bytes)?,
            false => driver.new_search(query, false)?,
        };
        Ok(Self::new(query, checker.with_memory_limit(driver.limits.bytes)))
    }

    pub fn states(&self) -> u64 {
        self.checker.visited_count() as u64
    }

    /// The fault budget that the search covers, with `u8::MAX` for faults that have no effect.
    pub fn covered_faults(&self) -> FaultBudget {
        fault_budget(self.checker.covered_faults(self.query.fault_counts()))
    }

    /// Returns the [covered faults](Self::covered_faults) of an exhausted search, without the
    /// limits that no run has met. Higher ones would add no run.
    pub fn covered_faults_without_unmet_limits(&self) -> FaultBudget {
        let mut covered = self.covered_faults();
        if !self.checker.has_met_timeout_limit() {
            covered.timeouts = u8::MAX;
        }
        if !self.checker.has_met_duplicate_limit() {
            covered.duplicates = u8::MAX;
        }
        covered
    }

    /// Continues the search for about `more` states. The caller watches its memory.
    pub fn advance(&mut self, driver: &Driver, more: usize) -> Result<Outcome, Phrase> {
        Ok(match self.checker.advance(more) {
            SearchStatus::InProgress => Outcome::Running,
            SearchStatus::Exhausted => Outcome::Exhausted,
            SearchStatus::Violation(state) => driver
                .confirm(self.checker.counterexample_to(state))?
                .map_or(Outcome::NeedsStillClocks, Outcome::Found),
        })
    }
}

impl Driver<'_> {
    /// Creates a search with the bisimulation reduction, unless that exceeds one of the limits.
    fn merged(
        &self,
        query: Query,
        max_calls: usize,
        max_bytes: u64,
    ) -> Result<ModelChecker<AnyProtocol>, Phrase> {
        let max_bytes = max_bytes.min(MAX_REDUCTION_BYTES);
        let create = || self.new_search(query, false).map(|it| it.with_memory_limit(max_bytes));
        self.reduced(query, &create, &|it| it.apply_reductions(Reductions::MERGING, max_calls))
    }
}
