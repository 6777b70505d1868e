//! PBFT's chart: one sequence number across all views, with a line per replica.
//!
//! `columns` divides the width among the views. `votes` draws the three phases, `change` a view
//! change, `client` the request and the replies, and `lines` the replicas with their outages. All of
//! them draw on a `sheet`, which places the labels last. `words` has the sentences.
//!
//! The height depends only on the number of replicas, so that a chart stays still in playback. A
//! message is faint only if it has arrived and does not count.

mod change;
mod client;
mod columns;
mod lines;
mod sheet;
mod votes;
mod words;

pub use words::describe_replicas;

use crate::scene::element::{
    SvgElement, circle_element, group_element, rect_element, text_element, value_class,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::labels::{badge_text, value_look};
use crate::scene::target::ClickTarget;
use crate::scene::text::bold_width;
use bivalent_wire::link::figure::hides_process;
use bivalent_wire::words::Language;
use bivalent_wire::{
    ChartMark, ChartMessage, ChartPhase, ChartView, Fate, NULL_REQUEST, Outage, OutageKind,
    PhaseChart, RunView, say,
};
use columns::Columns;
use sheet::{Layer, Sheet, Spot, Tone};

/// The width below which marks and words are smaller.
const NARROW_WIDTH: f64 = 480.0;

/// The width below which the sentences above and below the chart get two lines each.
const ONE_LINE_WIDTH: f64 = 640.0;

/// The least width at which a view change fits between two views.
const MIN_WIDTH: f64 = 330.0;

const LINE_HEIGHT: f64 = 15.0;

/// The room for the headings and the crown above the first line.
const HEADINGS_HEIGHT: f64 = 70.0;

/// The room for labels and the foot of a view change below the last line.
const FOOT_HEIGHT: f64 = 48.0;

/// The least and the greatest distance between two lines in a chart of a given height.
const PITCH_RANGE: (f64, f64) = (35.0, 76.0);

/// The distance between two lines below which a chart of a given height drops its sentences.
const ROOMY_PITCH: f64 = 42.0;

/// The circumstances in which a chart is drawn.
#[derive(Clone, Copy)]
pub struct PhaseOptions<'a> {
    pub width: f64,
    /// The height to fill; `None` for the chart's own.
    pub height: Option<f64>,
    pub language: Language,
    /// The steps whose marks are outlined.
    pub outlined: &'a [u32],
    /// The steps of stops, with their letters.
    pub letters: &'a [(u32, char)],
    /// True if arrows get a wide, invisible line that can be clicked.
    pub is_interactive: bool,
}

impl PhaseOptions<'_> {
    /// Returns the options for a figure.
    pub fn new(width: f64, language: Language) -> Self {
        Self { width, height: None, language, outlined: &[], letters: &[], is_interactive: false }
    }
}

/// A drawing of a chart.
#[derive(Default)]
pub struct PhasePicture {
    /// A group whose top left corner is the origin.
    pub element: SvgElement,
    pub size: Size,
    /// The names of the processes, and the messages in flight.
    pub targets: Vec<ClickTarget>,
    /// The labels of faults and decisions for which there was no room.
    pub dropped: Vec<String>,
}

/// Returns the smallest size at which the chart of a run is legible.
pub fn least_phases_size(run: &RunView) -> Size {
    let replicas = run.phases.as_ref().map_or(1, |chart| chart.replicas);
    let lines = PITCH_RANGE.0 * f64::from(replicas - 1);
    Size::new(MIN_WIDTH, LINE_HEIGHT + 4.0 + HEADINGS_HEIGHT + lines + FOOT_HEIGHT)
}

/// Draws the chart of a run at its current step.
pub fn draw_phases(run: &RunView, options: PhaseOptions<'_>) -> PhasePicture {
    let Some(chart) = &run.phases else {
        return PhasePicture { element: group_element(""), ..PhasePicture::default() };
    };
    let mut painter = Painter::new(run, chart, options);
    painter.sentences();
    for view in painter.columns.views.clone() {
        painter.change(view);
        painter.headings(view);
        painter.proposal(view);
        painter.votes(view, ChartPhase::Prepare);
        painter.votes(view, ChartPhase::Commit);
        painter.results(view);
        painter.client(view);
    }
    painter.lines();
    painter.finish()
}

/// The vertical positions of a chart's parts.
#[derive(Clone, Copy)]
struct Frame {
    /// The number of lines of each sentence, or 0 if there is only a short one above the chart.
    sentence_lines: usize,
    /// The top edge of the headings.
    head: f64,
    /// The y coordinate of the first line, and the distance to the next.
    top: f64,
    pitch: f64,
    /// The bottom edge of a view change.
    foot: f64,
    height: f64,
}

