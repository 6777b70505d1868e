//! Draws the pointers between an overlay's nodes, and the path of a lookup.

use super::super::element::{
    SvgElement, circle_element, group_element, path_element, text_element,
};
use super::super::geometry::{Rect, arrowhead, round_to_tenths};
use super::Painter;
use super::layout::{ARROW_GAP, distance};
use super::ring::beside_ring;
use crate::shape::{Point, lerp, unit_direction};
use bivalent_wire::identifiers::{PeerPointer, PointerKind};
use bivalent_wire::say;
use std::f64::consts::TAU;

const CROSS: &str = "M-4.5-4.5l9 9m0-9l-9 9";
const DIAMOND: &str = "M0-7L7 0L0 7L-7 0z";

/// A line with a direction at its end.
struct Line {
    path: String,
    /// A point shortly before the tip.
    neck: Point,
    tip: Point,
    /// Points of the line at which it may be labelled.
    middles: Vec<Point>,
}

impl Line {
    /// Ends the line in an arrowhead, or in a cross if its target is down.
    fn draw(self, class: &str, is_target_up: bool) -> SvgElement {
        let end = match is_target_up {
            true => path_element("id-head", arrowhead(self.neck, self.tip, 9.0)),
            false => path_element("id-cross", CROSS).translated_to(self.tip),
        };
        group_element("id-pointer")
            .with_class(class)
            .with_class_if(!is_target_up, "id-dead")
            .with_children([path_element("id-line", self.path), end])
    }
}

fn coordinates((x, y): Point) -> String {
    format!("{} {}", round_to_tenths(x), round_to_tenths(y))
}

/// Numbers the cycles of a graph in which each node has at most one successor. Returns the number
/// of each node's cycle, if it is on one.
fn cycles(successors: &[Option<usize>]) -> Vec<Option<usize>> {
    let mut numbers = vec![None; successors.len()];
    let mut count = 0;
    for start in 0..successors.len() {
        let walk = || std::iter::successors(successors[start], |node| successors[*node]);
        if numbers[start].is_none() && walk().take(successors.len()).any(|node| node == start) {
            walk().take(successors.len()).for_each(|node| numbers[node] = Some(count));
            count += 1;
        }
    }
    numbers
}

impl<'a> Painter<'a> {
    /// Returns the pointers of a live node, without any to processes that do not exist.
    fn pointers(&self, node: usize) -> impl Iterator<Item = &'a PeerPointer> + use<'a> {
        let (nodes, is_up) = (&self.space.nodes, self.is_up(node));
        nodes[node].pointers.iter().filter(move |it| is_up && (it.to as usize) < nodes.len())
    }

    /// Returns the first entry of a kind, and the first live one.
    fn nearest(&self, node: usize, kind: PointerKind) -> (Option<usize>, Option<usize>) {
        let targets = || self.pointers(node).filter(|it| it.kind == kind).map(|it| it.to as usize);
        (targets().next(), targets().find(|target| self.is_up(*target)))
    }

    /// Draws each node's best successor and nearest leaf.
    pub(super) fn neighbours(&mut self) {
        let nodes = 0..self.space.nodes.len();
        let best: Vec<_> =
            nodes.clone().map(|it| self.nearest(it, PointerKind::Successor).1).collect();
        let cycles = cycles(&best);
        let last_cycle = cycles.iter().flatten().max().copied();
        for node in nodes {
            let class = match (cycles[node], last_cycle) {
                (None, Some(_)) => "id-appendage",
                (Some(cycle), Some(1..)) => ["id-cycle-0", "id-cycle-1"][cycle % 2],
                _ => "",
            };
            for kind in [PointerKind::Leaf, PointerKind::Successor] {
                let (first, live) = self.nearest(node, kind);
                for to in live.into_iter().chain(first.filter(|first| Some(*first) != live)) {
                    let line = self.around(node, to, kind == PointerKind::Successor);
                    let line = line.unwrap_or_else(|| self.across(node, to, 0.3));
                    self.shapes.push(line.draw(class, self.is_up(to)));
                }
            }
        }
    }

