//! Helpers of tests and benchmarks.

pub mod rival;
pub mod sweep;
pub mod variants;
