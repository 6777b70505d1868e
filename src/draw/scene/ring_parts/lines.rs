//! The arrows between nodes: around the ring, or across it.

use super::{ARROW_GAP, RingPainter, coordinates, towards};
use crate::scene::element::{SvgElement, group_element, path_element};
use crate::scene::geometry::{Point, Rect, distance, lerp, unit_direction};
use crate::scene::path::{arrowhead, line_path};

const CROSS: &str = "M-4.5-4.5l9 9m0-9l-9 9";
/// The fractions of a line at which it may be labelled, the best first.
const LABEL_POSITIONS: [f64; 6] = [0.5, 0.62, 0.38, 0.74, 0.26, 0.84];
/// The number of points that stand for a curve when labels are placed.
const SAMPLES: u32 = 20;

/// A line with a direction at its end.
pub struct Line {
    path: String,
    /// A point shortly before the tip.
    neck: Point,
    tip: Point,
    /// Points of the line at which it may be labelled, the best first.
    pub middles: Vec<Point>,
    /// Points along the whole line.
    samples: Vec<Point>,
}

impl Line {
    pub fn straight(from: Point, tip: Point) -> Self {
        let middles = LABEL_POSITIONS.map(|part| lerp(from, tip, part)).to_vec();
        let path = line_path(from, towards(tip, from, 6.0));
        Self { path, neck: from, tip, middles, samples: Vec::new() }
    }

    /// Returns small areas along a line across the ring, for labels to avoid.
    pub fn areas(&self) -> impl Iterator<Item = Rect> {
        self.samples.iter().map(|at| Rect::from_centre(*at, 3.0, 3.0))
    }

    /// Ends the line in an arrowhead, or in a cross if it does not reach its target.
    pub fn draw(&self, class: &str, arrives: bool) -> SvgElement {
        let end = match arrives {
            true => path_element("id-head", arrowhead(self.neck, self.tip, 9.0)),
            false => path_element("id-cross", CROSS).translated_to(self.tip),
        };
        group_element("id-pointer")
            .with_class(class)
            .with_class_if(!arrives, "id-dead")
            .with_children([path_element("id-line", &self.path), end])
    }

    /// Draws any number of arrows as two paths.
    pub fn draw_all(lines: &[Self], class: &str) -> SvgElement {
        let paths: String = lines.iter().map(|line| line.path.as_str()).collect();
        let heads: String = lines.iter().map(|line| arrowhead(line.neck, line.tip, 7.0)).collect();
        let parts = [path_element("id-line", paths), path_element("id-head", heads)];
        group_element("id-pointer")
            .with_class(class)
            .with_class_if(lines.len() > 24, "id-many")
            .with_children(parts)
    }
}

impl RingPainter {
    /// Returns an arc beside the ring. It is counterclockwise if its length in turns is negative.
    pub fn around(&self, from: f64, length: f64) -> Line {
        let side = if self.has_arrows_inside { -1.0 } else { 1.0 };
        let outward = side * (self.node_radius + ARROW_GAP);
        let pixel = self.turns(length.signum());
        let inset = self.turns(self.node_radius * 0.8).min(length.abs() * 0.14) * length.signum();
        let end = from + length - inset;
        Line {
            path: self.arc((from + inset + 2.0 * pixel, end - 4.0 * pixel), outward),
            neck: self.point(end - 8.0 * pixel, outward),
            tip: self.point(end, outward),
            middles: vec![self.point(from + length / 2.0, outward)],
            samples: Vec::new(),
        }
    }

    /// Returns a curve between two nodes, or a loop. If it does not arrive, it ends earlier.
    pub fn across(&self, a: Point, b: Point, arrives: bool) -> Line {
        self.curve(a, b, arrives, if self.radius > 0.0 { 0.42 } else { 0.15 })
    }

    /// Returns such a curve, which leaves the straight line the more the larger `bend` is.
    pub(super) fn curve(&self, a: Point, b: Point, arrives: bool, bend: f64) -> Line {
        let radius = self.node_radius;
        if distance(a, b) < 2.0 * radius + 22.0 {
            return self.bow(a, b);
        }
        // A sideways bow separates the two directions, and a pull inwards clears nearby nodes.
        let middle = lerp(a, b, 0.5);
        let pull = (distance(middle, self.centre) * bend).min(distance(a, b) * bend + 2.0 * radius);
        let Point { x, y } = towards(middle, self.centre, pull);
        let control = Point::new(x - (b.y - a.y) * 0.05, y + (b.x - a.x) * 0.05);
        let start = towards(a, control, radius + 3.0);
        let tip = towards(b, control, radius + if arrives { 3.0 } else { 11.0 });
        let at = |part: f64| lerp(lerp(start, control, part), lerp(control, tip, part), part);
        let [first, second, third] = [start, control, towards(tip, control, 6.0)].map(coordinates);
        let middles = LABEL_POSITIONS.map(at).to_vec();
        let samples = (1..SAMPLES).map(|index| at(f64::from(index) / f64::from(SAMPLES))).collect();
        Line { path: format!("M{first}Q{second} {third}"), neck: control, tip, middles, samples }
    }

    /// Returns a curve that leaves the ring and returns, for nodes that are too close for another.
    fn bow(&self, a: Point, b: Point) -> Line {
        let Point { x, y } = unit_direction(lerp(a, b, 0.5), self.centre);
        let spread = (1.0 - distance(a, b) / 20.0).max(0.0);
        let spread = spread * (x * (b.y - a.y) - y * (b.x - a.x)).signum();
        let at = |node: Point, inward: f64, aside: f64| {
            let (inward, aside) = (self.node_radius + inward, aside * spread);
            Point::new(node.x + x * inward - y * aside, node.y + y * inward + x * aside)
        };
        let (first, neck, tip) = (at(a, 36.0, -24.0), at(b, 36.0, 24.0), at(b, 3.0, 5.0));
        let [start, first, second, end] =
            [at(a, 3.0, -5.0), first, neck, towards(tip, neck, 6.0)].map(coordinates);
        let middles = vec![at(lerp(a, b, 0.5), 28.0, 0.0)];
        let path = format!("M{start}C{first} {second} {end}");
        Line { path, neck, tip, samples: middles.clone(), middles }
    }
}
