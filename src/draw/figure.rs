//! A run's space-time diagram as a standalone SVG, for the gallery, exports and previews.

use super::camera::{Camera, LEAD, Margins, USUAL};
use super::clocks::Timestamps;
use super::diagram::{Marks, diagram};
use super::layout::{Index, Layout, Run};
use super::shape::{Anchor, Form, Point, Shape};
use super::story::Story;
use super::style::{Role, Tone};
use super::svg::{Picture, svg};
use super::wrap::wrap;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{EventView, Figure, Note, View, heading};

/// The size of a thumbnail.
const SMALL: (f64, f64) = (336.0, 168.0);

/// The maximum number of steps in a thumbnail. It shows the last ones, which contain the outcome.
const SMALL_STEPS: u32 = 96;

/// The distance between two process lines in a full-size picture.
const ROW: f64 = 42.0;

/// The minimum and maximum width of a full-size picture.
const WIDTHS: (f64, f64) = (560.0, 20_000.0);

/// The heights of the header and the footer of a full-size picture.
const HEADING: f64 = 52.0;
const FOOTING: f64 = 30.0;

/// The side padding of the text, and the font size of all text except the title.
const SIDE: f64 = 16.0;
const SIZE: f64 = 12.0;

/// The distance between the last line of text and the bottom edge.
const FOOT: f64 = 12.0;

/// The gap above the notes, the width of their step column, and the line height.
const GAP: f64 = 6.0;
const STEP: f64 = 80.0;
const LINE: f64 = 18.0;

/// Renders a run up to its current step as SVG. `events` are the last events up to that step, at
/// most [`MOST_STEPS`](super::MOST_STEPS).
pub fn figure(
    mut view: View,
    events: Vec<EventView>,
    figure: Figure,
    language: Language,
) -> String {
    // Later steps may be known, but they are not part of the link.
    view.steps = view.step;
    let mut story = Story::default();
    story.extend(events);
    let index = Index::new(&view, &story);
    let run = Run { view: &view, story: &story, index: &index, slide: None };
    let shown = if figure.clocks.any() { figure.clocks } else { view.clocks };
    let clocks = Timestamps::new(&story, view.processes.len(), shown);
    let camera = camera(run, figure, clocks.spacing().max(USUAL));
    let marks = Marks { clocks: Some(&clocks), hides: shown.hidden, ..Marks::default() };
    let mut shapes = diagram(run, &camera, &marks);
    let mut size = camera.size;
    if !figure.small {
        let heading = HEADING + LINE * view.broken_rules.len() as f64;
        shapes.splice(0..0, noted(run, &camera));
        size.1 += heading + FOOTING;
        shapes.iter_mut().for_each(|shape| lower(&mut shape.form, heading));
        shapes.extend(words(&view, size, language));
        size.1 += notes(&view, size, language, &mut shapes);
    }
    let heading = heading(&view.title, &view.broken_rules);
    let (title, about) = (format!("{heading} · {}", place(&view, language)), about(&view));
    let code = if language == Language::Chinese { "zh-Hans" } else { "en" };
    svg(&Picture {
        size,
        title: &title,
        about: &about,
        language: code,
        shade: figure.shade,
        shapes: &shapes,
    })
}

/// Returns a camera that shows the whole run, or its end in a thumbnail. `spacing` is the distance
/// between steps.
fn camera(run: Run<'_>, figure: Figure, spacing: f64) -> Camera {
    let rows = run.view.processes.len();
    let extent = run.extent(figure.axis);
    let (units, steps) = (extent.units.max(1.0), extent.steps);
    let mut camera = Camera::new(figure.axis, SMALL, rows, extent);
    if figure.small {
        camera.margins = Margins::SMALL;
        camera.resize(SMALL, rows);
        // Centre the lines vertically.
        camera.margins.above = (SMALL.1 - camera.row * rows as f64) * 0.5;
        let shown = (f64::from(SMALL_STEPS) / steps).min(1.0);
        camera.per = (camera.room() - 2.0 * LEAD) / (units * shown);
        camera.left = units * (1.0 - shown) * camera.per;
        return camera;
    }
    let frame = camera.margins.names + 2.0 * LEAD;
    let width = (steps * spacing + frame).clamp(WIDTHS.0, WIDTHS.1);
    let height = camera.margins.above + camera.margins.below + rows as f64 * ROW;
    camera.resize((width, height), rows);
    camera.row = ROW;
    camera.per = (width - frame) / units;
    camera
}

