//! Views that span all processes: the replicated log of each replica, and a text summary of the
//! protocol's progress.

use crate::{ProcessStatus, RoleView};
use serde::{Deserialize, Serialize};

/// A replicated log as each replica holds it. Every entry advances through the same phases, such as
/// stored and committed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReplicatedLogView {
    /// The display name of the log.
    pub title: String,
    /// The display names of the phases that a log entry goes through, in order.
    pub stages: Vec<String>,
    /// The replicas.
    pub holders: Vec<ReplicaView>,
    /// The entries in order.
    pub rows: Vec<LogRowView>,
    /// The log index that the outcome names, or else the one that the replicas are working on.
    pub focus: Option<u32>,
    /// True if the logs can diverge. They are compared by the terms of their entries.
    pub parts: bool,
    /// The protocol's word for a term; empty if logs cannot diverge.
    pub number: String,
    /// The protocol's word for a log index.
    #[serde(default)]
    pub index_title: String,
    /// The protocol's name for the replicas' `commit_index`.
    #[serde(default)]
    pub commit_title: String,
    /// True for a list in a program. Its indices are shown from 0, and its entries without terms.
    #[serde(default)]
    pub is_list: bool,
    /// The lost command that the outcome or a chapter tells of.
    #[serde(default)]
    pub overwritten: Option<OverwrittenEntry>,
}

/// A command whose place in the log of a replica another entry has taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OverwrittenEntry {
    /// The id of the replica's process.
    pub process: u32,
    /// The log index.
    pub index: u32,
    /// The name of the command, such as `command 7`.
    pub command: String,
}

impl ReplicatedLogView {
    /// Returns the correct replicas whose entry in a row has passed the last phase, with that entry.
    pub fn final_entries<'a>(
        &'a self,
        row: &'a LogRowView,
    ) -> impl Iterator<Item = (u32, &'a LogEntryView)> {
        let all = self.holders.iter().zip(&row.cells);
        all.filter(|(replica, entry)| {
            !replica.byzantine && entry.stage as usize == self.stages.len()
        })
        .map(|(replica, entry)| (replica.process, entry))
    }

    /// True if correct replicas have different final entries in a row.
    pub fn is_disputed(&self, row: &LogRowView) -> bool {
        let mut names = self.final_entries(row).filter_map(|(_, entry)| entry.what.as_ref());
        names.next().is_some_and(|first| names.any(|other| other != first))
    }
}

/// A replica of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReplicaView {
    /// The id of the replica's process.
    pub process: u32,
    /// The display name of the replica's role, such as leader.
    pub part: String,
    /// True for the leader.
    pub leads: bool,
    /// The display name of the replica's process.
    #[serde(default)]
    pub name: String,
    #[serde(default)]
    pub role: Option<RoleView>,
    #[serde(default)]
    pub status: ProcessStatus,
    /// True if the replica is or was Byzantine.
    #[serde(default)]
    pub byzantine: bool,
    /// The index up to which the replica knows that all entries have passed the last phase.
    #[serde(default)]
    pub commit_index: u32,
    /// The leader's (nextIndex, matchIndex) for this replica, if it tracks them.
    #[serde(default)]
    pub progress: Option<(u32, u32)>,
}

/// One log index, across all replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LogRowView {
    /// The log index.
    #[serde(rename = "place")]
    pub index: u32,
    /// Each replica's entry at this index, in the order of `holders`.
    pub cells: Vec<LogEntryView>,
}

/// One replica's entry at one log index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LogEntryView {
    /// A description of the entry; null if the replica has none.
    pub what: Option<String>,
    /// The proposed value in the entry, which determines its colour and shape.
    pub mark: Option<u32>,
    /// The term of the entry, if logs can diverge.
    pub term: Option<u32>,
    /// The number of phases, such as stored and committed, that the entry has passed.
    pub stage: u32,
    /// True if the replica has accepted a proposal for this index in its current view.
    #[serde(default)]
    pub is_proposed: bool,
    /// An optional remark for display.
    pub note: Option<String>,
}

/// A short text summary of the protocol's progress across all processes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SummaryView {
    pub title: String,
    /// The sections of the summary.
    pub parts: Vec<SummarySectionView>,
}

/// A section of a progress summary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SummarySectionView {
    pub title: String,
    /// If the title is a question: its short answer, which the lines explain.
    #[serde(default)]
    pub answer: Option<String>,
    pub lines: Vec<SummaryLineView>,
}

/// A line of a progress summary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SummaryLineView {
    /// The process that the line is about.
    pub who: Option<u32>,
    pub text: String,
    /// The proposed value in the line, which determines its colour and shape.
    pub mark: Option<u32>,
}

/// The progress of a process towards a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct QuorumProgress {
    /// The display name of the kind of reply.
    pub title: String,
    /// The processes that have replied.
    pub have: Vec<u32>,
    /// The size of the quorum.
    pub need: u32,
    /// The proposed value that the replies support.
    pub mark: Option<u32>,
}

/// One protocol's column in a side-by-side comparison of the same scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SideBySideRun {
    /// The protocol's display name.
    pub title: String,
    /// The run at each compared point. Every run of a comparison has the same number of points.
    pub scenes: Vec<SceneView>,
}

/// One point in a side-by-side comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SceneView {
    /// The caption.
    pub about: String,
    /// The scenario URL of the run at this point.
    pub link: String,
    #[serde(rename = "ledger")]
    pub log: ReplicatedLogView,
}
