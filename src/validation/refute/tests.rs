//! Tests that the fuzzer's oracles refute false verdicts and explanations and accept true ones.

use super::liveness::{LivenessOracle, with_single_monitor};
use super::narration::Facts;
use super::outcomes::{check_outcome, check_story};
use super::statements::{StatementChecker, check_predictions};
use super::unchanged::find_difference;
use super::{Budget, CheckAborted, FalseClaim};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::run::{Protocol, ProtocolText, Scenario, TimeMachine};
use bivalent_engine::sim::{GlobalState, KeyedRng, LocalState, ProcessId, RngStream};
use bivalent_playground::Link;
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_session::open_at_link_step;
use bivalent_wire::words::{Language, Phrase};
use std::assert_matches;

fn budget() -> Budget<'static> {
    Budget::new(&|| false)
}

/// The run of a link at its last step.
fn run(link: &str) -> (Scenario, TimeMachine<AnyProtocol>, StatementChecker) {
    let scenario = Link::read(link).expect("a valid link").scenario;
    let protocol = AnyProtocol::from_name(scenario.protocol).expect("a known protocol");
    let mut machine = TimeMachine::new(protocol, &scenario).expect("a valid scenario");
    let mut statements = StatementChecker::default();
    while machine.step() < scenario.at && machine.advance() {
        statements.record_crashes(&machine);
    }
    (scenario, machine, statements)
}

/// Returns the refutation of `why` as the explanation of a property, if there is one.
fn refutation(link: &str, property: &str, why: &str) -> Option<String> {
    let (_, machine, statements) = run(link);
    let present =
        statements.check_current_statements(&machine, property, why).map_err(CheckAborted::from);
    match present.and_then(|()| check_predictions(machine.state(), property, why, &budget())) {
        Err(CheckAborted::Refuted(wrong)) => Some(wrong.description),
        _ => None,
    }
}

#[track_caller]
fn assert_refuted(link: &str, property: &str, why: &str, flaw: &str) {
    let description = refutation(link, property, why).expect("the reason is false");
    assert!(description.contains(flaw), "{description}");
}

#[test]
fn explanation_must_hold_for_every_named_process() {
    let link = "#v1/mutex?n=3&do=12:crash.0;recover.0&at=17";
    let why = "Never at p0, p1 and p2: it crashed and lost its state.";
    assert_refuted(link, "progress", why, "`it crashed` is not true of p1");
    assert_eq!(refutation(link, "progress", "Never at p0: it crashed."), None);

    let link = "#v1/paxos?n=4&crashes=stop&do=crash.1;crash.2&at=2";
    let why = "Only 2 are left (p0, p1 and p2 crashed permanently).";
    assert_refuted(link, "termination", why, "is not true of p0");
    assert_refuted(link, "termination", "f = 1, crashed permanently 2 (p1 and p3).", "true of p3");
    let why = "p0 waits for a vote from p1 or p3 (p1 and p2 down, no messages reach p3).";
    assert_eq!(refutation(link, "termination", why), None);
}

#[test]
fn process_reported_as_blocked_must_stay_blocked() {
    let link = "#v1/attempts?rule=appointed&crashes=stop&do=2:drop.0-3;crash.0&at=3";
    assert_refuted(link, "termination", "p1 and p2 can never decide.", "p1 is not blocked");
    assert_eq!(refutation(link, "termination", "p2 can never decide."), None);
}

#[test]
fn some_have_statement_needs_a_running_process() {
    let link = "#v1/raft?n=3&clients=index&crashes=amnesia.lost.lost.lost\
                &do=150:crash.0;crash.1;crash.2;recover.0;recover.1;recover.2&at=160";
    let why = "Some servers have executed all entries up to 4; not yet p0, p1 and p2.";
    assert_refuted(link, "agreement", why, "no other process");
}

#[test]
fn stated_bound_must_hold_with_an_injected_bug() {
    let link = "#v1/dls?n=3&crashes=stop.lost.kept.lost&do=mute.0;22:mute.1;crash.2;30:join&at=60";
    let why = "If messages keep arriving in time, p0 and p1 will have decided by round 26.";
    assert_refuted(&format!("{link}&bug=keeps-locks"), "deadline", why, "it is violated");
    assert_eq!(refutation(link, "deadline", why), None);

    let link = "#v1/pbft?n=6&clients=2&bug=quorum-off-by-one&do=split.0-1-4&at=60";
    assert_refuted(link, "assumptions", "f = 1; safety is guaranteed.", "agreement is violated");
}

