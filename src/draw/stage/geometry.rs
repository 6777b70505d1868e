//! Geometry of the network drawing: conversion between the run's coordinates and pixels, and
//! helpers for lines and polygons.

use crate::shape::{Point, Primitive, arrowhead_shape, distance_to_segment, vector_length};
use crate::svg::append_to_path;
use crate::visible_range;
use bivalent_wire::ProcessView;
use bivalent_wire::compact::CompactSort;

/// The side length of the square in which processes are positioned.
const WORLD_SIZE: i32 = 1000;

/// The distance, in pixels, between a network link's centre line and the line on which each
/// direction's messages travel.
const TRACK_OFFSET: f64 = 6.0;

/// The minimum distance between the centres of two processes, in radii, so that they do not
/// overlap.
const MIN_SEPARATION: f64 = 3.6;

/// The extent of the search for a free position for a process: (number of rings around the point,
/// points per ring).
const RINGS: (u32, u32) = (60, 24);

/// The height of the strip at the bottom that holds the legend and the scale bar.
pub const LEGEND_HEIGHT: f64 = 24.0;

/// The minimum size of a panel in which processes have full labels.
const ROOMY: (f64, f64) = (420.0, 320.0);

/// A panel shorter than this is stretched horizontally, by at most the given factor.
const STRETCH: (f64, f64) = (420.0, 1.4);

/// With more label lines than this in total, presentation mode shows only one per process.
const MAX_LABEL_LINES: usize = 12;

/// The mapping from process coordinates to a panel. Distance represents latency, so both axes have
/// the same scale unless the panel is short.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StageViewport {
    pub width: f64,
    pub height: f64,
    /// The number of page pixels per drawing pixel. A few processes in a large panel are magnified,
    /// including their labels.
    pub zoom: f64,
    /// The horizontal and vertical scale.
    scale: Point,
    left: f64,
    top: f64,
    pub radius: f64,
    /// True if the panel has room for full labels and the scale bar.
    pub has_side_space: bool,
    /// True if each process shows only its most important label line, to be legible from a
    /// distance.
    pub brief: bool,
}

impl StageViewport {
    /// Creates a viewport that shows the processes as large as the panel allows.
    pub fn new(panel: (f64, f64), processes: &[ProcessView]) -> Self {
        Self::with(panel, processes, false)
    }

    /// Creates a viewport for presentation mode, with fewer and larger labels.
    pub fn for_presentation(panel: (f64, f64), processes: &[ProcessView]) -> Self {
        Self::with(panel, processes, has_many_labels(processes))
    }

    fn with(panel: (f64, f64), processes: &[ProcessView], brief: bool) -> Self {
        let zoom = zoom(panel, processes.len(), brief);
        let width = panel.0 / zoom;
        let height = panel.1 / zoom;
        let has_side_space = width >= ROOMY.0 && height >= ROOMY.1;
        let most = (width * 0.055).min(height * 0.072).clamp(14.0, 30.0);
        let beside = (width * 0.147).max(most + 30.0);
        let above = most + if height >= STRETCH.0 { 26.0 } else { 16.0 };
        // The lower corners of a triangle are too close to the sides for labels beside them.
        let has_labels_below = processes.len() <= 3 && height >= 240.0 && width < height * 1.7;
        let labels = if has_side_space { 42.0 } else { 38.0 };
        let below = most + 12.0 + LEGEND_HEIGHT + if has_labels_below { labels } else { 0.0 };
        let (west, east) = visible_range(processes.iter().map(|process| process.x));
        let (north, south) = visible_range(processes.iter().map(|process| process.y));
        let across = ((width - 2.0 * beside) / (east - west)).max(0.05);
        let down = height - above - below;
        let vertical = across.min(down / (south - north)).max(0.05);
        let stretch = if height < STRETCH.0 { STRETCH.1 } else { 1.0 };
        let scale = (across.min(vertical * stretch), vertical);
        let room = vertical * f64::from(WORLD_SIZE);
        let radius = (room * 0.8 / (processes.len().max(1) as f64 + 4.0)).clamp(9.0, most);
        let left = (width - (east - west) * scale.0) / 2.0 - west * scale.0;
        let top = above + (down - (south - north) * vertical) / 2.0 - north * vertical;
        let brief = brief || !has_side_space;
        Self { width, height, zoom, scale, left, top, radius, has_side_space, brief }
    }

