//! Encodes a sequence of images as a GIF.
//!
//! All frames share one palette. Each stores only the rectangle that changed, with its unchanged
//! pixels transparent. Memory holds the last two frames and the compressed output.

use crate::RgbImage;
use crate::palette::{Palette, Rgb, TRANSPARENT};
use crate::selection::{BYTE_LIMIT, FRAME_LIMIT};
use gif::{Encoder, Frame, Repeat};
use std::error::Error;

/// The maximum size of the compressed frames, in bytes.
const MAX_BYTES: usize = 50_000_000;
/// The shortest delay that browsers respect, in hundredths of a second.
const MIN_DELAY: u16 = 2;
/// The number of unchanged rows from which the changes above and below them become two frames.
const MIN_GAP: u16 = 300;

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
    /// True if the file stays within the limit of frames even with two for each step.
    may_split: bool,
    palette: Palette,
    previous: RgbImage,
    /// The frames so far, already compressed. They are written once the palette is complete.
    frames: Vec<Frame<'static>>,
    /// The number of bytes that each drawn step takes in the file.
    sizes: Vec<usize>,
    merged: usize,
}

impl GifEncoder {
    /// Creates an encoder that will be given at most `steps` images.
    pub fn new(steps: usize) -> Self {
        Self { may_split: 2 * steps < FRAME_LIMIT, ..Self::default() }
    }

    /// Adds a frame that is shown for `milliseconds`. All frames must have the same size.
    ///
    /// # Errors
    /// Returns an error if the file would exceed 50 MB.
    pub(crate) fn add_frame(
        &mut self,
        image: &RgbImage,
        milliseconds: u32,
    ) -> Result<(), Box<dyn Error>> {
        // A tall diagram changes at its newest arrow and in its caption. Compressing all the rows
        // between them would take most of the time.
        let changed = changed_pixels(&self.previous, image);
        let gap = changed.array_windows().position(|[above, below]| below.1 - above.1 > MIN_GAP);
        let split = gap.filter(|_| self.may_split).map_or(0, |last_above| last_above + 1);
        let (upper, lower) = changed.split_at(split);

        let (first, mut remaining) = (self.frames.len(), milliseconds);
        if let Some(frame) = self.compress(upper) {
            self.frames.push(Frame { delay: MIN_DELAY, ..frame });
            remaining = remaining.saturating_sub(10 * u32::from(MIN_DELAY));
        }
        let frame = self.compress(lower);
        self.frames.extend(frame);
        self.prolong(remaining);

        if self.frames.len() > first {
            // A frame has a header, and a length before every 255 bytes.
            let size = |frame: &Frame| 24 + frame.buffer.len() + frame.buffer.len() / 255;
            self.sizes.push(self.frames[first..].iter().map(size).sum());
        }
        (self.previous.width, self.previous.height) = (image.width, image.height);
        self.previous.colours.clone_from(&image.colours);
        if self.sizes.iter().sum::<usize>() > MAX_BYTES {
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

    pub fn sizes(&self) -> &[usize] {
        &self.sizes
    }

    /// Returns the file, which loops forever. `missing` has the characters that the font lacks.
    ///
    /// # Errors
    /// Returns an error if the frames cannot be encoded.
    pub fn finish(self, missing: String) -> Result<GifImage, Box<dyn Error>> {
        let RgbImage { width, height, .. } = self.previous;
        let mut encoder =
            Encoder::new(Vec::new(), width as u16, height as u16, self.palette.bytes())?;
        encoder.set_repeat(Repeat::Infinite)?;
        for frame in &self.frames {
            encoder.write_lzw_pre_encoded_frame(frame)?;
        }
        let (frames, merged) = (self.frames.len(), self.merged);
        Ok(GifImage { gif: encoder.into_inner()?, missing, frames, merged })
    }

    /// Returns the compressed rectangle around some changed pixels, if there are any.
    fn compress(&mut self, changed: &[(u16, u16, Rgb)]) -> Option<Frame<'static>> {
        let (top, bottom) = (changed.first()?.1, changed.last()?.1);
        let left = changed.iter().map(|(x, ..)| *x).min()?;
        let right = changed.iter().map(|(x, ..)| *x).max()?;
        let (width, height) = (right - left + 1, bottom - top + 1);
        self.palette.extend(changed.iter().map(|(.., colour)| *colour));
        let mut indices = vec![TRANSPARENT; usize::from(width) * usize::from(height)];
        for &(x, y, colour) in changed {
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
fn changed_pixels(before: &RgbImage, image: &RgbImage) -> Vec<(u16, u16, Rgb)> {
    let length = image.width * 3;
    let mut changed = Vec::new();
    for (y, row) in image.colours.chunks(length).enumerate() {
        let old = before.colours.get(y * length..(y + 1) * length).unwrap_or_default();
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
    use crate::encode_gif;
    use gif::Frame;

    #[test]
    fn distant_changes_become_two_frames_that_last_as_long_as_one() {
        let svg = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"40\" height=\"400\" \
                   data-durations=\"80 500\" data-poster=\"0\">\n\
                   <path fill=\"#fff\" d=\"M0 0H40V400H0z\"/>\n\
                   <g class=\"f1-2\"><path d=\"M0 0h2v2H0zM0 398h2v2H0z\"/></g>\n</svg>\n";
        let file = encode_gif(svg, &mut |_, _| {}).unwrap().gif;
        let frames = gif::DecodeOptions::new().read_info(&file[..]).unwrap().into_iter();
        let frames = frames.map(Result::unwrap).map(|it| (it.top, it.height, it.delay));
        assert_eq!(frames.collect::<Vec<_>>(), [(0, 600, 10), (0, 3, 2), (597, 3, 48)]);
    }

    #[test]
    fn frames_store_only_their_changes_and_equal_frames_merge() {
        let svg = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"40\" height=\"20\" \
                   data-durations=\"80 200 3000\" data-poster=\"0\">\n\
                   <path fill=\"#fbfaf7\" d=\"M0 0H40V20H0z\"/>\n\
                   <g class=\"f1-3\"><path fill=\"#5a3fa8\" d=\"M10 4h10v10h-10z\"/></g>\n</svg>\n";
        let file = encode_gif(svg, &mut |_, _| {}).unwrap().gif;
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
}
