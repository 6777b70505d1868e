//! The margins of a diagram: the names of the processes, and the axis.

use super::DiagramPainter;
use crate::diagram::names::NameBoxes;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::shape::{Primitive, Shape, TextAnchor, jagged_outline};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole};
use crate::scene::text::{bold_width, text_width};
use bivalent_wire::words::capitalize;
use bivalent_wire::{DiagramAxis, ProcessView, say};

/// The font size of process names.
const NAME_FONT_SIZE: f64 = 13.0;

/// The radius of the circle around a process's name.
const NAME_RADIUS: f64 = 14.0;

/// The minimum distance between two axis labels.
const MIN_AXIS_LABEL_GAP: f64 = 76.0;

impl DiagramPainter<'_> {
    pub(super) fn margins(&mut self) {
        // A recording does not scroll, so its margins have nothing to cover.
        if self.marks.is_recorded {
            return self.names();
        }
        let right = self.right();
        let floor = self.plot_bottom();
        let bottom = self.camera().size.height;
        let below = Rect::from_edges(0.0, floor, right, bottom);
        self.add(ShapeRole::Margin, Primitive::rectangle(below));
        if bottom - floor > SMALL_FONT_SIZE {
            let [from, to] = [self.left(), right].map(|x| Point::new(x, floor));
            self.add_line(ShapeRole::Rule, from, to);
            self.axis_labels();
        }
        if self.marks.show_current_step && self.layout.plan().is_none() {
            self.cursor_label();
        }
        self.add(ShapeRole::Margin, Primitive::Box(Point::ZERO, Size::new(self.left(), bottom)));
        self.names();
        self.earlier_events();
    }

    /// Says that events have scrolled out of view. A plan has no axis that would show it.
    fn earlier_events(&mut self) {
        let (layout, time) = (self.layout, self.camera().time);
        let Some(plan) = layout.plan().filter(|_| self.camera().axis == DiagramAxis::Causal) else {
            return;
        };
        if !plan.nodes.iter().any(|node| layout.node_point(node).x < self.left()) {
            return;
        }

        let arrow = if time.is_down() { '↑' } else { '←' };
        let text = say!(plan.language, "{arrow} earlier events", "{arrow} 更早的事件");
        let words = Words::line(&text, SMALL_FONT_SIZE, false);
        let at = match time.is_down() {
            true => Point::new(self.camera().size.height / 2.0, self.left() + words.half.height),
            false => Point::new(self.left() + words.half.width, words.half.height),
        };
        let area = words.area(at);
        self.shapes.push(Shape::plain(ShapeRole::Margin, Primitive::rectangle(area)));
        self.write(ShapeRole::AxisLabel, &words, at);
    }

    fn names(&mut self) {
        let (camera, view) = (self.camera(), self.layout.run.view);
        let boxes = NameBoxes::new(camera, &view.processes, view.trace.map(|_| &view.outline));
        if let Some(boxes) = boxes.filter(|_| !camera.is_thumbnail()) {
            return self.name_boxes(&boxes);
        }
        let size = NAME_FONT_SIZE.min(self.left() * 0.42);
        // The names that a program chooses are words, however short.
        let has_words = view.program.is_some()
            && view.processes.iter().any(|it| it.name != format!("p{}", it.id));
        let has_circles = camera.row_height > 2.0 * NAME_RADIUS + 2.0
            && !has_words
            && view.overlay.is_none()
            && !camera.is_thumbnail()
            && view.processes.iter().all(|it| bold_width(&it.name, 12.0) < 1.7 * NAME_RADIUS);
        let has_roles = camera.shows_roles(&view.processes);
        let fitting = camera.fitting_name_size(&view.processes);
        for process in view.processes.iter().filter(|_| camera.row_height >= size) {
            let Some(row) = self.layout.run.row(process.id) else { continue };
            let y = camera.row_to_y(row);
            if y <= 0.0 || y >= self.plot_bottom() {
                continue;
            }
            if has_circles {
                let (at, room) = match camera.time.is_down() {
                    true => (Point::new(y, NAME_RADIUS + 3.0), camera.row_height),
                    false if has_roles => (Point::new(self.left() * 0.5, y), self.left()),
                    false => (Point::new(self.left() - NAME_RADIUS - 6.0, y), 0.0),
                };
                self.circled_name(process, at);
                let shows_role = has_roles && camera.row_height > 46.0;
                if let Some(role) = process.role.as_ref().filter(|_| shows_role) {
                    let title = capitalize(&role.title);
                    let size = ((room - 2.0) / text_width(&title, 1.0)).min(SMALL_FONT_SIZE);
                    let title = Words::line(&title, size, false);
                    self.write(ShapeRole::AxisLabel, &title, Point::new(at.x, at.y + 23.0));
                }
                continue;
            }
            let role = if process.is_byzantine { ShapeRole::Warning } else { ShapeRole::Name };
            if camera.time.is_down() {
                // Names that do not fit side by side alternate between two rows.
                let is_staggered = fitting < 10.0;
                let staggered_size = (2.0 * fitting).min(SMALL_FONT_SIZE);
                let size = if is_staggered { staggered_size } else { fitting.min(size) };
                let words = Words::line(&process.name, size, true);
                let x = y.min(camera.size.height - words.half.width).max(words.half.width);
                let up = if is_staggered && row % 2 == 0 { 28.0 } else { 13.0 };
                self.write(role, &words, Point::new(x, self.left() - up));
            } else {
                let words = Words::line(&process.name, size, !camera.is_thumbnail());
                let lines =
                    words.anchored(Point::new(self.left() - size * 0.6, y), TextAnchor::End);
                self.shapes.extend(lines.map(|form| Shape::plain(role, form)));
            }
        }
    }

    /// Draws a name as on the stage: in a circle, which is filled for the current leader.
    fn circled_name(&mut self, process: &ProcessView, at: Point) {
        let leads = self.marks.show_current_step && process.is_leader();
        let is_down = self.marks.show_current_step && process.status.is_down();
        let outline = match process.is_byzantine {
            true => jagged_outline(at, NAME_RADIUS * 1.15),
            false => Primitive::Circle(at, NAME_RADIUS),
        };
        let (body, ink) = match (leads, process.is_byzantine) {
            (true, _) => (ShapeRole::Name, ShapeRole::CursorLabelText),
            (false, true) => (ShapeRole::Byzantine, ShapeRole::Name),
            _ if is_down => (ShapeRole::NoteMarker, ShapeRole::AxisLabel),
            _ => (ShapeRole::NameCircle, ShapeRole::Name),
        };
        if leads && process.is_byzantine {
            self.shapes.push(Shape::plain(ShapeRole::Byzantine, outline.clone()));
        }
        self.shapes.push(Shape::plain(body, outline));
        self.write(ink, &Words::line(&process.name, 12.0, true), at);
    }

    /// Returns the point on the screen at which the axis labels the x coordinate.
    fn axis_point(&self, x: f64) -> Point {
        Point::new(x, self.plot_bottom() + self.camera().margins.below / 2.0)
            .turned(self.camera().time)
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
            self.add_line(ShapeRole::Rule, Point::new(x, floor), Point::new(x, floor + 4.0));
            let number = Words::line(&format_axis_label(unit, camera.axis), SMALL_FONT_SIZE, false);
            self.write(ShapeRole::AxisLabel, &number, self.axis_point(x));
        }
    }

    /// Draws the label of the current step on the axis.
    fn cursor_label(&mut self) {
        let x = self.layout.current_x();
        let axis = self.camera().axis;
        let name = format_axis_label(self.layout.run.current_position(axis), axis);
        let (words, at) = (Words::line(&name, SMALL_FONT_SIZE, false), self.axis_point(x));
        let area = words.area(at).grown_by(2.0);
        self.shapes.push(Shape::plain(ShapeRole::CursorLabel, Primitive::rectangle(area)));
        self.write(ShapeRole::CursorLabelText, &words, at);
    }
}

/// Returns the smallest round tick interval that is at least `least` units.
fn round_step(least: f64, axis: DiagramAxis) -> f64 {
    let mut step: f64 = if axis == DiagramAxis::Time { 100.0 } else { 1.0 };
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
