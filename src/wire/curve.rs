//! A measure over the time of a run.

use serde::{Deserialize, Serialize};

/// A measure over the time of a run, beside the bound that is promised for it. All numbers are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CurveView {
    /// What is measured, in words.
    pub title: String,
    /// (virtual time, value) in order. Each value is the largest since the point before.
    pub points: Vec<(u64, u64)>,
    pub bound: u64,
    /// The virtual time from which on the bound is promised.
    pub since: u64,
    /// How the bound comes about, in words.
    pub promised: String,
}
