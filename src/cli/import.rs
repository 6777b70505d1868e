//! `import`: opens a sequence diagram, logs, a text in exam notation or an exported run.

use super::program::BlockRun;
use super::stepless::report_overlay_or_history;
use super::{CommandResult, OutputFormat, encoding, run};
use bivalent_history::FileKind;
use bivalent_playground::Document;
use bivalent_playground::notation::recognize;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The maximum number of bytes read from a file. It exceeds the size limit of a recorded history.
const MAX_FILE_BYTES: u64 = 257 * 1024 * 1024;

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
    let read = |file: &PathBuf| {
        read_text(file).map_err(|error| format!("cannot read {}: {error}", file.display()))
    };
    let mut text = read(&arguments.files[0])?;
    for file in &arguments.files[1..] {
        text.extend([if text.ends_with('\n') { "" } else { "\n" }, &read(file)?]);
    }
    if let Some(link) = super::editor_link::resolve(text.trim(), BlockRun::Figure, true, language)?
    {
        text = link;
    }
    // A link holds only an excerpt of a recorded history.
    let head = &text[..text.floor_char_boundary(64 * 1024)];
    if FileKind::of(head) == Some(FileKind::History) && recognize(&text, 0, language).is_none() {
        return Err(FileKind::History.explain(language).into());
    }
    let opened =
        Document::import_in(&text, arguments.part.map_or(0, |it| it as usize - 1), language);
    let view = match opened.map_err(|error| error.explain(language))? {
        Document::Run(mut run) => run.view_so_far(language),
        other => return report_overlay_or_history(other, &arguments.format, language),
    };
    let parts = (1..).zip(&view.outline.parts).map(|(nth, title)| format!("\n  {nth}  {title}"));
    let parts =
        Some(parts.collect::<String>()).filter(|it| !it.is_empty() && arguments.part.is_none());
    let parts = parts.map(|parts| {
        say!(
            language,
            "This is the first of several diagrams or executions. Choose another with --part:{parts}",
            "文件中有多张时序图或多次执行，这是第一个。可用 --part 选择其他的：{parts}"
        )
    });
    let notices = view.outline.is_log.then(|| view.about.clone()).into_iter().chain(parts);
    run::report_run(&view, notices.collect(), &arguments.format, language)
}

/// Reads a file, or standard input for `-`. Input beyond `MAX_FILE_BYTES` is truncated, and the
/// parser then rejects it as too long.
pub(super) fn read_text(file: &Path) -> io::Result<String> {
    let source: Box<dyn Read> =
        if file == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(file)?) };
    let mut bytes = Vec::new();
    source.take(MAX_FILE_BYTES).read_to_end(&mut bytes)?;
    Ok(encoding::decode_input(bytes))
}
