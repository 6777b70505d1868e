//! The positions of an overlay's nodes and identifiers.
//!
//! Nodes that would overlap are spread along the ring. The scale of the ring is stretched with
//! them, so that every node stays at its own identifier.

use super::nodes::{NodeLook, outside_name};
use super::ring::{self, KeyRange};
use super::{draw_fixed_parts, shows_neighbours};
use crate::network::drag::ProcessDrag;
use crate::network::layout::StageLayout;
use crate::network::viewport::StageViewport;
use crate::scene::element::name_size;
use crate::scene::geometry::{Point, Rect, lerp, point_at_turn, unit_direction};
use crate::scene::ring_parts::{ARROW_GAP, RingPainter, SLICE_GAP, distance};
use bivalent_wire::identifiers::IdSpaceView;
use std::f64::consts::TAU;

/// The smallest radius at which a name is legible. If the nodes do not fit, they form two rows.
const MIN_RADIUS: f64 = 9.0;
/// The radius of a node whose name stands outside the ring.
const DOT_RADIUS: f64 = 7.0;
/// With more nodes, a node's state appears beside it only under the pointer.
pub(in crate::network) const MAX_LABELLED_NODES: usize = 8;
/// The angle between the first and the last leaf of the tree, in turns.
const TREE_SPAN: f64 = 0.4;
/// The number of line segments that approximate the curve of the leaves.
const SEGMENTS: u32 = 48;

/// The geometry of the ring or tree.
#[derive(Clone, Debug, PartialEq)]
pub struct IdLayout {
    /// The centre of the ring, or the root of the tree.
    pub(super) origin: Point,
    /// The radius of the ring.
    pub(super) radius: f64,
    /// The curve on which the leaves of the tree lie; empty for a ring.
    curve: Vec<Point>,
    /// The number of leading bits that distinguish all nodes, which is the height of the tree.
    pub(super) depth: u32,
    /// The number of identifiers.
    pub(super) size: f64,
    /// The nodes in the order of their identifiers, as (identifier, position along the outline).
    /// On a ring, the list starts after the largest gap and both numbers only increase.
    anchors: Vec<(f64, f64)>,
    /// The position of each process along the outline, in turns.
    pub(super) along: Vec<f64>,
    /// For each process: true if it is drawn on the outline.
    pub(super) is_home: Vec<bool>,
    pub(super) ranges: Vec<KeyRange>,
    /// True if the nodes are dots, with their names beside them.
    pub(in crate::network) has_names_outside: bool,
    pub(in crate::network) looks: Vec<NodeLook>,
    pub(super) fixed_parts: RingPainter,
}

impl IdLayout {
    /// Returns the point at a position along the outline, `outward` pixels from it.
    pub(super) fn point(&self, along: f64, outward: f64) -> Point {
        if self.curve.is_empty() {
            let Point { x, y } = point_at_turn(along);
            let radius = self.radius + outward;
            return Point::new(self.origin.x + x * radius, self.origin.y + y * radius);
        }
        let mut left = along * path_length(&self.curve);
        let mut index = 0;
        let length = |index: usize| distance(self.curve[index], self.curve[index + 1]).max(0.01);
        while index + 2 < self.curve.len() && left > length(index) {
            left -= length(index);
            index += 1;
        }
        let (from, to) = (self.curve[index], self.curve[index + 1]);
        let Point { x, y } = lerp(from, to, left / length(index));
        let Point { x: dx, y: dy } = unit_direction(from, to);
        Point::new(x - dy * outward, y + dx * outward)
    }

    /// Returns the position of an identifier on the ring, in turns. It increases with `id`, also
    /// beyond the last identifier.
    pub(super) fn turn(&self, id: f64) -> f64 {
        let first = self.anchors[0];
        let laps = ((id - first.0) / self.size).floor();
        let id = id - laps * self.size;
        let index = self.anchors.partition_point(|anchor| anchor.0 <= id).max(1);
        let before = self.anchors[index - 1];
        let after = self.anchors.get(index).copied();
        let after = after.unwrap_or((first.0 + self.size, first.1 + 1.0));
        laps + before.1 + (after.1 - before.1) * (id - before.0) / (after.0 - before.0)
    }

    /// Returns the position of the border before the first identifier at or after a fraction of all.
    pub(super) fn border(&self, fraction: f64) -> f64 {
        self.turn((fraction * self.size).ceil() - 0.5)
    }

