//! The challenge that a run is judged by, and the ladder that it belongs to.

use super::history::HistoryView;
use crate::Move;
use crate::phrase;
use crate::words::Phrase;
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
    /// True if a newcomer watches the algorithm's opening run before the first challenge.
    #[serde(default)]
    pub follows_opening: bool,
    /// The title of the ladder's own page. Null if it belongs to a built-in algorithm.
    #[serde(default)]
    pub title: Option<String>,
    /// The name of the ladder to which the last win leads, if that continues this one's subject.
    #[serde(default)]
    pub next: Option<String>,
}

/// A challenge as its ladder lists it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LadderStep {
    /// The name in addresses: `?exercise=NAME`.
    pub name: String,
    /// The goal: `Get two leaders at once.`
    pub title: String,
    /// The failure model that the challenge introduces: `Omission`. Empty in most ladders.
    #[serde(default, rename = "rung")]
    pub failure_model: String,
    /// The names of the deleted challenges that this one replaces.
    #[serde(default)]
    pub former_names: Vec<String>,
}

impl LadderStep {
    /// Returns the name, and then the former names.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.name).chain(&self.former_names).map(String::as_str)
    }
}

/// A kind of move on the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Gesture {
    /// A click crashes a process, and another restarts it.
    Crash,
    /// A click drops a message.
    Drop,
    /// A drag makes a process slower than the protocol's timeouts.
    Drag,
    /// A click changes or withholds a message of a Byzantine process.
    Lie,
    /// A click delivers a message. Nothing else arrives, except what a process sends to itself.
    Deliver,
    /// A click fires a timer.
    Timeout,
    /// A drag between two lines of the diagram sends a message.
    Send,
    /// A drag moves an operation of a history along its client's line.
    Slide,
    /// A click changes the result of a read in a history, between 0 and 1.
    Flip,
    /// A click on a process does what the challenge's `click` says.
    Click,
    /// A click flips a bit in the grid of a process's memory.
    Bit,
}

/// The effect of a click on a process, in place of a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProcessClick {
    /// A verb whose object is the process: `restart`.
    pub verb: String,
    /// The actions for each process, in the syntax of links: `crash.0;recover.0`. Empty if a click on
    /// it does nothing now.
    pub acts: Vec<String>,
}

/// The open challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChallengeView {
    /// The position in the ladder, from 0. It is past the ladder's steps if only lessons show this one.
    pub index: u32,
    pub name: String,
    /// The first half of the title: `Five servers keep one log.`
    pub premise: String,
    pub title: String,
    /// What the picture cannot show. Empty for some challenges.
    pub lead: String,
    pub hint: String,
    /// True if the user runs the algorithm by hand, and every click gets its reason.
    #[serde(default)]
    pub is_guided: bool,
    /// The step at which the challenge begins.
    pub start: u32,
    /// The kinds of move that the picture accepts.
    #[serde(default)]
    pub gestures: Vec<Gesture>,
    #[serde(default)]
    pub click: Option<ProcessClick>,
    /// The number of moves, between which no time passes. Null if each move plays on.
    #[serde(default)]
    pub budget: Option<u32>,
    /// The number of moves that the user has made.
    #[serde(default)]
    pub spent: u32,
    /// The step at which time stands still for the user's next move, if there is one.
    #[serde(default)]
    pub moment: Option<u32>,
    /// True if the picture accepts a move at the current step.
    #[serde(default)]
    pub accepts_moves: bool,
    /// The next move of a solution, if it can be made now.
    pub next_move: Option<Move>,
    /// The verdict on the user's moves, which may lie ahead. Null before the first move, and until
    /// the run has passed `moment`.
    pub verdict: Option<ChallengeVerdict>,
    /// The label of the button that replays this win with a repaired system.
    #[serde(default)]
    pub repair: Option<String>,
    /// The settings with which the command `switch`, or the move `setting`, starts that replay.
    #[serde(default)]
    pub repair_settings: Vec<(String, String)>,
    /// The clients' operations so far, if they are among the pictures of a run.
    #[serde(default)]
    pub history: Option<Box<HistoryView>>,
}

impl ChallengeView {
    /// The label of the button that replays a run on the correct algorithm.
    pub const REPLAY_WITH_RULE: Phrase = phrase!("Replay with the rule", "恢复规则并重放");

    /// The reasons to refuse a move before and after the step at which time stands still.
    pub const TOO_EARLY: Phrase = phrase!(
        "The challenge begins later. Press Play to get there.",
        "挑战还没有开始。点击播放，就会停在该动手的地方。"
    );
    pub const TOO_LATE: Phrase = phrase!(
        "Moves come before Play, while time stands still. Start over to return there.",
        "要在播放之前、时间暂停的时候动手。请从头再来。"
    );

    /// True if the picture accepts this gesture at the current step.
    pub fn accepts(&self, gesture: Gesture) -> bool {
        self.accepts_moves && self.gestures.contains(&gesture)
    }

    /// Returns the actions of a click on a process, if the challenge defines them and accepts them now.
    pub fn click_on(&self, process: u32) -> Option<&str> {
        let act = self.click.as_ref()?.acts.get(process as usize)?;
        (self.accepts_moves && !act.is_empty()).then_some(act.as_str())
    }

    /// True if only the user's moves take the run forward.
    pub fn is_stepped(&self) -> bool {
        self.is_guided || self.gestures.contains(&Gesture::Deliver)
    }

    /// True if time stands still for one of the moves of a budget.
    pub fn awaits_counted_move(&self) -> bool {
        self.accepts_moves && self.budget.is_some()
    }
}

/// The answer to whether a run meets a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChallengeVerdict {
    /// The step at which the run shows the verdict.
    pub step: u32,
    pub is_solved: bool,
    /// True if the run replays a win with the challenge's repair, which defeats it.
    #[serde(default)]
    pub is_repaired: bool,
    /// What has happened in a win, or the reason for a miss.
    pub headline: String,
    pub text: String,
    /// True if the headline of a miss reports a property that has failed.
    pub is_failure: bool,
    /// The processes that the picture of a win marks.
    #[serde(default)]
    pub ring: Vec<u32>,
    /// A few words beside the first of those processes, or nothing.
    #[serde(default)]
    pub callout: String,
    /// The consistency model whose order or conflict the picture of a history shows.
    #[serde(default)]
    pub model: String,
}
