//! Records what is said about the built-in scenarios, the buttons and random runs, so that a change
//! of wording shows every run that it affects.
//!
//! `BIVALENT_BLESS=1 cargo test sentences` rewrites the files. To read other runs, set
//! `BIVALENT_FIRST_SEED` as well, and do not commit the result.

use crate::figures::fields::ask;
use crate::simulator::actions::{button, opening, play};
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Session, gallery};
use bivalent::sim::{KeyedRng, RngStream};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{Answer, Command, Move, RunView, Story};
use bivalent::words::Language::{self, Chinese, English};
use bivalent::worker::Worker;
use bivalent_testing::sample;
use std::collections::VecDeque;
use std::{env, fs};

const RANDOM_RUNS: u64 = 264;
const STOPPED_RUNS: u64 = 66;
const MAX_ACTIONS: u32 = 3;

fn story(link: &str) -> Story {
    story_up_to(link, None, English)
}

fn story_up_to(link: &str, end: Option<u32>, language: Language) -> Story {
    let mut worker = Worker::default();
    ask(&mut worker, Command::SetLanguage { language });
    match ask(&mut worker, Command::Story { link: link.to_owned(), end }) {
        Answer::Story(story) => *story,
        other => panic!("{link}: {other:?}"),
    }
}

/// Returns something that a visitor can do on a first screen. It may turn out to be impossible.
fn random_move(view: &RunView, rng: &mut KeyedRng) -> Option<Move> {
    let process = &view.processes[rng.below(view.processes.len() as u32) as usize];
    let p = process.id;
    let gesture = match rng.below(12) {
        0..=2 if process.status.is_down() => format!("recover.{p}"),
        0..=2 => format!("crash.{p}"),
        3 | 4 => {
            let message = view.messages.get(rng.below(view.messages.len() as u32) as usize)?;
            format!("drop.{}", message.id)
        }
        5 | 6 if process.lag > 0 => format!("lag.{p}.0"),
        5 | 6 => format!("lag.{p}.{}", view.edge_lag),
        7 if view.cuts.is_empty() => format!("split.{p}"),
        7 => "join".to_owned(),
        8 => return Some(Move::Remedy),
        _ => {
            let buttons = &view.screen.buttons;
            let button = buttons.get(rng.below(buttons.len() as u32) as usize)?;
            return Some(Move::Button(button.name.clone()));
        }
    };
    Some(Move::Gesture(gesture))
}

/// Acts up to three times on a first screen, and plays on to each outcome as the page does.
fn random_run(seed: u64) -> Box<Session> {
    let protocols: Vec<_> = AnyProtocol::ALL.iter().filter(|it| it.screen().is_some()).collect();
    let mut run = opening(protocols[seed as usize % protocols.len()].info().name);
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 0, 0);
    run.seek(rng.below(40));

    let mut actions_left = 1 + rng.below(MAX_ACTIONS);
    while actions_left > 0 {
        let Some(action) = random_move(&run.view(English), &mut rng) else { continue };
        if run.perform(&action, FreePlay, English).is_ok() {
            run.seek(run.outcome(English).map_or(run.current_step(), |outcome| outcome.step));
            actions_left -= 1;
        }
    }
    run
}

fn describe_random_run(seed: u64) -> String {
    let run = random_run(seed);
    let mut link = run.link();
    link.checks.clear();
    let link = link.text();

    let sentence = run.outcome(English).map_or_default(|outcome| outcome.text(English));
    let Story { title, captions, .. } = story(&link);
    let captions: Vec<_> = captions.iter().map(|it| format!("{}: {}", it.step, it.text)).collect();
    format!("{link}\n{sentence}\n{title}\n{}", captions.join(" | "))
}

/// Describes a random run that its author has stopped between its first action and its outcome.
fn describe_stopped_run(seed: u64) -> String {
    let mut run = random_run(seed);
    let first =
        run.view(English).screen.acted.first().map_or(run.current_step(), |first| first.step);
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 1, 0);
    run.seek(first + rng.below(run.current_step().saturating_sub(first) + 1));

    let mut link = run.link();
    link.checks.clear();
    let link = link.text();

    let told = [English, Chinese].map(|language| {
        let Story { title, forecast, .. } = story_up_to(&link, Some(run.current_step()), language);
        format!("{title}\n{}", forecast.map_or_default(|it| it.text(language)))
    });
    format!("{link}\n{}", told.join("\n"))
}

