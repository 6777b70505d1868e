//! What-ifs: alternatives to a run or history that a reader can play and compare with it.
//!
//! A what-if is a difference between two links. An export records it as another track of the light
//! player. Stories and embeds open its link, so a small engine suffices.

mod ending;
mod field;
mod fix;

pub use ending::{ComparedEnding, Ending};
pub(crate) use field::OWN_LINK;
pub use field::{MAX_WHAT_IFS, WhatIf};
pub use fix::{CHECKED_EARLIER, FixCheck, FixResult, JudgedFix, SEARCH_AGAIN};

use crate::words::Phrase;
use crate::{VerdictStatus, phrase};
use serde::{Deserialize, Serialize};

/// The labels of the two rows of a comparison.
pub const ORIGINAL: Phrase = phrase!("Original", "原来");
pub const NOW: Phrase = phrase!("Now", "现在");
pub const BACK_TO_ORIGINAL: Phrase = phrase!("Original", "回到原图");

/// A command about alternatives. `end` is the last step of the original.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum WhatIfCommand {
    /// Returns the what-ifs of the open run or history, with their outcomes.
    List { end: u32 },
    /// Returns a step of the open run at which an intervention matters, and offers some.
    Invite { end: u32 },
    /// Goes to a step. From then on, `intervene` keeps all later interventions that remain possible.
    Rewind { step: u32 },
    /// Describes the open run or history as a what-if of the link `original`.
    Record { original: String },
}

/// The what-ifs of a run or history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Alternatives {
    /// The link of the original at its last step.
    pub original: String,
    pub all: Vec<Alternative>,
}

/// A what-if with its outcome.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Alternative {
    pub what_if: WhatIf,
    /// The link that opens it at its last step, `end`.
    pub link: String,
    pub end: u32,
    /// The ending of the original, and its own.
    pub endings: [ComparedEnding; 2],
    /// The warnings of its run, such as a step that was not possible.
    #[serde(default)]
    pub warnings: Vec<String>,
    /// True if a tick would mislead: the run has warnings, or tries a fix that is not proved.
    #[serde(default)]
    pub is_inconclusive: bool,
    /// The search's result, if the what-if is a fix that was judged when the figure was made.
    #[serde(default)]
    pub fix: Option<JudgedFix>,
}

impl Alternative {
    /// Marks the properties that hold as unknown, if the what-if is inconclusive.
    pub fn withhold_ticks(&self, verdicts: &mut [(VerdictStatus, String)]) {
        for (status, _) in verdicts {
            if self.is_inconclusive && *status == VerdictStatus::Holds {
                *status = VerdictStatus::Unknown;
            }
        }
    }
}

/// The point at which a reader takes over a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Invitation {
    pub step: u32,
    /// The step at which the reader's run is compared with the original, unless it ends earlier.
    pub until: u32,
    pub offers: Vec<Offer>,
    pub original: Ending,
}

/// An intervention that is offered to a reader.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Offer {
    /// The text of its button: `Crash p2`.
    pub label: String,
    /// The step after which it applies.
    pub step: u32,
    /// The intervention, as in a link.
    pub act: String,
    /// What it changes: `p1 and p2 are blocked`.
    #[serde(default)]
    pub difference: String,
}
