//! The search for counterexamples: its form and its pool of workers.

pub mod form;
pub mod pool;
