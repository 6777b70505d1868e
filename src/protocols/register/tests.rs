//! Consistency tests of the ABD register under random delays, message loss and duplication.

use super::Register;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol, Scenario};

fn at_the_end(scenario: &Scenario) -> Vec<(&'static str, Status)> {
    let mut machine = Machine::new(Register, scenario).expect("it is a run of a register");
    while machine.step() < 2000 && machine.advance() {}
    machine.moment().statuses().collect()
}

fn scenario(seed: u32, set: &[(&str, &str)]) -> Scenario {
    let seed = seed.to_string();
    Register.arranged(&[&[("seed", seed.as_str())], set].concat(), "", 0)
}

#[test]
fn copies_look_like_one_whatever_is_lost_or_comes_twice() {
    for seed in 0..60 {
        let storm = [("n", "5"), ("operations", "8"), ("loss", "150"), ("dup", "150")];
        let lanes = at_the_end(&scenario(seed, &storm));
        assert!(lanes.iter().all(|(_, status)| *status == Status::Holds), "seed {seed}: {lanes:?}");
    }
}

#[test]
fn a_store_with_keys_looks_like_one_copy_too() {
    for seed in 0..30 {
        let storm = [("n", "5"), ("registers", "two"), ("operations", "8"), ("loss", "150")];
        let lanes = at_the_end(&scenario(seed, &storm));
        assert!(lanes.iter().all(|(_, status)| *status == Status::Holds), "seed {seed}: {lanes:?}");
    }
}

#[test]
fn own_copies_are_sequentially_consistent_and_often_not_linearizable() {
    let set =
        [("n", "4"), ("operations", "20"), ("pause", "1"), ("jitter", "200"), ("bug", "own-copy")];
    let mut late = 0;
    for seed in 0..60 {
        let lanes = at_the_end(&scenario(seed, &set));
        assert_ne!(lanes[1], ("sequential", Status::Violated), "seed {seed}");
        late += u32::from(lanes[0] == ("linearizable", Status::Violated));
    }
    assert!(late > 10, "{late} of 60 runs are not linearizable");
}
