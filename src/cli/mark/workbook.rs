//! Reads Excel workbooks (`.xlsx`), and recognises other binary files.

use super::links::has_solution;
use super::{MAX_FILE_BYTES, table::RawRow};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx, XlsxError};
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read};
use zip::ZipArchive;

/// The maximum number of cells read from a workbook, including the empty ones to the left of a
/// filled one.
const MAX_CELLS: u64 = 4_000_000;

const ZIP: &[u8] = b"PK\x03\x04";
/// The magic number of `.xls` files and of encrypted workbooks.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

const XLS: Phrase = phrase!(
    "an Excel 97-2003 workbook (.xls) or another old Office file",
    "Excel 97-2003 工作簿（.xls）或其他旧版 Office 文件"
);
const ARCHIVES: [(&str, Phrase); 4] = [
    ("content.xml", phrase!("an OpenDocument file (.ods)", "OpenDocument 文件（.ods）")),
    ("xl/workbook.bin", phrase!("a binary Excel workbook (.xlsb)", "Excel 二进制工作簿（.xlsb）")),
    ("word/document.xml", phrase!("a Word document", "Word 文档")),
    ("Index/Document.iwa", phrase!("a Numbers or Pages document", "Numbers 或 Pages 文稿")),
];

/// The reason why a file cannot be read.
#[derive(Debug)]
pub enum WorkbookError {
    Unsupported(Phrase),
    Archive,
    Encrypted,
    TooLarge,
    Damaged(String),
}

impl From<XlsxError> for WorkbookError {
    fn from(error: XlsxError) -> Self {
        damaged(error)
    }
}

fn damaged(error: impl ToString) -> WorkbookError {
    WorkbookError::Damaged(error.to_string())
}

impl WorkbookError {
    pub fn describe(&self, language: Language) -> String {
        match self {
            Self::Unsupported(format) => {
                let format = format.say(language);
                say!(
                    language,
                    "this is {format}, which is not supported; save the table as .xlsx or CSV",
                    "这是 {format}，无法读取；请将表格另存为 .xlsx 或 CSV"
                )
            }
            Self::Archive => say!(
                language,
                "this is a ZIP archive; extract it and pass the files it contains",
                "这是 ZIP 压缩包；请解压后指定其中的文件"
            ),
            Self::Encrypted => say!(
                language,
                "this workbook is encrypted; save it without a password, as .xlsx or CSV",
                "此工作簿已加密；请去掉密码后另存为 .xlsx 或 CSV"
            ),
            Self::TooLarge => say!(
                language,
                "this workbook is too large: the limits are 256 MiB unpacked and 4,000,000 cells; delete the columns and sheets that are not needed",
                "此工作簿过大：解压后最多 256 MiB、4,000,000 个单元格；请删除不需要的列和工作表"
            ),
            Self::Damaged(error) => say!(
                language,
                "this workbook or archive is damaged ({error}); download it again, or save it as CSV",
                "此工作簿或压缩包已损坏（{error}）；请重新下载，或另存为 CSV"
            ),
        }
    }
}

/// A worksheet: its name and its non-empty rows.
pub type Sheet = (String, Vec<RawRow>);

/// Reads the visible sheets of an Excel workbook. Returns `None` if the file is not binary.
pub fn read_workbook(bytes: &[u8]) -> Result<Option<Vec<Sheet>>, WorkbookError> {
    if bytes.starts_with(COMPOUND_FILE) {
        let stream: Vec<u8> =
            "EncryptedPackage".encode_utf16().flat_map(u16::to_le_bytes).collect();
        let is_encrypted = bytes.windows(stream.len()).any(|window| window == stream);
        let why =
            if is_encrypted { WorkbookError::Encrypted } else { WorkbookError::Unsupported(XLS) };
        return Err(why);
    }
    if bytes.starts_with(b"%PDF-") {
        return Err(WorkbookError::Unsupported(phrase!("a PDF file", "PDF 文件")));
    }
    if !bytes.starts_with(ZIP) {
        return Ok(None);
    }
    check_archive(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes))?;
    let sheets = workbook.sheets_metadata().iter();
    let shown =
        sheets.filter(|it| it.typ == SheetType::WorkSheet && it.visible == SheetVisible::Visible);
    let names: Vec<String> = shown.map(|sheet| sheet.name.clone()).collect();
    let mut budget = Budget { cells: MAX_CELLS, bytes: MAX_FILE_BYTES };
    let sheet = |name: String| lines(&mut workbook, &name, &mut budget).map(|lines| (name, lines));
    names.into_iter().map(sheet).collect::<Result<_, _>>().map(Some)
}

