//! The small engine for replicated stores, and for histories of operations.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Stores);
    parts::HISTORIES.link();
    bivalent_web::serve_small();
}
