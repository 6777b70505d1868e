//! Starts the searches that the Play tab shows.

use super::SessionHandle;
use crate::state::{IdentityRc, LayoutAction, PageAction, SideTab};
use bivalent_wire::{Answer, Command};

/// Starts a search for a counterexample from the current step, in the Play tab.
pub fn find_counterexample(session: &SessionHandle) {
    search_after(session, Command::Look);
}

/// Executes a command, and starts a search from the step that it leads to.
pub fn search_after(session: &SessionHandle, command: Command) {
    session.pause();
    if matches!(command, Command::Set { .. }) {
        session.dispatch(PageAction::ResetSelection);
    }
    session.dispatch(LayoutAction::ShowSideTab(SideTab::Play));
    session.dispatch(LayoutAction::ExpandSide);
    let searching = session.clone();
    session.send_request_then(command, move |answer| {
        if let Answer::View(view) = answer {
            searching.dispatch(PageAction::Search(Some(IdentityRc::new((**view).clone()))));
        }
    });
}
