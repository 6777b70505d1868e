//! Tests that a program gets a tick only if every check has finished.

use bivalent::explore::Limits;
use bivalent::session::{Link, open, open_at_link_step};
use bivalent::sim::KeyedRng;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{
    Conclusion, FaultBudget, RoundResult, SearchAssumptions, SearchRound, SearchSummary,
    SearchTarget,
};
use bivalent::words::Language::English;
use bivalent_modelcheck::Driver;
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::series::SearchSeries;
use bivalent_testing::sample_size;
use std::assert_matches;

const COUNTER: &str = include_str!("../programs/checker/count-256.py");
const LOCKS: &str = include_str!("../programs/checker/opposite-locks.py");
const HEARTBEAT: &str = include_str!("../programs/checker/heartbeat.py");
const NEVER_DECIDES: &str = include_str!("../programs/checker/never-decides.py");
const STUCK: &str = include_str!("../programs/checker/stuck-timer.py");

/// A program whose assertion is reached only if a message arrives before it is sent.
pub const UNREACHED_ASSERTION: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 0
seen = 0

def on_start():
    if me == 0:
        send(1, 'first')

def on_first(sender):
    seen = 1
    send(me, 'second')

def on_second(sender):
    if seen == 0:
        assert seen == 0
";

fn link(source: &str) -> String {
    format!("#v1/own?code={}", pack(source))
}

/// Runs the automatic search within `limits`. Only the proof and the rounds with at most one
/// timeout take part, because the others would find the failure that a check has missed.
fn search(source: &str, limits: Limits, max_work: u32) -> SearchSummary {
    let run = bivalent_session::open_url(&link(source)).expect("the program opens");
    let driver = Driver::new(&run, SearchAssumptions::default()).with_limits(limits);
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(4);
    let mut proof = None;

    while let Some((nth, round)) = portfolio.assign_next_search() {
        let mut run = |round| {
            let result =
                driver.run_search_round(&mut proof, SearchTarget::Violation, round, English);
            result.expect("it is searched")
        };
        let result = match round {
            SearchRound::Proof { faults, work } => {
                run(SearchRound::Proof { faults, work: work.min(max_work) })
            }
            // A larger round would spend most of its time on an attempt to merge states.
            SearchRound::Exhaustive { faults, .. } if faults.timeouts <= 1 => {
                run(SearchRound::Exhaustive { faults, most: 100 })
            }
            _ => RoundResult { scope: driver.scope(English), ..RoundResult::default() },
        };
        portfolio.record_result(nth, result);
    }
    portfolio.summary(English)
}

fn search_fully(source: &str) -> SearchSummary {
    search(source, Limits::ROUND, u32::MAX)
}

#[test]
fn no_resource_limit_gives_a_tick_to_a_failing_program() {
    let fourth_timeout = COUNTER.replace("> 255", "> 3");
    for (nth, source) in (0..).zip([&*fourth_timeout, LOCKS, HEARTBEAT, NEVER_DECIDES, STUCK]) {
        let failure = search_fully(source).conclusion;
        assert_matches!(failure, Conclusion::Refuted | Conclusion::Suspected, "{source}");

        let mut has_given_up = false;
        for seed in 0..sample_size(4u32, 60) {
            // The sizes spread over all orders of magnitude, and the first seed allows nothing.
            let mut rng = KeyedRng::new(seed.into(), nth);
            let mut size = |bits: u32| {
                let magnitude = 1 << (bits * (seed % 4) / 3);
                rng.below(magnitude)
            };
            for (limits, work) in [
                (Limits { states: size(7) as usize + 1, ..Limits::ROUND }, u32::MAX),
                (Limits { bytes: size(18).into(), ..Limits::ROUND }, u32::MAX),
                (Limits { operations: size(14).into(), ..Limits::ROUND }, u32::MAX),
                (Limits::ROUND, size(9)),
            ] {
                let summary = search(source, limits, work);
                assert_ne!(
                    summary.conclusion,
                    Conclusion::Verified,
                    "{limits:?}, {work}: {source}"
                );
                has_given_up |= summary.conclusion == Conclusion::Unproved;
            }
        }
        assert!(has_given_up, "no limit was small enough: {source}");
    }
}