impl Frame {
    fn new(replicas: u32, rows: usize, has_client: bool, options: PhaseOptions<'_>) -> Self {
        let gaps = f64::from(replicas.max(2) - 1);
        let above = |lines: usize| LINE_HEIGHT * lines.max(1) as f64 + 4.0;
        let below = |lines: usize| if lines == 0 { 0.0 } else { LINE_HEIGHT * lines as f64 + 10.0 };
        let fitting = |height: f64, lines| {
            (height - above(lines) - HEADINGS_HEIGHT - FOOT_HEIGHT - below(lines)) / gaps
        };

        let lines = if options.width < ONE_LINE_WIDTH { 2 } else { 1 };
        let is_low = options.height.is_some_and(|height| fitting(height, lines) < ROOMY_PITCH);
        let sentence_lines = if is_low { 0 } else { lines };
        let pitch = match options.height {
            Some(height) => fitting(height, sentence_lines).clamp(PITCH_RANGE.0, PITCH_RANGE.1),
            None if replicas > 5 => 44.0,
            None if options.width < NARROW_WIDTH => 48.0,
            None => 56.0,
        };

        // The client's line takes the room of the views' titles and of a view change's foot.
        let head = above(sentence_lines);
        let foot = head + HEADINGS_HEIGHT + pitch * gaps + FOOT_HEIGHT;
        let (top, bottom) = match has_client {
            true => (head + HEADINGS_HEIGHT - 20.0, foot - FOOT_HEIGHT + 20.0),
            false => (head + HEADINGS_HEIGHT, foot - FOOT_HEIGHT),
        };
        let pitch = (bottom - top) / (rows.max(2) - 1) as f64;
        Self { sentence_lines, head, top, pitch, foot, height: foot + below(sentence_lines) }
    }
}

/// A mark that has been drawn.
struct Placed {
    process: u32,
    step: u32,
    area: Rect,
}

struct Painter<'a> {
    run: &'a RunView,
    chart: &'a PhaseChart,
    options: PhaseOptions<'a>,
    language: Language,
    /// The processes that have lines, from top to bottom.
    rows: Vec<u32>,
    frame: Frame,
    columns: Columns<'a>,
    /// The side of a request's tile.
    tile: f64,
    sheet: Sheet,
    placed: Vec<Placed>,
    /// The crosses of lost messages that have no label yet.
    crosses: Vec<Point>,
    targets: Vec<ClickTarget>,
}

impl<'a> Painter<'a> {
    fn new(run: &'a RunView, chart: &'a PhaseChart, options: PhaseOptions<'a>) -> Self {
        let client = chart.client.as_ref().map(|client| client.process);
        let mut rows: Vec<u32> = client.into_iter().chain(0..chart.replicas).collect();
        rows.retain(|p| !hides_process(&run.hidden, *p));
        let has_client = client.is_some_and(|client| rows.contains(&client));

        let is_narrow = options.width < NARROW_WIDTH;
        let (tile, font) = if is_narrow { (16.0, 11.0) } else { (20.0, 12.0) };
        let left = lines::names_width(run, &rows, is_narrow);
        Self {
            run,
            chart,
            options,
            language: options.language,
            frame: Frame::new(chart.replicas, rows.len(), has_client, options),
            columns: Columns::new(chart, has_client, (left, options.width), tile),
            rows,
            tile,
            sheet: Sheet::new(options.width, font),
            placed: Vec::new(),
            crosses: Vec::new(),
            targets: Vec::new(),
        }
    }

    fn finish(mut self) -> PhasePicture {
        self.sheet.place_labels();
        for &(step, letter) in self.options.letters {
            if let Some(mark) = self.placed.iter().rfind(|mark| mark.step == step) {
                self.sheet.letter(letter, mark.area);
            }
        }

        let dropped = std::mem::take(&mut self.sheet.dropped);
        let size = Size::new(self.options.width, self.frame.height.ceil());
        PhasePicture { element: self.sheet.finish(), size, targets: self.targets, dropped }
    }

    fn is_narrow(&self) -> bool {
        self.options.width < NARROW_WIDTH
    }

    fn is_byzantine(&self, p: u32) -> bool {
        self.run.process(p).is_some_and(|process| process.is_byzantine)
    }

    fn is_down(&self, p: u32) -> bool {
        self.run.process(p).is_some_and(|process| process.status.is_down())
    }

    fn primary(&self, view: &ChartView) -> u32 {
        view.view % self.chart.replicas
    }

    fn is_quorum(&self, tally: &ChartMark) -> bool {
        tally.voters.len() as u32 >= self.chart.quorum
    }

    /// Returns the y coordinate of a process's line.
    fn y(&self, p: u32) -> f64 {
        let row = self.rows.iter().position(|own| *own == p).unwrap_or(0);
        self.frame.top + self.frame.pitch * row as f64
    }

