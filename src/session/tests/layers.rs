//! Checks that each top-level module uses only those listed before it in `lib.rs`.

use std::fs;
use std::path::{Path, PathBuf};

/// The modules in the table at the head of `lib.rs`, lowest layer first.
fn layers() -> Vec<&'static str> {
    let rows = include_str!("../lib.rs").lines().filter_map(|line| line.strip_prefix("//! | `"));
    rows.filter_map(|row| row.split('`').next()).collect()
}

/// The source files of the module at `path`, each with its text.
fn sources(path: &Path) -> Vec<(PathBuf, String)> {
    match fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)) {
        Ok(entries) => entries
            .flat_map(|entry| sources(&path.join(entry.expect("a readable folder").file_name())))
            .collect(),
        Err(_) => {
            let file = path.with_extension("rs");
            let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(&file));
            vec![(file, text.expect("a readable source"))]
        }
    }
}

/// The identifier with which `text` begins. It is empty before a brace.
fn first_word(text: &str) -> &str {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

/// The first segment of each path that follows `root` in `text`.
fn imports<'a>(text: &'a str, root: &str) -> Vec<&'a str> {
    text.split(root).skip(1).map(first_word).collect()
}

/// The types to which `text` adds methods of their own.
fn extended_types(text: &str) -> Vec<&str> {
    let headers = text.lines().filter(|line| line.starts_with("impl") && !line.contains(" for "));
    let types = headers
        .filter_map(|line| line.strip_prefix("impl ").or_else(|| Some(line.split_once("> ")?.1)));
    types.map(first_word).collect()
}

#[test]
fn imports_and_extended_types_are_found() {
    let text = "use crate::run::Run;\nuse crate::{Link, view};\nimpl<'a> Outcomes<'a> {\nimpl Hash for Link {";
    assert_eq!(imports(text, "crate::"), ["run", ""]);
    assert_eq!(extended_types(text), ["Outcomes"]);
}

#[test]
fn table_lists_every_module() {
    let lines = include_str!("../lib.rs").lines();
    let declared = lines.filter_map(|line| line.strip_circumfix("mod ", ';'));
    let mut listed = layers();
    listed.sort_unstable();
    assert_eq!(declared.filter(|name| *name != "tests").collect::<Vec<_>>(), listed);
}

/// An import must name its module, because the crate's root exports items of all layers.
#[test]
fn modules_import_only_from_lower_layers() {
    let layers = layers();
    for (index, layer) in layers.iter().enumerate() {
        for (path, text) in sources(Path::new(layer)) {
            let to_root =
                "super::".repeat(path.iter().count() - usize::from(path.ends_with("mod.rs")));
            for import in [imports(&text, "crate::"), imports(&text, &to_root)].concat() {
                let is_lower = layers[..=index].contains(&import);
                assert!(
                    is_lower,
                    "{}: `crate::{import}` is no layer below `{layer}`",
                    path.display()
                );
            }
        }
    }
}

/// A lower layer could call such a method without any import.
#[test]
fn no_module_adds_methods_to_a_type_of_another() {
    for layer in layers() {
        let files = sources(Path::new(layer));
        let all: String = files.iter().map(|(_, text)| text.as_str()).collect();
        let own = [imports(&all, "struct "), imports(&all, "enum ")].concat();
        for (path, text) in &files {
            for name in extended_types(text) {
                assert!(
                    own.contains(&name),
                    "{}: `{name}` is not a type of `{layer}`",
                    path.display()
                );
            }
        }
    }
}
