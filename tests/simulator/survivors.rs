//! Tests that a process of Paxos gets a value when it times out with nothing to propose.

use super::actions::{button, gesture, interventions, opening, play};
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::{FreePlay, Paused};
use bivalent::wire::OutcomeKind::{Blocked, Partial, Survived};
use bivalent::words::Language::English;
use bivalent_playground::course::challenge::Challenge;
use bivalent_session::story;
use bivalent_testing::sample_size;
use std::assert_matches;

const OPENING: &str = "#v1/paxos?proposers=1&backoff=on&name=opening";

/// The step at which every process of the opening has decided.
const END: u32 = 24;

fn paxos_at(step: u32) -> Box<Session> {
    let mut session = opening("paxos");
    session.seek(step);
    session
}

fn has_proposal(session: &Session) -> bool {
    interventions(session).iter().any(|done| done.contains("propose"))
}

#[test]
fn request_follows_the_timeout_unless_a_vote_is_reported() {
    for (step, act, expected) in [
        (2, "crash.0", "3:crash.0;13:ask.1.propose.Y"),
        (END, "crash.0", "3:crash.0;13:ask.1.propose.Y"),
        (8, "split.0", "9:split.0;25:ask.1.propose.Y"),
        (8, "move.0.1000.81;lag.0.2400", "9:move.0.1000.81;10:lag.0.2400;20:ask.1.propose.Y"),
        (11, "crash.0", "12:crash.0"),
        (2, "crash.4", "3:crash.4"),
    ] {
        let mut session = paxos_at(step);
        let outcome = play(&mut session, &gesture(act));
        assert_eq!(interventions(&session).join(";"), expected);

        // In the shared link too, the request is no move of the visitor.
        let mut shared = open(&session.link().write()).expect("it opens");
        shared.seek(outcome.step);
        let view = shared.view(English);
        let again = view.outcome.expect(expected);
        assert_eq!((again.kind, again.step, again.assumed), (outcome.kind, outcome.step, None));
        assert_eq!((view.screen.acted.len(), session.view(English).screen.acted.len()), (1, 1));
    }
}

#[test]
fn no_single_fault_of_the_proposer_stops_paxos() {
    for step in (0..=END).step_by(sample_size(3, 1)) {
        for act in ["crash.0", "split.0", "split.0-1", "move.0.1000.81;lag.0.2400"] {
            let outcome = play(&mut paxos_at(step), &gesture(act));
            let text = outcome.text(English);
            assert_matches!(outcome.kind, Survived | Partial, "{}\n{text}", outcome.link);
        }
    }
}

#[test]
fn next_survivor_gets_a_value_if_the_first_crashes_or_is_cut_off() {
    let mut session = paxos_at(2);
    let end = play(&mut session, &gesture("crash.0")).step;

    for step in (3..=end).step_by(sample_size(3, 1)) {
        for act in ["crash.1", "split.1"] {
            session.seek(step);
            let outcome = play(&mut session, &gesture(act));
            let text = outcome.text(English);
            assert_matches!(outcome.kind, Survived | Partial, "{}\n{text}", outcome.link);
            session.undo();
        }
    }

    session.seek(13);
    let outcome = play(&mut session, &gesture("crash.1"));
    assert!(outcome.reason.ends_with("proposed its own Z."), "{}", outcome.reason);
}

#[test]
fn button_waits_until_the_value_of_a_survivor_is_chosen() {
    let mut session = paxos_at(2);
    session.perform(&gesture("crash.0"), FreePlay, English).expect("it is possible");

    let text = play(&mut session, &button("propose")).text(English);
    assert!(text.starts_with("Y is chosen. p4 wanted Z, but a majority"), "{text}");
}

#[test]
fn old_link_gets_the_request_after_its_last_step() {
    let mut session = open(&format!("{OPENING}&do=3:crash.0&at=30")).expect("it opens");
    session.seek(30);
    let forecast = session.view_so_far(English).outcome.expect("a forecast");
    assert!(forecast.is_forecast && forecast.headline.ends_with("Y is chosen."), "{forecast:?}");
    assert!(forecast.step >= 30 && !has_proposal(&session), "{forecast:?}");

    let told = story(session.link().scenario, None, English).expect("a story");
    assert_eq!(told.forecast.map(|it| it.headline), Some(forecast.headline));
}

#[test]
fn old_link_that_chooses_without_the_request_has_its_own_result() {
    let mut session = open(&format!("{OPENING}&do=9:lag.0.2400")).expect("it opens");
    session.seek(5000);
    let outcome = session.view(English).outcome.expect("an outcome");
    assert!(!outcome.is_forecast && outcome.headline.starts_with("X is chosen"), "{outcome:?}");
}

#[test]
fn challenge_and_paused_workbench_get_no_request() {
    let mut challenge =
        Challenge::find("paxos", 0).expect("it exists").open(None).expect("it opens");
    challenge.perform(&gesture("crash.0"), FreePlay, English).expect("it is possible");
    challenge.step(1);
    let view = challenge.view(English);
    let verdict = view.challenge.and_then(|it| it.verdict).expect("a verdict");
    assert!(verdict.text.starts_with("No process has a value"), "{verdict:?}");

    let mut workbench = paxos_at(2);
    workbench.perform(&gesture("crash.0"), Paused, English).expect("it is possible");

    for session in [challenge, workbench] {
        assert!(!has_proposal(&session));
        assert_eq!(session.outcome(English).map(|it| it.kind), Some(Blocked));
    }
}

#[test]
fn scripted_runs_and_those_of_lessons_get_no_request() {
    for (link, step, act) in [
        (&*format!("{OPENING}&do=next.0-1"), 1, "crash.0"),
        ("#v1/paxos?n=3", 0, "lag.0.2400;lag.1.2400"),
        ("#v1/paxos?proposers=3&elect=on&name=distinguished", 0, "crash.0;crash.1"),
    ] {
        let mut session = open(link).expect(link);
        session.seek(step);
        let outcome = play(&mut session, &gesture(act));
        assert!(!has_proposal(&session) && outcome.assumed.is_none(), "{link}");
    }
}
