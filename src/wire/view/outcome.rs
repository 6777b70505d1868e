//! The outcome of a user's last action: what comes of it, and what repairs it.

use crate::OverwrittenEntry;
use crate::words::Language;
use serde::{Deserialize, Serialize};

/// The kind of an [`Outcome`]. The first that applies wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum OutcomeKind {
    /// A safety property fails, or a lookup is misdelivered.
    Violated,
    /// Nothing is violated, and the protocol has no goal to reach.
    #[default]
    Safe,
    /// Some processes still wait, and no reason is known. The run may only be slow.
    Stalled,
    /// Some processes are served, and others cannot be.
    Partial,
    /// No waiting process can be served.
    Blocked,
    /// Every running process had decided before the action.
    TooLate,
    /// The run has the same result at the same time as without the action.
    Unchanged,
    /// Every running process is served.
    Survived,
}

/// The result of an overlay's maintenance in free play.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum RepairResult {
    /// The tables are right by the outcome's step.
    Repaired,
    /// No maintenance runs until a fault of the network has ended.
    Paused,
    /// The tables stay wrong.
    Failed,
}

/// The result of a run after its last intervention.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outcome {
    pub kind: OutcomeKind,
    /// The answer in a few words, with its final punctuation: `Blocked.`
    pub headline: String,
    /// The reason in the protocol's terms: `p1 and p2 voted yes and cannot decide without p0.`
    pub reason: String,
    /// The step at which the run shows the outcome.
    pub step: u32,
    /// The actions that were found to serve every waiting process, if applied at `step`.
    pub remedy: Option<Proposal>,
    /// For an action that came too late: the same action at the step where it matters most.
    pub earlier: Option<Proposal>,
    /// The later result that the run has by itself, if this one leaves clients waiting.
    #[serde(default)]
    pub sequel: Option<Sequel>,
    /// The requests that the sentence assumes and the run lacks, as in a link. `step` is then the
    /// last step before them.
    #[serde(default)]
    pub assumed: Option<String>,
    /// The link that shows the outcome, with those requests.
    #[serde(default)]
    pub link: String,
    /// True if the outcome must not get a tick, because of a warning or an earlier violation.
    #[serde(default)]
    pub is_unproved: bool,
    /// The setting with which the same run neither stalls nor keeps losing its leader.
    #[serde(default)]
    pub setting: Option<OfferedSetting>,
    /// True if the run has not come to the outcome. The text then says what would happen, and
    /// `link` shows it.
    #[serde(default)]
    pub is_forecast: bool,
    /// The index in a replicated log of the first command that the text names.
    #[serde(default)]
    pub log_index: Option<u32>,
    /// The command that is overwritten between the action and the outcome.
    #[serde(default)]
    pub overwritten: Option<OverwrittenEntry>,
    /// The result of the maintenance that the text tells of.
    #[serde(default)]
    pub repair: Option<RepairResult>,
    /// The step of the event that the text tells of, after an edit of a drawing.
    #[serde(default)]
    pub edited_step: Option<u32>,
}

impl Outcome {
    /// Returns the headline and the reason as one text.
    pub fn text(&self, language: Language) -> String {
        [self.headline.as_str(), language.gap(), &self.reason].concat().trim_end().to_owned()
    }

    /// True if the run itself shows the outcome by this step.
    pub fn is_shown_at(&self, step: u32) -> bool {
        self.step <= step && self.assumed.is_none()
    }
}

/// Actions that an [`Outcome`] offers as a button.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Proposal {
    /// The button's label: `Restart p0`.
    pub label: String,
    /// The actions in the syntax of links, without step numbers: `recover.0`.
    pub act: String,
    /// The step after which the actions are applied.
    pub step: u32,
}

/// A later result to which an [`Outcome`] offers to play.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Sequel {
    /// The button's label: `Play the view change`.
    pub label: String,
    /// The step by which every client is answered.
    pub step: u32,
}

/// A flag that an [`Outcome`] offers to turn on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OfferedSetting {
    /// The button's label: `Turn on exponential backoff`.
    pub label: String,
    /// The flag's name in links.
    pub parameter: String,
}
