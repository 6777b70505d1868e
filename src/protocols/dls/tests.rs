//! Tests that DLS is safe before the global stabilization time and meets its deadline afterwards.

use super::Dls;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};

/// Runs a scenario and returns the final status of each property.
fn end(seed: u32, set: &[(&str, &str)]) -> Vec<(&'static str, Status)> {
    let seed = seed.to_string();
    let scenario = Dls.arranged(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = Machine::new(Dls, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    machine.moment().statuses().collect()
}

#[test]
fn all_decide_by_the_deadline_whatever_was_before() {
    for seed in 0..60 {
        for set in [
            &[("n", "5"), ("values", "distinct")][..],
            &[("n", "4"), ("loss", "150"), ("dup", "150"), ("storm", "6")],
            &[("n", "5"), ("schedule", "gst.2000")],
            &[("n", "5"), ("crashes", "stop"), ("storm", "8")],
        ] {
            let lanes = end(seed, set);
            assert!(lanes.iter().all(|(_, it)| *it == Status::Holds), "{seed} {set:?}: {lanes:?}");
        }
    }
}
