//! Tells the rows of a table from the text around it.
//!
//! A line without entries at the edge of a table can be an idle acceptor or a heading, and the size
//! of a majority depends on which. So it is an error, except in the cases that `docs/traces.md` names.

use super::syntax::{is_entry, is_vote};
use super::{BUG, TableError};
use bivalent_wire::notation::{self, MAX_NAME_CHARS, Row, SyntaxError, stem};
use bivalent_wire::words::clip;
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// The labels that name no acceptor.
const HEADINGS: &str = "acceptors answer nodes note processes replicas scenario servers state time \
    votes 接受者 服务器 节点 进程 状态 时间 答案 注";
/// The labels that name no acceptor, even with a number.
const NUMBERED_HEADINGS: &str = "example exercise problem question table 例 题 问题 表";

/// The meaning of a line.
#[derive(Clone, Copy)]
enum Line<'a> {
    Acceptor(Row<'a>),
    /// A name without entries, with its row unless it lacks its colon or has illegal characters.
    Label(&'a str, Option<Row<'a>>),
    Heading,
    Prose,
    /// An empty line, or a drawn one.
    Blank,
    /// A comment, or the line that injects a bug.
    Skipped,
}

/// Returns a row for each acceptor. `plain` is what [`notation::normalize`] has made of `text`.
pub fn read<'a>(text: &str, plain: &'a str) -> Result<Vec<Row<'a>>, TableError> {
    let mut lines = classify(text, plain);
    adopt_labels_below_heading(&mut lines);
    let is_acceptor = |line: &Line| matches!(line, Line::Acceptor(_));
    let (Some(first), Some(last)) =
        (lines.iter().position(is_acceptor), lines.iter().rposition(is_acceptor))
    else {
        return Ok(Vec::new());
    };

    let has_gap = lines[first..last].iter().any(|line| matches!(line, Line::Blank));
    let is_single_spaced = first < last && !has_gap;
    check_edge(&lines, (0..first).rev(), is_single_spaced)?;

    let (mut rows, mut names) = (Vec::new(), BTreeSet::new());
    for (number, line) in (first + 1..).zip(&lines[first..=last]) {
        let row = match *line {
            Line::Acceptor(row) | Line::Label(_, Some(row)) => row,
            Line::Label(name, None) => return Err(ambiguous(number, name)),
            _ => continue,
        };
        if !row.name.is_empty() && !names.insert(row.name) {
            let expected = phrase!("only one line for each process", "每个进程只占一行");
            return Err(SyntaxError { found: clip(row.name), ..row.entries.error(expected) }.into());
        }
        rows.push(row);
    }

    check_edge(&lines, last + 1..lines.len(), is_single_spaced)?;
    Ok(rows)
}

/// True for a row such as `Athens: -`.
pub fn is_marked_idle(row: Row<'_>) -> bool {
    let mut cells = row.entries.rest.split([' ', '|']).filter(|cell| !cell.is_empty()).peekable();
    !row.name.is_empty() && cells.peek().is_some() && cells.all(|cell| cell == "-")
}

/// True for the line that injects a bug.
pub fn is_bug(row: &Row<'_>) -> bool {
    row.name.eq_ignore_ascii_case(BUG)
}

fn classify<'a>(text: &str, plain: &'a str) -> Vec<Line<'a>> {
    let similar = notation::process_lines(plain, is_entry);
    let busy: Vec<&Row> = similar.iter().filter(|row| row.begins_with(is_entry)).collect();
    let stems: BTreeSet<String> = busy.iter().map(|row| stem(row.name).to_lowercase()).collect();
    let last_busy = busy.last().map_or(0, |row| row.entries.line);

    // A mistyped row must reach the parser, which reports it.
    let mut certain = BTreeSet::new();
    for row in &similar {
        let resembles_row = row.entries.line < last_busy || row.contains(is_entry);
        if row.begins_with(is_entry) || resembles_row && !is_heading(row.name) {
            certain.insert(row.entries.line);
        }
    }

    let text = text.replace("\r\n", "\n");
    let texts = text.split(['\n', '\r']).map(str::trim).zip(plain.lines().map(str::trim));
    let mut lines = Vec::new();
    for (row, (written, plain)) in notation::lines(plain, is_entry).zip(texts) {
        lines.push(if written.starts_with("```") || written.starts_with("~~~") {
            Line::Prose
        } else if is_bug(&row) || plain.is_empty() && written.starts_with(['#', '/']) {
            Line::Skipped
        } else if certain.contains(&row.entries.line) || is_marked_idle(row) {
            Line::Acceptor(row)
        } else {
            classify_without_entries(row, plain, &stems)
        });
    }
    lines
}