fn describe_scenario((name, link): (String, String)) -> String {
    let Story { title, captions, end, .. } = story(&link);
    let last = captions.last().map_or_default(|it| format!("\n{}: {}", it.step, it.text));
    format!("{name}, {end} steps\n{title}{last}")
}

/// Opens a first screen, and plays its run to the end.
fn finished_opening(protocol: &str) -> Box<Session> {
    let mut run = opening(protocol);
    let length = run.view(English).script.length;
    run.seek(length);
    run
}

/// Presses each button of a first screen, and then each one that this makes appear.
fn describe_buttons(protocol: &str) -> String {
    let first = finished_opening(protocol).view(English).screen.buttons;
    let mut known: Vec<String> = first.iter().map(|it| it.label.clone()).collect();
    let mut sequences: VecDeque<Vec<_>> = first.into_iter().map(|it| vec![it]).collect();

    let mut lines = vec![protocol.to_owned()];
    while let Some(sequence) = sequences.pop_front() {
        let mut run = finished_opening(protocol);
        for pressed in &sequence {
            play(&mut run, &button(&pressed.name));
        }

        let labels: Vec<&str> = sequence.iter().map(|it| it.label.as_str()).collect();
        lines.push(format!("  {}", labels.join(" > ")));
        for language in [English, Chinese] {
            let title = story_up_to(&run.link().write(), Some(run.current_step()), language).title;
            lines.push(format!("    {title}"));
        }

        for next in run.view(English).screen.buttons {
            if !known.contains(&next.label) {
                known.push(next.label.clone());
                sequences.push_back([&sequence[..], &[next]].concat());
            }
        }
    }
    lines.join("\n")
}

/// Compares the description of each run with its paragraph in a file, or rewrites the file.
fn compare<T>(file: &str, runs: impl Iterator<Item = T>, describe: fn(T) -> String) {
    let path = format!("{}/tests/sentences/{file}", env!("CARGO_MANIFEST_DIR"));
    let paragraph = |run| describe(run).trim_end().replace("\n\n", "\n");
    if env::var_os("BIVALENT_BLESS").is_some() {
        let paragraphs: Vec<String> = runs.map(paragraph).collect();
        return fs::write(path, paragraphs.join("\n\n") + "\n").expect("the file can be written");
    }

    let recorded = fs::read_to_string(path).expect("the file exists");
    let recorded: Vec<&str> = recorded.trim_end().split("\n\n").collect();
    let runs: Vec<T> = runs.collect();
    assert_eq!(runs.len(), recorded.len(), "{file} has a paragraph for each run");
    for (run, expected) in sample(runs.into_iter().zip(recorded)) {
        assert_eq!(paragraph(run), expected, "this differs from tests/sentences/{file}");
    }
}

fn seeds(count: u64) -> impl Iterator<Item = u64> {
    let first: u64 = env::var("BIVALENT_FIRST_SEED").map_or(0, |it| it.parse().expect("a number"));
    first..first + count
}

#[test]
fn sentences_of_random_runs_are_as_recorded() {
    compare("random.txt", seeds(RANDOM_RUNS), describe_random_run);
}

#[test]
fn sentences_of_stopped_runs_are_as_recorded() {
    compare("stopped.txt", seeds(STOPPED_RUNS), describe_stopped_run);
}

#[test]
fn sentences_of_buttons_are_as_recorded() {
    let protocols = AnyProtocol::ALL.iter().filter(|it| it.screen().is_some());
    compare("buttons.txt", protocols.map(|it| it.info().name), describe_buttons);
}

#[test]
fn sentences_of_scenarios_are_as_recorded() {
    let scenarios = gallery(English).protocols.into_iter().flat_map(|protocol| {
        let scenarios = protocol.scenarios.into_iter();
        scenarios.map(move |it| (format!("{}/{}", protocol.name, it.name), it.link))
    });
    compare("scenarios.txt", scenarios, describe_scenario);
}
