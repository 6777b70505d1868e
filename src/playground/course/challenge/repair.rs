//! Keeps the replay of a win inside its challenge.
//!
//! [`OpenRun::switch`] makes the replay, as it does in free play. Its run is still an attempt, because
//! it has the settings of the repair, and moves that win without them.

use super::attempt::Attempt;
use super::moves::NOT_ALLOWED;
use super::verdict::plain_verdict;
use super::{Challenge, parse_move};
use crate::Link;
use bivalent_engine::run::Scenario;
use bivalent_protocols::shared::challenge::{ChallengeSpec, RepairSpec};
use bivalent_session::{OpenRun, PerformError, open_at_link_step};
use bivalent_wire::navigation::rules::Settings;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeVerdict, ChallengeView, RunView, say};

/// Returns the settings of a challenge's repair, or else those that remove its injected bug.
pub(super) fn settings(spec: &ChallengeSpec, start: &Scenario) -> Settings {
    let own = spec.repair.as_ref().map_or(&[][..], |repair| repair.settings);
    if !own.is_empty() {
        return own.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    }

    let bugs = start.settings.injected_bugs(Language::English);
    bugs.into_iter().map(|bug| (bug.parameter, bug.restored)).collect()
}

impl Challenge {
    /// Returns a scenario with the settings of the repair.
    pub(super) fn with_repair(&self, scenario: &Scenario) -> Option<Scenario> {
        let mut repaired = scenario.clone();
        for (name, value) in &self.repair {
            repaired.set(name, value).ok()?;
        }
        Some(repaired)
    }

    /// Returns the script of an attempt's replay. It is about the solution's moves, in any order, or
    /// about every win if the challenge allows only one move.
    pub(super) fn script_of(&self, attempt: &Attempt) -> Option<&'static RepairSpec> {
        let (made, solution) = (attempt.actions(), parse_move(&self.spec.moves.join(";"))?);
        let is_solution =
            made.len() == solution.len() && solution.iter().all(|action| made.contains(action));
        self.spec.repair.as_ref().filter(|_| is_solution || self.spec.budget == Some(1))
    }

    /// Offers the replay in the view of a win.
    pub(super) fn add_repair(&self, view: &mut RunView, attempt: &Attempt, language: Language) {
        // A script pauses at its own step, and has its own sentence.
        if attempt.is_repaired && self.script_of(attempt).is_some() {
            view.difference = None;
        }

        let Some(challenge) = &mut view.challenge else { return };
        let is_won = challenge.verdict.as_ref().is_some_and(|verdict| verdict.is_solved);
        if is_won && !self.repair.is_empty() {
            let label = self.spec.repair.as_ref().and_then(|repair| repair.label);
            let label = label.unwrap_or(ChallengeView::REPLAY_WITH_RULE);
            challenge.repair = Some(label.say(language).to_owned());
            challenge.repair_settings.clone_from(&self.repair);
        }
    }

    /// Replays a win with the repair, and stops just after its moves.
    pub(super) fn replay_with_repair(&self, run: &mut OpenRun) -> Result<(), PerformError> {
        let repaired = self.with_repair(run.scenario());
        let replay = repaired.and_then(|scenario| Attempt::read(self, &scenario));
        let replay = replay.ok_or(PerformError::Unavailable(NOT_ALLOWED))?;

        run.switch(&self.repair, true)?;
        run.seek(replay.last_step(self.start.at));
        Ok(())
    }

    /// Returns the verdict of a replay without a script: its first difference from the win.
    pub(super) fn first_difference(
        &self,
        replay: &Attempt,
        language: Language,
    ) -> Option<ChallengeVerdict> {
        // The open run lacks its comparison if it comes from a link.
        let win = Link { scenario: replay.without_repair(self).scenario, checks: Vec::new() };
        let mut run = open_at_link_step(win).ok()?;
        run.switch(&self.repair, true).ok()?;
        let step = run.switch_difference(language)?.step?;
        run.seek(step);

        let headline = say!(
            language,
            "The same moves first play differently at step {step}.",
            "同样的操作，从第 {step} 步起有了不同。"
        );
        let text = run.events(step, step + 1, language).events.pop()?.text;
        Some(ChallengeVerdict { is_repaired: true, ..plain_verdict(step, headline, text) })
    }
}
