//! The graph of configurations of a consensus run, with their valencies as in the FLP proof.

use crate::phrase;
use crate::words::Phrase;
use serde::{Deserialize, Serialize};

/// The name in addresses of the page on which the user plays the adversary.
pub const FLP_NAME: &str = "flp";

/// The title of that page.
pub const FLP_TITLE: Phrase = phrase!("FLP impossibility", "FLP 不可能性");

/// The lesson of that page.
pub const FLP_LESSON: &str = "adversary";

/// The start of the game. Each proposer has received the messages that it sent to itself.
pub const FLP_LINK: &str = "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&name=flp\
    &do=ask.0.propose.0;ask.1.propose.1;next.0-1;next.1-2;next.0-4;next.1-4&at=6";

/// True if runs of the built-in scenario with this name open on the graph of configurations.
pub fn has_graph(scenario: Option<&str>) -> bool {
    matches!(scenario, Some("flp" | "undecided"))
}

/// The decisions that are reachable from a configuration, within the bounds of the search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Valency {
    /// The search has not finished, or has reached its limit on states.
    #[default]
    Unknown,
    /// The search found runs that decide different values.
    Bivalent,
    /// The search found a run that decides this value, and ruled out the other proposed values.
    Univalent(u32),
    /// The search ruled out every decision.
    Blocked,
    /// The run has a fault that the search does not cover, such as a crash or a lost message.
    Unsearched,
}

/// The latest configurations of a run, and the moves that are possible in the current one.
///
/// A move delivers a message or fires a timer. It includes the messages that the process then sends
/// to itself, and the delivery of all messages that their receivers ignore.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GraphView {
    /// The digest of the run at the current step, as in its view.
    pub digest: String,
    /// The proposed values, in increasing order.
    pub values: Vec<u32>,
    /// The configurations that the run went through. The last is the current one.
    pub path: Vec<GraphNode>,
    /// The step of the initial configuration, in which the processes have their proposals.
    pub start: u32,
    /// The number of moves that precede `path`.
    pub earlier: u32,
    /// The moves from the current configuration. Empty if at most one value can be decided, and
    /// after a fault.
    pub moves: Vec<GraphMove>,
    /// The moves of the FLP construction, as labels: they deliver the oldest message and end in a
    /// bivalent configuration. Empty if none were found.
    pub plan: Vec<String>,
    /// The number of fair rounds without a decision.
    pub rounds: u32,
    /// The number of further timeouts that the searches allow. They allow no other faults.
    pub timeouts: u32,
    /// True if another request will determine more valencies, or the plan.
    pub is_searching: bool,
}

/// A configuration that a run went through.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GraphNode {
    pub step: u32,
    /// The move that led here. Empty for the initial configuration.
    pub label: String,
    pub valency: Valency,
    /// The moves that were not taken and would have left only one value: (value, labels).
    pub exits: Vec<(u32, Vec<String>)>,
}

/// A move that is possible now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GraphMove {
    /// The user actions that make the move, in the syntax of the `act` command.
    pub act: String,
    /// The label in two parts, between which a line may break: `Prepare 1`, `to p2`.
    pub label: (String, String),
    /// The valency of the configuration to which the move leads.
    pub valency: Valency,
    pub is_timeout: bool,
    /// True if the move delivers the message that has waited longest.
    pub is_oldest: bool,
    /// True if the move is the first of the plan.
    pub is_planned: bool,
}

impl GraphView {
    /// The valency of the current configuration.
    pub fn valency(&self) -> Valency {
        self.path.last().map_or(Valency::Unknown, |node| node.valency)
    }

    /// The number of moves from the initial to the current configuration.
    pub fn move_count(&self) -> u32 {
        (self.earlier + self.path.len() as u32).saturating_sub(1)
    }
}

impl GraphMove {
    /// Returns the label on one line.
    pub fn text(&self) -> String {
        format!("{} {}", self.label.0, self.label.1)
    }
}
