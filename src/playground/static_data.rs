//! The files that the page fetches from `lessons/`: the lessons, the exercises, the catalog and the
//! search index, and the tables from which the build makes the home page.
//!
//! `bivalent lessons` writes them. Under `make play`, the engine writes all but the fault-tolerance
//! table with the same code. The page fetches the catalog after its first run shows, and the rest
//! on demand, so navigation needs no engine.

use crate::course::exercises::exercises;
use crate::course::lesson::ParsedLesson;
use crate::gallery::comparisons::Comparison;
use crate::gallery::{
    catalog, gallery, read_glossary, search_indexes, with_example_programs, without_examples,
};
use crate::parts::EngineTable;
use bivalent_protocols::cases::{CASES, Case, GROUPS};
use bivalent_wire::link::block::{Block, fenced};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::navigation::catalog::CaseBlock;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EditorLink, Lesson, LessonEntry, pack};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The languages in which every lesson must be written, with their tags in file names.
pub const LANGUAGES: [(Language, &str); 2] =
    [(Language::English, "en"), (Language::Chinese, "zh-Hans")];

/// A file's name and content.
pub struct DataFile {
    pub name: String,
    pub bytes: Vec<u8>,
}

impl DataFile {
    /// Returns the file `NAME.VARIANT.bin`, which the page unpacks.
    pub fn packed(name: &str, variant: &str, content: &impl Serialize) -> Self {
        Self { name: format!("{name}.{variant}.bin"), bytes: pack(content) }
    }

    fn json(name: &str, content: Value) -> Self {
        Self { name: format!("{name}.json"), bytes: content.to_string().into_bytes() }
    }
}

/// Returns all files except the fault-tolerance table, which takes thousands of runs to compute.
///
/// Each lesson is given in the order of [`LANGUAGES`]. `glossary` is Markdown.
pub fn data_files(lessons: &[[ParsedLesson; 2]], glossary: &str) -> Vec<DataFile> {
    let mut ordered: Vec<_> = lessons.iter().collect();
    ordered.sort_by_key(|[english, _]| english.order);
    let lessons: Vec<[&Lesson; 2]> =
        ordered.iter().map(|both| both.each_ref().map(|parsed| &parsed.lesson)).collect();

    let mut files = catalog_files(&lessons, glossary);
    for (index, (language, tag)) in LANGUAGES.into_iter().enumerate() {
        for both in &lessons {
            files.push(DataFile::packed(&both[index].id, tag, both[index]));
        }
        for section in lessons.iter().flat_map(|both| &both[index].sections) {
            let Some(name) = &section.comparison else { continue };
            let pictures = Comparison::named(name).and_then(|it| it.pictures(language));
            files.extend(
                pictures.map(|it| DataFile::packed(&format!("comparison-{name}"), tag, &it)),
            );
        }
        files.push(DataFile::packed("exercises", tag, &exercises(language)));
        files.push(DataFile::packed("case-blocks", tag, &case_blocks(language)));
    }
    files.push(DataFile::json("cases", case_groups()));
    files.push(DataFile::json("engines", json!(EngineTable::from_registry())));
    files
}

/// Returns the catalog and the search index of each language, and `titles.json`, from which the
/// build takes the titles that the page shows while it loads.
fn catalog_files(lessons: &[[&Lesson; 2]], glossary: &str) -> Vec<DataFile> {
    let glossary = read_glossary(glossary);
    let mut sources = [0, 1].map(|index| {
        let (language, _) = LANGUAGES[index];
        let entries = lessons.iter().map(|both| list_entry(both[index])).collect();
        let gallery = with_example_programs(gallery(language), language);
        let catalog = catalog(&gallery, entries, &glossary, language);
        (gallery, catalog)
    });
    let indexes = search_indexes(&sources, lessons, &glossary);

    let mut files = Vec::new();
    for (((_, tag), source), index) in LANGUAGES.iter().zip(&mut sources).zip(&indexes) {
        // The topics are in the search index.
        source.0.subjects.clear();
        files.push(DataFile::packed("examples", tag, source));
        files.push(DataFile::packed("catalog", tag, &without_examples(source.clone())));
        files.push(DataFile::packed("search", tag, index));
    }

    let [(english, _), (chinese, _)] = &sources;
    let pairs = english.all().zip(chinese.all());
    let titles: BTreeMap<_, _> = pairs.map(|(en, zh)| (&en.name, [&en.title, &zh.title])).collect();
    files.push(DataFile::json("titles", json!(titles)));
    files
}

fn list_entry(lesson: &Lesson) -> LessonEntry {
    let counted = lesson.sections.iter().filter(|section| section.role.is_none());
    let (_, core) = lesson.numbering(0);
    LessonEntry {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        about: lesson.about.clone(),
        minutes: lesson.minutes,
        core: core as u32,
        names: counted.map(|it| it.names().map(str::to_owned).collect()).collect(),
    }
}

/// Returns the editor's examples.
pub fn case_blocks(language: Language) -> Vec<CaseBlock> {
    let block = |case: &Case| CaseBlock {
        name: case.name.to_owned(),
        title: case.title.say(language).to_owned(),
        text: case.block(language),
    };
    let (gallery, examples): (Vec<_>, Vec<_>) = CASES.iter().partition(|case| case.is_in_gallery);
    gallery.into_iter().chain(examples).map(block).collect()
}

/// Returns the groups of cases, from which the build makes their pages and tiles.
fn case_groups() -> Value {
    let group = |&(group, title): &(&str, Phrase)| {
        let cases = CASES.iter().filter(|case| case.group == group).map(case_page);
        json!({ "title": in_both(|it| title.say(it)), "cases": cases.collect::<Value>() })
    };
    GROUPS.iter().map(group).collect()
}

fn case_page(case: &Case) -> Value {
    let block = Block::parse(&case.block(Language::English), Language::English);
    let what_ifs = block.ok().and_then(|(block, _)| block.figure.what_ifs).unwrap_or_default();
    let fix = |(number, what_if): (u32, &WhatIf)| {
        let name = what_if.settings_name().unwrap_or(number.to_string());
        let code = case.code.iter().find(|code| code.fix == name).map(|code| {
            let note = in_both(|it| code.note.map_or("", |note| note.say(it)));
            json!({ "system": code.system, "line": code.line, "docs": code.docs, "note": note })
        });
        let objection = case.objections.iter().find(|it| it.fix == name).map(|objection| {
            let markdown = in_both(|it| fenced(&case.objection_block(objection, it)));
            json!({ "label": in_both(|it| objection.label.say(it)), "markdown": markdown })
        });
        json!({ "name": name, "code": code, "objection": objection })
    };
    json!({
        "name": case.name,
        "title": in_both(|it| case.title.say(it)),
        "symptom": in_both(|it| case.symptom.say(it)),
        "home": case.is_on_home_page,
        "gallery": case.is_in_gallery,
        "editor": in_both(|it| EditorLink::write(&case.block(it), None)),
        "fixes": (1..).zip(&what_ifs).map(fix).collect::<Value>(),
    })
}

/// Returns an object with a text for each language.
fn in_both<T: Into<Value>>(text: impl Fn(Language) -> T) -> Value {
    LANGUAGES.into_iter().map(|(language, tag)| (tag, text(language).into())).collect()
}
