//! Tests of Multi-Paxos ballots and logs against the papers.

mod guards;

use super::MultiPaxos;
use super::durability::{ClusterLogs, Durability};
use super::messages::{Entry, Message, SlotValue};
use super::process::Server;
use crate::shared::test_link::{assert_holds, replay};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Protocol, ProtocolText, TimeMachine};
use bivalent_testing::sample_size;
use bivalent_wire::words::Language;
use std::assert_matches;

/// Settings with which nothing happens automatically, and leaders propose only explicit commands.
const MANUAL: [(&str, &str); 2] = [("schedule", "async"), ("commands", "0")];

fn run(set: &[(&str, &str)], interventions: &str, steps: u32) -> TimeMachine<MultiPaxos> {
    let scenario = MultiPaxos.scripted_scenario(set, interventions, 0);
    let mut machine = TimeMachine::new(MultiPaxos, &scenario).expect("it is a run");
    machine.seek(steps);
    machine
}

/// Runs a built-in scenario up to `step`.
fn built_in(name: &str, step: u32) -> TimeMachine<MultiPaxos> {
    let found = MultiPaxos.scenarios().into_iter().find(|one| one.name == name);
    let mut machine =
        TimeMachine::new(MultiPaxos, &found.expect("it is there").scenario).expect("it runs");
    machine.seek(step);
    machine
}

fn servers(machine: &TimeMachine<MultiPaxos>) -> Vec<&Server> {
    let configuration = machine.engine().configuration();
    configuration.process_ids().map(|p| &configuration.state_of(p).process).collect()
}

/// Returns each server's entry at `index` as (ballot, command, is chosen).
fn entries_at(machine: &TimeMachine<MultiPaxos>, index: u32) -> Vec<Option<(u32, u32, bool)>> {
    let held = |server: &&Server| {
        let entry = server.disk.log.get(index)?;
        Some((entry.ballot, entry.content.command().map_or(0, |it| it.0), entry.is_chosen))
    };
    servers(machine).iter().map(held).collect()
}

#[test]
fn figure_8_entry_stays_chosen_on_three_of_five() {
    // p0 has crashed, and p4 has accepted a different entry.
    let machine = built_in("figure-8", 40);
    assert_eq!(
        entries_at(&machine, 2),
        [Some((6, 2, false)), Some((6, 2, false)), None, None, Some((10, 3, false))]
    );
    let machine = built_in("figure-8", 49);
    let chosen = Some((11, 2, true));
    assert_eq!(entries_at(&machine, 2)[..3], [chosen, Some((11, 2, false)), Some((11, 2, false))]);
    let machine = built_in("figure-8", 60);
    assert_eq!(
        entries_at(&machine, 2)[2..],
        [Some((15, 2, false)), Some((15, 2, false)), Some((15, 2, true))]
    );
}

#[test]
fn command_takes_one_round_trip_without_phase_1() {
    let elected = "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1";
    let machine = run(&MANUAL, &format!("{elected};ask.0.command.7;ask.0.command.8"), 7);
    let messages = machine.engine().configuration().buffer.iter();
    let sent = messages.filter(|(_, one)| matches!(one.message, Message::Accept { .. })).count();
    assert_eq!(sent, 8, "one to each other server for each command");
    let interventions = format!("{elected};ask.0.command.7;next.0-9;next.1-2");
    assert_eq!(servers(&run(&MANUAL, &interventions, 8))[0].applied, 0, "two of five");
    let interventions = format!("{interventions};next.0-10;next.2-2");
    assert_eq!(servers(&run(&MANUAL, &interventions, 10))[0].applied, 1, "three of five");
}

#[test]
fn disabling_heartbeats_leaves_no_extra_messages() {
    let elected = "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1";
    for (heartbeats, more) in [("on", 4), ("off", 0)] {
        let machine = run(&[&MANUAL[..], &[("heartbeats", heartbeats)]].concat(), elected, 5);
        // Two prepares have not arrived.
        assert_eq!(machine.engine().configuration().buffer.iter().count(), 2 + more);
    }
}

#[test]
fn new_leader_fills_gaps_with_no_ops() {
    let found = MultiPaxos.scenarios().into_iter().find(|one| one.name == "leave-gaps");
    let control = found.and_then(|one| one.control).expect("it has one");
    let mut machine = TimeMachine::new(MultiPaxos, &control).expect("it runs");
    machine.seek(control.at);
    let log: Vec<_> =
        servers(&machine)[1].disk.log.entries_after(0).map(|(_, it)| it.content).collect();
    assert_eq!(log, [SlotValue::NoOp, SlotValue::Command(Value(2))]);
}

