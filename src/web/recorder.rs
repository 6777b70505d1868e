//! Records the figure of a fenced block for www/recorder.js, as `bivalent markdown` does.

use bivalent_playground::export::{
    ExportError, FigureSource, Film, ResolvedBlock, figure_warnings, resolve_block, without_files,
};
use bivalent_wire::link::block::{Attribute, BlockError};
use bivalent_wire::notation::with_line;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{ColourTheme, ExportedFile, without_question};
use js_sys::{Array, JSON};
use serde::Serialize;
use web_sys::DedicatedWorkerGlobalScope;

/// The figure of a block. One with neither an error nor a player is left to the engine's frame.
#[derive(Default, Serialize)]
struct Recording {
    error: Option<String>,
    link: String,
    attributes: Vec<Attribute>,
    warnings: Vec<String>,
    player: Option<String>,
    poster: Option<String>,
}

/// Answers a request, which holds a block's text and the language of its page.
pub fn answer(scope: &DedicatedWorkerGlobalScope, request: &Array) {
    let [text, tag] = [0, 1].map(|index| request.get(index).as_string().unwrap_or_default());
    let recording = record(&text, language_of(&tag))
        .unwrap_or_else(|error| Recording { error: Some(error), ..Recording::default() });
    let json = serde_json::to_string(&recording).unwrap_or_default();
    if let Err(error) = JSON::parse(&json).and_then(|answer| scope.post_message(&answer)) {
        web_sys::console::error_1(&error);
    }
}

fn language_of(tag: &str) -> Language {
    if tag.starts_with("zh") { Language::Chinese } else { Language::English }
}

fn record(text: &str, language: Language) -> Result<Recording, String> {
    let located = |BlockError { line, message }| {
        with_line((line > 0).then_some(line as u32), message, language)
    };
    let resolved = resolve_block(text, language, &|_| without_files(language)).map_err(located)?;
    let ResolvedBlock { block, link, source_link, history_file, warnings, .. } = resolved;
    let mut recording = Recording {
        attributes: block.attributes.clone(),
        warnings: warnings.into_iter().map(located).collect(),
        ..Recording::default()
    };
    let mut title = block.figure.title.clone();
    // Only the engine can check the answer to a question.
    if without_question(&link) == link {
        let source = FigureSource { link: &link, file: history_file.as_deref() };
        match Film::record(source, resolved.language) {
            Ok(film) => {
                let theme = block.theme_or(ColourTheme::Light);
                let warnings = figure_warnings(&source_link, None, language);
                recording.warnings.extend(warnings.into_iter().map(|warning| warning.text));
                recording.player = Some(text_of(&film.player_file()));
                recording.poster = Some(text_of(&film.poster_file(theme)));
                recording.attributes.push(("captions", film.printed_captions()));
                title = Some(film.title);
            }
            Err(error @ ExportError::Open(_)) => return Err(error.explain(language)),
            Err(error) => recording.warnings.push(error.explain(language)),
        }
    }
    recording.attributes.extend(title.map(|title| ("label", title)));
    Ok(Recording { link: resolved.outgoing_link, ..recording })
}

fn text_of(file: &ExportedFile) -> String {
    String::from_utf8_lossy(file.content.bytes()).into_owned()
}
