//! Tests of the ring election against the paper's message counts.

use super::Ring;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{LoggedEffect, Protocol, TimeMachine};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario to its end.
fn run_to_end(set: &[(&str, &str)], interventions: &str) -> TimeMachine<Ring> {
    let mut machine = TimeMachine::new(Ring, &Ring.scripted_scenario(set, interventions, 0))
        .expect("it is a run");
    while machine.advance() {}
    machine
}

fn statuses(machine: &TimeMachine<Ring>) -> [VerdictStatus; 2] {
    let all: Vec<VerdictStatus> = machine.state().statuses().map(|(_, status)| status).collect();
    all.try_into().expect("there are two lanes")
}

fn sent(machine: &TimeMachine<Ring>) -> u32 {
    let all = (0..=machine.step()).flat_map(|step| machine.log().effects(step));
    all.filter(|done| matches!(done, LoggedEffect::Sent { .. })).count() as u32
}

#[test]
fn message_counts_match_the_paper() {
    for n in [2, 3, 5, 8, 30] {
        for (numbers, expected) in [("rising", 2 * n - 1), ("falling", n * (n + 1) / 2)] {
            let machine = run_to_end(&[("n", &n.to_string()), ("numbers", numbers)], "");
            assert_eq!(statuses(&machine), [VerdictStatus::Holds; 2], "{n} {numbers}");
            assert_eq!(sent(&machine), expected + n, "{n} {numbers}, with the announcement");
        }
    }
}

#[test]
fn highest_number_wins_under_any_schedule() {
    for seed in 0..200 {
        let n = (seed % 9 + 1).to_string();
        let seed = seed.to_string();
        let set = [("n", &*n), ("seed", &*seed), ("schedule", "async"), ("beginners", "1")];
        let machine = run_to_end(&set, "");
        assert_eq!(statuses(&machine), [VerdictStatus::Holds; 2], "{n} {seed}");
        let configuration = machine.engine().configuration();
        let leader = |p: ProcessId| configuration.state_of(p).process.leader;
        assert!(configuration.process_ids().all(|p| leader(p) == n.parse().ok()), "{n} {seed}");
    }
}

#[test]
fn new_election_recovers_from_crash_or_lost_message() {
    let machine = run_to_end(&[("n", "4"), ("crashes", "stable")], "1:crash.0;20:recover.0");
    assert_eq!(statuses(&machine), [VerdictStatus::Holds; 2], "p0 has the highest number");
    let machine = run_to_end(&[("n", "4")], "1:drop.0-1");
    assert_eq!(statuses(&machine), [VerdictStatus::Holds, VerdictStatus::Pending]);
    let machine = run_to_end(&[("n", "4")], "1:drop.0-1;30:ask.0.begin");
    assert_eq!(statuses(&machine), [VerdictStatus::Holds; 2]);
}
