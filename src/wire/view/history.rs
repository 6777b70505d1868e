//! Views for the history editor: clients' operations on shared objects, and the consistency
//! verdicts on them.

use crate::compact::CompactSort;
use crate::link::figure::Figure;
use crate::{ChallengeView, Ladder, VerdictStatus};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The maximum number of clients in the history editor.
pub const MAX_CLIENTS: u32 = 24;

/// The maximum number of objects in the history editor. They are named a, b, c and so on.
pub const MAX_OBJECTS: u32 = 26;

/// The open history of operations, with its verdicts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HistoryView {
    pub title: String,
    pub about: String,
    /// The name of the built-in history, until it is edited.
    pub scenario: Option<String>,
    /// The URL fragment, including `#`, that reopens exactly this history.
    pub link: String,
    pub object: ObjectType,
    /// The initial value of the first register, and of all others if `further_initial` is empty.
    pub initial: HistoryValue,
    /// The initial values of the next registers. The last one is for all that follow.
    #[serde(default)]
    pub further_initial: Vec<HistoryValue>,
    /// The initial values as the edit `initial` takes them. Empty if they cannot be set.
    #[serde(default)]
    pub initial_text: String,
    /// True if the verdict on an imported file depends on initial values that it does not state.
    #[serde(default)]
    pub asks_for_initial: bool,
    pub operations: Vec<OperationView>,
    /// The names of the clients, for those that are named.
    pub clients: Vec<String>,
    /// True if the history is drawn as a timeline. False for imported files that are too large or
    /// use other data types; only their verdicts are shown.
    pub is_drawn: bool,
    /// True if `operations` are only a part of an imported file. `about` then gives both counts.
    #[serde(default)]
    pub is_excerpt: bool,
    /// The number of operations in the whole history that did not fail. An excerpt has fewer.
    #[serde(default)]
    pub total: u32,
    /// The conflicting operations or a valid order, as text, if `is_drawn` is false.
    pub listed: Vec<String>,
    /// A prefix of the linearization that the user proposes, as indexes into `operations`.
    pub proposed: Vec<u32>,
    /// The consistency verdicts on the history. The last one judges the order that the user
    /// proposes.
    #[serde(rename = "lanes")]
    pub properties: Vec<ConsistencyVerdictView>,
    /// Verdicts on weaker consistency models, for registers.
    pub weaker: Vec<ConsistencyVerdictView>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// The what-ifs of the built-in history, unless it was changed.
    #[serde(default)]
    pub what_ifs: Vec<crate::link::what_if::WhatIf>,
    /// The names of the objects, for those that have another than their letter.
    #[serde(default)]
    pub objects: Vec<String>,
    /// True if times only order the operations of each client, so that linearizability is undefined.
    #[serde(default)]
    pub is_untimed: bool,
    /// The challenges about histories. Only the worker supplies them.
    #[serde(default)]
    pub ladder: Option<Ladder>,
    /// The open challenge, while the history is an attempt at it.
    #[serde(default)]
    pub challenge: Option<ChallengeView>,
}

impl HistoryView {
    /// Returns the initial value of a register.
    pub fn initial_of(&self, object: u32) -> &HistoryValue {
        self.further_initial.iter().take(object as usize).next_back().unwrap_or(&self.initial)
    }

    /// Returns the verdict for the consistency model with this identifier.
    pub fn verdict(&self, name: &str) -> Option<&ConsistencyVerdictView> {
        self.properties.iter().chain(&self.weaker).find(|verdict| verdict.name == name)
    }

    /// Returns the verdict that a figure explains: the first that is violated, or else the first.
    /// A cycle of program orders is preferred, because it refutes linearizability too.
    pub fn verdict_in(&self, figure: &Figure) -> Option<&ConsistencyVerdictView> {
        let shown =
            || self.properties.iter().chain(&self.weaker).filter(|it| figure.shows(&it.name));
        let with_arrows = shown().rfind(|it| !it.arrows.is_empty());
        let violated = shown().find(|it| it.status == VerdictStatus::Violated);
        with_arrows.or(violated).or(shown().next())
    }

