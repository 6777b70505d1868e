//! Lessons, generated at build time from `www/lessons/` and fetched by the page on demand. Texts
//! are HTML, rendered from Markdown in which raw HTML is rejected.

use crate::Focus;
use crate::presentation::ViewKind;
use serde::{Deserialize, Serialize};

/// The list of all lessons.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonList {
    /// The lessons in reading order.
    pub lessons: Vec<LessonEntry>,
}

/// An entry of the lesson list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonEntry {
    /// The lesson's identifier in URLs.
    pub id: String,
    pub title: String,
    /// A one-sentence summary.
    pub about: String,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// The number of sections.
    pub beats: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lesson {
    /// The lesson's identifier in URLs.
    pub id: String,
    pub title: String,
    /// A one-sentence summary.
    pub about: String,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// The sections, in order.
    pub beats: Vec<LessonSection>,
}

/// One section of a lesson: a short text shown next to a live run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonSection {
    /// The section's name within the lesson.
    pub id: String,
    pub title: String,
    /// The scenario URL that the section opens; `None` to continue with the previous section's run.
    pub run: Option<String>,
    /// The step to which the run plays when the reader continues.
    pub until: Option<u32>,
    /// The actions, such as node failures, applied to the overlay network when the reader
    /// continues, separated by `;`.
    pub does: Option<String>,
    /// The node of the overlay network that is selected when the section begins.
    pub look: Option<u32>,
    /// The view that the section opens, and the steps that are highlighted once its run has played.
    #[serde(default)]
    pub focus: Focus,
    /// The other views that the text refers to.
    #[serde(default)]
    pub tabs: Vec<ViewKind>,
    /// The figure that takes the picture's place.
    #[serde(default)]
    pub figure: Option<ProofFigure>,
    /// The properties that the section's conditions name.
    #[serde(default)]
    pub properties: Vec<String>,
    /// The introductory text.
    pub text: String,
    /// A question to be answered before the run plays.
    pub prediction: Option<Prediction>,
    /// The text shown after the section's run has played or its actions were applied.
    pub then: Option<String>,
    /// A task for the reader.
    pub task: Option<LessonTask>,
    /// The text that invites the reader to take over the controls.
    pub yours: Option<String>,
}

impl LessonSection {
    /// Returns the steps that the section's texts link to, in ascending order.
    pub fn linked_steps(&self) -> Vec<u32> {
        let texts = [Some(&self.text), self.then.as_ref(), self.yours.as_ref()];
        let links = texts.into_iter().flatten().flat_map(|text| text.split("data-to=\"").skip(1));
        let mut steps: Vec<u32> =
            links.filter_map(|rest| rest.split('"').next()?.parse().ok()).collect();
        steps.sort_unstable();
        steps
    }

    /// True if the section plays its run or applies scripted actions.
    pub fn plays(&self) -> bool {
        self.until.is_some() || self.does.is_some()
    }

    /// True if the section asks the reader to change the run.
    pub fn is_hands_on(&self) -> bool {
        self.task.is_some() || self.yours.is_some()
    }
}

/// A static figure of the FLP proof.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProofFigure {
    /// The chain of initial configurations, one of which is bivalent.
    InitialConfigurations,
    /// The diamond of two steps of different processes.
    CommutingSteps,
    /// The contradiction that follows if a message cannot arrive without settling the value.
    CriticalStep,
}

/// A multiple-choice question about what the run will do.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Prediction {
    pub question: String,
    pub options: Vec<AnswerOption>,
}

/// An option of a multiple-choice question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerOption {
    pub text: String,
    /// True if this option is correct.
    pub right: bool,
    /// The feedback shown after this option is chosen.
    pub reveal: String,
}

/// A task in a lesson: goals that the reader must reach in a run. The engine checks them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonTask {
    /// The instructions.
    pub text: String,
    /// The conditions that must all hold at the same step.
    pub goals: Vec<TaskGoal>,
    /// A hint, shown on request.
    pub hint: String,
    /// The scenario URL of a run that solves the task.
    pub solution: String,
}

/// One condition of a task.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TaskGoal {
    pub condition: String,
    pub text: String,
}
