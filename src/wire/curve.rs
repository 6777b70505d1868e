//! A time series measured during a run.

use serde::{Deserialize, Serialize};

/// A quantity plotted over virtual time, with the bound that the protocol guarantees for it. All
/// numbers are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "CurveView"))]
pub struct TimeSeriesView {
    /// The display name of the quantity.
    pub title: String,
    /// (virtual time, value) pairs in order. Each value is the maximum since the previous point.
    pub points: Vec<(u64, u64)>,
    pub bound: u64,
    /// The virtual time from which the bound is guaranteed.
    pub since: u64,
    /// An explanation of the bound.
    pub promised: String,
}
