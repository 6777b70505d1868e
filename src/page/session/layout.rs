//! Layout changes that keys, buttons and the browser's Back button share.

use super::Handle;
use crate::platform::browser;
use crate::state::{Action, Place, Sheet, State};

/// Closes what lies over the page, the last thing that was opened first, and tells whether there was anything.
pub fn close_top(session: &Handle) -> bool {
    let state = session.state();
    let has_dialog = state.sheet.is_some_and(|sheet| !sheet.is_view());
    if has_dialog {
        session.dispatch(Action::Close);
    }
    has_dialog || escape(session, &state)
}

/// Closes what is open, the last thing that was opened first.
pub fn escape(session: &Handle, state: &State) -> bool {
    let action = if state.menu {
        Action::CloseMenu
    } else if state.sheet.is_some_and(Sheet::is_view) {
        Action::Close
    } else if state.alone == Some(Place::Stage) {
        present(session, false);
        return true;
    } else if state.alone.is_some() {
        Action::Alone(None)
    } else {
        return false;
    };
    session.dispatch(action);
    true
}

/// Gives the stage all of the screen, or puts it back among the others.
pub fn present(session: &Handle, is_on: bool) {
    session.dispatch(Action::Alone(is_on.then_some(Place::Stage)));
    browser::fill_screen(is_on);
}
