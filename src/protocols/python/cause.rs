//! The cause of a program's violation: replays the run, and follows the offending values back.

use super::causal_order;
use super::explanation::{describe_check, describe_event, headline};
use super::messages::Message;
use super::process::{Disk, ScriptProcess};
use super::properties::is_exempt;
use bivalent_engine::run::{Cause, KeyStep, Step, Trace, Trigger};
use bivalent_engine::sim::ProcessId;
use bivalent_python::{
    Diagnostic, Effect, Faults, FlowEvent, FlowGraph, KeyEvent, Process, Program, Stimulus,
    Witness, deadlocked_waits,
};
use bivalent_wire::property::{AGREEMENT, NO_ERRORS, VALIDITY};
use bivalent_wire::words::{Language, verbatim};
use bivalent_wire::{DataFlow, KeyLine, ReadVariable, say};
use std::sync::Arc;

/// The maximum numbers of values that are followed back, and of variables that are listed.
const MAX_FOLLOWED: usize = 4;
const MAX_LISTED: usize = 8;
/// The maximum length of a quoted line or value, in characters.
const MAX_QUOTED: usize = 200;
/// The number of latest disk writes among which a restart's disk is sought.
const MAX_LOST_WRITES: usize = 16;

type Run<'a> = Trace<'a, ScriptProcess>;

pub fn find_cause(run: &Run<'_>, language: Language) -> Option<Cause> {
    let &(last, _, script) = run.states.last()?;
    let program = script.program();
    let mut graph = replay(run, program)?;
    let mut flow = DataFlow::default();
    let (mut waits, mut reads) = (Vec::new(), Vec::new());
    let (title, witnesses) =
        if let Some(property) = program.properties.iter().find(|it| *it.name == *run.property) {
            let view = |p: ProcessId| {
                let faults =
                    Faults { crashed: run.down.contains(p), byzantine: run.byzantine.contains(p) };
                let is_left_out = is_exempt(program, property, faults)
                    && property.scope.covers(p.0, &script.inner);
                let state = state_after(run, last, p).filter(|_| !is_left_out)?;
                Some((p.0, state.view_with_faults(property, faults)))
            };
            let views: Vec<_> = (0..run.processes).map(ProcessId).filter_map(view).collect();
            let values = views.iter().map(|(_, view)| view.clone()).collect();
            if property.operator.is_liveness()
                && let Err(error) = script.inner.evaluate_property(property, values)
            {
                return Some(cause_of_goal_error(program, last, &error, language));
            }

            let mut finding = graph.explain(property, &script.inner, &views)?;
            flow.check =
                Some(key_line(program, last, finding.line, describe_check(&finding, language)));
            flow.variables = read_variables(&finding.witnesses);
            let title = headline(&finding, language)?;
            finding.witnesses.truncate(MAX_FOLLOWED);
            if property.operator.is_liveness() {
                waits = endless_waits(run, last);
            }
            reads = finding.reads;
            (title, finding.witnesses)
        } else if run.property == NO_ERRORS {
            let mut latest = run.states.iter().filter(|it| it.0 == last);
            let (p, error) = latest.find_map(|(_, p, it)| Some((p, it.inner.failure()?)))?;
            let line = error.at.line;
            flow.check = Some(key_line(program, last, line, verbatim(error.message(language))));
            let mut witnesses = graph.witnesses_of_failure(p.0, last);
            witnesses.truncate(MAX_FOLLOWED);
            (say!(language, "{p} stops on line {line}", "{p} 在第 {line} 行出错停止"), witnesses)
        } else {
            let witnesses = offending_calls(run, &graph)?;
            let call = |it: &Witness| {
                let event = FlowEvent::Calls(it.name.clone(), it.value.clone());
                describe_event(it.process, &event, language)
            };
            let calls: Vec<_> = witnesses.iter().map(call).collect();
            (calls.join(&say!(language, ", then ", "，随后 ")), witnesses)
        };
    let events = [graph.key_events(&witnesses, &reads, &run.marked, last), waits].concat();
    let text = |it: &KeyEvent| describe_event(it.process, &it.event, language);
    let in_source = events.iter().filter(|it| it.line > 0);
    flow.lines = in_source.map(|it| key_line(program, it.step, it.line, text(it))).collect();
    let mut cause = Cause { data_flow: Some(flow), ..Cause::new(title, String::new()) };
    for events in events.chunk_by(|a, b| a.step == b.step) {
        let title = events.iter().map(text).collect::<Vec<_>>().join(&say!(language, "; ", "；"));
        let is_cause = events.iter().any(is_cause);
        cause.steps.push(KeyStep { step: events[0].step, title, is_cause });
    }
    for p in run.down.iter().take(MAX_FOLLOWED) {
        if let Some(last) = run.steps.iter().rfind(|it| it.process == p) {
            cause = cause.show(last.number, say!(language, "{p} crashes", "{p} 崩溃"));
        }
    }
    (!graph.is_abandoned()).then_some(cause)
}

