//! Tells the lines of a block from those of a notation that no keyword starts: a table, a history, a
//! log or a bare program.

use super::WHAT_IF;
use super::parse::{after_point_at, own_keys, quoted_item};

/// The types with which a line such as `view: int` declares a variable.
const PYTHON_TYPES: [&str; 8] = ["bool", "dict", "float", "int", "list", "set", "str", "tuple"];

/// Splits a line such as `view: grid` into its key and its value.
pub fn key_and_value(line: &str) -> Option<(&str, &str)> {
    line.split_once([':', '：']).map(|(key, value)| (key.trim(), value.trim()))
}

/// Returns a key as it is compared with those of several words: in lower case, and with plain spaces
/// in place of hyphens and of the no-break spaces that web pages have.
pub fn plain_key(key: &str) -> String {
    key.to_ascii_lowercase().replace(|c: char| c == '-' || c.is_whitespace(), " ")
}

/// Returns the number of spaces, of any kind, with which a line begins.
pub(super) fn indentation(line: &str) -> usize {
    line.chars().take_while(|c| c.is_whitespace()).count()
}

/// True for a line whose key means the same in every block, for a note at an event, and for a caption
/// in quotation marks.
pub fn is_setting(line: &str) -> bool {
    let Some((key, value)) = key_and_value(line) else { return false };
    match plain_key(key).as_str() {
        // A history may label its axis with this word.
        "time" => ["across", "down"].iter().any(|it| value.eq_ignore_ascii_case(it)),
        key => is_key(key) || after_point_at(key).is_some() || quoted_item(line.trim()).is_some(),
    }
}

/// True for a key that every block has, such as `view`.
pub fn is_key(key: &str) -> bool {
    own_keys().any(|own| own == key)
}

/// True for a line such as `4: TEXT`. A log may number its lines too, but they have clocks in braces.
pub fn is_numbered(line: &str) -> bool {
    key_and_value(line).is_some_and(|(key, value)| {
        key.parse::<u32>().is_ok() && !value.is_empty() && !value.contains('{')
    })
}

/// Returns each line with its line break, and whether it is an item or indented below a what-if.
pub fn mark_items(
    text: &str,
    is_item: impl Fn(&str) -> bool,
) -> impl Iterator<Item = (&str, bool)> {
    let mut what_if_indent = None;
    text.split_inclusive('\n').map(move |line| {
        let indent = indentation(line);
        if line.trim().is_empty() {
            return (line, false);
        }
        if what_if_indent.is_some_and(|outer| indent > outer) {
            return (line, true);
        }

        let key = key_and_value(line).unwrap_or_default().0;
        what_if_indent = (plain_key(key) == WHAT_IF).then_some(indent);
        (line, is_item(line))
    })
}

/// Returns the settings, captions and what-ifs with which a text begins.
pub fn leading_settings(text: &str) -> &str {
    let is_item = |line: &str| (is_setting(line) || is_numbered(line)) && !declares_variable(line);
    let (mut end, mut length) = (0, 0);
    for (line, is_item) in mark_items(text, is_item) {
        length += line.len();
        if is_item {
            end = length;
        } else if !line.trim().is_empty() {
            break;
        }
    }
    &text[..end]
}

/// True if a text begins with a setting. The prose of an exam may begin with `Show:`, so any key but
/// `title` must be in lower case.
pub fn starts_with_settings(text: &str) -> bool {
    let is_deliberate = |key: &str| {
        key.starts_with(|c: char| c.is_ascii_lowercase()) || key.eq_ignore_ascii_case("title")
    };
    let settings = leading_settings(text).lines().filter(|line| is_setting(line));
    settings.filter_map(key_and_value).any(|(key, _)| is_deliberate(key))
}

/// True for Python such as `view: int` or `title: show = "Saga"`.
fn declares_variable(line: &str) -> bool {
    let value = key_and_value(line).unwrap_or_default().1;
    let rest = value.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    let (annotation, rest) = (&value[..value.len() - rest.len()], rest.trim_start());

    let is_type = PYTHON_TYPES.contains(&annotation);
    rest.starts_with('=') || is_type && (rest.is_empty() || rest.starts_with(['[', '|', '#']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_end_where_the_notation_begins() {
        let settings = "title: T\n\nwhat if: Q\n  do: crash.0\n2: Two\n\"p0\": Zero\ntime: down\n";
        let notations = ["A: p1", "1: a {\"a\":1}", "view: int", "id: int = 0", "time: -->", "# T"];
        for notation in notations {
            assert_eq!(leading_settings(&format!("{settings}\n{notation}\nend: E\n")), settings);
            assert!(!starts_with_settings(notation), "{notation}");
        }
        assert!(starts_with_settings("Title: Exam\nA: p1"));
        assert!(!starts_with_settings("Show: X is chosen\nA: p1"));
    }
}
