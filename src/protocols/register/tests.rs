//! Consistency tests of the ABD register under random delays, message loss and duplication.

use super::Register;
use crate::shared::test_link::{assert_holds, replay};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, Scenario, TimeMachine};

fn final_statuses(scenario: &Scenario) -> Vec<(&'static str, VerdictStatus)> {
    let mut machine = TimeMachine::new(Register, scenario).expect("it is a run of a register");
    while machine.step() < 2000 && machine.advance() {}
    machine.state().statuses().collect()
}

fn scenario(seed: u32, set: &[(&str, &str)]) -> Scenario {
    let seed = seed.to_string();
    Register.scripted_scenario(&[&[("seed", seed.as_str())], set].concat(), "", 0)
}

#[test]
fn register_is_linearizable_despite_loss_and_duplicates() {
    for seed in 0..60 {
        let storm = [("n", "5"), ("operations", "8"), ("loss", "150"), ("dup", "150")];
        let statuses = final_statuses(&scenario(seed, &storm));
        assert!(
            statuses.iter().all(|(_, status)| *status == VerdictStatus::Holds),
            "seed {seed}: {statuses:?}"
        );
    }
}

#[test]
fn key_value_store_is_linearizable() {
    for seed in 0..30 {
        let storm = [("n", "5"), ("registers", "two"), ("operations", "8"), ("loss", "150")];
        let statuses = final_statuses(&scenario(seed, &storm));
        assert!(
            statuses.iter().all(|(_, status)| *status == VerdictStatus::Holds),
            "seed {seed}: {statuses:?}"
        );
    }
}

#[test]
fn local_reads_are_sequentially_consistent_but_not_linearizable() {
    let set =
        [("n", "4"), ("operations", "20"), ("pause", "1"), ("jitter", "200"), ("bug", "own-copy")];
    let mut late = 0;
    for seed in 0..60 {
        let statuses = final_statuses(&scenario(seed, &set));
        assert_ne!(statuses[1], ("sequential", VerdictStatus::Violated), "seed {seed}");
        late += u32::from(statuses[0] == ("linearizable", VerdictStatus::Violated));
    }
    assert!(late > 10, "{late} of 60 runs are not linearizable");
}

#[test]
fn restarted_writer_without_a_replica_does_not_reuse_its_version() {
    let link = "#v1/register?n=4&copies=3&operations=0&schedule=async&do=ask.3.write;next.3-1;\
        next.3-2;next.0-1;next.1-1;next.3-4;crash.3;recover.3;ask.3.write;next.3-8;next.3-9;\
        next.1-2;next.2-1;next.3-10;next.3-11;next.0-3;next.1-3;ask.0.read;next.0-5;next.2-2;\
        next.0-7;next.2-3;ask.1.read;next.1-5;next.2-4;next.1-7;next.2-5&at=27";
    let machine = replay(Register, link);
    assert_holds(&machine, &["linearizable"]);

    let returned = machine.state().operation_history().into_iter().filter(|it| it.end.is_some());
    assert_eq!(returned.count(), 3, "the second write and both reads");
}
