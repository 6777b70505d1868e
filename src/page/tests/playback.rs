//! Tests playback timing against the real worker, with a frame every 16 ms.

use crate::state::pacing::{NORMAL_SPEED_INDEX, PLAYBACK_SPEEDS, Pacer, PacingDecision};
use bivalent_draw::{Look, PreviousFrame, Size, StageLayout, StageViewport, Surface};
use bivalent_playground as session;
use bivalent_playground::worker::Worker;
use bivalent_testing::{sample, sample_size};
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, IdentityRc, NextStep, Request, RunView, StopCondition};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::rc::Rc;

/// Time between two frames, in milliseconds.
pub const FRAME_MS: u32 = 16;

/// The maximum number of steps that are played, since some runs never end.
const MAX_STEPS: u32 = 100;

/// The result of playing a run.
struct PlayedRun {
    /// The steps that were played, how long each was shown in milliseconds, and whether it was on
    /// the clock.
    steps: Vec<(NextStep, u32, bool)>,
    /// True if playback stopped because a property was violated.
    violated: bool,
    last: IdentityRc<RunView>,
}

pub fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(Request { id: 0, command, events_from: None }, &mut |response| {
        answers.push(response.answer)
    });
    answers.remove(0)
}

pub fn open(worker: &mut Worker, link: &str) -> RunView {
    match ask(worker, Command::Open { link: link.to_owned() }) {
        Answer::View(view) => *view,
        other => panic!("{link}: {other:?}"),
    }
}

/// Plays the scenario URL `link` as the page does, until playback stops or the step limit is
/// reached.
fn play(link: &str, speed: usize) -> PlayedRun {
    watch(link, speed, &mut |_, _| {})
}

/// Plays a run and calls `on_frame` in every frame. The worker's answers take one frame.
fn watch(
    link: &str,
    speed: usize,
    on_frame: &mut dyn FnMut(&IdentityRc<RunView>, &Pacer),
) -> PlayedRun {
    let mut worker = Worker::default();
    let mut pacer = Pacer::default();
    let mut last = IdentityRc::new(open(&mut worker, link));
    let end = last.step + MAX_STEPS;
    let mut steps = Vec::new();
    let mut shown = 0;
    pacer.show(&last, false);
    pacer.start(None);
    for now in (0..).step_by(FRAME_MS as usize) {
        let wish = pacer.tick(f64::from(now), &last, speed, false);
        on_frame(&last, &pacer);
        match wish {
            _ if last.step >= end => break,
            PacingDecision::Wait => assert!(now - shown < 5000, "{link} hangs at {}", last.step),
            PacingDecision::Stop => break,
            PacingDecision::Steps(count) => {
                let command = Command::Until { until: StopCondition::Violation, steps: count };
                let Answer::Ran { view, met } = ask(&mut worker, command) else {
                    panic!("{link}: no run");
                };
                let on_clock = pacer.animation_state(true).on_clock;
                steps.extend(last.coming.clone().map(|coming| (coming, now - shown, on_clock)));
                (last, shown) = (IdentityRc::new(*view), now);
                pacer.show(&last, true);
                if met {
                    return PlayedRun { steps, violated: true, last };
                }
            }
        }
    }
    PlayedRun { steps, violated: false, last }
}

/// Returns the fraction of their frames on screen in which the messages of a run stand still.
/// Checks that no two labels overlap in any frame.
fn still_fraction(link: &str) -> f64 {
    let mut drawn = PreviousFrame::default();
    let mut places = BTreeMap::new();
    let (mut still, mut all) = (0, 0);
    watch(link, NORMAL_SPEED_INDEX, &mut |view, pacer| {
        let playhead = pacer.playhead;
        let picture = drawn.layout.clone().filter(|it| it.view == *view).unwrap_or_else(|| {
            let frame = StageViewport::new(
                Size::new(600.0, 560.0),
                &view.processes,
                Look::new(Surface::Workbench, &[]),
                3.0,
            );
            let motion = Some(pacer.animation_state(true));
            Rc::new(StageLayout::new(view, frame, Language::English, &[], None, motion, &drawn))
        });
        let positions = picture.message_positions(playhead);
        for (message, at) in view.messages.iter().zip(&positions) {
            still += u32::from(places.insert(message.id.clone(), *at) == Some(*at));
            all += 1;
        }
        let labels = picture.shown_names(&positions, playhead);
        for (nth, label) in labels.iter().enumerate() {
            let overlaps = labels[..nth].iter().any(|other| other.intersects(label));
            assert!(!overlaps, "{link}, step {}", view.step);
        }
        drawn = PreviousFrame { layout: Some(picture), playhead, positions };
    });
    assert!(all > 500, "{link}: {all} frames");
    f64::from(still) / f64::from(all)
}

