//! `merge`: combines results that were computed on several machines.

use super::explore::RandomSearchResult;
use super::seeds::ShardResult;
use super::sweep::SweepResult;
use super::{CommandResult, OutputFormat, files};
use bivalent_wire::words::Language;
use serde::Deserialize;
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// The --json output of `sweep` or `explore --random`, one file per shard
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    format: OutputFormat,
}

/// An input file of `merge`: the JSON output of `sweep` or `explore --random`.
#[derive(Deserialize)]
#[serde(untagged)]
enum ResultFile {
    Swept(SweepResult),
    Searched(RandomSearchResult),
}

const MISMATCH: &str = "these results come from different commands, links or options, or some seeds are missing or duplicated";

/// Merges the result files of all shards and reports what a single command over all seeds would
/// print.
pub fn merge_results(arguments: &Arguments, language: Language) -> CommandResult {
    let mut swept = Vec::new();
    let mut searched = Vec::new();
    for file in &arguments.files {
        let name = file.display();
        let no_result =
            |_| format!("{name} is not a result of `sweep --json` or `explore --random --json`");
        let text = files::read_text(file, language)?;
        match serde_json::from_str(&text).map_err(no_result)? {
            ResultFile::Swept(one) => swept.push(one),
            ResultFile::Searched(one) => searched.push(one),
        }
    }
    match (merge_all(swept), merge_all(searched)) {
        (Some(Some(whole)), None) => whole.report(&arguments.format, language),
        (None, Some(Some(whole))) => whole.report(&arguments.format, language),
        _ => Err(MISMATCH.into()),
    }
}

/// Merges all shards. Returns `None` if there are none, and `Some(None)` if they do not fit
/// together.
fn merge_all<P: ShardResult>(mut parts: Vec<P>) -> Option<Option<P>> {
    parts.sort_by_key(|part| part.seeds().first);
    let mut parts = parts.into_iter();
    let first = parts.next()?;
    Some(parts.try_fold(first, ShardResult::merge))
}
