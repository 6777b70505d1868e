//! Tests the pace and the time from an action to its outcome against the real worker.

use super::playback::{FRAME_MS, ask, open};
use crate::state::pacing::{Deadline, NORMAL_SPEED_INDEX, OUTCOME_MS, Pacer, PacingDecision};
use crate::state::remark::{latest_remark, stop_captions};
use bivalent_playground::worker::Worker;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::{Answer, Command, Move, OutcomeKind, RunView};
use std::collections::BTreeMap;

/// Links, and a gesture in each.
const GESTURES: [(&str, &str); 5] = [
    ("#v1/raft?at=59", "crash.3"),
    ("#v1/raft?at=59", "split.3"),
    ("#v1/pbft?at=29", "crash.0"),
    ("#v1/paxos", "crash.2;crash.3;crash.4"),
    ("#v1/commit?n=3&at=2", "crash.0"),
];

/// The playback from an action to its outcome.
struct Consequences {
    kind: OutcomeKind,
    milliseconds: u32,
    /// The time on screen of each message that was sent to another process and has arrived, in
    /// ascending order.
    flights: Vec<u32>,
    /// The same without routine messages, such as heartbeats.
    notable_flights: Vec<u32>,
    /// Each remark, with the time for which it is the latest.
    remarks: Vec<(String, u32)>,
}

fn view_after(worker: &mut Worker, command: Command) -> RunView {
    match ask(worker, command) {
        Answer::View(view) => *view,
        other => panic!("{other:?}"),
    }
}

/// Plays an action to its outcome, within `deadline_ms` if there is one.
fn play_to_outcome(link: &str, act: &str, deadline_ms: Option<f64>) -> Consequences {
    let worker = &mut Worker::default();
    open(worker, link);
    let action = Move::Gesture(act.to_owned());
    let mut view = view_after(worker, Command::Perform { action, rules: FreePlay });
    let outcome = view.outcome.clone().expect("every action has an outcome");
    let step = outcome.step;

    let mut pacer = Pacer::default();
    pacer.show(&view, false);
    pacer.start(deadline_ms.map(|within_ms| Deadline::new(step, within_ms)));

    let mut milliseconds = 0;
    let mut departures = BTreeMap::new();
    let mut flights = Vec::new();
    let mut notable_flights = Vec::new();
    let mut remarks: Vec<(String, u32)> = Vec::new();
    while view.step < step {
        match pacer.tick(f64::from(milliseconds), &view, NORMAL_SPEED_INDEX, false) {
            PacingDecision::Wait => {}
            PacingDecision::Stop => panic!("{link} ends before the outcome of {act}"),
            PacingDecision::Steps(steps) => {
                let before = view.step;
                view = view_after(worker, Command::Step { steps: steps.min(step - before) });
                pacer.show(&view, true);

                let arrived =
                    departures.extract_if(.., |id: &String, _| view.message(id).is_none());
                for (_, (departure, is_notable)) in arrived {
                    flights.push(milliseconds - departure);
                    if is_notable {
                        notable_flights.push(milliseconds - departure);
                    }
                }

                let sent =
                    view.messages.iter().filter(|it| it.sent_step > before && it.from != it.to);
                departures
                    .extend(sent.map(|it| (it.id.clone(), (milliseconds, !it.label.is_routine))));
            }
        }
        milliseconds += FRAME_MS;

        let remark = latest_remark(&view, &stop_captions(&view), true);
        let text = remark.map_or_default(|it| it.text);
        match remarks.last_mut() {
            Some((last, time)) if *last == text => *time += FRAME_MS,
            _ => remarks.push((text, FRAME_MS)),
        }
    }
    flights.sort_unstable();
    notable_flights.sort_unstable();
    Consequences { kind: outcome.kind, milliseconds, flights, notable_flights, remarks }
}

#[test]
fn hurried_outcome_is_reached_within_five_seconds() {
    for (link, act) in GESTURES {
        let Consequences { milliseconds, .. } = play_to_outcome(link, act, Some(OUTCOME_MS));
        assert!(milliseconds <= 5000, "{link} with {act}: {milliseconds} ms");
    }
}

#[test]
fn typical_message_takes_at_least_800_ms_after_a_gesture_in_free_play() {
    for (link, act) in GESTURES {
        let Consequences { flights, .. } = play_to_outcome(link, act, None);
        let median = flights[flights.len() / 2];
        assert!(median >= 800, "{link} with {act}: {flights:?}");
    }
}

#[test]
fn wait_for_slow_messages_is_shortened() {
    let Consequences { milliseconds, flights, .. } =
        play_to_outcome("#v1/commit?n=3&at=1", "lag.0.800", None);
    assert!(milliseconds <= 15_000, "{milliseconds} ms");
    assert!(flights[flights.len() / 2] >= 2400, "they must still look slow: {flights:?}");
}

#[test]
fn heartbeats_do_not_prolong_the_wait_for_a_slow_server() {
    // The leader's case includes an election.
    for (act, most_ms) in [("lag.3.2400", 30_000), ("lag.1.2400", 15_000)] {
        let Consequences { milliseconds, notable_flights: flights, .. } =
            play_to_outcome("#v1/raft?at=59", act, None);
        assert!(milliseconds <= most_ms, "{act}: {milliseconds} ms");
        assert!(flights[flights.len() / 4] >= 800, "{act}: {flights:?}");
    }
}

#[test]
fn blocked_run_gets_its_verdict_without_long_retries() {
    for (link, act) in [
        ("#v1/paxos", "crash.2;crash.3;crash.4"),
        ("#v1/raft?at=59", "crash.0;crash.1;crash.3"),
        ("#v1/pbft?at=29", "crash.0;crash.1"),
    ] {
        let Consequences { kind, milliseconds, .. } = play_to_outcome(link, act, None);
        assert_eq!(kind, OutcomeKind::Blocked, "{link} with {act}");
        assert!(milliseconds <= 15_000, "{link} with {act}: {milliseconds} ms");
    }
}

#[test]
fn no_remark_about_an_overlay_stands_for_more_than_ten_seconds() {
    let pastry = "#v1/pastry?n=12&ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300\
        &do=ask.1.lookup.2332&at=1";
    let one_hop = "#v1/one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=ask.11.join&at=42";
    for (link, act) in [(one_hop, "crash.3"), (pastry, "crash.7")] {
        let Consequences { remarks, .. } = play_to_outcome(link, act, None);
        assert!(remarks.len() > 1, "{link}: {remarks:?}");
        assert!(remarks.iter().all(|(_, time)| *time <= 10_000), "{link}: {remarks:?}");
    }
}
