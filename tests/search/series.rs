//! Tests the app's search, which starts with the smallest system, and the two lines of its result.

use crate::simulator::actions::opening;
use crate::support::variants::{injected_bugs, max_states, searchable_bugs};
use bivalent::protocols::AnyProtocol;
use bivalent::session::{Link, Session, gallery, open, open_at_link_step, open_at_start};
use bivalent::wire::{Conclusion, SearchRound, SearchTarget, VerdictStatus};
use bivalent::wire::{ShownFinding, SystemKind};
use bivalent::words::Language::English;
use bivalent_playground::catalog;
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::series::SearchSeries;

/// The states after which the search with a clause off must have a counterexample or bounds to state.
const STATES_PER_SWITCH: u64 = 200_000;

fn first_screen(protocol: &str, bug: &str) -> Box<Session> {
    let opening = AnyProtocol::from_name(protocol).and_then(AnyProtocol::opening).expect(protocol);
    let mut run =
        open_at_start(Link { scenario: opening.scenario, checks: Vec::new() }).expect("it opens");
    run.set("bug", bug).expect("the bug exists");
    run
}

fn open_at_end(link: &str) -> Box<Session> {
    open_at_link_step(Link::read(link).expect("it is a link")).expect("it opens")
}

/// Searches as the app does on one worker, until it has a counterexample or exceeds `max_states`.
fn search(run: &Session, max_states: u64) -> SearchSeries {
    let plan = run.driver().plan(English);
    let systems: Vec<_> = plan.systems.iter().map(|system| open_at_end(&system.link)).collect();
    let mut series = SearchSeries::new(plan, &SearchPortfolio::new(SearchTarget::Violation, None));
    while series.best_finding().is_none()
        && series.visited_state_count() <= max_states
        && let Some(job) = series.assign()
    {
        let result = systems[job.system].search(SearchTarget::Violation, job.round, English);
        series.record(job, result.expect("the system can be searched"));
    }
    series
}

/// Like [`search`], but with simulated rounds, and it skips a further system that cannot be searched.
/// Returns `None` if the first one cannot.
fn search_as_the_page(run: &Session, max_states: u64) -> Option<SearchSeries> {
    let plan = run.driver().plan(English);
    let systems: Vec<_> = plan.systems.iter().map(|system| open_at_end(&system.link)).collect();
    let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds();
    let mut series = SearchSeries::new(plan, &portfolio);

    while series.best_finding().is_none()
        && series.visited_state_count() <= max_states
        && let Some(job) = series.assign()
    {
        match systems[job.system].search(SearchTarget::Violation, job.round, English) {
            Ok(result) => series.record(job, result),
            Err(_) if series.skip(job) => {}
            Err(_) => return None,
        }
    }
    Some(series)
}

fn shown(run: &Session) -> ShownFinding {
    let series = search(run, 2_000_000);
    let (_, finding) = series.best_finding().expect("there is a counterexample");
    open_at_end(&series.reported().0.link).driver().refine(finding.clone(), English)
}

#[test]
#[ignore = "slow"]
fn any_searchable_bug_in_any_first_screen_is_found() {
    let mut bugs = searchable_bugs();
    bugs.retain(|(protocol, bug)| {
        let series = search(&first_screen(protocol, bug), max_states(protocol, bug));
        !series.best_finding().is_some_and(|(_, finding)| finding.is_rule_at_fault)
    });
    assert_eq!(bugs, []);
}

#[test]
#[ignore = "slow"]
fn any_bug_in_any_first_screen_has_a_scenario_to_fall_back_on() {
    let mut bugs = injected_bugs();
    bugs.retain(|(protocol, bug)| {
        let plan = first_screen(protocol, bug).driver().plan(English);
        let Some(ShownFinding { finding, link }) = plan.prepared else { return true };
        let mut verdicts = open_at_end(&link).verdicts(English).into_iter();
        !verdicts.any(|(name, verdict)| {
            name == finding.property && verdict.status != VerdictStatus::Holds
        })
    });
    assert_eq!(bugs, []);
}

#[test]
#[ignore = "slow"]
fn search_with_any_clause_off_finds_a_failure_or_states_its_bounds() {
    let gallery = gallery(English);
    let mut switch_count = 0;
    for algorithm in catalog(&gallery, Vec::new(), &[], English).algorithms {
        for switch in &algorithm.rules.switches {
            let about = format!("{} {}", algorithm.name, switch.name);
            let mut run = first_screen(&algorithm.name, "none");
            for (name, value) in algorithm.rules.switching_off(switch, &run.view(English)) {
                run.set(&name, &value).expect(&about);
            }
            assert!(switch.is_off(&run.view(English)), "{about}");
            switch_count += 1;

            // If the search cannot start, the page shows the prepared run at once.
            let Some(series) = search_as_the_page(&run, STATES_PER_SWITCH) else {
                assert!(run.driver().plan(English).prepared.is_some(), "{about}");
                continue;
            };
            if series.best_finding().is_some() {
                continue;
            }

            // The page then offers the prepared run. The tests of the rules check that it fails.
            let (_, searched) = series.reported();
            let has_bounds = searched.table(English).is_some() || searched.stuck_trace().is_some();
            assert!(has_bounds, "{about}: {}", series.summary(English).text);
            let scenarios = gallery.scenarios(&algorithm.name);
            assert!(scenarios.iter().any(|it| it.name == switch.scenario), "{about}");
        }
    }
    assert!(switch_count > 0, "the catalog lists no switches");
}

