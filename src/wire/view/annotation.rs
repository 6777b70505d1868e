//! The labels and bars with which a protocol annotates the space-time diagram.

use serde::{Deserialize, Serialize};

/// The label of an event that matters. Events without one are drawn only if they lead to one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventLabel {
    /// The process on whose line the label lies.
    pub process: u32,
    /// A word or two, such as `votes X`. If it is empty, the event is drawn as a dot.
    pub text: String,
    /// The value that determines the label's colour.
    pub mark: Option<u32>,
    pub tone: LabelTone,
    /// A remark beside the label, which is drawn where it fits.
    pub note: Option<String>,
    /// An explanation of the text, for the diagram's key: `promises ballot 5`.
    pub meaning: Option<String>,
    /// The bar that begins or ends at this event.
    pub bar: Option<BarChange>,
    /// True if the label is dropped when the process has had the same one, as in a retransmission.
    pub repeats: bool,
    /// True if the event is left out when space is short, unless a verdict cites it.
    #[serde(default)]
    pub is_minor: bool,
    /// A title, if the event is a milestone: `p2 becomes leader`. A block's caption can name its step
    /// by it, and a protocol without moments takes its chapters from these.
    pub milestone: Option<String>,
    /// The label as a sentence, which the session moves to the end of the event's line.
    #[serde(skip)]
    pub sentence: Option<String>,
}

impl EventLabel {
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// Creates the label of an event that begins something, such as a request or a timeout.
    pub fn start(text: impl Into<String>) -> Self {
        Self { tone: LabelTone::Start, ..Self::new(text) }
    }

    /// Creates the label of a result, such as a decision.
    pub fn result(text: impl Into<String>) -> Self {
        Self { tone: LabelTone::Final, ..Self::new(text) }
    }

    pub fn fault(text: impl Into<String>) -> Self {
        Self { tone: LabelTone::Fault, ..Self::new(text) }
    }

    pub fn with_mark(self, mark: impl Into<Option<u32>>) -> Self {
        Self { mark: mark.into(), ..self }
    }

    /// Gives the label the colour that a term or ballot has in a replicated log.
    pub fn with_term(self, term: u32) -> Self {
        self.with_mark(term.checked_sub(1).map(|nth| [3, 1, 2, 4][nth as usize % 4]))
    }

    pub fn with_note(self, note: String) -> Self {
        Self { note: Some(note), ..self }
    }

    pub fn with_meaning(self, meaning: String) -> Self {
        Self { meaning: Some(meaning), ..self }
    }

    pub fn with_milestone(self, title: String) -> Self {
        Self { milestone: Some(title), ..self }
    }

    pub fn minor(self) -> Self {
        Self { is_minor: true, ..self }
    }

    pub fn repeating(self) -> Self {
        Self { repeats: true, ..self }
    }

    /// Begins a bar in the label's colour, which replaces the process's current one.
    pub fn opening(self, tone: BarTone, text: impl Into<String>) -> Self {
        Self { bar: Some(BarChange::Open(tone, text.into())), ..self }
    }

    /// Ends the bar of an operation, which takes the label's colour and this text.
    pub fn returning(self, text: String) -> Self {
        Self { bar: Some(BarChange::Return(text)), ..self }
    }

    /// True for the invocation or the response of an operation, which its bar shows.
    pub fn is_operation(&self) -> bool {
        matches!(self.bar, Some(BarChange::Open(BarTone::Operation, _) | BarChange::Return(_)))
    }

    pub fn closing(self) -> Self {
        Self { bar: Some(BarChange::Close), ..self }
    }
}

/// The emphasis of a label.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum LabelTone {
    #[default]
    Plain,
    /// The beginning of something, such as a request or a timeout.
    Start,
    /// A result, such as a decision.
    Final,
    Fault,
    /// A timestamp, which is drawn large.
    Clock,
}

/// The beginning or end of a bar on a process's line. A crash ends a bar too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum BarChange {
    /// Begins a bar with a text, which may be empty.
    Open(BarTone, String),
    Close,
    /// Ends an operation's bar, and replaces its text by one with the result.
    Return(String),
}

/// The state that a bar stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum BarTone {
    /// The process waits, as for a lock or a decision.
    Waiting,
    /// A client's operation, from its invocation to its response.
    Operation,
    /// The process holds a resource.
    Holding,
    /// The process's state is wrong.
    Error,
    /// The process stores a value. This bar colours the line itself, and only another value ends it.
    Value,
}

/// The way in which the diagram treats a message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ArrowLabel {
    /// The text on the arrow, if it needs one.
    pub text: Option<String>,
    /// The name of the ballot, term or slot that the message belongs to. Replies of one kind and
    /// instance end at one point, where they complete a quorum.
    pub instance: Option<String>,
    /// True for an acknowledgement or a heartbeat, which is drawn only as the cause of an event.
    pub is_minor: bool,
    /// True if the message carries only a value, whose name in a figure replaces the text.
    #[serde(default)]
    pub is_value: bool,
    /// True if the text is the sender's timestamp.
    #[serde(default)]
    pub is_timestamp: bool,
    /// True for the reply to a call, which is dashed.
    #[serde(default)]
    pub is_reply: bool,
}

impl ArrowLabel {
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: Some(text.into()), ..Self::default() }
    }

    pub fn timestamp(timestamp: impl ToString) -> Self {
        Self { is_timestamp: true, ..Self::new(timestamp.to_string()) }
    }

    pub fn in_instance(self, instance: impl ToString) -> Self {
        Self { instance: Some(instance.to_string()), ..self }
    }

    pub fn minor(self) -> Self {
        Self { is_minor: true, ..self }
    }
}
