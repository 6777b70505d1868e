//! Tests of Multi-Paxos ballots and logs against the papers.

use super::MultiPaxos;
use super::fate::{Fate, Outlook};
use super::messages::{Content, Entry, Message};
use super::process::Server;
use super::scenarios::BY_HAND;
use bivalent_engine::check::Status;
use bivalent_engine::check::Value;
use bivalent_engine::run::{Machine, Protocol, Words};
use bivalent_wire::words::Language;

fn run(set: &[(&str, &str)], acts: &str, steps: u32) -> Machine<MultiPaxos> {
    let scenario = MultiPaxos.arranged(set, acts, 0);
    let mut machine = Machine::new(MultiPaxos, &scenario).expect("it is a run");
    machine.seek(steps);
    machine
}

/// Runs a built-in scenario up to `step`.
fn built_in(name: &str, step: u32) -> Machine<MultiPaxos> {
    let found = MultiPaxos.scenarios().into_iter().find(|one| one.name == name);
    let mut machine =
        Machine::new(MultiPaxos, &found.expect("it is there").scenario).expect("it runs");
    machine.seek(step);
    machine
}

fn servers(machine: &Machine<MultiPaxos>) -> Vec<&Server> {
    let configuration = machine.engine().configuration();
    configuration.ids().map(|p| &configuration.slot(p).process).collect()
}

/// Returns each server's entry at `index` as (ballot, command, is chosen).
fn at(machine: &Machine<MultiPaxos>, index: u32) -> Vec<Option<(u32, u32, bool)>> {
    let held = |server: &&Server| {
        let entry = server.disk.log.get(index)?;
        Some((entry.ballot, entry.content.command().map_or(0, |it| it.0), entry.is_chosen))
    };
    servers(machine).iter().map(held).collect()
}

#[test]
fn in_figure_8_the_old_entry_is_chosen_on_three_of_five_and_stays() {
    // p0 has crashed, and p4 has accepted a different entry.
    let machine = built_in("figure-8", 40);
    assert_eq!(
        at(&machine, 2),
        [Some((6, 2, false)), Some((6, 2, false)), None, None, Some((10, 3, false))]
    );
    let machine = built_in("figure-8", 49);
    let chosen = Some((11, 2, true));
    assert_eq!(at(&machine, 2)[..3], [chosen, Some((11, 2, false)), Some((11, 2, false))]);
    let machine = built_in("figure-8", 60);
    assert_eq!(
        at(&machine, 2)[2..],
        [Some((15, 2, false)), Some((15, 2, false)), Some((15, 2, true))]
    );
}

#[test]
fn a_command_takes_a_round_trip_and_phase_1_none() {
    let elected = "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1";
    let machine = run(&BY_HAND, &format!("{elected};ask.0.command.7;ask.0.command.8"), 7);
    let messages = machine.engine().configuration().buffer.iter();
    let sent = messages.filter(|(_, one)| matches!(one.message, Message::Accept { .. })).count();
    assert_eq!(sent, 8, "one to each other server for each command");
    let acts = format!("{elected};ask.0.command.7;next.0-9;next.1-2");
    assert_eq!(servers(&run(&BY_HAND, &acts, 8))[0].applied, 0, "two of five");
    let acts = format!("{acts};next.0-10;next.2-2");
    assert_eq!(servers(&run(&BY_HAND, &acts, 10))[0].applied, 1, "three of five");
}

#[test]
fn without_heartbeats_only_what_is_asked_is_under_way() {
    let elected = "ask.0.lead;next.0-1;next.0-2;next.1-1;next.2-1";
    for (heartbeats, more) in [("on", 4), ("off", 0)] {
        let machine = run(&[&BY_HAND[..], &[("heartbeats", heartbeats)]].concat(), elected, 5);
        // Two prepares have not arrived.
        assert_eq!(machine.engine().configuration().buffer.iter().count(), 2 + more);
    }
}

#[test]
fn a_new_leader_fills_the_gap() {
    let found = MultiPaxos.scenarios().into_iter().find(|one| one.name == "leave-gaps");
    let control = found.and_then(|one| one.control).expect("it has one");
    let mut machine = Machine::new(MultiPaxos, &control).expect("it runs");
    machine.seek(control.at);
    let log: Vec<_> = servers(&machine)[1].disk.log.after(0).map(|(_, it)| it.content).collect();
    assert_eq!(log, [Content::Empty, Content::Command(Value(2))]);
}

