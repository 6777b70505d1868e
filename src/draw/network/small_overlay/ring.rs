//! Draws the identifier ring: its scale and its slices.

use super::Painter;
use crate::network::selection::Selection;
use crate::scene::element::{SvgElement, circle_element, group_element, path_element};
use crate::scene::path::line_path;
use bivalent_wire::overlays::claims::KeyRange;
use bivalent_wire::say;

/// Wider identifiers get only this many ticks.
const MAX_TICKS: u32 = 64;

impl Painter<'_> {
    pub(super) fn ring(&mut self) {
        match self.space.hierarchy {
            Some(parts) => self.pen.hierarchy(parts, &|at| self.layout.border(at)),
            None => self.pen.band("", (0.0, 1.0)),
        }
        self.tethers();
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
        let ticks: String = evenly(MAX_TICKS).map(tick).collect();
        self.pen.shapes.push(path_element("id-ticks", ticks));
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
