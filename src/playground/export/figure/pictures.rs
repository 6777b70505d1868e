//! Draws each view of a run as the frames of a figure.

use super::super::film::{StageDelta, StageRecorder};
use super::{Layout, MAX_STEPS, Target, WIDTHS, pair};
use crate::{Session, recent_events};
use bivalent_draw::{
    ClickTarget, DescribedArrow, DiagramPicture, EventCache, GraphOptions, GridOptions, KeyEntry,
    Look, PhaseOptions, PictureOptions, Point, QuorumPicture, Shape, ShapeTone, Size, Surface,
    SvgElement, describe_replicas, draw_graph, draw_grid, draw_history, draw_log_grid,
    draw_measurements, draw_phases, draw_quorums, draw_route, draw_routing_table, draw_run,
    draw_skew, path_element, shapes_element, text_element,
};
use bivalent_history::lab::HistoryEditor;
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::overlays::overlay::OverlayView;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{HistoryView, IdentityRc, ProgramView, QuorumSystem, RunView};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The height that the caption and the verdicts take from the picture on a phone.
const PHONE_TEXT_HEIGHT: u32 = 44;
/// The number of states that the search for valencies may visit for one frame.
const GRAPH_STATES: u32 = 200_000;
const CODE_LINES: u32 = 17;
const CODE_LINE_HEIGHT: u32 = 19;

/// Records the picture of a figure at one size.
pub struct Canvas {
    recorder: StageRecorder,
    /// The frames so far. Their nodes are still in the recorder.
    layout: Layout,
    /// The choices for a picture that is drawn anew at each step.
    figure: Figure,
    /// The key of the latest frame, if that is a grid.
    grid_key: Vec<KeyEntry>,
}

/// One picture of a run's figure, at each width.
pub struct Picture {
    pub view: ViewKind,
    pub look: Look,
    pub canvases: Vec<Canvas>,
    /// The steps that a diagram does not draw at every width.
    pub left_out: BTreeSet<u32>,
    /// The messages of a diagram at its first width, in words.
    pub messages: Vec<String>,
    /// The arrows of a trace's diagram at its first width.
    pub arrows: Vec<DescribedArrow>,
}

/// Returns the layouts of the width `wide` and for a phone, with all pictures.
pub(super) fn layouts(pictures: Vec<Picture>, wide: u32) -> Vec<Layout> {
    let finish = |Picture { view, canvases, .. }| -> Vec<Layout> {
        canvases.into_iter().map(|canvas| canvas.finish(view)).collect()
    };
    let merge = |first: Vec<Layout>, second: Vec<Layout>| {
        let pairs = first.into_iter().zip(second).zip([wide, WIDTHS[1]]);
        pairs.map(|((first, second), width)| pair::merge(first, second, width)).collect()
    };
    pictures.into_iter().map(finish).reduce(merge).unwrap_or_default()
}

/// Returns the height of a run's picture.
fn height(view: ViewKind, is_paired: bool, run: &RunView) -> u32 {
    let processes = run.processes.len() as u32;
    match view {
        // The canvas grows to the height of these pictures.
        ViewKind::Diagram
        | ViewKind::Phases
        | ViewKind::History
        | ViewKind::Log
        | ViewKind::Grid
        | ViewKind::Inspector
        | ViewKind::Route
        | ViewKind::Quorums => 0,
        ViewKind::Game => 480,
        ViewKind::Curve => 340,
        ViewKind::Program => CODE_LINES * CODE_LINE_HEIGHT + 8,
        _ if is_paired && run.overlay.is_some() => 376,
        _ if is_paired => (190 + 20 * processes).clamp(290, 480),
        _ if run.overlay.is_some() => (400 + 6 * processes).min(600),
        _ => (270 + 20 * processes).min(560),
    }
}

