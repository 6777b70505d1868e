//! Splits an animated SVG export into its frames, and converts it to a GIF.
//!
//! The format is defined in `src/playground/export/animation.rs`.

use crate::encoder::{GifEncoder, GifImage};
use crate::painter::Painter;
use crate::selection::FrameSelection;
use std::collections::BTreeSet;
use std::error::Error;
use std::ops::Range;

/// The duration of the extra first frame, in milliseconds.
const COVER_DURATION: u32 = 20;

/// A parsed animated SVG.
pub struct Animation<'a> {
    /// The duration of each frame, in milliseconds.
    pub durations: Vec<u32>,
    /// The frames at which a caption appears.
    pub stops: Vec<usize>,
    /// The frame that stands for all; `None` for the last.
    poster: Option<usize>,
    /// The opening tag.
    root: &'a str,
    /// The patterns of all frames, which any layer may use.
    definitions: String,
    /// The lines of markup inside the root, each with the frames that contain it.
    pub(crate) layers: Vec<(Range<usize>, &'a str)>,
}

impl<'a> Animation<'a> {
    /// Parses an animated SVG export. Returns `None` for any other text.
    pub fn parse(svg: &'a str) -> Option<Self> {
        let root = svg.lines().next()?;
        let attribute = |name: &str| root.split_once(&format!(" {name}=\""))?.1.split('"').next();
        let durations = attribute("data-durations")?.split(' ').map(|it| it.parse().ok());
        let stops = attribute("data-stops").unwrap_or_default().split(' ');
        let stops = stops.filter_map(|stop| stop.parse().ok()).collect();
        let poster = attribute("data-poster").and_then(|frame| frame.parse().ok());

        let body = svg[root.len()..].trim().strip_suffix("</svg>")?;
        let lines = body.lines().filter(|line| !line.starts_with("<style>"));
        let layers = lines.map(|line| animated_group(line).unwrap_or((0..usize::MAX, line)));
        let definitions = body.split("<defs>").skip(1).filter_map(|it| it.split_once("</defs>"));
        let definitions: BTreeSet<&str> = definitions.map(|(content, _)| content).collect();

        Some(Self {
            durations: durations.collect::<Option<_>>()?,
            stops,
            poster,
            root,
            definitions: definitions.into_iter().collect(),
            layers: layers.collect(),
        })
    }

    /// Returns one frame as a still SVG.
    pub fn frame(&self, index: usize) -> String {
        let shown = self.layers.iter().filter(|(frames, _)| frames.contains(&index));
        let body: String = shown.map(|(_, markup)| *markup).collect();
        format!("{}{body}</svg>", self.root)
    }

    /// Returns an SVG that draws only the markup of one layer.
    pub(crate) fn document(&self, markup: &str) -> String {
        format!("{}<defs>{}</defs>{markup}</svg>", self.root, self.definitions)
    }
}

/// Returns the frames and the content of a line that only some frames contain.
fn animated_group(line: &str) -> Option<(Range<usize>, &str)> {
    let (frames, rest) = line.strip_prefix("<g class=\"f")?.split_once('"')?;
    let (start, end) = frames.split_once('-')?;
    let content = rest.split_once('>')?.1.strip_suffix("</g>")?;
    Some((start.parse().ok()?..end.parse().ok()?, content))
}

/// Converts an animated SVG export to a GIF, and merges steps if it would be too long or too large.
/// `progress` receives the number of finished frames and the number of all frames.
///
/// # Errors
/// Returns an error if `svg` is not such an export or is too large.
pub fn encode_gif(
    svg: &str,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<GifImage, Box<dyn Error>> {
    let animation = Animation::parse(svg).ok_or("it is not an animation")?;
    let count = animation.durations.len();
    let mut painter = Painter::new(&animation)?;
    let mut encoder = GifEncoder::new(count + 1);
    // Thumbnails and paused GIFs show the first frame, and a run starts empty. So the poster
    // also comes first, which is not noticeable in a loop.
    encoder.add_frame(painter.paint(animation.poster.unwrap_or(count - 1))?, COVER_DURATION)?;
    let mut selection = FrameSelection::new(count, &animation.stops);
    for (index, duration) in animation.durations.iter().enumerate() {
        match selection.keeps(index, encoder.sizes()) {
            true => encoder.add_frame(painter.paint(index)?, *duration)?,
            false => encoder.merge_frame(*duration),
        }
        progress(index + 1, count);
    }
    encoder.finish(painter.missing.concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_frame_is_the_poster() {
        let svg = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"2\" height=\"2\" \
                   data-durations=\"100 100 100\" data-poster=\"1\">\n\
                   <path fill=\"#fff\" d=\"M0 0H2V2H0z\"/>\n\
                   <g class=\"f1-2\"><path d=\"M0 0H2V2H0z\"/></g>\n</svg>\n";
        let image = encode_gif(svg, &mut |_, _| {}).unwrap();
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let first = options.read_info(&image.gif[..]).unwrap().into_iter().next().unwrap().unwrap();
        assert!(first.buffer[0] < 128, "only the poster is black");
    }

    #[test]
    fn merged_steps_keep_the_duration_and_the_stops() {
        let frame = |index: usize| {
            let (x, y) = (index % 20 * 2, index / 20 * 2);
            format!("<g class=\"f{index}-400\"><path d=\"M{x} {y}h2v2h-2z\"/></g>\n")
        };
        let duration = |index: usize| if index % 50 == 7 { "5000" } else { "100" };
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"40\" height=\"40\" \
             data-durations=\"{}\" data-stops=\"7 57 107 157 207 257 307 357\">\n\
             <path fill=\"#fff\" d=\"M0 0H40V40H0z\"/>\n{}</svg>\n",
            (0..400).map(duration).collect::<Vec<_>>().join(" "),
            (0..400).map(frame).collect::<String>()
        );
        assert_eq!(Animation::parse(&svg).unwrap().stops.len(), 8);
        let image = encode_gif(&svg, &mut |_, _| {}).unwrap();
        let frames = gif::DecodeOptions::new().read_info(&image.gif[..]).unwrap().into_iter();
        let delays: Vec<u32> = frames.map(|frame| frame.unwrap().delay.into()).collect();
        assert!((290..300).contains(&delays.len()) && !image.exceeds_limits());
        assert_eq!((image.frames, image.merged), (delays.len(), 401 - delays.len()));
        assert_eq!(delays.iter().sum::<u32>() * 10, COVER_DURATION + 392 * 100 + 8 * 5000);
    }
}
