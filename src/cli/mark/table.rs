//! Parses files of submissions: one URL per line, or a table exported by a learning platform.

use super::columns::{ChosenColumns, Layout};
use super::header::Header;
use super::ids::Id;
use super::links::{self, FoundLink, LinkKind};
use bivalent_wire::words::Language;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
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
    pub ids: Vec<Id>,
    /// Identifiers that do not decide identity, because `--id` names another column.
    pub aliases: Vec<Id>,
    /// The text of all cells that contain no URL.
    pub other_cells: Vec<String>,
    /// The text of each filled cell without a solution, with its column.
    pub texts: Vec<(usize, String)>,
    /// The URLs that the student submitted.
    pub links: Vec<Arc<str>>,
    /// True if the cell for the solution has text, but no URL.
    pub has_text: bool,
}

/// A parsed file of submissions.
#[derive(Debug, Default)]
pub struct Table {
    pub entries: Vec<StudentRow>,
    pub layout: Layout,
}

/// The error for a column that a table does not have.
#[derive(Debug)]
pub struct MissingColumn {
    pub column: String,
    /// The titles of the table's columns.
    pub titles: Vec<String>,
}

/// A raw row: its first line number and its cells.
pub type RawRow = (usize, Vec<String>);

#[derive(Default)]
pub struct Cell {
    /// The cell's text; empty if it contains a solution.
    pub text: String,
    pub links: Vec<FoundLink>,
}

impl Cell {
    fn new(text: String) -> Self {
        let cell = Self { links: links::find_links(&text), text };
        if cell.has(LinkKind::Solution) { Self { text: String::new(), ..cell } } else { cell }
    }

    pub fn has(&self, kind: LinkKind) -> bool {
        self.links.iter().any(|found| found.kind == kind)
    }

    pub fn is_filled(&self) -> bool {
        !self.text.is_empty() || !self.links.is_empty()
    }

    /// True if the cell has a task's URL along with other text.
    pub fn is_question(&self) -> bool {
        self.has(LinkKind::Task) && self.text.contains(char::is_whitespace)
    }

    /// Returns the cell's text without URLs.
    pub fn title(&self) -> String {
        let words = self.text.split_whitespace().filter(|word| !word.contains("#v1"));
        words.collect::<Vec<_>>().join(" ")
    }
}

pub struct Row {
    pub line: usize,
    pub cells: Vec<Cell>,
}

impl Row {
    /// Returns the text of a cell, or an empty string if it has a link or does not exist.
    pub fn text(&self, column: usize) -> &str {
        self.cells.get(column).filter(|cell| cell.links.is_empty()).map_or("", |cell| &cell.text)
    }
}

/// Decodes Unicode, or else the legacy encoding in which Excel saves plain CSV.
fn decode(bytes: Vec<u8>, language: Language) -> String {
    if let (text, _, false) = encoding_rs::UTF_8.decode(&bytes) {
        return text.into_owned();
    }

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes, true);

    // A few Chinese names are too little text to tell GBK from the encodings of Japanese and Korean.
    let region = (language == Language::Chinese).then_some(b"cn".as_slice());
    detector.guess(region, Utf8Detection::Allow).decode(&bytes).0.into_owned()
}

/// Parses a text file of submissions.
///
/// # Errors
/// Returns an error if a chosen column does not exist.
pub fn parse_submissions(
    bytes: Vec<u8>,
    chosen: ChosenColumns,
    language: Language,
) -> Result<Table, MissingColumn> {
    let mut text = decode(bytes, language);
    if !text.contains('\n') {
        text = text.replace('\r', "\n");
    }
    let text = links::join_wrapped_links(&text);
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
    parse_rows(lines(&text, separator), chosen)
}

/// Builds a table of submissions from the rows of a text file or spreadsheet.
///
/// # Errors
/// Returns an error if a chosen column does not exist.
pub fn parse_rows(
    lines: impl Iterator<Item = RawRow>,
    chosen: ChosenColumns,
) -> Result<Table, MissingColumn> {
    let row =
        |(line, cells): RawRow| Row { line, cells: cells.into_iter().map(Cell::new).collect() };
    let is_fence = |cells: &[String]| {
        cells.len() == 1 && cells[0].starts_with("```") && !cells[0].contains("v1")
    };
    let mut rows: Vec<Row> = lines.filter(|(_, cells)| !is_fence(cells)).map(row).collect();
    let header = Header::take(&mut rows);
    let layout = Layout::choose(&header, &rows, chosen)?;
    let entries = rows.into_iter().map(|row| layout.entry(row)).collect();
    Ok(Table { entries, layout })
}

/// Splits text into rows of cells at `separator`, skipping empty rows.
fn lines(text: &str, separator: Option<u8>) -> Box<dyn Iterator<Item = RawRow> + '_> {
    let tidy = |cell: &str| cell.trim().to_owned();
    let Some(separator) = separator else {
        let row =
            move |(line, text): (usize, &str)| (line, vec![tidy(text.trim().trim_matches('"'))]);
        return Box::new(
            (1..).zip(text.lines()).map(row).filter(|(_, cells)| !cells[0].is_empty()),
        );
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
        (line, join_split_links(record.iter().map(tidy), separator))
    };
    let rows = records.map(row);
    // Excel writes the separator into a line of its own.
    let is_said =
        |cells: &[String]| cells.iter().all(String::is_empty) || cells[0].starts_with("sep=");
    Box::new(rows.filter(move |(_, cells)| !is_said(cells)))
}

