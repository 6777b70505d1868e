//! The search that widens by itself: it convicts the broken variants of every protocol from a fresh start, without being
//! told how.

use crate::variants::{CONVICTED, broken, convict};
use bivalent::protocols::AnyProtocol;
use bivalent::run::{Kind, Protocol};
use bivalent::session::open;
use bivalent::wire::{Faults, Method, Round, Sought};
use bivalent::words::Language;

/// Those that are so rare that finding them takes longer than a test may.
const RARE: &[(&str, &[&str])] =
    &[("raft", &["old-replies-count"]), ("pbft", &["not-highest-view", "cheap-reads"])];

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
        if search.finding().is_none() || search.samples() > *samples {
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
fn broken_variants_of_the_others_are_convicted_from_a_fresh_start() {
    are_convicted(|protocol| protocol != "pbft");
}

#[test]
fn taking_the_oldest_certificate_is_convicted_among_three_replicas() {
    let run = open("#v1/pbft?n=5&clients=2&bug=not-highest-view").expect("it opens");
    assert!(convict(&run, 98_000).finding().is_some());
}

#[test]
fn an_exhaustive_round_ends_where_its_room_does_and_excludes_nothing() {
    let faults = Faults { timeouts: 2, lies: 1, ..Faults::default() };
    let round = Round::Exhaustive { faults, most: 5_000_000 };
    let searched = broken("pbft", "none").search(Sought::Violation, round, Language::English);
    let searched = searched.expect("there is something to judge");
    assert!(searched.excluded.is_none() && searched.configurations < 1_000_000, "{searched:?}");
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
    let is_listed = |list: &[(&str, &[&str])], name: &str| {
        list.iter().any(|(of, all)| *of == protocol.about().name && all.contains(&name))
    };
    for parameter in
        protocol.about().parameters.iter().filter(|one| matches!(one.kind, Kind::Variant(_)))
    {
        for (name, _) in parameter.kind.options().iter().filter(|(name, _)| *name != "none") {
            let is_convicted =
                CONVICTED.iter().any(|(of, bug, ..)| *of == protocol.about().name && bug == name);
            let is_known = is_convicted || is_listed(RARE, name) || is_listed(LIVELY, name);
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
        assert_eq!(convict(&run, 200_000).finding(), None, "{name}");
    }
}
