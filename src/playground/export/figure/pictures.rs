//! Draws each view of a run as the frames of a figure.

use super::super::film::{MOVING_LAYER, StageDelta, StageRecorder};
use super::{Layout, WIDTHS};
use crate::Session;
use bivalent_draw::stage::{GraphOptions, draw_graph};
use bivalent_draw::stage::{
    GridOptions, GridPicture, QuorumPicture, SvgElement, draw_grid, draw_log_grid, draw_quorums,
    round_to_tenths,
};
use bivalent_draw::{
    Camera, DiagramHighlights, DiagramInput, EventCache, LayoutCache, PlanOptions, Point,
    RunExtent, Shape, ShapeRole, ShapeTone, Timestamps, draw_diagram, history_shapes,
    shapes_element,
};
use bivalent_history::lab::HistoryEditor;
use bivalent_wire::fragment::LinkFragment;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, EventView, HistoryView, ProgramView, QuorumSystem, RunView};
use std::collections::BTreeMap;

/// The space that stays visible after the current event of a diagram that scrolls.
const DIAGRAM_PADDING: f64 = 72.0;
/// The height that the caption and the verdicts take from the picture on a phone.
const PHONE_TEXT_HEIGHT: u32 = 44;
/// The number of states that the search for valencies may visit for one frame.
const GRAPH_STATES: u32 = 200_000;
const CODE_LINES: u32 = 17;
const CODE_LINE_HEIGHT: u32 = 19;

/// Records the picture of a figure at one size.
pub struct Canvas {
    recorder: StageRecorder,
    size: (u32, u32),
    deltas: Vec<StageDelta>,
}

/// Returns the height of a run's picture.
pub fn height(view: ViewKind, run: &RunView) -> u32 {
    let processes = run.processes.len() as u32;
    match view {
        ViewKind::Phases => (84 + processes * 52).min(640),
        ViewKind::Diagram => (52 + processes * if processes <= 4 { 60 } else { 46 }).min(640),
        // The canvas grows to the height of the grid.
        ViewKind::Log | ViewKind::Grid | ViewKind::Quorums => 0,
        ViewKind::Game => 480,
        ViewKind::Program => CODE_LINES * CODE_LINE_HEIGHT + 8,
        ViewKind::History => history_of(run, Language::English).as_ref().map_or(0, history_height),
        _ if run.overlay.is_some() => (400 + 6 * processes).min(600),
        _ => (270 + 20 * processes).min(560),
    }
}

pub fn history_height(history: &HistoryView) -> u32 {
    let clients = history.operations.iter().map(|it| it.client + 1).max().unwrap_or(1);
    56 * (clients + 1) + PHONE_TEXT_HEIGHT
}

/// Returns a canvas for each of [`WIDTHS`].
pub fn canvases(height: u32, language: Language) -> [Canvas; 2] {
    let [wide, narrow] = WIDTHS;
    [(wide, height), (narrow, height.saturating_sub(PHONE_TEXT_HEIGHT))]
        .map(|size| Canvas::new(size, language))
}

/// Returns the operations of a run's clients up to its current step.
fn history_of(run: &RunView, language: Language) -> Option<HistoryView> {
    let link = run.lanes.iter().find_map(|property| property.history.as_ref())?;
    let history = HistoryEditor::of_fragment(&LinkFragment::read(link).ok()?).ok()?.view(language);
    let clients = run.processes.iter().map(|process| process.name.clone()).collect();
    Some(HistoryView { clients, ..history })
}

