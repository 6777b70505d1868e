//! The open document: a run, an overlay network or a history of operations.

use super::overlay::OverlayState;
use bivalent_wire::{ChallengeView, HistoryView, IdentityRc, Ladder, RunView};

/// The name that identifies an operation history in scenario URLs.
const HISTORY: &str = "history";

/// The content that the page shows: a run, an overlay network or a history of operations.
#[derive(Clone, PartialEq)]
pub enum Document {
    Run(IdentityRc<RunView>),
    Overlay(OverlayState),
    History(IdentityRc<HistoryView>),
}

impl Document {
    /// Returns the scenario URL that reproduces the document's current state.
    pub fn scenario_url(&self) -> &String {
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

    /// Returns the protocol's name as written in scenario URLs.
    pub fn protocol_name(&self) -> &str {
        match self {
            Self::Run(view) => &view.protocol,
            Self::Overlay(overlay) => &overlay.view.name,
            Self::History(_) => HISTORY,
        }
    }

    /// Returns the name in the catalog of the page that shows the document.
    pub fn page_name(&self) -> &str {
        if let Some(ladder) = self.ladder_with_page() {
            &ladder.name
        } else if bivalent_wire::has_graph(self.scenario_name()) {
            bivalent_wire::FLP_NAME
        } else {
            self.protocol_name()
        }
    }

    pub fn challenge(&self) -> Option<&ChallengeView> {
        match self {
            Self::Run(view) => view.challenge.as_ref(),
            Self::History(view) => view.challenge.as_ref(),
            Self::Overlay(_) => None,
        }
    }

    /// Returns the ladder of the run's challenge, if that has a page of its own.
    pub fn ladder_with_page(&self) -> Option<&Ladder> {
        let Self::Run(view) = self else { return None };
        view.screen.ladder.as_ref().filter(|ladder| ladder.title.is_some())
    }

    /// Returns the name of the built-in scenario that is open, if any.
    pub fn scenario_name(&self) -> Option<&str> {
        match self {
            Self::Run(view) => view.scenario.as_deref(),
            Self::Overlay(overlay) => {
                overlay.view.link.split(['?', '&']).find_map(|field| field.strip_prefix("name="))
            }
            Self::History(view) => view.scenario.as_deref(),
        }
    }
}
