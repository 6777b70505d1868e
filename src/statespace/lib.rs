//! Explicit-state model checking over states encoded as integers.
//!
//! A global state is a vector of ids: the local state of each process, the remaining fault budget
//! ([`FaultCounts`]), the state of the monitors, and the messages in transit in increasing order. A
//! [`Model`] computes the transitions of a process once for each pair of local state and message,
//! and [`TransitionTables`] caches them. Seven million states of Paxos need a few thousand such calls; the
//! rest is arithmetic.
//!
//! [`Search`] visits the states of these tables, or of any other [`StateSpace`].
//!
//! This is a separate crate because it is compiled for speed, while the rest of the page is
//! compiled for size.
#![warn(missing_docs)]

mod bisimulation;
mod budget;
mod closure;
mod exhaustive;
mod explorer;
mod frontier;
mod lookup;
mod misses;
#[cfg(feature = "parallel")]
mod parallel;
mod partial_order;
mod space;
mod sparse_row;
mod state_vector;
mod symmetry;
mod table_space;
mod tables;
mod varint;
mod visited;

pub use budget::FaultCounts;
pub use closure::{InitialState, ReachableSet};
pub use exhaustive::{Progress, Search, SearchStatus};
pub use explorer::{Explorer, TraceStep};
pub use misses::{Miss, Misses};
#[cfg(feature = "parallel")]
pub use parallel::{Cluster, Network};
pub use space::{Evaluator, Listing, StateSpace};
pub use tables::{Id, Model, StepOutcome, TransitionTables};
