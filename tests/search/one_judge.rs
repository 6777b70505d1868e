//! Tests that a program gets the same mark in the editor, from the command, and as a fix.
#![cfg(feature = "cli")]

use bivalent::export::{fix_verdicts, resolve_block};
use bivalent::protocols::cases::CASES;
use bivalent::protocols::python::source_in_language;
use bivalent::wire::VerdictStatus::{Holds, Unknown, Violated};
use bivalent::wire::link::block::FixComment;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::what_if::{FixCheck, FixResult, WhatIf};
use bivalent::wire::worker::check::CheckResult;
use bivalent::wire::{Answer, Command, Request};
use bivalent::words::Language::English;
use bivalent::worker::Worker;
use bivalent_content::cases::Entry;
use bivalent_portfolio::tuning::SEARCHES_PER_FIX_CHECK;
use bivalent_testing::{is_full_sample, sample};
use std::assert_matches;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};

/// The time limits of the command in a small sample, in seconds. It uses all its time unless it
/// exhausts the search, so the next limit is tried only while it lacks the editor's verdict.
const TIME_LIMITS: [&str; 5] = ["1", "4", "16", "64", "256"];

/// The values of the settings that a fix changes, as in Python.
type Fix = Vec<(String, String)>;

/// The answer that a program gets.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Mark {
    Proved,
    Counterexample,
    /// A task can wait forever on this line.
    Deadlock(u32),
    Unproved,
}

const DEADLOCK: &str = "It can deadlock.";

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns `None` for a program without properties, which the editor does not search.
fn editor_mark(source: &str) -> Option<Mark> {
    let mut worker = Worker::default();
    let mut ask = |command| {
        let mut answer = Answer::Nothing;
        worker.handle(Request { id: 0, command, events_from: None }, &mut |it| answer = it.answer);
        match answer {
            Answer::Checked(check) => check,
            other => panic!("{other:?}"),
        }
    };
    let mut check = ask(Command::CheckText { text: source.to_owned() });
    while check.has_more {
        check = ask(Command::CheckFurther);
    }
    match check.result {
        CheckResult::Proved => Some(Mark::Proved),
        CheckResult::NotProved if check.headline == DEADLOCK => {
            Some(Mark::Deadlock(check.line.expect("a deadlock has a line")))
        }
        CheckResult::NotProved => Some(Mark::Unproved),
        CheckResult::Counterexample => Some(Mark::Counterexample),
        CheckResult::NoProperty => None,
        other => panic!("{other:?}: {source}"),
    }
}

fn command_mark(source: &str, limits: &[&str]) -> Mark {
    static FILES: AtomicU32 = AtomicU32::new(0);
    let name =
        format!("bivalent-{}-{}.py", std::process::id(), FILES.fetch_add(1, Ordering::Relaxed));
    let file = std::env::temp_dir().join(name);
    fs::write(&file, source).expect("the file can be written");

    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.arg("explore").arg(&file).args(["--require-proof", "--workers", "1"]).args(limits);
    let output = command.output().expect("the command starts");
    fs::remove_file(file).expect("the file can be removed");

    let text = String::from_utf8_lossy(&output.stdout);
    let deadlock_line = text.strip_prefix(DEADLOCK).map(|rest| {
        let mut numbers = rest.split(|c: char| !c.is_ascii_digit());
        numbers.find_map(|it| it.parse().ok()).expect("a deadlock has a line")
    });
    match (output.status.code(), deadlock_line) {
        (Some(0), None) => Mark::Proved,
        (Some(1), Some(line)) => Mark::Deadlock(line),
        (Some(1), None) => Mark::Counterexample,
        (Some(4), None) => Mark::Unproved,
        _ => panic!("{output:?}"),
    }
}

/// Returns the mark of a program, after checking that the editor and the command agree on it.
fn mark(name: &str, source: &str) -> Mark {
    let Some(in_editor) = editor_mark(source) else { return Mark::Unproved };
    let from_command = if is_full_sample() {
        // The editor limits its rounds, and not its time.
        let (rounds, seconds) = (SEARCHES_PER_FIX_CHECK.to_string(), u32::MAX.to_string());
        Some(command_mark(source, &["--rounds", &rounds, "--seconds", &seconds]))
    } else {
        let mut marks = TIME_LIMITS.iter().map(|it| command_mark(source, &["--seconds", it]));
        marks.find(|mark| *mark != Mark::Unproved || in_editor == Mark::Unproved)
    };
    assert_eq!(from_command, Some(in_editor), "{name}");
    in_editor
}

/// Returns the program with the settings of a fix as its defaults, and without its labelled fixes.
fn adopting(source: &str, fix: &Fix) -> String {
    let adopt = |line: &str| {
        let Some((name, _)) = line.split_once(": setting") else { return line.to_owned() };
        match fix.iter().find(|(changed, _)| changed == name) {
            Some((_, value)) => format!("{name}: setting = {value}"),
            None => line.split('#').next().unwrap_or_default().to_owned(),
        }
    };
    source.lines().map(|line| adopt(line) + "\n").collect()
}

