//! The script of a run: its length, its faults, its stops, and the cause of its violation.

use crate::{Focus, StepNote};
use serde::{Deserialize, Serialize};

/// The planned course of a run. It includes steps that have not been played yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScriptView {
    /// The last step of the script; 0 if the run has none. The run may continue after it.
    pub length: u32,
    /// The injected faults and repairs, in the order of their steps.
    pub faults: Vec<ScriptedFault>,
    /// The steps that have a caption, in order. A step has at most one stop.
    pub stops: Vec<Stop>,
    /// The first violation of a safety property, if the script or the steps so far contain one.
    pub violation: Option<ViolationView>,
    /// The liveness property of a program that is false when its run ends, unless the run has a
    /// violation.
    #[serde(default)]
    pub missed_goal: Option<ViolationView>,
    /// The notes that a figure's diagram writes at events. A step has at most one.
    #[serde(default)]
    pub points: Vec<EventNote>,
    /// If an injected bug needs a restart and the failure model forbids restarts: the value of the
    /// parameter `crashes` that allows them.
    pub allow_restarts: Option<String>,
    /// True if the user has changed the run since it was opened from a link.
    pub is_changed: bool,
    /// True if the run has exactly the settings and interventions of its built-in scenario.
    #[serde(default)]
    pub is_built_in: bool,
    /// True if no intervention follows the violation, as in a run that a search has found.
    #[serde(default)]
    pub is_counterexample: bool,
    /// The step of the user's last intervention up to the current step; 0 if there is none.
    #[serde(default)]
    pub intervened_at: u32,
    /// The what-ifs of the built-in scenario, unless the run differs from it.
    #[serde(default)]
    pub what_ifs: Vec<crate::link::what_if::WhatIf>,
    /// The picture that the built-in scenario names, unless the run differs from it.
    #[serde(default)]
    pub picture: Option<crate::presentation::ViewKind>,
    /// The IDs of the messages in flight that the coming chapter is not about; null if no chapter
    /// fades any at the current step.
    #[serde(default)]
    pub faded: Option<Vec<String>>,
    /// The ballot, term or view of the coming chapter, named like the `instance` of an arrow. At
    /// the result, that of the most important chapter.
    #[serde(default)]
    pub attempt: Option<String>,
}

impl ScriptView {
    /// Returns the violation, or else the missed goal.
    pub fn failure(&self) -> Option<&ViolationView> {
        self.violation.as_ref().or(self.missed_goal.as_ref())
    }

    /// Returns the what-ifs for a figure that ends at step `end`. They are compared with the
    /// scenario's outcome, so the figure must reach its last stop.
    pub fn what_ifs_until(&self, end: u32) -> &[crate::link::what_if::WhatIf] {
        let last = self.stops.iter().rfind(|stop| !stop.is_milestone);
        if end >= last.map_or(self.length, |stop| stop.step) { &self.what_ifs } else { &[] }
    }

    /// True if the run is a counterexample, and `step` is its last.
    pub fn ends_counterexample(&self, step: u32) -> bool {
        self.is_counterexample && self.violation.as_ref().is_some_and(|it| it.step == step)
    }

    /// Returns the stops other than chapters. They have letters, until a move has chapters.
    pub fn lettered_stops(&self) -> impl Iterator<Item = &Stop> {
        self.stops.iter().filter(|stop| !stop.is_milestone)
    }

    /// Returns the stops that are chapters.
    pub fn chapters(&self) -> impl Iterator<Item = (&Stop, &Chapter)> {
        self.stops.iter().filter_map(|stop| Some((stop, stop.chapter.as_ref()?)))
    }

    /// Returns the chapter at a step.
    pub fn chapter_at(&self, step: u32) -> Option<(&Stop, &Chapter)> {
        self.chapters().find(|(stop, _)| stop.step == step)
    }

    /// True if the letters belong to the chapters of the latest move, and not to the other stops.
    pub fn letters_chapters(&self) -> bool {
        let has_notes = self.stops.iter().any(|stop| stop.kind == StopKind::Note);

        // The causes of a violation keep their letters until a later move has chapters.
        let has_chapters = self.chapters().any(|(_, it)| it.is_latest || self.violation.is_none());
        has_chapters && (self.is_changed || !has_notes)
    }

    /// Returns the letter of the stop at a step. `None` if that stop is only a dot.
    pub fn letter_at(&self, step: u32) -> Option<char> {
        let index = if self.letters_chapters() {
            let mut latest = self.chapters().filter(|(_, chapter)| chapter.is_latest);
            latest.position(|(stop, _)| stop.step == step)
        } else {
            self.lettered_stops().position(|stop| stop.step == step)
        };
        index.map(Stop::letter)
    }

    /// Returns the stops with written captions, and those that explain the violation.
    pub fn captioned_stops(&self) -> impl Iterator<Item = &Stop> {
        let violation = self.violation.as_ref().map(|violation| violation.step);
        self.stops.iter().filter(move |stop| {
            (stop.kind != StopKind::Event || Some(stop.step) == violation)
                && !stop.caption.is_empty()
        })
    }

