//! Draws the pointers between an overlay's nodes.

use super::{Painter, shows_neighbours};
use crate::network::layout::is_partitioned;
use crate::scene::element::value_class;
use crate::scene::ring_parts::Line;
use bivalent_wire::overlays::identifiers::{PeerPointer, PointerKind};
use bivalent_wire::say;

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

/// The arrow from a node to the one that it takes for its neighbour.
pub(super) struct NeighbourArrow {
    pub line: Line,
    class: String,
    /// False if the target is down or beyond a partition.
    arrives: bool,
}

impl<'a> Painter<'a> {
    /// Returns the pointers of a live node, without any to processes that do not exist.
    pub(super) fn pointers(&self, node: usize) -> impl Iterator<Item = &'a PeerPointer> + use<'a> {
        let (nodes, is_up) = (&self.space.nodes, self.is_up(node));
        nodes[node].pointers.iter().filter(move |it| is_up && (it.to as usize) < nodes.len())
    }

    /// Returns the first entry of a kind, and the first live one.
    fn nearest(&self, node: usize, kind: PointerKind) -> (Option<usize>, Option<usize>) {
        let targets = || self.pointers(node).filter(|it| it.kind == kind).map(|it| it.to as usize);
        (targets().next(), targets().find(|target| self.is_up(*target)))
    }

    pub(super) fn neighbours(&mut self) {
        for NeighbourArrow { line, class, arrives } in self.neighbour_arrows() {
            self.pen.shapes.push(line.draw(&class, arrives));
        }
    }

    /// Returns the arrows to each node's best successor and nearest leaf. Where all of them would
    /// distract, it returns only the wrong ones.
    pub(super) fn neighbour_arrows(&self) -> Vec<NeighbourArrow> {
        let (space, is_split) = (self.space, !self.layout.sides.is_empty());
        let shows_all = shows_neighbours(space) || is_split;
        let is_busy =
            space.hierarchy.is_some() || space.cited.is_empty() && !space.shown_route().is_empty();
        if space.is_tree || is_busy && !shows_all {
            return Vec::new();
        }
        let nodes = 0..space.nodes.len();
        let best: Vec<_> =
            nodes.clone().map(|it| self.nearest(it, PointerKind::Successor).1).collect();
        let cycles = cycles(&best);
        let last_cycle = cycles.iter().flatten().max().copied();
        let kinds: &[PointerKind] = if is_split {
            &[PointerKind::Successor]
        } else {
            &[PointerKind::Leaf, PointerKind::Successor]
        };
        let mut arrows = Vec::new();
        for node in nodes {
            let side = self.layout.sides.iter().position(|side| side.contains(&(node as u32)));
            let class = match (side, cycles[node], last_cycle) {
                (Some(side), ..) => format!("id-of-side {}", value_class(side as u32)),
                _ if self.layout.is_dimmed[node] => "id-dimmed".to_owned(),
                _ if !shows_all => "id-wrong".to_owned(),
                (_, None, Some(_)) => "id-appendage".to_owned(),
                (_, Some(cycle), Some(1..)) => format!("id-cycle-{}", cycle % 2),
                _ => String::new(),
            };
            for &kind in kinds {
                let (first, live) = self.nearest(node, kind);
                for to in live.into_iter().chain(first.filter(|first| Some(*first) != live)) {
                    let arc = self.free_arc(node, to, kind == PointerKind::Successor);
                    let arrives = self.is_up(to)
                        && !is_partitioned(&self.layout.sides, node as u32, to as u32);
                    if shows_all || !arrives || arc.is_none() {
                        let line = self.to_neighbour(node, to, arc, arrives);
                        arrows.push(NeighbourArrow { line, class: class.clone(), arrives });
                    }
                }
            }
        }
        arrows
    }

    /// Returns the signed angle from one node to another, if no live member is between them.
    fn free_arc(&self, from: usize, to: usize, is_clockwise: bool) -> Option<f64> {
        let along = &self.layout.along;
        let sign = if is_clockwise { 1.0 } else { -1.0 };
        let ahead = |node: usize| (sign * (along[node] - along[from])).rem_euclid(1.0);
        let is_between = |node: usize| {
            let is_member = self.space.nodes[node].is_member && self.is_up(node);
            node != from && is_member && ahead(node) < ahead(to)
        };
        (from != to && !(0..along.len()).any(is_between)).then(|| sign * ahead(to))
    }

    /// Returns a line along the free `arc` if both nodes are on the ring, or else across the ring.
    fn to_neighbour(&self, from: usize, to: usize, arc: Option<f64>, arrives: bool) -> Line {
        let (layout, points) = (self.layout, &self.picture.points);
        match arc.filter(|_| layout.is_home[from] && layout.is_home[to]) {
            Some(arc) => self.pen.around(layout.along[from], arc),
            None => self.pen.across(points[from], points[to], arrives),
        }
    }

    /// Draws the fingers, routing table or bucket contacts of the selected node.
    pub(super) fn routing_entries(&mut self) {
        let Some(node) = self.selected else { return };
        let is_entry = |it: &&PeerPointer| {
            matches!(it.kind, PointerKind::Finger | PointerKind::Row | PointerKind::Contact)
        };
        let entries: Vec<&PeerPointer> = self.pointers(node).filter(is_entry).collect();
        for to in (0..self.space.nodes.len()).filter(|to| *to != node) {
            let same: Vec<_> = entries.iter().filter(|it| it.to as usize == to).collect();
            let (Some(first), Some(last)) = (same.first(), same.last()) else { continue };
            if self.space.is_tree {
                self.pen.encircle("id-selected", self.picture.points[to]);
                continue;
            }
            let points = &self.picture.points;
            let line = self.pen.across(points[node], points[to], self.is_up(to));
            self.pen.shapes.push(line.draw("id-entry", self.is_up(to)));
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
            self.pen.label("id-chosen", &[text], &|_, _| line.middles.clone());
        }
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
