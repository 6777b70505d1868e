//! Messages without content, and what a process can be asked for.

use bivalent_engine::sim::ProcessId;

/// A message without content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message;

/// What can be asked of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// An internal event.
    Event,
    /// A message to this process.
    Send(ProcessId),
}

/// A request was ignored: this is no process, or the one that was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NotAnother(pub ProcessId);
