//! A whole diagram at a given width, for figures and stories. Nothing is cropped: if the labels do
//! not fit across, time runs down, and the picture takes the height that it needs.

mod bands;
mod history;
mod key;
mod messages;
mod targets;

pub(crate) use history::draw_history_thumbnail;
pub use history::{
    HistoryBoard, HistoryOutline, draw_history, draw_history_board, outline_history,
};
pub use messages::{DescribedArrow, list_arrows};

use super::camera::{Camera, LEFT_PADDING, Margins, RunExtent};
use super::clocks::Timestamps;
use super::event_cache::EventCache;
use super::layout::{DiagramInput, LayoutCache};
use super::paint::{DiagramHighlights, Painting, paint};
use super::plan::{DiagramPlan, PlanOptions};
use crate::scene::geometry::{Rect, Size};
use crate::scene::shape::Shape;
use crate::scene::styles::shapes::ShapeTone;
use crate::scene::target::ClickTarget;
use bands::Bands;
use bivalent_wire::link::figure::{Figure, TimeDirection};
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, ProcessView, RunView, StepNote, Story, VerdictStatus};

/// The width below which time runs down.
const NARROW_WIDTH: f64 = 500.0;

/// The margin to the left and right of a narrow picture.
const NARROW_PADDING: f64 = 14.0;

/// The least distance between two lines that run down.
const MIN_LINE_GAP: f64 = 34.0;

/// The height up to which a diagram that runs down includes minor events.
const USUAL_HEIGHT: f64 = 520.0;

/// The length beyond which a diagram that runs down is compressed. Labels then give way to symbols.
const MAX_LENGTH: f64 = 2400.0;

/// The compression of time below which labels give way to symbols.
const MIN_READABLE_SCALE: f64 = 0.8;

/// The number of steps before a figure's first that are drawn, because they lead to it.
pub const CONTEXT_STEPS: u32 = 40;

/// The choices for a whole diagram.
#[derive(Clone, Copy)]
pub struct PictureOptions<'a> {
    pub figure: &'a Figure,
    pub width: f64,
    pub language: Language,
    /// The captioned bands of steps, each of which ends at its step. Captions for which the diagram
    /// has no room are listed below it.
    pub bands: &'a [StepNote],
    /// The last step that an alternative shares with its original.
    pub fork: Option<u32>,
    /// True for the thumbnail of a program, whose bands and arrows keep no room for words.
    pub is_wordless: bool,
}

impl<'a> PictureOptions<'a> {
    pub fn new(figure: &'a Figure, width: f64, language: Language) -> Self {
        Self { figure, width, language, bands: &[], fork: None, is_wordless: false }
    }

    /// Returns the margin to the left and right of the key.
    fn padding(&self) -> f64 {
        if self.width < NARROW_WIDTH { NARROW_PADDING } else { 24.0 }
    }

    /// Returns a camera of this width. `row_height` applies if time runs across.
    fn camera(
        &self,
        time: TimeDirection,
        rows: usize,
        row_height: f64,
        processes: &[ProcessView],
    ) -> Camera {
        let Margins { above, below, .. } = Margins::of(DiagramAxis::Causal, time);
        let height_across = above + below + rows as f64 * row_height + 8.0;
        let size = match time {
            TimeDirection::Across => Size::new(self.width - self.padding() + 8.0, height_across),
            TimeDirection::Down => Size::new(self.width, USUAL_HEIGHT),
        };
        let mut camera =
            Camera::directed(DiagramAxis::Causal, time, size, rows, RunExtent::default());
        camera.margins.row_height_range =
            (1.0, if time.is_down() { self.width } else { row_height });
        camera.resize(camera.size, rows);
        camera.fit_names(processes);
        camera.margins.names += if time.is_down() { 0.0 } else { self.padding() - 12.0 };
        camera
    }
}

/// Returns the directions of time for a figure with `rows` lines: the first, and the one to take if
/// the labels do not fit.
pub fn directions(
    chosen: Option<TimeDirection>,
    width: f64,
    rows: usize,
) -> (TimeDirection, Option<TimeDirection>) {
    match chosen {
        Some(time) => (time, None),
        None if width < MIN_LINE_GAP * rows as f64 => (TimeDirection::Across, None),
        None if width < NARROW_WIDTH => (TimeDirection::Down, None),
        None => (TimeDirection::Across, Some(TimeDirection::Down)),
    }
}

