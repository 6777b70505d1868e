//! Places texts around a ring, so that they cover neither nodes nor each other.

use super::{RingPainter, towards};
use crate::scene::element::{SvgElement, group_element, path_element, rect_element, text_element};
use crate::scene::geometry::{Point, Rect, Size, unit_direction};
use crate::scene::path::{line_path, round_to_tenths};
use crate::scene::text::{bold_width, text_width};
use bivalent_wire::compact::CompactSort;

pub const FONT_SIZE: f64 = 12.0;
pub const LINE_HEIGHT: f64 = 15.0;
/// A longer name is shortened.
const MAX_NAME_LENGTH: usize = 16;

/// The name of a node or a key.
#[derive(Clone, Default)]
pub struct NodeName {
    /// The digits that match the key of a lookup, and the rest.
    pub parts: [String; 2],
    /// A word above the name.
    pub note: Option<String>,
}

impl NodeName {
    pub fn plain(text: String) -> Self {
        Self { parts: [String::new(), text], note: None }
    }

    fn shown_parts(&self) -> [String; 2] {
        let prefix: String = self.parts[0].chars().take(MAX_NAME_LENGTH).collect();
        let mut rest: String =
            self.parts[1].chars().take(MAX_NAME_LENGTH - prefix.chars().count()).collect();
        if prefix != self.parts[0] || rest != self.parts[1] {
            rest.push('…');
        }
        [prefix, rest]
    }

    /// Returns half the width and height.
    pub fn half(&self) -> Size {
        let note = self.note.as_ref().map(|note| text_width(note, FONT_SIZE));
        let width = bold_width(&self.shown_parts().concat(), FONT_SIZE).max(note.unwrap_or(0.0));
        Size::new(width / 2.0 + 1.0, if note.is_some() { LINE_HEIGHT } else { LINE_HEIGHT / 2.0 })
    }

    pub fn draw(
        &self,
        class: &str,
        Point { x, y }: Point,
    ) -> impl Iterator<Item = SvgElement> + use<> {
        let [prefix, rest] = self.shown_parts();
        let prefix = SvgElement::new("tspan", "id-matched")
            .with_attribute("text-decoration", "underline")
            .with_text(prefix);
        let spans = [prefix, SvgElement::new("tspan", "").with_text(rest)];
        let name = text_element(class, Point::new(x, y + self.half().height - 3.5), "")
            .with_children(spans.into_iter().filter(|span| !span.text.is_empty()));
        let note =
            self.note.as_ref().map(|note| text_element("id-label", Point::new(x, y - 3.5), note));
        note.into_iter().chain([name])
    }
}

impl RingPainter {
    pub fn is_free(&self, area: &Rect) -> bool {
        self.panel.contains(area)
            && !self.taken.iter().chain(&self.kept_clear).any(|other| other.intersects(area))
            && self.nodes.iter().all(|at| area.distance_to(*at) > self.node_radius + 3.0)
    }

    /// Reserves the first free area around one of `centres`. `half` is half its size.
    pub fn reserve(&mut self, half: Size, centres: &[Point]) -> Option<Rect> {
        let mut areas = centres.iter().map(|at| Rect::around(*at, half));
        let area = areas.find(|area| self.is_free(area))?;
        self.taken.push(area);
        Some(area)
    }

    /// Returns the centre of a label whose edge is `gap` pixels from a point: away from the centre
    /// of the ring, or towards it if `gap` is negative.
    pub fn beside(&self, at: Point, gap: f64, half: Size) -> Point {
        let outward = unit_direction(self.centre, at);
        let extent = outward.x.abs() * half.width + outward.y.abs() * half.height;
        at + outward * (gap + gap.signum() * extent)
    }

    /// Returns positions for a label at each of `gaps` from a point, as in [`Self::beside`].
    pub fn near(&self, at: Point, gaps: &[f64], half: Size) -> Vec<Point> {
        let aside = 0.7 * half.width;
        let shifts = [(0.0, 0.0), (0.0, -7.0), (0.0, 7.0), (-aside, 0.0), (aside, 0.0)];
        let centres = gaps.iter().map(|gap| self.beside(at, *gap, half));
        centres.flat_map(|centre| shifts.map(|(x, y)| centre + Point::new(x, y))).collect()
    }

