//! The search that widens by itself: it convicts the broken variants of every protocol from a fresh start, without being
//! told how.

use crate::variants::{CONVICTED, broken, convict};
use bivalent::protocols::AnyProtocol;
use bivalent::run::{Kind, Protocol};
use bivalent::session::{Session, open};
use bivalent::widening::Widening;
use bivalent::wire::{Faults, Finding, Method, Round, Sought};
use bivalent::words::Language;

/// Those that only keep a run from ending, and what no search of messages can bring about.
const LIVELY: &[(&str, &[&str])] = &[
    ("ben-or", &["no-coin"]),
    ("dls", &["keeps-locks"]),
    ("pbft", &["no-join", "timer-reset", "no-null", "no-forward-timer"]),
    ("lamport", &["no-jump", "no-tick"]),
    ("physical-clocks", &["silent", "set-back"]),
    ("raft", &["timer-by-any-request", "prevote-deaf", "snapshot-keeps-conflict"]),
    ("multi-paxos", &["leave-gaps"]),
    ("memory", &["no-parity"]),
];

fn are_convicted(is_meant: fn(&str) -> bool) {
    let mut missed = Vec::new();
    for (protocol, bug, configurations, samples) in CONVICTED.iter().filter(|it| is_meant(it.0)) {
        let search = convict(&broken(protocol, bug), *configurations);
        let is_convicted = search.finding().is_some_and(|found| found.is_rule_at_fault);
        if !is_convicted || search.samples() > *samples {
            missed.push((protocol, bug, search.configurations(), search.samples()));
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn broken_variants_of_pbft_are_convicted_from_a_fresh_start() {
    are_convicted(|protocol| protocol == "pbft");
}

#[test]
fn broken_variants_of_multi_paxos_are_convicted_from_a_fresh_start() {
    are_convicted(|protocol| protocol == "multi-paxos");
}

#[test]
fn broken_variants_of_the_others_are_convicted_from_a_fresh_start() {
    are_convicted(|protocol| protocol != "pbft" && protocol != "multi-paxos");
}

/// What so many rounds of episodes find.
fn finds(run: &Session, rounds: u64) -> Vec<Finding> {
    let limits = Faults { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };
    let find = |nth| {
        let round =
            Round::Random { method: Method::Episodes, limits, from: nth << 16, work: 100_000 };
        run.search(Sought::Violation, round, Language::English).expect("it is searched").finding
    };
    (0..rounds).filter_map(find).collect()
}

/// With timers at any time, about one round in seven would break it.
#[test]
fn reads_by_lease_are_not_accused_by_timers_that_are_not_on_time() {
    assert_eq!(finds(&open("#v1/raft?n=3&clients=lease").expect("it opens"), 40), []);
}

#[test]
fn a_lease_that_is_kept_is_convicted_by_a_run_that_hands_over() {
    let search = convict(&broken("raft", "lease-after-transfer"), u64::MAX);
    let found = search.finding().expect("it is convicted");
    assert!(found.way.contains("transfer") && !found.why.contains("clocks"), "{found:?}");
}

/// Two elections take a dozen steps. The runs in which episodes come upon them have up to 250.
#[test]
fn a_find_is_shortened_by_the_elections_that_it_does_not_need() {
    let mut steps: Vec<u32> =
        finds(&broken("raft", "forget-vote"), 40).iter().map(|it| it.steps).collect();
    steps.sort_unstable();
    assert!(steps.len() >= 5 && steps[steps.len() / 2] <= 15, "{steps:?}");
}

#[test]
fn what_is_excluded_is_told_without_further_requests_where_there_can_be_some() {
    let told = |link| convict(&open(link).expect("it opens"), 100_000).told(Language::English);
    let unasked = "as long as nobody makes another request";
    let (store, consensus) = (told("#v1/pbft?requests=0"), told("#v1/initially-dead?n=2"));
    assert!(store.starts_with("No run") && store.contains(unasked), "{store}");
    assert!(consensus.starts_with("No run") && !consensus.contains(unasked), "{consensus}");
}

#[test]
fn an_exhaustive_round_ends_where_its_room_does_and_excludes_nothing() {
    let faults = Faults { timeouts: 2, lies: 1, ..Faults::default() };
    let round = Round::Exhaustive { faults, most: 5_000_000 };
    let searched = broken("pbft", "none").search(Sought::Violation, round, Language::English);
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
fn no_variant_is_forgotten() {
    AnyProtocol::ALL.iter().copied().for_each(has_no_forgotten_variant);
}

fn has_no_forgotten_variant(protocol: AnyProtocol) {
    let is_lively = |name: &str| {
        LIVELY.iter().any(|(of, all)| *of == protocol.about().name && all.contains(&name))
    };
    for parameter in
        protocol.about().parameters.iter().filter(|one| matches!(one.kind, Kind::Variant(_)))
    {
        for (name, _) in parameter.kind.options().iter().filter(|(name, _)| *name != "none") {
            let is_convicted =
                CONVICTED.iter().any(|(of, bug, ..)| *of == protocol.about().name && bug == name);
            let is_known = is_convicted || is_lively(name);
            assert!(is_known, "{}: {}={name}", protocol.about().name, parameter.name);
        }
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
        assert_eq!(convict(&run, 400_000).finding(), None, "{name}");
    }
}
