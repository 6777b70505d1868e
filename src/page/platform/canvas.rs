//! Paints shapes on a canvas.

use bivalent_draw::{Point, Primitive, Shape, ShapeStyle, Size, TextAnchor, shape_style};
use bivalent_wire::ColourTheme;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

const FONT_FAMILY: &str = "'Bivalent Inter', system-ui, sans-serif";

/// Clears the canvas and paints `shapes` back to front. `size` is in CSS pixels. Does nothing if
/// the browser has no 2D context.
pub fn paint(
    canvas: &HtmlCanvasElement,
    size: Size,
    zoom: f64,
    shapes: &[Shape],
    theme: ColourTheme,
) {
    let Some(context) = prepare_canvas(canvas, size.scaled_by(zoom)) else { return };
    // Scaling by a finite number cannot fail.
    let _ = context.scale(zoom, zoom);
    for group in shapes.chunk_by(|a, b| (a.role, a.tone) == (b.role, b.tone)) {
        let look = shape_style(group[0].role, group[0].tone);
        apply_style(&context, &look, theme);
        context.begin_path();
        group.iter().for_each(|shape| add_to_path(&context, &shape.form, size, &look));
        fill_and_stroke(&context, &look);
        group.iter().for_each(|shape| draw_text(&context, &shape.form, &look));
    }
}

/// Resizes a canvas to `size` CSS pixels at the screen's resolution, and clears it. Returns a context
/// that draws in CSS pixels.
pub fn prepare_canvas(canvas: &HtmlCanvasElement, size: Size) -> Option<CanvasRenderingContext2d> {
    let density = super::media::pixel_ratio();
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    resize(canvas, Size::new(size.width * density, size.height * density));
    // A transform of finite numbers cannot fail.
    let _ = context.set_transform(density, 0.0, 0.0, density, 0.0, 0.0);
    context.clear_rect(0.0, 0.0, size.width, size.height);
    Some(context)
}

/// Sets the lengths of a dash and of the gap after it. `None` makes lines solid.
pub fn set_dash(context: &CanvasRenderingContext2d, dash: Option<(f64, f64)>) {
    let lengths = js_sys::Array::new();
    if let Some((dash, gap)) = dash {
        lengths.push(&JsValue::from_f64(dash));
        lengths.push(&JsValue::from_f64(gap));
    }
    // Non-negative dash lengths cannot fail.
    let _ = context.set_line_dash(&lengths);
}

/// Adds a closed polygon to the current path.
pub fn add_polygon(context: &CanvasRenderingContext2d, corners: &[Point]) {
    for (nth, Point { x, y }) in corners.iter().enumerate() {
        if nth == 0 { context.move_to(*x, *y) } else { context.line_to(*x, *y) }
    }
    context.close_path();
}

/// Resizes a canvas to `size` device pixels, only if it differs: setting the size always clears the
/// canvas.
fn resize(canvas: &HtmlCanvasElement, size: Size) {
    let width = size.width.round() as u32;
    let height = size.height.round() as u32;
    if (canvas.width(), canvas.height()) != (width, height) {
        canvas.set_width(width);
        canvas.set_height(height);
    }
}

fn apply_style(context: &CanvasRenderingContext2d, look: &ShapeStyle, theme: ColourTheme) {
    if let Some(ink) = look.fill {
        context.set_fill_style_str(ink.hex(theme));
    }
    if let Some(ink) = look.stroke {
        context.set_stroke_style_str(ink.hex(theme));
        context.set_line_width(look.width);
        set_dash(context, look.dash);
    }
    context.set_global_alpha(look.opacity);
}

/// The margin around the canvas at which lines are clipped, so that their ends do not show.
const CLIP_MARGIN: f64 = 8.0;

