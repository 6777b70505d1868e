//! Tests of the model checker.

mod adversary;
mod causes;
mod claims;
mod completeness;
mod coverage;
mod crashes;
mod cross_check;
mod delays;
mod explore;
mod interrupted;
mod liveness;
mod one_judge;
mod parallel;
mod portfolio;
mod program_problems;
mod program_results;
mod program_start;
mod proofs;
mod reductions;
mod series;
mod shipped_programs;
mod stopped_clock;
mod ticks;
mod valency;
