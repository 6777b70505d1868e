//! Points, rectangles, lines and polygons.

use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::TimeDirection;
use std::ops::{Add, Mul, Sub};

/// A point or an offset, in pixels from the left and from the top.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub const ZERO: Self = Self::new(0.0, 0.0);

    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns the point halfway to `other`.
    pub fn midpoint(self, other: Self) -> Self {
        Self::new(f64::midpoint(self.x, other.x), f64::midpoint(self.y, other.y))
    }

    /// Exchanges the axes if time runs down.
    pub fn turned(self, time: TimeDirection) -> Self {
        if time.is_down() { Self::new(self.y, self.x) } else { self }
    }
}

impl Add for Point {
    type Output = Self;

    fn add(self, offset: Self) -> Self {
        Self::new(self.x + offset.x, self.y + offset.y)
    }
}

impl Sub for Point {
    type Output = Self;

    fn sub(self, offset: Self) -> Self {
        Self::new(self.x - offset.x, self.y - offset.y)
    }
}

impl Mul<f64> for Point {
    type Output = Self;

    fn mul(self, factor: f64) -> Self {
        Self::new(self.x * factor, self.y * factor)
    }
}

/// A width and a height, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

impl Size {
    pub const ZERO: Self = Self::new(0.0, 0.0);

    pub const fn new(width: f64, height: f64) -> Self {
        Self { width, height }
    }

    /// Returns the largest factor at which this size fits into `room`.
    pub fn zoom_into(self, room: Self) -> f64 {
        (room.width / self.width).min(room.height / self.height)
    }

    pub fn scaled_by(self, factor: f64) -> Self {
        Self::new(self.width * factor, self.height * factor)
    }

    /// Exchanges the axes if time runs down.
    pub fn turned(self, time: TimeDirection) -> Self {
        if time.is_down() { Self::new(self.height, self.width) } else { self }
    }
}

/// Returns the length of a vector. Unlike `hypot`, a square root gives the same result on every
/// platform.
pub fn vector_length(Point { x: dx, y: dy }: Point) -> f64 {
    (dx * dx + dy * dy).sqrt()
}

/// Returns the distance between two points.
pub fn distance(a: Point, b: Point) -> f64 {
    vector_length(a - b)
}

/// Returns the distance from a point to a line segment.
pub fn distance_to_segment(point: Point, from: Point, to: Point) -> f64 {
    let (segment, off) = (to - from, point - from);
    let square = segment.x * segment.x + segment.y * segment.y;
    let fraction =
        if square > 0.0 { (off.x * segment.x + off.y * segment.y) / square } else { 0.0 };
    distance(off, segment * fraction.clamp(0.0, 1.0))
}

/// Returns the unit vector from `from` towards `to`.
pub fn unit_direction(from: Point, to: Point) -> Point {
    let length = distance(from, to).max(0.1);
    Point::new((to.x - from.x) / length, (to.y - from.y) / length)
}

/// Returns the unit vector that points to the right of the line from `from` to `to`.
pub fn unit_normal(from: Point, to: Point) -> Point {
    let Point { x, y } = unit_direction(from, to);
    Point::new(-y, x)
}

/// Interpolates linearly between two points.
pub fn lerp(from: Point, to: Point, fraction: f64) -> Point {
    from + (to - from) * fraction
}

/// Returns the mean of some points.
pub fn centroid(points: &[Point]) -> Point {
    let sum = points.iter().fold(Point::ZERO, |sum, point| sum + *point);
    Point::new(sum.x / points.len() as f64, sum.y / points.len() as f64)
}

/// Returns the point `by` pixels before `to`, but not before the middle of the segment.
pub fn point_before_end(from: Point, to: Point, by: f64) -> Point {
    to - unit_direction(from, to) * by.min(distance(to, from) * 0.5)
}

/// Returns the point on the unit circle at an angle given in turns, clockwise from the top.
pub fn point_at_turn(turn: f64) -> Point {
    unit_circle_point((turn.rem_euclid(1.0) * 4_294_967_296.0) as u32)
}

/// Lists `count` offsets on each of some `rings` around the origin, the innermost first. A search
/// for a free position tries them in turn.
pub fn ring_offsets(rings: u32, spacing: f64, count: u32) -> impl Iterator<Item = Point> {
    (0..rings * count).map(move |nth| {
        let radius = f64::from(1 + nth / count) * spacing;
        point_at_turn(f64::from(nth % count) / f64::from(count)) * radius
    })
}

/// Returns the point on the unit circle at an angle of `part` / 2^32 turns, clockwise from the top.
///
/// It uses half-angle formulas, because square roots give the same result on every platform and
/// sines may not.
fn unit_circle_point(part: u32) -> Point {
    let (mut x, mut y) = (0.0, -1.0);
    let mut cosine: f64 = -1.0;
    for bit in (16..32).rev() {
        if part >> bit & 1 == 1 {
            let sine = (1.0 - cosine * cosine).sqrt();
            (x, y) = (x * cosine - y * sine, x * sine + y * cosine);
        }
        cosine = ((1.0 + cosine) * 0.5).sqrt();
    }
    Point::new(x, y)
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The top left corner.
    pub min: Point,
    /// The bottom right corner.
    pub max: Point,
}

