//! Finds the rules of the algorithm that a step uses.

use bivalent_engine::run::{ProtocolText, TimeMachine, Trigger};
use bivalent_protocols::AnyProtocol;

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

        for key in machine.protocol().rules(&step, all.state_of(step.process).process) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    keys
}
