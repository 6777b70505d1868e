//! The processes that a program or a link exempts from faults.

use super::Run;
use bivalent_engine::sim::{FailureModel, Process, ProcessId};
use bivalent_protocols::python;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

impl Run {
    /// Says in a clause which processes never fail, if any are declared correct.
    pub fn describe_exempt_processes(&self, language: Language) -> Option<String> {
        let engine = self.engine();
        let configuration = engine.configuration();
        // In an overlay, a node that may not crash has merely not joined yet.
        let is_program = python::is_user_program(self.scenario());
        let is_exempt = |p: &ProcessId| {
            let is_declared = is_program && !configuration.state_of(*p).process.may_crash();
            is_declared || engine.failure_model_of(*p) == FailureModel::Correct
        };
        let exempt: Vec<ProcessId> = configuration.process_ids().filter(is_exempt).collect();

        let names = list(language, &exempt);
        let clause = match exempt.len() {
            0 => return None,
            1 => say!(language, "{names} never fails", "{names} 不会发生故障"),
            _ => say!(language, "{names} never fail", "{names} 不会发生故障"),
        };
        Some(self.with_names(clause))
    }
}
