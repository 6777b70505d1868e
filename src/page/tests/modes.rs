//! Tests the modes and the destination of playback.

use crate::state::PlaybackAction::{self, *};
use crate::state::PlaybackState;
use crate::state::playback::{AfterAnswer, Chooser, Destination, Mode, Position};
use std::assert_matches;

const ACTION: PlaybackAction = Await { request: 1, then: AfterAnswer::PlayToOutcome };

fn after(events: &[PlaybackAction]) -> PlaybackState {
    let mut playback = PlaybackState::default();
    for event in events {
        playback.apply(event.clone(), 0);
    }
    playback
}

fn show(branch: u32, step: u32) -> PlaybackAction {
    Show(Position { branch, step, ..Position::default() })
}

#[test]
fn an_action_leaves_the_controls_as_they_were() {
    for before in [Play, Hold { timer: 1, repeats: false }] {
        let waiting = after(&[before, ACTION]);
        assert!(!waiting.is_paused() && !waiting.is_advancing(), "{waiting:?}");
    }
    assert!(after(&[ACTION]).is_paused());
    assert_eq!(after(&[Play, ACTION, Pause]).mode(), Mode::Paused);
}

#[test]
fn a_stop_survives_a_pause_but_not_another_branch() {
    let aim = || Aim { branch: 1, destination: Destination::Step(30) };
    assert!(after(&[aim(), Play, Pause, Play, show(1, 30)]).is_paused());

    let edited = after(&[aim(), Play, Pause, ACTION, show(2, 4), Answer(1), Play, show(2, 30)]);
    assert!(edited.is_advancing());
}

#[test]
fn a_refused_second_action_keeps_the_outcome_of_the_first() {
    let second = Await { request: 2, then: AfterAnswer::PlayToOutcome };
    let mode = after(&[ACTION, second, Answer(1)]).mode();
    assert_matches!(mode, Mode::Awaiting(wait) if wait.on_error == AfterAnswer::PlayToOutcome);
}

/// A linear congruential generator.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as u32 % bound
    }

    fn event(&mut self, branch: u32) -> PlaybackAction {
        let (number, flag) = (self.below(4), self.below(2) == 0);
        let chooser = if flag { Chooser::Menu } else { Chooser::Gesture };
        match self.below(14) {
            0 => Play,
            1 => Pause,
            2 => Halt,
            3 => Leave,
            4 => Aim { branch, destination: Destination::Step(number) },
            5 => Aim { branch, destination: Destination::Lookup { pauses: flag } },
            6 => Hold { timer: number, repeats: flag },
            7 => EndHold,
            8 => Choose(chooser),
            9 => EndChoice(chooser),
            10 => Await { request: number, then: AfterAnswer::PlayToOutcome },
            11 => Answer(number),
            _ => Show(Position {
                branch: self.below(2),
                step: number,
                is_over: self.below(8) == 0,
                has_lookup: flag,
                plays_on: self.below(4) == 0,
            }),
        }
    }
}

#[test]
fn random_events_keep_the_invariants() {
    let (mut dice, mut playback, mut branch) = (Dice(1), PlaybackState::default(), 0);
    for _ in 0..50_000 {
        let (before, event) = (playback.mode(), dice.event(branch));
        playback.apply(event.clone(), 0);
        let case = (before, &event, &playback);

        match event {
            Pause => assert_eq!(playback.mode(), Mode::Paused, "{case:?}"),
            Leave => assert_eq!(playback, PlaybackState::default()),
            Show(position) if position.branch != branch => {
                assert!(!playback.has_destination(), "{case:?}");
                branch = position.branch;
            }
            _ => {}
        }

        let has_started = before != Mode::Playing && playback.is_advancing();
        assert!(!has_started || matches!(event, Play), "{case:?}");

        // Only its own response or the user ends a wait.
        if let Mode::Awaiting(wait) = before {
            let ends = match event {
                Answer(request) => request == wait.request,
                _ => matches!(event, Pause | Leave | Choose(_)),
            };
            assert_eq!(matches!(playback.mode(), Mode::Awaiting(_)), !ends, "{case:?}");
        }
    }
}