    /// Returns an arc outside the ring, if both nodes are on it and no live member is between them.
    fn around(&self, from: usize, to: usize, is_clockwise: bool) -> Option<Line> {
        let layout = self.layout;
        let sign = if is_clockwise { 1.0 } else { -1.0 };
        let ahead =
            |node: usize| (sign * (layout.along[node] - layout.along[from])).rem_euclid(1.0);
        let is_between = |node: usize| {
            let is_member = self.space.nodes[node].is_member && self.is_up(node);
            node != from && is_member && ahead(node) < ahead(to)
        };
        let is_on_ring = from != to && layout.is_home[from] && layout.is_home[to];
        if !is_on_ring || (0..layout.along.len()).any(is_between) {
            return None;
        }
        let outward = self.picture.viewport.radius + ARROW_GAP;
        let radius = layout.radius + outward;
        let pixel = 1.0 / (TAU * radius);
        let inset = (self.picture.viewport.radius * 0.8 * pixel).min(ahead(to) * 0.14);
        let point = |turn: f64| layout.point(layout.along[from] + sign * turn, outward);
        let end = ahead(to) - inset;
        let stop = end - 5.0 * pixel;
        let (large, sweep) = (u8::from(stop - inset > 0.5), u8::from(is_clockwise));
        let (start, stop) = (coordinates(point(inset + 3.0 * pixel)), coordinates(point(stop)));
        let radius = round_to_tenths(radius);
        Some(Line {
            path: format!("M{start}A{radius} {radius} 0 {large} {sweep} {stop}"),
            neck: point(end - 9.0 * pixel),
            tip: point(end),
            middles: Vec::new(),
        })
    }

    /// Returns a curve between two nodes that is drawn towards the origin by `bend`, or a loop.
    fn across(&self, from: usize, to: usize, bend: f64) -> Line {
        let radius = self.picture.viewport.radius;
        let (a, b) = (self.picture.points[from], self.picture.points[to]);
        let step = |at: Point, towards: Point, length: f64| {
            lerp(at, towards, length / distance(at, towards).max(1.0))
        };
        if from == to {
            let (x, y) = unit_direction(a, self.layout.origin);
            let at = |inward: f64, aside: f64| {
                (a.0 + x * (radius + inward) - y * aside, a.1 + y * (radius + inward) + x * aside)
            };
            let (neck, tip) = (at(38.0, 28.0), at(2.0, 7.0));
            let [start, bow, turn, end] =
                [at(2.0, -7.0), at(38.0, -28.0), neck, tip].map(coordinates);
            return Line {
                path: format!("M{start}C{bow} {turn} {end}"),
                neck,
                tip,
                middles: vec![tip],
            };
        }
        // A sideways bow separates the two directions, and a pull inwards clears nearby nodes.
        let middle = lerp(a, b, 0.5);
        let apart = distance(middle, self.layout.origin);
        let pull = (apart * bend).min(distance(a, b) * bend + 2.0 * radius);
        let (x, y) = step(middle, self.layout.origin, pull);
        let control = (x - (b.1 - a.1) * 0.05, y + (b.0 - a.0) * 0.05);
        let start = step(a, control, radius + 3.0);
        let tip = step(b, control, radius + if self.is_up(to) { 3.0 } else { 11.0 });
        let at = |part: f64| lerp(lerp(start, control, part), lerp(control, tip, part), part);
        let [first, second, third] = [start, control, step(tip, control, 6.0)].map(coordinates);
        let path = format!("M{first}Q{second} {third}");
        Line {
            path,
            neck: control,
            tip,
            middles: [0.5, 0.62, 0.38, 0.74, 0.26, 0.84].map(at).to_vec(),
        }
    }

    fn bend(&self) -> f64 {
        if self.space.is_tree { 0.15 } else { 0.42 }
    }

