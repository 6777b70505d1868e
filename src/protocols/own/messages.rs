//! What the processes of a visitor's program send, are asked and tell, and the names in it.

use bivalent_engine::check::{Notice, Stamp};
use bivalent_language::{self as language, Mistake, Value};
use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, PoisonError};

/// A name in a program. The page knows what has a name for as long as it runs, so each is kept once and never freed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name(pub &'static str);

impl Name {
    pub fn new(text: &str) -> Self {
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

impl fmt::Debug for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

/// A message, with what the function that receives it calls its fields.
#[derive(Clone, Debug)]
pub struct Message {
    pub inner: language::Message,
    /// Its kind, as an index in the program's list.
    pub kind: usize,
    pub fields: Arc<[String]>,
}

/// The names of its fields follow from its kind, so they are not compared.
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

/// A request: the name of a function, and a number for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub name: Name,
    pub number: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    Notice(Notice),
    /// An event got its timestamp.
    Stamped(Stamp),
    /// A broadcast message was delivered to the application.
    Delivered(Value),
    Log(Arc<str>),
    /// The program ran into a mistake, and the process does nothing more.
    Failed(Arc<Mistake>),
}

/// Why a stimulus was ignored.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// For the reason that the program gives.
    Told(Arc<str>),
    /// The program has no function for it.
    Unknown(Name),
    /// The process stopped at a mistake before.
    Stopped,
}
