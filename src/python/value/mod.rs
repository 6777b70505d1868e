//! Runtime values.
//!
//! A value is an immutable tree, so the states of a search can share their parts. A list, set, dict
//! or dataclass also has an [`Identity`]. To change such an object, the interpreter replaces it
//! wherever that identity occurs.
//!
//! | module | role |
//! |---|---|
//! | `items` | the items of a collection, and their size |
//! | `dict` | the entries of a dict, and their order of insertion |
//! | `deque` | the lists that must keep their size during a loop |
//! | `arbitrary` | the dicts whose order comes from a set |
//! | `object` | identities, copies, and the objects that variables share |
//! | `hash` | the hashes for searches and for the digests of runs |

mod arbitrary;
mod deque;
mod dict;
mod hash;
mod items;
mod object;

use crate::class::Class;
use crate::differences::runtime::Difference;
use crate::library::{Builtin, Method};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::cmp::Ordering;
use std::fmt::{self, Write};
use std::sync::Arc;

pub use dict::find_dict_entry;
pub use items::{Items, Measure, Missing, Size, text_size, total_size};
pub use object::{Identity, Sharing};

/// A runtime value. Cloning only increments a reference count.
///
/// Sets and the entries of dicts are sorted, so that equal ones compare and hash alike on every target.
#[derive(Clone, Debug, PartialEq, Eq)]
// After a one-byte tag, values are moved in unaligned pieces, which stalls the processor.
#[repr(u32)]
pub enum Value {
    None,
    Bool(bool),
    Int(i64),
    Text(Arc<str>),
    Tuple(Arc<Items<Value>>),
    List(Arc<Items<Value>>),
    Set(Arc<Items<Value>>),
    Dict(Arc<Items<(Value, Value)>>),
    Function(Arc<Callable>),
    /// An instance of a dataclass. A named tuple is a `Tuple` whose items have a class.
    Record(Arc<Items<Value>>),
    /// A member of an enum, by its position.
    Member(u32, Arc<Class>),
}

/// The order of sets and dicts. As in Python, a named tuple is the same key as a plain one, and an
/// `IntEnum` the same as its number. `Eq` distinguishes them, because a search must not merge states
/// that a program can tell apart.
impl Ord for Value {
    fn cmp(&self, other: &Self) -> Ordering {
        if let (Self::Int(a), Self::Int(b)) = (self, other) {
            return a.cmp(b);
        }
        match (self.plain(), other.plain()) {
            (Self::Bool(a), Self::Bool(b)) => a.cmp(b),
            (Self::Int(a), Self::Int(b)) => a.cmp(b),
            (Self::Text(a), Self::Text(b)) => a.cmp(b),
            (Self::Tuple(a), Self::Tuple(b))
            | (Self::List(a), Self::List(b))
            | (Self::Set(a), Self::Set(b)) => a.all.cmp(&b.all),
            (Self::Dict(_), Self::Dict(_)) if self.is_process() || other.is_process() => {
                self.process_number().cmp(&other.process_number())
            }
            (Self::Dict(a), Self::Dict(b)) => a.all.cmp(&b.all).then_with(|| {
                if a.missing != b.missing {
                    Difference::KindOfDict.note();
                }
                a.missing.cmp(&b.missing)
            }),
            (Self::Function(a), Self::Function(b)) => a.cmp(b),
            // A lock equals only itself. The order of two is arbitrary, and gets a warning.
            (Self::Record(a), Self::Record(b)) if self.is_lock() && other.is_lock() => {
                a.identity.cmp(&b.identity)
            }
            (Self::Record(a), Self::Record(b)) => (&a.class, &a.all).cmp(&(&b.class, &b.all)),
            (Self::Member(i, a), Self::Member(j, b)) => (a, i).cmp(&(b, j)),
            // Booleans come first, which agrees with Python only beside numbers from 2 on.
            (a @ Self::Bool(_), b @ Self::Int(..2)) | (a @ Self::Int(..2), b @ Self::Bool(_)) => {
                Difference::BooleanAndNumber.note();
                a.rank().cmp(&b.rank())
            }
            (a, b) => a.rank().cmp(&b.rank()),
        }
    }
}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A function that is used as a value, such as the `key` of `max`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Callable {
    /// A top-level function, by index.
    Function(u16),
    /// A lambda or a nested function, by index. If it uses variables of an enclosing function,
    /// the second field identifies the call that created it.
    Closure(u16, Option<u32>),
    Builtin(Builtin),
    /// A method with its receiver, such as `votes.get`.
    Method(Method, Value),
    Class(Arc<Class>),
}

