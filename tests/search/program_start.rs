//! Tests that a search takes account of what has happened before its start.

use bivalent::session::open;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{Conclusion, SearchTarget};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::series::SearchSeries;
use serde_json::Value;

const ONE_CRASH: &str = include_str!("../programs/checker/one-crash.py");

/// A program with two messages and two timers, in which a search finds a violation from any start.
const DOOMED: &str = "
processes: assume = 2
got = 0
starts: disk = 0
def on_start():
    starts += 1
    if me == 0:
        send(1, 'news', 1)
        send(1, 'news', 2)
    set_timer('short', 100)
    set_timer('long', 200)
def on_news(sender, value):
    got = value
def on_short():
    set_timer('end', 500)
def on_long():
    pass
def on_end():
    assert False
";

pub fn link(source: &str, parameters: &str) -> String {
    format!("#v1/own?code={}{parameters}", pack(source))
}

/// Returns the exit code and the result of `bivalent explore`.
pub fn explore(link: &str, options: &[&str]) -> (i32, Value) {
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["explore", link, "--json", "--workers", "1"]).args(options);
    // Rounds instead of seconds give the same result on a slow machine.
    let output = command.args(["--rounds", "8", "--seconds", "1000"]).output().expect("it starts");
    let result = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    (output.status.code().expect("it exits"), result)
}

/// Runs the app's search from the link's step.
fn search_in_app(link: &str) -> SearchSeries {
    let mut run = open(link).expect("the link opens");
    run.seek(run.link().scenario.interventions.last().map_or(0, |it| it.step));
    let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds();
    let mut series = SearchSeries::new(run.driver().plan(English), &portfolio);
    while let Some(job) = series.assign() {
        let result = run.search(SearchTarget::Violation, job.round, English);
        series.record(job, result.expect("it is searched"));
    }
    assert!(series.is_over());
    series
}

fn after(declarations: &str, parameters: &str, actions: &str) -> String {
    let steps = actions.split_terminator(';').count();
    let actions = if steps == 0 { String::new() } else { format!("&do={actions}") };
    link(&format!("{declarations}{DOOMED}"), &format!("{parameters}{actions}&at={steps}"))
}

const RELIABLE: &str = "links: assume = 'reliable'";
const ON_TIME: &str = "timers: assume = 'on time'";
const ONE_RESTART: &str = "crashes: assume = 1, 'recover'";

#[test]
fn start_that_breaks_an_assumption_says_so_and_is_no_counterexample() {
    for (declarations, parameters, actions, breach) in [
        (ONE_RESTART, "", "crash.0;recover.0;crash.0", "more crashes"),
        ("crashes: assume = 0", "", "crash.0", "more crashes"),
        ("crashes: assume = 0", "", "crashduring.1.0", "more crashes"),
        ("correct: assume = 0", "", "crash.0", "a crash of a correct process"),
        ("crashes: assume = 1", "&crashes=stable", "crash.0;recover.0", "a restart"),
        (ONE_RESTART, "", "crash.0;recover.0.nothing", "a lost disk"),
        ("byzantine: assume = 1", "", "turn.0.hand;turn.1.hand", "more Byzantine"),
        (RELIABLE, "", "drop.0-1", "a lost message"),
        (RELIABLE, "&loss=1000", "", "a lost message"),
        (RELIABLE, "", "crash.0;recover.0;drop.0-3", "a lost message"),
        (RELIABLE, "", "cut.0-1", "a cut link"),
        (RELIABLE, "", "cut.0-1;next.0-1;heal.0-1", "a lost message"),
        (RELIABLE, "", "dup.0-1", "a duplicated message"),
        ("links: assume = 'fifo'", "&fifo=0", "next.0-2", "a message that overtakes"),
        ("links: assume = 'fifo'", "&fifo=0", "next.0-2;next.0-1", "a message that overtakes"),
        (ON_TIME, "", "fire.0-1", "a timer that is not on time"),
        (ON_TIME, "", "next.0-1;next.0-2;fire.0-2", "a timer that is not on time"),
    ] {
        let link = after(declarations, parameters, actions);
        let expected = format!("breaks the program's assumptions: it has {breach}");
        for options in [&[][..], &["--timeouts", "2"], &["--random", "1"]] {
            let (code, result) = explore(&link, options);
            let text = result["told"].as_str().unwrap_or_default();
            assert!(code == 0 && text.contains(&expected), "{actions} {options:?}: {result}");
        }

        let summary = search_in_app(&link).summary(English);
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{actions}");
        assert!(summary.text.contains(&expected), "{actions}: {summary:?}");
    }
}

#[test]
fn start_within_the_assumptions_is_searched() {
    for (declarations, parameters, actions) in [
        ("", "", "crash.0;recover.0.nothing;drop.0-1;dup.0-2;cut.0-1;fire.1-2"),
        (ONE_RESTART, "", "crash.0;recover.0"),
        (ONE_RESTART, "&crashes=amnesia", "crash.0;recover.0"),
        (RELIABLE, "", "crash.0;drop.0-1"),
        (RELIABLE, "", "crash.1;next.0-1;recover.1"),
        ("links: assume = 'reliable'\nbyzantine: assume = 1", "", "turn.0.hand;drop.0-1"),
        ("links: assume = 'fifo'", "&fifo=0", "drop.0-1;next.0-2"),
        (ON_TIME, "", "next.0-1;next.0-2;fire.0-1;fire.1-1;fire.1-2"),
    ] {
        let (code, result) = explore(&after(declarations, parameters, actions), &[]);
        assert_eq!(code, 1, "{declarations} {actions}: {result}");
    }
}

#[test]
fn crashes_before_the_start_count_toward_the_declared_ones() {
    for (actions, code) in [
        ("", 0),
        ("&do=crash.0;recover.0&at=2", 0),
        ("&do=crash.0;recover.0;crash.0;recover.0&at=4", 4),
    ] {
        let (actual, result) = explore(&link(ONE_CRASH, actions), &["--require-proof"]);
        assert_eq!(actual, code, "{actions}: {result}");
    }
}

#[test]
fn decision_before_the_start_is_another_decision() {
    let forgotten = "#v1/paxos?n=1&proposers=1&crashes=amnesia&do=20:crash.0;recover.0&at=21";
    for (link, value) in [("#v1/paxos?n=3&at=22", "X"), (forgotten, "77")] {
        for options in [&[][..], &["--crashes", "1"]] {
            let (code, result) = explore(link, &[&["--other-than", value], options].concat());
            let text = result["told"].as_str().unwrap_or_default();
            assert!(
                code == 0 && text.starts_with("Found: ") && text.contains("already decided"),
                "{result}"
            );
            assert!(
                result["link"].as_str().is_some_and(|it| it.starts_with("#v1/paxos")),
                "{result}"
            );
        }
    }
}