/// Explains a goal that has an error at step `last`. It has no values to follow back.
fn cause_of_goal_error(
    program: &Program,
    last: u32,
    error: &Diagnostic,
    language: Language,
) -> Cause {
    let line = error.at.line;
    let check = key_line(program, last, line, verbatim(error.message(language)));
    let title =
        say!(language, "the property has an error on line {line}", "性质在第 {line} 行求值出错");
    let flow = DataFlow { check: Some(check), ..DataFlow::default() };
    Cause { data_flow: Some(flow), ..Cause::new(title, String::new()) }
}

/// Returns the `await`s at which running processes wait when the run ends at step `last`.
fn endless_waits(run: &Run<'_>, last: u32) -> Vec<KeyEvent> {
    let processes = (0..run.processes).map(ProcessId);
    let states: Vec<_> = processes.clone().map_while(|p| state_after(run, last, p)).collect();
    let deadlocked = deadlocked_waits(&states, &|_| false);

    let mut all = Vec::new();
    for (p, state) in processes.zip(&states).filter(|(p, _)| !run.down.contains(*p)) {
        let is_deadlocked = deadlocked.iter().any(|(owner, _)| *owner == p.0);
        let line = if is_deadlocked { state.lock_wait_line() } else { state.stuck_line(p.0) };
        let event = FlowEvent::StillWaits;
        all.extend(line.map(|line| KeyEvent { step: last, process: p.0, line, event }));
    }
    all.truncate(MAX_FOLLOWED);
    all
}

fn is_cause(it: &KeyEvent) -> bool {
    use FlowEvent::{Creates, Gets, Restarts, Sends, StartsWith};
    !matches!(it.event, Creates(_) | Gets(..) | StartsWith(..) | Sends(..) | Restarts(_))
}

fn state_after<'a>(run: &Run<'a>, step: u32, p: ProcessId) -> Option<&'a Process> {
    let earlier = &run.states[..run.states.partition_point(|it| it.0 <= step)];
    earlier.iter().rfind(|it| it.1 == p).map(|it| &it.2.inner)
}

fn replay(run: &Run<'_>, program: &Arc<Program>) -> Option<FlowGraph> {
    let mut graph = FlowGraph::new(program);
    // A restart finds an earlier write after a crash in mid-step, and none after a lost disk.
    let mut disks = vec![vec![Disk::default()]; run.processes as usize];
    for step in &run.steps {
        let (number, p) = (step.number, step.process);
        if number == 0 && run.states.iter().any(|it| it.1 == p && it.2.starts_late) {
            continue;
        }
        let (stimulus, sent) = match step.trigger {
            Trigger::Start | Trigger::Restart => (Stimulus::Start, 0),
            Trigger::Message(from, message) => {
                let sent = send_step(run, step, from, message);
                (Stimulus::Receive(from.0, message.inner.clone()), sent)
            }
            Trigger::Timer(timer) => (Stimulus::Timer(timer.name.0.into(), timer.keys()), 0),
            Trigger::Input(input) => {
                let number = input.number.or(program.responds.then_some(0));
                (Stimulus::Input(input.name.0.into(), number), 0)
            }
            Trigger::Choice(option) => (Stimulus::Chosen(option), 0),
            Trigger::Crash => continue,
        };
        let (previous, after) =
            (state_after(run, number.saturating_sub(1), p)?, state_after(run, number, p)?);
        if step.is_ignored
            && step.sent.is_empty()
            && step.outputs.is_empty()
            && previous == after
            && number > 0
        {
            continue;
        }
        let disks = &mut disks[p.0 as usize];
        let surviving = disks.iter().rev().take(MAX_LOST_WRITES).chain(disks.first());
        let restarted = surviving
            .filter(|_| stimulus == Stimulus::Start)
            .map(|disk| if number == 0 { previous.initial() } else { previous.after_crash(disk) });
        let mut candidates = restarted.chain([previous.clone()]);
        let (before, effects, moment) = candidates.find_map(|mut before| {
            before.clock = after.clock;
            let mut state = before.clone();
            let effects = state.react(stimulus.clone()).effects;
            let is_whole = state.variables() == after.variables();
            let moment = state.moment_of(after).filter(|_| !is_whole && !has_call(&effects));
            let is_match = (is_whole || moment.is_some()) && has_all_sends(step, &effects);
            (is_match || is_cut_short(run, step, &effects)).then_some((before, effects, moment))
        })?;
        for effect in effects {
            if let Effect::Persist(disk) = effect {
                disks.push(disk);
            }
        }
        graph.add_step(number, p.0, &before, &stimulus, sent, moment);
        if graph.is_abandoned() {
            return None;
        }
    }
    Some(graph)
}

