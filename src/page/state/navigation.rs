//! The catalog, which the header and its lists show.

use bivalent_wire::IdentityRc;
use bivalent_wire::navigation::catalog::Catalog;

#[derive(Clone, Default, PartialEq)]
pub struct NavigationState {
    /// The catalog, once it is loaded. An embed never loads it.
    pub catalog: Option<IdentityRc<Catalog>>,
    /// True if the last attempt to load the catalog failed.
    pub is_catalog_unavailable: bool,
}
