//! An open simulation run of one protocol: its branches, its display data, and the URLs and files
//! that it is saved as.
//!
//! A [`Run`] holds the state. Every other job borrows it, together with its own cache, and
//! [`OpenRun`] owns them all. This crate looks protocols up in their registry. It does not depend on
//! the model checker, the large overlays or its caller.
//!
//! Each module uses only those above it in this table, which `tests/layers.rs` checks.
//!
//! | Module | Contents |
//! |---|---|
//! | `recent` | small caches for pure functions |
//! | `rounds` | the count of fair rounds |
//! | `actions` | the kinds of action, the repairs of faults, and the numbers of commands |
//! | `link` | the formats of links, run files and saved branches |
//! | `describe` | the texts of events and processes, read from a log |
//! | `run` | [`Run`]: branches, script, names, steps and simple edits |
//! | `switch` | switching a rule off and on, and comparing the two runs |
//! | `overlay` | the lookups, joins and repairs of small overlays |
//! | `script_view` | the faults and stops of a script, and the cause of its violation |
//! | `outcome` | [`Outcomes`]: what comes of the last action, and why |
//! | `chapters` | the stops between a move and its result |
//! | `perform` | the page's gestures, buttons and remedies |
//! | `view` | the data that the page draws |
//! | `open` | [`OpenRun`], and the functions that open one |
//! | `story` | the title, captions and picture of a shared run |

mod actions;
mod chapters;
mod describe;
mod link;
mod open;
mod outcome;
mod overlay;
mod perform;
mod recent;
mod rounds;
mod run;
mod script_view;
mod story;
mod switch;
#[cfg(test)]
mod tests;
mod view;

pub use actions::{network_repairs, process_repairs};
pub use describe::{event_view, message_text_from_id, process_summaries};
pub use link::{
    Link, LinkError, LoadError, RunFileError, SavedTreeError, built_in_link, built_in_link_at,
    link_of,
};
pub use open::{
    OpenRun, export_run_json, import_run, open_at_link_step, open_at_start, open_leniently,
    open_url, recent_events, restore_saved_run,
};
pub use outcome::{
    OutcomeClaims, Outcomes, RunResult, blocked_reason, most_leaders, overwritten_entries,
    request_targets,
};
pub use perform::{PerformError, timed_gesture};
pub use rounds::fair_rounds;
pub use run::{Run, TracePart, chosen_steps};
pub use story::story;
pub use switch::seek_rule;
pub use view::{explain_in, message_matrix, run_side_by_side, sketch};
