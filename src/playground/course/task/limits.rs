//! Grades a solution that reaches a limit of the interpreter, beyond which nothing is checked.
//!
//! A counter that keeps growing overflows in any run that is long enough, which is no mistake. Any
//! other stop may hide one, such as an infinite loop that only a rare order of messages enters.

use super::program::ProgramTask;
use super::refusal::Refusal;
use super::worlds::Trial;
use crate::Session;
use crate::what_if::failure;
use bivalent_portfolio::tuning::ORDINARY_RUN_STEPS;
use bivalent_protocols::python::{self, Difference, LimitReached};
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::say;

/// The steps that a run must take before a limit, so that enough of it can be judged.
const MIN_CHECKED_STEPS: u32 = 50;

/// The steps within which an ordinary run must reach a limit that a search has met.
const MAX_STEPS_TO_LIMIT: u32 = 10 * ORDINARY_RUN_STEPS;

/// Moves a run back to its last step before a limit, and returns that limit.
pub(super) fn stop_before_limit(run: &mut Session) -> Option<LimitReached> {
    let limit = failure::limit(run)?;
    run.seek(limit.step.saturating_sub(1));
    Some(limit)
}

/// True if a run has lasted long enough to be judged, and has then only outgrown the interpreter.
pub(super) fn is_excused(limit: &LimitReached) -> bool {
    let may_be_mistake =
        matches!(limit.error.limit, Some(Difference::LongStep | Difference::UnsupportedObject));
    limit.step >= MIN_CHECKED_STEPS && !may_be_mistake
}

impl ProgramTask<'_> {
    /// Refuses a solution because `run` stops before it can be judged.
    pub(super) fn refuse_at_limit(&self, run: &mut Session, limit: &LimitReached) -> Refusal {
        run.seek(limit.step);
        Refusal::of_run(run, NO_ERRORS, self.describe_unchecked(&limit.describe(self.language)))
    }

    /// Refuses a solution if the searches from `start` have met a limit that a long ordinary run of
    /// their `trial` does not reach.
    pub(super) fn check_limits(&self, trial: &Trial, start: &Session) -> Result<(), Refusal> {
        let met = python::met_limits(&python::scripts(start.machine().engine()));
        if met.is_empty() {
            return Ok(());
        }

        let mut run = self.open(&trial.solution)?;
        run.seek(run.current_step() + MAX_STEPS_TO_LIMIT);
        let usual = failure::limit(&run).filter(is_excused).and_then(|it| it.error.limit);
        let Some(&(line, limit)) = met.iter().find(|(_, limit)| Some(*limit) != usual) else {
            return Ok(());
        };

        let warning = python::run_warning(line, limit as u32, self.language);
        let cause = warning.map_or_default(|it| it.describe(self.language));
        Err(trial.explain(self.describe_unchecked(&cause), self.language).into())
    }

    fn describe_unchecked(&self, cause: &str) -> String {
        say!(self.language, "The program cannot be checked. {cause}", "无法检查这个程序。{cause}")
    }
}