    /// Returns the name of an object, or `None` if the history has only one, which has no name.
    pub fn object_title(&self, object: u32) -> Option<String> {
        let has_letter = self.operations.iter().any(|it| it.of > 0);
        let letter = has_letter.then(|| object_name(object).to_string());
        self.objects.get(object as usize).cloned().or(letter)
    }
}

/// The data type of the shared objects in a history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ObjectType {
    #[default]
    Register,
    Queue,
    Lock,
}

impl ObjectType {
    pub const ALL: [Self; 3] = [Self::Register, Self::Queue, Self::Lock];

    /// Returns the kinds of operation on this data type, starting with one that modifies the
    /// object.
    pub fn operation_kinds(self) -> &'static [OperationKind] {
        match self {
            Self::Register => {
                use OperationKind::{Add, Append, Miss, Read, Swap, Write};
                &[Write, Read, Add, Swap, Miss, Append]
            }
            Self::Queue => &[OperationKind::Enqueue, OperationKind::Dequeue],
            Self::Lock => &[OperationKind::Acquire, OperationKind::Release],
        }
    }
}

/// The kind of an operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum OperationKind {
    #[default]
    Read,
    Write,
    /// Appends to a text.
    Append,
    /// Adds to a number.
    Add,
    /// A compare-and-set that succeeded.
    Swap,
    /// A compare-and-set that failed.
    Miss,
    Enqueue,
    Dequeue,
    Acquire,
    Release,
}

impl OperationKind {
    const LETTERS: [(char, Self); 10] = [
        ('r', Self::Read),
        ('w', Self::Write),
        ('a', Self::Append),
        ('p', Self::Add),
        ('c', Self::Swap),
        ('x', Self::Miss),
        ('e', Self::Enqueue),
        ('d', Self::Dequeue),
        ('l', Self::Acquire),
        ('u', Self::Release),
    ];

    /// Returns the letter that encodes this kind of operation in URLs.
    pub fn letter(self) -> char {
        Self::LETTERS.iter().find(|(_, kind)| *kind == self).map_or('r', |(letter, _)| *letter)
    }

    pub fn of_letter(letter: char) -> Option<Self> {
        Self::LETTERS.iter().find(|(known, _)| *known == letter).map(|(_, kind)| *kind)
    }

    /// Returns the data type that this kind of operation applies to.
    pub fn object(self) -> ObjectType {
        let mut all = ObjectType::ALL.into_iter();
        all.find(|object| object.operation_kinds().contains(&self)).unwrap_or_default()
    }

    /// True if the operation has a value. Lock operations have none.
    pub fn has_value(self) -> bool {
        self.object() != ObjectType::Lock
    }

    /// True if the operation has an expected value (compare-and-set).
    pub fn has_expected(self) -> bool {
        matches!(self, Self::Swap | Self::Miss)
    }

    /// True if the operation's value is added to the object's state instead of replacing it.
    pub fn adds(self) -> bool {
        matches!(self, Self::Append | Self::Add)
    }

    /// True if the operation's value is a result and not an argument.
    pub fn asks(self) -> bool {
        matches!(self, Self::Read | Self::Dequeue)
    }
}

/// A value in a history.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum HistoryValue {
    /// An empty queue, or a register that was never written.
    #[default]
    Nothing,
    Number(u32),
    /// Lower-case letters.
    Text(String),
}

impl HistoryValue {
    const MAX_NUMBER: u32 = 999;
    const MAX_TEXT_LENGTH: usize = 24;

    /// Parses the output of [`fmt::Display`].
    pub fn read(text: &str) -> Option<Self> {
        if text.is_empty() {
            return Some(Self::Nothing);
        }
        if text.len() <= Self::MAX_TEXT_LENGTH && text.bytes().all(|byte| byte.is_ascii_lowercase())
        {
            return Some(Self::Text(text.to_owned()));
        }
        let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
        let number = text.parse().ok().filter(|number| is_number && *number <= Self::MAX_NUMBER);
        number.map(Self::Number)
    }

