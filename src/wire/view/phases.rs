//! The chart of PBFT's phases: what became of one sequence number in each view, without any words.
//!
//! A request is given as the number that it has in the marks of messages.

use serde::{Deserialize, Serialize};

/// The number of the null request, which no client's request has.
pub const NULL_REQUEST: u32 = 0;

/// One sequence number across all views.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PhaseChart {
    pub sequence: u32,
    /// The nearest lower sequence number that has a chart.
    pub previous: Option<u32>,
    /// The nearest higher sequence number that has a chart.
    pub next: Option<u32>,
    /// True if the user has chosen the sequence number.
    pub is_followed: bool,
    /// The number of replicas. They are the first processes.
    pub replicas: u32,
    pub quorum: u32,
    /// The number of faulty replicas that the run is configured to tolerate.
    pub faults: u32,
    /// The most important views, in ascending order.
    pub views: Vec<ChartView>,
    /// The numbers of all views that concern the sequence number, the most important first.
    pub priority: Vec<u32>,
    /// The view whose votes matter most.
    pub main_view: u32,
    pub outages: Vec<Outage>,
    /// The client, if its request is ordered in one view and has no rival.
    pub client: Option<ChartClient>,
    /// The first two results of correct replicas that differ; empty if none do.
    pub conflict: Vec<ChartMark>,
}

/// The part of a chart that belongs to one view.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChartView {
    pub view: u32,
    /// The change to this view; null if the chart begins in it.
    pub change: Option<ChartChange>,
    pub marks: Vec<ChartMark>,
    pub messages: Vec<ChartMessage>,
}

impl ChartView {
    /// Returns the marks of one column.
    pub fn marks_of(&self, phase: ChartPhase) -> impl Iterator<Item = &ChartMark> {
        self.marks.iter().filter(move |mark| mark.phase == phase)
    }

    /// Returns a process's mark in one column.
    pub fn mark(&self, phase: ChartPhase, process: u32) -> Option<&ChartMark> {
        self.marks_of(phase).find(|mark| mark.process == process)
    }

    /// Returns the requests that the primary has proposed. A correct one proposes at most one.
    pub fn proposals(&self) -> Vec<u32> {
        self.marks_of(ChartPhase::Propose).filter_map(|mark| mark.request).collect()
    }
}

/// A column of a view, from left to right.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum ChartPhase {
    /// The client sends its request.
    #[default]
    Request,
    /// A replica asks for the view, and reports what it has prepared.
    Report,
    /// The primary proposes a request.
    Propose,
    /// A backup receives the proposal.
    PrePrepare,
    Prepare,
    Commit,
    Execute,
    /// The client counts replies.
    Reply,
}

/// The state that a process has reached in one column.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChartMark {
    pub phase: ChartPhase,
    pub process: u32,
    /// The last step that has changed the mark.
    pub step: u32,
    /// The request; null for a report of nothing.
    pub request: Option<u32>,
    /// The first processes whose votes or replies match, in the order in which they were counted.
    pub voters: Vec<u32>,
    /// For a report: the view in which its request is said to have prepared.
    pub prepared_in: Option<u32>,
    pub note: Option<MarkNote>,
    /// Another request, which the note is about.
    pub other: Option<u32>,
}

/// An unusual fact about a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum MarkNote {
    /// The backup refuses a proposal whose request does not match its digest.
    BadDigest,
    /// The backup refuses a proposal whose request it cannot authenticate.
    BadMac,
    /// The backup refuses a sequence number above its high water mark.
    TooHigh,
    /// The backup refuses a NEW-VIEW that does not follow from its VIEW-CHANGEs.
    BadNewView,
    /// The backup accepts a proposal to which the other request is attached.
    Swapped,
    /// The replica prepares after it has reported for a later view.
    Late,
    /// The request is committed, but not executed.
    Unexecuted,
    /// The report leaves out the other request, which its sender has prepared.
    Omits,
    /// The report names a request that its sender has not prepared last.
    MadeUp,
    /// The report has a stable checkpoint that covers the sequence number.
    Checkpointed,
}

/// A message that is worth an arrow.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChartMessage {
    /// The message ID: `2-4`.
    pub id: String,
    /// The name of the message's kind in links: `pre-prepare`.
    pub kind: String,
    /// The column that the message belongs to.
    pub phase: ChartPhase,
    /// The process that has signed the message.
    pub from: u32,
    pub to: u32,
    /// The request; null for a report of nothing.
    pub request: Option<u32>,
    /// The step that sent the message.
    pub sent: u32,
    /// The step in which the message arrived or was lost; `sent` while it is in flight.
    pub ended: u32,
    pub fate: Fate,
}

/// The fate of a message. Of several copies, a chart shows the first in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    Arrived,
    InFlight,
    /// The message has arrived, but does not count.
    Uncounted,
    Lost,
}

/// A view change, as far as it concerns one sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChartChange {
    /// The first timeout of a correct replica; null if there was none.
    pub trigger: Option<ChangeTrigger>,
    /// The request whose timer has expired, if only one can be meant.
    pub awaited: Option<u32>,
    pub decision: NewViewChoice,
    /// The prepared request that a wrong decision passes over.
    pub lost: Option<u32>,
}

/// The timeout with which a view change begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum ChangeTrigger {
    /// A request was not executed in time.
    Request,
    /// The view before has not begun in time.
    ViewChange,
}

/// The decision that a new primary derives from the reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum NewViewChoice {
    /// It has this many reports, and has not begun its view.
    Waits(u32),
    /// It proposes the reported request again.
    Keeps,
    /// It proposes the request that has prepared in the later view.
    KeepsNewer,
    /// It need not keep any request.
    IsFree,
    /// It proposes the null request, because only later numbers have prepared.
    FillsGap,
    /// It starts after a checkpoint that covers the sequence number.
    Skips,
    /// It proposes several requests.
    Lies,
    /// It proposes the request that has prepared in the earlier view.
    PicksOlder,
    /// It proposes what the false report of this replica names.
    Believes(u32),
    /// It does not propose the reported request.
    Drops,
    /// It does not hear of a request, because correct replicas have forgotten it.
    Loses,
    /// It proposes nothing, although later numbers have prepared.
    LeavesGap,
}

impl NewViewChoice {
    /// True if only a bug or a Byzantine primary leads to the decision.
    pub fn is_wrong(self) -> bool {
        use NewViewChoice::{Believes, Drops, LeavesGap, Lies, Loses, PicksOlder};
        matches!(self, Lies | PicksOlder | Believes(_) | Drops | Loses | LeavesGap)
    }
}

/// A time in which a replica takes no part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outage {
    pub process: u32,
    pub kind: OutageKind,
    /// The step with which it begins.
    pub start: u32,
    /// The step that ends it; null while it lasts.
    pub end: Option<u32>,
}

impl Outage {
    /// True if the outage lasts at this step.
    pub fn covers(&self, step: u32) -> bool {
        self.start <= step && self.end.is_none_or(|end| step < end)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum OutageKind {
    Crash,
    Pause,
    Partition,
}

/// The client of a chart's request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChartClient {
    pub process: u32,
    /// The results that have been sent in full: (replica, result).
    pub replies: Vec<(u32, u32)>,
    /// The number of matching replies that the client should wait for.
    pub needed: u32,
    /// The result that it has accepted.
    pub accepted: Option<u32>,
}
