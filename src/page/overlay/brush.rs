//! Draws lines, circles, arrows and text with the canvas 2D API.

use super::bitmap::{Colour, Dots};
use crate::platform::browser;
use crate::platform::canvas::{add_polygon, prepare, set_dash};
use bivalent_draw::{Ink, Point};
use bivalent_wire::Shade;
use std::f64::consts::TAU;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};
use yew::NodeRef;

/// The font of node labels.
const LETTERS: &str = "12px ui-monospace, 'DejaVu Sans Mono', monospace";

/// A canvas 2D context with its size and colour theme.
pub struct Brush {
    context: CanvasRenderingContext2d,
    shade: Shade,
    /// The size of the canvas, in CSS pixels.
    pub size: Point,
    /// The number of device pixels per CSS pixel.
    pub density: f64,
}

impl Brush {
    /// Clears the canvas and creates a painter for it.
    pub fn new(canvas: &NodeRef, shade: Shade, size: Point) -> Option<Self> {
        let context = prepare(&canvas.cast::<HtmlCanvasElement>()?, size)?;
        Some(Self { context, shade, size, density: browser::density() })
    }

    pub fn begin(&self, ink: Ink, wide: f64) {
        self.context.set_global_alpha(1.0);
        self.context.set_stroke_style_str(ink.colour(self.shade));
        self.context.set_line_width(wide);
        self.context.begin_path();
    }

    pub fn begin_faint(&self, ink: Ink, wide: f64) {
        self.begin(ink, wide);
        self.context.set_global_alpha(0.45);
    }

    pub fn segment(&self, from: Point, to: Point) {
        self.context.move_to(from.0, from.1);
        self.context.line_to(to.0, to.1);
    }

    pub fn stroke(&self) {
        self.context.stroke();
        self.context.set_global_alpha(1.0);
    }

    fn round(&self, (x, y): Point, radius: f64, (from, to): (f64, f64)) {
        // A non-negative radius cannot fail.
        let _ = self.context.arc(x, y, radius, from, to);
    }

    pub fn circle(&self, at: Point, radius: f64, ink: Ink, wide: f64) {
        self.begin(ink, wide);
        self.round(at, radius, (0.0, TAU));
        self.stroke();
    }

    /// Draws an arc in the colour of `value`. The angles are in turns, clockwise from the top.
    pub fn arc(&self, at: Point, radius: f64, (from, to): (f64, f64), value: u32, wide: f64) {
        self.begin(Ink::Value(value), wide);
        self.round(at, radius, ((from - 0.25) * TAU, (to - 0.25) * TAU));
        self.stroke();
    }

    pub fn disc(&self, at: Point, radius: f64, ink: Ink) {
        self.context.set_fill_style_str(ink.colour(self.shade));
        self.context.begin_path();
        self.round(at, radius, (0.0, TAU));
        self.context.fill();
    }

    /// Draws a dashed hollow circle, the symbol of a node that is down.
    pub fn hollow(&self, at: Point, radius: f64, ink: Ink) {
        self.disc(at, radius, Ink::Paper);
        set_dash(&self.context, Some((2.0, 2.0)));
        self.circle(at, radius, ink, 1.25);
        set_dash(&self.context, None);
    }

    fn fill_polygon(&self, corners: &[Point], ink: Ink) {
        self.context.begin_path();
        add_polygon(&self.context, corners);
        self.context.set_fill_style_str(ink.colour(self.shade));
        self.context.fill();
    }

    pub fn jagged(&self, (x, y): Point, radius: f64, ink: Ink) {
        let corner = |nth: u32| {
            let radius = if nth.is_multiple_of(2) { radius } else { radius * 0.72 };
            let angle = f64::from(nth) / 18.0 * TAU;
            (x + radius * angle.sin(), y - radius * angle.cos())
        };
        self.fill_polygon(&(0..18).map(corner).collect::<Vec<_>>(), ink);
    }

    pub fn diamond(&self, (x, y): Point, size: f64, ink: Ink, edge: Ink) {
        self.fill_polygon(&[(x, y - size), (x + size, y), (x, y + size), (x - size, y)], ink);
        self.context.set_stroke_style_str(edge.colour(self.shade));
        self.context.set_line_width(1.0);
        self.context.stroke();
    }

    pub fn frame(&self, low: Point, high: Point, ink: Ink) {
        self.begin(ink, 1.0);
        self.context.rect(low.0, low.1, high.0 - low.0, high.1 - low.1);
        self.stroke();
    }

    pub fn arrow(&self, from: Point, to: Point, wide: f64) {
        let long = (to.0 - from.0).hypot(to.1 - from.1);
        if long < 1.0 {
            return;
        }
        let (dx, dy) = ((to.0 - from.0) / long, (to.1 - from.1) / long);
        let end = (to.0 - dx * 10.0, to.1 - dy * 10.0);
        self.begin(Ink::Highlight, wide);
        self.segment(from, end);
        self.stroke();
        let side = |by: f64| (end.0 - dy * by, end.1 + dx * by);
        self.fill_polygon(&[to, side(5.0), side(-5.0)], Ink::Highlight);
    }

    pub fn number(&self, number: usize, at: Point) {
        self.disc(at, 8.5, Ink::Highlight);
        self.write(&number.to_string(), (at.0, at.1 + 4.0), "center", Ink::Paper);
    }

    /// Draws a label beside a circle. The sign of `side` selects left or right, and values near 0
    /// centre it.
    pub fn text(&self, text: &str, (x, y): Point, side: f64, ink: Ink) {
        let align = match side {
            ..-0.3 => "right",
            0.3.. => "left",
            _ => "center",
        };
        self.write(text, (x, y + 4.0), align, ink);
    }

    /// Draws text with a halo, so that it is readable on any background.
    pub fn note(&self, text: &str, at: Point) {
        let at = (at.0.clamp(40.0, (self.size.0 - 40.0).max(40.0)), at.1.max(14.0));
        self.context.set_stroke_style_str(Ink::Paper.colour(self.shade));
        self.context.set_line_width(4.0);
        self.context.set_line_join("round");
        self.context.set_font(LETTERS);
        self.context.set_text_align("center");
        // Drawing text cannot fail.
        let _ = self.context.stroke_text(text, at.0, at.1);
        self.write(text, at, "center", Ink::Ink);
    }

    fn write(&self, text: &str, at: Point, align: &str, ink: Ink) {
        self.context.set_font(LETTERS);
        self.context.set_text_align(align);
        self.context.set_fill_style_str(ink.colour(self.shade));
        let _ = self.context.fill_text(text, at.0, at.1);
    }

    /// Resizes `buffer` to the canvas and fills it with the background colour.
    pub fn lay(&self, dots: &mut Dots) {
        let wide = (self.size.0 * self.density).round() as u32;
        let high = (self.size.1 * self.density).round() as u32;
        dots.lay((wide, high), self.density, self.colour(Ink::Paper));
    }

    /// Copies a pixel buffer to the canvas.
    pub fn put(&self, dots: &Dots) {
        if let Some(image) = dots.image() {
            // This fails only for an image whose buffer is detached.
            let _ = self.context.put_image_data(&image, 0.0, 0.0);
        }
    }

    /// Returns the RGB components of a colour in the current theme.
    pub fn colour(&self, ink: Ink) -> Colour {
        let text = ink.colour(self.shade);
        let part = |at: usize| u8::from_str_radix(text.get(at..at + 2).unwrap_or("00"), 16);
        [part(1).unwrap_or(0), part(3).unwrap_or(0), part(5).unwrap_or(0)]
    }
}
