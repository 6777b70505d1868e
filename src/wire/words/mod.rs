//! Localization: the two languages, and helpers that format text in them.
//!
//! Each text is written in the module that uses it, in both languages side by side. A missing
//! translation is a compile error, and nothing is looked up or parsed at run time.

mod clause;

pub use clause::{Clause, agreeing, capitalize, spell_count};
use serde::{Deserialize, Serialize};

/// A language of the user interface.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Language {
    #[default]
    #[serde(rename = "en")]
    English,
    #[serde(rename = "zh-Hans")]
    Chinese,
}

impl Language {
    /// Returns the language tag, as in HTML's `lang` attribute, in URLs and in file names.
    pub fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh-Hans",
        }
    }

    /// Returns the separator between sentences: empty in Chinese, whose punctuation includes the
    /// space.
    pub fn gap(self) -> &'static str {
        match self {
            Self::English => " ",
            Self::Chinese => "",
        }
    }
}

/// A static text in both languages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub en: &'static str,
    pub zh: &'static str,
}

impl Phrase {
    /// Returns the text in `language`.
    pub const fn say(&self, language: Language) -> &'static str {
        match language {
            Language::English => self.en,
            Language::Chinese => self.zh,
        }
    }
}

/// Creates a [`Phrase`]: `phrase!("crash", "崩溃")`.
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::words::Phrase { en: $en, zh: $zh }
    };
}

/// Like `format!`, with one format string per language:
/// `say!(language, "{p} decided {v}", "{p} 决定了 {v}")`.
#[macro_export]
macro_rules! say {
    ($language:expr, $en:literal, $zh:literal $(,)?) => {
        match $language {
            $crate::words::Language::English => format!($en),
            $crate::words::Language::Chinese => format!($zh),
        }
    };
}

/// An error with a message in both languages. The English one is its `Display` text.
pub trait LocalizedError: ToString {
    /// Returns the error message in Chinese.
    fn chinese(&self) -> String;

    /// Returns the error message in `language`.
    fn explain(&self, language: Language) -> String {
        match language {
            Language::English => self.to_string(),
            Language::Chinese => self.chinese(),
        }
    }
}

/// Precedes the number of a value in a protocol's text. Views replace both by the value's name.
/// It is the invisible word joiner, so it cannot be confused with a user's own words.
pub const VALUE_MARK: &str = "\u{2060}";

/// Separates the letter from the number in a user's own `p0` or `k0`. It is invisible, and is removed
/// when a text gets its names.
pub const VERBATIM_MARK: char = '\u{2063}';

/// Formats a user's data for a text that will get the names of processes, keys and values, so that
/// no part of it is replaced.
pub fn verbatim(data: impl ToString) -> String {
    let mut marked = String::new();
    for c in data.to_string().chars() {
        if c.is_ascii_digit() && (marked.ends_with(['p', 'k']) || marked.ends_with(VALUE_MARK)) {
            marked.push(VERBATIM_MARK);
        }
        marked.push(c);
    }
    marked
}

/// Truncates untrusted text to 40 characters, for quoting in an error message.
pub fn clip(text: &str) -> String {
    text.chars().take(40).collect()
}

/// The longest list that is written in full. Longer ones are abbreviated.
const MAX_LISTED: usize = 12;

/// The number of items that an abbreviated list shows.
const ABBREVIATED_LENGTH: usize = 4;

/// Joins items with "and": `p1, p2 and p3`. A long list becomes `p1, p2, p3, p4 and 20 more`.
pub fn list(language: Language, items: impl IntoIterator<Item = impl ToString>) -> String {
    join_with_conjunction(items, language, "和", " and ")
}

/// Joins items with "or": `p1, p2 or p3`.
pub fn one_of(language: Language, items: impl IntoIterator<Item = impl ToString>) -> String {
    join_with_conjunction(items, language, "或", " or ")
}

/// The names of the values 1, 2, 3 and so on, in protocols that give them letters.
pub const VALUE_LETTERS: &str = "XYZABCDEFGHIJKLMNOPQRSTUVW";

/// True if an author's `texts` refer to a value by its number, and to none by its letter. `names`
/// has the name of each value, by number.
pub fn refers_to_numbers<'a>(texts: impl Iterator<Item = &'a String>, names: &[String]) -> bool {
    let is_letter = |name: &String| name.len() == 1 && name.parse::<u8>().is_err();
    let mut has_number = false;
    for word in texts.flat_map(|text| text.split(|it: char| !it.is_ascii_alphanumeric())) {
        if names.iter().any(|name| name == word && is_letter(name)) {
            return false;
        }
        has_number |= word.parse().ok().and_then(|it: usize| names.get(it)).is_some_and(is_letter);
    }
    has_number
}

/// Formats thousandths as a percentage, without the percent sign.
pub fn percent(thousandths: impl Into<u64>) -> String {
    let thousandths = thousandths.into();
    match (thousandths / 10, thousandths % 10) {
        (whole, 0) => whole.to_string(),
        (whole, tenth) => format!("{whole}.{tenth}"),
    }
}

/// Formats a duration as people write it: `0.4 ms`, `70 ms`, `1.2 s`, `5 min`. It is rounded down.
pub fn duration(microseconds: u64, language: Language) -> String {
    const SECOND: u64 = 1_000_000;
    const MINUTE: u64 = 60 * SECOND;
    const HOUR: u64 = 60 * MINUTE;

    let (size, unit) = match microseconds {
        ..SECOND => (1000, crate::phrase!("ms", "毫秒")),
        _ if microseconds < 2 * MINUTE => (SECOND, crate::phrase!("s", "秒")),
        _ if microseconds < 2 * HOUR => (MINUTE, crate::phrase!("min", "分钟")),
        _ => (HOUR, crate::phrase!("h", "小时")),
    };
    let number = match (microseconds / size, microseconds % size * 10 / size) {
        // A tenth would turn the smallest delays into 0.
        (0, 0) if microseconds > 0 => format!("0.{microseconds:03}"),
        (whole @ ..10, tenth @ 1..) => format!("{whole}.{tenth}"),
        (whole, _) => whole.to_string(),
    };
    format!("{number} {}", unit.say(language))
}

