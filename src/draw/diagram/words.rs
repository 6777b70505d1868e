//! Measures and wraps the texts of a diagram. They stay upright in either direction of time, so
//! their sizes are a width and a height on the screen.

use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::shape::{Primitive, TextAnchor};
use crate::scene::styles::shapes::SMALL_FONT_SIZE;
use crate::scene::text::{sentence_case, text_width};
use crate::scene::wrap::wrap_by;
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{EventLabel, LabelTone};

/// The width up to which a word is never broken, in multiples of the font size.
const MAX_WORD_WIDTH: f64 = 9.0;

/// The width up to which the text of an arrow lies on the arrow, and not beside it.
const MAX_PILL_WIDTH: f64 = 92.0;

/// The distance from an event to the note that points at it.
pub const NOTE_GAP: f64 = 7.0;

/// The width of a text in the widest common font, relative to its estimate.
const WIDE_FONT: f64 = 1.08;

/// A text in one or more lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Words {
    lines: Vec<String>,
    pub size: f64,
    bold: bool,
    /// Half the width and height.
    pub half: Size,
}

impl Words {
    /// Wraps a text to `width`, which a single word may exceed.
    pub fn new(text: &str, size: f64, bold: bool, width: f64) -> Self {
        let em = em(size, bold);
        let lines = if text_width(text, em) <= width {
            vec![text.to_owned()]
        } else {
            let longest = longest_word(text, size, bold);
            let measure = |c: char| text_width(c.encode_utf8(&mut [0; 4]), 100.0) as u32;
            wrap_by(measure, text, em, width.max(longest.min(MAX_WORD_WIDTH * em)))
        };
        Self::of_lines(lines, size, bold)
    }

    /// Wraps a text with its own line breaks, and breaks the words that exceed `width`, if
    /// possible between their [`parts`].
    pub fn within(text: &str, size: f64, bold: bool, width: f64) -> Self {
        let measure = |c: char| text_width(c.encode_utf8(&mut [0; 4]), 100.0).round() as u32;
        let text = break_long_words(text, em(size, bold), width);
        let lines = text.lines().flat_map(|line| wrap_by(measure, line, em(size, bold), width));
        Self::of_lines(lines.collect(), size, bold)
    }

    fn of_lines(lines: Vec<String>, size: f64, bold: bool) -> Self {
        let em = em(size, bold);
        let widest = lines.iter().map(|line| text_width(line, em)).fold(0.0, f64::max);
        let half = Size::new(widest / 2.0, lines.len() as f64 * (size + 3.0) / 2.0);
        Self { lines, size, bold, half }
    }

    pub fn line(text: &str, size: f64, bold: bool) -> Self {
        Self::new(text, size, bold, f64::MAX)
    }

    /// Returns the words of an event's label, and half the size of its box.
    pub fn of_label(label: &EventLabel, time: TimeDirection, row_height: f64) -> (Self, Size) {
        let is_tight = time.is_down() && row_height < 80.0;
        let size = match label.tone {
            LabelTone::Clock if label.text.len() <= 4 => 17.0,
            LabelTone::Clock if !is_tight => 14.0,
            _ if is_tight => SMALL_FONT_SIZE,
            _ => 12.0,
        };
        let width = if time.is_down() { (row_height * 1.1).max(84.0) } else { 170.0 };
        let words = Self::new(&label.text, size, true, width);
        let down = match label.mark {
            Some(_) if label.text.is_empty() => return (words, Size::new(8.0, 8.0)),
            None if label.text.is_empty() => return (words, Size::new(4.5, 4.5)),
            _ if size > 14.0 => 16.0,
            _ => words.half.height + 3.0,
        };
        let across = (words.half.width + if is_tight { 4.0 } else { 5.5 }).max(down);
        (words, Size::new(across, down))
    }

    /// Returns the words of a note that points at an event, in a diagram of this width.
    pub fn of_note(text: &str, width: f64) -> Self {
        // A note reaches the edges, where a fallback font must not make it overflow.
        let mut words = Self::within(text, 12.0, true, (width - 16.0) / WIDE_FONT);
        words.half.width *= WIDE_FONT;
        words
    }

    /// Returns the words of an arrow, and true if they are too long to lie on it.
    pub fn of_arrow(
        text: &str,
        is_timestamp: bool,
        time: TimeDirection,
        row_height: f64,
    ) -> (Self, bool) {
        if text_width(text, SMALL_FONT_SIZE) <= MAX_PILL_WIDTH {
            let is_data = is_timestamp || is_token(text);
            let text = if is_data { text.to_owned() } else { sentence_case(text) };
            return (Self::line(&text, SMALL_FONT_SIZE, is_data), false);
        }
        let width = if time.is_down() { (row_height - 24.0).max(72.0) } else { 170.0 };
        (Self::new(text, SMALL_FONT_SIZE, false, width), true)
    }

    /// Returns the area of the words around a centre.
    pub fn area(&self, centre: Point) -> Rect {
        Rect::from_centre(centre, self.half.width + 2.0, self.half.height)
    }

    pub fn centred(&self, at: Point) -> impl Iterator<Item = Primitive> {
        self.anchored(at, TextAnchor::Middle)
    }

    /// Returns the lines, aligned at `x` and centred on `y`.
    pub fn anchored(
        &self,
        Point { x, y }: Point,
        anchor: TextAnchor,
    ) -> impl Iterator<Item = Primitive> {
        let Self { size, bold, half, .. } = *self;
        self.lines.iter().enumerate().map(move |(nth, line)| {
            let at =
                Point::new(x, y - half.height + (nth as f64 + 0.5) * (size + 3.0) + size * 0.35);
            Primitive::Text { at, text: line.clone(), size, anchor, bold }
        })
    }
}

/// Returns the width that a text needs if no word is broken.
pub fn longest_word(text: &str, size: f64, bold: bool) -> f64 {
    let (words, em) =
        (text.split(|c: char| c == ' ' || c == '\n' || c >= '\u{2e80}'), em(size, bold));
    words.map(|word| text_width(word, em) + 1.0).fold(em, f64::max)
}

/// Splits an identifier or a path after its punctuation, and before a capital within it.
pub fn parts(mut word: &str) -> impl Iterator<Item = &str> {
    let is_joint = |before: char, after: char| {
        "-/_.,:=(&?".contains(before) && after.is_alphabetic()
            || before.is_lowercase() && after.is_uppercase()
    };
    std::iter::from_fn(move || {
        let mut pairs = word.chars().zip(word.char_indices().skip(1));
        let joint =
            pairs.find_map(|(before, (index, after))| is_joint(before, after).then_some(index));
        let (part, rest) = word.split_at(joint.unwrap_or(word.len()));
        word = rest;
        (!part.is_empty()).then_some(part)
    })
}

/// Inserts line breaks between the parts of each word that exceeds `width`.
fn break_long_words(text: &str, em: f64, width: f64) -> String {
    let mut broken = String::new();
    for word in text.split_inclusive(|c: char| c.is_whitespace() || c >= '\u{2e80}') {
        let mut used = 0.0;
        for part in parts(word) {
            let needed = text_width(part.trim_end(), em);
            if used > 0.0 && used + needed > width {
                broken.push('\n');
                used = 0.0;
            }
            broken.push_str(part);
            used += needed;
        }
    }
    broken
}

/// Returns the font size at which regular text is as wide as this text.
fn em(size: f64, bold: bool) -> f64 {
    if bold { size * 1.11 } else { size }
}

/// True if the text of an arrow is short enough for the symbol of its value.
pub fn is_token(text: &str) -> bool {
    text_width(text, SMALL_FONT_SIZE) < 15.0
}
