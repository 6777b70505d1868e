//! The properties that fail at the current step of a run.

use crate::Session;
use bivalent_wire::VerdictStatus;

/// Returns the name of a violated property or, failing that, of a liveness property that is false.
pub fn property(run: &Session) -> Option<&'static str> {
    violated(run).or(open_goals(run).first().copied())
}

pub fn violated(run: &Session) -> Option<&'static str> {
    run.failed_property(VerdictStatus::Violated)
}

/// Returns the liveness properties that are false.
pub fn open_goals(run: &Session) -> Vec<&'static str> {
    let state = run.machine().state();
    let goals = state.monitors().iter().filter(|monitor| monitor.must_hold_eventually());
    let open = goals.filter(|goal| {
        matches!(goal.status(state.engine()), VerdictStatus::Pending | VerdictStatus::Impossible)
    });
    open.map(|goal| goal.name()).collect()
}

/// Returns the liveness properties that are false, if nothing more happens.
pub fn missed_goals(run: &Session) -> Vec<&'static str> {
    let has_ended = run.machine().is_over() && run.machine().engine().is_quiescent();
    if has_ended { open_goals(run) } else { Vec::new() }
}
