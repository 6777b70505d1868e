//! Numbers the commands that buttons, forms and test requests add to a replicated log.

use bivalent_engine::run::{Intervention, ProtocolText, RunState, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::service::SUBMIT_COMMAND_INPUT;
use bivalent_wire::words::Language;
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
