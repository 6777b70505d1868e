//! Tests the searches that run on the simulator: recovery, runs that never terminate, and the
//! safety properties of clocks and memories.

use bivalent::session::{Link, Session, open_at_link_step};
use bivalent::wire::DEFAULT_FAULT_BUDGET;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{
    Counterexample, FaultBudget, FindingKind, RoundResult, SearchAssumptions, SearchRound,
    SearchTarget, VerdictStatus,
};
use bivalent::words::Language;
use bivalent_portfolio::tuning::MIN_SIMULATED_ROUNDS;

fn open(link: &str) -> Box<Session> {
    let link = Link::read(&format!("#v1/{link}")).expect("the link is valid");
    open_at_link_step(link).expect("it opens")
}

fn round(run: &Session, nth: u32, limits: FaultBudget, drops_assumptions: bool) -> RoundResult {
    let round = SearchRound::Simulated { nth, limits, drops_assumptions };
    run.search(SearchTarget::Violation, round, Language::English).expect("it is searched")
}

/// Returns the counterexamples and stalls in about `max_runs` runs within the assumptions.
fn findings(link: &str, max_runs: u32) -> impl Iterator<Item = Counterexample> {
    let (run, mut runs) = (open(link), 0);
    let rounds = (0..).map_while(move |nth| {
        let result = (runs < max_runs).then(|| round(&run, nth, DEFAULT_FAULT_BUDGET, false))?;
        let simulated = result.simulated.expect("the protocol declares a guarantee");
        assert_eq!(simulated.skipped, None, "{link}");
        runs += simulated.runs.max(1);
        Some(result.finding.or(simulated.stall))
    });
    rounds.flatten()
}

fn nontermination(link: &str, crashes: u8) -> Option<Counterexample> {
    round(&open(link), 0, FaultBudget { crashes, ..FaultBudget::default() }, true).finding
}

fn status(run: &Session, property: &str) -> VerdictStatus {
    let verdict = run.verdicts(Language::English).into_iter().find(|(name, _)| *name == property);
    verdict.expect("the property exists").1.status
}

/// Returns the status of a counterexample's property, `steps` after the end of its shared link.
fn status_after(link: &str, found: &Counterexample, steps: u32) -> VerdictStatus {
    let mut run = open(link);
    run.act(&found.trace).expect("the counterexample replays");
    let mut shared = open_at_link_step(run.link()).expect("its link opens");
    assert_eq!((shared.current_step(), shared.digest()), (found.last_step, run.digest()), "{link}");
    shared.step(steps);
    status(&shared, &found.property)
}

#[test]
fn shared_link_of_a_livelock_carries_its_cause() {
    let found = nontermination("paxos?n=3", 0).expect("the proposers duel");
    let mut run = open("paxos?n=3");
    run.act(&found.trace).expect("it replays");
    let link = Link::read(&found.shared_link(&run.link().text())).expect("it is a link");
    assert!(link.scenario.figure.title.as_ref().is_some_and(|it| it.starts_with("Livelock")));
    assert_eq!(link.scenario.figure.about, Some(found.why));
    assert_eq!(open_at_link_step(link).expect("it opens").digest(), run.digest());
}

#[test]
fn violation_after_the_last_intervention_ends_a_counterexample() {
    let script = open("register?n=3&bug=own-copy&schedule=async&seed=2&do=pause.2;resume.2&at=200")
        .view(Language::English)
        .script;
    let step = script.violation.as_ref().expect("a read is stale").step;
    assert!(step > 2 && script.ends_counterexample(step) && !script.ends_counterexample(step - 1));
}

#[test]
#[ignore = "slow"]
fn injected_liveness_bugs_are_found() {
    for link in [
        "ben-or?bug=no-coin",
        "dls?n=3&bug=keeps-locks",
        "pbft?bug=no-join",
        "pbft?bug=no-forward-timer",
        "pbft?n=6&clients=2&bug=no-null",
        "raft?n=3&bug=prevote-deaf",
        "raft?n=3&bug=snapshot-keeps-conflict",
        "multi-paxos?bug=leave-gaps",
        "raft?n=3&crashes=stop&logs=11/1/11&spread=10&bug=timer-by-any-request&do=crash.0;clock.1.0.100000&at=2",
    ] {
        let found = findings(link, 20_000).find(Counterexample::is_conclusive).expect(link);
        assert!(found.is_rule_at_fault && found.broken_assumption.is_none(), "{link}: {found:?}");
        assert_eq!(status_after(link, &found, 3_000), VerdictStatus::Pending, "{link}");
    }
}

fn assert_recovers(links: impl IntoIterator<Item = String>, runs: u32) {
    let accuse =
        |link: String| findings(&link, runs).next().map(|it| (link.clone(), it.why, it.trace));
    assert_eq!(links.into_iter().filter_map(accuse).collect::<Vec<_>>(), []);
}

fn at_both_sizes(protocols: &[&str]) -> Vec<String> {
    protocols.iter().flat_map(|name| [3, 5].map(|n| format!("{name}?n={n}"))).collect()
}

