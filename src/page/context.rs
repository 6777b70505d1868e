//! The Yew context that all components share.

use crate::session::SessionHandle;
use bivalent_wire::IdentityRc;
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The session and the settings that every component needs.
#[derive(Clone, PartialEq)]
pub struct PageContext {
    pub session: SessionHandle,
    pub language: Language,
    /// The display names of the values that processes propose. Empty if values are shown as
    /// numbers.
    pub values: Vec<String>,
    /// The catalog, once it is loaded. An embed has none.
    pub catalog: Option<IdentityRc<Catalog>>,
    pub is_catalog_unavailable: bool,
}

/// Returns the page context. The component re-renders when it changes.
///
/// # Panics
/// Panics if no ancestor provides a [`PageContext`].
#[hook]
pub fn use_page_context() -> PageContext {
    use_context().expect("every component belongs to a page")
}
