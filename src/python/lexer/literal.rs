//! Number and string literals.

use super::{Lexer, Token, is_word};
use crate::diagnostic::{SourceLocation, diagnostic};

/// A string literal, with its escapes and embedded expressions still unprocessed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StringLiteral<'a> {
    /// The text between the quotes.
    pub text: &'a str,
    /// True for `f"..."`.
    pub is_formatted: bool,
    /// True for `r"..."`.
    pub is_raw: bool,
}

/// True if a string starts at `rest`, which begins with a word of `prefix` bytes.
pub fn starts_string(rest: &str, prefix: usize) -> bool {
    let (word, after) = rest.split_at(prefix);
    after.starts_with(is_quote)
        && ["", "f", "r", "u", "fr", "rf"].iter().any(|known| known.eq_ignore_ascii_case(word))
}

impl<'a> Lexer<'a> {
    pub(super) fn number(
        &mut self,
        rest: &str,
        length: usize,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        let (word, after) = rest.split_at(length);
        let word = word.replace('_', "").to_ascii_lowercase();
        let (radix, digits) = match word.split_at_checked(2) {
            Some(("0x", digits)) => (16, digits),
            Some(("0o", digits)) => (8, digits),
            Some(("0b", digits)) => (2, digits),
            _ => (10, &*word),
        };
        let fraction = after.strip_prefix('.');
        let has_exponent = radix == 10 && digits.trim_matches(|c: char| c.is_ascii_digit()) == "e";
        if fraction.is_some() || has_exponent {
            self.diagnostics.push(diagnostic!(
                at,
                "Only integers are supported, so that every computer gets the same result. Write times in milliseconds, and a large number as `10 ** 9`.",
                "这里只有整数，这样每台计算机算出的结果都相同。时间请用毫秒表示，大数可以写成 `10 ** 9`。"
            ));
            let end = fraction.map_or(0, |it| 1 + it.find(|c| !is_word(c)).unwrap_or(it.len()));
            return (Some(Token::Number(1)), length + end);
        }
        if let Ok(number) = i64::from_str_radix(digits, radix) {
            return (Some(Token::Number(number)), length);
        }
        let is_number = !digits.is_empty() && digits.chars().all(|c| c.is_digit(radix));
        self.diagnostics.push(if is_number {
            diagnostic!(at, "This number is too large.", "这个数太大了。")
        } else {
            diagnostic!(
                at,
                "This is neither a number nor a name. A name begins with a letter.",
                "这既不是数，也不是名字。名字要以字母开头。"
            )
        });
        (Some(Token::Number(1)), length)
    }

    /// Reads a string whose opening quote follows a prefix of `prefix` bytes.
    pub(super) fn string(
        &mut self,
        rest: &'a str,
        prefix: usize,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        let is_formatted = rest[..prefix].contains(['f', 'F']);
        let is_raw = rest[..prefix].contains(['r', 'R']);
        let token = |text| Some(Token::String(StringLiteral { text, is_formatted, is_raw }));
        if let Some(quotes @ ("\"\"\"" | "'''")) = rest.get(prefix..prefix + 3) {
            let (text, length) = self.triple_quoted(rest, prefix + 3, quotes, at);
            return (token(text), length);
        }
        let quote = rest[prefix..].chars().next().unwrap_or_default();
        let begin = prefix + quote.len_utf8();
        let inner = &rest[begin..];
        let is_end =
            |it: &str| it.starts_with(quote) || !quote.is_ascii() && it.starts_with(is_quote);
        // Recover from a string whose closing quote differs from its opening one.
        let Some(end) = find_unescaped(inner, is_end).or_else(|| inner.rfind(is_quote)) else {
            self.reject_unterminated(at);
            self.close();
            return (None, rest.len());
        };
        if !quote.is_ascii() || !inner[end..].starts_with(quote) {
            self.diagnostics.push(diagnostic!(
                at,
                "These are curly quotes. Use straight ones: `\"`.",
                "这是中文（弯）引号。请切换到英文输入法，写成 `\"`。"
            ));
        } else if find_unescaped(inner, is_end).is_none() {
            self.reject_unterminated(at);
        }
        let closing = inner[end..].chars().next().map_or(0, char::len_utf8);
        (token(&inner[..end]), begin + end + closing)
    }

    /// Reads a string that may span lines. Returns its text, and the bytes that it takes of `rest`.
    fn triple_quoted(
        &mut self,
        rest: &'a str,
        begin: usize,
        quotes: &str,
        at: SourceLocation,
    ) -> (&'a str, usize) {
        let start = self.offset(rest);
        let inner = &self.source[start + begin..];
        let Some(end) = find_unescaped(inner, |it| it.starts_with(quotes)) else {
            self.reject_unterminated(at);
            return ("", rest.len());
        };
        let length = begin + end + quotes.len();
        if length > rest.len() {
            self.string_end = Some(start + length);
        }
        (&inner[..end], length.min(rest.len()))
    }

    fn reject_unterminated(&mut self, at: SourceLocation) {
        self.diagnostics.push(diagnostic!(
            at,
            "Unterminated string: the closing quote is missing.",
            "这段字符串没有结束：后面少了一个引号。"
        ));
    }
}

/// Returns the first offset that follows no backslash and at which the remaining text matches.
fn find_unescaped(text: &str, is_match: impl Fn(&str) -> bool) -> Option<usize> {
    let mut chars = text.char_indices();
    while let Some((index, c)) = chars.next() {
        if c == '\\' {
            chars.next();
        } else if is_match(&text[index..]) {
            return Some(index);
        }
    }
    None
}

/// True if a string has an escape that Python replaces and [`unescape`] does not, such as `\101`.
pub fn has_unsupported_escape(text: &str) -> bool {
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '\\' {
            continue;
        }
        match (chars.next(), chars.peek()) {
            (Some('1'..='7' | 'a' | 'b' | 'f' | 'v' | 'N'), _) | (Some('0'), Some('0'..='7')) => {
                return true;
            }
            _ => {}
        }
    }
    false
}

/// Replaces escapes such as `\n`. An unknown escape stays as it is, as in Python.
pub fn unescape(text: &str, is_raw: bool) -> String {
    let text = text.replace("\r\n", "\n");
    if is_raw {
        return text;
    }
    let mut result = String::new();
    let mut rest = &*text;
    while let Some((before, after)) = rest.split_once('\\') {
        let code = |length: usize| {
            let code = u32::from_str_radix(after.get(1..length)?, 16).ok()?;
            Some((Some(char::from_u32(code)?), length))
        };
        let escape = match after.chars().next() {
            Some('\n') => Some((None, 1)),
            Some('n') => Some((Some('\n'), 1)),
            Some('t') => Some((Some('\t'), 1)),
            Some('r') => Some((Some('\r'), 1)),
            Some('0') => Some((Some('\0'), 1)),
            Some(c @ ('\\' | '"' | '\'')) => Some((Some(c), 1)),
            Some('x') => code(3),
            Some('u') => code(5),
            Some('U') => code(9),
            _ => None,
        };
        let (c, length) = escape.unwrap_or((Some('\\'), 0));
        result.push_str(before);
        result.extend(c);
        rest = &after[length..];
    }
    result + rest
}

fn is_quote(c: char) -> bool {
    matches!(c, '"' | '\'' | '“' | '”' | '‘' | '’' | '„' | '＂' | '＇')
}
