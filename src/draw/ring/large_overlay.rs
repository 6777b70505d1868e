//! Draws a large overlay with the parts that small ones use.

use crate::scene::element::{SvgElement, circle_element, path_element};
use crate::scene::geometry::{Point, Rect, Size, distance};
use crate::scene::ring_parts::{Hop, Line, NodeName, Prefixes, RingPainter};
use crate::scene::shape::Primitive;
use crate::scene::svg::append_to_path;
use bivalent_wire::overlays::overlay::{NodePositionsView, NodeView, OverlayView, RouteView};
use bivalent_wire::overlays::routing::Transit;
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The number of values of an identifier's 32 highest bits.
const FULL_TURN: f64 = 4_294_967_296.0;
/// The maximum number of routing entries that are drawn of one table.
const MAX_ENTRIES: usize = 400;
/// The maximum number of visible nodes for which those off the route are named too.
const MAX_NAMED_NODES: usize = 64;
/// A shorter hop has only its number.
const MIN_NAMED_HOP: f64 = 40.0;
/// A longer route is not listed inside the ring.
const MAX_LISTED_HOPS: usize = 8;
/// The room between an arrow of a route and other labels than its own.
const ARROW_CLEARANCE: f64 = 8.0;
/// More crashes than these are not labelled.
const MAX_LABELLED_CRASHES: u64 = 3;
/// Browsers draw larger arcs inexactly, so a ring that is magnified beyond this has no regions.
const MAX_REGION_RADIUS: f64 = 100_000.0;

/// A picture of a large overlay, on its ring or in the plane.
#[derive(Clone, Copy)]
pub struct LargeOverlay<'a> {
    pub view: &'a OverlayView,
    pub outline: &'a NodePositionsView,
    pub language: Language,
    pub size: Size,
    pub centre: Point,
    /// The radius of the ring; 0 for the plane.
    pub radius: f64,
    pub node_radius: f64,
    /// Returns the point of a node.
    pub position: &'a dyn Fn(u32) -> Point,
    /// The nodes that are in sight.
    pub visible: &'a [u32],
    /// The number of hops that are shown of the lookup. `None` hides it.
    pub hops: Option<usize>,
    /// The virtual time up to which a membership event is shown. `None` shows all of it.
    pub moment: Option<u64>,
    /// The node whose routing entries are shown.
    pub entries: Option<&'a NodeView>,
    /// The selected node and the one under the pointer.
    pub chosen: [Option<u32>; 2],
}

/// Draws the whole ring of a large overlay with its nodes, as a still picture.
pub fn draw_large_ring(
    view: &OverlayView,
    outline: &NodePositionsView,
    size: Size,
    language: Language,
) -> SvgElement {
    let is_thumbnail = size.height < 200.0;
    let radius =
        (size.height / 2.0 - if is_thumbnail { 26.0 } else { 48.0 }).min(size.width / 2.0 - 68.0);
    let centre = Rect::from_size(size).centre();
    let ring = RingPainter { centre, radius, ..RingPainter::default() };
    let all: Vec<u32> = (0..outline.ids.len() as u32).collect();
    let picture = LargeOverlay {
        view,
        outline,
        language,
        size,
        centre,
        radius,
        node_radius: (1.5 * radius / all.len() as f64).clamp(1.1, 4.5),
        position: &|node| ring.point(turn_of(outline, node), 0.0),
        visible: &all,
        hops: Some(usize::MAX),
        moment: None,
        entries: None,
        chosen: [None; 2],
    };
    let drawn = all.iter().filter(|_| !picture.is_aggregated());
    let (up, down): (Vec<u32>, Vec<u32>) = drawn.copied().partition(|node| view.is_up(*node));
    let mut pen = picture.painter();
    if is_thumbnail {
        // No label fits.
        pen.panel = Rect::default();
    }
    let down_class = if view.arcs.is_empty() { "id-down" } else { "id-offline" };
    pen.shapes.push(picture.discs("id-up", &up, picture.node_radius));
    pen.shapes.push(picture.discs(down_class, &down, picture.node_radius));
    picture.draw_with(pen)
}

pub(super) fn turn_of(outline: &NodePositionsView, node: u32) -> f64 {
    outline.ids.get(node as usize).map_or(0.0, |id| f64::from(*id) / FULL_TURN)
}

