//! Explicit-state model checking over states encoded as integers.
//!
//! A global state is a vector of ids: the local state of each process, the remaining fault budget
//! ([`Budget`]), the state of the monitors, and the messages in transit in increasing order. A
//! [`Model`] computes the transitions of a process once for each pair of local state and message,
//! and [`Tables`] caches them. Seven million states of Paxos need a few thousand such calls; the
//! rest is arithmetic.
//!
//! This is a separate crate because it is compiled for speed, while the rest of the page is
//! compiled for size.
#![warn(missing_docs)]

mod answers;
mod beam;
mod budget;
mod closure;
mod ends;
mod frontier;
mod merge;
mod partial_order;
mod seen;
mod share;
mod symmetry;
mod tables;
mod walk;
mod wander;

pub use beam::Beam;
pub use budget::Budget;
pub use closure::{Beginning, Closure};
pub use ends::End;
pub use seen::Seen;
pub use share::Visit;
pub use tables::{Id, Model, Outcome, Tables};
pub use walk::{Progress, Step, Walk};
pub use wander::Wandered;
