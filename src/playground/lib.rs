//! Joins runs, overlays and histories into the product that the page and the command use.
//!
//! [`Opened`] is whichever of the three a link leads to, and [`Session`] is an open run with its
//! model checker. The [`worker`] serves the page's commands.

mod course;
mod error;
pub mod export;
mod gallery;
mod opened;
mod session;
pub mod worker;

pub use bivalent_engine::run::MAX_STEPS;
#[cfg(feature = "cli")]
pub use bivalent_modelcheck::explore::{Plan, Reductions};
#[cfg(feature = "cluster")]
pub use bivalent_modelcheck::explore::{Seen, Shared, Visit};
pub use bivalent_session::{BadFile, BadKept, Link, LinkError, link_of};
pub use course::condition::{BadCondition, Condition, Facts};
pub use course::task;
#[cfg(feature = "cli")]
pub use course::{exercises, lesson};
pub use error::OpenError;
pub use gallery::{failures, first_link, gallery};
pub use opened::Opened;
pub use session::{Session, arrive, events_of, import, json, mend, open, restore, start};
