//! Positions of a run's events and arrows, shared by drawing and hit testing.

use super::camera::{Camera, DEFAULT_STEP_SPACING, RunExtent};
use super::event_cache::{EventCache, EventChunk};
use super::plan::{ArrowText, DiagramPlan, PlanArrow, PlanNode, PlanOptions};
use crate::scene::geometry::{Point, Rect, lerp, unit_direction};
use crate::scene::id_spaces::id_space_of;
use crate::scene::labels::value_look;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::link::figure::hides_process;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{
    BandFailure, BandToken, DiagramAxis, EventKind, EventLabel, EventMessage, EventView,
    MessageView, RoleKind, RunView,
};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The distance between steps, in pixels, below which single events cannot be distinguished.
const MIN_DETAIL_SPACING: f64 = 2.4;

/// The maximum number of arrows drawn when zoomed out.
const MAX_ARROWS: f64 = 800.0;

/// Half the size of the room for the cross that ends a lost message.
pub const CROSS_RADIUS: f64 = 6.0;

/// Data about a run that is computed once and reused for every frame.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutCache {
    /// The diagram row of each process, indexed by process ID.
    rows: Vec<Option<usize>>,
    /// The process in each row.
    order: Vec<u32>,
    /// The kinds of message and the processes that are left out.
    hidden: Vec<String>,
    /// The indexes into `RunView::messages` of the messages that no loaded event delivers or loses.
    in_transit: Vec<usize>,
    /// The steps that the plan covers: by default, those around the current one.
    pub planned_steps: RangeInclusive<u32>,
    /// The events and arrows on an axis that does not show all.
    pub plan: DiagramPlan,
    steps: u32,
    lamport: u32,
    time: u64,
}

impl LayoutCache {
    pub fn new(view: &RunView, events: &EventCache) -> Self {
        let most = view.processes.iter().map(|process| process.id as usize + 1).max();
        let rows = vec![None; most.unwrap_or(0)];
        let order = match id_space_of(view).filter(|space| space.nodes.len() == rows.len()) {
            Some(space) => space.order(),
            None => view.processes.iter().map(|process| process.id).collect(),
        };

        let known = events.chunks().map(|(_, chunk)| (chunk.lamport_range.1, chunk.time_range.1));
        let (lamport, time) =
            known.fold((1, 1), |(l, t), (lamport, time)| (l.max(lamport), t.max(time)));
        let time = time.max(view.now);
        let steps = view.steps.max(view.step);
        let in_transit = undelivered_messages(view, events);
        let last_planned = view.value_bands.as_ref().map_or(steps, |bands| bands.last.min(steps));
        let mut cache = Self {
            rows,
            in_transit,
            planned_steps: DiagramPlan::window(view.step, last_planned),
            order: Vec::new(),
            hidden: Vec::new(),
            plan: DiagramPlan::default(),
            steps,
            lamport,
            time,
        };
        cache.set_order(order);
        cache
    }

    /// Leaves out kinds of message and processes, such as `p4`, unless no process would remain.
    pub fn hiding(mut self, hidden: &[String]) -> Self {
        let shown = self.order.iter().copied().filter(|p| !hides_process(hidden, *p));
        let shown: Vec<u32> = shown.collect();
        if !shown.is_empty() {
            self.set_order(shown);
        }
        Self { hidden: hidden.to_vec(), ..self }
    }

    /// Leaves out the messages that a program or a script never delivers, except those that are held,
    /// and those that might have prevented a violation. `cited` are the steps that its verdict cites.
    pub(crate) fn hide_undelivered(&mut self, view: &RunView, events: &EventCache, cited: &[u32]) {
        let cited = cited.iter().filter_map(|step| events.get(step));
        let timeouts: Vec<_> = cited.filter(|event| event.kind == EventKind::Timer).collect();

        // A note may say that a process acts before a message reaches it.
        let noted = view.script.points.iter().filter_map(|note| events.get(&note.step)?.process);
        let noted: Vec<u32> = noted.collect();

        self.in_transit.retain(|index| {
            let MessageView { id, from, to, held, sent_step, .. } = &view.messages[*index];
            let is_needed = match &view.value_bands {
                Some(bands) => {
                    let label = bands.message(id, *sent_step);
                    let is_relevant = label.is_some_and(|it| it.is_relevant);
                    *sent_step < view.step && is_relevant || noted.contains(to)
                }
                None if !view.undelivered.contains(id) => true,
                // A process times out because its request or the reply is still on its way.
                None => timeouts.iter().any(|timeout| {
                    let is_involved = [Some(*from), Some(*to)].contains(&timeout.process);
                    is_involved && *sent_step < timeout.step
                }),
            };
            *held || is_needed
        });
    }

