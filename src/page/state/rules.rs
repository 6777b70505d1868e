//! The rules of the open run's algorithm, and whether the card shows them.

use super::{PageState, Screen};
use bivalent_wire::navigation::rules::{RuleList, Settings, Switch};
use bivalent_wire::{ScenarioView, VerdictStatus};

impl PageState {
    /// Returns the rules of the open run's algorithm, if it has any. An embed has no catalog.
    pub fn rules(&self) -> Option<&RuleList> {
        let algorithm = self.catalog.as_ref()?.algorithm(&self.run_view()?.protocol)?;
        Some(&algorithm.rules).filter(|list| !list.rules.is_empty())
    }

    /// Returns the switch whose clause is off in the open run.
    pub fn off_switch(&self) -> Option<&Switch> {
        self.rules()?.off_switch(self.run_view()?)
    }

    /// Returns the prepared run of the clause that is off, and whether it is the open run.
    fn prepared_run(&self) -> Option<(&ScenarioView, bool)> {
        let (view, name) = (self.run_view()?, &self.off_switch()?.scenario);
        let mut all = self.gallery.as_ref()?.scenarios(&view.protocol).into_iter();
        Some((all.find(|it| it.name == *name)?, view.scenario.as_ref() == Some(name)))
    }

    /// Returns the run that *Show me* opens.
    pub fn run_to_show(&self) -> Option<&ScenarioView> {
        self.prepared_run().and_then(|(run, is_open)| (!is_open).then_some(run))
    }

    /// True if a clause that is off violates a property before any step, as in Pastry's routing.
    /// Only its prepared run shows the harm.
    pub fn hides_violation(&self) -> bool {
        let violation = self.run_view().and_then(|view| view.script.violation.as_ref());
        let is_opening = self.run_view().is_some_and(|view| view.screen.is_opening);
        is_opening && violation.is_some_and(|it| it.step == 0) && self.run_to_show().is_some()
    }

    /// True if the run has failed, and lacks a rule that can be restored.
    pub fn fails_without_rule(&self) -> bool {
        let Some(view) = self.run_view() else { return false };
        if self.hides_violation() {
            return false;
        }

        let is_violated = view.properties.iter().any(|it| it.verdict == VerdictStatus::Violated);
        // A prepared run that only stalls has no step at which it fails.
        let stalls = self.prepared_run().is_some_and(|(run, is_open)| {
            is_open && run.expect.iter().all(|it| it.verdict != VerdictStatus::Violated)
        });
        // An embed has no list of prepared runs, and a built-in scenario lacks a rule only to fail.
        let is_prepared = view.script.is_built_in && !view.screen.is_opening;
        let ends_embedded =
            self.screen == Screen::Embed && is_prepared && view.step >= view.script.length;
        let is_blamed = view.fails_with_rule == Some(false);

        (is_violated || is_blamed || stalls || ends_embedded)
            && !self.restoring_settings().is_empty()
    }

    /// Returns the settings that repair what a challenge's win has exploited, or else remove the
    /// injected bugs, or else switch a clause on.
    pub fn restoring_settings(&self) -> Settings {
        let Some(view) = self.run_view() else { return Settings::new() };
        if let Some(challenge) = self.open_challenge() {
            return challenge.repair_settings.clone();
        }

        match &view.off_rule {
            Some(rule) => rule.restoring.clone(),
            None => RuleList::default().restoring(view),
        }
    }

    /// True if the simple screen's card has a place for the rules. FLP's game is not about them.
    pub fn card_has_rules(&self) -> bool {
        let has_challenge = self.open_challenge().is_some();
        let is_presenting = self.layout.is_presenting();
        let has_place = match self.screen {
            Screen::Play if self.is_reading() || !self.shows_card_at_desk() => false,
            // A presentation hides the challenge, whose rules must not get switches.
            Screen::Play if is_presenting && self.has_challenge() => false,
            Screen::Play => has_challenge || self.plays_to_outcome(),
            _ => false,
        };
        has_place && self.rules().is_some()
    }

    /// True if the card shows the rules: beside its pictures or, if `is_narrow`, in their place.
    pub fn card_shows_rules(&self, is_narrow: bool) -> bool {
        let layout = &self.layout;
        let is_open = if is_narrow { layout.shows_rules_tab } else { layout.shows_rules_column };
        is_open && self.card_has_rules()
    }

    /// True at the step at which a restored rule makes its difference, or at the start if it makes none.
    pub fn is_at_difference(&self) -> bool {
        let Some(view) = self.run_view() else { return false };
        view.difference.as_ref().is_some_and(|it| it.step.unwrap_or(0) == view.step)
    }

    /// True until the replay with a restored rule has passed its difference.
    pub fn awaits_difference(&self) -> bool {
        let Some(view) = self.run_view() else { return false };
        view.difference.as_ref().is_some_and(|it| it.step.unwrap_or(0) >= view.step)
    }
}
