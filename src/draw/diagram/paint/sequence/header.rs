//! Draws the participants of a trace: their names and their groups.

use super::{CORNER_RADIUS, DiagramPainter};
use crate::diagram::names::{ACTOR_SIZE, NameBox, NameBoxes};
use crate::scene::geometry::{Point, Rect};
use crate::scene::shape::{Primitive, Shape, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole};
use bivalent_wire::view::trace::{ParticipantGroup, Tint};

/// The distance between a group and the edge of its rows, or of the picture.
const GROUP_INSET: f64 = 2.0;

/// The body, arms and legs of an actor, around its centre.
const ACTOR_LINES: [[Point; 2]; 4] = [
    [Point::new(0.0, -3.0), Point::new(0.0, 3.0)],
    [Point::new(-5.0, -0.5), Point::new(5.0, -0.5)],
    [Point::new(0.0, 3.0), Point::new(-4.0, 8.0)],
    [Point::new(0.0, 3.0), Point::new(4.0, 8.0)],
];

impl DiagramPainter<'_> {
    /// Returns the edges of a group across the lines, unless all its members are hidden.
    fn group_edges(&self, group: &ParticipantGroup) -> Option<[f64; 2]> {
        let mut lines =
            (group.first..=group.last).filter_map(|process| self.layout.process_y(process));
        let first = lines.next()?;
        let reach = self.camera().row_height / 2.0 - GROUP_INSET;
        Some([first - reach, lines.next_back().unwrap_or(first) + reach].map(f64::round))
    }

    /// Shades the parts of the groups that lie in an area.
    pub(super) fn group_shades(&mut self, Rect { min, max }: Rect) {
        for group in &self.layout.run.view.outline.groups {
            let Some([first, last]) = self.group_edges(group) else { continue };
            let part = Rect::from_edges(min.x, min.y.max(first), max.x, max.y.min(last));
            if part.min.y < part.max.y {
                let tint = group.tint.unwrap_or(Tint::Grey);
                self.add(ShapeRole::GroupShade(tint), Primitive::rectangle(part));
            }
        }
    }

    /// Shades the groups for a stretch of time.
    pub(super) fn group_backgrounds(&mut self, from: f64, to: f64) {
        self.group_shades(Rect::from_edges(from, 0.0, to, self.plot_bottom()));
    }

    fn group_titles(&mut self, boxes: &NameBoxes<'_>) {
        let time = self.camera().time;
        self.group_backgrounds(GROUP_INSET, self.left());
        for group in &self.layout.run.view.outline.groups {
            let Some([first, last]) = self.group_edges(group) else { continue };
            let (open, back) = (self.left(), GROUP_INSET);
            let bracket = [(open, first), (back, first), (back, last), (open, last)];
            for &[from, to] in bracket.map(|(x, y)| Point::new(x, y)).array_windows() {
                self.add_line(ShapeRole::ThinArrow, from, to);
            }
            let title = boxes.title(group);
            let along = 3.0 * GROUP_INSET + title.half.turned(time).width;
            let centre = Point::new(along, f64::midpoint(first, last));
            self.write(ShapeRole::Name, &title, centre.turned(time));
        }
    }

    pub(in crate::diagram::paint) fn name_boxes(&mut self, boxes: &NameBoxes<'_>) {
        let (camera, run) = (self.camera(), self.layout.run);
        self.group_titles(boxes);
        let mut names = Vec::new();
        for process in run.view.processes.iter().filter(|_| camera.row_height >= SMALL_FONT_SIZE) {
            let Some(row) = run.row(process.id) else { continue };
            let (name, y) = (boxes.place(process, row), camera.row_to_y(row));
            if y > 0.0 && y < self.plot_bottom() {
                let [from, to] = [name.area.max.x, self.left()].map(|x| Point::new(x, y));
                self.add_line(ShapeRole::ProcessUp, from, to);
                let ink = if process.is_byzantine { ShapeRole::Warning } else { ShapeRole::Name };
                names.push((name, ink));
            }
        }
        for (NameBox { words, area, is_actor }, ink) in names {
            self.add(ShapeRole::Participant, rounded_box(area, CORNER_RADIUS));
            let mut centre = area.centre();
            if is_actor {
                let x = centre.x - words.half.turned(camera.time).width;
                self.actor(Point::new(x, centre.y).turned(camera.time));
                centre.x += ACTOR_SIZE / 2.0;
            }
            self.write(ink, &words, centre.turned(camera.time));
        }
    }

    /// Draws a stick figure around a point on the screen.
    fn actor(&mut self, centre: Point) {
        let head = Primitive::Circle(centre + Point::new(0.0, -6.0), 3.0);
        let limbs = ACTOR_LINES.map(|[from, to]| Primitive::Line(centre + from, centre + to));
        let forms = limbs.into_iter().chain([head]);
        self.shapes.extend(forms.map(|form| Shape::plain(ShapeRole::NameCircle, form)));
    }
}
