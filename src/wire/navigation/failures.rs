//! The table that shows which protocol tolerates which failure model.

use crate::view::status::VerdictStatus;
use serde::{Deserialize, Serialize};

/// A failure model, and the result for each protocol when one process fails that way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailureRow {
    pub title: String,
    pub about: String,
    /// The number of processes needed in theory to tolerate one such failure.
    pub needed: String,
    pub cells: Vec<FailureCell>,
}

/// The result for one protocol under one failure model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailureCell {
    /// The protocol's display name.
    pub protocol: String,
    /// `holds` if the other processes finish, `pending` if they block, `violated` if a property is
    /// violated. Null if no process of the protocol fails this way.
    pub fate: Option<VerdictStatus>,
    /// A description of the experiment and its result.
    #[serde(rename = "told")]
    pub description: String,
    /// The scenario URL of a run that shows the result.
    pub link: String,
}
