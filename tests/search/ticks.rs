//! Tests that a result claims no more than was searched, and names what it assumes.

use crate::support::exhaustive::explore;
use bivalent::session::{Session, open};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{
    Conclusion, ExplorationStatus, FaultBudget, LossBound, RoundResult, SearchRound, SearchSummary,
    SearchTarget,
};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;

/// A process reads its clock, waits five seconds, and reads it again.
const WAIT: &str = r#"processes: assume = 1
links: assume = "reliable"
crashes: assume = 0
first = None
second = None

def on_start():
    first = now()
    set_timer("wait", 5000)

def on_wait():
    second = now()

def never_too_early(processes):
    p = processes[0]
    return p.second is not None and p.second - p.first < 4000
"#;

const ON_TIME: &str = "timers: assume = \"on time\"\n";

const DELIVERY: &str = r#"processes: assume = 2
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 1
got: disk = False

def on_start():
    if me == 0:
        send(1, "event")

def on_event(sender):
    got = True

def eventually_arrives(processes):
    return any(p.crashed for p in processes) or processes[1].got

name: show = ["Service", "Broker"][me]
"#;

fn program(source: &str) -> Box<Session> {
    open(&format!("#v1/own?code={}", pack(source))).expect("the program opens")
}

fn budget(crashes: u8, timeouts: u8) -> FaultBudget {
    FaultBudget { crashes, timeouts, ..FaultBudget::default() }
}

/// Returns the two lines that an exhaustive round within `faults` gives.
fn summarize(run: &Session, faults: FaultBudget) -> SearchSummary {
    let round = SearchRound::Exhaustive { faults, most: 1_000_000 };
    let result = run.search(SearchTarget::Violation, round, English).expect("it is searched");
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(1);
    let (nth, _) = portfolio.assign_next_search().expect("it has a round");
    portfolio.record_result(nth, result);
    portfolio.summary(English)
}

fn search_automatically(run: &Session) -> SearchSummary {
    let portfolio = SearchPortfolio::new(SearchTarget::Violation, None);
    let mut portfolio = portfolio.with_simulated_rounds().with_max_searches(8);
    while let Some((nth, round)) = portfolio.assign_next_search() {
        let result = run.search(SearchTarget::Violation, round, English);
        portfolio.record_result(nth, result.expect("it is searched"));
    }
    portfolio.summary(English)
}

fn search_within(run: &mut Session, faults: FaultBudget) -> ExplorationStatus {
    explore(run, SearchTarget::Violation, faults)
}

#[test]
fn search_of_an_overlay_claims_no_lost_messages() {
    for link in ["chord?ids=8,24,40", "kademlia?n=3", "one-hop?n=3", "pastry?n=3"] {
        let scope = open(&format!("#v1/{link}")).expect(link).driver().scope(English);
        assert_eq!(scope.loss, LossBound::None, "{link}");
        assert!(scope.assumptions.contains("no message loss"), "{}", scope.assumptions);
    }
}

#[test]
fn overlay_in_which_no_node_may_crash_earns_no_tick() {
    let summary = summarize(&open("#v1/chord?ids=8,24,40").expect("it opens"), budget(1, 0));
    assert_eq!(summary.conclusion, Conclusion::Unproved, "{summary:?}");
}

#[test]
fn one_election_earns_no_tick() {
    for link in ["raft?n=3", "multi-paxos?n=3&commands=0"] {
        let summary = summarize(&open(&format!("#v1/{link}")).expect(link), budget(0, 1));
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{link}");
        assert!(summary.text.contains("change of leader"), "{}", summary.text);
    }
}

#[test]
fn injected_bug_gets_no_tick_from_bounds_that_miss_it() {
    let conclusion = |link| summarize(&open(link).expect(link), budget(1, 0)).conclusion;
    assert_eq!(conclusion("#v1/paxos?n=3&proposers=1"), Conclusion::Verified);
    assert_eq!(conclusion("#v1/paxos?n=3&proposers=1&bug=ignore-votes"), Conclusion::Unproved);
}

#[test]
fn tick_names_the_processes_that_are_exempt_from_faults() {
    let summary = search_automatically(&program(DELIVERY));
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(summary.text.contains("Broker never fails"), "{}", summary.text);

    let without = program(&DELIVERY.replace("correct: assume = 1\n", ""));
    assert_eq!(search_automatically(&without).conclusion, Conclusion::Refuted);
}

#[test]
fn program_that_waits_for_its_clock_is_not_refuted() {
    for source in [WAIT.to_owned(), format!("{ON_TIME}{WAIT}")] {
        let mut run = program(&source);
        let summary = search_automatically(&run);
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{summary:?}");
        assert!(summary.text.contains("clocks stand still"), "{}", summary.text);

        let status = search_within(&mut run, budget(0, 1));
        assert!(status.description.is_some() && status.trace.is_none(), "{status:?}");
    }
}

