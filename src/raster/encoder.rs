//! Encodes a sequence of SVG frames as a GIF.
//!
//! All frames share one palette. Each stores only the rectangle that changed, with its unchanged
//! pixels transparent. Memory holds the last two frames and the compressed output.

use crate::palette::{Palette, Rgb, TRANSPARENT};
use crate::selection::{BYTE_LIMIT, FRAME_LIMIT};
use crate::{RgbImage, TOO_LARGE, find_missing_glyphs, parse_svg, render_tiles};
use gif::{Encoder, Frame, Repeat};
use std::error::Error;

/// The number of pixels per SVG unit, which keeps small text sharp on dense screens.
const SCALE: f32 = 1.5;
/// The maximum width and height, in pixels.
const MAX_SIDE: usize = 4096;
/// The maximum size of the compressed frames, in bytes.
const MAX_BYTES: usize = 50_000_000;
/// The shortest delay that browsers respect, in hundredths of a second.
const MIN_DELAY: u16 = 2;

/// An encoded animation.
pub struct GifImage {
    /// The bytes of a GIF file.
    pub gif: Vec<u8>,
    /// The characters that the font lacks, each listed once. They are drawn as boxes.
    pub missing: String,
    pub frames: usize,
    /// The number of steps that have no frame of their own.
    pub merged: usize,
}

impl GifImage {
    /// True if the file has too many frames or bytes for some sites.
    pub fn exceeds_limits(&self) -> bool {
        self.frames >= FRAME_LIMIT || self.gif.len() >= BYTE_LIMIT
    }
}

/// Builds a GIF frame by frame.
#[derive(Default)]
pub struct GifEncoder {
    palette: Palette,
    previous: Option<RgbImage>,
    /// The frames so far, already compressed. They are written once the palette is complete.
    frames: Vec<Frame<'static>>,
    missing: Vec<String>,
    merged: usize,
}

impl GifEncoder {
    /// Adds a frame that is shown for `milliseconds`. The SVG must paint its own background.
    ///
    /// # Errors
    /// Returns an error if `svg` is invalid, too large, or differs in size from the first frame, or
    /// if the file would exceed 50 MB.
    pub fn add_frame(&mut self, svg: &str, milliseconds: u32) -> Result<(), Box<dyn Error>> {
        let image = self.render(svg)?;
        let changes = self.changes(&image);
        self.frames.extend(changes);
        self.prolong(milliseconds);
        self.previous = Some(image);
        if self.sizes().iter().sum::<usize>() > MAX_BYTES {
            return Err("it would be larger than 50 MB".into());
        }
        Ok(())
    }

    /// Leaves out a frame, and shows the previous one for its duration.
    pub fn merge_frame(&mut self, milliseconds: u32) {
        self.merged += 1;
        self.prolong(milliseconds);
    }

    fn prolong(&mut self, milliseconds: u32) {
        let delay = u16::try_from(milliseconds / 10).unwrap_or(u16::MAX).max(MIN_DELAY);
        if let Some(last) = self.frames.last_mut() {
            last.delay = last.delay.saturating_add(delay);
        }
    }

    /// Returns the number of bytes that each frame takes in the file.
    pub fn sizes(&self) -> Vec<usize> {
        // A frame has a header, and a length before every 255 bytes.
        self.frames.iter().map(|frame| 24 + frame.buffer.len() + frame.buffer.len() / 255).collect()
    }

    /// Returns the file, which loops forever.
    ///
    /// # Errors
    /// Returns an error if there are no frames.
    pub fn finish(self) -> Result<GifImage, Box<dyn Error>> {
        let RgbImage { width, height, .. } = self.previous.ok_or("it has no frames")?;
        let mut encoder =
            Encoder::new(Vec::new(), width as u16, height as u16, self.palette.bytes())?;
        encoder.set_repeat(Repeat::Infinite)?;
        for frame in &self.frames {
            encoder.write_lzw_pre_encoded_frame(frame)?;
        }
        let (frames, merged) = (self.frames.len(), self.merged);
        Ok(GifImage { gif: encoder.into_inner()?, missing: self.missing.concat(), frames, merged })
    }

