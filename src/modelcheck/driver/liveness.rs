//! The check for deadlocks and livelocks, after an exhaustive search has found no safety violation.

use super::Driver;
use super::query::Query;
use crate::explore::{
    CounterexampleKind, CounterexampleTrace, FairRuns, ModelChecker, Reductions, SearchStatus,
};
use bivalent_wire::search::schedule::tuning::{
    DEFAULT_FAULT_BUDGET, LIVENESS_CALLS_PER_STATE, MAX_EXHAUSTIVE_BUTTON_PRESSES,
    MAX_LIVENESS_BYTES, liveness_bytes,
};
use bivalent_wire::words::Language;
use bivalent_wire::{Counterexample, ExplorationStatus, FaultBudget, SearchTarget};

/// The random steps that look for progress before an exhaustive search does.
const PROBE_STEPS: u64 = 1_000;

/// The number of simulated rounds that look for a trap in a program.
const TRAP_ROUNDS: u32 = 3;

/// The verdict on the liveness properties that are not yet satisfied.
pub(super) enum Liveness {
    Unknown,
    /// No run satisfies the liveness properties, so safety may hold only vacuously.
    Unreachable,
    Deadlock(CounterexampleTrace),
    Livelock {
        trace: CounterexampleTrace,
        cycle_steps: usize,
    },
    /// Every run of a program that delivers all messages satisfies the liveness properties.
    Holds,
}

impl Liveness {
    /// Returns the steps that lead to the deadlock or livelock, as replayable text.
    pub fn counterexample_text(&self) -> Option<String> {
        match self {
            Self::Deadlock(trace) | Self::Livelock { trace, .. } => Some(trace.actions_text()),
            _ => None,
        }
    }
}

/// Adds the result of [`Driver::liveness_status`] to that of the search for a safety violation.
pub(super) fn append(
    status: &mut ExplorationStatus,
    liveness: ExplorationStatus,
    language: Language,
) {
    if let Some(table) = &mut status.table {
        table.record(liveness.simulated.as_deref(), liveness.finding.as_deref(), language);
    }
    *status.told.get_or_insert_default() += &liveness.told.unwrap_or_default();
    status.is_stuck = liveness.way.is_some();
    (status.way, status.finding, status.simulated) =
        (liveness.way, liveness.finding, liveness.simulated);
}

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
        Some(self.explain(query.sought, &search.find_trap(nth.into())?, language))
    }

    /// Checks liveness after a search with explicit bounds.
    pub(super) fn liveness_status(
        &self,
        query: Query,
        max_states: usize,
        language: Language,
    ) -> ExplorationStatus {
        let liveness = self.check_liveness(query, MAX_EXHAUSTIVE_BUTTON_PRESSES, max_states);
        let is_simulated =
            query.sought == SearchTarget::Violation && self.has_liveness_assumptions();
        let round = is_simulated.then(|| self.simulated_round(0, query.faults, false, language));
        let (finding, simulated) = round.map(|it| (it.finding, it.simulated)).unwrap_or_default();
        let result = finding.as_ref().map(|it| it.full_description(language));
        let result = result.or(simulated.as_ref().map(|it| it.describe(language)));
        let result = result.map(|it| language.gap().to_owned() + &it).unwrap_or_default();
        let finding = finding.or_else(|| simulated.as_ref()?.stall.clone());
        ExplorationStatus {
            told: Some(self.describe_liveness(&liveness, language) + &result),
            way: finding.as_ref().map(|it| it.way.clone()).or(liveness.counterexample_text()),
            finding: finding.map(Box::new),
            simulated: simulated.map(Box::new),
            ..ExplorationStatus::default()
        }
    }

    /// Checks liveness with searches of up to `max_states` states each.
    pub(super) fn check_liveness(
        &self,
        query: Query,
        max_presses: u8,
        max_states: usize,
    ) -> Liveness {
        // These checks know nothing of global moves. Such a search checks liveness itself.
        if query.sought != SearchTarget::Violation
            || self.new_search(query, false).is_ok_and(|search| search.has_global_moves())
        {
            return Liveness::Unknown;
        }
        // A program that waits for its clock would seem to wait forever.
        if self.system_model().reads_clocks {
            return Liveness::Unknown;
        }
        if self.is_progress_unreachable(query, max_presses, max_states) {
            return Liveness::Unreachable;
        }
        if self.program().is_none() {
            return Liveness::Unknown;
        }
        // A counterexample without crashes is the stronger result, so look for one first.
        let check = |crashes| ModelChecker::check_fair_runs(self.start(), crashes, max_states);
        let mut end = check(0);
        if query.faults.crashes > 0
            && !self.system_model().is_declared()
            && !matches!(end, FairRuns::Found(_))
        {
            end = check(query.faults.crashes);
        }
        match end {
            FairRuns::Found(trace) => match trace.kind {
                CounterexampleKind::Loop { steps } => {
                    Liveness::Livelock { trace, cycle_steps: steps }
                }
                _ => Liveness::Deadlock(trace),
            },
            FairRuns::Hold => Liveness::Holds,
            FairRuns::Unknown => Liveness::Unknown,
        }
    }

    /// True if a search of `max_states` states proves that no run satisfies a liveness property
    /// that is still unsatisfied.
    fn is_progress_unreachable(&self, query: Query, max_presses: u8, max_states: usize) -> bool {
        let Some(search) =
            ModelChecker::for_liveness_goal(self.start(), query.fault_counts(), false)
        else {
            return false;
        };
        let search =
            self.apply_assumptions(search).with_button_presses(self.buttons(), max_presses);
        let mut search = search.with_memory_limit(liveness_bytes(max_states));
        // One run settles the question. Episodes would press a program's buttons too often.
        if self.buttons().is_empty() && search.reaches_target_at_random(PROBE_STEPS).0 {
            return false;
        }
        if !search.needs_global_reduction() {
            search.apply_reductions(Reductions::MERGING, max_states * LIVENESS_CALLS_PER_STATE);
        }
        search.advance(max_states) == SearchStatus::Exhausted
    }
}
