//! Paints the frames of an animation, and repaints only the rows in which a frame changes.

use crate::animation::Animation;
use crate::{MARGIN, RgbImage, TOO_LARGE, find_missing_glyphs, parse_svg};
use resvg::usvg::{Group, Node, Rect, Tree};
use std::error::Error;
use std::ops::Range;

/// The number of pixels per SVG unit, which keeps small text sharp on dense screens.
const SCALE: f32 = 1.5;
/// The maximum width and height, in pixels.
const MAX_SIDE: usize = 4096;
/// The distance from a shape at which its smoothed edge may still colour a pixel.
const FRINGE: f32 = 2.0;

pub struct Painter<'a> {
    animation: &'a Animation<'a>,
    /// The shapes of each layer of the animation that the image shows now.
    shown: Vec<Option<Tree>>,
    image: RgbImage,
    /// The characters that the font lacks, in order, each listed once.
    pub missing: Vec<String>,
}

impl<'a> Painter<'a> {
    /// Creates a painter for an animation that paints its own background.
    ///
    /// # Errors
    /// Returns an error if the animation is invalid or too large.
    pub fn new(animation: &'a Animation<'a>) -> Result<Self, Box<dyn Error>> {
        let size = parse_svg(&animation.document(""))?.size();
        let pixels = |length: f32| (length * SCALE).max(1.0) as usize;
        let (width, height) = (pixels(size.width()), pixels(size.height()));
        if width.max(height) > MAX_SIDE {
            return Err(TOO_LARGE.into());
        }

        let shown = animation.layers.iter().map(|_| None).collect();
        Ok(Self { animation, shown, image: RgbImage::new(width, height), missing: Vec::new() })
    }

    /// Returns the image of a frame.
    ///
    /// # Errors
    /// Returns an error if its markup is invalid.
    pub fn paint(&mut self, frame: usize) -> Result<&RgbImage, Box<dyn Error>> {
        let mut changed = Vec::new();
        for ((frames, markup), shown) in self.animation.layers.iter().zip(&mut self.shown) {
            if !frames.contains(&frame) {
                if let Some(tree) = shown.take() {
                    find_rows(tree.root(), &mut changed);
                }
            } else if shown.is_none() {
                let tree = shown.insert(parse_svg(&self.animation.document(markup))?);
                find_rows(tree.root(), &mut changed);
                find_missing_glyphs(tree.root(), &mut self.missing);
            }
        }
        self.missing.sort();
        self.missing.dedup();

        for rows in merge(changed) {
            let crosses = |tree: &&Tree| {
                let own = rows_of(tree.root().abs_stroke_bounding_box());
                own.start < rows.end && rows.start < own.end
            };
            let trees: Vec<&Tree> = self.shown.iter().flatten().filter(crosses).collect();
            self.image.render(&trees, SCALE, rows)?;
        }
        Ok(&self.image)
    }
}

/// Appends the rows of pixels that each shape of a group covers.
fn find_rows(group: &Group, rows: &mut Vec<Range<usize>>) {
    for node in group.children() {
        match node {
            Node::Group(group) => find_rows(group, rows),
            _ => rows.push(rows_of(node.abs_stroke_bounding_box())),
        }
    }
}

fn rows_of(bounds: Option<Rect>) -> Range<usize> {
    let Some(bounds) = bounds else { return 0..0 };
    let top = bounds.top() * SCALE - FRINGE;
    let bottom = bounds.bottom() * SCALE + FRINGE;
    top as usize..bottom.ceil() as usize
}

/// Sorts ranges of rows, and joins those whose margins would overlap.
fn merge(mut all: Vec<Range<usize>>) -> Vec<Range<usize>> {
    all.retain(|rows| !rows.is_empty());
    all.sort_by_key(|rows| rows.start);
    let mut merged: Vec<Range<usize>> = Vec::new();
    for rows in all {
        match merged.last_mut() {
            Some(last) if rows.start.saturating_sub(last.end) <= 2 * MARGIN => {
                last.end = last.end.max(rows.end);
            }
            _ => merged.push(rows),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;

    fn svg(width: u32, body: &str) -> String {
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"600\" \
             font-family=\"sans-serif\" data-durations=\"1 1 1 1\">\n\
             <path fill=\"#fbfaf7\" d=\"M0 0H60V600H0z\"/>\n{body}</svg>\n"
        )
    }

    #[test]
    fn frames_look_as_if_each_were_painted_alone() {
        let svg = svg(
            60,
            "<g class=\"f0-3\"><defs><pattern id=\"a\" width=\"4\" height=\"4\" \
             patternUnits=\"userSpaceOnUse\"><path d=\"M0 0h2v2h-2z\"/></pattern></defs></g>\n\
             <g class=\"f0-2\"><text y=\"20\">Agy 北京</text><circle cx=\"30\" cy=\"580\" r=\"9\"/></g>\n\
             <g class=\"f1-4\"><path stroke=\"red\" stroke-width=\"8\" d=\"M0 300H60\"/></g>\n\
             <path stroke=\"blue\" stroke-dasharray=\"4\" d=\"M30 0V600\"/>\n\
             <g class=\"f2-3\"><g transform=\"translate(0 280)\">\
             <path fill=\"url(#a)\" d=\"M0 0h40v40H0z\"/></g></g>\n",
        );
        let animation = Animation::parse(&svg).unwrap();
        let mut painter = Painter::new(&animation).unwrap();
        for frame in [3, 0, 1, 2, 3, 1] {
            let mut alone = RgbImage::new(90, 900);
            alone.render(&[&parse_svg(&animation.frame(frame)).unwrap()], SCALE, 0..900).unwrap();
            assert!(painter.paint(frame).unwrap().colours == alone.colours, "frame {frame}");
        }
    }

    #[test]
    fn missing_characters_are_listed_once() {
        let svg = svg(60, &"<text y=\"12\">北京 한 한</text>\n".repeat(2));
        let animation = Animation::parse(&svg).unwrap();
        let mut painter = Painter::new(&animation).unwrap();
        painter.paint(0).unwrap();
        assert_eq!(painter.missing, ["한"]);
    }

    #[test]
    fn frames_must_fit() {
        assert!(Painter::new(&Animation::parse(&svg(4000, "")).unwrap()).is_err());
    }
}
