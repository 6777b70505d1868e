//! Writes the slides of a figure to a folder, in place of those of its earlier version.

use super::files::{self, WriteError};
use super::replaced::{self, delete_unedited, hash, read};
use super::{CommandResult, Report, print_notice};
use bivalent_wire::words::Language;
use bivalent_wire::{ExportedFile, say};
use std::collections::BTreeMap;
use std::error::Error;
use std::path::Path;

/// The file that lists the slides in a folder.
const INDEX: &str = ".bivalent-slides.json";

/// The hash of each slide, by its name.
type Deck = BTreeMap<String, String>;

/// The decks in a folder, by their names.
type Decks = BTreeMap<String, Deck>;

/// Writes the `slides` of the deck `name`, and deletes its earlier ones unless another deck has them.
/// It prints the name of each file at once, so that an error cannot suppress it.
pub fn replace_deck(
    folder: &Path,
    name: String,
    slides: Vec<ExportedFile>,
    force: bool,
    language: Language,
) -> CommandResult {
    let not_written = |source| WriteError { path: folder.to_owned(), source };
    let _lock = replaced::lock(folder).map_err(not_written)?;
    let json = read(&folder.join(INDEX)).unwrap_or_default();
    let mut decks: Decks = serde_json::from_slice(&json).unwrap_or_default();

    let deck: Deck = slides.iter().map(|it| (it.name.clone(), hash(it.content.bytes()))).collect();
    if !force {
        check_unedited(folder, &deck, &decks, language)?;
    }

    // The slides of an interrupted call must count as its own in the next.
    let unfinished = format!("{name}, unfinished");
    decks.entry(unfinished.clone()).or_default().extend(deck.clone());
    save(folder, &decks)?;

    for slide in slides {
        let notices = Vec::from_iter(slide.remark);
        let report =
            files::write_result(&folder.join(slide.name), slide.content, notices, language)?;
        report.notices.iter().for_each(|notice| print_notice(notice));
    }

    // Another deck may share a slide, which now has another theme.
    for (slide, written) in decks.values_mut().flatten() {
        if let Some(new) = deck.get(slide) {
            written.clone_from(new);
        }
    }
    let earlier = [decks.remove(&unfinished), decks.insert(name, deck)];
    for (slide, written) in earlier.iter().flatten().flatten() {
        if !decks.values().any(|deck| deck.contains_key(slide)) {
            let notice = delete_unedited(folder, slide, written, language).map_err(not_written)?;
            notice.iter().for_each(|notice| print_notice(notice));
        }
    }
    save(folder, &decks)?;
    Ok(Report::default())
}

/// Fails if writing `deck` would replace a file that is not as one of `decks` has written it.
fn check_unedited(
    folder: &Path,
    deck: &Deck,
    decks: &Decks,
    language: Language,
) -> Result<(), String> {
    for slide in deck.keys() {
        let path = folder.join(slide);
        let Some(present) = read(&path).map(|content| hash(&content)) else { continue };
        if !decks.values().chain([deck]).any(|deck| deck.get(slide) == Some(&present)) {
            let path = path.display();
            return Err(say!(
                language,
                "{path} may have been edited: choose another folder for --out, or give --force to replace it",
                "{path} 可能被修改过：请为 --out 另选一个文件夹，或加上 --force 覆盖它"
            ));
        }
    }
    Ok(())
}

fn save(folder: &Path, decks: &Decks) -> Result<(), Box<dyn Error>> {
    files::write(&folder.join(INDEX), &serde_json::to_vec_pretty(decks)?)
}
