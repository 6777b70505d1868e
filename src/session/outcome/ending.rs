//! Tells whether a run is over, and what a new run in its place needs.

use super::Outcomes;
use super::analysis::Analysis;
use super::obstacle::connected_groups;
use super::survivor::{gives_values, missing_values};
use crate::run::{Cursor, Run};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_wire::OutcomeKind;
use std::sync::Arc;

/// The value that is proposed in a run without any proposal.
const FIRST_VALUE: Value = Value(1);

impl Outcomes<'_> {
    /// True if a property that the algorithm promises is violated at the current step, or if the
    /// outcome on the screen is the failure of another.
    pub(crate) fn has_violation(self) -> bool {
        let now = Cursor::here(self.run);
        let is_shown =
            |it: Arc<Analysis>| it.kind == OutcomeKind::Violated && it.step() <= now.step();
        !now.violated().is_empty()
            || self.run.id_space().is_some() && self.analysis().is_some_and(is_shown)
    }

    /// True if a run that decides once has no decision left that a fault could change.
    pub(crate) fn is_finished(self) -> bool {
        let now = Cursor::here(self.run);
        if decided_value(self.run).is_none() {
            return false;
        }
        let have_all_decided = now.running().iter().all(|p| now.decision(p).is_some());

        // A minority that is slow or cut off may still be waiting when the result is shown.
        let has_result = || self.analysis().is_some_and(|it| it.step() <= now.step());
        have_all_decided || now.engine().is_quiescent() || has_result()
    }
}

/// Returns the decision of a running process, in a protocol that decides once.
pub(crate) fn decided_value(run: &Run) -> Option<Value> {
    run.decides_once().then(|| Cursor::here(run).decided_value()).flatten()
}

/// Returns the request with which a process of the largest connected group proposes the initial
/// value, if the protocol needs proposals, and that group has none and gets none by a timeout.
pub(crate) fn missing_proposal(run: &Run) -> Option<Action> {
    let verb = run.goal().request.filter(|_| run.decides_once())?.split('.').next()?;
    let inputs = run.protocol().inputs(&run.scenario().settings);
    inputs.iter().find(|input| input.name == verb && input.number.is_some())?;

    let (group, proposals) =
        (largest_group(&Cursor::here(run)), proposals_up_to(run, run.current_step()));
    if proposals.iter().any(|(p, _)| group.contains(*p)) {
        return None;
    }

    // Without a quorum, a value is needed only after a repair, whose trial gives one.
    let lacks_quorum = run.goal().quorum.is_some_and(|quorum| group.len() < quorum.size);
    if lacks_quorum && gives_values(run) || !missing_values(run).is_empty() {
        return None;
    }

    let Value(value) = proposals.first().map_or(FIRST_VALUE, |(_, value)| *value);
    Some(Action::Input(group.iter().next()?, format!("{verb}.{value}")))
}

/// Returns the values that processes have proposed up to the step `end`.
pub(crate) fn proposals_up_to(run: &Run, end: u32) -> Vec<(ProcessId, Value)> {
    let outputs = (0..=end).flat_map(|step| run.log().outputs(step));
    outputs.filter_map(|(p, output)| Some((p, run.protocol().values(output).1?))).collect()
}

/// Returns the largest group of connected processes. Of equal ones, that is the first.
fn largest_group(now: &Cursor) -> ProcessSet {
    connected_groups(now).into_iter().rev().max_by_key(ProcessSet::len).unwrap_or_default()
}
