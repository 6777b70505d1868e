//! Tests Paxos and Multi-Paxos under message delays that exceed their timeouts.

use crate::simulator::actions::opening;
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{Move, OutcomeKind};
use bivalent::words::Language::English;
use bivalent_wire::Outcome;

const SLOW_RUNS: [&str; 6] = [
    "paxos?proposers=1&do=lag.0.200",
    "paxos?proposers=1&do=lag.0.600",
    "paxos?proposers=1&learn=off&do=lag.0.5000",
    "paxos?do=slow.all.400",
    "multi-paxos?do=slow.all.400",
    "multi-paxos?do=41:lag.2.600",
];

fn outcome(run: &mut Session) -> Outcome {
    run.view(English).outcome.expect("the run has an action")
}

#[test]
fn constant_delay_stalls_a_run_only_without_backoff() {
    for link in SLOW_RUNS {
        let mut run = open(&format!("#v1/{link}")).expect(link);
        let stalled = outcome(&mut run);
        assert_eq!(stalled.kind, OutcomeKind::Stalled, "{link}");
        assert!(stalled.reason.contains("never grows"), "{link}: {}", stalled.reason);
        assert_eq!(stalled.setting.expect(link).parameter, "backoff");

        run.perform(&Move::Setting, FreePlay, English).expect(link);
        assert!(run.link().text().contains("backoff=on"), "{link}");
        assert_eq!(outcome(&mut run).kind, OutcomeKind::Survived, "{link}");
    }
}

#[test]
fn backoff_is_not_offered_where_it_does_not_help() {
    for link in ["paxos?do=crash.0;crash.1;crash.2", "paxos?proposers=1&do=lag.4.600"] {
        let mut run = open(&format!("#v1/{link}")).expect(link);
        assert_eq!(outcome(&mut run).setting, None, "{link}");
    }
}

#[test]
fn first_screens_have_backoff_and_their_links_without_it_keep_their_captions() {
    for protocol in ["paxos", "multi-paxos"] {
        let mut first = opening(protocol);
        let link = first.link().text();
        assert!(link.contains("backoff=on&"), "{link}");

        let view = open(&link.replace("backoff=on&", "")).expect(protocol).view(English);
        assert_eq!(view.script.stops, first.view(English).script.stops);
        assert!(view.script.is_built_in && view.outcome.is_none());
    }
}
