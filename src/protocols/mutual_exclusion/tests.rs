//! Tests of the grant order and message counts against the paper.

use super::MutualExclusion;
use super::messages::Notice;
use super::process::{Bug, Member};
use crate::ordering::Stamp;
use bivalent_engine::check::Status;
use bivalent_engine::run::{Happening, Machine, Protocol};
use bivalent_engine::sim::{Event, ProcessId};

/// Runs a scenario to its end.
fn ended(set: &[(&str, &str)], acts: &str) -> Machine<MutualExclusion> {
    let mut machine = Machine::new(MutualExclusion, &MutualExclusion.arranged(set, acts, 0))
        .expect("it is a run");
    while machine.advance() {}
    machine
}

fn statuses(machine: &Machine<MutualExclusion>) -> [Status; 3] {
    let all: Vec<Status> = machine.moment().statuses().map(|(_, status)| status).collect();
    all.try_into().expect("there are three lanes")
}

fn happenings(machine: &Machine<MutualExclusion>) -> Vec<Happening<Member>> {
    (0..=machine.step()).flat_map(|step| machine.log().done(step)).cloned().collect()
}

fn sent(machine: &Machine<MutualExclusion>) -> u32 {
    let all = happenings(machine).into_iter();
    all.filter(|done| matches!(done, Happening::Sent { .. })).count() as u32
}

/// The requests in the order in which they were granted.
fn granted(machine: &Machine<MutualExclusion>) -> Vec<Stamp> {
    let mut waiting: Vec<Stamp> = Vec::new();
    let mut granted = Vec::new();
    for done in happenings(machine) {
        match done {
            Happening::Output(_, Notice::Requests(stamp)) => waiting.push(stamp),
            Happening::Output(p, Notice::Enters) => {
                let place = waiting.iter().position(|it| it.process == p).expect("it has asked");
                granted.push(waiting.swap_remove(place));
            }
            _ => {}
        }
    }
    assert!(waiting.is_empty(), "{waiting:?}");
    granted
}

#[test]
fn requests_are_granted_by_timestamp_whatever_the_network_does() {
    for seed in 0..200 {
        let (n, seed) = ((seed % 6 + 1).to_string(), seed.to_string());
        let schedule = if seed.len() % 2 == 0 { "async" } else { "timed" };
        let set = [
            ("n", &*n),
            ("seed", &*seed),
            ("schedule", schedule),
            ("dup", "200"),
            ("reorder", "400"),
        ];
        let machine = ended(&set, "");
        assert_eq!(statuses(&machine), [Status::Holds; 3], "{n} {seed}");
        let granted = granted(&machine);
        assert!(granted.is_sorted(), "{n} {seed}: {granted:?}");
        assert_eq!(granted.len() as u32, 2 * n.parse::<u32>().expect("a number"));
    }
}

#[test]
fn each_turn_takes_three_messages_for_each_other_process() {
    for n in [1, 2, 3, 5, 12] {
        let machine = ended(&[("n", &n.to_string()), ("turns", "3")], "");
        assert_eq!(sent(&machine), 3 * (n - 1) * 3 * n, "{n}");
    }
}

#[test]
fn spared_acks_leave_between_two_and_three() {
    let mut fewest = u32::MAX;
    for seed in 0..50 {
        let (n, turns, seed) = (5, 3, seed.to_string());
        let set =
            [("seed", &*seed), ("turns", "3"), ("spare", "on"), ("pause", "1"), ("stay", "1")];
        let machine = ended(&set, "");
        assert_eq!(statuses(&machine), [Status::Holds; 3], "{seed}");
        let sent = sent(&machine);
        assert!((2 * (n - 1) * n * turns..=3 * (n - 1) * n * turns).contains(&sent), "{sent}");
        fewest = fewest.min(sent);
    }
    assert!(fewest < 170, "contention spares every sixth ACK at least: {fewest}");
}

#[test]
fn the_next_one_enters_one_message_after_the_release() {
    let machine = ended(&[("n", "3"), ("turns", "1"), ("pause", "1"), ("stay", "1000")], "");
    let mut left = None;
    let mut followed = 0;
    for step in 0..=machine.step() {
        for done in machine.log().done(step) {
            match done {
                Happening::Output(p, Notice::Leaves) => left = Some(*p),
                Happening::Output(_, Notice::Enters) => {
                    let before = left.take();
                    let record = machine.log().record(step).expect("it is logged");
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
fn who_is_gone_stops_the_others_and_who_comes_back_takes_no_part() {
    for crashes in ["stop", "stable"] {
        let machine = ended(&[("n", "3"), ("crashes", crashes)], "1:crash.2;60:recover.2");
        assert_eq!(statuses(&machine), [Status::Holds, Status::Holds, Status::Impossible]);
        assert!(
            !machine
                .engine()
                .configuration()
                .ids()
                .any(|p| { machine.engine().configuration().slot(p).process.is_inside() })
        );
    }
    let machine = ended(&[("n", "3"), ("turns", "0")], "1:ask.0.request;drop.0-1;ask.1.request");
    assert_eq!(statuses(&machine)[2], Status::Impossible, "nobody sends a lost message again");
}

#[test]
fn removing_the_first_request_harms_only_if_somebody_gives_up() {
    for seed in 0..300 {
        let seed = seed.to_string();
        let set = [("n", "4"), ("seed", &*seed), ("schedule", "async"), ("bug", "removes-first")];
        assert_eq!(statuses(&ended(&set, "")), [Status::Holds; 3], "{seed}");
    }
    let bug = Bug::RemovesFirst;
    let is_harmful = |seed: u32| {
        let seed = seed.to_string();
        let set = [("n", "4"), ("seed", &*seed), ("patience", "40"), ("bug", "removes-first")];
        let machine = ended(&set, "");
        assert_eq!(machine.engine().configuration().slot(ProcessId(0)).process.rules.bug, bug);
        statuses(&machine)[0] == Status::Violated
    };
    assert!((0..100).any(is_harmful));
}