#[test]
fn program_that_waits_too_briefly_is_refuted() {
    let source = WAIT.replace("5000", "3000");
    for source in [source.clone(), format!("{ON_TIME}{source}")] {
        assert_eq!(search_automatically(&program(&source)).conclusion, Conclusion::Refuted);
    }
}

#[test]
fn tick_of_two_phase_commit_needs_a_timeout() {
    let run = open("#v1/commit?n=3").expect("it opens");
    assert_eq!(summarize(&run, budget(1, 0)).conclusion, Conclusion::Unproved);

    let summary = summarize(&run, run.driver().early_proof().expect("it is small"));
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(summary.text.contains("1 timeout"), "{}", summary.text);
}

#[test]
#[ignore = "slow"]
fn tick_of_raft_says_that_it_covers_no_new_commands() {
    let run = open("#v1/raft?n=3&commands=0").expect("it opens");
    let summary = summarize(&run, run.driver().early_proof().expect("it is small"));
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(summary.text.contains("no new commands"), "{}", summary.text);
}

#[test]
fn result_of_pbft_begins_with_the_runs_that_had_a_byzantine_replica() {
    let run = open("#v1/pbft").expect("it opens");
    let scope = run.driver().scope(English);
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None);
    let exhaustive = RoundResult { excluded: Some(budget(0, 0)), ..RoundResult::default() };
    let byzantine = Some(FaultBudget { lies: 1, ..budget(1, 1) });
    let random = RoundResult { sampled: byzantine, samples: 9, ..RoundResult::default() };
    for (nth, result) in (0..).zip([exhaustive, random]) {
        portfolio.record_result(nth, RoundResult { scope: scope.clone(), ..result });
    }

    let text = portfolio.summary(English).text;
    let start = "Ran 9 random searches with crashes, timeouts and Byzantine faults. Also tried";
    assert!(text.starts_with(start) && text.contains("4 replicas, 1 client"), "{text}");
}

#[test]
#[ignore = "more"]
fn program_without_handlers_gets_no_tick() {
    let unchanged = "crashes: assume = 0\nx = 0\n\ndef always_zero(processes):\n    return processes[0].x == 0\n";
    for source in [unchanged, "\n", "# A title\n"] {
        let summary = search_automatically(&program(source));
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{source}");
        assert!(summary.text.contains("no handler"), "{}", summary.text);
    }
}

#[test]
fn tick_names_the_handlers_that_never_ran() {
    let summary =
        search_automatically(&program(&format!("{DELIVERY}\ndef on_ack(sender):\n    pass\n")));
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(summary.text.contains("never reached `on_ack`"), "{}", summary.text);
}

#[test]
fn stuck_consensus_program_says_once_that_nothing_more_happens() {
    let source = "links: assume = \"reliable\"\ncrashes: assume = 1\nvalues = []\n\n\
        def on_start():\n    propose(me)\n    send(everyone, \"value\", me)\n\n\
        def on_value(sender, value):\n    values.append(value)\n\
        \x20   if len(values) == n:\n        decide(min(values))\n";
    let text = search_automatically(&program(source)).text.to_lowercase();
    assert_eq!(text.matches("nothing more happens").count(), 1, "{text}");
}

#[cfg(feature = "cli")]
#[test]
fn result_says_where_and_with_which_settings_its_search_began() {
    use bivalent::wire::link::fragment::pack;

    let source = "links: assume = 'reliable'\ncrashes: assume = 0\nonce: setting = False\ncount = 0\n\
        def on_start():\n    send(0, 'add')\n\
        def on_add(sender):\n    count = 1 if once else count + 1\n\
        def never_three(processes):\n    return processes[0].count == 3\n";
    for (fields, expected) in [
        ("", None),
        ("&once=on", Some("The search used `once = True`.")),
        ("&at=1", Some("The search began at step 1.")),
        ("&once=on&at=2", Some("The search began at step 2, with `once = True`.")),
    ] {
        for options in [&["--seconds", "600"], &["--timeouts", "1"]] {
            let link = format!("#v1/own?code={}{fields}", pack(source));
            let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
            let output =
                command.args(["explore", &link]).args(options).output().expect("it starts");
            let text = String::from_utf8_lossy(&output.stdout);
            let result = text.lines().nth(1).unwrap_or_default();
            match expected {
                Some(sentence) => assert!(result.ends_with(sentence), "{text}"),
                None => assert!(!result.contains("The search"), "{text}"),
            }
        }
    }
}
