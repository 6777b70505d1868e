//! Parses files of submissions: one URL per line, or a table exported by a learning platform.

use super::folding::normalize_text;
use super::links::{self, FoundLink, LinkKind};
use super::titles::{ColumnRole, name_columns};
use crate::encoding::decode_text;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The candidate column separators. With `None`, each line is a row of one cell.
const SEPARATORS: [Option<u8>; 5] = [None, Some(b','), Some(b';'), Some(b'\t'), Some(b'|')];

/// The number of rows with URLs that are sampled to choose the column separator.
const SAMPLE: usize = 100;

/// One student's row in a table of submissions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StudentRow {
    /// The line of the file, from 1.
    pub line: usize,
    /// The student's name, if the table has one.
    pub name: String,
    /// The student's number, user name and email address.
    pub ids: Vec<String>,
    /// The text of all cells that contain no URL.
    pub other_cells: Vec<String>,
    /// The URLs that the student submitted.
    pub links: Vec<Arc<str>>,
    /// True if the cell for the solution has text, but no URL.
    pub has_text: bool,
}

/// A parsed file of submissions.
#[derive(Debug, PartialEq, Eq)]
pub struct Table {
    pub entries: Vec<StudentRow>,
    /// True if the table has text columns besides the submitted URLs.
    pub has_names: bool,
}

/// A raw row: its first line number and its cells.
pub type RawRow = (usize, Vec<String>);

#[derive(Default)]
struct Cell {
    /// The cell's text; empty if it contains a solution.
    text: String,
    links: Vec<FoundLink>,
}

impl Cell {
    fn new(text: String) -> Self {
        let cell = Self { links: links::find_links(&text), text };
        if cell.has(LinkKind::Solution) { Self { text: String::new(), ..cell } } else { cell }
    }

    fn has(&self, kind: LinkKind) -> bool {
        self.links.iter().any(|found| found.kind == kind)
    }

    fn is_filled(&self) -> bool {
        !self.text.is_empty() || !self.links.is_empty()
    }

    /// True if the cell has a task's URL along with other text.
    fn is_question(&self) -> bool {
        self.has(LinkKind::Task) && self.text.contains(char::is_whitespace)
    }

    /// Returns the cell's text without URLs.
    fn title(&self) -> String {
        let words = self.text.split_whitespace().filter(|word| !word.contains("#v1"));
        words.collect::<Vec<_>>().join(" ")
    }
}

struct Row {
    line: usize,
    cells: Vec<Cell>,
}

/// The numbers of cells in a column that hold solutions, any URLs, or plain text.
#[derive(Clone, Copy, Default)]
struct ColumnCounts {
    solutions: usize,
    links: usize,
    texts: usize,
}

fn count(rows: &[Row], width: usize) -> Vec<ColumnCounts> {
    let mut columns = vec![ColumnCounts::default(); width];
    for (column, cell) in rows.iter().flat_map(|row| row.cells.iter().enumerate()) {
        columns[column].solutions += usize::from(cell.has(LinkKind::Solution));
        columns[column].links += usize::from(!cell.links.is_empty());
        columns[column].texts += usize::from(cell.links.is_empty() && cell.is_filled());
    }
    columns
}

/// The first column with the most solutions.
fn answer_column(counts: &[ColumnCounts]) -> usize {
    (0..counts.len()).rev().max_by_key(|it| (counts[*it].solutions, counts[*it].links)).unwrap_or(0)
}

/// Parses a text file of submissions. `column` is the title or number of the column with the
/// students' names.
///
/// # Errors
/// Returns the list of column titles if `column` does not exist.
pub fn parse_submissions(bytes: Vec<u8>, column: Option<&str>) -> Result<Table, String> {
    let mut text = decode_text(bytes);
    if !text.contains('\n') {
        text = text.replace('\r', "\n");
    }
    let rank = |separator: &Option<u8>| {
        let mut intact = 0;
        let mut with_links = 0;
        let mut widths = BTreeMap::new();
        for (_, cells) in lines(&text, *separator) {
            let is_intact = |cell: &&String| {
                links::find_links(cell).iter().any(|it| it.kind != LinkKind::Other)
            };
            intact += cells.iter().filter(is_intact).count();
            *widths.entry(cells.len()).or_insert(0) += 1;
            with_links += usize::from(cells.iter().any(|cell| cell.contains("v1")));
            if with_links == SAMPLE {
                break;
            }
        }
        (intact, widths.into_iter().max_by_key(|(_, count)| *count).map(|(width, _)| width))
    };
    // On a tie, the first separator wins.
    let separator = SEPARATORS.into_iter().rev().max_by_key(rank).flatten();
    parse_rows(lines(&text, separator), column)
}

