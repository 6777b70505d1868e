//! Type erasure for protocols: one type that wraps any protocol, so that the engine, the time
//! machine, the search and the session are compiled only once.
//!
//! Each associated type of a protocol (message, timer, persistent state and so on) is a variant of
//! one enum. `Hash` and `Debug` forward to the wrapped value and add nothing, so digests equal
//! those of the unwrapped protocol.

mod lent;
mod parts;
mod words;

pub(super) use lent::{Lends, Lent, Through};
pub(super) use parts::{Inline, OTHER, one_of, parts};
pub(super) use words::words;

use bivalent_engine::sim::{Effects, Process};
use std::fmt;
use std::hash::{Hash, Hasher};

/// A process of one protocol, with an effects buffer that is reused at every step.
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
