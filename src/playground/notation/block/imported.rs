//! Reads a block whose run is in a notation that Bivalent imports: a Paxos table, a history, a log
//! or a run file.

use crate::notation::{head, markdown, recognize, traces};
use crate::{Document, OpenError};
use bivalent_history::lab::{HistoryEditor, HistoryEditorError};
use bivalent_protocols::paxos::table;
use bivalent_session::{LoadError, RunFileError};
use bivalent_wire::link::block::{
    BlockError, Subject, is_key, is_numbered, is_setting, key_and_value, leading_settings,
    mark_items, unknown_setting,
};
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};

/// The number of lines that are checked for an unknown setting. Each check reads the notation again.
const MAX_UNKNOWN_SETTINGS: usize = 8;

/// A block, split into its own lines and its notation. Lines are counted from 1.
pub struct ImportedBlock<'a> {
    /// The settings, captions and what-ifs, each with its line.
    pub items: Vec<(&'a str, usize)>,
    /// The line at which the notation begins.
    pub line: usize,
    /// The text with empty lines in place of the items, so that errors name the author's lines.
    notation: String,
}

impl<'a> ImportedBlock<'a> {
    /// Splits a text, or returns `None` if it has no such notation.
    pub fn split(text: &'a str) -> Option<Self> {
        // With fences, the notation could be a block again.
        if Subject::of(text).is_some() || text.lines().any(markdown::is_fence) {
            return None;
        }

        let (mut items, mut notation) = (Vec::new(), String::new());
        for (number, (line, is_item)) in (1..).zip(marked_lines(text)) {
            items.extend(is_item.then_some((line.trim_end(), number)));
            notation += if is_item { "\n" } else { line };
        }
        let line = 1 + notation.lines().position(|line| !line.trim().is_empty())?;

        let is_known = table::is_table(&notation)
            || bivalent_history::is_history(&notation)
            || notation.contains("\"bivalent-run\"")
            || notation.trim_start().starts_with('{')
            || traces(head(&notation)).is_some();
        is_known.then_some(Self { items, line, notation })
    }

    /// Returns the link of the notation's run or history. If it holds only an excerpt, also returns
    /// the editor with the whole history.
    pub fn read(
        &self,
        language: Language,
    ) -> Result<(String, Option<Box<HistoryEditor>>), BlockError> {
        if let Some(recognized) = recognize(&self.notation, 0, language) {
            return recognized.map(|it| (it.link, None)).map_err(|error| BlockError {
                line: error.line.map_or(self.line, |line| line as usize),
                message: error.reason(language),
            });
        }

        let document = Document::import_in(&self.notation, 0, language)
            .map_err(|error| self.locate(&error, language))?;
        let link = document.link(LinkEncoding::Readable);
        let file = match document {
            Document::History(history) if history.is_excerpt() => Some(history),
            _ => None,
        };
        Ok((link, file))
    }

    fn locate(&self, error: &OpenError, language: Language) -> BlockError {
        if let OpenError::History(HistoryEditorError::File(error)) = error
            && let Some(line) = error.line()
        {
            return BlockError { line, message: error.reason(language) };
        }

        let line = match error {
            // JSON counts its lines from the first one that is not blank.
            OpenError::Run(LoadError::File(
                RunFileError::NotJson { line, .. } | RunFileError::Form { line, .. },
            )) => self.line + line.saturating_sub(1),
            // The other readers name the faulty line only in their message.
            _ => self.line,
        };
        let why = error.explain(language);
        let message = say!(language, "in this block, {why}", "在这个代码块中，{why}");
        BlockError { line, message }
    }

