//! The values that the diagram of a program shows on its lines and arrows.

use super::status::ProcessStatus;
use serde::{Deserialize, Serialize};

/// The bands, arrow labels and timers of a program's run. Each list is in the order of steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ValueBands {
    /// The last step that the lists cover.
    pub last: u32,
    pub segments: Vec<BandSegment>,
    pub messages: Vec<MessageTokens>,
    pub timers: Vec<TimerMark>,
    pub failure: Option<BandFailure>,
}

impl ValueBands {
    /// The number of messages up to which a figure draws and labels them all.
    pub const FEW_MESSAGES: usize = 15;

    /// Returns the label of a message. A forgery has the ID of its original, but a later step.
    pub fn message(&self, id: &str, sent_step: u32) -> Option<&MessageTokens> {
        let later = &self.messages[self.messages.partition_point(|it| it.step < sent_step)..];
        later.iter().take_while(|it| it.step == sent_step).filter(|it| it.id == id).last()
    }
}

/// The state of a process from one step until its next segment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BandSegment {
    pub step: u32,
    pub process: u32,
    pub status: ProcessStatus,
    /// The text; empty if the band ends here.
    pub tokens: Vec<BandToken>,
    /// The colour of the band's newest value.
    pub colour: Option<u32>,
    /// True if the failed property has read this state.
    pub is_outlined: bool,
}

/// A word or a cell of a band or of an arrow's label.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BandToken {
    pub text: String,
    pub form: TokenForm,
    pub colour: Option<u32>,
    /// The index of the variable that the token belongs to.
    pub variable: Option<u32>,
    pub change: Option<TokenChange>,
    /// True for a variable that the property does not read, and for a message's second argument.
    pub is_secondary: bool,
}

impl BandToken {
    pub fn new(form: TokenForm, text: impl Into<String>) -> Self {
        Self { text: text.into(), form, ..Self::default() }
    }

    /// True if the label of an arrow has the duration of a slow message.
    pub fn has_duration(label: &[Self]) -> bool {
        label.iter().any(|token| token.form == TokenForm::Clock)
    }

    /// Returns the colour of some tokens, if they have exactly one.
    pub fn single_colour(tokens: &[Self]) -> Option<u32> {
        let mut colours = tokens.iter().filter_map(|token| token.colour);
        colours.next().filter(|first| colours.all(|other| other == *first))
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum TokenForm {
    #[default]
    Value,
    /// The name of a variable or an argument.
    Name,
    /// An item of a collection.
    Cell,
    /// The symbol of a leader.
    Crown,
    /// The symbol of a timer, or of the duration of a slow message.
    Clock,
}

/// The difference between a token and the previous segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum TokenChange {
    Added,
    Removed,
}

/// The label of a message's arrow: its kind, up to two arguments, and its duration if it is slow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageTokens {
    pub id: String,
    /// The step that sent, duplicated or forged the message.
    pub step: u32,
    pub tokens: Vec<BandToken>,
    /// True if a figure draws the message even if it never arrives: the run is short, it is slow, or
    /// it carries a coloured value to a process that takes part in the failure.
    pub is_relevant: bool,
}

/// A timer that fires, or that a crash cancels.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TimerMark {
    pub step: u32,
    pub name: String,
    pub is_cancelled: bool,
    /// True if it fires and changes a variable, which need not be one that a band shows.
    #[serde(default)]
    pub changes_variable: bool,
}

/// The violation of a safety property, or the end of a run in which a liveness property is false.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BandFailure {
    pub step: u32,
    /// The property's name in scripts.
    pub property: String,
    pub is_liveness: bool,
    /// The processes whose states make the property false; empty if its witness steps say more.
    pub processes: Vec<u32>,
}
