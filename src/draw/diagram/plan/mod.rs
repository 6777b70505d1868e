//! The plan of a labelled diagram: the events and messages that matter, and their positions.
//!
//! [`select`] chooses them, [`columns`] spaces them, and [`route`] bends arrows around
//! labels. [`history`] arranges operations instead,
//! and [`sequence`] a trace. For a program, [`value_events`] adds
//! the bands and arguments, [`values`] measures them, and [`value_room`] places those on arrows.
//! Positions along time are in pixels at a zoom of 1.

mod columns;
pub(crate) mod history;
mod route;
mod select;
mod sequence;
mod value_events;
mod value_room;
mod values;

pub(crate) use route::crosses;
pub(crate) use select::main_label;
pub(crate) use sequence::{LoopArrow, Mark, PlanMark, PlanText, TextKind};
pub(crate) use value_room::has_room;
pub(crate) use values::{ArrowSpot, ArrowText, NodeText, half_thickness as band_half_thickness};

use super::bars::{self, Bar};
use super::camera::Camera;
use super::clocks::Timestamps;
use super::event_cache::EventCache;
use super::layout::{ArrowEnd, CROSS_RADIUS, DiagramInput};
use super::words::Words;
use crate::scene::geometry::{Point, Rect, Size};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::words::Language;
use bivalent_wire::{
    BandToken, BarTone, DiagramAxis, EventKind, EventLabel, EventNote, EventView, ValueBands,
    phrase,
};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use values::{Brevity, NodeValues};

/// The number of steps that a plan covers at most, so that its cost does not grow with the run.
const WINDOW: u32 = 768;

/// The number of steps by which the window moves at a time.
const WINDOW_STRIDE: u32 = 256;

/// The factors by which a short run is stretched. With few of them, events rarely move.
const STRETCHES: [f64; 8] = [4.0, 3.2, 2.5, 2.0, 1.6, 1.3, 1.15, 1.0];

/// The factor by which a figure that runs down is stretched at most, unless it is short.
const MAX_STRETCH_DOWN: f64 = 1.5;

/// The length to which a short figure that runs down is stretched.
const MIN_LENGTH_DOWN: f64 = 240.0;

/// With more arrows than this, deliveries that lead to nothing are left out.
const FEW_ARROWS: usize = 14;

/// The length along time of an arrow whose message has not arrived.
const STUB_LENGTH: f64 = 30.0;

/// The distance by which a partition or a loss follows an event. It is less than that of two columns.
const JUST_AFTER: f64 = 10.0;

/// The room after the lines for the bracket of a violation, and for a line of words below it.
const BRACKET_ROOM: f64 = 22.0;
const ENDING_ROOM: f64 = 20.0;

/// The circumstances for which a diagram is planned.
#[derive(Clone, Copy)]
pub struct PlanOptions<'a> {
    pub axis: DiagramAxis,
    pub time: TimeDirection,
    /// True for a figure, which has a key and no mark for the current step.
    pub is_figure: bool,
    /// True for the thumbnail of a program, which keeps no room for words.
    pub is_wordless: bool,
    /// The last step and the least length of each band of steps.
    pub bands: &'a [(u32, f64)],
    /// The length along time that the events should fill.
    pub width: f64,
    pub row_height: f64,
    /// The steps that must be drawn.
    pub focus: &'a [u32],
    /// The steps that a figure's texts describe. They are drawn too, but not stressed.
    pub narrated: &'a [u32],
    /// The steps that a verdict cites. Their minor labels are kept.
    pub cited: &'a [u32],
    pub clocks: &'a Timestamps,
    pub language: Language,
}

impl<'a> PlanOptions<'a> {
    /// Returns the options for a plan that fills a camera's view.
    pub fn new(camera: &Camera, clocks: &'a Timestamps, language: Language) -> Self {
        let Camera { axis, time, row_height, .. } = *camera;
        Self {
            axis,
            time,
            is_figure: false,
            is_wordless: false,
            bands: &[],
            width: camera.fitting_width(),
            row_height,
            focus: &[],
            narrated: &[],
            cited: &[],
            clocks,
            language,
        }
    }