impl Rect {
    /// Creates a rectangle from its centre, half width and half height.
    pub fn from_centre(Point { x, y }: Point, across: f64, down: f64) -> Self {
        Self { min: Point::new(x - across, y - down), max: Point::new(x + across, y + down) }
    }

    /// Creates a square from its centre and half its side.
    pub fn square(centre: Point, half: f64) -> Self {
        Self::from_centre(centre, half, half)
    }

    /// Creates a rectangle from its centre and half its size.
    pub fn around(centre: Point, half: Size) -> Self {
        Self::from_centre(centre, half.width, half.height)
    }

    pub fn from_edges(left: f64, top: f64, right: f64, bottom: f64) -> Self {
        Self { min: Point::new(left, top), max: Point::new(right, bottom) }
    }

    /// Creates a rectangle with its top left corner at the origin.
    pub fn from_size(size: Size) -> Self {
        Self { min: Point::ZERO, max: Point::new(size.width, size.height) }
    }

    /// Returns the smallest rectangle that contains both.
    pub fn joined_with(&self, other: &Self) -> Self {
        Self {
            min: Point::new(self.min.x.min(other.min.x), self.min.y.min(other.min.y)),
            max: Point::new(self.max.x.max(other.max.x), self.max.y.max(other.max.y)),
        }
    }

    pub fn centre(&self) -> Point {
        self.min.midpoint(self.max)
    }

    /// Returns the width and height.
    pub fn size(&self) -> Size {
        Size::new(self.max.x - self.min.x, self.max.y - self.min.y)
    }

    /// Returns the rectangle with a margin added on all sides.
    pub fn grown_by(&self, margin: f64) -> Self {
        let Self { min, max } = *self;
        Self::from_edges(min.x - margin, min.y - margin, max.x + margin, max.y + margin)
    }

    /// Returns the distance to a point; 0 if the point is inside.
    pub fn distance_to(&self, Point { x, y }: Point) -> f64 {
        let dx = (self.min.x - x).max(x - self.max.x).max(0.0);
        let dy = (self.min.y - y).max(y - self.max.y).max(0.0);
        vector_length(Point::new(dx, dy))
    }

    /// Returns the distance to a line segment; 0 if the segment passes through.
    pub fn distance_to_segment(&self, from: Point, to: Point) -> f64 {
        let Self { min, max } = *self;
        let corners = [min, Point::new(max.x, min.y), max, Point::new(min.x, max.y)];

        let span = Self { min: from, max: from }.joined_with(&Self { min: to, max: to });
        let sides = corners.map(|corner| side_of_line(from, to, corner) > 0.0);
        if self.intersects(&span) && sides.contains(&true) && sides.contains(&false) {
            return 0.0;
        }

        let to_corners = corners.map(|corner| distance_to_segment(corner, from, to));
        to_corners.into_iter().fold(self.distance_to(from).min(self.distance_to(to)), f64::min)
    }

    pub fn translated_by(&self, offset: Point) -> Self {
        Self { min: self.min + offset, max: self.max + offset }
    }

    /// True if the rectangles overlap.
    pub fn intersects(&self, other: &Self) -> bool {
        self.min.x < other.max.x
            && other.min.x < self.max.x
            && self.min.y < other.max.y
            && other.min.y < self.max.y
    }

    pub fn intersects_any(&self, others: &[Self]) -> bool {
        others.iter().any(|other| other.intersects(self))
    }

    /// True if `other` is entirely inside this rectangle.
    pub fn contains(&self, other: &Self) -> bool {
        self.min.x <= other.min.x
            && self.min.y <= other.min.y
            && other.max.x <= self.max.x
            && other.max.y <= self.max.y
    }
}

/// Exchanges the axes of a rectangle if time runs down.
pub fn turned_area(time: TimeDirection, area: Rect) -> Rect {
    Rect { min: area.min.turned(time), max: area.max.turned(time) }
}

/// Returns a cross product that is positive if `at` is to the right of the line from `from` to
/// `to`, and negative if it is to the left.
pub fn side_of_line(from: Point, to: Point, at: Point) -> f64 {
    (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x)
}

/// Extends the line through two points beyond the edges of a panel.
pub fn extend_line(from: Point, to: Point, Size { width, height }: Size) -> (Point, Point) {
    let reach = (to - from) * ((width + height) / distance(from, to).max(0.1));
    (from - reach, from + reach)
}

/// Returns the corners of the convex hull of the points, in order.
pub fn convex_hull(points: &[Point]) -> Vec<Point> {
    let mut sorted = points.to_vec();
    sorted.compact_sort_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let mut corners = half_hull(sorted.iter());
    corners.pop();
    let mut lower = half_hull(sorted.iter().rev());
    lower.pop();
    corners.append(&mut lower);
    if corners.is_empty() { sorted } else { corners }
}

