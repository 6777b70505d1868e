//! The messages that a search lets a Byzantine process make up.
//!
//! They are those that the program sends in two short runs, each also with one value changed. That
//! keeps their arguments well typed, so that they test the algorithm and not its input validation.

use super::forgery::map_leaves;
use super::message_syntax;
use bivalent_python::{Effect, Message, Process, Stimulus, Storage, Value, operation_count};
use std::collections::{BTreeSet, VecDeque};

/// The limits of a sample run.
const MAX_STEPS: usize = 300;
const MAX_OPERATIONS: u64 = 2_000_000;

/// The maximum numbers of sampled messages, and of all messages, of one kind.
const MAX_SAMPLES: usize = 4;
const MAX_MESSAGES: usize = 16;

/// The maximum estimated size of a sampled message, in bytes.
const MAX_BYTES: u64 = 4096;

/// Returns the messages for the program and the settings of `process`, as text.
pub fn messages(process: &Process) -> Vec<String> {
    let program = process.program();
    let sent = [false, true].map(|timers_first| sample_run(process, timers_first)).concat();
    let sent_values = sent.iter().flat_map(|it| leaves(&it.fields));
    let mut strings = distinct(
        sent_values.filter(|it| matches!(it, Value::Text(_))).chain(program.compared_strings()),
        MAX_MESSAGES,
    );
    strings.push(Value::text("forged"));
    let mut all = Vec::new();
    for (kind, handler) in program.messages.iter().enumerate() {
        let count = handler.fields.len();
        let fitting = sent.iter().filter(|it| it.kind == handler.name && it.fields.len() == count);
        let mut samples = distinct(fitting.map(|it| (it.fields.to_vec(), it.call)), MAX_SAMPLES);
        if samples.is_empty() {
            samples.push((vec![Value::Int(0); count], None));
        }
        let changed = samples.iter().flat_map(|(fields, call)| {
            variants(fields, &strings).into_iter().map(|fields| (fields, *call))
        });
        let chosen = distinct(samples.iter().cloned().chain(changed), MAX_MESSAGES);
        for (fields, call) in chosen {
            all.push(message_syntax::format(program, kind, &fields, call));
        }
    }
    all
}

/// Returns the first `max` different items.
fn distinct<T: Clone + Ord>(items: impl Iterator<Item = T>, max: usize) -> Vec<T> {
    let mut seen = BTreeSet::new();
    items.filter(|item| seen.insert(item.clone())).take(max).collect()
}

fn leaves(fields: &[Value]) -> Vec<Value> {
    let mut all = Vec::new();
    for field in fields {
        map_leaves(field, &mut |leaf| {
            all.push(leaf.clone());
            Value::None
        });
    }
    all
}

/// Returns the arguments that differ from `fields` in one number, boolean, string or member of an enum.
fn variants(fields: &[Value], strings: &[Value]) -> Vec<Vec<Value>> {
    let mut all = Vec::new();
    for (position, leaf) in leaves(fields).into_iter().enumerate().take(MAX_MESSAGES) {
        let others = match leaf {
            Value::Int(number) => [0, 1, number.saturating_add(1)].map(Value::Int).into(),
            Value::Bool(is_true) => vec![Value::Bool(!is_true)],
            Value::Text(_) => strings.to_vec(),
            Value::Member(_, class) => class.members(),
            _ => Vec::new(),
        };
        for other in others {
            let mut positions = 0..;
            let mut change = |leaf: &Value| {
                if positions.next() == Some(position) { &other } else { leaf }.clone()
            };
            all.push(fields.iter().map(|field| map_leaves(field, &mut change)).collect());
        }
    }
    all
}

/// Runs the program from its start, with each button pressed once, and returns its messages. With
/// `timers_first`, timers do not wait for the messages that are sent after them.
fn sample_run(process: &Process, timers_first: bool) -> Vec<Message> {
    let (program, n) = (process.program(), process.process_count());
    let variables = program.variables.iter().zip(process.variables());
    let settings: Vec<_> = variables
        .filter(|(it, _)| it.storage == Storage::Setting)
        .map(|(_, value)| value.clone())
        .collect();
    let mut processes: Vec<_> = (0..n).map(|p| Process::new(program, p, n, &settings)).collect();
    let buttons = program.inputs.iter().map(|it| Stimulus::Input(it.name.clone(), Some(1 % n)));
    let first = [Stimulus::Start].into_iter().chain(buttons);
    let mut events: VecDeque<_> =
        first.flat_map(|it| (0..n).map(move |p| (p, it.clone()))).collect();
    let (mut timers, mut sent) = (VecDeque::new(), Vec::new());
    let limit = operation_count() + MAX_OPERATIONS;
    for _ in (0..MAX_STEPS).take_while(|_| operation_count() < limit) {
        let Some((p, stimulus)) = events.pop_front().or_else(|| timers.pop_front()) else { break };
        let Some(process) = processes.get_mut(p as usize) else { continue };
        for effect in process.react(stimulus).effects.into_iter().take(MAX_STEPS) {
            match effect {
                Effect::Send { to, message } => {
                    let bytes: u64 = message.fields.iter().map(Value::estimated_bytes).sum();
                    if bytes <= MAX_BYTES && sent.last() != Some(&message) {
                        sent.push(message.clone());
                    }
                    events.push_back((to, Stimulus::Receive(p, message)));
                }
                Effect::SetTimer { name, keys, .. } => {
                    let queue = if timers_first { &mut events } else { &mut timers };
                    queue.push_back((p, Stimulus::Timer(name, keys)));
                }
                Effect::Choose(options) => {
                    events.push_front((p, Stimulus::Chosen(p % options.max(1))))
                }
                _ => {}
            }
        }
    }
    sent
}
