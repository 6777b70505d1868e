//! The positions of an overlay's nodes and identifiers.
//!
//! Nodes that would overlap are spread along the ring. The scale of the ring is stretched with
//! them, so that every node stays at its own identifier.

use super::lanes::Lanes;
use super::names::{NameStyle, largest_name};
use super::nodes::NodeLook;
use super::{dimmed_nodes, draw_fixed_parts, shows_neighbours};
use crate::network::layout::{StageLayout, partition_groups};
use crate::network::viewport::StageViewport;
use crate::scene::geometry::{Point, Rect, Size, distance, point_at_turn, unit_direction};
use crate::scene::ring_parts::{ARROW_GAP, NARROW_SLICE_GAP, RingPainter};
use bivalent_wire::MessageView;
use bivalent_wire::overlays::claims::KeyRange;
use bivalent_wire::overlays::identifiers::IdSpaceView;
use std::f64::consts::TAU;

/// The radius of a node in a crowd, in a small panel, and otherwise.
const MIN_RADIUS: f64 = 2.5;
const COMPACT_RADIUS: f64 = 7.5;
const FULL_RADIUS: f64 = 9.0;
/// The largest radius of a node's click target.
const MAX_REACH: f64 = 18.0;
/// Up to this many nodes have room for more than their names.
pub(super) const FEW_NODES: usize = 8;
/// A panel with a longer side has room for notes around the ring.
const ROOMY_SIDE: f64 = 380.0;
/// The room beside and above a ring in such a panel.
const NOTE_ROOM: Size = Size::new(80.0, 34.0);
/// The room beside the tree, and above its root.
const TREE_MARGIN: Size = Size::new(8.0, 20.0);
/// The names of closer leaves alternate between two tiers, if the panel is high enough.
const MIN_SINGLE_TIER_PITCH: f64 = 12.0;
/// The tree's share of the height that its names leave. Messages travel in the rest.
const TREE_SHARE: f64 = 0.58;

/// The geometry of the ring or tree.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IdLayout {
    /// The centre of the ring, or the root of the tree.
    pub(super) origin: Point,
    /// The radius of the ring, or the height of the tree.
    pub(super) radius: f64,
    /// The length of the outline on which the nodes lie: the ring, or the row of leaves.
    pub(super) length: f64,
    /// The distance from the outline at which names begin.
    pub(super) rim: f64,
    /// The room for messages below the tree; `None` for a ring.
    pub(in crate::network) lanes: Option<Lanes>,
    /// The number of leading bits that distinguish all nodes, which is the depth of the tree.
    pub(super) depth: u32,
    /// The number of identifiers.
    pub(super) size: f64,
    /// The nodes in the order of their identifiers, as (identifier, position along the outline).
    /// On a ring, the list starts after the largest gap and both numbers only increase.
    anchors: Vec<(f64, f64)>,
    /// The position of each process along the outline, in turns.
    pub(super) along: Vec<f64>,
    /// For each process: true if it is drawn on the outline.
    pub(in crate::network) is_home: Vec<bool>,
    pub(super) ranges: Vec<KeyRange>,
    pub(super) name_style: NameStyle,
    /// The distance by which every second name of a crowded tree is lower.
    pub(super) second_tier: f64,
    /// The sides of a partition; empty if there is none.
    pub(in crate::network) sides: Vec<Vec<u32>>,
    /// For each process: true if it has no part in the violation that the picture shows.
    pub(super) is_dimmed: Vec<bool>,
    /// The radius of a node's click target.
    pub(in crate::network) reach: f64,
    pub(in crate::network) looks: Vec<NodeLook>,
    pub(super) fixed_parts: RingPainter,
}

