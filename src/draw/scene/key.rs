//! A key, which explains the symbols of a picture in rows below it.

use super::element::{SvgElement, group_element, text_element};
use super::geometry::Point;
use super::text::bold_width;
use super::wrap::wrap_text;

const FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 20.0;

/// The room for a symbol, and between two entries.
const SYMBOL_WIDTH: f64 = 24.0;
const GAP: f64 = 16.0;

/// A symbol around the origin, and its meaning.
pub type KeyEntry = (SvgElement, String);

/// Returns the symbol of an entry whose text begins with the word that it explains.
pub fn no_symbol() -> SvgElement {
    group_element("")
}

/// Draws entries from the origin downwards, in as many rows as they need. Also returns their height.
pub fn draw_key(entries: Vec<KeyEntry>, width: f64) -> (SvgElement, f64) {
    let mut key = group_element("log-legend").aria_hidden();
    let (mut x, mut bottom) = (0.0, 0.0);
    for (symbol, text) in entries {
        let indent = if symbol == no_symbol() { 0.0 } else { SYMBOL_WIDTH };
        let entry_width = indent + bold_width(&text, FONT_SIZE);
        if x == 0.0 || x + entry_width > width {
            (x, bottom) = (0.0, bottom + LINE_HEIGHT);
        }

        let centre = Point::new(x + 10.0, bottom - LINE_HEIGHT / 2.0);
        key.children.push(group_element("").with_children([symbol]).translated_to(centre));

        for (nth, line) in wrap_text(&text, FONT_SIZE, width - indent).into_iter().enumerate() {
            if nth > 0 {
                bottom += LINE_HEIGHT;
            }
            let baseline = Point::new(x + indent, bottom - LINE_HEIGHT / 2.0 + 4.2);
            key.children.push(text_element("key-text", baseline, line));
        }
        x += entry_width + GAP;
    }
    (key, bottom)
}
