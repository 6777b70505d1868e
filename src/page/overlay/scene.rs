//! The data drawn in the ring and plane views of an overlay network, with node positions and
//! spatial queries.

use super::background::PaintedNodes;
use super::camera::{FULL_TURN, OverlayViewport, angle_in_turns, id_prefix_at, point_on_ring};
use crate::state::IdentityRc;
use bivalent_draw::{LargeOverlay, Point, SvgElement};
use bivalent_wire::ColourTheme;
use bivalent_wire::overlays::overlay::{NodePositionsView, NodeView, OverlayView};
use bivalent_wire::words::Language;
use std::ops::Range;
use std::rc::Rc;

/// The margin around the canvas within which a node may still be partly visible, in pixels.
pub const CULL_MARGIN: f64 = 12.0;

/// The maximum number of nodes for which close ones are moved apart.
const MAX_INSET_NODES: usize = 32;

/// The distance on the ring below which two nodes overlap on a phone, in units of the top 32 bits.
const MIN_RING_GAP: u32 = 1 << 26;

/// The data needed to paint the ring or plane view of an overlay network.
pub struct OverlayScene {
    pub kind: PictureKind,
    pub view: IdentityRc<OverlayView>,
    pub outline: IdentityRc<NodePositionsView>,
    /// All nodes, sorted by their x coordinate in the plane.
    pub nodes_by_x: Rc<[u32]>,
    pub shade: ColourTheme,
    pub language: Language,
    /// The hovered node.
    pub hovered: Option<u32>,
    /// The selected node, and its routing state once fetched.
    pub selected: Option<u32>,
    pub node_state: Option<IdentityRc<NodeView>>,
    /// The number of hops of the route to show. `None` hides the route.
    pub hops: Option<usize>,
    /// The virtual time up to which the spread of a membership change is shown, in microseconds.
    /// `None` shows all of it.
    pub moment: Option<u64>,
    /// The node being dragged and its current position in the plane.
    pub dragged: Option<(u32, Point)>,
}

/// The two ways to draw an overlay network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureKind {
    /// The identifier space, as a circle.
    Ring,
    /// The nodes' locations in the plane.
    Plane,
}

impl PictureKind {
    /// Returns the number of world units that must fit on the canvas.
    pub fn world_size(self) -> f64 {
        match self {
            Self::Ring => 2.56,
            Self::Plane => 1.06,
        }
    }

    /// Returns the centre of the picture, in world coordinates.
    pub fn centre(self) -> Point {
        match self {
            Self::Ring => Point::ZERO,
            Self::Plane => Point::new(0.5, 0.5),
        }
    }
}

impl OverlayScene {
    /// Returns a node's position in world coordinates.
    pub fn position(&self, node: u32) -> Point {
        match (self.kind, self.dragged) {
            (PictureKind::Ring, _) => {
                let id = self.outline.ids.get(node as usize).copied().unwrap_or_default();
                point_on_ring(id) * (1.0 - 0.1 * f64::from(self.inset(node)))
            }
            (PictureKind::Plane, Some((moving, at))) if moving == node => at,
            (PictureKind::Plane, _) => self.plane_position(node),
        }
    }

    /// Returns the number of steps by which a node of a small ring is moved inwards, so that it does
    /// not cover the nodes just before it.
    fn inset(&self, node: u32) -> u32 {
        let ids = &self.outline.ids;
        if ids.len() > MAX_INSET_NODES || node as usize >= ids.len() {
            return 0;
        }
        let id = |back: usize| ids[(node as usize + ids.len() - back) % ids.len()];
        let is_close = |back: &usize| id(back - 1).wrapping_sub(id(*back)) < MIN_RING_GAP;
        (1..ids.len()).take_while(is_close).count() as u32 % 4
    }

    /// Returns a node's position in the plane, ignoring a drag in progress.
    pub fn plane_position(&self, node: u32) -> Point {
        let unit = |all: &[u32]| f64::from(all.get(node as usize).copied().unwrap_or(0)) / 1e6;
        Point::new(unit(&self.outline.xs), unit(&self.outline.ys))
    }

    /// Returns true if `node` is up.
    pub fn is_up(&self, node: u32) -> bool {
        self.view.is_up(node)
    }

    /// Returns true if `node` is up and drops the messages that it should forward.
    pub fn drops_messages(&self, node: u32) -> bool {
        self.is_up(node) && self.view.droppers.binary_search(&node).is_ok()
    }

