//! Reads the program that a block names.

use crate::files;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Component, Path};

/// The maximum size of a file. A program's own limit is lower, even in UTF-16.
const MAX_KIB: u64 = 256;

/// Reads the file `name` from the folder of the Markdown file `page`, or from a subfolder.
///
/// A document may come from anyone, and its figures publish what it names. So no path or symbolic
/// link may lead out of the folder.
pub fn read(page: &Path, name: &str, language: Language) -> Result<String, String> {
    let unreadable = |why: io::Error| say!(language, "cannot read it: {why}", "无法读取：{why}");
    let outside = || {
        say!(
            language,
            "it is outside the folder of the Markdown file: copy it into that folder",
            "它不在 Markdown 文件所在的文件夹内：请把它复制到该文件夹"
        )
    };
    let descends = |part| matches!(part, Component::Normal(_) | Component::CurDir);
    if !Path::new(name).components().all(descends) {
        return Err(outside());
    }
    let folder = page.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let folder = fs::canonicalize(folder).map_err(unreadable)?;
    let path = fs::canonicalize(folder.join(name)).map_err(unreadable)?;
    if !path.starts_with(&folder) {
        return Err(outside());
    }
    // Opening a named pipe would wait forever.
    if !path.is_file() {
        return Err(say!(language, "it is not a regular file", "它不是普通文件"));
    }
    files::protect(&path);

    let (mut bytes, most) = (Vec::new(), MAX_KIB << 10);
    let length = File::open(path).and_then(|file| file.take(most + 1).read_to_end(&mut bytes));
    if length.map_err(unreadable)? as u64 > most {
        return Err(say!(language, "it exceeds {MAX_KIB} KiB", "文件超过了 {MAX_KIB} KiB"));
    }
    files::decode(&bytes, language)
}
