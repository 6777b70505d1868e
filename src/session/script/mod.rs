//! The script of a run: the interventions that its scenario or link plans.

use bivalent_engine::run::{Protocol, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;

/// The planned part of a run, as opposed to the user's own interventions.
pub(crate) struct Script {
    actions: Vec<Action>,
}

impl Script {
    /// Collects the interventions of the built-in scenario, and those of `opened` that come after
    /// the step at which it was opened.
    pub(crate) fn new(protocol: &AnyProtocol, opened: &Scenario) -> Self {
        let find = |name: &str| protocol.scenarios().into_iter().find(|one| one.name == name);
        let built_in = opened.name.as_deref().and_then(find);
        let built_in = built_in.iter().flat_map(|one| &one.scenario.interventions);
        let later = opened.interventions.iter().filter(|one| one.step > opened.at);
        Self { actions: built_in.chain(later).map(|one| one.action.clone()).collect() }
    }

    pub(crate) fn contains(&self, action: &Action) -> bool {
        self.actions.contains(action)
    }
}
