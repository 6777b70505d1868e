//! The messages, timers and outputs of Lamport clocks.

use bivalent_engine::check::StampedEvent;
use bivalent_engine::sim::ProcessId;

/// A message, which carries the timestamp of its send event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The sender's Lamport clock at the time of sending (Tm in Lamport's paper).
    pub timestamp: u64,
}

/// The timer that triggers the next event of the random workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tick;

/// The output that reports an event and its timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TimestampedEvent(pub StampedEvent);

/// The reason why an input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The requested receiver does not exist.
    NoSuchProcess(ProcessId),
}
