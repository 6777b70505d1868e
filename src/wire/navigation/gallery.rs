//! The list of protocols and their built-in scenarios.

use crate::view::status::VerdictStatus;
use serde::{Deserialize, Serialize};

/// All protocols and their scenarios.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Gallery {
    /// The scenarios recommended for newcomers: (protocol, scenario).
    pub start: Vec<(String, String)>,
    /// The protocols, including the small overlays that run on the common engine.
    pub protocols: Vec<ProtocolView>,
    /// The large overlay networks and their scenarios.
    pub overlays: Vec<ProtocolView>,
    /// The built-in histories of operations, listed like the scenarios of a protocol.
    pub histories: ProtocolView,
    /// The topics by which the gallery can be searched.
    pub subjects: Vec<SearchTopic>,
}

/// A topic in the gallery's search index.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchTopic {
    /// The topic's names and abbreviations in both languages, in lower case.
    pub names: Vec<String>,
    /// The runs that illustrate the topic: protocol names, or `protocol/scenario`.
    pub runs: Vec<String>,
    /// The names of the lessons about the topic.
    pub lessons: Vec<String>,
    /// If the gallery does not cover the topic: a note that says so and names the closest match.
    pub missing: Option<String>,
}

impl Gallery {
    /// Returns one entry for each protocol, the histories, and each overlay network. An overlay's
    /// entry has only its large scenarios; [`Self::scenarios`] returns all of them.
    pub fn all(&self) -> impl Iterator<Item = &ProtocolView> {
        let is_overlay = |name: &str| self.overlays.iter().any(|it| it.name == name);
        let protocols = self.protocols.iter().filter(move |it| !is_overlay(&it.name));
        protocols.chain([&self.histories]).chain(&self.overlays)
    }

    /// Returns the scenarios of an algorithm. An overlay's small runs come before its large networks.
    pub fn scenarios(&self, name: &str) -> Vec<&ScenarioView> {
        let all = self.protocols.iter().chain([&self.histories]).chain(&self.overlays);
        all.filter(|it| it.name == name).flat_map(|it| &it.scenarios).collect()
    }
}

/// One protocol of the gallery.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProtocolView {
    /// The protocol's identifier in URLs.
    pub name: String,
    /// The display name.
    pub title: String,
    /// The protocol's purpose, in a sentence.
    pub about: String,
    /// The paper that the implementation follows.
    pub paper: String,
    /// The protocol's built-in scenarios.
    pub scenarios: Vec<ScenarioView>,
    /// The protocol's papers, as entries in the timeline of distributed computing.
    pub milestones: Vec<MilestoneView>,
    /// The URL of an exercise: the protocol as a user-written program with one idea left out.
    pub exercise: Option<String>,
}

/// A paper in the timeline of distributed computing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MilestoneView {
    pub year: u32,
    /// The paper's question or result, in one sentence.
    pub idea: String,
    /// The paper's authors and title.
    pub paper: String,
    /// The lesson or run that illustrates the paper.
    pub play: MilestoneTarget,
}

/// The lesson or scenario that illustrates a paper in the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum MilestoneTarget {
    /// A lesson, given by its name.
    Lesson(String),
    /// A run, overlay network or history, given by its URL.
    Link(String),
}

/// One scenario of the gallery.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScenarioView {
    /// The scenario's identifier.
    pub name: String,
    /// The display name.
    pub title: String,
    /// A one-sentence description.
    pub about: String,
    /// The idea that the scenario illustrates.
    pub idea: String,
    /// The URL fragment, including `#`, that opens the scenario at its first step.
    pub link: String,
    /// The step at which the expected verdicts hold.
    pub until: u32,
    /// The verdicts expected at step `until`.
    pub expect: Vec<ExpectedVerdict>,
    /// The injected bugs that are enabled: (parameter, value), as written in a scenario URL.
    pub broken: Vec<(String, String)>,
}

/// The expected verdict on a property.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExpectedVerdict {
    /// The property's name in scripts.
    #[serde(rename = "lane")]
    pub property: String,
    /// The property's display name.
    pub title: String,
    pub verdict: VerdictStatus,
}