#[test]
fn tick_names_its_bounds_and_the_search_that_did_not_finish() {
    let summary = search(COUNTER, Limits { states: 10, ..Limits::ROUND }, u32::MAX);
    assert_eq!(summary.conclusion, Conclusion::Verified);
    for part in ["1 process and 4 timeouts", "with 30 timeouts did not finish"] {
        assert!(summary.text.contains(part), "{}", summary.text);
    }
}

#[test]
fn result_says_what_holds_and_what_is_not_proved() {
    let counting =
        HEARTBEAT.replace("def on_heartbeat():", "beats = 0\ndef on_heartbeat():\n    beats += 1");
    let summary = search_fully(&counting);
    assert_eq!(summary.conclusion, Conclusion::Unproved);
    for part in ["No run within the bounds breaks", "deadlock freedom", "still waits"] {
        assert!(summary.text.contains(part), "{}", summary.text);
    }
}

#[test]
fn goal_must_survive_the_declared_loss_of_messages() {
    const NOTIFY: &str = "processes: assume = 2
crashes: assume = 0
heard = False
def on_start():
    if me == 0:
        send(RECEIVER, 'news')
        set_timer('tick', 100)
def on_tick():
    ON_TICK
def on_news(sender):
    heard = True
    send(sender, 'ack')
def on_ack(sender):
    cancel_timer('tick')
def eventually_heard(processes):
    return processes[RECEIVER].heard
";
    for (links, receiver, on_tick, is_refuted) in [
        ("'lossy'", "1", "pass", true),
        ("'lossy'", "1", "set_timer('tick', 100)", true),
        ("'lossy'", "1", "on_start()", false),
        ("'lossy', 'fifo'", "1", "on_start()", false),
        ("'lossy'", "0", "pass", false),
        ("'duplicating'", "1", "pass", false),
    ] {
        let body = NOTIFY.replace("RECEIVER", receiver).replace("ON_TICK", on_tick);
        let source = format!("links: assume = {links}\n{body}");
        let summary = search(&source, Limits { states: 500, ..Limits::ROUND }, u32::MAX);
        assert_eq!(summary.conclusion == Conclusion::Refuted, is_refuted, "{source}");
        assert_eq!(
            summary.text.contains("After a message is lost"),
            is_refuted,
            "{}",
            summary.text
        );
    }
}

#[test]
fn check_of_waits_runs_only_where_it_can_fail() {
    let model = "processes: assume = 1\nlinks: assume = 'reliable'\ncrashes: assume = 0\n";
    let head = "lock = asyncio.Lock()\nis_open = False\n\
        def on_open(sender):\n    is_open = True\n\
        async def enter():\n    await wait_until(lambda: is_open)\n\
        async def on_enter(sender):\n    await enter()\n\
        async def on_start():\n    send(0, 'open')\n    ";
    for (body, can_fail) in [
        ("await enter()", false),
        ("await asyncio.gather(enter(), enter())", false),
        ("await call(0, 'open')", false),
        ("await call(0, 'enter')", true),
        ("async with lock: await enter()", true),
    ] {
        // The search for violations visits all its states at once, and every later check gives up.
        let run = bivalent_session::open_url(&link(&format!("{model}{head}{body}\n"))).expect(body);
        let limits = Limits { bytes: 0, ..Limits::ROUND };
        let driver = Driver::new(&run, SearchAssumptions::default()).with_limits(limits);
        let round = SearchRound::Exhaustive { faults: FaultBudget::default(), most: 1_000 };
        let result = driver.run_search_round(&mut None, SearchTarget::Violation, round, English);
        assert_eq!(result.expect(body).gave_up, can_fail, "{body}");
    }
}

