//! Runtime values. They have value semantics: after `b = a`, changing `b` does not change `a`.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::cmp::Ordering;
use std::fmt::{self, Write};
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

/// A runtime value. Cloning only increments a reference count.
///
/// Sets and dicts are sorted, so that equal ones compare and hash alike on every target.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    None,
    Bool(bool),
    Int(i64),
    Text(Arc<str>),
    Tuple(Arc<Items<Value>>),
    List(Arc<Items<Value>>),
    Set(Arc<Items<Value>>),
    Dict(Arc<Items<(Value, Value)>>),
}

/// The items of a collection, with their size cached so that memory limits can be checked in
/// constant time.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Items<T> {
    all: Vec<T>,
    size: Size,
}

/// The size of a value. It is derived data, so comparisons and hashes ignore it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Size {
    /// The number of values contained, including the value itself. Strings count by their length.
    pub values: u32,
    /// The nesting depth of collections.
    pub depth: u32,
}

impl PartialEq for Size {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Size {}

impl PartialOrd for Size {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Size {
    fn cmp(&self, _: &Self) -> Ordering {
        Ordering::Equal
    }
}

impl Hash for Size {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A type whose `Size` can be computed.
pub trait Measure {
    fn size(&self) -> Size;
}

impl Measure for Value {
    fn size(&self) -> Size {
        match self {
            Self::None | Self::Bool(_) | Self::Int(_) => Size { values: 1, depth: 0 },
            Self::Text(text) => Size { values: text_size(text.len()), depth: 0 },
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => items.size,
            Self::Dict(entries) => entries.size,
        }
    }
}

impl Measure for (Value, Value) {
    fn size(&self) -> Size {
        let key = self.0.size();
        let value = self.1.size();
        Size { values: key.values.saturating_add(value.values), depth: key.depth.max(value.depth) }
    }
}

/// Returns the size that a string of `bytes` bytes counts towards the memory limit.
pub fn text_size(bytes: usize) -> u32 {
    u32::try_from(1 + bytes / 16).unwrap_or(u32::MAX)
}

impl<T: Measure> Items<T> {
    pub fn new(all: Vec<T>) -> Self {
        let size = measure(&all);
        Self { all, size }
    }

    /// Mutates the items and recomputes the size.
    pub fn modify_items<R>(&mut self, change: impl FnOnce(&mut Vec<T>) -> R) -> R {
        let result = change(&mut self.all);
        self.size = measure(&self.all);
        result
    }
}

fn measure<T: Measure>(all: &[T]) -> Size {
    all.iter().map(T::size).fold(Size { values: 1, depth: 1 }, |sum, one| Size {
        values: sum.values.saturating_add(one.values),
        depth: sum.depth.max(one.depth + 1),
    })
}

impl<T> Deref for Items<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.all
    }
}

impl Value {
    pub fn text(text: &str) -> Self {
        Self::Text(text.into())
    }

    pub fn tuple(items: Vec<Value>) -> Self {
        Self::Tuple(Arc::new(Items::new(items)))
    }

    pub fn list(items: Vec<Value>) -> Self {
        Self::List(Arc::new(Items::new(items)))
    }

    pub fn set(mut items: Vec<Value>) -> Self {
        items.sort();
        items.dedup();
        Self::Set(Arc::new(Items::new(items)))
    }

    /// Creates a dict. Among entries with the same key, the last one wins.
    pub fn dict(mut entries: Vec<(Value, Value)>) -> Self {
        // The sort is stable, and `dedup_by` keeps the first of equal ones.
        entries.reverse();
        entries.sort_by(|(a, _), (b, _)| a.cmp(b));
        entries.dedup_by(|(a, _), (b, _)| a == b);
        Self::Dict(Arc::new(Items::new(entries)))
    }

    /// Returns an upper estimate of the bytes that the value takes, in memory and when displayed as
    /// text. It is the same on every platform.
    pub fn estimated_bytes(&self) -> u64 {
        let Size { values, depth } = self.size();
        // Each nested collection is an allocation of its own.
        u64::from(values) * if depth > 1 { 80 } else { 48 }
    }

