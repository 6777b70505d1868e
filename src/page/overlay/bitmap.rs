//! A software rasterizer for discs, circles and bars, used to draw many nodes as one image.
//!
//! A browser cannot draw thousands of canvas strokes per frame. These shapes are blended into a
//! byte buffer, which is copied to the canvas at once.

use bivalent_draw::Point;
use wasm_bindgen::Clamped;
use web_sys::ImageData;

/// A colour as its red, green and blue components.
pub type Rgb = [u8; 3];

/// The opacity of one node drawn as a single pixel. Several nodes on the same pixel make it darker.
const POINT_OPACITY: f64 = 0.65;

/// An RGBA image in device pixels. Drawing methods take coordinates in CSS pixels.
#[derive(Default)]
pub struct PixelBuffer {
    bytes: Vec<u8>,
    /// The width and height, in device pixels.
    width: usize,
    height: usize,
    /// The number of device pixels per CSS pixel.
    pixel_ratio: f64,
}

impl PixelBuffer {
    /// Resizes the buffer to the given device pixels and fills it with a colour, reusing its
    /// memory.
    pub fn reset(&mut self, (width, high): (u32, u32), pixel_ratio: f64, [red, green, blue]: Rgb) {
        (self.width, self.height, self.pixel_ratio) = (width as usize, high as usize, pixel_ratio);
        self.bytes.resize(self.width * self.height * 4, 0);
        let Some(first) = self.bytes.first_chunk_mut() else { return };
        *first = [red, green, blue, u8::MAX];
        let mut laid = first.len();
        while laid < self.bytes.len() {
            let next = laid.min(self.bytes.len() - laid);
            self.bytes.copy_within(..next, laid);
            laid += next;
        }
    }

    pub fn draw_pixel(&mut self, Point { x, y }: Point, colour: Rgb) {
        let (x, y) = (x * self.pixel_ratio, y * self.pixel_ratio);
        if x >= 0.0 && y >= 0.0 && x < self.width as f64 && y < self.height as f64 {
            self.blend(x as usize, y as usize, colour, POINT_OPACITY);
        }
    }

    pub fn draw_disc(&mut self, at: Point, radius: f64, colour: Rgb) {
        self.annulus(at, (f64::NEG_INFINITY, radius), colour);
    }

    /// Draws the outline of a circle of any radius.
    pub fn draw_circle(&mut self, at: Point, radius: f64, width: f64, colour: Rgb) {
        self.annulus(at, (radius - width / 2.0, radius + width / 2.0), colour);
    }

    /// Fills the area between two concentric circles, with one or two spans per row.
    fn annulus(&mut self, Point { x, y }: Point, (inner, outer): (f64, f64), colour: Rgb) {
        let [x, y, inner, outer] = [x, y, inner, outer].map(|length| length * self.pixel_ratio);
        for row in pixel_range(y - outer - 0.5, y + outer + 0.5, self.height) {
            let beside = row as f64 + 0.5 - y;
            let half = |radius: f64| (radius * radius - beside * beside).max(0.0).sqrt();
            let edge = half(outer + 0.5);
            let hole = half((inner - 0.5).max(0.0));
            let left = pixel_range(x - edge, x - hole, self.width);
            let right = pixel_range(x + hole, x + edge, self.width);
            let right = right.start.max(left.end)..right.end;
            for column in left.chain(right) {
                let along = column as f64 + 0.5 - x;
                let distance = (along * along + beside * beside).sqrt();
                let covered = (outer - distance + 0.5).min(distance - inner + 0.5);
                self.blend(column, row, colour, covered);
            }
        }
    }

    /// Draws a straight line with flat ends.
    pub fn draw_line(&mut self, from: Point, to: Point, width: f64, colour: Rgb) {
        let [ax, ay, bx, by, width] =
            [from.x, from.y, to.x, to.y, width].map(|at| at * self.pixel_ratio);
        let length = (bx - ax).hypot(by - ay).max(f64::MIN_POSITIVE);
        let (dx, dy) = ((bx - ax) / length, (by - ay) / length);
        let half = width / 2.0 + 0.5;
        for row in pixel_range(ay.min(by) - half, ay.max(by) + half, self.height) {
            for column in pixel_range(ax.min(bx) - half, ax.max(bx) + half, self.width) {
                let (x, y) = (column as f64 + 0.5 - ax, row as f64 + 0.5 - ay);
                let along = x * dx + y * dy;
                let beside = (x * dy - y * dx).abs();
                let end = (along.min(length - along) + 0.5).clamp(0.0, 1.0);
                self.blend(column, row, colour, end * (half - beside).min(1.0));
            }
        }
    }

    /// Draws a rectangle's outline, one CSS pixel wide.
    pub fn draw_rectangle(&mut self, low: Point, high: Point, colour: Rgb) {
        let corners = [low, Point::new(high.x, low.y), high, Point::new(low.x, high.y)];
        for (nth, corner) in corners.iter().enumerate() {
            self.draw_line(*corner, corners[(nth + 1) % corners.len()], 1.0, colour);
        }
    }

