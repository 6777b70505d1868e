//! Turns the link that the editor shares, which holds a text, into the link of a run.

use super::program::{BlockRun, link_of_text};
use bivalent_playground::{Document, to_block};
use bivalent_wire::EditorLink;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::{Language, LocalizedError};
use std::error::Error;

/// Returns the link of the run that the editor shows for `link`, or `None` if `link` does not open
/// the editor. Prints the text's errors and, if `warns`, its warnings.
pub fn resolve(
    link: &str,
    run: BlockRun,
    warns: bool,
    language: Language,
) -> Result<Option<String>, Box<dyn Error>> {
    let Some(shared) = EditorLink::read(link) else { return Ok(None) };
    let EditorLink { text, fix } = shared.map_err(|error| error.explain(language))?;
    let text = text.ok_or(EditorLink::NO_TEXT.say(language))?;
    let text = to_block(&text, language).unwrap_or(text);

    let Some(key) = fix else { return link_of_text(&text, run, warns, language).map(Some) };
    let figure = link_of_text(&text, BlockRun::Figure, warns, language)?;

    // The editor also ignores a fix that the text no longer has.
    let Some(mut what_if) = selected(&figure, &key) else {
        return link_of_text(&text, run, false, language).map(Some);
    };
    if run == BlockRun::Figure || !what_if.changes_settings() {
        return Ok(Some(what_if.link(&readable(&figure, language)?)));
    }

    // A search of a fix begins where that of the original would, and not after its failure.
    what_if.changes.retain(|(key, _)| !["do", "at", "notes"].contains(&key.as_str()));
    let start = link_of_text(&text, BlockRun::Start, false, language)?;
    Ok(Some(what_if.link(&readable(&start, language)?)))
}

/// Returns the what-if that `key` names, by its settings or by its number.
fn selected(figure: &str, key: &str) -> Option<WhatIf> {
    let what_ifs = Figure::of_link(figure).what_ifs?;
    for (number, what_if) in (1u32..).zip(what_ifs) {
        if what_if.settings_name().as_deref() == Some(key) || number.to_string() == key {
            return Some(what_if);
        }
    }
    None
}

fn readable(link: &str, language: Language) -> Result<LinkFragment, String> {
    let document = Document::open(link).map_err(|error| error.explain(language))?;
    LinkFragment::read(&document.link(LinkEncoding::Readable))
        .map_err(|error| error.explain(language))
}
