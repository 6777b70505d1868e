//! What a run may still come to, as it is told of.

use serde::{Deserialize, Serialize};

/// The valence of a run: which value is decided, for each process that may be silent from now on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outlook {
    /// Empty once a process has decided, or if none ever will.
    pub futures: Vec<Future>,
    /// How many fair rounds have passed without a decision. In each, all messages that were in transit at its beginning
    /// arrived, and every process took a step.
    pub rounds: u32,
    /// The step up to which the run goes on until somebody has to choose who is silent, or a process decides.
    pub until: u32,
    /// True if it is about the next answer of a store instead of a decision.
    pub is_answer: bool,
    /// The choice that keeps the run bivalent, as an index of `futures`, if it was asked for and there is one.
    pub advice: Option<u32>,
}

/// The decision if this process is silent and nobody intervenes again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Future {
    /// The silent process; null if there is none.
    pub silent: Option<u32>,
    /// The value that is decided first; null if there is no decision for long.
    pub value: Option<u32>,
    /// The interventions that bring it about, as `act` takes them; null if none are needed.
    pub act: Option<String>,
}

/// What became of the attempt to keep a run undecided, as the proof of FLP's theorem does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resisted {
    /// How often what had been under way for longest was delivered.
    pub stages: u32,
    /// How many steps each process took.
    pub steps: Vec<u32>,
    /// The most things that were done while something was under way.
    pub longest_wait: u32,
    /// What came of it, in words.
    pub told: String,
    /// The first of all that happened, as `act` takes it.
    pub way: String,
}
