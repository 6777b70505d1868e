//! Tests of the grant order and message counts against the paper.

use super::MutualExclusion;
use super::messages::MutexOutput;
use super::process::{Bug, MutexProcess};
use crate::shared::ordering::Timestamp;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{LoggedEffect, Protocol, TimeMachine};
use bivalent_engine::sim::{Event, ProcessId};

/// Runs a scenario to its end.
fn run_to_end(set: &[(&str, &str)], interventions: &str) -> TimeMachine<MutualExclusion> {
    let mut machine = TimeMachine::new(
        MutualExclusion,
        &MutualExclusion.scripted_scenario(set, interventions, 0),
    )
    .expect("it is a run");
    while machine.advance() {}
    machine
}

fn statuses(machine: &TimeMachine<MutualExclusion>) -> [VerdictStatus; 3] {
    let all: Vec<VerdictStatus> = machine.state().statuses().map(|(_, status)| status).collect();
    all.try_into().expect("there are three lanes")
}

fn happenings(machine: &TimeMachine<MutualExclusion>) -> Vec<LoggedEffect<MutexProcess>> {
    (0..=machine.step()).flat_map(|step| machine.log().effects(step)).cloned().collect()
}

fn sent(machine: &TimeMachine<MutualExclusion>) -> u32 {
    let all = happenings(machine).into_iter();
    all.filter(|done| matches!(done, LoggedEffect::Sent { .. })).count() as u32
}

/// The requests in the order in which they were granted.
fn granted(machine: &TimeMachine<MutualExclusion>) -> Vec<Timestamp> {
    let mut waiting: Vec<Timestamp> = Vec::new();
    let mut granted = Vec::new();
    for done in happenings(machine) {
        match done {
            LoggedEffect::Output(_, MutexOutput::Requests(stamp)) => waiting.push(stamp),
            LoggedEffect::Output(p, MutexOutput::Enters) => {
                let index = waiting.iter().position(|it| it.process == p).expect("it has asked");
                granted.push(waiting.swap_remove(index));
            }
            _ => {}
        }
    }
    assert!(waiting.is_empty(), "{waiting:?}");
    granted
}

#[test]
fn grants_follow_timestamps_despite_reordering_and_duplicates() {
    for seed in 0..200 {
        let n = (seed % 6 + 1).to_string();
        let seed = seed.to_string();
        let schedule = if seed.len() % 2 == 0 { "async" } else { "timed" };
        let set = [
            ("n", &*n),
            ("seed", &*seed),
            ("schedule", schedule),
            ("dup", "200"),
            ("reorder", "400"),
        ];
        let machine = run_to_end(&set, "");
        assert_eq!(statuses(&machine), [VerdictStatus::Holds; 3], "{n} {seed}");
        let granted = granted(&machine);
        assert!(granted.is_sorted(), "{n} {seed}: {granted:?}");
        assert_eq!(granted.len() as u32, 2 * n.parse::<u32>().expect("a number"));
    }
}

#[test]
fn each_request_costs_three_messages_per_peer() {
    for n in [1, 2, 3, 5, 12] {
        let machine = run_to_end(&[("n", &n.to_string()), ("turns", "3")], "");
        assert_eq!(sent(&machine), 3 * (n - 1) * 3 * n, "{n}");
    }
}

#[test]
fn omitting_acks_costs_two_to_three_messages_per_peer() {
    let mut fewest = u32::MAX;
    for seed in 0..50 {
        let n = 5;
        let turns = 3;
        let seed = seed.to_string();
        let set =
            [("seed", &*seed), ("turns", "3"), ("spare", "on"), ("pause", "1"), ("stay", "1")];
        let machine = run_to_end(&set, "");
        assert_eq!(statuses(&machine), [VerdictStatus::Holds; 3], "{seed}");
        let sent = sent(&machine);
        assert!((2 * (n - 1) * n * turns..=3 * (n - 1) * n * turns).contains(&sent), "{sent}");
        fewest = fewest.min(sent);
    }
    assert!(fewest < 170, "contention spares every sixth ACK at least: {fewest}");
}

#[test]
fn next_process_enters_one_message_after_release() {
    let machine = run_to_end(&[("n", "3"), ("turns", "1"), ("pause", "1"), ("stay", "1000")], "");
    let mut left = None;
    let mut followed = 0;
    for step in 0..=machine.step() {
        for done in machine.log().effects(step) {
            match done {
                LoggedEffect::Output(p, MutexOutput::Leaves) => left = Some(*p),
                LoggedEffect::Output(_, MutexOutput::Enters) => {
                    let before = left.take();
                    let record = machine.log().step_record(step).expect("it is logged");
                    let Event::Deliver { id, .. } = record.event else { continue };
                    followed += u32::from(Some(id.from) == before);
                }
                _ => {}
            }
        }
    }
    assert_eq!(followed, 2, "two of three had to wait for a release");
}

#[test]
fn crash_or_lost_message_blocks_progress() {
    for crashes in ["stop", "stable"] {
        let machine = run_to_end(&[("n", "3"), ("crashes", crashes)], "1:crash.2;60:recover.2");
        assert_eq!(
            statuses(&machine),
            [VerdictStatus::Holds, VerdictStatus::Holds, VerdictStatus::Impossible]
        );
        assert!(
            !machine
                .engine()
                .configuration()
                .process_ids()
                .any(|p| { machine.engine().configuration().state_of(p).process.holds_resource() })
        );
    }
    let machine =
        run_to_end(&[("n", "3"), ("turns", "0")], "1:ask.0.request;drop.0-1;ask.1.request");
    assert_eq!(
        statuses(&machine)[2],
        VerdictStatus::Impossible,
        "nobody sends a lost message again"
    );
}

#[test]
fn removes_first_bug_is_harmful_only_with_withdrawals() {
    for seed in 0..300 {
        let seed = seed.to_string();
        let set = [("n", "4"), ("seed", &*seed), ("schedule", "async"), ("bug", "removes-first")];
        assert_eq!(statuses(&run_to_end(&set, "")), [VerdictStatus::Holds; 3], "{seed}");
    }
    let bug = Bug::RemovesFirst;
    let is_harmful = |seed: u32| {
        let seed = seed.to_string();
        let set = [("n", "4"), ("seed", &*seed), ("patience", "40"), ("bug", "removes-first")];
        let machine = run_to_end(&set, "");
        assert_eq!(machine.engine().configuration().state_of(ProcessId(0)).process.config.bug, bug);
        statuses(&machine)[0] == VerdictStatus::Violated
    };
    assert!((0..100).any(is_harmful));
}
