//! `import`: opens a run that was exported as JSON.

use super::{CommandResult, OutputFormat, encoding, run};
use bivalent_playground::import as read;
use bivalent_wire::words::{Language, LocalizedError};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The maximum number of bytes read from a file. It exceeds the size limit of a recorded history.
const MAX_FILE_BYTES: u64 = 257 * 1024 * 1024;

#[derive(clap::Args)]
pub struct Arguments {
    /// The JSON file; - for standard input
    file: PathBuf,
    #[command(flatten)]
    format: OutputFormat,
}

/// Runs `bivalent import`: loads a run from exported JSON and reports its state.
pub fn import_run(arguments: &Arguments, language: Language) -> CommandResult {
    let name = arguments.file.display();
    let text =
        read_text(&arguments.file).map_err(|error| format!("cannot read {name}: {error}"))?;
    let mut session = read(&text).map_err(|error| error.explain(language))?;
    run::report_run(&session.view(language), Vec::new(), &arguments.format, language)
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
