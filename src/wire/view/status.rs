//! The statuses of properties, processes and events, as the page and scripts see them.

use crate::phrase;
use crate::property::is_assumption;
use crate::words::{Language, Phrase};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The verdict on a property at some step of a run.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum VerdictStatus {
    /// The property holds. For safety, it is not violated so far; for liveness, the required event
    /// has happened.
    Holds,
    /// The event that a liveness property requires has not happened yet, but still may.
    #[default]
    Pending,
    /// The property is violated. No later step can change that.
    Violated,
    /// The event that a liveness property requires can no longer happen under the current faults.
    Impossible,
    /// The checker reached its resource limit without a verdict.
    Unknown,
}

impl VerdictStatus {
    pub const ALL: [Self; 5] =
        [Self::Holds, Self::Pending, Self::Violated, Self::Impossible, Self::Unknown];

    /// Parses a status from its name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|status| status.name() == name)
    }

    /// True if the property is violated or can no longer be satisfied.
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Violated | Self::Impossible)
    }

    /// Returns the name used in scripts and JSON.
    pub const fn name(self) -> &'static str {
        match self {
            VerdictStatus::Holds => "holds",
            VerdictStatus::Pending => "pending",
            VerdictStatus::Violated => "violated",
            VerdictStatus::Impossible => "impossible",
            VerdictStatus::Unknown => "unknown",
        }
    }

    /// Returns the display name.
    pub const fn title(self) -> Phrase {
        match self {
            VerdictStatus::Holds => phrase!("holds", "成立"),
            VerdictStatus::Pending => phrase!("pending", "待定"),
            VerdictStatus::Violated => phrase!("violated", "不成立"),
            VerdictStatus::Impossible => phrase!("impossible", "不可能"),
            VerdictStatus::Unknown => phrase!("unknown", "未知"),
        }
    }

    /// Returns the display name for the given property. An assumption that can no longer hold is
    /// called broken.
    pub fn title_on(self, property: &str) -> Phrase {
        match self {
            VerdictStatus::Impossible if is_assumption(property) => phrase!("broken", "不成立"),
            _ => self.title(),
        }
    }
}

/// The state of a process: up, paused or crashed.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ProcessStatus {
    #[default]
    Up,
    /// The process takes no steps, and keeps its state.
    Paused,
    /// The process has crashed and may recover.
    Crashed,
    /// The process has crashed and never recovers.
    Stopped,
}

impl ProcessStatus {
    pub const ALL: [Self; 4] = [Self::Up, Self::Paused, Self::Crashed, Self::Stopped];

    /// True if the process has crashed, temporarily or permanently.
    pub const fn is_down(self) -> bool {
        matches!(self, Self::Crashed | Self::Stopped)
    }

    /// Returns the name used in scripts and JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Paused => "paused",
            Self::Crashed => "crashed",
            Self::Stopped => "stopped",
        }
    }

    /// Returns the display name.
    pub const fn title(self) -> Phrase {
        match self {
            Self::Up => phrase!("up", "正常"),
            Self::Paused => phrase!("paused", "已暂停"),
            Self::Crashed => phrase!("crashed", "已崩溃"),
            Self::Stopped => phrase!("crashed permanently", "已永久崩溃"),
        }
    }
}

/// The ways in which a process may fail, from the weakest assumption to the strongest. Each model
/// includes those below it.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum FailureModel {
    /// Byzantine failures. The scenario determines what a crash erases.
    #[default]
    Any,
    Amnesia,
    Recovery,
    /// Any message that the process sends or receives may be lost.
    Omission,
    Stop,
    Correct,
}

impl FailureModel {
    pub const ALL: [Self; 6] =
        [Self::Any, Self::Amnesia, Self::Recovery, Self::Omission, Self::Stop, Self::Correct];

