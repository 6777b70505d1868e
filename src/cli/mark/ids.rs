//! Student numbers, email addresses and user names, as people type them and spreadsheets save them.

use super::folding::normalize_text;

/// The least number of digits by which a student number is recognised without a column title.
const MIN_DIGITS: usize = 5;

/// What forms and students write instead of a value, in lower case and without punctuation.
const PLACEHOLDERS: [&str; 16] = [
    "",
    "na",
    "none",
    "null",
    "unknown",
    "anonymous",
    "anonym",
    "anonyme",
    "无",
    "無",
    "空",
    "跳过",
    "跳過",
    "匿名",
    "匿名用户",
    "未填写",
];

/// The kind of an identifier. Only identifiers of one kind are compared.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IdKind {
    Number,
    Email,
    /// A further identifier, such as a user name, with the title of its column.
    Other(String),
}

/// A value that identifies a student.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Id {
    pub kind: IdKind,
    /// A form that is equal for all spellings of the value.
    pub key: String,
    pub text: String,
}

impl Id {
    /// Reads a cell of a column of identifiers. An email address is recognised in any column.
    pub fn read(cell: &str, kind: &IdKind) -> Option<Self> {
        if let Some(email) = Self::email(cell) {
            return Some(email);
        }
        if *kind == IdKind::Email || is_placeholder(cell) || is_rounded(cell) {
            return None;
        }
        let text = without_number_format(cell);
        let folded = normalize_text(&text);
        // A number may stand beside a name or a label, as in `学号：2026001`.
        let number = folded.split_whitespace().find(|word| is_number(word));
        let has_name = folded.bytes().filter(u8::is_ascii_alphabetic).count() > 4;
        let folded = number.filter(|_| has_name).unwrap_or(&folded).to_owned();
        let mut key: String = match has_digit(&folded) {
            true => folded.chars().filter(char::is_ascii_alphanumeric).collect(),
            false => folded,
        };
        key.drain(..key.len() - key.trim_start_matches('0').len());
        (!key.is_empty()).then(|| Self { kind: kind.clone(), key, text })
    }

    /// Finds an email address in a text.
    pub fn email(text: &str) -> Option<Self> {
        if !text.contains(['@', '＠']) {
            return None;
        }
        let folded = normalize_text(text);
        let words = folded.split(|c: char| !c.is_ascii_alphanumeric() && !"@.-_+'".contains(c));
        let is_address = |word: &&str| {
            word.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
        };
        let key = words.map(|word| word.trim_matches(['.', '\''])).find(is_address)?;
        Some(Self { kind: IdKind::Email, key: key.to_owned(), text: key.to_owned() })
    }

    /// Splits a text such as `Ann Lee 2026001` into the name and the identifiers beside it.
    pub fn split_from_name(text: &str) -> (String, Vec<Self>) {
        let mut ids = Vec::from_iter(Self::email(text));
        let words = text.split_whitespace().filter(|word| Self::email(word).is_none());
        let words: Vec<String> = words.map(without_number_format).collect();
        let mut name = normalize_text(&words.join(" "));
        let number = name.split(|c: char| !c.is_ascii_alphanumeric()).find(|it| is_number(it));
        if let Some(number) = number.map(str::to_owned) {
            ids.extend(Self::read(&number, &IdKind::Number));
            name = name.replace(&number, " ");
        }
        (name, ids)
    }
}

pub fn has_digit(text: &str) -> bool {
    text.contains(char::is_numeric)
}

pub fn is_placeholder(cell: &str) -> bool {
    // "Na" is also a name.
    let plain: String = normalize_text(cell).chars().filter(|c| c.is_alphanumeric()).collect();
    PLACEHOLDERS.contains(&plain.as_str()) && cell != "Na"
}

/// True if a cell has the form of a student number: digits, with at most a few letters.
pub fn is_number(cell: &str) -> bool {
    let text = normalize_text(&without_number_format(cell));
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    // Fourteen digits are a date with a time.
    (MIN_DIGITS..14).contains(&digits)
        && text.len() - digits <= 4
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// True if a spreadsheet dropped the last digits of a number, as in `2.026E+11`.
pub fn is_rounded(cell: &str) -> bool {
    scientific(cell).is_some_and(|(digits, length)| digits.len() < length)
}

/// Returns the digits of a number such as `2.026E+06`, and the length of its integer part.
fn scientific(cell: &str) -> Option<(String, usize)> {
    let (mantissa, exponent) = cell.split_once("E+").or_else(|| cell.split_once("e+"))?;
    let digits = mantissa.replacen(['.', ','], "", 1);
    let length = usize::from(exponent.parse::<u8>().ok()?) + 1;
    digits.bytes().all(|byte| byte.is_ascii_digit()).then_some((digits, length))
}

/// Undoes the formats in which a number is saved: `2026001.0`, `2,026,001`, `2.026001E+06`,
/// `'2026001`, `="2026001"` and `#2026001`.
fn without_number_format(cell: &str) -> String {
    let text = cell.trim_start_matches(['=', '"', '\'', '#']).trim_end_matches('"');
    if let Some((digits, length)) = scientific(text) {
        return digits.get(..length).unwrap_or(text).to_owned();
    }
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let whole = match text.rsplit_once(['.', ',']) {
        Some((whole, "0" | "00")) => whole,
        _ => text,
    };
    let groups: Vec<&str> = whole.split(['.', ',', ' ', '\'', '\u{a0}', '\u{202f}']).collect();
    let is_grouped = groups.iter().all(|group| is_digits(group))
        && groups[1..].iter().all(|group| group.len() == 3)
        && (groups.len() == 1 || groups[0].len() <= 3);
    if is_grouped { groups.concat() } else { text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(cell: &str) -> Option<String> {
        Id::read(cell, &IdKind::Number).map(|id| id.key)
    }

    #[test]
    fn every_spelling_of_an_identifier_has_one_key() {
        for cell in [
            "2026001",
            "02026001",
            "2026001.0",
            "2026001,00",
            "2,026,001",
            "2.026.001",
            "2 026 001",
            "2026-001",
            "2.026001E+06",
            "'2026001",
            "=\"2026001\"",
            "#2026001",
            "２０２６００１",
            "学号：2026001",
            "Ann Lee 2026001",
        ] {
            assert_eq!(key(cell).as_deref(), Some("2026001"), "{cell}");
        }
        for cell in ["Ann.Lee@Example.ORG", "mailto:ann.lee@example.org", "A <ann.lee@example.org>"]
        {
            assert_eq!(key(cell).as_deref(), Some("ann.lee@example.org"), "{cell}");
        }
        assert_ne!(key("A2026001"), key("B2026001"));
    }

    #[test]
    fn placeholders_and_rounded_numbers_identify_no_student() {
        for cell in ["", "-", "?", "N/A", "0", "000000", "(空)", "anonymous", "2.026E+11"] {
            assert_eq!(key(cell), None, "{cell}");
        }
    }
}
