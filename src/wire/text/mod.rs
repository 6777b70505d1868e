//! Localized text, and the reading of text files.

mod clause;
pub(crate) mod encoding;
pub mod notation;
pub mod words;