    /// Like [`Self::near`], towards the centre of the ring. The `gaps` begin at a node's outline.
    pub fn near_inside(&self, at: Point, gaps: &[f64], half: Size) -> Vec<Point> {
        let gaps: Vec<f64> = gaps.iter().map(|gap| -self.node_radius - gap).collect();
        self.near(at, &gaps, half)
    }

    /// Returns the position of [`Self::beside`], and others above and below it.
    pub fn stacked(&self, at: Point, gap: f64, half: Size) -> [Point; 7] {
        let Point { x, y } = self.beside(at, gap, half);
        [0.0, -22.0, 22.0, -40.0, 40.0, -58.0, 58.0].map(|down| Point::new(x, y + down))
    }

    /// Writes lines of text at the first position where they cover nothing. `positions` gets half
    /// the size of the text, and returns candidates for its centre.
    pub fn label(
        &mut self,
        class: &str,
        lines: &[String],
        positions: &dyn Fn(&Self, Size) -> Vec<Point>,
    ) {
        let width = lines.iter().map(|line| text_width(line, FONT_SIZE)).fold(0.0, f64::max);
        let half = Size::new(width / 2.0 + 1.0, lines.len() as f64 * LINE_HEIGHT / 2.0);
        let Some(area) = self.reserve(half, &positions(self, half)) else { return };
        for (row, line) in (0..).zip(lines) {
            let at = Point::new(area.centre().x, area.min.y + f64::from(row) * LINE_HEIGHT + 11.5);
            self.labels.push(text_element("id-label", at, line).with_class(class));
        }
    }

    /// Writes a text in a rounded box: at one of `on`, or else near `anchor` with a line to it.
    /// Returns false if there is no room.
    pub fn pill(&mut self, class: &str, text: &str, on: &[Point], anchor: Point) -> bool {
        let inside = self.near_inside(anchor, &[7.0, 18.0, 34.0, 52.0], Self::pill_half(text));
        let centres = [on, &inside].concat();
        let Some(area) = self.pill_at(class, text, &centres) else { return false };
        let is_on = on.contains(&anchor) && on.iter().any(|at| area.distance_to(*at) == 0.0);
        self.shapes.extend((!is_on).then(|| leader_line(anchor, area, 0.0)));
        true
    }

    /// Returns half the size of a text's rounded box.
    pub fn pill_half(text: &str) -> Size {
        Size::new((bold_width(text, 11.0) / 2.0 + 5.0).max(9.0), 9.0)
    }

    /// Writes a text in a rounded box at the first free one of `centres`, and returns its area.
    pub fn pill_at(&mut self, class: &str, text: &str, centres: &[Point]) -> Option<Rect> {
        let area = self.reserve(Self::pill_half(text), centres)?;
        let Point { x, y } = area.centre();
        // The fixed length keeps the text inside its box in any typeface.
        let text = text_element("", Point::new(x, y + 3.8), text)
            .with_attribute("textLength", round_to_tenths(bold_width(text, 11.0)))
            .with_attribute("lengthAdjust", "spacingAndGlyphs");
        let parts = [rect_element("", area, 9.0), text];
        self.labels.push(group_element("id-pill").with_class(class).with_children(parts));
        Some(area)
    }

