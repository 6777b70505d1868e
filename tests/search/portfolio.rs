//! Tests the portfolio search: without any configuration, it finds the injected bugs of every
//! protocol from the initial state.

use crate::support::variants::{
    DEEP_BUGS, UNSEARCHABLE_BUGS, injected_bugs, max_states, open_with_bug, run_portfolio,
    searchable_bugs,
};
use bivalent::session::{Session, open};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{Counterexample, FaultBudget, SearchRound, SearchTarget, VerdictStatus};
use bivalent::words::Language;
use bivalent_portfolio::SearchPortfolio;

fn assert_bugs_are_found(is_selected: fn(&str) -> bool) {
    let mut bugs = searchable_bugs();
    bugs.retain(|(protocol, _)| is_selected(protocol));
    assert!(!bugs.is_empty());
    bugs.retain(|(protocol, bug)| {
        let search = run_portfolio(&open_with_bug(protocol, bug), max_states(protocol, bug));
        !search.counterexample().is_some_and(|found| found.is_rule_at_fault)
    });
    assert!(bugs.is_empty(), "not found within the budget: {bugs:?}");
}

#[test]
#[ignore = "slow"]
fn injected_pbft_bugs_are_found() {
    assert_bugs_are_found(|protocol| protocol == "pbft");
}

#[test]
#[ignore = "slow"]
fn injected_multi_paxos_bugs_are_found() {
    assert_bugs_are_found(|protocol| protocol == "multi-paxos");
}

#[test]
#[ignore = "slow"]
fn injected_bugs_of_other_protocols_are_found() {
    assert_bugs_are_found(|protocol| protocol != "pbft" && protocol != "multi-paxos");
}

/// Returns the counterexamples found by `rounds` random rounds.
fn counterexamples(run: &Session, rounds: u64) -> Vec<Counterexample> {
    let limits = FaultBudget { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };
    let find = |nth| {
        let round = SearchRound::Random { limits, from: nth << 16, work: 100_000 };
        run.search(SearchTarget::Violation, round, Language::English)
            .expect("it is searched")
            .finding
    };
    (0..rounds).filter_map(find).collect()
}

/// If timers could fire at any time, about one round in seven would report a violation.
#[test]
#[ignore = "slow"]
fn lease_reads_get_no_false_positive_from_untimely_timers() {
    assert_eq!(counterexamples(&open("#v1/raft?n=3&clients=lease").expect("it opens"), 40), []);
}

#[test]
#[ignore = "slow"]
fn lease_after_transfer_bug_is_found_by_a_leadership_transfer() {
    let search = run_portfolio(&open_with_bug("raft", "lease-after-transfer"), u64::MAX);
    let found = search.counterexample().expect("there is a counterexample");
    assert!(found.trace.contains("transfer") && !found.why.contains("clock"), "{found:?}");
}

#[test]
fn counterexample_from_a_later_step_replays_with_physical_timestamps() {
    let mut run = open("#v1/total-order?n=2&stamps=physical&bug=own-first").expect("it opens");
    run.seek(3);
    assert!(run_portfolio(&run, 1_000_000).counterexample().is_some());
}

#[test]
fn counterexample_switches_to_the_timed_schedule_only_if_it_depends_on_clocks() {
    for (stamps, switches) in [("&stamps=physical", true), ("", false)] {
        let link = format!("#v1/total-order?n=2&schedule=async&bug=own-first{stamps}");
        let mut run = open(&link).expect("it opens");
        let search = run_portfolio(&run, 1_000_000);
        let found = search.counterexample().expect("there is a counterexample");
        assert_eq!(found.trace.contains("timed"), switches, "{found:?}");
        assert_eq!(found.faults.concat().contains("clocks to stand still"), switches, "{found:?}");
        run.act(&found.trace).expect("it replays");
        assert!(
            run.view(Language::English)
                .properties
                .iter()
                .any(|it| it.verdict == VerdictStatus::Violated)
        );
    }
}

