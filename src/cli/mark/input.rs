//! Reads the input files as named tables, and reports how each one was understood.

use super::columns::ChosenColumns;
use super::table::{self, MissingColumn, Table};
use super::{MAX_FILE_BYTES, links, workbook};
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Tables, each with the name of its file or sheet.
type Tables = Vec<(String, Table)>;

/// Returns the tables of all files, and notices about them.
///
/// # Errors
/// Returns an error if a file cannot be opened or lacks a chosen column, or if no file has a link.
/// For totals, a list of students suffices.
pub fn read_files(
    files: &[PathBuf],
    chosen: ChosenColumns,
    for_totals: bool,
    language: Language,
) -> Result<(Tables, Vec<String>), String> {
    let (mut tables, mut notices, mut failures) = (Tables::new(), Vec::new(), Vec::new());
    for file in files {
        let name = file.display().to_string();
        let bytes = read_bytes(file).map_err(|error| format!("cannot read {name}: {error}"))?;
        let read = match workbook::read_workbook(&bytes) {
            // One unreadable file must not stop the grading of the others.
            Err(error) => {
                failures.push(format!("{name}: {}", error.describe(language)));
                continue;
            }
            Ok(None) => {
                table::parse_submissions(bytes, chosen, language).map(|it| vec![(name.clone(), it)])
            }
            Ok(Some(sheets)) => read_sheets(&name, sheets, chosen, &mut notices, language),
        };
        let read = read.map_err(|MissingColumn { column, titles }| {
            let (column, titles) = (clip(&column), titles.join(", "));
            say!(
                language,
                "{name} has no column `{column}`; available: {titles}",
                "{name} 中没有名为 `{column}` 的列；现有：{titles}"
            )
        })?;
        if read.iter().flat_map(|(_, table)| &table.entries).all(|entry| entry.links.is_empty()) {
            failures.push(say!(
                language,
                "{name}: no solution link found; a link starts with #v1/ or with the page's URL",
                "{name}：其中没有解答的链接；链接以 #v1/ 或页面地址开头"
            ));
        }
        notices.extend(read.iter().flat_map(|(name, it)| it.layout.describe(name, language)));
        tables.extend(read);
    }
    let has_students = || tables.iter().any(|(_, table)| table.layout.lists_students);
    if failures.len() == files.len() && !(for_totals && has_students()) {
        return Err(failures.join("\n"));
    }
    notices.extend(failures);
    Ok((tables, notices))
}

/// Reads the sheets of a workbook that have solutions or list students.
fn read_sheets(
    file: &str,
    sheets: Vec<workbook::Sheet>,
    chosen: ChosenColumns,
    notices: &mut Vec<String>,
    language: Language,
) -> Result<Tables, MissingColumn> {
    let mut read = Vec::new();
    let is_single = sheets.iter().filter(|(_, lines)| !lines.is_empty()).count() == 1;
    for (sheet, lines) in sheets.into_iter().filter(|(_, lines)| !lines.is_empty()) {
        let mut cells = lines.iter().flat_map(|(_, cells)| cells);
        let is_needed = is_single || cells.any(|cell| links::has_solution(cell));
        let table = match table::parse_rows(lines.into_iter(), chosen) {
            Err(error) if is_needed => return Err(error),
            table => table.ok(),
        };
        match table.filter(|table| is_needed || table.layout.lists_students) {
            Some(table) => read.push((format!("{file}[{sheet}]"), table)),
            None => notices.push(say!(
                language,
                "{file}[{sheet}]: skipped, because it has no solutions and no column of students",
                "{file}[{sheet}]：没有解答，也没有学生列，已跳过"
            )),
        }
    }
    if let [(name, _)] = &mut read[..] {
        file.clone_into(name);
    }
    Ok(read)
}

/// Reads a file, or standard input for `-`.
fn read_bytes(file: &Path) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> =
        if file == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(file)?) };
    let mut bytes = Vec::new();
    source.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)?;
    match bytes.len() as u64 > MAX_FILE_BYTES {
        true => Err(io::Error::other("the file is larger than 256 MiB")),
        false => Ok(bytes),
    }
}
