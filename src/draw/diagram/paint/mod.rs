//! Lamport's space-time diagram: a line per process and an arrow per message, with time running to
//! the right or down.
//!
//! Lines and arrows are laid out with time along x, and turned as they are added. Words stay upright.

mod drag;
mod failure;
mod margins;
mod notes;
mod sequence;
mod values;
mod wording;

use super::bars::{Bar, BarResult, half_thickness, visible_bars};
use super::camera::Camera;
use super::clocks::Timestamps;
use super::cut::Cut;
use super::event_cache::{CausalCone, CausalRelation};
use super::layout::{ArrowEnd, DiagramInput, DiagramLayout, MessageArrow};
use super::plan::PlanNode;
use super::words::Words;
use crate::scene::geometry::{Point, Rect, Size, lerp, point_before_end, unit_direction};
use crate::scene::labels::phase_of;
use crate::scene::shape::{
    Primitive, Shape, arrowhead_shape, cross, diamond, end_bar_shape, parallel_line, square,
    triangle, value_shape, zigzag,
};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{BarTone, EventKind, EventView, StatusChange};
use std::collections::BTreeMap;

/// The amplitude of the zigzag that marks Byzantine processes and forged messages.
const ZIGZAG_SIZE: f64 = 2.4;

/// The highlights and optional layers of a space-time diagram.
#[derive(Clone, Copy, Debug, Default)]
pub struct DiagramHighlights<'a> {
    /// The event under the pointer, with its causal past and future.
    pub cone: Option<&'a CausalCone>,
    /// The steps highlighted as evidence for a property being satisfied or violated.
    pub witness_steps: &'a [u32],
    /// The steps in focus. If there are any, all others are dimmed.
    pub focus: &'a [u32],
    /// The last step that an alternative shares with its original. Up to it, all but evidence is dimmed.
    pub fork: Option<u32>,
    /// True to give each shape the step at which it appears, for a recording.
    pub is_recorded: bool,
    /// The ID of the selected message.
    pub selected: Option<&'a str>,
    /// The preview of the message arrow that the user is dragging.
    pub drag_preview: Option<&'a DragPreview>,
    /// The timestamps that label the events, from the logical clocks that the user selected.
    pub clocks: Option<&'a Timestamps>,
    /// True if timestamps are hidden, except at the event under the pointer.
    pub hide_timestamps: bool,
    /// The cut to draw: a line that divides each process's events into past and future.
    pub cut: Option<&'a Cut>,
    /// True to mark the current step. False for a static picture that ends at that step.
    pub show_current_step: bool,
}

/// The preview of a message arrow that the user is dragging to another arrival step.
#[derive(Clone, Debug, PartialEq)]
pub struct DragPreview {
    pub message: String,
    /// The x coordinate of the arrow's tail.
    pub tail: f64,
    pub from: u32,
    pub to: u32,
    /// The x coordinate of the arrow's head.
    pub x: f64,
    /// True if the message cannot arrive at the step under the pointer.
    pub is_blocked: bool,
    /// A label that says what would happen, or why the move is impossible.
    pub label: String,
}

/// Draws the space-time diagram of a run for the viewport `camera`. Returns the shapes in painting
/// order.
pub fn draw_diagram(
    run: DiagramInput<'_>,
    camera: &Camera,
    marks: &DiagramHighlights<'_>,
) -> Vec<Shape> {
    paint(run, camera, marks).shapes
}

/// A drawn diagram, in the coordinates of the screen.
pub struct Painting {
    pub shapes: Vec<Shape>,
    /// The indexes of the shapes at which the bars, the arrows and the words begin.
    pub layers: [usize; 3],
    /// The areas of the words between the margins.
    pub word_areas: Vec<Rect>,
    pub dropped_words: Vec<String>,
}