/// Two elections take a dozen steps, but the random runs that find them have up to 250.
#[test]
#[ignore = "slow"]
fn counterexample_is_shrunk_by_removing_unneeded_elections() {
    let mut steps: Vec<u32> = counterexamples(&open_with_bug("raft", "forget-vote"), 40)
        .iter()
        .map(|it| it.steps)
        .collect();
    steps.sort_unstable();
    assert!(steps.len() >= 5 && steps[steps.len() / 2] <= 15, "{steps:?}");
}

#[test]
#[ignore = "slow"]
fn negative_result_mentions_further_requests_only_where_possible() {
    let describe =
        |link| run_portfolio(&open(link).expect("it opens"), 100_000).describe(Language::English);
    let unasked = "as long as no further request is made";
    let (store, consensus) = (describe("#v1/pbft?requests=0"), describe("#v1/initially-dead?n=2"));
    assert!(store.contains("prove no property") && store.contains(unasked), "{store}");
    assert!(consensus.starts_with("No run") && !consensus.contains(unasked), "{consensus}");
}

#[test]
#[ignore = "slow"]
fn exhaustive_round_stops_at_the_memory_limit_without_a_proof() {
    let faults = FaultBudget { timeouts: 2, lies: 1, ..FaultBudget::default() };
    let round = SearchRound::Exhaustive { faults, most: 5_000_000 };
    let searched =
        open_with_bug("pbft", "none").search(SearchTarget::Violation, round, Language::English);
    let searched = searched.expect("there is something to judge");
    assert!(searched.excluded.is_none() && searched.configurations < 1_000_000, "{searched:?}");
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None);
    search.record_result(0, searched);
    assert!(search.describe(Language::English).contains("memory ran out"));
}

#[test]
#[ignore = "slow"]
fn round_takes_few_steps_if_steps_are_expensive() {
    let run = open("#v1/raft?n=3&commands=100000").expect("it opens");
    let limits = FaultBudget { timeouts: 12, ..FaultBudget::default() };
    let round = SearchRound::Random { limits, from: 1, work: 100_000 };
    let searched =
        run.search(SearchTarget::Violation, round, Language::English).expect("it is searched");
    assert!(searched.configurations < 3_000, "{searched:?}");
}

#[test]
#[ignore = "slow"]
fn random_search_works_with_one_or_two_processes() {
    for protocol in ["paxos", "raft", "pbft", "ben-or", "register"] {
        for n in [1, 2] {
            let run = open(&format!("#v1/{protocol}?n={n}")).expect("it opens");
            let limits = FaultBudget { crashes: 1, timeouts: 3, ..FaultBudget::default() };
            let round = SearchRound::Random { limits, from: 0, work: 20_000 };
            let searched = run.search(SearchTarget::Violation, round, Language::English);
            assert_eq!(searched.map(|it| it.finding), Ok(None), "{protocol}, {n}");
        }
    }
}

#[test]
fn every_exception_names_an_injected_bug() {
    let bugs = injected_bugs();
    for (protocol, listed) in UNSEARCHABLE_BUGS {
        for bug in *listed {
            assert!(bugs.contains(&(protocol, bug)), "{protocol}: {bug}");
        }
    }
    for (protocol, bug, _) in DEEP_BUGS {
        assert!(searchable_bugs().contains(&(protocol, bug)), "{protocol}: {bug}");
    }
}

#[test]
#[ignore = "slow"]
fn correct_protocols_have_no_counterexample() {
    for name in [
        "paxos?n=3",
        "chandra-toueg?n=3",
        "register?n=3",
        "primary-backup?waits=yes",
        "dls?n=3",
        "raft?n=3",
        "multi-paxos?n=3",
        "ring",
        "paxos",
        "raft",
        "raft?members=3",
        "raft?clients=index&snapshots=2",
        "multi-paxos",
        "pbft",
        "pbft?auth=macs&reads=on",
        "ben-or",
        "chandra-toueg",
        "dls",
        "register",
        "commit",
        "initially-dead",
        "mutex",
        "total-order",
        "mutex?n=3&turns=1",
        "total-order?n=3&operations=1",
    ] {
        let run = open(&format!("#v1/{name}")).expect("it opens");
        assert_eq!(run_portfolio(&run, 400_000).counterexample(), None, "{name}");
    }
}

