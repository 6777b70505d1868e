//! The catalogues: scenarios, lessons, papers and the fault-tolerance table.

pub mod counterexample;
pub mod fault_tolerance;
mod filter;
mod lesson_entry;
pub mod lessons;
mod papers;
pub mod scenarios;