    /// Returns the name of the value's type, with its article.
    pub fn kind(&self) -> Phrase {
        match self {
            Self::None => phrase!("None", "None"),
            Self::Bool(_) => phrase!("True or False", "True 或 False"),
            Self::Int(_) => phrase!("a number", "数"),
            Self::Text(_) => phrase!("a string", "字符串"),
            Self::Tuple(_) => phrase!("a tuple", "元组"),
            Self::List(_) => phrase!("a list", "列表"),
            Self::Set(_) => phrase!("a set", "集合"),
            Self::Dict(_) => phrase!("a dict", "字典"),
        }
    }

    /// Returns the number of items, or of characters in a string.
    pub fn length(&self) -> Option<usize> {
        match self {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => Some(items.len()),
            Self::Dict(entries) => Some(entries.len()),
            Self::Text(text) => Some(text.chars().count()),
            _ => None,
        }
    }

    /// Returns the truth value, as in Python.
    pub fn is_true(&self) -> bool {
        match self {
            Self::None | Self::Bool(false) | Self::Int(0) => false,
            Self::Text(text) => !text.is_empty(),
            other => other.length() != Some(0),
        }
    }

    /// Returns the items that a loop iterates over. For a dict, these are its keys.
    pub fn items(&self) -> Option<Arc<Items<Value>>> {
        match self {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => Some(items.clone()),
            Self::Dict(entries) => {
                Some(Arc::new(Items::new(entries.iter().map(|(key, _)| key.clone()).collect())))
            }
            _ => None,
        }
    }

    /// Formats the value for a message, truncated to 40 characters.
    pub fn to_short_string(&self) -> String {
        let mut text = LimitedWriter { text: String::new(), left: 40 };
        if write!(text, "{self}").is_err() {
            text.text.push('…');
        }
        text.text
    }

    /// Writes the value as a literal, with strings in quotes.
    fn write(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("None"),
            Self::Bool(is) => f.write_str(if *is { "True" } else { "False" }),
            Self::Int(number) => write!(f, "{number}"),
            Self::Text(text) => write!(f, "'{text}'"),
            Self::Tuple(items) if items.len() == 1 => write_all(f, "(", items, ",)"),
            Self::Tuple(items) => write_all(f, "(", items, ")"),
            Self::List(items) => write_all(f, "[", items, "]"),
            Self::Set(items) if items.is_empty() => f.write_str("set()"),
            Self::Set(items) => write_all(f, "{", items, "}"),
            Self::Dict(entries) => {
                f.write_char('{')?;
                for (nth, (key, value)) in entries.iter().enumerate() {
                    f.write_str(if nth > 0 { ", " } else { "" })?;
                    key.write(f)?;
                    f.write_str(": ")?;
                    value.write(f)?;
                }
                f.write_char('}')
            }
        }
    }
}

fn write_all(f: &mut fmt::Formatter<'_>, open: &str, items: &[Value], close: &str) -> fmt::Result {
    f.write_str(open)?;
    for (nth, item) in items.iter().enumerate() {
        f.write_str(if nth > 0 { ", " } else { "" })?;
        item.write(f)?;
    }
    f.write_str(close)
}

/// A top-level string is written without quotes.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Self::Text(text) = self { f.write_str(text) } else { self.write(f) }
    }
}

/// A string buffer that accepts a limited number of characters.
struct LimitedWriter {
    text: String,
    left: usize,
}

impl Write for LimitedWriter {
    fn write_str(&mut self, piece: &str) -> fmt::Result {
        for c in piece.chars() {
            self.left = self.left.checked_sub(1).ok_or(fmt::Error)?;
            self.text.push(c);
        }
        Ok(())
    }
}

/// Binary-searches a dict for `key`. Returns the entry's index, or `Err` with the insertion point.
pub fn find_dict_entry(entries: &[(Value, Value)], key: &Value) -> Result<usize, usize> {
    entries.binary_search_by(|(known, _)| known.cmp(key))
}
