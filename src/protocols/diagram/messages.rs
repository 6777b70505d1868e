//! The messages and inputs of hand-drawn diagrams.

use bivalent_engine::sim::ProcessId;

/// A message without content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message;

/// A user's request to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// An internal event.
    Event,
    /// A message to this process.
    Send(ProcessId),
}

/// The reason for ignoring a send: the receiver does not exist or is the sender itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InvalidReceiver(pub ProcessId);
