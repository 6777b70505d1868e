//! Lets tools/site/catalog.mjs compute the page's static data with a development build of the engine, so
//! that `make play` need not wait for the command to compile.

use bivalent_playground::course::lesson::{self, ParsedLesson};
use bivalent_playground::static_data::{self, LANGUAGES};
use js_sys::{Map, Uint8Array};
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;

/// Returns the content of each file by its name.
///
/// `lessons` is a JSON object that maps the name of each lesson to its English and Chinese source.
#[wasm_bindgen(js_name = dataFiles)]
pub fn data_files(lessons: &str, glossary: &str) -> Result<Map, JsError> {
    console_error_panic_hook::set_once();
    let sources: BTreeMap<String, [String; 2]> = serde_json::from_str(lessons)?;
    let mut lessons = Vec::new();
    for (name, texts) in &sources {
        lessons.push([read_lesson(name, texts, 0)?, read_lesson(name, texts, 1)?]);
    }

    let files = Map::new();
    for file in static_data::data_files(&lessons, glossary) {
        files.set(&file.name.into(), &Uint8Array::from(&file.bytes[..]));
    }
    Ok(files)
}

fn read_lesson(name: &str, texts: &[String; 2], index: usize) -> Result<ParsedLesson, JsError> {
    let (_, tag) = LANGUAGES[index];
    lesson::read(name, &texts[index])
        .map_err(|error| JsError::new(&format!("{name}/{tag}.md: {error}")))
}
