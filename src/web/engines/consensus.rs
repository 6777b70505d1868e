//! The small engine for atomic commit and the other single-value consensus protocols.

use bivalent_playground::parts::{RUNS, protocols};

fn main() {
    RUNS.link();
    protocols::commit::PART.link();
    protocols::initially_dead::PART.link();
    protocols::ben_or::PART.link();
    protocols::chandra_toueg::PART.link();
    protocols::dls::PART.link();
    bivalent_web::serve_small();
}