#[test]
#[ignore = "slow"]
fn correct_paxos_recovers() {
    assert_recovers(at_both_sizes(&["paxos"]), 10_000);
}

#[test]
#[ignore = "slow"]
fn correct_consensus_protocols_recover() {
    let all = ["ben-or", "chandra-toueg", "dls", "initially-dead", "commit", "ring"];
    assert_recovers(at_both_sizes(&all), 10_000);
}

#[test]
#[ignore = "slow"]
fn correct_services_recover() {
    let all = ["raft", "multi-paxos", "register", "primary-backup", "mutex", "total-order"];
    assert_recovers(at_both_sizes(&all), 10_000);
}

#[test]
#[ignore = "slow"]
fn correct_pbft_recovers() {
    assert_recovers(["pbft?n=5", "pbft?n=6"].map(String::from), 10_000);
}

#[test]
#[ignore = "slow"]
fn correct_protocols_pass_with_other_settings() {
    let links = [
        "paxos?n=3&elect=on",
        "paxos?n=3&learn=off",
        "paxos?n=3&proposers=1&crashes=amnesia",
        "raft?n=3&no-op=off&commands=0",
        "raft?n=4&members=3&pre-vote=on&check-quorum=on&snapshots=1",
        "raft?n=3&storm=10",
        "lamport?n=3",
        "physical-clocks?n=3",
        "memory?n=3&protection=ecc",
        "memory?n=3&protection=triple",
    ];
    assert_recovers(links.map(String::from), 500);
    assert_recovers(["raft?n=3&timeout=10&spread=10", "pbft?requests=10000"].map(String::from), 20);
}

#[test]
fn reelected_proposer_and_lagging_coordinator_decide() {
    for link in [
        "paxos?n=3&elect=on&crashes=stop&do=split.0;split.1;15:join;35:crash.2&at=500",
        "chandra-toueg?n=3&seed=778&do=link.all.300.0.0;schedule.async;join;split.0;13:fails.2.stop;crash.2;join;link.all.0.0.0;schedule.timed&at=500",
    ] {
        assert_eq!(status(&open(link), "termination"), VerdictStatus::Holds, "{link}");
    }
}

#[test]
fn run_outside_the_assumptions_is_not_held_against_its_protocol() {
    for (link, assumption) in [
        ("commit?n=3&crashes=stop&do=crash.0&at=1", "the coordinator recovers"),
        ("raft?n=3&crashes=stop&do=crash.0;crash.1&at=2", "at most one process"),
        ("raft?n=4&spread=0&jitter=0", "timeouts are random"),
        ("ring?n=3&do=drop.0-1&at=1", "every message arrives"),
    ] {
        let result = round(&open(link), 0, DEFAULT_FAULT_BUDGET, false);
        let skipped = result.simulated.and_then(|it| it.skipped).unwrap_or_default();
        assert!(result.finding.is_none() && skipped.contains(assumption), "{link}: {skipped}");
    }
}

#[test]
fn blocking_crashes_are_proved_and_name_their_assumption() {
    for (link, crashes, kind, assumption) in [
        ("commit?n=3", 1, FindingKind::Loop, "the coordinator recovers"),
        ("mutex?n=3&crashes=stop", 1, FindingKind::Stuck, "no process fails permanently"),
        ("raft?n=3", 2, FindingKind::Impossible, "at most one process fails permanently"),
    ] {
        let found = nontermination(link, crashes).expect(link);
        assert_eq!((found.kind, found.broken_assumption.as_deref()), (kind, Some(assumption)));
        assert_ne!(status_after(link, &found, 1_000), VerdictStatus::Holds, "{link}");
    }
    for (link, crashes) in [("commit?n=3", 0), ("ben-or?n=3", 1), ("register?n=3", 1)] {
        assert_eq!(nontermination(link, crashes), None, "{link}");
    }
}

#[test]
#[ignore = "slow"]
fn early_timeouts_cause_a_livelock_that_ends_once_messages_are_timely() {
    let mut links = at_both_sizes(&["paxos", "raft", "chandra-toueg", "dls"]);
    links.push("paxos?proposers=0&learn=off&do=ask.0.propose.1;30:ask.4.propose.2&at=0".to_owned());
    for link in links {
        let found = nontermination(&link, 1).expect(&link);
        assert!(
            found.kind == FindingKind::ReplayedLoop && !found.trace.contains("crash"),
            "{found:?}"
        );
        assert_eq!(status_after(&link, &found, 0), VerdictStatus::Pending, "{link}");
        assert_eq!(status_after(&link, &found, 3_000), VerdictStatus::Holds, "{link}");
    }
}

#[test]
fn clock_and_memory_bugs_are_found() {
    for link in [
        "lamport?bug=no-jump",
        "lamport?bug=no-tick&pattern=quiet",
        "physical-clocks?bug=silent",
        "memory?protection=ecc&bug=no-parity",
    ] {
        let found = findings(link, 5_000).next().expect(link);
        assert!(found.is_rule_at_fault, "{link}: {found:?}");
        assert_eq!(status_after(link, &found, 0), VerdictStatus::Violated, "{link}");
    }
}