    /// Returns small areas that cover the ring and the arrows around it, for labels to avoid.
    fn ring_areas(&self, node_radius: f64) -> Vec<Rect> {
        let mut areas = Vec::new();
        for step in 0..if self.curve.is_empty() { 120 } else { 0 } {
            for (outward, half) in [(0.0, 6.0), (node_radius + ARROW_GAP, 1.0)] {
                let at = self.point(f64::from(step) / 120.0, outward);
                areas.push(Rect::from_centre(at, half, half));
            }
        }
        areas
    }

    /// Returns the direction from a point towards the centre of the ring or the root of the tree.
    pub(in crate::network) fn inward(&self, at: Point) -> Point {
        unit_direction(at, self.origin)
    }

    /// Returns the point of an identifier on the ring.
    pub fn point_of_key(&self, key: u32) -> Point {
        self.point(self.turn(key.into()), 0.0)
    }

    /// Returns the identifier on the ring that is nearest to a point.
    pub fn key_at(&self, at: Point) -> u32 {
        let last = (self.size - 1.0) as u32;
        let mut nearest = (0, f64::MAX);
        for key in (0..=last).step_by((last / 1024 + 1) as usize) {
            let apart = distance(self.point_of_key(key), at);
            if apart < nearest.1 {
                nearest = (key, apart);
            }
        }
        nearest.0
    }
}

impl StageLayout {
    /// Moves the processes to their identifiers, and fits the viewport to the ring or tree.
    pub(in crate::network) fn place_nodes(
        &mut self,
        space: &IdSpaceView,
        dragged: Option<ProcessDrag>,
    ) {
        let count = space.nodes.len();
        if count == 0 || count != self.points.len() {
            return;
        }
        let processes = &self.view.processes;
        let is_long = processes.iter().any(|process| name_size(&process.name, 16.0).is_none());
        let widths =
            processes.iter().map(|process| 2.0 * outside_name(space, process).half().width);
        let has_names_outside = !space.is_tree && (is_long || space.digit_bits.is_some());
        let name_width = has_names_outside.then(|| widths.fold(0.0, f64::max));
        let (mut layout, length) = fit(&mut self.viewport, space, name_width);
        let pitch = length / count as f64;
        let fitting = (pitch * 0.36).max((pitch / 2.0 - 1.0).min(14.0));
        let radius = fitting.max(MIN_RADIUS).min(self.viewport.radius);
        self.viewport.radius = radius;
        let mut order: Vec<usize> = space.order().into_iter().map(|node| node as usize).collect();
        if space.is_tree {
            let even = |rank: usize| (rank as f64, (rank as f64 + 0.5) / count as f64);
            layout.anchors = (0..count).map(even).collect();
            let difference = |pair: &[usize]| space.nodes[pair[0]].id ^ space.nodes[pair[1]].id;
            let lowest = order.windows(2).filter_map(|pair| difference(pair).checked_ilog2()).min();
            layout.depth = space.format.bits - lowest.unwrap_or(0);
        } else {
            // The last hops of a route join neighbours, and need room for their labels.
            let for_labels = if has_names_outside { (pitch * 0.45).min(60.0) } else { 0.0 };
            let gap = (2.0 * radius + 14.0).max(for_labels).min(pitch) / length;
            layout.anchors = spread(space, &mut order, gap);
        }
        for (rank, &node) in order.iter().enumerate() {
            layout.along[node] = layout.anchors[rank].1;
            let is_inner = fitting < radius && rank % 2 == 1;
            let process = &self.view.processes[node];
            self.points[node] = match dragged {
                Some(drag) if drag.id == process.id => drag.at,
                _ if space.nodes[node].is_moved => self.viewport.process_position(process),
                _ => {
                    layout.is_home[node] = true;
                    layout.point(layout.along[node], if is_inner { -1.9 * radius } else { 0.0 })
                }
            };
        }
        for (node, state) in space.nodes.iter().enumerate() {
            if layout.is_home[node] && !state.is_member {
                layout.is_home[node] = false;
                self.points[node] = self.waiting_position(&layout, node);
            }
        }
        self.id_layout = Some(layout);
    }

    /// Returns a free position outside the ring, near the identifier of a node that is not a member.
    fn waiting_position(&self, layout: &IdLayout, node: usize) -> Point {
        let StageViewport { width, height, radius, .. } = self.viewport;
        let outward = 2.0 * radius + ARROW_GAP + 8.0;
        let panel = Rect { min: Point::ZERO, max: Point::new(width, height) };
        let is_free = |at: &Point| {
            let area = Rect::from_centre(*at, radius + 2.0, radius + 2.0);
            let mut others = self.points.iter().enumerate().filter(|other| other.0 != node);
            panel.contains(&area)
                && !self.buttons.iter().any(|button| button.intersects(&area))
                && others.all(|(_, other)| distance(*other, *at) > 2.0 * radius + 6.0)
        };
        let along = layout.along[node];
        let shifts = (0..14).flat_map(|step| [step, -step]).map(|step| f64::from(step) / 100.0);
        let mut outside = shifts.map(|shift| layout.point(along + shift, outward));
        outside.find(is_free).unwrap_or_else(|| layout.point(along, -outward))
    }