    /// Returns the word beside the first timestamp. Outside figures, a sentence explains it.
    fn timestamp_name(&self) -> Option<&'static str> {
        let name = phrase!("timestamp", "时间戳").say(self.language);
        (self.is_figure && !self.is_wordless).then_some(name)
    }

    /// Returns the notes that point at events. Outside figures, lettered stops mark those.
    fn notes<'b>(&self, run: DiagramInput<'b>) -> impl Iterator<Item = &'b EventNote> + use<'b> {
        let has_notes = self.is_figure && !self.is_wordless && self.axis == DiagramAxis::Causal;
        run.view.script.points.iter().filter(move |note| has_notes && note.since <= run.view.step)
    }
}

/// An event that is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlanNode {
    pub step: u32,
    pub process: u32,
    pub position: f64,
    pub label: Option<EventLabel>,
    pub is_focused: bool,
    /// Half the event's size along time and across the lines.
    pub half: Size,
    /// The distance from the line to the label's centre, which keeps the label inside the picture.
    pub shift: f64,
    /// True if the bar of an operation stands for the event.
    pub is_in_bar: bool,
    /// True if a message finds the process crashed. The cross of its arrow stands for the event.
    pub is_loss: bool,
    pub(crate) values: NodeValues,
}

impl PlanNode {
    /// Returns the area of the event, given its point on the line.
    pub fn area(&self, Point { x, y }: Point) -> Rect {
        Rect::around(Point::new(x, y + self.shift), self.half)
    }

    /// True if the event is larger than a dot, so that arrows avoid it.
    pub fn has_box(&self) -> bool {
        self.half.width > 5.0 && !self.is_loss
    }

    /// True if the event has a label or changes a band.
    fn is_labelled(&self) -> bool {
        self.label.is_some() || self.values.segment.is_some()
    }

    /// Sets `half` and `shift`.
    fn measure(&mut self, run: DiagramInput<'_>, options: PlanOptions<'_>) {
        let PlanOptions { time, row_height, .. } = options;
        self.half = match &self.label {
            _ if self.is_loss => Size::new(CROSS_RADIUS, CROSS_RADIUS),
            _ if self.is_in_bar => {
                Size::new(4.5, bars::half_thickness(BarTone::Operation, true, time, row_height))
            }
            Some(label) => Words::of_label(label, time, row_height).1.turned(time),
            None => Size::new(4.5, 4.5),
        };
        let line = (run.row(self.process).unwrap_or(0) as f64 + 0.5) * row_height;
        let (reach, all) = (self.half.height - 1.0, run.cache.rows() as f64 * row_height);
        self.shift = line.min(all - reach).max(reach) - line;
    }
}

/// The instant at which an operation takes effect.
#[derive(Clone, Debug, PartialEq)]
pub struct LinearizationPoint {
    pub process: u32,
    pub position: f64,
    /// The line that shows the object's value.
    pub object: Option<u32>,
    /// True if the operation sets that value.
    pub sets: bool,
}

/// A message that is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlanArrow {
    pub id: String,
    pub kind: String,
    /// The index of the sending node.
    pub from: usize,
    /// The index of the node at which the arrow ends; `None` if the message has not arrived.
    pub to: Option<usize>,
    pub receiver: u32,
    /// The step in which the message arrives or is lost; the current step if it is in transit.
    pub ended: u32,
    pub end: ArrowEnd,
    pub text: Option<String>,
    pub is_timestamp: bool,
    pub is_reply: bool,
    pub mark: Option<u32>,
    pub forged: bool,
    pub is_minor: bool,
    /// The control points of a curve, as fractions of the way along time and across the lines.
    pub bend: Option<[Point; 2]>,
    /// The length along time, if the message has not arrived.
    pub stub_length: f64,
    /// The first process behind the wall at which the arrow ends.
    pub barrier: Option<u32>,
    /// The kind and the arguments of a program's message, which replace `text`.
    pub tokens: Vec<BandToken>,
    /// The label made of `tokens`, unless another arrow of the broadcast has it.
    pub(crate) value_label: Option<ArrowText>,
}

impl PlanArrow {
    /// Returns the process before whose line the arrow ends if its message does not arrive.
    pub(crate) fn target(&self) -> u32 {
        self.barrier.unwrap_or(self.receiver)
    }

    /// True if the message has not arrived, and the plan decides the length of its arrow.
    fn has_planned_stub(&self) -> bool {
        self.end == ArrowEnd::LostInTransit || self.to.is_none() && !self.tokens.is_empty()
    }
}