    /// Maps the process coordinates `world` to the pixel `at`, with a horizontal and vertical scale.
    pub(super) fn map_world(&mut self, world: (i32, i32), at: Point, scale: Point) {
        self.scale = scale;
        self.left = at.0 - f64::from(world.0) * scale.0;
        self.top = at.1 - f64::from(world.1) * scale.1;
    }

    /// Returns the height above the legend.
    pub fn content_height(&self) -> f64 {
        self.height - LEGEND_HEIGHT
    }

    /// Converts process coordinates to pixels.
    pub fn world_to_pixels(&self, x: i32, y: i32) -> Point {
        (self.left + f64::from(x) * self.scale.0, self.top + f64::from(y) * self.scale.1)
    }

    /// Converts pixels to process coordinates, clamped to `0..=WORLD_SIZE`.
    pub fn to_world(&self, (x, y): Point) -> (i32, i32) {
        let place = |value: f64| (value.round() as i32).clamp(0, WORLD_SIZE);
        (place((x - self.left) / self.scale.0), place((y - self.top) / self.scale.1))
    }

    /// Returns the position nearest to `at` at which a process overlaps no other, if there is one.
    pub fn free_position(&self, others: &[Point], at: Point) -> Option<(i32, i32)> {
        let (rings, points) = RINGS;
        let on_ring = |ring: u32| {
            let far = self.radius * 0.25 * f64::from(ring);
            (0..if ring == 0 { 1 } else { points }).map(move |nth| {
                let (dx, dy) = point_at_turn(f64::from(nth) / f64::from(points));
                (at.0 + dx * far, at.1 + dy * far)
            })
        };
        let positions = (0..rings).flat_map(on_ring).map(|point| self.to_world(point));
        let is_free = |&(x, y): &(i32, i32)| {
            let here = self.world_to_pixels(x, y);
            let apart = |other: &Point| vector_length((here.0 - other.0, here.1 - other.1));
            others.iter().all(|other| apart(other) >= self.radius * MIN_SEPARATION)
        };
        positions.into_iter().find(is_free)
    }

    /// Converts a horizontal distance in process coordinates to pixels.
    pub fn to_pixels(&self, positions: f64) -> f64 {
        positions * self.scale.0
    }

    /// Returns the position of a process, in pixels.
    pub fn process_position(&self, process: &ProcessView) -> Point {
        self.world_to_pixels(process.x, process.y)
    }
}

fn has_many_labels(processes: &[ProcessView]) -> bool {
    let lines: usize = processes.iter().map(|process| process.glance.len()).sum();
    lines > MAX_LABEL_LINES
}

/// Returns the magnification for a panel with this number of processes.
fn zoom((width, height): (f64, f64), processes: usize, brief: bool) -> f64 {
    let processes = processes as f64;
    let high = if brief { 200.0 + 24.0 * processes } else { 230.0 + 32.0 * processes };
    let enough = (440.0 + 60.0 * processes, high);
    (width / enough.0).min(height / enough.1).clamp(1.0, 3.0)
}

/// The line along which messages travel from one process to another. The opposite direction runs
/// parallel to it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Track {
    /// The end at the sender.
    pub from: Point,
    /// The end at the receiver.
    pub to: Point,
}

impl Track {
    /// Creates the track between two circles of `radius` at `a` and `b`.
    pub fn new(a: Point, b: Point, radius: f64) -> Self {
        let (dx, dy) = (b.0 - a.0, b.1 - a.1);
        let length = vector_length((dx, dy)).max(1.0);
        let (ux, uy) = (dx / length, dy / length);
        let gap = (radius + 6.0).min(length / 2.0);
        let aside = TRACK_OFFSET;
        let (sx, sy) = (-uy * aside, ux * aside);
        Self {
            from: (a.0 + ux * gap + sx, a.1 + uy * gap + sy),
            to: (b.0 - ux * gap + sx, b.1 - uy * gap + sy),
        }
    }

    /// Returns the point at a fraction (0 to 1) of the track.
    pub fn point_at(&self, part: f64) -> Point {
        (
            self.from.0 + (self.to.0 - self.from.0) * part,
            self.from.1 + (self.to.1 - self.from.1) * part,
        )
    }

    pub fn length(&self) -> f64 {
        vector_length((self.to.0 - self.from.0, self.to.1 - self.from.1))
    }

    /// Shortens the track so that a circle of `radius` moving along it touches neither end.
    pub fn shortened(&self, radius: f64) -> Self {
        let part = (radius / self.length().max(1.0)).min(0.4);
        Self { from: self.point_at(part), to: self.point_at(1.0 - part) }
    }

