//! The appearance of an overlay's nodes: their names, roles, knowledge and sides of a partition.

use super::Painter;
use crate::network::layout::partition_groups;
use crate::scene::element::{SvgElement, circle_element, group_element, text_element, value_class};
use crate::scene::geometry::{Point, Size};
use crate::scene::labels::lag_label;
use crate::scene::ring_parts::{NodeName, Symbol, towards};
use crate::scene::text::capitalized;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::identifiers::IdSpaceView;
use bivalent_wire::{ProcessView, say};

/// The ways in which a node differs from other processes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeLook {
    pub classes: Vec<&'static str>,
    /// The name, relative to the node, if it stands outside the node's circle.
    pub name: Option<SvgElement>,
}

/// Returns the name of a node that stands outside its circle: its identifier, below its own name if
/// it has one.
pub(super) fn outside_name(space: &IdSpaceView, process: &ProcessView) -> NodeName {
    let node = &space.nodes[process.id as usize];
    // Decimal identifiers have no prefix to underline.
    if !node.is_named && space.format.radix == 10 {
        return NodeName::plain(process.name.clone());
    }
    let parts = space.split(node.id, space.shared_digits(node.id));
    NodeName { note: node.is_named.then(|| process.name.clone()), parts }
}

impl Painter<'_> {
    fn is_on_route(&self, node: u32) -> bool {
        self.space
            .lookup
            .as_ref()
            .is_some_and(|it| it.origin == node || it.hops.iter().any(|hop| hop.1 == node))
    }

    /// Returns the look of each node, and reserves room for the names outside the ring.
    pub(super) fn node_looks(&mut self) -> Vec<NodeLook> {
        let (space, picture, language) = (self.space, self.picture, self.language);
        let mut looks = vec![NodeLook::default(); space.nodes.len()];
        let mut order = space.order();
        order.compact_sort_by_key(|p| !self.is_on_route(*p));
        for p in order {
            let node = p as usize;
            let (process, at, look) =
                (&picture.view.processes[node], picture.points[node], &mut looks[node]);
            let is_member = space.nodes[node].is_member;
            look.classes.extend((!is_member).then_some("outside"));
            if is_member && self.is_up(node) {
                let knows = space.spread.as_ref().map(|spread| spread.of(p).is_some());
                look.classes
                    .extend(knows.map(|knows| if knows { "informed" } else { "uninformed" }));
                if process.role.is_some() && !process.is_leader() {
                    self.pen.encircle("id-unit-leader", at);
                }
            }
            if !self.layout.has_names_outside {
                continue;
            }
            look.classes.extend((self.is_on_route(p) && self.is_up(node)).then_some("on-route"));
            let name = outside_name(space, process);
            let note = match &space.lookup {
                _ if !self.is_up(node) => Some(process.status_title.clone()),
                _ if !is_member => process.glance.first().map(|field| field.value.clone()),
                Some(lookup) if lookup.origin == p && !self.pen.is_compact() => {
                    Some(say!(language, "origin", "起点"))
                }
                _ => None,
            };
            let full = NodeName { note: name.note.clone().or(note), ..name.clone() };
            let name = self.pen.name(at, &full, true).or_else(|| self.pen.name(at, &name, true));
            look.name = name.map(|name| name.translated_to(Point::new(-at.x, -at.y)));
        }
        looks
    }

    /// Labels the slow nodes that have no label of their own.
    pub(super) fn slow_nodes(&mut self) {
        let picture = self.picture;
        for (process, at) in picture.view.processes.iter().zip(&picture.points) {
            if let Some(text) = lag_label(self.language, process)
                && !picture.is_labelled(process.id)
            {
                self.pen.pill("id-lost", &text, &[], *at);
            }
        }
    }

    /// Gives the nodes of each side of a partition a colour and a letter. Regions would overlap,
    /// because the sides need not be contiguous on the ring.
    pub(super) fn partition_sides(&mut self) {
        let radius = self.pen.node_radius;
        for (side, group) in (0..).zip(partition_groups(&self.picture.view)) {
            let letter =
                ('A'..='Z').nth(side as usize).map_or_else(|| (side + 1).to_string(), String::from);
            let class = format!("id-side {}", value_class(side));
            for at in group.iter().map(|node| self.picture.points[*node as usize]) {
                let badge = towards(at, self.pen.centre, radius + 10.0);
                self.pen.reserve(Size::new(4.0, 4.0), &[badge]);
                self.pen.arrows.push(group_element(&class).with_children([
                    circle_element("", radius + 5.0).translated_to(at),
                    circle_element("", 7.5).translated_to(badge),
                    text_element("", Point::new(badge.x, badge.y + 3.6), &letter),
                ]));
            }
            if side < 4 {
                let text = say!(self.language, "Partition {letter}", "分区 {letter}");
                self.pen.explain(Symbol::Disc(&class), &text);
            }
        }
    }

    /// Draws a dot beside each node that has a mark, and explains the first.
    pub(super) fn marks(&mut self) {
        let offset = (self.pen.node_radius + 5.0) * 0.71;
        let mut first = None;
        for (index, (node, at)) in self.space.nodes.iter().zip(&self.picture.points).enumerate() {
            if node.mark.is_some() && self.is_up(index) {
                let dot = circle_element("id-mark", 5.0);
                self.pen.labels.push(dot.translated_to(Point::new(at.x + offset, at.y - offset)));
                first = first.or(node.mark.as_ref());
            }
        }
        if let Some(mark) = first {
            self.pen.explain(Symbol::Disc("id-mark"), &capitalized(mark));
        }
    }
}