/// Returns one of `views` for the steps from `first` to that of `run`, at which `session` is. A diagram
/// already has all its frames.
pub fn run_picture(
    session: &mut Session,
    run: &RunView,
    view: ViewKind,
    views: FigureViews,
    first: u32,
    options: PictureOptions<'_>,
) -> Picture {
    let language = options.language;
    let height = height(view, views.second.is_some(), run);
    let wide = pair::share_of_width(options.width as u32, view, views, run);
    let mut canvases = canvases(wide, height, language);
    let is_panel = options.figure.comparison.is_some();
    let look = Look { is_panel, ..Look::new(Surface::Card, &Vec::from_iter(views.iter())) };
    let mut left_out = BTreeSet::new();
    let (mut messages, mut arrows) = (None, None);
    if view == ViewKind::Diagram {
        let events: EventCache =
            recent_events(session, MAX_STEPS + 1, language).into_iter().collect();
        for canvas in &mut canvases {
            let options = PictureOptions { width: canvas.size().width, ..options };
            let picture = draw_run(run, &events, &options);
            canvas.diagram(&picture, first..=run.step);
            canvas.layout.lacks_values =
                run.value_bands.is_some() && !picture.dropped_words.is_empty();
            if run.trace.is_none() {
                left_out.extend(picture.plan.left_out(&events));
            } else {
                arrows.get_or_insert(picture.arrows);
            }
            messages.get_or_insert(picture.messages);
        }
    } else if view == ViewKind::Phases {
        messages = Some(describe_replicas(run, language));
    } else if view == ViewKind::History
        && let Some(history) = history_of(run, language)
    {
        for canvas in &mut canvases {
            let whole =
                draw_history(&history, &PictureOptions { width: canvas.size().width, ..options });
            canvas.layout.names_height = whole.names_height as u32;
            messages = Some(whole.messages);
            canvas.figure =
                Figure { time: Some(whole.time), properties: None, ..options.figure.clone() };
        }
    }
    let (messages, arrows) = (messages.unwrap_or_default(), arrows.unwrap_or_default());
    Picture { view, look, canvases: canvases.into(), left_out, messages, arrows }
}

/// Returns the canvases with the frames of a history's steps, and its reason in sentences.
pub fn history_canvases(
    history: &HistoryView,
    figure: &Figure,
    steps: RangeInclusive<u32>,
    language: Language,
) -> ([Canvas; 2], Vec<String>) {
    let mut canvases = canvases(WIDTHS[0], 0, language);
    let mut sentences = Vec::new();
    for canvas in &mut canvases {
        let options = PictureOptions::new(figure, canvas.size().width, language);
        let picture = draw_history(history, &options);
        canvas.diagram(&picture, steps.clone());
        sentences = picture.messages;
    }
    (canvases, sentences)
}

/// Returns the canvases with the one frame of a large overlay's measurements.
pub fn measurement_canvases(overlay: &OverlayView, language: Language) -> [Canvas; 2] {
    canvases(WIDTHS[0], 0, language).map(|mut canvas| {
        let (width, margin) = (canvas.size().width, margin(canvas.size().width));
        let (plot, height) = draw_measurements(overlay, width - 2.0 * margin, language);
        canvas.grow_to(height as u32 + 12);
        canvas.still(group([plot]).translated_to(Point::new(margin, 0.0)));
        canvas
    })
}

/// Returns a canvas of the width `wide`, and one for a phone.
fn canvases(wide: u32, height: u32, language: Language) -> [Canvas; 2] {
    let [_, narrow] = WIDTHS;
    [(wide, height), (narrow, height.saturating_sub(PHONE_TEXT_HEIGHT))]
        .map(|size| Canvas::new(size, language))
}

/// Returns the operations of a run's clients up to its current step.
fn history_of(run: &RunView, language: Language) -> Option<HistoryView> {
    let link = run.properties.iter().find_map(|property| property.history.as_ref())?;
    let history = HistoryEditor::of_fragment(&LinkFragment::read(link).ok()?).ok()?.view(language);
    let clients = run.processes.iter().map(|process| process.name.clone()).collect();
    Some(HistoryView { clients, ..history })
}

/// Returns the names of the variables that change in any of `steps`.
pub fn changed_variables(
    session: &mut Session,
    steps: impl Iterator<Item = u32>,
    language: Language,
) -> Vec<String> {
    let mut names = Vec::new();
    for step in steps {
        session.seek(step);
        let fields =
            session.network_view(language).processes.into_iter().flat_map(|process| process.glance);
        names.extend(fields.filter(|field| field.changed).map(|field| field.name));
    }
    names
}

/// Puts one of these variables first in each process, so that its label drops it last. Of several
/// it takes the last, because protocols list a result after its request.
pub fn prefer_variables(network: &mut RunView, names: &[String]) {
    for process in &mut network.processes {
        if let Some(index) = process.glance.iter().rposition(|field| names.contains(&field.name)) {
            process.glance[..=index].rotate_right(1);
        }
    }
}

/// Returns the distance of a table or a key from the sides of a canvas.
pub fn margin(width: f64) -> f64 {
    if width < 500.0 { 14.0 } else { 24.0 }
}

