//! Finds the figures that no file below the output folder names.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};

/// The folders of version control, which remember the name of every file.
const REPOSITORIES: [&str; 4] = [".git", ".hg", ".jj", ".svn"];

/// Returns the hash at the end of a figure's name, if `file` can be one of its files.
pub fn hash_in_name(file: &str) -> Option<&str> {
    let (_, hash) = file.split('.').next()?.rsplit_once('-')?;
    (!hash.is_empty() && hash.bytes().all(|it| it.is_ascii_hexdigit())).then_some(hash)
}

/// Returns those of the figures' `hashes` that occur in no file below `folder`, apart from the
/// `ignored` ones. The `pages` are read first, because the folder may hold a whole project.
pub fn unnamed(
    mut hashes: BTreeSet<String>,
    folder: &Path,
    pages: impl Iterator<Item = PathBuf>,
    is_ignored: impl Fn(&Path) -> bool,
) -> BTreeSet<String> {
    for page in pages {
        remove_named(&mut hashes, &page);
    }

    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop().filter(|_| !hashes.is_empty()) {
        for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if entry.file_type().is_ok_and(|it| it.is_dir()) {
                let is_repository = REPOSITORIES.iter().any(|name| entry.file_name() == *name);
                folders.extend((!is_repository).then_some(path));
            } else if !is_ignored(&path) {
                remove_named(&mut hashes, &path);
            }
        }
    }
    hashes
}

/// Removes the hashes that are words of a text file.
fn remove_named(hashes: &mut BTreeSet<String>, path: &Path) {
    // Opening a named pipe would wait forever.
    if hashes.is_empty() || !path.is_file() {
        return;
    }
    let Ok(mut file) = File::open(path).map(BufReader::new) else { return };
    if file.fill_buf().is_ok_and(|start| start.contains(&0)) {
        return;
    }

    for line in file.split(b'\n').map_while(Result::ok) {
        let words = line.split(|byte| !byte.is_ascii_alphanumeric());
        for word in words.filter_map(|word| str::from_utf8(word).ok()) {
            hashes.remove(word);
        }
    }
}
