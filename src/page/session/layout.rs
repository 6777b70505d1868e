//! Layout changes that keys, buttons and the browser's Back button share.

use super::SessionHandle;
use crate::platform::{focus, media};
use crate::state::{Dialog, LayoutAction, Menu, PageState, SelectionAction};

/// Opens or closes a menu.
pub fn show_menu(session: &SessionHandle, menu: Menu, is_open: bool) {
    if is_open {
        session.dispatch(LayoutAction::OpenDialog(Dialog::Menu(menu)));
    } else if session.state().layout.menu().is_some() {
        // A menu also closes when a dialog takes the focus from it. That dialog stays.
        session.dispatch(LayoutAction::Close);
    }
}

/// Closes the dialog. After *Share*, the run goes on from the step that was on the screen.
pub fn close_dialog(session: &SessionHandle) {
    let before_share = session.state().layout.before_share;
    session.dispatch(LayoutAction::Close);
    if let Some(before) = before_share {
        session.return_from_share(before);
    }
}

/// Closes the topmost dialog, menu, panel or maximized view. Returns false if none is open.
pub fn close_topmost_view(session: &SessionHandle) -> bool {
    let state = session.state();
    let has_dialog = state.layout.dialog.is_some();
    if has_dialog {
        close_dialog(session);
    }
    has_dialog || handle_escape(session, &state)
}

/// Closes the menu, the bottom sheet, a property's reason or the maximized view, in that order.
/// Returns false if none is open.
pub fn handle_escape(session: &SessionHandle, state: &PageState) -> bool {
    let is_sheet_open = state.layout.is_side_expanded && media::is_narrow_layout();
    if state.selection.is_menu_open {
        session.dispatch(SelectionAction::CloseMenu);
    } else if state.layout.is_drawing_partition {
        session.dispatch(LayoutAction::DrawPartition(false));
    } else if state.layout.menu().is_some() || is_sheet_open {
        session.dispatch(LayoutAction::Close);
    } else if state.selection.highlight.as_ref().is_some_and(|highlight| highlight.is_expanded) {
        session.dispatch(SelectionAction::SetHighlight(None));
    } else if state.layout.is_presenting() {
        set_presentation_mode(session, false);
    } else if state.layout.maximized.is_some() {
        session.dispatch(LayoutAction::Maximize(None));
    } else {
        return false;
    }
    true
}

/// Enters or leaves presentation mode, in which the card fills the screen.
pub fn set_presentation_mode(session: &SessionHandle, is_on: bool) {
    session.dispatch(if is_on { LayoutAction::Present } else { LayoutAction::Maximize(None) });
    media::set_fullscreen(is_on);
    if is_on {
        session.pause();
        focus::focus_when_rendered(".lecture .screen-title");
    }
}
