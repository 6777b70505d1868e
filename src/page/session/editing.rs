//! Decides which draft the editor of programs shows and writes to.

use super::SessionHandle;
use crate::platform::browser;
use crate::state::drafts::Draft;
use bivalent_wire::{Answer, RunView};
use std::cell::{Cell, RefCell};

/// The name of the protocol that runs users' programs.
pub(super) const OWN_PROTOCOL: &str = "own";

/// The reason for which a document is opened.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum OpeningReason {
    /// A link, an example or a lesson, whose program must be shown.
    #[default]
    Link,
    /// *Write your own*, which continues the user's program.
    OwnProgram,
    /// A new worker, which takes over the open document.
    Restart,
}

#[derive(Default)]
pub(super) struct Editing {
    pub next_opening: Cell<OpeningReason>,
    opened_count: Cell<u32>,
    draft: RefCell<Draft>,
    /// The editor's text, once it has been changed.
    typed: RefCell<Option<String>>,
}

fn source_of(view: &RunView) -> Option<&str> {
    view.program.as_ref().map(|program| program.source.as_str())
}

impl SessionHandle {
    /// Returns the number of documents that have been opened.
    pub fn opened_count(&self) -> u32 {
        self.editing.opened_count.get()
    }

    /// Returns the draft of the open program. A task has its own.
    pub fn draft(&self) -> Draft {
        self.editing.draft.borrow().clone()
    }

    pub fn set_draft(&self, draft: Draft) {
        draft.mark_open();
        self.editing.draft.replace(draft);
    }

    pub fn set_typed_text(&self, text: Option<String>) {
        self.editing.typed.replace(text);
    }

    /// Returns true if the worker has yet to answer a change of the program.
    pub fn has_pending_edit(&self) -> bool {
        self.client.borrow().has_pending_edit()
    }

    /// Returns true if the open run has this program.
    pub fn runs_program(&self, source: &str) -> bool {
        self.state().run_view().and_then(|view| source_of(view)) == Some(source)
    }

    /// Returns the editor's program if the run does not have it: it has errors, or was just typed.
    pub(super) fn unapplied_program(&self) -> Option<String> {
        let state = self.state();
        let running = source_of(state.run_view()?)?;
        self.editing.typed.borrow().clone().filter(|typed| typed != running)
    }

    /// Stores a change of the program that was made outside the editor.
    pub fn save_external_edit(&self, source: &str) {
        self.set_typed_text(None);
        if self.state().run_view().is_some_and(|view| view.program.is_some()) {
            self.draft().save(source);
        }
    }

    /// Selects the draft for the document that `answer` opens.
    pub(super) fn open_draft(&self, answer: &Answer) {
        let reason = self.editing.next_opening.take();
        if reason == OpeningReason::Restart || matches!(answer, Answer::Error { .. }) {
            return;
        }
        let is_reload = self.opened_count() == 0 && browser::is_reload();
        self.editing.opened_count.set(self.opened_count() + 1);
        self.set_typed_text(None);
        let Answer::View(view) = answer else { return };
        let Some(source) = source_of(view) else { return };
        let is_own = reason == OpeningReason::OwnProgram;
        let continued = if is_own {
            Draft::all().into_iter().find(|draft| draft.is_own)
        } else if is_reload {
            Draft::before_reload(source)
        } else {
            Draft::leading_to(source)
        };
        self.set_draft(continued.unwrap_or_else(|| Draft::new(source, is_own)));
    }

    /// Follows a change of the running program. After an undo or on another branch, editing
    /// continues in another draft, so that the newer text is not lost.
    pub(super) fn follow_program(&self, view: &RunView, is_edit: bool) {
        let Some(source) = source_of(view) else { return };
        if is_edit {
            let mut draft = self.draft();
            draft.set_running(source);
            self.set_draft(draft);
        } else if self.state().run_view().is_some_and(|before| source_of(before) != Some(source)) {
            self.set_typed_text(None);
            self.set_draft(Draft::leading_to(source).unwrap_or_else(|| self.draft().fork()));
        }
    }
}
