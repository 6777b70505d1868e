//! The line along which messages travel.

use crate::scene::geometry::{Point, distance, lerp, unit_normal};
use crate::scene::path::arrowhead;

/// The distance, in pixels, between a network link's centre line and the line on which each
/// direction's messages travel.
const TRACK_OFFSET: f64 = 6.0;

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
        let length = distance(a, b).max(1.0);
        let (ux, uy) = ((b.x - a.x) / length, (b.y - a.y) / length);
        let gap = (radius + 6.0).min(length / 2.0);
        let (inset, aside) = (Point::new(ux, uy) * gap, Point::new(-uy, ux) * TRACK_OFFSET);
        Self { from: a + inset + aside, to: b - inset + aside }
    }

    /// Returns the point at a fraction (0 to 1) of the track.
    pub fn point_at(&self, part: f64) -> Point {
        lerp(self.from, self.to, part)
    }

    pub fn length(&self) -> f64 {
        distance(self.to, self.from)
    }

    /// Shortens the track so that a circle of `radius` moving along it touches neither end.
    pub fn shortened(&self, radius: f64) -> Self {
        let part = (radius / self.length().max(1.0)).min(0.4);
        Self { from: self.point_at(part), to: self.point_at(1.0 - part) }
    }

    /// Returns the point at a fraction of the track, offset sideways by `aside`.
    pub fn point_beside(&self, part: f64, aside: f64) -> Point {
        self.point_at(part) + unit_normal(self.from, self.to) * aside
    }

    /// Returns the SVG path of an arrowhead at the receiver's end of the track.
    pub fn arrowhead_path(&self, size: f64) -> String {
        arrowhead(self.from, self.to, size)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn opposite_tracks_do_not_overlap() {
        let there = Point::ZERO;
        let back = Point::new(100.0, 0.0);
        let track = Track::new(there, back, 10.0);
        let again = Track::new(back, there, 10.0);
        assert!((track.point_at(0.5).y - again.point_at(0.5).y).abs() > TRACK_OFFSET);
        assert!(track.shortened(8.0).length() < track.length());
    }
}
