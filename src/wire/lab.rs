//! A history of operations on objects that clients share: who did what, when, and whether one order explains it.

use super::Status;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The most clients that a history has here.
pub const MOST_CLIENTS: u32 = 24;

/// The most objects, which are called a, b, c and so on.
pub const MOST_OBJECTS: u32 = 10;

/// The history of operations that is open, with its verdicts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LabView {
    pub title: String,
    pub about: String,
    /// The name of the built-in history, as long as nothing was changed.
    pub scenario: Option<String>,
    /// The link of exactly this: the fragment, `#` included.
    pub link: String,
    pub object: Object,
    /// The initial value of each register.
    pub initial: Item,
    pub operations: Vec<OperationView>,
    /// Names of the clients that have one.
    pub clients: Vec<String>,
    /// False for files that are too large to draw, or about other objects. They have verdicts only.
    pub is_drawn: bool,
    /// The operations that contradict each other, where `is_drawn` is false.
    pub listed: Vec<String>,
    /// When each value had to be current, if there is one register and all values differ.
    pub zones: Vec<ZoneView>,
    /// The beginning of the order that the reader proposes, as indexes of `operations`.
    pub proposed: Vec<u32>,
    /// The verdicts; that on the proposed order comes last.
    pub lanes: Vec<OrderView>,
    /// Verdicts on weaker consistency models, for registers.
    pub weaker: Vec<OrderView>,
    pub can_undo: bool,
    pub can_redo: bool,
}

/// An interval during which a value had to be current.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ZoneView {
    pub value: Item,
    pub from: u32,
    pub to: u32,
    /// The same in words.
    pub told: String,
}

/// The type of the objects that clients share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "HistoryObject"))]
#[serde(rename_all = "snake_case")]
pub enum Object {
    #[default]
    Register,
    Queue,
    Lock,
}

impl Object {
    pub const ALL: [Self; 3] = [Self::Register, Self::Queue, Self::Lock];

    /// What can be done with it, what changes it first.
    pub fn deeds(self) -> &'static [Deed] {
        match self {
            Self::Register => {
                use Deed::{Add, Append, Miss, Read, Swap, Write};
                &[Write, Read, Add, Swap, Miss, Append]
            }
            Self::Queue => &[Deed::Enqueue, Deed::Dequeue],
            Self::Lock => &[Deed::Acquire, Deed::Release],
        }
    }
}

/// The kind of an operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Deed {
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

impl Deed {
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

    /// The letter that it has in links.
    pub fn letter(self) -> char {
        Self::LETTERS.iter().find(|(_, deed)| *deed == self).map_or('r', |(letter, _)| *letter)
    }

    pub fn of_letter(letter: char) -> Option<Self> {
        Self::LETTERS.iter().find(|(known, _)| *known == letter).map(|(_, deed)| *deed)
    }

    /// What it is done to.
    pub fn object(self) -> Object {
        let mut all = Object::ALL.into_iter();
        all.find(|object| object.deeds().contains(&self)).unwrap_or_default()
    }

    /// Whether it names a value: locks have none.
    pub fn has_value(self) -> bool {
        self.object() != Object::Lock
    }

    /// Whether it names the value that it expects.
    pub fn has_expected(self) -> bool {
        matches!(self, Self::Swap | Self::Miss)
    }

    /// Whether its value is not what the object holds then, but what comes to it.
    pub fn adds(self) -> bool {
        matches!(self, Self::Append | Self::Add)
    }

    /// Whether its value is an answer.
    pub fn asks(self) -> bool {
        matches!(self, Self::Read | Self::Dequeue)
    }
}

/// A value in a history.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Item {
    /// An empty queue, or a register that was never written.
    #[default]
    Nothing,
    Number(u32),
    /// Lower-case letters.
    Text(String),
}

impl Item {
    const GREATEST: u32 = 999;
    const LONGEST: usize = 24;

    /// Reads what [`fmt::Display`] writes.
    pub fn read(text: &str) -> Option<Self> {
        if text.is_empty() {
            return Some(Self::Nothing);
        }
        if text.len() <= Self::LONGEST && text.bytes().all(|byte| byte.is_ascii_lowercase()) {
            return Some(Self::Text(text.to_owned()));
        }
        let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
        let number = text.parse().ok().filter(|number| is_number && *number <= Self::GREATEST);
        number.map(Self::Number)
    }

    /// The number, where it is one.
    pub fn number(&self) -> Option<u32> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => Ok(()),
            Self::Number(number) => write!(f, "{number}"),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// An operation of a client. As text it is `1.w5.10-25`: client 1 wrote 5 from 10 to 25.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OperationView {
    pub client: u32,
    pub start: u32,
    /// When it returned; null if its outcome is unknown.
    pub end: Option<u32>,
    /// The index of its object.
    pub of: u32,
    pub deed: Deed,
    /// The value that it wrote or returned.
    pub value: Item,
    /// The expected value of a compare-and-set.
    pub expected: Item,
    /// The same in words.
    pub told: String,
    /// The results with which the history stays linearizable, in increasing order.
    pub may_return: Vec<Item>,
}

impl OperationView {
    /// The operation as [`Command::Act`](super::Command::Act) takes it.
    pub fn text(&self) -> String {
        let Self { client, start, end, of, deed, value, expected, .. } = self;
        let expected = if deed.has_expected() { format!("{expected}-") } else { String::new() };
        let value = if deed.has_value() { value.to_string() } else { String::new() };
        let of = if *of > 0 { format!("_{}", object_name(*of)) } else { String::new() };
        let end = end.map_or_else(String::new, |end| end.to_string());
        format!("{client}.{}{expected}{value}{of}.{start}-{end}", deed.letter())
    }

    /// Reads such a text; nothing if it is none, or if something in it is too large.
    pub fn read(text: &str) -> Option<Self> {
        const LATEST: u32 = 9999;
        let mut parts = text.split('.');
        let (client, does, times) = (parts.next()?, parts.next()?, parts.next()?);
        let number = |text: &str, most: u32| text.parse().ok().filter(|number| *number <= most);
        let deed = Deed::of_letter(does.chars().next()?)?;
        let (values, of) = does[1..].split_once('_').unwrap_or((&does[1..], "a"));
        let (expected, value) = match deed.has_expected() {
            true => values.split_once('-')?,
            false => ("", values),
        };
        let (start, end) = times.split_once('-')?;
        let operation = Self {
            client: number(client, MOST_CLIENTS - 1)?,
            start: number(start, LATEST)?,
            end: if end.is_empty() { None } else { Some(number(end, LATEST)?) },
            of: (0..MOST_OBJECTS).find(|it| of == object_name(*it).to_string())?,
            deed,
            value: Item::read(value).filter(|value| deed.has_value() || *value == Item::Nothing)?,
            expected: Item::read(expected)?,
            ..Self::default()
        };
        // Only who asks can be told that there is nothing.
        let has_value = operation.value != Item::Nothing || deed.asks() || !deed.has_value();
        let is_forward = operation.end.is_none_or(|end| end >= operation.start);
        (parts.next().is_none() && has_value && is_forward).then_some(operation)
    }
}

/// What an object is called where there are several.
pub fn object_name(object: u32) -> char {
    char::from(b'a' + (object % MOST_OBJECTS) as u8)
}

/// A verdict on a history under one consistency model.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OrderView {
    /// Its name in conditions.
    pub name: String,
    pub title: String,
    pub status: Status,
    pub why: String,
    /// A legal order of the operations, as indexes of the history; empty if there is none.
    pub order: Vec<u32>,
    /// Operations that no legal order explains.
    pub conflict: Vec<u32>,
}