/// Adds the current step of `session` to each canvas. `process` is highlighted.
pub fn draw_step(
    picture: &mut Picture,
    session: &mut Session,
    run: &IdentityRc<RunView>,
    process: Option<u32>,
    language: Language,
) {
    let Picture { view, look, .. } = *picture;
    let graph = (view == ViewKind::Game).then(|| session.graph(GRAPH_STATES, language));
    let history = (view == ViewKind::History).then(|| history_of(run, language)).flatten();
    let program = run.program.as_ref();
    let focus = &run.focus().steps;
    for canvas in &mut picture.canvases {
        let size = canvas.size();
        match view {
            ViewKind::Diagram => {}
            ViewKind::Phases => canvas.phases(run, language),
            ViewKind::Log | ViewKind::Grid | ViewKind::Inspector | ViewKind::Route => {
                let margin = margin(size.width);
                let width = size.width - 2.0 * margin;
                let options = GridOptions { width, look, values: &run.values, focus, language };
                let grid = match view {
                    ViewKind::Log => run.log.as_ref().map(|log| draw_log_grid(log, options)),
                    ViewKind::Inspector => draw_routing_table(run, width, language),
                    ViewKind::Route => draw_route(run, width, language),
                    _ => run.grid.as_ref().map(|grid| draw_grid(grid, options)),
                };
                let mut picture = group(None).translated_to(Point::new(margin, 4.0));
                if let Some(grid) = grid {
                    canvas.grow_to(grid.size.height as u32 + 12);
                    picture.children.push(grid.element);
                    canvas.grid_key = grid.key;
                }
                canvas.still(picture);
            }
            ViewKind::Quorums => {
                let width = (size.width - 28.0).min(480.0);
                let mut picture =
                    group(None).translated_to(Point::new((size.width - width) / 2.0, 8.0));
                if let Some(system) = QuorumSystem::of(run) {
                    let QuorumPicture { element, size } = draw_quorums(system, width, language);
                    canvas.layout.size.1 = size.height as u32 + 16;
                    picture.children.push(element);
                }
                canvas.still(picture);
            }
            ViewKind::Game => {
                let options = GraphOptions {
                    size: Size::new(size.width - 16.0, size.height - 8.0),
                    values: &run.values,
                    language,
                    hides_valencies: false,
                    shows_plan: false,
                    is_interactive: false,
                };
                let picture =
                    graph.iter().map(|graph| draw_graph(graph, options).fitted(options.size));
                canvas.still(group(picture).translated_to(Point::new(8.0, 4.0)));
            }
            ViewKind::Curve => {
                let margin = margin(size.width);
                let size = Size::new(size.width - 2.0 * margin, size.height - 8.0);
                let draw = |curve| draw_skew(curve, &run.processes, run.now, size, language);
                let plot = group(run.curve.as_ref().map(draw));
                canvas.still(plot.translated_to(Point::new(margin, 0.0)));
            }
            ViewKind::Program => canvas.still(group(program.map(|it| draw_code(it, size)))),
            ViewKind::History => {
                let options = PictureOptions::new(&canvas.figure, size.width, language);
                let picture = history.as_ref().map(|history| draw_history(history, &options));
                canvas.grow_to(picture.as_ref().map_or(0, |it| it.size.height as u32));
                canvas.still(group(picture.map(|it| shapes_element(&it.at_step(u32::MAX)))));
            }
            _ => {
                let delta = canvas.recorder.record(run, look, process);
                canvas.layout.deltas.push(delta);
            }
        }
    }
}

/// The frames in which a part of a diagram is shown, without the frame `to`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Appearance {
    from: usize,
    to: usize,
    /// True if the player shows the part faintly in earlier frames.
    is_event: bool,
}

impl Canvas {
    pub fn new(size: (u32, u32), language: Language) -> Self {
        Self {
            recorder: StageRecorder::new(size, language),
            layout: Layout { size, ..Layout::default() },
            figure: Figure::default(),
            grid_key: Vec::new(),
        }
    }

    pub fn size(&self) -> Size {
        Size::new(f64::from(self.layout.size.0), f64::from(self.layout.size.1))
    }

    /// Returns the key of the latest frame.
    pub fn key(&self) -> Vec<KeyEntry> {
        [self.recorder.key(), self.grid_key.clone()].concat()
    }

    pub fn grow_to(&mut self, height: u32) {
        self.layout.size.1 = self.layout.size.1.max(height);
    }

    /// Adds a frame in which nothing moves.
    pub fn still(&mut self, picture: SvgElement) {
        self.named_still("picture", picture);
    }

    pub fn named_still(&mut self, name: &str, picture: SvgElement) {
        let parts = vec![(0, name.to_owned(), Some(self.recorder.intern(picture)))];
        self.layout.deltas.push(StageDelta { parts, moves: Vec::new() });
    }

    pub fn repeat_frame(&mut self) {
        self.layout.deltas.push(StageDelta::default());
    }

