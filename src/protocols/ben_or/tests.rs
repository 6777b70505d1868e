//! Termination tests for Ben-Or's protocol.

use super::BenOr;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Protocol};

/// Runs until all processes have decided, and returns the round of the first decision.
fn first_round(seed: u32, set: &[(&str, &str)]) -> u32 {
    let seed = seed.to_string();
    let scenario = BenOr.arranged(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = Machine::new(BenOr, &scenario).expect("it is a run");
    let mut first = None;
    while machine.step() < 20_000 {
        let configuration = machine.engine().configuration();
        let all = configuration.ids().map(|p| &configuration.slot(p).process.memory);
        let decided = all.filter(|memory| memory.decided.is_some());
        first = first.or_else(|| decided.map(|memory| memory.stage.round).max());
        if !machine.advance() {
            break;
        }
    }
    let lanes: Vec<_> = machine.moment().statuses().collect();
    assert!(lanes.iter().all(|(_, status)| *status == Status::Holds), "seed {seed}: {lanes:?}");
    first.expect("somebody decides")
}

/// Independent measurements found 2.35 and 3.75 rounds, in a model where a quorum need not include
/// the process itself.
#[test]
fn a_decision_takes_as_many_rounds_as_others_measured() {
    for (n, hundredths) in [("3", 210..260), ("5", 300..390)] {
        let rounds = |seed| first_round(seed, &[("n", n), ("schedule", "async")]);
        let mean = (0..300).map(rounds).sum::<u32>() / 3;
        assert!(hundredths.contains(&mean), "{n} processes need {mean} hundredths of a round");
    }
}

#[test]
fn all_decide_whatever_is_lost_or_comes_twice_and_at_once_if_they_are_of_one_mind() {
    let storm = [("n", "5"), ("loss", "150"), ("dup", "150"), ("storm", "6")];
    (0..40).for_each(|seed| _ = first_round(seed, &storm));
    assert!((0..40).all(|seed| first_round(seed, &[("values", "same")]) == 1));
}
