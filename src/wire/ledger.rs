//! What a protocol shows of all its processes together: who holds what, how far it has come, and the
//! story of what is going on.

use serde::{Deserialize, Serialize};

/// A replicated log as each replica holds it. Every entry advances through the same stages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LedgerView {
    /// The kind of log, in words.
    pub title: String,
    /// The stages in order, in words.
    pub stages: Vec<String>,
    /// The replicas.
    pub holders: Vec<HolderView>,
    /// The entries in order.
    pub rows: Vec<RowView>,
    /// The place of the entry that is worked on.
    pub focus: Option<u32>,
    /// True if the logs can diverge. They are compared by the terms of their entries.
    pub parts: bool,
    /// What the protocol calls a term, in words; empty if logs cannot diverge.
    pub number: String,
}

/// A replica of the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HolderView {
    /// The process.
    pub process: u32,
    /// Its role, in words.
    pub part: String,
    /// True for the leader.
    pub leads: bool,
    /// Its low and high water marks: it accepts entries above the first and up to the second.
    pub room: (u32, u32),
}

/// One place of the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RowView {
    /// The place.
    pub place: u32,
    /// What each replica has there, in the order of `holders`.
    pub cells: Vec<HoldingView>,
}

/// What one replica has at one place.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HoldingView {
    /// The entry in words; null if it has none.
    pub what: Option<String>,
    /// The proposed value in it, for its colour and shape.
    pub mark: Option<u32>,
    /// The term of the entry, if logs can diverge.
    pub term: Option<u32>,
    /// How many stages the entry has passed.
    pub stage: u32,
    /// The quorums being gathered: (index of the stage, votes).
    pub votes: Vec<(u32, Gathering)>,
    /// A remark in words.
    pub note: Option<String>,
}

/// What the processes are doing together, as a short text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AccountView {
    /// Its title.
    pub title: String,
    /// Its parts.
    pub parts: Vec<ChapterView>,
}

/// A section of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChapterView {
    /// Its heading.
    pub title: String,
    /// Its lines.
    pub lines: Vec<LineView>,
}

/// A line of an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LineView {
    /// The process that the line is about.
    pub who: Option<u32>,
    /// The line.
    pub text: String,
    /// The proposed value in it, for its colour and shape.
    pub mark: Option<u32>,
}

/// A quorum that a process is gathering.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Gathering {
    /// The kind of answer, in words.
    pub title: String,
    /// The processes that answered.
    pub have: Vec<u32>,
    /// The size of the quorum.
    pub need: u32,
    /// The proposed value that they support.
    pub mark: Option<u32>,
}

/// A story as one protocol plays it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Telling {
    /// The protocol, in words.
    pub title: String,
    /// As many as every other telling of the story has.
    pub scenes: Vec<SceneView>,
}

/// One moment of a story.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SceneView {
    /// What there is to see.
    pub about: String,
    /// The link of the run at this moment.
    pub link: String,
    pub ledger: LedgerView,
}
