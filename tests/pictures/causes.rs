//! Tests that diagrams show the causes of their events, and where lost messages end.

use super::whole_diagram::{count, draw, load, word_faults};
use bivalent::draw::{ArrowEnd, DiagramPicture, Point, Primitive, ShapeRole};
use bivalent::export::Film;
use bivalent::session::{gallery, open};
use bivalent::wire::{ColourTheme, EventView, LabelTone, RunView};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::{sample, sample_size};

const MAX_STEPS: u32 = 70;

/// The least distance from the centre of a cross to a label, or to the line of a running process.
const CLEARANCE: f64 = 4.0;

/// The width that each process needs. A narrower picture has symbols instead of labels.
const LINE_WIDTH: f64 = 40.0;

const STORM: &str = "storm=20&loss=150";

/// A run in which a phone has no room for one of the clocks' calculations.
const CROWDED: &str = "#v1/lamport?n=5&seed=990&do=4:split.1;25:join";

const PARTITION: &str =
    "#v1/raft?do=62:split.3-4;ask.3.command.3;114:ask.2.command.5;145:join&at=190";

/// Derives a small number from a text, so that adding a run changes no other.
fn number_of(text: &str) -> u32 {
    text.bytes().fold(0, |number, byte| (number * 31 + u32::from(byte)) % 997)
}

/// Returns every built-in scenario, and random runs of every protocol, each with its last step.
fn runs() -> Vec<(String, u32)> {
    let faults =
        ["do=3:crash.0", "do=4:split.1;25:join", STORM, "schedule=async&dup=100&do=9:crash.1"];
    let mut runs = Vec::new();
    for protocol in gallery(English).protocols.into_iter().filter(|it| it.name != "diagram") {
        runs.extend(protocol.scenarios.into_iter().map(|it| (it.link, it.until.min(MAX_STEPS))));
        for faults in faults {
            let seed = number_of(&format!("{} {faults}", protocol.name));
            runs.push((
                format!("#v1/{}?n=5&seed={seed}&{faults}", protocol.name),
                10 + seed * 7 % 50,
            ));
        }
    }
    runs
}

fn assert_causes(picture: &DiagramPicture, (view, events): &(RunView, Vec<EventView>), link: &str) {
    let plan = &picture.plan;
    let narrated = view.notes.iter().map(|note| note.step).chain([view.step]);
    for step in plan.nodes.iter().map(|node| node.step).chain(narrated) {
        let received = events.get(step as usize).and_then(|event| event.received.as_ref());
        let Some(message) = received.filter(|message| message.from != message.to) else { continue };
        let arrow = plan.arrows.iter().find(|arrow| arrow.id == message.id && arrow.ended == step);
        let arrow = arrow.unwrap_or_else(|| panic!("{link}: step {step} has no cause"));
        assert_eq!(plan.nodes[arrow.from].process, message.from, "{link}: step {step}");
        let receiver = (message.lost.is_none() || message.is_receiver_down).then_some(message.to);
        assert_eq!(arrow.to.map(|to| plan.nodes[to].process), receiver, "{link}: step {step}");
    }
}

/// Returns the ends of the lines with a role, with time along x.
fn lines(picture: &DiagramPicture, role: ShapeRole) -> Vec<(Point, Point)> {
    let shapes = picture.layers().into_iter().take(3).flatten().filter(|shape| shape.role == role);
    let ends = shapes.filter_map(|shape| match shape.form {
        Primitive::Line(from, to) => Some((from.turned(picture.time), to.turned(picture.time))),
        _ => None,
    });
    ends.collect()
}

/// Checks the crosses as they are painted, and returns their number.
fn assert_crosses(picture: &DiagramPicture, link: &str) -> usize {
    let strokes = lines(picture, ShapeRole::Loss);
    let lost = || picture.plan.arrows.iter().filter(|arrow| arrow.end.is_lost());
    assert_eq!(strokes.len(), 2 * lost().count(), "{link}");
    let mut strokes_on_crashed = 0;
    for (from, to) in strokes {
        let centre = Point::new(from.x.midpoint(to.x), from.y.midpoint(to.y));
        let is_on = |role| {
            lines(picture, role).iter().any(|(start, end)| {
                (start.x..end.x).contains(&centre.x) && (start.y - centre.y).abs() < CLEARANCE
            })
        };
        assert!(!is_on(ShapeRole::ProcessUp), "{link}: {centre:?} is on a line");
        strokes_on_crashed += usize::from(is_on(ShapeRole::ProcessDown));
        let at = centre.turned(picture.time);
        let is_clear = picture.word_areas.iter().all(|area| area.distance_to(at) >= CLEARANCE);
        assert!(is_clear, "{link}: {at:?} is on a label");
    }
    let to_crashed = lost().filter(|arrow| arrow.end == ArrowEnd::LostAtReceiver).count();
    assert_eq!(strokes_on_crashed, 2 * to_crashed, "{link}");
    lost().count()
}