/// Makes a camera show a plan without scrolling.
fn fit(camera: &mut Camera, plan: &DiagramPlan) {
    // A trace is nothing without its texts, so it is not compressed.
    let (length, most) = (plan.length, if plan.texts.is_empty() { MAX_LENGTH } else { f64::MAX });
    let room = if camera.time.is_down() { most } else { camera.fitting_width() };
    camera.scale = if length > room + 1.0 { room / length } else { 1.0 };
    if camera.time.is_down() {
        camera.size.width = (camera.axis_to_x(length.max(30.0)) + LEFT_PADDING).ceil();
    }
}

/// A whole diagram with its key.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramPicture {
    /// The shapes of all steps, whose tones say when they are shown.
    pub shapes: Vec<Shape>,
    pub size: Size,
    pub time: TimeDirection,
    /// The height of the names at the top; 0 if time runs across.
    pub names_height: f64,
    /// The areas of the words between the margins.
    pub word_areas: Vec<Rect>,
    /// The words that found no room.
    pub dropped_words: Vec<String>,
    /// The events and messages of a run that are drawn.
    pub plan: DiagramPlan,
    /// The messages, or the arrows of a history, in words for screen readers. A long list ends with
    /// the number of those that it leaves out.
    pub messages: Vec<String>,
    /// All messages of a run that are drawn.
    pub arrows: Vec<DescribedArrow>,
    /// The processes and messages of a run on which a click acts.
    pub targets: Vec<ClickTarget>,
    layers: [usize; 3],
    camera: Camera,
}

impl DiagramPicture {
    fn new(painting: Painting, camera: &Camera, width: f64) -> Self {
        let Painting { shapes, layers, word_areas, dropped_words } = painting;
        let size = Size::new(width, camera.size.turned(camera.time).height);
        let names_height = if camera.time.is_down() { camera.margins.names } else { 0.0 };
        Self {
            shapes,
            size,
            time: camera.time,
            names_height,
            word_areas,
            dropped_words,
            plan: DiagramPlan::default(),
            messages: Vec::new(),
            arrows: Vec::new(),
            targets: Vec::new(),
            layers,
            camera: *camera,
        }
    }

    /// Inserts a shape below the bars.
    fn insert_behind(&mut self, index: usize, shape: Shape) {
        self.shapes.insert(index, shape);
        self.layers = self.layers.map(|start| start + 1);
    }

    /// True if the diagram has had to leave out words, or to give its events much less room.
    pub fn is_cramped(&self) -> bool {
        !self.dropped_words.is_empty() || self.camera.scale < MIN_READABLE_SCALE
    }

    /// Returns the y coordinate of a step, if time runs down.
    pub fn step_y(&self, step: u32) -> Option<f64> {
        self.time.is_down().then(|| self.camera.axis_to_x(self.plan.position(step)))
    }

    /// Returns the lines, the bars, the arrows and the words. Within each, later steps may be painted
    /// over earlier ones.
    pub fn layers(&self) -> [&[Shape]; 4] {
        let [bars, arrows, words] = self.layers;
        [0..bars, bars..arrows, arrows..words, words..self.shapes.len()].map(|it| &self.shapes[it])
    }

    /// Returns the shapes at a step. Those of later steps are faint.
    pub fn at_step(&self, step: u32) -> Vec<Shape> {
        self.shapes.iter().filter_map(|shape| shape.at_step(step)).collect()
    }

    /// Returns the shapes that belong to no step: the names, their lines and the key.
    pub fn without_events(&self) -> Vec<Shape> {
        let has_step =
            |shape: &&Shape| matches!(shape.tone, ShapeTone::OfStep(_) | ShapeTone::During(..));
        self.shapes.iter().filter(|shape| !has_step(shape)).cloned().collect()
    }
}

