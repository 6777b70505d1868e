//! The small engine for Raft and Multi-Paxos, whose scenarios are compared side by side.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Raft);
    bivalent_web::serve_small();
}
