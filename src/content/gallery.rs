//! The formats of the search topics and the example histories.

use crate::file::{Content, LinkText, Text, check_names};
use crate::rust::{option, slice};
use serde::Deserialize;

/// The file of search topics. It becomes a `&[Topic]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topics {
    #[serde(rename = "topic")]
    all: Vec<Topic>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Topic {
    /// Search terms in lower case, in both languages.
    names: Vec<String>,
    /// The runs that the terms find, such as `raft` or `raft/figure-8`.
    #[serde(default)]
    runs: Vec<String>,
    #[serde(default)]
    lessons: Vec<String>,
    /// The text for a topic that the app does not cover.
    missing: Option<Text>,
}

impl Content for Topics {
    fn validate(&self) -> Result<(), String> {
        let mut names = self.all.iter().flat_map(|topic| &topic.names);
        match names.find(|name| name.to_lowercase() != **name) {
            Some(name) => Err(format!("the name `{name}` must be in lower case")),
            None => Ok(()),
        }
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|Topic { names, runs, lessons, missing }| {
            let missing = option(missing.as_ref());
            format!(
                "Topic {{ names: &{names:?}, runs: &{runs:?}, lessons: &{lessons:?}, \
                 missing: {missing} }}"
            )
        }))
    }
}

/// The file of example histories. It becomes a `&[BuiltInHistory]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Histories {
    #[serde(rename = "history")]
    pub all: Vec<History>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct History {
    pub name: String,
    pub title: Text,
    pub about: Text,
    /// The operations, as in the `ops` of a link.
    pub operations: LinkText,
    pub linearizable: bool,
    pub sequential: bool,
    #[serde(rename = "what-if")]
    pub what_if: Option<OtherHistory>,
}

/// An alternative to an example history.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OtherHistory {
    pub question: Text,
    /// The number of operations that start before the first difference.
    pub fork: u32,
    pub operations: LinkText,
}

impl Content for Histories {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|history| &history.name))
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|history| {
            let History { name, title, about, operations, linearizable, sequential, what_if } =
                history;
            let to_rust = |it: &OtherHistory| {
                format!("({}, {}, {:?})", it.question, it.fork, it.operations.0)
            };
            let what_if = option(what_if.as_ref().map(to_rust));
            format!(
                "BuiltInHistory {{ name: {name:?}, title: {title}, about: {about}, \
                 operations: {:?}, expected: [{linearizable}, {sequential}], what_if: {what_if} }}",
                operations.0
            )
        }))
    }
}
