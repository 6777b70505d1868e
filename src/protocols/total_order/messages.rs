//! Messages, timers, requests and outputs.

use crate::access::{Input, Output};
use crate::ordering::{self, Stamp};
use bivalent_engine::check::Value;

pub type Message = ordering::Message<Body>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    Command(Command),
    /// A later time than that of a command.
    Ack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    Read,
    Write(Value),
}

/// The next operation of a process's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Next;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    pub operation: Input,
    pub call: Option<Call>,
}

/// A telephone call from whoever gave the last command. The system knows nothing of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// The timestamp that the caller names.
    pub names: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Notice {
    Client(Output),
    /// A command got its place in the order.
    Issues {
        stamp: Stamp,
        /// True if it was given because of a telephone call.
        is_called: bool,
    },
    /// A message came too early, and waits for an earlier one.
    KeepsBack,
}

/// Why something is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// Its last command has not been executed.
    Busy,
    /// It has the message already.
    Again,
    Forgotten,
}
