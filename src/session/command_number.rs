//! Numbers the commands that buttons, forms and test requests add to a replicated log.

use bivalent_engine::run::{ProtocolText, RunState, Scenario};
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

/// Returns a number that no other command of the run has.
pub(crate) fn unused_command(scenario: &Scenario, state: &RunState<AnyProtocol>) -> u32 {
    let actions = scenario.interventions.iter().map(|done| &done.action);
    let mut used: BTreeSet<u32> = actions.filter_map(submitted_command).collect();

    let generates_commands = scenario.settings.number("commands") != Some(0);
    let lowest = if generates_commands { FIRST_BESIDE_GENERATED } else { 1 };
    let next = used.last().map_or(0, |last| last + 1).max(lowest);

    // A run can begin with entries in its logs.
    if let Some(logs) = state.protocol().replicated_log(state.engine(), Language::English) {
        used.extend(logs.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.mark));
    }

    let highest = SUBMIT_COMMAND_INPUT.high;
    let mut candidates = (next..=highest).chain((1..next).rev());
    candidates.find(|number| !used.contains(number)).unwrap_or(highest)
}
