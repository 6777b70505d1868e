//! Tests of Raft's elections and logs against the paper.

mod guards;

use super::Raft;
use super::durability::{ClusterLogs, Durability, durability_ranges};
use super::initial_logs;
use super::messages::{Disk, Entry};
use super::process::{Role, Server, possible_voters};
use bivalent_engine::run::{Protocol, ProtocolText, TimeMachine};
use bivalent_engine::sim::ProcessId;
use bivalent_testing::sample_size;
use bivalent_wire::words::Language;
use std::collections::BTreeSet;

/// Settings with which nothing happens automatically, and leaders append only explicit commands.
const MANUAL: [(&str, &str); 3] = [("schedule", "async"), ("no-op", "off"), ("commands", "0")];

fn run(set: &[(&str, &str)], interventions: &str, steps: u32) -> TimeMachine<Raft> {
    let mut machine = TimeMachine::new(Raft, &Raft.scripted_scenario(set, interventions, 0))
        .expect("it is a run");
    machine.seek(steps);
    machine
}

fn servers(machine: &TimeMachine<Raft>) -> Vec<&Server> {
    let configuration = machine.engine().configuration();
    configuration.process_ids().map(|p| &configuration.state_of(p).process).collect()
}

/// Returns the terms of the entries in each log.
fn terms(machine: &TimeMachine<Raft>) -> Vec<Vec<u32>> {
    let terms = |server: &Server| server.disk.log.entries_after(0).map(|it| it.term).collect();
    servers(machine).into_iter().map(terms).collect()
}

/// Runs a built-in scenario up to the step that it illustrates.
fn built_in(name: &str) -> TimeMachine<Raft> {
    let found = Raft.scenarios().into_iter().find(|one| one.name == name);
    let scenario = found.expect("it is there").scenario;
    let mut machine = TimeMachine::new(Raft, &scenario).expect("it is a run");
    machine.seek(scenario.at);
    machine
}

const FIGURE_7: &str = "1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333";

#[test]
fn figure_7_vote_and_rejection_counts_match() {
    let machine = built_in("figure-7");
    let leader = servers(&machine)[0];
    assert!(leader.is_leader() && leader.disk.current_term == 8);
    let all = machine.engine().configuration().process_ids();
    let votes: Vec<u32> = all.map(|p| possible_voters(machine.engine(), p).len()).collect();
    assert_eq!(votes, [5, 4, 2, 6, 7, 3, 1]);

    // Delivers the first heartbeat to each follower, then each reply and retry in turn.
    let refusals = (1..7).map(|follower| {
        let won = "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1;next.0-5;next.5-1";
        let mut interventions = won.to_owned();
        let mut sent = 6 + follower;
        let mut step = 7;
        let answered = [0, 1, 1, 0, 0, 1, 0][follower];
        for nth in 1.. {
            interventions += &format!(";next.0-{sent};next.{follower}-{}", answered + nth);
            step += 2;
            sent = 12 + nth;
            let set = [&MANUAL[..], &[("n", "7"), ("logs", FIGURE_7)]].concat();
            let machine = run(&set, &interventions, step);
            let Role::Leader { match_index, .. } = &servers(&machine)[0].role else { panic!() };
            if match_index[follower] == 10 || match_index[follower] == 9 {
                return nth - 1;
            }
        }
        unreachable!()
    });
    assert_eq!(refusals.collect::<Vec<_>>(), [1, 1, 0, 0, 2, 2]);
}

#[test]
fn exam_scenarios_end_with_the_expected_logs() {
    let logs = |name| terms(&built_in(name));
    assert_eq!(logs("exam-applied")[1..], vec![vec![1, 1, 1, 3]; 4]);
    assert_eq!(logs("exam-three-requests"), [vec![1, 1], vec![1, 2, 2, 2], vec![1, 2, 2, 2]]);
    assert_eq!(logs("exam-longest"), vec![vec![5, 8]; 3]);
}

#[test]
fn initial_logs_are_persisted() {
    let set = [&MANUAL[..], &[("n", "3"), ("logs", "112")]].concat();
    let machine = run(&set, "crash.0;recover.0", 2);
    assert_eq!(terms(&machine), [vec![1, 1, 2], vec![], vec![]]);
    assert!(servers(&machine).iter().all(|server| server.disk.current_term == 2));
}