    /// Warns about each line above the first row that looks like a setting, but that the notation's
    /// reader skips as prose. It is no error, because such a block has a figure.
    pub fn unknown_settings(&self, language: Language) -> Vec<BlockError> {
        let own_keys: &[&str] = if table::is_table(&self.notation) { &[table::BUG] } else { &[] };
        let above_rows = (1..).zip(self.notation.lines()).take_while(|(_, line)| !has_events(line));
        let keys = above_rows.filter_map(|(number, line)| Some((number, unknown_key(line)?)));
        let keys = keys.filter(|(_, key)| !own_keys.contains(key)).take(MAX_UNKNOWN_SETTINGS);

        let warning = |(line, key)| {
            let why = unknown_setting(key, own_keys, language);
            let message = say!(language, "this line is ignored: {why}", "这一行被忽略：{why}");
            BlockError { line, message }
        };
        keys.filter(|(line, _)| self.skips(*line, language)).map(warning).collect()
    }

    /// True if the notation has the same link without a line.
    fn skips(&self, line: usize, language: Language) -> bool {
        let lines = (1..).zip(self.notation.split_inclusive('\n'));
        let notation = lines.map(|(number, text)| if number == line { "\n" } else { text });
        let without = Self { items: Vec::new(), line: self.line, notation: notation.collect() };
        let link = |block: &Self| block.read(language).map(|(link, _)| link);
        link(self).is_ok_and(|own| link(&without) == Ok(own))
    }
}

/// True for a row of a table or a history, and for a line that may have a clock or an event.
fn has_events(line: &str) -> bool {
    !line.trim().is_empty() && (is_row(line) || line.contains('{'))
}

fn is_row(line: &str) -> bool {
    table::is_row(line) || bivalent_history::is_history(line)
}

/// Returns the key of a line such as `titel: TEXT`: one lower-case word that no block knows.
fn unknown_key(line: &str) -> Option<&str> {
    let (key, value) = key_and_value(line)?;
    let is_word = key.starts_with(|c: char| c.is_ascii_lowercase())
        && key.chars().all(|c| c.is_ascii_lowercase() || "-_".contains(c));
    // An initial value is meant for the reader, even if it is the one that would be assumed.
    let is_initial = key.starts_with("init");
    (is_word && !is_initial && !value.is_empty() && !is_key(key)).then_some(key)
}

/// Returns each line with its line break, and whether it is one of the block's own.
fn marked_lines(text: &str) -> Vec<(&str, bool)> {
    // Any line of a log or of JSON may look like a setting, so only the first ones count.
    // An event such as `0 :ok :read 1` has the form of a numbered caption.
    let is_event = |line: &str| is_numbered(line) && bivalent_history::is_history(line);
    let leading = leading_settings(text).split_inclusive('\n');
    let length: usize = leading.take_while(|line| !is_event(line)).map(str::len).sum();
    let (settings, rest) = text.split_at(length);
    if rest.contains('{') {
        let own = settings.split_inclusive('\n').map(|line| (line, true));
        return own.chain(rest.split_inclusive('\n').map(|line| (line, false))).collect();
    }

    let has_numbered_rows = head(text).lines().any(|line| is_numbered(line) && is_row(line));
    let is_table = table::is_table(text);
    let is_item = |line: &str| {
        is_setting(line)
            || is_numbered(line) && !has_numbered_rows
            // A history may state its initial values in such a line.
            || is_table && names_step_in_words(line) && !table::is_row(line)
    };
    mark_items(text, is_item).collect()
}

/// True for a line such as `Athens crashes: TEXT`.
fn names_step_in_words(line: &str) -> bool {
    key_and_value(line).is_some_and(|(key, value)| {
        let is_one_word = key.is_ascii() && !key.contains(' ');
        key.starts_with(char::is_alphabetic) && !is_one_word && !value.is_empty()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_of_broken_json_is_on_its_line() {
        for first in ["\"format\": \"bivalent-run\",", "\"a\": 1,"] {
            let json = format!("{{\n{first}\noops\n}}\n");
            for (text, line) in [(format!("title: T\n\n{json}"), 5), (json, 3)] {
                let read = ImportedBlock::split(&text).expect(&text).read(Language::English);
                assert_eq!(read.err().map(|error| error.line), Some(line), "{text}");
            }
        }
    }
}