/// Builds a table of submissions from the rows of a text file or spreadsheet.
///
/// # Errors
/// Returns the list of column titles if `column`, the column of names, does not exist.
pub fn parse_rows(
    lines: impl Iterator<Item = RawRow>,
    column: Option<&str>,
) -> Result<Table, String> {
    let row =
        |(line, cells): RawRow| Row { line, cells: cells.into_iter().map(Cell::new).collect() };
    let is_fence = |cells: &[String]| {
        cells.len() == 1 && cells[0].starts_with("```") && !cells[0].contains("v1")
    };
    let mut rows: Vec<Row> = lines.filter(|(_, cells)| !is_fence(cells)).map(row).collect();
    let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let (head, begin) = header(&rows, answer_column(&count(&rows, width)), width);
    let texts: Vec<String> =
        head.iter().flat_map(|head| &rows[*head].cells).map(Cell::title).collect();
    let titles: Vec<ColumnRole> = texts.iter().map(|text| ColumnRole::from_title(text)).collect();
    rows.drain(..begin);
    for row in &mut rows {
        let cells = row.cells.iter_mut().zip(&titles);
        let given = cells.filter(|(_, title)| **title == ColumnRole::RightAnswer);
        given.for_each(|(cell, _)| *cell = Cell::default());
    }
    let counts = count(&rows, width);
    let answers = answer_column(&counts);
    let mut columns = Columns { titles, counts, answers, names: Vec::new() };
    columns.names = match column {
        Some(column) => vec![find_column(column, &texts, width)?],
        None => columns.find_names(&rows),
    };
    Ok(Table {
        has_names: columns.counts.iter().enumerate().any(|(at, it)| at != answers && it.texts > 0),
        entries: rows.into_iter().map(|row| columns.entry(row)).collect(),
    })
}

/// Returns the index of the header row, if any, and the index of the first student's row.
fn header(rows: &[Row], answers: usize, width: usize) -> (Option<usize>, usize) {
    let first = |test: fn(&Cell) -> bool| rows.iter().position(|row| row.cells.iter().any(test));
    let first = first(|cell| cell.has(LinkKind::Solution))
        .or_else(|| first(|cell| !cell.links.is_empty()).map(|row| row + 1));
    let above = &rows[..first.unwrap_or(0)];
    let filled = |row: &Row| row.cells.iter().filter(|cell| cell.is_filled()).count();
    // A student who submitted nothing has an empty cell where a header row has a title.
    let answer =
        |row: &'_ Row| row.cells.get(answers).is_some_and(Cell::is_filled) && filled(row) > 1;
    let is_personal = |cell: &Cell| {
        cell.links.is_empty()
            && !cell.text.contains('@')
            && ColumnRole::from_title(&cell.text).identifies_student()
    };
    let is_known = |row: &Row| answer(row) && row.cells.iter().any(is_personal);
    let is_plain = |row: &Row| {
        answer(row) && row.cells.iter().all(|cell| cell.links.is_empty() || cell.is_question())
    };
    let head = above.iter().position(is_known).or_else(|| above.iter().position(is_plain));
    let is_heading = |row: &&Row| {
        let is_alone = width > 1 && row.cells.len() == 1 && row.cells[0].links.is_empty();
        is_alone || filled(row) == 1 && row.cells.iter().any(Cell::is_question)
    };
    (head, head.map_or_else(|| above.iter().take_while(is_heading).count(), |head| head + 1))
}

/// The roles of a table's columns.
struct Columns {
    titles: Vec<ColumnRole>,
    counts: Vec<ColumnCounts>,
    /// The column with the most solutions.
    answers: usize,
    names: Vec<usize>,
}

impl Columns {
    fn title(&self, column: usize) -> ColumnRole {
        self.titles.get(column).copied().unwrap_or(ColumnRole::Unknown)
    }

    /// Returns the name columns, or else an id column, or else the first column that is not a time.
    fn find_names(&self, rows: &[Row]) -> Vec<usize> {
        let has_text =
            |at: &usize| *at != self.answers && self.counts[*at].texts > self.counts[*at].links;
        let columns = (0..self.counts.len()).filter(has_text);
        let titled: Vec<(usize, ColumnRole)> = columns.map(|at| (at, self.title(at))).collect();
        let names = name_columns(&titled);
        if !names.is_empty() {
            return names;
        }
        let sample = |column: usize| {
            let cells = rows.iter().filter_map(|row| row.cells.get(column));
            cells.map(|cell| cell.text.as_str()).find(|text| !text.is_empty()).unwrap_or_default()
        };
        let is_time =
            |text: &str| text.contains(':') && text.starts_with(|c: char| c.is_ascii_digit());
        let id = titled
            .iter()
            .find(|(at, title)| title.identifies_student() && self.is_id(*at, sample(*at)));
        let other = || {
            titled.iter().find(|(at, title)| *title != ColumnRole::Time && !is_time(sample(*at)))
        };
        id.or_else(other).map(|(column, _)| *column).into_iter().collect()
    }

