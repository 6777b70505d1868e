//! Tests that an edit which keeps the meaning of a solution also keeps its grade.
//!
//! Every edit is applied to the shipped solution of every programming task, and to every wrong one.
#![cfg(feature = "cli")]

use super::course::{assert_refused, grade, wrong_solutions};
use bivalent::exercises::exercises;
use bivalent::words::Language;
use bivalent_testing::sample;

/// A programming task, with the folder of its shipped solution.
pub type Task = (&'static str, &'static str);

pub const FAST_TASKS: [Task; 2] =
    [("all-have-to-agree", "two-phase-commit"), ("follow-the-message", "lamport-clocks")];
pub const SLOW_TASKS: [Task; 3] = [
    ("one-leader-a-term", "raft-election"),
    ("write-the-acceptor", "paxos"),
    ("same-order-for-everybody", "lamport-order"),
];

/// The edits of the part of a program that precedes its properties.
const EDITS: [fn(&str) -> String; 6] =
    [log_time, name_constant, rename_variables, name_arguments, add_helpers, store_time];

/// The functions whose calls are edited. Each takes one argument, and each program calls one.
const CALLED: [&str; 5] = ["propose", "decide", "stamp", "deliver", "catch_up"];

fn name_constant(code: &str) -> String {
    let edit = |line: &str| match line.starts_with(' ') {
        true => replace_word(line, "1", "ONE") + "\n",
        false => format!("{line}\n"),
    };
    "ONE = 1\n".to_owned() + &code.lines().map(edit).collect::<String>()
}

fn rename_variables(code: &str) -> String {
    let names = ["number", "value", "votes", "ballot", "waiting"];
    names
        .iter()
        .fold(code.to_owned(), |code, name| replace_word(&code, name, &format!("my_{name}")))
}

fn name_arguments(code: &str) -> String {
    edit_calls(code, |indent, function, argument| {
        format!("{indent}argument = {argument}\n{indent}{function}(argument)")
    })
}

fn add_helpers(code: &str) -> String {
    let called = CALLED.iter().filter(|name| code.contains(&format!("    {name}(")));
    let helpers: Vec<_> = called.map(|it| format!("def do_{it}(it):\n    {it}(it)\n\n")).collect();
    let code =
        edit_calls(code, |indent, function, argument| format!("{indent}do_{function}({argument})"));
    code + "\n" + &helpers.concat()
}

fn log_time(code: &str) -> String {
    begin_handlers_with(code, "log(now())")
}

fn store_time(code: &str) -> String {
    "last_active = 0\n".to_owned() + &begin_handlers_with(code, "last_active = now()")
}

fn begin_handlers_with(code: &str, statement: &str) -> String {
    let edit = |line: &str| match line.starts_with("def on_") {
        true => format!("{line}\n    {statement}\n"),
        false => format!("{line}\n"),
    };
    code.lines().map(edit).collect()
}

/// Replaces each line that calls one of [`CALLED`]. `edit` gets its indentation, the function and the
/// argument.
fn edit_calls(code: &str, edit: fn(&str, &str, &str) -> String) -> String {
    let edit_line = |line: &str| {
        let (start, rest) = line.split_once('(')?;
        let function = start.trim_start();
        let (argument, _) = rest.rsplit_once(')').filter(|_| CALLED.contains(&function))?;
        Some(edit(start.strip_suffix(function)?, function, argument))
    };
    code.lines().map(|line| edit_line(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

fn replace_word(text: &str, old: &str, new: &str) -> String {
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let replace = |part: &str| match part.strip_prefix(old) {
        Some(rest) if rest.chars().all(is_separator) => format!("{new}{rest}"),
        _ => part.to_owned(),
    };
    text.split_inclusive(is_separator).map(replace).collect()
}

/// Returns the starter (`exercise`) or the solution (`program`) in a folder of shipped programs.
pub fn shipped_program(folder: &str, file: &str) -> String {
    let path = format!("{}/src/protocols/cases/{folder}/{file}.py", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).expect(&path)
}

/// Splits a program before its first property.
pub fn split_properties(source: &str) -> (&str, &str) {
    let starts = ["def never_", "def eventually_"].map(|prefix| source.find(prefix));
    source.split_at(starts.into_iter().flatten().min().unwrap_or(source.len()))
}

/// Returns a program after each of the edits. Its properties stay as they are, as a task requires.
fn edited(source: &str) -> Vec<String> {
    let (code, properties) = split_properties(source);

    let apply = |edit: &fn(&str) -> String| {
        let changed = edit(code);
        assert_ne!(changed.trim(), code.trim(), "an edit does not apply");
        changed + properties
    };
    EDITS.iter().map(apply).collect()
}

fn assert_edited_solutions_count(tasks: &[Task]) {
    let mut all = Vec::new();
    for (exercise, folder) in tasks {
        let source = shipped_program(folder, "program");
        all.extend(edited(&source).into_iter().map(|source| (exercise, source)));
    }
    for (exercise, source) in sample(all) {
        let attempt = grade(exercise, &source);
        assert!(attempt.solved, "{source}\n{:?}", attempt.refused);
    }
}

fn assert_edited_wrong_solutions_are_refused(tasks: &[Task]) {
    let mut all = Vec::new();
    for (exercise, source, reason) in wrong_solutions() {
        if tasks.iter().any(|(name, _)| *name == exercise) {
            all.extend(edited(&source).into_iter().map(|source| (exercise, source, reason)));
        }
    }
    for (exercise, source, reason) in sample(all) {
        assert_refused(exercise, &source, reason);
    }
}

#[test]
fn every_programming_task_is_listed() {
    let all = exercises(Language::English);
    let tasks = all.topics.iter().flat_map(|topic| &topic.exercises);
    for task in tasks.filter(|it| it.is_task && it.link.starts_with("#v1/own")) {
        let mut listed = FAST_TASKS.iter().chain(&SLOW_TASKS);
        assert!(listed.any(|(name, _)| *name == task.name), "{}", task.name);
    }
}

#[test]
#[ignore = "more"]
fn edited_solutions_of_fast_tasks_count() {
    assert_edited_solutions_count(&FAST_TASKS);
}

#[test]
#[ignore = "slow"]
fn edited_solutions_of_slow_tasks_count() {
    assert_edited_solutions_count(&SLOW_TASKS);
}

#[test]
#[ignore = "more"]
fn edited_wrong_solutions_of_fast_tasks_are_refused() {
    assert_edited_wrong_solutions_are_refused(&FAST_TASKS);
}

#[test]
#[ignore = "slow"]
fn edited_wrong_solutions_of_slow_tasks_are_refused() {
    assert_edited_wrong_solutions_are_refused(&SLOW_TASKS);
}
