//! The views of a trace: a run that is written as a sequence diagram.

use serde::{Deserialize, Serialize};

/// The field of a link that holds the text of a trace.
pub const TEXT_FIELD: &str = "text";

/// The parameter of the `set` command that opens one of [`TraceOutline::parts`], counted from 1.
pub const PART_PARAMETER: &str = "part";

/// The size of a trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TraceCounts {
    pub participants: u32,
    pub messages: u32,
    /// The number of events at participants. The loss of a message is a step, but no event.
    pub events: u32,
}

/// The structure of a trace's text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TraceOutline {
    /// The line of each step from step 1 on.
    pub lines: Vec<u32>,
    pub sections: Vec<TraceSection>,
    /// The number of messages of each of the run's kinds.
    pub kind_counts: Vec<u32>,
    /// The titles of the imported file's diagrams or executions, if it has several.
    pub parts: Vec<String>,
    /// The index of the part that is open, unless it has been edited.
    pub part: Option<u32>,
    /// True if the trace was made from a log.
    pub is_log: bool,
}

/// A text between two steps, which is no event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TraceSection {
    /// The preceding step.
    pub after: u32,
    pub kind: SectionKind,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum SectionKind {
    /// A note from the first of these participants to the second.
    Note(u32, u32),
    /// The start of a block, such as `loop` or `alt`.
    Open,
    /// The next branch of a block, such as `else`.
    Branch,
    Close,
}

/// Returns a name for a delayed message that a trace's text does not use yet.
pub fn unused_name(source: &str) -> String {
    let used = source.split_whitespace().filter_map(|it| it.strip_prefix('m')?.parse::<u32>().ok());
    format!("m{}", used.map(u64::from).max().unwrap_or(0) + 1)
}
