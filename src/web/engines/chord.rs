//! The small engine for Chord and Kademlia as ordinary runs.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Chord);
    bivalent_web::serve_small();
}
