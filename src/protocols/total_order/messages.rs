//! The messages, timer, inputs and outputs of totally ordered multicast.

use crate::shared::access::{Input, Output};
pub use crate::shared::ordering::Reason;
use crate::shared::ordering::{self, Timestamp};
use bivalent_engine::check::Value;

pub type Message = ordering::Message<Body>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    Command(Command),
    /// Acknowledges a command with a later timestamp.
    Ack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    Read,
    Write(Value),
}

/// The timer on which a process invokes its next operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NextOperationTimer;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClientInput {
    pub operation: Input,
    pub call: Option<PhoneCall>,
}

/// A telephone call from the user who issued the last command. It happens outside the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PhoneCall {
    /// The timestamp that the caller passes on, if any.
    pub timestamp: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReplicaOutput {
    Client(Output),
    /// A command was issued with this timestamp.
    Issued {
        stamp: Timestamp,
        /// True if the command was prompted by a telephone call.
        after_call: bool,
    },
    /// A message arrived out of order and was buffered.
    Buffered,
}
