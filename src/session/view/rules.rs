//! Finds the rules of the algorithm that a run's current step uses.

use super::describe;
use crate::OpenRun;
use bivalent_engine::run::{ProtocolText, TimeMachine, Trigger};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::RunView;
use bivalent_wire::words::Language;

impl OpenRun {
    /// Gives a view, which may be of a later step, the decision and the rules of the current one.
    pub fn explain_in(&self, view: &mut RunView, language: Language) {
        let machine = self.tree.current_run();
        view.rules = rules_at_current_step(machine).into_iter().map(str::to_owned).collect();

        let decision = describe::decision(machine.log(), machine.step(), language);
        view.happened = decision.unwrap_or_default();
        self.names().apply(&mut view.happened);
    }
}

/// Returns the keys of the rules that the current step marks, each once. The rule of the step's
/// trigger comes first.
pub(crate) fn rules_at_current_step(machine: &TimeMachine<AnyProtocol>) -> Vec<&'static str> {
    let all = machine.log().current_state();
    let mut keys = Vec::new();
    for step in machine.log().reactions(machine.step()) {
        // A Byzantine process is bound by no rule.
        if matches!(step.trigger, Trigger::Crash) || all.state_of(step.process).is_byzantine {
            continue;
        }

        for key in machine.protocol().rules(&step, all) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    keys
}
