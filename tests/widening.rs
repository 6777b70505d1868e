//! Tests the portfolio search: without any configuration, it finds the seeded bugs of every
//! protocol from the initial state.

use crate::variants::{
    DEEP_BUGS, UNSEARCHABLE_BUGS, max_states, open_with_bug, run_portfolio, searchable_bugs,
    seeded_bugs,
};
use bivalent::session::{Session, open};
use bivalent::widening::Widening;
use bivalent::wire::{Faults, Finding, Method, Round, Sought};
use bivalent::words::Language;

fn assert_bugs_are_found(is_selected: fn(&str) -> bool) {
    let mut bugs = searchable_bugs();
    bugs.retain(|(protocol, _)| is_selected(protocol));
    assert!(!bugs.is_empty());
    bugs.retain(|(protocol, bug)| {
        let search = run_portfolio(&open_with_bug(protocol, bug), max_states(protocol, bug));
        !search.finding().is_some_and(|found| found.is_rule_at_fault)
    });
    assert!(bugs.is_empty(), "not found within the budget: {bugs:?}");
}

#[test]
fn broken_variants_of_pbft_are_convicted_from_a_fresh_start() {
    assert_bugs_are_found(|protocol| protocol == "pbft");
}

#[test]
fn broken_variants_of_multi_paxos_are_convicted_from_a_fresh_start() {
    assert_bugs_are_found(|protocol| protocol == "multi-paxos");
}

#[test]
fn broken_variants_of_the_others_are_convicted_from_a_fresh_start() {
    assert_bugs_are_found(|protocol| protocol != "pbft" && protocol != "multi-paxos");
}

/// Returns the counterexamples found by `rounds` rounds of `Method::Episodes`.
fn finds(run: &Session, rounds: u64) -> Vec<Finding> {
    let limits = Faults { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };
    let find = |nth| {
        let round =
            Round::Random { method: Method::Episodes, limits, from: nth << 16, work: 100_000 };
        run.search(Sought::Violation, round, Language::English).expect("it is searched").finding
    };
    (0..rounds).filter_map(find).collect()
}

/// If timers could fire at any time, about one round in seven would report a violation.
#[test]
fn reads_by_lease_are_not_accused_by_timers_that_are_not_on_time() {
    assert_eq!(finds(&open("#v1/raft?n=3&clients=lease").expect("it opens"), 40), []);
}

#[test]
fn a_lease_that_is_kept_is_convicted_by_a_run_that_hands_over() {
    let search = run_portfolio(&open_with_bug("raft", "lease-after-transfer"), u64::MAX);
    let found = search.finding().expect("it is convicted");
    assert!(found.way.contains("transfer") && !found.why.contains("clocks"), "{found:?}");
}

/// Two elections take a dozen steps, but the random runs that find them have up to 250.
#[test]
fn a_find_is_shortened_by_the_elections_that_it_does_not_need() {
    let mut steps: Vec<u32> =
        finds(&open_with_bug("raft", "forget-vote"), 40).iter().map(|it| it.steps).collect();
    steps.sort_unstable();
    assert!(steps.len() >= 5 && steps[steps.len() / 2] <= 15, "{steps:?}");
}

#[test]
fn what_is_excluded_is_told_without_further_requests_where_there_can_be_some() {
    let told =
        |link| run_portfolio(&open(link).expect("it opens"), 100_000).told(Language::English);
    let unasked = "as long as nobody makes another request";
    let (store, consensus) = (told("#v1/pbft?requests=0"), told("#v1/initially-dead?n=2"));
    assert!(store.starts_with("No run") && store.contains(unasked), "{store}");
    assert!(consensus.starts_with("No run") && !consensus.contains(unasked), "{consensus}");
}

#[test]
fn an_exhaustive_round_ends_where_its_room_does_and_excludes_nothing() {
    let faults = Faults { timeouts: 2, lies: 1, ..Faults::default() };
    let round = Round::Exhaustive { faults, most: 5_000_000 };
    let searched =
        open_with_bug("pbft", "none").search(Sought::Violation, round, Language::English);
    let searched = searched.expect("there is something to judge");
    assert!(searched.excluded.is_none() && searched.configurations < 1_000_000, "{searched:?}");
    let mut search = Widening::new(Sought::Violation, None);
    search.hear(0, searched);
    assert!(search.told(Language::English).contains("the memory did not suffice"));
}

#[test]
fn a_round_takes_few_steps_where_each_is_large() {
    let run = open("#v1/raft?n=3&commands=100000").expect("it opens");
    let limits = Faults { timeouts: 12, ..Faults::default() };
    for method in [Method::Beam, Method::Walks, Method::Episodes] {
        let round = Round::Random { method, limits, from: 1, work: 100_000 };
        let searched =
            run.search(Sought::Violation, round, Language::English).expect("it is searched");
        assert!(searched.configurations < 3_000, "{method:?}: {searched:?}");
    }
}

#[test]
fn a_single_process_and_a_pair_can_be_searched_in_every_way() {
    for protocol in ["paxos", "raft", "pbft", "ben-or", "register"] {
        for n in [1, 2] {
            let run = open(&format!("#v1/{protocol}?n={n}")).expect("it opens");
            for method in [Method::Beam, Method::Walks, Method::Episodes] {
                let limits = Faults { crashes: 1, timeouts: 3, ..Faults::default() };
                let round = Round::Random { method, limits, from: 0, work: 20_000 };
                let searched = run.search(Sought::Violation, round, Language::English);
                assert_eq!(searched.map(|it| it.finding), Ok(None), "{protocol}, {n}");
            }
        }
    }
}

#[test]
fn every_exception_names_a_seeded_bug() {
    let bugs = seeded_bugs();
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
fn correct_protocols_are_not_accused() {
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
        assert_eq!(run_portfolio(&run, 400_000).finding(), None, "{name}");
    }
}
