//! Layout changes that keys, buttons and the browser's Back button share.

use super::Handle;
use crate::platform::browser;
use crate::state::{LayoutAction, Place, SelectionAction, State};

/// Closes the topmost dialog, menu, panel or maximized view. Returns false if none is open.
pub fn close_top(session: &Handle) -> bool {
    let state = session.state();
    let has_dialog = state.layout.dialog.is_some();
    if has_dialog {
        session.dispatch(LayoutAction::Close);
    }
    has_dialog || escape(session, &state)
}

/// Closes the menu, the panel or the maximized view, in that order. Returns false if none is open.
pub fn escape(session: &Handle, state: &State) -> bool {
    if state.selection.menu {
        session.dispatch(SelectionAction::CloseMenu);
    } else if state.layout.drawer.is_some() {
        session.dispatch(LayoutAction::Close);
    } else if state.layout.is_presenting() {
        present(session, false);
    } else if state.layout.alone.is_some() {
        session.dispatch(LayoutAction::Alone(None));
    } else {
        return false;
    }
    true
}

/// Enters or leaves presentation mode, in which the stage fills the screen.
pub fn present(session: &Handle, is_on: bool) {
    session.dispatch(LayoutAction::Alone(is_on.then_some(Place::Stage)));
    browser::fill_screen(is_on);
}
