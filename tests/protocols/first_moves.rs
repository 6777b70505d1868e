//! Enumerates what visitors try first, and checks what the app says about each of those runs.

use super::shared_names::find_shared_name;
use crate::simulator::actions::opening;
use crate::support::sweep::{catch_panic, seeds};
use bivalent::protocols::AnyProtocol;
use bivalent::refute::{CheckResult, check_verdicts};
use bivalent::run::Protocol;
use bivalent::session::{Link, Session};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{Move, OutcomeKind};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::collections::BTreeSet;

/// The length of the longest sequence of buttons.
const MAX_PRESSES: usize = 3;

/// The algorithms in which each button is also pressed after each crash and drag.
const WITH_SECOND_MOVES: [&str; 5] = ["raft", "multi-paxos", "paxos", "pbft", "commit"];

/// The small sample has one attempt in this many.
const STRIDE: usize = 101;

/// What a visitor does to an opening.
#[derive(Debug)]
enum Attempt {
    /// A gesture at a step.
    Gesture(u32, String),
    /// Buttons after the opening has finished, by their places in the row.
    Buttons(Vec<usize>),
    /// A gesture after the opening has finished, and then the button at a place. That is pressed
    /// either at once, or at the gesture's outcome.
    GestureAndButton { gesture: String, place: usize, is_at_once: bool },
}

fn length(protocol: &str) -> u32 {
    AnyProtocol::from_name(protocol).and_then(|it| it.opening()).expect(protocol).scenario.at
}

/// Returns the loss of each message, as soon as it is sent.
fn drops(protocol: &str) -> Vec<Attempt> {
    let (mut session, mut seen, mut all) = (opening(protocol), BTreeSet::new(), Vec::new());
    for step in 0..=length(protocol) {
        session.seek(step);
        for message in session.view_without_outcome(English).messages {
            if seen.insert(message.id.clone()) {
                all.push(Attempt::Gesture(step, format!("drop.{}", message.id)));
            }
        }
    }
    all
}

/// Returns the crash of each process, and its drag to the edge of the stage.
fn process_faults(protocol: &str) -> Vec<String> {
    let view = opening(protocol).view(English);
    let faults = |p| [format!("crash.{p}"), format!("move.{p}.0.0;lag.{p}.{}", view.edge_lag)];
    (0..view.processes.len()).flat_map(faults).collect()
}

fn button_count(protocol: &str) -> usize {
    let screen = AnyProtocol::from_name(protocol).and_then(|it| it.screen()).expect(protocol);
    let places: BTreeSet<_> = screen.buttons.iter().map(|button| button.place).collect();
    places.len()
}

fn faults_and_buttons(protocol: &str) -> Vec<Attempt> {
    let mut all = Vec::new();
    for gesture in process_faults(protocol) {
        for place in 0..button_count(protocol) {
            all.extend([true, false].map(|is_at_once| Attempt::GestureAndButton {
                gesture: gesture.clone(),
                place,
                is_at_once,
            }));
        }
    }
    all
}

fn button_sequences(protocol: &str) -> Vec<Attempt> {
    let places = button_count(protocol);
    let (mut all, mut sequences) = (Vec::new(), vec![Vec::new()]);
    for _ in 0..MAX_PRESSES {
        let extend = |start: Vec<usize>| (0..places).map(move |it| [&start[..], &[it]].concat());
        sequences = sequences.into_iter().flat_map(extend).collect();
        all.extend(sequences.iter().cloned().map(Attempt::Buttons));
    }
    all
}

fn has_tile(protocol: &str) -> bool {
    include_str!("../../www/index.html").contains(&format!("?algorithm={protocol}\""))
}

fn all_attempts() -> Vec<(&'static str, Attempt)> {
    let mut all = Vec::new();
    for protocol in AnyProtocol::ALL.iter().filter(|it| it.opening().is_some()) {
        let name = protocol.info().name;
        let mut attempts = drops(name);
        let end = length(name);
        attempts.extend(process_faults(name).into_iter().map(|text| Attempt::Gesture(end, text)));
        if has_tile(name) {
            attempts.extend(button_sequences(name));
        }
        all.extend(attempts.into_iter().map(|attempt| (name, attempt)));
    }
    for name in WITH_SECOND_MOVES {
        all.extend(faults_and_buttons(name).into_iter().map(|attempt| (name, attempt)));
    }
    all
}

