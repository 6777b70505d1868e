//! Draws the latest lookup or join, and the latest membership event of a small overlay.

use super::Painter;
use crate::scene::geometry::{Point, Rect, distance};
use crate::scene::ring_parts::{Hop, Line, NodeName, Prefixes, RingPainter, Symbol};
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupTrace};
use bivalent_wire::overlays::routing::{JoinView, RoutedHop, SpreadView, Transit};
use bivalent_wire::say;

/// The hops of a longer route are only numbered.
const MAX_NAMED_HOPS: usize = 4;
/// In a smaller ring, the labels of a join are shorter.
const MIN_RADIUS_FOR_VERBS: f64 = 130.0;

/// True if the ring has its own arrow for a message in flight from one process to another.
pub fn has_arrow(space: &IdSpaceView, from: u32, to: u32) -> bool {
    let trail = space.spread.iter().flat_map(|it| &it.trail).map(|it| (it.from, it.to, it.transit));
    let mut arrows = space.shown_route().iter().map(|it| (it.from, it.to, it.transit)).chain(trail);
    // An acknowledgement returns along the arrow of its request.
    arrows.any(|it| it == (from, to, Transit::InFlight) || it == (to, from, Transit::Delivered))
}

impl<'a> Painter<'a> {
    /// Returns the membership event whose messages are drawn. A partition has many at once.
    fn shown_spread(&self) -> Option<&'a SpreadView> {
        self.space.spread.as_ref().filter(|_| self.layout.sides.is_empty())
    }

    /// Returns a hop without its rule.
    fn hop(&self, hop: &RoutedHop) -> Hop {
        let ends = (self.point(hop.from), self.point(hop.to));
        Hop { ends, rule: String::new(), transit: hop.transit }
    }

    /// Returns small areas along the arrows that cross the ring.
    pub(super) fn arrow_areas(&self) -> Vec<Rect> {
        let hops: Vec<Hop> = self.space.shown_route().iter().map(|hop| self.hop(hop)).collect();
        let mut areas: Vec<Rect> = self.pen.hop_lines(&hops).iter().flat_map(Line::areas).collect();
        for message in self.shown_spread().into_iter().flat_map(|spread| &spread.trail) {
            let line = self.pen.across(self.point(message.from), self.point(message.to), true);
            areas.extend(line.areas());
        }
        for arrow in self.neighbour_arrows() {
            areas.extend(arrow.line.areas());
        }
        areas
    }

    /// Draws the route of a join, and says at each node what the new one has copied from it.
    pub(super) fn join(&mut self, join: &JoinView) {
        let language = self.language;
        for supplier in &join.suppliers {
            let (part, at) = (&supplier.part, self.point(supplier.node));
            let text = if self.pen.radius < MIN_RADIUS_FOR_VERBS {
                part.clone()
            } else {
                say!(language, "gives {part}", "提供{part}")
            };
            let half = RingPainter::pill_half(&text);
            let gaps = [7.0, 18.0].map(|gap| -self.pen.node_radius - gap);
            let (mut centres, arrows) = (self.pen.near(at, &gaps, half), self.arrow_areas());
            let inner = self.pen.beside(at, gaps[0], half);
            let beside = half.width + 16.0;
            let shifts = [(beside, 0.0), (-beside, 0.0), (0.0, -20.0), (0.0, 20.0)];
            centres.extend(shifts.map(|(dx, dy)| Point::new(inner.x + dx, inner.y + dy)));
            centres.retain(|centre| distance(*centre, self.pen.centre) < self.pen.radius);

            // Between two arrows, the only room may be outside the ring, beside the node's name.
            let y = at.y + 19.0 * (at.y - self.pen.centre.y).signum();
            let outside = [1.0, -1.0].map(|side| Point::new(at.x + side * (beside + 18.0), y));
            let is_outside = |it: &Point| distance(*it, self.pen.centre) > self.pen.radius + 20.0;
            centres.extend(outside.into_iter().filter(is_outside));
            centres.retain(|centre| !Rect::around(*centre, half).intersects_any(&arrows));
            self.pen.pill("id-supply", &text, &centres, at);
        }
        let hops: Vec<Hop> = join.route.iter().map(|hop| self.hop(hop)).collect();
        for (hop, line) in join.route.iter().zip(self.pen.hop_lines(&hops)) {
            self.pen.hop_arrow(&line, hop.transit);
            let is_long = distance(self.point(hop.from), self.point(hop.to)) > self.pen.radius;
            if hop.from == join.node && is_long && hop.transit != Transit::InFlight {
                let name = self.name(join.node as usize);
                let text = say!(language, "{name} joins", "{name} 加入");
                self.pen.pill("id-rule", &text, &line.middles, line.middles[0]);
            }
        }
        self.pen.encircle("id-result", self.point(join.node));
    }

    /// Returns the node that has just joined, unless its route, the spread of its join or a
    /// violation is drawn.
    pub(super) fn announced_newcomer(&self) -> Option<usize> {
        let space = self.space;
        if space.join.is_some() || space.spread.is_some() || !space.cited.is_empty() {
            return None;
        }
        let node = space.newcomer? as usize;
        (space.nodes[node].is_member && self.is_up(node)).then_some(node)
    }

    /// Says beside a node that it has joined.
    pub(super) fn newcomer(&mut self, node: usize) {
        let (name, at) = (self.name(node), self.picture.points[node]);
        let text = say!(self.language, "{name} joined", "{name} 已加入");
        let half = RingPainter::pill_half(&text);

        let mut centres = self.pen.near_inside(at, &[12.0, 28.0, 44.0, 60.0], half);
        // The arrows of a tree are in its lanes.
        if !self.space.is_tree {
            let arrows = self.arrow_areas();
            centres.retain(|centre| !Rect::around(*centre, half).intersects_any(&arrows));
        }
        self.pen.pill("id-supply", &text, &centres, at);
        self.pen.encircle("id-selected", at);
    }

    /// Draws the hops of the latest lookup, and circles around its result and the true owner.
    pub(super) fn lookup(&mut self) {
        let (space, points) = (self.space, &self.picture.points);
        let Some(lookup) = space.shown_lookup() else { return };
        let has_detour = space.route.iter().any(|hop| hop.transit == Transit::Lost);
        let is_numbered =
            self.picture.is_terse() || has_detour || space.route.len() > MAX_NAMED_HOPS;
        let hop = |hop: &RoutedHop| Hop {
            rule: if is_numbered { String::new() } else { hop.choice.rule.clone() },
            ..self.hop(hop)
        };
        if !space.is_tree {
            self.pen.hops(&Vec::from_iter(space.route.iter().map(hop)));
        }
        for (node, class) in [(lookup.owner, "id-result"), (lookup.true_owner, "id-owner")] {
            if let Some(node) = node {
                self.pen.encircle(class, points[node as usize]);
            }
        }
    }

    /// Labels the result and the true owner of a misdelivered lookup.
    pub(super) fn misdelivery(&mut self, lookup: &LookupTrace) {
        let (Some(result), Some(owner)) = (lookup.owner, lookup.true_owner) else { return };
        let text = say!(self.language, "wrong result", "错误的结果");
        self.pen.pill("id-lost", &text, &[], self.point(result));
        let text = say!(self.language, "true owner", "真正的负责节点");
        self.pen.pill("id-status", &text, &[], self.point(owner));
    }

    /// Shades the range of the leaf set that chose the last hop, unless a node's keys are shaded.
    pub(super) fn leaf_set(&mut self) {
        // A repair has changed that leaf set.
        let is_current = self.space.join.is_none() && self.space.repair.is_none();
        let Some(hop) =
            self.space.shown_route().last().filter(|_| self.selected.is_none() && is_current)
        else {
            return;
        };
        let Some((first, last)) = hop.choice.range else { return };
        let [from, to] = [first, last].map(|id| self.layout.turn(id.into()));
        self.pen.band("id-claim", (from, from + (to - from).rem_euclid(1.0)));
        let name = self.picture.view.name(hop.from);
        let text = say!(self.language, "Leaf set of {name}", "{name} 的叶集");
        self.pen.explain(Symbol::Band("id-band id-claim"), &text);
    }

    pub(super) fn sectors(&mut self, bits: u32) {
        let (space, layout) = (self.space, self.layout);
        let key = space.destination().map_or(0.0, |key| f64::from(key) / layout.size);
        let write = |at: f64, digits| space.split((at * layout.size) as u32, digits)[0].clone();
        let matched = space.matched_digits().min((space.format.bits - 1) / bits);
        self.pen.taken.extend(self.arrow_areas());
        let prefixes = Prefixes { bits, key: (key, matched), write: &write };
        self.pen.sectors(&prefixes, &|at| layout.border(at));
    }

    pub(super) fn trail(&mut self) {
        let Some(spread) = self.shown_spread() else { return };
        let (points, along) = (&self.picture.points, &self.layout.along);
        let mut trail = spread.trail.clone();
        let is_dimmed = |p: u32| self.layout.is_dimmed[p as usize];
        trail.retain(|message| !is_dimmed(message.from) || !is_dimmed(message.to));
        self.pen.trail(&trail, &|node| (points[node as usize], along[node as usize]));
    }

    pub(super) fn point_of_key(&self, key: u32) -> Point {
        if self.space.is_tree { self.vertex_towards(key) } else { self.layout.point_of_key(key) }
    }

    /// Keeps labels off the mark of a key, which is drawn after them.
    pub(super) fn reserve_key_mark(&mut self, key: u32) {
        let mark = self.pen.clear_of_nodes(self.point_of_key(key));
        self.pen.taken.push(Rect::from_centre(mark, 4.0, 4.0));
    }

    /// Marks and names a key, with its first `digits` underlined.
    pub(super) fn key_marker(&mut self, key: u32, digits: u32, class: &str) {
        // Without the word, a key that equals a node's identifier would look like a second name.
        let is_ambiguous = self.space.nodes.iter().any(|node| node.id == key);
        let has_word = is_ambiguous || !self.pen.is_compact();
        let note = has_word.then(|| say!(self.language, "key", "键"));

        let name = NodeName { parts: self.space.split(key, digits), note };
        let arrows = if self.space.is_tree { Vec::new() } else { self.arrow_areas() };
        self.pen.key(class, self.point_of_key(key), &name, &arrows);
    }
}