    /// Places the labels of the processes clear of the ring, and then the ring's own.
    pub(in crate::network) fn place_overlay_labels(&mut self, space: &IdSpaceView) {
        let Some(mut layout) = self.id_layout.take() else { return };
        if !layout.has_names_outside && space.regions.is_empty() {
            let first = self.taken.len();
            self.taken.extend(layout.ring_areas(self.viewport.radius));
            let last = self.taken.len();
            self.place_process_labels();
            // Messages may cross the ring.
            self.taken.drain(first..last);
        }
        layout.ranges = ring::key_ranges(&self.view, space);
        (layout.fixed_parts, layout.looks) = draw_fixed_parts(self, &layout, space);
        self.taken = std::mem::take(&mut layout.fixed_parts.taken);
        self.id_layout = Some(layout);
    }
}

/// Sizes the ring or tree for the panel, maps the engine's positions onto it, and sets the largest
/// node radius. Returns a layout without nodes, and the length of its outline. `name_width` is
/// set if the names stand outside the ring.
fn fit(
    viewport: &mut StageViewport,
    space: &IdSpaceView,
    name_width: Option<f64>,
) -> (IdLayout, f64) {
    let width = viewport.width;
    let has_slices = !space.regions.is_empty();
    let height = if viewport.has_side_space || has_slices {
        viewport.content_height()
    } else {
        viewport.height
    };
    let count = space.nodes.len();
    let side = width.min(height);
    let node = (side * if count > 12 { 0.034 } else { 0.046 }).clamp(14.0, 26.0);
    let node = match name_width {
        Some(_) => DOT_RADIUS,
        None if has_slices => (side * 0.03).clamp(11.0, 17.0),
        None => node,
    };
    viewport.radius = node;
    let mut layout = IdLayout {
        origin: Point::new(width / 2.0, height / 2.0),
        radius: (side / 2.0 - node - ARROW_GAP - 6.0).max(20.0),
        curve: Vec::new(),
        depth: 1,
        size: space.format.count() as f64,
        anchors: Vec::new(),
        along: vec![0.0; count],
        is_home: vec![false; count],
        ranges: Vec::new(),
        has_names_outside: name_width.is_some(),
        looks: Vec::new(),
        fixed_parts: RingPainter::default(),
    };
    if !space.is_tree {
        // A few nodes leave room for their labels.
        let has_newcomers = space.nodes.iter().any(|node| !node.is_member);
        if let Some(name) = name_width {
            let arrows = if shows_neighbours(space) { ARROW_GAP } else { 0.0 };
            let rim = node + 8.0 + if has_slices { SLICE_GAP } else { arrows };
            let (beside, above) = if side > 420.0 { (name.max(92.0), 32.0) } else { (name, 15.0) };
            layout.radius =
                ((width / 2.0 - beside).min(height / 2.0 - above) - rim).max(side * 0.25).max(20.0);
        } else if has_slices {
            layout.radius = (side / 2.0 - node - SLICE_GAP - 5.0).max(20.0);
        } else if (count <= MAX_LABELLED_NODES || has_newcomers) && side > 420.0 {
            layout.radius = layout.radius.min(width * 0.335).min(height / 2.0 - node - 44.0);
        } else if side > 420.0 {
            layout.radius -= 8.0;
        }
        let scale = layout.radius / 400.0;
        viewport.map_world((500, 500), layout.origin, Point::new(scale, scale));
        let length = TAU * layout.radius;
        return (layout, length);
    }
    layout.origin.y = 20.0;
    let down = (height - node - 36.0).max(40.0);
    let across = (width / 2.0 - node - 4.0).clamp(40.0, 2.0 * down);
    viewport.map_world((500, 100), layout.origin, Point::new(across / 400.0, down / 800.0));
    let point = |step: u32| {
        let Point { x, y } =
            point_at_turn(0.5 + TREE_SPAN * (0.5 - f64::from(step) / f64::from(SEGMENTS)));
        Point::new(layout.origin.x + x * across, layout.origin.y + y * down)
    };
    layout.curve = (0..=SEGMENTS).map(point).collect();
    let length = path_length(&layout.curve);
    (layout, length)
}

