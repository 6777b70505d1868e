//! The catalog, and the screen that is shown: the home page, the simple screen or the workbench.

use super::PageState;
use crate::platform::browser;
use bivalent_wire::catalog::Catalog;
use bivalent_wire::{IdentityRc, RunView, has_graph};

/// The key in local storage of the screen that the user has chosen, and its only value.
pub const SCREEN_KEY: &str = "bivalent.screen";
pub const WORKBENCH: &str = "workbench";

/// The maximum number of processes on the simple screen, except in an overlay or a story.
const MAX_SIMPLE_PROCESSES: usize = 9;

#[derive(Clone, PartialEq)]
pub struct NavigationState {
    /// The catalog, once it is loaded. An embed never loads it.
    pub catalog: Option<IdentityRc<Catalog>>,
    /// True if the last attempt to load the catalog failed.
    pub is_catalog_unavailable: bool,
    /// True if the open run is the home page's.
    pub is_home: bool,
    /// True if runs open in the workbench, even those that fit the simple screen.
    pub is_workbench: bool,
    /// True if the user has chosen the workbench for later visits too.
    pub prefers_workbench: bool,
    is_embedded: bool,
}

pub enum NavigationAction {
    CatalogUnavailable(bool),
    SetHome(bool),
    /// Shows the workbench or the simple screen, whatever the user prefers.
    ShowWorkbench(bool),
    /// Shows the screen that the user prefers.
    ShowPreferred,
    ChooseWorkbench(bool),
}

impl NavigationState {
    pub(super) fn new() -> Self {
        let prefers_workbench = browser::load_local(SCREEN_KEY).as_deref() == Some(WORKBENCH);
        Self {
            catalog: None,
            is_catalog_unavailable: false,
            is_home: false,
            is_workbench: prefers_workbench,
            prefers_workbench,
            is_embedded: browser::is_embedded(),
        }
    }

    pub(super) fn apply(&mut self, action: NavigationAction) {
        match action {
            NavigationAction::CatalogUnavailable(is) => self.is_catalog_unavailable = is,
            NavigationAction::SetHome(is) => self.is_home = is && !self.is_embedded,
            NavigationAction::ShowWorkbench(is) => self.is_workbench = is,
            NavigationAction::ShowPreferred => self.is_workbench = self.prefers_workbench,
            NavigationAction::ChooseWorkbench(is) => {
                (self.is_workbench, self.prefers_workbench) = (is, is);
            }
        }
    }
}

/// True if the run is written or drawn by the user, so that nothing happens by itself.
fn is_drawn(view: &RunView) -> bool {
    view.trace.is_some() || view.by_hand
}

impl PageState {
    /// True if the page shows the simple screen or its card instead of the workbench.
    pub fn is_simple(&self) -> bool {
        self.layout.is_presenting() || self.is_simple_at_desk()
    }

    /// True if the page shows the simple screen when it is not presenting.
    pub fn is_simple_at_desk(&self) -> bool {
        self.navigation.is_embedded
            || self.course.open_lesson.is_some()
            || self.figure.is_story
            || self.shows_home()
            || (!self.navigation.is_workbench && self.fits_simple_screen())
    }

    /// True if the open document needs none of the workbench's editors and panels.
    pub fn fits_simple_screen(&self) -> bool {
        let fits = |view: &IdentityRc<RunView>| {
            let is_small = view.processes.len() <= MAX_SIMPLE_PROCESSES || view.overlay.is_some();
            is_small && view.program.is_none() && !is_drawn(view)
        };
        self.reading_tab().is_none()
            && self.figure.recording.is_none()
            && self.run_view().is_some_and(fits)
    }

    /// True if an action plays on to its outcome. Lessons, tasks, diagrams, FLP's game and the
    /// recording of a what-if have their own rules.
    pub fn is_free_play(&self) -> bool {
        let plays =
            |view: &IdentityRc<RunView>| !is_drawn(view) && !has_graph(view.scenario.as_deref());
        self.reading_tab().is_none()
            && self.figure.recording.is_none()
            && self.run_view().is_some_and(plays)
    }
}