impl IdLayout {
    /// Returns the point at a position along the outline, `outward` pixels from it.
    pub(super) fn point(&self, along: f64, outward: f64) -> Point {
        let radius = self.radius + outward;
        if self.lanes.is_some() {
            return Point::new(self.origin.x + (along - 0.5) * self.length, self.origin.y + radius);
        }
        self.origin + point_at_turn(along) * radius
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

    /// Returns the direction from a point into the room for messages.
    pub(in crate::network) fn inward(&self, at: Point) -> Point {
        if self.lanes.is_some() {
            return Point::new(0.0, 1.0);
        }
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
    /// True if a message has no part in the violation that an overlay shows.
    pub(in crate::network) fn is_dimmed(&self, message: &MessageView) -> bool {
        self.id_layout().is_some_and(|layout| {
            layout.is_dimmed[message.from as usize] || layout.is_dimmed[message.to as usize]
        })
    }

    /// Moves the processes to their identifiers, and fits the viewport to the ring or tree.
    pub(in crate::network) fn place_nodes(&mut self, space: &IdSpaceView) {
        let count = space.nodes.len();
        if count == 0 || count != self.points.len() {
            return;
        }
        let mut layout = IdLayout {
            size: space.format.count() as f64,
            along: vec![0.0; count],
            is_home: vec![false; count],
            sides: partition_groups(&self.view),
            is_dimmed: dimmed_nodes(&self.view, space),
            ..IdLayout::default()
        };
        let name_size = |style| largest_name(space, &self.view.processes, style);
        if space.is_tree {
            layout.fit_tree(&mut self.viewport, space, &name_size);
        } else {
            layout.fit_ring(&mut self.viewport, space, &name_size);
        }
        let mut gap = layout.length / count as f64;
        let mut order: Vec<usize> = space.order().into_iter().map(|node| node as usize).collect();
        if space.is_tree {
            let even = |rank: usize| (rank as f64, (rank as f64 + 0.5) / count as f64);
            layout.anchors = (0..count).map(even).collect();
            let difference = |&[a, b]: &[usize; 2]| space.nodes[a].id ^ space.nodes[b].id;
            let lowest =
                order.array_windows().map(difference).filter_map(|it| it.checked_ilog2()).min();
            layout.depth = space.format.bits - lowest.unwrap_or(0);
        } else {
            // The last hops of a route join neighbours, and need room for their labels.
            gap = (gap * 0.6).clamp(40.0, 64.0).min(gap);
            layout.anchors = spread(space, &mut order, gap / layout.length);
        }
        layout.reach = (gap / 2.0).min(MAX_REACH);
        for (rank, &node) in order.iter().enumerate() {
            layout.along[node] = layout.anchors[rank].1;
            let process = &self.view.processes[node];
            layout.is_home[node] = !space.nodes[node].is_moved;
            self.points[node] = if layout.is_home[node] {
                layout.point(layout.along[node], 0.0)
            } else {
                self.viewport.process_position(process)
            };
        }
        for (node, state) in space.nodes.iter().enumerate() {
            if layout.is_home[node] && !state.is_member && !space.is_tree {
                layout.is_home[node] = false;
                self.points[node] = self.waiting_position(&layout, node);
            }
        }
        self.id_layout = Some(layout);
    }

    /// Returns a free position beside the ring, near the identifier of a node that is not a member.
    fn waiting_position(&self, layout: &IdLayout, node: usize) -> Point {
        let radius = self.viewport.radius;
        let outward = 2.0 * radius + ARROW_GAP + 8.0;
        let is_free = |at: &Point| {
            let area = Rect::from_centre(*at, radius + 2.0, radius + 2.0);
            let mut others = self.points.iter().enumerate().filter(|other| other.0 != node);
            self.viewport.bounds().contains(&area)
                && !area.intersects_any(&self.buttons)
                && others.all(|(_, other)| distance(*other, *at) > 2.0 * radius + 6.0)
        };
        let along = layout.along[node];
        let shifts = (0..14).flat_map(|step| [step, -step]).map(|step| f64::from(step) / 100.0);
        let mut outside = shifts.map(|shift| layout.point(along + shift, outward));
        outside
            .find(is_free)
            .filter(|_| layout.name_style != NameStyle::Turned)
            .unwrap_or_else(|| layout.point(along, -outward))
    }

    /// Places the names and the other labels that messages avoid.
    pub(in crate::network) fn place_overlay_labels(&mut self, space: &IdSpaceView) {
        let Some(mut layout) = self.id_layout.take() else { return };
        layout.ranges = space.key_ranges(&self.view);
        (layout.fixed_parts, layout.looks) = draw_fixed_parts(self, &layout, space);
        self.taken = std::mem::take(&mut layout.fixed_parts.taken);
        self.id_layout = Some(layout);
    }
}

/// Returns the radius of nodes whose centres are `pitch` apart.
fn node_radius(viewport: &StageViewport, pitch: f64) -> f64 {
    let is_roomy = viewport.width.min(viewport.height) > ROOMY_SIDE;
    (pitch * 0.36).clamp(MIN_RADIUS, if is_roomy { FULL_RADIUS } else { COMPACT_RADIUS })
}

impl IdLayout {
    /// Sizes the ring for the panel and the names, and maps the engine's positions onto it.
    fn fit_ring(
        &mut self,
        viewport: &mut StageViewport,
        space: &IdSpaceView,
        name_size: &dyn Fn(NameStyle) -> Size,
    ) {
        let has_slices = space.hierarchy.is_some();
        let has_legend = viewport.has_side_space || has_slices;
        let height = if has_legend { viewport.content_height() } else { viewport.height };
        let (width, count) = (viewport.width, space.nodes.len() as f64);
        let side = width.min(height);
        let arrows = if shows_neighbours(space) { ARROW_GAP } else { 0.0 };
        viewport.radius = node_radius(viewport, TAU * side / 3.0 / count);
        self.rim = viewport.radius + 6.0 + if has_slices { NARROW_SLICE_GAP } else { arrows };
        let radius_within = |room: Size| {
            let outer = (width / 2.0 - room.width).min(height / 2.0 - room.height);
            (outer - self.rim - 2.0).max(side * 0.25).max(20.0)
        };
        self.name_style = if side > ROOMY_SIDE { NameStyle::Full } else { NameStyle::Short };
        let name = name_size(self.name_style);
        self.radius = radius_within(match self.name_style {
            NameStyle::Full => Size::new(name.width.max(NOTE_ROOM.width), NOTE_ROOM.height),
            _ => name,
        });
        let room_per_name = TAU * (self.radius + self.rim) / count;
        if space.nodes.len() > FEW_NODES && room_per_name < (name.width * 0.8).max(28.0) {
            let length = name_size(NameStyle::Turned).width;
            self.name_style = NameStyle::Turned;
            self.radius = radius_within(Size::new(length, length));
        }
        self.origin = Point::new(width / 2.0, height / 2.0);
        self.length = TAU * self.radius;
        let scale = self.radius / 400.0;
        viewport.map_world((500, 500), self.origin, Point::new(scale, scale));
    }

    /// Divides the panel's height among the tree, the names and the messages.
    fn fit_tree(
        &mut self,
        viewport: &mut StageViewport,
        space: &IdSpaceView,
        name_size: &dyn Fn(NameStyle) -> Size,
    ) {
        let (width, height) = (viewport.width.max(100.0), viewport.content_height().max(100.0));
        self.length = width - 2.0 * TREE_MARGIN.width;
        let pitch = self.length / space.nodes.len() as f64;
        viewport.radius = node_radius(viewport, pitch);
        self.rim = viewport.radius + 7.0;
        let mut level_styles = [NameStyle::Full, NameStyle::Short].into_iter();
        let fitting = level_styles.find(|style| name_size(*style).width + 2.0 <= pitch);
        self.name_style = fitting.unwrap_or(NameStyle::Turned);
        let name = name_size(self.name_style);
        if pitch < MIN_SINGLE_TIER_PITCH && 2.0 * name.width < height / 3.0 {
            self.second_tier = name.width;
        }
        let names =
            self.rim + self.second_tier + if fitting.is_some() { name.height } else { name.width };
        self.origin = Point::new(width / 2.0, TREE_MARGIN.height);
        self.radius = ((height - self.origin.y - names) * TREE_SHARE).max(40.0);
        self.lanes = Some(Lanes::new(space, self.origin.y + self.radius + names + 2.0, height));
        viewport.map_world((0, 0), Point::ZERO, Point::new(width / 1000.0, height / 1000.0));
    }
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

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::network::motion::PreviousFrame;
    use crate::scene::look::{Look, Surface};
    use bivalent_wire::overlays::identifiers::{IdFormat, PeerView};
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
        let viewport =
            StageViewport::new(panel, &view.processes, Look::new(Surface::Workbench, &[]), 3.0);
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