#[test]
fn counterexample_replaces_the_scripted_future_and_is_undone_at_once() {
    let link = "commit?n=3&do=5:crash.1&at=0";
    let (mut run, found) = (open(link), nontermination(link, 1).expect("it blocks"));
    let before = run.link().text();
    run.act(&found.trace).expect("it replays");
    assert!(run.link().scenario.interventions.iter().all(|it| it.action.to_string() != "crash.1"));
    run.undo();
    assert_eq!(run.link().text(), before);
}

#[test]
fn paxos_learner_keeps_asking() {
    for link in [
        "paxos?n=3&proposers=1&do=split.0;26:join;split.1;120:join&at=600",
        "paxos?n=3&proposers=0&do=60:split.1;ask.0.propose.X;160:join&at=600",
    ] {
        assert_eq!(status(&open(link), "termination"), VerdictStatus::Holds, "{link}");
    }
}

#[test]
#[ignore = "slow"]
fn pbft_timeouts_outgrow_a_fixed_delay() {
    for delay in [300, 5_000] {
        let link = format!("pbft?timeout=1&do=slow.all.{delay}&at=30000");
        assert_eq!(status(&open(&link), "termination"), VerdictStatus::Holds, "{link}");
    }
}

#[test]
fn pbft_replica_that_missed_everything_catches_up_at_the_next_request() {
    let link = "pbft?do=split.3;40:join";
    assert_eq!(status(&open(&format!("{link}&at=500")), "totality"), VerdictStatus::Pending);
    assert_eq!(
        status(&open(&format!("{link};ask.4.put-a.2&at=500")), "totality"),
        VerdictStatus::Holds
    );
}

#[test]
fn run_that_never_terminates_names_its_own_reason() {
    for (link, reason, cites_flp) in [
        ("commit?n=3", "may have logged either outcome", false),
        ("paxos?n=3&proposers=0", "needs a proposal", false),
        ("paxos?n=1", "attempt", false),
        ("paxos?n=3", "'s accept (", true),
        (
            "pbft?reads=on&do=cut.0-3;cut.2-4;30:fails.2.stop;crash.2;70:join&at=200",
            "read-only",
            false,
        ),
    ] {
        let found = nontermination(link, 1).expect(link);
        assert!(found.cause.to_lowercase().contains(reason), "{link}: {}", found.cause);
        assert_eq!(found.background.contains("FLP"), cites_flp, "{link}");
    }
}

#[test]
#[ignore = "more"]
fn stall_names_the_effect_of_its_bug() {
    for (link, effect) in [
        ("pbft?n=6&clients=2&bug=no-null", "A new view left sequence number"),
        ("ben-or?bug=no-coin", "neither value gets enough votes"),
    ] {
        let found = findings(link, 20_000).find(Counterexample::is_conclusive).expect(link);
        assert!(found.cause.contains(effect), "{link}: {}", found.cause);
    }
}

#[test]
#[ignore = "slow"]
fn pbft_livelocks_while_each_primary_is_delayed() {
    let found = nontermination("pbft", 0).expect("the views keep changing");
    assert_eq!(found.kind, FindingKind::ReplayedLoop);
    assert_eq!(status_after("pbft", &found, 0), VerdictStatus::Pending);
    assert_eq!(status_after("pbft", &found, 3_000), VerdictStatus::Holds);
}

#[test]
#[ignore = "slow"]
fn simulated_runs_take_their_requests_and_faults_from_the_property_and_the_link() {
    for (link, property) in [
        ("pbft?n=6&clients=2&reads=on&bug=cheap-reads", "linearizable"),
        ("pbft", "totality"),
        ("lamport?n=3&crashes=amnesia", "clock-condition"),
    ] {
        let mut run = open(link);
        let index = run.verdicts(Language::English).iter().position(|(name, _)| *name == property);
        run.assume(SearchAssumptions {
            property: index.map(|index| index as u32),
            ..SearchAssumptions::default()
        });
        let found = (0..MIN_SIMULATED_ROUNDS)
            .find_map(|nth| round(&run, nth, DEFAULT_FAULT_BUDGET, false).finding)
            .expect(link);
        assert_ne!(status_after(link, &found, 100), VerdictStatus::Holds, "{link}");
    }
}

#[test]
fn gossip_is_refuted_only_if_no_choice_of_peers_converges() {
    for (peers, converges) in [("others", true), ("[0, 1]", false)] {
        let source = format!(
            "import random\nlinks: assume = 'reliable'\ncrashes: assume = 0\nknown = {{me}}\n\
             def on_start():\n    set_timer('gossip', 50, 100)\n\
             def on_gossip():\n    send(random.choice({peers}), 'news', known)\n    set_timer('gossip', 50, 100)\n\
             def on_news(sender, theirs):\n    known.update(theirs)\n\
             def eventually_complete(processes):\n    return all(len(p.known) == n for p in processes)\n"
        );
        let run = open(&format!("own?n=4&code={}", pack(&source)));
        let found = round(&run, 0, DEFAULT_FAULT_BUDGET, false).finding;
        assert_eq!(
            found.map(|found| found.kind),
            (!converges).then_some(FindingKind::Loop),
            "{peers}"
        );
    }
}