    /// Returns the value if it is a number.
    pub fn number(&self) -> Option<u32> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }
}

impl fmt::Display for HistoryValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => Ok(()),
            Self::Number(number) => write!(f, "{number}"),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// An operation of a client. In text form, `1.w5.10-25` means that client 1 wrote 5 between times
/// 10 and 25, and `1.fw5.10-25` that this write failed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OperationView {
    pub client: u32,
    pub start: u32,
    /// The time at which the operation returned; null if it is unknown whether it took effect.
    pub end: Option<u32>,
    /// The index of the object that the operation acts on.
    pub of: u32,
    #[serde(rename = "deed")]
    pub kind: OperationKind,
    /// The value that the operation wrote or returned.
    pub value: HistoryValue,
    /// The expected value of a compare-and-set.
    pub expected: HistoryValue,
    /// True for a write or an append that failed, without any effect. It is drawn, but not checked.
    #[serde(default)]
    pub has_failed: bool,
    /// A description of the operation.
    #[serde(rename = "told")]
    pub description: String,
    /// The values that the operation could return with the history staying linearizable, in
    /// increasing order.
    pub may_return: Vec<HistoryValue>,
}

impl OperationView {
    /// Returns the text form, which [`Command::Act`](crate::Command::Act) accepts.
    pub fn text(&self) -> String {
        let Self { client, start, end, of, kind, value, expected, .. } = self;
        let expected = if kind.has_expected() { format!("{expected}-") } else { String::new() };
        let value = if kind.has_value() { value.to_string() } else { String::new() };
        let of = if *of > 0 { format!("_{}", object_name(*of)) } else { String::new() };
        let end = end.map_or_default(|end| end.to_string());
        let failed = if self.has_failed { "f" } else { "" };
        format!("{client}.{failed}{}{expected}{value}{of}.{start}-{end}", kind.letter())
    }

    /// Returns the edit that puts this operation in the place of the one at `index`.
    pub fn edit_at(&self, index: usize) -> String {
        format!("set.{index}.{}", self.text())
    }

    /// Returns the operation with another start and the same duration.
    #[must_use]
    pub fn starting_at(&self, start: u32) -> Self {
        Self { start, end: self.end.map(|end| end - self.start + start), ..self.clone() }
    }

    /// Returns a read of 0 as one of 1, and the reverse. Other operations cannot be flipped.
    pub fn flipped(&self) -> Option<Self> {
        let HistoryValue::Number(bit @ (0 | 1)) = self.value else { return None };
        let value = HistoryValue::Number(1 - bit);
        (self.kind == OperationKind::Read).then(|| Self { value, ..self.clone() })
    }

    /// Parses the text form. Returns `None` if it is malformed or a number is out of range.
    pub fn read(text: &str) -> Option<Self> {
        const MAX_TIME: u32 = 9999;
        let mut parts = text.split('.');
        let client = parts.next()?;
        let call = parts.next()?;
        let does = call.trim_prefix('f');
        let times = parts.next()?;
        let number = |text: &str, most: u32| text.parse().ok().filter(|number| *number <= most);
        let kind = OperationKind::of_letter(does.chars().next()?)?;
        let (values, of) = does[1..].split_once('_').unwrap_or((&does[1..], "a"));
        let (expected, value) = match kind.has_expected() {
            true => values.split_once('-')?,
            false => ("", values),
        };
        let (start, end) = times.split_once('-')?;
        let operation = Self {
            client: number(client, MAX_CLIENTS - 1)?,
            start: number(start, MAX_TIME)?,
            end: if end.is_empty() { None } else { Some(number(end, MAX_TIME)?) },
            of: (0..MAX_OBJECTS).find(|it| of == object_name(*it).to_string())?,
            kind,
            value: HistoryValue::read(value)
                .filter(|value| kind.has_value() || *value == HistoryValue::Nothing)?,
            expected: HistoryValue::read(expected)?,
            // The mark is dropped if an edit turns a failed write into another operation.
            has_failed: call.starts_with("fw") || call.starts_with("fa"),
            ..Self::default()
        };
        // Only a read or dequeue can have the empty value.
        let has_value =
            operation.value != HistoryValue::Nothing || kind.asks() || !kind.has_value();
        let is_forward = operation.end.is_none_or(|end| end >= operation.start);
        (parts.next().is_none() && has_value && is_forward).then_some(operation)
    }
}

