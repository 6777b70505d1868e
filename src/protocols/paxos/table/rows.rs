//! Tells the rows of a table from the text around it.
//!
//! A line without entries can be an idle acceptor or a heading, and the size of a majority depends
//! on which. `docs/traces.md` has the rules. A line that they do not settle becomes a [`Doubt`].

use super::doubts::Doubt;
use super::names::{RowNames, is_name, mentions, next_in_series, place_in_series};
use super::syntax::is_entry;
use super::{BUG, TableError};
use bivalent_wire::notation::{self, Row, Scanner, SyntaxError};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::BTreeSet;

const ONE_LINE: Phrase = phrase!("only one line for each process", "每个进程只占一行");
const OWN_LINE: Phrase = phrase!("a line of its own for each acceptor", "每个接受者单独一行");

/// The meaning of a line.
#[derive(Clone, Copy)]
enum Line<'a> {
    Acceptor(Row<'a>),
    Label(Label<'a>),
    Prose(&'a str),
    /// The beginning or end of a block of code.
    Fence,
    Blank,
    /// A drawn line.
    Rule,
    /// A comment, or the line that injects a bug.
    Skipped,
}

/// A line that begins like a row, but is not certain to be one.
#[derive(Clone, Copy)]
struct Label<'a> {
    name: &'a str,
    /// The text after the name.
    rest: Scanner<'a>,
    /// The row, unless the name lacks its colon or has illegal characters.
    row: Option<Row<'a>>,
}

/// The rows of the acceptors, and the lines that may be further ones.
#[derive(Default)]
pub struct Rows<'a> {
    pub acceptors: Vec<Row<'a>>,
    pub doubts: Vec<Doubt<'a>>,
}

/// Finds the rows. `plain` is what [`notation::normalize`] has made of `text`.
pub fn read<'a>(text: &str, plain: &'a str) -> Result<Rows<'a>, TableError> {
    let similar = notation::process_lines(plain, is_entry);
    let busy = similar.iter().filter(|row| row.begins_with(is_entry));
    let names = RowNames::new(busy.map(|row| row.name).collect());
    let mut lines = classify(text, plain, &similar, &names);
    continue_series(&mut lines);

    let is_acceptor = |line: &Line| matches!(line, Line::Acceptor(_));
    let (Some(first), Some(last)) =
        (lines.iter().position(is_acceptor), lines.iter().rposition(is_acceptor))
    else {
        return Ok(Rows::default());
    };
    for line in &mut lines[first..last] {
        if let Line::Label(Label { name, row: Some(row), .. }) = *line
            && may_stand_between_rows(name, &names)
        {
            *line = Line::Acceptor(row);
        }
    }

    let acceptors = acceptors(&lines, &names)?;
    let doubts = doubts(&lines, [first, last], &names, &acceptors);
    Ok(Rows { acceptors, doubts })
}

/// True for a row such as `Athens: -`.
pub fn is_marked_idle(row: Row<'_>) -> bool {
    !row.name.is_empty() && has_only_dashes(row.entries)
}

fn has_only_dashes(entries: Scanner<'_>) -> bool {
    let mut cells = entries.rest.split([' ', '|']).filter(|cell| !cell.is_empty()).peekable();
    cells.peek().is_some() && cells.all(|cell| cell == "-")
}

/// True for the line that injects a bug.
pub fn is_bug(row: &Row<'_>) -> bool {
    row.name.eq_ignore_ascii_case(BUG)
}

/// True unless the name is a phrase such as `Phase 2` among names such as S1 and S2.
fn may_stand_between_rows(name: &str, names: &RowNames<'_>) -> bool {
    !names.is_series() || !name.contains(' ') || names.is_like(name)
}