/// False if a replayed restart sends less than `step` did, and so has begun with the wrong disk.
fn has_all_sends(step: &Step<'_, ScriptProcess>, effects: &[Effect]) -> bool {
    let sends = effects.iter().filter(|it| matches!(it, Effect::Send { .. }));
    !matches!(step.trigger, Trigger::Restart) || sends.count() >= step.sent.len()
}

/// True if a step makes a call that an explanation may quote, although a crash has prevented it.
fn has_call(effects: &[Effect]) -> bool {
    use Effect::{Decide, Deliver, Respond, Stamp};
    effects.iter().any(|it| matches!(it, Decide(_) | Deliver(_) | Respond(_) | Stamp(_)))
}

/// True if the process crashes inside `step`, and its restart undoes the rest of the replayed
/// `effects`. The run has no state after such a step to compare with.
fn is_cut_short(run: &Run<'_>, step: &Step<'_, ScriptProcess>, effects: &[Effect]) -> bool {
    // The explanation might guess a restart's disk.
    if has_call(effects) || matches!(step.trigger, Trigger::Restart) {
        return false;
    }

    // Any other crash is a step of its own.
    let later = &run.steps[run.steps.partition_point(|it| it.number <= step.number)..];
    let next = later.iter().find(|it| it.process == step.process);
    next.is_some_and(|it| matches!(it.trigger, Trigger::Restart))
}

/// Returns the step that sent or forged a message. Equal messages differ in their addresses.
fn send_step(
    run: &Run<'_>,
    step: &Step<'_, ScriptProcess>,
    from: ProcessId,
    message: &Message,
) -> u32 {
    let earlier = &run.sent[..run.sent.partition_point(|it| it.step < step.number)];
    let mut equal = earlier
        .iter()
        .rev()
        .filter(|it| (it.from, it.to) == (from, step.process) && it.message == message);
    let same =
        equal.clone().find(|it| Arc::ptr_eq(&it.message.inner.fields, &message.inner.fields));
    same.or_else(|| equal.next()).map_or(step.number, |it| it.step)
}

/// Returns the call that violates a built-in property, after the one that it contradicts.
fn offending_calls(run: &Run<'_>, graph: &FlowGraph) -> Option<Vec<Witness>> {
    let mut calls = graph.arguments_of(match run.property {
        AGREEMENT | VALIDITY | "integrity" => "decide",
        "total-order" | "delivery-integrity" | causal_order::NAME => "deliver",
        "clock-condition" => "stamp",
        name if name.starts_with("lineariz") => "respond",
        _ => return None,
    });
    calls.retain(|it| !run.byzantine.contains(ProcessId(it.process)));
    let mut counts = vec![0; run.processes as usize];
    let mut position = |it: &Witness| {
        counts[it.process as usize] += 1;
        counts[it.process as usize]
    };
    let calls: Vec<_> = calls.iter().map(|it| (position(it), it)).collect();
    let contradicts = |&(i, a): &(u32, &Witness), &(j, b): &(u32, &Witness)| match run.property {
        AGREEMENT => a.value != b.value && a.process != b.process,
        "integrity" => a.value != b.value && a.process == b.process,
        "total-order" => a.value != b.value && i == j,
        "delivery-integrity" => a.value == b.value && a.process == b.process,
        _ => false,
    };
    let last = run.states.last()?.0;
    let mut latest = calls.iter().enumerate().filter(|(_, (_, it))| it.written == Some(last));
    let pair = latest
        .clone()
        .find_map(|(nth, b)| Some([calls[..nth].iter().find(|a| contradicts(a, b))?.1, b.1]));
    match (pair, latest.next(), latest.next()) {
        (Some(pair), ..) => Some(pair.map(Witness::clone).into()),
        (_, Some((_, &(_, only))), None) => Some(vec![only.clone()]),
        _ => None,
    }
}

fn key_line(program: &Program, step: u32, line: u32, text: String) -> KeyLine {
    let code = program.line(line);
    let code = code.split_once("  #").map_or(code, |(code, _)| code.trim_end());
    KeyLine { step, line, code: super::truncated(code, MAX_QUOTED), text }
}

fn read_variables(witnesses: &[Witness]) -> Vec<ReadVariable> {
    let mut all: Vec<ReadVariable> = Vec::new();
    for Witness { process, name, value, whole, written, .. } in witnesses {
        let name = format!("p{process}.{}", verbatim(name));
        if all.len() < MAX_LISTED && all.iter().all(|it| it.name != name) {
            let [part, value] =
                [value, whole].map(|it| super::truncated(&it.to_literal(), MAX_QUOTED));
            all.push(ReadVariable { name, value, part, written: *written });
        }
    }
    all
}
