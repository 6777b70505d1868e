//! Writes the values of operations as text. Values that differ never look alike.

use bivalent_consistency::Value;
use bivalent_wire::words::VALUE_MARK;

/// The maximum length of a text that is written whole, in characters.
const MAX_WHOLE_CHARS: usize = 120;

/// The number of characters that remain at each end of a longer text.
const END_CHARS: usize = 40;

pub(super) fn format_value(value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Literal(spelling) => spelling.to_string(),
        Value::EmptyString => quoted(""),
        Value::Text(text) if text.is_empty() => "nil".to_owned(),
        Value::Text(text)
            if text.strip_prefix(VALUE_MARK).is_some_and(|it| it.parse::<u32>().is_ok()) =>
        {
            text.to_string()
        }
        Value::Text(text) => quoted(text),
    }
}

/// Quotes a text. A long one loses its middle, and gets a checksum in case it differs only there.
pub(super) fn quoted(text: &str) -> String {
    let visible = visible(text);
    if visible.chars().count() <= MAX_WHOLE_CHARS {
        return format!("\"{visible}\"");
    }
    format!("\"{}\" (#{:08x})", without_middle(&visible, END_CHARS), checksum(text))
}

/// Escapes the characters that a page or a terminal would show as a space, or not at all.
pub(super) fn visible(text: &str) -> String {
    let mut visible = String::new();
    for c in text.chars() {
        let has_no_width = matches!(c, '\u{200b}'..='\u{200f}' | '\u{feff}');
        if c.is_control() || c.is_whitespace() && c != ' ' || has_no_width {
            visible.extend(c.escape_default());
        } else {
            visible.push(c);
        }
    }
    visible
}

/// Returns `kept` characters from each end of a longer text, with an ellipsis between them.
pub(super) fn without_middle(text: &str, kept: usize) -> String {
    let tail = text.chars().skip(text.chars().count().saturating_sub(kept));
    text.chars().take(kept).chain(['…']).chain(tail).collect()
}

/// Computes the 32-bit FNV-1a hash.
fn checksum(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