    /// Blends `colour` into a pixel with opacity `part`, from 0 to 1.
    fn blend(&mut self, column: usize, row: usize, colour: Rgb, part: f64) {
        if part <= 0.0 {
            return;
        }
        let part = (part.min(1.0) * 256.0) as u32;
        let at = (row * self.width + column) * 4;
        if let Some(bytes) = self.bytes.get_mut(at..at + 3) {
            for (byte, ink) in bytes.iter_mut().zip(colour) {
                *byte = ((u32::from(*byte) * (256 - part) + u32::from(ink) * part) >> 8) as u8;
            }
        }
    }

    /// Returns the buffer as `ImageData`.
    pub fn to_image_data(&self) -> Option<ImageData> {
        let width = self.width as u32;
        let high = self.height as u32;
        ImageData::new_with_u8_clamped_array_and_sh(Clamped(&self.bytes), width, high).ok()
    }
}

/// Returns the pixel indices that cover `from` to `to`, clamped to `0..count`.
fn pixel_range(from: f64, to: f64, count: usize) -> std::ops::Range<usize> {
    from.max(0.0) as usize..(to.ceil().max(0.0) as usize).min(count)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAPER: Rgb = [250, 250, 250];
    const INK: Rgb = [10, 10, 10];

    fn blank_buffer(pixel_ratio: f64) -> PixelBuffer {
        let mut buffer = PixelBuffer::default();
        buffer.reset((60, 40), pixel_ratio, PAPER);
        buffer
    }

    /// Returns the drawn area, in device pixels.
    fn drawn_area(buffer: &PixelBuffer) -> f64 {
        let dark = |dot: &[u8]| f64::from(PAPER[0] - dot[0]) / f64::from(PAPER[0] - INK[0]);
        buffer.bytes.chunks(4).map(dark).sum()
    }

    fn red(buffer: &PixelBuffer, column: usize, row: usize) -> u8 {
        buffer.bytes[(row * buffer.width + column) * 4]
    }

    #[test]
    fn reset_buffer_is_blank_and_opaque() {
        let mut buffer = blank_buffer(1.0);
        buffer.draw_disc(Point::new(30.0, 20.0), 9.0, INK);
        buffer.reset((60, 40), 1.0, PAPER);
        assert!(buffer.bytes.chunks(4).all(|dot| dot == [250, 250, 250, 255]));
    }

    #[test]
    fn disc_circle_and_bar_have_the_expected_area() {
        for pixel_ratio in [1.0, 1.5, 2.0] {
            let area = |draw: &dyn Fn(&mut PixelBuffer)| {
                let mut buffer = blank_buffer(pixel_ratio);
                draw(&mut buffer);
                drawn_area(&buffer) / pixel_ratio / pixel_ratio
            };
            let pi = std::f64::consts::PI;
            let cases = [
                (area(&|buffer| buffer.draw_disc(Point::new(10.3, 9.6), 4.0, INK)), pi * 16.0),
                (
                    area(&|buffer| buffer.draw_circle(Point::new(12.0, 9.0), 6.0, 1.0, INK)),
                    pi * 12.0,
                ),
                (
                    area(&|buffer| {
                        buffer.draw_line(Point::new(4.0, 3.0), Point::new(14.0, 12.0), 2.5, INK)
                    }),
                    181_f64.sqrt() * 2.5,
                ),
            ];
            for (nth, (found, right)) in cases.into_iter().enumerate() {
                assert!((found - right).abs() < right * 0.06, "{nth}: {found} for {right}");
            }
        }
    }

    #[test]
    fn huge_circle_draws_only_its_visible_part() {
        let mut buffer = blank_buffer(1.0);
        buffer.draw_circle(Point::new(30.0, 1e7 + 20.0), 1e7, 1.0, INK);
        assert!((drawn_area(&buffer) - 60.0).abs() < 2.0, "{}", drawn_area(&buffer));
        assert!((0..60).all(|column| red(&buffer, column, 5) == PAPER[0]));
    }

    #[test]
    fn shapes_outside_the_buffer_are_clipped() {
        let mut buffer = blank_buffer(1.0);
        for at in [
            Point::new(-1.0, 20.0),
            Point::new(60.0, 20.0),
            Point::new(30.0, -0.5),
            Point::new(30.0, 40.0),
        ] {
            buffer.draw_pixel(at, INK);
        }
        buffer.draw_disc(Point::new(-50.0, 20.0), 9.0, INK);
        buffer.draw_line(Point::new(100.0, 100.0), Point::new(300.0, 90.0), 3.0, INK);
        assert!(drawn_area(&buffer).abs() < 0.001);
    }

    #[test]
    fn overlapping_points_are_darker() {
        let mut buffer = blank_buffer(1.0);
        buffer.draw_pixel(Point::new(5.5, 5.5), INK);
        let one = red(&buffer, 5, 5);
        buffer.draw_pixel(Point::new(5.5, 5.5), INK);
        assert!(red(&buffer, 5, 5) < one && one < PAPER[0]);
    }
}
