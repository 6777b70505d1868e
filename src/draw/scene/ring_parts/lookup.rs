//! Draws a lookup: its key, its hops and its result.

use super::labels::leader_line;
use super::{Line, NodeName, RingPainter, towards};
use crate::scene::element::{
    circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect, Size, distance, vector_length};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::overlays::routing::Transit;

pub const DIAMOND: &str = "M0-6L6 0L0 6L-6 0z";
/// A label or a number would hide a shorter hop, so it stands beside it.
const MIN_LABELLED_HOP: f64 = 100.0;
const MIN_NUMBERED_HOP: f64 = 50.0;
/// The bend of a hop that must clear a shorter one from the same node.
const OUTER_BEND: f64 = 0.95;
/// The height of a row of [`RingPainter::ladder`], and the width of its headings.
const LADDER_PITCH: f64 = 18.0;
const LADDER_INDENT: f64 = 46.0;
/// The room between a ladder's corners and the ring.
const LADDER_MARGIN: f64 = 12.0;
/// The directions in which a ladder may lie from the centre, in turns from the key, the best first.
const LADDER_TURNS: [f64; 8] = [0.5, 0.375, 0.625, 0.25, 0.75, 0.125, 0.875, 0.0];

pub struct Hop {
    pub ends: (Point, Point),
    /// The rule that chose the hop. If it is empty, the hop is numbered.
    pub rule: String,
    pub transit: Transit,
}

impl Hop {
    /// True if this hop is the longer one of a lost hop and its retry.
    fn encloses(&self, other: &Self) -> bool {
        let ((from, to), (other_from, other_to)) = (self.ends, other.ends);
        let is_retried = [self.transit, other.transit].contains(&Transit::Lost);
        is_retried && from == other_from && distance(from, to) > distance(from, other_to)
    }
}

impl RingPainter {
    pub fn hops(&mut self, hops: &[Hop]) {
        let lines = self.hop_lines(hops);
        for (nth, (hop, line)) in hops.iter().zip(&lines).enumerate() {
            let &Hop { ends: (from, to), ref rule, transit } = hop;
            self.hop_arrow(line, transit);
            let on = if distance(from, to) < MIN_LABELLED_HOP { &[] } else { &line.middles[..] };
            let fate = if transit == Transit::Lost { " id-lost" } else { "" };
            if rule.is_empty() || !self.pill(&format!("id-rule{fate}"), rule, on, line.middles[0]) {
                let others = lines.iter().enumerate().filter(|(other, _)| *other != nth);
                let others: Vec<Rect> = others.flat_map(|(_, other)| other.areas()).collect();
                let is_short = distance(from, to) < MIN_NUMBERED_HOP;
                self.hop_number(&format!("id-hop-number{fate}"), nth + 1, line, is_short, &others);
            }
        }
        self.taken.extend(lines.iter().flat_map(Line::areas));
    }

    /// Numbers a hop, if possible where the number covers none of the `others`.
    fn hop_number(
        &mut self,
        class: &str,
        number: usize,
        line: &Line,
        is_short: bool,
        others: &[Rect],
    ) {
        let number = number.to_string();
        let (middle, half) = (line.middles[0], Self::pill_half(&number));

        let mut centres =
            if is_short { self.near_inside(middle, &[7.0], half) } else { Vec::new() };
        centres.extend(&line.middles);
        centres.compact_sort_by_key(|centre| Rect::around(*centre, half).intersects_any(others));
        // Further away, a number could be taken for that of another hop.
        centres.extend(self.near_inside(middle, &[7.0, 18.0, 34.0, 52.0], half));

        let Some(area) = self.pill_at(class, &number, &centres) else { return };
        if line.middles.iter().all(|at| area.distance_to(*at) > 0.0) {
            self.shapes.push(leader_line(middle, area, 0.0));
        }
    }

    /// Returns the arrows of a route.
    pub fn hop_lines(&self, hops: &[Hop]) -> Vec<Line> {
        let line = |hop: &Hop| {
            let ((from, to), arrives) = (hop.ends, hop.transit != Transit::Lost);
            match hops.iter().any(|other| hop.encloses(other)) {
                true => self.curve(from, to, arrives, OUTER_BEND),
                false => self.across(from, to, arrives),
            }
        };
        hops.iter().map(line).collect()
    }

