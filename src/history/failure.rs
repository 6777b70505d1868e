//! Failed operations. They are not checked for consistency, but they rule out initial values and
//! help to explain a verdict.

use super::action::{RawAction, parse_value};
use super::edn::EdnForm;
use super::evidence::ValueAccess;
use super::{DataModelKind, RecordedHistory, TypedHistory};
use bivalent_consistency::{InitialValueExclusions, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A failed operation that carries information about its object.
#[derive(Clone, Debug)]
pub struct FailedOperation {
    pub line: usize,
    pub index: u64,
    pub client: u32,
    pub object: u32,
    pub start: u64,
    pub kind: FailureKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// A write, addition, enqueue or compare-and-set of this value did not take effect.
    Write(Value),
    Append(Arc<str>),
    /// The error says that the key does not exist.
    Absent,
}

impl FailureKind {
    /// Returns the facts that follow from an operation's failure or error.
    pub fn from_operation(
        model: DataModelKind,
        raw: &RawAction,
        has_failed: bool,
    ) -> impl Iterator<Item = Self> {
        let is_refused = has_failed || raw.was_set == Some(false);
        let argument = raw.argument.as_ref().filter(|_| is_refused);
        let write =
            argument.and_then(|argument| match (&*raw.name, parse_value(model, argument)) {
                ("cas", _) => Some(Self::Write(parse_value(model, argument.as_list()?.last()?))),
                ("append", Value::Text(part)) => Some(Self::Append(part)),
                ("write" | "put" | "add" | "enqueue", value) => Some(Self::Write(value)),
                _ => None,
            });
        let is_absent = raw.error.as_deref().is_some_and(reports_absent_key);
        write.into_iter().chain(is_absent.then_some(Self::Absent))
    }

    /// Returns whether the failed operation would have produced `value`, or a part of it.
    pub fn would_write(&self, value: &Value) -> bool {
        match (self, value) {
            (Self::Write(raw), _) => raw == value,
            (Self::Append(part), Value::Text(text)) => !part.is_empty() && text.contains(&**part),
            _ => false,
        }
    }
}

/// Collects the initial values that must not be assumed: assuming one would hide an aborted read or contradict the file.
pub fn excluded_initial_values(record: &RecordedHistory) -> InitialValueExclusions {
    let first_reads = FirstReads::of(record);
    let relevant = record.failures.iter().filter(|failure| !first_reads.precede(failure));

    let mut exclusions = InitialValueExclusions::default();
    for FailedOperation { object, kind, .. } in relevant {
        match kind {
            FailureKind::Write(value) => exclusions.exclude_value(*object, value.clone()),
            FailureKind::Append(part) => exclusions.exclude_containing(*object, part.clone()),
            FailureKind::Absent => exclusions.exclude_all(*object),
        }
    }
    exclusions
}

/// The earliest responses that show what a register contained.
#[derive(Default)]
struct FirstReads {
    /// The time at which a register first returned a value of which a write has failed.
    of_value: BTreeMap<(u32, Value), u64>,
    /// The time and value of each register's first response.
    of_register: BTreeMap<u32, (u64, Value)>,
}

impl FirstReads {
    fn of(record: &RecordedHistory) -> Self {
        let mut reads = Self::default();
        let TypedHistory::Register(history) = &record.operations else { return reads };
        // Without real time, no read is known to precede another client's write.
        if record.is_untimed || record.failures.is_empty() {
            return reads;
        }

        for failure in &record.failures {
            if let FailureKind::Write(value) = &failure.kind {
                reads.of_value.insert((failure.object, value.clone()), u64::MAX);
            }
        }

        for operation in &history.operations {
            let Some((end, value)) = operation.end.zip(operation.action.observed()) else {
                continue;
            };
            if let Some(first) = reads.of_value.get_mut(&(operation.object, value.clone())) {
                *first = end.min(*first);
            }
            if reads.of_register.get(&operation.object).is_none_or(|(first, _)| end < *first) {
                reads.of_register.insert(operation.object, (end, value));
            }
        }
        reads
    }

    /// Returns whether the value of a failed write was read before that write began, and so cannot
    /// have come from it.
    fn precede(&self, FailedOperation { object, start, kind, .. }: &FailedOperation) -> bool {
        match kind {
            FailureKind::Write(value) => {
                self.of_value.get(&(*object, value.clone())).is_some_and(|end| end < start)
            }
            // Appends keep the initial value as a prefix, so the first response shows it.
            FailureKind::Append(_) => {
                let first = self.of_register.get(object);
                first.is_some_and(|(end, value)| end < start && kind.would_write(value))
            }
            FailureKind::Absent => false,
        }
    }
}

/// Returns whether an error means that the key does not exist. Errors such as `:node-not-found` do not.
fn reports_absent_key(error: &EdnForm) -> bool {
    const NAMES: [&str; 6] = ["notfound", "doesnotexist", "nonode", "nokey", "errnokey", "absent"];
    const PHRASES: [&str; 6] = [
        "keydoesnotexist",
        "keydoesntexist",
        "keynotexist",
        "keynotfound",
        "nosuchkey",
        "missingkey",
    ];
    let letters = |form: &EdnForm| {
        let mut text = form.to_text("nil").to_ascii_lowercase();
        text.retain(|c| c.is_ascii_lowercase());
        text
    };
    let name = match error {
        EdnForm::List(items) => items.first(),
        EdnForm::Map(map) => map.get("type").or_else(|| map.get("name")),
        _ => None,
    };
    let whole = letters(error);
    NAMES.contains(&&*whole)
        || name.is_some_and(|name| NAMES.contains(&&*letters(name)))
        || PHRASES.iter().any(|phrase| whole.contains(phrase))
}
