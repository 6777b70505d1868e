//! The Play tab of a run, and the search for counterexamples that runs in it.

pub mod form;
mod nontermination;
pub mod notes;
mod play;
pub mod pool;
pub mod table;

pub use play::PlayTab;

pub use crate::session::search::{find_counterexample, search_after};
