//! The model checker: searches for counterexamples, starting from the current state of a
//! simulation.
//!
//! [`explore`] presents a protocol as a transition system, [`Driver`] runs searches on it and
//! describes their results, and [`flp`] is the adversary of the FLP proof.
//!
//! `docs/search-method.md` explains how the searches work together.

mod decision;
mod driver;
mod experiment;
pub mod explore;
pub mod flp;
mod simulation;

#[cfg(feature = "cli")]
pub use bivalent_statespace::{Cluster, Network};
pub use driver::{Driver, PausedProof};
#[cfg(feature = "cli")]
pub use driver::{EarlyStop, ParallelOptions, ParallelResult, SearchProgress};