#[test]
#[ignore = "more"]
fn choosing_a_pastry_join_bug_adds_the_nodes_that_refute_it() {
    for bug in ["announce", "timestamps", "probes"] {
        let mut run = open("#v1/pastry?n=8").expect("it opens");
        run.set("bug", bug).expect("the bug exists");
        assert!(run_portfolio(&run, 200_000).counterexample().is_some(), "{bug}");
    }
}

#[test]
fn pastry_search_tries_a_crash_and_a_restart() {
    let link = "#v1/pastry?n=4&bug=announce";
    let search = run_portfolio(&open(link).expect("it opens"), 400_000);
    let way = &search.counterexample().expect(link).trace;
    assert!(way.contains("crash") && way.contains("recover"), "{way}");
    let mut replay = open(&format!("{link}&do={way}&at=40")).expect("it opens");
    let found = replay.view(Language::English).script.violation.and_then(|it| it.cause);
    assert!(
        found.as_ref().is_some_and(|it| it.contains("became ready before")),
        "{way}: {found:?}"
    );
}

#[test]
#[ignore = "slow"]
fn pastry_search_accepts_a_restart_beside_a_join() {
    let run = open("#v1/pastry?bits=6&ids=000,220&joins=030").expect("it opens");
    assert_eq!(run_portfolio(&run, 400_000).counterexample(), None);
}

#[test]
fn pastry_search_with_nothing_to_try_proves_nothing() {
    let run = open("#v1/pastry?n=4&l=2").expect("it opens");
    let table = run_portfolio(&run, 5_000).table(Language::English).expect("it has a result");
    assert_eq!(table.properties[0].result, bivalent::wire::PropertyResult::NotChecked);
}

#[test]
fn two_lupastry_joins_keep_delivery_correct_in_every_order() {
    let run = open("#v1/pastry?bits=6&ids=000,220&joins=030,130&l=2&at=0").expect("it opens");
    let round = SearchRound::Exhaustive { faults: FaultBudget::default(), most: 1_000_000 };
    let searched = run.search(SearchTarget::Violation, round, Language::English);
    let searched = searched.expect("there is something to judge");
    assert!(searched.finding.is_none() && searched.excluded.is_some(), "{searched:?}");
}

#[test]
#[ignore = "slow"]
fn random_rounds_propose_values_if_only_the_script_does() {
    let link = "#v1/paxos?proposers=0&learn=off&do=ask.0.propose.1&bug=";
    for (bug, step) in [("wrong-pick", 0), ("wrong-pick", 3), ("none", 0)] {
        let mut run = open(&format!("{link}{bug}")).expect("it opens");
        run.seek(step);
        assert_eq!(
            run_portfolio(&run, 400_000).counterexample().is_some(),
            bug != "none",
            "{step}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn bug_that_needs_several_epochs_is_found() {
    let source = include_str!("../programs/streamlet-any_three.py");
    let run = open(&format!("#v1/own?n=4&code={}", pack(source))).expect("it opens");
    let search = run_portfolio(&run, 1_000_000);
    let finding = search.counterexample().expect("two chains are finalized");
    assert!(finding.property.contains("consistent"), "{finding:?}");
}

#[test]
fn search_names_a_pending_crash_that_stops_its_counterexample() {
    let steps = "next.0-1;next.0-4;next.1-2;next.1-4;next.0-3;next.2-1;next.0-5;next.0-8";
    let link = format!(
        "#v1/paxos?n=3&schedule=async&bug=late-persist&learn=off&do={steps};crashduring.2.2"
    );
    let mut run = open(&link).expect("it opens");
    run.seek(9);
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(10);
    let error = std::iter::from_fn(|| portfolio.assign_next_search())
        .find_map(|(_, round)| run.search(SearchTarget::Violation, round, Language::English).err());
    assert!(error.is_some_and(|it| it.en.contains("set to crash")), "{error:?}");
}
