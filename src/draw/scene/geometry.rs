//! Points, rectangles, lines and polygons.

use bivalent_wire::compact::CompactSort;
use bivalent_wire::figure::TimeDirection;

/// A point, in pixels from the left and from the top.
pub type Point = (f64, f64);

/// Returns the length of a vector. Unlike `hypot`, a square root gives the same result on every
/// platform.
pub fn vector_length((dx, dy): Point) -> f64 {
    (dx * dx + dy * dy).sqrt()
}

/// Returns the distance from a point to a line segment.
pub fn distance_to_segment(point: Point, from: Point, to: Point) -> f64 {
    let segment = (to.0 - from.0, to.1 - from.1);
    let off = (point.0 - from.0, point.1 - from.1);
    let square = segment.0 * segment.0 + segment.1 * segment.1;
    let fraction =
        if square > 0.0 { (off.0 * segment.0 + off.1 * segment.1) / square } else { 0.0 };
    let fraction = fraction.clamp(0.0, 1.0);
    vector_length((off.0 - segment.0 * fraction, off.1 - segment.1 * fraction))
}

/// Returns the unit vector from `from` towards `to`.
pub fn unit_direction(from: Point, to: Point) -> Point {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let long = vector_length((dx, dy)).max(0.1);
    (dx / long, dy / long)
}

/// Interpolates linearly between two points.
pub fn lerp(from: Point, to: Point, fraction: f64) -> Point {
    (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction)
}

/// Returns the point `by` pixels before `to`, but not before the middle of the segment.
pub fn point_before_end(from: Point, to: Point, by: f64) -> Point {
    let (dx, dy) = unit_direction(from, to);
    let by = by.min(vector_length((to.0 - from.0, to.1 - from.1)) * 0.5);
    (to.0 - dx * by, to.1 - dy * by)
}

/// Returns the point on the unit circle at an angle given in turns, clockwise from the top.
pub fn point_at_turn(turn: f64) -> Point {
    unit_circle_point((turn.rem_euclid(1.0) * 4_294_967_296.0) as u32)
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
    (x, y)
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
    pub fn from_centre((x, y): Point, across: f64, down: f64) -> Self {
        Self { min: (x - across, y - down), max: (x + across, y + down) }
    }

    pub fn centre(&self) -> Point {
        (f64::midpoint(self.min.0, self.max.0), f64::midpoint(self.min.1, self.max.1))
    }

    /// Returns the width and height.
    pub fn size(&self) -> Point {
        (self.max.0 - self.min.0, self.max.1 - self.min.1)
    }

    /// Returns the rectangle with a margin added on all sides.
    pub fn grown_by(&self, margin: f64) -> Self {
        let Self { min, max } = *self;
        Self { min: (min.0 - margin, min.1 - margin), max: (max.0 + margin, max.1 + margin) }
    }

    /// Returns the distance to a point; 0 if the point is inside.
    pub fn distance_to(&self, (x, y): Point) -> f64 {
        let dx = (self.min.0 - x).max(x - self.max.0).max(0.0);
        let dy = (self.min.1 - y).max(y - self.max.1).max(0.0);
        vector_length((dx, dy))
    }

    pub fn translated_by(&self, (dx, dy): Point) -> Self {
        let Self { min, max } = *self;
        Self { min: (min.0 + dx, min.1 + dy), max: (max.0 + dx, max.1 + dy) }
    }

    /// True if the rectangles overlap.
    pub fn intersects(&self, other: &Self) -> bool {
        self.min.0 < other.max.0
            && other.min.0 < self.max.0
            && self.min.1 < other.max.1
            && other.min.1 < self.max.1
    }

    /// True if `other` is entirely inside this rectangle.
    pub fn contains(&self, other: &Self) -> bool {
        self.min.0 <= other.min.0
            && self.min.1 <= other.min.1
            && other.max.0 <= self.max.0
            && other.max.1 <= self.max.1
    }
}

/// Exchanges the axes of a rectangle if time runs down.
pub fn turned_area(time: TimeDirection, area: Rect) -> Rect {
    Rect { min: time.turn(area.min), max: time.turn(area.max) }
}

/// Returns a cross product that is positive if `at` is to the right of the line from `from` to
/// `to`, and negative if it is to the left.
pub fn side_of_line(from: Point, to: Point, at: Point) -> f64 {
    (to.0 - from.0) * (at.1 - from.1) - (to.1 - from.1) * (at.0 - from.0)
}