#[test]
fn given_logs_keep_what_a_majority_accepted() {
    let machine = built_in("given-logs", 0);
    let ballots =
        |index| at(&machine, index).iter().map(|it| it.map(|it| it.0)).collect::<Vec<_>>();
    assert_eq!(ballots(1), [Some(4), Some(4), Some(1)]);
    assert_eq!(ballots(2), [Some(2), None, None]);
    let outlook = Outlook::of(machine.engine());
    let fates = (1..=3).map(|index| outlook.fate(index, outlook.contents(index)[0].content));
    let fates: Vec<Fate> = fates.collect();
    assert!(matches!(fates[..], [Fate::Stays, Fate::CanChange(_), Fate::Stays]), "{fates:?}");
    let machine = built_in("given-logs", 10);
    let chosen = |(_, it): (u32, Entry)| it.is_chosen.then_some(it.content.command());
    let log: Vec<_> = servers(&machine)[2].disk.log.after(0).map(chosen).collect();
    assert_eq!(log, [Some(Some(Value(401))), Some(None), Some(Some(Value(203)))]);
}

const BACK: &str = "2500:join;link.all.0.0.0;recover.0;recover.1;recover.2;recover.3;recover.4";

#[test]
fn storms_break_nothing_and_all_logs_are_the_same_once_everybody_is_back() {
    for clients in ["none", "log"] {
        for seed in 0..60 {
            let seed = seed.to_string();
            let set = [
                ("storm", "20"),
                ("loss", "100"),
                ("dup", "100"),
                ("clients", clients),
                ("seed", &*seed),
            ];
            let machine = run(&set, BACK, 4_500);
            let lanes: Vec<_> = machine.moment().statuses().collect();
            assert!(
                lanes.iter().all(|(_, status)| *status == Status::Holds),
                "{clients} {seed}: {lanes:?}"
            );
            let all = servers(&machine);
            assert!(all[0].applied > 0, "{clients} {seed}: something was chosen");
            assert!(all.iter().all(|one| one.store == all[0].store), "{clients} {seed}");
        }
    }
}

#[test]
fn what_is_said_to_stay_stays_in_every_storm() {
    let mut tried = [0; 3];
    for seed in 0..40 {
        let seed = seed.to_string();
        let set = [("storm", "30"), ("loss", "100"), ("dup", "100"), ("seed", &*seed)];
        let mut machine = run(&set, BACK, 0);
        let mut staying: Vec<(u32, Content)> = Vec::new();
        for step in (100..2500).step_by(40) {
            machine.seek(step);
            let outlook = Outlook::of(machine.engine());
            for index in outlook.length().saturating_sub(4) + 1..=outlook.length() {
                for entry in outlook.contents(index) {
                    match outlook.fate(index, entry.content) {
                        Fate::Stays => staying.push((index, entry.content)),
                        Fate::CanChange(_) => tried[1] += 1,
                        Fate::Lost | Fate::Depends => tried[2] += 1,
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
    assert!(tried[0] > 500 && tried[1] > 20, "{tried:?}");
}

#[test]
fn the_questions_are_answered_at_every_step() {
    let machine = built_in("figure-8", 40);
    let account = MultiPaxos.account(machine.engine(), Language::English).expect("there is one");
    let told: Vec<&str> = account.parts[1].lines.iter().map(|line| &*line.text).collect();
    assert!(told[0].starts_with("index 1: no"), "{told:?}");
    // A leader that asks p1, p2 and p3 learns only of p0's entry. One that asks p2, p3 and p4
    // learns only of the other.
    assert!(
        told[1].starts_with("3 at index 2: yes") && told[2].starts_with("2 at index 2: yes"),
        "{told:?}"
    );
    let machine = built_in("figure-8", 49);
    let account = MultiPaxos.account(machine.engine(), Language::English).expect("there is one");
    assert!(account.parts[1].lines[0].text.starts_with("indexes 1 to 2: no"), "{account:?}");
}
