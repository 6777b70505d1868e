//! The diagram of a run or a history as a standalone SVG, for the gallery, exports and previews.

use super::camera::{Camera, DEFAULT_STEP_SPACING, LEFT_PADDING, Margins};
use super::clocks::Timestamps;
use super::event_cache::EventCache;
use super::layout::{DiagramInput, DiagramLayout, LayoutCache};
use super::paint::{DiagramHighlights, draw_diagram};
use super::picture::{PictureOptions, draw_history, draw_history_thumbnail, draw_run};
use crate::scene::geometry::{Point, Size};
use crate::scene::shape::{Primitive, Shape, TextAnchor};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use crate::scene::svg::{SvgDocument, render_svg};
use crate::scene::wrap::{max_text_width, wrap_text};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{
    DiagramAxis, EventView, FigureOptions, HistoryView, PropertyStatus, RunView, StepNote,
    VerdictStatus, title_with_bugs,
};

/// The size of a thumbnail.
const THUMBNAIL_SIZE: Size = Size::new(336.0, 168.0);

/// The maximum number of steps in a thumbnail. A longer run shows only its last steps.
const MAX_THUMBNAIL_STEPS: u32 = 96;

/// The distance between two process lines in a full-size picture.
const ROW_HEIGHT: f64 = 42.0;

/// The length from which a run is drawn by its steps, which can be compressed, and not with labels.
const MAX_PLANNED_STEPS: usize = 500;

/// The width of a labelled diagram.
const PLAN_WIDTH: f64 = 800.0;

/// The minimum and maximum width of a full-size picture.
const WIDTHS: (f64, f64) = (560.0, 20_000.0);

/// The height of the header of a full-size picture, in pixels.
const HEADER_HEIGHT: f64 = 52.0;
const FOOTER_HEIGHT: f64 = 30.0;

/// The padding to the left and right of the text, in pixels.
const SIDE_PADDING: f64 = 16.0;
const FONT_SIZE: f64 = 12.0;

/// The distance between the last line of text and the bottom edge.
const BOTTOM_PADDING: f64 = 12.0;

/// The gap above the user's notes at the bottom of a picture, in pixels.
const NOTES_GAP: f64 = 6.0;
const STEP_COLUMN_WIDTH: f64 = 80.0;
const LINE_HEIGHT: f64 = 18.0;

/// Renders the space-time diagram of a run up to its current step as SVG. `events` are the last
/// events up to that step, at most [`MAX_VISIBLE_STEPS`](crate::MAX_VISIBLE_STEPS).
pub fn render_run_svg(
    mut view: RunView,
    events: Vec<EventView>,
    mut figure: FigureOptions,
    language: Language,
) -> String {
    // Later steps may be known, but they are not part of the link.
    view.steps = view.step;
    let mut story = EventCache::default();
    story.extend(events);
    view.clocks = if figure.clocks.any() { figure.clocks } else { view.clocks };
    view.clocks.hidden |= figure.clocks.hidden;
    figure.axis = match figure.axis {
        DiagramAxis::Phase if view.phases.is_empty() => DiagramAxis::Causal,
        axis => axis,
    };
    // Labels do not fit a thumbnail, and the marker of a note needs a place for its step.
    let has_notes =
        figure.axis == DiagramAxis::Causal && !view.notes.is_empty() && view.value_bands.is_none();
    let is_crowded = view.trace.is_none() && (has_notes || story.len() > MAX_PLANNED_STEPS);
    if !figure.axis.shows_all() && (figure.small || is_crowded) {
        figure.axis = DiagramAxis::Order;
    }
    let chosen = Figure { from: None, ..Figure::of_link(&view.link) };
    if let Some(title) = &chosen.title {
        view.title.clone_from(title);
    }
    let (mut shapes, mut size) = if figure.axis.shows_all() {
        draw_every_step(&view, &story, figure, &chosen.hidden)
    } else {
        let options = PictureOptions {
            axis: figure.axis,
            ..PictureOptions::new(&chosen, PLAN_WIDTH, language)
        };
        let picture = draw_run(&view, &story, &options);
        (picture.at_step(view.step), picture.size)
    };
    if !figure.small {
        let (header, heading) = header(&view, size.width, language);
        size.height += heading + FOOTER_HEIGHT;
        shapes.iter_mut().for_each(|shape| shift_down(&mut shape.form, heading));
        shapes.extend(header);
        let verdicts = verdicts_of(&view, language);
        let verdicts = verdicts.iter().map(|(title, verdict)| (title.as_str(), verdict.as_str()));
        size.height += append_verdicts(verdicts, size, language, &mut shapes);
        size.height += notes(&view, size, language, &mut shapes);
    }
    let heading = title_with_bugs(&view.title, &view.broken_rules);
    let title = format!("{heading} · {}", describe_position(&view, language));
    let about = about(&view);
    let code = if language == Language::Chinese { "zh-Hans" } else { "en" };
    render_svg(&SvgDocument {
        size,
        title: &title,
        description: &about,
        language: code,
        theme: figure.shade,
        shapes: &shapes,
    })
}

