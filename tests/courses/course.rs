//! Tests the grading of exercises: short URLs, both languages, earlier editions and wrong solutions.
#![cfg(feature = "cli")]

use bivalent::exercises::exercises;
use bivalent::session::Document;
use bivalent::session::task::{attempt, propose_tasks};
use bivalent::wire::Question;
use bivalent::wire::fragment::{LinkFragment, pack, unpack};
use bivalent::words::Language;
use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};

const SOLUTION_LINK: &str =
    "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9";

fn results(handed_in: &str, task: &str) -> Vec<Value> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["mark", "-", "--json", "--task", task]);
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    child.stdin.take().expect("a pipe").write_all(handed_in.as_bytes()).expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let marks: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    let solutions = marks["solutions"].as_array().expect("a list");
    solutions.iter().map(|solution| solution["result"].clone()).collect()
}

#[test]
fn mark_accepts_every_version_of_a_built_in_exercise() {
    let mut versions = Vec::new();
    for language in [Language::English, Language::Chinese] {
        let exercise = exercises(language).named("one-late-message").cloned().expect("it exists");
        versions.extend([exercise.link, exercise.previous_link.expect("it was revised")]);
    }
    let solve =
        |task: &String| Question::solution(task, SOLUTION_LINK, "", "").expect("a task") + "\n";
    let handed_in: String = versions.iter().map(solve).collect();
    let address = "https://example.org/?exercise=always-zero,one-late-message&title=Week%203";
    for task in [address, &versions[1], &versions[2]] {
        assert_eq!(results(&handed_in, task), ["solved"; 4], "{task}");
    }
    assert_eq!(results(&handed_in, "?exercise=one-disk"), ["unread"; 4]);
    assert_eq!(results(&format!("Student;Answer\nAda;{address}\n"), address), ["unread"; 2]);
}

fn program_link(source: &str) -> String {
    format!("#v1/own?n=3&code={}", pack(source))
}

fn starter_program(task: &str) -> String {
    let fragment = LinkFragment::read(task).expect("a valid link");
    let (_, code) = fragment.fields().find(|(key, _)| *key == "code").expect("a program");
    unpack(code).expect("a valid program")
}

#[test]
fn solution_is_marked_by_the_edition_that_it_was_written_for() {
    let all = exercises(Language::English);
    let exercise = all.named("all-have-to-agree").expect("it exists");
    let hand_in = |task: &str, starter_of: &str| {
        let source =
            starter_program(starter_of).replace(">= majority", "== n and all(votes.values())");
        Question::solution(task, &program_link(&source), "", "").expect("a task") + "\n"
    };

    let (new, old, old_chinese) =
        (&exercise.link, &exercise.superseded_links[0], &exercise.superseded_links[1]);
    let handed_in = [
        hand_in(old, old),
        hand_in(old_chinese, old_chinese),
        hand_in(new, new),
        hand_in(new, old),
    ]
    .concat();
    for task in ["?exercise=all-have-to-agree", old] {
        let solved: Vec<bool> = results(&handed_in, task).iter().map(|it| it == "solved").collect();
        assert_eq!(solved, [true, true, true, false], "{task}");
    }
}

#[test]
fn superseded_editions_are_recognised() {
    let all = exercises(Language::English);
    for name in ["all-have-to-agree", "same-order-for-everybody", "write-the-acceptor"] {
        let exercise = all.named(name).expect(name);
        assert!(!exercise.superseded_links.is_empty(), "{name}");
        for link in &exercise.superseded_links {
            assert_ne!(*link, exercise.link);
            assert_eq!(all.with_link(link), Some(exercise));
        }
    }
}

#[test]
#[ignore = "more"]
fn wrong_programs_do_not_solve_their_exercises() {
    let paxos = include_str!("../programs/wrong-solutions/paxos-volatile.py");
    let commit = include_str!("../programs/wrong-solutions/2pc-own.py");
    let commit_if = |rule| commit.replace("len(votes) >= majority and proposed == 1", rule);
    let clock = include_str!("../programs/wrong-solutions/clock-nostamp.py");
    let stamps_only_receives =
        clock.replace("    stamp(clock)\n", "") + "    clock += 1\n    stamp(clock)\n";

    let all = exercises(Language::English);
    for (name, source, reason) in [
        ("write-the-acceptor", paxos, "Counterexample"),
        ("all-have-to-agree", commit, "does not reach the goal"),
        // Each of these ignores one process's vote.
        ("all-have-to-agree", &commit_if("votes.get(0) and votes.get(1)"), "Counterexample"),
        ("all-have-to-agree", &commit_if("votes.get(1) and votes.get(2)"), "Counterexample"),
        ("follow-the-message", clock, "`stamp`"),
        ("follow-the-message", &stamps_only_receives, "`stamp`"),
    ] {
        let task = &all.named(name).expect(name).link;
        let mut opened = Document::open(&program_link(source)).expect("a valid link");
        let grade = attempt(task, &mut opened, Language::English).expect("a valid task");
        let why = grade.refused.unwrap_or_default();
        assert!(!grade.solved && why.contains(reason), "{source}\n{why}");
    }
}

#[test]
fn task_that_is_set_from_a_blocked_run_requires_blocking() {
    let open = |actions: &str| {
        Document::open(&format!("#v1/commit?n=3&do={actions}&at=30")).expect("a valid link")
    };
    let offer = propose_tasks(&mut open("3:crash.0"), Some(0), Language::English).expect("goals");
    let preselected = offer.aims.iter().find(|goal| !goal.by_itself).expect("a goal");
    assert_eq!(preselected.condition, "outcome is stuck");

    let task =
        Question::task("Block it", &preselected.condition).in_link(&offer.start).expect("a task");
    for (actions, blocks) in
        [("3:split.0", true), ("5:drop.0-3;drop.0-4;crash.0", true), ("drop.0-1;crash.0", false)]
    {
        let grade = attempt(&task, &mut open(actions), Language::English).expect("a valid task");
        assert_eq!(grade.solved, blocks, "{actions}");
    }
}
