//! The classes that a program can define: enums, named tuples and dataclasses. A lock is a
//! dataclass too.

use crate::value::{Items, Value};
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, LazyLock};

/// The only field of a lock.
pub(crate) const LOCKED: &str = "locked";

/// The class of `asyncio.Lock`.
static LOCK: LazyLock<Arc<Class>> =
    LazyLock::new(|| built_in(u32::MAX, "Lock", vec![LOCKED.to_owned()]));

/// The class that marks a dict as the view of a process.
static PROCESS: LazyLock<Arc<Class>> =
    LazyLock::new(|| built_in(u32::MAX - 1, "Process", Vec::new()));

/// The class of an iterator over a deque.
pub(crate) static DEQUE_ITERATOR: LazyLock<Arc<Class>> =
    LazyLock::new(|| built_in(u32::MAX - 2, "Iterator", vec!["deque".to_owned()]));

/// Returns a dataclass that belongs to no program, and so has no constructor.
fn built_in(index: u32, name: &str, names: Vec<String>) -> Arc<Class> {
    let (index, name) = (index as usize, name.to_owned());
    let kind = ClassKind::Dataclass { is_frozen: false, is_ordered: false };
    Arc::new(Class {
        index,
        name,
        kind,
        names,
        values: Vec::new(),
        constants: Vec::new(),
        constructor: 0,
    })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClassKind {
    Enum,
    /// An enum whose members equal their values, such as an `IntEnum`.
    ValueEnum,
    NamedTuple,
    Dataclass {
        is_frozen: bool,
        is_ordered: bool,
    },
}

/// A class. Classes of one program are compared by their indices.
#[derive(Debug)]
pub struct Class {
    /// The index in [`Program::classes`](crate::Program::classes).
    pub index: usize,
    pub(crate) name: String,
    pub(crate) kind: ClassKind,
    /// The names of the fields, or of an enum's members.
    pub(crate) names: Vec<String>,
    /// The value of each of an enum's members.
    pub(crate) values: Vec<Value>,
    /// The name and the value of each `ClassVar`.
    pub(crate) constants: Vec<(String, Value)>,
    /// The index of the closure whose parameters and defaults are those of the fields.
    pub(crate) constructor: usize,
}

impl Class {
    pub(crate) fn is_enum(&self) -> bool {
        matches!(self.kind, ClassKind::Enum | ClassKind::ValueEnum)
    }

    pub(crate) fn is_lock(&self) -> bool {
        *self == **LOCK
    }

    /// Returns the names of the fields, or of an enum's members.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    pub(crate) fn position(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|it| it == name)
    }

    pub(crate) fn has_attribute(&self, name: &str) -> bool {
        if self.is_enum() {
            matches!(name, "name" | "value")
        } else {
            self.position(name).is_some() || self.constant(name).is_some()
        }
    }

    /// Returns the value of a `ClassVar`.
    pub(crate) fn constant(&self, name: &str) -> Option<&Value> {
        self.constants.iter().find(|(known, _)| known == name).map(|(_, value)| value)
    }

    /// Returns the first member with this value. Later ones are its aliases.
    pub(crate) fn member_with(self: &Arc<Self>, value: &Value) -> Option<Value> {
        let index = self.values.iter().position(|it| it.equals(value))?;
        Some(Value::Member(index as u32, self.clone()))
    }

    /// Returns an enum's member by its position.
    pub fn member(self: &Arc<Self>, index: usize) -> Option<Value> {
        self.member_with(self.values.get(index)?)
    }

    /// Returns an enum's members, without aliases.
    pub fn members(self: &Arc<Self>) -> Vec<Value> {
        let mut all: Vec<_> = self.values.iter().zip(0..).collect();
        all.sort();
        all.dedup_by_key(|(value, _)| *value);
        all.sort_by_key(|(_, index)| *index);
        all.into_iter().map(|(_, index)| Value::Member(index, self.clone())).collect()
    }

    /// Returns a record, or `None` unless the class has this many fields.
    pub fn instance(self: &Arc<Self>, fields: Vec<Value>) -> Option<Value> {
        if fields.len() != self.names.len() {
            return None;
        }

        let fields = Items::of_class(fields, self.clone());
        match self.kind {
            ClassKind::Enum | ClassKind::ValueEnum => None,
            ClassKind::NamedTuple => Some(Value::Tuple(Arc::new(fields))),
            ClassKind::Dataclass { is_frozen: true, .. } => Some(Value::Record(Arc::new(fields))),
            ClassKind::Dataclass { .. } => Some(Value::Record(Arc::new(fields.into_object()))),
        }
    }
}

impl PartialEq for Class {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
    }
}

impl Eq for Class {}

impl PartialOrd for Class {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Class {
    fn cmp(&self, other: &Self) -> Ordering {
        self.index.cmp(&other.index)
    }
}

impl Hash for Class {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.index as u32).hash(hasher);
    }
}

impl Value {
    /// Creates a lock that is free.
    pub(crate) fn lock() -> Self {
        let fields = Items::of_class(vec![Self::Bool(false)], LOCK.clone());
        Self::Record(Arc::new(fields.into_object()))
    }

    pub(crate) fn is_lock(&self) -> bool {
        self.class().is_some_and(|class| class.is_lock())
    }

    /// Creates a process as a property sees it. The attributes are sorted by name, and include `me`.
    pub(crate) fn process(attributes: Vec<(Self, Self)>) -> Self {
        Self::Dict(Arc::new(Items::of_class(attributes, PROCESS.clone()).into_object()))
    }

    #[inline]
    pub(crate) fn is_process(&self) -> bool {
        matches!(self, Self::Dict(attributes) if attributes.class().is_some())
    }

    /// Returns the number of a process. As with a plain object in Python, its other attributes have
    /// no part in a comparison.
    pub(crate) fn process_number(&self) -> Option<&Self> {
        let Self::Dict(attributes) = self else { return None };
        attributes.class()?;
        let is_me = |name: &Self| matches!(name, Self::Text(name) if &**name == "me");
        attributes.iter().find(|(name, _)| is_me(name)).map(|(_, number)| number)
    }

    /// Returns the class and the fields of a named tuple or a dataclass.
    pub fn as_record(&self) -> Option<(&Arc<Class>, &[Value])> {
        let (Self::Tuple(items) | Self::Record(items)) = self else { return None };
        Some((items.class()?, items))
    }

    pub(crate) fn class(&self) -> Option<&Arc<Class>> {
        if let Self::Member(_, class) = self { Some(class) } else { Some(self.as_record()?.0) }
    }

    /// Returns the value of a member of an `IntEnum` or a `StrEnum`, and any other value itself.
    pub fn plain(&self) -> &Self {
        match self {
            Self::Member(index, class) if class.kind == ClassKind::ValueEnum => {
                &class.values[*index as usize]
            }
            _ => self,
        }
    }

    /// Formats the value for a picture: a record as a tuple, and a member without its class.
    pub fn to_label(&self) -> String {
        match (self, self.as_record()) {
            (Self::Member(index, class), _) => class.names[*index as usize].clone(),
            (_, Some((_, fields))) => Self::tuple(fields.to_vec()).to_short_string(),
            _ => self.to_short_string(),
        }
    }
}
