//! The primitive shapes of a drawing.

use super::geometry::{Point, Rect, Size, distance, lerp, unit_direction, unit_normal};
use super::styles::shapes::{ShapeRole, ShapeTone};
use bivalent_wire::link::figure::TimeDirection;
use std::f64::consts::FRAC_1_SQRT_2;

/// The horizontal alignment of a text relative to its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextAnchor {
    /// The text starts at the position.
    Start,
    /// The text is centred on the position.
    Middle,
    End,
}

/// The geometry of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Primitive {
    Line(Point, Point),
    Polygon(Vec<Point>),
    /// A circle: its centre and its radius.
    Circle(Point, f64),
    /// A rectangle: its top left corner and its size.
    Box(Point, Size),
    Text {
        /// The anchor point, on the baseline.
        at: Point,
        text: String,
        /// The font size.
        size: f64,
        anchor: TextAnchor,
        bold: bool,
    },
}

impl Primitive {
    pub(crate) fn rectangle(area: Rect) -> Self {
        Self::Box(area.min, area.size())
    }

    pub(crate) fn translate(&mut self, offset: Point) {
        match self {
            Self::Line(from, to) => (*from, *to) = (*from + offset, *to + offset),
            Self::Polygon(corners) => corners.iter_mut().for_each(|at| *at = *at + offset),
            Self::Circle(at, _) | Self::Box(at, _) | Self::Text { at, .. } => *at = *at + offset,
        }
    }

    /// Exchanges the axes if time runs down. A text moves, but stays upright.
    pub(crate) fn turn(&mut self, time: TimeDirection) {
        match self {
            Self::Box(at, size) => (*at, *size) = (at.turned(time), size.turned(time)),
            Self::Line(a, b) => (*a, *b) = (a.turned(time), b.turned(time)),
            Self::Polygon(corners) => corners.iter_mut().for_each(|at| *at = at.turned(time)),
            Self::Circle(at, _) | Self::Text { at, .. } => *at = at.turned(time),
        }
    }
}

/// A primitive with the role and tone that determine its style.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub role: ShapeRole,
    pub tone: ShapeTone,
    pub form: Primitive,
}

impl Shape {
    pub(crate) fn plain(role: ShapeRole, form: Primitive) -> Self {
        Self { role, tone: ShapeTone::Plain, form }
    }

    /// Returns a recorded shape as a still picture of `step` shows it. It is faint if it appears later.
    pub(crate) fn at_step(&self, step: u32) -> Option<Self> {
        let tone = match self.tone {
            ShapeTone::During(..) => return None,
            ShapeTone::OfStep(first) if first > step => ShapeTone::Concurrent,
            ShapeTone::OfStep(_) => ShapeTone::Plain,
            tone => tone,
        };
        Some(Self { tone, ..self.clone() })
    }
}

/// The badge shapes of proposed values, as corners around a unit circle in thousandths. A circle
/// has no corners. The numbers of shapes and colours are coprime, so that thirty values look
/// different.
const VALUE_SHAPES: [&[(i32, i32)]; 6] = [
    &[],
    &[(-840, -840), (840, -840), (840, 840), (-840, 840)],
    &[(0, -1180), (1180, 0), (0, 1180), (-1180, 0)],
    &[(0, -1250), (1180, 830), (-1180, 830)],
    &[(-560, -980), (560, -980), (1120, 0), (560, 980), (-560, 980), (-1120, 0)],
    &[(0, -1120), (1070, -350), (660, 920), (-660, 920), (-1070, -350)],
];

/// Returns the shape of a value's badge. It is the same in all drawings.
pub fn value_shape(value: u32, centre: Point, radius: f64) -> Primitive {
    match VALUE_SHAPES[value as usize % VALUE_SHAPES.len()] {
        [] => Primitive::Circle(centre, radius),
        corners => scaled_polygon(corners, centre, radius),
    }
}

/// Returns a polygon whose corners are given in thousandths of `radius`.
fn scaled_polygon(corners: &[(i32, i32)], centre: Point, radius: f64) -> Primitive {
    let corner = |&(x, y): &(i32, i32)| centre + Point::new(x.into(), y.into()) * (radius / 1000.0);
    Primitive::Polygon(corners.iter().map(corner).collect())
}

/// Returns the distance from a badge's centre down to the baseline of its label. It is larger for a
/// triangle.
pub fn baseline_offset(value: u32, radius: f64) -> f64 {
    let is_triangle = value as usize % VALUE_SHAPES.len() == 3;
    radius * if is_triangle { 0.62 } else { 0.4 }
}

/// Returns an arrowhead that ends at `tip`.
pub fn arrowhead_shape(from: Point, tip: Point, size: f64) -> Primitive {
    let base = tip - unit_direction(from, tip) * size;
    let aside = unit_normal(from, tip) * size * 0.42;
    Primitive::Polygon(vec![tip, base + aside, base - aside])
}

/// Returns a bar across the end of a line.
pub fn end_bar_shape(from: Point, to: Point, size: f64) -> Primitive {
    let aside = unit_normal(from, to) * size;
    Primitive::Line(to + aside, to - aside)
}

