//! The small engine for the home page and Paxos.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Paxos);
    bivalent_web::serve_small();
}