impl LargeOverlay<'_> {
    /// Draws everything but the nodes, of which there can be too many for SVG.
    pub fn draw(&self) -> SvgElement {
        self.draw_with(self.painter())
    }

    fn painter(&self) -> RingPainter {
        let node_radius = self.node_radius.max(4.0);
        RingPainter {
            centre: self.centre,
            radius: self.radius,
            node_radius,
            rim: node_radius + if self.named().is_empty() { 13.0 } else { 6.0 },
            panel: Rect::from_size(self.size),
            language: self.language,
            nodes: self.named().iter().map(|node| (self.position)(*node)).collect(),
            ..RingPainter::default()
        }
    }

    fn named(&self) -> &[u32] {
        if self.radius > 0.0 && self.visible.len() <= MAX_NAMED_NODES { self.visible } else { &[] }
    }

    fn draw_with(&self, mut pen: RingPainter) -> SvgElement {
        let has_regions = (1.0..MAX_REGION_RADIUS).contains(&self.radius);
        let route = self.view.route.as_ref().zip(self.hops);
        match self.view.arcs.last().filter(|_| has_regions) {
            Some(last) => pen.hierarchy((last.slice + 1, last.unit + 1), &|turn| turn),
            None if has_regions => pen.band("", (0.0, 1.0)),
            None => {}
        }
        self.hierarchy(&mut pen);
        self.crashes(&mut pen);
        self.routing_entries(&mut pen);
        let mut named = route.map_or_default(|(route, hops)| self.route(&mut pen, route, hops));
        for node in self.chosen.into_iter().flatten() {
            pen.encircle("id-selected", (self.position)(node));
        }
        for &node in self.chosen.iter().flatten().chain(self.named()) {
            let is_subject = self.view.event.as_ref().is_some_and(|event| event.node == node);
            if !named.contains(&node) && !is_subject {
                let is_needed = self.visible.len() <= 32 || self.chosen.contains(&Some(node));
                let name = NodeName::plain(self.outline.names().name(node));
                let name = pen.name((self.position)(node), &name, is_needed);
                pen.labels.extend(name);
                named.push(node);
            }
        }
        if let Some((route, hops)) = route.filter(|_| has_regions)
            && let Some(bits) = route.bits
        {
            let write =
                |at: f64, digits| self.outline.names().prefix((at * FULL_TURN) as u32, digits);
            let key = (f64::from(route.at) / FULL_TURN, route.matched(hops).min(32 / bits));
            pen.sectors(&Prefixes { bits, key, write: &write }, &|turn| turn);
        }
        let is_routed_by_hand = self.view.hand.as_ref().is_some_and(|hand| !hand.over);
        pen.finish().with_class(match route {
            Some((route, hops)) if hops < route.hops.len() || is_routed_by_hand => "lookup-running",
            Some((route, _)) if !route.right => "lookup-wrong",
            _ => "lookup-correct",
        })
    }

    /// Draws a circle at each of the nodes that is in sight, all in one path.
    pub(super) fn discs(&self, class: &str, nodes: &[u32], radius: f64) -> SvgElement {
        let (panel, mut path) = (Rect::from_size(self.size), String::new());
        for at in nodes.iter().map(|node| (self.position)(*node)) {
            if panel.distance_to(at) < radius {
                append_to_path(&Primitive::Circle(at, radius), &mut path);
            }
        }
        path_element(class, path)
    }

    /// Labels a few crashed nodes, which would be invisible in a crowd.
    fn crashes(&self, pen: &mut RingPainter) {
        let is_crowded = self.visible.len() > MAX_NAMED_NODES;
        let are_few = (1..=MAX_LABELLED_CRASHES).contains(&self.view.silent());
        // One-Hop labels the node of its event itself.
        if !is_crowded || !are_few || !self.view.arcs.is_empty() {
            return;
        }
        let text = say!(self.language, "crashed", "已崩溃");
        for node in self.visible.iter().filter(|node| !self.view.is_up(**node)) {
            let at = (self.position)(*node);
            // The route needs the inside of the ring.
            let gaps = [pen.rim, pen.node_radius + 8.0];
            let outside = pen.near(at, &gaps, RingPainter::pill_half(&text));
            pen.pill("id-lost", &text, &outside, at);
            // The result of a lookup is often at the same spot, so this circle is wider.
            pen.arrows.push(circle_element("id-subject", pen.node_radius + 7.0).translated_to(at));
        }
    }

    /// Marks a node's routing entries. Its neighbours on the ring and in the plane get no arrows.
    fn routing_entries(&self, pen: &mut RingPainter) {
        let Some(known) = self.entries else { return };
        for table in &known.tables {
            let entries = table.rows.iter().flat_map(|row| &row.entries);
            let nodes: Vec<u32> = entries.filter_map(|entry| entry.node).collect();
            let nodes: Vec<u32> =
                nodes.iter().copied().step_by(nodes.len().div_ceil(MAX_ENTRIES).max(1)).collect();
            match table.name.as_str() {
                "neighbourhood" if self.radius > 0.0 => continue,
                "leaf-set" | "successors" | "neighbourhood" => {}
                _ => {
                    let from = (self.position)(known.node);
                    let targets = nodes.iter().map(|to| (self.position)(*to));
                    let apart = targets.filter(|to| distance(from, *to) > 12.0);
                    let lines: Vec<Line> = apart.map(|to| pen.across(from, to, true)).collect();
                    pen.shapes.push(Line::draw_all(&lines, "id-entry"));
                }
            }
            pen.shapes.push(self.discs("id-known", &nodes, pen.node_radius));
        }
    }

    /// Returns areas along the arrows of a route, with room for their labels.
    fn arrow_areas(&self, pen: &RingPainter, route: &RouteView) -> Vec<Rect> {
        let mut areas = Vec::new();
        for hop in &route.hops {
            let line = pen.across((self.position)(hop.from), (self.position)(hop.to), true);
            areas.extend(line.areas().map(|area| area.grown_by(ARROW_CLEARANCE)));
        }
        areas
    }

    /// Lists the first hops of a route by prefixes, if some hops are too short to see. Returns true
    /// if it has done so.
    fn ladder(&self, pen: &mut RingPainter, route: &RouteView, count: usize) -> bool {
        let (names, language, at) = (self.outline.names(), self.language, self.position);
        let is_crowded =
            route.hops.iter().any(|hop| distance(at(hop.from), at(hop.to)) < MIN_NAMED_HOP);
        if route.bits.is_none()
            || !is_crowded
            || self.radius <= 0.0
            || route.hops.len() > MAX_LISTED_HOPS
        {
            return false;
        }
        let row = |heading: String, parts| NodeName { parts, note: Some(heading) };
        let mut rows =
            vec![row(say!(language, "origin", "起点"), names.marked(route.from, route.shared))];
        let hops = (1_u32..).zip(route.hops.iter().take(count));
        rows.extend(
            hops.map(|(number, hop)| row(number.to_string(), names.marked(hop.to, hop.shared))),
        );
        let key = names.marked_key(&route.key, route.matched(count));
        rows.push(row(say!(language, "key", "键"), key));
        pen.ladder(f64::from(route.at) / FULL_TURN, &rows)
    }

    /// Draws the first hops of a lookup, and returns the nodes on them.
    fn route(&self, pen: &mut RingPainter, route: &RouteView, count: usize) -> Vec<u32> {
        let (names, language, at) = (self.outline.names(), self.language, self.position);
        let hops = &route.hops[..count.min(route.hops.len())];
        let marked = |digits| if route.bits.is_some() { digits } else { 0 };

        // The list, the names and the key avoid the arrows. Only the hops' own labels lie on them.
        let first_arrow = pen.taken.len();
        pen.taken.extend(self.arrow_areas(pen, route));
        let arrows = first_arrow..pen.taken.len();

        let has_ladder = self.ladder(pen, route, count);
        let mut named = Vec::new();
        for (node, shared) in
            hops.iter().rev().map(|hop| (hop.to, hop.shared)).chain([(route.from, route.shared)])
        {
            if !named.contains(&node) {
                let note = (node == route.from).then(|| say!(language, "origin", "起点"));
                // The last hops end on one spot, where only the last node is named.
                let is_apart =
                    named.iter().all(|other| distance(at(*other), at(node)) > MIN_NAMED_HOP);
                let is_needed = is_apart && (!has_ladder || node == route.from);
                let name = NodeName { parts: names.marked(node, marked(shared)), note };
                let name = pen.name(at(node), &name, is_needed);
                pen.labels.extend(name.map(|name| name.with_class("on-route")));
                named.push(node);
            }
        }
        pen.shapes.push(self.discs("id-known", &named, pen.node_radius + 0.5));
        if self.radius > 0.0 {
            let parts = names.marked_key(&route.key, marked(route.matched(count)));
            let note = (!pen.is_compact()).then(|| say!(language, "key", "键"));
            let name = NodeName { parts, note };
            pen.key("id-sought", pen.point(f64::from(route.at) / FULL_TURN, 0.0), &name, &[]);
        }

        pen.taken.drain(arrows);
        let drawn = hops.iter().map(|hop| Hop {
            ends: (at(hop.from), at(hop.to)),
            rule: match distance(at(hop.from), at(hop.to)) < MIN_NAMED_HOP {
                true => String::new(),
                false => route.rule_title(hop, language),
            },
            transit: Transit::Delivered,
        });
        pen.hops(&Vec::from_iter(drawn));
        if count >= route.hops.len() {
            pen.encircle("id-result", at(route.end));
        }
        if let Some(owner) = route.owner.filter(|owner| *owner != route.end) {
            pen.encircle("id-owner", at(owner));
        }
        named
    }
}
