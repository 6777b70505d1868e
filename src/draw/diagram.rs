//! Lamport's space-time diagram: a line per process and an arrow per message, with time running to
//! the right.

use super::annotations::{Annotations, PlacedLabel};
use super::bars::{Bar, visible_bars};
use super::camera::{Camera, Margins};
use super::clocks::Timestamps;
use super::cut::Cut;
use super::event_cache::{CausalCone, CausalRelation};
use super::layout::{ArrowEnd, DiagramInput, DiagramLayout, MessageArrow};
use super::plan::main_label;
use super::shape::{
    Point, Primitive, Shape, TextAnchor, arrowhead_shape, cross, diamond, end_bar_shape,
    jagged_outline, lerp, parallel_line, point_before_end, rounded_box, square, triangle,
    unit_direction, value_shape, zigzag,
};
use super::stage::{Rect, capitalized, text_width};
use super::style::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use super::wrap::max_text_width;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{DiagramAxis, EventKind, EventView, LabelTone, ProcessView, StatusChange};
use std::collections::BTreeMap;

/// The font size of process names.
const NAME_FONT_SIZE: f64 = 13.0;

/// The amplitude of the zigzag that marks Byzantine processes and forged messages.
const ZIGZAG_SIZE: f64 = 2.4;

/// The minimum row height at which timestamps are drawn.
const MIN_TIMESTAMP_ROW_HEIGHT: f64 = 20.0;

/// The minimum row height at which message names fit between the timestamps of two lines.
const ROOMY_ROW_HEIGHT: f64 = 64.0;

/// The radius of the circle around a process's name.
const NAME_RADIUS: f64 = 14.0;

/// The placeholder for a hidden timestamp.
const HIDDEN: &str = "?";

/// The minimum distance between two axis labels.
const MIN_AXIS_LABEL_GAP: f64 = 76.0;

/// The highlights and optional layers of a space-time diagram.
#[derive(Clone, Copy, Debug, Default)]
pub struct DiagramHighlights<'a> {
    /// The event under the pointer, with its causal past and future.
    pub cone: Option<&'a CausalCone>,
    /// The steps highlighted as evidence for a property being satisfied or violated.
    pub witness_steps: &'a [u32],
    /// The steps in focus. If there are any, all others are dimmed.
    pub focus: &'a [u32],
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
    paint(run, camera, marks).0
}

/// Returns the areas of the words that [`draw_diagram`] draws between the margins.
pub fn word_areas(
    run: DiagramInput<'_>,
    camera: &Camera,
    marks: &DiagramHighlights<'_>,
) -> Vec<Rect> {
    paint(run, camera, marks).1
}

fn paint(
    run: DiagramInput<'_>,
    camera: &Camera,
    marks: &DiagramHighlights<'_>,
) -> (Vec<Shape>, Vec<Rect>) {
    let layout = DiagramLayout::new(run, camera);
    let mut drawing = DiagramPainter { layout, marks, shapes: Vec::new() };
    drawing.blocked_area();
    drawing.process_lines();
    let bars = drawing.bars();
    let arrows = drawing.message_arrows();
    drawing.events();
    let areas = drawing.annotate(&arrows, &bars);
    drawing.timestamps();
    drawing.cut();
    drawing.drag_preview();
    drawing.margins();
    (drawing.shapes, areas)
}

struct DiagramPainter<'a> {
    layout: DiagramLayout<'a>,
    marks: &'a DiagramHighlights<'a>,
    shapes: Vec<Shape>,
}

/// The process state that a segment of its line shows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineState {
    Up,
    Down,
    Paused,
}

fn text(role: ShapeRole, at: Point, text: String, size: f64, anchor: TextAnchor) -> Shape {
    let form = Primitive::Text { at, text, size, anchor, bold: false };
    Shape { role, tone: ShapeTone::Plain, form }
}

impl<'a> DiagramPainter<'a> {
    fn add(&mut self, role: ShapeRole, form: Primitive) {
        self.shapes.push(Shape { role, tone: ShapeTone::Plain, form });
    }