/// Checks that an archive is a workbook, and unpacks it once to learn its size: the declared sizes may be false.
fn check_archive(bytes: &[u8]) -> Result<(), WorkbookError> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    let has = |name: &str| archive.index_for_name(name).is_some();
    if let Some((_, format)) = ARCHIVES.iter().find(|(name, _)| has(name)) {
        return Err(WorkbookError::Unsupported(*format));
    }
    if !has("[Content_Types].xml") && !has("xl/workbook.xml") {
        return Err(WorkbookError::Archive);
    }
    let mut left = MAX_FILE_BYTES;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(damaged)?;
        if part.size() > left {
            return Err(WorkbookError::TooLarge);
        }
        let size = io::copy(&mut part.take(left + 1), &mut io::sink()).map_err(damaged)?;
        left = left.checked_sub(size).ok_or(WorkbookError::TooLarge)?;
    }
    Ok(())
}

/// The remaining budget of cells and text bytes. Cells can share a string, so the size of the
/// archive bounds neither.
struct Budget {
    cells: u64,
    bytes: u64,
}

impl Budget {
    fn spend(&mut self, cells: usize, bytes: usize) -> Result<(), WorkbookError> {
        self.cells = self.cells.checked_sub(cells as u64).ok_or(WorkbookError::TooLarge)?;
        self.bytes = self.bytes.checked_sub(bytes as u64).ok_or(WorkbookError::TooLarge)?;
        Ok(())
    }
}

/// Reads the non-empty rows of a sheet, cell by cell: the library's ranges are dense, so one cell
/// in a far corner would take gigabytes.
fn lines(
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    sheet: &str,
    budget: &mut Budget,
) -> Result<Vec<RawRow>, WorkbookError> {
    let hyperlinks = workbook.hyperlinks_by_sheet_name(sheet)?;
    let merges = workbook.merge_cells_by_sheet_name(sheet)?;
    let mut rows: BTreeMap<u32, Vec<String>> = BTreeMap::new();
    let mut reader = workbook.worksheet_cells_reader(sheet)?;
    while let Some(cell) = reader.next_cell_with_formula()? {
        let mut text = text(cell.value);
        if let Some(formula) = cell.formula.filter(|it| it.starts_with("HYPERLINK(")) {
            add_target(&mut text, &formula);
        }
        if text.is_empty() {
            continue;
        }
        let cells = rows.entry(cell.pos.0).or_default();
        let column = cell.pos.1 as usize;
        // As in CSV, a row with only a name has an empty cell after it.
        let width = cells.len().max(column + 1).max(2);
        budget.spend(width - cells.len(), text.len())?;
        cells.resize(width, String::new());
        cells[column] = text;
    }
    for hyperlink in hyperlinks {
        let (row, column) = hyperlink.range.start;
        let cell = rows.get_mut(&row).and_then(|cells| cells.get_mut(column as usize));
        let (Some(text), Some(mut target)) = (cell, hyperlink.target) else { continue };
        // Excel stores the part after `#` separately.
        target.extend(hyperlink.location.map(|location| format!("#{location}")));
        budget.spend(0, target.len())?;
        add_target(text, &target);
    }
    // A cell that is merged over several rows belongs to each of them.
    for merged in merges {
        let (top, column) = (merged.start.0, merged.start.1 as usize);
        let Some(text) = rows.get(&top).and_then(|cells| cells.get(column)) else { continue };
        budget.spend(0, text.len())?;
        let text = text.clone();
        for (_, cells) in rows.range_mut(top..=merged.end.0.max(top)).skip(1) {
            let width = cells.len().max(column + 1);
            budget.spend(1 + width - cells.len(), text.len())?;
            cells.resize(width, String::new());
            cells[column].clone_from(&text);
        }
    }
    Ok(rows.into_iter().map(|(row, cells)| (row as usize + 1, cells)).collect())
}

/// Adds the address of a hyperlink to its label. A solution in the label wins: editing a cell keeps its old address.
fn add_target(label: &mut String, target: &str) {
    if target.contains("v1") && !has_solution(label) {
        *label += &format!(" {target}");
    }
}

fn text(value: DataRef<'_>) -> String {
    match value {
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number.to_string(),
        DataRef::Bool(is_true) => is_true.to_string(),
        DataRef::SharedString(text) => text.trim().to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            text.trim().to_owned()
        }
        DataRef::DateTime(time) => {
            let (year, month, day, hour, minute, ..) = time.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}")
        }
        DataRef::Error(_) | DataRef::Empty => String::new(),
    }
}
