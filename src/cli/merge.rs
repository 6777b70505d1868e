//! `merge`: combines results that were computed on several machines.

use super::explore::Searched;
use super::seeds::Seeds;
use super::sweep::Swept;
use super::{Format, Outcome};
use bivalent_wire::words::Language;
use serde::Deserialize;
use std::fs;
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// The --json output of `sweep` or `explore --random`, one file per shard
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    format: Format,
}

/// The result for a range of seeds. Merging all shards gives the same result as one run over all
/// seeds.
pub trait Part: Sized {
    fn seeds(&self) -> Seeds;

    /// Merges with the result for the next range. Returns `None` if the ranges are not adjacent, or
    /// the links or options differ.
    fn and(self, next: Self) -> Option<Self>;

    fn report(&self, format: &Format, language: Language) -> Outcome;
}

/// The contents of an input file: the JSON output of one of these commands.
#[derive(Deserialize)]
#[serde(untagged)]
enum Printed {
    Swept(Swept),
    Searched(Searched),
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
enum BadParts {
    #[error("{0}: {1}")]
    Unreadable(String, String),
    #[error("{0} is no result of `sweep --json` or `explore --random --json`")]
    NoResult(String),
    #[error(
        "these are results of different commands, links or options, or some seeds are missing or twice there"
    )]
    Apart,
}

/// Merges the results and reports what a single command over all seeds would print.
pub fn merge(arguments: &Arguments, language: Language) -> Outcome {
    let (mut swept, mut searched) = (Vec::new(), Vec::new());
    for file in &arguments.files {
        let name = file.display().to_string();
        let text = fs::read_to_string(file)
            .map_err(|error| BadParts::Unreadable(name.clone(), error.to_string()))?;
        match serde_json::from_str(&text).map_err(|_| BadParts::NoResult(name))? {
            Printed::Swept(one) => swept.push(one),
            Printed::Searched(one) => searched.push(one),
        }
    }
    match (together(swept), together(searched)) {
        (Some(Some(whole)), None) => whole.report(&arguments.format, language),
        (None, Some(Some(whole))) => whole.report(&arguments.format, language),
        _ => Err(BadParts::Apart.into()),
    }
}

/// Merges all shards. Returns `None` if there are none, and `Some(None)` if they do not fit
/// together.
fn together<P: Part>(mut parts: Vec<P>) -> Option<Option<P>> {
    parts.sort_by_key(|part| part.seeds().first);
    let mut parts = parts.into_iter();
    let first = parts.next()?;
    Some(parts.try_fold(first, Part::and))
}