#[test]
fn figure_8_entry_on_a_majority_is_uncommitted_and_replaced() {
    let figure = Raft.scenarios().into_iter().find(|one| one.name == "figure-8");
    let scenario = figure.expect("it is there").scenario;
    let mut machine = TimeMachine::new(Raft, &scenario).expect("it is a run");
    machine.seek(53);
    assert_eq!(terms(&machine), [vec![1, 2], vec![1, 2], vec![1, 2], vec![1], vec![1, 3]]);
    assert_eq!(servers(&machine)[0].commit_index, 0, "the entry of term 2 is on three of five");
    machine.seek(scenario.at);
    assert_eq!(terms(&machine)[1..], [[1, 3], [1, 3], [1, 3], [1, 3]]);
}

#[test]
fn analysis_reports_electable_servers_and_losable_entries() {
    let figure = Raft.scenarios().into_iter().find(|one| one.name == "figure-8");
    let mut machine =
        TimeMachine::new(Raft, &figure.expect("it is there").scenario).expect("it runs");
    machine.seek(53);
    let account =
        Raft.progress_summary(machine.engine(), None, Language::English).expect("there is one");
    let answers = account.parts[0].lines.iter().map(|line| line.text.starts_with("yes"));
    // The logs are 1 2, 1 2, 1 2, 1 and 1 3. The last one can win, although a majority has the
    // entry of term 2.
    assert_eq!(answers.collect::<Vec<_>>(), [true, true, true, false, true]);
    let answers: Vec<&str> = account.parts[1].lines.iter().map(|line| &*line.text).collect();
    assert!(answers[0].starts_with("entry 1 of term 1: no"), "{answers:?}");
    assert!(
        answers[1].starts_with("entry 2 of term 2: yes, p4 could be elected without it"),
        "{answers:?}"
    );
}

/// A reference model of elections and replication, without delayed messages.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct ElectionModel {
    /// Each server's (log terms, current term, is leader).
    servers: Vec<(Vec<u32>, u32, bool)>,
}

impl ElectionModel {
    fn last(&self, p: usize) -> (u32, usize) {
        let log = &self.servers[p].0;
        (log.last().copied().unwrap_or_default(), log.len())
    }

    /// Returns all successor states, up to term `latest` and log length `longest`.
    fn successors(&self, latest: u32, longest: usize) -> Vec<Self> {
        let n = self.servers.len();
        let mut all = Vec::new();
        for p in 0..n {
            let (log, term, leads) = &self.servers[p];
            let next = self.servers.iter().map(|it| it.1).max().unwrap_or_default() + 1;
            // `p` starts an election and gets exactly these votes.
            for voters in (0..1_u32 << n).filter(|_| next <= latest) {
                let votes = |q: usize| voters >> q & 1 == 1;
                let is_majority = voters.count_ones() as usize > n / 2 && votes(p);
                if is_majority && (0..n).all(|q| !votes(q) || self.last(q) <= self.last(p)) {
                    let mut after = self.clone();
                    for q in (0..n).filter(|q| votes(*q)) {
                        (after.servers[q].1, after.servers[q].2) = (next, q == p);
                    }
                    all.push(after);
                }
            }
            if !leads {
                continue;
            }
            if log.len() < longest {
                let mut after = self.clone();
                after.servers[p].0.push(*term);
                all.push(after);
            }
            for q in (0..n).filter(|q| *q != p && self.servers[*q].1 <= *term) {
                let mut after = self.clone();
                let other = &mut after.servers[q];
                if !other.0.starts_with(log) {
                    other.0.clone_from(log);
                }
                (other.1, other.2) = (*term, false);
                all.push(after);
            }
        }
        all
    }

    /// True if a state is reachable in which no server has this entry.
    fn can_lose(&self, index: usize, term: u32) -> bool {
        let latest = self.servers.iter().map(|it| it.1).max().unwrap_or_default() + 2;
        let longest = self.servers.iter().map(|it| it.0.len()).max().unwrap_or_default();
        let mut seen = BTreeSet::new();
        let mut left = vec![self.clone()];
        while let Some(one) = left.pop() {
            if one.servers.iter().all(|it| it.0.get(index - 1) != Some(&term)) {
                return true;
            }
            if seen.insert(one.clone()) {
                left.extend(one.successors(latest, longest));
            }
        }
        false
    }
}

/// Returns all valid logs with up to `length` entries and terms up to 3.
fn small_logs(length: usize) -> Vec<String> {
    let mut all = vec![String::new()];
    for _ in 0..length {
        let longer = all.iter().flat_map(|log| (1..=3).map(move |term| format!("{log}{term}")));
        all = longer.chain([String::new()]).chain(all.clone()).collect();
        all.sort();
        all.dedup();
    }
    all.retain(|log| (initial_logs::INITIAL_LOGS_SYNTAX.parse)(log).is_ok());
    all
}

