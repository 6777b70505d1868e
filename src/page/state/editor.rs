//! The editor's text. Everything else that the editor shows is computed from it.

use super::drafts::Draft;
use bivalent_wire::link::fragment::FragmentError;
use std::ops::Range;
use yew::AttrValue;

#[derive(Clone, Default, PartialEq)]
pub struct EditorState {
    pub text: AttrValue,
    pub draft: Draft,
    pub storage: Storage,
    /// The key of the selected fix.
    pub fix: Option<String>,
    /// True if the text came from outside, and may be a document, a link or a log.
    pub may_convert: bool,
    /// True if the last change was typed, so that more may follow.
    pub is_typed: bool,
    /// True if the text came from a link, whose reader wants to see the figure first.
    pub is_from_link: bool,
    /// The link that could not be opened and the reason, until the user types a text.
    pub damaged: Option<(String, FragmentError)>,
    /// Counts the opened texts. Each has its own undo history.
    pub opened: u32,
    /// Counts the changes that the text field has yet to show.
    pub revision: u32,
    /// The bytes that the last such change selects.
    pub selection: Option<Range<usize>>,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Storage {
    /// The text has not been edited, or another tab has continued its draft.
    #[default]
    None,
    Saved,
    /// The user has deleted the draft. Its text is still in the editor.
    Deleted,
    /// The browser's storage is full or blocked.
    Failed,
}

/// A text that replaces the editor's.
#[derive(Default)]
pub struct OpenedText {
    pub text: String,
    /// The draft that it continues; otherwise its first edit starts one.
    pub draft: Option<Draft>,
    pub fix: Option<String>,
    pub is_from_link: bool,
    pub damaged: Option<(String, FragmentError)>,
}

/// The cause of a change to the text.
#[derive(Clone, PartialEq)]
pub enum Edit {
    Typed,
    /// A key or a command that has removed the whole text, and may have put another in its place.
    Cleared,
    /// A paste that has replaced the whole text.
    Pasted,
    /// A button, with the bytes to select.
    Inserted(Range<usize>),
    Converted,
}

pub enum EditorAction {
    Open(OpenedText),
    Edit {
        text: String,
        edit: Edit,
        draft: Draft,
        storage: Storage,
    },
    /// Selects bytes of the text.
    Select(Range<usize>),
    SetStorage(Storage),
    SelectFix(Option<String>),
}

impl EditorState {
    pub(super) fn apply(&mut self, action: EditorAction) {
        match action {
            EditorAction::Open(OpenedText { text, draft, fix, is_from_link, damaged }) => {
                let draft = draft.unwrap_or_else(Draft::unused);
                let storage = match draft.text() {
                    Some(_) if draft.is_unsaved() => Storage::Failed,
                    Some(_) => Storage::Saved,
                    None => Storage::None,
                };
                *self = Self {
                    text: text.into(),
                    storage,
                    draft,
                    fix,
                    may_convert: !is_from_link,
                    is_from_link,
                    damaged,
                    opened: self.opened + 1,
                    revision: self.revision + 1,
                    ..Self::default()
                };
            }
            EditorAction::Edit { text, edit, draft, storage } => {
                (self.text, self.draft, self.storage) = (text.into(), draft, storage);
                self.damaged = None;
                self.may_convert = edit == Edit::Pasted;
                self.is_typed = matches!(edit, Edit::Typed | Edit::Cleared);
                self.revision += u32::from(matches!(edit, Edit::Inserted(_) | Edit::Converted));
                self.selection = match edit {
                    Edit::Inserted(selection) => Some(selection),
                    _ => None,
                };
            }
            EditorAction::Select(selection) => {
                (self.selection, self.revision) = (Some(selection), self.revision + 1);
            }
            EditorAction::SetStorage(storage) => self.storage = storage,
            EditorAction::SelectFix(fix) => self.fix = fix,
        }
    }
}
