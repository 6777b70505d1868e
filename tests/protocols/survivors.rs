//! Tests the tick that a liveness property gets when only crashed processes are missing.

use crate::simulator::actions::{gesture, opening};
use bivalent::export::Film;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::VerdictStatus::{Holds, Pending};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FileContent, Move, OutcomeKind, PropertyStatus};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::collections::BTreeSet;

fn liveness(session: &mut Session) -> Option<PropertyStatus> {
    let mut properties = session.view(English).properties.into_iter();
    properties.find(|it| matches!(it.name.as_str(), "termination" | "progress"))
}

/// Returns the liveness property at the step at which a link opens.
fn liveness_of(link: &str) -> PropertyStatus {
    let mut session = open(&format!("#v1/{link}")).expect(link);
    let target = session.view_without_outcome(English).target;
    session.seek(target);
    liveness(&mut session).expect(link)
}

/// Crashes a process early in an algorithm's opening, and checks the tick at the outcome. Returns
/// true if the tick is only for the running processes.
fn check_crash(protocol: &str, p: usize) -> bool {
    let mut session = opening(protocol);
    session.seek(1);
    session.perform(&gesture(&format!("crash.{p}")), FreePlay, English).expect(protocol);
    let outcome = session.outcome(English).expect("a move has an outcome");
    session.seek(outcome.step);

    let property = liveness(&mut session).expect("it had one before");
    let about = format!("{protocol}, p{p}: {} {property:?}", outcome.headline);
    let is_served = matches!(outcome.kind, OutcomeKind::Survived | OutcomeKind::Unchanged);
    if !is_served {
        assert!(!property.holds_for_running(), "{about}");
        return false;
    }

    assert_eq!(property.icon(), Holds, "{about}");
    property.verdict == Pending
}

#[test]
#[ignore = "more"]
fn every_algorithm_that_survives_a_crash_gets_its_tick() {
    let mut qualified = BTreeSet::new();
    for protocol in AnyProtocol::ALL.iter().filter(|it| it.opening().is_some()) {
        let name = protocol.info().name;
        let mut session = opening(name);
        if liveness(&mut session).is_none() {
            continue;
        }

        let n = session.view(English).processes.len();
        for p in (0..n).step_by(sample_size(n - 1, 1)) {
            qualified.extend(check_crash(name, p).then_some(name));
        }
    }

    for name in ["paxos", "multi-paxos", "raft", "chandra-toueg", "commit"] {
        assert!(qualified.contains(name), "{name} is not among {qualified:?}");
    }
}

#[test]
fn tick_says_that_it_is_for_the_running_processes() {
    for link in [
        "paxos?proposers=1&do=crash.2&at=40",
        "raft?do=crash.1&at=80",
        "pbft?n=6&clients=2&requests=1&do=crash.5&at=80",
    ] {
        let property = liveness_of(link);
        let label = format!("{} (for survivors)", property.title);
        assert_eq!(
            (property.verdict, property.label(English)),
            (Pending, (Holds, label)),
            "{link}"
        );

        let reason = property.reason(English);
        assert!(reason.starts_with("Every running process is done"), "{link}: {reason}");
        assert!(reason.ends_with(&property.why), "{link}: {reason}");
    }
}

#[test]
fn log_has_no_tick_while_it_has_no_leader() {
    for protocol in ["raft", "multi-paxos"] {
        let mut session = opening(protocol);
        session
            .perform(&Move::Button("crash-leader".to_owned()), FreePlay, English)
            .expect(protocol);
        let (crash, end) = (session.current_step(), session.outcome(English).expect(protocol).step);

        for step in crash..=end {
            session.seek(step);
            let processes = session.view_without_outcome(English).processes;
            let has_leader = processes.iter().any(|it| it.is_leader() && !it.status.is_down());
            let has_tick = liveness(&mut session).expect(protocol).icon() == Holds;
            assert!(has_leader || !has_tick, "{protocol} at step {step}");
            assert!(has_tick || step < end, "{protocol} at its outcome");
        }
    }
}

#[test]
fn figure_of_a_program_does_not_blame_termination_for_a_crashed_process() {
    let program = "def on_start():\n    propose(1)\n    set_timer(\"t\", 10)\n\n\
        def on_t():\n    decide(1)\n";
    let link = format!("#v1/own?n=3&code={}&do=crash.2", pack(program));
    let player = Film::record(&link, English).expect("it is a run").player_file();
    let FileContent::Text(page) = player.content else { panic!("a player is text") };
    assert!(page.contains("ermination (for survivors)") && !page.contains("Violated: "));
}

#[test]
fn tick_needs_survivors_that_are_done_and_not_blocked() {
    for (case, link) in [
        ("the others have not decided yet", "paxos?proposers=1&do=crash.2&at=5"),
        ("it has restarted", "paxos?proposers=1&do=crash.2;40:recover.2&at=40"),
        ("a paused process has not crashed", "paxos?proposers=1&do=pause.2&at=40"),
        ("another is cut off", "paxos?proposers=1&do=crash.2;split.3&at=40"),
        ("nobody runs", "paxos?n=3&proposers=1&do=crash.0;crash.1;crash.2&at=3"),
        ("nothing was committed", "raft?commands=0&no-op=off&do=crash.1&at=60"),
        ("no majority is left", "raft?do=80:crash.1;crash.2;crash.3&at=82"),
        ("the only client is down", "pbft?do=5:crash.4&at=60"),
    ] {
        let property = liveness_of(link);
        assert_ne!(property.icon(), Holds, "{case}");
        assert_eq!(property.reason(English), property.why, "{case}");
    }
}
