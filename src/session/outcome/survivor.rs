//! Gives a value to a process of Paxos that has timed out, and would find nothing to propose.
//!
//! In the consensus problem every process has a value. The first screen gives one only to p0, so
//! that the first run is simple, and its crash would otherwise stop a majority that could go on.
//! The others therefore get theirs when they need it, by a request that a link records.

use super::ending::proposals_up_to;
use super::trial::{MAX_REQUESTS, budget};
use crate::run::{Cursor, Run};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Intervention, ProtocolText, Scenario};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_protocols::shared::proposals::{PROPOSE, requested_values};
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::words::VALUE_LETTERS;

/// A value that a process is asked to propose, in the step after its timeout.
#[derive(Clone, Copy)]
pub(crate) struct OwnValue {
    pub process: ProcessId,
    pub value: Value,
    pub step: u32,
}

/// True if a process that has nothing to propose gets a value.
pub(super) fn gives_values(run: &Run) -> bool {
    if !run.goal().request.is_some_and(|request| request.starts_with(PROPOSE)) {
        return false;
    }
    let is_withheld = run.performed().map_or(run.withholds_values, |it| it.withholds_values);

    // Whoever chooses the order of events, or starts ballots by hand, wants exactly that run.
    let scenario = run.scenario();
    let starts_ballot =
        |action: &Action| matches!(action, Action::Input(..)) && !is_proposal(action);
    let is_scripted = run.has_scripted_order()
        || scenario.interventions.iter().any(|done| starts_ballot(&done.action));

    // The author of a scenario, or of a run with rival proposers, has chosen who has a value.
    let is_like_opening = match scenario.name.as_deref() {
        Some(name) => name == OPENING,
        None => proposals_up_to(run, 0).len() == 1,
    };
    is_like_opening && !is_scripted && !is_withheld
}

/// Returns the requests that give values to processes if the run goes on from the current step.
pub(crate) fn missing_values(run: &Run) -> Vec<Intervention> {
    if !gives_values(run) {
        return Vec::new();
    }

    let now = Cursor::here(run);
    let (planned, _) = plan(&now, 0);
    planned.scenario.interventions[now.scenario.interventions.len()..].to_vec()
}

/// Returns the request with which a new run begins by giving the first value to a second process.
pub(super) fn repeated_proposal(run: &Run) -> Option<Intervention> {
    let is_repeated = gives_values(run)
        && matches!(proposals_up_to(run, 1)[..], [(_, first), (_, second)] if first == second);
    run.scenario().interventions.first().filter(|_| is_repeated).cloned()
}

/// True if the action asks a process to propose a value.
pub(super) fn is_proposal(action: &Action) -> bool {
    matches!(action, Action::Input(_, text) if text.split('.').next() == Some(PROPOSE))
}

/// Returns a copy of `start` whose future has the requests, and their values. No request comes
/// before the run has reached the step `postponed_to`.
pub(super) fn plan(start: &Cursor, postponed_to: u32) -> (Cursor, Vec<OwnValue>) {
    let mut now = start.clone();
    now.seek(postponed_to.max(start.last_planned_step()));

    let mut values = Vec::new();
    while values.len() < MAX_REQUESTS
        && let Some((process, timeout)) = next_empty_ballot(&now)
    {
        now.seek(timeout);
        let request = Action::Input(process, format!("{PROPOSE}.{}", unused_value(&now)));
        let Some(next) = now.after(&[request]) else { break };
        let Some(value) = next.effects.proposed else { break };

        values.push(OwnValue { process, value, step: next.step() });
        now = next;
    }
    (start.following(&now), values)
}

/// Returns the process whose ballot is the next to find nothing to propose, and the step at which
/// that ballot begins. If it is under way already, that is the step of `start`.
///
/// A ballot that reaches no quorum or hears of a vote needs no value, and is passed over.
fn next_empty_ballot(start: &Cursor) -> Option<(ProcessId, u32)> {
    let limit = start.step() + budget(start.scenario.processes);
    let mut now = start.clone();
    let (p, end) = loop {
        if now.state.locked_value().is_some() || now.step() >= limit || !now.advance() {
            return None;
        }
        if let Some(p) = now.effects.lacks_value {
            break (p, now.step());
        }
    };

    let mut now = start.clone();
    let (mut ballot, mut began) = (now.standing(p).epoch, now.step());
    while now.step() + 1 < end && now.advance() {
        let current = now.standing(p).epoch;
        if current != ballot {
            (ballot, began) = (current, now.step());
        }
    }
    Some((p, began))
}

/// Writes a value that no process has had. An old one would seem to have survived its proposer.
fn unused_value(now: &Cursor) -> String {
    // An author's notes can switch the names off, and those would then not count the values.
    let scenario = Scenario { notes: Default::default(), ..(*now.scenario).clone() };
    let named = now.protocol().placeholder_names(&scenario).map_or(0, |names| names.len());

    let mut value = named.max(1);
    while requested_values(&scenario).any(|text| text.parse() == Ok(value)) {
        value += 1;
    }
    VALUE_LETTERS.chars().nth(value - 1).map_or_else(|| value.to_string(), String::from)
}