/// Classifies a line that begins with no entry. `stems` are those of the names that have entries.
fn classify_without_entries<'a>(row: Row<'a>, line: &'a str, stems: &BTreeSet<String>) -> Line<'a> {
    let rest = row.entries.rest.trim();
    let is_labelled = row.has_colon || rest.is_empty() || rest.contains('|');
    if row.name.is_empty() || !is_labelled {
        return match line.split_once(':') {
            _ if !line.contains(char::is_alphanumeric) => Line::Blank,
            Some((label, _)) => Line::Label(label.trim(), None),
            None if is_heading(line) => Line::Heading,
            None if row.name.is_empty() && is_name(line) => Line::Label(line, None),
            None => Line::Prose,
        };
    }

    let stem = stem(row.name);
    let continues_others = stem != row.name && stems.contains(&stem.to_lowercase());
    let begins_with_remark = rest.starts_with('(') && row.contains(is_entry);
    match () {
        () if continues_others => Line::Acceptor(row),
        () if is_heading(row.name) => Line::Heading,
        () if begins_with_remark => Line::Acceptor(row),
        () => Line::Label(row.name, Some(row)),
    }
}

fn is_heading(label: &str) -> bool {
    let unnumbered = label.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ');
    HEADINGS.split(' ').any(|word| label.eq_ignore_ascii_case(word))
        || NUMBERED_HEADINGS.split(' ').any(|word| unnumbered.eq_ignore_ascii_case(word))
}

fn is_name(text: &str) -> bool {
    text.chars().count() <= MAX_NAME_CHARS
        && text.chars().all(|c| c.is_alphanumeric() || " _-".contains(c))
}

/// Takes the names between a heading and the first row for acceptors, if nobody votes. No value is
/// then chosen, however many acceptors there are.
fn adopt_labels_below_heading(lines: &mut [Line<'_>]) {
    if lines.iter().any(|line| matches!(line, Line::Acceptor(row) if row.contains(is_vote))) {
        return;
    }
    let Some(first) = lines.iter().position(|line| matches!(line, Line::Acceptor(_))) else {
        return;
    };

    let is_empty_row = |line: &Line| matches!(line, Line::Label(_, Some(row)) if row.entries.rest.trim().is_empty());
    let start = lines[..first].iter().rposition(|line| !is_empty_row(line)).map_or(0, |at| at + 1);
    let above = lines[..start].iter().rfind(|line| !matches!(line, Line::Blank));
    if !matches!(above, Some(Line::Heading | Line::Label(..))) {
        return;
    }

    for line in &mut lines[start..first] {
        if let Line::Label(_, Some(row)) = *line {
            *line = Line::Acceptor(row);
        }
    }
}

/// Fails if the next line on one side of the table is a label. `outwards` has the indices of that side.
fn check_edge(
    lines: &[Line<'_>],
    outwards: impl Iterator<Item = usize>,
    is_single_spaced: bool,
) -> Result<(), TableError> {
    for index in outwards {
        match lines[index] {
            Line::Label(name, _) => return Err(ambiguous(index + 1, name)),
            Line::Skipped => {}
            // The next row of a double-spaced table would be just as far.
            Line::Blank if !is_single_spaced => {}
            _ => break,
        }
    }
    Ok(())
}

fn ambiguous(line: usize, label: &str) -> TableError {
    let name = clip(label);
    TableError::new(line, |language| match is_name(label) {
        true => say!(
            language,
            "`{name}` may be an idle acceptor or a heading. For an acceptor, write `{name}: -`. For a heading, begin the line with `#`",
            "`{name}` 可能是没有表项的接受者，也可能是标题。如果是接受者，请写成 `{name}: -`；如果是标题，请在行首加 `#`"
        ),
        false => say!(
            language,
            "`{name}` may be an acceptor or a heading. For an acceptor, use a name of at most {MAX_NAME_CHARS} letters, digits, spaces and hyphens. For a heading, begin the line with `#`",
            "`{name}` 可能是接受者，也可能是标题。如果是接受者，名字只能由字母、数字、空格和连字符组成，最多 {MAX_NAME_CHARS} 个字符；如果是标题，请在行首加 `#`"
        ),
    })
}
