//! Reads the command's input files and writes its output files, but never over an input, and never
//! in part.

use super::{CommandResult, Report, atomic};
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{FileContent, say};
use same_file::Handle;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, ErrorKind, IsTerminal, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// The maximum number of bytes read from a file. It exceeds the size limit of a recorded history.
const MAX_FILE_BYTES: u64 = 257 * 1024 * 1024;

/// The files that this process has read. The arguments do not name them all: a block can name another.
static INPUTS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// A failed write, which has its own exit code.
#[derive(Debug, thiserror::Error)]
#[error("cannot write {}: {source}", path.display())]
pub struct WriteError {
    pub path: PathBuf,
    pub source: io::Error,
}

/// True for `-`, which stands for standard input or output.
pub fn is_standard_stream(path: &Path) -> bool {
    path == Path::new("-")
}

/// Reads a text file, or standard input for `-`. Input beyond `MAX_FILE_BYTES` is
/// truncated, and the parser then rejects it as too long.
pub fn read_text(path: &Path, language: Language) -> Result<String, String> {
    let unreadable = |error| format!("cannot read {}: {error}", path.display());
    let source: Box<dyn Read> = match is_standard_stream(path) {
        true => Box::new(io::stdin()),
        false => Box::new(File::open(path).map_err(unreadable)?),
    };
    protect(path);

    let mut bytes = Vec::new();
    source.take(MAX_FILE_BYTES).read_to_end(&mut bytes).map_err(unreadable)?;
    decode(&bytes, language).map_err(|why| format!("{}: {why}", path.display()))
}

/// Decodes UTF-8, or UTF-16 after a byte order mark. The text has Unix line endings.
pub fn decode(bytes: &[u8], language: Language) -> Result<String, String> {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    if has_errors || text.contains('\0') {
        bivalent_history::check_encoding(&text).map_err(|error| error.explain(language))?;
    }
    Ok(text)
}

/// Marks a file as an input, which [`write()`] refuses to replace.
pub fn protect(path: &Path) {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner).push(path.to_owned());
}

/// True if `path` is an input under any name.
fn is_input(path: &Path) -> bool {
    // Opening a named pipe would wait forever.
    let open = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok())?;
    let Some(output) = open(path) else { return false };

    let inputs = INPUTS.lock().unwrap_or_else(PoisonError::into_inner);
    inputs.iter().any(|input| {
        let input = if is_standard_stream(input) { Handle::stdin().ok() } else { open(input) };
        input.as_ref() == Some(&output)
    })
}

pub fn create_folder(path: &Path) -> Result<(), WriteError> {
    fs::create_dir_all(path).map_err(|source| WriteError { path: path.to_owned(), source })
}

/// Writes a file, unless it is an input.
pub fn write(path: &Path, bytes: &[u8]) -> Result<(), Box<dyn Error>> {
    if is_input(path) {
        let name = path.display();
        return Err(
            format!("the output would overwrite the input {name}: choose another name").into()
        );
    }
    Ok(atomic::write(path, bytes).map_err(|source| WriteError { path: path.to_owned(), source })?)
}

/// Refuses a name whose extension is none of `extensions`, the first of which names the format.
pub fn check_extension(path: &Path, extensions: &[&str], language: Language) -> Result<(), String> {
    let Some(given) = path.extension() else { return Ok(()) };
    if extensions.iter().any(|extension| given.eq_ignore_ascii_case(extension)) {
        return Ok(());
    }

    let (name, usual, format) = (path.display(), extensions[0], extensions[0].to_uppercase());
    Err(say!(
        language,
        "the output is {format}, so it cannot be written to {name}: choose a name that ends in .{usual}",
        "输出的格式是 {format}，不能写入 {name}：请使用以 .{usual} 结尾的文件名"
    ))
}

/// Writes a command's result to a file, or to standard output for `-`.
pub fn write_result(
    path: &Path,
    content: FileContent,
    mut notices: Vec<String>,
    language: Language,
) -> CommandResult {
    if !is_standard_stream(path) {
        write(path, content.bytes())?;
        let name = path.display();
        notices.push(say!(language, "wrote {name}", "已写入 {name}"));
        return Ok(Report { notices, ..Report::default() });
    }

    if let FileContent::Text(text) = content {
        return Ok(Report { text, notices, ..Report::default() });
    }

    let mut out = io::stdout().lock();
    if out.is_terminal() {
        return Err("a terminal cannot show a binary format: give --out FILE, or use a pipe".into());
    }
    match out.write_all(content.bytes()).and_then(|()| out.flush()) {
        Err(source) if source.kind() != ErrorKind::BrokenPipe => {
            Err(WriteError { path: path.to_owned(), source }.into())
        }
        _ => Ok(Report { notices, ..Report::default() }),
    }
}
