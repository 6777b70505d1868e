//! The challenge that a run is judged by, and the ladder that it belongs to.

use super::screen::Move;
use serde::{Deserialize, Serialize};

/// The name of the home page's ladder.
pub const HOME_LADDER: &str = "home";

/// The challenges of one first screen, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ladder {
    /// The algorithm's name in the catalog, or `home`.
    pub name: String,
    pub steps: Vec<LadderStep>,
}

/// A challenge as its ladder lists it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LadderStep {
    /// The name in addresses: `?exercise=NAME`.
    pub name: String,
    /// The goal: `Get two leaders at once.`
    pub title: String,
}

/// The open challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Challenge"))]
pub struct ChallengeView {
    /// The position in the ladder, from 0.
    pub index: u32,
    pub name: String,
    /// The first half of the title: `Five servers keep one log.`
    pub premise: String,
    pub title: String,
    /// An explanation for beginners. Empty for most challenges.
    pub lead: String,
    pub hint: String,
    /// True if the run stands still until the user acts, and is never rewound.
    pub waits: bool,
    /// The step at which the challenge begins.
    pub start: u32,
    /// The next move of a solution, if it can be made now.
    pub next_move: Option<Move>,
    /// The verdict on the user's last action, which may lie ahead. Null before the first.
    pub verdict: Option<ChallengeVerdict>,
}

/// The answer to whether a run meets a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChallengeVerdict {
    /// The step at which the run shows the verdict.
    pub step: u32,
    pub is_solved: bool,
    /// The lesson of a win, or the reason for a miss.
    pub headline: String,
    pub text: String,
    /// True if the headline of a miss reports a property that has failed.
    pub is_failure: bool,
    /// The positions of the ladder's other challenges that the run solves.
    pub also_solved: Vec<u32>,
}
