//! Chooses the path of each page in the output folder.

use super::Arguments;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{self, Component, Path, PathBuf};

/// Returns each source by the name of its output: its path from the sources' common folder.
/// Fails if an output would overwrite a source or another output.
pub fn output_names(
    arguments: &Arguments,
    language: Language,
) -> Result<BTreeMap<String, &PathBuf>, String> {
    let sources: BTreeSet<_> = arguments.files.iter().flat_map(fs::canonicalize).collect();
    let whole_paths: Vec<_> = arguments.files.iter().map(|path| normalize(path)).collect();
    let root = whole_paths.iter().filter_map(|path| path.parent()).reduce(common_folder);
    let mut names = BTreeMap::new();
    for (path, whole) in arguments.files.iter().zip(&whole_paths) {
        let renamed =
            if arguments.options.html { whole.with_extension("html") } else { whole.clone() };
        let name = relative(root.unwrap_or(whole), &renamed);
        let out = arguments.out.join(&name);
        let (shown, file) = (out.display(), path.display());
        if fs::canonicalize(&out).is_ok_and(|out| sources.contains(&out)) {
            return Err(say!(
                language,
                "the output would overwrite the source {shown}: choose another folder for --out",
                "输出会覆盖源文件 {shown}：请为 --out 另选一个文件夹"
            ));
        }
        if let Some(other) = names.insert(name, path).filter(|other| normalize(other) != *whole) {
            let other = other.display();
            return Err(say!(
                language,
                "{other} and {file} would both become {shown}: convert them to different folders",
                "{other} 和 {file} 都会写到 {shown}：请分别输出到不同的文件夹"
            ));
        }
    }
    Ok(names)
}

/// Returns the path from `folder` to `file`, with `/` on every system. Both must be absolute.
pub fn relative(folder: &Path, file: &Path) -> String {
    let shared = common_folder(folder, file).components().count();
    let up = folder.components().skip(shared).map(|_| "..".into());
    let down = file.components().skip(shared).filter_map(|component| match component {
        Component::Normal(name) => Some(name.to_string_lossy()),
        _ => None,
    });
    up.chain(down).collect::<Vec<_>>().join("/")
}

fn common_folder<'a>(folder: &'a Path, other: &'a Path) -> &'a Path {
    folder.ancestors().find(|ancestor| other.starts_with(ancestor)).unwrap_or(Path::new(""))
}

/// Returns an absolute path without `..`. A symbolic link keeps its place in the site.
fn normalize(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in path::absolute(path).unwrap_or_default().components() {
        if component == Component::ParentDir {
            normal.pop();
        } else {
            normal.push(component);
        }
    }
    normal
}
