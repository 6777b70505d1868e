//! `import`: a run that was exported as JSON.

use super::{Format, Outcome, encoding, run};
use bivalent_playground::import as read;
use bivalent_wire::words::{Explain, Language};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The most bytes that are taken from a file: more than a recorded history may have.
const MOST: u64 = 257 * 1024 * 1024;

#[derive(clap::Args)]
pub struct Arguments {
    /// The file; - for standard input
    file: PathBuf,
    #[command(flatten)]
    format: Format,
}

/// The run of the file, at the step that it looks at.
pub fn import(arguments: &Arguments, language: Language) -> Outcome {
    let name = arguments.file.display();
    let text = text(&arguments.file).map_err(|error| format!("cannot read {name}: {error}"))?;
    let mut session = read(&text).map_err(|error| error.explain(language))?;
    run::report(&session.view(language), Vec::new(), &arguments.format, language)
}

/// The text of a file, or of standard input. What is longer than any file of ours is cut off, to be refused for its length.
pub(super) fn text(file: &Path) -> io::Result<String> {
    let source: Box<dyn Read> =
        if file == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(file)?) };
    let mut bytes = Vec::new();
    source.take(MOST).read_to_end(&mut bytes)?;
    Ok(encoding::decode_input(bytes))
}
