//! Checks conventions of the source tree that the compiler cannot enforce. Dependencies between the
//! crates under `src/` are already limited by their `Cargo.toml`.

use bivalent::check::VerdictStatus;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::wire::overlays::overlay::OVERLAY_NAMES;
use std::fs;
use std::path::{Path, PathBuf};

/// The files that every protocol's folder must have.
const REQUIRED_FILES: &[&str] =
    &["mod.rs", "process.rs", "messages.rs", "scenarios.toml", "catalog.toml", "tests.rs"];

/// The minimum length of a protocol's module documentation, in lines.
const MIN_MODULE_DOC_LINES: usize = 12;

/// Returns the Rust files under a folder of `src/`, with their contents.
fn sources(root: &str) -> Vec<(PathBuf, String)> {
    files(&format!("src/{root}"), "rs")
}

/// Returns the files with this extension under a folder of the repository, with their contents.
pub fn files(root: &str, extension: &str) -> Vec<(PathBuf, String)> {
    let mut all = Vec::new();
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join(root)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("the sources can be read") {
            let path = entry.expect("the sources can be read").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == extension) {
                let text = fs::read_to_string(&path).expect("a source is text");
                all.push((path, text));
            }
        }
    }
    all.sort();
    all
}

/// Returns the protocols' folders.
fn protocols() -> Vec<PathBuf> {
    let all = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/protocols");
    let entries = fs::read_dir(all).expect("the protocols can be read");
    let is_protocol = |path: &PathBuf| {
        path.is_dir() && !["any", "cases", "peers", "shared"].contains(&&*name(path))
    };
    entries.filter_map(|entry| Some(entry.ok()?.path())).filter(is_protocol).collect()
}

fn name(folder: &Path) -> String {
    folder.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

#[test]
fn protocols_do_not_import_each_other() {
    let names: Vec<String> = protocols().iter().map(|folder| name(folder)).collect();
    for own in &names {
        for (path, text) in sources(&format!("protocols/{own}")) {
            for other in names.iter().filter(|other| *other != own) {
                // Shared code belongs in `protocols::shared`.
                let uses = text.contains(&format!("crate::{other}::"));
                assert!(!uses, "{}: {own} uses {other}", path.display());
            }
        }
    }
}

#[test]
fn pictures_share_only_the_scene() {
    for own in ["scene", "diagram", "network", "ring", "grid", "phases", "graph"] {
        for (path, text) in sources(&format!("draw/{own}")) {
            for import in text.split("use crate::").skip(1) {
                let folder = import.split("::").next().unwrap_or_default();
                assert!(folder == own || folder == "scene", "{} uses {folder}", path.display());
            }
        }
    }
}

#[test]
fn every_protocol_has_its_files_and_docs_and_is_registered() {
    let folders = protocols();
    for folder in &folders {
        let name = name(folder);
        // An overlay's node and messages are in the overlay crate.
        let is_overlay = OVERLAY_NAMES.contains(&&*name.replace('_', "-"));
        let is_elsewhere = |file: &str| is_overlay && ["process.rs", "messages.rs"].contains(&file);
        for file in REQUIRED_FILES.iter().filter(|file| !is_elsewhere(file)) {
            assert!(folder.join(file).is_file(), "src/protocols/{name}/{file} is missing");
        }
        let essay = fs::read_to_string(folder.join("mod.rs")).expect("it was found above");
        let lines = essay.lines().take_while(|line| line.starts_with("//!")).count();
        assert!(
            lines >= MIN_MODULE_DOC_LINES,
            "src/protocols/{name}/mod.rs:1: an essay of {lines} lines; at least {MIN_MODULE_DOC_LINES} are due"
        );
        let tests = fs::read_to_string(folder.join("tests.rs")).expect("it was found above");
        assert!(tests.contains("#[test]"), "src/protocols/{name}/tests.rs:1: there is no test");
    }
    assert_eq!(folders.len(), AnyProtocol::ALL.len(), "folders and registered protocols");
}

/// Returns the names of a protocol's scenarios that expect a violated property.
fn violating_scenarios(protocol: AnyProtocol) -> Vec<&'static str> {
    let scenarios = protocol.scenarios().into_iter();
    let broken = scenarios.filter(|s| s.expect.iter().any(|(_, e)| *e == VerdictStatus::Violated));
    broken.map(|scenario| scenario.name).collect()
}

#[test]
fn every_protocol_has_a_scenario_with_a_violation() {
    // A hand-drawn diagram has no properties.
    let has_properties =
        |it: &&AnyProtocol| !it.monitors(&it.default_scenario().settings).is_empty();
    for protocol in AnyProtocol::ALL.iter().filter(has_properties) {
        let name = protocol.info().name;
        assert!(
            !violating_scenarios(*protocol).is_empty(),
            "{name}: no scenario expects a violation"
        );
    }
}

#[test]
fn every_source_file_starts_with_module_docs() {
    for (path, text) in sources("") {
        assert!(text.starts_with("//! "), "{}:1: no `//!` says what it is", path.display());
    }
}

#[test]
fn every_crate_is_packaged_with_the_licences() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folders = fs::read_dir(root.join("src")).expect("the sources can be read");
    let folders = folders.filter_map(|entry| Some(entry.ok()?.path()));
    for folder in folders.filter(|folder| folder.join("Cargo.toml").is_file()) {
        for name in ["LICENSE-MIT", "LICENSE-APACHE"] {
            assert!(folder.join(name).is_file(), "{} lacks a link to {name}", folder.display());
        }
    }
}

#[test]
fn every_folder_is_a_crate_that_uses_only_crates_above_it_in_the_map() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let head = fs::read_to_string(root.join("lib.rs")).expect("the map can be read");
    let rows = head.lines().filter_map(|line| line.strip_prefix("//! | `")?.split_once("/` |"));
    let map: Vec<&str> = rows.map(|(folder, _)| folder).collect();

    let entries = fs::read_dir(&root).expect("the sources can be read");
    let folders = entries.filter_map(|entry| Some(entry.ok()?.path())).filter(|it| it.is_dir());
    let mut folders: Vec<String> = folders.map(|folder| name(&folder)).collect();
    let mut listed = map.clone();
    folders.sort();
    listed.sort_unstable();
    assert_eq!(folders, listed, "the folders of src/ and the map in src/lib.rs");

    for (row, folder) in map.iter().enumerate() {
        let manifest = fs::read_to_string(root.join(folder).join("Cargo.toml"));
        let manifest = manifest.unwrap_or_else(|_| panic!("src/{folder} is not a crate"));
        let lines = manifest.lines().take_while(|line| *line != "[dev-dependencies]");
        for used in lines.filter_map(|it| it.strip_prefix("bivalent-")?.split(['.', ' ']).next()) {
            assert!(map[..row].contains(&used), "{folder} uses {used}, which is not above it");
            // Only build scripts use `content`.
            let is_allowed =
                *folder != "page" || ["wire", "portfolio", "draw", "content"].contains(&used);
            assert!(is_allowed, "the page uses {used}");
        }
    }
}
