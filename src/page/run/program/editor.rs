//! Keeps the text field, the running program and the stored draft in sync.

use crate::platform::timers;
use crate::session::SessionHandle;
use crate::state::drafts::Draft;
use crate::state::{PageAction, drafts, progress};
use bivalent_wire::{Answer, Command, DiagnosticView};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The pause in typing after which the program is run, in milliseconds.
const PAUSE_MS: i32 = 200;

/// The exercise for which a program is written.
#[derive(Clone, PartialEq)]
pub struct ProgramTask {
    /// The URL of the exercise.
    pub link: String,
    /// The starter program contained in the exercise's URL.
    pub original: String,
}

/// The place where an editor keeps its text.
#[derive(Clone)]
pub enum DraftStore {
    Task(ProgramTask),
    /// One of the user's drafts, for the program of a lesson.
    Draft(Draft),
}

#[derive(Default)]
pub struct EditState {
    /// The text last sent to the engine or put into the field.
    last: Option<String>,
    /// The number of edits so far.
    count: u32,
    /// True from an edit until the engine has answered it. Until then the field is newer than the run.
    is_pending: bool,
}

#[derive(Clone)]
pub struct ProgramEditor {
    pub session: SessionHandle,
    pub field: NodeRef,
    pub store: DraftStore,
    pub edits: Rc<RefCell<EditState>>,
    /// The errors in the typed text, if it cannot be run.
    pub diagnostics: UseStateSetter<Option<Vec<DiagnosticView>>>,
    pub is_saved: UseStateSetter<bool>,
}

impl ProgramEditor {
    pub fn current_text(&self) -> Option<String> {
        self.field.cast::<HtmlTextAreaElement>().map(|field| field.value())
    }

    /// Saves the editor's text as a draft at once, and runs it after a pause in typing.
    pub fn handle_edit(&self) {
        let Some(text) = self.current_text() else { return };
        self.is_saved.set(match &self.store {
            DraftStore::Task(task) => progress::save_program_draft(&task.link, &text),
            DraftStore::Draft(draft) => draft.save(&text),
        });
        self.session.dispatch(PageAction::Search(None));
        self.run_later(PAUSE_MS, false);
    }

    /// Replaces the editor's text as if `text` had been typed.
    pub fn replace_text(&self, text: &str) {
        self.show(text);
        self.handle_edit();
    }

    /// Shows a program from a file. The replaced one stays among the user's drafts.
    pub fn open_text(&self, text: &str) {
        if let Some(replaced) = self.stored_text().filter(|replaced| replaced != text) {
            Draft::unused().save(&replaced);
        }
        self.replace_text(text);
    }

    fn stored_text(&self) -> Option<String> {
        match &self.store {
            DraftStore::Task(task) => progress::load_program_draft(&task.link),
            DraftStore::Draft(draft) => draft.text(),
        }
    }

    /// Shows the draft that another tab has stored.
    pub fn reload_draft(&self) {
        let draft = self.stored_text();
        if let Some(draft) = draft.filter(|draft| self.current_text().as_ref() != Some(draft)) {
            self.show(&draft);
            self.run_later(PAUSE_MS, false);
        }
    }

    /// Sends the editor's text to a restarted worker, which may have started from another program.
    pub fn resend_program(&self) {
        if !self.session.state().course.has_unanswered_question() {
            self.run_later(0, true);
        }
    }

    /// Updates the text field after the running program changed, for example on load or after an
    /// undo.
    pub fn sync_with_running_program(&self, source: &str) {
        let last = {
            let mut edits = self.edits.borrow_mut();
            if edits.is_pending {
                return;
            }
            edits.last.replace(source.to_owned())
        };
        self.diagnostics.set(None);
        if last.as_deref() == Some(source) {
            return;
        }
        let draft = match &self.store {
            DraftStore::Task(task) if last.is_none() => {
                self.stored_text().or_else(|| adopt_tab_draft(task))
            }
            _ => None,
        };
        self.show(draft.as_deref().unwrap_or(source));
        if draft.is_some_and(|draft| draft != source) {
            self.run_later(0, false);
        }
    }

    fn show(&self, text: &str) {
        let Some(field) = self.field.cast::<HtmlTextAreaElement>() else { return };
        field.set_value(text);
        // `www/editor.js` rereads the field whenever this attribute is written.
        let source = field.get_attribute("data-source").unwrap_or_default();
        let _ = field.set_attribute("data-source", &source);
    }

    fn run_later(&self, delay_ms: i32, is_forced: bool) {
        self.session.set_typed_text(self.current_text());
        let count = {
            let mut edits = self.edits.borrow_mut();
            edits.count += 1;
            edits.is_pending = true;
            edits.count
        };
        let editor = self.clone();
        timers::set_timeout(delay_ms, move || editor.run(count, is_forced));
    }

    fn run(self, count: u32, is_forced: bool) {
        if self.edits.borrow().count != count {
            return;
        }
        // A search may have sent this text already. Sending it again would start another branch.
        if self.session.has_pending_edit() {
            return self.session.clone().when_answered(move |_| self.run(count, is_forced));
        }
        let Some(source) = self.current_text() else { return };
        let mut edits = self.edits.borrow_mut();
        let last = edits.last.replace(source.clone());
        let is_running = self.session.runs_program(&source);
        // An earlier edit may still be about to replace the running program.
        let is_settled = last.as_ref() == Some(&source)
            || self.session.is_idle()
            || self.session.state().search.is_some();
        if is_running && is_settled && !is_forced {
            edits.is_pending = false;
            return self.diagnostics.set(None);
        }
        drop(edits);
        self.session.pause();
        self.session.clone().send_request_then(Command::Program { source }, move |_, answer| {
            if self.edits.borrow().count == count {
                self.edits.borrow_mut().is_pending = false;
                self.diagnostics.set(match answer {
                    Answer::Diagnostics(found) => Some(found.clone()),
                    _ => None,
                });
            }
        });
    }
}

/// Finds this tab's latest edit of the exercise's program, saves it as the exercise's draft and
/// returns it.
fn adopt_tab_draft(task: &ProgramTask) -> Option<String> {
    let draft = drafts::last_tab_edit(&task.original)?;
    progress::save_program_draft(&task.link, &draft);
    Some(draft)
}