#[test]
fn every_run_has_its_causes_crosses_and_labels() {
    let (mut crosses, mut faults) = (0, Vec::new());
    for (link, end) in sample(runs()) {
        let language = if number_of(&link).is_multiple_of(2) { English } else { Chinese };
        let mut session = open(&link).expect(&link);
        session.seek(end);
        let run =
            (session.view_without_outcome(language), session.events(0, end + 1, language).events);
        let needed = LINE_WIDTH * run.0.processes.len() as f64;
        for width in [360.0, 700.0].map(|width| needed.max(width)) {
            let mut picture = draw(&run, width);
            let name = format!("{link}, step {end}, width {width}");
            assert_causes(&picture, &run, &name);
            crosses += assert_crosses(&picture, &name);

            // No word may cover a cross, and a storm has so many that one text may find no room.
            if link.ends_with(STORM) || (link == CROWDED && width < 700.0) {
                picture.dropped_words.pop();
            }
            faults.extend(word_faults(&picture, &name));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert!(crosses > sample_size(50, 500), "{crosses}");
}

#[test]
fn request_reaches_the_backups_before_they_change_the_view() {
    for step in [7, 58] {
        let plan = draw(&load(&format!("#v1/pbft?do=crash.0&at={step}"), English), 700.0).plan;
        let delivered = plan.arrows.iter().filter(|arrow| arrow.end == ArrowEnd::Arrives);
        assert_eq!(delivered.filter(|arrow| arrow.kind == "request").count(), 3, "{step}");
    }
}

#[test]
fn raft_commits_on_a_majority_of_replies_and_names_the_overwritten_entry() {
    let picture = draw(&load(PARTITION, English), 700.0);
    let plan = &picture.plan;
    let commits = plan.nodes.iter().enumerate().filter(|(_, node)| {
        node.label.as_ref().is_some_and(|label| label.text.starts_with("commit"))
    });
    let replies = |index| plan.arrows.iter().filter(|arrow| arrow.to == Some(index)).count();
    assert_eq!(commits.map(|(index, _)| replies(index)).min(), Some(2));
    assert_eq!(count(&picture, "overwrites entry 3"), 2);
}

#[test]
fn raft_labels_an_overwrite_exactly_when_an_entry_changes_its_term() {
    let mut overwrites = 0;
    for seed in 0..6 {
        let link = format!("#v1/raft?n=3&seed={seed}&loss=500&commands=1");
        let mut session = open(&link).expect(&link);
        let mut terms = std::collections::BTreeMap::new();
        for step in 1..150 {
            session.seek(step);
            let before = std::mem::take(&mut terms);
            for row in session.view_without_outcome(English).log.expect("Raft has logs").rows {
                for (server, cell) in row.cells.iter().enumerate() {
                    terms.extend(cell.term.map(|term| ((server, row.index), term)));
                }
            }
            let has_changed =
                terms.iter().any(|(entry, term)| before.get(entry).is_some_and(|old| old != term));
            let labels = session.events(step, step + 1, English).events.remove(0).labels;
            let is_labelled = labels.iter().any(|label| label.tone == LabelTone::Fault);
            assert_eq!(is_labelled, has_changed, "{link}, step {step}");
            overwrites += usize::from(is_labelled);
        }
    }
    assert!(overwrites > 0);
}

#[test]
fn a_figure_does_not_narrate_the_messages_that_it_leaves_out() {
    let link = "#v1/pbft?do=crash.0&at=23&fig-view=diagram&notes=23:End";
    let film = Film::record(link, English).expect("a figure");
    assert!(load(link, English).1[14].text.contains("receives Status"));
    let [drawn, left_out] = [7, 14].map(|step| film.frame(step, ColourTheme::Light).caption);
    assert!(drawn.contains("p1 receives Request") && !left_out.contains("status"), "{left_out}");
}
