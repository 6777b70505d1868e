//! Tests that DLS is safe before the global stabilization time and meets its deadline afterwards.

use super::Dls;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_testing::sample_size;

/// Runs a scenario and returns the final status of each property.
fn run_to_end(seed: u32, set: &[(&str, &str)]) -> Vec<(&'static str, VerdictStatus)> {
    let seed = seed.to_string();
    let scenario = Dls.scripted_scenario(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = TimeMachine::new(Dls, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    machine.state().statuses().collect()
}

#[test]
fn all_decide_within_the_bound_after_gst() {
    for seed in 0..sample_size(4, 60) {
        for set in [
            &[("n", "5"), ("values", "distinct")][..],
            &[("n", "4"), ("loss", "150"), ("dup", "150"), ("storm", "6")],
            &[("n", "5"), ("schedule", "gst.2000")],
            &[("n", "5"), ("crashes", "stop"), ("storm", "8")],
        ] {
            let statuses = run_to_end(seed, set);
            assert!(
                statuses.iter().all(|(_, it)| *it == VerdictStatus::Holds),
                "{seed} {set:?}: {statuses:?}"
            );
        }
    }
}
