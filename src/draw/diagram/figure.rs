//! The diagram of a run or a history as a standalone SVG, without a title, verdicts or captions.

use super::camera::{Camera, DEFAULT_STEP_SPACING, LEFT_PADDING, Margins};
use super::clocks::Timestamps;
use super::event_cache::EventCache;
use super::layout::{DiagramInput, LayoutCache};
use super::paint::{DiagramHighlights, draw_diagram};
use super::picture::{PictureOptions, draw_history, draw_history_thumbnail, draw_run};
use crate::scene::geometry::Size;
use crate::scene::shape::Shape;
use crate::scene::svg::{SvgDocument, render_svg};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, EventView, FigureOptions, HistoryView, RunView, title_with_bugs};

/// The size of a thumbnail.
const THUMBNAIL_SIZE: Size = Size::new(336.0, 168.0);

/// The maximum number of steps in a thumbnail. A longer run shows only its last steps.
const MAX_THUMBNAIL_STEPS: u32 = 96;

/// The distance between two process lines in a full-size picture.
const ROW_HEIGHT: f64 = 42.0;

/// The length from which a run is drawn by its steps, which can be compressed, and not with labels.
pub const MAX_PLANNED_STEPS: u32 = 500;

/// The width of a labelled diagram.
const PLAN_WIDTH: f64 = 700.0;

/// The minimum and maximum width of a full-size picture.
const WIDTHS: (f64, f64) = (560.0, 20_000.0);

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
    let story = EventCache::from_iter(events);
    view.clocks = if figure.clocks.any() { figure.clocks } else { view.clocks };
    view.clocks.hidden |= figure.clocks.hidden;
    // Labels fit neither a thumbnail nor a long run.
    let is_crowded = view.trace.is_none() && view.step > MAX_PLANNED_STEPS;
    if !figure.axis.shows_all() && (figure.small || is_crowded) {
        figure.axis = DiagramAxis::Order;
    }
    let chosen = Figure { from: None, ..Figure::of_link(&view.link) };
    if let Some(title) = &chosen.title {
        view.title.clone_from(title);
    }
    let (shapes, size) = if figure.axis.shows_all() {
        draw_every_step(&view, &story, figure, &chosen.hidden)
    } else {
        let options = PictureOptions::new(&chosen, PLAN_WIDTH, language);
        let picture = draw_run(&view, &story, &options);
        (picture.at_step(view.step), picture.size)
    };
    let heading = title_with_bugs(&view.title, &view.broken_rules);
    let title = format!("{heading} · {}", describe_position(&view, language));
    let about = about(&view);
    render_svg(&SvgDocument {
        size,
        title: &title,
        description: &about,
        language: language.tag(),
        theme: figure.shade,
        shapes: &shapes,
    })
}

/// Renders a history of client operations as SVG.
pub fn render_history_svg(view: &HistoryView, figure: FigureOptions, language: Language) -> String {
    let chosen = Figure::of_link(&view.link);
    let options = |width| PictureOptions::new(&chosen, width, language);
    let picture = match figure.small {
        true => draw_history_thumbnail(view, &options(THUMBNAIL_SIZE.width), THUMBNAIL_SIZE.height),
        false => draw_history(view, &options(PLAN_WIDTH)),
    };
    let (shapes, size) = (picture.at_step(u32::MAX), picture.size);
    let title = chosen.title.as_ref().unwrap_or(&view.title);
    let operations: Vec<&str> = view.operations.iter().map(|it| it.description.as_str()).collect();
    let verdicts: Vec<String> =
        view.properties.iter().map(|it| format!("{}: {}", it.title, it.why)).collect();
    render_svg(&SvgDocument {
        size,
        title,
        description: &format!("{}. {}", operations.join("; "), verdicts.join(" ")),
        language: language.tag(),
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
    (draw_diagram(run, &camera, &marks), camera.size)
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
