//! Tests of the protocols and their verdicts, in whole runs.

mod backoff;
mod badges;
pub mod calls;
mod chosen;
mod clocks;
mod cpython;
mod event_lines;
mod first_moves;
mod outcomes;
mod paxos;
mod pbft;
mod programs;
mod raft;
mod raft_figures;
mod reasons;
mod refute;
mod scenarios;
mod sentences;
mod shared_names;
mod side_by_side;
mod snapshots;
mod survivors;
pub mod verdicts;