/// Moves a shape down.
fn lower(form: &mut Form, by: f64) {
    match form {
        Form::Line(from, to) => (from.1, to.1) = (from.1 + by, to.1 + by),
        Form::Polygon(corners) => corners.iter_mut().for_each(|corner| corner.1 += by),
        Form::Circle(at, _) | Form::Box(at, _) | Form::Text { at, .. } => at.1 += by,
    }
}

/// Returns the text around a full-size picture: title, seeded bugs, current step and verdicts.
fn words(view: &View, size: Point, language: Language) -> Vec<Shape> {
    let title = Form::Text {
        at: (SIDE, 24.0),
        text: view.title.clone(),
        size: 16.0,
        anchor: Anchor::Start,
        bold: true,
    };
    let rules = view.broken_rules.iter().map(|rule| (Role::Warning, rule.title.clone()));
    let below = rules.chain([(Role::Scale, place(view, language))]);
    let below = below
        .enumerate()
        .map(|(nth, (role, text))| line(role, (SIDE, 43.0 + LINE * nth as f64), text));
    let mut shapes = vec![Shape { role: Role::Title, tone: Tone::Plain, form: title }];
    shapes.extend(below);
    shapes.push(line(Role::Scale, (SIDE, size.1 - FOOT), lanes(view, language)));
    shapes
}

/// Returns a line of text in the default font size.
fn line(role: Role, at: Point, text: String) -> Shape {
    let form = Form::Text { at, text, size: SIZE, anchor: Anchor::Start, bold: false };
    Shape { role, tone: Tone::Plain, form }
}

/// Returns the notes up to the current step.
fn notes_of(view: &View) -> impl Iterator<Item = &Note> {
    view.notes.iter().filter(|note| note.step <= view.step)
}

/// Returns a vertical marker for each step that has a note.
fn noted(run: Run<'_>, camera: &Camera) -> Vec<Shape> {
    let layout = Layout::new(run, camera);
    let floor = camera.size.1 - camera.margins.below;
    let places = notes_of(run.view).filter_map(|note| layout.x(note.step));
    let line = |x| Form::Line((x, camera.margins.above * 0.5), (x, floor));
    places.map(|x| Shape { role: Role::Noted, tone: Tone::Plain, form: line(x) }).collect()
}

/// Appends the notes at the bottom. Returns the height that they add.
fn notes(view: &View, size: Point, language: Language, shapes: &mut Vec<Shape>) -> f64 {
    if notes_of(view).next().is_none() {
        return 0.0;
    }
    let (left, mut y) = (SIDE + STEP, size.1 - FOOT + GAP);
    for Note { step, text } in notes_of(view) {
        let lines = wrap(text, SIZE, size.0 - left - SIDE);
        let step = say!(language, "step {step}", "第 {step} 步");
        let steps = lines.first().map(|_| line(Role::Scale, (SIDE, y + LINE), step));
        shapes.extend(steps);
        for text in lines {
            y += LINE;
            shapes.push(line(Role::Name, (left, y), text));
        }
    }
    y + FOOT - size.1
}

/// Describes the current step and time.
fn place(view: &View, language: Language) -> String {
    let (step, ms, tenths) = (view.step, view.now / 1000, view.now % 1000 / 100);
    say!(language, "step {step}, {ms}.{tenths} ms", "第 {step} 步，{ms}.{tenths} 毫秒")
}

fn lanes(view: &View, language: Language) -> String {
    let lanes = view.lanes.iter().map(|lane| {
        let (title, verdict) = (&lane.title, &lane.verdict_title);
        say!(language, "{title}: {verdict}", "{title}：{verdict}")
    });
    lanes.collect::<Vec<_>>().join(" · ")
}

/// Returns the picture's description, including the link to the run.
fn about(view: &View) -> String {
    format!("{} {}", view.about, view.link)
}