/// Classifies each line by itself. `similar` has the lines that resemble rows.
fn classify<'a>(
    text: &str,
    plain: &'a str,
    similar: &[Row<'_>],
    names: &RowNames<'_>,
) -> Vec<Line<'a>> {
    let mut busy = similar.iter().filter(|row| row.begins_with(is_entry)).map(|it| it.entries.line);
    let first_busy = busy.next().unwrap_or(0);
    let between = first_busy..busy.next_back().unwrap_or(0);

    // A mistyped row must reach the parser, which reports it.
    let mut certain = BTreeSet::new();
    for row in similar {
        let is_certain = match between.contains(&row.entries.line) {
            true => row.contains(is_entry) || may_stand_between_rows(row.name, names),
            false => row.contains(is_entry) && names.is_like(row.name),
        };
        if is_certain || row.begins_with(is_entry) {
            certain.insert(row.entries.line);
        }
    }

    let text = text.replace("\r\n", "\n");
    let texts = text.split(['\n', '\r']).map(str::trim).zip(plain.lines().map(str::trim));
    let mut lines = Vec::new();
    for (row, (written, plain)) in notation::lines(plain, is_entry).zip(texts) {
        let is_comment =
            plain.starts_with('#') || plain.is_empty() && written.starts_with(['#', '/']);
        lines.push(if written.starts_with("```") || written.starts_with("~~~") {
            Line::Fence
        } else if is_comment || is_bug(&row) {
            Line::Skipped
        } else if certain.contains(&row.entries.line) || is_marked_idle(row) {
            Line::Acceptor(row)
        } else {
            classify_without_entries(row, plain)
        });
    }
    lines
}

/// Classifies a line that begins with no entry.
fn classify_without_entries<'a>(row: Row<'a>, line: &'a str) -> Line<'a> {
    let rest = row.entries.rest.trim();
    let is_labelled = row.has_colon || rest.is_empty() || rest.contains('|');
    if row.name.is_empty() || !is_labelled {
        let label = |name: &'a str, rest| {
            Line::Label(Label {
                name: name.trim(),
                rest: Scanner { rest, ..row.entries },
                row: None,
            })
        };
        return match line.split_once(':') {
            _ if line.is_empty() => Line::Blank,
            _ if !line.contains(char::is_alphanumeric) => Line::Rule,
            Some((name, rest)) => label(name, rest),
            None if row.name.is_empty() && is_name(line) => label(line, ""),
            None => Line::Prose(line),
        };
    }

    let begins_with_remark = rest.starts_with('(') && row.contains(is_entry);
    match begins_with_remark {
        true => Line::Acceptor(row),
        false => Line::Label(Label { name: row.name, rest: row.entries, row: Some(row) }),
    }
}

/// Takes the labels for acceptors whose names directly follow or precede that of another acceptor.
fn continue_series(lines: &mut [Line<'_>]) {
    let mut places = BTreeSet::new();
    for line in &*lines {
        if let Line::Acceptor(row) = line {
            places.extend(place_in_series(row.name));
        }
    }

    // A series can grow downwards and upwards.
    for index in (0..lines.len()).chain((0..lines.len()).rev()) {
        let Line::Label(Label { name, row: Some(row), .. }) = lines[index] else { continue };
        let Some((stem, number)) = place_in_series(name) else { continue };

        let mut adjacent = [number.checked_sub(1), number.checked_add(1)].into_iter().flatten();
        if adjacent.any(|other| places.contains(&(stem.clone(), other))) {
            lines[index] = Line::Acceptor(row);
            places.insert((stem, number));
        }
    }
}

/// Returns the rows, and fails unless each has one acceptor of its own.
fn acceptors<'a>(lines: &[Line<'a>], names: &RowNames<'_>) -> Result<Vec<Row<'a>>, SyntaxError> {
    let (mut rows, mut seen) = (Vec::new(), BTreeSet::new());
    for line in lines {
        let Line::Acceptor(row) = *line else { continue };
        let error = |expected| SyntaxError { found: clip(row.name), ..row.entries.error(expected) };
        if !row.name.is_empty() && !seen.insert(row.name) {
            return Err(error(ONE_LINE));
        }
        if names.is_list(row.name) {
            return Err(error(OWN_LINE));
        }
        rows.push(row);
    }
    Ok(rows)
}

