//! Switches between the simple screen and the workbench.

use super::{SessionHandle, lesson};
use crate::platform::browser;
use crate::state::{LayoutAction, NavigationAction, SCREEN_KEY, WORKBENCH};
use bivalent_wire::RunView;
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;

/// True if the run's link sets something that only the workbench shows.
pub(super) fn asks_for_workbench(view: &RunView) -> bool {
    let figure = Figure::of_link(&view.link);
    let sets_diagram = view.clocks.any() || !figure.hidden.is_empty() || figure.time.is_some();
    let shows = |picture| view.screen.pictures.contains(&picture);
    view.clocks.hidden
        || (sets_diagram && !shows(ViewKind::Diagram))
        || figure.view.is_some_and(|picture| !shows(picture))
}

impl SessionHandle {
    /// Shows the open run in the workbench or on the simple screen, and remembers the choice.
    pub fn choose_screen(&self, is_workbench: bool) {
        match is_workbench {
            true => browser::save_local(SCREEN_KEY, WORKBENCH),
            false => browser::remove_local(SCREEN_KEY),
        }
        self.pause();
        if self.state().figure.is_story {
            self.leave_story();
        }
        self.dispatch(LayoutAction::Close);
        self.dispatch(LayoutAction::Maximize(None));
        self.dispatch(NavigationAction::ChooseWorkbench(is_workbench));
        match is_workbench {
            true => lesson::suspend_lesson(self),
            false => lesson::return_to_lesson(self),
        }
        browser::focus_when_rendered(".screen-switch");
    }
}
