//! Numbers the commands that buttons, forms and test requests add to a replicated log, and tells
//! them from the others.

use crate::OpenRun;
use bivalent_engine::check::Value;
use bivalent_engine::run::{Intervention, ProtocolText, Purpose, RunState, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_protocols::shared::service::SUBMIT_COMMAND_INPUT;
use bivalent_wire::words::Language;
use bivalent_wire::{ReplicatedLogView, say};
use std::collections::BTreeSet;

/// The first number in a run whose leaders also generate commands. Theirs count up from 1 with the
/// term or ballot, and five servers need 180 elections to get this far.
const FIRST_BESIDE_GENERATED: u32 = 901;

/// Returns the number of the command that an action submits.
pub(crate) fn submitted_command(action: &Action) -> Option<u32> {
    let Action::Input(_, request) = action else { return None };
    request.strip_prefix(SUBMIT_COMMAND_INPUT.name)?.strip_prefix('.')?.parse().ok()
}

fn submitted_commands(interventions: &[Intervention]) -> BTreeSet<u32> {
    interventions.iter().filter_map(|done| submitted_command(&done.action)).collect()
}

fn generates_commands(scenario: &Scenario) -> bool {
    scenario.settings.number("commands") != Some(0)
}

/// Returns a number that no other command of the run has.
pub(crate) fn unused_command(scenario: &Scenario, state: &RunState<AnyProtocol>) -> u32 {
    let mut used = submitted_commands(&scenario.interventions);
    let lowest = if generates_commands(scenario) { FIRST_BESIDE_GENERATED } else { 1 };
    let next = used.last().map_or(0, |last| last + 1).max(lowest);

    // A run can begin with entries in its logs.
    if let Some(logs) = state.protocol().replicated_log(state.engine(), Language::English) {
        used.extend(logs.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.mark));
    }

    let highest = SUBMIT_COMMAND_INPUT.high;
    let mut candidates = (next..=highest).chain((1..next).rev());
    candidates.find(|number| !used.contains(number)).unwrap_or(highest)
}

impl OpenRun {
    /// Labels the commands that no user has sent: those of the leaders themselves, and test requests.
    pub(crate) fn with_sources_of_commands(
        &self,
        mut log: ReplicatedLogView,
        language: Language,
    ) -> ReplicatedLogView {
        // The captions of other runs refer to the commands as their authors have seen them.
        let is_opening = self.scenario().name.as_deref() == Some(OPENING);
        if !is_opening || self.goal().purpose != Purpose::Log {
            return log;
        }

        let submitted = submitted_commands(&self.scenario().interventions);
        let tests = submitted_commands(&self.test_requests());
        let opening = self.script.opening_requests().iter().filter_map(submitted_command);
        let tests = &tests - &opening.collect();
        let generates_commands = generates_commands(self.scenario());

        for entry in log.rows.iter_mut().flat_map(|row| &mut row.cells) {
            // A client's operation has a label of its own.
            let is_number = |command: &u32| entry.what == Some(Value(*command).to_string());
            let Some(command) = entry.mark.filter(is_number) else { continue };

            let name = Value(command);
            if tests.contains(&command) {
                entry.what = Some(say!(language, "test {name}", "测试 {name}"));
            } else if generates_commands && !submitted.contains(&command) {
                // No sentence names it, so its number would tell the reader nothing.
                entry.what = Some(say!(language, "filler", "填充"));
            }
        }
        log
    }
}
