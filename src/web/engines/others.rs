//! The small engine for the remaining built-in protocols.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Others);
    bivalent_web::serve_small();
}
