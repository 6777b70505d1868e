//! The small engine for Pastry and One-Hop as ordinary runs.

use bivalent_playground::parts::{self, SmallEngine};

fn main() {
    parts::link_runs(SmallEngine::Pastry);
    bivalent_web::serve_small();
}