impl Value {
    pub fn text(text: &str) -> Self {
        Self::Text(text.into())
    }

    pub fn tuple(items: Vec<Value>) -> Self {
        Self::Tuple(Arc::new(Items::new(items)))
    }

    pub fn list(items: Vec<Value>) -> Self {
        Self::List(Arc::new(Items::new(items).into_object()))
    }

    pub fn set(items: Vec<Value>) -> Self {
        let mut items: Vec<Value> = items.into_iter().map(Self::into_key).collect();
        items.sort();
        items.dedup_by(|a, b| a.is_same_key(b));
        Self::Set(Arc::new(Items::new(items).into_object()))
    }

    /// Creates a dict. A repeated key has its first position and its last value.
    pub fn dict(entries: Vec<(Value, Value)>) -> Self {
        Self::Dict(Arc::new(Items::from_entries(entries).into_object()))
    }

    /// Turns a dict into a `defaultdict` or a `Counter`.
    pub(crate) fn with_missing(mut self, missing: Missing) -> Self {
        if let Self::Dict(entries) = &mut self {
            let entries = Arc::make_mut(entries);
            entries.missing = Some(Box::new(missing));
            entries.measure();
        }
        self
    }

    pub(crate) fn is_counter(&self) -> bool {
        matches!(self, Self::Dict(entries) if entries.missing() == Some(&Missing::Counter))
    }

