//! Tests that a scenario gives a bit-identical run natively, in Chromium and in Firefox.
//!
//! This is the native half. `browser/determinism.test.mjs` runs the released page in the browsers
//! and compares against the same golden files. `BIVALENT_BLESS=1 cargo test determinism` rewrites
//! those files, for the rare change that is meant to alter runs.

use crate::support::variants::run_link;
use bivalent::export::link_svg;
use bivalent::overlay::open::OverlaySession;
use bivalent::protocols::{AnyProcess, AnyProtocol};
use bivalent::run::{Protocol, Scenario, random_faults};
use bivalent::session::{Link, gallery, open};
use bivalent::sim::{Engine, Event, ObservedEffect, Observer, Process, Time, digest_of};
use bivalent::wire::overlays::overlay::{OverlayCommand, OverlayView};
use bivalent::wire::{ColourTheme, DiagramAxis, FigureOptions, ScenarioView};
use bivalent::words::Language;
use bivalent_testing::{sample, sample_size};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

const GOLDEN: &str = include_str!("../determinism.golden");
const PICTURES: &str = include_str!("../pictures.golden");
const OVERLAYS: &str = include_str!("../overlays.golden");
const SEEDS: u64 = 8;
const STEPS: u32 = 500;

/// Fault settings: none, random faults on unreliable links, and an asynchronous schedule with
/// amnesia crashes.
const FAULT_SETTINGS: [&str; 3] =
    ["", "&loss=60&dup=60&reorder=120&storm=40", "&schedule=async&crashes=amnesia&storm=10"];

fn links() -> impl Iterator<Item = String> {
    let names = AnyProtocol::ALL.iter().map(|one| one.info().name);
    names.flat_map(|name| {
        (0..SEEDS).flat_map(move |seed| {
            FAULT_SETTINGS.iter().map(move |faults| run_link(name, &format!("seed={seed}{faults}")))
        })
    })
}

/// Returns a run's golden line: its link, its last step and its digest.
fn line(link: &str) -> String {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    session.seek(STEPS);
    format!("{link} {} {:016x}", session.current_step(), session.digest())
}

/// Returns the first 128 bits of the SHA-256 of `text`, which a browser can also compute.
fn checksum(text: &str) -> String {
    Sha256::digest(text).iter().take(16).map(|byte| format!("{byte:02x}")).collect()
}

/// Compares the lines of every `stride`th item with a golden file, or of all items for a full sample.
/// If `BIVALENT_BLESS` is set, it rewrites the file instead.
fn compare<T>(items: &[T], stride: usize, line: impl Fn(&T) -> String, file: &str, golden: &str) {
    if std::env::var_os("BIVALENT_BLESS").is_some() {
        let path = format!("{}/tests/{file}", env!("CARGO_MANIFEST_DIR"));
        let text: String = items.iter().map(|item| line(item) + "\n").collect();
        std::fs::write(path, text).expect("the golden file can be written");
        return;
    }

    for (item, recorded) in items.iter().zip(golden.lines()).step_by(sample_size(stride, 1)) {
        assert_eq!(line(item), recorded, "this differs from what stands in tests/{file}");
    }
    assert_eq!(items.len(), golden.lines().count(), "tests/{file} has a line for each");
}

#[test]
fn run_digests_match_the_golden_file() {
    // With this stride, every protocol has a run with each of the fault settings.
    compare(&Vec::from_iter(links()), 5, |link| line(link), "determinism.golden", GOLDEN);
}

/// Overlay links that cover building, joins, failures, repair and lookups.
const OVERLAY_LINKS: [&str; 5] = [
    "#v1/pastry?nodes=200&seed=7&do=kill.12.3;route.3.9f2c;lookups.500;live.20;revive;move.7.5.5",
    "#v1/pastry?nodes=64&build=joins&b=2&l=8&m=8&join=wt&do=traitors.200;lookups.200",
    "#v1/one-hop?nodes=100&session=600&do=kill.12.3;live.40;route.3.9f2c;lookups.100",
    "#v1/chord?nodes=300&do=fail.300;route.3.9f2c;lookups.500",
    "#v1/kademlia?nodes=300&k=4&do=fail.300;route.3.9f2c;lookups.500",
];

/// Returns an overlay's golden line: its link, and a digest of everything that the page would show.
fn overlay(link: &str) -> String {
    let mut session = OverlaySession::open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    while !session.is_idle() {
        session.advance(10_000);
    }
    let look = |node| session.answer(OverlayCommand::Look { node }, Language::English);
    let nodes = [0, 1, 50].map(look).map(|node| node.expect("there is such a node"));
    let view = session.view(Language::English);
    // Memory use depends on the target: pointers are half as wide in a browser.
    let view = OverlayView { bytes: 0, ..view };
    let seen = serde_json::to_string(&(view, nodes)).expect("a view is plain data");
    // Write `u64::MAX` as JavaScript prints it.
    let seen = seen.replace(&u64::MAX.to_string(), "18446744073709552000");
    format!("{link} {} {}", seen.chars().count(), checksum(&seen))
}

#[test]
fn overlay_digests_match_the_golden_file() {
    compare(&OVERLAY_LINKS, 1, |link| overlay(link), "overlays.golden", OVERLAYS);
}

