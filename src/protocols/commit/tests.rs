//! Tests of two-phase commit.

mod guards;

use super::TwoPhaseCommit;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_testing::sample_size;
use bivalent_wire::words::Language;

/// Runs a scenario. Returns the final status of each property and the outcome at each process.
fn run_to_end(
    set: &[(&str, &str)],
    interventions: &str,
) -> (Vec<(&'static str, VerdictStatus)>, Vec<Option<u32>>) {
    let scenario = TwoPhaseCommit.scripted_scenario(set, interventions, 0);
    let mut machine = TimeMachine::new(TwoPhaseCommit, &scenario).expect("it is a run");
    while machine.step() < 3_000 && machine.advance() {}
    let configuration = machine.engine().configuration();
    let outcome = |p| super::logged_outcome(&configuration.state_of(p).stable).map(|it| it as u32);
    (machine.state().statuses().collect(), configuration.process_ids().map(outcome).collect())
}

fn status(statuses: &[(&'static str, VerdictStatus)], name: &str) -> VerdictStatus {
    statuses.iter().find(|(property, _)| *property == name).expect("there is this lane").1
}

#[test]
fn commits_if_and_only_if_all_vote_yes() {
    for n in ["1", "2", "5", "9"] {
        for against in ["0", "1"] {
            for seed in ["1", "2", "3"] {
                let (statuses, ends) =
                    run_to_end(&[("n", n), ("against", against), ("seed", seed)], "");
                let outcome = u32::from(against == "0");
                assert!(ends.iter().all(|it| *it == Some(outcome)), "{n} {against}: {ends:?}");
                assert!(
                    statuses.iter().all(|(_, it)| *it == VerdictStatus::Holds),
                    "{n}: {statuses:?}"
                );
            }
        }
    }
}

#[test]
fn random_faults_preserve_safety_and_recovery_terminates() {
    let back = "4000:join;link.all.0.0.0;recover.0;recover.1;recover.2;recover.3";
    for seed in 0..sample_size(20, 200) {
        let seed = seed.to_string();
        let set = [("n", "4"), ("storm", "20"), ("loss", "150"), ("dup", "100"), ("seed", &*seed)];
        let scenario = TwoPhaseCommit.scripted_scenario(&set, back, 0);
        let mut machine = TimeMachine::new(TwoPhaseCommit, &scenario).expect("it is a run");
        while machine.step() < 8_000 && machine.advance() {}
        let statuses: Vec<_> = machine.state().statuses().collect();
        let has_ended = status(&statuses, "termination") == VerdictStatus::Holds;
        let is_kept = ["agreement", "unanimity"]
            .iter()
            .all(|it| status(&statuses, it) == VerdictStatus::Holds);
        let why = machine.properties(Language::English);
        assert!(has_ended && is_kept, "{seed}: {why:?}");
    }
}

#[test]
fn participants_block_until_recovery_or_heuristic_decision() {
    let blocked = "3:crash.0";
    let (statuses, ends) = run_to_end(&[("n", "3")], blocked);
    assert_eq!((status(&statuses, "termination"), ends), (VerdictStatus::Pending, vec![None; 3]));
    let (_, ends) = run_to_end(&[("n", "3")], &format!("{blocked};60:recover.0"));
    assert_eq!(ends, [Some(0); 3], "what is not in the log was not decided");
    let (statuses, ends) = run_to_end(
        &[("n", "3"), ("crashes", "stop")],
        &format!("{blocked};60:ask.1.commit;ask.2.commit"),
    );
    assert_eq!(ends, [None, Some(1), Some(1)]);
    assert_eq!(status(&statuses, "assumptions"), VerdictStatus::Impossible);
}
