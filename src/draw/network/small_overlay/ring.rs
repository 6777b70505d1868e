//! Draws the identifier ring: its scale, the owners of its keys, and its slices.

use super::Painter;
use super::layout::IdLayout;
use crate::network::selection::Selection;
use crate::scene::element::{SvgElement, circle_element, group_element, path_element};
use crate::scene::geometry::{Point, Size};
use crate::scene::path::line_path;
use crate::scene::ring_parts::{FONT_SIZE, RingPainter};
use crate::scene::text::text_width;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::identifiers::{IdFormat, IdSpaceView};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{RunView, say};

/// Wider identifiers get only this many ticks.
const MAX_TICKS: u32 = 64;
/// The label of a range names at most this many owners.
const MAX_NAMED_OWNERS: usize = 2;

/// Consecutive keys that the same live nodes claim.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct KeyRange {
    first: u32,
    last: u32,
    owners: Vec<u32>,
}

/// Divides the ring by the claims of the live nodes. Returns nothing if no node has a claim.
pub(super) fn key_ranges(view: &RunView, space: &IdSpaceView) -> Vec<KeyRange> {
    let format = space.format;
    let live = view.processes.iter().zip(&space.nodes).filter(|it| !it.0.status.is_down());
    let claims: Vec<(u32, (u32, u32))> =
        live.filter_map(|(process, node)| Some((process.id, node.claim?))).collect();
    let ends = claims.iter().flat_map(|(_, (first, last))| [*first, format.after(*last, 1)]);
    let mut starts: Vec<u32> = ends.collect();
    starts.compact_sort();
    starts.dedup();
    let offset = |from: u32, to: u32| format.distance(from, to);
    let range = |(index, &first): (usize, &u32)| {
        let next = starts[(index + 1) % starts.len()];
        let owners = claims.iter().filter(|(_, it)| offset(it.0, first) <= offset(it.0, it.1));
        let owners = owners.map(|(owner, _)| *owner).collect();
        KeyRange { first, last: format.after(next, format.last()), owners }
    };
    starts.iter().enumerate().map(range).collect()
}

/// Writes a range of keys: `9–24`.
fn write_range(format: IdFormat, first: u32, last: u32) -> String {
    match first == last {
        true => format.write(first),
        false => format!("{}–{}", format.write(first), format.write(last)),
    }
}

impl KeyRange {
    /// Returns the turns at which the range starts and ends.
    fn turns(&self, layout: &IdLayout) -> (f64, f64) {
        let start = f64::from(self.first) - 0.5;
        let lap = if self.last < self.first { layout.size } else { 0.0 };
        (layout.turn(start), layout.turn(f64::from(self.last) + lap + 0.5))
    }

    /// Returns the lines of the label, unless the range has exactly one owner.
    fn label(&self, view: &RunView, format: IdFormat, language: Language) -> Option<[String; 2]> {
        let owners = match self.owners.len() {
            0 => say!(language, "no owner", "无节点负责"),
            1 => return None,
            2..=MAX_NAMED_OWNERS => {
                let names = list(language, self.owners.iter().map(|owner| view.name(*owner)));
                say!(language, "owned by {names}", "{names} 都负责")
            }
            count => say!(language, "{count} owners", "{count} 个节点都负责"),
        };
        let keys = write_range(format, self.first, self.last);
        let plural = if self.first == self.last { "" } else { "s" };
        Some([say!(language, "Key{plural} {keys}", "键 {keys}"), owners])
    }
}

/// Returns positions for the label of an arc, first inside the ring and then outside.
fn near_arc(pen: &RingPainter, (from, to): (f64, f64), half: Size) -> Vec<Point> {
    let gaps = [-11.0, -24.0, -36.0, -52.0, 42.0].into_iter().filter(|gap| -gap < pen.radius * 0.6);
    let points = [0.0, 0.025, -0.025].map(|shift| pen.point(f64::midpoint(from, to) + shift, 0.0));
    gaps.flat_map(|gap| points.map(|at| pen.beside(at, gap, half))).collect()
}