#[test]
fn messages_of_timed_runs_rarely_stand_still() {
    for link in ["#v1/raft?at=60", "#v1/paxos", "#v1/pbft", "#v1/pbft?jitter=0", "#v1/ben-or"] {
        let fraction = still_fraction(link);
        assert!(fraction < 0.1, "{link}: {fraction}");
    }
}

#[test]
fn asynchronous_runs_take_one_event_at_a_time() {
    let seen = play("#v1/paxos?schedule=async", NORMAL_SPEED_INDEX);
    assert_eq!(seen.steps.len() as u32, seen.last.step);
    assert!(seen.steps.iter().all(|(_, _, on_clock)| !on_clock));
}

#[test]
fn typical_link_takes_about_1200_ms() {
    let seen = play("#v1/paxos?n=3&proposers=1", NORMAL_SPEED_INDEX);
    let took: u32 = seen.steps.iter().filter(|it| it.2).map(|it| it.1).sum();
    // Prepare, promise, accept, accepted and the decision.
    assert!((4 * 1000..=5 * 1600).contains(&took), "{took} ms");
}

/// Returns the URLs of all built-in scenarios, each at step 0.
fn scenarios() -> Vec<String> {
    let Answer::Gallery(gallery) = ask(&mut Worker::default(), Command::List) else {
        panic!("there is a gallery");
    };
    let all = gallery.protocols.iter().flat_map(|protocol| &protocol.scenarios);
    all.map(|scenario| scenario.link.clone()).collect()
}

/// Returns the scenario URLs in the lessons and in the sample blog post, many of which are
/// scheduled by hand.
fn lessons_and_post() -> Vec<String> {
    let read = |path: &str| {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path);
        fs::read_to_string(path).expect("it is there")
    };
    let lessons = ["clocks", "consensus", "liars", "paxos"].map(|lesson| {
        let text = read(&format!("www/lessons/{lesson}/en.md"));
        text.lines().filter_map(|line| Some(line.strip_prefix("run: ")?.to_owned())).collect()
    });
    let post = read("www/post/index.md");
    let runs = post.lines().filter(|line| line.starts_with("#v1/") && line.contains("&at="));
    let embeds: Vec<String> = runs.map(str::to_owned).collect();
    [lessons.into_iter().flat_map(|links: Vec<String>| links).collect(), embeds].concat()
}

#[test]
fn significant_events_are_shown_long_enough() {
    let links = [scenarios(), lessons_and_post()].concat();
    assert!(links.len() > 100, "{} links", links.len());
    for link in sample(links) {
        let seen = play(&link, NORMAL_SPEED_INDEX);
        for (step, (coming, shown, on_clock)) in seen.steps.iter().enumerate() {
            let expected = match (coming.violates, coming.matters) {
                _ if *on_clock => 0..=2100,
                (true, _) => 1400..=1600,
                (_, true) => 400..=700,
                _ => 0..=250,
            };
            assert!(expected.contains(shown), "{link}, played step {step}: {shown} ms, {coming:?}");
        }
        assert!(
            seen.violated || seen.last.quiescent || seen.last.step >= MAX_STEPS,
            "{link} stopped"
        );
    }
}

#[test]
fn playback_stops_at_the_violation_at_every_speed() {
    let mut found = 0;
    for link in sample([scenarios(), lessons_and_post()].concat()) {
        let mut worker = Worker::default();
        let from = open(&mut worker, &link).step;
        let until = Command::Until { until: StopCondition::Violation, steps: 60 };
        let Answer::Ran { view, met: true } = ask(&mut worker, until) else { continue };
        found += 1;
        for speed in 0..PLAYBACK_SPEEDS.len() {
            let seen = play(&link, speed);
            assert!(seen.violated && seen.last.step == view.step, "{link} from {from} at {speed}");
        }
    }
    assert!(found > sample_size(3, 10), "{found} runs violate something");
}

#[test]
fn default_run_with_held_message_reaches_violation_after_one_link_and_within_20_seconds() {
    let mut session = session::open(&session::first_link()).expect("the first run");
    let view = session.view(Language::English);
    let message = view.messages.iter().find(|message| message.from != message.to);
    session
        .act(&format!("hold.{}", message.expect("one is under way").id))
        .expect("it can be held");
    let seen = play(&session.view(Language::English).link, NORMAL_SPEED_INDEX);
    let took: u32 = seen.steps.iter().map(|(_, shown, _)| shown).sum();
    assert!(seen.violated && (1_200..20_000).contains(&took), "{took} ms");
}
