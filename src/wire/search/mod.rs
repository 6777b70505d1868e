//! The model checker's parameters and results.

pub(crate) mod budget;
pub(crate) mod cause;
pub(crate) mod explore;
pub(crate) mod judge;
pub(crate) mod observations;
pub(crate) mod plan;
pub(crate) mod result_table;
pub(crate) mod simulation;
pub(crate) mod summary;
pub(crate) mod valence;
