//! Files of solutions as people save them: links, one a line, or a table that a learning platform exported.

use crate::cli::encoding::decode;
use crate::wire::fragment::Fragment;
use crate::wire::{Question, Worksheet};

/// The separators of tables; without one each line is a row of one cell.
const SEPARATORS: [Option<u8>; 5] = [None, Some(b','), Some(b';'), Some(b'\t'), Some(b'|')];
/// What the titles of columns say that hold names, and of those that hold numbers of people.
const NAMES: [&str; 10] =
    ["name", "student", "prénom", "nom", "nombre", "apellido", "cognome", "姓", "名", "学生"];
const NUMBERS: [&str; 5] = ["number", "matr", "user", "mail", "学号"];
/// Titles that have such a word in them and hold something else.
const OTHERS: [&str; 6] = ["file", "quiz", "test", "assignment", "文件", "测验"];

/// Something that was handed in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The line of the file, from 1.
    pub line: usize,
    /// Whose it is, as far as the table says.
    pub name: String,
    /// Everything else in its row.
    pub about: Vec<String>,
    /// The links in it.
    pub links: Vec<String>,
}

/// What a file holds.
#[derive(Debug, PartialEq, Eq)]
pub struct Table {
    pub entries: Vec<Entry>,
    /// True if it has columns besides the links.
    pub has_names: bool,
}

/// A row: the line at which it begins, and its cells.
type Row = (usize, Vec<String>);

/// Reads a file. `column` is the title or the number of the column with the names.
///
/// # Errors
/// If there is no such column.
pub fn read(bytes: Vec<u8>, column: Option<&str>) -> Result<Table, String> {
    let text = decode(bytes);
    let tables = SEPARATORS.map(|separator| rows(&text, separator));
    let rank = |rows: &Vec<Row>| {
        let whole = rows
            .iter()
            .flat_map(|(_, cells)| cells)
            .filter(|cell| links(cell).iter().any(|it| is_whole(it)));
        (whole.count(), usual_width(rows))
    };
    // Of equals the first is taken.
    let best = tables.into_iter().rev().max_by_key(rank).unwrap_or_default();
    let is_link = |cell: &String| !links(cell).is_empty();
    let first = best.iter().position(|(_, cells)| cells.iter().any(is_link)).unwrap_or(0);
    let width = best.iter().map(|(_, cells)| cells.len()).max().unwrap_or(0);
    let count = |column: usize| {
        best.iter().filter(|(_, cells)| cells.get(column).is_some_and(is_link)).count()
    };
    let answers = (0..width).rev().max_by_key(|column| count(*column)).unwrap_or(0);
    // Who handed in nothing has an empty cell where a title would stand.
    let is_head = |(_, cells): &Row| {
        cells.iter().filter(|cell| !cell.is_empty()).count() > 1
            && cells.get(answers).is_some_and(|cell| !cell.is_empty())
    };
    let head = best[..first].iter().position(is_head);
    let titles = head.map(|head| best[head].1.clone()).unwrap_or_default();
    // Whoever handed in nothing has an empty cell, and a line above the table has none.
    let is_title = |(_, cells): &Row| width > 1 && cells.len() == 1;
    let begin = head.map_or_else(
        || best[..first].iter().take_while(|row| is_title(row)).count(),
        |head| head + 1,
    );
    let names = match column {
        Some(column) => vec![named(column, &titles, width)?],
        None => name_columns(&titles, &best[begin.min(best.len())..], answers, width),
    };
    let entry = |(line, cells): &Row| {
        let name =
            names.iter().filter_map(|column| cells.get(*column)).filter(|name| !name.is_empty());
        let name = name.map(String::as_str).collect::<Vec<_>>().join(" ");
        let about = cells.iter().filter(|cell| !is_link(cell)).cloned().collect();
        let links = cells.iter().flat_map(|cell| links(cell)).collect();
        Entry { line: *line, name, about, links }
    };
    Ok(Table {
        entries: best[begin.min(best.len())..].iter().map(entry).collect(),
        has_names: width > 1,
    })
}

