//! Tests that every pattern of the oracles matches a sentence that the product really says.
//!
//! If a rewording fails one of these tests, adapt the pattern. If a pattern is new, add a link.

use super::narration::ALL_PATTERNS;
use super::outcomes::{check_outcome, check_story};
use super::statements::{prediction_phrases, statement_phrases};
use super::{Budget, TEXT_CHECK_INTERVAL};
use bivalent_engine::run::{Scenario, TimeMachine};
use bivalent_playground::Link;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language::English;
use std::collections::BTreeSet;

/// Runs whose outcomes, titles and captions together match every pattern of `narration`.
const NARRATED_RUNS: &[&str] = &[
    "#v1/chandra-toueg?n=3&name=opening&do=8:crash.0;lag.2.600&at=10",
    "#v1/pbft?name=opening&do=lag.0.600&at=92",
    "#v1/paxos?seed=879&crashes=amnesia.lost.kept.lost&storm=3&do=split.1;6:crash.1;pause.0&at=56",
    "#v1/pbft?n=4&seed=622&do=turn.0.lie&at=17",
    "#v1/commit?n=3&name=opening&do=3:split.0&at=14",
    "#v1/chord?n=2&seed=486&do=pause.1;split.0;join;ask.0.lookup.9&at=5",
    "#v1/commit?seed=69&do=7:crash.2&at=13",
    "#v1/raft?n=2&seed=461&do=pause.0&at=9",
    "#v1/paxos?seed=854&do=11:drop.2-1&at=48",
    "#v1/paxos?seed=34&do=11:lag.0.2400&at=29",
    "#v1/ring?seed=46&do=ask.2.begin;lag.3.600&at=21",
    "#v1/raft?name=opening&do=32:lag.3.600;ask.3.command.901;52:ask.0.command.902;80:ask.0.command.7&at=249",
    "#v1/multi-paxos?n=2&seed=535&do=29:lag.0.600;40:ask.1.command.8&at=66",
    "#v1/raft?name=opening&do=6:lag.2.2400;9:ask.3.command.901&at=405",
    "#v1/raft?name=opening&do=32:crash.1&at=32",
    "#v1/paxos?proposers=1&backoff=on&name=opening&do=15:ask.4.propose.Y&at=15",
    "#v1/paxos?proposers=1&backoff=on&do=9:split.0;25:ask.1.propose.Y;38:crash.1;crash.3;ask.4.propose.Z&at=40",
];

/// Runs whose explanations of verdicts together have every phrase of `statements`.
const EXPLAINED_RUNS: &[&str] = &[
    "#v1/dls?n=3&seed=800&do=pause.0;8:crash.2&at=20",
    "#v1/mutex?n=4&seed=863&do=crash.0;recover.0&at=20",
    "#v1/commit?seed=663&crashes=stop.lost.kept.lost&do=split.0;crash.4&at=10",
    "#v1/pbft?seed=86&schedule=async&do=crash.2;8:turn.0.lie&at=28",
    "#v1/dls?n=4&seed=836&do=5:pause.0&at=42",
    "#v1/physical-clocks?seed=659&do=lag.3.2400&at=201",
    "#v1/pbft?seed=953&crashes=stop.lost.kept.lost&do=crash.0;47:split.4&at=57",
    "#v1/primary-backup?seed=954&crashes=stop.lost.kept.lost&do=27:crash.0&at=40",
    "#v1/raft?seed=151&bug=run-twice&do=40:lag.1.600;crash.3;69:ask.0.command.901&at=211",
];

fn scenario(link: &str) -> Scenario {
    Link::read(link).expect(link).scenario
}

#[test]
fn every_pattern_matches_an_outcome_or_a_story() {
    let mut matched = BTreeSet::new();
    for link in NARRATED_RUNS {
        let (scenario, budget) = (scenario(link), Budget::new(&|| false));
        matched.extend(check_outcome(&scenario, &budget).expect(link));
        matched.extend(check_story(&scenario, &budget).expect(link));
    }

    let dead: Vec<_> = ALL_PATTERNS.iter().filter(|it| !matched.contains(*it)).collect();
    assert!(dead.is_empty(), "no sentence matches {dead:?}");
}

/// Returns the phrases that make a claim at one of the steps at which the fuzzer looks for them.
fn phrases_of_run(link: &str) -> BTreeSet<&'static str> {
    let scenario = scenario(link);
    let protocol = AnyProtocol::from_name(scenario.protocol).expect(link);
    let mut machine = TimeMachine::new(protocol, &scenario).expect(link);

    let mut phrases = Vec::new();
    while machine.step() < scenario.at && machine.advance() {
        if machine.step().is_multiple_of(TEXT_CHECK_INTERVAL) || machine.step() == scenario.at {
            let properties = machine.properties(English);
            phrases.extend(properties.iter().flat_map(|it| statement_phrases(&it.verdict.why)));
        }
    }
    let properties = machine.properties(English);
    phrases.extend(properties.iter().flat_map(|it| prediction_phrases(&it.verdict.why)));

    phrases.into_iter().filter_map(|(phrase, is_claim)| is_claim.then_some(phrase)).collect()
}

#[test]
fn every_phrase_occurs_in_an_explanation() {
    let matched: BTreeSet<_> = EXPLAINED_RUNS.iter().flat_map(|it| phrases_of_run(it)).collect();

    let all = statement_phrases("").into_iter().chain(prediction_phrases(""));
    let dead: Vec<_> = all.map(|(phrase, _)| phrase).filter(|it| !matched.contains(it)).collect();
    assert!(dead.is_empty(), "no explanation has {dead:?}");
}
