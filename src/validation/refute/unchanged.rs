//! Checks the claim that an action made no difference, against a replay without that action.

use super::narration::is_running;
use super::outcomes::{open, waiting_in};
use super::{State, new_request};
use bivalent_engine::run::{Intervention, ProtocolText, Purpose, Scenario};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet, ProcessStatus, Time};
use bivalent_session::OpenRun;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::Language::English;
use bivalent_wire::{RunView, VerdictStatus};
use std::collections::BTreeMap;

/// The steps by which the run without the action is followed further, since it may be slower.
pub const EXTRA_STEPS: u32 = 1000;

/// The smallest delay that counts.
const MIN_DELAY: Time = Time::millis(1);

/// A run after some steps.
struct Ending {
    view: RunView,
    state: State,
    /// The time at which each process that waited at the start has stopped waiting.
    served: BTreeMap<ProcessId, Time>,
    /// The time at which each replica first executes each sequence number after the start.
    executed: BTreeMap<(ProcessId, u32), Time>,
}

/// Describes a difference that the action in `action_step` makes by step `horizon`. The
/// `excused` process may be served later.
pub fn find_difference(
    scenario: &Scenario,
    action_step: u32,
    horizon: u32,
    excused: Option<ProcessId>,
) -> Option<String> {
    let last = scenario.interventions.last()?.step;
    let ours = Ending::of(scenario.clone(), last, horizon)?;
    let usual = Ending::of(without(scenario, action_step)?, last - 1, horizon + EXTRA_STEPS)?;

    for (p, time) in ours.served.iter().filter(|(p, _)| Some(**p) != excused) {
        if usual.served.get(p).is_some_and(|usual| time.since(*usual) >= MIN_DELAY) {
            return Some(format!("{p} is served later"));
        }
    }

    for (key @ (p, sequence), time) in &ours.executed {
        let counts = is_running(&ours.view.processes[p.0 as usize]) && Some(*p) != excused;
        if counts && usual.executed.get(key).is_some_and(|usual| time.since(*usual) >= MIN_DELAY) {
            return Some(format!("{p} executes number {sequence} later"));
        }
    }

    for (ours, usual) in ours.view.properties.iter().zip(&usual.view.properties) {
        let is_broken = is_assumption(&ours.name) && ours.verdict == VerdictStatus::Impossible;
        if is_broken && usual.verdict == VerdictStatus::Holds {
            return Some(format!("`{}` is broken", ours.name));
        }
    }

    if let Some(p) = new_request::find_blocked(scenario, &ours.state, &usual.state) {
        return Some(format!("a new request at {p} fails"));
    }

    changed_table(&ours.view, &usual.view).map(|name| format!("{name} has another table"))
}

/// Returns the scenario without one action. `None` if a request comes some steps after it, since
/// the other run has no step that corresponds to that.
fn without(scenario: &Scenario, action_step: u32) -> Option<Scenario> {
    let index = scenario.interventions.iter().position(|done| done.step == action_step)?;
    let (earlier, [action, requests @ ..]) = scenario.interventions.split_at(index) else {
        return None;
    };
    if matches!(action.action, Action::Input(..)) {
        return None;
    }

    let mut interventions = earlier.to_vec();
    for (step, request) in (action_step..).zip(requests) {
        if request.step != step + 1 {
            return None;
        }
        interventions.push(Intervention { step, action: request.action.clone() });
    }
    Some(Scenario { interventions, ..scenario.clone() })
}

/// Returns the name of a running node whose tables differ once both runs are over.
fn changed_table<'a>(ours: &'a RunView, usual: &RunView) -> Option<&'a str> {
    if !ours.quiescent || !usual.quiescent {
        return None;
    }

    let entries = |view: &RunView, p: u32| {
        let node = view.overlay.as_ref()?.nodes.get(p as usize)?;
        let cells = node.tables.iter().flat_map(|table| &table.rows).flatten();
        Some(cells.map(|cell| (cell.node, cell.text.clone())).collect::<Vec<_>>())
    };
    let mut running = ours.processes.iter().filter(|it| is_running(it));
    let changed = running.find(|it| entries(ours, it.id) != entries(usual, it.id))?;
    Some(&changed.name)
}

impl Ending {
    fn of(scenario: Scenario, start: u32, end: u32) -> Option<Self> {
        let mut run = open(Scenario { at: start, ..scenario })?;
        run.seek(start);
        let goal = run.goal();

        // A program's goal may be one of the whole system, for which no single process waits.
        let mut waiting = match goal.purpose {
            Purpose::Properties | Purpose::Lookup => ProcessSet::default(),
            _ => waiting_in(run.machine().state()),
        };
        let mut served = BTreeMap::new();
        for step in start + 1..=end {
            if waiting.is_empty() {
                break;
            }
            run.seek(step);

            let state = run.machine().state();
            let is_running = |p: &ProcessId| {
                let process = state.engine().configuration().state_of(*p);
                process.status == ProcessStatus::Up && process.byzantine.is_none()
            };
            let running: ProcessSet = waiting.iter().filter(is_running).collect();
            waiting = running.intersection(waiting_in(state));
            served.extend(running.without(waiting).iter().map(|p| (p, state.engine().now())));
        }

        run.seek(end);
        let executed = if goal.has_clients { executions(&run, start) } else { BTreeMap::new() };
        let state = run.machine().state().clone();
        Some(Self { view: run.view_without_outcome(English), state, served, executed })
    }
}

fn executions(run: &OpenRun, start: u32) -> BTreeMap<(ProcessId, u32), Time> {
    let log = run.log();
    let mut times = BTreeMap::new();
    for step in start + 1..=run.current_step() {
        for (p, output) in log.outputs(step) {
            if let (Some(sequence), _) = run.protocol().values(output)
                && let Some(record) = log.step_record(step)
            {
                times.entry((p, sequence.0)).or_insert(record.time);
            }
        }
    }
    times
}
