//! Draws a cycle of operations as a ring of boxes: down the left column and up the right one.

use super::Scene;
use super::marks::{Ink, LABEL_SIZE, Marks, curve};
use crate::diagram::plan::history::operation_colour;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::shape::{Primitive, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole};
use bivalent_wire::{OrderArrow, say};

/// The maximum distance between the middles of the two columns.
const MAX_COLUMN_DISTANCE: f64 = 330.0;

/// The width to which the words in a box are wrapped.
const BOX_TEXT_WIDTH: f64 = 120.0;

/// The distance by which an arrow between the columns passes the boxes, and the radius of its bends.
const CLEARANCE: f64 = 17.0;
const BEND: f64 = 7.0;

/// Returns the arrows from the one that leaves the top left box. Long labels have the most room
/// above and below the ring, so the inferred arrows go there.
fn rotated(arrows: &[OrderArrow]) -> Vec<&OrderArrow> {
    let count = arrows.len();
    let is_evident = |nth: usize| !arrows[nth % count].cause.is_inferred();
    let rank = |first: &usize| {
        let (top, bottom) = (first + count - 1, first + count.div_ceil(2) - 1);
        (is_evident(top), is_evident(bottom), arrows[*first].from)
    };
    let first = (0..count).min_by_key(rank).unwrap_or(0);
    arrows[first..].iter().chain(&arrows[..first]).collect()
}

/// Returns a path that leaves one column, runs along the y coordinate `y`, and enters the other.
fn detour(from: Point, to: Point, y: f64) -> Vec<Point> {
    let (across, back) = (BEND.copysign(to.x - from.x), BEND.copysign(from.y - y));
    let mut path = vec![from];
    let corner = |x: f64| Point::new(x, y);
    path.extend(curve(Point::new(from.x, y + back), corner(from.x), corner(from.x + across)));
    path.extend(curve(corner(to.x - across), corner(to.x), Point::new(to.x, y + back)));
    path.push(to);
    path
}

impl Scene<'_> {
    pub(super) fn draw_ring(&self, arrows: &[OrderArrow]) -> Marks {
        let (width, padding) = (self.options.width, self.options.padding());
        let (middle, room) = (width / 2.0, width - 2.0 * padding);
        let arrows = rotated(arrows);
        let (count, rows) = (arrows.len(), arrows.len().div_ceil(2));

        let texts: Vec<[Words; 2]> = arrows.iter().map(|it| self.box_words(it.from)).collect();
        let mut half = Size::new(38.0, 0.0);
        for [client, operation] in &texts {
            half.width = half.width.max(client.half.width.max(operation.half.width) + 8.0);
            half.height = half.height.max(client.half.height + operation.half.height + 4.0);
        }
        let distance = MAX_COLUMN_DISTANCE.min(room - 2.0 * half.width);

        // The labels of the two columns share the room between them.
        let is_between_columns = |nth: usize| nth == rows - 1 || nth == count - 1;
        let mut labels = Vec::new();
        let mut row_gap: f64 = 32.0;
        for (nth, arrow) in arrows.iter().enumerate() {
            let width = if is_between_columns(nth) { room } else { distance / 2.0 - 14.0 };
            let label =
                Words::new(&self.label(arrow), LABEL_SIZE, arrow.cause.is_inferred(), width);
            if !is_between_columns(nth) {
                row_gap = row_gap.max(2.0 * label.half.height + 12.0);
            }
            labels.push(label);
        }

        let mut marks = Marks::default();
        let [left, right] = [padding, width - padding].map(|x| Point::new(x, 1.0));
        marks.add(ShapeRole::Rule, Primitive::Line(left, right));
        let title = say!(
            self.options.language,
            "Each must come before the next: impossible",
            "每个操作都必须先于下一个：这不可能"
        );
        let title = Words::new(&title, LABEL_SIZE, true, room + padding);
        marks.write(ShapeRole::Name, &title, Point::new(middle, 8.0 + title.half.height));

        let top = 16.0 + 2.0 * (title.half.height + labels[count - 1].half.height);
        let pitch = 2.0 * half.height + row_gap;
        let bottom = top + 2.0 * CLEARANCE + rows as f64 * pitch - row_gap;
        let area = |nth: usize| {
            // With an odd number of boxes, those on the right stand between those on the left.
            let (side, row) = match nth < rows {
                true => (-0.5, nth as f64),
                false => (0.5, (count - 1 - nth) as f64 + (count % 2) as f64 / 2.0),
            };
            let y = top + CLEARANCE + half.height + row * pitch;
            Rect::around(Point::new(middle + side * distance, y), half)
        };

        for (nth, (arrow, label)) in arrows.iter().zip(&labels).enumerate() {
            let (from, to) = (area(nth), area((nth + 1) % count));
            self.draw_box(&mut marks, arrow.from, from, &texts[nth]);

            let above = |area: Rect| Point::new(area.centre().x, area.min.y);
            let below = |area: Rect| Point::new(area.centre().x, area.max.y);
            let beside = |side: f64| {
                let y = f64::midpoint(from.centre().y, to.centre().y);
                Point::new(from.centre().x + side * (label.half.width + 8.0), y)
            };
            let clear = label.half.height + 3.0;
            let (path, at) = if nth == count - 1 {
                (detour(above(from), above(to), top), Point::new(middle, top - clear))
            } else if nth == rows - 1 {
                (detour(below(from), below(to), bottom), Point::new(middle, bottom + clear))
            } else if nth < rows {
                (vec![below(from), above(to)], beside(1.0))
            } else {
                (vec![above(from), below(to)], beside(-1.0))
            };

            let ink = Ink::of(arrow.cause);
            marks.arrow(ink, &path);
            marks.write(ink.fill, label, at);
        }

        marks.height = bottom + 2.0 * labels[rows - 1].half.height + 10.0;
        marks
    }

    /// Returns the name of an operation's client, and the operation.
    fn box_words(&self, index: u32) -> [Words; 2] {
        let text = self.planner.text(self.operation(index));
        [
            Words::within(self.client(index), SMALL_FONT_SIZE, false, BOX_TEXT_WIDTH),
            Words::within(&text, LABEL_SIZE, true, BOX_TEXT_WIDTH),
        ]
    }

    fn draw_box(&self, marks: &mut Marks, index: u32, area: Rect, [client, text]: &[Words; 2]) {
        let colour = operation_colour(self.operation(index));
        let body = colour.map_or(ShapeRole::NameCircle, ShapeRole::ValueOutline);
        for role in [body].into_iter().chain(colour.map(ShapeRole::ValueTint)) {
            marks.add(role, rounded_box(area, 5.0));
        }

        let Point { x, y } = area.centre();
        marks.write(ShapeRole::AxisLabel, client, Point::new(x, y - text.half.height));
        marks.write(ShapeRole::Name, text, Point::new(x, y + client.half.height));
    }
}
