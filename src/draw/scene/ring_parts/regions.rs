//! The parts of a ring: its band, the sectors of prefixes, and slices with their units.

use super::{NARROW_SLICE_GAP, RingPainter, SLICE_GAP, coordinates};
use crate::scene::element::{path_element, term_class};
use crate::scene::path::{line_path, round_to_tenths};
use bivalent_wire::say;

/// Maps a border between identifiers, as a fraction of all identifiers, to its angle in turns.
pub type Scale<'a> = &'a dyn Fn(f64) -> f64;

/// The prefixes by which an overlay routes.
pub struct Prefixes<'a> {
    /// The bits per digit.
    pub bits: u32,
    /// The key of a lookup, as a fraction of all identifiers, and the number of its matched digits.
    pub key: (f64, u32),
    /// Writes a number of leading digits of the identifier at a fraction.
    pub write: &'a dyn Fn(f64, u32) -> String,
}

impl RingPainter {
    pub fn band_width(&self) -> f64 {
        (self.radius * 0.065).clamp(8.0, 14.0)
    }

    /// Draws a part of the ring between two angles.
    pub fn band(&mut self, class: &str, turns: (f64, f64)) {
        let band = path_element("id-band", self.arc(turns, 0.0)).with_class(class);
        self.shapes.push(band.with_attribute("stroke-width", round_to_tenths(self.band_width())));
    }

    /// Divides the ring by the first digit, and shades the sector of each matched prefix of the key.
    pub fn sectors(&mut self, prefixes: &Prefixes<'_>, scale: Scale<'_>) {
        let Prefixes { bits, key: (key, matched), write } = *prefixes;
        let (base, inside) = (f64::from(1_u32 << bits), -self.band_width() / 2.0);
        let name =
            |pen: &mut Self, class: &str, (start, width): (f64, f64), digits: u32, depth: f64| {
                let (from, to, prefix) = (scale(start), scale(start + width), write(start, digits));
                if prefix.is_empty() || to - from < pen.turns(16.0) {
                    return;
                }
                // A label belongs in the part of its sector that no narrower one covers.
                let is_key_early = class == "id-chosen" && scale(key) < f64::midpoint(from, to);
                let side = match digits < matched && class == "id-chosen" {
                    true if is_key_early => 0.72,
                    true => 0.28,
                    false => 0.5,
                };
                pen.label(class, &[prefix + "…"], &|pen, _| {
                    let at = |shift: f64| {
                        pen.point(from + (to - from) * side, pen.radius * (depth + shift - 1.0))
                    };
                    [0.0, 0.12, -0.12, 0.24, -0.24].map(at).to_vec()
                });
            };
        let mut width = 1.0;
        for digits in 1..=matched {
            width /= base;
            let start = (key / width).floor() * width;
            let arc = self.arc((scale(start), scale(start + width)), inside);
            let sector = path_element("id-sector", format!("{arc}L{}z", coordinates(self.centre)));
            self.shapes.insert(0, sector);
            let depth = (0.3 + 0.11 * f64::from(digits)).min(0.7);
            name(self, "id-chosen", (start, width), digits, depth);
        }
        let starts = (0..1_u32 << bits).map(|digit| f64::from(digit) / base).filter(|_| bits <= 4);
        let spoke = |start| line_path(self.centre, self.point(scale(start), inside));
        let spokes: String = starts.clone().map(spoke).collect();
        self.shapes.insert(0, path_element("id-spokes", spokes));
        for start in
            starts.filter(|start| matched == 0 || !(*start..start + 1.0 / base).contains(&key))
        {
            name(self, "", (start, 1.0 / base), 1, if bits > 2 { 0.78 } else { 0.6 });
        }
    }

    /// Draws the ring as equal slices of equal units. Units that are too short to see are merged.
    pub fn hierarchy(&mut self, (slices, units): (u32, u32), scale: Scale<'_>) {
        let part = |index: u32, count: u32, gap: f64| {
            let [from, to] = [index, index + 1].map(|it| scale(f64::from(it) / f64::from(count)));
            let gap = gap.min((to - from) * 0.15);
            (from + gap, to - gap)
        };
        let count = slices * units;
        let width = 2.0 * self.node_radius + 9.0;
        if self.has_room_for(count) {
            let arcs: String =
                (0..count).map(|unit| self.arc(part(unit, count, self.turns(4.0)), 0.0)).collect();
            let units = path_element("id-unit", arcs);
            self.shapes.push(units.with_attribute("stroke-width", round_to_tenths(width)));
        } else {
            self.band("", (0.0, 1.0));
        }
        // A lone slice is the whole ring.
        if slices == 1 {
            return;
        }

        let slice_gap = if self.has_arrows_inside { NARROW_SLICE_GAP } else { SLICE_GAP };
        let (outward, gap) = (self.node_radius + slice_gap, self.turns(5.0));
        for colour in 0..slices.min(4) {
            let alike = (colour..slices).step_by(4);
            let arcs = alike.map(|slice| self.arc(part(slice, slices, gap), outward));
            let arcs = path_element("id-slice", arcs.collect::<String>());
            self.shapes.push(arcs.with_class(term_class(colour + 1)));
        }
        self.rim = outward + 6.0;
        for number in (1..=slices).filter(|_| slices <= 8) {
            let (from, to) = part(number - 1, slices, gap);
            let title = say!(self.language, "Slice {number}", "切片 {number}");
            self.label("id-title", &[title], &|pen, half| {
                let along = [0.5, 0.38, 0.62, 0.25, 0.75, 0.12, 0.88]
                    .map(|it| pen.point(from + (to - from) * it, 0.0));
                // Directly beside the ring, a title would pass for the name of a node.
                let beyond_names = if pen.has_arrows_inside { 28.0 } else { 0.0 };
                [pen.rim + beyond_names, pen.rim + 1.5 * beyond_names, -width]
                    .iter()
                    .flat_map(|gap| along.map(|at| pen.beside(at, *gap, half)))
                    // The last line belongs to the legend.
                    .filter(|at| at.y + half.height < pen.panel.max.y - 24.0)
                    .collect()
            });
        }
    }

    /// True if so many evenly spaced marks can be told apart on the ring.
    pub fn has_room_for(&self, count: u32) -> bool {
        self.turns(11.0) * f64::from(count) < 1.0
    }
}