/// Returns one half of the convex hull of sorted points (monotone chain).
fn half_hull<'a>(points: impl Iterator<Item = &'a Point>) -> Vec<Point> {
    let mut corners: Vec<Point> = Vec::new();
    for &point in points {
        while let [.., a, b] = corners[..] {
            if side_of_line(a, b, point) > 0.0 {
                break;
            }
            corners.pop();
        }
        corners.push(point);
    }
    corners
}

/// True if a point is inside a convex polygon from [`convex_hull`], or within `near` of its edge.
pub fn hull_contains(corners: &[Point], at: Point, near: f64) -> bool {
    let edges = corners.iter().zip(corners.iter().cycle().skip(1));
    edges.clone().all(|(&a, &b)| side_of_line(a, b, at) >= 0.0) && corners.len() > 2
        || edges.into_iter().any(|(&a, &b)| distance_to_segment(at, a, b) < near)
}

/// Returns the edges of a minimum spanning tree of the points.
pub fn spanning_tree(points: &[Point]) -> Vec<(Point, Point)> {
    let mut joined = vec![0];
    let mut lines = Vec::new();
    while joined.len() < points.len() {
        let apart = (0..points.len()).filter(|place| !joined.contains(place));
        let pairs = apart.flat_map(|b| joined.iter().map(move |&a| (a, b)));
        let length = |&(a, b): &(usize, usize)| distance(points[a], points[b]);
        let Some(line) = pairs.min_by(|a, b| length(a).total_cmp(&length(b))) else { break };
        joined.push(line.1);
        lines.push((points[line.0], points[line.1]));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distance_to_segment_is_clamped_to_its_ends() {
        assert_eq!(
            distance_to_segment(Point::new(5.0, 3.0), Point::ZERO, Point::new(10.0, 0.0)),
            3.0
        );
        assert_eq!(
            distance_to_segment(Point::new(13.0, 4.0), Point::ZERO, Point::new(10.0, 0.0)),
            5.0
        );
        assert_eq!(distance_to_segment(Point::new(3.0, 4.0), Point::ZERO, Point::ZERO), 5.0);
    }

    #[test]
    fn quarter_turns_run_clockwise_from_top() {
        let is_near = |part: u32, Point { x, y }: Point| {
            let point = unit_circle_point(part);
            (point.x - x).abs() < 1e-3 && (point.y - y).abs() < 1e-3
        };
        assert!(is_near(0, Point::new(0.0, -1.0)));
        assert!(is_near(1 << 30, Point::new(1.0, 0.0)));
        assert!(is_near(1 << 31, Point::new(0.0, 1.0)));
        assert!(is_near(3 << 30, Point::new(-1.0, 0.0)));
        assert!(is_near(u32::MAX, Point::new(0.0, -1.0)));
    }

    #[test]
    fn circle_points_match_sine_and_cosine() {
        for part in -500..500 {
            let turn = f64::from(part) / 200.0;
            let angle = turn * std::f64::consts::TAU;
            let Point { x, y } = point_at_turn(turn);
            let apart = (x - angle.sin()).abs().max((y + angle.cos()).abs());
            assert!(apart < 1e-3, "{turn}: {apart}");
        }
    }

    #[test]
    fn convex_hull_omits_and_encloses_interior_points() {
        let corners = convex_hull(&[
            Point::ZERO,
            Point::new(4.0, 0.0),
            Point::new(2.0, 1.0),
            Point::new(4.0, 4.0),
            Point::new(0.0, 4.0),
        ]);
        assert_eq!(corners.len(), 4);
        assert!(hull_contains(&corners, Point::new(2.0, 1.0), 0.0));
        assert!(!hull_contains(&corners, Point::new(6.0, 1.0), 1.0));
        assert!(hull_contains(&corners, Point::new(4.5, 1.0), 1.0));
        assert_eq!(convex_hull(&[Point::new(1.0, 1.0)]), [Point::new(1.0, 1.0)]);
        assert_eq!(convex_hull(&[Point::new(1.0, 1.0), Point::new(2.0, 2.0)]).len(), 2);
    }

    #[test]
    fn spanning_tree_joins_nearest_points() {
        let points =
            [Point::ZERO, Point::new(10.0, 0.0), Point::new(11.0, 0.0), Point::new(1.0, 0.0)];
        let edges = [(0, 3), (3, 1), (1, 2)].map(|(a, b)| (points[a], points[b]));
        assert_eq!(spanning_tree(&points), edges);
        assert!(spanning_tree(&[]).is_empty());
    }

    #[test]
    fn side_of_line_has_opposite_signs() {
        let from = Point::ZERO;
        let to = Point::new(0.0, 10.0);
        assert!(side_of_line(from, to, Point::new(-1.0, 5.0)) > 0.0);
        assert!(side_of_line(from, to, Point::new(1.0, 50.0)) < 0.0);
    }
}
