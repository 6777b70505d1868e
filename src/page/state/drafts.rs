//! The programs that the user has edited outside tasks, in `localStorage`.
//!
//! The first edit of a link or an example starts a new draft, so it never replaces another program.

use super::progress::{self, fnv1a_hex};
use crate::platform::browser;

/// The key of the list of drafts: one line each, the last edited first.
const INDEX_KEY: &str = "bivalent.programs";

/// The `sessionStorage` key of the draft that this tab has open.
const OPEN_KEY: &str = "bivalent.open-program";

/// The maximum number of successive edits that are followed in `sessionStorage`.
const MAX_CHAIN: usize = 1000;

/// A program that the user is editing. It is stored from the first edit on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    pub id: String,
    /// The program from which editing started.
    pub original: String,
    /// True if editing started at *Write your own*.
    pub is_own: bool,
    /// The hash of the last version without errors, which is the one in the address bar.
    running: String,
}

impl Draft {
    pub fn new(original: &str, is_own: bool) -> Self {
        let id = fnv1a_hex(&js_sys::Math::random().to_string());
        Self { id, original: original.to_owned(), is_own, running: String::new() }
    }

    /// Returns an empty draft with the same origin.
    pub fn fork(&self) -> Self {
        Self::new(&self.original, self.is_own)
    }

    /// Returns the stored drafts, the last edited first.
    pub fn all() -> Vec<Self> {
        progress::load(INDEX_KEY).unwrap_or_default().lines().filter_map(Self::parse).collect()
    }

    /// Finds the draft whose edits have led to the program `source`.
    pub fn leading_to(source: &str) -> Option<Self> {
        let hash = fnv1a_hex(source);
        Self::all().into_iter().find(|draft| draft.running == hash && draft.original != source)
    }

    /// Returns the draft that this tab had open before it was reloaded with the program `source`.
    pub fn before_reload(source: &str) -> Option<Self> {
        let Some(line) = browser::load_session(OPEN_KEY) else {
            let draft = Self::new(source, true);
            draft.save(&last_tab_edit(source)?);
            return Some(draft);
        };
        let draft = Self::parse(&line)?;
        Some(if draft.text().is_some() { draft } else { Self::new(source, draft.is_own) })
    }

    /// Records that this tab has the draft open.
    pub fn mark_open(&self) {
        browser::save_session(OPEN_KEY, &self.line());
    }

    /// Returns the text that was last typed, which may have errors.
    pub fn text(&self) -> Option<String> {
        progress::load_program_draft(&self.id)
    }

    /// Stores the text. Returns false if the browser's storage is full or blocked.
    pub fn save(&self, text: &str) -> bool {
        let is_saved = progress::save_program_draft(&self.id, text);
        let is_listed = self.list_first();
        progress::save(&original_key(&self.id), &self.original);
        is_saved && is_listed
    }

    pub fn set_running(&mut self, source: &str) {
        self.running = fnv1a_hex(source);
        if self.text().is_some() {
            self.list_first();
        }
    }

    fn list_first(&self) -> bool {
        let (first, index) = (self.line(), progress::load(INDEX_KEY).unwrap_or_default());
        let others = index.lines().filter(|line| !line.starts_with(&self.id));
        let lines: Vec<&str> = [first.as_str()].into_iter().chain(others).collect();
        progress::save(INDEX_KEY, &lines.join("\n"))
    }

    fn line(&self) -> String {
        format!("{}\t{}\t{}", self.id, self.is_own, self.running)
    }

    fn parse(line: &str) -> Option<Self> {
        let mut fields = line.split('\t');
        let id = fields.next()?.to_owned();
        Some(Self {
            original: progress::load(&original_key(&id)).unwrap_or_default(),
            is_own: fields.next()?.parse().ok()?,
            running: fields.next()?.to_owned(),
            id,
        })
    }
}

fn original_key(id: &str) -> String {
    format!("bivalent.original.{id}")
}

/// Stores an edit of the text `running` for this tab only. An empty edit removes it.
pub fn save_tab_edit(running: &str, edit: &str) {
    browser::save_session(&tab_key(running), edit);
}

pub fn load_tab_edit(running: &str) -> Option<String> {
    browser::load_session(&tab_key(running)).filter(|text| !text.is_empty())
}

/// Returns the last of the successive edits that an older version of the page has left in this tab.
pub fn last_tab_edit(source: &str) -> Option<String> {
    std::iter::successors(load_tab_edit(source), |text| load_tab_edit(text)).take(MAX_CHAIN).last()
}

fn tab_key(running: &str) -> String {
    format!("bivalent.program.{running}")
}