#[test]
fn links_reported_as_timely_must_deliver() {
    let link = "#v1/pbft?do=2:cut.0-1;cut.1-0&at=10";
    let why = "f = 1, not reachable in time 1 (p0); messages arrive in time";
    assert_refuted(link, "assumptions", why, "from p0 to p1");
    let why = format!("{why} between the other replicas.");
    assert_eq!(refutation(link, "assumptions", &why), None);
    assert_refuted(link, "assumptions", &why.replace("p0", "p2"), "from p0 to p1");
}

/// A monitor that says *pending* where the wrapped one says *impossible*.
#[derive(Clone)]
struct Optimistic(Box<dyn Monitor<AnyProcess>>);

impl Monitor<AnyProcess> for Optimistic {
    fn property(&self) -> (&'static str, Phrase) {
        self.0.property()
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: LocalState<'_, AnyProcess>) {
        self.0.on_state(step, p, state);
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.0.is_goal_reached()
    }

    fn status(&self, all: &dyn GlobalState<AnyProcess>) -> VerdictStatus {
        match self.0.status(all) {
            VerdictStatus::Impossible => VerdictStatus::Pending,
            status => status,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<AnyProcess>, language: Language) -> PropertyVerdict {
        PropertyVerdict { status: self.status(all), ..self.0.verdict(all, language) }
    }

    fn fingerprint(&self) -> u128 {
        self.0.fingerprint()
    }
}

#[test]
fn pending_must_be_reachable_without_excusing_a_waiting_process() {
    let check = |link: &str| {
        let (scenario, machine, _) = run(link);
        let progress =
            with_single_monitor(machine.state(), "progress").expect("Raft has this property");
        let now = progress.with_only_monitor(Box::new(Optimistic(progress.monitors()[0].clone())));
        assert_eq!(Vec::from_iter(now.statuses()), [("progress", VerdictStatus::Pending)]);
        let inputs = machine.protocol().inputs(&scenario.settings);
        // Among these continuations are random ones that crash p0 permanently.
        LivenessOracle::new(true, inputs, &budget()).check_still_satisfiable(&now, 32)
    };
    let link = "#v1/raft?n=3&do=60:crash.1;crash.2;ask.0.command.7&at=300";
    let found = check(&format!("{link}&crashes=stop.lost.lost.lost"));
    assert_matches!(found, Err(CheckAborted::Refuted(FalseClaim { claim: "pending", .. })));
    assert_eq!(check(link), Ok(()));
}

#[test]
fn random_runs_press_the_buttons_of_a_program() {
    let has_press = |seed| {
        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 7, 0);
        let protocol = AnyProtocol::from_name("own").expect("a known protocol");
        let scenario = super::random_scenario(&protocol, &mut rng);
        scenario.interventions.iter().any(|one| one.to_string().contains(":ask."))
    };
    assert!((0..100).any(has_press));
}

#[test]
fn check_ends_when_its_budget_is_spent() {
    let (scenario, machine, _) = run("#v1/raft?n=3&do=60:crash.1;crash.2;ask.0.command.7&at=100");
    let check = |budget| super::check_run(machine.protocol(), &scenario, &budget);
    assert_eq!(check(Budget::with_steps(1000, &|| false)), Err((100, CheckAborted::OverBudget)));
    assert_eq!(check(budget()), Ok(()));
}

/// Returns the first false claim of `text`, read as the outcome of a link.
fn false_claim(link: &str, text: &str) -> Option<String> {
    let original = open_at_link_step(Link::read(link).expect("a valid link")).expect("it opens");
    let outcome = original.outcome(Language::English).expect("an outcome");
    let mut run = open_at_link_step(Link::read(&outcome.link).expect("a link")).expect("it opens");

    let view = run.view_without_outcome(Language::English);
    let goal = run.protocol().goal(run.scenario(), run.tree().current_run().engine());
    let answer = original.outcomes().outcome_claims().and_then(|claims| claims.answer);
    let facts = Facts { run: &run, view: &view, goal, answer, has_added_request: Some(false) };
    facts.read(text).false_claim
}

