//! Tests the time to an outcome against the real worker.

use super::playback::{FRAME_MS, ask, open};
use crate::state::pacing::{Destination, NORMAL_SPEED_INDEX, OUTCOME_MS, PacingDecision, Playback};
use bivalent_playground::worker::Worker;
use bivalent_wire::{Answer, Command, Move, RunView};

fn view_after(worker: &mut Worker, command: Command) -> RunView {
    match ask(worker, command) {
        Answer::View(view) => *view,
        other => panic!("{other:?}"),
    }
}

/// Returns the milliseconds for which an action plays until its outcome.
fn play_to_outcome(link: &str, act: &str) -> u32 {
    let worker = &mut Worker::default();
    open(worker, link);
    let action = Move::Gesture(act.to_owned());
    let mut view = view_after(worker, Command::Perform { action, rewinds: true });
    let step = view.outcome.as_ref().expect("every action has an outcome").step;
    let mut playback = Playback::default();
    playback.show(&view, false);
    playback.start(Some(Destination { step, within_ms: OUTCOME_MS }));
    let mut milliseconds = 0;
    while view.step < step {
        match playback.tick(f64::from(milliseconds), &view, NORMAL_SPEED_INDEX, false) {
            PacingDecision::Wait => {}
            PacingDecision::Stop => panic!("{link} ends before the outcome of {act}"),
            PacingDecision::Steps(steps) => {
                view = view_after(worker, Command::Step { steps: steps.min(step - view.step) });
                playback.show(&view, true);
            }
        }
        milliseconds += FRAME_MS;
    }
    milliseconds
}

#[test]
fn outcome_is_reached_within_five_seconds() {
    for (link, act) in [
        ("#v1/raft?at=59", "crash.3"),
        ("#v1/raft?at=59", "split.3"),
        ("#v1/pbft?at=29", "crash.0"),
        ("#v1/paxos", "crash.2;crash.3;crash.4"),
        ("#v1/commit?n=3&at=2", "crash.0"),
    ] {
        let milliseconds = play_to_outcome(link, act);
        assert!(milliseconds <= 5000, "{link} with {act}: {milliseconds} ms");
    }
}
