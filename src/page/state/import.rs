//! The error of a file or a text that could not be opened. It is shown in one place only.

use super::{Dialog, IdentityRc, LayoutAction, PageState};
use crate::manual::ManualPage;

#[derive(Clone, Debug, PartialEq)]
pub struct ImportError {
    pub reason: String,
    /// The text, if it is a table that the user can correct in the dialog.
    pub table: Option<String>,
}

impl PageState {
    /// True if the dialog that opens a file is shown.
    pub(super) fn shows_import_dialog(&self) -> bool {
        matches!(self.layout.dialog, Some(Dialog::OpenFile | Dialog::Correction))
    }

    /// Shows or hides the progress. A dropped or pasted file gets a dialog for it.
    pub(super) fn show_opening(&mut self, is_opening: bool) {
        self.is_opening_file = is_opening;
        match (is_opening, &self.layout.dialog) {
            (true, None) => self.layout.apply(LayoutAction::OpenDialog(Dialog::Opening)),
            (false, Some(Dialog::Opening)) => self.layout.apply(LayoutAction::Close),
            _ => {}
        }
    }

    /// Shows the error in the dialog, which opens for a table, or else in a toast.
    pub(super) fn show_import_error(&mut self, error: ImportError) {
        if error.table.is_some() {
            self.layout.apply(LayoutAction::OpenDialog(Dialog::Correction));
        }

        if self.shows_import_dialog() {
            self.import_error = Some(IdentityRc::new(error));
        } else {
            self.show_toast(error.reason);
            self.toast_help = Some(ManualPage::Imports);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::PageAction;
    use std::rc::Rc;
    use yew::Reducible;

    #[test]
    fn slow_file_gets_a_dialog_for_its_progress_and_leaves_any_other() {
        for dialog in [None, Some(Dialog::OpenFile), Some(Dialog::Help)] {
            let mut state = PageState::default();
            state.layout.dialog = dialog;

            let state = Rc::new(state).reduce(PageAction::OpeningFile(true));
            assert_eq!(state.layout.dialog, dialog.or(Some(Dialog::Opening)));
            assert_eq!(state.reduce(PageAction::OpeningFile(false)).layout.dialog, dialog);
        }
    }

    #[test]
    fn error_is_shown_once_and_a_table_reaches_the_dialog_from_anywhere() {
        for dialog in [None, Some(Dialog::OpenFile), Some(Dialog::Correction), Some(Dialog::Help)] {
            for table in [None, Some("S1: p1\nS2: x".to_owned())] {
                let mut state = PageState::default();
                state.layout.dialog = dialog;
                let is_for_dialog = table.is_some() || state.shows_import_dialog();
                let error = ImportError { reason: "line 2".to_owned(), table };
                let state = Rc::new(state).reduce(PageAction::RefuseImport(error.clone()));

                assert_eq!(state.shows_import_dialog(), is_for_dialog, "{dialog:?}");
                assert_eq!(state.import_error.as_deref(), is_for_dialog.then_some(&error));
                assert_eq!(state.toast.is_some(), !is_for_dialog, "{dialog:?}");
                assert!(state.reduce(LayoutAction::Close.into()).import_error.is_none());
            }
        }
    }
}
