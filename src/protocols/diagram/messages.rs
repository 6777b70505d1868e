//! The messages of hand-drawn diagrams.

use bivalent_engine::sim::ProcessId;

/// A message without content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message;

/// The reason for ignoring a send: the receiver does not exist or is the sender itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InvalidReceiver(pub ProcessId);