/// Judges the fixes of a program in this order.
fn judge<'a>(source: &str, fixes: impl Iterator<Item = &'a Fix>) -> Vec<FixCheck> {
    let mut block = "at: 0\n".to_owned();
    let mut count = 0;
    for fix in fixes {
        count += 1;
        block += &format!("what if: Fix {count}\n");
        for (name, value) in fix {
            block +=
                &format!("  {name}: {}\n", value.replace("True", "on").replace("False", "off"));
        }
    }
    let block = format!("{block}program:\n{}", adopting(source, &Fix::new()));
    let link = resolve_block(&block, English, &|_| Err(String::new())).expect(&block).link;
    assert_eq!(fix_verdicts(&link, English).len(), count);

    let what_ifs = Figure::of_link(&link).what_ifs.unwrap_or_default();
    what_ifs.iter().filter_map(WhatIf::check).collect()
}

fn assert_one_verdict(name: &str, source: &str, fixes: &[Fix]) {
    mark(name, &adopting(source, &Fix::new()));

    // The comment makes it another program, of which this process remembers no results.
    let checks = judge(source, fixes.iter());
    let reversed = judge(&format!("{source}# reversed\n"), fixes.iter().rev());
    for ((fix, check), other) in fixes.iter().zip(checks).zip(reversed.iter().rev()) {
        let name = format!("{name} with {fix:?}");
        assert_eq!(check.result, other.result, "{name}, in another order");

        let adopted = mark(&name, &adopting(source, fix));
        let agrees = match (adopted, check.result) {
            // The comparison with the original may lower a tick.
            (Mark::Proved, FixResult::Deadlocks | FixResult::SkipsAssertion | FixResult::Idle) => {
                true
            }
            (Mark::Proved, result) => result.status() == Holds,
            (Mark::Counterexample, result) => result.status() == Violated,
            (Mark::Deadlock(_), result) => result == FixResult::Deadlocks,
            (Mark::Unproved, result) => result.status() == Unknown,
        };
        assert!(agrees, "{name}: {check}, {adopted:?}");
    }
}

fn assert_one_verdict_on_design(file: &Path) {
    let source = fs::read_to_string(file).expect("a readable file");
    let labelled = source.lines().filter_map(FixComment::of).filter(|it| it.setting != "jitter");
    let fixes: Vec<Fix> =
        labelled.map(|it| vec![(it.setting.to_owned(), "True".to_owned())]).collect();
    assert_one_verdict(&file.display().to_string(), &source, &fixes);
}

fn designs() -> Vec<PathBuf> {
    let folder = fs::read_dir(root().join("tests/programs/designs")).expect("a folder");
    let mut all: Vec<_> = folder.flatten().map(|entry| entry.path()).collect();
    all.retain(|file| file.extension().is_some_and(|it| it == "py"));
    all.sort();
    all
}

/// True for the designs on which the judges once disagreed. They take little time.
fn is_sampled(file: &Path) -> bool {
    let names =
        ["worker", "undeclared", "fix-order-good-last", "skip-as-fix", "wait-as-fix", "expiry"];
    names.iter().any(|name| file.file_stem().is_some_and(|it| it == *name))
}

#[test]
#[ignore = "more"]
fn both_judges_report_a_deadlock_on_the_same_line() {
    let mark = mark("opposite locks", include_str!("../programs/checker/opposite-locks.py"));
    assert_matches!(mark, Mark::Deadlock(_));
}

#[test]
#[ignore = "more"]
fn sampled_designs_get_one_verdict() {
    designs()
        .iter()
        .filter(|file| is_sampled(file))
        .for_each(|it| assert_one_verdict_on_design(it));
}

#[test]
#[ignore = "slow"]
fn other_designs_get_one_verdict() {
    designs()
        .iter()
        .filter(|file| !is_sampled(file))
        .for_each(|it| assert_one_verdict_on_design(it));
}

#[test]
#[ignore = "slow"]
fn each_shipped_program_gets_one_verdict() {
    let read_fix = |text: &String| -> Fix {
        let settings = text.split('&').filter_map(|setting| setting.split_once('='));
        let python = |value: &str| value.replace("on", "True").replace("off", "False");
        settings.map(|(name, value)| (name.to_owned(), python(value))).collect()
    };
    for case in sample(CASES) {
        let catalog = root().join("src/protocols/cases").join(case.name).join("catalog.toml");
        let Entry { fixes, false_fixes, .. } = bivalent_content::read(&catalog).expect("an entry");
        let mut fixes: Vec<_> = fixes.iter().chain(&false_fixes).map(read_fix).collect();

        // Some programs have their fix switched on, and a fix must change a setting.
        let switches = fixes.iter().flatten().filter(|(_, value)| value == "True");
        let all_off: Fix = switches.map(|(name, _)| (name.clone(), "False".to_owned())).collect();
        let source = adopting(&source_in_language(case.program, English), &all_off);
        let is_default = |(name, value): &(String, String)| {
            source.contains(&format!("{name}: setting = {value}"))
        };
        fixes.retain(|fix| !fix.iter().all(is_default));
        assert_one_verdict(case.name, &source, &fixes);
    }
}
