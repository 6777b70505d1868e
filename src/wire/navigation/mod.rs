//! The lists from which a visitor chooses what to open.

pub mod catalog;
pub(crate) mod failures;
pub(crate) mod gallery;
pub mod rules;
