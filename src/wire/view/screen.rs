//! An algorithm's first screen: its challenge, its pictures and its named actions.

use super::challenge::Ladder;
use crate::presentation::ViewKind;
use crate::say;
use crate::words::Language;
use serde::{Deserialize, Serialize};

/// The parts of the simple screen that depend on the algorithm.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScreenView {
    /// The title in free play. Its second part names the bug or the clause that is off, or is empty.
    #[serde(default)]
    pub headline: (String, String),
    /// The algorithm's promise: `Five processes must choose one value.` Empty if it has none.
    pub promise: String,
    /// The title of the algorithm's first challenge: `Get two leaders at once.` Empty if it has none.
    pub challenge: String,
    /// The challenges of the algorithm, or those that the open one is among.
    #[serde(default)]
    pub ladder: Option<Ladder>,
    /// One or two pictures. Of two, the first is the network.
    pub pictures: Vec<ViewKind>,
    /// True if the second picture needs two thirds of the width.
    pub is_wide: bool,
    /// True if the protocol keeps running after an outcome, as Raft does.
    pub is_endless: bool,
    /// The link of the algorithm's opening run, with the bugs that this run has.
    pub opening: String,
    /// True if this run is that opening run, whatever the user has done to it since.
    pub is_opening: bool,
    /// True if a message can be sent, moved or dropped anywhere in a run that is not `by_hand`, and
    /// all other events keep their order.
    #[serde(default)]
    pub keeps_drawing: bool,
    /// The named actions.
    pub buttons: Vec<ActionButton>,
    /// The user's actions on this branch, in the order of their steps.
    pub acted: Vec<UserAction>,
    /// The number of the run: 1, until an action starts a new one. A link does not keep it.
    #[serde(default)]
    pub run_number: u32,
    /// The announcement of the run, if the last action has started it.
    #[serde(default)]
    pub announcement: Option<Announcement>,
}

/// The sentence with which a new run begins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Announcement {
    /// The step at which the run opens.
    pub step: u32,
    /// The run's number and its faults: `Run 2, with p2 down.`
    pub text: String,
}

/// Returns the name of the run with this number: `Run 2`.
pub fn run_label(number: u32, language: Language) -> String {
    say!(language, "Run {number}", "第 {number} 次运行")
}

/// A named action, which chooses its own target and moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ActionButton {
    /// The name that the `perform` command takes.
    pub name: String,
    pub label: String,
    pub kind: ActionKind,
}

/// An action that the user has taken.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UserAction {
    pub step: u32,
    pub kind: ActionKind,
    /// The action as in a link: `crash.3`.
    #[serde(default)]
    pub act: String,
    /// The target in a word: `p3`.
    pub target: String,
    /// A sentence: `p3 crashes.`
    pub text: String,
    /// True if this action is the latest, and `earlier` has replayed the run for it.
    pub is_replayed: bool,
}

/// The kind of an action, which selects its icon.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ActionKind {
    Crash,
    Repair,
    Drop,
    Delay,
    Move,
    Partition,
    Byzantine,
    #[default]
    Request,
    Lookup,
    Setting,
}
