//! What every component finds in its context.

use crate::session::Handle;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The page that a component belongs to.
#[derive(Clone, PartialEq)]
pub struct Page {
    pub session: Handle,
    pub language: Language,
    /// What the values of the run are called; nothing where they are numbers.
    pub values: Vec<String>,
}

/// The page, for as long as the component lives; another language draws it anew.
///
/// # Panics
/// If nobody around the component provides a [`Page`].
#[hook]
pub fn use_page() -> Page {
    use_context().expect("every component belongs to a page")
}
