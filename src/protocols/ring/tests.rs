//! Tests of the ring election against the paper's message counts.

use super::Ring;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Happening, Machine, Protocol};
use bivalent_engine::sim::ProcessId;

/// Runs a scenario to its end.
fn ended(set: &[(&str, &str)], acts: &str) -> Machine<Ring> {
    let mut machine = Machine::new(Ring, &Ring.arranged(set, acts, 0)).expect("it is a run");
    while machine.advance() {}
    machine
}

fn statuses(machine: &Machine<Ring>) -> [Status; 2] {
    let all: Vec<Status> = machine.moment().statuses().map(|(_, status)| status).collect();
    all.try_into().expect("there are two lanes")
}

fn sent(machine: &Machine<Ring>) -> u32 {
    let all = (0..=machine.step()).flat_map(|step| machine.log().done(step));
    all.filter(|done| matches!(done, Happening::Sent { .. })).count() as u32
}

#[test]
fn as_many_messages_are_sent_as_the_paper_counts() {
    for n in [2, 3, 5, 8, 30] {
        for (numbers, expected) in [("rising", 2 * n - 1), ("falling", n * (n + 1) / 2)] {
            let machine = ended(&[("n", &n.to_string()), ("numbers", numbers)], "");
            assert_eq!(statuses(&machine), [Status::Holds; 2], "{n} {numbers}");
            assert_eq!(sent(&machine), expected + n, "{n} {numbers}, with the announcement");
        }
    }
}

#[test]
fn the_highest_is_elected_whoever_begins_and_however_late_messages_are() {
    for seed in 0..200 {
        let (n, seed) = ((seed % 9 + 1).to_string(), seed.to_string());
        let set = [("n", &*n), ("seed", &*seed), ("schedule", "async"), ("beginners", "1")];
        let machine = ended(&set, "");
        assert_eq!(statuses(&machine), [Status::Holds; 2], "{n} {seed}");
        let configuration = machine.engine().configuration();
        let leader = |p: ProcessId| configuration.slot(p).process.leader;
        assert!(configuration.ids().all(|p| leader(p) == n.parse().ok()), "{n} {seed}");
    }
}

#[test]
fn who_comes_back_begins_anew_and_a_lost_message_can_be_made_up_for() {
    let machine = ended(&[("n", "4"), ("crashes", "stable")], "1:crash.0;20:recover.0");
    assert_eq!(statuses(&machine), [Status::Holds; 2], "p0 has the highest number");
    let machine = ended(&[("n", "4")], "1:drop.0-1");
    assert_eq!(statuses(&machine), [Status::Holds, Status::Pending]);
    let machine = ended(&[("n", "4")], "1:drop.0-1;30:ask.0.begin");
    assert_eq!(statuses(&machine), [Status::Holds; 2]);
}
