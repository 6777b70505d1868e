//! Draws the pointers between an overlay's nodes.

use super::Painter;
use crate::scene::ring_parts::Line;
use bivalent_wire::identifiers::{PeerPointer, PointerKind};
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
                    let line = line.unwrap_or_else(|| self.across(node, to));
                    self.pen.shapes.push(line.draw(class, self.is_up(to)));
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
        Some(self.pen.around(layout.along[from], sign * ahead(to)))
    }

    fn across(&self, from: usize, to: usize) -> Line {
        self.pen.across(self.picture.points[from], self.picture.points[to], self.is_up(to))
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
            let line = self.across(node, to);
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
