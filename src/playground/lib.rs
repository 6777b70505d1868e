//! The interface that the web page and the CLI use for protocol runs, overlay networks and
//! operation histories.
//!
//! [`Document`] is whichever of the three a scenario link (a URL) opens, and [`Session`] is an open
//! run with its model checker. The [`worker`] serves the page's commands.

mod bits;
pub mod course;
mod error;
pub mod export;
mod gallery;
pub mod handover;
pub mod notation;
mod opened;
pub mod parts;
mod session;
pub mod static_data;
mod undelivered;
mod what_if;
pub mod worker;

pub use bivalent_engine::run::MAX_STEPS;
#[cfg(feature = "cli")]
pub use bivalent_modelcheck::explore::{Reductions, SearchStrategy};
#[cfg(feature = "cli")]
pub use bivalent_modelcheck::flp::play_adversary;
#[cfg(feature = "cli")]
pub use bivalent_modelcheck::{
    Cluster, EarlyStop, Network, ParallelOptions, ParallelResult, SearchProgress,
};
pub use bivalent_session::{
    Link, LinkError, OpenRun, RunFileError, SavedTreeError, link_of, recent_events,
};
pub use course::condition::{Condition, ConditionError, ConditionFacts};
pub use error::OpenError;
pub use gallery::comparisons::{COMPARISONS, Comparison, offered_comparisons};
#[cfg(feature = "cli")]
pub use gallery::failure_tables;
pub use gallery::{catalog, first_link, gallery, plain_link, read_glossary, search_indexes};
pub use notation::block::{main_blocks, to_block};
pub use opened::Document;
pub use session::{
    Session, import, json, open, open_at_link_step, open_at_start, open_leniently, restore,
};
pub use what_if::failure::blocked_line;
pub use what_if::{judge_fixes, with_late_start};
