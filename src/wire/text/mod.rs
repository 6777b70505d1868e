//! Localized text, and the reading of text files.

pub(crate) mod encoding;
pub mod notation;
pub mod words;
