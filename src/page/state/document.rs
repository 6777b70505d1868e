//! The open document: a run, an overlay or a history of operations.

use super::overlay::OverlayState;
use bivalent_wire::{HistoryView, IdentityRc, RunView};

/// The name that identifies a history in links.
const HISTORY: &str = "history";

/// The latest view of the open document.
#[derive(Clone, PartialEq)]
pub enum Document {
    Run(IdentityRc<RunView>),
    Overlay(OverlayState),
    History(IdentityRc<HistoryView>),
}

impl Document {
    /// Returns the link to the document in its current state.
    pub fn link(&self) -> &String {
        match self {
            Self::Run(view) => &view.link,
            Self::Overlay(overlay) => &overlay.view.link,
            Self::History(view) => &view.link,
        }
    }

    pub fn title(&self) -> &str {
        match self {
            Self::Run(view) => &view.title,
            Self::Overlay(overlay) => &overlay.view.title,
            Self::History(view) => &view.title,
        }
    }

    /// Returns the name of the protocol as links spell it.
    pub fn protocol(&self) -> &str {
        match self {
            Self::Run(view) => &view.protocol,
            Self::Overlay(overlay) => &overlay.view.name,
            Self::History(_) => HISTORY,
        }
    }

    /// Returns the name of the built-in scenario, if the document is one. Overlays report none.
    pub fn scenario(&self) -> Option<&str> {
        match self {
            Self::Run(view) => view.scenario.as_deref(),
            Self::Overlay(_) => None,
            Self::History(view) => view.scenario.as_deref(),
        }
    }
}
