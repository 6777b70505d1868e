//! The small engine for Raft and Multi-Paxos, whose scenarios are compared side by side.

use bivalent_playground::parts::{RUNS, protocols};

fn main() {
    RUNS.link();
    protocols::raft::PART.link();
    protocols::multi_paxos::PART.link();
    bivalent_web::serve_small();
}
