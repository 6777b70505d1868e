//! Opens texts in the editor, saves them, and leads to the workbench and back.

use super::{SHOWN_EVENT, SessionHandle};
use crate::platform::{focus, listeners, location, storage};
use crate::state::address::Address;
use crate::state::drafts::{self, Draft};
use crate::state::{
    CourseAction, Edit, EditorAction, EditorState, LayoutAction, OpenedText, Screen, Storage,
};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::view::trace::TEXT_FIELD;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, EditorLink};

const FIRST_EXAMPLE: Phrase =
    Phrase { en: include_str!("first-example.py"), zh: include_str!("first-example.zh-Hans.py") };

/// The `sessionStorage` key that is set once this tab's older drafts have been adopted.
const ADOPTED_KEY: &str = "bivalent.adopted";

/// Returns the packed program or trace of a link, which identifies it whatever its run is.
fn subject_of(link: &str) -> Option<String> {
    let fragment = LinkFragment::read(link).ok()?;
    fragment.field("code").or(fragment.field(TEXT_FIELD)).map(str::to_owned)
}

/// Returns the draft in which to save the text that an edit has produced.
fn draft_after(editor: &EditorState, text: &str, edit: &Edit) -> Draft {
    // Undo after such an edit brings a draft back, and must not copy it.
    if *edit == Edit::Cleared
        && let Some((draft, _)) = Draft::all().into_iter().find(|(_, stored)| stored == text)
    {
        return draft;
    }
    let Some(stored) = editor.draft.text() else { return editor.draft.clone() };

    let is_changed_in_other_tab = *editor.text != *stored;
    // Backspace on the last character ends a deletion that the user has watched.
    let has_work = stored.trim().chars().count() > 1;
    let removes_work = has_work && matches!(edit, Edit::Cleared | Edit::Pasted);
    if is_changed_in_other_tab || removes_work { Draft::unused() } else { editor.draft.clone() }
}

impl SessionHandle {
    /// Returns the user's latest draft, or else the first example.
    pub(super) fn latest_text(&self) -> OpenedText {
        match Draft::all().into_iter().next() {
            Some((draft, text)) => OpenedText { text, draft: Some(draft), ..OpenedText::default() },
            None => self.first_example(),
        }
    }

    pub fn first_example(&self) -> OpenedText {
        let text = FIRST_EXAMPLE.say(self.state().language).to_owned();
        OpenedText { text, ..OpenedText::default() }
    }

    /// Opens a text from outside the editor, in a new history entry.
    pub fn open_text(&self, text: &str) {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        self.go_to_editor(OpenedText { text, ..OpenedText::default() });
    }

    /// Shows the editor in a new history entry.
    pub fn go_to_editor(&self, opened: OpenedText) {
        self.push_address(&Address::default());
        self.show_editor(opened);
    }

    /// Shows the editor in the current history entry.
    pub(super) fn show_editor(&self, opened: OpenedText) {
        focus::close_open_dialog();
        self.dispatch(LayoutAction::Uncover);
        self.leave_run();
        self.dispatch(CourseAction::SetWorksheet(None));
        self.dispatch(EditorAction::Open(opened));
        self.enter(Screen::Editor);
        self.write_editor_address();
        listeners::dispatch_window_event(SHOWN_EVENT);
    }

    /// Shows the editor if the address asks for it.
    pub(super) fn open_editor_address(&self, fragment: &str) -> bool {
        let Some(link) = EditorLink::read(fragment) else { return false };
        let opened = match link {
            Ok(EditorLink { text: Some(text), fix }) => {
                // The address lags behind the typing. A link that is followed shows its own text.
                let is_return = !self.is_arrival();
                let draft = Draft::recall(fragment).filter(|_| is_return).map(|(draft, _)| draft);
                let latest = draft.as_ref().and_then(Draft::text);
                let is_from_link = latest.is_none();
                OpenedText { text: latest.unwrap_or(text), draft, fix, is_from_link, damaged: None }
            }
            Ok(_) => self.latest_text(),
            // The reader would take any other text for the sender's.
            Err(error) => OpenedText {
                damaged: Some((fragment.to_owned(), error)),
                is_from_link: true,
                ..OpenedText::default()
            },
        };
        self.show_editor(opened);
        true
    }

    /// Changes the editor's text, and saves it.
    pub fn edit_text(&self, text: String, edit: Edit) {
        let editor = &self.state().editor;
        let draft = draft_after(editor, &text, &edit);

        let is_worth_a_draft = edit != Edit::Converted && !text.trim().is_empty();
        let storage = if draft.text().is_none() && !is_worth_a_draft {
            Storage::None
        } else if draft.save(&text) {
            Storage::Saved
        } else {
            Storage::Failed
        };
        if draft != editor.draft {
            draft.remember(&location::url_fragment(), "");
        }
        self.dispatch(EditorAction::Edit { text, edit, draft, storage });
        match storage {
            // Only the address can bring this text through a reload.
            Storage::Failed => self.write_editor_address(),
            _ => self.schedule_editor_address(),
        }
    }