    fn is_id(&self, column: usize, text: &str) -> bool {
        // Forms number their rows in a column called "ID".
        let is_counter = text.len() < 5 && text.bytes().all(|byte| byte.is_ascii_digit());
        let has_digit = text.contains(|c: char| c.is_ascii_digit());
        match self.title(column) {
            ColumnRole::UserName | ColumnRole::StudentNumber => !matches!(text, "" | "-"),
            ColumnRole::Id => !is_counter && (has_digit || text.contains('@')),
            _ if !self.titles.is_empty() || is_counter => false,
            _ => text.contains('@') || has_digit && text.chars().all(char::is_alphanumeric),
        }
    }

    fn entry(&self, Row { line, cells }: Row) -> StudentRow {
        let name = self.names.iter().filter_map(|column| cells.get(*column));
        let name: Vec<&str> = name.flat_map(|cell| cell.text.split_whitespace()).collect();
        let mut entry = StudentRow { line, name: name.join(" "), ..StudentRow::default() };
        let has_solution = cells.iter().any(|cell| cell.has(LinkKind::Solution));
        for (column, Cell { text, links }) in cells.into_iter().enumerate() {
            let is_answer = column == self.answers || self.counts[column].solutions > 0;
            if links.is_empty() {
                // Moodle writes a dash for a missing answer.
                entry.has_text |= is_answer && !matches!(text.as_str(), "" | "-");
                entry.ids.extend((!is_answer && self.is_id(column, &text)).then(|| text.clone()));
                entry.other_cells.extend((!text.is_empty()).then_some(text));
            }
            // Reports repeat the question, with the link of the task, in every row.
            let is_handed_in =
                |it: &FoundLink| it.kind != LinkKind::Task || is_answer && !has_solution;
            entry.links.extend(links.into_iter().filter(is_handed_in).map(|found| found.link));
        }
        entry
    }
}

/// Splits text into rows of cells at `separator`, skipping empty rows.
fn lines(text: &str, separator: Option<u8>) -> Box<dyn Iterator<Item = RawRow> + '_> {
    let tidy = |cell: &str| cell.trim().to_owned();
    let Some(separator) = separator else {
        let lines = text
            .lines()
            .enumerate()
            .map(move |(i, line)| (i + 1, vec![tidy(line.trim().trim_matches('"'))]));
        return Box::new(lines.filter(|(_, cells)| !cells[0].is_empty()));
    };
    let mut reader = csv::ReaderBuilder::new();
    let reader =
        reader.has_headers(false).flexible(true).delimiter(separator).from_reader(text.as_bytes());
    // Text in memory can always be read.
    let records = reader.into_records().filter_map(Result::ok);
    let mut from = 0;
    let mut line = 1;
    let row = move |record: csv::StringRecord| {
        let begin = record.position().map_or(0, |position| position.byte() as usize);
        // The CSV reader may place a record's start at the line break before it.
        let breaks =
            text.as_bytes()[begin..].iter().take_while(|byte| matches!(byte, b'\n' | b'\r'));
        let begin = begin + breaks.count();
        line += text.as_bytes()[from..begin].iter().filter(|byte| **byte == b'\n').count();
        from = begin;
        (line, record.iter().map(tidy).collect::<Vec<String>>())
    };
    let rows = records.map(row);
    // Excel writes the separator into a line of its own.
    let is_said =
        |cells: &[String]| cells.iter().all(String::is_empty) || cells[0].starts_with("sep=");
    Box::new(rows.filter(move |(_, cells)| !is_said(cells)))
}

