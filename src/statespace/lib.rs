//! Explicit-state model checking over configurations that are written as numbers.
//!
//! A configuration is a row: the local state of each process, the rest of the fault [`Budget`], the state of the
//! monitors, and the messages in transit in increasing order. The transitions of a process are computed by a
//! [`Model`] once for each pair of local state and message, and cached in [`Tables`]. Seven million configurations of
//! Paxos need a few thousand such calls; the rest is arithmetic.
//!
//! This is a crate of its own because it is compiled for speed where the rest of the page is compiled for size.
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
