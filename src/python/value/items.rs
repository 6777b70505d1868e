//! The items of a collection, and their size.

use super::dict::Order;
use super::{Callable, Identity, Value};
use crate::class::Class;
use std::ops::Deref;
use std::sync::Arc;

/// The items of a collection, with their size cached so that memory limits can be checked in
/// constant time.
#[derive(Clone, Debug)]
pub struct Items<T> {
    pub(super) all: Vec<T>,
    pub(super) size: Size,
    /// Set unless the collection is immutable.
    pub(super) identity: Option<Identity>,
    /// A dict's order of insertion, unless that is certainly the order of its keys.
    pub(super) order: Option<Box<Order>>,
    /// Set only in a `defaultdict` or a `Counter`.
    pub(super) missing: Option<Box<Missing>>,
    /// Set only in a record and in a process.
    pub(super) class: Option<Arc<Class>>,
    /// The number of times that a deque has grown or shrunk. `None` in other collections.
    pub(super) resizes: Option<u32>,
}

/// Compares all that a program can see of one collection. The number of an identity is arbitrary, so
/// a process compares its `Sharing` instead.
impl<T: PartialEq> PartialEq for Items<T> {
    fn eq(&self, other: &Self) -> bool {
        self.all == other.all
            && self.identity.is_some() == other.identity.is_some()
            && self.is_deque() == other.is_deque()
            && (&self.order, &self.missing, &self.class)
                == (&other.order, &other.missing, &other.class)
    }
}

impl<T: Eq> Eq for Items<T> {}

/// The value of a missing key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Missing {
    Counter,
    /// The default of a `defaultdict`, of which each new key gets a copy.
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

/// The size of a value, and what it contains.
#[derive(Clone, Copy, Debug, Default)]
pub struct Size {
    /// The number of values contained, including the value itself. Strings count by their length.
    pub values: u32,
    /// The nesting depth of collections.
    pub depth: u8,
    /// True if the value contains a function that uses local variables, and so must not outlive
    /// the step.
    pub is_local: bool,
    /// True if the value has an identity.
    pub is_object: bool,
    /// True if something inside the value has an identity.
    pub has_objects: bool,
}

impl Size {
    /// Returns the size of a value that contains no collection.
    pub const fn flat(values: u32) -> Self {
        Self { values, depth: 0, is_local: false, is_object: false, has_objects: false }
    }

    /// Returns the size of a collection after `item` is added to it.
    pub fn with_item(self, item: Self) -> Self {
        Self {
            values: self.values.saturating_add(item.values),
            depth: self.depth.max(item.depth.saturating_add(1)),
            is_local: self.is_local | item.is_local,
            is_object: self.is_object,
            has_objects: self.has_objects | item.is_mutable(),
        }
    }

    /// True if the value, or anything inside it, can change.
    pub fn is_mutable(self) -> bool {
        self.is_object | self.has_objects
    }
}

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
            // A key is immutable.
            ..value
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
    /// Creates the items of an immutable collection.
    pub fn new(all: Vec<T>) -> Self {
        let size = Size::default();
        let mut items = Self {
            all,
            size,
            identity: None,
            order: None,
            missing: None,
            class: None,
            resizes: None,
        };
        items.measure();
        items
    }

    /// Makes these the items of a new object.
    pub(crate) fn into_object(mut self) -> Self {
        self.set_identity(Some(Identity::new()));
        self
    }

    pub(super) fn set_identity(&mut self, identity: Option<Identity>) {
        self.identity = identity;
        self.size.is_object = identity.is_some();
    }

    pub(crate) fn of_class(all: Vec<T>, class: Arc<Class>) -> Self {
        Self { class: Some(class), ..Self::new(all) }
    }

    pub(crate) fn class(&self) -> Option<&Arc<Class>> {
        self.class.as_ref()
    }

    /// Mutates the items and recomputes the size. The keys of a dict must stay as they are.
    pub fn modify_items<R>(&mut self, change: impl FnOnce(&mut Vec<T>) -> R) -> R {
        let length = self.all.len();
        let result = change(&mut self.all);
        if self.all.len() != length {
            self.end_loops();
        }
        self.measure();
        result
    }

    pub(crate) fn missing(&self) -> Option<&Missing> {
        self.missing.as_deref()
    }

    pub(super) fn measure(&mut self) {
        let mut empty = Size { depth: 1, is_object: self.identity.is_some(), ..Size::flat(1) };
        if let Some(missing) = self.missing() {
            // No name refers to the default itself, so it never changes.
            empty = Size { has_objects: false, ..empty.with_item(missing.value().size()) };
        }
        self.size = self.all.iter().map(T::size).fold(empty, Size::with_item);
    }
}

impl<T> Deref for Items<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.all
    }
}