/// Adds the current step of `session` to each canvas. `process` is where the step occurred.
pub fn draw_step(
    canvases: &mut [Canvas],
    view: ViewKind,
    session: &mut Session,
    network: &RunView,
    process: Option<u32>,
    language: Language,
) {
    let graph = (view == ViewKind::Game).then(|| session.graph(GRAPH_STATES, language));
    let whole = matches!(view, ViewKind::Program | ViewKind::History | ViewKind::Quorums);
    let whole = whole.then(|| session.view(language));
    let history = whole.as_ref().and_then(|run| history_of(run, language));
    let program = whole.as_ref().and_then(|run| run.program.as_ref());
    for canvas in canvases {
        let size = canvas.size();
        match view {
            ViewKind::Diagram | ViewKind::Phases => {}
            ViewKind::Log | ViewKind::Grid => {
                let margin = if size.0 < 500.0 { 14.0 } else { 24.0 };
                let width = size.0 - 2.0 * margin;
                let options = GridOptions { width, values: &network.values, focus: &[], language };
                let grid = match view {
                    ViewKind::Log => {
                        network.ledger.as_ref().map(|it| draw_log_grid(it, width, language))
                    }
                    _ => network.grid.as_ref().map(|grid| draw_grid(grid, options)),
                };
                let mut picture = group(None).translated_to((margin, 4.0));
                if let Some(GridPicture { element, size }) = grid {
                    canvas.size.1 = canvas.size.1.max(size.1 as u32 + 12);
                    picture.children.push(element);
                }
                canvas.still(picture);
            }
            ViewKind::Quorums => {
                let width = (size.0 - 28.0).min(480.0);
                let mut picture = group(None).translated_to(((size.0 - width) / 2.0, 8.0));
                if let Some(system) = whole.as_ref().and_then(QuorumSystem::of) {
                    let QuorumPicture { element, size } = draw_quorums(system, width, language);
                    canvas.size.1 = size.1 as u32 + 16;
                    picture.children.push(element);
                }
                canvas.still(picture);
            }
            ViewKind::Game => {
                let options = GraphOptions {
                    size: (size.0 - 16.0, size.1 - 8.0),
                    values: &network.values,
                    language,
                    hides_valencies: false,
                    shows_plan: false,
                    is_interactive: false,
                };
                let picture =
                    graph.iter().map(|graph| draw_graph(graph, options).fitted(options.size));
                canvas.still(group(picture).translated_to((8.0, 4.0)));
            }
            ViewKind::Program => canvas.still(group(program.map(|it| draw_code(it, size)))),
            ViewKind::History => {
                let shapes = history.iter().map(|it| history_shapes(it, it, size));
                canvas.still(group(shapes.map(|shapes| shapes_element(&shapes))));
            }
            _ => {
                let delta = canvas.recorder.record(network.clone(), process);
                canvas.deltas.push(delta);
            }
        }
    }
}

impl Canvas {
    pub fn new(size: (u32, u32), language: Language) -> Self {
        Self { recorder: StageRecorder::new(size, language), size, deltas: Vec::new() }
    }

    pub fn size(&self) -> Point {
        (f64::from(self.size.0), f64::from(self.size.1))
    }

    /// Adds a frame in which nothing moves.
    pub fn still(&mut self, picture: SvgElement) {
        let parts = vec![self.part(0, "picture", picture)];
        self.deltas.push(StageDelta { parts, moves: Vec::new() });
    }

