//! Splits an animated SVG export into its frames, and converts it to a GIF.
//!
//! The format is defined in `src/playground/export/animation.rs`.

use crate::encoder::{GifEncoder, GifImage};
use std::error::Error;
use std::ops::Range;

/// The duration of the extra first frame, in milliseconds.
const COVER_DURATION: u32 = 20;

/// A parsed animated SVG.
pub struct Animation<'a> {
    /// The duration of each frame, in milliseconds.
    pub durations: Vec<u32>,
    /// The lines of markup, each with the frames that contain it.
    lines: Vec<(Range<usize>, &'a str)>,
}

impl<'a> Animation<'a> {
    /// Parses an animated SVG export. Returns `None` for any other text.
    pub fn parse(svg: &'a str) -> Option<Self> {
        let (_, durations) = svg.lines().next()?.split_once(" data-durations=\"")?;
        let durations = durations.split('"').next()?.split(' ').map(|it| it.parse().ok());
        let lines = svg.lines().filter(|line| !line.starts_with("<style>"));
        let lines = lines.map(|line| animated_group(line).unwrap_or((0..usize::MAX, line)));
        Some(Self { durations: durations.collect::<Option<_>>()?, lines: lines.collect() })
    }

    /// Returns one frame as a still SVG.
    pub fn frame(&self, index: usize) -> String {
        let shown = self.lines.iter().filter(|(frames, _)| frames.contains(&index));
        shown.map(|(_, markup)| *markup).collect()
    }
}

/// Returns the frames and the content of a line that only some frames contain.
fn animated_group(line: &str) -> Option<(Range<usize>, &str)> {
    let (frames, rest) = line.strip_prefix("<g class=\"f")?.split_once('"')?;
    let (start, end) = frames.split_once('-')?;
    let content = rest.split_once('>')?.1.strip_suffix("</g>")?;
    Some((start.parse().ok()?..end.parse().ok()?, content))
}

/// Converts an animated SVG export to a GIF. `progress` receives the number of finished frames and
/// the number of all frames.
///
/// # Errors
/// Returns an error if `svg` is not such an export or is too large.
pub fn encode_gif(
    svg: &str,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<GifImage, Box<dyn Error>> {
    // The font's curly quotes are as wide as a Chinese character, which would split English words.
    let svg = match svg.lines().next().is_some_and(|root| root.contains(" lang=\"en\"")) {
        true => svg.replace(['‘', '’'], "'").replace(['“', '”'], "&quot;"),
        false => svg.to_owned(),
    };
    let animation = Animation::parse(&svg).ok_or("it is not an animation")?;
    let count = animation.durations.len();
    let mut encoder = GifEncoder::default();
    // Thumbnails and paused GIFs show the first frame, and a run starts empty. So the last frame
    // also comes first, which is not noticeable in a loop.
    encoder.add_frame(&animation.frame(count - 1), COVER_DURATION)?;
    for (index, duration) in animation.durations.iter().enumerate() {
        encoder.add_frame(&animation.frame(index), *duration)?;
        progress(index + 1, count);
    }
    encoder.finish()
}
