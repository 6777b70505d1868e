//! The output folder, with an index of the files that earlier calls wrote to it.
//!
//! The index tells the command's own files from edited ones. Which figures are still needed follows
//! from the files in the folder alone, so a failed or interrupted call cannot lose track of one.

use super::paths::relative;
use super::references::{hash_in_name, unnamed};
use crate::atomic;
use crate::replaced::{self, delete_unedited, hash, read};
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

/// A figure that has been recorded.
#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub recording: Recording,
    pub title: String,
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
    /// The names of its figures.
    #[serde(default)]
    pub figures: BTreeSet<String>,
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
    /// The hash of the content that a call was about to write when it saved the index.
    #[serde(skip_serializing_if = "Option::is_none")]
    pending: Option<String>,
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
        index.settle(folder);
        index
    }

    /// Finds out which of the pending files an interrupted or failed call has written.
    fn settle(&mut self, folder: &Path) {
        for (name, written) in &mut self.files {
            if let Some(pending) = written.pending.take()
                && read(&folder.join(name)).is_some_and(|content| hash(&content) == pending)
            {
                (written.hash, written.recipe) = (pending, None);
            }
        }
    }
}

/// Returns the name of one of the index's files in the subfolder `figures`, and its figure's hash.
fn as_figure<'a>(path: &'a str, written: &Written) -> Option<(&'a str, &'a str)> {
    let file =
        path.strip_prefix(FIGURES)?.strip_prefix('/').filter(|_| written.source.is_none())?;
    Some((file, hash_in_name(file)?))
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
        let lock = replaced::lock(&figures)?;
        self.index = Index::read(&self.path);
        Ok(lock)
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

    /// Returns the content and the recipe of a page, if it has a recipe and if all its files are as
    /// they were written.
    pub fn page(&self, name: &str) -> Option<(Vec<u8>, &Recipe)> {
        let written = self.index.files.get(name)?;
        let recipe = written.recipe.as_ref()?;
        let content = read(&self.path.join(name)).filter(|it| hash(it) == written.hash)?;
        let has_figures = recipe.figures.iter().all(|figure| self.figure(figure).is_some());
        has_figures.then_some((content, recipe))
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

    /// Saves in the index which files are about to be written. After an interrupt, they then count
    /// as the command's own.
    pub fn announce<'a>(&mut self, outputs: impl Iterator<Item = &'a Output>) -> io::Result<()> {
        for Output { name, content, source } in outputs {
            let source = source.as_ref().map(|source| relative(&self.path, source));
            let new = || Written { source, ..Written::default() };
            let written = self.index.files.entry(name.clone()).or_insert_with(new);
            written.pending = Some(hash(content)).filter(|pending| *pending != written.hash);
        }
        self.save_index()
    }

    /// Writes a file. Only a page has a `recipe`.
    pub fn add_file(&mut self, output: &Output, recipe: Option<Recipe>) -> io::Result<()> {
        let Output { name, content, source } = output;
        write(&self.path.join(name), content)?;
        let source = source.as_ref().map(|source| relative(&self.path, source));
        let written = Written { hash: hash(content), source, pending: None, recipe };
        self.index.files.insert(name.clone(), written);
        Ok(())
    }

    /// Deletes the unedited files of the figures that no file in the folder names, and adds a notice
    /// for each. Then the index forgets them, and every other file that is gone. `shown` is the
    /// folder's path as the user has given it.
    pub fn delete_unnamed(
        &mut self,
        shown: &Path,
        notices: &mut Vec<String>,
        language: Language,
    ) -> io::Result<()> {
        self.index.settle(&self.path);
        let unnamed = self.unnamed_figures();

        // One file that cannot be deleted must not keep the others.
        let mut result = Ok(());
        self.index.files.retain(|path, written| match as_figure(path, written) {
            Some((file, figure)) if unnamed.contains(figure) => {
                match delete_unedited(&shown.join(FIGURES), file, &written.hash, language) {
                    Ok(notice) => {
                        notices.extend(notice);
                        false
                    }
                    Err(error) => {
                        result = Err(error);
                        true
                    }
                }
            }
            _ => self.path.join(path).exists(),
        });

        let Index { figures, files, .. } = &mut self.index;
        figures.retain(|_, entry| entry.paths().any(|path| files.contains_key(&path)));
        for Written { recipe, .. } in files.values_mut() {
            recipe.take_if(|recipe| recipe.figures.iter().any(|name| !figures.contains_key(name)));
        }
        result
    }

    /// Returns the hashes in the names of the figures that no other file names.
    fn unnamed_figures(&self) -> BTreeSet<String> {
        let (mut hashes, mut figure_files, mut pages) =
            (BTreeSet::new(), BTreeSet::new(), Vec::new());
        for (name, written) in &self.index.files {
            match as_figure(name, written) {
                Some((_, figure)) => {
                    hashes.insert(figure.to_owned());
                    figure_files.insert(self.path.join(name));
                }
                None => pages.push(self.path.join(name)),
            }
        }

        // A subfolder may be the output of another call, or hold a copy of this one.
        let is_ignored = |path: &Path| path.ends_with(INDEX) || figure_files.contains(path);
        unnamed(hashes, &self.path, pages.into_iter(), is_ignored)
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
