//! The result of the search for counterexamples, and the Play tab of a run.

mod cause;
mod details;
mod limits;
mod notes;
mod play;
mod result;

pub use play::RunSummary;
pub use result::SearchResult;

pub use crate::session::search::{find_counterexample, search_after};