/// Returns the letter that names an object in a history with several objects.
pub fn object_name(object: u32) -> char {
    char::from(b'a' + (object % MAX_OBJECTS) as u8)
}

/// A verdict on a history under one consistency model.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConsistencyVerdictView {
    /// The identifier of the consistency model, as used in task conditions.
    pub name: String,
    pub title: String,
    pub status: VerdictStatus,
    pub why: String,
    /// A legal order of the operations, as indexes of the history; empty if there is none.
    pub order: Vec<u32>,
    /// Operations that no legal order explains.
    pub conflict: Vec<u32>,
    /// A cycle that proves the violation, in which each arrow begins where the previous one ends.
    /// Empty if there is no simple one.
    #[serde(default)]
    pub arrows: Vec<OrderArrow>,
}

impl ConsistencyVerdictView {
    /// Returns the operations that the reason for a violation uses, in increasing order.
    pub fn cited(&self) -> Vec<u32> {
        let mut cited = if self.arrows.is_empty() { self.conflict.clone() } else { Vec::new() };
        for arrow in &self.arrows {
            cited.push(arrow.from);
            cited.extend(&arrow.support);
        }
        cited.compact_sort();
        cited.dedup();
        cited
    }

    /// Returns the verdict with indexes into `kept`, a part of its history. It loses its arrows
    /// unless that part has all their operations.
    #[must_use]
    pub fn within(&self, kept: &[u32]) -> Self {
        let place = |index: &u32| kept.iter().position(|it| it == index).map(|it| it as u32);
        let places = |all: &[u32]| all.iter().filter_map(place).collect::<Vec<u32>>();
        let arrow = |arrow: &OrderArrow| {
            let support = places(&arrow.support);
            let (from, to) = (place(&arrow.from)?, place(&arrow.to)?);
            let is_whole = support.len() == arrow.support.len();
            is_whole.then_some(OrderArrow { from, to, cause: arrow.cause, support })
        };
        Self {
            order: places(&self.order),
            conflict: places(&self.conflict),
            arrows: self.arrows.iter().map(arrow).collect::<Option<_>>().unwrap_or_default(),
            ..self.clone()
        }
    }
}

/// The claim that one operation must come before another. Operations are indexes of the history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OrderArrow {
    pub from: u32,
    pub to: u32,
    pub cause: ArrowCause,
    /// The other operations that the cause relies on. A read that it names is the first.
    pub support: Vec<u32>,
}

/// The reason why one operation must come before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ArrowCause {
    /// The first ended before the second began.
    RealTime,
    /// One client invoked them in this order.
    ProgramOrder,
    /// The second returned a value that only the first can have supplied.
    Source,
    /// The result of the first is impossible after the second.
    Result,
    /// The same for a result that is the initial value.
    InitialValue,
    /// One client read the value of the first, and then that of the second.
    SeenInTurn,
    /// A read that follows both returned the value of the second.
    SeenLast,
    /// Both are enqueues, and the value of the first left the queue first.
    DequeuedFirst,
}

impl ArrowCause {
    /// True if the order is inferred from a result, and not evident from the history.
    pub fn is_inferred(self) -> bool {
        !matches!(self, Self::RealTime | Self::ProgramOrder | Self::Source)
    }
}
