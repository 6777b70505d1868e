//! The small engine for two-phase commit and the consensus protocols without one of their own.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Consensus);
    bivalent_web::serve_small();
}
