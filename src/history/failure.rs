//! Failed operations. They are not checked for consistency, but they bear on the initial value and
//! help to explain a verdict.

use super::DataModelKind;
use super::action::{RawAction, parse_value};
use super::edn::EdnForm;
use bivalent_consistency::Value;
use std::sync::Arc;

/// A failed operation that carries information about its object.
#[derive(Clone, Debug)]
pub struct FailedOperation {
    pub line: usize,
    pub index: u64,
    pub client: u32,
    pub object: u32,
    pub start: u64,
    pub end: Option<u64>,
    pub kind: FailureKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// A write, addition or enqueue of this value did not take effect. A compare-and-set is not
    /// among them: it also fails in a correct store, whenever it finds another value.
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
        let argument = raw.argument.as_ref().filter(|_| has_failed);
        let write =
            argument.and_then(|argument| match (&*raw.name, parse_value(model, argument)) {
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
