//! The marks that the parts of a history's reason share: headings, arrows and words.

use super::{DiagramPicture, PictureOptions};
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, lerp, point_before_end};
use crate::scene::shape::{Primitive, Shape, TextAnchor, arrowhead_shape, cross};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::{ArrowCause, VerdictStatus};

pub const LABEL_SIZE: f64 = 12.0;
const HEADING_SIZE: f64 = 14.0;
const HEAD_LENGTH: f64 = 8.0;

/// The room for the tick or the cross before a heading.
const ICON_WIDTH: f64 = 18.0;

/// The number of straight pieces in a curve.
const CURVE_PIECES: u32 = 14;

/// The roles of an arrow's line, and of its head and words.
#[derive(Clone, Copy)]
pub struct Ink {
    pub line: ShapeRole,
    pub fill: ShapeRole,
}

impl Ink {
    pub const PLAIN: Self = Self { line: ShapeRole::HoldBar, fill: ShapeRole::Name };
    pub const VIOLATED: Self = Self { line: ShapeRole::Outline, fill: ShapeRole::Warning };
    pub const HOLDS: Self = Self { line: ShapeRole::HoldsLine, fill: ShapeRole::HoldsFill };

    pub fn of(cause: ArrowCause) -> Self {
        if cause.is_inferred() { Self::VIOLATED } else { Self::PLAIN }
    }
}

/// Shapes that appear with the verdict, and the height that they take.
#[derive(Default)]
pub struct Marks {
    pub shapes: Vec<Shape>,
    pub height: f64,
    /// The areas of the words.
    pub word_areas: Vec<Rect>,
}

impl Marks {
    pub fn add(&mut self, role: ShapeRole, form: Primitive) {
        self.shapes.push(Shape::plain(role, form));
    }

    pub fn write(&mut self, role: ShapeRole, words: &Words, centre: Point) {
        self.word_areas.push(words.area(centre));
        words.centred(centre).for_each(|form| self.add(role, form));
    }

    /// Draws an arrow along a path of at least two points.
    pub fn arrow(&mut self, ink: Ink, path: &[Point]) {
        let [.., before, tip] = *path else { return };

        // The line ends inside the head, so that it does not blunt the tip.
        let neck = point_before_end(before, tip, HEAD_LENGTH * 0.6);
        for &[from, to] in path.array_windows() {
            self.add(ink.line, Primitive::Line(from, if to == tip { neck } else { to }));
        }
        self.add(ink.fill, arrowhead_shape(before, tip, HEAD_LENGTH));
    }

    /// Returns a verdict after its tick or cross.
    pub fn heading(status: VerdictStatus, text: &str, options: &PictureOptions<'_>) -> Self {
        let (mut marks, padding) = (Self::default(), options.padding());
        let icon = Point::new(padding + 5.0, 12.5);
        let (role, indent) = match status {
            VerdictStatus::Violated => {
                cross(icon, 5.0).into_iter().for_each(|line| marks.add(Ink::VIOLATED.line, line));
                (Ink::VIOLATED.fill, ICON_WIDTH)
            }
            VerdictStatus::Holds => {
                let [left, bottom, right] = [(-5.0, 0.5), (-1.5, 4.5), (5.5, -5.0)]
                    .map(|(dx, dy)| Point::new(icon.x + dx, icon.y + dy));
                marks.add(Ink::HOLDS.line, Primitive::Line(left, bottom));
                marks.add(Ink::HOLDS.line, Primitive::Line(bottom, right));
                (Ink::HOLDS.fill, ICON_WIDTH)
            }
            _ => (ShapeRole::AxisLabel, 0.0),
        };

        let words = Words::new(text, HEADING_SIZE, true, options.width - 2.0 * padding - indent);
        marks.paragraph(role, &words, padding + indent);
        marks
    }

    /// Adds words below the other marks, from the x coordinate `left`.
    pub fn paragraph(&mut self, role: ShapeRole, words: &Words, left: f64) {
        let at = Point::new(left, self.height + 4.0 + words.half.height);
        words.anchored(at, TextAnchor::Start).for_each(|form| self.add(role, form));
        self.height += 2.0 * words.half.height + 6.0;
    }

    /// Adds other marks below these.
    pub fn append(&mut self, other: Self) {
        let offset = Point::new(0.0, self.height);
        for mut shape in other.shapes {
            shape.form.translate(offset);
            self.shapes.push(shape);
        }
        self.word_areas.extend(other.word_areas.iter().map(|area| area.translated_by(offset)));
        self.height += other.height;
    }
}

impl DiagramPicture {
    /// Adds marks that appear at `step`, with their origin at the y coordinate `top`.
    pub(super) fn add_marks(&mut self, marks: Marks, top: f64, step: u32) {
        let mut placed = Marks { height: top, ..Marks::default() };
        placed.append(marks);
        let tone = ShapeTone::OfStep(step);
        self.shapes.extend(placed.shapes.into_iter().map(|shape| Shape { tone, ..shape }));
        self.word_areas.extend(placed.word_areas);
        self.size.height = self.size.height.max(placed.height.ceil());
    }

    /// Moves the picture down, and puts marks that appear at `step` above it.
    pub(super) fn add_above(&mut self, marks: Marks, step: u32) {
        let by = marks.height.ceil();
        self.shapes.iter_mut().for_each(|shape| shape.form.translate(Point::new(0.0, by)));
        for area in &mut self.word_areas {
            *area = area.translated_by(Point::new(0.0, by));
        }
        self.size.height += by;
        self.names_height += if self.time.is_down() { by } else { 0.0 };
        self.add_marks(marks, 0.0, step);
    }
}

/// Returns the points of a quadratic Bézier curve.
pub fn curve(from: Point, control: Point, to: Point) -> Vec<Point> {
    let point = |nth: u32| {
        let part = f64::from(nth) / f64::from(CURVE_PIECES);
        lerp(lerp(from, control, part), lerp(control, to, part), part)
    };
    (0..=CURVE_PIECES).map(point).collect()
}
