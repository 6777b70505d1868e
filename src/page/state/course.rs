//! The open lesson, question and worksheet.

use super::question::{Asked, Start};
use super::reading::{self, Reading};
use super::worksheet::Working;
use bivalent_wire::{Lesson, Shared};
use std::collections::BTreeMap;

/// The course material that is open beside the document.
#[derive(Clone, PartialEq)]
pub struct CourseState {
    /// The lesson that is open.
    pub reading: Option<Reading>,
    /// What the link asks that was opened.
    pub asked: Option<Asked>,
    /// The worksheet to which that belongs.
    pub working: Option<Working>,
}

/// A change of the [`CourseState`].
pub enum CourseAction {
    /// A lesson is to be read, or none any more.
    Read(Option<Reading>),
    /// The lesson that is to be read has come, and what was answered in it before, by beat.
    Lesson(Shared<Lesson>, BTreeMap<usize, usize>),
    /// Another beat of it is to be read.
    Turn(usize),
    /// The question of its beat was answered, or is to be asked again.
    Answer(Option<usize>),
    /// The link asks this, or nothing any more.
    Ask(Option<Asked>),
    /// The engine has opened this link of a question.
    Started(String, Start),
    /// What the link asks was answered: the places of the answers, and what was typed.
    Reply(Vec<usize>, String),
    /// The task of a link was solved by a run.
    Solve { task: String, way: String },
    /// A worksheet is worked on, or none any more.
    Work(Option<Working>),
    /// Another tab has changed the stored progress.
    ReloadProgress,
}

impl CourseState {
    /// Creates the initial state, with the lesson that the URL names.
    pub(super) fn from_url() -> Self {
        Self { reading: reading::asked(), asked: None, working: None }
    }

    /// Whether the link's question still waits for its answer.
    pub fn awaits_answer(&self) -> bool {
        self.asked.as_ref().is_some_and(Asked::waits)
    }

    /// Whether a lesson asks for a prediction that is still to be made.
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
