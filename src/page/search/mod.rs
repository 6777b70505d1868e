//! The Play tab of a run, and the search for counterexamples that runs in it.

pub mod form;
mod grade;
mod nontermination;
mod notes;
mod play;
mod pool;
mod table;

pub use play::PlayTab;

pub use crate::session::search::{find_counterexample, search_after, search_from};
