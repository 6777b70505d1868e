//! The small engine for the remaining built-in protocols.

use bivalent_playground::parts::{RUNS, protocols};

fn main() {
    RUNS.link();
    protocols::lamport_clocks::PART.link();
    protocols::mutual_exclusion::PART.link();
    protocols::total_order::PART.link();
    protocols::physical_clocks::PART.link();
    protocols::diagram::PART.link();
    protocols::ring::PART.link();
    protocols::register::PART.link();
    protocols::primary_backup::PART.link();
    protocols::memory::PART.link();
    bivalent_web::serve_small();
}
