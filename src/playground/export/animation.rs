//! Joins the frames of a figure into one SVG that CSS animates, so that it also plays in `<img>`.
//!
//! An element is stored once for all consecutive frames that contain it, on a line that starts with
//! `<g class="fFIRST-END"`. The root's `data-durations` lists the frames' durations, and its
//! `data-stops` the frames at which a caption appears. `data-poster` names the poster frame, unless
//! it is the last. `bivalent_raster` reads these to make a GIF. Without CSS, or if the reader prefers
//! reduced motion, the file shows the poster frame.

use super::{ExportError, Film};
use bivalent_wire::{ColourTheme, ExportFormat, ExportedFile};
use std::ops::Range;

/// The maximum size of the drawings in an animation, in bytes.
const MAX_BYTES: usize = 20_000_000;

pub(super) fn animate(film: &Film, theme: ColourTheme) -> Result<ExportedFile, ExportError> {
    let animation = film.animation(theme);
    if animation.is_too_large() {
        return Err(ExportError::LongAnimation);
    }

    Ok(film.file(ExportFormat::AnimatedSvg, animation.svg(film.poster)))
}

/// A top-level element of consecutive frames.
struct Part {
    markup: String,
    frames: Range<usize>,
    /// The index of the part that is painted next.
    next: Option<usize>,
}

#[derive(Default)]
pub(super) struct Animation {
    /// The opening tag, followed by the lines that begin every frame.
    opening: String,
    /// The parts that are painted before those of `parts`, in their order.
    below: Vec<Part>,
    parts: Vec<Part>,
    /// The index of the part that is painted first.
    first: Option<usize>,
    /// The indices of the parts of the latest frame, in painting order.
    latest: Vec<usize>,
    /// The duration of each frame, in milliseconds.
    durations: Vec<u32>,
    /// The frames at which a caption appears.
    stops: Vec<usize>,
    bytes: usize,
}

impl Animation {
    pub fn new(opening: String, stops: Vec<usize>) -> Self {
        Self { opening, stops, ..Self::default() }
    }

    pub fn is_too_large(&self) -> bool {
        self.bytes > MAX_BYTES
    }

    /// Adds an element to some frames, below all that [`Self::add_frame`] gives them.
    pub fn add_below(&mut self, markup: String, frames: Range<usize>) {
        self.bytes += markup.len();
        self.below.push(Part { markup: markup.replace('\n', ""), frames, next: None });
    }

    /// Adds a frame with one top-level element on each line of `body`.
    pub fn add_frame(&mut self, body: &str, duration: u32) {
        self.durations.push(duration);
        let before = std::mem::take(&mut self.latest);
        let mut unmatched = &before[..];
        for line in body.lines() {
            let part = match unmatched.iter().position(|&part| self.parts[part].markup == line) {
                Some(position) => {
                    let part = unmatched[position];
                    unmatched = &unmatched[position + 1..];
                    part
                }
                None => self.insert(line),
            };
            self.parts[part].frames.end = self.durations.len();
            self.latest.push(part);
        }
    }

    /// Adds a part that is painted directly after the preceding part of the latest frame.
    fn insert(&mut self, markup: &str) -> usize {
        let index = self.parts.len();
        let next = match self.latest.last() {
            Some(&previous) => self.parts[previous].next.replace(index),
            None => self.first.replace(index),
        };
        let frame = self.durations.len() - 1;
        self.parts.push(Part { markup: markup.to_owned(), frames: frame..frame, next });
        self.bytes += markup.len();
        index
    }

    fn svg(&self, poster: usize) -> String {
        let mut starts = vec![0];
        let mut total = 0;
        for duration in &self.durations {
            total += u64::from(*duration);
            starts.push(total);
        }
        let percent = |frame: usize| {
            let millionths = starts[frame] * 1_000_000 / total.max(1);
            format!("{}.{:04}%", millionths / 10_000, millionths % 10_000)
        };
        let order = std::iter::successors(self.first, |&part| self.parts[part].next);
        let parts: Vec<&Part> =
            self.below.iter().chain(order.map(|part| &self.parts[part])).collect();
        let (mut style, mut body) = (String::new(), String::new());
        // The ends of the frame ranges that have a rule, by their first frame.
        let mut styled = vec![Vec::new(); self.durations.len()];
        for group in parts.chunk_by(|a, b| a.frames == b.frames) {
            let markup: String = group.iter().map(|part| part.markup.as_str()).collect();
            let Range { start, end } = group[0].frames;
            if end - start == self.durations.len() {
                body += &format!("{markup}\n");
                continue;
            }
            let name = format!("f{start}-{end}");
            let hidden = if (start..end).contains(&poster) { "" } else { " visibility=\"hidden\"" };
            body += &format!("<g class=\"{name}\"{hidden}>{markup}</g>\n");
            if !styled[start].contains(&end) {
                styled[start].push(end);
                let (from, to) = (percent(start), percent(end));
                style += &format!(
                    ".{name}{{animation-name:{name}}}\
                     @keyframes {name}{{0%,{to}{{visibility:hidden}}{from}{{visibility:visible}}}}"
                );
            }
        }
        let (root, backdrop) = self.opening.split_once(">\n").unwrap_or_default();
        let durations: Vec<String> = self.durations.iter().map(u32::to_string).collect();
        let durations = durations.join(" ");
        let stops: Vec<String> = self.stops.iter().map(usize::to_string).collect();
        let stops = match stops.join(" ") {
            stops if stops.is_empty() => stops,
            stops => format!(" data-stops=\"{stops}\""),
        };
        let is_last = poster + 1 == self.durations.len();
        let cover = if is_last { String::new() } else { format!(" data-poster=\"{poster}\"") };
        format!(
            "{root} data-durations=\"{durations}\"{stops}{cover}>\n\
             <style>@media not (prefers-reduced-motion:reduce){{\
             :where(g[class]){{animation:{total}ms step-end infinite}}{style}}}</style>\n\
             {backdrop}{body}</svg>\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unchanged_elements_are_stored_once_and_keep_their_order() {
        let mut animation = Animation::new("<svg>\n".to_owned(), Vec::new());
        for (body, duration) in
            [("<a/>\n<b/>", 100), ("<a/>\n<c/>\n<b/>", 100), ("<a/>\n<c/>", 200)]
        {
            animation.add_frame(body, duration);
        }
        let svg = animation.svg(2);
        let lines: Vec<&str> = svg.lines().collect();
        assert_eq!(lines[0], "<svg data-durations=\"100 100 200\">");
        assert!(lines[1].contains(
            "@keyframes f0-2{0%,50.0000%{visibility:hidden}0.0000%{visibility:visible}}"
        ));
        assert_eq!(
            lines[2..],
            [
                "<a/>",
                "<g class=\"f1-3\"><c/></g>",
                "<g class=\"f0-2\" visibility=\"hidden\"><b/></g>",
                "</svg>"
            ]
        );
    }
}
