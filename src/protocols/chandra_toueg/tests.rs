//! Tests that false suspicions cost rounds but never prevent a decision.

use super::ChandraToueg;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario. Returns the final status of each property and the final round of p0, the first
/// coordinator.
fn end(seed: u32, set: &[(&str, &str)]) -> (Vec<(&'static str, Status)>, u32) {
    let seed = seed.to_string();
    let scenario = ChandraToueg.arranged(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = Machine::new(ChandraToueg, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    let first = machine.engine().configuration().slot(ProcessId(0));
    (machine.moment().statuses().collect(), first.process.memory.round)
}

#[test]
fn all_decide_however_wrong_suspicions_are_at_first() {
    for seed in 0..40 {
        for set in [
            &[("n", "5"), ("patience", "1")][..],
            &[("n", "4"), ("loss", "150"), ("dup", "150"), ("storm", "6")],
        ] {
            let (lanes, _) = end(seed, set);
            assert!(lanes.iter().all(|(_, it)| *it == Status::Holds), "{seed} {set:?}: {lanes:?}");
        }
    }
}

#[test]
fn the_first_round_is_enough_when_nobody_is_suspected() {
    assert!((0..40).all(|seed| end(seed, &[("n", "5")]).1 == 1));
}