/// Draws the diagram like [`draw_diagram`], and also tells where its layers and words are.
pub fn paint(run: DiagramInput<'_>, camera: &Camera, marks: &DiagramHighlights<'_>) -> Painting {
    let layout = DiagramLayout::new(run, camera);
    let mut drawing = DiagramPainter { layout, marks, shapes: Vec::new() };
    drawing.blocked_area();
    drawing.trace_backgrounds();
    let walls = drawing.placed_walls();
    drawing.walls(&walls);
    drawing.process_lines();
    drawing.trace_marks();
    let bars = visible_bars(layout, drawing.end());
    let mut layers = [0; 3];
    drawing.bars(&bars, true);
    layers[0] = drawing.shapes.len();
    drawing.bars(&bars, false);
    let segments = drawing.segments();
    drawing.bands(&segments);
    layers[1] = drawing.shapes.len();
    let arrows = drawing.message_arrows();
    drawing.events();
    let lines = drawing.points();
    layers[2] = drawing.shapes.len();
    let (word_areas, dropped_words) =
        drawing.annotate(&arrows, &bars, &segments, &walls, lines, &mut layers);
    drawing.timestamps();
    drawing.cut();
    drawing.drag_preview();
    drawing.margins();
    Painting { shapes: drawing.shapes, layers, word_areas, dropped_words }
}

struct DiagramPainter<'a> {
    layout: DiagramLayout<'a>,
    marks: &'a DiagramHighlights<'a>,
    shapes: Vec<Shape>,
}

impl<'a> DiagramPainter<'a> {
    fn add(&mut self, role: ShapeRole, form: Primitive) {
        self.extend([Shape::plain(role, form)]);
    }

    fn add_line(&mut self, role: ShapeRole, from: Point, to: Point) {
        self.add(role, Primitive::Line(from, to));
    }

    /// Adds shapes whose x axis is time.
    fn extend(&mut self, shapes: impl IntoIterator<Item = Shape>) {
        for mut shape in shapes {
            shape.form.turn(self.camera().time);
            self.shapes.push(shape);
        }
    }

    /// Adds words around a point on the screen.
    fn write(&mut self, role: ShapeRole, words: &Words, at: Point) {
        self.shapes.extend(words.centred(at).map(|form| Shape::plain(role, form)));
    }

