//! Rasterizes SVG to PNG and GIF, with identical bytes on every machine.
//!
//! No system resources are used: text is drawn with the embedded font in `font/`. Floating-point
//! results agree everywhere except for cosines, which each system library rounds differently. The
//! renderer uses them in two cases, and both are avoided. One is a curve clipped at the image's
//! edge, so the image is drawn in tiles with a margin that is discarded. The other is a curve
//! thinner than a pixel, so drawings are never scaled down much.
//!
//! The command line links this crate directly. The page loads it as a separate WebAssembly module
//! (`main.rs`) on the first such export, because it is larger than the rest of the page.

mod animation;
mod encoder;
mod font;
mod painter;
mod palette;
mod selection;

pub use animation::{Animation, encode_gif};
pub use encoder::GifImage;

use font::EmbeddedFont;
use resvg::tiny_skia::{Color, Pixmap, Transform};
use resvg::usvg::{Group, Node, Options, Resolvers, Tree};
use std::error::Error;
use std::ops::Range;

/// The maximum number of pixels in an image. Each takes three bytes until the file is encoded.
const MAX_PIXELS: f32 = 33_554_432.0;
/// The lowest scale to which a drawing is reduced to fit `MAX_PIXELS`. Its thinnest curves are then
/// one pixel wide.
const MIN_SCALE: f32 = 1.05;
/// The width and height of a tile, and the margin around it, which is large enough for any glyph or
/// circle. The renderer would itself tile images that are 8,192 pixels wide.
const TILE: (usize, usize) = (8000, 1024);
const MARGIN: usize = 64;

/// The error message for an image that is too large.
const TOO_LARGE: &str = "it would have too many pixels";

/// A rasterized image.
pub struct PngImage {
    /// The bytes of a PNG file.
    pub png: Vec<u8>,
    /// The number of characters that the font lacks. Each is drawn as a box.
    pub missing: usize,
}

/// Rasterizes an SVG that paints its own background. It is scaled by `scale`, or by less if it
/// would have too many pixels.
///
/// # Errors
/// Returns an error if `svg` is invalid or too large.
pub fn rasterize(svg: &str, scale: f32) -> Result<PngImage, Box<dyn Error>> {
    let tree = parse_svg(svg)?;
    let width = tree.size().width();
    let height = tree.size().height();
    let most = (MAX_PIXELS / (width * height)).sqrt();
    if most < scale.min(MIN_SCALE) {
        return Err(TOO_LARGE.into());
    }
    let scale = scale.min(most);
    let pixels = |length: f32| (length * scale).max(1.0) as usize;
    let mut canvas = RgbImage::new(pixels(width), pixels(height));
    canvas.render(&[&tree], scale, 0..canvas.height)?;
    let mut missing = Vec::new();
    find_missing_glyphs(tree.root(), &mut missing);
    Ok(PngImage { png: canvas.png()?, missing: missing.len() })
}

fn parse_svg(svg: &str) -> Result<Tree, resvg::usvg::Error> {
    let resolvers = Resolvers { font: &EmbeddedFont, ..Resolvers::default() };

    // The font's curly quotes are as wide as a Chinese character, which would split English words.
    let is_english = svg.lines().next().is_some_and(|root| root.contains(" xml:lang=\"en\""));
    let svg = match is_english {
        true => &svg.replace(['‘', '’'], "'").replace(['“', '”'], "&quot;"),
        false => svg,
    };
    Tree::from_str(svg, &Options::default(), &resolvers)
}

/// An RGB image with three bytes per pixel, in row-major order.
#[derive(Default)]
struct RgbImage {
    width: usize,
    height: usize,
    colours: Vec<u8>,
}

impl RgbImage {
    fn new(width: usize, height: usize) -> Self {
        Self { width, height, colours: vec![0; width * height * 3] }
    }