#[test]
fn initial_logs_keep_majority_accepted_entries() {
    let machine = built_in("given-logs", 0);
    let ballots =
        |index| entries_at(&machine, index).iter().map(|it| it.map(|it| it.0)).collect::<Vec<_>>();
    assert_eq!(ballots(1), [Some(4), Some(4), Some(1)]);
    assert_eq!(ballots(2), [Some(2), None, None]);
    let outlook = ClusterLogs::new(machine.engine());
    let fates =
        (1..=3).map(|index| outlook.durability(index, outlook.distinct_entries(index)[0].content));
    let fates: Vec<Durability> = fates.collect();
    assert_matches!(
        fates[..],
        [Durability::Chosen, Durability::CanChange(_), Durability::Chosen],
        "{fates:?}"
    );
    let machine = built_in("given-logs", 10);
    let chosen = |(_, it): (u32, Entry)| it.is_chosen.then_some(it.content.command());
    let log: Vec<_> = servers(&machine)[2].disk.log.entries_after(0).map(chosen).collect();
    assert_eq!(log, [Some(Some(Value(401))), Some(None), Some(Some(Value(203)))]);
}

#[test]
fn slot_learned_during_phase_1_stays_chosen_and_reaches_every_follower() {
    let link = "#v1/multi-paxos?n=3&schedule=async&do=ask.2.lead;next.2-2;next.1-1;next.2-4;\
        next.1-2;fire.2-2;next.2-5;next.0-1;ask.0.lead;next.2-7;next.0-2;next.1-3;drop.0-4;\
        drop.0-5;drop.2-6;ask.0.lead;schedule.timed&at=600";
    let machine = replay(MultiPaxos, link);
    assert_holds(&machine, &["progress"]);
    assert!(entries_at(&machine, 1).iter().all(|it| matches!(it, Some((_, _, true)))));
}

#[test]
fn leader_ignores_a_rejection_that_names_its_own_ballot() {
    let link = "#v1/multi-paxos?n=3&schedule=async&do=ask.0.lead;ask.0.lead;next.0-3;next.1-1;\
        next.0-1;next.1-2&at=6";
    let machine = replay(MultiPaxos, link);
    let leader = servers(&machine)[0];
    assert!(leader.is_leader());
    assert_eq!((leader.ballot(), leader.highest_seen), (Some(4), 4));
}

const HEAL_ALL: &str = "2500:join;link.all.0.0.0;recover.0;recover.1;recover.2;recover.3;recover.4";

#[test]
fn entries_classified_as_chosen_survive_random_faults() {
    let mut tried = [0; 3];
    for seed in 0..sample_size(4, 40) {
        let seed = seed.to_string();
        let set = [("storm", "30"), ("loss", "100"), ("dup", "100"), ("seed", &*seed)];
        let mut machine = run(&set, HEAL_ALL, 0);
        let mut staying: Vec<(u32, SlotValue)> = Vec::new();
        for step in (100..2500).step_by(40) {
            machine.seek(step);
            let outlook = ClusterLogs::new(machine.engine());
            for index in outlook.max_length().saturating_sub(4) + 1..=outlook.max_length() {
                for entry in outlook.distinct_entries(index) {
                    match outlook.durability(index, entry.content) {
                        Durability::Chosen => staying.push((index, entry.content)),
                        Durability::CanChange(_) => tried[1] += 1,
                        Durability::Lost | Durability::Undetermined => tried[2] += 1,
                    }
                }
            }
        }
        machine.seek(4_500);
        for (index, content) in staying {
            let has_it =
                |it: &&Server| it.disk.log.get(index).is_some_and(|it| it.content == content);
            assert!(
                servers(&machine).iter().all(has_it),
                "{seed}: {content:?} at {index} was lost"
            );
            tried[0] += 1;
        }
    }
    assert!(tried[0] > sample_size(50, 500) && tried[1] > sample_size(0, 20), "{tried:?}");
}

#[test]
fn analysis_reports_which_entries_can_change() {
    let machine = built_in("figure-8", 40);
    let account = MultiPaxos
        .progress_summary(machine.engine(), None, Language::English)
        .expect("there is one");
    let lines: Vec<&str> = account.parts[1].lines.iter().map(|line| &*line.text).collect();
    assert!(lines[0].starts_with("slot 1: no"), "{lines:?}");
    // A leader that asks p1, p2 and p3 learns only of p0's entry. One that asks p2, p3 and p4
    // learns only of the other.
    let can_change = |value| format!("{} in slot 2: yes", Value(value));
    assert!(
        lines[1].starts_with(&can_change(3)) && lines[2].starts_with(&can_change(2)),
        "{lines:?}"
    );
    let machine = built_in("figure-8", 49);
    let account = MultiPaxos
        .progress_summary(machine.engine(), None, Language::English)
        .expect("there is one");
    assert!(account.parts[1].lines[0].text.starts_with("slots 1 to 2: no"), "{account:?}");
}