    /// Writes lines in a box: near `anchor` with a line to it, or else near the centre. If it can,
    /// the box stays clear of the `arrows`, if necessary outside the ring. Returns false if there is
    /// no room.
    pub fn callout(&mut self, lines: &[String], anchor: Option<Point>, arrows: &[Rect]) -> bool {
        let width = lines.iter().map(|line| text_width(line, FONT_SIZE)).fold(0.0, f64::max);
        let half = Size::new(width / 2.0 + 7.0, lines.len() as f64 * LINE_HEIGHT / 2.0 + 4.0);
        let gaps = [-22.0, -36.0, -52.0, -72.0, -96.0];
        let mut centres = anchor.map_or_default(|at| self.near(at, &gaps, half));
        centres.extend([0.0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6].map(|it| self.below_centre(it)));
        let outside = [4.0, 28.0, 52.0].map(|gap| self.rim + gap);
        centres.extend(anchor.into_iter().flat_map(|at| self.near(at, &outside, half)));
        centres.compact_sort_by_key(|centre| Rect::around(*centre, half).intersects_any(arrows));
        let Some(area) = self.reserve(half, &centres) else { return false };
        let texts = (0..).zip(lines).map(|(row, line)| {
            let baseline = area.min.y + f64::from(row) * LINE_HEIGHT + 15.5;
            text_element("", Point::new(area.centre().x, baseline), line)
        });
        self.shapes.extend(anchor.map(|at| leader_line(at, area, 0.0)));
        let callout = group_element("id-callout").with_children([rect_element("", area, 6.0)]);
        self.labels.push(callout.with_children(texts));
        true
    }

    /// Returns the point that lies a fraction of the radius below the centre of the ring.
    fn below_centre(&self, fraction: f64) -> Point {
        Point::new(self.centre.x, self.centre.y + fraction * self.radius)
    }

    /// Writes a heading and lines inside the ring, clear of the `arrows`. Returns false if there is
    /// no room.
    pub fn centred_list(&mut self, title: &str, lines: &[String], arrows: &[Rect]) -> bool {
        let widths = lines.iter().map(|line| text_width(line, FONT_SIZE));
        let width = widths.fold(bold_width(title, FONT_SIZE), f64::max);
        let half = Size::new(width / 2.0 + 1.0, (lines.len() + 1) as f64 * LINE_HEIGHT / 2.0);
        let mut clear = [0.0, 0.2, -0.2, 0.4, -0.4].map(|it| self.below_centre(it)).to_vec();
        clear.retain(|at| !Rect::around(*at, half).intersects_any(arrows));
        let Some(area) = self.reserve(half, &clear) else { return false };

        let rows = [title].into_iter().chain(lines.iter().map(String::as_str));
        for (row, line) in (0..).zip(rows) {
            let at = Point::new(area.centre().x, area.min.y + f64::from(row) * LINE_HEIGHT + 11.5);
            let class = if row == 0 { "id-title" } else { "id-change" };
            self.labels.push(text_element("id-label", at, line).with_class(class));
        }
        true
    }

    /// Finds room for the name of the node at a point, and returns its drawing. Only a name that
    /// `is_needed` may move away from the node.
    pub fn name(&mut self, at: Point, name: &NodeName, is_needed: bool) -> Option<SvgElement> {
        let (half, rim, inside) = (name.half(), self.rim, -self.node_radius - 6.0);
        let mut centres = self.near(at, &[rim, rim + 16.0], half);
        let side = (rim + half.width).copysign(at.x - self.centre.x);
        centres.extend([0.0, 7.0, -7.0].map(|down| Point::new(at.x + side, at.y + down)));
        centres.extend(self.near(at, &[inside, rim + 32.0, inside - 16.0, inside - 34.0], half));
        centres.extend(self.stacked(at, inside - 16.0, half));
        let area = self.reserve(half, if is_needed { &centres } else { &centres[..1] })?;
        if area.distance_to(at) > (self.node_radius + 19.0).max(rim + 10.0) && is_needed {
            self.shapes.push(leader_line(at, area, self.node_radius));
        }
        Some(group_element("id-name").with_children(name.draw("process-name", area.centre())))
    }
}

/// Draws a line to the edge of a label. It begins `gap` pixels from a point.
pub fn leader_line(at: Point, area: Rect, gap: f64) -> SvgElement {
    let area = area.grown_by(-2.0);
    let edge =
        Point::new(at.x.max(area.min.x).min(area.max.x), at.y.max(area.min.y).min(area.max.y));
    path_element("id-leader-line", line_path(towards(at, edge, gap), edge))
}
