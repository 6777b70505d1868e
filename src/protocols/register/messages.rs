//! What the processes send, are asked and tell.

use crate::access::{KEYS, Of};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;

/// What a process keeps of each register. If there is only one it is the first.
pub type Copies = [Version; KEYS];

/// The value of a register, as of some write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The number of the write, and who wrote it: of two versions the greater is newer.
    pub number: (u32, ProcessId),
    pub value: u32,
}

impl Default for Version {
    /// What there is before any write.
    fn default() -> Self {
        Self { number: (0, ProcessId(0)), value: 0 }
    }
}

impl Version {
    pub fn value(self) -> Value {
        Value(self.value)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub of: Of,
    /// Which of the sender's or the receiver's operations it belongs to.
    pub operation: u32,
    pub body: Body,
}

impl Message {
    /// The version that it carries.
    pub fn version(&self) -> Option<Version> {
        match self.body {
            Body::Answer(version) | Body::Store(version) => Some(version),
            Body::Ask | Body::Stored => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// What is your copy?
    Ask,
    /// My copy is this.
    Answer(Version),
    /// Keep this, unless yours is newer.
    Store(Version),
    /// My copy is at least as new.
    Stored,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// It begins its next operation.
    Next,
    /// It asks those again who have not answered.
    Again,
}

/// Why something was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// It is at another operation.
    Busy,
    /// It has enough answers, or has heard this one.
    NotNeeded,
}