/// Returns the title and the verdict of each property, and then any reason to doubt a violation.
fn verdicts_of(view: &RunView, language: Language) -> Vec<(String, String)> {
    let is_shown =
        |it: &&PropertyStatus| it.is_noteworthy() || view.main_properties.contains(&it.name);
    let shown = view.properties.iter().filter(is_shown);
    let verdict = |property: &PropertyStatus| match &property.progress {
        Some(word) if property.is_shown_as_stuck() => word.clone(),
        _ if property.holds_for_running() => {
            say!(language, "holds for running processes", "对运行中的进程成立")
        }
        _ => property.verdict_title.clone(),
    };
    let mut all: Vec<_> = shown.map(|it| (it.title.clone(), verdict(it))).collect();

    if view.properties.iter().any(|it| it.verdict == VerdictStatus::Violated) {
        all.extend(view.difference_label(language));
    }
    all
}

/// Renders a history of client operations as SVG, with its title and verdicts unless it is a
/// thumbnail.
pub fn render_history_svg(view: &HistoryView, figure: FigureOptions, language: Language) -> String {
    let chosen = Figure::of_link(&view.link);
    let options = |width| PictureOptions::new(&chosen, width, language);
    let picture = match figure.small {
        true => draw_history_thumbnail(view, &options(THUMBNAIL_SIZE.width), THUMBNAIL_SIZE.height),
        false => draw_history(view, &options(PLAN_WIDTH)),
    };
    let (mut shapes, mut size) = (picture.at_step(u32::MAX), picture.size);
    let title = chosen.title.as_ref().unwrap_or(&view.title);
    if !figure.small {
        shapes.iter_mut().for_each(|shape| shift_down(&mut shape.form, FOOTER_HEIGHT));
        shapes.push(title_shape(title));
        size.height += 2.0 * FOOTER_HEIGHT;
        let verdicts =
            view.properties.iter().map(|it| (it.title.as_str(), it.status.title().say(language)));
        size.height += append_verdicts(verdicts, size, language, &mut shapes);
    }
    let operations: Vec<&str> = view.operations.iter().map(|it| it.description.as_str()).collect();
    let verdicts: Vec<String> =
        view.properties.iter().map(|it| format!("{}: {}", it.title, it.why)).collect();
    render_svg(&SvgDocument {
        size,
        title,
        description: &format!("{}. {}", operations.join("; "), verdicts.join(" ")),
        language: if language == Language::Chinese { "zh-Hans" } else { "en" },
        theme: figure.shade,
        shapes: &shapes,
    })
}

