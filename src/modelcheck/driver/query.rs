//! The start, target and fault budget of a search.

use super::Driver;
use super::errors::{
    CRASH_IS_PENDING, NO_DECISIONS, NO_PROPERTY, REPLAY_FAILED, TOO_MANY_MESSAGES, TOO_MANY_NODES,
};
use crate::decision::Decision;
use crate::explore::{CounterexampleTrace, FaultCounts, ModelChecker};
use bivalent_engine::check::Value;
use bivalent_engine::run::RunState;
use bivalent_engine::sim::Timing;
use bivalent_portfolio::tuning::{MAX_MESSAGES_IN_FLIGHT, MAX_OVERLAY_NODES};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::property::{AGREEMENT, TERMINATION};
use bivalent_wire::words::Phrase;
use bivalent_wire::{FaultBudget, SearchTarget};

/// The target and the fault budget of a search.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Query {
    pub target: SearchTarget,
    pub faults: FaultBudget,
    /// The name of a property whose goal is the target, in place of `target`.
    pub goal: Option<&'static str>,
}

/// Converts the model checker's counts of faults to the budget that reports name.
pub(super) fn fault_budget(counts: FaultCounts) -> FaultBudget {
    let FaultCounts { crashes, timeouts, duplicates, byzantine: lies } = counts;
    FaultBudget { crashes, timeouts, duplicates, lies }
}

impl Query {
    pub fn fault_counts(self) -> FaultCounts {
        let FaultBudget { crashes, timeouts, duplicates, lies: byzantine } = self.faults;
        FaultCounts { crashes, timeouts, duplicates, byzantine }
    }
}

impl Driver<'_> {
    /// Returns the query for a search from the current step.
    pub(super) fn query(&self, target: SearchTarget, faults: FaultBudget) -> Query {
        let faults = self.max_faults().map_or(faults, |max| faults.within_model(max));
        Query { target, faults, goal: None }
    }

    /// Returns the start state, unless it is too large.
    pub(super) fn searchable_start(&self) -> Result<&RunState<AnyProtocol>, Phrase> {
        let configuration = self.start().engine().configuration();
        let model = self.system_model();
        let is_overlay = model.rounds > 0 || model.timing == Timing::AccurateTimeouts;
        if is_overlay && configuration.process_count() > MAX_OVERLAY_NODES {
            return Err(TOO_MANY_NODES);
        }
        let in_flight = configuration.buffer.len();
        if in_flight <= MAX_MESSAGES_IN_FLIGHT { Ok(self.start()) } else { Err(TOO_MANY_MESSAGES) }
    }

    /// Checks the replay of a counterexample. Returns `None` if the counterexample exists only
    /// because a program's clocks stand still in a search.
    pub(super) fn confirm(
        &self,
        replayed: Option<CounterexampleTrace>,
    ) -> Result<Option<CounterexampleTrace>, Phrase> {
        let model = self.system_model();
        match replayed {
            Some(found) if model.reads_clocks && !found.is_timely => Ok(None),
            Some(found) => Ok(Some(found)),
            // A timer that is on time advances the clocks of the replay too.
            None if model.reads_clocks && model.timing == Timing::OnTime => Ok(None),
            None => Err(self.replay_error()),
        }
    }

    /// Returns the reason why the simulator does not reproduce a counterexample.
    fn replay_error(&self) -> Phrase {
        let engine = self.start().engine();
        let mut processes = engine.configuration().process_ids();
        let is_crash_pending = processes.any(|p| engine.planned_crash(p).is_some());
        if is_crash_pending { CRASH_IS_PENDING } else { REPLAY_FAILED }
    }

    /// Creates the search for `query`. See [`ModelChecker::new`] for `own_first`.
    pub(super) fn new_search(
        &self,
        query: Query,
        own_first: bool,
    ) -> Result<ModelChecker<AnyProtocol>, Phrase> {
        let start = self.searchable_start()?;
        let named = |name| start.monitors().iter().find(|it| it.name() == name);
        let decides = named(TERMINATION).and(named(AGREEMENT).or(named("one-leader"))).is_some();
        let budget = query.fault_counts();
        let awaiting = |monitor| {
            ModelChecker::for_liveness_goal(&start.with_only_monitor(monitor), budget, own_first)
        };
        let search = match query.target {
            _ if let Some(monitor) = query.goal.and_then(named) => awaiting(monitor.clone()),
            SearchTarget::DecisionOtherThan(_) if !decides => return Err(NO_DECISIONS),
            SearchTarget::Violation => ModelChecker::new(start, budget, own_first),
            SearchTarget::DecisionOtherThan(value) => {
                awaiting(Box::new(Decision::other_than(*start.protocol(), Value(value))))
            }
        };

        search.map(|search| self.apply_assumptions(search)).ok_or(NO_PROPERTY)
    }
}
