//! The small engine for replicated stores.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Stores);
    bivalent_web::serve_small();
}
