//! Localized text, and the notations of textbooks.

mod clause;
pub mod notation;
pub mod words;
