//! Replays the solution of a challenge with the settings that defeat it.

use super::Challenge;
use super::attempt::Attempt;
use super::moves::NOT_ALLOWED;
use bivalent_engine::run::Scenario;
use bivalent_session::{OpenRun, PerformError};
use bivalent_wire::words::Language;

impl Challenge {
    /// Returns a scenario with the settings of the repair, if the challenge has one.
    pub(super) fn with_repair(&self, scenario: &Scenario) -> Option<Scenario> {
        let repair = self.spec.repair.as_ref()?;
        let mut repaired = scenario.clone();
        for (name, value) in repair.settings {
            repaired.set(name, value).ok()?;
        }
        Some(repaired)
    }

    /// True if an attempt consists of the solution's moves. The sentences of a repair are only about those.
    pub(super) fn is_solution(&self, attempt: &Attempt) -> bool {
        super::parse_move(&self.spec.moves.join(";")) == Some(attempt.actions())
    }

    /// Returns the label of the repair's button, if it can replay this attempt.
    pub(super) fn repair_label(&self, attempt: &Attempt, language: Language) -> Option<String> {
        let repair = self.spec.repair.as_ref()?;
        let is_offered = !attempt.is_repaired && self.is_solution(attempt);
        is_offered.then(|| repair.label.say(language).to_owned())
    }

    /// Repeats the run's moves with the repair, and stops just after them.
    pub(super) fn repair(&self, run: &mut OpenRun) -> Result<(), PerformError> {
        let unavailable = || PerformError::Unavailable(NOT_ALLOWED);
        let repaired = self.with_repair(run.scenario()).ok_or_else(unavailable)?;
        let attempt = Attempt::read(self, &repaired).ok_or_else(unavailable)?;

        let last = attempt.last_step(self.start.at);
        run.fork(Scenario { at: last, ..repaired })?;
        run.seek(last);
        Ok(())
    }
}