/// Returns the lines that may stand for further acceptors. `first` and `last` are the indices of
/// the outermost rows.
fn doubts<'a>(
    lines: &[Line<'a>],
    [first, last]: [usize; 2],
    names: &RowNames<'_>,
    acceptors: &[Row<'_>],
) -> Vec<Doubt<'a>> {
    let is_fence = |line: &Line| matches!(line, Line::Fence);
    let start = lines[..first].iter().rposition(is_fence).unwrap_or(0);
    let end = lines[last..].iter().position(is_fence).map_or(lines.len(), |after| last + after);

    // The previous row of a double-spaced table would be beyond a blank line too.
    let is_gap = |line: &Line| matches!(line, Line::Blank | Line::Rule);
    let is_single_spaced = first < last && !lines[first..last].iter().any(is_gap);
    let latest_gap = lines[..first].iter().rposition(is_gap).filter(|_| is_single_spaced);

    let last_name = acceptors.last().map(|row| row.name).filter(|_| names.is_series());
    let next_name = last_name.and_then(next_in_series);

    let mut doubts = Vec::new();
    for (index, line) in lines.iter().enumerate().take(end).skip(start) {
        // The header of a Markdown table has cells, and a rule below it.
        let is_header = |label: &Label| {
            label.row.is_some_and(|row| !row.has_colon)
                && matches!(lines[index + 1..], [Line::Rule, Line::Acceptor(_), ..])
        };
        match *line {
            Line::Label(label) if index > first => doubts.push(label.doubt(index + 1, names)),
            Line::Label(label) if !is_header(&label) => {
                let touches_table = latest_gap.is_none_or(|gap| gap < index);
                if !label.is_heading(touches_table, names) {
                    doubts.push(label.doubt(index + 1, names));
                }
            }
            Line::Prose(label) if next_name.as_ref().is_some_and(|it| mentions(label, it)) => {
                doubts.push(Doubt { line: index + 1, label, has_text: false, is_row: false });
            }
            _ => {}
        }
    }
    doubts
}

impl<'a> Label<'a> {
    /// True if more follows the name than punctuation, or a remark such as `(nothing yet)`.
    fn has_text(mut self) -> bool {
        self.rest.gap();
        let text = self.rest.rest.trim_end_matches([' ', '|']);
        !text.is_empty() && text.strip_circumfix('(', ')').is_none()
    }

    /// Returns the text after the name as a row, whether or not the name is a valid one.
    fn as_row(self) -> Row<'a> {
        Row { name: self.name, entries: self.rest, has_colon: true }
    }

    /// True if an entry follows the name, or the dash of an idle acceptor.
    fn has_entries(self) -> bool {
        self.as_row().begins_with(is_entry) || has_only_dashes(self.rest)
    }

    /// True if the label, which stands above the table, is a heading.
    fn is_heading(self, touches_table: bool, names: &RowNames<'_>) -> bool {
        let may_be_mistyped_row = !self.name.contains(' ') && self.as_row().contains(is_entry);
        if self.has_entries() || may_be_mistyped_row && touches_table {
            return false;
        }

        // Nearly any word is like names such as Ann and Bob, so the line must look like a row too.
        let is_empty_row = self.row.is_some() && !self.has_text();
        !(names.is_like(self.name) && (names.is_series() || touches_table || is_empty_row))
    }

    fn doubt(self, line: usize, names: &RowNames<'_>) -> Doubt<'a> {
        let has_text = self.has_text();
        let is_idle_row = self.row.is_some() && !has_text && names.is_like(self.name);
        Doubt { line, label: self.name, has_text, is_row: is_idle_row || self.has_entries() }
    }
}
