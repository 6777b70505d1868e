//! The messages that a search lets a Byzantine process make up.
//!
//! They are those that the program sends in two short runs, each also with one or two values
//! changed. That keeps their arguments well typed, so that they test the algorithm and not its input
//! validation. They are only a sample of what a Byzantine process could send, and a tick says so.

use super::forgery::map_leaves;
use super::message_syntax;
use bivalent_engine::sim::Action;
use bivalent_python::{Effect, Message, Process, Stimulus, Storage, Value, operation_count};
use bivalent_wire::compact::CompactSort;
use std::collections::{BTreeSet, VecDeque};

/// The limits of a sample run.
const MAX_STEPS: usize = 300;
const MAX_OPERATIONS: u64 = 2_000_000;

/// The maximum number of messages of one kind that are taken from the sample runs.
const MAX_SAMPLES: usize = 4;

/// The maximum number of those and their plain variants, which have one value changed.
const MAX_PLAIN_MESSAGES: usize = 16;

/// The maximum number of bolder variants of one kind, which have a −1 or two values changed. They
/// have limits of their own, so that they displace no plain ones.
const MAX_BOLD_MESSAGES: usize = 32;

/// The approximate maximum number of plain messages, and of bold ones, over all links.
const MAX_OVER_ALL_LINKS: usize = 10_000;

/// The maximum number of strings that are tried, and of values that are changed in a message.
const MAX_VALUES: usize = 16;

/// The maximum estimated size of a sampled message, in bytes.
const MAX_BYTES: u64 = 4096;

/// Returns the messages for the program and the settings of `process`, as text.
pub fn messages(process: &Process) -> Vec<String> {
    let program = process.program();
    let sent = [false, true].map(|timers_first| sample_run(process, timers_first)).concat();
    let sent_values = sent.iter().flat_map(|it| leaves(&it.fields));
    let mut strings = distinct(
        sent_values.filter(|it| matches!(it, Value::Text(_))).chain(program.compared_strings()),
        MAX_VALUES,
    );
    strings.push(Value::text("forged"));

    let (mut all_plain, mut all_bold) = (Vec::new(), Vec::new());
    for (kind, handler) in program.messages.iter().enumerate() {
        let count = handler.fields.len();
        let fitting = sent.iter().filter(|it| it.kind == handler.name && it.fields.len() == count);
        let mut samples = distinct(fitting.map(|it| (it.fields.to_vec(), it.call)), MAX_SAMPLES);
        if samples.is_empty() {
            samples.push((vec![Value::Int(0); count], None));
        }

        let (mut plain, mut bold) = (samples.clone(), Vec::new());
        for (fields, call) in &samples {
            let changes = plain_changes(fields, &strings);
            plain.extend(changes.iter().map(|change| (changed(fields, &[change]), *call)));
            bold.extend(bold_variants(fields, &changes).into_iter().map(|it| (it, *call)));
        }

        // The best variants of every sample come before the others of the first.
        bold.compact_sort_by_key(|((rank, _), _)| *rank);
        let plain = distinct(plain.into_iter(), MAX_PLAIN_MESSAGES);
        let bold = bold.into_iter().map(|((_, fields), call)| (fields, call));
        let bold = distinct(bold.filter(|it| !plain.contains(it)), MAX_BOLD_MESSAGES);

        let format =
            |(fields, call): &(Vec<Value>, _)| message_syntax::format(program, kind, fields, *call);
        all_plain.extend(plain.iter().map(format));
        all_bold.extend(bold.iter().map(format));
    }

    let links = (process.process_count() as usize).pow(2);
    let fits_in_link = |text: &String| format!("send.0-0.{text}").parse::<Action>().is_ok();
    let thin_out = |texts: Vec<String>| {
        let stride = 1 + texts.len() * links / MAX_OVER_ALL_LINKS;
        texts.into_iter().filter(fits_in_link).step_by(stride)
    };
    thin_out(all_plain).chain(thin_out(all_bold)).collect()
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

/// A new value for the number, boolean, string or member of an enum at one position of a message.
struct Change {
    position: usize,
    value: Value,
    /// Lower for a value that a handler is likelier to act on, such as the next number.
    rank: usize,
}

fn plain_changes(fields: &[Value], strings: &[Value]) -> Vec<Change> {
    let mut all = Vec::new();
    for (position, leaf) in leaves(fields).into_iter().enumerate().take(MAX_VALUES) {
        let mut values = match &leaf {
            Value::Int(number) => [0, 1, number.saturating_add(1)].map(Value::Int).into(),
            Value::Bool(is_true) => vec![Value::Bool(!is_true)],
            Value::Text(_) => strings.to_vec(),
            Value::Member(_, class) => class.members(),
            _ => Vec::new(),
        };
        values.retain(|value| *value != leaf);
        let ranks = (0..values.len()).rev();
        all.extend(values.into_iter().zip(ranks).map(|(value, rank)| Change {
            position,
            value,
            rank,
        }));
    }
    all
}

/// Returns the arguments with −1 for a number, and those with two of the `plain` changes. Each has a
/// rank, which is 0 for the former.
fn bold_variants(fields: &[Value], plain: &[Change]) -> Vec<(usize, Vec<Value>)> {
    let mut all = Vec::new();
    for (position, leaf) in leaves(fields).into_iter().enumerate().take(MAX_VALUES) {
        if let Value::Int(_) = leaf {
            all.push((0, changed(fields, &[&Change { position, value: Value::Int(-1), rank: 0 }])));
        }
    }

    let mut pairs = Vec::new();
    for first in plain {
        let later = plain.iter().filter(|second| second.position > first.position);
        pairs.extend(later.map(|second| (1 + first.rank + second.rank, [first, second])));
    }
    pairs.compact_sort_by_key(|(rank, _)| *rank);
    pairs.truncate(MAX_BOLD_MESSAGES);
    all.extend(pairs.iter().map(|(rank, pair)| (*rank, changed(fields, pair))));
    all
}

fn changed(fields: &[Value], changes: &[&Change]) -> Vec<Value> {
    let mut positions = 0..;
    let mut change = |leaf: &Value| {
        let position = positions.next();
        let change = changes.iter().find(|change| Some(change.position) == position);
        change.map_or(leaf, |change| &change.value).clone()
    };
    fields.iter().map(|field| map_leaves(field, &mut change)).collect()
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