/// Returns the run at the outcome of the attempt, unless the screen refuses one of its moves.
fn play(protocol: &str, attempt: &Attempt) -> Option<Box<Session>> {
    let perform = |session: &mut Session, action: Move| {
        session.perform(&action, FreePlay, English).ok()?;
        session.seek(session.outcome(English).expect("a move has an outcome").step);
        Some(())
    };
    let press = |session: &mut Session, place: usize| {
        let button = session.view(English).screen.buttons.into_iter().nth(place)?;
        perform(session, Move::Button(button.name))
    };

    let mut session = opening(protocol);
    match attempt {
        Attempt::Gesture(step, text) => {
            session.seek(*step);
            perform(&mut session, Move::Gesture(text.clone()))?;
        }
        Attempt::Buttons(places) => {
            session.seek(length(protocol));
            for place in places {
                press(&mut session, *place)?;
            }
        }
        Attempt::GestureAndButton { gesture, place, is_at_once } => {
            session.seek(length(protocol));
            let gesture = Move::Gesture(gesture.clone());
            if *is_at_once {
                session.perform(&gesture, FreePlay, English).ok()?;
                // No visitor is faster than the test request that may follow the gesture.
                session.seek(session.current_step() + 1);
            } else {
                perform(&mut session, gesture)?;
            }
            press(&mut session, *place)?;
        }
    }
    Some(session)
}

fn check(link: &Link) -> Result<(), String> {
    if let Some(name) = find_shared_name(&link.scenario) {
        return Err(format!("two things are called {name}"));
    }
    match check_verdicts(&link.scenario, &|| false) {
        CheckResult::Confirmed => Ok(()),
        CheckResult::Refuted(found) => Err(format!("{}: {}", found.claim, found.description)),
        unfinished => Err(format!("{unfinished:?}")),
    }
}

/// With `--nocapture`, this prints each run's sentence. The attempts are numbered like seeds.
#[test]
#[ignore = "more"]
fn nothing_false_is_said_about_first_moves() {
    let all = all_attempts();
    let (mut checked, mut failures) = (BTreeSet::new(), Vec::new());
    for number in seeds(all.len() as u64).step_by(sample_size(STRIDE, 1)) {
        let Some((protocol, attempt)) = all.get(number as usize) else { break };
        let Some(session) = play(protocol, attempt) else { continue };
        let link = session.link();
        let sentence = session.outcome(English).expect("an outcome").text(English);
        println!("{number}/{}\t{}\t{sentence}", all.len(), link.write());

        // Different moves can start the same new run.
        if checked.insert(link.write())
            && let Err(flaw) = catch_panic(|| check(&link)).flatten()
        {
            println!("{number}\trefuted\t{flaw}");
            failures.push(format!("{attempt:?}: {flaw}\n{}", link.write()));
        }
    }
    assert!(!checked.is_empty() && failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn every_loss_blocks_an_algorithm_that_never_retransmits() {
    for protocol in ["mutex", "total-order"] {
        let drops = drops(protocol);
        assert_eq!(drops.len(), 12, "{protocol}");

        for attempt in drops {
            let outcome = play(protocol, &attempt).and_then(|it| it.outcome(English));
            assert_eq!(
                outcome.map(|it| it.kind),
                Some(OutcomeKind::Blocked),
                "{protocol}: {attempt:?}"
            );
        }
    }
}

#[test]
fn buttons_give_each_command_its_own_number() {
    let [crash, cut_off_or_heal, send] = [0, 1, 2];
    for protocol in ["raft", "multi-paxos"] {
        for places in [vec![send, crash], vec![send, cut_off_or_heal, cut_off_or_heal]] {
            let link = play(protocol, &Attempt::Buttons(places)).expect(protocol).link();
            assert_eq!(find_shared_name(&link.scenario), None, "{}", link.write());
        }
    }

    let old = Link::read("#v1/raft?do=32:ask.3.command.1;59:split.3;ask.3.command.8&at=80");
    assert_eq!(find_shared_name(&old.expect("a link").scenario).as_deref(), Some("command 8"));
}