const AXES: [(&str, DiagramAxis); 4] = [
    ("order", DiagramAxis::Order),
    ("lamport", DiagramAxis::Lamport),
    ("time", DiagramAxis::Time),
    ("causal", DiagramAxis::Causal),
];

/// Returns a diagram's golden line: its scenario's link, its axis and the digest of its SVG.
fn picture(scenario: &ScenarioView, (name, axis): (&str, DiagramAxis)) -> String {
    let figure = FigureOptions {
        axis,
        shade: ColourTheme::Light,
        small: axis == DiagramAxis::Order,
        ..FigureOptions::default()
    };
    let drawn = link_svg(&scenario.link, Some(scenario.until), figure, Language::Chinese);
    let text = drawn.unwrap_or_else(|error| panic!("{}: {error}", scenario.link));
    format!("{} {name} {}", scenario.link, checksum(&text))
}

#[test]
fn diagram_digests_match_the_golden_file() {
    let protocols = gallery(Language::English).protocols;
    let scenarios = protocols.iter().flat_map(|protocol| &protocol.scenarios);
    let diagrams: Vec<_> = scenarios.flat_map(|it| AXES.map(|axis| (it, axis))).collect();
    compare(&diagrams, 23, |&(it, axis)| picture(it, axis), "pictures.golden", PICTURES);
}

/// Records the outcome of every random draw.
#[derive(Default)]
struct Recorder {
    draws: Vec<String>,
    numbers: u32,
}

impl<P: Process> Observer<P> for Recorder {
    fn event(&mut self, time: Time, event: &Event<P>) {
        if let Event::Choose { process, option } = event {
            self.draws.push(format!("at {time} the choice of {process} fell on {option}"));
        }
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        match what {
            ObservedEffect::Sent { id, due, .. } => {
                self.draws.push(format!("message {id} is due at {due}"));
            }
            ObservedEffect::Lost { id, why, .. } => {
                self.draws.push(format!("message {id} is lost: {why:?}"));
            }
            ObservedEffect::TimerSet { id, due, .. } => {
                self.draws.push(format!("timer {id} is due at {due}"));
            }
            _ => {}
        }
        self.numbers += 1;
        self.numbers - 1
    }
}

/// Runs a scenario. Returns all random draws, and each step's digest and configuration fingerprint.
fn record(scenario: &Scenario) -> (Vec<String>, Vec<(u64, u128)>) {
    let protocol = AnyProtocol::from_name(scenario.protocol).expect("it is registered");
    let (mut recorder, n) = (Recorder::default(), scenario.processes);
    let processes = scenario.ids().map(|p| protocol.process(p, n, &scenario.settings));
    let mut engine: Engine<AnyProcess> =
        Engine::new(scenario.surroundings(), processes, &mut recorder);
    let faults =
        random_faults(scenario.seed, n, scenario.random_fault_count, scenario.crashes.recovery)
            .into_iter();
    let mut faults: BTreeMap<u32, _> = faults.map(|one| (one.step, one.action)).collect();
    let mut steps = Vec::new();
    for step in 1..=STEPS {
        match faults.remove(&step) {
            Some(action) => {
                let action = action.try_map_input(|text| protocol.parse_input(&text));
                engine.intervene(action.expect("a storm asks nothing"), &mut recorder);
            }
            None if engine.step(&mut recorder) => {}
            None => engine.take_idle_step(&mut recorder),
        }
        steps.push((engine.digest(), engine.configuration().fingerprint()));
    }
    (recorder.draws, steps)
}

#[test]
fn two_runs_of_a_link_make_identical_random_draws() {
    for link in sample(links()) {
        let scenario = Link::read(&link).unwrap_or_else(|error| panic!("{link}: {error}")).scenario;
        let run = || record(&scenario);
        let ((draws, steps), (again, steps_again)) = (run(), run());
        // In a hand-drawn diagram, processes send nothing on their own.
        let is_by_hand = scenario.protocol == "diagram";
        assert_eq!(draws.is_empty(), is_by_hand, "{link}: {} draws", draws.len());
        for (nth, (one, other)) in draws.iter().zip(&again).enumerate() {
            assert_eq!(one, other, "draw {nth} of {link}");
        }
        assert_eq!(draws.len(), again.len(), "{link}: one run drew more than the other");
        assert_eq!(steps, steps_again, "{link}: digests or configurations differ");
    }
}

#[test]
#[ignore = "slow"]
fn different_seeds_give_different_runs() {
    let mut digests: Vec<String> = links().map(|link| line(&link)).collect();
    digests.iter_mut().for_each(|line| line.replace_range(..line.len() - 16, ""));
    digests.sort();
    digests.dedup();
    assert_eq!(digests.len(), links().count());
}

#[test]
fn digest_is_independent_of_pointer_width() {
    // `usize` and enum discriminants are 64 bits wide here, and 32 in a browser.
    let value = (vec![Some(1usize), None], "p0", -3isize, [1u8, 2, 3].as_slice());
    assert_eq!(format!("{:032x}", digest_of(&value)), "47d3cc82c923ca3ab691bbff84649fb7");
}