/// The events and arrows of a labelled diagram, with their positions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DiagramPlan {
    /// The first step that the plan covers.
    pub first: u32,
    /// The position of each step from `first` on, drawn or not.
    positions: Vec<f64>,
    pub nodes: Vec<PlanNode>,
    pub arrows: Vec<PlanArrow>,
    pub length: f64,
    /// The room after the lines for the marks of a violation.
    pub(crate) end_room: f64,
    pub(crate) language: Language,
    /// The bars that no event begins: the operations and values of a history.
    pub bars: Vec<Bar>,
    pub points: Vec<LinearizationPoint>,
    /// The position at which each band of steps ends.
    pub band_ends: Vec<f64>,
    /// The notes that point at events of a figure.
    pub(crate) notes: Vec<EventNote>,
    /// The texts of a trace, and its other marks.
    pub(crate) texts: Vec<PlanText>,
    pub(crate) marks: Vec<PlanMark>,
}

impl DiagramPlan {
    pub fn new(run: DiagramInput<'_>, options: PlanOptions<'_>) -> Self {
        let steps = run.cache.planned_steps.clone();
        let events: Vec<&EventView> =
            run.events.range(steps.clone()).map(|(_, it)| &**it).collect();
        let mut plan = match run.view.trace {
            Some(_) => sequence::arrange(run, &events, options),
            None => by_causality(run, &events, options),
        };
        (plan.first, plan.language) = (*steps.start(), options.language);
        plan.notes = options.notes(run).cloned().collect();
        plan.locate_steps(&events, steps);
        plan
    }

    /// Returns the steps that a plan covers while the run is at `step` of `last`.
    pub fn window(step: u32, last: u32) -> RangeInclusive<u32> {
        let first = (step / WINDOW_STRIDE).saturating_sub(1) * WINDOW_STRIDE;
        first..=last.max(step).min(first + WINDOW)
    }

    /// Returns the position of a step. Steps outside the window lie at its ends.
    pub fn position(&self, step: u32) -> f64 {
        let Some(index) = step.checked_sub(self.first) else { return 0.0 };
        self.positions.get(index as usize).copied().unwrap_or(self.length)
    }

    /// Returns the deliveries, losses and timeouts among `events` that are not drawn.
    pub fn left_out(&self, events: &EventCache) -> BTreeSet<u32> {
        let routine =
            events.values().filter(|it| it.received.is_some() || it.kind == EventKind::Timer);
        let mut steps: BTreeSet<u32> = routine.map(|event| event.step).collect();
        let arrivals = self.arrows.iter().map(|arrow| arrow.ended);
        for step in self.nodes.iter().map(|node| node.step).chain(arrivals) {
            steps.remove(&step);
        }
        steps
    }

    /// Returns the text and the meaning of the last label of each kind that has an explanation.
    pub fn explained(&self) -> Vec<(&str, &str)> {
        let mut entries: Vec<(&str, &str)> = Vec::new();
        for label in self.nodes.iter().filter_map(|node| node.label.as_ref()) {
            let Some(meaning) = label.meaning.as_deref() else { continue };
            match entries.iter_mut().find(|(_, known)| *known == meaning) {
                Some((text, _)) => *text = &label.text,
                None => entries.push((&label.text, meaning)),
            }
        }
        entries
    }

    /// Gives each step that is not drawn the position of its process's latest event, or else of the
    /// latest event of all.
    fn locate_steps(&mut self, events: &[&EventView], steps: RangeInclusive<u32>) {
        let mut known = vec![None; steps.count()];
        let ends =
            self.arrows.iter().filter_map(|it| Some((it.ended, self.nodes[it.to?].position)));
        for (step, position) in ends.chain(self.nodes.iter().map(|it| (it.step, it.position))) {
            known[(step - self.first) as usize] = Some(position);
        }
        self.positions = vec![0.0; known.len()];
        // A gathered delivery lies at a later event, which a partition must not follow.
        let drawn: BTreeSet<u32> = self.nodes.iter().map(|node| node.step).collect();
        let (mut latest, mut by_process) = (0.0_f64, BTreeMap::new());
        for event in events {
            let index = (event.step - self.first) as usize;
            let own = by_process.entry(event.process).or_insert(0.0_f64);
            let hidden = if event.process.is_some() { *own } else { latest + JUST_AFTER };
            let position = known[index].unwrap_or(hidden);
            *own = own.max(position);
            if drawn.contains(&event.step) {
                latest = latest.max(position);
            }
            self.positions[index] = position;
        }
    }
}