    /// Draws everything but the nodes.
    pub fn draw(&self, viewport: &OverlayViewport, nodes: &PaintedNodes) -> SvgElement {
        // A route replaces the selected node's routing entries, unless the user must choose the
        // next hop.
        let has_route = self.view.route.is_some() && self.hops.is_some_and(|hops| hops > 0);
        let is_to_choose = self.view.hand.as_ref().is_some_and(|hand| !hand.over);
        let known = self.node_state.as_deref().filter(|known| Some(known.node) == self.selected);
        let picture = LargeOverlay {
            view: &self.view,
            outline: &self.outline,
            language: self.language,
            size: viewport.size,
            centre: viewport.to_screen(self.kind.centre()),
            radius: if self.kind == PictureKind::Ring { viewport.scale } else { 0.0 },
            node_radius: nodes.radius,
            position: &|node| viewport.to_screen(self.position(node)),
            visible: &nodes.visible,
            hops: self.hops,
            moment: self.moment,
            entries: known.filter(|_| !has_route || is_to_choose),
            chosen: [self.selected, self.dragged.map(|(node, _)| node).or(self.hovered)],
        };
        picture.draw()
    }

    /// Returns the node nearest to a screen point, if it is within `reach` pixels.
    pub fn nearest_node(&self, viewport: &OverlayViewport, at: Point, reach: f64) -> Option<u32> {
        let distance = |node: u32| {
            let Point { x, y } = viewport.to_screen(self.position(node));
            (x - at.x).hypot(y - at.y)
        };
        let near: Box<dyn Iterator<Item = u32>> = match self.kind {
            PictureKind::Ring => Box::new(self.around(angle_in_turns(viewport.to_world(at)))),
            PictureKind::Plane => {
                let across = viewport.to_world(Point::new(at.x - reach, 0.0)).x
                    ..viewport.to_world(Point::new(at.x + reach, 0.0)).x;
                Box::new(self.between(across).iter().copied())
            }
        };
        near.map(|node| (distance(node), node))
            .filter(|(distance, _)| *distance <= reach)
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, node)| node)
    }

    /// Returns up to eight nodes around an angle of the ring.
    fn around(&self, turn: f64) -> impl Iterator<Item = u32> {
        let count = self.outline.ids.len();
        let top = id_prefix_at(turn);
        let first = self.outline.ids.partition_point(|id| *id < top);
        let few = count.min(8);
        (0..few).map(move |step| ((first + count + step - few / 2) % count) as u32)
    }

    /// Returns the nodes whose x coordinate is in the range, from left to right.
    fn between(&self, across: Range<f64>) -> &[u32] {
        let xs = &self.outline.xs;
        let before =
            |end: f64| self.nodes_by_x.partition_point(|n| f64::from(xs[*n as usize]) < end);
        let from = before(across.start * 1e6);
        let to = before(across.end * 1e6);
        &self.nodes_by_x[from..to.max(from)]
    }

    /// Returns the visible nodes in the plane.
    pub fn visible_in_plane(&self, viewport: &OverlayViewport) -> Vec<u32> {
        let size = viewport.size;
        let Point { x: left, y: top } = viewport.to_world(Point::new(-CULL_MARGIN, -CULL_MARGIN));
        let Point { x: right, y: bottom } =
            viewport.to_world(Point::new(size.width + CULL_MARGIN, size.height + CULL_MARGIN));
        let ys = &self.outline.ys;
        let is_seen = |node: &u32| (top..bottom).contains(&(f64::from(ys[*node as usize]) / 1e6));
        self.between(left..right).iter().copied().filter(is_seen).collect()
    }

    /// Returns the visible nodes on the ring: one range of the sorted identifiers, or two if the
    /// arc wraps around.
    pub fn visible_on_ring(&self, viewport: &OverlayViewport) -> Vec<u32> {
        let Some((from, length)) = viewport.visible_arc() else { return Vec::new() };
        let ids = &self.outline.ids;
        let part = |turn: f64| ids.partition_point(|id| f64::from(*id) < turn * FULL_TURN) as u32;
        let to = from + length;
        if to <= 1.0 {
            return (part(from)..part(to)).collect();
        }
        (part(from)..ids.len() as u32).chain(0..part(to - 1.0).min(part(from))).collect()
    }
}

/// Returns all nodes sorted by their x coordinate.
pub fn sort_by_x(outline: &NodePositionsView) -> Rc<[u32]> {
    let mut nodes: Vec<u32> = (0..outline.xs.len() as u32).collect();
    nodes.sort_unstable_by_key(|node| outline.xs[*node as usize]);
    nodes.into()
}