/// Clips a line to a canvas of `size` plus a margin, because browsers process every dash of a line,
/// visible or not. The start moves by whole dash periods, so the dashes stay in position.
fn clip_line(from: Point, to: Point, size: Size, period: f64) -> Option<(Point, Point)> {
    let delta = (to.x - from.x, to.y - from.y);
    let mut first = 0.0_f64;
    let mut last = 1.0_f64;
    for (start, delta, size) in [(from.x, delta.0, size.width), (from.y, delta.1, size.height)] {
        let low = -CLIP_MARGIN - start;
        let high = size + CLIP_MARGIN - start;
        if delta == 0.0 {
            if low > 0.0 || high < 0.0 {
                return None;
            }
            continue;
        }
        let enters = low / delta;
        let leaves = high / delta;
        first = first.max(enters.min(leaves));
        last = last.min(enters.max(leaves));
    }
    if first > last {
        return None;
    }
    let length = delta.0.hypot(delta.1);
    let first =
        if period > 0.0 { (first * length / period).floor() * period / length } else { first };
    let at = |part: f64| Point::new(from.x + delta.0 * part, from.y + delta.1 * part);
    Some((at(first), at(last)))
}

/// Adds a shape's outline to the current path. Text is drawn separately.
fn add_to_path(
    context: &CanvasRenderingContext2d,
    form: &Primitive,
    size: Size,
    look: &ShapeStyle,
) {
    match form {
        Primitive::Line(from, to) => {
            let period = look.dash.map_or(0.0, |(dashes, gap)| dashes + gap);
            let Some((from, to)) = clip_line(*from, *to, size, period) else { return };
            context.move_to(from.x, from.y);
            context.line_to(to.x, to.y);
        }
        Primitive::Polygon(corners) => add_polygon(context, corners),
        Primitive::Circle(Point { x, y }, radius) => {
            context.move_to(x + radius, *y);
            // A non-negative radius cannot fail.
            let _ = context.arc(*x, *y, *radius, 0.0, std::f64::consts::TAU);
        }
        Primitive::Box(Point { x, y }, Size { width, height }) => {
            context.rect(*x, *y, *width, *height)
        }
        Primitive::Text { .. } => {}
    }
}

fn fill_and_stroke(context: &CanvasRenderingContext2d, look: &ShapeStyle) {
    if look.fill.is_some() {
        context.fill();
    }
    if look.stroke.is_some() {
        context.stroke();
    }
}

fn draw_text(context: &CanvasRenderingContext2d, form: &Primitive, look: &ShapeStyle) {
    let Primitive::Text { at, text, size, anchor, bold } = form else { return };
    let weight = if *bold { "600" } else { "400" };
    context.set_font(&format!("{weight} {size:.1}px {FONT_FAMILY}"));
    context.set_text_align(match anchor {
        TextAnchor::Start => "left",
        TextAnchor::Middle => "center",
        TextAnchor::End => "right",
    });
    // Drawing text cannot fail.
    if look.stroke.is_some() {
        context.set_line_join("round");
        let _ = context.stroke_text(text, at.x, at.y);
    }
    let _ = context.fill_text(text, at.x, at.y);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_clipped_to_the_canvas() {
        let size = Size::new(100.0, 50.0);
        let line = |from, to| clip_line(from, to, size, 0.0);
        assert_eq!(
            line(Point::new(10.0, 10.0), Point::new(90.0, 40.0)),
            Some((Point::new(10.0, 10.0), Point::new(90.0, 40.0)))
        );
        assert_eq!(
            line(Point::new(-200.0, 20.0), Point::new(200.0, 20.0)),
            Some((Point::new(-8.0, 20.0), Point::new(108.0, 20.0)))
        );
        assert_eq!(
            line(Point::new(0.0, -100.0), Point::new(0.0, 100.0)),
            Some((Point::new(0.0, -8.0), Point::new(0.0, 58.0)))
        );
        assert_eq!(line(Point::new(0.0, 90.0), Point::new(100.0, 90.0)), None);
        assert_eq!(line(Point::new(-100.0, 0.0), Point::new(0.0, 200.0)), None);
    }

    #[test]
    fn clipping_preserves_the_dash_phase() {
        let part = clip_line(
            Point::new(-100.0, 20.0),
            Point::new(50.0, 20.0),
            Size::new(100.0, 50.0),
            7.0,
        );
        assert_eq!(
            part,
            Some((Point::new(-9.0, 20.0), Point::new(50.0, 20.0))),
            "13 dashes of 7 are left out"
        );
    }
}