    /// Returns the failure model's identifier in URLs and scripts.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Any => "any",
            Self::Amnesia => "amnesia",
            Self::Recovery => "recovery",
            Self::Omission => "omission",
            Self::Stop => "stop",
            Self::Correct => "correct",
        }
    }

    /// Returns the display name, with a short explanation.
    pub const fn title(self) -> Phrase {
        match self {
            Self::Any => {
                phrase!(
                    "Byzantine: any fault that is available here",
                    "拜占庭：可能发生任何一种故障"
                )
            }
            Self::Amnesia => phrase!(
                "crash-recovery with amnesia: its disk may be lost",
                "崩溃-恢复（健忘）：磁盘数据可能全丢"
            ),
            Self::Recovery => {
                phrase!(
                    "crash-recovery: it restarts with its disk",
                    "崩溃-恢复：重启后磁盘数据还在"
                )
            }
            Self::Omission => phrase!(
                "omission: its messages may be lost, and it may stop",
                "遗漏：它收发的消息可能丢失，也可能停止"
            ),
            Self::Stop => phrase!("crash-stop: it may stop", "崩溃-停止：它可能停止，不再重启"),
            Self::Correct => phrase!("correct: it never fails", "正确：从不发生故障"),
        }
    }
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum EventKind {
    /// All processes started.
    Start,
    #[default]
    Deliver,
    /// A message failed to arrive.
    Lost,
    Timer,
    /// A process resolved a nondeterministic choice of its algorithm.
    Choose,
    /// A user action, such as an injected fault or a client request.
    Act,
    /// A user action that was not possible and changed nothing.
    Refused,
    /// Nothing happened.
    Idle,
}

impl EventKind {
    /// Returns the name used in scripts and JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Deliver => "deliver",
            Self::Lost => "lost",
            Self::Timer => "timer",
            Self::Choose => "choose",
            Self::Act => "act",
            Self::Refused => "refused",
            Self::Idle => "idle",
        }
    }
}

/// A change of a process's status in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum StatusChange {
    Crash,
    Recover,
    Pause,
    Resume,
}

impl fmt::Display for VerdictStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Display for ProcessStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A property with its verdict.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PropertyStatus {
    /// The property's name in scripts: `agreement`.
    pub name: String,
    /// The property's display name.
    pub title: String,
    pub verdict: VerdictStatus,
    /// The verdict's display name.
    pub verdict_title: String,
    /// The reason for the verdict, in one sentence.
    pub why: String,
    /// The numbers of the steps that are evidence for the verdict.
    pub witness: Vec<u32>,
    /// The processes that contradict each other in a violation, if the property names them.
    #[serde(default)]
    pub conflicting: Option<Vec<u32>>,
    /// The verdict's history in the run: (step at which it changed, new verdict).
    #[serde(rename = "strip")]
    pub timeline: Vec<(u32, VerdictStatus)>,
    /// A URL that opens the checked history of operations in the history editor.
    pub history: Option<String>,
    /// The progress of a pending liveness property: `3 of 5 decided`, or `stuck`.
    #[serde(default)]
    pub progress: Option<String>,
    /// True if the property cannot come to hold without a repair.
    #[serde(default)]
    pub is_stuck: bool,
    /// True if it is stuck only for processes that are cut off from a quorum, which goes on.
    #[serde(default)]
    pub awaits_minority: bool,
    /// True if the running processes are done, and the verdict is pending only for crashed ones.
    #[serde(default)]
    pub awaits_only_crashed: bool,
    /// True if the verdict `holds` must not get a tick, because of a warning about the program.
    #[serde(default)]
    pub is_unproved: bool,
}

impl PropertyStatus {
    /// True if the property is shown as a failure. To go on without a minority is none.
    pub fn is_shown_as_stuck(&self) -> bool {
        self.is_stuck && !self.awaits_minority
    }

    /// True if the property gets a tick although it is pending, since a crashed process may restart.
    pub fn holds_for_running(&self) -> bool {
        self.verdict == VerdictStatus::Pending && self.awaits_only_crashed && !self.is_unproved
    }

    /// Returns the verdict that selects the property's icon and colour.
    pub fn shown_verdict(&self) -> VerdictStatus {
        match self.verdict {
            VerdictStatus::Holds if self.is_unproved => VerdictStatus::Unknown,
            verdict => verdict,
        }
    }

    /// Returns the words for [`Self::shown_verdict`].
    pub fn shown_verdict_title(&self, language: Language) -> String {
        match self.shown_verdict() == self.verdict {
            true => self.verdict_title.clone(),
            false => phrase!("not confirmed", "未能确认").say(language).to_owned(),
        }
    }
}
