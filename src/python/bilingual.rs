//! Comments and strings of the form `English | 中文`.

use bivalent_wire::words::Language;

const SEPARATOR: &str = " | ";
/// The delimiters of strings, the longer ones first.
const QUOTES: [&str; 4] = ["\"\"\"", "'''", "\"", "'"];

/// Returns a program with one language of its bilingual comments and strings. Lines keep their
/// numbers.
pub fn in_language(text: &str, language: Language) -> String {
    let mut source = String::new();
    // The delimiter of the string that is being read.
    let mut quote: Option<&str> = None;
    let mut is_in_labels = false;
    let mut ends_with_labels = false;
    for line in text.lines() {
        is_in_labels |= quote.is_none() && language == Language::English && starts_labels(line);
        ends_with_labels = is_in_labels;
        if is_in_labels {
            is_in_labels = !line.split('#').next().unwrap_or_default().trim_end().ends_with('}');
            source.push('\n');
            continue;
        }

        let mut rest = line;
        while !rest.is_empty() {
            let (length, is_text) = match quote {
                Some(closing) => (string_length(rest, closing), true),
                None => (rest.find(['#', '"', '\'']).unwrap_or(rest.len()), false),
            };
            let (part, after) = rest.split_at(length);
            if is_text {
                push_translation(&mut source, part, language);
            } else {
                source += part;
            }
            if let Some(comment) = after.strip_prefix('#') {
                source.push('#');
                push_translation(&mut source, comment, language);
                break;
            }
            let Some(mark) = quote.or(QUOTES.into_iter().find(|it| after.starts_with(it))) else {
                break;
            };
            let Some(after) = after.strip_prefix(mark) else { break };
            source += mark;
            (quote, rest) = (quote.xor(Some(mark)), after);
        }
        quote = quote.filter(|mark| mark.len() > 1 || line.ends_with('\\'));
        source.push('\n');
    }
    if ends_with_labels {
        source = format!("{}\n", source.trim_end());
    }
    source
}

/// True for the first line of the dict `chinese: show`, which an English reader does not need.
fn starts_labels(line: &str) -> bool {
    line.starts_with("chinese: show = {")
}

/// Returns the half of a text that is in `language`, or all of a text that is not bilingual.
///
/// A bar also is an operator. So it counts only outside braces, and only before Chinese text or
/// between equal halves.
pub fn translation(text: &str, language: Language) -> &str {
    let is_chinese = |c: char| ('\u{3000}'..='\u{9fff}').contains(&c);
    let halves = match text.find(is_chinese) {
        Some(chinese) => last_separator(&text[..chinese])
            .map(|index| (&text[..index], &text[index + SEPARATOR.len()..])),
        None => text.split_once(SEPARATOR).filter(|(english, chinese)| english == chinese),
    };
    match halves.filter(|(english, _)| english.contains(char::is_alphanumeric)) {
        Some((english, _)) if language == Language::English => english,
        Some((_, chinese)) => chinese,
        None => text,
    }
}

fn push_translation(source: &mut String, text: &str, language: Language) {
    let (indentation, words) = text.split_at(text.len() - text.trim_start().len());
    *source += indentation;
    *source += translation(words, language);
}

/// Returns the index of the last separator outside braces.
fn last_separator(text: &str) -> Option<usize> {
    let (mut depth, mut last) = (0, None);
    for (index, c) in text.char_indices() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        if depth == 0 && text[index..].starts_with(SEPARATOR) {
            last = Some(index);
        }
    }
    last
}

/// Returns the length of the part of a line before the `closing` delimiter of its string.
fn string_length(rest: &str, closing: &str) -> usize {
    let mut is_escaped = false;
    for (index, c) in rest.char_indices() {
        if !is_escaped && rest[index..].starts_with(closing) {
            return index;
        }
        is_escaped = !is_escaped && c == '\\';
    }
    rest.len()
}
