//! Whichever protocol is open, as one type, so that the engine, the time machine, the search and the session are
//! compiled once for all protocols.
//!
//! Each part of a protocol (its messages, its timers, what is on its disks, ...) is a variant of one enum. `Hash` and
//! `Debug` forward to what is inside and add nothing, so that digests are those of the protocol by itself.
//!
//! | file | what it holds |
//! |---|---|
//! | `parts` | the enums, and the process that hands every stimulus on |
//! | `words` | the protocol that asks the open one for everything that it says |
//! | `lent` | monitors of one protocol, which read typed parts of a run whose type does not tell them |

mod lent;
mod parts;
mod words;

pub(super) use lent::{Lends, Lent, Through};
pub(super) use parts::{Inline, OTHER, one_of, parts};
pub(super) use words::words;

use bivalent_engine::sim::{Effects, Process};
use std::fmt;
use std::hash::{Hash, Hasher};

/// A process of one protocol, with a list for its effects that every step uses again.
pub struct Held<P: Process> {
    pub process: P,
    pub done: Effects<P>,
}

impl<P: Process> From<P> for Held<P> {
    fn from(process: P) -> Self {
        Self { process, done: Effects::default() }
    }
}

impl<P: Process> Clone for Held<P> {
    fn clone(&self) -> Self {
        self.process.clone().into()
    }
}

impl<P: Process> PartialEq for Held<P> {
    fn eq(&self, other: &Self) -> bool {
        self.process == other.process
    }
}

impl<P: Process> Eq for Held<P> {}

impl<P: Process> Hash for Held<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.process.hash(hasher);
    }
}

impl<P: Process> fmt::Debug for Held<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.process.fmt(f)
    }
}
