//! Draws the shapes of nodes with the canvas 2D API.

use super::bitmap::{PixelBuffer, Rgb};
use crate::platform::canvas::{add_polygon, prepare_canvas, set_dash};
use crate::platform::media;
use bivalent_draw::{PaletteColour, Point, Size};
use bivalent_wire::ColourTheme;
use std::f64::consts::TAU;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};
use yew::NodeRef;

/// A canvas 2D context with its size and colour theme.
pub struct CanvasPainter {
    context: CanvasRenderingContext2d,
    theme: ColourTheme,
    /// The size of the canvas, in CSS pixels.
    pub size: Size,
    /// The number of device pixels per CSS pixel.
    pub pixel_ratio: f64,
}

impl CanvasPainter {
    /// Clears the canvas and creates a painter for it.
    pub fn new(canvas: &NodeRef, theme: ColourTheme, size: Size) -> Option<Self> {
        let context = prepare_canvas(&canvas.cast::<HtmlCanvasElement>()?, size)?;
        Some(Self { context, theme, size, pixel_ratio: media::pixel_ratio() })
    }

    fn begin_path(&self, ink: PaletteColour, wide: f64) {
        self.context.set_stroke_style_str(ink.hex(self.theme));
        self.context.set_line_width(wide);
        self.context.begin_path();
    }

    fn add_arc(&self, Point { x, y }: Point, radius: f64, (from, to): (f64, f64)) {
        // A non-negative radius cannot fail.
        let _ = self.context.arc(x, y, radius, from, to);
    }

    fn draw_circle(&self, at: Point, radius: f64, ink: PaletteColour, wide: f64) {
        self.begin_path(ink, wide);
        self.add_arc(at, radius, (0.0, TAU));
        self.context.stroke();
    }

    pub fn draw_disc(&self, at: Point, radius: f64, ink: PaletteColour) {
        self.context.set_fill_style_str(ink.hex(self.theme));
        self.context.begin_path();
        self.add_arc(at, radius, (0.0, TAU));
        self.context.fill();
    }

    /// Draws a dashed hollow circle, the symbol of a node that is down.
    pub fn draw_dashed_circle(&self, at: Point, radius: f64, ink: PaletteColour) {
        self.draw_disc(at, radius, PaletteColour::Background);
        set_dash(&self.context, Some((2.0, 2.0)));
        self.draw_circle(at, radius, ink, 1.25);
        set_dash(&self.context, None);
    }

    fn fill_polygon(&self, corners: &[Point], ink: PaletteColour) {
        self.context.begin_path();
        add_polygon(&self.context, corners);
        self.context.set_fill_style_str(ink.hex(self.theme));
        self.context.fill();
    }

    pub fn draw_jagged_disc(&self, Point { x, y }: Point, radius: f64, ink: PaletteColour) {
        let corner = |nth: u32| {
            let radius = if nth.is_multiple_of(2) { radius } else { radius * 0.72 };
            let angle = f64::from(nth) / 18.0 * TAU;
            Point::new(x + radius * angle.sin(), y - radius * angle.cos())
        };
        self.fill_polygon(&(0..18).map(corner).collect::<Vec<_>>(), ink);
    }

    pub fn draw_rectangle(&self, low: Point, high: Point, ink: PaletteColour) {
        self.begin_path(ink, 1.0);
        self.context.rect(low.x, low.y, high.x - low.x, high.y - low.y);
        self.context.stroke();
    }

    /// Resizes `buffer` to the canvas and fills it with the background colour.
    pub fn reset_buffer(&self, buffer: &mut PixelBuffer) {
        let wide = (self.size.width * self.pixel_ratio).round() as u32;
        let high = (self.size.height * self.pixel_ratio).round() as u32;
        buffer.reset((wide, high), self.pixel_ratio, self.rgb_of(PaletteColour::Background));
    }

    /// Copies a pixel buffer to the canvas.
    pub fn put_buffer(&self, buffer: &PixelBuffer) {
        if let Some(image) = buffer.to_image_data() {
            // This fails only for an image whose buffer is detached.
            let _ = self.context.put_image_data(&image, 0.0, 0.0);
        }
    }

    /// Returns the RGB components of a colour in the current theme.
    pub fn rgb_of(&self, ink: PaletteColour) -> Rgb {
        let text = ink.hex(self.theme);
        let part = |at: usize| u8::from_str_radix(text.get(at..at + 2).unwrap_or("00"), 16);
        [part(1).unwrap_or(0), part(3).unwrap_or(0), part(5).unwrap_or(0)]
    }
}
