//! Tests that false suspicions cost rounds but never prevent a decision.

use super::ChandraToueg;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario. Returns the final status of each property and the final round of p0, the first
/// coordinator.
fn run_to_end(seed: u32, set: &[(&str, &str)]) -> (Vec<(&'static str, VerdictStatus)>, u32) {
    let seed = seed.to_string();
    let scenario =
        ChandraToueg.scripted_scenario(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = TimeMachine::new(ChandraToueg, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    let first = machine.engine().configuration().state_of(ProcessId(0));
    (machine.state().statuses().collect(), first.process.state.round)
}

#[test]
fn all_decide_despite_false_suspicions() {
    for seed in 0..40 {
        for set in [
            &[("n", "5"), ("patience", "1")][..],
            &[("n", "4"), ("loss", "150"), ("dup", "150"), ("storm", "6")],
        ] {
            let (statuses, _) = run_to_end(seed, set);
            assert!(
                statuses.iter().all(|(_, it)| *it == VerdictStatus::Holds),
                "{seed} {set:?}: {statuses:?}"
            );
        }
    }
}

#[test]
fn first_round_decides_without_suspicions() {
    assert!((0..40).all(|seed| run_to_end(seed, &[("n", "5")]).1 == 1));
}