/// Joins the cells into which commas or semicolons have split a link that was not in quotes.
fn join_split_links(cells: impl Iterator<Item = String>, separator: u8) -> Vec<String> {
    let mut joined: Vec<String> = Vec::new();
    let mut start = None;
    let occurs_in_links = matches!(separator, b',' | b';');
    for cell in cells {
        let ends_link = cell.contains("&ask=");
        if cell.contains("#v1") {
            start = (occurs_in_links && !ends_link).then_some(joined.len());
        }
        joined.push(cell);
        if let Some(start) = start.take_if(|_| ends_link) {
            let link = joined.split_off(start).join(&char::from(separator).to_string());
            joined.push(link);
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::Question;

    const INFERRED: ChosenColumns = ChosenColumns { name: None, id: None };

    fn named(column: &str) -> ChosenColumns<'_> {
        ChosenColumns { name: Some(column), id: None }
    }

    fn parse(bytes: Vec<u8>, chosen: ChosenColumns) -> Result<Table, MissingColumn> {
        parse_submissions(bytes, chosen, Language::English)
    }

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
        let table = parse(text.into(), INFERRED).expect("it is a list");
        assert_eq!(table.entries.iter().map(|it| it.line).collect::<Vec<_>>(), [1, 3, 4]);
        assert!(
            table.entries.iter().all(|entry| entry.links == [link.as_str().into()]),
            "{table:?}"
        );
    }

    #[test]
    fn link_with_commas_stays_whole() {
        let start = "#v1/chord?ids=1,6,20";
        let task = Question::task("Stop it", "decided = 0").in_link(start).expect("it is complete");
        let attempt = format!("{start}&do=crash.0;crash.1&at=2");
        let link = Question::solution(&task, &attempt, "", "").expect("it is a task");

        for text in [
            format!("{link}\n"),
            format!("Here is {link}, thanks\n"),
            format!("Name,Answer,Group\nAnn,\"{link}\",2\n"),
            format!("Name,Answer,Group\nAnn,{link},2\n"),
            format!("Name;Answer;Group\nAnn;{link};2\n"),
        ] {
            let table = parse(text.clone().into(), INFERRED).expect("it is a table");
            assert_eq!(table.entries.len(), 1, "{text}");
            assert_eq!(table.entries[0].links, [link.as_str().into()], "{text}");
        }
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
                let utf16 = |unit: fn(u16) -> [u8; 2]| {
                    format!("\u{feff}{text}").encode_utf16().flat_map(unit).collect::<Vec<u8>>()
                };
                let files = [
                    text.clone().into_bytes(),
                    format!("\u{feff}{text}").into_bytes(),
                    utf16(u16::to_le_bytes),
                    utf16(u16::to_be_bytes),
                    encoding_rs::WINDOWS_1252.encode(&text).0.into_owned(),
                    text.replace('\n', "\r\n").into_bytes(),
                ];
                for (form, file) in files.into_iter().enumerate() {
                    let table = parse(file, INFERRED).expect("it is a table");
                    assert_eq!(names(&table), expected, "{separator:?} {title:?} {form}");
                    let line = 2 + title.lines().count();
                    assert_eq!(table.entries[0].line, line, "{separator:?} {title:?} {form}");
                }
            }
        }
    }

    #[test]
    fn short_legacy_table_is_decoded_with_the_hint_of_its_language() {
        let link = solution();
        let chinese =
            ["王伟", "李娜", "张敏", "刘洋", "陈静", "杨磊", "赵军", "黄丽", "周杰", "吴芳"];
        let chinese = chinese.map(|name| (name, encoding_rs::GBK));
        let western = ("Müller Ana", encoding_rs::WINDOWS_1252);

        for (name, encoding) in chinese.into_iter().chain([western]) {
            let file = encoding.encode(&format!("Name,Link\n{name},{link}\n")).0.into_owned();
            let language =
                if encoding == encoding_rs::GBK { Language::Chinese } else { Language::English };
            let table = parse_submissions(file, INFERRED, language).expect("it is a table");
            assert_eq!(names(&table), [(name, 1)]);
        }
    }

    #[test]
    fn headerless_table_keeps_its_first_row() {
        let link = solution();
        let table = parse(format!("张伟,\n李娜,{link}\n").into(), INFERRED).expect("it is a table");
        assert_eq!(names(&table), [("张伟", 0), ("李娜", 1)]);
        let text = format!("学号,姓名,答案\n1,张伟,{link}\n");
        assert_eq!(names(&parse(text.clone().into(), INFERRED).expect("a table")), [("张伟", 1)]);
        let gbk = encoding_rs::GBK.encode(&text).0.into_owned();
        assert_eq!(names(&parse(gbk, named("学号")).expect("a table")), [("1", 1)]);
        assert!(parse(text.into(), named("Nobody")).is_err());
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
            let table = parse(text.clone().into(), INFERRED).expect("it is a table");
            assert_eq!(names(&table), [("Ann", 1), ("Bo", 0)], "{text}");
            assert!(!table.entries[1].has_text, "{text}");
        }
        for titles in ["", "Name,Solution\n"] {
            let table = parse(format!("{titles}Bo,{task}\nAnn,{link}\n").into(), INFERRED);
            assert_eq!(names(&table.expect("it is a table")), [("Bo", 1), ("Ann", 1)]);
        }
    }
}
