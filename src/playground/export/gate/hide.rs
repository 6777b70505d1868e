//! Finds the processes and the kinds of message that the words of `hide` stand for.
//!
//! The same process may have another number in each trace of a figure. So only the main run reads
//! a word as a number, and it passes names on to its what-ifs and panels.

use crate::export::FilmError;
use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::link::figure::{Figure, place_word};
use bivalent_wire::words::clip;
use std::collections::BTreeSet;

/// The number of names that an error lists.
const MAX_LISTED: usize = 20;

/// A part of a run that a figure can hide.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    Process(u32),
    Kind(String),
    /// A client that only the file of a history has, by its number there.
    UndrawnClient(u32),
}

/// The names of everything that one run or history can hide.
#[derive(Default)]
pub struct Names {
    /// The names that readers see. The first of each item is the most familiar.
    pub shown: Vec<(String, Item)>,
    /// The identifiers in a trace's source. Another trace may use them for other participants.
    ids: Vec<(String, Item)>,
}

impl Names {
    pub fn add_trace(&mut self, trace: &Trace) {
        for (p, (name, id)) in (0..).zip(trace.names.iter().zip(&trace.ids)) {
            self.shown.push((name.clone(), Item::Process(p)));
            // A trace that Bivalent has written identifies its participants by their numbers.
            if *id != format!("p{p}") {
                self.ids.push((id.clone(), Item::Process(p)));
            }
        }
        let kinds = trace.kinds.iter().map(|(kind, _)| (kind.clone(), Item::Kind(kind.clone())));
        self.shown.extend(kinds);
    }

    /// True if process `p` is known only by its number, as it is once it has been hidden.
    fn is_nameless(&self, p: u32) -> bool {
        self.of_process(p)
            .next()
            .is_some_and(|name| *name == format!("p{p}") || *name == p.to_string())
    }

    fn of_process(&self, p: u32) -> impl Iterator<Item = &String> {
        self.shown.iter().filter(move |(_, item)| *item == Item::Process(p)).map(|(name, _)| name)
    }

    /// Returns the items that have `word` as a name, or else as a name in another case.
    pub fn named(&self, word: &str) -> Vec<Item> {
        let find = |matches: &dyn Fn(&str) -> bool| -> Vec<Item> {
            let all = self.shown.iter().chain(&self.ids);
            all.filter(|(name, _)| matches(name)).map(|(_, item)| item.clone()).collect()
        };
        let exact = find(&|name| name == word);
        if exact.is_empty() {
            find(&|name| name.to_lowercase() == word.to_lowercase())
        } else {
            exact
        }
    }

    /// Returns the process that `word` counts: from 0 in `p2`, or from 1 in `@3`.
    fn counted(&self, word: &str) -> Option<u32> {
        self.shown.iter().find_map(|(_, item)| match *item {
            Item::Process(p) if word == format!("p{p}") || word == place_word(p) => Some(p),
            _ => None,
        })
    }

    /// Lists the first items for an error. `describe` gets the most familiar name of each.
    fn list(&self, describe: &dyn Fn(&str, &Item) -> Option<String>) -> String {
        let mut seen = BTreeSet::new();
        let first_names = self.shown.iter().filter(|(_, item)| seen.insert(item));
        let listed = first_names.filter_map(|(name, item)| describe(name, item)).take(MAX_LISTED);
        listed.collect::<Vec<_>>().join(", ")
    }

    fn ambiguity(&self, word: &str) -> FilmError {
        let places = self.list(&|name, item| match item {
            Item::Process(p) => Some(format!("`{}` ({})", place_word(*p), clip(name))),
            Item::Kind(_) | Item::UndrawnClient(_) => None,
        });
        FilmError::Ambiguous { word: clip(word), places }
    }
}

/// The names that a run hides, which its what-ifs and panels must hide too.
#[derive(Default)]
pub struct HiddenNames {
    names: Vec<String>,
    /// The author's words that have matched nothing so far.
    unmatched: Vec<String>,
    /// The names in the run, for an error.
    known: String,
}

impl HiddenNames {
    pub fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// Returns the items that have these names in another run.
    pub fn find_in(&mut self, names: &Names) -> Vec<Item> {
        self.unmatched.retain(|word| names.named(word).is_empty());
        self.names.iter().flat_map(|name| names.named(name)).collect()
    }

    /// Fails if a word has matched nothing in any run, because its author expects a secret to stay one.
    pub fn check(self) -> Result<(), FilmError> {
        match self.unmatched.first() {
            Some(word) => Err(FilmError::Hidden { word: clip(word), known: self.known }),
            None => Ok(()),
        }
    }
}

/// Returns the items that `words` stand for in a run with these `names`, and the names to pass on.
///
/// # Errors
/// Returns an error for a word that counts one process and names another.
pub fn resolve(
    words: &[String],
    names: &Names,
) -> Result<(BTreeSet<Item>, HiddenNames), FilmError> {
    let known = names.list(&|name, _| Some(name.to_owned()));
    let (mut items, mut hidden) =
        (BTreeSet::new(), HiddenNames { known, ..HiddenNames::default() });
    for word in words.iter().filter(|word| !word.is_empty()) {
        let mut found = names.named(word);
        if let Some(p) = names.counted(word) {
            let is_other =
                |item: &Item| !matches!(item, Item::Kind(_)) && *item != Item::Process(p);
            // A published link has `p2` for a hidden process, whatever the others are called.
            if found.iter().any(is_other) && !names.is_nameless(p) {
                return Err(names.ambiguity(word));
            }
            found.retain(|item| !is_other(item));
            found.push(Item::Process(p));
        }

        if found.is_empty() {
            hidden.unmatched.push(word.clone());
        }
        hidden.names.push(word.clone());
        items.extend(found);
    }

    for item in &items {
        if let Item::Process(p) = *item
            && !names.is_nameless(p)
        {
            hidden.names.extend(names.of_process(p).cloned());
        }
    }
    Ok((items, hidden))
}

/// Returns the words by which the pictures know `items`. Those that are `written` stay if they do.
pub fn words_for(items: &BTreeSet<Item>, written: &[String]) -> Vec<String> {
    let spell = |process: fn(u32) -> String| -> Vec<String> {
        let word = |item: &Item| match item {
            Item::Process(p) => Some(process(*p)),
            Item::Kind(kind) => Some(kind.clone()),
            Item::UndrawnClient(_) => None,
        };
        items.iter().filter_map(word).collect()
    };
    let numbered = spell(|p| format!("p{p}"));
    match BTreeSet::from_iter(&numbered) == BTreeSet::from_iter(written) {
        true => written.to_vec(),
        false => spell(place_word),
    }
}

/// Hides exactly `items`, and takes their names from the processes among them.
pub fn set_hidden(figure: &mut Figure, items: &BTreeSet<Item>) {
    figure.hidden = words_for(items, &figure.hidden);
    remove_names(figure, items);
}

pub fn remove_names(figure: &mut Figure, items: &BTreeSet<Item>) {
    for (p, name) in (0..).zip(&mut figure.names) {
        if items.contains(&Item::Process(p)) {
            name.clear();
        }
    }
}