/// The rows that are not empty.
fn rows(text: &str, separator: Option<u8>) -> Vec<Row> {
    let tidy = |cell: &str| cell.trim().to_owned();
    let Some(separator) = separator else {
        let lines = text
            .lines()
            .enumerate()
            .map(|(i, line)| (i + 1, vec![tidy(line.trim().trim_matches('"'))]));
        return lines.filter(|(_, cells)| !cells[0].is_empty()).collect();
    };
    let mut reader = csv::ReaderBuilder::new();
    let mut reader =
        reader.has_headers(false).flexible(true).delimiter(separator).from_reader(text.as_bytes());
    // Text in memory can always be read.
    let records = reader.records().filter_map(Result::ok);
    let (mut from, mut line) = (0, 1);
    let row = |record: csv::StringRecord| {
        let begin = record.position().map_or(0, |position| position.byte() as usize);
        // A record may be said to begin at the line break before it.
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
    rows.filter(|(_, cells)| !is_said(cells)).collect()
}

/// The most frequent number of cells in a row.
fn usual_width(rows: &[Row]) -> usize {
    let count = |width: usize| rows.iter().filter(|(_, cells)| cells.len() == width).count();
    let widths =
        rows.iter().map(|(_, cells)| cells.len()).collect::<std::collections::BTreeSet<_>>();
    widths.into_iter().max_by_key(|width| count(*width)).unwrap_or(0)
}

fn named(column: &str, titles: &[String], width: usize) -> Result<usize, String> {
    let by_title = titles.iter().position(|title| title.eq_ignore_ascii_case(column.trim()));
    let by_number = || column.trim().parse::<usize>().ok().and_then(|it| it.checked_sub(1));
    by_title.or_else(|| by_number().filter(|it| *it < width)).ok_or_else(|| titles.join(", "))
}

/// The columns that say whose a row is.
fn name_columns(titles: &[String], rows: &[Row], answers: usize, width: usize) -> Vec<usize> {
    let says = |words: &[&str]| {
        let has = |title: &String| {
            let title = title.to_lowercase();
            let is_other = OTHERS.iter().any(|word| title.contains(word));
            !is_other && words.iter().any(|word| title.contains(word))
        };
        (0..titles.len()).filter(|it| *it != answers && has(&titles[*it])).collect::<Vec<_>>()
    };
    let (names, numbers) = (says(&NAMES), says(&NUMBERS));
    let names: Vec<usize> =
        names.into_iter().filter(|column| !numbers.contains(column)).take(2).collect();
    if !names.is_empty() {
        return names;
    }
    if let Some(number) = numbers.first() {
        return vec![*number];
    }
    // Without titles: the first column that is filled.
    let is_filled = |column: &usize| {
        rows.iter().any(|(_, cells)| cells.get(*column).is_some_and(|cell| !cell.is_empty()))
    };
    (0..width).filter(|column| *column != answers).find(is_filled).into_iter().collect()
}

fn is_whole(link: &str) -> bool {
    Fragment::read(link).is_ok()
        && (matches!(Question::of_link(link), Ok(Some(_)))
            || matches!(Worksheet::of_link(link), Ok(Some(_))))
}

/// The links in a text, each once. One that a mail program broke into lines is put together again.
pub fn links(text: &str) -> Vec<String> {
    let text = text.replace("&amp;", "&").replace("%23v1", "#v1");
    let found = tokens(&text);
    if found.iter().any(|link| is_whole(link)) || !text.contains(char::is_whitespace) {
        return found;
    }
    let joined = tokens(&text.split_whitespace().collect::<String>());
    if joined.iter().any(|link| is_whole(link)) { joined } else { found }
}

fn tokens(text: &str) -> Vec<String> {
    let belongs = |c: char| c.is_ascii_alphanumeric() || "-_.;:=&?/#%~+*".contains(c);
    let mut found: Vec<String> = Vec::new();
    for (start, _) in text.match_indices("#v1") {
        let link = &text[start..];
        let link = &link[..link.find(|c: char| !belongs(c)).unwrap_or(link.len())];
        let link = link.trim_end_matches(['.', ';', ':', '?', '&', '*', '_']);
        if link.contains('/') && !found.iter().any(|other| other == link) {
            found.push(link.to_owned());
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn task(text: &str) -> String {
        let link = "#v1/paxos?n=3&do=1:delay.0-2.300;12:crash.0&at=20";
        Question::task(text, "decided = 0").in_link(link).expect("it is complete")
    }

    fn names(table: &Table) -> Vec<(&str, usize)> {
        table.entries.iter().map(|entry| (entry.name.as_str(), entry.links.len())).collect()
    }

    #[test]
    fn links_one_a_line_are_read_with_what_surrounds_them() {
        let link = task("one");
        let wrapped =
            format!("<a href=\"https://example.org/{}\">x</a>", link.replace('&', "&amp;"));
        let text = format!("{link}\r\n\r\n  \"https://example.org/{link}\" \n{wrapped}\n");
        let table = read(text.into(), None).expect("it is a list");
        assert_eq!(table.entries.iter().map(|it| it.line).collect::<Vec<_>>(), [1, 3, 4]);
        assert!(table.entries.iter().all(|entry| entry.links == [link.clone()]), "{table:?}");
    }

    #[test]
    fn a_table_is_the_same_however_it_was_saved() {
        let link = task("one");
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
                    let table = read(file, None).expect("it is a table");
                    assert_eq!(names(&table), expected, "{separator:?} {title:?} {form}");
                    let line = 2 + title.lines().count();
                    assert_eq!(table.entries[0].line, line, "{separator:?} {title:?} {form}");
                }
            }
        }
    }

    #[test]
    fn a_table_without_titles_keeps_who_comes_first() {
        let link = task("one");
        let table = read(format!("张伟,\n李娜,{link}\n").into(), None).expect("it is a table");
        assert_eq!(names(&table), [("张伟", 0), ("李娜", 1)]);
        let text = format!("学号,姓名,答案\n1,张伟,{link}\n");
        assert_eq!(names(&read(text.clone().into(), None).expect("a table")), [("张伟", 1)]);
        let gbk = encoding_rs::GBK.encode(&text).0.into_owned();
        assert_eq!(names(&read(gbk, Some("学号")).expect("a table")), [("1", 1)]);
        assert!(read(text.into(), Some("Nobody")).is_err());
    }
}