    fn render(&mut self, svg: &str) -> Result<RgbImage, Box<dyn Error>> {
        let tree = parse_svg(svg)?;
        let pixels = |length: f32| (length * SCALE).max(1.0) as usize;
        let size = (pixels(tree.size().width()), pixels(tree.size().height()));
        if size.0.max(size.1) > MAX_SIDE {
            return Err(TOO_LARGE.into());
        }
        if self.previous.as_ref().is_some_and(|image| (image.width, image.height) != size) {
            return Err("its frames differ in size".into());
        }
        find_missing_glyphs(tree.root(), &mut self.missing);
        self.missing.sort();
        self.missing.dedup();
        Ok(render_tiles(&tree, SCALE, size.0, size.1)?)
    }

    /// Returns the compressed rectangle in which `image` differs from the previous frame, if any.
    fn changes(&mut self, image: &RgbImage) -> Option<Frame<'static>> {
        let changed = changed_pixels(self.previous.as_ref(), image);
        let (top, bottom) = (changed.first()?.1, changed.last()?.1);
        let left = changed.iter().map(|(x, ..)| *x).min()?;
        let right = changed.iter().map(|(x, ..)| *x).max()?;
        let (width, height) = (right - left + 1, bottom - top + 1);
        self.palette.extend(changed.iter().map(|(.., colour)| *colour));
        let mut indices = vec![TRANSPARENT; usize::from(width) * usize::from(height)];
        for (x, y, colour) in changed {
            let at = usize::from(y - top) * usize::from(width) + usize::from(x - left);
            indices[at] = self.palette.index(colour);
        }
        let mut frame = Frame::from_indexed_pixels(width, height, indices, Some(TRANSPARENT));
        (frame.left, frame.top) = (left, top);
        frame.make_lzw_pre_encoded();
        Some(frame)
    }
}

/// Returns the column, row and colour of each pixel that differs from `before`, row by row.
fn changed_pixels(before: Option<&RgbImage>, image: &RgbImage) -> Vec<(u16, u16, Rgb)> {
    let length = image.width * 3;
    let mut changed = Vec::new();
    for (y, row) in image.colours.chunks(length).enumerate() {
        let old = before.map_or(&[][..], |before| &before.colours[y * length..][..length]);
        if old == row {
            continue;
        }
        let old = old.as_chunks::<3>().0;
        let pixels = row.as_chunks::<3>().0.iter().enumerate();
        let new = pixels.filter(|(x, colour)| old.get(*x) != Some(colour));
        changed.extend(new.map(|(x, colour)| (x as u16, y as u16, *colour)));
    }
    changed
}

#[cfg(test)]
mod tests {
    use super::*;

    fn svg(body: &str) -> String {
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"40\" height=\"20\" \
             font-family=\"sans-serif\"><path fill=\"#fbfaf7\" d=\"M0 0H40V20H0z\"/>{body}</svg>"
        )
    }

    #[test]
    fn frames_store_only_their_changes_and_equal_frames_merge() {
        let square = svg("<path fill=\"#5a3fa8\" d=\"M10 4h10v10h-10z\"/>");
        let mut encoder = GifEncoder::default();
        for (frame, milliseconds) in [(&svg(""), 100), (&square, 200), (&square, 3000)] {
            encoder.add_frame(frame, milliseconds).unwrap();
        }
        let file = encoder.finish().unwrap().gif;
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let frames = options.read_info(&file[..]).unwrap().into_iter().map(|frame| {
            let Frame { left, top, width, height, delay, palette, buffer, .. } = frame.unwrap();
            assert_eq!(palette, None);
            ([left, top, width, height], delay, buffer[..4].to_vec())
        });
        assert_eq!(
            frames.collect::<Vec<_>>(),
            [
                ([0, 0, 60, 30], 10, vec![0xfb, 0xfa, 0xf7, 0xff]),
                ([15, 6, 15, 15], 320, vec![0x5a, 0x3f, 0xa8, 0xff])
            ]
        );
    }

    #[test]
    fn missing_characters_are_listed_once() {
        let mut encoder = GifEncoder::default();
        for _ in 0..2 {
            encoder.add_frame(&svg("<text y=\"12\">北京 한 한</text>"), 100).unwrap();
        }
        assert_eq!(encoder.finish().unwrap().missing, "한");
    }

    #[test]
    fn frames_must_exist_and_fit() {
        let mut encoder = GifEncoder::default();
        assert!(encoder.add_frame(&svg("").replace("\"40\"", "\"4000\""), 100).is_err());
        encoder.add_frame(&svg(""), 100).unwrap();
        assert!(encoder.add_frame(&svg("").replace("\"40\"", "\"50\""), 100).is_err());
        assert!(GifEncoder::default().finish().is_err());
    }
}