/// Rotates `order` to start after the largest gap, and returns each node's identifier and turn.
/// The turns are at least `gap` apart and otherwise as close to the identifiers as possible.
fn spread(space: &IdSpaceView, order: &mut [usize], gap: f64) -> Vec<(f64, f64)> {
    let format = space.format;
    let count = order.len();
    let id = |node: usize| space.nodes[node].id;
    let gap_before =
        |rank: &usize| format.distance(id(order[(*rank + count - 1) % count]), id(order[*rank]));
    let start = (0..count).max_by_key(gap_before).unwrap_or(0);
    order.rotate_left(start);
    let first = id(order[0]);
    let ids =
        order.iter().map(|node| f64::from(first) + f64::from(format.distance(first, id(*node))));
    // Isotonic regression by pooling adjacent violators. A pool is (sum, length).
    let mut pools: Vec<(f64, usize)> = Vec::new();
    let mean = |pool: &(f64, usize)| pool.0 / pool.1 as f64;
    for (rank, id) in ids.clone().enumerate() {
        let mut pool = (id / format.count() as f64 - rank as f64 * gap, 1);
        while let Some(last) = pools.pop_if(|last| mean(last) > mean(&pool)) {
            pool = (pool.0 + last.0, pool.1 + last.1);
        }
        pools.push(pool);
    }
    // The last node must also keep its distance from the first.
    let middle = f64::midpoint(mean(&pools[0]), mean(&pools[pools.len() - 1]));
    let slack = (1.0 - count as f64 * gap).max(0.0) / 2.0;
    let offsets = pools.iter().flat_map(|pool| std::iter::repeat_n(mean(pool), pool.1));
    let turn = |(rank, offset): (usize, f64)| {
        offset.clamp(middle - slack, middle + slack) + rank as f64 * gap
    };
    ids.zip(offsets.enumerate().map(turn)).collect()
}

fn path_length(points: &[Point]) -> f64 {
    points.windows(2).map(|pair| distance(pair[0], pair[1])).sum()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::network::motion::PreviousFrame;
    use crate::scene::geometry::Size;
    use bivalent_wire::identifiers::{IdFormat, PeerView};
    use bivalent_wire::words::Language;
    use bivalent_wire::{IdentityRc, ProcessView, RunView};

    /// Returns a ring of members with 6-bit identifiers.
    pub fn ring_view(ids: &[u32]) -> RunView {
        let node = |id: &u32| PeerView { id: *id, is_member: true, ..PeerView::default() };
        let process = |(id, key)| ProcessView { id, name: format!("N{key}"), ..Default::default() };
        let format = IdFormat { bits: 6, radix: 10 };
        let nodes = ids.iter().map(node).collect();
        let overlay = Some(IdSpaceView { format, nodes, ..IdSpaceView::default() });
        RunView { processes: (0..).zip(ids).map(process).collect(), overlay, ..RunView::default() }
    }

    fn lay_out(view: RunView, panel: Size) -> StageLayout {
        let viewport = StageViewport::new(panel, &view.processes);
        let (view, before) = (IdentityRc::new(view), PreviousFrame::default());
        StageLayout::new(&view, viewport, Language::English, &[], None, None, &before)
    }

    #[test]
    fn nodes_are_inside_the_panel_and_apart_and_at_their_identifiers() {
        let rings = [vec![63, 0, 1, 2, 30], vec![5, 6], (0..20).collect(), (0..64).collect()];
        for (ids, panel) in rings
            .iter()
            .flat_map(|it| [(it, Size::new(600.0, 560.0)), (it, Size::new(374.0, 330.0))])
        {
            let picture = lay_out(ring_view(ids), panel);
            let StageViewport { width, height, radius, .. } = picture.viewport;
            let layout = picture.id_layout.as_ref().unwrap();
            let panel = Rect { min: Point::ZERO, max: Point::new(width, height) };
            for (node, at) in picture.points.iter().enumerate() {
                assert!(panel.contains(&Rect::from_centre(*at, radius, radius)), "{ids:?}");
                let mut earlier = picture.points[..node].iter();
                assert!(earlier.all(|other| distance(*other, *at) >= 2.0 * radius), "{ids:?}");
                assert_eq!(layout.key_at(*at), ids[node]);
            }
        }
    }

    #[test]
    fn newcomer_waits_outside_the_ring() {
        let mut view = ring_view(&[8, 40, 0]);
        view.overlay.as_mut().unwrap().nodes[2].is_member = false;
        let picture = lay_out(view, Size::new(600.0, 400.0));
        let layout = picture.id_layout.as_ref().unwrap();
        let outside = distance(picture.points[2], layout.origin) - layout.radius;
        assert!(outside > 2.0 * picture.viewport.radius, "{outside}");
    }
}
