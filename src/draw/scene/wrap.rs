//! Line wrapping for user text. The font is not known here, so character widths are upper bounds
//! that hardly any font exceeds.

use super::text::text_width;

/// The width of Latin text in a wide font, relative to the page's typeface.
const WIDE_FONT: f64 = 1.1;

/// Wraps a text into lines of at most `width` pixels at font size `size`.
pub fn wrap_text(text: &str, size: f64, width: f64) -> Vec<String> {
    wrap_by(char_width, text, size, width)
}

/// Wraps a text whose characters have the widths `char_width`, in hundredths of the font size.
pub(crate) fn wrap_by(
    char_width: fn(char) -> u32,
    text: &str,
    size: f64,
    width: f64,
) -> Vec<String> {
    let max_width = (width / size * 100.0) as u32;
    let mut lines = Vec::new();
    let mut line = String::new();
    let mut used = 0;
    for piece in text.split_whitespace().flat_map(|word| pieces(char_width, word, max_width)) {
        let TextPiece { text, width, is_first } = piece;
        let space = u32::from(is_first && !line.is_empty()) * SPACE;
        if used + space + width > max_width && !line.is_empty() {
            lines.push(std::mem::take(&mut line));
            used = 0;
        } else if space > 0 {
            line.push(' ');
            used += space;
        }
        line.push_str(&text);
        used += width;
    }
    lines.extend((!line.is_empty()).then_some(line));
    lines
}

/// Returns an upper bound of a text's width at font size `size`.
pub fn max_text_width(text: &str, size: f64) -> f64 {
    f64::from(text.chars().map(char_width).sum::<u32>()) * size / 100.0
}

/// An unbreakable piece of text, with its width in hundredths of the font size.
struct TextPiece {
    text: String,
    width: u32,
    /// True if it starts a word, so that a space precedes it.
    is_first: bool,
}

/// The width of a space.
const SPACE: u32 = 35;

/// Chinese punctuation that must not start a line.
const CLOSING: &str = "，。、；：？！）》」』】…”’％";
const OPENING: &str = "（《「『【“‘";

/// Splits a word at its break opportunities: around CJK characters, and anywhere in a word that is
/// wider than a line.
fn pieces(char_width: fn(char) -> u32, word: &str, max_width: u32) -> Vec<TextPiece> {
    let mut pieces: Vec<TextPiece> = Vec::new();
    let mut before = None;
    for letter in word.chars() {
        let width = char_width(letter);
        let joins = before.is_some_and(|before| !can_break(before, letter));
        match pieces.last_mut().filter(|last| joins && last.width + width <= max_width) {
            Some(last) => {
                last.text.push(letter);
                last.width += width;
            }
            None => {
                let is_first = pieces.is_empty();
                pieces.push(TextPiece { text: letter.to_string(), width, is_first });
            }
        }
        before = Some(letter);
    }
    pieces
}

/// True if a line may break between two characters of a word.
fn can_break(before: char, after: char) -> bool {
    let is_word = |letter: char| ('\u{2e80}'..'\u{fb00}').contains(&letter) || letter >= '\u{ff00}';
    (is_word(before) || is_word(after)) && !CLOSING.contains(after) && !OPENING.contains(before)
}

/// Returns an upper bound of a character's width, in hundredths of the font size.
fn char_width(letter: char) -> u32 {
    let margin = if letter.is_ascii() { WIDE_FONT } else { 1.0 };
    text_width(letter.encode_utf8(&mut [0; 4]), 100.0 * margin).round() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_between_words_and_cjk_characters() {
        assert_eq!(wrap_text("look at this one", 10.0, 60.0), ["look at", "this one"]);
        assert_eq!(wrap_text("它落后了，于是重来", 10.0, 50.0), ["它落后了，", "于是重来"]);
        assert_eq!(wrap_text("见 p0 的「票」", 10.0, 60.0), ["见 p0 的", "「票」"]);
        assert_eq!(wrap_text("   ", 10.0, 60.0), Vec::<String>::new());
    }

    #[test]
    fn wrapping_respects_width_and_keeps_all_text() {
        for text in ["W".repeat(500), "🎉".repeat(50), "a b".repeat(40), "一，".repeat(99)] {
            let lines = wrap_text(&text, 12.0, 100.0);
            let width = |line: &str| line.chars().map(char_width).sum::<u32>();
            assert!(lines.iter().all(|line| width(line) <= 834), "{lines:?}");
            let bare = |text: &str| text.replace(' ', "");
            assert_eq!(bare(&lines.concat()), bare(&text));
        }
    }
}
