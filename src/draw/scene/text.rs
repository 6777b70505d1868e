//! Measurement and formatting of the texts in a drawing.

pub use bivalent_wire::words::sentence_case;

/// The smallest font size that is legible on a phone. A text that needs less is shortened or omitted.
pub const MIN_FONT_SIZE: f64 = 10.0;

/// Estimates the width of a line of text in the page's typeface, at regular weight.
pub fn text_width(text: &str, size: f64) -> f64 {
    let width = |letter: char| match letter {
        'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' | ' ' | '·' => 0.29,
        'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '/' => 0.39,
        'm' | 'w' | 'M' | 'W' | '%' | '@' => 0.92,
        'A'..='Z' => 0.7,
        '0'..='9' | '×' | '–' | '=' | '+' => 0.65,
        '!'..='~' => 0.59,
        // Emoji are wider than letters.
        '\u{1f000}'.. => 1.4,
        _ => 1.0,
    };
    text.chars().map(width).sum::<f64>() * size
}

/// Estimates the width of a line of bold text.
pub fn bold_width(text: &str, size: f64) -> f64 {
    text_width(text, size) * 1.04
}