#[test]
fn durability_matches_an_exhaustive_search_of_elections() {
    let logs = small_logs(2);
    let mut tried = [0, 0];
    let triples = logs.iter().flat_map(|a| logs.iter().map(move |b| (a, b)));
    for (a, b, c) in triples.flat_map(|(a, b)| logs.iter().map(move |c| (a, b, c))) {
        let given = format!("{a}/{b}/{c}");
        // The servers are symmetric, so sorted triples suffice.
        if !(a <= b && b <= c && (initial_logs::INITIAL_LOGS_SYNTAX.parse)(&given).is_ok()) {
            continue;
        }
        let machine = run(&[&MANUAL[..], &[("n", "3"), ("logs", &given)]].concat(), "", 0);
        let cluster = ClusterLogs::new(machine.engine()).expect("all is plain");
        let start = |it: &&Server| {
            (it.disk.log.entries_after(0).map(|it| it.term).collect(), it.disk.current_term, false)
        };
        let world = ElectionModel { servers: servers(&machine).iter().map(start).collect() };
        for server in servers(&machine) {
            for (index, entry) in (1..).zip(server.disk.log.entries_after(0)) {
                let durability = cluster.durability(index, entry);
                let can = world.can_lose(index as usize, entry.term);
                assert_eq!(
                    matches!(durability, Durability::CanBeLost(..)),
                    can,
                    "{given}: {index} {entry:?} {durability:?}"
                );
                assert_ne!(durability, Durability::Undetermined, "{given}: nothing is under way");
                tried[usize::from(can)] += 1;
            }
        }
    }
    assert!(tried.iter().all(|count| *count > 20), "{tried:?}");
}

#[test]
fn entries_classified_as_safe_survive_random_faults() {
    let back = "2500:join;link.all.0.0.0;recover.0;recover.1;recover.2;recover.3;recover.4";
    let mut tried = 0;
    for seed in 0..sample_size(3, 40) {
        let seed = seed.to_string();
        let set = [("storm", "30"), ("loss", "100"), ("dup", "100"), ("seed", &*seed)];
        let mut machine = run(&set, back, 0);
        let mut safe: Vec<(u32, Entry)> = Vec::new();
        for step in (100..2500).step_by(60) {
            machine.seek(step);
            for range in durability_ranges(machine.engine(), 4).expect("all is plain") {
                let entry = servers(&machine).iter().find_map(|it| {
                    it.disk.log.get(range.last).filter(|entry| entry.term == range.term)
                });
                if range.durability == Durability::Safe {
                    safe.extend(entry.map(|entry| (range.last, entry)));
                }
            }
        }
        machine.seek(4_500);
        for (index, entry) in safe {
            let kept = servers(&machine).iter().all(|it| it.disk.log.get(index) == Some(entry));
            assert!(kept, "{seed}: entry {index} {entry:?} was lost");
            tried += 1;
        }
    }
    assert!(tried > sample_size(30, 500), "{tried}");
}

/// Calls `check` at every step of seeded runs with late, lost and duplicated messages, crashes and partitions.
fn in_random_runs(mut check: impl FnMut(&str, &TimeMachine<Raft>)) {
    let settings: [&[(&str, &str)]; 4] = [
        &[("n", "3"), ("schedule", "async"), ("no-op", "off")],
        &[("n", "3"), ("schedule", "async"), ("dup", "100"), ("storm", "10")],
        &[("n", "5"), ("schedule", "async"), ("storm", "10")],
        &[("n", "5"), ("reorder", "300"), ("loss", "200"), ("storm", "40"), ("timeout", "40")],
    ];
    for (set, seed) in
        settings.iter().flat_map(|set| (0..sample_size(5, 30)).map(move |seed| (set, seed)))
    {
        let seed = seed.to_string();
        let set = [*set, &[("seed", &*seed)]].concat();
        let name = format!("{set:?}");
        let mut machine = run(&set, "", 0);
        while machine.step() < 300 && machine.advance() {
            check(&name, &machine);
        }
    }
}

#[test]
fn committed_entries_are_classified_as_safe() {
    let mut checked = 0;
    in_random_runs(|name, machine| {
        let cluster = ClusterLogs::new(machine.engine()).expect("all is plain");
        for Server { disk, commit_index, .. } in servers(machine) {
            let Some(entry) = disk.log.get(*commit_index) else { continue };
            let step = machine.step();
            assert_eq!(
                cluster.durability(*commit_index, entry),
                Durability::Safe,
                "{name}, step {step}: {commit_index}"
            );
            checked += 1;
        }
    });
    assert!(checked > sample_size(1_000, 10_000), "{checked}");
}

