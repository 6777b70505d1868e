//! Writes the names of an overlay's nodes beside them. In a crowd, names are turned like spokes.

use super::Painter;
use super::layout::FEW_NODES;
use super::nodes::NodeLook;
use crate::scene::element::{SvgElement, group_element, path_element};
use crate::scene::geometry::{Point, Rect, Size, distance};
use crate::scene::labels::BYZANTINE_LABEL;
use crate::scene::path::{line_path, round_to_tenths};
use crate::scene::ring_parts::{FONT_SIZE, NodeName};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::overlays::identifiers::{IdSpaceView, PointerKind};
use bivalent_wire::{ProcessStatus, ProcessView, say};

/// The most characters of a node's own name, in a large and in a small picture.
pub(super) const FULL_LENGTH: usize = 18;
const SHORT_LENGTH: usize = 10;
/// The size of turned names that are closer than a line. It matches `.id-small`.
const SMALL_FONT_SIZE: f64 = 10.0;
/// Of two turned names that are closer than this, the less important one is omitted.
const MIN_PITCH: f64 = 8.5;
/// The most notes that move inside the picture for lack of room at their names.
const MAX_MOVED_NOTES: usize = 3;
/// The most successors in a note.
const MAX_NOTED_SUCCESSORS: usize = 3;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum NameStyle {
    #[default]
    Full,
    /// Long names are shortened more.
    Short,
    /// One line, at a right angle to the outline.
    Turned,
}

/// Removes the middle of a long name, since the names of hosts can differ at either end.
pub(super) fn shortened(name: &str, length: usize) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= length {
        return name.to_owned();
    }
    let tail = length / 3;
    let (start, end) = (&letters[..length - tail - 1], &letters[letters.len() - tail..]);
    start.iter().chain(&['…']).chain(end).collect()
}

/// Returns a node's identifier, below its own name if it has one.
fn node_name(space: &IdSpaceView, process: &ProcessView, style: NameStyle) -> NodeName {
    let node = &space.nodes[process.id as usize];
    let own =
        shortened(&process.name, if style == NameStyle::Full { FULL_LENGTH } else { SHORT_LENGTH });
    let parts = space.split(node.id, space.shared_digits(node.id));
    match style {
        // Decimal identifiers have no prefix to underline.
        _ if !node.is_named && space.format.radix == 10 => NodeName::plain(process.name.clone()),
        NameStyle::Turned if node.is_named && own == process.name => NodeName::plain(own),
        NameStyle::Turned => NodeName { parts, note: None },
        _ => NodeName { parts, note: node.is_named.then_some(own) },
    }
}

/// Returns the size of a box that holds any of the names.
pub(super) fn largest_name(
    space: &IdSpaceView,
    processes: &[ProcessView],
    style: NameStyle,
) -> Size {
    processes.iter().fold(Size::ZERO, |largest, process| {
        let size = node_name(space, process, style).half().scaled_by(2.0);
        Size::new(largest.width.max(size.width), largest.height.max(size.height))
    })
}

