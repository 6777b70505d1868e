//! The small engine for the home page and Paxos.

use bivalent_playground::parts::{RUNS, protocols};

fn main() {
    RUNS.link();
    protocols::attempts::PART.link();
    protocols::paxos::PART.link();
    bivalent_web::serve_small();
}
