//! Lessons, generated at build time from `www/lessons/` and fetched by the page on demand. Texts
//! are HTML, rendered from Markdown in which raw HTML is rejected.

use crate::Focus;
use crate::compact::CompactSort;
use crate::presentation::ViewKind;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// An entry of the lesson list. It leaves out the opening and the closing, which earn no tick.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonEntry {
    /// The lesson's identifier in URLs.
    pub id: String,
    pub title: String,
    /// A one-sentence summary.
    pub about: String,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// The number of sections in the first chapter.
    pub core: u32,
    /// The [names](LessonSection::names) of each section.
    pub names: Vec<Vec<String>>,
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
    #[serde(rename = "beats")]
    pub sections: Vec<LessonSection>,
    /// The names of the sections that the numbers in old addresses lead to. Empty if no section has
    /// moved.
    pub numbered: Vec<String>,
}

impl Lesson {
    /// Returns the index of the section that an address calls `beat`: one of its names, or a number
    /// from 1. Anything else is the beginning.
    pub fn position(&self, section: &str) -> usize {
        let named =
            |name: &str| self.sections.iter().position(|it| it.names().any(|it| it == name));
        if let Some(index) = named(section) {
            return index;
        }

        let Ok(number @ 2..) = section.parse::<usize>() else { return 0 };
        match self.numbered.get(number - 1).or(self.numbered.last()) {
            Some(name) => named(name).unwrap_or(0),
            None => number.min(self.sections.len()).saturating_sub(1),
        }
    }

    /// Returns the indexes of the sections in the chapter that contains `section`.
    pub fn chapter_of(&self, section: usize) -> Range<usize> {
        let count = self.sections.len();
        let starts = || (0..count).filter(|index| self.sections[*index].chapter.is_some());
        let start = starts().rfind(|start| *start <= section).unwrap_or(0);
        start..starts().find(|start| *start > section).unwrap_or(count)
    }

    /// Returns the number of section `beat` within its chapter, from 1, and the chapter's highest
    /// number. An opening or a closing does not count.
    pub fn numbering(&self, section: usize) -> (usize, usize) {
        let count = |all: &[LessonSection]| all.iter().filter(|it| it.role.is_none()).count();
        let chapter = self.chapter_of(section);
        (count(&self.sections[chapter.start..section]) + 1, count(&self.sections[chapter]))
    }
}

/// One section of a lesson: a short text shown next to a live run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonSection {
    /// The section's name within the lesson.
    pub id: String,
    pub title: String,
    /// The title of the chapter that the section starts.
    pub chapter: Option<String>,
    pub role: Option<SectionRole>,
    /// The names of deleted sections, whose addresses and ticks lead to this one.
    pub replaces: Vec<String>,
    /// The challenge that supplies the run, the task and the verdict.
    pub challenge: Option<SectionChallenge>,
    /// The keys of the rules that appear after the first move in the challenge.
    pub rules: Vec<String>,
    /// True if the moves of a guided challenge get no captions, because those use later terms.
    pub hides_captions: bool,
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
    pub focus: Focus,
    /// The other views that the text refers to.
    pub tabs: Vec<ViewKind>,
    /// The figure that takes the picture's place.
    pub figure: Option<ProofFigure>,
    /// The name of the ready-made comparison below the text.
    pub comparison: Option<String>,
    /// The properties that the section's conditions name.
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
    /// Returns the name, and then those of the sections that this one replaces.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.id).chain(&self.replaces).map(String::as_str)
    }

    /// Returns the steps that the section's texts link to, in ascending order.
    pub fn linked_steps(&self) -> Vec<u32> {
        let texts = [Some(&self.text), self.then.as_ref(), self.yours.as_ref()];
        let mut steps: Vec<u32> = texts.into_iter().flatten().flat_map(|it| steps_in(it)).collect();
        steps.compact_sort();
        steps
    }

    /// Returns the part of `then` that a run at `step` has reached: up to the last paragraph that
    /// links to steps, none of them later.
    pub fn then_up_to(&self, step: u32) -> &str {
        let then = self.then.as_deref().unwrap_or_default();
        let (mut end, mut reached) = (0, 0);
        for paragraph in then.split_inclusive("</p>") {
            end += paragraph.len();
            match steps_in(paragraph).max() {
                Some(last) if last > step => break,
                Some(_) => reached = end,
                None => {}
            }
        }
        &then[..reached]
    }

    /// Returns the indexes of the prediction's options, in the order in which they are shown.
    ///
    /// Authors tend to put the right answer in the same place. The file's order must stay, because
    /// stored answers are indexes.
    pub fn answer_order(&self) -> Vec<usize> {
        let count = self.prediction.as_ref().map_or(0, |prediction| prediction.options.len());
        let mix = |hash: u32, byte: u8| hash.wrapping_mul(31).wrapping_add(u32::from(byte));
        let mut seed = self.id.bytes().fold(0, mix) as usize;

        let mut order: Vec<usize> = (0..count).collect();
        for last in (1..count).rev() {
            order.swap(last, seed % (last + 1));
            seed /= last + 1;
        }
        order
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

/// Returns the steps that generated HTML links to.
fn steps_in(html: &str) -> impl Iterator<Item = u32> {
    html.split("data-to=\"").skip(1).filter_map(|rest| rest.split('"').next()?.parse().ok())
}

/// A comparison as SVG. Each theme has a picture with two columns, and one for phones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparisonPictures {
    pub description: String,
    pub light: [String; 2],
    pub dark: [String; 2],
}

/// The role of a section that frames a chapter. Such a section has no number, and earns no tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SectionRole {
    /// Poses the lesson's problem beside a picture.
    Opening,
    /// Answers that problem, asks a question or sums up the lesson. It has a picture only if it
    /// has its own run.
    Closing,
}

/// The challenge of a section, with its place in a ladder.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SectionChallenge {
    pub name: String,
    pub ladder: String,
    pub index: u32,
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