    /// Stops calling the text saved once another tab has changed or deleted its draft.
    pub(super) fn check_draft(&self) {
        let editor = &self.state().editor;
        if editor.storage != Storage::Saved {
            return;
        }
        match editor.draft.text() {
            Some(stored) if *editor.text == *stored => {}
            Some(_) => self.dispatch(EditorAction::SetStorage(Storage::None)),
            None => self.dispatch(EditorAction::SetStorage(Storage::Deleted)),
        }
    }

    pub fn select_fix(&self, fix: Option<String>) {
        self.dispatch(EditorAction::SelectFix(fix));
        self.schedule_editor_address();
    }

    /// Removes the open draft from the browser's storage. Its text stays in the editor.
    pub fn delete_draft(&self) {
        self.state().editor.draft.delete();
        self.dispatch(EditorAction::SetStorage(Storage::Deleted));
    }

    /// Stores the draft that was just deleted again.
    pub fn restore_draft(&self) {
        let editor = &self.state().editor;
        let storage =
            if editor.draft.save(&editor.text) { Storage::Saved } else { Storage::Failed };
        self.dispatch(EditorAction::SetStorage(storage));
    }

    /// Returns the fragment that opens the editor as it is now.
    pub fn editor_link(&self) -> String {
        let editor = &self.state().editor;
        match &editor.damaged {
            Some((link, _)) => link.clone(),
            None => EditorLink::write(&editor.text, editor.fix.as_deref()),
        }
    }

    /// Opens a run of the editor's text in the workbench.
    pub fn open_in_workbench(&self, link: &str) {
        self.remember_origin(link);
        self.navigate_on(Screen::Workbench, link, false);
    }

    fn remember_origin(&self, link: &str) {
        let editor = &self.state().editor;
        if let Some(subject) = subject_of(link) {
            editor.draft.remember(&subject, &editor.text);
        }
    }

    /// Returns the text that the open run comes from.
    fn origin_of_run(&self) -> Option<(Draft, String)> {
        Draft::recall(&subject_of(&self.state().run_view()?.link)?)
    }

    /// True if the user has acted on a run of the editor's program, and that run is still open.
    pub fn has_own_run(&self) -> bool {
        let state = self.state();
        let has_acted = state.run_view().is_some_and(|run| run.can_undo && run.program.is_some());
        has_acted && self.origin_of_run().is_some_and(|(draft, _)| draft == state.editor.draft)
    }

    /// Returns to that run. `program` is the editor's source with a link that runs it, if it compiles.
    pub fn resume_own_run(&self, program: Option<(String, String)>) {
        self.move_run_to(Screen::Workbench);
        if let Some((source, link)) = program.filter(|(source, _)| !self.runs_program(source)) {
            self.remember_origin(&link);
            self.execute_command(Command::Program { source });
        }
    }

    /// Opens the editor on the text that the open run comes from, or else on the run's block.
    pub fn edit_source(&self) {
        let Some((draft, text)) = self.origin_of_run() else {
            return self.edit_figure(str::to_owned);
        };
        self.go_to_editor(OpenedText { text, draft: Some(draft), ..OpenedText::default() });
    }

    /// Opens the editor on a block that shows the open document, up to the end of its timeline.
    /// The block has the link that `change` makes of the document's.
    pub fn edit_figure(&self, change: impl FnOnce(&str) -> String + 'static) {
        self.pause();
        let state = self.state();
        let hides_end = state.course.open_question.is_some();
        let link = Command::Link { packed: false };
        let query = match state.run_view() {
            Some(_) if !hides_end => {
                Command::At { step: state.edited_step(), query: Box::new(link) }
            }
            _ => link,
        };
        self.send_request_then(query, move |session, answer| {
            if let Answer::Link(link) = answer {
                session.open_text(&change(link));
            }
        });
    }

    /// Returns to the editor as the user left it.
    pub fn return_to_editor(&self) {
        self.push_address(&Address::default());
        self.leave_run();
        self.enter(Screen::Editor);
        self.write_editor_address();
    }

    /// Adds to the drafts what earlier versions kept in this tab: edits with errors, traces and figures.
    pub(super) fn adopt_earlier_drafts(&self) {
        if storage::load_session(ADOPTED_KEY).is_some() {
            return;
        }
        storage::save_session(ADOPTED_KEY, "1");

        let saved = self.saved_runs.borrow();
        let is_written = |link: &&str| {
            let has_trace = LinkFragment::read(link).is_ok_and(|it| it.field(TEXT_FIELD).is_some());
            has_trace || Figure::of_link(link).tells_a_story()
        };
        saved.links().filter(is_written).for_each(Draft::adopt);
        drafts::last_tab_edits().iter().for_each(|text| Draft::adopt(text));
    }
}
