//! The small engine for PBFT.

use bivalent_playground::parts::{RUNS, protocols};

fn main() {
    RUNS.link();
    protocols::pbft::PART.link();
    bivalent_web::serve_small();
}
