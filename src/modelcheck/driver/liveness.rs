//! The liveness checks of built-in protocols after an exhaustive search, and the search for traps.

use super::Driver;
use super::query::Query;
use crate::explore::{ModelChecker, Reductions, SearchStatus};
use bivalent_portfolio::tuning::{LIVENESS_CALLS_PER_STATE, MAX_LIVENESS_BYTES, liveness_bytes};
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::words::Language;
use bivalent_wire::{Counterexample, FaultBudget, SearchTarget, say};

/// The random steps that look for progress before an exhaustive search does.
const PROBE_STEPS: u64 = 1_000;

/// The number of simulated rounds that look for a trap in a program.
const TRAP_ROUNDS: u32 = 3;

impl Driver<'_> {
    /// True if the protocol declares liveness assumptions for a property of this search.
    pub(super) fn has_liveness_assumptions(&self) -> bool {
        self.guarantees().iter().any(|it| it.is_liveness)
    }

    /// Looks for states of a program that miss a goal and that no random choice leaves, in the
    /// `nth` simulated round.
    pub(super) fn find_trap(
        &self,
        nth: u32,
        limits: FaultBudget,
        language: Language,
    ) -> Option<Counterexample> {
        // The run has more timeouts than any bound that a user would set.
        if nth >= TRAP_ROUNDS
            || limits.timeouts < DEFAULT_FAULT_BUDGET.timeouts
            || self.program().is_none()
        {
            return None;
        }
        let query = self
            .query(SearchTarget::Violation, FaultBudget { timeouts: 1, ..FaultBudget::default() });
        let search = self.new_search(query, false).ok()?.with_memory_limit(MAX_LIVENESS_BYTES);
        Some(self.explain(query.target, &search.find_trap(nth.into())?, language))
    }

    /// Returns a sentence to append if no run of a built-in protocol makes progress, so that safety
    /// may hold only vacuously. Visits up to `max_states` states.
    pub(super) fn describe_vacuity(
        &self,
        query: Query,
        max_states: usize,
        language: Language,
    ) -> String {
        // A search with global moves checks liveness itself, and clocks stand still in any search.
        let applies = query.target == SearchTarget::Violation
            && !self.system_model().reads_clocks
            && !self.new_search(query, false).is_ok_and(|search| search.has_global_moves());
        let titles = self.pending_goals(language);
        if !applies || titles.is_empty() || !self.is_progress_unreachable(query, max_states) {
            return String::new();
        }
        say!(
            language,
            " But none of them reaches {titles}, so this result says little.",
            "但没有一个能达到{titles}，所以这个结果意义有限。",
        )
    }

    /// True if a search of `max_states` states proves that no run satisfies a liveness property
    /// that is still unsatisfied.
    fn is_progress_unreachable(&self, query: Query, max_states: usize) -> bool {
        let Some(search) =
            ModelChecker::for_liveness_goal(self.start(), query.fault_counts(), false)
        else {
            return false;
        };
        let mut search =
            self.apply_assumptions(search).with_memory_limit(liveness_bytes(max_states));
        // One run settles the question.
        if search.reaches_target_at_random(PROBE_STEPS).0 {
            return false;
        }
        if !search.needs_global_reduction() {
            search.apply_reductions(Reductions::MERGING, max_states * LIVENESS_CALLS_PER_STATE);
        }
        search.advance(max_states) == SearchStatus::Exhausted
    }
}
