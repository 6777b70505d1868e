//! The format of `ladders.toml`: the order of the challenges.

use crate::file::{Content, Text, check_names};
use crate::rust::{option, slice};
use serde::Deserialize;

/// The file of ladders. It becomes a `&[LadderSpec]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ladders {
    #[serde(rename = "ladder")]
    all: Vec<Ladder>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Ladder {
    /// The name of an algorithm, or `home`.
    name: String,
    challenges: Vec<String>,
    /// The challenges that only lessons open. They have no address, and earn no star.
    #[serde(default)]
    unlisted: Vec<String>,
    /// The ladder that the page offers after the last win. The default is the next one in the file.
    next: Option<String>,
    /// Set if the ladder belongs to no built-in algorithm. Its challenges are then in
    /// `src/protocols/challenges.toml`. They may run any protocol, because only the full engine has
    /// them.
    page: Option<Page>,
}

/// The entry in the catalog of a ladder that belongs to no built-in algorithm.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Page {
    title: Text,
    group: String,
    #[serde(default)]
    aliases: Vec<String>,
    lessons: Vec<String>,
}

impl Page {
    fn to_rust(&self) -> String {
        let Self { title, group, aliases, lessons } = self;
        format!(
            "LadderPage {{ title: {title}, group: {group:?}, aliases: &{aliases:?}, \
             lessons: &{lessons:?} }}"
        )
    }
}

impl Content for Ladders {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|ladder| &ladder.name))?;
        for Ladder { name, challenges, unlisted, next, .. } in &self.all {
            if challenges.is_empty() {
                return Err(format!("the ladder `{name}` has no challenge"));
            }
            check_names(challenges.iter().chain(unlisted))?;

            if let Some(next) = next
                && self.all.iter().all(|ladder| ladder.name != *next)
            {
                return Err(format!("the ladder `{name}` leads to `{next}`, which does not exist"));
            }
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|Ladder { name, challenges, unlisted, next, page }| {
            let page = option(page.as_ref().map(Page::to_rust));
            format!(
                "LadderSpec {{ name: {name:?}, challenges: &{challenges:?}, unlisted: &{unlisted:?}, \
                 next: {next:?}, page: {page} }}"
            )
        }))
    }
}
