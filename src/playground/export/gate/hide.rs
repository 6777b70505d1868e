//! Finds the processes and the kinds of message that the words of `hide` stand for.

use crate::export::FilmError;
use bivalent_wire::words::clip;
use std::collections::BTreeSet;

/// The number of names that an error lists.
const MAX_LISTED: usize = 20;

/// A process or a kind of message that a figure can hide.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    Process(u32),
    Kind(String),
}

impl Item {
    /// Returns the word by which the pictures know it.
    pub fn word(&self) -> String {
        match self {
            Self::Process(p) => format!("p{p}"),
            Self::Kind(kind) => kind.clone(),
        }
    }
}

/// Returns the items that `words` name. `names` has every name of each, the most familiar first.
///
/// # Errors
/// Returns an error for a word that names none, because its author expects something to be secret.
pub fn resolve(words: &[String], names: &[(String, Item)]) -> Result<BTreeSet<Item>, FilmError> {
    let mut items = BTreeSet::new();
    for word in words.iter().filter(|word| !word.is_empty()) {
        let named = |matches: &dyn Fn(&str, &Item) -> bool| {
            let found = names.iter().filter(|(name, item)| matches(name, item));
            let found: Vec<Item> = found.map(|(_, item)| item.clone()).collect();
            (!found.is_empty()).then_some(found)
        };
        // The app and older links write `p2` for the third process, whatever the processes are called.
        let found = named(&|_, item| matches!(item, Item::Process(_)) && item.word() == *word)
            .or_else(|| named(&|name, _| name == word))
            .or_else(|| named(&|name, _| name.to_lowercase() == word.to_lowercase()));
        items.extend(found.ok_or_else(|| unknown(word, names))?);
    }
    Ok(items)
}

fn unknown(word: &str, names: &[(String, Item)]) -> FilmError {
    let mut seen = BTreeSet::new();
    let first_names = names.iter().filter(|(_, item)| seen.insert(item));
    let known: Vec<&str> = first_names.map(|(name, _)| name.as_str()).take(MAX_LISTED).collect();
    FilmError::Hidden { word: clip(word), known: known.join(", ") }
}
