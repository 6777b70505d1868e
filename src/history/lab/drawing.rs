//! Converts some operations of a file to those of the editor, whose values and times are small.

use super::{DrawnHistory, MAX_OPERATIONS};
use crate::failure::{FailedOperation, FailureKind};
use crate::value_text::{format_value, visible, without_middle};
use crate::{Action, RecordedHistory, TypedHistory};
use bivalent_consistency::{LockAction, Operation, QueueAction, RegisterAction, Value};
use bivalent_wire::link::figure::{Figure, MAX_ENTRIES, MAX_NAME_CHARS};
use bivalent_wire::{HistoryValue, MAX_CLIENTS, MAX_OBJECTS, OperationKind, OperationView};
use std::collections::{BTreeMap, BTreeSet};

/// An operation of the file, before its values and times are renamed for drawing.
pub struct ImportedOperation {
    client: u32,
    object: u32,
    start: u64,
    end: Option<u64>,
    kind: OperationKind,
    value: Value,
    expected: Value,
    has_failed: bool,
}

impl ImportedOperation {
    fn of(operation: &Operation<Action>) -> Option<Self> {
        let Operation { client, object, start, end, action } = *operation;
        let mut expected = Value::default();
        let (kind, value) = match action {
            Action::Register(action) => match action.clone() {
                RegisterAction::Read(value) => (OperationKind::Read, value.unwrap_or_default()),
                RegisterAction::Write(value) => (OperationKind::Write, value),
                RegisterAction::Append { end, .. } => (OperationKind::Append, Value::Text(end)),
                RegisterAction::Add(more) => (OperationKind::Add, more.into()),
                RegisterAction::CompareAndSet { expected: old, new, was_set } => {
                    expected = old;
                    let has_missed = was_set == Some(false);
                    (if has_missed { OperationKind::Miss } else { OperationKind::Swap }, new)
                }
            },
            Action::Queue(QueueAction::Enqueue(value)) => (OperationKind::Enqueue, value.clone()),
            Action::Queue(QueueAction::Dequeue(value)) => {
                (OperationKind::Dequeue, value.clone().flatten().unwrap_or_default())
            }
            Action::Lock(LockAction::Acquire) => (OperationKind::Acquire, Value::default()),
            Action::Lock(LockAction::Release) => (OperationKind::Release, Value::default()),
            Action::Set(_) | Action::Versioned(_) => return None,
        };
        Some(Self { client, object, start, end, kind, value, expected, has_failed: false })
    }

    fn of_failure(failure: &FailedOperation) -> Self {
        let FailedOperation { client, object, start, end, .. } = *failure;
        let (kind, value) = match &failure.kind {
            FailureKind::Write(value) => (OperationKind::Write, value.clone()),
            FailureKind::Append(part) => (OperationKind::Append, Value::Text(part.clone())),
            FailureKind::Absent => (OperationKind::Read, Value::default()),
        };
        let expected = Value::default();
        Self { client, object, start, end, kind, value, expected, has_failed: true }
    }

    /// Returns the operation's text as sentences quote it and as `drawn` abbreviates it, if those differ.
    pub fn abbreviation(&self, drawn: &OperationView) -> Option<(String, String)> {
        let HistoryValue::Text(letters) = &drawn.value else { return None };
        (*letters != text(&self.value)).then(|| (format_value(&self.value), letters.clone()))
    }

    /// True if this operation may have written all or part of the value that `other` observed.
    pub fn may_have_written(&self, other: &Self) -> bool {
        let observed = if other.kind.has_expected() { &other.expected } else { &other.value };
        let observes = other.kind.asks() || other.kind.has_expected();
        let writes = !self.kind.asks()
            && !matches!(self.kind, OperationKind::Miss | OperationKind::Add)
            && self.kind.has_value();
        let is_part = match (observed, &self.value) {
            (Value::Text(observed), Value::Text(part)) if self.kind == OperationKind::Append => {
                observed.contains(&**part)
            }
            (observed, value) => observed == value,
        };
        observes && writes && self.object == other.object && is_part
    }
}

