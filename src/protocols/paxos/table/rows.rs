//! Tells the rows of a table from the text around it.
//!
//! A line without entries at the edge of a table can be an idle acceptor or a heading, and the size
//! of a majority depends on which. So it is an error, except in the cases that `docs/traces.md` names.

use super::doubts::{self, Doubt, is_name};
use super::syntax::{is_entry, is_vote};
use super::{BUG, TableError};
use bivalent_wire::notation::{self, Row, SyntaxError, stem};
use bivalent_wire::phrase;
use bivalent_wire::words::clip;
use std::collections::BTreeSet;

/// The labels that name no acceptor.
const HEADINGS: &str = "acceptors answer nodes note processes replicas scenario servers state time \
    votes 接受者 服务器 节点 进程 状态 时间 答案 注";
/// The labels that name no acceptor, even with a number.
const NUMBERED_HEADINGS: &str = "example exercise problem question table 例 题 问题 表";
/// The beginnings of the words by which a row may say that it has no entries.
const IDLE_WORDS: [&str; 10] =
    ["(", "no", "idle", "empty", "offline", "n/a", "无", "空", "没", "未"];

/// The meaning of a line.
#[derive(Clone, Copy)]
enum Line<'a> {
    Acceptor(Row<'a>),
    /// A name without entries, with its row unless it lacks its colon or has illegal characters.
    Label(&'a str, Option<Row<'a>>),
    Heading,
    Prose,
    /// The beginning or end of a block of code.
    Fence,
    Blank,
    /// A drawn line.
    Rule,
    /// A comment, or the line that injects a bug.
    Skipped,
}

/// Returns a row for each acceptor. `plain` is what [`notation::normalize`] has made of `text`.
pub fn read<'a>(text: &str, plain: &'a str) -> Result<Vec<Row<'a>>, TableError> {
    let mut lines = classify(text, plain);
    continue_series(&mut lines);
    adopt_labels_below_heading(&mut lines);
    let is_acceptor = |line: &Line| matches!(line, Line::Acceptor(_));
    let (Some(first), Some(last)) =
        (lines.iter().position(is_acceptor), lines.iter().rposition(is_acceptor))
    else {
        return Ok(Vec::new());
    };

    let has_gap = lines[first..last].iter().any(|line| matches!(line, Line::Blank | Line::Rule));
    let is_single_spaced = first < last && !has_gap;
    let mut doubts = doubts_at_edge(&lines, (0..first).rev(), is_single_spaced);
    doubts.reverse();

    let (mut rows, mut names) = (Vec::new(), BTreeSet::new());
    for (number, line) in (first + 1..).zip(&lines[first..=last]) {
        let row = match *line {
            Line::Acceptor(row) | Line::Label(_, Some(row)) => row,
            Line::Label(label, None) => {
                doubts.push(Doubt { line: number, label, has_value: false });
                continue;
            }
            _ => continue,
        };
        if !row.name.is_empty() && !names.insert(row.name) {
            let expected = phrase!("only one line for each process", "每个进程只占一行");
            return Err(SyntaxError { found: clip(row.name), ..row.entries.error(expected) }.into());
        }
        rows.push(row);
    }

    doubts.extend(doubts_at_edge(&lines, last + 1..lines.len(), is_single_spaced));
    doubts::check(&doubts)?;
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
    let first_busy = busy.first().map_or(0, |row| row.entries.line);
    let last_busy = busy.last().map_or(0, |row| row.entries.line);

    // Beside names such as S1 and S2, a label of several words is no further name.
    let stems: BTreeSet<String> = busy.iter().map(|row| stem(row.name).to_lowercase()).collect();
    let is_in_series = |row: &&Row| place_in_series(row.name).is_some() && !row.name.contains(' ');
    let is_series = stems.len() == 1 && busy.iter().all(is_in_series);
    let is_title = |label: &str, row: Row| {
        // `Node 4` may be meant to continue `Node1`.
        let has_same_stem = stems.contains(&stem(label).trim_end().to_lowercase());
        let is_phrase = is_series && label.contains(' ') && !has_same_stem;
        is_heading(label) || is_phrase && !row.contains(is_entry) && !says_idle(row)
    };

    // A mistyped row must reach the parser, which reports it.
    let mut certain = BTreeSet::new();
    for row in &similar {
        let is_between = (first_busy..last_busy).contains(&row.entries.line);
        let resembles_row = is_between || row.contains(is_entry);
        if row.begins_with(is_entry) || resembles_row && !is_title(row.name, *row) {
            certain.insert(row.entries.line);
        }
    }

    let text = text.replace("\r\n", "\n");
    let texts = text.split(['\n', '\r']).map(str::trim).zip(plain.lines().map(str::trim));
    let mut lines = Vec::new();
    for (row, (written, plain)) in notation::lines(plain, is_entry).zip(texts) {
        let line = if written.starts_with("```") || written.starts_with("~~~") {
            Line::Fence
        } else if is_bug(&row) || plain.is_empty() && written.starts_with(['#', '/']) {
            Line::Skipped
        } else if certain.contains(&row.entries.line) || is_marked_idle(row) {
            Line::Acceptor(row)
        } else {
            classify_without_entries(row, plain)
        };
        lines.push(match line {
            Line::Label(label, _) if is_title(label, row) => Line::Heading,
            line => line,
        });
    }
    lines
}