#[test]
fn safe_classification_is_permanent() {
    let mut safe = Vec::new();
    let mut checked = 0;
    in_random_runs(|name, machine| {
        let cluster = ClusterLogs::new(machine.engine()).expect("all is plain");
        let step = machine.step();
        if step == 1 {
            safe.clear();
        }
        for &(index, entry) in &safe {
            assert_eq!(
                cluster.durability(index, entry),
                Durability::Safe,
                "{name}, step {step}: {index}"
            );
            checked += 1;
        }
        for server in servers(machine) {
            for (index, entry) in (1..).zip(server.disk.log.entries_after(0)) {
                if !safe.contains(&(index, entry))
                    && cluster.durability(index, entry) == Durability::Safe
                {
                    safe.push((index, entry));
                }
            }
        }
    });
    assert!(checked > sample_size(1_000, 10_000), "{checked}");
}

#[test]
fn wiped_follower_is_repaired_without_a_message_flood() {
    let options: [&[(&str, &str)]; 4] = [
        &[],
        &[("snapshots", "2")],
        &[("reorder", "300"), ("dup", "200")],
        // The leader has no entry of its own term.
        &[("no-op", "off"), ("commands", "0"), ("logs", "11/11/11")],
    ];
    for (options, p) in options.iter().flat_map(|it| (0..3).map(move |p| (it, p))) {
        let set = [&[("n", "3"), ("crashes", "amnesia")], *options].concat();
        let machine = run(&set, &format!("60:crash.{p};recover.{p}"), 600);
        let all = servers(&machine);
        let length = all[0].disk.log.length();
        assert!(length >= 2 && all.iter().all(|it| it.disk.log.length() == length), "{set:?} {p}");
        assert!(machine.engine().configuration().buffer.len() < 12, "{set:?} {p}");
    }
}

#[test]
fn joint_consensus_ends_if_its_entry_is_in_a_snapshot() {
    let interventions = "60:cut.0-3;ask.0.replace.2;70:cut.0-1;cut.0-2;heal.0-3;81:crash.0;fire.3-2;300:crash.2;ask.3.command.7";
    let machine = run(&[("n", "4"), ("members", "3"), ("snapshots", "1")], interventions, 400);
    let leader = servers(&machine)[3];
    assert!(leader.is_leader() && leader.members(4).old.is_none(), "{leader:?}");
    assert_eq!(
        leader.commit_index,
        leader.disk.log.length(),
        "two of the three new members suffice"
    );
}

#[test]
fn pre_vote_for_another_term_does_not_count() {
    let set = [("n", "3"), ("pre-vote", "on"), ("seed", "2")];
    let machine = run(&set, "7:hold.1-2;40:cut.2-0;66:next.1-2", 74);
    assert!(servers(&machine).iter().all(|it| it.disk.current_term == 1));
    assert!(servers(&machine).iter().any(|it| it.is_leader()));
}

#[test]
fn log_scales_to_100_000_commands() {
    let machine = run(&[("n", "3"), ("commands", "100000")], "", 60);
    assert!(servers(&machine).iter().all(|it| it.commit_index == 100_001));
}

#[test]
fn command_commits_in_one_round_trip_to_a_majority() {
    let set = [("n", "5"), ("schedule", "async"), ("no-op", "off"), ("commands", "0")];
    let elected = "fire.0-1;next.0-1;next.1-1;next.0-2;next.2-1";
    let machine = run(&set, &format!("{elected};ask.0.command.7"), 6);
    let configuration = machine.engine().configuration();
    let sent = |from: u32| {
        let all = configuration.buffer.iter().map(|(_, one)| one);
        all.filter(|one| one.id.from == ProcessId(from) && one.id.nth > 8).count()
    };
    assert_eq!(
        sent(0),
        4,
        "one to each other server, after the requests for votes and the first heartbeats"
    );
    let machine = run(&set, &format!("{elected};ask.0.command.7;next.0-9;next.1-2"), 8);
    assert_eq!(servers(&machine)[0].commit_index, 0, "two of five");
    let interventions = format!("{elected};ask.0.command.7;next.0-9;next.1-2;next.0-10;next.2-2");
    assert_eq!(servers(&run(&set, &interventions, 10))[0].commit_index, 1, "three of five");
}

#[test]
fn restart_keeps_term_and_log_but_not_commit_index() {
    let machine = run(&[("n", "3")], "100:crash.0;recover.0", 101);
    let server = servers(&machine)[0];
    let Disk { current_term, log, .. } = &server.disk;
    assert!(*current_term > 0 && log.length() == 2 && server.commit_index == 0, "{server:?}");
}
