//! `lessons`: validates a folder of lessons and compiles them, and the catalog, for the page.

use super::files::{self, read_text};
use super::{CommandResult, Report};
use bivalent_playground::course::lesson::{ParsedLesson, check, read};
use bivalent_playground::export::link_svg;
use bivalent_playground::static_data::{DataFile, LANGUAGES, data_files};
use bivalent_playground::{course::exercises, failure_tables};
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, FailureCell, FigureOptions, Lesson};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Arguments {
    /// A folder with one subfolder per lesson, each with en.md and zh-Hans.md
    folder: PathBuf,
    /// Output folder for NAME.LANGUAGE.bin, the exercises, the catalog and the search index
    /// [default: only validate]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// A Markdown file with the terms that the page explains, such as docs/glossary.md
    #[arg(long, value_name = "FILE")]
    glossary: Option<PathBuf>,
    /// Write the files without playing the lessons and solving the exercises
    #[arg(long, requires = "out")]
    no_check: bool,
}

/// Validates the lessons and exercises and writes them. The error lists all problems found.
pub fn compile_lessons(arguments: &Arguments) -> CommandResult {
    let mut lessons = read_lessons(&arguments.folder)?;
    lessons.sort_by_key(|[english, _]| english.order);
    let of = |[english, chinese]: &[ParsedLesson; 2]| {
        let id = &english.lesson.id;
        let problems = check(english, chinese).into_iter();
        problems.map(|what| format!("{id}: {what}")).collect::<Vec<String>>()
    };
    let problems: Vec<String> = match arguments.no_check {
        true => Vec::new(),
        false => lessons.iter().flat_map(of).chain(exercises::check()).collect(),
    };
    if !problems.is_empty() {
        return Err(problems.join("\n").into());
    }
    if let Some(out) = &arguments.out {
        files::create_folder(out)?;
        let glossary = match &arguments.glossary {
            Some(path) => read_text(path, Language::English)?,
            None => String::new(),
        };
        for file in data_files(&lessons, &glossary).into_iter().chain(failure_table_files()?) {
            files::write(&out.join(file.name), &file.bytes)?;
        }
    }
    let entry = |[english, _]: &[ParsedLesson; 2]| {
        let Lesson { id, title, sections, minutes, .. } = &english.lesson;
        format!("{id}: {title}, {} beats, {minutes} minutes\n", sections.len())
    };
    Ok(Report { text: lessons.iter().map(entry).collect(), ..Report::default() })
}

pub fn path_error(path: &Path, error: &dyn Error) -> Box<dyn Error> {
    format!("{}: {error}", path.display()).into()
}

/// Reads all lessons of a folder, each in both languages.
pub fn read_lessons(folder: &Path) -> Result<Vec<[ParsedLesson; 2]>, Box<dyn Error>> {
    let entries = fs::read_dir(folder).map_err(|error| path_error(folder, &error))?;
    let mut folders = Vec::new();
    for entry in entries {
        let path = entry.map_err(|error| path_error(folder, &error))?.path();
        if path.is_dir() {
            folders.push(path);
        }
    }
    let [(_, english), (_, chinese)] = LANGUAGES;
    folders
        .iter()
        .map(|folder| Ok([read_lesson(folder, english)?, read_lesson(folder, chinese)?]))
        .collect()
}

fn read_lesson(folder: &Path, language: &str) -> Result<ParsedLesson, Box<dyn Error>> {
    let path = folder.join(language).with_extension("md");
    let text = read_text(&path, Language::English)?;
    let id = folder.file_name().unwrap_or_default().to_string_lossy();
    read(&id, &text).map_err(|error| path_error(&path, &error))
}

/// Returns the fault-tolerance table of each language, and the thumbnails of its runs for each theme.
fn failure_table_files() -> Result<Vec<DataFile>, Box<dyn Error>> {
    const THUMBNAIL_STEPS: u32 = 30;
    let tables = failure_tables();
    let mut files = Vec::new();
    for ((_, tag), table) in LANGUAGES.iter().zip(&tables) {
        files.push(DataFile::packed("tolerance", tag, table));
    }
    for (theme, shade) in [("light", ColourTheme::Light), ("dark", ColourTheme::Dark)] {
        let draw = |cell: &FailureCell| {
            let figure = FigureOptions { shade, small: true, ..FigureOptions::default() };
            match cell.fate {
                Some(_) => link_svg(&cell.link, Some(THUMBNAIL_STEPS), figure, Language::English),
                None => Ok(String::new()),
            }
        };
        let cells = tables[0].iter().flat_map(|row| &row.cells);
        let pictures = cells.map(draw).collect::<Result<Vec<String>, _>>()?;
        files.push(DataFile::packed("thumbnails", theme, &pictures));
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lesson_is_read_as_windows_editors_save_it() {
        let folder = std::env::temp_dir().join(format!("bivalent-lesson-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let text =
            "\u{feff}---\r\ntitle: Café\r\nabout: A test\r\nminutes: 1\r\norder: 1\r\n---\r\n";
        for bytes in [
            text.as_bytes().to_vec(),
            text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
        ] {
            fs::write(folder.join("en.md"), bytes).unwrap();
            assert_eq!(read_lesson(&folder, "en").unwrap().lesson.title, "Café");
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
