//! The appearance of an overlay's nodes: their roles, knowledge and sides of a partition.

use super::Painter;
use crate::scene::element::{SvgElement, circle_element, group_element, text_element, value_class};
use crate::scene::geometry::Point;
use crate::scene::labels::lag_label;
use crate::scene::ring_parts::{RingPainter, Symbol};
use bivalent_wire::overlays::routing::Transit;
use bivalent_wire::words::capitalize;
use bivalent_wire::{ProcessView, say};

/// A smaller node has a thin outline, and no room for the letter of its side.
const MIN_LETTERED_RADIUS: f64 = 6.0;
/// The number of a partition's sides in the legend.
const EXPLAINED_SIDES: u32 = 4;

/// The ways in which a node differs from other processes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeLook {
    pub classes: Vec<&'static str>,
    /// The name, relative to the node, if there is room for it.
    pub name: Option<SvgElement>,
    /// The colour and the letter of the node's side of a partition, which cover its circle.
    pub side: Option<SvgElement>,
}

impl Painter<'_> {
    pub(super) fn is_on_route(&self, node: u32) -> bool {
        let mut hops = self.space.shown_route().iter();
        self.space.shown_lookup().is_some_and(|lookup| lookup.origin == node)
            || hops.any(|it| it.from == node || it.to == node && it.transit == Transit::Delivered)
    }

    /// Returns the look of each node, without its name.
    pub(super) fn node_looks(&mut self) -> Vec<NodeLook> {
        let (space, picture) = (self.space, self.picture);
        let mut looks = vec![NodeLook::default(); space.nodes.len()];
        for ((process, at), look) in
            picture.view.processes.iter().zip(&picture.points).zip(&mut looks)
        {
            let (p, node) = (process.id, process.id as usize);
            let is_dimmed = self.layout.is_dimmed[node];
            look.classes.extend(is_dimmed.then_some("id-dimmed"));
            look.classes.extend((self.pen.node_radius < MIN_LETTERED_RADIUS).then_some("id-tiny"));
            if space.cited.contains(&p) && self.is_about_cited() {
                self.pen.encircle("id-cited", *at);
            }
            if !self.is_up(node) {
                look.classes.push("id-gone");
            } else if !space.nodes[node].is_member {
                look.classes.push("outside");
            } else {
                look.classes.extend(match &space.spread {
                    Some(spread) if spread.of(p).is_some() => Some("informed"),
                    Some(_) => Some("uninformed"),
                    None if let Some(repair) = &space.repair => {
                        repair.has_changed(p).then_some("informed")
                    }
                    None => (self.is_on_route(p) && !process.is_byzantine).then_some("on-route"),
                });
                if process.role.is_some() && !process.is_leader() && !is_dimmed {
                    self.pen.encircle("id-unit-leader", *at);
                }
            }
        }
        looks
    }

    pub(super) fn slow_nodes(&mut self) {
        let picture = self.picture;
        for (process, at) in picture.view.processes.iter().zip(&picture.points) {
            let Some(text) = lag_label(self.language, process) else { continue };
            if !self.pen.pill("id-lost", &text, &[], *at) {
                let aside = RingPainter::pill_half(&text).width + self.pen.node_radius + 8.0;
                let beside = [-aside, aside].map(|dx| Point::new(at.x + dx, at.y));
                self.pen.pill_at("id-lost", &text, &beside);
            }
        }
    }

    /// Gives the nodes of each side of a partition a colour and a letter. Regions would overlap,
    /// because the sides need not be contiguous on the ring.
    pub(super) fn partition_sides(&mut self, looks: &mut [NodeLook]) {
        let radius = self.pen.node_radius;
        for (side, group) in (0..).zip(&self.layout.sides) {
            let letter =
                ('A'..='Z').nth(side as usize).map_or_else(|| (side + 1).to_string(), String::from);
            let class = format!("id-side {}", value_class(side));
            for node in group.iter().map(|p| *p as usize).filter(|node| self.is_up(*node)) {
                let text = text_element("", Point::new(0.0, 3.6), &letter);
                let disc = group_element(&class).with_children([circle_element("", radius + 1.0)]);
                looks[node].side =
                    Some(disc.with_children((radius >= MIN_LETTERED_RADIUS).then_some(text)));
            }
            if side < EXPLAINED_SIDES {
                let text = say!(self.language, "Partition {letter}", "分区 {letter}");
                self.pen.explain(Symbol::Disc(&class), &text);
            }
        }
    }

    /// Adds the leaders, the units and the informed nodes to the legend.
    pub(super) fn explain_hierarchy(&mut self) {
        let (language, processes) = (self.language, &self.picture.view.processes);
        let leads_unit =
            |it: &ProcessView| it.role.is_some() && !it.is_leader() && !it.status.is_down();
        let leader = say!(language, "Slice leader", "切片领导者");
        self.pen.explain(Symbol::Disc("id-slice-leader"), &leader);
        if processes.iter().any(leads_unit) {
            self.pen.explain(Symbol::DoubleCircle, &say!(language, "Unit leader", "单元领导者"));
        }
        self.pen.explain(Symbol::Band("id-unit"), &say!(language, "Unit", "单元"));
        if self.space.spread.is_some() {
            self.pen.explain(Symbol::Disc("id-informed"), &say!(language, "Knows", "已得知"));
        }
    }

    /// Writes out the marks of the nodes that a violation cites.
    pub(super) fn cited_marks(&mut self) {
        for node in self.space.cited.iter().map(|p| *p as usize) {
            let is_unaware = self.space.spread.as_ref().is_some_and(|spread| {
                spread.of(node as u32).is_none() && spread.subject as usize != node
            });
            if let Some(mark) = self.space.nodes[node].mark.as_ref().filter(|_| is_unaware) {
                let lines = [self.name(node), mark.clone()];
                self.pen.callout(&lines, Some(self.picture.points[node]), &self.arrow_areas());
            }
        }
    }

    /// Draws a dot beside each node that has a mark, and explains the first.
    pub(super) fn marks(&mut self) {
        let offset = (self.pen.node_radius + 5.0) * 0.71;
        let mut first = None;
        for (index, (node, at)) in self.space.nodes.iter().zip(&self.picture.points).enumerate() {
            if node.mark.is_some() && self.is_up(index) && !self.pen.hides_legend {
                let dot = circle_element("id-mark", 5.0);
                self.pen.labels.push(dot.translated_to(Point::new(at.x + offset, at.y - offset)));
                first = first.or(node.mark.as_ref());
            }
        }
        if let Some(mark) = first {
            self.pen.explain(Symbol::Disc("id-mark"), &capitalize(mark));
        }
    }
}
