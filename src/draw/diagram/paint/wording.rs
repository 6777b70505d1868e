//! Decides which words a diagram has, and in which order they get room.

use super::DiagramPainter;
use super::failure::PlacedWall;
use super::values::PlacedSegment;
use crate::diagram::annotations::{Annotations, PlacedLabel, Remark};
use crate::diagram::bars::Bar;
use crate::diagram::clocks::Timestamps;
use crate::diagram::layout::MessageArrow;
use crate::diagram::plan::main_label;
use crate::scene::geometry::{Point, Rect, Size, turned_area};
use crate::scene::shape::{Primitive, Shape, TextAnchor, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use crate::scene::wrap::max_text_width;
use bivalent_wire::{BarTone, LabelTone};
use std::collections::BTreeMap;

/// The minimum row height at which timestamps are drawn.
const MIN_TIMESTAMP_ROW_HEIGHT: f64 = 20.0;

/// The minimum row height at which message names fit between the timestamps of two lines.
const ROOMY_ROW_HEIGHT: f64 = 64.0;

/// The placeholder for a hidden timestamp.
const HIDDEN: &str = "?";

impl<'a> DiagramPainter<'a> {
    /// Returns the visible labels. While every step has a timestamp, there is room only for faults.
    fn labels(&self) -> Vec<PlacedLabel<'a>> {
        let (layout, time) = (self.layout, self.camera().time);
        if layout.plan().is_some() {
            let labelled = layout.visible_nodes().filter_map(|(node, at)| {
                Some(PlacedLabel {
                    step: node.step,
                    at: node.area(at).centre().turned(time),
                    label: node.label.as_ref()?,
                    tone: self.node_tone(node),
                    is_in_bar: node.is_in_bar,
                })
            });
            return labelled.collect();
        }
        let mut labels = Vec::new();
        for event in layout.visible_events() {
            let mut processes: Vec<u32> = event.labels.iter().map(|label| label.process).collect();
            processes.dedup();
            for process in processes {
                let Some(label) = main_label(event, process) else { continue };
                let is_legible = !layout.detail.is_zoomed_out || label.tone == LabelTone::Final;
                let is_drawn = is_legible && label.tone != LabelTone::Clock;
                let Some(y) = layout.process_y(process).filter(|_| is_drawn) else { continue };

                let (step, tone) = (event.step, self.tone(event.step, event.step));
                let at = Point::new(layout.event_x(event), y).turned(time);
                labels.push(PlacedLabel { step, at, label, tone, is_in_bar: false });
            }
        }
        labels
    }

    /// Draws all words on and between the lines, the most important first. Returns their areas, and
    /// the words that found no room.
    pub(super) fn annotate(
        &mut self,
        arrows: &[(MessageArrow<'a>, ShapeTone)],
        bars: &[(Bar, Rect)],
        segments: &[PlacedSegment<'a>],
        walls: &[PlacedWall],
        lines: Vec<(Point, Point)>,
        layers: &mut [usize; 3],
    ) -> (Vec<Rect>, Vec<String>) {
        let (layout, marks) = (self.layout, self.marks);
        let has_timestamps = layout.plan().is_none()
            && (marks.clocks.is_some_and(Timestamps::is_any_shown)
                || layout.visible_events().any(|it| it.clock.is_some()));
        let pointed = marks.cone.map(|cone| cone.step);
        let is_hidden = |it: &PlacedLabel<'_>| {
            marks.hide_timestamps && it.label.tone == LabelTone::Clock && pointed != Some(it.step)
        };
        let mut words = Annotations::new(layout, arrows);
        let time = layout.camera.time;
        let told_step = layout.run.view.told_step();
        let now = marks.show_current_step.then_some(told_step);
        let dots = layout
            .visible_nodes()
            .filter(|(node, _)| !node.has_box() && (!node.is_in_bar || now == Some(node.step)));
        let thick = bars.iter().filter(|(bar, _)| !bar.text.is_empty()).map(|(_, area)| *area);
        let obstacles = dots.map(|(node, at)| node.area(at)).chain(thick);
        words.obstacles.extend(obstacles.map(|area| turned_area(time, area)));
        words.lines.extend(lines);
        let labels = self.labels();
        let mut sizes = BTreeMap::new();
        for placed in &labels {
            let text = match placed.label.text.as_str() {
                _ if has_timestamps => "",
                _ if is_hidden(placed) => HIDDEN,
                text => text,
            };
            if let Some(half) = words.label(placed, text) {
                sizes.entry(placed.step).or_insert(half);
            }
        }
        self.trace_texts(&mut words);
        self.value_texts(&mut words, segments, arrows);
        self.point_at_events(&mut words);
        self.name_ending(&mut words);
        self.name_walls(&mut words, walls);
        let size = |step: u32| {
            sizes.get(&step).copied().unwrap_or(Size::new(layout.detail.dot, layout.detail.dot))
        };
        let tokens = labels.iter().filter(|it| it.label.text.is_empty() && it.label.mark.is_some());
        for placed in tokens.filter(|it| !it.is_in_bar) {
            words.keep_clear(placed.at, 7.0);
        }
        for (bar, area) in bars.iter().filter(|_| !has_timestamps) {
            let looks = self.bar_looks(bar).into_iter();
            let texts =
                looks.map(|(result, tone)| (result.map_or(&*bar.text, |it| &it.text), tone));
            words.bar_text(bar, turned_area(time, *area), &texts.collect::<Vec<_>>());
        }
        // A plan has made room for the words of its arrows.
        if layout.plan().is_some() {
            words.arrow_labels(arrows, marks.hide_timestamps);
        }
        let script = &layout.run.view.script;
        let stops = script.stops.iter().filter(|_| marks.show_current_step);
        let mut titles = Vec::new();
        for (letter, stop) in stops.filter_map(|stop| Some((script.letter_at(stop.step)?, stop))) {
            let Some(at) = self.point_of(stop.step) else { continue };
            let tone = self.tone(stop.step, stop.step);
            // Bands say what a title would, and a title would cover them.
            let is_evident = !segments.is_empty();
            let is_titled = marks.focus.contains(&stop.step) && !is_evident
                || layout.plan().is_none() && !has_timestamps;
            let badge = words.stop(letter, stop, at, tone);
            titles.extend(badge.filter(|_| is_titled).map(|at| (at, &stop.title, tone)));
        }
        for (at, title, tone) in titles {
            words.remark(at, Size::new(9.0, 8.0), Remark::Words(title), ShapeRole::Label, tone);
        }
        // The note of the event in question comes first, in case there is no room for all.
        let asked = pointed.unwrap_or(told_step);
        for is_asked in [true, false] {
            let noted = labels.iter().filter(|it| (it.step == asked) == is_asked && !is_hidden(it));
            for &PlacedLabel { step, at, label, tone, .. } in noted.filter(|_| !has_timestamps) {
                let (is_bare, is_clock) = (label.text.is_empty(), label.tone == LabelTone::Clock);
                let is_drawn = tone != ShapeTone::Dimmed || is_bare || is_clock;
                let Some(note) = label.note.as_ref().filter(|_| is_drawn) else { continue };

                let role = if is_bare && label.tone == LabelTone::Fault {
                    ShapeRole::Warning
                } else if is_asked && marks.show_current_step {
                    ShapeRole::Label
                } else {
                    ShapeRole::Note
                };
                let remark = if is_clock { Remark::Formula(note) } else { Remark::Words(note) };
                words.remark(at, size(step), remark, role, tone);
            }
        }
        let has_room = !has_timestamps || self.camera().row_height >= ROOMY_ROW_HEIGHT;
        if layout.plan().is_none() && has_room {
            words.arrow_labels(arrows, marks.hide_timestamps);
        }
        self.name_marks(&mut words, arrows);
        let areas = words.taken.iter().map(|area| area.grown_by(-1.0)).collect();
        let dropped = words.dropped();
        self.shapes.extend(words.into_shapes());
        let has_outlines = self.failure().is_some_and(|it| !it.processes.is_empty());
        let cited = match has_outlines && marks.is_recorded {
            true => Vec::new(),
            false => self.evidence(&labels, bars, &size, layers),
        };
        self.bracket(&cited);
        for step in now.into_iter().chain(pointed) {
            self.ring(ShapeRole::Hovered, ShapeTone::Plain, step, size(step), 4.0);
        }
        (areas, dropped)
    }

    /// Returns the position of a step's event on the screen, if it is drawn.
    fn point_of(&self, step: u32) -> Option<Point> {
        let layout = self.layout;
        let point = if layout.plan().is_some() {
            layout.area_of_step(step)?.centre()
        } else {
            let is_shown = |process| layout.run.row(process).is_some();
            let event =
                layout.run.events.get(&step).filter(|it| it.process.is_none_or(is_shown))?;
            layout.event_point(event)
        };
        Some(point.turned(self.camera().time))
    }

    /// Outlines the operations and events that are evidence for a verdict. A figure outlines only the
    /// most telling ones. The outline of a bar joins the bars in `layers`, so that it strikes no
    /// label through. Returns their processes.
    fn evidence(
        &mut self,
        labels: &[PlacedLabel<'_>],
        bars: &[(Bar, Rect)],
        half: &dyn Fn(u32) -> Size,
        layers: &mut [usize; 3],
    ) -> Vec<u32> {
        let mut processes = Vec::new();
        let mut steps = self.marks.witness_steps.to_vec();
        let is_recorded = self.marks.is_recorded;
        let now = self.layout.run.view.step;
        let tone = if is_recorded { ShapeTone::OfStep(now) } else { ShapeTone::Plain };
        let is_citable = |bar: &Bar| match bar.tone {
            BarTone::Operation => true,
            BarTone::Value => false,
            BarTone::Waiting | BarTone::Holding | BarTone::Error => is_recorded,
        };
        // A cited holder of a resource conflicts with those that hold it at that moment.
        let holders = || bars.iter().map(|it| &it.0).filter(|bar| bar.tone == BarTone::Holding);
        let is_in_conflict = |bar: &Bar| {
            let mut cited = holders().filter(|it| self.marks.witness_steps.contains(&it.step));
            cited.any(|it| (bar.span.0..bar.span.1).contains(&it.span.0))
        };
        let conflicting: Vec<u32> =
            holders().filter(|bar| is_in_conflict(bar)).map(|bar| bar.step).collect();
        for (bar, area) in bars.iter().filter(|it| is_citable(&it.0)) {
            let ends = [bar.step, bar.result.as_ref().map_or(bar.step, |it| it.step)];
            let is_cited = ends.iter().any(|step| self.marks.witness_steps.contains(step));
            if is_cited || conflicting.contains(&bar.step) {
                steps.retain(|step| !is_recorded && !ends.contains(step));
                self.extend([Shape { role: ShapeRole::Witness, tone, form: bar.outline(*area) }]);
                self.shapes[layers[1]..].rotate_right(1);
                (layers[1], layers[2]) = (layers[1] + 1, layers[2] + 1);
                processes.push(bar.process);
            }
        }
        if is_recorded {
            let cited =
                labels.iter().filter(|it| steps.contains(&it.step) && !it.label.text.is_empty());
            let (results, others): (Vec<_>, Vec<_>) =
                cited.partition(|it| it.label.tone == LabelTone::Final);
            let telling = if results.is_empty() { others } else { results };
            // Without a label or a bar to outline, the last event marks the violation.
            steps = match telling.is_empty() && processes.is_empty() {
                true => steps.iter().copied().max().into_iter().collect(),
                false => telling.iter().map(|it| it.step).collect(),
            };
        }
        let nodes = self.layout.visible_nodes().filter(|(node, _)| node.step > 0);
        processes
            .extend(nodes.filter(|(node, _)| steps.contains(&node.step)).map(|it| it.0.process));
        let margin = if is_recorded { 2.5 } else { 6.5 };
        for step in steps {
            self.ring(ShapeRole::Witness, tone, step, half(step), margin);
        }
        processes
    }

    fn ring(&mut self, role: ShapeRole, tone: ShapeTone, step: u32, half: Size, margin: f64) {
        if let Some(at) = self.point_of(step).filter(|_| step > 0) {
            let area = Rect::around(at, half).grown_by(margin);
            let form = rounded_box(area, half.width.min(half.height) + margin);
            self.shapes.push(Shape { role, tone, form });
        }
    }

    /// Draws each event's timestamp, from the selected clocks or the protocol's own, on the side of
    /// the line away from its arrow.
    pub(super) fn timestamps(&mut self) {
        let (layout, dot) = (self.layout, self.layout.detail.dot);
        let is_tight = self.camera().row_height < MIN_TIMESTAMP_ROW_HEIGHT;
        if layout.plan().is_some() || layout.detail.is_zoomed_out || is_tight {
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
            let Point { x, y } = layout.event_point(event);
            let extent = Size::new(max_text_width(&number, SMALL_FONT_SIZE) * 0.5, 5.0);
            let Size { width: half, height: aside } = extent.turned(layout.camera.time);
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
            let at = match (layout.camera.time.is_down(), is_below) {
                (true, true) => Point::new(y + dot + gap + aside, x + 4.0),
                (true, false) => Point::new(y - dot - gap - aside, x + 4.0),
                (false, true) => Point::new(x, below),
                (false, false) => Point::new(x, y - dot - gap),
            };
            let form = Primitive::Text {
                at,
                text: number,
                size: SMALL_FONT_SIZE,
                anchor: TextAnchor::Middle,
                bold: true,
            };
            let tone = self.tone(event.step, event.step);
            self.shapes.push(Shape { role: ShapeRole::Label, tone, form });
        }
    }
}
