//! The output folder, with an index of the files that earlier calls wrote to it.
//!
//! A figure is deleted only when a page stops using it, and no other page of the index does.

use super::paths::relative;
use crate::atomic;
use crate::replaced::{delete_unedited, hash, read};
use bivalent_playground::notation::fences::Blocks;
use bivalent_wire::link::snippet::{FIGURES, Recording};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::{io, mem};

const INDEX: &str = ".bivalent.json";
const LOCK: &str = ".bivalent.lock";

/// A figure that has been recorded.
#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub recording: Recording,
    pub title: String,
    /// The first and the last step.
    pub steps: (u32, u32),
    pub remark: Option<String>,
    pub files: Vec<String>,
}

impl Entry {
    /// Returns the paths of its files in the output folder.
    pub fn paths(&self) -> impl Iterator<Item = String> {
        self.files.iter().map(|file| format!("{FIGURES}/{file}"))
    }
}

/// A file to write.
pub struct Output {
    /// The path in the output folder.
    pub name: String,
    pub content: Vec<u8>,
    /// The canonical path of a page's source.
    pub source: Option<PathBuf>,
}

/// The inputs of a page that was converted without a warning. While they stay the same, its blocks
/// need not be run and searched again.
#[derive(Clone, Serialize, Deserialize)]
pub struct Recipe {
    /// The hash of the source, the options and the command itself.
    pub inputs: String,
    /// The hash of each program that a block names, by its name there.
    pub programs: BTreeMap<String, String>,
    pub block_count: usize,
    /// True if the figures have no host.
    pub is_standalone: bool,
    /// The printed verdicts on the fixes of its programs.
    pub verdicts: String,
}

/// A file as it was written.
#[derive(Default, Serialize, Deserialize)]
struct Written {
    hash: String,
    /// The path from the output folder to a page's source.
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<String>,
    /// The names of a page's figures.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    figures: BTreeSet<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    recipe: Option<Recipe>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Index {
    figures: BTreeMap<String, Entry>,
    files: BTreeMap<String, Written>,
    /// The pages of an older index, which has no `files`.
    #[serde(skip_serializing)]
    pages: Option<BTreeMap<String, Vec<String>>>,
}

impl Index {
    /// Reads the index of a folder. An unreadable one is empty.
    fn read(folder: &Path) -> Self {
        let json = fs::read(folder.join(FIGURES).join(INDEX)).unwrap_or_default();
        let mut index: Self = serde_json::from_slice(&json).unwrap_or_default();
        // The files of an older index count as unedited, and its figures are recorded again.
        if let Some(pages) = index.pages.take() {
            let figures = mem::take(&mut index.figures);
            for name in pages.into_keys().chain(figures.values().flat_map(Entry::paths)) {
                if let Some(content) = read(&folder.join(&name)) {
                    let written = Written { hash: hash(&content), ..Written::default() };
                    index.files.insert(name, written);
                }
            }
        }
        index
    }
}

pub struct Folder {
    path: PathBuf,
    index: Index,
}

impl Folder {
    /// Opens a folder, and creates it if necessary.
    pub fn open(path: &Path) -> io::Result<Self> {
        fs::create_dir_all(path)?;
        Ok(Self { path: fs::canonicalize(path)?, index: Index::read(path) })
    }

    /// Waits until no other call writes to the folder, and reads the index again. Dropping the
    /// result releases the lock.
    pub fn lock(&mut self) -> io::Result<File> {
        let figures = self.path.join(FIGURES);
        fs::create_dir_all(&figures)?;
        let file =
            File::options().create(true).write(true).truncate(false).open(figures.join(LOCK))?;
        match file.lock() {
            Err(error) if error.kind() != io::ErrorKind::Unsupported => return Err(error),
            _ => self.index = Index::read(&self.path),
        }
        Ok(file)
    }

    /// Returns a figure if all its files are as they were written.
    pub fn figure(&self, name: &str) -> Option<&Entry> {
        let is_intact = |file: String| {
            let present = read(&self.path.join(&file)).map(|content| hash(&content));
            let written = self.index.files.get(&file);
            written.is_some_and(|written| present.as_ref() == Some(&written.hash))
        };
        self.index.figures.get(name).filter(|entry| entry.paths().all(is_intact))
    }

    /// Returns the content, the figures and the recipe of a page, if it has a recipe and if all its
    /// files are as they were written.
    pub fn page(&self, name: &str) -> Option<(Vec<u8>, &BTreeSet<String>, &Recipe)> {
        let written = self.index.files.get(name)?;
        let recipe = written.recipe.as_ref()?;
        let content = read(&self.path.join(name)).filter(|it| hash(it) == written.hash)?;
        let has_figures = written.figures.iter().all(|figure| self.figure(figure).is_some());
        has_figures.then_some((content, &written.figures, recipe))
    }

