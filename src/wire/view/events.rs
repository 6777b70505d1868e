//! Views of the event log, and the message counts computed from it.

use super::annotation::{ArrowLabel, EventLabel};
use super::status::{EventKind, StatusChange};
use serde::{Deserialize, Serialize};

/// Consecutive events of one branch.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventBatch {
    /// The number of the branch.
    pub branch: u32,
    /// The step of the first event in the list.
    pub from: u32,
    /// The events, one per step.
    pub events: Vec<EventView>,
}

/// The event of one step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventView {
    /// The number of the step in which the event happened.
    pub step: u32,
    /// Virtual time, in microseconds.
    pub time: u64,
    pub kind: EventKind,
    /// The process at which the event happened.
    pub process: Option<u32>,
    /// A one-sentence description.
    pub text: String,
    /// The message that arrived or was lost.
    pub received: Option<EventMessage>,
    /// The messages that were sent.
    pub sends: Vec<EventMessage>,
    /// The value that the process decided.
    pub decided: Option<u32>,
    /// The value that the process proposed.
    pub proposed: Option<u32>,
    /// The reason why the process ignored the event, if it did.
    pub ignored: Option<String>,
    /// The steps that directly precede the event in the happened-before order: the last step of the
    /// same process, and the one that sent the message.
    pub causes: Vec<u32>,
    /// The event's Lamport timestamp.
    pub lamport: u32,
    /// The event's timestamp, if the protocol has its own logical clocks.
    pub clock: Option<u64>,
    /// The reading of the process's local clock at the event, in microseconds, if it differs from
    /// virtual time.
    pub reading: Option<u64>,
    /// The change of the process's status, if there was one.
    pub turn: Option<StatusChange>,
    /// The processes that this event partitioned from all others; empty if it healed all network
    /// links.
    pub cut_off: Option<Vec<u32>>,
    /// The processes that became Byzantine.
    pub turned: Vec<u32>,
    /// The event's labels in the diagram; empty if it does not matter by itself.
    #[serde(default)]
    pub labels: Vec<EventLabel>,
}

/// A message as part of a send or receive event.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventMessage {
    /// The message ID: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The identifier of the message's kind: `prepare`.
    pub kind: String,
    /// A description of the message's content.
    pub text: String,
    /// The proposed value that the message carries, if any.
    pub mark: Option<u32>,
    /// The step that sent the message.
    pub sent_step: u32,
    /// The reason why the message was lost in this event, if it was.
    pub lost: Option<String>,
    /// True if the message was lost because its receiver had crashed.
    #[serde(default)]
    pub is_receiver_down: bool,
    /// True if a Byzantine process forged the message or sent it outside the protocol.
    pub forged: bool,
    /// The way in which the diagram treats the message.
    #[serde(default)]
    pub label: ArrowLabel,
}

/// Message counts by sender, receiver and kind, up to the current step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageMatrix {
    /// The kinds of message: (name in code, display name).
    pub kinds: Vec<(String, String)>,
    /// The cells that are not empty.
    pub cells: Vec<MessageMatrixCell>,
    /// The message complexity, if the protocol's paper gives it.
    #[serde(rename = "tariff")]
    pub complexity: Option<MessageComplexityView>,
}

/// Message complexity: the number of messages per request in a run without faults.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageComplexityView {
    /// For each kind of message: (index in `kinds`, formula, value of the formula in this run).
    pub prices: Vec<(u32, String, u32)>,
    /// The formula for the total number of messages per request.
    pub formula: String,
    /// The number of requests up to this step.
    pub requests: u32,
}

impl MessageComplexityView {
    /// Creates the view of a run without requests.
    pub fn new(formula: &str, prices: &[(u32, &str, u32)]) -> Self {
        let prices = prices.iter().map(|&(kind, formula, count)| (kind, formula.to_owned(), count));
        Self { prices: prices.collect(), formula: formula.to_owned(), requests: 0 }
    }
}

/// Counts of the messages of one kind from one process to another.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageMatrixCell {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The kind of message, as an index into the matrix's `kinds`.
    pub kind: u32,
    /// The number of messages sent, excluding duplicates made by the network.
    pub sent: u32,
    /// The number of messages delivered, including duplicates.
    pub delivered: u32,
    /// The number of messages lost, including duplicates.
    pub lost: u32,
    /// The total size of the sent messages' contents, in bytes.
    pub bytes: u64,
}
