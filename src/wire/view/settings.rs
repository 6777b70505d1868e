//! Views of a run's parameters, inputs and program.

use crate::words::{Language, Phrase, percent};
use crate::{phrase, say};
use serde::{Deserialize, Serialize};

/// A parameter of the `set` command that starts a run without interventions. Its value lists the
/// parameters to change: `n=6&clients=2`.
pub const CLEAN_RUN: &str = "clean-run";

/// PBFT's parameter for the number of its `n` processes that are clients.
pub const CLIENTS: &str = "clients";

/// The group under which a parameter is listed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ParameterGroup {
    /// The most frequently changed parameters, of any topic.
    Basics,
    #[default]
    Algorithm,
    Lookups,
    Network,
    Timing,
    Failures,
    Churn,
}

impl ParameterGroup {
    /// All groups, in display order.
    pub const ALL: [Self; 7] = [
        Self::Basics,
        Self::Algorithm,
        Self::Lookups,
        Self::Network,
        Self::Timing,
        Self::Failures,
        Self::Churn,
    ];

    /// Returns the display name.
    pub const fn title(self) -> Phrase {
        match self {
            Self::Basics => phrase!("Basics", "基本设置"),
            Self::Algorithm => phrase!("Algorithm options", "算法选项"),
            Self::Lookups => phrase!("Lookups", "查找"),
            Self::Network => phrase!("Network", "网络"),
            Self::Timing => phrase!("Timing", "时间"),
            Self::Failures => phrase!("Failures", "故障"),
            Self::Churn => phrase!("Churn and load", "节点扰动与负载"),
        }
    }
}

/// The editable program that the processes run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProgramView {
    pub source: String,
    /// The errors that prevent the program from running.
    #[serde(rename = "mistakes")]
    pub diagnostics: Vec<DiagnosticView>,
    /// Probable errors that do not prevent the program from running.
    #[serde(default)]
    pub warnings: Vec<DiagnosticView>,
    /// The line of a warning that withholds the tick, such as a difference from Python.
    #[serde(default)]
    pub difference_line: Option<u32>,
    /// The first and last line (from 1) that the last step executed.
    pub ran: Option<(u32, u32)>,
    /// True if the program assumes that no process crashes.
    #[serde(default)]
    pub rules_out_crashes: bool,
}

/// An error or warning in a user-written program.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DiagnosticView {
    /// The line, counted from 1.
    pub line: u32,
    /// The column in characters, counted from 1.
    pub column: u32,
    /// The message, with a suggested fix.
    pub text: String,
}

/// A parameter of the scenario.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ParameterView {
    /// The parameter's key in scenario URLs.
    pub name: String,
    /// The display name.
    pub title: String,
    /// A description of the parameter's effect.
    pub help: String,
    pub group: ParameterGroup,
    /// The parameter's current value, as written in a scenario URL.
    pub value: String,
    /// The parameter's default value.
    pub usual: String,
    /// The allowed values: (value in URLs, display name). Empty for a numeric parameter.
    pub options: Vec<(String, String)>,
    /// True for an on/off parameter; `options` then has its two values, off first.
    pub flag: bool,
    /// The minimum value of a numeric parameter.
    pub low: u64,
    /// The maximum value of a numeric parameter.
    pub high: u64,
    /// True if the number is in thousandths. It is displayed and typed as a percentage.
    pub per_mille: bool,
    /// True if the parameter's value is free text.
    pub text: bool,
}

impl ParameterView {
    /// Formats the parameter with a value for display: `title: value`.
    pub fn set_to(&self, value: &str, language: Language) -> String {
        let title = &self.title;
        let value = self.words(value);
        say!(language, "{title}: {value}", "{title}：{value}")
    }

    /// Formats a value of this parameter for display.
    pub fn words(&self, value: &str) -> String {
        let option = self.options.iter().find(|(name, _)| name == value);
        match (option, value.parse::<u64>()) {
            (Some((_, words)), _) => words.clone(),
            (None, Ok(thousandths)) if self.per_mille => format!("{}%", percent(thousandths)),
            _ => value.to_owned(),
        }
    }
}

/// A kind of client request that a process accepts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InputView {
    /// The request's identifier in scenario URLs: `propose`.
    pub name: String,
    /// The display name.
    pub title: String,
    /// The label of the request's argument, if it takes one.
    pub number: Option<String>,
    /// The maximum value of the request's argument.
    pub high: u32,
    /// True if the request's argument is a process.
    pub is_process: bool,
    /// True if the request's argument is a key, written in the base of the overlay's identifiers.
    #[serde(default)]
    pub is_key: bool,
    /// The argument that a form proposes. If it can, it differs from those of earlier requests.
    #[serde(default)]
    pub proposed: u32,
    /// The arguments that have names, with `proposed` last. Empty if the argument is a number.
    #[serde(default)]
    pub choices: Vec<(u32, String)>,
}

impl InputView {
    /// True if the request makes the process take a step without sending anything.
    pub fn is_internal_event(&self) -> bool {
        self.number.is_none() && self.name == "event"
    }

    /// True if the request makes the process send a message to the process in its argument.
    pub fn is_send(&self) -> bool {
        self.is_process && self.name == "send"
    }
}
