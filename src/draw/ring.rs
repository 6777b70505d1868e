//! Draws an overlay network as SVG: its identifier ring, which nodes are up, and the path of a
//! lookup or membership event.

use super::shape::{Point, Primitive, Shape, TextAnchor, arrowhead_shape, point_before_end};
use super::style::{ShapeRole, ShapeTone};
use super::svg::{SvgDocument, render_svg};
use bivalent_wire::overlay::{NodePositionsView, OverlayView};
use bivalent_wire::words::Language;
use bivalent_wire::{FigureOptions, title_with_bugs};

/// The size of a thumbnail, in pixels.
const THUMBNAIL_SIZE: Point = (336.0, 168.0);
const FULL_SIZE: Point = (640.0, 640.0);
/// The maximum number of messages drawn for the spread of one membership event.
const MAX_MESSAGES: usize = 400;
/// Nodes are labelled only if there are at most this many.
const MAX_LABELLED_NODES: usize = 64;

/// Renders an overlay network's identifier ring as SVG.
pub fn ring_svg(
    view: &OverlayView,
    outline: &NodePositionsView,
    figure: FigureOptions,
    language: Language,
) -> String {
    let size = if figure.small { THUMBNAIL_SIZE } else { FULL_SIZE };
    let ring = RingLayout { view, outline, size };
    let verdicts: Vec<&str> = view.lanes.iter().map(|property| property.why.as_str()).collect();
    render_svg(&SvgDocument {
        size,
        title: &title_with_bugs(&view.title, &view.broken_rules),
        description: &format!("{} {}", view.about, verdicts.join(" ")),
        language: if language == Language::Chinese { "zh-Hans" } else { "en" },
        theme: figure.shade,
        shapes: &ring.shapes(),
    })
}

/// Draws an overlay network's identifier ring at any size.
pub fn ring_shapes(view: &OverlayView, outline: &NodePositionsView, size: Point) -> Vec<Shape> {
    RingLayout { view, outline, size }.shapes()
}

struct RingLayout<'a> {
    view: &'a OverlayView,
    outline: &'a NodePositionsView,
    size: Point,
}

