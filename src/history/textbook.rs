//! Reads histories as textbooks print them, with the operations after their process: `P1: W(x)1 R(y)0`.
//!
//! Such a history has no times, unless its operations are drawn as intervals: `|--Wx1--|` or
//! `--|Wx1|--`. Prose around it is skipped, but a line with an operation is either read or an error.

mod initial;
mod syntax;
pub mod vocabulary;

use super::HistoryError;
use super::edn::EdnForm;
use super::source::{RawHistory, RawOperation};
use bivalent_wire::notation::{self, Row, Scanner, SyntaxError, after_line_number};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::{BTreeMap, BTreeSet};
use syntax::{
    find_operation, inner_label, interval_ends, is_call, is_operation, is_timeline, label,
    operation, without_remark,
};

/// The number of columns that an operation without an interval occupies.
const BAR_COLUMNS: u64 = 2;

const OPERATION: Phrase = phrase!(
    "an operation with its value, such as W(x)1 or R(x)1",
    "带有值的操作，例如 W(x)1 或 R(x)1"
);
const NAME: Phrase = phrase!(
    "the name of a process first, as in P1: (or # first, if the line is a comment)",
    "以进程名开头的一行，例如 P1:（如果这一行是注释，请以 # 开头）"
);
const ONE_HISTORY: Phrase = phrase!(
    "one history, with no heading or gap between the lines of a process",
    "单个操作历史，同一进程的各行之间没有标题或空行"
);
const ONE_NAME: Phrase =
    phrase!("the same name in every line of a process", "同一进程在各行中一致的名称");
const OWN_LINE: Phrase = phrase!(
    "a line for each process, because the columns of intervals are times",
    "每个进程单独一行（区间所在的列表示时间）"
);
const INTERVALS: Phrase = phrase!(
    "intervals such as |--W(x)1--| for all operations or for none",
    "全部画成区间（例如 |--W(x)1--|）或全部不画成区间的操作"
);
const REGISTERS: Phrase = phrase!(
    "a register and a value in every operation, as in R(x)1",
    "都带有寄存器和值的操作，例如 R(x)1"
);

impl From<SyntaxError> for HistoryError {
    fn from(SyntaxError { line, expected, found }: SyntaxError) -> Self {
        Self::Line { line, expected, found }
    }
}

/// True if a line of the text begins with an operation of a process.
pub fn is_textbook(text: &str) -> bool {
    let mut follows_name = false;
    lines(&normalize(text)).any(|mut row| {
        let is_process = follows_name || !row.name.is_empty() || row.entries.rest.contains("|-");
        follows_name = row.name.ends_with(char::is_numeric) && row.entries.rest.trim().is_empty();
        inner_label(&mut row.entries);
        is_process && row.begins_with(is_operation)
    })
}

/// Applies [`notation::normalize`], and replaces line numbers by spaces. Numbers that only
/// operations follow are the names of processes.
pub fn normalize(text: &str) -> String {
    let text = notation::normalize(text);
    let has_name =
        |rest| lines(rest).any(|row| !row.name.is_empty() && row.begins_with(is_operation));
    if !text.lines().filter_map(after_line_number).any(has_name) {
        return text;
    }
    let unnumbered = |line: &str| {
        let rest = after_line_number(line).unwrap_or(line);
        " ".repeat(line.chars().count() - rest.chars().count()) + rest + "\n"
    };
    text.lines().map(unnumbered).collect()
}

/// Splits each line into its label, if any, and the rest.
fn lines(text: &str) -> impl Iterator<Item = Row<'_>> {
    notation::lines(text, is_operation).zip(text.lines()).map(|(mut row, rest)| {
        let mut entries = Scanner { column: 0, rest, ..row.entries };
        entries.gap();
        if !row.begins_with(is_operation)
            && let Some(name) = label(&mut entries)
        {
            row.name = name;
            row.entries = entries;
        }
        row
    })
}

/// Reads a text that [`normalize`] has returned.
///
/// # Errors
/// Returns an error that quotes the first entry that cannot be read.
pub fn read(text: &str) -> Result<RawHistory<'_>, HistoryError> {
    let similar = notation::process_lines(text, is_operation);
    let similar: BTreeSet<usize> = similar.iter().map(|row| row.entries.line).collect();
    let is_double_spaced = similar.iter().all(|line| !similar.contains(&(line + 1)));
    let mut reader =
        Reader { has_timeline: has_timeline(text), names: names(text), ..Reader::default() };
    for (row, rest) in lines(text).zip(text.lines()) {
        let line = row.entries.line;
        let found = find_operation(Scanner { line, column: 0, rest });
        let has_two_labels = found.is_some() && inner_label(&mut { row.entries }).is_some();
        let is_row =
            similar.contains(&line) || row.begins_with(is_operation) || row.begins_with(is_call);
        if is_row || has_two_labels {
            reader.read_row(row).map_err(|error| vocabulary::explain(error, text))?;
        } else if let Some(found) = found {
            return Err(HistoryError::Line { line, expected: NAME, found: clip(found) });
        } else if rest.contains(char::is_alphanumeric)
            || rest.trim().is_empty() && !is_double_spaced
        {
            reader.paragraph += 1;
            reader.current = if row.entries.rest.trim().is_empty() { row.name } else { "" };
        }
    }
    reader.check_names()?;
    vocabulary::read_additions(&mut reader.history)?;
    let initial = initial::stated(text, &reader.history.entries)?;
    Ok(RawHistory { initial, has_rows: true, ..reader.history })
}