/// Classifies a line that begins with no entry.
fn classify_without_entries<'a>(row: Row<'a>, line: &'a str) -> Line<'a> {
    let rest = row.entries.rest.trim();
    let is_labelled = row.has_colon || rest.is_empty() || rest.contains('|');
    if row.name.is_empty() || !is_labelled {
        return match line.split_once(':') {
            _ if line.is_empty() => Line::Blank,
            _ if !line.contains(char::is_alphanumeric) => Line::Rule,
            Some((label, _)) => Line::Label(label.trim(), None),
            None if is_heading(line) => Line::Heading,
            None if row.name.is_empty() && is_name(line) => Line::Label(line, None),
            None => Line::Prose,
        };
    }

    let begins_with_remark = rest.starts_with('(') && row.contains(is_entry);
    if begins_with_remark && !is_heading(row.name) {
        Line::Acceptor(row)
    } else {
        Line::Label(row.name, Some(row))
    }
}

/// True for a row such as `Athens: (nothing yet)`.
fn says_idle(Row { mut entries, name, .. }: Row<'_>) -> bool {
    entries.gap();
    !name.is_empty() && entries.take_any(&IDLE_WORDS)
}

/// True if a row has more than its name.
fn has_text(Row { mut entries, .. }: Row<'_>) -> bool {
    entries.gap();
    !entries.rest.is_empty()
}

/// Returns the stem and the number of a name such as `S3`, or the place of a letter in the alphabet.
fn place_in_series(name: &str) -> Option<(Option<String>, u32)> {
    if let [letter] = name.as_bytes()
        && letter.is_ascii_alphabetic()
    {
        return Some((None, letter.to_ascii_lowercase().into()));
    }

    let stem = stem(name);
    Some((Some(stem.to_lowercase()), name[stem.len()..].parse().ok()?))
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
        let Line::Label(name, Some(row)) = lines[index] else { continue };
        let Some((stem, number)) = place_in_series(name) else { continue };

        let mut adjacent = [number.checked_sub(1), number.checked_add(1)].into_iter().flatten();
        if adjacent.any(|other| places.contains(&(stem.clone(), other))) {
            lines[index] = Line::Acceptor(row);
            places.insert((stem, number));
        }
    }
}

fn is_heading(label: &str) -> bool {
    let unnumbered = label.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ');
    HEADINGS.split(' ').any(|word| label.eq_ignore_ascii_case(word))
        || NUMBERED_HEADINGS.split(' ').any(|word| unnumbered.eq_ignore_ascii_case(word))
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
    let above = lines[..start].iter().rfind(|line| !matches!(line, Line::Blank | Line::Rule));
    if !matches!(above, Some(Line::Heading | Line::Label(..))) {
        return;
    }

    for line in &mut lines[start..first] {
        if let Line::Label(_, Some(row)) = *line {
            *line = Line::Acceptor(row);
        }
    }
}

/// Returns the labels on one side of the table that may be acceptors: those that touch it, and those
/// further away that look like idle rows. `outwards` has the indices of that side.
fn doubts_at_edge<'a>(
    lines: &[Line<'a>],
    outwards: impl Iterator<Item = usize>,
    is_single_spaced: bool,
) -> Vec<Doubt<'a>> {
    let (mut doubts, mut touches_table) = (Vec::new(), true);
    for index in outwards {
        match lines[index] {
            Line::Label(label, row) => {
                // The header of a Markdown table has cells, and a rule below it.
                let is_header = row.is_some_and(|row| !row.has_colon)
                    && matches!(lines.get(index + 1), Some(Line::Rule))
                    && matches!(lines.get(index + 2), Some(Line::Acceptor(_)));
                let has_value = row.is_some_and(|row| has_text(row) && !says_idle(row));
                let looks_idle = row.is_some() && !has_value && !is_header;
                if touches_table || looks_idle {
                    doubts.push(Doubt { line: index + 1, label, has_value });
                }
            }
            Line::Fence => break,
            Line::Skipped => {}
            // The next row of a double-spaced table would be just as far.
            Line::Blank | Line::Rule if !is_single_spaced => {}
            _ => touches_table = false,
        }
    }
    doubts
}