    fn camera(&self) -> &'a Camera {
        self.layout.camera
    }

    /// Returns the y coordinate of the bottom of the plot area.
    fn plot_bottom(&self) -> f64 {
        self.camera().size.height - self.camera().margins.below
    }

    /// Returns the x coordinate of the left edge of the plot area.
    fn left(&self) -> f64 {
        self.camera().margins.names
    }

    fn right(&self) -> f64 {
        self.camera().size.width
    }

    /// Returns the highlighting of an event or message that spans the steps from `began` to
    /// `ended`.
    fn tone(&self, began: u32, ended: u32) -> ShapeTone {
        let Some(cone) = self.marks.cone else {
            let view = self.layout.run.view;
            // A trace is read as a whole before it is played.
            let is_unplayed = view.trace.is_some() && view.step == 0;
            let is_later = self.marks.show_current_step && ended > view.step && !is_unplayed;
            let is_shared = self.marks.fork.is_some_and(|fork| ended <= fork)
                && !self.marks.witness_steps.contains(&ended);
            return match self.marks.focus {
                _ if is_shared && !is_later => ShapeTone::Dimmed,
                _ if self.marks.is_recorded => ShapeTone::OfStep(ended),
                _ if is_later => ShapeTone::Later,
                focus if focus.is_empty() || focus.contains(&ended) => ShapeTone::Plain,
                _ => ShapeTone::Dimmed,
            };
        };
        match (cone.relation(began), cone.relation(ended)) {
            (CausalRelation::Same, CausalRelation::Same) => ShapeTone::Plain,
            (CausalRelation::Past, CausalRelation::Past | CausalRelation::Same) => ShapeTone::Past,
            (CausalRelation::Future | CausalRelation::Same, CausalRelation::Future) => {
                ShapeTone::Future
            }
            _ => ShapeTone::Concurrent,
        }
    }

    /// Returns the tone of an event or arrow that may stand for several steps.
    fn tone_in_focus(&self, began: u32, ended: u32, is_focused: bool) -> ShapeTone {
        match self.tone(began, ended) {
            ShapeTone::Dimmed if is_focused => ShapeTone::Plain,
            tone => tone,
        }
    }

    fn node_tone(&self, node: &PlanNode) -> ShapeTone {
        self.tone_in_focus(node.step, node.step, node.is_focused)
    }

    /// Returns the x coordinate at which the process lines end.
    fn end(&self) -> f64 {
        let end = self.camera().axis_to_x(self.layout.run.end_position(self.camera().axis));
        self.layout.plan().map_or(end, |plan| (end + 8.0).max(self.right() - 6.0) - plan.end_room)
    }

    /// Returns the tone of something that lasts from a step on, which no focus dims.
    fn lasting_tone(&self, step: u32) -> ShapeTone {
        match self.tone(step, step) {
            tone @ (ShapeTone::Later | ShapeTone::OfStep(_)) => tone,
            _ => ShapeTone::Plain,
        }
    }

    /// Returns the looks that a bar has in turn: without and with its result.
    fn bar_looks<'b>(&self, bar: &'b Bar) -> Vec<(Option<&'b BarResult>, ShapeTone)> {
        let tone = |step: u32| self.lasting_tone(step);
        match bar.result.as_ref().map(|it| (it, tone(it.step))) {
            Some((result, last @ ShapeTone::OfStep(step))) if step > bar.step => {
                vec![(None, ShapeTone::During(bar.step, step)), (Some(result), last)]
            }
            Some((result, last)) if last == tone(bar.step) => vec![(Some(result), last)],
            _ => vec![(None, tone(bar.step))],
        }
    }

    /// Draws the bars of values, or else all others.
    fn bars(&mut self, bars: &[(Bar, Rect)], of_values: bool) {
        for (bar, area) in bars.iter().filter(|it| (it.0.tone == BarTone::Value) == of_values) {
            for (result, tone) in self.bar_looks(bar) {
                let shape = |role| Shape { role, tone, form: bar.outline(*area) };
                self.extend(bar.roles(result).map(shape));
            }
        }
    }

    /// Draws the linearization points, each with a line to the value of its object. Returns the lines.
    fn points(&mut self) -> Vec<(Point, Point)> {
        let (layout, camera) = (self.layout, self.camera());
        let half = |tone| half_thickness(tone, true, camera.time, camera.row_height);
        let tone = self.tone(layout.run.view.step, layout.run.view.step);
        let mut lines = Vec::new();
        for point in layout.plan().into_iter().flat_map(|plan| &plan.points) {
            let Some(y) = layout.process_y(point.process) else { continue };
            let at = Point::new(camera.axis_to_x(point.position), y + half(BarTone::Operation));
            if let Some(y) = point.object.and_then(|line| layout.process_y(line)) {
                let role = if point.sets { ShapeRole::Cursor } else { ShapeRole::Observation };
                let side = if point.sets { 1.0 } else { -1.0 };
                let end = Point::new(at.x, y + side * half(BarTone::Value));
                self.extend([Shape { role, tone, form: Primitive::Line(at, end) }]);
                lines.push((at.turned(camera.time), end.turned(camera.time)));
            }
            let form = Primitive::Circle(at, 4.0);
            self.extend([Shape { role: ShapeRole::CursorLabel, tone, form }]);
        }
        lines
    }

    // Process lines.

    fn process_lines(&mut self) {
        let rows = self.camera().rows;
        let mut turns: BTreeMap<u32, Vec<&EventView>> = BTreeMap::new();
        let mut onsets: BTreeMap<u32, &EventView> = BTreeMap::new();
        for event in self.layout.run.events.status_events() {
            if let Some(process) = event.process.filter(|_| event.turn.is_some()) {
                turns.entry(process).or_default().push(event);
            }
            for process in &event.turned {
                onsets.entry(*process).or_insert(event);
            }
        }

        let start =
            if self.layout.plan().is_some() { self.left() } else { self.camera().axis_to_x(0.0) };
        let end = self.end();
        let first = self.shapes.len();
        for row in 0..rows {
            let Some(process) = self.layout.run.process_at(row) else { continue };
            let y = self.camera().row_to_y(row);
            let (mut from, destroyed) = self.lifetime(process, start, end, y);
            let mut last_turn = None;
            for event in turns.get(&process).into_iter().flatten() {
                let x = self.layout.event_x(event);
                self.line_segment(last_turn, from, x, y);
                (from, last_turn) = (x, event.turn);
            }
            self.line_segment(last_turn, from, destroyed, y);
            let crashed_at = (last_turn == Some(StatusChange::Crash)).then_some(from);
            if let Some(onset) = onsets.get(&process) {
                let from = self.layout.event_x(onset).max(self.left());
                let to = end.min(self.right()).min(crashed_at.unwrap_or(end));
                if to > from {
                    let teeth = zigzag(Point::new(from, y), Point::new(to, y), ZIGZAG_SIZE);
                    teeth.into_iter().for_each(|tooth| self.add(ShapeRole::Byzantine, tooth));
                }
            }
            if self.marks.show_current_step {
                self.horizontal_line(ShapeRole::Unknown, end, self.right(), y);
            }
        }
        // Group shapes of the same style, so that they are drawn in one batch.
        self.shapes[first..].compact_sort_by_key(|shape| shape.role);
    }

    /// Draws a part of a process's line, in the style of the status that its last `turn` has given it.
    fn line_segment(&mut self, turn: Option<StatusChange>, from: f64, to: f64, y: f64) {
        let is_down = turn == Some(StatusChange::Crash);
        let role = if is_down { ShapeRole::ProcessDown } else { ShapeRole::ProcessUp };
        self.horizontal_line(role, from, to, y);
        if turn == Some(StatusChange::Pause) {
            self.horizontal_line(ShapeRole::Pause, from, to, y);
        }
    }

    fn horizontal_line(&mut self, role: ShapeRole, from: f64, to: f64, y: f64) {
        let from = from.max(self.left() - 10.0);
        let to = to.min(self.right() + 10.0);
        if to > from {
            self.add_line(role, Point::new(from, y), Point::new(to, y));
        }
    }

    // Messages.

    /// Draws the arrows, and returns them with their tones.
    fn message_arrows(&mut self) -> Vec<(MessageArrow<'a>, ShapeTone)> {
        let detail = self.layout.detail;
        let near = self.marks.cone.map(|cone| cone.step);
        let mut arrows = Vec::new();
        let mut drawn = Vec::new();
        for mut arrow in self.layout.visible_arrows() {
            arrow.is_focused |= self.marks.focus.contains(&arrow.ended);
            let is_chosen = self.marks.selected == Some(arrow.id);
            let touches = near == Some(arrow.sent) || near == Some(arrow.ended) || is_chosen;
            if touches || arrow.ended % detail.arrow_stride == 0 {
                let is_carried =
                    self.marks.drag_preview.is_some_and(|ghost| ghost.message == arrow.id);
                let tone = if is_carried {
                    ShapeTone::Concurrent
                } else {
                    self.tone_in_focus(arrow.sent, arrow.ended, arrow.is_focused)
                };
                self.message_arrow(&arrow, tone, is_chosen, &mut arrows);
                drawn.push((arrow, tone));
            }
        }
        arrows.compact_sort_by_key(|shape: &Shape| (shape.tone, shape.role));
        self.extend(arrows);
        drawn
    }

    /// Returns the roles of an arrow's line and head.
    fn arrow_roles(&self, arrow: &MessageArrow<'_>) -> (ShapeRole, ShapeRole) {
        let (line, head) = match phase_of(self.layout.run.view, arrow.kind) {
            Some(phase) => (ShapeRole::PhaseArrow(phase), ShapeRole::PhaseHead(phase)),
            None if let Some(value) = arrow.colour => {
                (ShapeRole::ValueArrow(value), ShapeRole::ValueHead(value))
            }
            None if arrow.is_focused => (ShapeRole::Focused, ShapeRole::Name),
            None => (ShapeRole::Arrow, ShapeRole::Head),
        };
        match arrow.end {
            ArrowEnd::InTransit(_) if self.layout.run.view.value_bands.is_some() => {
                (ShapeRole::DottedArrow, head)
            }
            ArrowEnd::InTransit(_) => (ShapeRole::InTransit, head),
            _ => (line, head),
        }
    }

    fn message_arrow(
        &self,
        arrow: &MessageArrow<'_>,
        tone: ShapeTone,
        is_chosen: bool,
        to: &mut Vec<Shape>,
    ) {
        let detail = self.layout.detail;
        let mut add = |role, form| to.push(Shape { role, tone, form });
        let from = arrow.via.last().copied().unwrap_or(arrow.from);
        let lost = arrow.end.is_lost();
        let gap = if arrow.end == ArrowEnd::Arrives { detail.dot + 1.0 } else { 0.0 };
        let end = point_before_end(from, arrow.to, gap);
        if is_chosen {
            arrow.pieces().for_each(|(a, b)| add(ShapeRole::Selected, Primitive::Line(a, b)));
            add(ShapeRole::Selected, Primitive::Circle(arrow.to, detail.dot + 7.0));
        }
        if detail.is_zoomed_out && !is_chosen {
            add(ShapeRole::ThinArrow, Primitive::Line(arrow.from, arrow.to));
            return;
        }
        let (role, head) = self.arrow_roles(arrow);
        let style = self.layout.run.view.outline.arrow(arrow.id);
        let is_dashed = arrow.is_reply || style.is_some_and(|style| style.is_dashed);
        let role = match role {
            _ if !is_dashed => role,
            ShapeRole::InTransit | ShapeRole::DottedArrow => role,
            ShapeRole::ValueArrow(value) => ShapeRole::DashedValueArrow(value),
            _ => ShapeRole::DashedArrow,
        };
        // End the line inside the arrowhead, so that it does not blunt the tip.
        let neck = if lost { end } else { point_before_end(from, end, detail.head * 0.6) };
        for (from, to) in arrow.pieces().take(arrow.via.len()).chain([(from, neck)]) {
            if arrow.forged {
                zigzag(from, to, ZIGZAG_SIZE * 0.75).into_iter().for_each(|tooth| add(role, tooth));
            } else if arrow.is_duplicate() {
                add(role, parallel_line(from, to, 1.6));
                add(role, parallel_line(from, to, -1.6));
            } else {
                add(role, Primitive::Line(from, to));
            }
        }
        if lost {
            cross(end, detail.head * 0.7).into_iter().for_each(|line| add(ShapeRole::Loss, line));
        } else if let Some(style) = style {
            sequence::arrowhead(style.head, from, end, detail.head, &mut add);
        } else {
            add(head, arrowhead_shape(from, end, detail.head));
        }
        if arrow.end == ArrowEnd::InTransit(true) {
            add(ShapeRole::HoldBar, hold_bar(from, end, detail.head));
        }
        // In a plan, the labels at both ends show the value.
        let shows_value = detail.spacing >= 14.0 && self.layout.plan().is_none();
        if shows_value && let Some(mark) = self.layout.look(arrow.mark) {
            let time = self.camera().time;
            let mut form = value_shape(mark, lerp(from, end, 0.5).turned(time), 3.6);
            form.turn(time);
            to.push(Shape { role: ShapeRole::Value(mark), tone, form });
        }
    }

    // Events.

    fn events(&mut self) {
        if self.layout.plan().is_some() {
            return self.nodes();
        }
        if self.marks.show_current_step {
            let x = self.layout.current_x();
            let floor = self.plot_bottom();
            self.add_line(ShapeRole::Cursor, Point::new(x, 4.0), Point::new(x, floor));
        }
        if self.layout.detail.is_zoomed_out {
            self.ticks();
        } else {
            self.dots();
        }
    }

    /// Draws the events of the plan as dots, which their labels then cover.
    fn nodes(&mut self) {
        let layout = self.layout;
        let mut dots = Vec::new();
        let has_dot = |node: &PlanNode| !node.is_in_bar && !node.is_loss && !node.values.is_on_band;
        for (node, at) in layout.visible_nodes().filter(|(node, _)| has_dot(node)) {
            let tone = self.node_tone(node);
            let is_ignored =
                layout.run.events.get(&node.step).is_some_and(|it| it.ignored.is_some());
            let role =
                if is_ignored && !node.has_box() { ShapeRole::Hollow } else { ShapeRole::Dot };
            let is_noted = node.label.as_ref().is_some_and(|label| label.note.is_some());
            let radius = layout.detail.dot * if is_noted { 1.2 } else { 0.8 };
            dots.push(Shape { role, tone, form: Primitive::Circle(at, radius) });
        }
        dots.compact_sort_by_key(|shape| (shape.tone, shape.role));
        self.extend(dots);
    }

    /// Draws events as ticks when zoomed out. Events less than a pixel apart merge.
    fn ticks(&mut self) {
        let mut ticks: BTreeMap<(ShapeTone, u64), Vec<(f64, f64)>> = BTreeMap::new();
        for event in self.layout.visible_events().filter(|event| is_drawn(event)) {
            let Point { x, y } = self.layout.event_point(event);
            let spans = ticks.entry((self.tone(event.step, event.step), y.to_bits())).or_default();
            match spans.last_mut() {
                Some((_, end)) if x - *end < 1.0 => *end = end.max(x),
                _ => spans.push((x, x)),
            }
        }
        let high = (self.camera().row_height * 0.26).min(7.0);
        for ((tone, y), spans) in ticks {
            let y = f64::from_bits(y);
            for (from, to) in spans {
                let corner = Point::new(from - 0.5, y - high * 0.5);
                let form = Primitive::Box(corner, Size::new(to - from + 1.0, high));
                self.extend([Shape { role: ShapeRole::Tick, tone, form }]);
            }
        }
    }

    fn dots(&mut self) {
        let mut dots = Vec::new();
        for event in self.layout.visible_events() {
            let tone = self.tone(event.step, event.step);
            let mut add = |role, form| dots.push(Shape { role, tone, form });
            if event.kind == EventKind::Start {
                let x = self.layout.event_x(event);
                let high = self.layout.detail.dot * 1.6;
                for row in 0..self.camera().rows {
                    let y = self.camera().row_to_y(row);
                    let [top, bottom] = [y - high, y + high].map(|y| Point::new(x, y));
                    add(ShapeRole::Cross, Primitive::Line(top, bottom));
                }
            } else {
                let at = self.layout.event_point(event);
                event_symbol(event, at, self.layout.detail.dot, &mut add);
            }
        }
        dots.compact_sort_by_key(|shape| (shape.tone, shape.role));
        self.extend(dots);
    }

    /// Draws the cut across all process lines, and marks the messages received before it but sent
    /// after it.
    fn cut(&mut self) {
        let Some(cut) = self.marks.cut else { return };
        let layout = self.layout;
        for (event, message) in cut.crossing_messages(layout.run).orphans {
            let Some(x) = layout.step_x(message.sent_step) else { continue };
            let Some(y) = layout.process_y(message.from) else { continue };
            self.add_line(ShapeRole::Blocked, Point::new(x, y), layout.event_point(event));
        }
        let high = self.camera().row_height * 0.3;
        let all = (0..self.camera().rows).filter_map(|row| layout.run.process_at(row));
        let mut last = None;
        for Point { x, y } in all.filter_map(|process| cut.crossing_point(&layout, process)) {
            let (top, bottom) = (Point::new(x, y - high), Point::new(x, y + high));
            if let Some(previous) = last.replace(bottom) {
                self.add_line(ShapeRole::Cut, previous, top);
            }
            self.add_line(ShapeRole::Cut, top, bottom);
        }
    }
}

