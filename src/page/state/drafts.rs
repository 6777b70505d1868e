//! The texts that the user has edited outside tasks, in `localStorage`.
//!
//! The first edit of a link or an example starts a new draft, so it never replaces another text.

use super::progress::{self, fnv1a_hex};
use crate::platform::{browser, storage};

/// The key of the list of drafts: one line each, the last edited first. A line has the id, and
/// after a tab the time of the last edit in milliseconds since 1970, unless an earlier version wrote it.
const INDEX_KEY: &str = "bivalent.programs";

/// The start of the `sessionStorage` keys under which earlier versions stored the edit of a text.
const TAB_EDIT_PREFIX: &str = "bivalent.program.";

/// The maximum number of successive edits that are followed in `sessionStorage`.
const MAX_CHAIN: usize = 1000;

/// The place of a text that the user may edit. It is stored from the first edit on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    pub id: String,
}

impl Draft {
    pub fn unused() -> Self {
        Self { id: fnv1a_hex(&js_sys::Math::random().to_string()) }
    }

    /// Returns the stored drafts that are not blank, the last edited first.
    pub fn all() -> Vec<(Self, String)> {
        let index = progress::load(INDEX_KEY).unwrap_or_default();
        let with_text = |line: &str| {
            let draft = Self { id: line.split('\t').next()?.to_owned() };
            let text = draft.text().filter(|text| !text.trim().is_empty())?;
            Some((draft, text))
        };
        index.lines().filter_map(with_text).collect()
    }

    /// Returns the text that was last typed, which may have errors.
    pub fn text(&self) -> Option<String> {
        progress::load_program_draft(&self.id)
    }

    /// True if the browser has refused to store the text that was last typed.
    pub fn is_unsaved(&self) -> bool {
        progress::is_program_draft_unsaved(&self.id)
    }

    /// Returns the time of the last edit, in milliseconds since 1970.
    pub fn edited_at(&self) -> Option<u64> {
        let index = progress::load(INDEX_KEY)?;
        index.lines().find_map(|line| line.strip_prefix(&self.id)?.trim().parse().ok())
    }

    /// Stores the text. Returns false if the browser's storage is full or blocked.
    pub fn save(&self, text: &str) -> bool {
        let is_saved = progress::save_program_draft(&self.id, text);
        let line = format!("{}\t{}", self.id, browser::now());
        let is_listed = progress::save(INDEX_KEY, &format!("{line}\n{}", self.others()));
        is_saved && is_listed
    }

    pub fn delete(&self) {
        progress::save(INDEX_KEY, &self.others());
        progress::remove_program_draft(&self.id);
    }

    /// Returns the index without this draft.
    fn others(&self) -> String {
        let index = progress::load(INDEX_KEY).unwrap_or_default();
        let others = index.lines().filter(|line| !line.starts_with(&self.id));
        others.collect::<Vec<_>>().join("\n")
    }

    /// Stores a text that an earlier version kept elsewhere. Doing so again changes nothing.
    pub fn adopt(text: &str) {
        let draft = Self { id: fnv1a_hex(text) };
        if draft.text().is_none() {
            draft.save(text);
        }
    }

    /// Records in this tab that `key`, an address or a program, comes from this draft with `text`.
    pub fn remember(&self, key: &str, text: &str) {
        storage::save_session(&origin_key(key), &format!("{}\t{text}", self.id));
    }

    /// Returns the draft that `key` comes from, with its latest text.
    pub fn recall(key: &str) -> Option<(Self, String)> {
        let record = storage::load_session(&origin_key(key))?;
        let (id, remembered) = record.split_once('\t')?;
        let draft = Self { id: id.to_owned() };
        let text = draft.text().unwrap_or_else(|| remembered.to_owned());
        Some((draft, text))
    }
}

fn origin_key(key: &str) -> String {
    format!("bivalent.origin.{}", fnv1a_hex(key))
}

fn load_tab_edit(text: &str) -> Option<String> {
    storage::load_session(&format!("{TAB_EDIT_PREFIX}{text}")).filter(|edit| !edit.is_empty())
}

/// Returns the last of the successive edits that an older version of the page has left in this tab.
pub fn last_tab_edit(source: &str) -> Option<String> {
    std::iter::successors(load_tab_edit(source), |text| load_tab_edit(text)).take(MAX_CHAIN).last()
}

/// Returns every such last edit, of programs and of traces.
pub fn last_tab_edits() -> Vec<String> {
    let keys = storage::session_keys();
    let edited = keys.iter().filter_map(|key| key.strip_prefix(TAB_EDIT_PREFIX));
    edited.filter_map(last_tab_edit).collect()
}