    /// Encodes the image as PNG. The page and the command line must produce the same bytes, but the
    /// `png` crate's default compressor depends on the `flate2` features that other crates enable.
    /// So its fast output is recompressed.
    fn png(&self) -> Result<Vec<u8>, png::EncodingError> {
        /// The bytes before the image data (signature, IHDR, head of IDAT) and after it (checksum, IEND).
        const FRAME: (usize, usize) = (8 + 25 + 8, 4 + 12);
        const LEVEL: u8 = 6;
        let mut fast = Vec::new();
        let mut bytes = Vec::new();
        self.writer(&mut fast)?.write_image_data(&self.colours)?;
        let rows =
            miniz_oxide::inflate::decompress_to_vec_zlib(&fast[FRAME.0..fast.len() - FRAME.1])
                .map_err(|_| std::io::Error::from(std::io::ErrorKind::InvalidData))?;
        let data = miniz_oxide::deflate::compress_to_vec_zlib(&rows, LEVEL);
        self.writer(&mut bytes)?.write_chunk(png::chunk::IDAT, &data)?;
        Ok(bytes)
    }

    fn writer<'a>(
        &self,
        bytes: &'a mut Vec<u8>,
    ) -> Result<png::Writer<&'a mut Vec<u8>>, png::EncodingError> {
        let mut encoder = png::Encoder::new(bytes, self.width as u32, self.height as u32);
        encoder.set_color(png::ColorType::Rgb);
        encoder.set_deflate_compression(png::DeflateCompression::FdeflateUltraFast);
        encoder.write_header()
    }

    /// Replaces some rows of the image by those of `trees`, which are painted in order.
    fn render(
        &mut self,
        trees: &[&Tree],
        scale: f32,
        rows: Range<usize>,
    ) -> Result<(), &'static str> {
        let rows = rows.start..rows.end.min(self.height);
        let side = |length: usize| (length + 2 * MARGIN) as u32;
        let tile = Pixmap::new(side(self.width.min(TILE.0)), side(rows.len().min(TILE.1)));
        let mut tile = tile.ok_or(TOO_LARGE)?;

        for top in rows.clone().step_by(TILE.1) {
            for left in (0..self.width).step_by(TILE.0) {
                let (x, y) = (MARGIN as f32 - left as f32, MARGIN as f32 - top as f32);
                let place = Transform::from_scale(scale, scale).post_translate(x, y);
                tile.fill(Color::TRANSPARENT);
                for tree in trees {
                    resvg::render(tree, place, &mut tile.as_mut());
                }
                self.copy_tile(&tile, left, top..rows.end.min(top + TILE.1));
            }
        }
        Ok(())
    }

    /// Copies a tile into some rows of the image, without its margin.
    fn copy_tile(&mut self, tile: &Pixmap, left: usize, rows: Range<usize>) {
        let right = (left + TILE.0).min(self.width);
        for (tile_row, y) in (MARGIN..).zip(rows) {
            let from = tile_row * tile.width() as usize + MARGIN;
            let row = &tile.pixels()[from..from + right - left];
            let colours = &mut self.colours.as_chunks_mut().0[y * self.width + left..];
            for (colour, pixel) in colours.iter_mut().zip(row) {
                *colour = [pixel.red(), pixel.green(), pixel.blue()];
            }
        }
    }
}

/// Appends the characters in a group that the font lacks to `missing`, one entry per glyph.
fn find_missing_glyphs(group: &Group, missing: &mut Vec<String>) {
    for node in group.children() {
        match node {
            Node::Group(group) => find_missing_glyphs(group, missing),
            Node::Text(text) => {
                let glyphs = text.layouted().iter().flat_map(|span| &span.positioned_glyphs);
                let boxes = glyphs.filter(|glyph| glyph.id.0 == 0);
                missing.extend(boxes.map(|glyph| glyph.text.clone()));
            }
            Node::Path(_) | Node::Image(_) => {}
        }
    }
}
