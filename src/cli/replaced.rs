//! Deletes the files that the command wrote earlier and has now replaced. They may show what their
//! author has hidden since, and their folder is published whole.

use super::text;
use base64ct::{Base64, Encoding};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use sha2::{Digest, Sha256};
use std::fs::{self, File};
use std::io;
use std::path::Path;

const LOCK: &str = ".bivalent.lock";

/// Hashes a file without its carriage returns, which Git may add or remove.
pub fn hash(content: &[u8]) -> String {
    let parts = content.split(|byte| *byte == b'\r');
    Base64::encode_string(&parts.fold(Sha256::new(), Sha256::chain_update).finalize())
}

/// Reads a regular file.
pub fn read(path: &Path) -> Option<Vec<u8>> {
    path.is_file().then(|| fs::read(path).ok())?
}

/// Waits until no other call writes to a folder. Dropping the result releases the lock.
pub fn lock(folder: &Path) -> io::Result<File> {
    let file = File::options().create(true).write(true).truncate(false).open(folder.join(LOCK))?;
    match file.lock() {
        Err(error) if error.kind() != io::ErrorKind::Unsupported => Err(error),
        _ => Ok(file),
    }
}

/// Deletes a file of `folder` if it still has the hash `written`. Returns the notice that says so.
pub fn delete_unedited(
    folder: &Path,
    name: &str,
    written: &str,
    language: Language,
) -> io::Result<Option<String>> {
    // The name comes from an index, which anyone may have edited.
    let is_in_folder = Path::new(name).file_name().is_some_and(|file| file == name);
    let path = folder.join(name);
    if !is_in_folder || read(&path).is_none_or(|content| hash(&content) != written) {
        return Ok(None);
    }

    fs::remove_file(&path)?;
    let path = text::replace_controls(&path.to_string_lossy());
    Ok(Some(say!(language, "deleted {path}", "已删除 {path}")))
}