    /// Adds a frame for each step, with the shapes that appear and disappear at it.
    fn diagram(&mut self, picture: &DiagramPicture, steps: RangeInclusive<u32>) {
        self.layout.time = Some(picture.time);
        self.layout.is_cramped = picture.is_cramped();
        self.layout.size.1 = picture.size.height as u32;
        self.layout.names_height = picture.names_height as u32;
        self.layout.targets = picture.targets.iter().map(shorten).collect();
        let first = *steps.start();
        self.layout.deltas = steps.map(|_| StageDelta::default()).collect();
        let frame = |step: u32| step.saturating_sub(first) as usize;
        let count = self.layout.deltas.len();
        for (layer, shapes) in picture.layers().into_iter().enumerate() {
            let mut parts: BTreeMap<Appearance, Vec<Shape>> = BTreeMap::new();
            for shape in shapes {
                let (from, to, tone) = match shape.tone {
                    ShapeTone::OfStep(step) => (frame(step), count, ShapeTone::Plain),
                    ShapeTone::During(from, to) => {
                        (frame(from), frame(to).min(count), ShapeTone::Plain)
                    }
                    tone => (0, count, tone),
                };
                let is_event = matches!(shape.tone, ShapeTone::OfStep(_));
                if from < to {
                    let part = parts.entry(Appearance { from, to, is_event }).or_default();
                    part.push(Shape { tone, ..shape.clone() });
                }
            }
            for (Appearance { from, to, is_event }, shapes) in parts {
                // film.js recognizes events by their names.
                let name = if is_event { format!("event-{from}") } else { format!("{from}-{to}") };
                let node = self.recorder.intern(shapes_element(&shapes));
                self.layout.deltas[from].parts.push((layer, name.clone(), Some(node)));
                if let Some(delta) = self.layout.deltas.get_mut(to) {
                    delta.parts.push((layer, name, None));
                }
            }
        }
    }

    /// Adds a frame with the chart of PBFT's phases.
    fn phases(&mut self, run: &RunView, language: Language) {
        let chart = draw_phases(run, PhaseOptions::new(self.size().width, language));
        self.grow_to(chart.size.height as u32);
        self.still(chart.element);

        // A target that stays where it is lasts for another step.
        for target in &chart.targets {
            let (item, _, _, corners) = shorten(target);
            let is_same =
                |it: &&mut Target| it.0 == item && it.2 + 1 == run.step && it.3 == corners;
            match self.layout.targets.iter_mut().rfind(is_same) {
                Some(known) => known.2 = run.step,
                None => self.layout.targets.push((item, run.step, run.step, corners)),
            }
        }
    }

    pub(super) fn finish(self, view: ViewKind) -> Layout {
        let class = if view == ViewKind::Network { "stage-drawing" } else { "" };
        Layout { class, views: vec![view.name()], ..self.finish_without_view() }
    }

    pub(super) fn finish_without_view(self) -> Layout {
        Layout { nodes: self.recorder.into_nodes(), ..self.layout }
    }
}

fn shorten(ClickTarget { item, steps: (first, last), line }: &ClickTarget) -> Target {
    let corners = line.iter().map(|Point { x, y }| [x.round() as i64, y.round() as i64]);
    (item.clone(), *first, *last, corners.collect())
}

/// Draws the lines of a program around those that the last step executed.
fn draw_code(program: &ProgramView, Size { width, .. }: Size) -> SvgElement {
    let count = program.source.lines().count() as u32;
    let (from, to) = program.ran.unwrap_or_default();
    let hidden = from.saturating_sub(4).min(count.saturating_sub(CODE_LINES));
    let (size, height) =
        if width < 500.0 { (10.0, 16.0) } else { (13.0, f64::from(CODE_LINE_HEIGHT)) };
    let mut listing = Vec::new();
    for (row, line) in (0..CODE_LINES).zip(program.source.lines().skip(hidden as usize)) {
        let number = hidden + row + 1;
        let top = 4.0 + f64::from(row) * height;
        if (from..=to).contains(&number) {
            let band = path_element("", format!("M0 {top}h{width}v{height}H0z"));
            let band = band.with_attribute("fill", "var(--highlight)");
            listing.push(band.with_attribute("opacity", 0.14));
        }
        let code = line.trim_start();
        let indent = (line.len() - code.len()) as f64 * size * 0.6;
        let number = text_element("", Point::new(size * 3.0, top + 14.0), number.to_string());
        listing.extend([
            number.with_attribute("text-anchor", "end").with_attribute("fill", "var(--quiet)"),
            text_element("", Point::new(size * 4.0 + indent, top + 14.0), code.to_owned()),
        ]);
    }
    group(listing)
        .with_attribute("fill", "var(--ink)")
        .with_attribute("font-family", "ui-monospace, monospace, sans-serif")
        .with_attribute("font-size", size)
}

fn group(children: impl IntoIterator<Item = SvgElement>) -> SvgElement {
    SvgElement::new("g", "").with_children(children)
}
