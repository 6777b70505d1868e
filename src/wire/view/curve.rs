//! A time series measured during a run.

use serde::{Deserialize, Serialize};

/// A quantity plotted over virtual time, with the bound that the protocol guarantees for it. All
/// numbers are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    /// The measurements of the processes, whose greatest difference is the quantity.
    #[serde(default)]
    pub series: Vec<Series>,
}

/// The course of one process's clock relative to real time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Series {
    pub process: u32,
    /// (virtual time, offset) pairs in order, in microseconds. A jump is two points at one time.
    pub points: Vec<(u64, i64)>,
    /// The current rate at which the offset grows, in parts per million.
    pub drift: i32,
    /// True if the process is down, so that its clock does not count.
    pub is_down: bool,
}