    pub fn hop_arrow(&mut self, line: &Line, transit: Transit) {
        let arrow = line.draw("id-hop", transit != Transit::Lost);
        self.arrows.push(arrow.with_class_if(transit == Transit::InFlight, "id-in-flight"));
    }

    /// Lists a route's names below each other, inside the ring and away from the angle of its `key`.
    /// This shows the growing prefix of hops that are too short to see. Each name's note is its
    /// heading. Returns false if there is no room.
    pub fn ladder(&mut self, key: f64, names: &[NodeName]) -> bool {
        let bare = |name: &NodeName| NodeName { note: None, ..name.clone() };
        let widest = names.iter().map(|name| bare(name).half().width).fold(0.0, f64::max);
        let half = Size::new(
            widest + LADDER_INDENT / 2.0 + 6.0,
            names.len() as f64 * LADDER_PITCH / 2.0 + 5.0,
        );
        let room = self.radius - vector_length(Point::new(half.width, half.height)) - LADDER_MARGIN;
        if room < 0.0 {
            return false;
        }

        let mut centres = Vec::new();
        for away in [room.min(self.radius * 0.45), room] {
            centres.extend(LADDER_TURNS.map(|turn| self.point(key + turn, away - self.radius)));
        }
        let Some(area) = self.reserve(half, &centres) else { return false };

        self.labels.push(rect_element("id-ladder", area, 6.0));
        for (row, name) in (0..).zip(names) {
            let y = area.min.y + 5.0 + (f64::from(row) + 0.5) * LADDER_PITCH;
            let heading = Point::new(area.min.x + LADDER_INDENT / 2.0, y + 4.0);
            let note = name.note.as_ref().map(|note| text_element("id-label", heading, note));
            let rung = bare(name).draw("id-rung", Point::new(area.min.x + LADDER_INDENT, y));
            self.labels.extend(note.into_iter().chain(rung));
        }
        true
    }

    /// Draws a circle around the node at a point.
    pub fn encircle(&mut self, class: &str, at: Point) {
        self.arrows.push(circle_element(class, self.node_radius + 3.5).translated_to(at));
    }

    /// Returns a point for the mark of a key, which moves inwards if a node would hide it.
    pub fn clear_of_nodes(&self, at: Point) -> Point {
        let is_hidden = self.nodes.iter().any(|node| distance(*node, at) < self.node_radius + 3.0);
        if is_hidden { towards(at, self.centre, self.node_radius + 8.0) } else { at }
    }

    /// Marks and names the key at a point. If it can, the name stays clear of the `arrows`.
    pub fn key(&mut self, class: &str, at: Point, name: &NodeName, arrows: &[Rect]) {
        let mark = self.clear_of_nodes(at);
        self.labels.push(path_element("id-key", DIAMOND).with_class(class).translated_to(mark));
        let half = Size::new(name.half().width + 5.0, name.half().height + 3.0);
        let mut centres = Vec::new();
        if self.radius > 0.0 {
            centres = self.near(at, &[0.0, 22.0, 40.0, 56.0].map(|gap| self.rim + gap), half);
            let Point { x, y } = self.beside(at, self.rim, half);
            let shifts = [-24.0, 24.0, -40.0, 40.0, -56.0, 56.0];
            centres.extend(shifts.map(|down| Point::new(x, y + down)));
        }
        centres.extend(self.near_inside(at, &[18.0, 40.0, 62.0, 84.0], half));
        let aside = half.width + 10.0;
        centres.extend([aside, -aside].map(|dx| Point::new(mark.x + dx, mark.y)));
        centres.extend(self.stacked(at, -self.node_radius - 18.0, half));
        centres.retain(|it| Rect::around(*it, half).distance_to(mark) > 7.0);
        centres.compact_sort_by_key(|centre| Rect::around(*centre, half).intersects_any(arrows));
        let Some(area) = self.reserve(half, &centres) else { return };
        self.shapes.push(leader_line(mark, area, 0.0));
        let flag =
            group_element("id-flag").with_class(class).with_children([rect_element("", area, 6.0)]);
        self.labels.push(flag.with_children(name.draw("id-digits", area.centre())));
    }
}