    /// Returns the marks of a column whose processes have lines, from top to bottom.
    fn marks(&self, view: &'a ChartView, phase: ChartPhase) -> Vec<&'a ChartMark> {
        self.rows.iter().filter_map(|p| view.mark(phase, *p)).collect()
    }

    /// Returns the messages of a column that the figure does not hide.
    fn messages(&self, view: &'a ChartView, phase: ChartPhase) -> Vec<&'a ChartMessage> {
        let is_shown = |it: &&ChartMessage| {
            let has_lines = self.rows.contains(&it.from) && self.rows.contains(&it.to);
            it.phase == phase && has_lines && !self.run.hidden.contains(&it.kind)
        };
        view.messages.iter().filter(is_shown).collect()
    }

    /// Returns the wordings of a fault of `p`, after those that call it a bug if it is one.
    fn as_bug(&self, p: u32, wordings: Vec<String>) -> Vec<String> {
        // A replica that has crashed may have lost its disk, which needs no bug.
        let is_crash = |it: &Outage| it.process == p && it.kind == OutageKind::Crash;
        let is_correct = !self.is_byzantine(p) && !self.chart.outages.iter().any(is_crash);
        if self.run.broken_rules.is_empty() || !is_correct {
            return wordings;
        }

        let blame = |text: &String| say!(self.language, "bug: {text}", "缺陷：{text}");
        let blamed: Vec<String> = wordings.iter().map(blame).collect();
        [blamed, wordings].concat()
    }

    /// Returns the wordings of a lie, from the longest to the shortest.
    fn as_lie(&self, text: String, short: String) -> Vec<String> {
        vec![say!(self.language, "lie: {text}", "说谎：{text}"), text, short]
    }

    fn request_name(&self, request: u32) -> String {
        words::request_name(self.run, request, self.language)
    }

    /// Returns the CSS class that gives a request its colour.
    fn colour(&self, request: Option<u32>) -> String {
        match request {
            None | Some(NULL_REQUEST) => "phases-null".to_owned(),
            Some(request) => value_class(value_look(&self.run.values, request)),
        }
    }

    /// Adds the drawing of something that a process has done at a step.
    fn place(&mut self, process: u32, step: u32, area: Rect, element: SvgElement) {
        let is_outlined = self.options.outlined.contains(&step);
        let outline = is_outlined.then(|| rect_element("phases-outline", area.grown_by(3.5), 7.0));
        let element = element.with_attribute("data-step", step).with_children(outline);
        self.sheet.add(Layer::Marks, element);
        self.sheet.reserve(area);
        self.placed.push(Placed { process, step, area });
    }

    /// Draws a mark as the tile of its request, and returns its area.
    fn draw_tile(&mut self, mark: &ChartMark, x: f64, class: &str) -> Rect {
        let centre = Point::new(x, self.y(mark.process));
        let area = Rect::square(centre, self.tile / 2.0);
        let letter = mark.request.map(|request| {
            let text = match request {
                NULL_REQUEST => "–".to_owned(),
                _ => badge_text(&self.run.values, request),
            };
            let size =
                ((self.tile - 2.0) / bold_width(&text, 1.0)).min(self.tile * 0.5 + 3.0).floor();
            let baseline = Point::new(x, centre.y + size * 0.36);
            text_element("phases-letter", baseline, text).with_attribute("font-size", size)
        });

        let tile = group_element(class)
            .with_class(&self.colour(mark.request))
            .with_children([rect_element("phases-tile", area, 4.0)])
            .with_children(letter);
        self.place(mark.process, mark.step, area, tile);
        area
    }

    /// Draws a dot for a send whose sender's state is not shown, unless there is one.
    fn draw_dot(&mut self, process: u32, step: u32, x: f64) -> Rect {
        let centre = Point::new(x, self.y(process));
        let area = Rect::square(centre, 4.0);
        if !self.placed.iter().any(|known| known.area.contains(&area)) {
            let dot = circle_element("phases-dot", 4.0).translated_to(centre);
            self.place(process, step, area, group_element("").with_children([dot]));
        }
        area
    }

    /// Draws the arrow of a message, and returns the point at which it ends.
    fn draw_arrow(&mut self, message: &ChartMessage, from: Point, to: Point) -> Point {
        let id = self.options.is_interactive.then_some(message.id.as_str());
        let end = self.sheet.arrow((from, to), &self.colour(message.request), message.fate, id);
        self.crosses.extend((message.fate == Fate::Lost).then_some(end));
        if message.fate == Fate::InFlight {
            let (item, steps) = (message.id.clone(), (message.sent, self.run.step));
            self.targets.push(ClickTarget { item, steps, line: vec![from, end] });
        }
        end
    }

    /// Gives one label to the crosses that have been drawn since the last call.
    fn label_losses(&mut self) {
        let spots = self.crosses.drain(..).rev().flat_map(Spot::beside).collect();
        self.sheet.label(Tone::Quiet, vec![say!(self.language, "lost", "丢失")], spots);
    }
}
