//! `merge`: the results of several machines as one.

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
    /// What `sweep` or `explore --random` printed with --json, for each part of the seeds
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    format: Format,
}

/// What some seeds came to. All parts together say the same as one run over all seeds.
pub trait Part: Sized {
    fn seeds(&self) -> Seeds;

    /// With what the next seeds came to; nothing if those do not follow, or something else was asked.
    fn and(self, next: Self) -> Option<Self>;

    fn report(&self, format: &Format, language: Language) -> Outcome;
}

/// What a file can hold: what one of these commands printed.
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

/// Puts results together and prints what one command over all seeds would print.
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

/// All parts as one, if there are any and they fit together.
fn together<P: Part>(mut parts: Vec<P>) -> Option<Option<P>> {
    parts.sort_by_key(|part| part.seeds().first);
    let mut parts = parts.into_iter();
    let first = parts.next()?;
    Some(parts.try_fold(first, Part::and))
}
