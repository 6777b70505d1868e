//! Draws the identifiers as a binary tree, with the selected node's buckets as subtrees.
//!
//! The leaves lie in a row, and messages travel in the [lanes](super::lanes) below it.

use super::Painter;
use crate::scene::element::{circle_element, path_element, shape_element};
use crate::scene::geometry::{Point, Size, distance, lerp};
use crate::scene::path::line_path;
use crate::scene::ring_parts::RingPainter;
use crate::scene::shape::Primitive;
use bivalent_wire::overlays::routing::Eviction;
use bivalent_wire::say;

/// An edge is labelled with its bit only if it is at least this long.
const MIN_LABELLED_EDGE: f64 = 26.0;
/// In a larger tree, only the edges near the root are labelled.
const MAX_LABELLED_LEAVES: usize = 16;

impl Painter<'_> {
    /// Returns the positions of the first and the last leaf whose identifier starts with the
    /// `depth` bits of `prefix`.
    fn span(&self, prefix: u32, depth: u32) -> Option<(f64, f64)> {
        let nodes = self.space.nodes.iter().zip(&self.layout.along);
        let below = nodes.filter(|(node, _)| node.id >> (self.space.format.bits - depth) == prefix);
        below.map(|(_, along)| (*along, *along)).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))
    }

    /// Returns the position of a vertex of the tree, if any node is below it.
    fn vertex(&self, prefix: u32, depth: u32) -> Option<Point> {
        let (first, last) = self.span(prefix, depth)?;
        let share = f64::from(depth) / f64::from(self.layout.depth);
        Some(self.layout.point(f64::midpoint(first, last), (share - 1.0) * self.layout.radius))
    }

    /// Returns the deepest vertex on the path to a key.
    pub(super) fn vertex_towards(&self, key: u32) -> Point {
        let bits = self.space.format.bits;
        let vertex = |depth: u32| self.vertex(key >> (bits - depth), depth);
        (1..=self.layout.depth).rev().find_map(vertex).unwrap_or(self.layout.origin)
    }

    pub(super) fn tree(&mut self) {
        if let Some(node) = self.selected {
            self.buckets(self.space.nodes[node].id);
        }
        let evicting = self.space.eviction().map(|eviction| eviction.node as usize);
        let owner = self.selected.or(evicting).map(|node| self.space.nodes[node].id);
        let bits = self.space.format.bits;
        let (mut edges, mut path) = (String::new(), String::new());
        let mut level = vec![(0, self.layout.origin)];
        for depth in 1..=self.layout.depth {
            for (parent, from) in std::mem::take(&mut level) {
                for prefix in [2 * parent, 2 * parent + 1] {
                    let Some(to) = self.vertex(prefix, depth) else { continue };
                    let is_chosen = owner
                        .or(self.space.destination())
                        .is_some_and(|id| id >> (bits - depth) == prefix);
                    *if is_chosen { &mut path } else { &mut edges } += &line_path(from, to);
                    level.push((prefix, to));
                    let is_sparse = depth <= 3 || self.space.nodes.len() <= MAX_LABELLED_LEAVES;
                    if is_sparse && distance(from, to) >= MIN_LABELLED_EDGE {
                        let at = lerp(from, to, 0.5);
                        self.pen.label("id-bit", &[(prefix % 2).to_string()], &|_, _| vec![at]);
                    }
                }
            }
        }
        self.pen.shapes.push(path_element("id-edges", edges));
        let path = path_element("id-edges id-own", path);
        self.pen.shapes.push(path.with_class_if(owner.is_none(), "id-to-key"));
        self.pen.shapes.push(circle_element("id-root", 4.0).translated_to(self.layout.origin));
        for (node, at) in self.picture.points.iter().enumerate() {
            if !self.layout.is_home[node] {
                let leaf = self.layout.point(self.layout.along[node], 0.0);
                self.pen.shapes.push(path_element("id-tether", line_path(*at, leaf)));
            }
        }
    }

    /// Shades the bucket that has lost a contact, and labels both.
    pub(super) fn eviction(&mut self, Eviction { node, contact }: Eviction) {
        let (node, contact, language) = (node as usize, contact as usize, self.language);
        let (space, at) = (self.space, self.picture.points[contact]);
        self.pen.pill("id-lost", &say!(language, "evicted", "被替换"), &[], at);

        let id = space.nodes[contact].id;
        let depth = space.format.bits - (id ^ space.nodes[node].id).ilog2();
        let prefix = id >> (space.format.bits - depth);
        let Some(top) = self.shade_bucket(prefix, depth) else { return };
        let (owner, bucket) = (self.name(node), self.bucket_name(prefix, depth));
        let text = say!(language, "bucket {bucket} of {owner}", "{owner} 的 k 桶 {bucket}");
        self.pen.pill("", &text, &[top], top);
    }

    /// Shades the subtrees that branch off the path to `id`. Each is one of that node's buckets.
    fn buckets(&mut self, id: u32) {
        for depth in 1..=self.layout.depth {
            let prefix = (id >> (self.space.format.bits - depth)) ^ 1;
            let Some(top) = self.shade_bucket(prefix, depth) else { continue };
            let beside = |_: &RingPainter, half: Size| {
                let (x, y) = (half.width + 7.0, half.height + 2.0);
                vec![
                    Point::new(top.x + x, top.y - y),
                    Point::new(top.x - x, top.y - y),
                    Point::new(top.x, top.y + 2.0 * y),
                ]
            };
            if depth < self.layout.depth {
                self.pen.label("id-chosen", &[self.bucket_name(prefix, depth)], &beside);
            }
        }
    }

    /// Shades the subtree below a vertex, and returns the vertex, if any node is below it.
    fn shade_bucket(&mut self, prefix: u32, depth: u32) -> Option<Point> {
        let layout = self.layout;
        let ((first, last), top) = (self.span(prefix, depth)?, self.vertex(prefix, depth)?);
        let margin = 0.42 / self.space.nodes.len() as f64;
        let (first, last) = (first - margin, last + margin);
        let outside = self.picture.viewport.radius + 4.0;

        let mut corners = vec![layout.point(first, outside), layout.point(last, outside)];
        corners.push(layout.point(last, -outside));
        corners.extend((depth < layout.depth).then_some(top));
        corners.push(layout.point(first, -outside));
        self.pen.shapes.push(shape_element(&Primitive::Polygon(corners), "id-bucket"));
        Some(top)
    }

    /// Returns the identifiers below a vertex, such as `01xx`.
    fn bucket_name(&self, prefix: u32, depth: u32) -> String {
        let bits = self.space.format.bits;
        let rest = if bits > 8 { "…".to_owned() } else { "x".repeat((bits - depth) as usize) };
        format!("{prefix:0width$b}{rest}", width = depth as usize)
    }
}
