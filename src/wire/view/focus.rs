//! The part of a run that a stop, a lesson part or a counterexample is about.

use crate::presentation::ViewKind;
use serde::{Deserialize, Serialize};

/// A view, and the steps that it highlights with their messages and cells. The rest is dimmed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Focus {
    /// The view to open; null to keep the open one.
    pub view: Option<ViewKind>,
    /// The highlighted steps; empty to dim nothing.
    pub steps: Vec<u32>,
}
