//! Places a move in a challenge that plays, so that the visitor's pace does not decide the result.

use super::draft::Draft;
use crate::OpenRun;
use bivalent_engine::run::RunError;
use bivalent_engine::sim::Action;
use bivalent_wire::OutcomeKind;
use bivalent_wire::words::Language;

/// The damage that an action does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Harm {
    None,
    SomeWait,
    AllWait,
    Violation,
}

impl OpenRun {
    pub(super) fn harm(&self) -> Harm {
        match self.outcome(Language::English).map(|outcome| outcome.kind) {
            Some(OutcomeKind::Violated) => Harm::Violation,
            Some(OutcomeKind::Blocked) => Harm::AllWait,
            Some(OutcomeKind::Partial | OutcomeKind::Stalled) => Harm::SomeWait,
            _ => Harm::None,
        }
    }

    /// True if the value is chosen, and the visitor is not watching the consequences of a move.
    pub(super) fn is_late_for_challenge(&self) -> bool {
        self.has_chosen() && !self.awaits_outcome()
    }

    /// True between the user's last action and its outcome.
    fn awaits_outcome(&self) -> bool {
        if !self.has_acted() {
            return false;
        }
        let now = self.current_step();
        let has_passed_action = self.outcome_action_step().is_some_and(|step| step <= now);
        has_passed_action && self.outcome(Language::English).is_some_and(|it| now < it.step)
    }
}

impl Draft {
    /// Applies all standing faults from the first messages on, if the last came late or if they do
    /// other harm there.
    pub(super) fn independent_of_pace(mut self, is_late: bool) -> Result<Self, RunError> {
        if self.applied.iter().any(Action::is_repair) {
            return Ok(self);
        }

        let scenario = self.run.scenario().clone();
        let mut from_start =
            Self::restarted(&self.run, scenario, None, &self.run.standing_actions())?;
        self.run.withhold_values();
        from_start.run.withhold_values();
        if !is_late && from_start.run.harm() == self.run.harm() {
            return Ok(self);
        }
        Ok(Self { cause: self.cause, applied: self.applied, ..from_start })
    }
}
