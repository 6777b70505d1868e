//! Checks that each top-level module imports only from those listed before it in `lib.rs`.

use std::fs;
use std::path::{Path, PathBuf};

/// The modules in the table at the head of `lib.rs`, lowest layer first.
fn layers() -> Vec<&'static str> {
    let rows = include_str!("../lib.rs").lines().filter_map(|line| line.strip_prefix("//! | `"));
    rows.filter_map(|row| row.split('`').next()).collect()
}

/// The source files of the module at `path`, which has no extension.
fn sources(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => {
            entries.flat_map(|entry| sources(&entry.expect("a readable folder").path())).collect()
        }
        // Examples and tables import nothing.
        Err(_) if path.extension().is_some_and(|extension| extension != "rs") => Vec::new(),
        Err(_) => vec![path.with_extension("rs")],
    }
}

/// The first segment of each path that follows `root` in `text`, also within braces.
fn imports<'a>(text: &'a str, root: &str) -> Vec<&'a str> {
    let paths = text.split(root).skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(group) => group.split(';').next().unwrap_or(group).split(',').collect(),
        None => vec![rest],
    });
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    paths.filter_map(|path| path.trim_start().split(is_separator).next()).collect()
}

#[test]
fn imports_are_found_in_paths_and_groups() {
    let text = "use crate::run::Stage; use crate::{app, shell::help}; crate::embed::start();";
    assert_eq!(imports(text, "crate::"), ["run", "app", "shell", "embed"]);
}

#[test]
fn table_lists_every_module() {
    let lines = include_str!("../lib.rs").lines();
    let declared =
        lines.filter_map(|line| line.trim_start_matches("pub ").strip_circumfix("mod ", ';'));
    let mut listed = layers();
    listed.sort_unstable();
    assert_eq!(declared.collect::<Vec<_>>(), listed);
}

#[test]
fn no_module_imports_from_a_higher_layer() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let layers = layers();
    for (index, layer) in layers.iter().enumerate() {
        for path in sources(&root.join(layer)) {
            let text = fs::read_to_string(&path).expect("a readable source");
            let nesting = path.strip_prefix(root).expect("a path in the crate").iter().count();
            let to_root = "super::".repeat(nesting - usize::from(path.ends_with("mod.rs")));
            for import in [imports(&text, "crate::"), imports(&text, &to_root)].concat() {
                let is_higher = layers[index + 1..].contains(&import);
                assert!(!is_higher, "{}: `{layer}` imports from `{import}`", path.display());
            }
        }
    }
}
