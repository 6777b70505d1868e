//! The small engine for PBFT.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Pbft);
    bivalent_web::serve_small();
}
