//! Views of processes, and of their timers and messages.

use super::replicated_log::QuorumProgress;
use super::role::{MessageLabel, RoleView};
use super::status::{FailureModel, ProcessStatus};
use serde::{Deserialize, Serialize};

/// The state of one process at a step, as the page displays it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProcessView {
    /// The process's number, from 0.
    pub id: u32,
    /// The process's display name, such as `p0`.
    pub name: String,
    pub status: ProcessStatus,
    /// The display name of the process's status.
    pub status_title: String,
    /// The process's role, if the protocol has roles.
    #[serde(default)]
    pub role: Option<RoleView>,
    /// The process's horizontal position in the drawing, 0 to 1000.
    pub x: i32,
    /// The process's vertical position in the drawing, 0 to 1000.
    pub y: i32,
    /// The extra latency of the process's messages, in milliseconds; 0 unless it is slow.
    #[serde(default)]
    pub lag: u32,
    /// The reading of the process's local clock, in microseconds.
    pub clock: u64,
    /// The offset of the process's clock from virtual time, in microseconds.
    pub clock_offset: i64,
    /// The drift of the process's clock, in parts per million.
    pub clock_drift: i32,
    /// The most important values of the process's state.
    pub glance: Vec<StateField>,
    /// A few words that the network drawing shows in place of the state: `wants X`.
    #[serde(default)]
    pub caption: Option<String>,
    /// The process's volatile state, which a crash erases.
    pub state: Vec<StateField>,
    /// The process's state in stable storage.
    pub stable: Vec<StateField>,
    /// The timers that the process has set and that have not fired yet.
    pub timers: Vec<TimerView>,
    /// Descriptions of the options of the process's next random choice; empty if it makes none.
    pub choices: Vec<String>,
    /// The process's progress towards the quorum that it is waiting for, if any.
    pub gathering: Option<QuorumProgress>,
    /// The value that the process decided, if any.
    pub decided: Option<u32>,
    /// If the process will crash during its next event: the number of effects, such as sends, that
    /// happen before the crash.
    pub doomed: Option<u32>,
    /// The ways in which the process is allowed to fail.
    pub fails: FailureModel,
    /// True if the process is or was Byzantine. The properties make no guarantee about such a
    /// process.
    #[serde(rename = "traitor")]
    pub is_byzantine: bool,
    /// The process's current Byzantine behaviour: (identifier, display name).
    #[serde(rename = "conduct")]
    pub behaviour: Option<(String, String)>,
    /// The messages that the process can replay if it is Byzantine, oldest first.
    pub seen: Vec<ReplayableMessage>,
}

/// A message that a Byzantine process can replay.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReplayableMessage {
    /// The message ID: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The display name of the message's kind.
    pub title: String,
    /// A description of the message's content.
    pub text: String,
}

/// A field of a message that a Byzantine sender can forge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ForgeableField {
    /// The field's identifier in URLs.
    pub name: String,
    /// The display name.
    pub title: String,
    /// The field's current value, if that is a number.
    pub value: Option<u32>,
    /// Another value that the sender can give the field now, if one is known.
    #[serde(default)]
    pub proposed: Option<u32>,
    /// The display names of the values that the field can take, by number; empty if it takes any
    /// number.
    pub options: Vec<String>,
    /// The process that signed the field, if that is not the sender. The field then cannot be
    /// forged.
    pub sealed: Option<u32>,
}

/// A labelled value of a process's state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StateField {
    /// The name by which scripts find the field. It depends on the language, but not on the
    /// version.
    pub name: String,
    /// The label to display.
    pub title: String,
    /// The current value.
    pub value: String,
    /// The proposed value that the field holds, if any, which determines its colour and shape.
    pub mark: Option<u32>,
    /// True if the current step changed the value.
    pub changed: bool,
    /// The value before the current step, if that step changed it.
    pub was: Option<String>,
}

/// A timer that is set and has not fired yet.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TimerView {
    /// The timer ID: `2-4`.
    pub id: String,
    /// A description of the timer's purpose.
    pub title: String,
    /// The virtual time at which the timer was set, in microseconds.
    #[serde(default)]
    pub set: u64,
    /// The virtual time at which the timer fires, in microseconds.
    pub due: u64,
    /// True if the timer is drawn from its start, and not only in its second half.
    #[serde(default)]
    pub is_prominent: bool,
}

/// A message in transit.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageView {
    /// The message ID: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The identifier of the message's kind: `prepare`.
    pub kind: String,
    /// The display name of the message's kind.
    pub title: String,
    /// A description of the message's content.
    pub text: String,
    /// The proposed value that the message carries, if any.
    pub mark: Option<u32>,
    /// The message's label in the network drawing.
    #[serde(default)]
    pub label: MessageLabel,
    /// The send time, in microseconds.
    pub sent: u64,
    /// The arrival time, in microseconds.
    pub due: u64,
    /// True if the user is holding the message back.
    pub held: bool,
    /// True if the user has delayed the message.
    #[serde(default)]
    pub is_delayed: bool,
    /// The step that sent the message.
    pub sent_step: u32,
    /// True if a Byzantine process forged the message or sent it outside the protocol.
    pub forged: bool,
    /// The message's fields that can be forged, if its sender is Byzantine.
    pub parts: Vec<ForgeableField>,
    /// The other version of the message, if its sender is Byzantine and has one to tell.
    #[serde(default)]
    pub lie: Option<Lie>,
}

/// The other version of a Byzantine process's message.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lie {
    /// The action that tells it: `forge.0-3.request.4`.
    pub act: String,
    /// A description of its content.
    pub text: String,
    /// The proposed value that it carries, if any.
    pub mark: Option<u32>,
    /// Its label in the network drawing.
    pub label: MessageLabel,
}

/// The messages that were recently lost on one network link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LossView {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    pub count: u32,
    /// True if the user dropped all of them.
    pub is_dropped: bool,
    /// True if the latest one reached a receiver that was down.
    pub is_at_receiver: bool,
    /// The ID of the latest one.
    pub id: String,
    /// The display name of its kind.
    pub title: String,
    /// The proposed value that it carried, if any.
    pub mark: Option<u32>,
}

impl LossView {
    /// The maximum number of links whose losses a view lists.
    pub const MAX_LINKS: usize = 24;
}