#[test]
fn counterexample_has_three_processes_and_plays_on_until_agreement_fails() {
    let ShownFinding { finding, link } = shown(&first_screen("paxos", "promise-amnesia"));
    assert!(
        finding.headline.contains("decides X") && finding.cause.contains("broke its promise"),
        "{finding:?}"
    );
    let run = open_at_end(&link);
    assert_eq!((run.link().scenario.processes, run.current_step()), (3, finding.last_step));
    let (name, verdict) = &run.verdicts(English)[0];
    assert_eq!((*name, verdict.status), ("agreement", VerdictStatus::Violated));
}

#[test]
fn finding_without_a_recognized_cause_names_the_injected_bug() {
    let cause = |link: &str| shown(&open(link).expect("it opens")).finding.cause;

    let with_evidence = cause("#v1/register?n=3&bug=no-wait");
    assert!(with_evidence.starts_with("Injected bug: writes do not wait"), "{with_evidence}");
    assert!(with_evidence.contains("read 0"), "{with_evidence}");

    // The headline already names both decisions.
    let alone = cause("#v1/ben-or?n=3&bug=one-is-enough");
    assert_eq!(alone, "Injected bug: one vote is enough to decide.");

    let recognized = cause("#v1/register?n=3&bug=own-copy");
    assert!(recognized.contains("read only its own replica"), "{recognized}");
    assert!(!recognized.contains("Injected bug"), "{recognized}");
}

#[test]
fn values_that_a_search_makes_up_are_letters_or_small() {
    for (link, request) in [
        ("paxos?n=3&proposers=0&learn=off&bug=ignore-votes", "propose.X"),
        ("pbft?requests=0&bug=first-reply", "ask.4."),
    ] {
        let search = crate::support::variants::run_portfolio(
            &open(&format!("#v1/{link}")).expect("it opens"),
            500_000,
        );
        let way = &search.counterexample().expect(link).trace;
        assert!(way.contains(request) && !way.contains(".99"), "{way}");
    }
}

#[test]
#[ignore = "slow"]
fn tick_needs_an_exhaustive_search_with_the_tolerated_fault() {
    for (protocol, max_states, conclusion) in
        [("paxos", 1_500_000, Conclusion::Verified), ("pbft", 0, Conclusion::Unproved)]
    {
        let summary = search(&first_screen(protocol, "none"), max_states).summary(English);
        assert_eq!(summary.conclusion, conclusion, "{summary:?}");
    }
}

/// The protocols whose first screen gets a tick, each with the bugs that break a rule of its paper
/// and need no client request.
const TEXTBOOK_BUGS: &[(&str, &[&str])] = &[
    ("paxos", &["ignore-votes", "ignore-promise", "promise-amnesia", "vote-amnesia", "wrong-pick"]),
    ("raft", &["forget-vote", "forget-term", "answer-before-disk", "vote-for-anybody"]),
    ("commit", &["unlogged-vote", "impatient", "silence-is-yes", "late-log"]),
    ("ring", &["passes-all", "twins"]),
    ("initially-dead", &["hasty"]),
];

#[test]
#[ignore = "slow"]
fn bounds_behind_the_tick_of_a_first_screen_expose_its_textbook_bugs() {
    for variants in searchable_bugs().chunk_by(|one, next| one.0 == next.0) {
        let protocol = variants[0].0;
        let series = search(&opening(protocol), 1_500_000);
        let listed = TEXTBOOK_BUGS.iter().find(|(name, _)| *name == protocol);
        let has_tick = series.summary(English).conclusion == Conclusion::Verified;
        assert_eq!(has_tick, listed.is_some(), "{protocol}");
        let Some((_, bugs)) = listed else { continue };

        let (system, portfolio) = series.reported();
        let faults = portfolio.table(English).expect("a tick has a table").budgets[0];
        for bug in *bugs {
            let mut run = open_at_end(&system.link);
            run.set("bug", bug).expect("the bug exists");
            let round = SearchRound::Exhaustive { faults, most: 2_000_000 };
            let result = run.search(SearchTarget::Violation, round, English).expect(bug);
            assert!(result.finding.is_some(), "{protocol} with {bug}, within {faults:?}");
        }
    }
}

#[test]
fn plan_changes_the_system_only_where_that_keeps_its_meaning() {
    use SystemKind::{Own, Scenario, Smallest};
    let kinds = |run: &Session| {
        run.driver().plan(English).systems.iter().map(|system| system.kind).collect::<Vec<_>>()
    };
    for (link, expected) in [
        ("paxos", &[Smallest, Own][..]),
        ("paxos?n=3", &[Own]),
        ("paxos?q1=2&q2=2", &[Own]),
        ("paxos?do=crash.4&at=1", &[Own]),
        ("paxos?bug=no-raise", &[Smallest, Own, Scenario]),
        ("pbft", &[Own]),
        ("own?n=5", &[Own]),
        ("one-hop?n=24", &[Scenario]),
    ] {
        assert_eq!(kinds(&open_at_end(&format!("#v1/{link}"))), expected, "{link}");
    }
}