    /// True if the file in the place of `output` contains a block, and so is somebody's source.
    pub fn has_source_at(&self, output: &Output) -> bool {
        let content = read(&self.path.join(&output.name)).unwrap_or_default();
        let blocks = Blocks::scan(&String::from_utf8_lossy(&content));
        blocks.fences.iter().any(|fence| fence.is_in("bivalent"))
    }

    /// Returns the reason why `output` must not replace the file in its place, if there is one.
    pub fn conflict(&self, output: &Output, language: Language) -> Option<String> {
        let path = self.path.join(&output.name);
        fs::symlink_metadata(&path).ok()?;
        let content = read(&path);
        let present = content.as_deref().map(hash);
        if present == Some(hash(&output.content)) {
            return None;
        }

        // Completing the empty or truncated file of a figure loses nothing.
        let is_truncated = content.is_some_and(|content| output.content.starts_with(&content));
        if is_truncated && output.source.is_none() {
            return None;
        }

        let Some(written) = self.index.files.get(&output.name) else {
            return Some(say!(language, "was not written by this command", "不是本命令生成的"));
        };
        if present.as_ref() != Some(&written.hash) {
            return Some(say!(language, "was edited after it was written", "在生成之后被修改过"));
        }
        // A source that is no longer there was probably moved.
        let source = fs::canonicalize(self.path.join(written.source.as_ref()?)).ok()?;
        let shown = source.display();
        (output.source.as_ref() != Some(&source))
            .then(|| say!(language, "was made from {shown}", "是由 {shown} 生成的"))
    }

    pub fn add_file(&mut self, Output { name, content, source }: &Output) -> io::Result<()> {
        write(&self.path.join(name), content)?;
        let source = source.as_ref().map(|source| relative(&self.path, source));
        let written = Written { hash: hash(content), source, ..Written::default() };
        self.index.files.insert(name.clone(), written);
        Ok(())
    }

    /// Writes a page that uses `figures`, and returns those that it no longer uses.
    pub fn add_page(
        &mut self,
        page: &Output,
        figures: &BTreeSet<String>,
        recipe: Option<Recipe>,
    ) -> io::Result<BTreeSet<String>> {
        let earlier = self.figures_of(&page.name);
        self.add_file(page)?;
        let written = self.index.files.entry(page.name.clone()).or_default();
        (written.figures, written.recipe) = (figures.clone(), recipe);
        Ok(&earlier - figures)
    }

    /// Returns the figures that a page was written with, and any others that its text names now.
    fn figures_of(&self, page: &str) -> BTreeSet<String> {
        let content = read(&self.path.join(page)).unwrap_or_default();
        let text = String::from_utf8_lossy(&content);
        let named = self.index.figures.keys().filter(|name| text.contains(name.as_str()));
        let written = self.index.files.get(page).into_iter().flat_map(|it| &it.figures);
        named.chain(written).cloned().collect()
    }

    /// Deletes those of `figures` that no page uses. A file that was edited stays.
    pub fn delete_unused(&mut self, mut figures: BTreeSet<String>) -> io::Result<()> {
        let is_figure = |name: &str| Path::new(name).starts_with(FIGURES);
        for (name, written) in &self.index.files {
            let is_page = written.source.is_some() || !is_figure(name);
            if is_page && !figures.is_empty() {
                figures = &figures - &self.figures_of(name);
            }
        }

        let folder = self.path.join(FIGURES);
        for entry in figures.iter().filter_map(|name| self.index.figures.remove(name)) {
            for (file, path) in entry.files.iter().zip(entry.paths()) {
                if let Some(written) = self.index.files.remove(&path) {
                    delete_unedited(&folder, file, &written.hash)?;
                }
            }
        }
        Ok(())
    }

    pub fn add_figure(&mut self, entry: &Entry) {
        self.index.figures.insert(entry.recording.name.clone(), entry.clone());
    }

    pub fn save_index(&self) -> io::Result<()> {
        write(&self.path.join(FIGURES).join(INDEX), &serde_json::to_vec_pretty(&self.index)?)
    }
}

/// Replaces a file atomically. An unchanged file keeps its time, so that watchers do not rebuild.
fn write(path: &Path, content: &[u8]) -> io::Result<()> {
    if read(path).is_some_and(|old| old == content) {
        return Ok(());
    }
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)?;
    }
    atomic::write(path, content)
}
