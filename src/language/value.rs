//! Runtime values. They have value semantics: after `b = a`, changing `b` does not change `a`.

use crate::class::Class;
use crate::differences::runtime::Difference;
use crate::library::{Builtin, Method};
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
            (Self::Dict(a), Self::Dict(b)) => a.all.cmp(&b.all).then_with(|| {
                if a.missing != b.missing {
                    Difference::KindOfDict.note();
                }
                a.missing.cmp(&b.missing)
            }),
            (Self::Function(a), Self::Function(b)) => a.cmp(b),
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

/// Hashes like an enum with the default representation. The digests of links depend on the numbers.
impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Self::None => 0_isize.hash(hasher),
            Self::Bool(is) => (1_isize, is).hash(hasher),
            Self::Int(number) => (2_isize, number).hash(hasher),
            Self::Text(text) => (3_isize, text).hash(hasher),
            Self::Tuple(items) => (4_isize, items).hash(hasher),
            Self::List(items) => (5_isize, items).hash(hasher),
            Self::Set(items) => (6_isize, items).hash(hasher),
            Self::Dict(entries) => (7_isize, entries).hash(hasher),
            Self::Function(callable) => (8_isize, callable).hash(hasher),
            Self::Record(fields) => (9_isize, fields).hash(hasher),
            Self::Member(index, class) => (10_isize, class, index).hash(hasher),
        }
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

/// The items of a collection, with their size cached so that memory limits can be checked in
/// constant time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Items<T> {
    all: Vec<T>,
    size: Size,
    /// Set only in a `defaultdict` or a `Counter`.
    missing: Option<Box<Missing>>,
    /// Set only in a record.
    class: Option<Arc<Class>>,
}

/// The value of a missing key. Reading it does not insert the key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Missing {
    Counter,
    /// The default of a `defaultdict`.
    Default(Value),
}

impl Missing {
    pub fn value(&self) -> &Value {
        match self {
            Self::Counter => &Value::Int(0),
            Self::Default(value) => value,
        }
    }
}

/// Hashes a plain collection like a `Vec`, on which the digests of links depend.
impl<T: Hash> Hash for Items<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.all.hash(hasher);
        if let Some(missing) = &self.missing {
            missing.hash(hasher);
        }
        if let Some(class) = &self.class {
            class.hash(hasher);
        }
    }
}

/// The size of a value. It is derived data, so comparisons and hashes ignore it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Size {
    /// The number of values contained, including the value itself. Strings count by their length.
    pub values: u32,
    /// The nesting depth of collections.
    pub depth: u16,
    /// True if the value contains a function that uses local variables, and so must not outlive
    /// the step.
    pub is_local: bool,
}

impl Size {
    /// Returns the size of a value that contains no collection.
    pub const fn flat(values: u32) -> Self {
        Self { values, depth: 0, is_local: false }
    }

    /// Returns the size of a collection after `item` is added to it.
    pub fn with_item(self, item: Self) -> Self {
        Self {
            values: self.values.saturating_add(item.values),
            depth: self.depth.max(item.depth.saturating_add(1)),
            is_local: self.is_local | item.is_local,
        }
    }
}

impl PartialEq for Size {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Size {}

/// A type whose `Size` can be computed.
pub trait Measure {
    fn size(&self) -> Size;
}

impl Measure for Value {
    #[inline]
    fn size(&self) -> Size {
        match self {
            Self::None | Self::Bool(_) | Self::Int(_) | Self::Member(..) => Size::flat(1),
            Self::Text(text) => Size::flat(text_size(text.len())),
            Self::Tuple(items) | Self::List(items) | Self::Set(items) | Self::Record(items) => {
                items.size
            }
            Self::Dict(entries) => entries.size,
            Self::Function(callable) => callable.size(),
        }
    }
}

impl Measure for Callable {
    #[inline(never)]
    fn size(&self) -> Size {
        match self {
            Self::Closure(_, Some(_)) => Size { is_local: true, ..Size::flat(1) },
            Self::Method(_, receiver) => Size::flat(1).with_item(receiver.size()),
            _ => Size::flat(1),
        }
    }
}

impl Measure for (Value, Value) {
    fn size(&self) -> Size {
        let key = self.0.size();
        let value = self.1.size();
        Size {
            values: key.values.saturating_add(value.values),
            depth: key.depth.max(value.depth),
            is_local: key.is_local | value.is_local,
        }
    }
}

/// Returns the sum of the sizes of `values`.
pub fn total_size(values: &[Value]) -> u32 {
    values.iter().fold(0, |sum, one| one.size().values.saturating_add(sum))
}

/// Returns the size that a string of `bytes` bytes counts towards the memory limit.
pub fn text_size(bytes: usize) -> u32 {
    u32::try_from(1 + bytes / 16).unwrap_or(u32::MAX)
}

impl<T: Measure> Items<T> {
    pub fn new(all: Vec<T>) -> Self {
        let size = measure(&all, None);
        Self { all, size, missing: None, class: None }
    }