/// Returns the names with which the lines begin, without their remarks.
fn names(text: &str) -> BTreeSet<&str> {
    let labels = lines(text).flat_map(|mut row| [Some(row.name), inner_label(&mut row.entries)]);
    labels.flatten().map(without_remark).collect()
}

/// True if the operations are drawn on dashed lines.
fn has_timeline(text: &str) -> bool {
    lines(text).zip(text.lines()).any(|(row, line)| {
        // In a table, dashes mark an empty cell.
        let is_table_row = !row.name.is_empty() && line.trim_start().starts_with('|');
        !is_table_row && is_timeline(row.entries)
    })
}

/// The part of a process that has been read.
struct Process {
    line: usize,
    paragraph: usize,
    /// The first column that is free for an operation without an interval.
    free_column: u64,
}

#[derive(Default)]
struct Reader<'a> {
    history: RawHistory<'a>,
    processes: BTreeMap<String, Process>,
    /// The process that a line without a name continues; empty if there is none.
    current: &'a str,
    /// The number of headings and gaps so far. A process that returns after one probably belongs to
    /// the next exercise.
    paragraph: usize,
    rows: usize,
    /// The names in the text, which a row without a name must not get.
    names: BTreeSet<&'a str>,
    /// The number in the name of the latest row that had none.
    unnamed: usize,
    has_timeline: bool,
}

impl<'a> Reader<'a> {
    fn read_row(&mut self, Row { name, mut entries, .. }: Row<'a>) -> Result<(), HistoryError> {
        self.rows += 1;
        let count = self.history.entries.len();
        let [_, mut opened] = interval_ends(&mut entries, self.has_timeline);
        if !name.is_empty() || opened.is_some() {
            self.current = name;
        }
        if self.current.is_empty() {
            self.unnamed = self.rows.max(self.unnamed + 1);
            while self.names.contains(format!("C{}", self.unnamed).as_str()) {
                self.unnamed += 1;
            }
        }
        while !entries.rest.is_empty() {
            let before = entries;
            let Some(next) = inner_label(&mut entries) else {
                opened = self.read_operation(&mut entries, opened)?;
                continue;
            };
            let follows_operation = self.history.entries.len() > count;
            if follows_operation && !self.history.is_untimed {
                return Err(before.error(OWN_LINE).into());
            }
            // The label follows a heading, or begins a second history beside the first.
            if !follows_operation || next == self.current {
                self.paragraph += 1;
            }
            [_, opened] = interval_ends(&mut entries, self.has_timeline);
            let is_column_heading = !follows_operation && entries.rest.is_empty();
            self.current = if is_column_heading { "" } else { next };
        }
        Ok(())
    }

    /// Takes an operation whose interval, if any, begins at column `opened`. Returns the column at
    /// which the next interval begins.
    fn read_operation(
        &mut self,
        entries: &mut Scanner<'a>,
        opened: Option<u64>,
    ) -> Result<Option<u64>, HistoryError> {
        let Self { history, processes, paragraph, .. } = self;
        let before = *entries;
        let line = before.line;
        let name = match (self.current, opened) {
            ("", None) => return Err(before.error(NAME).into()),
            ("", Some(_)) => format!("C{}", self.unnamed),
            (name, _) => name.to_owned(),
        };
        let (key, mut action) = operation(entries).ok_or_else(|| before.error(OPERATION))?;
        match history.entries.first() {
            None => history.is_untimed = opened.is_none(),
            Some(_) if history.is_untimed != opened.is_none() => {
                return Err(before.error(INTERVALS).into());
            }
            Some(first) if first.key.is_some() != key.is_some() => {
                return Err(before.error(REGISTERS).into());
            }
            Some(_) => {}
        }
        let new = Process { line, paragraph: *paragraph, free_column: 0 };
        let process = processes.entry(name.clone()).or_insert(new);
        if process.paragraph != *paragraph {
            return Err(HistoryError::Line { line, expected: ONE_HISTORY, found: name });
        }

        let is_pending = entries.rest.trim_start().starts_with(['-', '.', '…']);
        let [closed, next] = interval_ends(entries, self.has_timeline);
        // The bar before this operation has only closed the previous one.
        if self.has_timeline && closed.is_none() && !is_pending {
            return Err(before.error(INTERVALS).into());
        }

        // Without intervals, columns only order the operations of a process and place their bars.
        let column = process.free_column.max(before.column as u64);
        process.free_column = column + BAR_COLUMNS + 1;
        let (start, end) =
            opened.map_or((column, Some(column + BAR_COLUMNS)), |start| (start, closed));
        if end.is_none() {
            (action.result, action.was_set) = (None, None);
        }
        let client = history.clients.intern(&EdnForm::Symbol(&name), line, NAME)?;
        let index = history.entries.len() as u64;
        let key = key.map(EdnForm::Symbol);
        let entry =
            RawOperation { line, index, client, key, start, end, action, ..Default::default() };
        history.entries.push(entry);
        Ok(next)
    }

    /// Rejects `P1` beside `P1 (later)`, which may be one process or two.
    fn check_names(&self) -> Result<(), HistoryError> {
        for (name, &Process { line, .. }) in &self.processes {
            let plain = without_remark(name);
            if plain != name && self.processes.contains_key(plain) {
                return Err(HistoryError::Line { line, expected: ONE_NAME, found: name.clone() });
            }
        }
        Ok(())
    }
}
