//! Tests of the verdicts against reference histories and brute force.

mod brute;
mod golden;
mod incremental;
mod random;
mod weaker;