/// Extends the line through two points beyond the edges of a panel.
pub fn extend_line(from: Point, to: Point, (width, height): (f64, f64)) -> (Point, Point) {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = vector_length((dx, dy)).max(0.1);
    let reach = (width + height) / length;
    ((from.0 - dx * reach, from.1 - dy * reach), (from.0 + dx * reach, from.1 + dy * reach))
}

/// Returns the corners of the convex hull of the points, in order.
pub fn convex_hull(points: &[Point]) -> Vec<Point> {
    let mut sorted = points.to_vec();
    sorted.compact_sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.total_cmp(&b.1)));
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

/// Returns a minimum spanning tree of the points, as pairs of indexes.
pub fn spanning_tree(points: &[Point]) -> Vec<(usize, usize)> {
    let mut joined = vec![0];
    let mut lines = Vec::new();
    while joined.len() < points.len() {
        let apart = (0..points.len()).filter(|place| !joined.contains(place));
        let pairs = apart.flat_map(|b| joined.iter().map(move |&a| (a, b)));
        let length = |&(a, b): &(usize, usize)| {
            let (a, b): (Point, Point) = (points[a], points[b]);
            vector_length((a.0 - b.0, a.1 - b.1))
        };
        let Some(line) = pairs.min_by(|a, b| length(a).total_cmp(&length(b))) else { break };
        joined.push(line.1);
        lines.push(line);
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distance_to_segment_is_clamped_to_its_ends() {
        assert_eq!(distance_to_segment((5.0, 3.0), (0.0, 0.0), (10.0, 0.0)), 3.0);
        assert_eq!(distance_to_segment((13.0, 4.0), (0.0, 0.0), (10.0, 0.0)), 5.0);
        assert_eq!(distance_to_segment((3.0, 4.0), (0.0, 0.0), (0.0, 0.0)), 5.0);
    }

    #[test]
    fn quarter_turns_run_clockwise_from_top() {
        let is_near = |part: u32, (x, y): Point| {
            let point = unit_circle_point(part);
            (point.0 - x).abs() < 1e-3 && (point.1 - y).abs() < 1e-3
        };
        assert!(is_near(0, (0.0, -1.0)));
        assert!(is_near(1 << 30, (1.0, 0.0)));
        assert!(is_near(1 << 31, (0.0, 1.0)));
        assert!(is_near(3 << 30, (-1.0, 0.0)));
        assert!(is_near(u32::MAX, (0.0, -1.0)));
    }

    #[test]
    fn circle_points_match_sine_and_cosine() {
        for part in -500..500 {
            let turn = f64::from(part) / 200.0;
            let angle = turn * std::f64::consts::TAU;
            let (x, y) = point_at_turn(turn);
            let apart = (x - angle.sin()).abs().max((y + angle.cos()).abs());
            assert!(apart < 1e-3, "{turn}: {apart}");
        }
    }

    #[test]
    fn convex_hull_omits_and_encloses_interior_points() {
        let corners = convex_hull(&[(0.0, 0.0), (4.0, 0.0), (2.0, 1.0), (4.0, 4.0), (0.0, 4.0)]);
        assert_eq!(corners.len(), 4);
        assert!(hull_contains(&corners, (2.0, 1.0), 0.0));
        assert!(!hull_contains(&corners, (6.0, 1.0), 1.0));
        assert!(hull_contains(&corners, (4.5, 1.0), 1.0));
        assert_eq!(convex_hull(&[(1.0, 1.0)]), [(1.0, 1.0)]);
        assert_eq!(convex_hull(&[(1.0, 1.0), (2.0, 2.0)]).len(), 2);
    }

    #[test]
    fn spanning_tree_joins_nearest_points() {
        let points = [(0.0, 0.0), (10.0, 0.0), (11.0, 0.0), (1.0, 0.0)];
        assert_eq!(spanning_tree(&points), [(0, 3), (3, 1), (1, 2)]);
        assert!(spanning_tree(&[]).is_empty());
    }

    #[test]
    fn side_of_line_has_opposite_signs() {
        let from = (0.0, 0.0);
        let to = (0.0, 10.0);
        assert!(side_of_line(from, to, (-1.0, 5.0)) > 0.0);
        assert!(side_of_line(from, to, (1.0, 50.0)) < 0.0);
    }
}