    pub(crate) fn of_class(all: Vec<T>, class: Arc<Class>) -> Self {
        Self { class: Some(class), ..Self::new(all) }
    }

    pub(crate) fn class(&self) -> Option<&Arc<Class>> {
        self.class.as_ref()
    }

    /// Mutates the items and recomputes the size.
    pub fn modify_items<R>(&mut self, change: impl FnOnce(&mut Vec<T>) -> R) -> R {
        let result = change(&mut self.all);
        self.size = measure(&self.all, self.missing());
        result
    }

    pub(crate) fn missing(&self) -> Option<&Missing> {
        self.missing.as_deref()
    }
}

fn measure<T: Measure>(all: &[T], missing: Option<&Missing>) -> Size {
    let empty = Size { depth: 1, ..Size::flat(1) };
    let empty = missing.map_or(empty, |missing| empty.with_item(missing.value().size()));
    all.iter().map(T::size).fold(empty, Size::with_item)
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
        items.dedup_by(|a, b| a.is_same_key(b));
        Self::Set(Arc::new(Items::new(items)))
    }

    /// Creates a dict. Among entries with the same key, the last one wins.
    pub fn dict(mut entries: Vec<(Value, Value)>) -> Self {
        // The sort is stable, and `dedup_by` keeps the first of equal ones.
        entries.reverse();
        entries.sort_by(|(a, _), (b, _)| a.cmp(b));
        entries.dedup_by(|(a, _), (b, _)| a.is_same_key(b));
        Self::Dict(Arc::new(Items::new(entries)))
    }

    /// Turns a dict into a `defaultdict` or a `Counter`.
    pub(crate) fn with_missing(mut self, missing: Missing) -> Self {
        if let Self::Dict(entries) = &mut self {
            let entries = Arc::make_mut(entries);
            entries.missing = Some(Box::new(missing));
            entries.modify_items(|_| ());
        }
        self
    }

    pub(crate) fn is_counter(&self) -> bool {
        matches!(self, Self::Dict(entries) if entries.missing() == Some(&Missing::Counter))
    }

    /// Implements `==`, for which a `defaultdict` equals a dict with the same entries.
    pub(crate) fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Int(a), Self::Int(b)) => a == b,
            (Self::Tuple(a), Self::Tuple(b)) | (Self::List(a), Self::List(b)) => {
                Arc::ptr_eq(a, b)
                    || a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.equals(b))
            }
            (Self::Dict(a), Self::Dict(b)) => {
                // In Python, two counters are equal if they differ only in counts of zero.
                let has_zero = || a.iter().chain(b.iter()).any(|(_, count)| !count.is_true());
                if self.is_counter() && other.is_counter() && a != b && has_zero() {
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
            Self::Dict(entries) => Some(entries.len()),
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

    /// Returns the items of a collection. For a dict, these are its keys.
    pub fn items(&self) -> Option<Arc<Items<Value>>> {
        match self {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) => Some(items.clone()),
            Self::Dict(entries) => {
                Some(Arc::new(Items::new(entries.iter().map(|(key, _)| key.clone()).collect())))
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
                for (nth, (key, value)) in entries.iter().enumerate() {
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

/// Binary-searches a dict for `key`. Returns the entry's index, or `Err` with the insertion point.
pub fn find_dict_entry(entries: &[(Value, Value)], key: &Value) -> Result<usize, usize> {
    entries.binary_search_by(|(known, _)| known.cmp(key))
}
