//! The parts of an identifier ring, for overlays of every size.
//!
//! Small overlays add their processes and pointers in `network::small_overlay`. `ring` draws large ones.

mod labels;
mod legend;
mod lines;
mod lookup;
mod regions;
mod trail;

pub use labels::{FONT_SIZE, NodeName};
pub use legend::Symbol;
pub use lines::Line;
pub use lookup::{DIAMOND, Hop};
pub use regions::Prefixes;

use super::element::{SvgElement, group_element};
use super::geometry::{Point, Rect, distance, lerp, point_at_turn};
use super::path::round_to_tenths;
use bivalent_wire::words::Language;
use std::f64::consts::TAU;

/// The distance between a node's outline and the arrows around the ring.
pub const ARROW_GAP: f64 = 10.0;
/// The distance between a node's outline and the arcs of the slices.
pub const SLICE_GAP: f64 = 20.0;
/// The same distance if the arrows run inside the ring.
pub const NARROW_SLICE_GAP: f64 = 7.0;

/// Collects the layers of a ring's drawing, and keeps its labels apart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RingPainter {
    pub centre: Point,
    /// The radius of the ring; 0 if the nodes are in a tree or in the plane.
    pub radius: f64,
    pub node_radius: f64,
    /// The distance outside the ring at which names begin.
    pub rim: f64,
    pub panel: Rect,
    pub language: Language,
    pub hides_legend: bool,
    /// The parts of the ring that no label may cover.
    pub kept_clear: Vec<Rect>,
    /// True if the arrows between neighbours run inside the ring, which leaves the outside to names.
    pub has_arrows_inside: bool,
    /// The nodes that labels avoid.
    pub nodes: Vec<Point>,
    /// The areas that labels avoid.
    pub taken: Vec<Rect>,
    pub shapes: Vec<SvgElement>,
    pub arrows: Vec<SvgElement>,
    pub labels: Vec<SvgElement>,
}

impl RingPainter {
    /// Returns the point at an angle in turns, `outward` pixels from the ring.
    pub fn point(&self, turn: f64, outward: f64) -> Point {
        let Point { x, y } = point_at_turn(turn);
        // That has 16 bits of the angle, and a magnified ring needs the rest.
        let rest = (turn.rem_euclid(1.0) * 65_536.0).fract() / 65_536.0 * TAU;
        let radius = self.radius + outward;
        Point::new(self.centre.x + (x - y * rest) * radius, self.centre.y + (y + x * rest) * radius)
    }

    /// Returns the angle, in turns, of an arc of the ring that is `pixels` long.
    fn turns(&self, pixels: f64) -> f64 {
        pixels / (TAU * self.radius)
    }

    /// Returns the path of an arc, which is counterclockwise if `to` is less than `from`.
    fn arc(&self, (from, to): (f64, f64), outward: f64) -> String {
        let (radius, sweep) = (round_to_tenths(self.radius + outward), u8::from(to >= from));
        // An arc of half a turn or more is too sensitive to the rounding of its ends.
        let parts = ((to - from).abs() * 3.0).ceil().max(1.0);
        let at = |part: u32| {
            coordinates(self.point(from + (to - from) * f64::from(part) / parts, outward))
        };
        let arcs =
            (1..=parts as u32).map(|part| format!("A{radius} {radius} 0 0 {sweep} {}", at(part)));
        arcs.fold(format!("M{}", at(0)), |path, arc| path + &arc)
    }

    /// True if the picture is small enough to need shorter labels.
    pub fn is_compact(&self) -> bool {
        self.panel.max.x.min(self.panel.max.y) < 400.0
    }

    pub fn finish(self) -> SvgElement {
        let layers = [self.shapes, self.arrows, self.labels];
        group_element("id-space").with_children(layers.into_iter().flatten())
    }
}

/// Returns the point that is `length` pixels from `at` in the direction of `target`.
pub fn towards(at: Point, target: Point, length: f64) -> Point {
    lerp(at, target, length / distance(at, target).max(1.0))
}

fn coordinates(Point { x, y }: Point) -> String {
    format!("{} {}", round_to_tenths(x), round_to_tenths(y))
}
