//! Helpers of tests and benchmarks.

pub mod exhaustive;
pub mod rival;
pub mod sweep;
pub mod variants;