/// Formats an integer with commas as thousands separators.
pub fn group_digits(value: u64) -> String {
    let digits = value.to_string();
    let mut text = String::new();
    for (nth, digit) in digits.chars().enumerate() {
        if nth > 0 && (digits.len() - nth).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// The placeholder for a missing value.
const DASH: &str = "–";

/// Formats the value, or returns a dash for `None`.
pub fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or_else(|| DASH.to_owned(), |it| it.to_string())
}

/// Joins items with a separator, or returns a dash if there are none.
pub fn join_or_dash(items: impl IntoIterator<Item = String>, separator: &str) -> String {
    let row = items.into_iter().collect::<Vec<_>>().join(separator);
    or_dash(Some(row).filter(|row| !row.is_empty()))
}

fn join_with_conjunction(
    items: impl IntoIterator<Item = impl ToString>,
    language: Language,
    chinese: &str,
    english: &str,
) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if items.len() > MAX_LISTED {
        let more = items.split_off(ABBREVIATED_LENGTH).len();
        items.push(say!(language, "{more} more", "其他 {more} 个"));
    }
    let Some((end, rest)) = items.split_last().filter(|(_, rest)| !rest.is_empty()) else {
        return items.pop().unwrap_or_default();
    };
    match language {
        Language::English => rest.join(", ") + english + end,
        Language::Chinese => concat_spaced(&concat_spaced(&rest.join("、"), chinese), end),
    }
}

/// Concatenates two texts, with a space where a Chinese and a Latin character would meet.
pub fn concat_spaced(left: &str, right: &str) -> String {
    let last = left.chars().next_back();
    let first = right.trim_start_matches(VALUE_MARK).chars().next();
    let meet = last.zip(first).is_some_and(|(a, b)| a.is_ascii() != b.is_ascii());
    format!("{left}{}{right}", if meet { " " } else { "" })
}

/// Capitalizes the first word, unless it is an identifier such as `votedFor`.
pub fn sentence_case(text: &str) -> String {
    let is_identifier = text.bytes().take_while(|it| *it != b' ').any(|it| it.is_ascii_uppercase());
    if is_identifier { text.to_owned() } else { capitalize(text) }
}

/// Removes the spaces between two Chinese characters, which a sentence has around an inserted name.
pub fn join_chinese(text: &str) -> String {
    let is_chinese = |c: char| ('\u{2e80}'..'\u{a000}').contains(&c);
    let is_needed = |&(at, c): &(usize, char)| {
        c != ' ' || !text[..at].ends_with(is_chinese) || !text[at + 1..].starts_with(is_chinese)
    };
    text.char_indices().filter(is_needed).map(|(_, c)| c).collect()
}

/// Puts a name in quotation marks, unless it has them already.
pub fn quoted(name: &str) -> String {
    if name.starts_with('“') { name.to_owned() } else { format!("“{name}”") }
}

/// Returns a property's name for use inside a sentence. A Chinese name is quoted, because it may be
/// a clause.
pub fn property_name(language: Language, name: &str) -> String {
    match language {
        Language::Chinese => quoted(name),
        Language::English => name.to_owned(),
    }
}

/// Joins the sentences that are not empty.
pub fn join_sentences(sentences: &[&str], language: Language) -> String {
    let all = sentences.iter().map(|text| text.trim()).filter(|text| !text.is_empty());
    all.collect::<Vec<_>>().join(language.gap())
}

/// Returns the first sentence of a text.
pub fn first_sentence(text: &str) -> &str {
    let mut sentences = text.split_inclusive(". ").flat_map(|part| part.split_inclusive('。'));
    sentences.next().unwrap_or_default().trim()
}

/// Joins the names of properties for use inside a sentence.
pub fn property_names(language: Language, titles: impl IntoIterator<Item = Phrase>) -> String {
    list(language, titles.into_iter().map(|title| property_name(language, title.say(language))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_read_as_people_write_them() {
        let microseconds = [0, 20, 1500, 70_000, 1_200_000, 43_900_000, 300_000_000, 9_000_000_000];
        assert_eq!(
            microseconds.map(|it| duration(it, Language::English)),
            ["0 ms", "0.020 ms", "1.5 ms", "70 ms", "1.2 s", "43 s", "5 min", "2.5 h"]
        );
    }

    #[test]
    fn chinese_property_names_are_quoted_once() {
        let titles = [
            phrase!("agreement", "一致性"),
            phrase!("bounded skew", "时钟偏差有界"),
            phrase!("“safe”", "“safe”"),
        ];
        assert_eq!(property_names(Language::Chinese, titles), "“一致性”、“时钟偏差有界”和“safe”");
        assert_eq!(property_names(Language::English, titles), "agreement, bounded skew and “safe”");
    }

    #[test]
    fn long_lists_are_abbreviated() {
        let row = |count| list(Language::English, 0..count);
        assert_eq!(row(3), "0, 1 and 2");
        assert_eq!(row(12), "0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 11");
        assert_eq!(row(50), "0, 1, 2, 3 and 46 more");
        assert_eq!(one_of(Language::Chinese, 0..50), "0、1、2、3 或其他 46 个");
    }

    #[test]
    fn digits_are_grouped_by_thousands() {
        assert_eq!(group_digits(1_234_567), "1,234,567");
        assert_eq!(group_digits(12), "12");
    }
}