/// Converts the operations to the editor's kinds, followed by the failed ones. Empty if the editor
/// does not support the data model.
pub fn imported_operations(record: &RecordedHistory) -> Vec<ImportedOperation> {
    use TypedHistory::{Lock, Queue, Register};
    if !matches!(record.operations, Register(_) | Queue(_) | Lock(_)) {
        return Vec::new();
    }
    let checked = (0..record.len()).filter_map(|it| ImportedOperation::of(&record.operation(it)));
    checked.chain(record.failures.iter().map(ImportedOperation::of_failure)).collect()
}

/// Operations of a file as the editor draws them.
#[derive(Default)]
pub struct Drawing {
    pub history: DrawnHistory,
    /// The names of the values that are drawn as their rank.
    pub figure: Figure,
}

impl Drawing {
    /// Draws the selected operations, with clients, objects, times and values renamed to small
    /// equivalents. Returns `None` if there are too many of any.
    pub fn of(
        record: &RecordedHistory,
        all: &[ImportedOperation],
        indices: &BTreeSet<usize>,
    ) -> Option<Self> {
        if indices.is_empty() || indices.len() > MAX_OPERATIONS {
            return None;
        }
        let some: Vec<&ImportedOperation> = indices.iter().map(|index| &all[*index]).collect();
        let clients = ranks(some.iter().map(|one| one.client));
        let objects = ranks(some.iter().map(|one| one.object));
        if clients.len() > MAX_CLIENTS as usize || objects.len() > MAX_OBJECTS as usize {
            return None;
        }

        let times = ranks(some.iter().flat_map(|one| [Some(one.start), one.end]).flatten());
        let initial = Vec::from_iter(objects.keys().map(|object| initial_value(record, *object)));
        let mapping = ValueMapping::of(&some, &initial)?;
        let view = |one: &&ImportedOperation| {
            let view = OperationView {
                client: clients[&one.client],
                start: times[&one.start] * 4,
                end: one.end.map(|end| times[&end] * 4),
                of: objects[&one.object],
                kind: one.kind,
                value: mapping.item(&one.value)?,
                expected: mapping.item(&one.expected)?,
                has_failed: one.has_failed,
                ..OperationView::default()
            };
            OperationView::read(&view.text())
        };
        let operations: Option<Vec<_>> = some.iter().map(view).collect();
        let initial: Option<Vec<_>> = initial.iter().map(|value| mapping.item(value)).collect();
        let mut history = DrawnHistory::of(operations?).starting_with(initial?);

        let keys = Vec::from_iter(objects.keys().map(|it| record.keys[*it as usize].clone()));
        if keys.iter().all(|key| !key.is_empty()) {
            history.objects = short_names(keys);
        }
        let mut figure = Figure::default();
        if let ValueMapping::Ranks(values) = &mapping {
            let name = |value: &Value| match value {
                Value::Text(_) if has_twin(value, values) => format_value(value),
                _ => text(value),
            };
            figure.values = (1..).zip(short_names(values.iter().map(name).collect())).collect();
        }
        Some(Self { history, figure })
    }
}

/// Returns the value with which a drawn register starts.
fn initial_value(record: &RecordedHistory, object: u32) -> Value {
    let TypedHistory::Register(history) = &record.operations else { return Value::default() };

    // The editor has no counters, but it can add to an empty register.
    let reads_nil = |one: &Operation<_>| one.action == RegisterAction::Read(Some(Value::default()));
    if history.object.starts_absent(object) && history.operations.iter().any(reads_nil) {
        return Value::default();
    }
    history.object.initial_value(object).clone()
}

