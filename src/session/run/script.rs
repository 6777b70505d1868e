//! The script of a run: the interventions that its scenario or its link has planned.

use super::Run;
use crate::actions::is_request;
use bivalent_engine::run::{BuiltInScenario, Intervention, Protocol, Scenario, ScenarioSpec};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::screen::OPENING;

/// The planned part of a run, as opposed to the user's own interventions.
pub(crate) struct Script {
    actions: Vec<Action>,
    /// The built-in scenario that the run started from.
    pub(crate) built_in: Option<Scenario>,
    /// The description of that scenario.
    pub(crate) spec: Option<ScenarioSpec>,
    /// The requests with which that scenario, or else the opened link, begins.
    pub(crate) opening_requests: Vec<Action>,
    /// The step up to which the scenario or link plans the run; 0 if it does not.
    pub(crate) length: u32,
    /// The branch that was opened from a link, until the page is reloaded.
    opened_branch: Option<u32>,
}

impl Script {
    /// Collects the interventions of the built-in scenario, and those of `opened` that come after
    /// the step at which it was opened.
    pub(crate) fn new(protocol: &AnyProtocol, opened: &Scenario, branch: Option<u32>) -> Self {
        let built_in = built_in_of(protocol, opened);
        let scripted = built_in.as_ref().filter(|one| !one.invites);
        let length = scripted.map_or(0, |one| one.scenario.at);
        let spec = built_in.as_ref().map(|one| one.spec);
        let built_in = built_in.map(|one| with_cures_of(one.scenario, opened, protocol));
        let original = built_in.as_ref().map_or(&[][..], |one| &one.interventions);
        let added = opened.interventions.iter().rfind(|one| !original.contains(one));
        let is_resized = built_in.as_ref().is_some_and(|one| one.processes != opened.processes);
        let length = match added {
            Some(last) => length.max(last.step).max(opened.at),
            // At another size, an opening's last step would be an arbitrary one.
            None if is_resized && opened.name.as_deref() == Some(OPENING) => 0,
            None => length,
        };
        let later = opened.interventions.iter().filter(|one| one.step > opened.at);
        let actions = original.iter().chain(later).map(|one| one.action.clone()).collect();
        let opening_requests = opening_requests(built_in.as_ref().unwrap_or(opened));
        Self { actions, built_in, spec, opening_requests, length, opened_branch: branch }
    }

    pub(crate) fn contains(&self, action: &Action) -> bool {
        self.actions.contains(action)
    }

    pub(crate) fn built_in_interventions(&self) -> &[Intervention] {
        self.built_in.as_ref().map_or(&[], |scenario| &scenario.interventions)
    }

    /// True if the run began as the built-in scenario of an injected bug.
    pub(crate) fn demonstrates_bug(&self) -> bool {
        self.built_in.as_ref().is_some_and(|scenario| scenario.settings.has_bug())
    }

    /// True if the built-in scenario has this action at any step.
    pub(crate) fn is_built_in(&self, action: &Action) -> bool {
        self.built_in_interventions().iter().any(|scripted| scripted.action == *action)
    }
}

impl Run {
    /// Returns the first screen that the run began as, if it did.
    pub(crate) fn original_opening(&self) -> Option<Scenario> {
        let now = self.scenario();
        if now.name.as_deref() != Some(OPENING) {
            return None;
        }
        Some(with_cures_of(self.protocol().opening()?.scenario, now, self.protocol()))
    }

    /// Goes to a step, and makes all interventions part of the script, so that they outlast an
    /// earlier one by the user.
    pub fn rewind(&mut self, step: u32) {
        let all = self.scenario().interventions.iter();
        self.script.actions = all.map(|one| one.action.clone()).collect();
        self.seek(step);
    }

    /// True if the user has changed the run since it was opened.
    pub(crate) fn is_changed(&self) -> bool {
        self.tree.can_undo() && self.script.opened_branch != Some(self.branch_id())
    }

    /// Returns the step of the last intervention, unless it is scripted.
    pub(crate) fn last_own_step(&self) -> Option<u32> {
        let last = self.scenario().interventions.last()?;
        let is_scripted = self.script.contains(&last.action)
            && self.scenario().interventions.iter().all(|one| self.script.contains(&one.action));
        (!is_scripted).then_some(last.step)
    }

    /// True if the run has properties, and an intervention that is the user's.
    pub(crate) fn has_own_action(&self) -> bool {
        let has_properties = !self.machine().state().monitors().is_empty();
        let scripted =
            if self.has_acted() { &[][..] } else { self.script.built_in_interventions() };
        has_properties && !scripted.starts_with(&self.scenario().interventions)
    }

    /// True at the step of the link or the table that was opened.
    pub(crate) fn is_where_author_stopped(&self) -> bool {
        self.link_step > 0 && self.current_step() == self.link_step && !self.has_acted()
    }
}

/// Returns the requests that a scenario makes before its first event.
fn opening_requests(scenario: &Scenario) -> Vec<Action> {
    let numbered = scenario.interventions.iter().zip(1..);
    let first =
        numbered.take_while(|(done, step)| done.step == *step && !done.action.is_scheduling());
    first.map(|(done, _)| done.action.clone()).filter(is_request).collect()
}

/// Gives a first screen the values that `opened` has for the flags that only cure stalls. Its run
/// has no stall, so a link that lacks such a flag still opens that first screen.
fn with_cures_of(mut built_in: Scenario, opened: &Scenario, protocol: &AnyProtocol) -> Scenario {
    if opened.name.as_deref() != Some(OPENING) {
        return built_in;
    }
    for flag in protocol.info().parameters.iter().filter(|it| it.stall_reason.is_some()) {
        let value = if opened.settings.is_on(flag) { "on" } else { "off" };
        built_in.set(flag.name, value).expect("a flag can be on or off");
    }
    built_in
}

/// Returns the protocol's built-in scenario that `scenario` has started from, if any.
pub(crate) fn built_in_of(protocol: &AnyProtocol, scenario: &Scenario) -> Option<BuiltInScenario> {
    let name = scenario.name.as_deref()?;
    protocol.scenarios().into_iter().find(|one| one.name == name)
}