/// Returns the bar drawn in front of an arrowhead to show that the message is held back from
/// delivery.
fn hold_bar(from: Point, end: Point, size: f64) -> Primitive {
    let tip = end + unit_direction(from, end) * (size * 0.5);
    end_bar_shape(from, tip, size * 0.8)
}

/// True if the event has a mark on a process line. Idle steps and the start have none.
fn is_drawn(event: &EventView) -> bool {
    !matches!(event.kind, EventKind::Idle | EventKind::Start)
}

/// Draws the symbol of an event, which depends on its kind.
fn event_symbol(
    event: &EventView,
    at: Point,
    radius: f64,
    add: &mut impl FnMut(ShapeRole, Primitive),
) {
    match (event.turn, event.kind) {
        (Some(StatusChange::Crash), _) => {
            cross(at, radius * 1.25).into_iter().for_each(|form| add(ShapeRole::Cross, form));
        }
        (Some(StatusChange::Recover), _) => add(ShapeRole::Dot, triangle(at, radius)),
        (_, EventKind::Idle) => {}
        (_, EventKind::Refused) => add(ShapeRole::Hollow, square(at, radius)),
        (_, EventKind::Act) => add(ShapeRole::Dot, square(at, radius)),
        (_, EventKind::Timer | EventKind::Choose) => add(ShapeRole::Dot, diamond(at, radius)),
        // The cross at the end of its arrow already shows the loss.
        (_, EventKind::Lost) => add(ShapeRole::Dot, Primitive::Circle(at, radius * 0.4)),
        _ if event.ignored.is_some() => add(ShapeRole::Hollow, Primitive::Circle(at, radius * 0.9)),
        _ => add(ShapeRole::Dot, Primitive::Circle(at, radius)),
    }
}
