//! Tests the page's answers to the moves of a challenge, against the real worker.

use super::visit::Visit;
use crate::run::legend::{advice, instructions};
use crate::state::{ChallengeStage, Screen};
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::words::Language::English;
use bivalent_wire::{ChallengeView, Command, Move};

/// Opens Paxos's first challenge, which takes three crashes.
fn three_crashes() -> Visit {
    let mut visit = Visit::new();
    visit.state.screen = Screen::Play;
    visit.send(Command::Challenge { ladder: "paxos".to_owned(), index: 0, link: None });
    assert_eq!(challenge(&visit).name, "paxos-no-majority");
    visit
}

fn challenge(visit: &Visit) -> ChallengeView {
    visit.view().challenge.clone().expect("a challenge is open")
}

fn crash(visit: &mut Visit, process: u32) {
    visit.send(Command::Perform {
        action: Move::Gesture(format!("crash.{process}")),
        rules: FreePlay,
    });
}

#[test]
fn refused_move_has_a_reason_at_every_step_of_an_attempt() {
    for moves in 0..=3 {
        let mut visit = three_crashes();
        (1..=moves).for_each(|process| crash(&mut visit, process));
        let moment = visit.view().step;

        for step in 0..moment + 3 {
            visit.send(Command::Seek { step });
            let expected = match step {
                _ if moves == 3 => "no further move".to_owned(),
                _ if step < moment => ChallengeView::TOO_EARLY.en.to_owned(),
                _ if step > moment => ChallengeView::TOO_LATE.en.to_owned(),
                _ => instructions(&challenge(&visit), false, English),
            };
            let said = advice(&visit.state).unwrap_or_default();
            assert!(said.contains(&expected), "{moves} moves, step {step}: {said}");
        }
    }
}

#[test]
fn move_takes_over_a_demonstration_only_if_no_shown_move_remains() {
    for undone in 1..=3 {
        let mut visit = three_crashes();
        visit.state.challenge.stage = ChallengeStage::Demonstration;
        visit.send(Command::Solve);
        (0..undone).for_each(|_| visit.send(Command::Undo));
        assert_eq!(challenge(&visit).spent, 3 - undone);

        let before = visit.state.clone();
        let is_up = |id: &u32| !visit.view().processes[*id as usize].status.is_down();
        let process = (0..5).find(is_up).expect("two are up");
        crash(&mut visit, process);
        assert_eq!(before.takes_over_demonstration(&challenge(&visit)), undone == 3, "{undone}");
    }
}