    /// Returns the point at a fraction of the track, offset sideways by `aside`.
    pub fn point_beside(&self, part: f64, aside: f64) -> Point {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let length = self.length().max(0.1);
        let (x, y) = self.point_at(part);
        (x - dy / length * aside, y + dx / length * aside)
    }

    /// Returns the SVG path of an arrowhead at the receiver's end of the track.
    pub fn arrowhead_path(&self, size: f64) -> String {
        arrowhead(self.from, self.to, size)
    }
}

/// Returns the path of an arrowhead on the line from `from`, with its tip at `to`.
pub fn arrowhead(from: Point, to: Point, size: f64) -> String {
    primitive_path(&arrowhead_shape(from, to, size))
}

/// Returns the SVG path of a primitive.
pub fn primitive_path(form: &Primitive) -> String {
    let mut path = String::new();
    append_to_path(form, &mut path);
    path
}

/// A number rounded to one decimal place, for SVG attributes.
pub struct Tenths(i64);

/// Rounds to one decimal place. This formats faster than a float, which matters because every
/// moving message is rewritten in every frame.
pub fn round_to_tenths(number: f64) -> Tenths {
    Tenths((number * 10.0).round() as i64)
}

/// Returns the path of a line between two points.
pub fn line_path(from: Point, to: Point) -> String {
    format!(
        "M{} {}L{} {}",
        round_to_tenths(from.0),
        round_to_tenths(from.1),
        round_to_tenths(to.0),
        round_to_tenths(to.1)
    )
}

impl std::fmt::Display for Tenths {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let size = self.0.unsigned_abs();
        write!(f, "{sign}{}.{}", size / 10, size % 10)
    }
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

/// Returns the path of a circular arc between two angles, given in turns clockwise from the top.
pub fn arc_path((x, y): Point, radius: f64, from: f64, to: f64) -> String {
    let at = |turn: f64| {
        let (dx, dy) = point_at_turn(turn);
        (x + radius * dx, y + radius * dy)
    };
    let (a, b) = (at(from), at(to));
    let large = u8::from(to - from > 0.5);
    let [ax, ay, bx, by, radius] = [a.0, a.1, b.0, b.1, radius].map(round_to_tenths);
    format!("M{ax} {ay}A{radius} {radius} 0 {large} 1 {bx} {by}")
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
    fn free_position_avoids_other_processes() {
        let frame = StageViewport {
            width: 600.0,
            height: 600.0,
            zoom: 1.0,
            scale: (0.5, 0.5),
            left: 50.0,
            top: 50.0,
            radius: 20.0,
            has_side_space: false,
            brief: false,
        };
        let others = [(50.0, 50.0), (300.0, 300.0)];
        assert_eq!(frame.free_position(&others, (450.0, 300.0)), Some((800, 500)));
        for at in [(50.0, 50.0), (300.0, 300.0), (310.0, 280.0), (0.0, 0.0)] {
            let (x, y) = frame.free_position(&others, at).expect("there is much room");
            let here = frame.world_to_pixels(x, y);
            let apart = others.map(|other| vector_length((here.0 - other.0, here.1 - other.1)));
            assert!(apart.iter().all(|apart| *apart >= 72.0), "{at:?}: {apart:?}");
            assert!(vector_length((here.0 - at.0, here.1 - at.1)) < 160.0, "{at:?}: {here:?}");
        }
        let everywhere: Vec<Point> =
            (0..400).map(|n| (f64::from(n % 20) * 30.0, f64::from(n / 20) * 30.0)).collect();
        assert_eq!(frame.free_position(&everywhere, (300.0, 300.0)), None);
    }

    #[test]
    fn tenths_has_one_decimal_place() {
        let cases =
            [(0.0, "0.0"), (-0.04, "0.0"), (-0.25, "-0.3"), (12.34, "12.3"), (99.96, "100.0")];
        for (number, text) in cases {
            assert_eq!(round_to_tenths(number).to_string(), text);
        }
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

    #[test]
    fn opposite_tracks_do_not_overlap() {
        let there = (0.0, 0.0);
        let back = (100.0, 0.0);
        let track = Track::new(there, back, 10.0);
        let again = Track::new(back, there, 10.0);
        assert!((track.point_at(0.5).1 - again.point_at(0.5).1).abs() > TRACK_OFFSET);
        assert!(track.shortened(8.0).length() < track.length());
    }
}
