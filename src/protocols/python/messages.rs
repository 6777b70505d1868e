//! The messages, timers, inputs, outputs and interned names of user-written programs.

use bivalent_engine::check::{ConsensusEvent, ReadWriteEvent, StampedEvent};
use bivalent_python::{self as language, Diagnostic, Program, TimerKeys, Value};
use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, PoisonError};

/// An interned identifier from a program. The page needs `'static` names, so each is allocated once
/// and never freed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InternedName(pub &'static str);

impl InternedName {
    pub fn new(text: &str) -> Self {
        thread_local! {
            /// Recent names. A search sets the same few timers all the time, on every thread.
            static RECENT: [Cell<&'static str>; 16] = const { [const { Cell::new("") }; 16] };
        }
        let slot = text.bytes().take(3).fold(text.len(), |sum, byte| sum + usize::from(byte));
        RECENT.with(|recent| {
            let recent = &recent[slot % recent.len()];
            if recent.get() != text {
                recent.set(Self::intern(text).0);
            }
            Self(recent.get())
        })
    }

    fn intern(text: &str) -> Self {
        static KNOWN: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
        let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(name) = known.get(text) {
            return Self(name);
        }
        let name: &'static str = Box::leak(text.into());
        known.insert(name);
        Self(name)
    }
}

impl fmt::Debug for InternedName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

/// A message, with the program that names its fields.
#[derive(Clone, Debug)]
pub struct Message {
    pub inner: language::Message,
    /// The index of the message's kind in the program's list.
    pub kind: usize,
    pub program: Arc<Program>,
}

impl Message {
    /// Returns each field with the name of the handler's parameter that receives it.
    pub fn arguments(&self) -> impl Iterator<Item = (&String, &Value)> {
        let handler = self.program.messages.get(self.kind);
        handler.into_iter().flat_map(|it| it.fields.iter()).zip(self.inner.fields.iter())
    }
}

/// Compares only the kind and the field values, since all messages of a run have one program.
impl PartialEq for Message {
    fn eq(&self, other: &Self) -> bool {
        self.inner == other.inner
    }
}

impl Eq for Message {}

impl Hash for Message {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.inner.hash(hasher);
    }
}

/// A timer: its name, and the numbers that distinguish timers of one name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Timer {
    pub name: InternedName,
    /// `u32::MAX` marks an absent key, which keeps the timers of all protocols small.
    keys: [u32; 2],
}

impl Timer {
    pub fn new(name: &str, keys: TimerKeys) -> Self {
        Self { name: InternedName::new(name), keys: keys.map(|key| key.unwrap_or(u32::MAX)) }
    }

    pub fn keys(self) -> TimerKeys {
        self.keys.map(|key| (key < u32::MAX).then_some(key))
    }

    pub fn has_keys(self) -> bool {
        self.keys()[0].is_some()
    }
}

/// Hashes a timer without keys like its name, which the digests in links rely on.
impl Hash for Timer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.name.hash(hasher);
        self.keys().iter().flatten().for_each(|key| key.hash(hasher));
    }
}

impl fmt::Debug for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name.0)?;
        self.keys().iter().flatten().try_for_each(|key| write!(f, " {key}"))
    }
}

/// An input from the user: the name of a handler and an optional numeric argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ScriptInput {
    pub name: InternedName,
    pub number: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    Notice(ConsensusEvent),
    /// An event was assigned a timestamp.
    Stamped(StampedEvent),
    /// A broadcast message was delivered to the application.
    Delivered(Value),
    Log(Arc<str>),
    /// The program hit a runtime error, and the process has halted.
    Failed(Arc<Diagnostic>),
    /// The application started to broadcast a message.
    Submitted(Value),
    /// A client's operation started or ended.
    Operation(ReadWriteEvent),
}

/// The reason why an event was ignored.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The reason given by the program.
    Custom(Arc<str>),
    /// The program has no handler with this name.
    Unknown(InternedName),
    /// The process has halted after a runtime error.
    Stopped,
    /// The client's previous operation has not ended.
    Busy,
}
