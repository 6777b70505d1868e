//! The messages, timers and outputs of physical clock synchronization.

/// A message that carries the sender's clock reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The sender's clock reading when it sent the message, in microseconds.
    pub timestamp: i64,
}

/// The periodic timer for sending the time to the neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SyncTimer;

/// The input type, which is empty: this protocol takes no requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {}

/// An event: the process adjusted its clock by this many microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClockAdjusted(pub i64);

/// The reason for ignoring a message: the receiver's clock is not behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NotBehind;
