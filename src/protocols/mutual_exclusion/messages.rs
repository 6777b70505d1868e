//! The messages, timers, input and outputs of Lamport's mutual exclusion.

pub use crate::shared::ordering::Reason;
use crate::shared::ordering::{self, Timestamp};
use std::sync::Arc;

pub type Message = ordering::Message<Body>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Body {
    pub kind: MessageKind,
    /// The vector clock of the requests that happened before this message. Only the property
    /// monitors use it.
    pub past: RequestClock,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageKind {
    Request,
    Ack,
    Release,
    /// Permission to use the resource, sent only in the faulty variant with a central scheduler.
    Grant,
}

/// A vector clock of requests: the number of each process's requests that happened before. The
/// monitor uses it to check the order of grants.
pub type RequestClock = Arc<[u32]>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The process makes its next request.
    NextRequest,
    /// The process releases the resource.
    Leave,
    /// The process withdraws its request.
    GiveUp,
}

/// The input that makes a process request the resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RequestInput;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MutexOutput {
    Requests(Timestamp),
    Enters,
    Leaves,
    GivesUp,
    /// A message arrived out of order and was buffered.
    Buffered,
}
