//! The search for a run that breaks a promise, as it is asked for and told of.

use serde::{Deserialize, Serialize};

/// The target of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Sought {
    /// A property is violated that is not yet.
    #[default]
    Violation,
    /// A process decides another value than this.
    DecisionOtherThan(u32),
}

/// The fault budget of a search. Messages may always be late or lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct Faults {
    /// How many crashes with recovery.
    pub crashes: u8,
    /// How many timers may fire.
    pub timeouts: u8,
    /// How many messages may be duplicated.
    pub duplicates: u8,
    /// How often one process may lie.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub lies: u8,
}

/// Assumptions that restrict the runs of a search, besides its fault budget.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct Assumed {
    /// True if FIFO links lose no message, unless the run gives them a loss rate.
    pub lossless_fifo: bool,
}

impl Assumed {
    /// The assumptions of a program task with this fault budget. A task link states message loss as two timeouts.
    pub fn of_task(faults: Faults) -> Self {
        Self { lossless_fifo: faults.timeouts < 2 }
    }
}

/// The runs and properties that a round covers, besides its fault budget.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Scope {
    /// True if the processes run a user's program.
    pub is_program: bool,
    /// True if that program has buttons, which only random rounds press.
    pub has_buttons: bool,
    /// True if no message is lost.
    pub is_lossless: bool,
    /// The program's properties that are not searched for violations, as a list in words.
    pub unchecked: String,
}

/// The progress of a search, or its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Explored {
    /// How many configurations were visited.
    pub configurations: u64,
    /// The depth that was reached, in steps.
    pub steps: u32,
    /// The result in words; null while the search goes on.
    pub told: Option<String>,
    /// The run that was found: interventions as `act` takes them.
    pub way: Option<String>,
    /// True if that run violates nothing, but cannot make progress any more.
    pub is_stuck: bool,
    /// True if the search can go on for a shorter run.
    pub goes_on: bool,
}

/// One round of a search that widens step by step. Its result depends only on where the search begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Round {
    /// An exhaustive search within these faults, of so many configurations at most.
    Exhaustive { faults: Faults, most: u32 },
    /// Small searches at random, one for each seed from `from` on, until so much work is done. Each allows other faults
    /// within these limits. A configuration that is only looked up is a unit of work.
    Random { method: Method, limits: Faults, from: u64, work: u32 },
}

/// A way to search at random.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Method {
    /// Breadth first, with a sample of each depth.
    Beam,
    /// Runs of which each step is drawn.
    Walks,
    /// Runs of which it is drawn who begins something, who hears of it, and where it breaks off.
    Episodes,
}

/// The result of a round.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Searched {
    /// How many configurations were visited.
    pub configurations: u64,
    /// How many searches at random were made.
    pub samples: u32,
    /// If the search was exhaustive: the largest fault budget under which nothing is violated, with 255 for a kind of
    /// fault that changes nothing.
    pub excluded: Option<Faults>,
    /// True if processes could be asked for something, which an exhaustive search does not do.
    pub omits_requests: bool,
    /// True if an exhaustive search gave up because its memory was full.
    pub is_full: bool,
    /// The properties that were searched for violations, as a list in words.
    pub properties: String,
    /// What else an exhaustive search without a violation found, in words.
    pub besides: String,
    /// The interventions that lead to the run without progress that `besides` mentions, if it does.
    pub stuck: Option<String>,
    pub finding: Option<Finding>,
    /// If the search was random: its fault budget, with 255 for a kind of fault that cannot occur.
    #[serde(default)]
    pub sampled: Option<Faults>,
    #[serde(default)]
    pub scope: Scope,
    /// The handlers of a user's program that did not run.
    #[serde(default)]
    pub unreached: Vec<String>,
}

/// A run that a search found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Finding {
    /// What was found, in words.
    pub told: String,
    /// The interventions that lead there, as `act` takes them.
    pub way: String,
    /// The number of those interventions.
    pub steps: u32,
    /// Why the property is violated.
    pub why: String,
    /// The faults in the run, a sentence each; of many the most unusual, and their number. Late messages are not listed.
    pub faults: Vec<String>,
    /// True if the same steps violate nothing once the broken rule of the algorithm is restored.
    pub is_rule_at_fault: bool,
}