impl RingLayout<'_> {
    fn shapes(&self) -> Vec<Shape> {
        let mut shapes =
            vec![shape(ShapeRole::Rule, Primitive::Circle(self.middle(), self.radius()))];
        shapes.extend(self.borders());
        shapes.extend(self.dissemination());
        shapes.extend((0..self.outline.ids.len()).flat_map(|node| self.node(node)));
        shapes.extend(self.route());
        shapes
    }

    fn middle(&self) -> Point {
        (self.size.0 * 0.5, self.size.1 * 0.5)
    }

    fn radius(&self) -> f64 {
        self.size.1 * 0.5 - if self.size.1 < 200.0 { 14.0 } else { 48.0 }
    }

    /// Returns the point for the highest 32 bits of an identifier, `out` pixels outside the ring.
    fn at(&self, id: u32, out: f64) -> Point {
        let (x, y) = unit_circle_point(id);
        let radius = self.radius() + out;
        let middle = self.middle();
        (middle.0 + radius * x, middle.1 + radius * y)
    }

    fn node_position(&self, node: u32) -> Point {
        let id = self.outline.ids.get(node as usize).copied();
        id.map_or_else(|| self.middle(), |id| self.at(id, 0.0))
    }

    fn is_up(&self, node: usize) -> bool {
        self.view.up.get(node / 8).is_some_and(|byte| byte >> (node % 8) & 1 == 1)
    }

    fn node(&self, node: usize) -> Vec<Shape> {
        let id = self.outline.ids[node];
        let dot = if self.size.1 < 200.0 { 2.0 } else { 4.0 };
        let role = if self.is_up(node) { ShapeRole::Dot } else { ShapeRole::Hollow };
        let mut shapes = vec![shape(role, Primitive::Circle(self.at(id, 0.0), dot))];
        if self.size.1 > 200.0 && self.outline.ids.len() <= MAX_LABELLED_NODES {
            let (x, y) = self.at(id, 20.0);
            let text = Primitive::Text {
                at: (x, y + 4.0),
                text: node.to_string(),
                size: 11.0,
                anchor: TextAnchor::Middle,
                bold: false,
            };
            shapes.push(shape(ShapeRole::AxisLabel, text));
        }
        shapes
    }

    /// Returns the marks at the boundaries of One-Hop's units and slices.
    fn borders(&self) -> Vec<Shape> {
        let border = |arc: &bivalent_wire::overlay::RingUnitView| {
            let id = *self.outline.ids.get(arc.first as usize)?;
            let (role, long) = match arc.unit {
                0 => (ShapeRole::ProcessUp, 11.0),
                _ => (ShapeRole::Unknown, 7.0),
            };
            // Just before the first node of the arc.
            let id = id.wrapping_sub(1 << 23);
            Some(shape(role, Primitive::Line(self.at(id, -long), self.at(id, long))))
        };
        self.view.arcs.iter().filter_map(border).collect()
    }

    fn dissemination(&self) -> Vec<Shape> {
        let messages = self.view.wave.iter().take(MAX_MESSAGES);
        let line = messages.map(|message| {
            shape(
                ShapeRole::ThinArrow,
                Primitive::Line(self.node_position(message.from), self.node_position(message.to)),
            )
        });
        line.collect()
    }

    fn route(&self) -> Vec<Shape> {
        let Some(route) = &self.view.route else { return Vec::new() };
        let small = self.size.1 < 200.0;
        let (gap, tip) = if small { (3.0, 6.0) } else { (6.0, 10.0) };
        let mut shapes = Vec::new();
        for hop in &route.hops {
            let from = self.node_position(hop.from);
            let to = self.node_position(hop.to);
            let end = point_before_end(from, to, gap);
            shapes.push(shape(
                ShapeRole::Selected,
                Primitive::Line(from, point_before_end(from, end, tip * 0.5)),
            ));
            shapes.push(shape(ShapeRole::CursorLabel, arrowhead_shape(from, end, tip)));
        }
        let role = if route.right { ShapeRole::Hovered } else { ShapeRole::Witness };
        shapes.push(shape(role, Primitive::Circle(self.node_position(route.end), gap + 2.0)));
        let key = (self.at(route.at, -gap), self.at(route.at, gap * 3.0));
        shapes.push(shape(ShapeRole::Cursor, Primitive::Line(key.0, key.1)));
        shapes
    }
}

fn shape(role: ShapeRole, form: Primitive) -> Shape {
    Shape { role, tone: ShapeTone::Plain, form }
}

/// Returns the point on the unit circle at an angle of `part` / 2^32 turns, clockwise from the top.
///
/// It uses half-angle formulas, because square roots give the same result on every platform and
/// sines may not.
pub fn unit_circle_point(part: u32) -> Point {
    let (mut x, mut y) = (0.0, -1.0);
    let mut cosine: f64 = -1.0;
    for bit in (16..32).rev() {
        if part >> bit & 1 == 1 {
            let sine = (1.0 - cosine * cosine).sqrt();
            (x, y) = (x * cosine - y * sine, x * sine + y * cosine);
        }
        cosine = ((1.0 + cosine) * 0.5).sqrt();
    }
    (x, y)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quarter_turns_run_clockwise_from_top() {
        let is_near = |part: u32, (x, y): Point| {
            let point = unit_circle_point(part);
            (point.0 - x).abs() < 1e-3 && (point.1 - y).abs() < 1e-3
        };
        assert!(is_near(0, (0.0, -1.0)));
        assert!(is_near(1 << 30, (1.0, 0.0)));
        assert!(is_near(1 << 31, (0.0, 1.0)));
        assert!(is_near(3 << 30, (-1.0, 0.0)));
        assert!(is_near(u32::MAX, (0.0, -1.0)));
    }
}
