//! Tests that the protocol terminates if all faulty processes are dead from the start.

use super::InitiallyDead;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};

fn run_to_end(
    set: &[(&str, &str)],
    interventions: &str,
) -> (Vec<(&'static str, VerdictStatus)>, u32) {
    let scenario = InitiallyDead.scripted_scenario(set, interventions, 0);
    let mut machine = TimeMachine::new(InitiallyDead, &scenario).expect("it is a run");
    while machine.step() < 20_000 && machine.advance() {}
    (machine.state().statuses().collect(), machine.step())
}

#[test]
fn live_processes_decide_with_any_dead_minority() {
    for seed in 0..60 {
        let seed = seed.to_string();
        for (n, dead) in
            [("3", "1:crash.0"), ("5", "1:crash.1;crash.4"), ("6", "1:crash.0;crash.5"), ("5", "")]
        {
            let dead_from_the_beginning = ("crashes", "stop.lost.lost.lost");
            let set = [("n", n), ("schedule", "async"), ("seed", &*seed), dead_from_the_beginning];
            let (statuses, _) = run_to_end(&set, dead);
            assert!(
                statuses.iter().all(|(_, it)| *it == VerdictStatus::Holds),
                "{seed} {n}: {statuses:?}"
            );
        }
        let (statuses, _) =
            run_to_end(&[("n", "5"), ("loss", "200"), ("dup", "200"), ("seed", &*seed)], "");
        assert!(statuses.iter().all(|(_, it)| *it == VerdictStatus::Holds), "{seed}: {statuses:?}");
    }
}

#[test]
fn each_process_sends_two_messages_to_every_other() {
    for n in [3, 4, 7] {
        let (_, steps) = run_to_end(&[("n", &n.to_string())], "");
        assert_eq!(steps, 2 * n * (n - 1), "each arrives in a step");
    }
}
