//! Tests that reading the clock hides no failure, and that waiting for it is none.

use crate::support::exhaustive::explore;
use bivalent::session::open;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FaultBudget, SearchTarget, Verdict};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;

const MODEL: &str = "processes: assume = 2\nlinks: assume = 'reliable'\ncrashes: assume = 0\n";

/// The processes pass a token back and forth forever.
const LOOPS: &str = "is_done = False
def on_start():
    if me == 0:
        send(1, 'token')
def on_token(sender):
    READ
    is_done = sender == me
    send(sender, 'token')
def eventually_done(processes):
    return processes[0].is_done
";

/// The goal is missed if a process's messages to itself are reordered, which no simulation does.
const STICKS: &str = "last = 0
def on_start():
    READ
    send(me, 'value', 1, STAMP)
    send(me, 'value', 2, STAMP)
def on_value(sender, value, time):
    last = value
def eventually_latest(processes):
    return processes[0].last == 2
";

/// The same order keeps a lock forever.
const DEADLOCKS: &str = "lock = asyncio.Lock()
is_open = False
async def on_start():
    READ
    if me == 0:
        send(me, 'open', STAMP)
        send(me, 'enter', STAMP)
def on_open(sender, time):
    is_open = True
async def on_enter(sender, time):
    async with lock:
        if not is_open:
            await call(me, 'look')
async def on_look(sender):
    async with lock:
        pass
";

/// A process polls until `CONDITION` holds, or looks only once if `AGAIN` is false.
const WAITS: &str = "is_done = False
def on_start():
    if me == 0:
        set_timer('look', 100)
def on_look():
    if CONDITION:
        is_done = True
    elif AGAIN:
        set_timer('look', 100)
def eventually_done(processes):
    return processes[0].is_done
";

/// Runs the exhaustive and random rounds, as the grader of a task does, and then one search with
/// explicit bounds. Returns for each whether it has found a failure.
fn finds_failure(source: &str) -> [bool; 2] {
    let mut run = open(&format!("#v1/own?code={}", pack(source))).expect(source);
    let faults = FaultBudget { timeouts: 2, ..FaultBudget::default() };
    let mut rounds =
        SearchPortfolio::new(SearchTarget::Violation, Some(faults)).with_max_searches(4);
    while let Some((nth, round)) = rounds.assign_next_search() {
        let result = run.search(SearchTarget::Violation, round, English);
        rounds.record_result(nth, result.expect(source));
    }
    let verdict = rounds.verdict();
    assert!(!matches!(verdict, Verdict::Proved { .. }), "{source}");

    let status = explore(&run, SearchTarget::Violation, faults);
    if let Some(way) = status.trace.as_ref().filter(|way| !way.is_empty()) {
        run.act(way).expect("the failure replays with the real clock");
    }
    [matches!(verdict, Verdict::Counterexample | Verdict::Deadlock { .. }), status.trace.is_some()]
}

#[test]
fn recording_the_time_hides_no_failure() {
    for program in [LOOPS, STICKS, DEADLOCKS] {
        for (read, stamp) in [
            ("pass", "0"),
            ("seen_at = now() // 1000 + me % 2", "0"),
            ("log(now())", "0"),
            ("seen_at = now()", "now()"),
        ] {
            let program = program.replace("READ", read).replace("STAMP", stamp);
            let source = format!("{MODEL}seen_at = 0\n{program}");
            assert_eq!(finds_failure(&source), [true; 2], "{source}");
        }
    }
}

#[test]
#[ignore = "more"]
fn waiting_for_a_phase_of_a_period_is_no_failure() {
    for condition in [
        "now() % 100_000 >= 50_000",
        "now() % 86_400_000 >= 86_399_900",
        "now() // 3_600_000 % 24 == 23",
        "divmod(now(), 250_000)[1] >= 249_900",
        "now() - now() // 1_000_000 * 1_000_000 >= 500_000",
    ] {
        let program = WAITS.replace("CONDITION", condition).replace("AGAIN", "True");
        assert_eq!(finds_failure(&format!("{MODEL}{program}")), [false; 2], "{condition}");
    }
}

#[test]
fn waiting_for_the_clock_is_no_failure() {
    for timers in ["", "timers: assume = 'on time'\n"] {
        for (condition, again) in [
            ("now() >= 250", "True"),
            ("now() >= 600_000", "True"),
            ("now() >= 100", "False"),
            ("100 <= now() < 2000", "False"),
        ] {
            let program = WAITS.replace("CONDITION", condition).replace("AGAIN", again);
            let source = format!("{MODEL}{timers}{program}");
            assert_eq!(finds_failure(&source), [false; 2], "{source}");
        }
    }
}