/// Draws a run up to the step of `view`.
pub fn draw_run(
    view: &RunView,
    events: &EventCache,
    options: &PictureOptions<'_>,
) -> DiagramPicture {
    let PictureOptions { figure, width, language, .. } = *options;
    let mut view = RunView { steps: view.step, ..view.clone() };
    if let Some(bands) = &mut view.value_bands {
        bands.failure.take_if(|failure| !figure.shows(&failure.property));
        bands.timers.retain(|timer| !figure.hidden.contains(&timer.name));
    }
    let view = &view;
    let clocks = Timestamps::new(events, view.processes.len(), view.clocks);
    let mut cache = LayoutCache::new(view, events).hiding(&figure.hidden);
    let loaded = events.values().next().map_or(0, |event| event.step);
    let first = figure.from.unwrap_or(0).saturating_sub(CONTEXT_STEPS).max(loaded);
    cache.planned_steps = first.min(view.step)..=view.step;
    let rows = cache.rows();
    // Bands, notes and the labels of arrows need more room between the lines.
    let is_roomy = view.value_bands.is_some() || !view.script.points.is_empty();
    let (all_rows, least) = if is_roomy { (272.0, 62.0) } else { (260.0, 52.0) };
    let most = if figure.comparison.is_some() { 64.0 } else { 84.0 };
    let row_height = (all_rows / rows as f64).clamp(least, most).min(900.0 / rows as f64).floor();
    let violated = view.properties.iter().filter(|it| {
        it.verdict == VerdictStatus::Violated && figure.shows(&it.name) && !is_assumption(&it.name)
    });
    let violated = violated.min_by_key(|it| !view.main_properties.contains(&it.name));
    let cited = violated.map_or(&[][..], |it| &it.witness);
    cache.hide_undelivered(view, events, cited);
    let captions = view.notes.iter().chain(&figure.captions).chain(options.bands);
    let mut narrated: Vec<u32> = captions.map(|caption| caption.step).collect();
    narrated.extend(Story::scripted_stops(view).iter().map(|stop| stop.step));
    narrated.extend(figure.stops.iter().copied().chain(figure.poster).chain([view.step]));
    let arrange = |time: TimeDirection| {
        let bands = Bands::new(options, time, rows).lettered_as_in(view);
        let lines = PictureOptions { width: width - bands.side, ..*options };
        let mut camera = lines.camera(time, rows, row_height, &view.processes);
        if view.trace.is_some() {
            camera.fit_header(view);
        }
        if view.value_bands.is_some() && !time.is_down() {
            // The bracket after the bands may stand in the margin.
            camera.size.width += options.padding() - NARROW_PADDING;
        }
        let plan = PlanOptions {
            is_figure: true,
            is_wordless: options.is_wordless,
            narrated: &narrated,
            cited,
            bands: &bands.lengths,
            ..PlanOptions::new(&camera, &clocks, language)
        };
        (cache.clone().planned(view, events, plan), camera, bands)
    };
    let marks = DiagramHighlights {
        witness_steps: cited,
        fork: options.fork,
        clocks: Some(&clocks),
        hide_timestamps: view.clocks.hidden,
        is_recorded: true,
        ..DiagramHighlights::default()
    };
    let draw = |(cache, mut camera, bands): (LayoutCache, Camera, _)| {
        fit(&mut camera, &cache.plan);
        let run = DiagramInput { view, events, cache: &cache, reordering: None };
        let painting = paint(run, &camera, &marks);
        (cache, camera, bands, painting)
    };

    let (time, other) = directions(figure.time_in(view), width, rows);
    let tried = arrange(time);
    let is_too_long = tried.0.plan.length > tried.1.fitting_width() + 1.0;
    let mut drawn = draw(other.filter(|_| is_too_long).map_or(tried, arrange));
    // Labels have more room if time runs down.
    if let Some(other) = other.filter(|_| !is_too_long)
        && !drawn.3.dropped_words.is_empty()
    {
        drawn = draw(arrange(other));
    }

    let (cache, camera, bands, painting) = drawn;
    let run = DiagramInput { view, events, cache: &cache, reordering: None };
    let mut picture = DiagramPicture::new(painting, &camera, width);
    let entries = key::of_run(run, language);
    bands.draw(&mut picture, &camera, &cache.plan.band_ends);
    if figure.comparison.is_none() {
        key::append(&mut picture, entries, options.padding());
    }
    let arrows = messages::describe_all(run, language);
    let messages = list_arrows(&arrows, language);
    let targets = targets::list(run, &camera);
    DiagramPicture { plan: cache.plan, messages, arrows, targets, ..picture }
}
