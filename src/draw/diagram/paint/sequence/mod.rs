//! Draws the texts and the marks of a trace where its plan has put them.

mod arrows;
mod header;

pub(super) use arrows::arrowhead;

use super::DiagramPainter;
use crate::diagram::annotations::Annotations;
use crate::diagram::plan::{Mark, PlanMark, PlanText, TextKind};
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::{Primitive, Shape, TextAnchor, cross, rounded_box};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::view::trace::Tint;

const NOTE_TINT: Tint = Tint::Hue(2);
const CORNER_RADIUS: f64 = 3.0;

impl<'a> DiagramPainter<'a> {
    fn plan_point(&self, Point { x, y }: Point) -> Point {
        let camera = self.camera();
        Point::new(camera.axis_to_x(x), camera.row_to_y(0) - camera.row_height / 2.0 + y)
    }

    fn plan_marks(&self) -> &'a [PlanMark] {
        self.layout.plan().map_or(&[], |plan| &plan.marks)
    }

    /// Returns the area of a mark, unless it is out of view.
    fn visible_area(&self, Rect { min, max }: Rect) -> Option<Rect> {
        let area = Rect { min: self.plan_point(min), max: self.plan_point(max) };
        (area.max.x > 0.0 && area.min.x < self.right()).then_some(area)
    }

    /// Returns the tone of a mark or a text. The editor's cursor selects an event, and the author
    /// must still be able to read the rest.
    fn legible_tone(&self, step: u32) -> ShapeTone {
        if self.marks.cone.is_some() { ShapeTone::Plain } else { self.tone(step, step) }
    }

    /// Draws what lies behind the lifelines.
    pub(super) fn trace_backgrounds(&mut self) {
        self.group_backgrounds(self.left(), self.right());
        for PlanMark { mark, area, .. } in self.plan_marks() {
            if let (Mark::Shade(tint), Some(area)) = (mark, self.visible_area(*area)) {
                self.add(ShapeRole::Shade(*tint), Primitive::rectangle(area));
            }
        }
    }

    /// Returns the part of a line in which its process exists, and draws a guide from the name to it.
    pub(super) fn lifetime(&mut self, process: u32, from: f64, to: f64, y: f64) -> (f64, f64) {
        let find = |wanted: Mark| {
            let found = self.plan_marks().iter().find(|planned| planned.mark == wanted)?;
            Some(self.plan_point(found.area.centre()).x)
        };
        let start = find(Mark::Creation(process)).unwrap_or(from);
        // A participant that one branch destroys can still act in another.
        let is_final = |end: &f64| {
            let nodes = self.layout.plan().map_or_default(|plan| &plan.nodes[..]);
            let last = nodes.iter().rfind(|node| node.process == process);
            last.is_none_or(|node| self.camera().axis_to_x(node.position) <= *end)
        };
        let end = find(Mark::Destruction(process)).filter(is_final).unwrap_or(to);
        self.horizontal_line(ShapeRole::Unknown, from, start, y);
        (start, end)
    }

    /// Draws what lies on the lifelines.
    pub(super) fn trace_marks(&mut self) {
        for PlanMark { mark, area, step } in self.plan_marks() {
            let Some(area) = self.visible_area(*area) else { continue };
            let tone = self.legible_tone(*step);
            let mut add = |role, form| self.extend([Shape { role, tone, form }]);
            match *mark {
                Mark::Shade(_) | Mark::Creation(_) => {}
                Mark::Frame => add(ShapeRole::Frame, Primitive::rectangle(area)),
                Mark::Divider => add(ShapeRole::Divider, Primitive::Line(area.min, area.max)),
                Mark::Activation => add(ShapeRole::Participant, Primitive::rectangle(area)),
                Mark::Destruction(_) => {
                    for line in cross(area.centre(), area.size().height / 2.0) {
                        add(ShapeRole::Cross, line);
                    }
                }
                Mark::Loop(arrow) => arrows::returning(arrow, area, &mut add),
            }
        }
    }

    /// Draws the texts. They lack room only if the view is zoomed out.
    pub(super) fn trace_texts(&mut self, words: &mut Annotations<'_>) {
        let camera = self.camera();
        for text in self.layout.plan().into_iter().flat_map(|plan| &plan.texts) {
            let half = text.area.size().scaled_by(0.5);
            // A heading stays in the corner of its frame at any zoom.
            let centre = match text.kind {
                TextKind::Keyword | TextKind::Heading => {
                    let corner = self.plan_point(text.area.min);
                    Point::new(corner.x + half.width, corner.y + half.height)
                }
                _ => self.plan_point(text.area.centre()),
            };
            let area = Rect::around(centre, half);
            let on_screen = turned_area(camera.time, area);
            let is_visible = area.max.x > 0.0 && area.min.x < camera.size.width;
            if is_visible && (camera.scale >= 1.0 || words.is_free(&on_screen)) {
                words.taken.push(on_screen.grown_by(1.0));
                self.trace_text(text, area);
            }
        }
    }

    fn trace_text(&mut self, text: &PlanText, area: Rect) {
        let tone = self.legible_tone(text.step);
        let on_screen = turned_area(self.camera().time, area);
        let is_number = text.kind == TextKind::Number;
        let radius = if is_number { on_screen.size().height / 2.0 } else { CORNER_RADIUS };
        let (body, ink): (&[ShapeRole], _) = match text.kind {
            TextKind::Message => (&[], ShapeRole::Name),
            TextKind::Loss => (&[], ShapeRole::Warning),
            TextKind::Heading => (&[], ShapeRole::CursorLabel),
            TextKind::Keyword => (&[ShapeRole::CursorLabel], ShapeRole::CursorLabelText),
            TextKind::Number => (&[ShapeRole::Dot], ShapeRole::CursorLabelText),
            TextKind::Name => (&[ShapeRole::Participant], ShapeRole::Name),
            TextKind::Note if self.layout.run.view.outline.is_log => {
                (&[ShapeRole::NameBox, ShapeRole::Band], ShapeRole::Name)
            }
            TextKind::Note => {
                (&[ShapeRole::Shade(NOTE_TINT), ShapeRole::ThinArrow], ShapeRole::Name)
            }
        };
        let outline = rounded_box(on_screen, radius);
        let first = self.shapes.len();
        if body.is_empty() {
            self.clear_lines(area, &text.shades);
        } else {
            self.shapes.push(Shape::plain(ShapeRole::Margin, outline.clone()));
        }
        // In a recording, the background appears with its text. Otherwise it is always opaque.
        if matches!(tone, ShapeTone::OfStep(_)) {
            self.shapes[first..].iter_mut().for_each(|shape| shape.tone = tone);
        }
        // A number stands for its event, and so shows its causal relation.
        let tone = if is_number { self.tone(text.step, text.step) } else { tone };
        self.shapes.extend(body.iter().map(|&role| Shape { role, tone, form: outline.clone() }));
        let (at, anchor) = match text.kind {
            TextKind::Heading => {
                (Point::new(on_screen.min.x + 2.0, on_screen.centre().y), TextAnchor::Start)
            }
            _ => (on_screen.centre(), TextAnchor::Middle),
        };
        let lines = text.words.anchored(at, anchor);
        self.shapes.extend(lines.map(|form| Shape { role: ink, tone, form }));
    }

    /// Repaints the background of an area, so that no line strikes its text through.
    fn clear_lines(&mut self, area: Rect, shades: &[Tint]) {
        // Edges within a pixel would show as seams.
        let [min, max] =
            [area.min, area.max].map(|Point { x, y }| Point::new(x.round(), y.round()));
        let area = Rect { min, max };
        self.add(ShapeRole::Margin, Primitive::rectangle(area));
        self.group_shades(area);
        for tint in shades {
            self.add(ShapeRole::Shade(*tint), Primitive::rectangle(area));
        }
    }
}