    /// Implements `==`, which ignores the order of a dict, and whether it is a `defaultdict`.
    pub fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Int(a), Self::Int(b)) => a == b,
            (Self::Tuple(a), Self::Tuple(b)) | (Self::List(a), Self::List(b)) => {
                Arc::ptr_eq(a, b)
                    || a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.equals(b))
            }
            (Self::Dict(a), Self::Dict(b)) if !self.is_process() && !other.is_process() => {
                // In Python, two counters are equal if they differ only in counts of zero.
                let has_zero = || a.iter().chain(b.iter()).any(|(_, count)| !count.is_true());
                if self.is_counter() && other.is_counter() && a.all != b.all && has_zero() {
                    Difference::KindOfDict.note();
                }
                a.len() == b.len()
                    && a.iter()
                        .zip(b.iter())
                        .all(|(a, b)| a.0.is_same_key(&b.0) && a.1.equals(&b.1))
            }
            (Self::Text(a), Self::Text(b)) => a == b,
            _ => self.is_same_key(other),
        }
    }

    /// True if a set would hold only one of the two values.
    pub(crate) fn is_same_key(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }

    /// Returns the position of the value's type in the order of values.
    fn rank(&self) -> u8 {
        match self {
            Self::None => 0,
            Self::Bool(_) => 1,
            Self::Int(_) => 2,
            Self::Text(_) => 3,
            Self::Tuple(_) => 4,
            Self::List(_) => 5,
            Self::Set(_) => 6,
            Self::Dict(_) => 7,
            Self::Function(_) => 8,
            Self::Record(_) => 9,
            Self::Member(..) => 10,
        }
    }

    /// Returns an upper estimate of the bytes that the value takes, in memory and when displayed as
    /// text. It is the same on every platform.
    pub fn estimated_bytes(&self) -> u64 {
        let Size { values, depth, .. } = self.size();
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
            Self::Dict(_) if self.is_process() => phrase!("a process", "进程"),
            Self::Dict(_) => phrase!("a dict", "字典"),
            Self::Function(_) => phrase!("a function", "函数"),
            Self::Record(_) => phrase!("a dataclass", "数据类"),
            Self::Member(..) => phrase!("a member of an enum", "枚举成员"),
        }
    }

    /// Returns the number of items, or of characters in a string.
    pub fn length(&self) -> Option<usize> {
        match self {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => Some(items.len()),
            Self::Dict(entries) if !self.is_process() => Some(entries.len()),
            Self::Text(text) => Some(text.chars().count()),
            Self::Function(_) => self.items().map(|members| members.len()),
            _ => None,
        }
    }

    /// Returns the truth value, as in Python.
    #[inline]
    pub fn is_true(&self) -> bool {
        match self {
            Self::None => false,
            Self::Bool(is) => *is,
            Self::Int(number) => *number != 0,
            Self::Text(text) => !text.is_empty(),
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => !items.is_empty(),
            Self::Dict(entries) => !entries.is_empty(),
            Self::Function(_) | Self::Record(_) => true,
            Self::Member(..) => matches!(self.plain(), Self::Member(..)) || self.plain().is_true(),
        }
    }

    /// Returns the items of a collection. For a dict, these are its keys, in order.
    pub fn items(&self) -> Option<Arc<Items<Value>>> {
        match self {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => Some(items.clone()),
            Self::Dict(entries) if !self.is_process() => {
                let keys = entries.in_order().map(|(key, _)| key.clone());
                Some(Arc::new(Items::new(keys.collect())))
            }
            Self::Function(callable) => match &**callable {
                Callable::Class(class) if class.is_enum() => {
                    Some(Arc::new(Items::new(class.members())))
                }
                _ => None,
            },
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

    /// Like [`Self::to_short_string`], with a string in quotes.
    pub fn to_short_literal(&self) -> String {
        let text = self.to_short_string();
        if let Self::Text(_) = self { format!("'{text}'") } else { text }
    }

    /// Formats the value as a literal, like Python's `repr`.
    pub fn to_literal(&self) -> String {
        if let Self::Text(text) = self { format!("'{text}'") } else { self.to_string() }
    }

    /// Writes the value as a literal, with strings in quotes.
    fn write(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("None"),
            Self::Bool(is) => f.write_str(if *is { "True" } else { "False" }),
            Self::Int(number) => write!(f, "{number}"),
            Self::Text(text) => write!(f, "'{text}'"),
            Self::Member(index, class) => {
                write!(f, "{}.{}", class.name, class.names[*index as usize])
            }
            _ if let Some(number) = self.process_number() => write!(f, "p{number}"),
            _ if let Some((class, fields)) = self.as_record() => {
                write!(f, "{}(", class.name)?;
                for (nth, (name, field)) in class.names.iter().zip(fields).enumerate() {
                    write!(f, "{}{name}=", if nth > 0 { ", " } else { "" })?;
                    field.write(f)?;
                }
                f.write_char(')')
            }
            Self::Tuple(items) if items.len() == 1 => write_all(f, "(", items, ",)"),
            Self::Tuple(items) | Self::Record(items) => write_all(f, "(", items, ")"),
            Self::List(items) => write_all(f, "[", items, "]"),
            Self::Set(items) if items.is_empty() => f.write_str("set()"),
            Self::Set(items) => write_all(f, "{", items, "}"),
            Self::Dict(entries) => {
                f.write_char('{')?;
                for (nth, (key, value)) in entries.in_order().enumerate() {
                    f.write_str(if nth > 0 { ", " } else { "" })?;
                    key.write(f)?;
                    f.write_str(": ")?;
                    value.write(f)?;
                }
                f.write_char('}')
            }
            Self::Function(callable) => match **callable {
                Callable::Builtin(builtin) if builtin.is_type() => {
                    write!(f, "<class '{}'>", builtin.signature().name)
                }
                Callable::Class(ref class) => write!(f, "<class '{}'>", class.name),
                _ => f.write_str("<function>"),
            },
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