/// Shortens distinct names to what a link can hold, and keeps them distinct.
pub fn short_names(names: Vec<String>) -> Vec<String> {
    let mut short: Vec<String> = Vec::new();
    for (number, name) in (1_u32..).zip(names) {
        let mut name = visible(&name);
        if name.chars().count() > MAX_NAME_CHARS {
            name = without_middle(&name, (MAX_NAME_CHARS - 1) / 2);
        }
        if short.contains(&name) {
            let suffix = format!("…#{number}");
            let kept = name.chars().take(MAX_NAME_CHARS - suffix.chars().count());
            name = kept.chain(suffix.chars()).collect();
        }
        short.push(name);
    }
    short
}

/// Maps each distinct item to its rank in increasing order.
fn ranks<T: Ord>(all: impl Iterator<Item = T>) -> BTreeMap<T, u32> {
    let all: BTreeSet<T> = all.collect();
    all.into_iter().zip(0..).collect()
}

/// The mapping from a file's values to drawn values.
enum ValueMapping {
    /// Small numbers and short words are drawn unchanged.
    Unchanged,
    /// Other values are drawn as their rank.
    Ranks(Vec<Value>),
    /// Strings built by appends are drawn with one letter per written or appended part.
    Parts(Vec<Value>),
}

impl ValueMapping {
    fn of(operations: &[&ImportedOperation], initial: &[Value]) -> Option<Self> {
        let has = |kind| operations.iter().any(|one| one.kind == kind);
        let has_appends = has(OperationKind::Append);
        let values = operations.iter().flat_map(|one| [&one.value, &one.expected]).chain(initial);
        let values: BTreeSet<&Value> = values.filter(|it| **it != Value::default()).collect();

        // The editor appends only to letters.
        let fits = |value: &&Value| {
            unchanged(value).is_some_and(|it| !has_appends || it.number().is_none())
                && !has_twin(value, values.iter().copied())
        };
        if values.iter().all(fits) {
            return Some(Self::Unchanged);
        }
        // Additions are correct only if numbers keep their values.
        if has(OperationKind::Add) {
            return None;
        }
        if !has_appends {
            return (values.len() <= MAX_ENTRIES)
                .then(|| Self::Ranks(values.into_iter().cloned().collect()));
        }

        let updates = operations.iter().filter(|one| !one.kind.asks());
        let parts = updates.map(|one| &one.value).filter(|it| **it != Value::default());
        let parts: BTreeSet<&Value> = parts.collect();
        (parts.len() <= 26).then(|| Self::Parts(parts.into_iter().cloned().collect()))
    }

    fn item(&self, value: &Value) -> Option<HistoryValue> {
        if *value == Value::default() {
            return Some(HistoryValue::Nothing);
        }
        match self {
            Self::Unchanged => unchanged(value),
            Self::Ranks(all) => {
                all.iter().position(|it| it == value).map(|at| HistoryValue::Number(at as u32 + 1))
            }
            Self::Parts(parts) => {
                let Value::Text(text) = value else { return None };
                let mut rest = &**text;
                let mut letters = String::new();
                while !rest.is_empty() {
                    let starts = |part: &Value| matches!(part, Value::Text(part) if rest.starts_with(&**part));
                    // The parts are sorted, so the last match is the longest.
                    let at = parts.iter().rposition(starts)?;
                    let Value::Text(part) = &parts[at] else { return None };
                    letters.push(char::from(b'a' + at as u8));
                    rest = &rest[part.len()..];
                }
                Some(HistoryValue::Text(letters))
            }
        }
    }
}

/// True if another value differs from this one only by its quotation marks.
fn has_twin<'a>(value: &Value, all: impl IntoIterator<Item = &'a Value>) -> bool {
    all.into_iter().any(|other| other != value && text(other) == text(value))
}

/// Converts a value for the editor if it can be drawn unchanged.
pub fn unchanged(value: &Value) -> Option<HistoryValue> {
    let text = text(value);
    HistoryValue::read(&text).filter(|it| it.to_string() == text)
}

fn text(value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::EmptyString => "\"\"".to_owned(),
        Value::Text(text) | Value::Literal(text) => text.to_string(),
    }
}
