//! Draws the arrowheads that Mermaid tells apart, and arrows that return to their sender.

use crate::diagram::plan::LoopArrow;
use crate::scene::geometry::{Point, Rect, unit_direction, unit_normal};
use crate::scene::shape::{Primitive, arrowhead_shape};
use crate::scene::styles::shapes::ShapeRole;
use bivalent_wire::view::trace::ArrowHead;

const LOOP_HEAD_SIZE: f64 = 7.0;
/// The distance from a line at which a returning arrow ends, which clears an activation bar.
const LOOP_GAP: f64 = 5.0;

/// Draws a head that ends at `tip`. Time runs along x, so the upper barb is the earlier one.
pub fn arrowhead(
    head: ArrowHead,
    from: Point,
    tip: Point,
    size: f64,
    add: &mut dyn FnMut(ShapeRole, Primitive),
) {
    let direction = unit_direction(from, tip);
    let base = tip - direction * size;
    let spread = (size * 0.55).copysign(direction.y);
    let [upper, lower] = [spread, -spread].map(|by| base + unit_normal(from, tip) * by);
    let barbs = match head {
        ArrowHead::Filled => return add(ShapeRole::Head, arrowhead_shape(from, tip, size)),
        ArrowHead::Hollow => return add(ShapeRole::Participant, arrowhead_shape(from, tip, size)),
        ArrowHead::Open => &[upper, lower][..],
        ArrowHead::UpperFilled | ArrowHead::UpperOpen => &[upper],
        ArrowHead::LowerFilled | ArrowHead::LowerOpen => &[lower],
    };
    for start in barbs.iter().chain([&base]) {
        add(ShapeRole::Arrow, Primitive::Line(*start, tip));
    }
    if matches!(head, ArrowHead::UpperFilled | ArrowHead::LowerFilled) {
        add(ShapeRole::Head, Primitive::Polygon(vec![tip, barbs[0], base]));
    }
}

/// Draws an arrow along three sides of an area, whose fourth side is the lifeline.
pub fn returning(
    arrow: LoopArrow,
    Rect { min, max }: Rect,
    add: &mut dyn FnMut(ShapeRole, Primitive),
) {
    let (line, far) = if arrow.side > 0.0 { (min.y, max.y) } else { (max.y, min.y) };
    let (turn, tip) = (Point::new(max.x, far), Point::new(max.x, line + arrow.side * LOOP_GAP));
    let role = if arrow.is_dashed { ShapeRole::DashedArrow } else { ShapeRole::Arrow };
    for &[from, to] in [Point::new(min.x, line), Point::new(min.x, far), turn, tip].array_windows()
    {
        add(role, Primitive::Line(from, to));
    }
    arrowhead(arrow.head, turn, tip, LOOP_HEAD_SIZE, add);
}
