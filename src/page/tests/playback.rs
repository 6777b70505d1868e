//! Tests playback timing against the real worker, with a frame every 16 ms.

use crate::state::pacing::{NORMAL_SPEED_INDEX, PLAYBACK_SPEEDS, PacingDecision, Playback};
use bivalent_playground as session;
use bivalent_playground::worker::Worker;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, NextStep, Request, RunView, StopCondition};
use std::fs;
use std::path::Path;

/// Time between two frames, in milliseconds.
const FRAME_MS: u32 = 16;

/// The maximum playback time in milliseconds, since some runs never end.
const MAX_PLAY_MS: u32 = 60_000;

/// The result of playing a run.
struct PlayedRun {
    /// The steps that were played, and how long each was shown, in milliseconds.
    steps: Vec<(NextStep, u32)>,
    /// True if playback stopped because a property was violated.
    violated: bool,
    last: RunView,
}

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(Request { id: 0, command, lacks: None }, &mut |response| {
        answers.push(response.answer)
    });
    answers.remove(0)
}

fn open(worker: &mut Worker, link: &str) -> RunView {
    match ask(worker, Command::Open { link: link.to_owned() }) {
        Answer::View(view) => *view,
        other => panic!("{link}: {other:?}"),
    }
}

/// Plays the scenario URL `link` as the page does, until playback stops or the time limit is
/// reached.
fn play(link: &str, speed: usize) -> PlayedRun {
    let mut worker = Worker::default();
    let mut playback = Playback::default();
    let mut last = open(&mut worker, link);
    let mut steps = Vec::new();
    let mut shown = 0;
    playback.sync_to_step(last.step);
    playback.start(None);
    // The slow speed takes twice as long for the same steps.
    let limit = if speed < NORMAL_SPEED_INDEX { 2 * MAX_PLAY_MS } else { MAX_PLAY_MS };
    for now in (0..limit).step_by(FRAME_MS as usize) {
        let wish = playback.tick(f64::from(now), &last, speed, false);
        match wish {
            PacingDecision::Wait => {}
            PacingDecision::Stop => break,
            PacingDecision::Steps(count) => {
                let command = Command::Until { until: StopCondition::Violation, steps: count };
                let Answer::Ran { view, met } = ask(&mut worker, command) else {
                    panic!("{link}: no run");
                };
                steps.extend(last.coming.map(|coming| (coming, now - shown)));
                (last, shown) = (*view, now);
                playback.sync_to_step(last.step);
                if met {
                    return PlayedRun { steps, violated: true, last };
                }
            }
        }
    }
    PlayedRun { steps, violated: false, last }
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
    let post = read("www/post/index.html");
    let embeds = post.split("src=\"#").skip(1).filter_map(|rest| rest.split('"').next());
    let runs = embeds.filter(|link| link.contains("&amp;at="));
    let embeds: Vec<String> = runs.map(|link| format!("#{}", link.replace("&amp;", "&"))).collect();
    [lessons.into_iter().flat_map(|links: Vec<String>| links).collect(), embeds].concat()
}

#[test]
fn significant_events_are_shown_long_enough() {
    let links = [scenarios(), lessons_and_post()].concat();
    assert!(links.len() > 100, "{} links", links.len());
    for link in links {
        let seen = play(&link, NORMAL_SPEED_INDEX);
        for (step, (coming, shown)) in seen.steps.iter().enumerate() {
            let expected = match (coming.violates, coming.matters) {
                (true, _) => 1400..=1600,
                (_, true) => 400..=700,
                _ => 0..=250,
            };
            assert!(expected.contains(shown), "{link}, played step {step}: {shown} ms, {coming:?}");
        }
        assert!(seen.violated || seen.last.quiescent || seen.steps.len() > 80, "{link} stopped");
    }
}

#[test]
fn playback_stops_at_the_violation_at_every_speed() {
    let mut found = 0;
    for link in [scenarios(), lessons_and_post()].concat() {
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
    assert!(found > 10, "{found} runs violate something");
}

#[test]
fn default_run_with_held_message_reaches_violation_in_3_to_20_seconds() {
    let mut session = session::open(&session::first_link()).expect("the first run");
    let view = session.view(Language::English);
    let message = view.messages.iter().find(|message| message.from != message.to);
    session
        .act(&format!("hold.{}", message.expect("one is under way").id))
        .expect("it can be held");
    let seen = play(&session.view(Language::English).link, NORMAL_SPEED_INDEX);
    let took: u32 = seen.steps.iter().map(|(_, shown)| shown).sum();
    assert!(seen.violated && (3_000..20_000).contains(&took), "{took} ms");
}