/// Returns a line parallel to the segment from `from` to `to`, offset by `by` pixels.
pub fn parallel_line(from: Point, to: Point, by: f64) -> Primitive {
    let aside = unit_normal(from, to) * by;
    Primitive::Line(from + aside, to + aside)
}

/// The corners of the jagged outline, on a unit circle, in thousandths.
const JAGS: [(i32, i32); 20] = [
    (0, -1000),
    (247, -761),
    (588, -809),
    (647, -470),
    (951, -309),
    (800, 0),
    (951, 309),
    (647, 470),
    (588, 809),
    (247, 761),
    (0, 1000),
    (-247, 761),
    (-588, 809),
    (-647, 470),
    (-951, 309),
    (-800, 0),
    (-951, -309),
    (-647, -470),
    (-588, -809),
    (-247, -761),
];

/// Returns the jagged outline that marks a Byzantine process or a forged message.
pub fn jagged_outline(centre: Point, radius: f64) -> Primitive {
    scaled_polygon(&JAGS, centre, radius)
}

/// Returns a zigzag line with amplitude `size` and at most 400 segments.
pub fn zigzag(from: Point, to: Point, size: f64) -> Vec<Primitive> {
    let long = distance(to, from);
    let teeth = (long / (size * 2.0)).round().clamp(2.0, 400.0) as u32;
    let normal = unit_normal(from, to);
    let corner = |nth: u32| {
        let aside = match nth {
            0 => 0.0,
            nth if nth == teeth => 0.0,
            nth if nth % 2 == 0 => size,
            _ => -size,
        };
        lerp(from, to, f64::from(nth) / f64::from(teeth)) + normal * aside
    };
    (0..teeth).map(|nth| Primitive::Line(corner(nth), corner(nth + 1))).collect()
}

/// A cross of two lines.
pub fn cross(Point { x, y }: Point, radius: f64) -> [Primitive; 2] {
    let r = radius * FRAC_1_SQRT_2 * 1.2;
    [
        Primitive::Line(Point::new(x - r, y - r), Point::new(x + r, y + r)),
        Primitive::Line(Point::new(x + r, y - r), Point::new(x - r, y + r)),
    ]
}

/// Returns a rectangle whose corners have the given radius.
pub fn rounded_box(Rect { min, max }: Rect, radius: f64) -> Primitive {
    const QUARTER: [(f64, f64); 7] = [
        (1.0, 0.0),
        (0.97, 0.26),
        (0.87, 0.5),
        (0.71, 0.71),
        (0.5, 0.87),
        (0.26, 0.97),
        (0.0, 1.0),
    ];
    let ((left, top), (right, bottom)) =
        ((min.x + radius, min.y + radius), (max.x - radius, max.y - radius));
    if left >= right && top >= bottom {
        return Primitive::Circle(Point::new(left, top), radius);
    }
    let arcs = [
        QUARTER.map(|(a, b)| Point::new(right + a * radius, bottom + b * radius)),
        QUARTER.map(|(a, b)| Point::new(left - b * radius, bottom + a * radius)),
        QUARTER.map(|(a, b)| Point::new(left - a * radius, top - b * radius)),
        QUARTER.map(|(a, b)| Point::new(right + b * radius, top - a * radius)),
    ];
    Primitive::Polygon(arcs.concat())
}

/// Returns a square with the visual weight of a circle of `radius`.
pub fn square(Point { x, y }: Point, radius: f64) -> Primitive {
    let r = radius * 0.9;
    Primitive::Box(Point::new(x - r, y - r), Size::new(2.0 * r, 2.0 * r))
}

/// Returns a diamond with the visual weight of a circle of `radius`.
pub fn diamond(Point { x, y }: Point, radius: f64) -> Primitive {
    let r = radius * 1.2;
    Primitive::Polygon(vec![
        Point::new(x, y - r),
        Point::new(x + r, y),
        Point::new(x, y + r),
        Point::new(x - r, y),
    ])
}

/// Returns an upward triangle with the visual weight of a circle of `radius`.
pub fn triangle(Point { x, y }: Point, radius: f64) -> Primitive {
    let r = radius * 1.25;
    Primitive::Polygon(vec![
        Point::new(x, y - r),
        Point::new(x + r * 0.95, y + r * 0.75),
        Point::new(x - r * 0.95, y + r * 0.75),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrowheads_and_bars_are_perpendicular() {
        let Primitive::Polygon(corners) = arrowhead_shape(Point::ZERO, Point::new(10.0, 0.0), 5.0)
        else {
            panic!()
        };
        assert_eq!(corners, [Point::new(10.0, 0.0), Point::new(5.0, 2.1), Point::new(5.0, -2.1)]);
        assert_eq!(
            end_bar_shape(Point::ZERO, Point::new(10.0, 0.0), 4.0),
            Primitive::Line(Point::new(10.0, 4.0), Point::new(10.0, -4.0))
        );
    }

    #[test]
    fn thirty_values_differ_in_shape_or_colour() {
        use crate::scene::styles::shapes::VALUE_COLOUR_COUNT;
        let mut seen: Vec<(usize, u32)> = (0..30u32)
            .map(|value| (value as usize % VALUE_SHAPES.len(), value % VALUE_COLOUR_COUNT))
            .collect();
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), 30);
    }
}
