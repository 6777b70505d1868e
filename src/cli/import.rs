//! `import`: opens a sequence diagram, logs, a text in exam notation or an exported run.

use super::input::{self, Options, Source};
use super::stepless::report_overlay_or_history;
use super::{CommandResult, OutputFormat, files, run};
use bivalent_playground::Document;
use bivalent_wire::words::Language;
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// The file, or a log for each host; - for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The diagram or execution to open, if the file has several [default: 1]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    part: Option<u32>,
    #[command(flatten)]
    format: OutputFormat,
}

/// Runs `bivalent import`: opens the files as one text, and reports the result with its link.
pub fn import_run(arguments: &Arguments, language: Language) -> CommandResult {
    let path = arguments.files[0].clone();
    let mut text = files::read_text(&path, language)?;
    for file in &arguments.files[1..] {
        text += if text.ends_with('\n') { "" } else { "\n" };
        text += &files::read_text(file, language)?;
    }

    let part = arguments.part.map_or(0, |number| number as usize - 1);
    let options = Options { part, ..Options::default() };
    let input = input::resolve(Source::File { path, text }, options, language)?;
    let view = match input.into_document(language)? {
        Document::Run(mut run) => run.view_so_far(language),
        other => return report_overlay_or_history(other, &arguments.format, language),
    };

    let mut notices = Vec::from_iter(view.outline.is_log.then(|| view.about.clone()));
    if arguments.part.is_none() {
        notices.extend(input::other_parts(&view, language));
    }
    run::report_run(&view, notices, &arguments.format, language)
}