/// Returns the shapes and the size of a diagram whose axis has a place for every step.
fn draw_every_step(
    view: &RunView,
    events: &EventCache,
    figure: FigureOptions,
    hidden: &[String],
) -> (Vec<Shape>, Size) {
    let clocks = Timestamps::new(events, view.processes.len(), view.clocks);
    let cache = LayoutCache::new(view, events).hiding(hidden);
    let run = DiagramInput { view, events, cache: &cache, reordering: None };
    let camera = camera(run, figure, clocks.required_step_spacing().max(DEFAULT_STEP_SPACING));
    let marks = DiagramHighlights {
        clocks: Some(&clocks),
        hide_timestamps: view.clocks.hidden,
        ..DiagramHighlights::default()
    };
    let mut shapes = if figure.small { Vec::new() } else { note_markers(run, &camera) };
    shapes.extend(draw_diagram(run, &camera, &marks));
    (shapes, camera.size)
}

/// Returns a camera that shows the whole run, or its end in a thumbnail. `spacing` is the distance
/// between steps.
fn camera(run: DiagramInput<'_>, figure: FigureOptions, spacing: f64) -> Camera {
    let rows = run.cache.rows();
    let extent = run.extent(figure.axis);
    let units = extent.units.max(1.0);
    let steps = extent.steps;
    let mut camera = Camera::new(figure.axis, THUMBNAIL_SIZE, rows, extent);
    if figure.small {
        camera.margins = Margins::THUMBNAIL;
        camera.resize(THUMBNAIL_SIZE, rows);
        // Centre the lines vertically.
        camera.margins.above = (THUMBNAIL_SIZE.height - camera.row_height * rows as f64) * 0.5;
        let shown = (f64::from(MAX_THUMBNAIL_STEPS) / steps).min(1.0);
        camera.scale = (camera.plot_width() - 2.0 * LEFT_PADDING) / (units * shown);
        camera.left = units * (1.0 - shown) * camera.scale;
        return camera;
    }
    camera.fit_header(run.view);
    let frame = camera.margins.names + 2.0 * LEFT_PADDING;
    let width = (steps * spacing + frame).clamp(WIDTHS.0, WIDTHS.1);
    let height = camera.margins.above + camera.margins.below + rows as f64 * ROW_HEIGHT;
    camera.resize(Size::new(width, height), rows);
    camera.row_height = ROW_HEIGHT;
    camera.scale = (width - frame) / units;
    camera
}

/// Moves a shape down.
fn shift_down(form: &mut Primitive, by: f64) {
    match form {
        Primitive::Line(from, to) => (from.y, to.y) = (from.y + by, to.y + by),
        Primitive::Polygon(corners) => corners.iter_mut().for_each(|corner| corner.y += by),
        Primitive::Circle(at, _) | Primitive::Box(at, _) | Primitive::Text { at, .. } => at.y += by,
    }
}

/// Returns the title, the injected bugs and the current step, with the height that they take.
fn header(view: &RunView, width: f64, language: Language) -> (Vec<Shape>, f64) {
    let wrap = |text: &str| wrap_text(text, FONT_SIZE, width - 2.0 * SIDE_PADDING);
    let bugs = view.broken_rules.iter().flat_map(|rule| wrap(&rule.title));
    let below = bugs.map(|text| (ShapeRole::Warning, text));
    let below = below.chain([(ShapeRole::AxisLabel, describe_position(view, language))]);
    let mut shapes = vec![title_shape(&view.title)];
    shapes.extend(below.enumerate().map(|(nth, (role, text))| {
        line(role, Point::new(SIDE_PADDING, 43.0 + LINE_HEIGHT * nth as f64), text)
    }));
    let height = HEADER_HEIGHT + LINE_HEIGHT * (shapes.len() - 2) as f64;
    (shapes, height)
}

/// Returns the title at the top of a full-size picture.
pub(super) fn title_shape(title: &str) -> Shape {
    let form = Primitive::Text {
        at: Point::new(SIDE_PADDING, 24.0),
        text: title.to_owned(),
        size: 16.0,
        anchor: TextAnchor::Start,
        bold: true,
    };
    Shape { role: ShapeRole::Title, tone: ShapeTone::Plain, form }
}