fn find_column(column: &str, titles: &[String], width: usize) -> Result<usize, String> {
    let by_title =
        titles.iter().position(|title| normalize_text(title) == normalize_text(column.trim()));
    let by_number = || column.trim().parse::<usize>().ok().and_then(|it| it.checked_sub(1));
    by_title.or_else(|| by_number().filter(|it| *it < width)).ok_or_else(|| titles.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::Question;

    fn task() -> String {
        Question::task("Stop it", "decided = 0").in_link("#v1/paxos?n=3").expect("it is complete")
    }

    fn solution() -> String {
        let attempt = "#v1/paxos?n=3&do=1:delay.0-2.300;12:crash.0&at=20";
        Question::solution(&task(), attempt, "", "").expect("it is a task")
    }

    fn names(table: &Table) -> Vec<(&str, usize)> {
        table.entries.iter().map(|entry| (entry.name.as_str(), entry.links.len())).collect()
    }

    #[test]
    fn link_list_tolerates_surrounding_text() {
        let link = solution();
        let wrapped =
            format!("<a href=\"https://example.org/{}\">x</a>", link.replace('&', "&amp;"));
        let text = format!("{link}\r\n\r\n  \"https://example.org/{link}\" \n{wrapped}\n");
        let table = parse_submissions(text.into(), None).expect("it is a list");
        assert_eq!(table.entries.iter().map(|it| it.line).collect::<Vec<_>>(), [1, 3, 4]);
        assert!(
            table.entries.iter().all(|entry| entry.links == [link.as_str().into()]),
            "{table:?}"
        );
    }

    #[test]
    fn table_parses_alike_in_every_encoding_and_separator() {
        let link = solution();
        let expected = [("Müller Ana", 1), ("Lee Bo", 0), ("Çelik Cem", 1)];
        for separator in [',', ';', '\t', '|'] {
            for title in ["", "Exercise 3\n\n", "sep=,\n"] {
                let row = |cells: [&str; 4]| {
                    cells.map(|cell| format!("\"{cell}\"")).join(&separator.to_string()) + "\n"
                };
                let text = title.replace(',', &separator.to_string())
                    + &row(["Surname", "First name", "State", "Response 1"])
                    + &row(["Müller", "Ana", "Finished", &format!("My way:\n{link} ")])
                    + "\n"
                    + &row(["Lee", "Bo", "Never submitted", ""])
                    + &row(["Çelik", "Cem", "Finished", &link]);
                let utf16 = |unit: fn(u16) -> [u8; 2], mark: &str| {
                    format!("{mark}{text}").encode_utf16().flat_map(unit).collect::<Vec<u8>>()
                };
                let files = [
                    text.clone().into_bytes(),
                    format!("\u{feff}{text}").into_bytes(),
                    utf16(u16::to_le_bytes, "\u{feff}"),
                    utf16(u16::to_be_bytes, "\u{feff}"),
                    utf16(u16::to_le_bytes, ""),
                    encoding_rs::WINDOWS_1252.encode(&text).0.into_owned(),
                    text.replace('\n', "\r\n").into_bytes(),
                ];
                for (form, file) in files.into_iter().enumerate() {
                    let table = parse_submissions(file, None).expect("it is a table");
                    assert_eq!(names(&table), expected, "{separator:?} {title:?} {form}");
                    let line = 2 + title.lines().count();
                    assert_eq!(table.entries[0].line, line, "{separator:?} {title:?} {form}");
                }
            }
        }
    }

    #[test]
    fn headerless_table_keeps_its_first_row() {
        let link = solution();
        let table =
            parse_submissions(format!("张伟,\n李娜,{link}\n").into(), None).expect("it is a table");
        assert_eq!(names(&table), [("张伟", 0), ("李娜", 1)]);
        let text = format!("学号,姓名,答案\n1,张伟,{link}\n");
        assert_eq!(
            names(&parse_submissions(text.clone().into(), None).expect("a table")),
            [("张伟", 1)]
        );
        let gbk = encoding_rs::GBK.encode(&text).0.into_owned();
        assert_eq!(names(&parse_submissions(gbk, Some("学号")).expect("a table")), [("1", 1)]);
        assert!(parse_submissions(text.into(), Some("Nobody")).is_err());
    }

    #[test]
    fn links_of_the_task_and_of_the_lecturer_are_not_submissions() {
        let task = task();
        let link = solution();
        for text in [
            format!(
                "Timestamp,Your name,Solve {task}\n1/5/2026 10:00,Ann,{link}\n1/5/2026 10:01,Bo,\n"
            ),
            format!("Timestamp,Who,Solve {task}\n1/5/2026 10:00,Ann,{link}\n1/5/2026 10:01,Bo,\n"),
            format!("Week 1,{task}\nName,Solution\nAnn,{link}\nBo,\n"),
            format!("Solve {task}\nAnn,{link}\nBo,\n"),
            format!("Name,Question 1,Response 1\nAnn,Solve {task},{link}\nBo,Solve {task},-\n"),
            format!("Name,Response 1,Right answer 1\nAnn,{link},{link}\nBo,-,{link}\n"),
            format!("```csv\nName,Solution\nAnn,{link}\nBo,\n```\n"),
            format!("Name,Solution\rAnn,For {task} see {link}\rBo,\r"),
        ] {
            let table = parse_submissions(text.clone().into(), None).expect("it is a table");
            assert_eq!(names(&table), [("Ann", 1), ("Bo", 0)], "{text}");
            assert!(!table.entries[1].has_text, "{text}");
        }
        for titles in ["", "Name,Solution\n"] {
            let table = parse_submissions(format!("{titles}Bo,{task}\nAnn,{link}\n").into(), None);
            assert_eq!(names(&table.expect("it is a table")), [("Bo", 1), ("Ann", 1)]);
        }
    }
}
