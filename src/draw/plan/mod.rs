//! The plan of a labelled diagram: the events and messages that matter, and their positions.
//!
//! [`select`] chooses them, [`columns`] spaces them by causality, and [`route`] bends arrows around
//! labels. [`phases`] arranges one instance of a protocol by the kinds of its messages instead.
//! Positions along time are in pixels at a zoom of 1.

mod columns;
mod phases;
mod route;
mod select;

pub(crate) use route::crosses;
pub(crate) use select::main_label;

use crate::clocks::Timestamps;
use crate::layout::{ArrowEnd, DiagramInput};
use crate::shape::Point;
use crate::stage::text_width;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, EventLabel, EventView, LabelTone};
use std::ops::RangeInclusive;

/// The number of steps that a plan covers at most, so that its cost does not grow with the run.
const WINDOW: u32 = 768;

/// The number of steps by which the window moves at a time.
const WINDOW_STRIDE: u32 = 256;

/// The factors by which a short run is stretched. With few of them, events rarely move.
const STRETCHES: [f64; 8] = [4.0, 3.2, 2.5, 2.0, 1.6, 1.3, 1.15, 1.0];

/// With more arrows than this, deliveries that lead to nothing are left out.
const FEW_ARROWS: usize = 14;

/// The length along time of an arrow whose message has not arrived.
pub(crate) const STUB_LENGTH: f64 = 30.0;

/// The circumstances for which a diagram is planned.
#[derive(Clone, Copy)]
pub struct PlanOptions<'a> {
    pub axis: DiagramAxis,
    /// The width that the events should fill.
    pub width: f64,
    pub row_height: f64,
    /// The steps that must be drawn.
    pub focus: &'a [u32],
    pub clocks: &'a Timestamps,
    /// The instance that a phase figure shows; `None` for the one in progress.
    pub instance: Option<&'a str>,
    pub language: Language,
}

/// An event that is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlanNode {
    pub step: u32,
    pub process: u32,
    pub position: f64,
    pub label: Option<EventLabel>,
    pub is_focused: bool,
}

/// A message that is drawn.
#[derive(Clone, Debug, PartialEq)]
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
    pub mark: Option<u32>,
    pub forged: bool,
    pub is_minor: bool,
    /// True if the message carries another value than most in its phase figure.
    pub is_conflicting: bool,
    /// The control points of a curve, as fractions of the way along time and across the lines.
    pub bend: Option<[Point; 2]>,
}

/// The heading of a column of a phase figure.
#[derive(Clone, Debug, PartialEq)]
pub struct PhaseHeading {
    pub kind: String,
    pub title: String,
    pub about: String,
    pub span: (f64, f64),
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
    pub headings: Vec<PhaseHeading>,
    /// The instances that a phase figure can show, in the order in which they began.
    pub instances: Vec<String>,
    /// The index of the instance that is shown.
    pub instance: usize,
}

impl DiagramPlan {
    pub fn new(run: DiagramInput<'_>, options: PlanOptions<'_>) -> Self {
        let steps = run.cache.planned_steps.clone();
        let events: Vec<&EventView> =
            run.events.range(steps.clone()).map(|(_, it)| &**it).collect();
        let mut plan = match options.axis {
            DiagramAxis::Phase => phases::arrange(run, &events, options),
            _ => by_causality(run, &events, options),
        };
        plan.first = *steps.start();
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
        let index = step.checked_sub(self.first);
        index
            .map_or(0.0, |index| self.positions.get(index as usize).copied().unwrap_or(self.length))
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
        let (mut latest, mut by_process) = (0.0_f64, std::collections::BTreeMap::new());
        for event in events {
            let index = (event.step - self.first) as usize;
            let own = by_process.entry(event.process).or_insert(0.0_f64);
            let hidden = if event.process.is_some() { *own } else { latest + 14.0 };
            let position = known[index].unwrap_or(hidden);
            *own = own.max(position);
            latest = latest.max(known[index].unwrap_or(0.0));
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
    for detail in details.into_iter().skip(skipped) {
        plan = columns::place(run, &graph, &graph.select(detail), options.row_height);
        let is_cluttered = detail == select::Detail::Unused && plan.arrows.len() > FEW_ARROWS;
        if plan.length <= options.width && !is_cluttered {
            break;
        }
    }
    let positions = || plan.nodes.iter().map(|node| node.position);
    let (first, last) = (positions().fold(plan.length, f64::min), positions().fold(0.0, f64::max));
    let spare = options.width - plan.length;
    let fits = |by: &f64| (last - first) * (by - 1.0) <= spare;
    let by = STRETCHES.into_iter().find(fits).unwrap_or(1.0);
    plan.length += (last - first).max(0.0) * (by - 1.0);
    plan.nodes.iter_mut().for_each(|node| node.position = first + (node.position - first) * by);
    route::bend_arrows(run, &mut plan, options);
    plan
}

/// Returns the font size of a label.
pub(crate) fn font_size(label: &EventLabel) -> f64 {
    match label.tone {
        LabelTone::Clock if label.text.len() <= 4 => 17.0,
        LabelTone::Clock => 14.0,
        _ => 12.0,
    }
}

/// Returns half the width and height of an event with this label.
pub(crate) fn half_size(label: Option<&EventLabel>) -> Point {
    let Some(label) = label.filter(|it| !it.text.is_empty()) else {
        let radius = if label.is_some_and(|it| it.mark.is_some()) { 8.0 } else { 4.5 };
        return (radius, radius);
    };
    let size = font_size(label);
    let down = if size > 14.0 { 17.0 } else { size * 0.5 + 4.5 };
    ((text_width(&label.text, size) * 0.53 + 6.0).max(down), down)
}
