//! Checks Bivalent against outside evidence: [`papers`] reproduces published figures, and [`refute`]
//! compares the verdicts of random runs with independent oracles.

pub mod papers;
pub mod refute;
