//! Tests causal broadcast and programs that read their clocks.
#![cfg(feature = "cli")]

use bivalent::session::open;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{RunView, VerdictStatus};
use bivalent::words::Language::English;
use std::process::Command;

const CAUSAL: &str = r#"
links: assume = "reliable"
crashes: assume = 0
problem: assume = "causal broadcast"
waits: setting = False
clock = [0] * n
waiting = []

def on_start():
    if me == 0:
        broadcast("question")

def broadcast(text):
    submit(text)
    send(others, "message", text, clock)
    clock[me] += 1
    deliver(text)

def is_ready(needs):
    return not waits or all(a <= b for a, b in zip(needs, clock))

def on_message(sender, text, needs):
    waiting.append((sender, text, needs))
    while ready := [m for m in waiting if is_ready(m[2])]:
        origin, body, _ = ready[0]
        waiting.remove(ready[0])
        clock[origin] += 1
        deliver(body)
        if me == 1 and body == "question":
            broadcast("answer")
"#;

const CLOCK: &str = r#"
processes: assume = 1
links: assume = "reliable"
crashes: assume = 0
seen = 0

def on_start():
    set_timer("look", 100)

def on_look():
    seen = now()

def never_late(processes):
    return processes[0].seen > 500

def eventually_later(processes):
    return processes[0].seen > 0
"#;

fn link(source: &str, fields: &str) -> String {
    format!("#v1/own?code={}{fields}", pack(source))
}

fn view(link: &str) -> RunView {
    let mut run = open(link).expect("a valid link");
    run.seek(50);
    run.view(English)
}

/// Searches exhaustively, and returns the exit code and the report.
fn explore(link: &str) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["explore", link, "--timeouts", "1", "--details"]).output();
    let output = output.expect("the command starts");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn causal_order_needs_vector_clocks() {
    let (code, report) = explore(&link(CAUSAL, ""));
    assert!(code == Some(1) && report.contains("p2 delivered 'answer' before"), "{report}");
    let (code, report) = explore(&link(CAUSAL, "&waits=on"));
    let holds = |line: &str| line.contains("causal order") && line.contains("holds");
    assert!(code == Some(0) && report.lines().any(holds), "{report}");
}

#[test]
fn now_reads_the_clock_of_the_process() {
    assert_eq!(view(&link(CLOCK, "")).processes[0].state[0].value, "100");
    let skewed = view(&link(CLOCK, "&do=clock.0.600.0"));
    assert_eq!(skewed.properties[0].verdict, VerdictStatus::Violated);
    let cause = skewed.script.violation.and_then(|violation| violation.cause);
    assert_eq!(cause.as_deref(), Some("p0 has seen = 700"));
}

#[test]
fn search_with_still_clocks_neither_proves_nor_refutes() {
    let (code, report) = explore(&link(CLOCK, ""));
    assert_eq!(code, Some(0), "{report}");
    assert!(report.contains("clocks stand still") && !report.contains("holds"), "{report}");
}

#[test]
fn own_definition_of_now_wins() {
    for definition in ["def now():\n    return 7\n", "now = lambda: 7\n"] {
        let link = link(&format!("{CLOCK}{definition}"), "");
        assert_eq!(view(&link).processes[0].state[0].value, "7");
        assert!(!explore(&link).1.contains("clocks stand still"));
    }
}
