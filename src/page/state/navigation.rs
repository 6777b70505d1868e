//! The catalog, and whether the home page is shown.

use crate::platform::browser;
use bivalent_wire::IdentityRc;
use bivalent_wire::catalog::Catalog;

#[derive(Clone, PartialEq)]
pub struct NavigationState {
    /// The catalog, once it is loaded. An embed never loads it.
    pub catalog: Option<IdentityRc<Catalog>>,
    /// True if the last attempt to load the catalog failed.
    pub is_catalog_unavailable: bool,
    /// True if the open run is the home page's puzzle.
    pub is_home: bool,
}

pub enum NavigationAction {
    CatalogUnavailable(bool),
    SetHome(bool),
}

impl NavigationState {
    pub(super) fn new() -> Self {
        Self { catalog: None, is_catalog_unavailable: false, is_home: false }
    }

    pub(super) fn apply(&mut self, action: NavigationAction) {
        match action {
            NavigationAction::CatalogUnavailable(is) => self.is_catalog_unavailable = is,
            NavigationAction::SetHome(is) => self.is_home = is && !browser::is_embedded(),
        }
    }
}