impl Painter<'_> {
    /// Gives the nodes their names. Those that the picture is about choose their places first.
    pub(super) fn name_nodes(&mut self, looks: &mut [NodeLook]) {
        let (space, picture, layout) = (self.space, self.picture, self.layout);
        let mut order = space.order();
        order.compact_sort_by_key(|p| !(self.is_on_route(*p) || space.cited.contains(p)));
        if picture.viewport.look.is_panel && !space.shown_route().is_empty() {
            order.retain(|p| {
                let process = &picture.view.processes[*p as usize];
                let stands_out = process.is_leader() || self.status_note(process).is_some();
                stands_out || self.is_on_route(*p) || space.cited.contains(p)
            });
        }
        let (mut turned, mut moved_notes) = (Vec::new(), Vec::new());
        for node in order.into_iter().map(|p| p as usize) {
            let (process, at) = (&picture.view.processes[node], picture.points[node]);
            let mut name = node_name(space, process, layout.name_style);
            if layout.name_style == NameStyle::Turned && !self.is_on_route(process.id) {
                // Underlines would fill the gaps between the names.
                name = NodeName::plain(name.parts.concat());
            }
            let mut status = self.status_note(process);
            let drawn = if layout.is_home[node] && layout.name_style == NameStyle::Turned {
                self.turned_name(node, &name, &mut turned)
            } else if layout.is_home[node] && space.is_tree {
                Some(self.leaf_name(node, &name))
            } else {
                let note = status.clone().or_else(|| self.role_note(process));
                let noted = note.filter(|_| name.note.is_none()).and_then(|note| {
                    self.pen.name(at, &NodeName { note: Some(note), ..name.clone() }, false)
                });
                status.take_if(|_| noted.is_some());
                noted.or_else(|| self.pen.name(at, &name, true))
            };
            looks[node].name = drawn.map(|name| name.translated_to(Point::new(-at.x, -at.y)));
            moved_notes.extend(status.map(|note| (note, at)));
        }
        // Inside a ring, a route, a repair or an event needs the room.
        let is_busy = !space.shown_route().is_empty()
            || space.repair.is_some()
            || space.spread.is_some() && space.cited.is_empty();
        if moved_notes.len() <= MAX_MOVED_NOTES && (space.is_tree || !is_busy) {
            for (note, at) in moved_notes {
                self.pen.pill("id-status", &note, &[], at);
            }
        }
    }

    /// Returns a word for a node that is not an ordinary, running member.
    fn status_note(&self, process: &ProcessView) -> Option<String> {
        let space = self.space;
        if process.status.is_down() || process.status == ProcessStatus::Paused {
            Some(process.status_title.clone())
        } else if process.is_byzantine {
            Some(BYZANTINE_LABEL.say(self.language).to_owned())
        } else if !space.nodes[process.id as usize].is_member {
            process.glance.first().map(|field| field.value.clone())
        } else {
            None
        }
    }

    /// Returns a remark that stands above a member's name if there is room.
    fn role_note(&self, process: &ProcessView) -> Option<String> {
        let (space, language) = (self.space, self.language);
        let newcomer = space.join.as_ref().map(|join| join.node).or(space.newcomer);
        let is_announced = self.announced_newcomer().is_some();
        if newcomer == Some(process.id) && !is_announced && space.cited.is_empty() {
            return Some(say!(language, "new", "新节点"));
        }
        // A panel has no key that could explain a leader's disc.
        let needs_word = self.picture.viewport.look.is_panel && process.is_leader();
        if self.pen.is_compact() && !space.cited.contains(&process.id) && !needs_word {
            return None;
        }
        if process.is_leader() {
            return Some(say!(language, "leader", "领导者"));
        }
        if let Some(lookup) = space.shown_lookup().filter(|_| space.cited.is_empty()) {
            return (lookup.origin == process.id).then(|| say!(language, "origin", "起点"));
        }
        let pointers = self.pointers(process.id as usize);
        let successors = pointers.filter(|pointer| pointer.kind == PointerKind::Successor);
        let names: Vec<String> = successors.map(|pointer| self.name(pointer.to as usize)).collect();
        let has_lists = space.digit_bits.is_none() && space.hierarchy.is_none();
        let fits =
            space.nodes.len() <= FEW_NODES && (1..=MAX_NOTED_SUCCESSORS).contains(&names.len());
        (has_lists && fits).then(|| format!("→ {}", names.join(", ")))
    }

    fn leaf_name(&mut self, node: usize, name: &NodeName) -> SvgElement {
        let (layout, half) = (self.layout, name.half());
        let centre = layout.point(layout.along[node], layout.rim + half.height);
        self.pen.taken.push(Rect::around(centre, half));
        group_element("id-name").with_children(name.draw("process-name", centre))
    }

    /// Draws a turned name, unless it would touch one of those that begin at `starts`.
    fn turned_name(
        &mut self,
        node: usize,
        name: &NodeName,
        starts: &mut Vec<Point>,
    ) -> Option<SvgElement> {
        let (layout, along) = (self.layout, self.layout.along[node]);
        let rank = (along * layout.along.len() as f64) as u32;
        let tier = f64::from(rank % 2) * layout.second_tier;
        let point = |outward: f64| layout.point(along, layout.rim + tier + outward);
        let start = point(0.0);
        if starts.iter().any(|other| distance(*other, start) < MIN_PITCH) {
            return None;
        }
        starts.push(start);
        if tier > 0.0 {
            let spoke = line_path(layout.point(along, 0.0), start);
            self.pen.shapes.push(path_element("id-spokes", spoke));
        }
        let tiers = if layout.second_tier > 0.0 { 2.0 } else { 1.0 };
        let is_small = tiers * layout.length < FONT_SIZE * layout.along.len() as f64;
        let half = name.half().width * if is_small { SMALL_FONT_SIZE / FONT_SIZE } else { 1.0 };
        for piece in 0..(2.0 * half / FONT_SIZE).round() as u32 {
            let centre = point((f64::from(piece) + 0.6) * FONT_SIZE);
            self.pen.reserve(Size::new(4.0, 4.0), &[centre]);
        }
        // No name is upside down. Below the tree, names read downwards like the bits of a path.
        let degrees = if self.space.is_tree { 90.0 } else { along.rem_euclid(0.5) * 360.0 - 90.0 };
        let [x, y, degrees] = [point(half).x, point(half).y, degrees].map(round_to_tenths);
        let turned = name.draw("process-name", Point::ZERO).map(|text| {
            text.with_class_if(is_small, "id-small")
                .with_attribute("transform", format!("translate({x} {y}) rotate({degrees})"))
        });
        Some(group_element("id-name").with_children(turned))
    }
}