    /// Returns the number of process lines.
    pub fn rows(&self) -> usize {
        self.order.len()
    }

    fn set_order(&mut self, order: Vec<u32>) {
        self.rows.fill(None);
        for (row, process) in order.iter().enumerate() {
            self.rows[*process as usize] = Some(row);
        }
        self.order = order;
    }

    /// Adds the plan that `options.axis` needs, if any.
    pub fn planned(
        mut self,
        view: &RunView,
        events: &EventCache,
        options: PlanOptions<'_>,
    ) -> Self {
        if options.axis.shows_all() {
            return self;
        }
        // Papers draw the clients above the servers.
        let role_of = |p: &u32| Some(view.process(*p)?.role.as_ref()?.kind);
        let initial = events.get(&0).map_or(&[][..], |start| &start.labels);
        let replicas = || initial.iter().filter(|it| it.bar.is_some()).map(|it| it.process);
        let lacks_replica = |p: &u32| replicas().count() > 0 && replicas().all(|it| it != *p);
        let is_client = |p: &u32| role_of(p) == Some(RoleKind::Client) || lacks_replica(p);
        if ViewKind::Phases.is_available(view) {
            let (clients, servers): (Vec<u32>, Vec<u32>) =
                self.order.iter().partition(|p| is_client(p));
            self.set_order([clients, servers].concat());
        } else if options.is_figure && self.order.iter().filter(|p| is_client(p)).count() > 1 {
            // With the servers between them, the arrows of clients cross fewer bars.
            let mut order = self.order.clone();
            let first = order.iter().position(is_client).unwrap_or(0);
            order[..=first].rotate_right(1);
            self.set_order(order);
        }
        let run = DiagramInput { view, events, cache: &self, reordering: None };
        self.plan = DiagramPlan::new(run, options);
        self
    }
}

/// Returns the indexes of the messages in transit that no later loaded event delivers or loses.
fn undelivered_messages(view: &RunView, events: &EventCache) -> Vec<usize> {
    let mut open: BTreeSet<&str> =
        view.messages.iter().map(|message| &*message.id).compact_collect();
    for (_, event) in events.range(view.step.saturating_add(1)..) {
        let lost = event.sends.iter().filter(|message| message.lost.is_some());
        for message in event.received.iter().chain(lost) {
            open.remove(&*message.id);
        }
    }
    let is_open = |(_, message): &(usize, &MessageView)| {
        message.from != message.to && open.contains(&*message.id)
    };
    view.messages.iter().enumerate().filter(is_open).map(|(index, _)| index).collect()
}

/// A reordering of a run's events in which all events inside a consistent cut come first. The proof
/// of Theorem 1 of Chandy and Lamport (1985) reaches it by swapping adjacent events. No process can
/// distinguish it from the real order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CutReordering {
    /// The new position of each step.
    pub(crate) positions: Vec<u32>,
    /// The position of the last event inside the cut.
    pub(crate) boundary: u32,
}

impl CutReordering {
    /// Returns the position of a step after the reordering.
    pub fn position(&self, step: u32) -> f64 {
        f64::from(self.positions.get(step as usize).copied().unwrap_or(step))
    }
}

/// The data from which a space-time diagram is drawn.
#[derive(Clone, Copy)]
pub struct DiagramInput<'a> {
    /// The run at the current step.
    pub view: &'a RunView,
    pub events: &'a EventCache,
    pub cache: &'a LayoutCache,
    /// An animated reordering of the events, with its progress from 0 to 1.
    pub reordering: Option<(&'a CutReordering, f64)>,
}

impl<'a> DiagramInput<'a> {
    /// Returns the length of the run along an axis.
    pub fn extent(&self, axis: DiagramAxis) -> RunExtent {
        let steps = f64::from(self.cache.steps.max(1));
        let units = match axis {
            DiagramAxis::Order => steps,
            DiagramAxis::Lamport => f64::from(self.cache.lamport),
            DiagramAxis::Time => self.cache.time as f64,
            DiagramAxis::Causal => {
                let units = self.cache.plan.length.max(DEFAULT_STEP_SPACING);
                return RunExtent { steps: units / DEFAULT_STEP_SPACING, units };
            }
        };
        RunExtent { steps, units }
    }