    fn camera(&self) -> &'a Camera {
        self.layout.camera
    }

    /// Returns the y coordinate of the bottom of the plot area.
    fn plot_bottom(&self) -> f64 {
        self.camera().size.1 - self.camera().margins.below
    }

    /// Returns the x coordinate of the left edge of the plot area.
    fn left(&self) -> f64 {
        self.camera().margins.names
    }

    fn right(&self) -> f64 {
        self.camera().size.0
    }

    /// Returns the highlighting of an event or message that spans the steps from `began` to
    /// `ended`.
    fn tone(&self, began: u32, ended: u32) -> ShapeTone {
        let Some(cone) = self.marks.cone else {
            let is_later = self.marks.show_current_step && ended > self.layout.run.view.step;
            return match self.marks.focus {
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

    /// Returns the x coordinate at which the process lines end.
    fn end(&self) -> f64 {
        let end = self.camera().axis_to_x(self.layout.run.end_position(self.camera().axis));
        if self.layout.plan().is_some() { (end + 8.0).max(self.right() - 6.0) } else { end }
    }

    /// Returns the visible labels. While every step has a timestamp, there is room only for faults.
    fn labels(&self) -> Vec<PlacedLabel<'a>> {
        let layout = self.layout;
        if layout.plan().is_some() {
            let labelled = layout.visible_nodes().filter_map(|(node, at)| {
                let tone = self.tone_in_focus(node.step, node.step, node.is_focused);
                Some(PlacedLabel { step: node.step, at, label: node.label.as_ref()?, tone })
            });
            return labelled.collect();
        }
        let mut labels = Vec::new();
        for event in layout.visible_events() {
            let is_main = |label| main_label(event, label).map(|it| (label, it));
            let mut processes: Vec<u32> = event.labels.iter().map(|label| label.process).collect();
            processes.dedup();
            for (process, label) in processes.into_iter().filter_map(is_main) {
                let is_drawn = !layout.detail.is_zoomed_out || label.tone == LabelTone::Final;
                let y = layout
                    .process_y(process)
                    .filter(|_| is_drawn && label.tone != LabelTone::Clock);
                let (step, tone) = (event.step, self.tone(event.step, event.step));
                labels.extend(y.map(|y| PlacedLabel {
                    step,
                    at: (layout.event_x(event), y),
                    label,
                    tone,
                }));
            }
        }
        labels
    }

    /// Draws all words on and between the lines, the most important first. Returns their areas.
    fn annotate(
        &mut self,
        arrows: &[(MessageArrow<'a>, ShapeTone)],
        bars: &[Bar<'_>],
    ) -> Vec<Rect> {
        let (layout, marks) = (self.layout, self.marks);
        let has_timestamps = layout.plan().is_none()
            && (marks.clocks.is_some_and(Timestamps::is_any_shown)
                || layout.visible_events().any(|it| it.clock.is_some()));
        let pointed = marks.cone.map(|cone| cone.step);
        let is_hidden = |it: &PlacedLabel<'_>| {
            marks.hide_timestamps && it.label.tone == LabelTone::Clock && pointed != Some(it.step)
        };
        let mut words = Annotations::new(layout, arrows);
        words.headings();
        let labels = self.labels();
        let mut sizes = BTreeMap::new();
        for placed in &labels {
            let text = match placed.label.text.as_str() {
                _ if has_timestamps => "",
                _ if is_hidden(placed) => HIDDEN,
                text => text,
            };
            sizes.extend(words.label(placed, text).map(|half| (placed.step, half)));
        }
        let size =
            |step: u32| sizes.get(&step).copied().unwrap_or((layout.detail.dot, layout.detail.dot));
        for (_, at) in layout.visible_nodes().filter(|(node, _)| {
            node.label
                .as_ref()
                .is_some_and(|it| it.text.is_empty() && (it.mark.is_some() || it.note.is_some()))
        }) {
            words.keep_clear(at, 7.0);
        }
        let stops =
            layout.run.view.script.stops.iter().enumerate().filter(|_| marks.show_current_step);
        let mut titles = Vec::new();
        for (nth, stop) in stops {
            let (Some(at), tone) = (self.point_of(stop.step), self.tone(stop.step, stop.step))
            else {
                continue;
            };
            let is_titled =
                marks.focus.contains(&stop.step) || layout.plan().is_none() && !has_timestamps;
            titles.extend(
                words
                    .stop(nth, stop, at, tone)
                    .filter(|_| is_titled)
                    .map(|at| (at, &stop.title, tone)),
            );
        }
        for (at, title, tone) in titles {
            words.remark(at, (9.0, 8.0), title, ShapeRole::Label, tone);
        }
        // The note of the event in question comes first, in case there is no room for all.
        let asked = pointed.unwrap_or(layout.run.view.step);
        for is_asked in [true, false] {
            for placed in
                labels.iter().filter(|it| (it.step == asked) == is_asked && !is_hidden(it))
            {
                let is_drawn = !has_timestamps
                    && (placed.tone != ShapeTone::Dimmed
                        || placed.label.text.is_empty()
                        || placed.label.tone == LabelTone::Clock);
                let role = if placed.label.text.is_empty() && placed.label.tone == LabelTone::Fault
                {
                    ShapeRole::Warning
                } else if is_asked && marks.show_current_step {
                    ShapeRole::Label
                } else {
                    ShapeRole::Note
                };
                if let Some(note) = placed.label.note.as_ref().filter(|_| is_drawn) {
                    words.remark(placed.at, size(placed.step), note, role, placed.tone);
                }
            }
        }
        for bar in bars.iter().filter(|_| !has_timestamps) {
            words.bar_text(bar, self.bar_tone(bar));
        }
        if !has_timestamps || self.camera().row_height >= ROOMY_ROW_HEIGHT {
            words.arrow_labels(arrows, marks.hide_timestamps);
        }
        let areas = words.taken.iter().map(|area| area.grown_by(-1.0)).collect();
        self.shapes.extend(words.into_shapes());
        self.rings(&size);
        areas
    }

    /// Returns the position of a step's event, if it is drawn.
    fn point_of(&self, step: u32) -> Option<Point> {
        match self.layout.plan() {
            Some(_) => self
                .layout
                .visible_nodes()
                .filter(|(node, _)| node.step == step)
                .last()
                .map(|(_, at)| at),
            None => self.layout.run.events.get(&step).map(|event| self.layout.event_point(event)),
        }
    }

    fn bar_tone(&self, bar: &Bar<'_>) -> ShapeTone {
        match self.tone(bar.step, bar.step) {
            tone @ (ShapeTone::Later | ShapeTone::OfStep(_)) => tone,
            _ => ShapeTone::Plain,
        }
    }

    fn bars(&mut self) -> Vec<Bar<'a>> {
        let bars = visible_bars(self.layout, self.end());
        for bar in &bars {
            let (role, form) = bar.shape(self.camera().row_height);
            self.shapes.push(Shape { role, tone: self.bar_tone(bar), form });
        }
        bars
    }

    // Process lines.

    fn process_lines(&mut self) {
        let rows = self.camera().rows;
        let turns = self.status_changes();
        let byzantine_since = self.byzantine_onsets();
        self.partitions();
        let end = self.end();
        let first = self.shapes.len();
        for row in 0..rows {
            let Some(process) = self.layout.run.process_at(row) else { continue };
            let y = self.camera().row_to_y(row);
            let mut from = if self.layout.plan().is_some() {
                self.left()
            } else {
                self.camera().axis_to_x(0.0)
            };
            let mut state = LineState::Up;
            for (x, next) in turns.get(&process).into_iter().flatten() {
                self.line_segment(state, from, *x, y);
                (from, state) = (*x, *next);
            }
            self.line_segment(state, from, end, y);
            if let Some(since) = byzantine_since.get(&process) {
                let from = since.max(self.left());
                let to = end.min(self.right());
                if to > from {
                    let teeth = zigzag((from, y), (to, y), ZIGZAG_SIZE);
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

    /// Returns the x coordinates at which each process crashed, recovered, paused or resumed.
    fn status_changes(&self) -> BTreeMap<u32, Vec<(f64, LineState)>> {
        let mut turns: BTreeMap<u32, Vec<(f64, LineState)>> = BTreeMap::new();
        for event in self.status_events() {
            let state = match event.turn {
                Some(StatusChange::Crash) => LineState::Down,
                Some(StatusChange::Pause) => LineState::Paused,
                Some(_) => LineState::Up,
                None => continue,
            };
            if let Some(process) = event.process {
                turns.entry(process).or_default().push((self.layout.event_x(event), state));
            }
        }
        turns
    }

    /// Returns the x coordinate at which each Byzantine process became Byzantine.
    fn byzantine_onsets(&self) -> BTreeMap<u32, f64> {
        let mut since = BTreeMap::new();
        for event in self.status_events() {
            for process in &event.turned {
                since.entry(*process).or_insert(self.layout.event_x(event));
            }
        }
        since
    }

    /// Returns the events that change a process's status, make it Byzantine or change a partition.
    fn status_events(&self) -> impl Iterator<Item = &'a EventView> {
        let events = self.layout.run.events;
        let steps = events.chunks().flat_map(|(_, chunk)| &chunk.status_steps);
        // A phase figure has no time, so the names show the status instead.
        let has_time = self.camera().axis != DiagramAxis::Phase;
        steps.filter(move |_| has_time).filter_map(|step| events.get(step)).map(|event| &**event)
    }

    fn line_segment(&mut self, state: LineState, from: f64, to: f64, y: f64) {
        match state {
            LineState::Up => self.horizontal_line(ShapeRole::ProcessUp, from, to, y),
            LineState::Down => self.horizontal_line(ShapeRole::ProcessDown, from, to, y),
            LineState::Paused => {
                self.horizontal_line(ShapeRole::ProcessUp, from, to, y);
                self.horizontal_line(ShapeRole::Pause, from, to, y);
            }
        }
    }

    fn horizontal_line(&mut self, role: ShapeRole, from: f64, to: f64, y: f64) {
        let from = from.max(self.left() - 10.0);
        let to = to.min(self.right() + 10.0);
        if to > from {
            self.add(role, Primitive::Line((from, y), (to, y)));
        }
    }

    /// Shades the rows of partitioned processes for the duration of the partition.
    fn partitions(&mut self) {
        let end = self.end();
        let mut since: BTreeMap<u32, f64> = BTreeMap::new();
        let mut spans = Vec::new();
        for event in self.status_events() {
            let Some(group) = &event.cut_off else { continue };
            let x = self.layout.event_x(event);
            if group.is_empty() {
                spans.extend(std::mem::take(&mut since).into_iter().map(|(p, from)| (p, from, x)));
            } else {
                for process in group {
                    since.entry(*process).or_insert(x);
                }
            }
        }
        spans.extend(since.into_iter().map(|(process, from)| (process, from, end)));
        for (process, from, to) in spans {
            let from = from.max(self.left());
            let to = to.min(self.right());
            let Some(y) = self.layout.process_y(process).filter(|_| to > from) else { continue };
            let high = self.camera().row_height;
            self.add(
                ShapeRole::Partition,
                Primitive::Box((from, y - high * 0.42), (to - from, high * 0.84)),
            );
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
        self.shapes.append(&mut arrows);
        drawn
    }

    /// Returns the roles of an arrow's line and head.
    fn arrow_roles(&self, arrow: &MessageArrow<'_>) -> (ShapeRole, ShapeRole) {
        let mut figures = self.layout.run.view.phases.iter();
        let phase = figures.find_map(|it| it.iter().position(|phase| phase.kind == arrow.kind));
        let (line, head) = match phase {
            _ if arrow.is_conflicting => (ShapeRole::Conflicting, ShapeRole::ConflictingHead),
            Some(phase) => (ShapeRole::PhaseArrow(phase as u8), ShapeRole::PhaseHead(phase as u8)),
            None if arrow.is_focused => (ShapeRole::Focused, ShapeRole::Name),
            None => (ShapeRole::Arrow, ShapeRole::Head),
        };
        (
            if matches!(arrow.end, ArrowEnd::InTransit(_)) { ShapeRole::InTransit } else { line },
            head,
        )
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
        let lost = matches!(arrow.end, ArrowEnd::LostAtReceiver | ArrowEnd::LostInTransit);
        let gap = match arrow.end {
            ArrowEnd::Arrives => detail.dot + 1.0,
            ArrowEnd::LostAtReceiver => detail.dot + 5.0,
            _ => 0.0,
        };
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
        // End the line inside the arrowhead, so that it does not blunt the tip.
        let neck = if lost { end } else { point_before_end(from, end, detail.head * 0.6) };
        for (from, to) in arrow.pieces().take(arrow.via.len()).chain([(from, neck)]) {
            if arrow.forged && !arrow.is_conflicting {
                zigzag(from, to, ZIGZAG_SIZE * 0.75).into_iter().for_each(|tooth| add(role, tooth));
            } else if arrow.is_duplicate() {
                add(role, parallel_line(from, to, 1.6));
                add(role, parallel_line(from, to, -1.6));
            } else {
                add(role, Primitive::Line(from, to));
            }
        }
        if lost {
            add(ShapeRole::Loss, end_bar_shape(from, end, detail.head * 0.7));
        } else {
            add(head, arrowhead_shape(from, end, detail.head));
        }
        if arrow.end == ArrowEnd::InTransit(true) {
            add(ShapeRole::HoldBar, hold_bar(from, end, detail.head));
        }
        // In a plan, the labels at both ends show the value.
        if let Some(mark) =
            arrow.mark.filter(|_| detail.spacing >= 14.0 && self.layout.plan().is_none())
        {
            let at = lerp(from, end, 0.5);
            to.push(Shape { role: ShapeRole::Value(mark), tone, form: value_shape(mark, at, 3.6) });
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
            self.add(ShapeRole::Cursor, Primitive::Line((x, 4.0), (x, floor)));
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
        for heading in layout.plan().into_iter().flat_map(|plan| &plan.headings) {
            let x = self.camera().axis_to_x(heading.span.1);
            let line = Primitive::Line((x, self.camera().margins.above), (x, self.plot_bottom()));
            self.shapes
                .insert(0, Shape { role: ShapeRole::Rule, tone: ShapeTone::Plain, form: line });
        }
        let mut dots = Vec::new();
        for (node, at) in layout.visible_nodes() {
            let tone = self.tone_in_focus(node.step, node.step, node.is_focused);
            let is_ignored =
                layout.run.events.get(&node.step).is_some_and(|it| it.ignored.is_some());
            let role = if is_ignored && self.camera().axis == DiagramAxis::Causal {
                ShapeRole::Hollow
            } else {
                ShapeRole::Dot
            };
            let is_noted = node.label.as_ref().is_some_and(|label| label.note.is_some());
            let radius = layout.detail.dot * if is_noted { 1.2 } else { 0.8 };
            dots.push(Shape { role, tone, form: Primitive::Circle(at, radius) });
        }
        dots.compact_sort_by_key(|shape| (shape.tone, shape.role));
        self.shapes.append(&mut dots);
    }

    /// Draws events as ticks when zoomed out. Events less than a pixel apart merge.
    fn ticks(&mut self) {
        let mut ticks: BTreeMap<(ShapeTone, u64), Vec<(f64, f64)>> = BTreeMap::new();
        for event in self.layout.visible_events().filter(|event| is_drawn(event)) {
            let (x, y) = self.layout.event_point(event);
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
                let corner = (from - 0.5, y - high * 0.5);
                let sides = (to - from + 1.0, high);
                self.shapes.push(Shape {
                    role: ShapeRole::Tick,
                    tone,
                    form: Primitive::Box(corner, sides),
                });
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
                    add(ShapeRole::Cross, Primitive::Line((x, y - high), (x, y + high)));
                }
            } else {
                let at = self.layout.event_point(event);
                event_symbol(event, at, self.layout.detail.dot, &mut add);
            }
        }
        dots.compact_sort_by_key(|shape| (shape.tone, shape.role));
        self.shapes.append(&mut dots);
    }

    /// Draws rings around the hovered event, the current event and the events that are evidence for
    /// a property's verdict.
    fn rings(&mut self, half_size: &dyn Fn(u32) -> Point) {
        let now = self.marks.show_current_step.then_some(self.layout.run.view.step);
        let pointed = self.marks.cone.map(|cone| cone.step);
        let lit = self.marks.witness_steps.iter().map(|step| (ShapeRole::Witness, *step, 6.5));
        let rings = now.iter().chain(&pointed).map(|step| (ShapeRole::Hovered, *step, 5.0));
        for (role, step, margin) in
            lit.chain(rings).filter(|(_, step, _)| *step > 0).collect::<Vec<_>>()
        {
            let (across, down) = half_size(step);
            if let Some(at) = self.point_of(step) {
                self.add(
                    role,
                    rounded_box(
                        Rect::from_centre(at, across, down).grown_by(margin),
                        down + margin,
                    ),
                );
            }
        }
    }

    /// Draws each event's timestamp, from the selected clocks or the protocol's own, on the side of
    /// the line away from its arrow.
    fn timestamps(&mut self) {
        let (layout, dot) = (self.layout, self.layout.detail.dot);
        if layout.plan().is_some()
            || layout.detail.is_zoomed_out
            || self.camera().row_height < MIN_TIMESTAMP_ROW_HEIGHT
        {
            return;
        }
        // Stay within half a row, and clear the ring of the current event if possible.
        let gap = (self.camera().row_height * 0.5 - dot - 8.0).clamp(2.0, 7.0);
        let pointed = self.marks.cone.map(|cone| cone.step);
        // The right edge of the last label, by line and side. If two labels overlap, the first
        // wins.
        let mut ends: BTreeMap<(u32, bool), f64> = BTreeMap::new();
        for event in layout.visible_events() {
            let chosen = self.marks.clocks.and_then(|clocks| clocks.format_label(event));
            let is_chosen = chosen.is_some();
            let clock = chosen.or_else(|| event.clock.map(|clock| clock.to_string()));
            let Some((clock, process)) = clock.zip(event.process) else { continue };
            let is_hidden = self.marks.hide_timestamps && pointed != Some(event.step);
            let number = if is_hidden { HIDDEN.to_owned() } else { clock };
            let (x, y) = layout.event_point(event);
            let half = max_text_width(&number, SMALL_FONT_SIZE) * 0.5;
            let other = event.received.as_ref().map(|message| message.from);
            let other = other.or_else(|| event.sends.first().map(|message| message.to));
            let is_arrow_above =
                other.and_then(|other| layout.process_y(other)).is_some_and(|other| other < y);
            let mut fits = |is_below: bool| {
                // The protocol's own timestamps are short and never switch sides.
                let end = ends.entry((process, is_below && is_chosen)).or_insert(f64::MIN);
                let fits = x - half >= *end + 2.0;
                if fits {
                    *end = x + half;
                }
                fits
            };
            let is_below = match fits(is_arrow_above) {
                true => is_arrow_above,
                false if is_chosen && fits(!is_arrow_above) => !is_arrow_above,
                false => continue,
            };
            let below = (y + dot + gap + 8.0).min(self.plot_bottom() - 2.0);
            let y = if is_below { below } else { y - dot - gap };
            let form = Primitive::Text {
                at: (x, y),
                text: number,
                size: SMALL_FONT_SIZE,
                anchor: TextAnchor::Middle,
                bold: true,
            };
            self.shapes.push(Shape {
                role: ShapeRole::Label,
                tone: self.tone(event.step, event.step),
                form,
            });
        }
    }

    /// Draws the cut across all process lines, and marks the messages received before it but sent
    /// after it.
    fn cut(&mut self) {
        let Some(cut) = self.marks.cut else { return };
        let layout = self.layout;
        for (event, message) in cut.crossing_messages(layout.run).orphans {
            let from = layout.step_x(message.sent_step).zip(layout.process_y(message.from));
            let to = layout.event_point(event);
            from.into_iter()
                .for_each(|from| self.add(ShapeRole::Blocked, Primitive::Line(from, to)));
        }
        let high = self.camera().row_height * 0.3;
        let all = (0..self.camera().rows).filter_map(|row| layout.run.process_at(row));
        let mut last = None;
        for (x, y) in all.filter_map(|process| cut.crossing_point(&layout, process)) {
            let from = last.replace((x, y + high));
            from.into_iter()
                .for_each(|from| self.add(ShapeRole::Cut, Primitive::Line(from, (x, y - high))));
            self.add(ShapeRole::Cut, Primitive::Line((x, y - high), (x, y + high)));
        }
    }

    // The dragged arrow.

    /// Shades the part of the receiver's line before the dragged message was sent, where it cannot
    /// arrive.
    fn blocked_area(&mut self) {
        // A new message that is being drawn can end anywhere.
        let Some(ghost) = self.marks.drag_preview.filter(|ghost| !ghost.message.is_empty()) else {
            return;
        };
        let left = self.left();
        let high = self.camera().row_height;
        let Some(to) = self.layout.process_y(ghost.to).filter(|_| ghost.tail > left) else {
            return;
        };
        let corner = (left, to - high * 0.42);
        let sides = (ghost.tail - left, high * 0.84);
        self.add(ShapeRole::BlockedArea, Primitive::Box(corner, sides));
    }

    fn drag_preview(&mut self) {
        let Some(ghost) = self.marks.drag_preview else { return };
        let rows = self.layout.process_y(ghost.from).zip(self.layout.process_y(ghost.to));
        let Some((from, to)) = rows else { return };
        let role = if ghost.is_blocked { ShapeRole::Blocked } else { ShapeRole::DragPreview };
        let start = (ghost.tail, from);
        let tip = (ghost.x, to);
        self.add(role, Primitive::Line(start, tip));
        if ghost.is_blocked {
            cross(tip, 6.0).into_iter().for_each(|form| self.add(ShapeRole::Blocked, form));
        } else {
            self.add(ShapeRole::CursorLabel, arrowhead_shape(start, tip, 10.0));
        }
        let is_low = to + 22.0 > self.plot_bottom();
        let y = if is_low || from > to { to - 12.0 } else { to + 20.0 };
        let is_right = ghost.x > self.right() - 220.0;
        let (anchor, x) = if is_right {
            (TextAnchor::End, ghost.x - 8.0)
        } else {
            (TextAnchor::Start, ghost.x + 8.0)
        };
        self.shapes.push(text(ShapeRole::Label, (x, y), ghost.label.clone(), 12.0, anchor));
    }

    // Margins and axis.

    fn margins(&mut self) {
        let right = self.right();
        let floor = self.plot_bottom();
        let bottom = self.camera().size.1;
        self.add(ShapeRole::Margin, Primitive::Box((0.0, floor), (right, bottom - floor)));
        if bottom - floor > SMALL_FONT_SIZE {
            self.add(ShapeRole::Rule, Primitive::Line((self.left(), floor), (right, floor)));
            self.axis_labels();
        }
        if self.marks.show_current_step && self.layout.plan().is_none() {
            self.cursor_label();
        }
        self.add(ShapeRole::Margin, Primitive::Box((0.0, 0.0), (self.left(), bottom)));
        let size = NAME_FONT_SIZE.min(self.left() * 0.42);
        if self.camera().row_height < size {
            return;
        }
        for process in &self.layout.run.view.processes {
            let Some(y) = self.layout.process_y(process.id) else { continue };
            let has_circle = self.camera().row_height > 2.0 * NAME_RADIUS + 2.0
                && self.layout.run.view.overlay.is_none()
                && self.left() >= Margins::DEFAULT.names
                && max_text_width(&process.name, 12.0) < 1.7 * NAME_RADIUS;
            if y > 0.0 && y < floor && has_circle {
                let has_role = self.camera().shows_roles(&self.layout.run.view.processes);
                let x = if has_role { self.left() * 0.5 } else { self.left() - NAME_RADIUS - 6.0 };
                self.circled_name(process, (x, y));
                if let Some(role) =
                    process.role.as_ref().filter(|_| has_role && self.camera().row_height > 46.0)
                {
                    let title = capitalized(&role.title);
                    let size = ((self.left() - 2.0) / text_width(&title, 1.0)).min(SMALL_FONT_SIZE);
                    self.shapes.push(text(
                        ShapeRole::AxisLabel,
                        (x, y + 28.0),
                        title,
                        size,
                        TextAnchor::Middle,
                    ));
                }
            } else if y > 0.0 && y < floor {
                let at = (self.left() - size * 0.6, y + size * 0.34);
                if process.traitor {
                    let middle = (at.0 - process.name.chars().count() as f64 * size * 0.3, y);
                    self.add(ShapeRole::Byzantine, jagged_outline(middle, size * 1.05));
                }
                self.shapes.push(text(
                    ShapeRole::Name,
                    at,
                    process.name.clone(),
                    size,
                    TextAnchor::End,
                ));
            }
        }
    }

    /// Draws a name as on the stage: in a circle, which is filled for the current leader.
    fn circled_name(&mut self, process: &ProcessView, at: Point) {
        let leads = self.marks.show_current_step && process.is_leader();
        let is_down = self.marks.show_current_step && process.status.is_down();
        let outline = match process.traitor {
            true => jagged_outline(at, NAME_RADIUS * 1.15),
            false => Primitive::Circle(at, NAME_RADIUS),
        };
        let (body, ink) = match (leads, process.traitor) {
            (true, _) => (ShapeRole::Name, ShapeRole::CursorLabelText),
            (false, true) => (ShapeRole::Byzantine, ShapeRole::Name),
            _ if is_down => (ShapeRole::NoteMarker, ShapeRole::AxisLabel),
            _ => (ShapeRole::NameCircle, ShapeRole::Name),
        };
        if leads && process.traitor {
            self.add(ShapeRole::Byzantine, outline.clone());
        }
        self.add(body, outline);
        let (at, text) = ((at.0, at.1 + 4.2), process.name.clone());
        self.add(
            ink,
            Primitive::Text { at, text, size: 12.0, anchor: TextAnchor::Middle, bold: true },
        );
    }

    fn axis_labels(&mut self) {
        let camera = self.camera();
        let step = round_step(MIN_AXIS_LABEL_GAP / camera.scale, camera.axis);
        let (from, to) = camera.visible_axis_range();
        let floor = self.plot_bottom();
        let first = (from.max(0.0) / step).ceil() as u64;
        let last =
            (to.min(self.layout.run.end_position(camera.axis)) / step).floor().max(0.0) as u64;
        for nth in first..=last.min(first + 1000) {
            let unit = nth as f64 * step;
            let x = camera.axis_to_x(unit);
            self.add(ShapeRole::Rule, Primitive::Line((x, floor), (x, floor + 4.0)));
            let at = (x, floor + 15.0);
            let number = format_axis_label(unit, camera.axis);
            self.shapes.push(text(
                ShapeRole::AxisLabel,
                at,
                number,
                SMALL_FONT_SIZE,
                TextAnchor::Middle,
            ));
        }
    }

    /// Draws the label of the current step on the axis.
    fn cursor_label(&mut self) {
        let x = self.layout.current_x();
        let floor = self.plot_bottom();
        let name = format_axis_label(
            self.layout.run.current_position(self.camera().axis),
            self.camera().axis,
        );
        let wide = name.chars().count() as f64 * 6.6 + 10.0;
        let left = x - wide * 0.5;
        if left + wide < self.left() || left > self.right() {
            return;
        }
        self.add(ShapeRole::CursorLabel, Primitive::Box((left, floor + 2.0), (wide, 17.0)));
        let at = (x, floor + 15.0);
        self.shapes.push(text(
            ShapeRole::CursorLabelText,
            at,
            name,
            SMALL_FONT_SIZE,
            TextAnchor::Middle,
        ));
    }
}

/// Returns the bar drawn in front of an arrowhead to show that the message is held back from
/// delivery.
fn hold_bar(from: Point, end: Point, size: f64) -> Primitive {
    let (ux, uy) = unit_direction(from, end);
    let out = size * 0.5;
    let side = size * 0.8;
    let tip = (end.0 + ux * out, end.1 + uy * out);
    end_bar_shape(from, tip, side)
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
        // The bar at the end of its arrow already shows the loss.
        (_, EventKind::Lost) => add(ShapeRole::Dot, Primitive::Circle(at, radius * 0.4)),
        _ if event.ignored.is_some() => add(ShapeRole::Hollow, Primitive::Circle(at, radius * 0.9)),
        _ => add(ShapeRole::Dot, Primitive::Circle(at, radius)),
    }
}

/// Returns the smallest round tick interval that is at least `least` units.
fn round_step(least: f64, axis: DiagramAxis) -> f64 {
    let smallest = if axis == DiagramAxis::Time { 100.0 } else { 1.0 };
    let mut step: f64 = smallest;
    for factor in [2.0, 2.5, 2.0].into_iter().cycle() {
        if step >= least || step > 1e15 {
            break;
        }
        // 1, 2, 5, 10, 20, 50, ...
        step *= factor;
    }
    step
}

/// Formats an axis position compactly.
fn format_axis_label(unit: f64, axis: DiagramAxis) -> String {
    if axis != DiagramAxis::Time {
        return format!("{}", unit.round() as i64);
    }
    // Truncate instead of rounding, as everywhere else that a time is displayed.
    let tenths = unit.round() as i64 / 100;
    match (tenths / 10, tenths % 10) {
        (ms, 0) => format!("{ms} ms"),
        (ms, tenth) => format!("{ms}.{tenth} ms"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axis_ticks_are_round_numbers() {
        let steps: Vec<f64> = [0.3, 1.5, 3.0, 7.0, 11.0, 49.0, 51.0]
            .map(|least| round_step(least, DiagramAxis::Order))
            .into();
        assert_eq!(steps, [1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0]);
        assert_eq!(format_axis_label(1500.0, DiagramAxis::Time), "1.5 ms");
        assert_eq!(format_axis_label(20_000.0, DiagramAxis::Time), "20 ms");
        assert_eq!(format_axis_label(255_381.0, DiagramAxis::Time), "255.3 ms");
        assert_eq!(format_axis_label(41.0, DiagramAxis::Lamport), "41");
    }
}