    /// Draws the fingers, routing table or bucket contacts of the selected node.
    pub(super) fn routing_entries(&mut self) {
        let Some(node) = self.selected else { return };
        let is_entry =
            |it: &&PeerPointer| !matches!(it.kind, PointerKind::Successor | PointerKind::Leaf);
        let entries: Vec<&PeerPointer> = self.pointers(node).filter(is_entry).collect();
        for to in (0..self.space.nodes.len()).filter(|to| *to != node) {
            let same: Vec<_> = entries.iter().filter(|it| it.to as usize == to).collect();
            let (Some(first), Some(last)) = (same.first(), same.last()) else { continue };
            let line = self.across(node, to, self.bend());
            let middles = line.middles.clone();
            self.shapes.push(line.draw("id-entry", self.is_up(to)));
            let numbers = match same.len() {
                1 => first.index.to_string(),
                count if first.index + count as u32 == last.index + 1 => {
                    format!("{}–{}", first.index, last.index)
                }
                _ => same.iter().map(|it| it.index.to_string()).collect::<Vec<_>>().join(", "),
            };
            let plural = if same.len() > 1 { "s" } else { "" };
            let text = match first.kind {
                PointerKind::Finger | PointerKind::Row if self.layout.radius < 130.0 => numbers,
                PointerKind::Finger => {
                    say!(self.language, "finger{plural} {numbers}", "指针 {numbers}")
                }
                PointerKind::Row => say!(self.language, "row{plural} {numbers}", "第 {numbers} 行"),
                _ => continue,
            };
            self.label("id-chosen", &[text], &|_| middles.clone());
        }
    }

    /// Draws the key of the latest lookup, its numbered hops, and circles around its result and owner.
    pub(super) fn lookup(&mut self) {
        let Some(lookup) = &self.space.lookup else { return };
        for (number, &(from, to)) in (1..).zip(&lookup.hops) {
            let line = self.across(from as usize, to as usize, self.bend());
            let is_free = |at: &Point| {
                let area = Rect::from_centre(*at, 8.0, 8.0);
                !self.label_areas.iter().chain(&self.picture.taken).any(|it| it.intersects(&area))
            };
            let at = line.middles.iter().copied().find(is_free).unwrap_or(line.middles[0]);
            // A hop covers the routing entry that it follows.
            self.hops.push(line.draw("id-hop", true));
            let number = text_element("", (0.0, 3.8), u32::to_string(&number));
            let badge = group_element("id-hop-number").translated_to(at);
            self.labels.push(badge.with_children([circle_element("", 8.0), number]));
            self.label_areas.push(Rect::from_centre(at, 8.0, 8.0));
        }
        for (node, class) in [(lookup.owner, "id-result"), (lookup.true_owner, "id-owner")] {
            if let Some(at) = node.and_then(|node| self.picture.position_of_process(node)) {
                let circle = circle_element(class, self.picture.viewport.radius + 3.0);
                self.shapes.push(circle.translated_to(at));
            }
        }
        self.key_marker(lookup.key, "id-sought");
    }

    /// Marks and names a key.
    pub(super) fn key_marker(&mut self, key: u32, class: &str) {
        let (layout, is_tree) = (self.layout, self.space.is_tree);
        let radius = self.picture.viewport.radius;
        let mut at = if is_tree { self.vertex_towards(key) } else { layout.point_of_key(key) };
        if self.picture.points.iter().any(|node| distance(*node, at) < radius + 4.0) {
            at = lerp(at, layout.origin, (radius + 10.0) / distance(at, layout.origin).max(1.0));
        }
        self.labels.push(path_element("id-key", DIAMOND).with_class(class).translated_to(at));
        self.label_areas.push(Rect::from_centre(at, 6.0, 6.0));
        let digits = self.space.format.write(key);
        let text = say!(self.language, "key {digits}", "键 {digits}");
        let positions = |half: Point| {
            let (x, y) = (half.0 + 10.0, half.1 + 8.0);
            let mut all = Vec::new();
            if !is_tree {
                let gaps = [-11.0, -radius - 18.0, radius + ARROW_GAP + 5.0];
                all.extend(gaps.map(|gap| beside_ring(layout, layout.turn(key.into()), gap, half)));
            }
            all.extend([(at.0 + x, at.1), (at.0 - x, at.1), (at.0, at.1 - y), (at.0, at.1 + y)]);
            all
        };
        self.label(class, &[text], &positions);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rings_are_numbered_and_appendages_are_not() {
        let successors = [Some(1), Some(0), Some(0), Some(3), None, Some(4)];
        assert_eq!(cycles(&successors), [Some(0), Some(0), None, Some(1), None, None]);
    }
}
