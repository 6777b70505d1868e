//! The open lesson, question and worksheet.

use super::question::{Asked, Start};
use super::reading::{self, Reading};
use super::worksheet::Working;
use bivalent_wire::{Lesson, Shared};
use std::collections::BTreeMap;

/// The course material that is open beside the document.
#[derive(Clone, PartialEq)]
pub struct CourseState {
    pub reading: Option<Reading>,
    /// The question or task of the opened link.
    pub asked: Option<Asked>,
    /// The worksheet that contains the open question.
    pub working: Option<Working>,
}

/// A change of the [`CourseState`].
pub enum CourseAction {
    /// Opens a lesson. `None` closes it.
    Read(Option<Reading>),
    /// Stores the loaded lesson and its saved answers, by beat index.
    Lesson(Shared<Lesson>, BTreeMap<usize, usize>),
    /// Goes to the beat with this index.
    Turn(usize),
    /// Answers the current beat's question. `None` resets it.
    Answer(Option<usize>),
    /// Sets or clears the question of the opened link.
    Ask(Option<Asked>),
    /// Records the initial state of the question with this link, once the engine has opened it.
    Started(String, Start),
    /// Answers the link's question with option indices and typed text.
    Reply(Vec<usize>, String),
    /// Records that a run solved a task. Both are given as links.
    Solve { task: String, way: String },
    /// Opens a worksheet. `None` closes it.
    Work(Option<Working>),
    /// Another tab has changed the stored progress.
    ReloadProgress,
}

impl CourseState {
    /// Creates the initial state, with the lesson that the URL names.
    pub(super) fn from_url() -> Self {
        Self { reading: reading::asked(), asked: None, working: None }
    }

    /// Returns true if the link's question is unanswered.
    pub fn awaits_answer(&self) -> bool {
        self.asked.as_ref().is_some_and(Asked::waits)
    }

    /// Returns true if the current beat asks for a prediction that has not been made, or the lesson
    /// is still loading.
    pub fn awaits_prediction(&self) -> bool {
        self.reading.as_ref().is_some_and(|reading| {
            let lesson = reading.lesson.as_ref();
            let beat = lesson.and_then(|lesson| lesson.beats.get(reading.beat));
            beat.is_none_or(|beat| beat.prediction.is_some()) && reading.answer().is_none()
        })
    }

    pub(super) fn apply(&mut self, action: CourseAction) {
        match action {
            CourseAction::Read(reading) => self.reading = reading,
            CourseAction::Lesson(lesson, answers) => {
                if let Some(reading) = &mut self.reading {
                    reading.lesson = Some(lesson);
                    reading.answers = answers;
                }
            }
            CourseAction::Turn(beat) => self.reading.iter_mut().for_each(|open| open.beat = beat),
            CourseAction::Answer(answer) => self.answer(answer),
            CourseAction::Ask(asked) => self.asked = asked,
            CourseAction::Started(link, start) => self.start(&link, start),
            CourseAction::Reply(chosen, typed) => self.reply(chosen, typed),
            CourseAction::Solve { task, way } => self.solve(&task, way),
            CourseAction::Work(working) => self.working = working,
            CourseAction::ReloadProgress => self.working.iter_mut().for_each(Working::reload),
        }
    }

    fn answer(&mut self, answer: Option<usize>) {
        if let Some(reading) = &mut self.reading {
            match answer {
                Some(answer) => reading.answers.insert(reading.beat, answer),
                None => reading.answers.remove(&reading.beat),
            };
        }
    }

    fn start(&mut self, link: &str, start: Start) {
        if let Some(asked) = self.asked.as_mut().filter(|asked| asked.opened == link) {
            asked.start = Some(start);
        }
    }

    fn reply(&mut self, chosen: Vec<usize>, typed: String) {
        if let Some(asked) = &mut self.asked {
            (asked.answer, asked.typed) = (Some(chosen), typed);
            if let Some(working) = &mut self.working {
                working.finish(&asked.link, &asked.link, asked.given());
            }
        }
    }

    fn solve(&mut self, task: &str, way: String) {
        let asked = self.asked.as_mut().filter(|it| it.link == task && it.solved.is_none());
        if let Some(asked) = asked {
            if let Some(working) = &mut self.working {
                working.finish(task, &way, String::new());
            }
            asked.solved = Some(way);
        }
    }
}
