//! Responses of the engine: plain data, with texts in one language.

use super::export_format::ExportFormat;
use crate::course::task::{RunOutcomeView, TaskAttempt, TaskChecklist, TaskSuggestions};
use crate::navigation::gallery::Gallery;
use crate::overlays::overlay::OverlayAnswer;
use crate::search::explore::RoundResult;
use crate::search::plan::{SearchPlan, ShownFinding};
use crate::view::events::{EventBatch, MessageMatrix};
use crate::view::graph::GraphView;
use crate::view::history::HistoryView;
use crate::view::run::RunView;
use crate::view::settings::DiagnosticView;
use serde::{Deserialize, Serialize};

/// The answer to a [`Request`](crate::Request).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Response {
    /// The ID of the request.
    pub id: u32,
    pub answer: Answer,
    /// The events of the run's log that the requester does not have yet.
    pub log_update: Option<LogUpdate>,
}

/// An incremental update of the page's copy of the event log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LogUpdate {
    /// The first step that may have changed. Cached events from this step on are stale.
    pub changed: Option<u32>,
    /// The missing events around the current step.
    pub events: EventBatch,
}

/// The answer to a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Answer {
    /// The run at its current step.
    View(Box<RunView>),
    /// The requested events.
    Events(EventBatch),
    /// The protocols and their scenarios.
    Gallery(Gallery),
    /// The run after stepping until a condition held.
    Ran {
        /// The run at the step where it stopped.
        view: Box<RunView>,
        met: bool,
    },
    /// For each user action that was checked, why it is not possible; null if it is.
    #[serde(rename = "possible")]
    Refusals(Vec<Option<String>>),
    /// The result of one bounded search for a counterexample.
    Searched(Box<RoundResult>),
    /// The systems to search.
    Planned(Box<SearchPlan>),
    /// A counterexample that is ready to be shown.
    Refined(Box<ShownFinding>),
    /// The cause of a program's failure; null if no experiment has found one.
    Cause(Option<Box<crate::CheckedCause>>),
    /// The graph of configurations, with the valencies found so far.
    Graph(Box<GraphView>),
    /// Message counts by sender and receiver.
    Matrix(MessageMatrix),
    /// The same scenario under two protocols; empty if no second protocol has this scenario.
    SideBySide(Vec<crate::SideBySideRun>),
    /// The serialized tree of branches, to be saved.
    #[serde(rename = "kept")]
    Saved(String),
    /// A run's space-time diagram, as SVG text.
    Drawing(String),
    /// The URL fragment, including `#`, that reopens the run, in the requested encoding.
    Link(String),
    /// The run as a file.
    File(ExportedFile),
    /// The reply to `figure`.
    Figure(Box<crate::link::figure::FigureFiles>),
    /// The reply to `slides`: at least one SVG file.
    Slides(Vec<ExportedFile>),
    /// The result of each evaluated condition.
    Judged(Vec<ConditionResult>),
    /// The result of grading a task.
    #[serde(rename = "attempted")]
    TaskGraded(TaskAttempt),
    /// The conditions of a task.
    Checklist(TaskChecklist),
    /// The tasks that the open session would solve.
    #[serde(rename = "posed")]
    TaskSuggestions(Box<TaskSuggestions>),
    /// The result of continuing the run without further user actions.
    Outcome(RunOutcomeView),
    /// The answer to a command for an overlay network: its view, if it was opened or changed.
    Overlay(OverlayAnswer),
    /// The open history of operations.
    #[serde(rename = "lab")]
    History(Box<HistoryView>),
    /// Done, without a result.
    Nothing,
    /// The diagnostics of a program that was rejected. Nothing changed.
    #[serde(rename = "mistakes")]
    Diagnostics(Vec<DiagnosticView>),
    /// The command failed and changed nothing. Scripts get a rejected JavaScript `Promise` instead.
    #[cfg_attr(test, ts(skip))]
    Error {
        /// The error message.
        message: String,
    },
    /// The what-ifs with their outcomes.
    Alternatives(crate::link::what_if::Alternatives),
    /// The point at which a reader takes over.
    Invitation(Box<crate::link::what_if::Invitation>),
    /// A recorded what-if.
    WhatIf(crate::link::what_if::WhatIf),
    /// The presentation of a run.
    Story(Box<crate::Story>),
    /// The state of the check of a text.
    Checked(Box<crate::worker::check::TextCheck>),
}

/// An exported file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExportedFile {
    /// A suitable file name.
    pub name: String,
    /// The media type.
    pub media: String,
    pub content: FileContent,
    /// A remark to show to the user.
    pub remark: Option<String>,
}

impl ExportedFile {
    pub fn new(name: String, media: &str, content: FileContent) -> Self {
        Self { name, media: media.to_owned(), content, remark: None }
    }

    /// Returns a file in one of the text formats.
    pub fn text(name: String, format: ExportFormat, text: String) -> Self {
        Self::new(name, format.media(), FileContent::Text(text))
    }
}

/// The content of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum FileContent {
    Text(String),
    /// A binary file.
    Bytes(Vec<u8>),
}

impl FileContent {
    /// Returns the content as bytes.
    pub fn bytes(&self) -> &[u8] {
        match self {
            Self::Text(text) => text.as_bytes(),
            Self::Bytes(bytes) => bytes,
        }
    }
}

/// The result of evaluating a condition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConditionResult {
    /// True if the condition holds.
    pub met: bool,
    /// For a condition on a count, such as `decided >= 3`: (current number, required number).
    pub progress: Option<(u32, u32)>,
}