    /// Returns the index of the last stop at or before `step`.
    pub fn current_stop(&self, step: u32) -> Option<usize> {
        self.stops.iter().rposition(|stop| stop.step <= step)
    }

    /// Returns the first step after `step` that is the end of the script or a stop other than a
    /// chapter.
    pub fn next_pause(&self, step: u32) -> Option<u32> {
        let pauses = self.lettered_stops().map(|stop| stop.step).chain([self.length]);
        pauses.filter(|pause| *pause > step).min()
    }
}

/// A few words that point at an event of a diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventNote {
    pub step: u32,
    pub text: String,
    /// The step from which the note is shown. That of a cause waits for the violation.
    pub since: u32,
    /// True if the link's author wrote the text, which is then never markup.
    pub is_authors: bool,
}

/// An injected fault, or the repair of one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScriptedFault {
    pub step: u32,
    pub kind: FaultKind,
    /// A short description: `p3 crashes`.
    pub title: String,
}

/// The kind of a [`ScriptedFault`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum FaultKind {
    /// A process crashes or is paused.
    Crash,
    /// A process restarts or resumes, or network links are healed.
    Repair,
    /// Network links are cut or become unreliable.
    Network,
    /// A process becomes Byzantine.
    Byzantine,
}

/// A step of a run that has a caption.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Stop {
    pub step: u32,
    pub kind: StopKind,
    /// The process at which the step happens, if it is known.
    pub process: Option<u32>,
    /// A few words: `p0 wins term 2`.
    pub title: String,
    /// One or two sentences, or nothing. For a note: its whole text, which is never markup.
    pub caption: String,
    /// What the pictures highlight at this stop.
    #[serde(default)]
    pub focus: Focus,
    /// True if the stop is a chapter.
    #[serde(default)]
    pub is_milestone: bool,
    #[serde(default)]
    pub chapter: Option<Chapter>,
}

/// A stop between a move and its result, such as a timeout or an election. Its caption is its title
/// and its reason.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Chapter {
    /// Why it happens. Empty if the algorithm gives no reasons, or if they may be false in this run.
    pub reason: String,
    /// The numbers of its rules in the algorithm's list, from 1.
    pub rules: Vec<u32>,
    /// True if a Byzantine process breaks those rules.
    pub breaks_rule: bool,
    /// Identifiers of what the reason explains, which other chapters may share.
    pub kinds: Vec<String>,
    /// True if it follows the latest move.
    pub is_latest: bool,
}

impl Chapter {
    /// True if the chapter has a reason, for which playback holds.
    pub fn is_explained(&self) -> bool {
        !self.reason.is_empty()
    }
}

impl Stop {
    /// Creates a stop that is derived from the events of a run.
    pub fn event(step: u32, title: String, caption: String) -> Self {
        Self { step, kind: StopKind::Event, title, caption, ..Self::default() }
    }

    /// Returns the stop's caption, or its title if it has none.
    pub fn note(&self) -> StepNote {
        let text = if self.caption.is_empty() { &self.title } else { &self.caption };
        StepNote { step: self.step, text: text.clone() }
    }

    /// Returns the letter of the stop with this index. After `z` the letters repeat.
    pub fn letter(index: usize) -> char {
        char::from(b'a' + (index % 26) as u8)
    }
}

/// The origin of a [`Stop`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum StopKind {
    /// A caption of a built-in scenario.
    #[default]
    Caption,
    /// A note in the scenario URL.
    Note,
    /// A fault, or a step that leads to a violation.
    Event,
    /// A step that is the cause of a violation, such as each of two votes in one term.
    Cause,
}

/// A violation of a safety property, with its cause.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ViolationView {
    pub step: u32,
    /// The display name of the property.
    pub property: String,
    /// What has happened, as a clause: `two values are chosen`.
    #[serde(default)]
    pub title: String,
    /// The cause in a few words, if one is recognized: `p4 voted twice in term 1`.
    pub cause: Option<String>,
    /// An explanation of how the property came to be violated.
    pub explanation: String,
    /// The sentence about the violation, in the two parts that an outcome has.
    #[serde(default)]
    pub headline: String,
    #[serde(default)]
    pub reason: String,
    /// The values and source lines behind the violation, if the protocol is a user's program.
    #[serde(default)]
    pub data_flow: Option<DataFlow>,
}

/// The values that violate a property of a program, and the lines that they passed through.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DataFlow {
    /// The key lines, in the order in which they ran.
    pub lines: Vec<KeyLine>,
    /// The line at which the property failed, if the program defines the property.
    pub check: Option<KeyLine>,
    /// The variables on which the property's result depends.
    pub variables: Vec<ReadVariable>,
}

/// One execution of a source line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct KeyLine {
    pub step: u32,
    /// The line's number, counted from 1.
    pub line: u32,
    /// The line's source, without its indentation.
    pub code: String,
    /// The line's effect in a few words: `p0 creates (3, 1)`.
    pub text: String,
}

/// A variable of one process at a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadVariable {
    /// The process and the variable: `p0.committed`.
    pub name: String,
    pub value: String,
    /// The part of the value that violates the property.
    pub part: String,
    /// The step that last wrote the variable; null if it has its initial value.
    pub written: Option<u32>,
}
