//! The line along which messages travel.

use crate::scene::geometry::{Point, distance, vector_length};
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
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let length = vector_length(Point::new(dx, dy)).max(1.0);
        let (ux, uy) = (dx / length, dy / length);
        let gap = (radius + 6.0).min(length / 2.0);
        let aside = TRACK_OFFSET;
        let (sx, sy) = (-uy * aside, ux * aside);
        Self {
            from: Point::new(a.x + ux * gap + sx, a.y + uy * gap + sy),
            to: Point::new(b.x - ux * gap + sx, b.y - uy * gap + sy),
        }
    }

    /// Returns the point at a fraction (0 to 1) of the track.
    pub fn point_at(&self, part: f64) -> Point {
        Point::new(
            self.from.x + (self.to.x - self.from.x) * part,
            self.from.y + (self.to.y - self.from.y) * part,
        )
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
        let (dx, dy) = (self.to.x - self.from.x, self.to.y - self.from.y);
        let length = self.length().max(0.1);
        let Point { x, y } = self.point_at(part);
        Point::new(x - dy / length * aside, y + dx / length * aside)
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