/// Appends pairs of a property and its verdict, starting on the last line of a picture of `size`.
/// Returns the height that further lines add.
pub(super) fn append_verdicts<'a>(
    verdicts: impl Iterator<Item = (&'a str, &'a str)>,
    size: Size,
    language: Language,
    shapes: &mut Vec<Shape>,
) -> f64 {
    let width = size.width - 2.0 * SIDE_PADDING;
    let mut lines: Vec<String> = Vec::new();
    for (title, verdict) in verdicts {
        let text = say!(language, "{title}: {verdict}", "{title}：{verdict}");
        let more = format!(" · {text}");
        let fits = |line: &str| max_text_width(&format!("{line}{more}"), FONT_SIZE) <= width;
        match lines.last_mut().filter(|line| fits(line)) {
            Some(line) => line.push_str(&more),
            None => lines.extend(wrap_text(&text, FONT_SIZE, width)),
        }
    }
    let added = LINE_HEIGHT * lines.len().saturating_sub(1) as f64;
    shapes.extend(lines.into_iter().enumerate().map(|(nth, text)| {
        let y = size.height - BOTTOM_PADDING + LINE_HEIGHT * nth as f64;
        line(ShapeRole::AxisLabel, Point::new(SIDE_PADDING, y), text)
    }));
    added
}

/// Returns a line of text in the default font size.
fn line(role: ShapeRole, at: Point, text: String) -> Shape {
    let form =
        Primitive::Text { at, text, size: FONT_SIZE, anchor: TextAnchor::Start, bold: false };
    Shape { role, tone: ShapeTone::Plain, form }
}

/// Returns the user's notes on the steps up to the current one.
fn notes_of(view: &RunView) -> impl Iterator<Item = &StepNote> {
    view.notes.iter().filter(|note| note.step <= view.step)
}

/// Returns a vertical marker for each step that has a note.
fn note_markers(run: DiagramInput<'_>, camera: &Camera) -> Vec<Shape> {
    let layout = DiagramLayout::new(run, camera);
    let floor = camera.size.height - camera.margins.below;
    let places = notes_of(run.view).filter_map(|note| layout.step_x(note.step));
    let line = |x| Primitive::Line(Point::new(x, camera.margins.above * 0.5), Point::new(x, floor));
    places
        .map(|x| Shape { role: ShapeRole::NoteMarker, tone: ShapeTone::Plain, form: line(x) })
        .collect()
}

/// Appends the user's notes at the bottom of the picture. Returns the height that they add.
fn notes(view: &RunView, size: Size, language: Language, shapes: &mut Vec<Shape>) -> f64 {
    if notes_of(view).next().is_none() {
        return 0.0;
    }
    let left = SIDE_PADDING + STEP_COLUMN_WIDTH;
    let mut y = size.height - BOTTOM_PADDING + NOTES_GAP;
    for StepNote { step, text } in notes_of(view) {
        let lines = wrap_text(text, FONT_SIZE, size.width - left - SIDE_PADDING);
        let step = say!(language, "step {step}", "第 {step} 步");
        let steps = lines
            .first()
            .map(|_| line(ShapeRole::AxisLabel, Point::new(SIDE_PADDING, y + LINE_HEIGHT), step));
        shapes.extend(steps);
        for text in lines {
            y += LINE_HEIGHT;
            shapes.push(line(ShapeRole::Name, Point::new(left, y), text));
        }
    }
    y + BOTTOM_PADDING - size.height
}

/// Describes the current step and time.
fn describe_position(view: &RunView, language: Language) -> String {
    let step = view.step;
    let ms = view.now / 1000;
    let tenths = view.now % 1000 / 100;
    say!(language, "step {step}, {ms}.{tenths} ms", "第 {step} 步，{ms}.{tenths} 毫秒")
}

/// Returns the picture's description, with the link of a built-in algorithm's run. The link of a
/// program or a trace would publish its whole source.
fn about(view: &RunView) -> String {
    match view.program.is_some() || view.trace.is_some() {
        true => view.about.clone(),
        false => format!("{} {}", view.about, seal(&view.link)),
    }
}