    /// Returns the failure of a program, if it is among the planned steps.
    pub(crate) fn failure(&self) -> Option<&'a BandFailure> {
        let failure = self.view.value_bands.as_ref()?.failure.as_ref()?;
        self.cache.planned_steps.contains(&failure.step).then_some(failure)
    }

    /// Returns the messages in transit that no loaded event delivers or loses.
    pub fn in_transit(&self) -> impl Iterator<Item = &'a MessageView> + use<'a> {
        let messages = &self.view.messages;
        self.cache.in_transit.iter().filter_map(move |index| messages.get(*index))
    }

    /// Returns the step of each event that is drawn on a process line, in view or not.
    pub fn drawn_steps(&self, axis: DiagramAxis) -> Vec<u32> {
        if !axis.shows_all() {
            return self.cache.plan.nodes.iter().map(|node| node.step).collect();
        }
        let shown = self.events.values().filter(|event| !self.hides_event(event));
        let on_lines =
            shown.filter(|event| event.process.is_some() || event.kind == EventKind::Start);
        on_lines.map(|event| event.step).collect()
    }

    /// Returns the index of the diagram row that shows a process.
    pub fn row(&self, process: u32) -> Option<usize> {
        self.cache.rows.get(process as usize).copied().flatten()
    }

    /// Returns the position of a step on an axis, if it is known.
    pub fn step_axis_position(&self, axis: DiagramAxis, step: u32) -> Option<f64> {
        match axis {
            DiagramAxis::Order => Some(self.order_position(step)),
            _ => self.events.get(&step).map(|event| self.event_axis_position(axis, event)),
        }
    }

    /// Returns the position of an event on an axis.
    pub fn event_axis_position(&self, axis: DiagramAxis, event: &EventView) -> f64 {
        match axis {
            DiagramAxis::Order => self.order_position(event.step),
            DiagramAxis::Lamport => f64::from(event.lamport),
            DiagramAxis::Time => event.time as f64,
            DiagramAxis::Causal => self.cache.plan.position(event.step),
        }
    }

    /// Returns the position of a step in step order, allowing for an animated reordering.
    fn order_position(&self, step: u32) -> f64 {
        let here = f64::from(step);
        self.reordering
            .map_or(here, |(straight, part)| here + (straight.position(step) - here) * part)
    }

    /// Returns the position of the current step on an axis.
    pub fn current_position(&self, axis: DiagramAxis) -> f64 {
        match axis {
            DiagramAxis::Time => self.view.now as f64,
            _ => self.step_axis_position(axis, self.view.step).unwrap_or_default(),
        }
    }

    /// Returns the position of the end of the known run on an axis.
    pub fn end_position(&self, axis: DiagramAxis) -> f64 {
        self.extent(axis).units
    }

    /// Returns the ID of the process shown in a diagram row.
    pub fn process_at(&self, row: usize) -> Option<u32> {
        self.cache.order.get(row).copied()
    }

    /// True if messages of this kind are left out.
    pub(crate) fn hides_kind(&self, kind: &str) -> bool {
        self.cache.hidden.iter().any(|hidden| hidden == kind)
    }

    /// True if a message's kind, its sender or its receiver is left out.
    pub(crate) fn hides_message(&self, message: &EventMessage) -> bool {
        self.hides_kind(&message.kind) || self.row(message.from).and(self.row(message.to)).is_none()
    }

    /// True for an event of a hidden process, and for a timer or delivery that has nothing to show
    /// but hidden messages.
    pub(crate) fn hides_event(&self, event: &EventView) -> bool {
        let is_blank =
            |it: &EventLabel| it.text.is_empty() && it.bar.is_none() && it.note.is_none();
        event.process.is_some_and(|process| self.row(process).is_none())
            || !self.cache.hidden.is_empty()
                && matches!(event.kind, EventKind::Timer | EventKind::Deliver | EventKind::Lost)
                && event.labels.iter().all(is_blank)
                && event.received.iter().chain(&event.sends).all(|it| self.hides_message(it))
    }
}