/// Takes the fullest selection that fits the width, or else the sparest, and stretches it.
fn by_causality(
    run: DiagramInput<'_>,
    events: &[&EventView],
    options: PlanOptions<'_>,
) -> DiagramPlan {
    let graph = select::EventGraph::new(run, events, options);
    let mut plan = DiagramPlan::default();
    let details = [select::Detail::Unused, select::Detail::Minor, select::Detail::Essential];
    // A run of several hundred steps is either too long in any case, or mostly minor messages.
    let skipped = if events.len() > 200 { 2 } else { 0 };
    let end_room = end_room(run, options);
    let place = |detail, brevity| {
        let plan = columns::place(run, &graph, &graph.select(detail), brevity, options);
        DiagramPlan { length: plan.length + (end_room - 4.0).max(0.0), end_room, ..plan }
    };
    let brevity = if options.is_wordless { Brevity::Wordless } else { Brevity::Full };
    for detail in details.into_iter().skip(skipped) {
        plan = place(detail, brevity);
        let is_cluttered = detail == select::Detail::Unused && plan.arrows.len() > FEW_ARROWS;
        if plan.length <= options.width && !is_cluttered {
            break;
        }
    }
    let may_shorten = options.is_figure && !options.time.is_down() && brevity == Brevity::Full;
    if plan.length > options.width && may_shorten && run.view.value_bands.is_some() {
        let may_omit_labels = plan.arrows.len() > ValueBands::FEW_MESSAGES;
        let shorter = [Brevity::ShortBands, Brevity::ShortArrows].into_iter();
        let shorter = shorter.chain(may_omit_labels.then_some(Brevity::FewArrows));
        let mut plans = shorter.map(|brevity| place(select::Detail::Essential, brevity));
        plan = plans.find(|it| it.length <= options.width).unwrap_or(plan);
    }
    let stubs = plan.arrows.iter().filter(|arrow| arrow.has_planned_stub());
    let crosses = stubs.map(|arrow| plan.nodes[arrow.from].position + arrow.stub_length);
    let positions = || plan.nodes.iter().map(|node| node.position).chain(crosses.clone());
    let (first, last) = (positions().fold(plan.length, f64::min), positions().fold(0.0, f64::max));
    let spare = options.width - plan.length;
    let fits = |by: &f64| (last - first) * (by - 1.0) <= spare;
    let is_programs_figure = run.view.value_bands.is_some() && options.is_figure;
    let least_down = if is_programs_figure { 1.0 } else { MAX_STRETCH_DOWN };
    let most_down = (MIN_LENGTH_DOWN / plan.length.max(1.0)).clamp(least_down, STRETCHES[0]);
    let most = if options.time.is_down() { most_down } else { STRETCHES[0] };
    let by = match options.is_figure {
        true => (1.0 + (spare - 1.0) / (last - first).max(1.0)).clamp(1.0, most),
        false => STRETCHES.into_iter().find(fits).unwrap_or(1.0),
    };
    for end in &mut plan.band_ends {
        *end += (end.min(last) - first).max(0.0) * (by - 1.0);
    }
    plan.length += (last - first).max(0.0) * (by - 1.0);
    plan.nodes.iter_mut().for_each(|node| node.position = first + (node.position - first) * by);
    for arrow in plan.arrows.iter_mut().filter(|arrow| arrow.has_planned_stub()) {
        arrow.stub_length *= by;
    }
    route::bend_arrows(run, &mut plan, options);
    plan
}

/// Returns the room that the marks of a violation need after the lines.
fn end_room(run: DiagramInput<'_>, options: PlanOptions<'_>) -> f64 {
    match run.failure() {
        Some(failure) if failure.is_liveness && options.time.is_down() => {
            BRACKET_ROOM + ENDING_ROOM
        }
        Some(failure) if failure.is_liveness || !failure.processes.is_empty() => BRACKET_ROOM,
        _ if options.cited.is_empty() => 0.0,
        _ => BRACKET_ROOM,
    }
}
