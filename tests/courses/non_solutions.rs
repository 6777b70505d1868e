//! Tests the grader by enumeration: each damaged copy of a starter or a solution is refused, unless
//! this file says why it is right.
#![cfg(feature = "cli")]

use super::course::grade;
use super::harmless_edits::{FAST_TASKS, SLOW_TASKS, Task, shipped_program, split_properties};

const UNUSED: &str = "the handler does not use the field";
const STILL_STAMPS: &str = "a process that sends nothing still stamps its events rightly";
const NEEDLESS_ELECTIONS: &str = "heartbeats only prevent needless elections";

/// The damaged solutions that are right, as (exercise, damage, reason). No damaged starter is.
const RIGHT: &[(&str, &str, &str)] = &[
    ("all-have-to-agree", "on_prepare: sender = 0", "only p0 sends this message"),
    ("all-have-to-agree", "on_outcome: sender = 0", UNUSED),
    ("follow-the-message", "on_message: sender = 0", UNUSED),
    ("follow-the-message", "p0 is silent", STILL_STAMPS),
    ("follow-the-message", "p1 is silent", STILL_STAMPS),
    ("follow-the-message", "p2 is silent", STILL_STAMPS),
    ("one-leader-a-term", "on_vote: sender = 0", "of three, any other vote makes a majority"),
    ("one-leader-a-term", "on_beat: send(others, \"heartbeat\", 1)", NEEDLESS_ELECTIONS),
    ("one-leader-a-term", "on_heartbeat: number = 0", NEEDLESS_ELECTIONS),
    ("one-leader-a-term", "on_heartbeat: number = now()", "a follower may skip to a higher term"),
    ("write-the-acceptor", "on_attempt: ballot = now()", "an acceptor promises each ballot once"),
    ("write-the-acceptor", "on_chosen: sender = 0", UNUSED),
];

/// The functions whose values are replaced, with the number of arguments that precede those.
const OUTPUTS: [(&str, usize); 4] = [("send", 2), ("decide", 0), ("deliver", 0), ("stamp", 0)];
const COUNTERS: [&str; 4] = ["clock", "said", "term", "ballot"];
const PROCESSES: u32 = 3;

/// A description of a damage, and the damaged lines of the program.
type Damaged = (String, Vec<String>);

/// Returns the text between the outer parentheses of a line, split at its commas.
fn arguments(line: &str) -> Vec<&str> {
    let inner = line.split_once('(').and_then(|(_, rest)| rest.rsplit_once(')'));
    inner.map_or_default(|(inner, _)| inner.split(", ").collect())
}

/// Returns the replacements of a line that output a constant in place of one value.
fn with_constants(line: &str) -> Vec<String> {
    let Some((start, _)) = line.split_once('(') else { return Vec::new() };
    let Some((_, skipped)) = OUTPUTS.iter().find(|it| it.0 == start.trim()) else {
        return Vec::new();
    };

    let with_constant = |index: usize| {
        let mut all = arguments(line);
        all[index] = if all[index] == "1" { "0" } else { "1" };
        format!("{start}({})", all.join(", "))
    };
    (*skipped..arguments(line).len()).map(with_constant).collect()
}

/// Returns the replacements of a handler's first line that overwrite one field of its message.
fn with_ignored_fields(line: &str) -> Vec<String> {
    let fields = if line.starts_with("def on_") { arguments(line) } else { Vec::new() };
    let fields = fields.into_iter().filter(|it| !it.is_empty());
    let ignore = |field| {
        let constant = if field == "vote" { "(0, None)" } else { "0" };
        let values = [constant].into_iter().chain((field == "number").then_some("now()"));
        values.map(move |value| format!("{line}\n    {field} = {value}"))
    };
    fields.flat_map(ignore).collect()
}

/// Returns the replacement of a line that sets a counter, which reads the clock instead.
fn with_clock(line: &str) -> Option<String> {
    let (target, _) = line.split_once(" += ").or_else(|| line.split_once(" = "))?;
    let is_counter = target.starts_with(' ') && COUNTERS.contains(&target.trim());
    is_counter.then(|| format!("{target} = now()"))
}

fn damaged_copies(code: &str) -> Vec<Damaged> {
    let without_comment =
        |line: &str| line.split('#').next().unwrap_or_default().trim_end().to_owned();
    let lines: Vec<String> = code.lines().map(without_comment).collect();
    let mut all = Vec::new();

    let mut function = "";
    for (index, line) in lines.iter().enumerate() {
        let defined = line.strip_prefix("def ").and_then(|it| it.split('(').next());
        function = defined.unwrap_or(function);

        let replacements = [with_constants(line), with_ignored_fields(line)].concat();
        for new in replacements.into_iter().chain(with_clock(line)) {
            let damage = format!("{function}: {}", new.lines().last().unwrap_or_default().trim());
            let mut changed = lines.clone();
            changed[index] = new;
            all.push((damage, changed));
        }
    }

    for p in 0..PROCESSES {
        let mute = |line: &String| line.replace("  send(", &format!("  if me != {p}: send("));
        all.push((format!("p{p} is silent"), lines.iter().map(mute).collect()));
    }
    all
}

fn assert_only_right_copies_count(tasks: &[Task]) {
    let mut mistakes = Vec::new();
    for (exercise, folder) in tasks {
        for file in ["exercise", "program"] {
            let source = shipped_program(folder, file);
            let (code, properties) = split_properties(&source);

            for (damage, lines) in damaged_copies(code) {
                let attempt = grade(exercise, &format!("{}\n{properties}", lines.join("\n")));
                let why = attempt.refused.unwrap_or_default();
                assert!(!why.contains("has an error on line"), "{damage}: {why}");

                let is_listed = RIGHT.iter().any(|it| it.0 == *exercise && it.1 == damage);
                let is_right = is_listed && file == "program";
                if attempt.solved != is_right {
                    mistakes.push(format!("{exercise}, {file}.py, {damage}. {why}"));
                }
            }
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

#[test]
#[ignore = "more"]
fn damaged_programs_of_fast_tasks_are_refused() {
    assert_only_right_copies_count(&FAST_TASKS);
}

#[test]
#[ignore = "slow"]
fn damaged_programs_of_slow_tasks_are_refused() {
    assert_only_right_copies_count(&SLOW_TASKS);
}
