//! Tests the claims of Chandy and Lamport (1985) about their snapshot algorithm, using programs
//! that implement it.

use bivalent::session::{Session, open};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{EventView, RunView};
use bivalent::words::Language::English;

const COINS: &str = include_str!("../../src/protocols/cases/snapshot/program.py");

/// Example 2.2 of the paper. p is in state A (0) or B (1), and q in C (0) or D (1). A process that
/// leaves its first state sends a token, which returns the other process to its first state.
const TOKENS: &str = "state = 0
recorded = None
came = 0
closed = False

def record():
    recorded = state
    send(others, \"marker\")

def on_snapshot():
    record()

def on_leave():
    state = 1
    send(others, \"token\")

def on_token(sender):
    state = 0
    if recorded is not None and not closed:
        came += 1

def on_marker(sender):
    if recorded is None:
        record()
    closed = True
";

fn run(source: &str, rest: &str, steps: u32) -> Box<Session> {
    let link = format!("#v1/own?code={}&{rest}", pack(source));
    let mut session = open(&link).unwrap_or_else(|error| panic!("{rest}: {error}"));
    session.step(steps);
    session
}

/// Returns the value of variable `name` in each process.
fn values(view: &RunView, name: &str) -> Vec<i64> {
    let value = |process: &bivalent::wire::ProcessView| {
        let field = process.state.iter().find(|field| field.name == name);
        field.and_then(|field| field.value.parse().ok()).unwrap_or_default()
    };
    view.processes.iter().map(value).collect()
}

#[test]
#[ignore = "slow"]
fn snapshot_is_consistent_only_with_fifo_channels() {
    let counted = |seed: u32, order: &str| -> i64 {
        let mut session = run(COINS, &format!("n=3&seed={seed}&{order}"), 150);
        values(&session.view(English), "counted").iter().sum()
    };
    let (mut fewer, mut more) = (0, 0);
    for seed in 0..250 {
        assert_eq!(counted(seed, "fifo=1"), 30, "{seed}");
        let found = counted(seed, "reorder=500&jitter=40");
        fewer += u32::from(found < 30);
        more += u32::from(found > 30);
    }
    assert!(fewer > 5 && more > 5, "{fewer} fewer, {more} more");
}

#[test]
fn snapshot_sends_one_marker_per_channel_for_any_number_of_initiators() {
    for (n, begin) in [(2, 1), (3, 1), (4, 2), (5, 5)] {
        let source = COINS.replace("if me == 0:", &format!("if me < {begin}:"));
        let session = run(&source, &format!("n={n}&fifo=1"), 400);
        let events: Vec<EventView> = session.events(0, 401, English).events;
        let sends = events.iter().flat_map(|event| &event.sends);
        let markers = sends.filter(|message| message.kind == "marker").count();
        assert_eq!(markers, n * (n - 1), "{begin} of {n} begin");
    }
}

#[test]
fn recorded_state_need_not_have_occurred() {
    let interventions =
        "ask.0.snapshot;ask.0.leave;ask.1.leave;next.1-1;next.0-1;next.1-2;next.0-2";
    let mut session = run(TOKENS, &format!("n=2&fifo=1&do={interventions}"), 7);
    let view = session.view(English);
    assert!(view.warnings.is_empty(), "{:?}", view.warnings);
    // p is in A, q is in D, and q's token is in flight to p.
    assert_eq!((values(&view, "recorded"), values(&view, "came")), (vec![0, 1], vec![1, 0]));
    for step in 0..=7 {
        session.seek(step);
        let view = session.view(English);
        let tokens = view.messages.iter().filter(|message| message.kind == "token");
        let to: Vec<u32> = tokens.map(|message| message.to).collect();
        assert_ne!((values(&view, "state"), to), (vec![0, 1], vec![0]), "step {step}");
    }
}
