//! Termination tests for Ben-Or's protocol.

use super::BenOr;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};

/// Runs until all processes have decided, and returns the round of the first decision.
fn first_decision_round(seed: u32, set: &[(&str, &str)]) -> u32 {
    let seed = seed.to_string();
    let scenario = BenOr.scripted_scenario(&[&[("seed", seed.as_str())], set].concat(), "", 0);
    let mut machine = TimeMachine::new(BenOr, &scenario).expect("it is a run");
    let mut first = None;
    while machine.step() < 20_000 {
        let configuration = machine.engine().configuration();
        let all = configuration.process_ids().map(|p| &configuration.state_of(p).process.state);
        let decided = all.filter(|state| state.decided.is_some());
        first = first.or_else(|| decided.map(|state| state.stage.round).max());
        if !machine.advance() {
            break;
        }
    }
    let statuses: Vec<_> = machine.state().statuses().collect();
    assert!(
        statuses.iter().all(|(_, status)| *status == VerdictStatus::Holds),
        "seed {seed}: {statuses:?}"
    );
    first.expect("somebody decides")
}

/// Independent measurements found 2.35 and 3.75 rounds, in a model where a quorum need not include
/// the process itself.
#[test]
#[ignore = "slow"]
fn mean_round_count_matches_reference_measurements() {
    for (n, hundredths) in [("3", 210..260), ("5", 300..390)] {
        let rounds = |seed| first_decision_round(seed, &[("n", n), ("schedule", "async")]);
        let mean = (0..300).map(rounds).sum::<u32>() / 3;
        assert!(hundredths.contains(&mean), "{n} processes need {mean} hundredths of a round");
    }
}

#[test]
fn decides_despite_loss_and_in_one_round_if_unanimous() {
    let storm = [("n", "5"), ("loss", "150"), ("dup", "150"), ("storm", "6")];
    (0..40).for_each(|seed| _ = first_decision_round(seed, &storm));
    assert!((0..40).all(|seed| first_decision_round(seed, &[("values", "same")]) == 1));
}
