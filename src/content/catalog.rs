//! The format of `catalog.toml`: an algorithm's place in the app and in the manual.

use crate::exercises::Exercises;
use crate::file::{Content, Error, Text, check_names, read, read_or_default};
use crate::rules::Rules;
use crate::rust::{option, slice};
use serde::Deserialize;
use std::path::Path;

/// An algorithm's entry in the catalog. It becomes a `Listing`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// The name of one of the catalog's [`Groups`].
    pub group: String,
    /// The place in the group. Lower positions come first.
    pub position: u32,
    /// Replaces the protocol's title in the catalog.
    pub title: Option<Text>,
    /// Other names, for addresses and for the app's search field.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// Folders of `www/lessons/`, the most relevant first. `dht#kademlia` starts at the part that
    /// treats the algorithm. Without any, the algorithm has no *Lesson* tab.
    #[serde(default)]
    pub lessons: Vec<String>,
    /// Small exhaustive searches for the tests: parameters, then options of `bivalent explore`. A
    /// search with `bug=` must find a counterexample, and any other must not. The list may be empty
    /// only if no property can be searched.
    #[serde(default)]
    pub searches: Vec<String>,
    /// Required for a protocol. Only the tests, which generate the manual's tables, read it.
    pub manual: Option<ManualEntry>,
}

/// A protocol's row in `docs/protocols.md`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ManualEntry {
    /// The heading in `docs/parameters.md`.
    pub title: String,
    pub description: String,
    #[serde(default)]
    pub source: String,
}

impl Content for Entry {
    fn validate(&self) -> Result<(), String> {
        // A Chinese alias serves only the search field, and need not suit a link.
        check_names(self.aliases.iter().filter(|alias| alias.is_ascii()))?;

        // An entry may name a section after `#`.
        let id = |entry: &String| entry.split('#').next().unwrap_or_default().to_owned();
        check_names(&self.lessons.iter().map(id).collect::<Vec<_>>())
    }

    fn to_rust(&self) -> String {
        let Self { group, position, aliases, lessons, .. } = self;
        let title = option(self.title.as_ref());
        format!(
            "Listing {{ group: {group:?}, position: {position}, title: {title}, \
             aliases: &{aliases:?}, lessons: &{lessons:?} }}"
        )
    }
}

/// Returns the `AlgorithmContent` for the `catalog.toml` and the optional `exercises.toml` and
/// `rules.toml` in `folder`. Messages about its content will call the folder `name`.
///
/// # Errors
/// Returns the first fault in these files.
pub fn algorithm_to_rust(folder: &Path, name: &str) -> Result<String, Error> {
    let listing = read::<Entry>(&folder.join("catalog.toml"))?.to_rust();
    let exercises = read_or_default::<Exercises>(&folder.join("exercises.toml"))?.to_rust();
    let rules = read_or_default::<Rules>(&folder.join("rules.toml"))?.to_rust();
    Ok(format!(
        "AlgorithmContent {{ folder: {name:?}, listing: {listing}, exercises: {exercises}, \
         rules: {rules} }}"
    ))
}

/// The groups of the catalog or of the exercises, in order. They become a `&[(&str, Phrase)]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Groups {
    #[serde(rename = "group")]
    pub all: Vec<Group>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Group {
    pub name: String,
    pub title: Option<Text>,
}

impl Content for Groups {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|group| &group.name))
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|Group { name, title }| match title {
            Some(title) => format!("({name:?}, {title})"),
            None => format!(r#"({name:?}, Phrase {{ en: "", zh: "" }})"#),
        }))
    }
}