#[test]
fn page_names_the_command_if_the_proof_lacks_memory() {
    let run = bivalent_session::open_url(&link(COUNTER)).expect("the program opens");
    for (states, is_named) in [(2, true), (usize::MAX, false)] {
        let limits = Limits { states, ..Limits::ROUND };
        let driver = Driver::new(&run, SearchAssumptions::default()).with_limits(limits);
        let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(2);
        let mut series = SearchSeries::new(driver.plan(English), &portfolio);
        while let Some(job) = series.assign() {
            let result = match job.round {
                SearchRound::Proof { .. } => driver
                    .run_search_round(&mut None, SearchTarget::Violation, job.round, English)
                    .expect("it is searched"),
                _ => RoundResult { scope: driver.scope(English), ..RoundResult::default() },
            };
            series.record(job, result);
        }
        let text = series.summary(English).text;
        assert_eq!(text.contains("`bivalent explore`"), is_named, "{text}");
    }
}

#[test]
fn assertion_that_only_merging_would_reach_earns_no_tick() {
    let reachable = UNREACHED_ASSERTION.replace("seen == 0", "seen == 1");
    for (source, is_reached) in [(UNREACHED_ASSERTION, false), (&reachable, true)] {
        assert_eq!(search_fully(source).conclusion == Conclusion::Verified, is_reached);

        for most in [1_000, 1_000_000] {
            let run = open(&link(source)).expect("the program opens");
            let round = SearchRound::Exhaustive { faults: FaultBudget::default(), most };
            let result = run.search(SearchTarget::Violation, round, English);
            let observed = result.expect("it is searched").observed.expect("it is a program");
            assert_eq!(observed.has_checked_assertion, is_reached, "{most} states");
        }
    }
}

#[test]
fn wait_that_ends_beyond_the_budget_keeps_the_tick() {
    let ordered =
        LOCKS.replace("locks[source]", "locks['a']").replace("locks[target]", "locks['b']");
    let slow = ordered.replace("await sleep(5)\n", "for _ in range(40): await sleep(5)\n");
    assert_eq!(search_fully(&slow).conclusion, Conclusion::Verified);
}

#[test]
fn deadlock_counts_from_a_later_step_unless_a_fault_precedes_it() {
    for (past, has_deadlock) in [("&at=1", true), ("&do=dup.1-1&at=1", false)] {
        let link = Link::read(&(link(HEARTBEAT) + past)).expect("a valid link");
        let run = open_at_link_step(link).expect("the program opens");
        let faults = FaultBudget { timeouts: 2, ..FaultBudget::default() };
        let result = run.search(
            SearchTarget::Violation,
            SearchRound::Proof { faults, work: 100_000 },
            English,
        );
        assert_eq!(result.expect("it is searched").stuck_cause.is_some(), has_deadlock, "{past}");
    }
}

#[test]
fn resumed_proof_has_the_result_of_a_fresh_one() {
    let link = link(include_str!("../programs/textbook/paxos.py"));
    let faults = FaultBudget { timeouts: 4, ..FaultBudget::default() };
    let turns = |works: &[u32]| {
        let run = open(&link).expect("the program opens");
        let turn = |&work| {
            run.search(SearchTarget::Violation, SearchRound::Proof { faults, work }, English)
        };
        works.iter().map(turn).collect::<Result<Vec<_>, _>>().expect("it is searched")
    };
    let resumed = turns(&[1, 30_000, 1]);
    assert!(resumed[0].configurations < resumed[1].configurations);
    assert_eq!(resumed[1], turns(&[30_000])[0]);

    // The observations cover all earlier searches of the same run.
    assert_eq!(
        RoundResult { observed: None, ..resumed[2].clone() },
        RoundResult { observed: None, ..resumed[0].clone() }
    );
}
