//! `lessons`: validates a folder of lessons and compiles them for the page.

use super::{CommandResult, Report};
use bivalent_playground::exercises::{self, exercises};
use bivalent_playground::lesson::{ParsedLesson, check, read};
use bivalent_wire::words::Language;
use bivalent_wire::{Lesson, LessonEntry, LessonList, pack};
use serde::Serialize;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// The languages in which every lesson must be written.
const LANGUAGES: [&str; 2] = ["en", "zh-Hans"];

#[derive(clap::Args)]
pub struct Arguments {
    /// A folder with one subfolder per lesson, each with en.md and zh-Hans.md
    folder: PathBuf,
    /// Output folder for NAME.LANGUAGE.bin, index.LANGUAGE.bin and exercises.LANGUAGE.bin [default:
    /// only validate]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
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
    let problems: Vec<String> = lessons.iter().flat_map(of).chain(exercises::check()).collect();
    if !problems.is_empty() {
        return Err(problems.join("\n").into());
    }
    if let Some(out) = &arguments.out {
        fs::create_dir_all(out).map_err(|error| path_error(out, &error))?;
        for (index, language) in LANGUAGES.iter().enumerate() {
            write_all(out, language, lessons.iter().map(|drafts| &drafts[index].lesson))?;
            let spoken = [Language::English, Language::Chinese][index];
            write(&out.join(format!("exercises.{language}.bin")), &exercises(spoken))?;
        }
    }
    let entry = |[english, _]: &[ParsedLesson; 2]| {
        let Lesson { id, title, beats, minutes, .. } = &english.lesson;
        format!("{id}: {title}, {} beats, {minutes} minutes\n", beats.len())
    };
    Ok(Report { text: lessons.iter().map(entry).collect(), ..Report::default() })
}

fn path_error(path: &Path, error: &dyn Error) -> Box<dyn Error> {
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
    folders
        .iter()
        .map(|folder| Ok([read_lesson(folder, LANGUAGES[0])?, read_lesson(folder, LANGUAGES[1])?]))
        .collect()
}

fn read_lesson(folder: &Path, language: &str) -> Result<ParsedLesson, Box<dyn Error>> {
    let path = folder.join(language).with_extension("md");
    let text = fs::read_to_string(&path).map_err(|error| path_error(&path, &error))?;
    let id = folder.file_name().unwrap_or_default().to_string_lossy();
    read(&id, &text).map_err(|error| path_error(&path, &error))
}

fn write_all<'a>(
    out: &Path,
    language: &str,
    lessons: impl Iterator<Item = &'a Lesson> + Clone,
) -> Result<(), Box<dyn Error>> {
    for lesson in lessons.clone() {
        write(&out.join(format!("{}.{language}.bin", lesson.id)), lesson)?;
    }
    let entry = |lesson: &Lesson| LessonEntry {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        about: lesson.about.clone(),
        minutes: lesson.minutes,
        beats: lesson.beats.len() as u32,
    };
    let index = LessonList { lessons: lessons.map(entry).collect() };
    write(&out.join(format!("index.{language}.bin")), &index)
}

fn write(path: &Path, what: &impl Serialize) -> Result<(), Box<dyn Error>> {
    fs::write(path, pack(what)).map_err(|error| path_error(path, &error))
}