/// The way in which a message's arrow ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ArrowEnd {
    #[default]
    Arrives,
    /// The message finds its receiver crashed.
    LostAtReceiver,
    /// The message is lost when it is sent or in transit.
    LostInTransit,
    /// The message is in transit. The flag is true if the user has blocked its delivery.
    InTransit(bool),
}

impl ArrowEnd {
    pub fn is_lost(self) -> bool {
        matches!(self, Self::LostAtReceiver | Self::LostInTransit)
    }

    /// Returns the y coordinate at which an arrow between two lines ends. One that does not get there
    /// ends in the gap before its receiver, so that it points at no other process.
    pub(crate) fn y(self, sender: f64, receiver: f64, row_height: f64) -> f64 {
        let rows_short = match self {
            Self::Arrives | Self::LostAtReceiver => 0.0,
            Self::LostInTransit => 0.5,
            Self::InTransit(_) => 0.4,
        };
        receiver - (rows_short * row_height).copysign(receiver - sender)
    }
}

/// The arrow of a message in the diagram.
#[derive(Clone, Debug, Default)]
pub struct MessageArrow<'a> {
    pub id: &'a str,
    /// The identifier of the message's kind.
    pub kind: &'a str,
    /// The point at which the message is sent.
    pub from: Point,
    /// The point at which the message arrives, is lost, or currently is.
    pub to: Point,
    /// The corners between the two ends of a curved arrow.
    pub via: Vec<Point>,
    pub sender: u32,
    /// The text on the arrow.
    pub text: Option<&'a str>,
    pub is_timestamp: bool,
    pub is_reply: bool,
    /// True if the event at which the arrow ends is in focus.
    pub is_focused: bool,
    /// The step that sent the message.
    pub sent: u32,
    /// The step in which the message arrives or is lost; the current step if it is in transit.
    pub ended: u32,
    /// The proposed value that the message carries, if any.
    pub mark: Option<u32>,
    pub end: ArrowEnd,
    /// True if a Byzantine process forged the message.
    pub forged: bool,
    /// The label with the arguments of a program's message.
    pub(crate) value_label: Option<&'a ArrowText>,
    /// The colour of the single value that a program's message carries.
    pub colour: Option<u32>,
}

impl MessageArrow<'_> {
    /// Returns the straight pieces of the arrow's line.
    pub fn pieces(&self) -> impl Iterator<Item = (Point, Point)> {
        let via = || self.via.iter().copied();
        [self.from].into_iter().chain(via()).zip(via().chain([self.to]))
    }

    /// Returns the area of the cross, if the message is lost.
    pub fn cross(&self) -> Option<Rect> {
        self.end.is_lost().then(|| Rect::square(self.to, CROSS_RADIUS))
    }

    /// True if the message is a duplicate, made by the network or by the user.
    pub fn is_duplicate(&self) -> bool {
        self.id.contains('.')
    }
}

/// The level of detail at the current zoom.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DetailLevel {
    /// The distance between two steps, in pixels.
    pub spacing: f64,
    /// The radius of an event.
    pub dot: f64,
    /// The length of an arrowhead.
    pub head: f64,
    /// True if the view is zoomed out too far to distinguish single events.
    pub is_zoomed_out: bool,
    /// Only every n-th arrow is drawn.
    pub arrow_stride: u32,
}

impl DetailLevel {
    fn new(camera: &Camera, extent: RunExtent) -> Self {
        let spacing = camera.step_spacing(extent);
        let small = camera.row_height * 0.11;
        let events = camera.plot_width() / spacing;
        // Use powers of two, so that zooming out shows a subset of the arrows shown before.
        let arrow_stride = ((events / MAX_ARROWS).ceil().max(1.0) as u32).next_power_of_two();
        Self {
            spacing,
            dot: (spacing * 0.32).clamp(1.5, 4.5).min(small),
            head: (spacing * 0.45).clamp(3.0, 8.0),
            is_zoomed_out: spacing < MIN_DETAIL_SPACING,
            arrow_stride,
        }
    }
}

/// The pixel positions of a run's events and arrows at the current zoom and scroll position.
#[derive(Clone, Copy)]
pub struct DiagramLayout<'a> {
    pub run: DiagramInput<'a>,
    pub camera: &'a Camera,
    pub detail: DetailLevel,
}

impl<'a> DiagramLayout<'a> {
    pub fn new(run: DiagramInput<'a>, camera: &'a Camera) -> Self {
        Self { run, camera, detail: DetailLevel::new(camera, run.extent(camera.axis)) }
    }

