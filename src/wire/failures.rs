//! Which protocol survives which way to fail.

use super::status::Status;
use serde::{Deserialize, Serialize};

/// A failure model, and how each protocol fares when one process fails in that way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailureRow {
    pub title: String,
    pub about: String,
    /// How many processes are needed in theory to tolerate one such failure.
    pub needed: String,
    pub cells: Vec<FailureCell>,
}

/// How one protocol fares.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailureCell {
    /// The protocol's name in words.
    pub protocol: String,
    /// `holds` if the other processes finish, `pending` if they wait in vain, `violated` if a property is; null if no
    /// process of the protocol fails in this way.
    pub fate: Option<Status>,
    /// What was tried, and its result, in words.
    pub told: String,
    /// A run that shows it.
    pub link: String,
}