impl Painter<'_> {
    pub(super) fn ring(&mut self) {
        match self.space.hierarchy() {
            Some(parts) => self.pen.hierarchy(parts, &|at| self.layout.border(at)),
            None => self.pen.band("", (0.0, 1.0)),
        }
        self.tethers();
    }

    /// Marks the ranges that have no owner or several.
    pub(super) fn conflicts(&mut self) {
        let stripes = SvgElement::new("pattern", "")
            .with_attribute("id", "id-stripes")
            .with_attribute("width", 6)
            .with_attribute("height", 6)
            .with_attribute("patternUnits", "userSpaceOnUse")
            .with_attribute("patternTransform", "rotate(45)")
            .with_children([path_element("id-stripe", "M3 0v6")]);
        self.pen.shapes.push(SvgElement::new("defs", "").with_children([stripes]));
        for range in &self.layout.ranges {
            if let Some(lines) = range.label(&self.picture.view, self.space.format, self.language) {
                let turns = range.turns(self.layout);
                self.pen.band("id-conflict", turns);
                // A lookup's detour around a crashed node needs the room.
                if !(self.picture.is_terse() && range.owners.is_empty()) {
                    self.pen.label("id-alert", &lines, &|pen, half| near_arc(pen, turns, half));
                }
            }
        }
    }

    pub(super) fn describe_conflicts(&self) -> impl Iterator<Item = String> {
        let label =
            |range: &KeyRange| range.label(&self.picture.view, self.space.format, self.language);
        self.layout
            .ranges
            .iter()
            .filter_map(label)
            .map(|lines| lines.join(&say!(self.language, ": ", "：")))
    }

    /// Returns the invisible button that selects an identifier on the ring.
    pub(super) fn handle(&self, selected: Option<&Selection>) -> SvgElement {
        let key = if let Some(Selection::Key(key)) = selected { *key } else { 0 };
        let digits = self.space.format.write(key);
        let label = say!(
            self.language,
            "Identifier {digits}. The arrow keys choose another; Enter opens the menu.",
            "标识符 {digits}。方向键选择其他标识符；回车键打开菜单。"
        );
        let button = circle_element("id-reach", self.layout.radius)
            .with_attribute("role", "button")
            .with_attribute("aria-haspopup", "dialog")
            .with_attribute("tabindex", 0)
            .with_attribute("aria-label", label)
            .translated_to(self.layout.origin);
        group_element("").with_attribute("data-key", key).with_children([button])
    }

    /// Highlights the keys that the selected node claims.
    pub(super) fn selected_claim(&mut self) {
        let Some(node) = self.selected.filter(|node| self.is_up(*node)) else { return };
        let Some((first, last)) = self.space.nodes[node].claim else { return };
        let (layout, format) = (self.layout, self.space.format);
        let (from, to) = KeyRange { first, last, owners: Vec::new() }.turns(layout);
        self.pen.band("id-claim", (from, to));
        let (name, keys) = (self.name(node), write_range(format, first, last));
        let text = say!(self.language, "{name} owns {keys}", "{name} 负责 {keys}");
        // A long label would cross all the node's routing entries.
        if text_width(&text, FONT_SIZE) < layout.radius * 0.75 {
            self.pen.label("id-chosen", &[text], &|pen, half| near_arc(pen, (from, to), half));
        }
    }

    /// Draws ticks, the borders between the nodes' keys, and some identifiers.
    pub(super) fn scale(&mut self) {
        let (layout, format) = (self.layout, self.space.format);
        let half = self.pen.band_width() / 2.0;
        let across = |id: f64, from: f64| {
            let turn = layout.turn(id);
            line_path(layout.point(turn, from), layout.point(turn, half))
        };
        let evenly = |count: u32| (0..=format.last()).step_by((format.last() / count + 1) as usize);
        let tick =
            |id: u32| across(id.into(), if id << 2 & format.last() == 0 { -half } else { 0.0 });
        self.pen
            .shapes
            .push(path_element("id-ticks", evenly(MAX_TICKS).map(tick).collect::<String>()));
        if layout.ranges.len() > 1 {
            let border = |it: &KeyRange| across(f64::from(it.first) - 0.5, -half);
            let borders: String = layout.ranges.iter().map(border).collect();
            self.pen.shapes.push(path_element("id-borders", borders));
        }
        for id in evenly(if format.bits <= 4 { 16 } else { 4 }) {
            let at = layout.point_of_key(id);
            self.pen.label("", &[format.write(id)], &|pen, size| {
                vec![pen.beside(at, -half - 4.0, size)]
            });
        }
    }

    /// Connects each node that is off the ring to its identifier.
    fn tethers(&mut self) {
        for (node, at) in self.picture.points.iter().enumerate() {
            if !self.layout.is_home[node] {
                let home = self.layout.point(self.layout.along[node], 0.0);
                let dot = circle_element("", 3.0).translated_to(home);
                let parts = [path_element("", line_path(*at, home)), dot];
                self.pen.shapes.push(group_element("id-tether").with_children(parts));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::small_overlay::layout::tests::ring_view;
    use bivalent_wire::ProcessStatus;

    #[test]
    fn keys_without_exactly_one_live_owner_are_named() {
        let mut view = ring_view(&[8, 24, 40, 56]);
        view.processes[1].status = ProcessStatus::Stopped;
        let mut space = view.overlay.clone().unwrap();
        for (node, claim) in space.nodes.iter_mut().zip([(56, 8), (9, 24), (25, 40), (41, 56)]) {
            node.claim = Some(claim);
        }
        let label = |range: &KeyRange| range.label(&view, space.format, Language::English);
        let labels: Vec<_> = key_ranges(&view, &space).iter().filter_map(label).collect();
        assert_eq!(labels, [["Keys 9–24", "no owner"], ["Key 56", "owned by N8 and N56"]]);
    }
}