    /// Returns the number that selects the colour and shape of a value.
    pub(super) fn look(&self, mark: Option<u32>) -> Option<u32> {
        mark.map(|value| value_look(&self.run.view.values, value))
    }

    /// Returns the plan, unless the axis shows every step.
    pub fn plan(&self) -> Option<&'a DiagramPlan> {
        (!self.camera.axis.shows_all()).then_some(&self.run.cache.plan)
    }

    /// True if the diagram shows the values of a program.
    pub(super) fn has_values(&self) -> bool {
        self.plan().is_some() && self.run.view.value_bands.is_some()
    }

    /// Returns the events of the plan that are visible or nearly so, with their positions.
    pub fn visible_nodes(&self) -> impl Iterator<Item = (&'a PlanNode, Point)> + use<'a> {
        let layout = *self;
        let nodes = self.plan().into_iter().flat_map(|plan| &plan.nodes);
        let placed = nodes.map(move |node| (node, layout.node_point(node)));
        placed.filter(move |(_, Point { x, .. })| {
            (-80.0..layout.camera.size.width + 80.0).contains(x)
        })
    }

    /// Returns the area of a step's visible event, preferably of one with a label.
    pub(super) fn area_of_step(&self, step: u32) -> Option<Rect> {
        let nodes = self.visible_nodes().filter(|(node, _)| node.step == step);
        nodes.min_by_key(|(node, _)| node.label.is_none()).map(|(node, at)| node.area(at))
    }

    pub(super) fn node_point(&self, node: &PlanNode) -> Point {
        let y = self.process_y(node.process).unwrap_or_default();
        Point::new(self.camera.axis_to_x(node.position), y)
    }

    /// Returns the arrow of a message in the plan. It begins and ends at the edges of labels.
    fn planned_arrow(&self, plan: &'a DiagramPlan, arrow: &'a PlanArrow) -> MessageArrow<'a> {
        let (tail, head) = (&plan.nodes[arrow.from], arrow.to.map(|to| &plan.nodes[to]));
        let from = self.node_point(tail);
        let to = head.map(|head| self.node_point(head)).unwrap_or_else(|| {
            let line = self.process_y(arrow.target()).unwrap_or_default();
            let y = arrow.end.y(from.y, line, self.camera.row_height);
            Point::new(from.x + arrow.stub_length * self.camera.scale, y)
        });
        // An arrow meets the bar of an operation at its side.
        let side = |node: &PlanNode| {
            if node.is_in_bar { node.half.height.copysign(to.y - from.y) } else { 0.0 }
        };
        let exit = tail.values.exit(to.y - from.y);
        let entry = head.map_or(Point::ZERO, |head| head.values.entry(to.y - from.y));
        let mut path = arrow.path(
            Point::new(from.x + exit.x, from.y + exit.y + side(tail)),
            Point::new(to.x + entry.x, to.y + entry.y - head.map_or(0.0, side)),
        );
        // The painter ends an arrow short of its point by the size of a dot.
        for (node, overshoot) in [(Some(tail), 0.0), (head, self.detail.dot)] {
            let has_edge =
                |it: &&PlanNode| it.values.has_edge() || it.has_box() && self.camera.scale >= 1.0;
            if let Some(node) = node.filter(has_edge) {
                if !node.values.has_edge() {
                    let area = node.area(path[0]);
                    leave(&mut path, area);
                }
                path[0] = path[0] + unit_direction(path[1], path[0]) * overshoot;
            }
            path.reverse();
        }
        let first_argument = arrow.tokens.split(|it| it.is_secondary).next().unwrap_or_default();
        MessageArrow {
            id: &arrow.id,
            kind: &arrow.kind,
            from: path[0],
            to: path[path.len() - 1],
            via: path[1..path.len() - 1].to_vec(),
            sender: tail.process,
            text: arrow.text.as_deref(),
            is_timestamp: arrow.is_timestamp,
            is_reply: arrow.is_reply,
            is_focused: head.is_some_and(|head| head.is_focused),
            sent: tail.step.min(arrow.ended),
            ended: arrow.ended,
            mark: arrow.mark,
            end: arrow.end,
            forged: arrow.forged,
            value_label: arrow.value_label.as_ref(),
            colour: BandToken::single_colour(first_argument)
                .or_else(|| BandToken::single_colour(&arrow.tokens)),
        }
    }

    /// Returns the x coordinate of a step.
    pub fn step_x(&self, step: u32) -> Option<f64> {
        self.run.step_axis_position(self.camera.axis, step).map(|unit| self.camera.axis_to_x(unit))
    }

    /// Returns the x coordinate of an event.
    pub fn event_x(&self, event: &EventView) -> f64 {
        self.camera.axis_to_x(self.run.event_axis_position(self.camera.axis, event))
    }

    /// Returns the y coordinate of a process's line.
    pub fn process_y(&self, process: u32) -> Option<f64> {
        self.run.row(process).map(|row| self.camera.row_to_y(row))
    }

    /// Returns the pixel position of an event. An event that belongs to no process is in the top
    /// margin.
    pub fn event_point(&self, event: &EventView) -> Point {
        let y = event.process.and_then(|process| self.process_y(process));
        Point::new(self.event_x(event), y.unwrap_or(self.camera.margins.above * 0.5))
    }

    /// Returns the x coordinate of the current step.
    pub fn current_x(&self) -> f64 {
        self.camera.axis_to_x(self.run.current_position(self.camera.axis))
    }

    /// Returns the minimum and maximum axis position of the events in a chunk.
    fn units(&self, number: u32, chunk: &EventChunk) -> (f64, f64) {
        match self.camera.axis {
            DiagramAxis::Order if self.run.reordering.is_some() => {
                (0.0, self.run.end_position(DiagramAxis::Order))
            }
            DiagramAxis::Order => {
                let first = f64::from(number * super::event_cache::STEPS_PER_CHUNK);
                (first, first + f64::from(super::event_cache::STEPS_PER_CHUNK))
            }
            DiagramAxis::Lamport => {
                (f64::from(chunk.lamport_range.0), f64::from(chunk.lamport_range.1))
            }
            DiagramAxis::Time => (chunk.time_range.0 as f64, chunk.time_range.1 as f64),
            DiagramAxis::Causal => (0.0, self.run.cache.plan.length),
        }
    }

    /// Returns the visible events, plus a few just outside the view.
    pub fn visible_events(&self) -> Box<dyn Iterator<Item = &'a EventView> + 'a> {
        let layout = *self;
        if self.plan().is_some() {
            let steps = self.visible_nodes().map(|(node, _)| node.step);
            return Box::new(steps.filter_map(move |step| Some(&**layout.run.events.get(&step)?)));
        }
        let (from, to) = layout.camera.visible_axis_range();
        // The ring or badge of an event just outside the view may still be visible.
        let edge = 12.0 / layout.camera.scale;
        let chunks = layout.run.events.chunks().filter(move |(number, chunk)| {
            let (least, most) = layout.units(*number, chunk);
            most >= from - edge && least <= to + edge
        });
        Box::new(chunks.flat_map(|(_, chunk)| chunk.events()).filter(move |event| {
            let unit = layout.run.event_axis_position(layout.camera.axis, event);
            unit >= from - edge && unit <= to + edge && !layout.run.hides_event(event)
        }))
    }

    /// Returns the arrows that are visible or nearly so.
    pub fn visible_arrows(&self) -> Box<dyn Iterator<Item = MessageArrow<'a>> + 'a> {
        let layout = *self;
        let (from, to) = layout.camera.visible_axis_range();
        if let Some(plan) = self.plan() {
            let is_visible = move |arrow: &&PlanArrow| {
                let start = plan.nodes[arrow.from].position;
                let end = arrow.to.map_or(start + arrow.stub_length, |to| plan.nodes[to].position);
                start <= to && end >= from
            };
            let arrows = plan.arrows.iter().filter(is_visible);
            return Box::new(arrows.map(move |arrow| layout.planned_arrow(plan, arrow)));
        }
        let chunks = layout.run.events.chunks().filter(move |(number, chunk)| {
            let (_, most) = layout.units(*number, chunk);
            let sent = match layout.camera.axis {
                // Lamport time does not grow with the steps.
                DiagramAxis::Lamport => None,
                DiagramAxis::Order if layout.run.reordering.is_some() => None,
                axis => layout.run.step_axis_position(axis, chunk.earliest_send),
            };
            chunk.earliest_send < u32::MAX && most >= from && sent.is_none_or(|sent| sent <= to)
        });
        let events = chunks.flat_map(|(_, chunk)| chunk.events());
        let ended = events.flat_map(move |event| {
            let arrived =
                event.received.iter().filter_map(move |message| layout.arrival(event, message));
            let lost = event.sends.iter().filter(|message| message.lost.is_some());
            arrived.chain(lost.filter_map(move |message| layout.loss(event, message)))
        });
        let left = layout.camera.axis_to_x(from) - 8.0;
        let right = layout.camera.axis_to_x(to) + 8.0;
        Box::new(ended.chain(layout.in_transit_arrows()).filter(move |arrow| {
            arrow.from.x <= right && arrow.to.x >= left && !layout.run.hides_kind(arrow.kind)
        }))
    }

    fn arrival(&self, event: &'a EventView, message: &'a EventMessage) -> Option<MessageArrow<'a>> {
        if message.from == message.to {
            return None;
        }
        let from = Point::new(self.step_x(message.sent_step)?, self.process_y(message.from)?);
        let fate = match message.lost {
            Some(_) if message.is_receiver_down => ArrowEnd::LostAtReceiver,
            Some(_) => ArrowEnd::LostInTransit,
            None => ArrowEnd::Arrives,
        };
        let y = fate.y(from.y, self.process_y(message.to)?, self.camera.row_height);
        let to = Point::new(self.event_x(event), y);
        Some(self.arrow(message, from, to, event.step, fate))
    }

    /// Returns the arrow of a message that was lost when sent or dropped in transit.
    fn loss(&self, event: &'a EventView, message: &'a EventMessage) -> Option<MessageArrow<'a>> {
        let from = Point::new(self.step_x(message.sent_step)?, self.process_y(message.from)?);
        let reach = self.event_x(event).max(from.x + self.detail.spacing.max(4.0) * 1.5);
        let part = if message.sent_step == event.step { 0.45 } else { 0.75 };
        let y =
            ArrowEnd::LostInTransit.y(from.y, self.process_y(message.to)?, self.camera.row_height);
        let to = Point::new(from.x + (reach - from.x) * part, y);
        Some(self.arrow(message, from, to, event.step, ArrowEnd::LostInTransit))
    }

    fn arrow(
        &self,
        message: &'a EventMessage,
        from: Point,
        to: Point,
        ended: u32,
        end: ArrowEnd,
    ) -> MessageArrow<'a> {
        MessageArrow {
            id: &message.id,
            kind: &message.kind,
            from,
            to,
            sender: message.from,
            text: message.label.text.as_deref(),
            is_timestamp: message.label.is_timestamp,
            is_reply: message.label.is_reply,
            sent: message.sent_step,
            ended,
            mark: message.mark,
            end,
            forged: message.forged,
            ..MessageArrow::default()
        }
    }

    /// Returns the arrows of the messages in transit, drawn towards their receivers up to the
    /// current step.
    fn in_transit_arrows(&self) -> impl Iterator<Item = MessageArrow<'a>> + use<'a> {
        let layout = *self;
        let view = layout.run.view;
        let reach = layout.current_x() + layout.detail.spacing.clamp(6.0, 40.0) * 0.75;
        layout.run.in_transit().filter_map(move |message| {
            let from =
                Point::new(layout.step_x(message.sent_step)?, layout.process_y(message.from)?);
            let goal = Point::new(reach.max(from.x + 6.0), layout.process_y(message.to)?);
            Some(MessageArrow {
                id: &message.id,
                kind: &message.kind,
                from,
                to: lerp(from, goal, 0.8),
                sender: message.from,
                sent: message.sent_step,
                ended: view.step,
                mark: message.mark,
                end: ArrowEnd::InTransit(message.held),
                forged: message.forged,
                ..MessageArrow::default()
            })
        })
    }
}

/// Moves the start of a path to where it leaves a box around that start.
fn leave(path: &mut Vec<Point>, area: Rect) {
    let is_inside = |at: Point| area.distance_to(at) == 0.0;
    let Some(outside) = path.iter().position(|at| !is_inside(*at)).filter(|it| *it > 0) else {
        return;
    };
    let (mut near, mut far) = (path[outside - 1], path[outside]);
    for _ in 0..9 {
        let middle = lerp(near, far, 0.5);
        *if is_inside(middle) { &mut near } else { &mut far } = middle;
    }
    path.splice(..outside, [near]);
}