#[test]
fn reasons_of_an_outcome_are_checked_against_the_log() {
    const CRASHES: &str = "#v1/paxos?proposers=1&do=3:crash.3;crash.4";
    const SLOW: &str = "#v1/commit?n=3&do=lag.1.20";
    const SILENT: &str = "#v1/pbft?do=turn.1-2.silent";
    const CUT_OFF: &str = "#v1/raft?do=32:split.3;ask.3.command.7;56:ask.0.command.8;crash.1";
    for (link, text, is_true) in [
        (CRASHES, "p3 and p4 are down, but p0, p1 and p2 are still a majority.", true),
        (CRASHES, "p2 and p4 are down.", false),
        (CRASHES, "p0, p1 and p3 are still a majority.", false),
        (CRASHES, "p0 and p1 are still a majority.", false),
        (CRASHES, "The majority did not wait for p3 and p4.", true),
        (CRASHES, "The majority did not wait for p2.", false),
        (CRASHES, "p1 is slow, so it times out and deposes the leader.", false),
        (CRASHES, "Every process decided X.", false),
        (CRASHES, "p0, p1 and p2 decided X.", true),
        (CRASHES, "p3 decided X.", false),
        (CRASHES, "p0 commits a new command.", false),
        (SLOW, "p0 waited for p1, which is slow but not down.", true),
        (SLOW, "The majority did not wait for p1.", false),
        (SILENT, "Two of four replicas are Byzantine, and PBFT tolerates one.", true),
        (SILENT, "Three of four replicas are Byzantine, and PBFT tolerates one.", false),
        (CRASHES, "p0 must adopt the vote with the highest ballot.", false),
        (CUT_OFF, "p0 and p2 refuse to vote for p3. The log of p3 is behind.", true),
        (CUT_OFF, "p3 steps down, and refuses to vote for p0. The log of p0 is behind.", false),
        (CUT_OFF, "Five processes refuse to vote for p3. The log of p3 is behind.", false),
        (CUT_OFF, "p0 rejects an AppendEntries from p3.", true),
        (CUT_OFF, "p0 rejects an AppendEntries from p2.", false),
        (CUT_OFF, "Command 7 is still waiting.", true),
        (CUT_OFF, "Command 8 is still waiting.", false),
        (CUT_OFF, "Command 9 is still waiting.", false),
    ] {
        assert_eq!(false_claim(link, text).is_none(), is_true, "{text}");
    }

    let committed = "#v1/raft?do=60:ask.3.command.7;120:crash.0";
    assert!(
        false_claim(committed, "p3's command 7 is overwritten. It was never committed.").is_some()
    );
}

#[test]
fn remedies_counts_and_obstacles_of_outcomes_and_stories_hold() {
    // A timely schedule ends this lookup at the wrong node, so it is no remedy.
    const MISLED: &str = "#v1/chord?n=5&schedule=async&do=2:ask.0.lookup.2;7:ask.3.lookup.8&at=7";
    // The story follows this run further than its outcome, which assumes a request.
    const DEPOSED: &str = "#v1/raft?seed=12292544&crashes=stop.lost.kept.lost&jitter=0&storm=3\
        &do=split.2;fire.4-1;20:crashes.stable.lost.kept.lost;40:lag.4.385&at=44";
    // With this bug, a minority decides much later, so the run is not blocked.
    const ALONE: &str = "#v1/dls?n=6&seed=812778379&schedule=async&bug=one-is-enough\
        &do=43:split.3;55:crash.1;69:crash.0&at=78";

    for link in [MISLED, DEPOSED, ALONE] {
        let scenario = Link::read(link).expect("a valid link").scenario;
        assert!(check_outcome(&scenario, &budget()).is_ok(), "{link}");
        assert!(check_story(&scenario, &budget()).is_ok(), "{link}");
    }
}

#[test]
fn claim_of_no_difference_is_checked_against_the_run_without_the_action() {
    const ONE_HOP: &str = "#v1/one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59\
        &do=ask.11.join;3:drop.10-1;ask.5.lookup.1";
    for (link, action_step, expected) in [
        ("#v1/commit?n=3&do=5:drop.0-4;drop.0-3", 6, Some("p1 is served later")),
        (ONE_HOP, 3, Some("`separate-joins` is broken")),
        (
            "#v1/mutex?n=3&turns=0&do=ask.0.request;ask.1.request;12:drop.0-5",
            12,
            Some("a new request at p0 fails"),
        ),
        ("#v1/paxos?do=drop.0-2", 1, None),
    ] {
        let scenario = Link::read(link).expect("a valid link").scenario;
        let difference = find_difference(&scenario, action_step, 200, None);
        assert_eq!(difference.as_deref(), expected, "{link}");
    }
}
