//! Tests `mark` with built-in exercises: short URLs, both languages, and links from earlier
//! versions.
#![cfg(feature = "cli")]

use bivalent::exercises::exercises;
use bivalent::wire::Question;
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
