//! Finds the violation of a run and asks the protocol for its cause.

use crate::describe::process_summaries;
use crate::run::Failure;
use bivalent_engine::run::{
    Cause, KeyStep, LoggedEffect, ProtocolText, Restarts, TimeMachine, Trace, Transfer,
};
use bivalent_engine::sim::{Action, Event, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::property::{AGREEMENT, describe_violation};
use bivalent_wire::words::{Language, capitalize, verbatim};
use bivalent_wire::{Stop, StopKind, ViolationView, say};

/// The maximum number of a verdict's witness steps that become stops.
const MAX_WITNESS_STOPS: usize = 4;

/// Describes the violation, and returns the steps that show it.
pub(super) fn explain_violation(
    failure: Failure,
    marked: &[u32],
    machine: &mut TimeMachine<AnyProtocol>,
    language: Language,
) -> (ViolationView, Vec<Stop>) {
    let step = failure.step;
    let earlier =
        failure.forerunner(machine).and_then(|first| find_cause(first, marked, machine, language));
    let cause = earlier.or_else(|| find_cause(failure, marked, machine, language));

    machine.seek(step);
    let machine = &*machine;
    let property = machine.properties(language).swap_remove(failure.property);
    let name = capitalize(property.title.say(language));
    let mut shown: Vec<Stop> = match &cause {
        Some(cause) => cause.steps.iter().map(key_step).collect(),
        None => {
            let earlier = property.verdict.witness.iter().filter(|at| (1..step).contains(*at));
            let untitled = |at: &u32| Stop::event(*at, String::new(), String::new());
            earlier.take(MAX_WITNESS_STOPS).map(untitled).collect()
        }
    };
    let happened = describe_violation(property.name, property.title.say(language), language);
    let title = capitalize(&happened);
    shown.push(Stop::event(step, title, property.verdict.why.clone()));
    let decisions = (property.name == AGREEMENT).then(|| describe_decisions(machine, language));
    let title = decisions.flatten().unwrap_or_else(|| verbatim(happened));
    let explanation = property.verdict.why;
    let mut view =
        ViolationView { step, property: name, title, explanation, ..ViolationView::default() };
    if let Some(cause) = cause {
        (view.cause, view.data_flow) = (Some(cause.title), cause.data_flow);
        if !cause.explanation.is_empty() {
            view.explanation = cause.explanation;
        }
    }
    (view, shown)
}

/// Describes a liveness property that is false when the run ends, and returns its key steps.
pub(super) fn explain_missed_goal(
    failure: Failure,
    marked: &[u32],
    machine: &mut TimeMachine<AnyProtocol>,
    language: Language,
) -> Option<(ViolationView, Vec<Stop>)> {
    let cause = find_cause(failure, marked, machine, language)?;
    let property = machine.properties(language).swap_remove(failure.property);
    let view = ViolationView {
        step: failure.step,
        property: capitalize(property.title.say(language)),
        title: cause.title.clone(),
        explanation: property.verdict.why,
        cause: Some(cause.title),
        data_flow: cause.data_flow,
        ..ViolationView::default()
    };
    Some((view, cause.steps.iter().map(key_step).collect()))
}

/// Asks the protocol for the cause, if it promises the property.
fn find_cause(
    failure: Failure,
    marked: &[u32],
    machine: &mut TimeMachine<AnyProtocol>,
    language: Language,
) -> Option<Cause> {
    let states = replay_states(machine, failure.step);
    let name = machine.state().monitors()[failure.property].name();
    if !machine.state().promises(name) {
        return None;
    }
    let marked = || marked.iter().copied().filter(|step| *step <= failure.step).collect();
    let collect = || Trace { marked: marked(), ..trace(machine, name, &states) };
    machine.protocol().find_cause(&collect, language)
}

/// Names two correct processes that have decided differently, if the protocol decides one value.
fn describe_decisions(machine: &TimeMachine<AnyProtocol>, language: Language) -> Option<String> {
    let (protocol, all) = (machine.protocol(), machine.engine().configuration());
    let summaries = all.process_ids().zip(process_summaries(protocol, all, language));
    let correct = summaries.filter(|(p, _)| all.state_of(*p).byzantine.is_none());
    let mut decisions = correct.filter_map(|(p, summary)| Some((p, summary.decided?)));
    let (p, first) = decisions.next()?;
    let (q, second) = decisions.find(|(_, value)| *value != first)?;
    let [x, y] = [first, second].map(|value| match protocol.value_names().get(value.0 as usize) {
        Some(name) => name.say(language).to_owned(),
        None => value.to_string(),
    });
    Some(say!(language, "{p} decides {x}, but {q} decides {y}", "{p} 决定了 {x}，{q} 却决定了 {y}"))
}

fn key_step(KeyStep { step, title, is_cause }: &KeyStep) -> Stop {
    let kind = if *is_cause { StopKind::Cause } else { StopKind::Event };
    Stop { step: *step, kind, title: title.clone(), ..Stop::default() }
}

/// Replays the run up to step `end`. Returns the initial state of every process, and its state
/// after each of its steps.
fn replay_states(
    machine: &mut TimeMachine<AnyProtocol>,
    end: u32,
) -> Vec<(u32, ProcessId, AnyProcess)> {
    let mut states = Vec::new();
    for step in 0..=end {
        machine.seek(step);
        let all = machine.engine().configuration();
        let acted = machine.log().event(step).and_then(Event::process);
        let changed = all.process_ids().filter(|p| step == 0 || Some(*p) == acted);
        states.extend(changed.map(|p| (step, p, all.state_of(p).process.clone())));
    }
    states
}

/// Collects the run up to its current step.
fn trace<'a>(
    machine: &'a TimeMachine<AnyProtocol>,
    property: &'static str,
    states: &'a [(u32, ProcessId, AnyProcess)],
) -> Trace<'a, AnyProcess> {
    let log = machine.log();
    let all = machine.engine().configuration();
    let mut trace = Trace {
        property,
        processes: all.process_count(),
        byzantine: all.processes_where(|state| state.byzantine.is_some()),
        down: all.processes_where(|state| state.status.is_down()),
        sent: Vec::new(),
        received: Vec::new(),
        outputs: Vec::new(),
        states: states.iter().map(|(step, p, state)| (*step, *p, state)).collect(),
        restarts: Restarts::default(),
        marked: Vec::new(),
        steps: (0..=machine.step()).flat_map(|step| log.reactions(step)).collect(),
    };
    for step in 0..=machine.step() {
        let mut delivered = match log.event(step) {
            Some(Event::Deliver { id, to, origin }) => Some((*id, *to, *origin)),
            _ => None,
        };
        if let Some(&Action::Recover(p, _)) = log.intervention(step) {
            trace.restarts.0.push((step, p));
        }
        for effect in log.effects(step) {
            match effect {
                LoggedEffect::Sent { id, to, message, .. } if id.copy == 0 => {
                    trace.sent.push(Transfer { step, from: id.from, to: *to, message });
                }
                LoggedEffect::Output(p, output) => trace.outputs.push((step, *p, output)),
                LoggedEffect::Lost { id, .. } => delivered = delivered.filter(|it| it.0 != *id),
                LoggedEffect::Ignored(..) => delivered = None,
                _ => {}
            }
        }
        if let Some((id, to, origin)) = delivered
            && let Some(sent) = log.sent_message(origin)
        {
            trace.received.push(Transfer { step, from: id.from, to, message: sent.message });
        }
    }
    trace
}
