//! Draws the latest lookup and the latest membership event of a small overlay.

use super::Painter;
use crate::scene::geometry::Point;
use crate::scene::ring_parts::{Hop, NodeName, Prefixes, Symbol};
use bivalent_wire::identifiers::IdSpaceView;
use bivalent_wire::routing::Transit;
use bivalent_wire::say;

/// True if the ring has its own arrow for a message in flight from one process to another.
pub fn has_arrow(space: &IdSpaceView, from: u32, to: u32) -> bool {
    let trail = space.spread.iter().flat_map(|it| &it.trail).map(|it| (it.from, it.to, it.transit));
    let mut arrows = space.route.iter().map(|it| (it.from, it.to, it.transit)).chain(trail);
    // An acknowledgement returns along the arrow of its request.
    arrows.any(|it| it == (from, to, Transit::InFlight) || it == (to, from, Transit::Delivered))
}

impl Painter<'_> {
    /// Draws the hops of the latest lookup, and circles around its result and the true owner.
    pub(super) fn lookup(&mut self) {
        let (space, points) = (self.space, &self.picture.points);
        let Some(lookup) = &space.lookup else { return };
        let is_terse = self.picture.is_terse();
        let hop = |from: u32, to: u32, rule, transit| Hop {
            ends: (points[from as usize], points[to as usize]),
            rule: if is_terse { String::new() } else { rule },
            transit,
        };
        let explained =
            space.route.iter().map(|it| hop(it.from, it.to, it.choice.rule.clone(), it.transit));
        let plain = lookup.hops.iter().map(|it| hop(it.0, it.1, String::new(), Transit::Delivered));
        self.pen.hops(explained.chain(plain.filter(|_| space.route.is_empty())));
        for (node, class) in [(lookup.owner, "id-result"), (lookup.true_owner, "id-owner")] {
            if let Some(node) = node {
                self.pen.encircle(class, points[node as usize]);
            }
        }
    }

    /// Shades the range of the leaf set that chose the last hop, unless a node's keys are shaded.
    pub(super) fn leaf_set(&mut self) {
        let Some(hop) = self.space.route.last().filter(|_| self.selected.is_none()) else { return };
        let Some((first, last)) = hop.choice.range else { return };
        let [from, to] = [first, last].map(|id| self.layout.turn(id.into()));
        self.pen.band("id-claim", (from, from + (to - from).rem_euclid(1.0)));
        let name = self.picture.view.name(hop.from);
        let text = say!(self.language, "Leaf set of {name}", "{name} 的叶集");
        self.pen.explain(Symbol::Band("id-band id-claim"), &text);
    }

    pub(super) fn sectors(&mut self, bits: u32) {
        let (space, layout) = (self.space, self.layout);
        let key = space.lookup.as_ref().map_or(0.0, |it| f64::from(it.key) / layout.size);
        let write = |at: f64, digits| space.split((at * layout.size) as u32, digits)[0].clone();
        let matched = space.matched_digits().min((space.format.bits - 1) / bits);
        self.pen.sectors(&Prefixes { bits, key: (key, matched), write: &write }, &|at| {
            layout.border(at)
        });
    }

    pub(super) fn trail(&mut self) {
        let Some(spread) = &self.space.spread else { return };
        let (points, along) = (&self.picture.points, &self.layout.along);
        self.pen.trail(&spread.trail, &|node| (points[node as usize], along[node as usize]));
    }

    pub(super) fn point_of_key(&self, key: u32) -> Point {
        if self.space.is_tree { self.vertex_towards(key) } else { self.layout.point_of_key(key) }
    }

    /// Marks and names a key, with its first `digits` underlined.
    pub(super) fn key_marker(&mut self, key: u32, digits: u32, class: &str) {
        let note = Some(say!(self.language, "key", "键"));
        let name = NodeName { parts: self.space.split(key, digits), note };
        self.pen.key(class, self.point_of_key(key), &name);
    }
}