    /// Adds the frames from step `first` to the current step of `run`. The diagram is drawn once.
    /// Each frame adds the shapes of its step, and the diagram scrolls under the process names.
    pub fn diagram(
        &mut self,
        run: &RunView,
        events: &[EventView],
        first: u32,
        axis: DiagramAxis,
        language: Language,
    ) {
        let (width, height) = self.size();
        let cache: EventCache = events.iter().cloned().collect();
        let rows = run.processes.len();
        let clocks = Timestamps::new(&cache, rows, run.clocks);
        let mut camera = Camera::new(axis, (width, height), rows, RunExtent::default());
        camera.margins.row_height_range.0 = 3.0;
        camera.resize((width, height), rows);
        camera.fit_names(&run.processes);
        camera.margins.names += 12.0;
        let options = PlanOptions {
            axis,
            width: camera.fitting_width() - 12.0,
            row_height: camera.row_height,
            focus: &[],
            clocks: &clocks,
            instance: None,
            language,
        };
        let mut layout = LayoutCache::new(run, &cache);
        layout.planned_steps = events.first().map_or(0, |event| event.step)..=run.step;
        let layout = layout.planned(run, &cache, options);
        camera.size.0 += (layout.plan.length - options.width).max(0.0);
        let input = DiagramInput { view: run, events: &cache, cache: &layout, reordering: None };
        let highlights = DiagramHighlights {
            clocks: Some(&clocks),
            hide_timestamps: run.clocks.hidden,
            is_recorded: true,
            ..DiagramHighlights::default()
        };
        let shapes = draw_diagram(input, &camera, &highlights);
        let margin = shapes.iter().rposition(|shape| shape.role == ShapeRole::Margin);
        let (body, margin) = shapes.split_at(margin.unwrap_or(shapes.len()));
        let mut by_step: BTreeMap<u32, Vec<Shape>> = BTreeMap::new();
        for shape in body {
            let step =
                if let ShapeTone::OfStep(step) = shape.tone { step.max(first) } else { first };
            by_step
                .entry(step)
                .or_default()
                .push(Shape { tone: ShapeTone::Plain, ..shape.clone() });
        }
        let mut edges = vec![0.0];
        for step in 0..=run.step - first {
            let reached = edges[step as usize];
            edges.push(camera.axis_to_x(layout.plan.position(first + step)).max(reached));
        }
        // The position of the body, in tenths of a pixel.
        let offset = |step: u32| {
            let edge = edges.get((step - first + 1) as usize).filter(|_| step < run.step);
            let right = edge.map_or(camera.size.0, |edge| edge + DIAGRAM_PADDING);
            ((width - right.clamp(width, camera.size.0)) * 10.0).round() as i64
        };
        let mut drawn = Vec::new();
        for step in first..=run.step {
            let mut parts = Vec::new();
            if let Some(shapes) = by_step.get(&step) {
                drawn.push(self.recorder.intern(shapes_element(shapes)));
                parts.push((
                    MOVING_LAYER,
                    "body".to_owned(),
                    Some(self.recorder.intern_group(drawn.clone())),
                ));
            }
            if step == first {
                parts.push(self.part(MOVING_LAYER, "names", shapes_element(margin)));
            }
            let moves = vec![
                ("body".to_owned(), [offset(step), 0, offset(step + 1), 0]),
                ("names".to_owned(), [0; 4]),
            ];
            self.deltas.push(StageDelta { parts, moves });
        }
    }

    pub(super) fn finish(self, view: ViewKind) -> Layout {
        let class = if view == ViewKind::Network { "stage-drawing" } else { "" };
        Layout { size: self.size, class, nodes: self.recorder.into_nodes(), deltas: self.deltas }
    }

    fn part(
        &mut self,
        layer: usize,
        name: &str,
        element: SvgElement,
    ) -> (usize, String, Option<usize>) {
        (layer, name.to_owned(), Some(self.recorder.intern(element)))
    }
}

/// Draws the lines of a program around those that the last step executed.
fn draw_code(program: &ProgramView, (width, _): Point) -> SvgElement {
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
            let band = rectangle((0.0, top), (width, height), "var(--highlight)");
            listing.push(band.with_attribute("opacity", 0.14));
        }
        let code = line.trim_start();
        let indent = (line.len() - code.len()) as f64 * size * 0.6;
        let number = label((size * 3.0, top + 14.0), number.to_string());
        listing.extend([
            number.with_attribute("text-anchor", "end").with_attribute("fill", "var(--quiet)"),
            label((size * 4.0 + indent, top + 14.0), code.to_owned()),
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

fn label((x, y): Point, text: String) -> SvgElement {
    SvgElement::new("text", "")
        .with_attribute("x", round_to_tenths(x))
        .with_attribute("y", round_to_tenths(y))
        .with_text(text)
}

fn rectangle((x, y): Point, (width, height): Point, fill: &str) -> SvgElement {
    let data = format!("M{x} {y}h{width}v{height}H{x}z");
    SvgElement::new("path", "").with_attribute("d", data).with_attribute("fill", fill)
}
