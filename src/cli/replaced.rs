//! Deletes the files that the command wrote earlier and has now replaced. They may show what their
//! author has hidden since, and their folder is published whole.

use super::files;
use base64ct::{Base64, Encoding};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::error::Error;
use std::path::Path;
use std::{fs, io};

/// The file that lists the slides in a folder.
const SLIDES_INDEX: &str = ".bivalent-slides.json";

/// The hash of each file, by name.
pub type Hashes = BTreeMap<String, String>;

/// Hashes a file without its carriage returns, which Git may add or remove.
pub fn hash(content: &[u8]) -> String {
    let parts = content.split(|byte| *byte == b'\r');
    Base64::encode_string(&parts.fold(Sha256::new(), Sha256::chain_update).finalize())
}

/// Reads a regular file.
pub fn read(path: &Path) -> Option<Vec<u8>> {
    path.is_file().then(|| fs::read(path).ok())?
}

/// Deletes a file of `folder` if it still has the hash `written`.
pub fn delete_unedited(folder: &Path, name: &str, written: &str) -> io::Result<()> {
    // The name comes from an index, which anyone may have edited.
    let is_in_folder = Path::new(name).file_name().is_some_and(|file| file == name);
    let path = folder.join(name);
    if is_in_folder && read(&path).is_some_and(|content| hash(&content) == written) {
        fs::remove_file(path)?;
    }
    Ok(())
}

/// Records the `slides` of `deck`, and deletes its earlier ones unless another deck has them.
pub fn replace_slides(folder: &Path, deck: String, slides: Hashes) -> Result<(), Box<dyn Error>> {
    let path = folder.join(SLIDES_INDEX);
    let json = read(&path).unwrap_or_default();
    let mut decks: BTreeMap<String, Hashes> = serde_json::from_slice(&json).unwrap_or_default();

    for (name, written) in decks.insert(deck, slides).unwrap_or_default() {
        if !decks.values().any(|slides| slides.contains_key(&name)) {
            delete_unedited(folder, &name, &written)?;
        }
    }
    files::write(&path, &serde_json::to_vec_pretty(&decks)?)
}
