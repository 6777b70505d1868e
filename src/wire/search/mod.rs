//! The model checker's parameters and results, and the schedule of its rounds.

pub(crate) mod explore;
pub(crate) mod result_table;
pub mod schedule;
pub(crate) mod simulation;
pub(crate) mod valence;
