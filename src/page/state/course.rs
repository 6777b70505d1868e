//! The open lesson, question and worksheet.

use super::progress::{self, TaskSolution};
use super::question::{OpenQuestion, QuestionStart};
use super::reading::{OpenLesson, SectionProgress};
use super::worksheet::OpenWorksheet;
use bivalent_wire::{IdentityRc, Lesson};
use std::collections::BTreeMap;

/// The lesson, question and worksheet that are currently open.
#[derive(Clone, Default, PartialEq)]
pub struct CourseState {
    pub open_lesson: Option<OpenLesson>,
    /// The question or task contained in the opened URL.
    pub open_question: Option<OpenQuestion>,
    /// The worksheet that contains the open question.
    pub open_worksheet: Option<OpenWorksheet>,
}

/// A change of the [`CourseState`].
pub enum CourseAction {
    /// Opens a lesson. Entering another screen closes it.
    SetLesson(OpenLesson),
    /// Changes the progress within the current lesson section.
    Progress(fn(&mut SectionProgress)),
    /// Stores the loaded lesson and its saved answers, by section index.
    LessonLoaded(IdentityRc<Lesson>, BTreeMap<usize, usize>),
    /// Goes to the lesson section with this index.
    GoToBeat(usize),
    /// Answers the current lesson section's question. `None` resets it.
    AnswerBeat(Option<usize>),
    /// Sets or clears the question contained in the opened URL.
    SetQuestion(Option<Box<OpenQuestion>>),
    /// Records the initial state of the question with this URL, once the engine has opened it.
    QuestionStarted(String, QuestionStart),
    /// Answers the open question with option indices and typed text.
    AnswerQuestion(Vec<usize>, String),
    /// Records that a run solved a task. Both are given as URLs.
    Solve { task: String, run_link: String },
    /// Records that the grader has refused the open program. `refuted` is its URL if the search did.
    Refuse { refuted: Option<String> },
    /// Records whether the text in the editor of the open task has errors.
    SetProgramErrors(bool),
    /// Opens a worksheet. `None` closes it.
    SetWorksheet(Option<OpenWorksheet>),
    /// Reloads the stored solutions after another tab has changed them.
    ReloadProgress,
}

impl CourseState {
    /// Returns true if a question is open and the user has not answered it yet.
    pub fn has_unanswered_question(&self) -> bool {
        self.open_question.as_ref().is_some_and(OpenQuestion::is_unanswered)
    }

    /// Returns true if the current lesson section asks the user for a prediction that has not been
    /// made, or the lesson is still loading.
    pub fn awaits_prediction(&self) -> bool {
        self.open_lesson.as_ref().is_some_and(OpenLesson::awaits_prediction)
    }

    /// Returns true if the lesson's section or the exercise sets a task.
    pub fn has_task(&self) -> bool {
        match &self.open_lesson {
            Some(reading) => reading.section().is_some_and(|section| section.task.is_some()),
            None => self.open_question.as_ref().and_then(OpenQuestion::restrictions).is_some(),
        }
    }

    pub fn is_task_solved(&self) -> bool {
        match &self.open_lesson {
            Some(reading) => reading.progress.is_solved,
            None => self.open_question.as_ref().is_some_and(|asked| asked.solved.is_some()),
        }
    }

    /// Returns the stops of a run that opened at step `start`. An exercise has only that one.
    pub fn stops(&self, start: u32) -> Vec<u32> {
        self.open_lesson.as_ref().map_or_else(|| vec![start], |reading| reading.stops(start))
    }

    pub(super) fn apply(&mut self, action: CourseAction) {
        match action {
            CourseAction::SetLesson(reading) => self.open_lesson = Some(reading),
            CourseAction::Progress(change) => {
                self.open_lesson.iter_mut().for_each(|reading| change(&mut reading.progress))
            }
            CourseAction::LessonLoaded(lesson, answers) => {
                if let Some(reading) = &mut self.open_lesson {
                    reading.section = reading.section.min(lesson.sections.len().saturating_sub(1));
                    reading.lesson = Some(lesson);
                    reading.answers = answers;
                }
            }
            CourseAction::GoToBeat(section) => {
                if let Some(reading) = &mut self.open_lesson {
                    reading.section = section;
                    reading.progress = SectionProgress::default();
                }
            }
            CourseAction::AnswerBeat(answer) => self.answer_beat(answer),
            CourseAction::SetQuestion(asked) => {
                self.open_question = asked.map(|question| *question)
            }
            CourseAction::QuestionStarted(link, start) => self.set_question_start(&link, start),
            CourseAction::AnswerQuestion(chosen, typed) => self.answer_question(chosen, typed),
            CourseAction::Solve { task, run_link } => self.solve(&task, run_link),
            CourseAction::Refuse { refuted } => {
                if let Some(asked) = &mut self.open_question {
                    (asked.solved, asked.refuted) = (None, refuted);
                }
            }
            CourseAction::SetProgramErrors(has_errors) => {
                self.open_question.iter_mut().for_each(|it| it.has_program_errors = has_errors)
            }
            CourseAction::SetWorksheet(working) => self.open_worksheet = working,
            CourseAction::ReloadProgress => self.reload_solutions(),
        }
    }

    fn answer_beat(&mut self, answer: Option<usize>) {
        if let Some(reading) = &mut self.open_lesson {
            match answer {
                Some(answer) => reading.answers.insert(reading.section, answer),
                None => reading.answers.remove(&reading.section),
            };
        }
    }

    fn set_question_start(&mut self, link: &str, start: QuestionStart) {
        if let Some(asked) = self.open_question.as_mut().filter(|asked| asked.opened == link) {
            asked.start = Some(start);
        }
    }

    fn answer_question(&mut self, chosen: Vec<usize>, typed: String) {
        let Some(asked) = &mut self.open_question else { return };
        (asked.answer, asked.typed) = (Some(chosen), typed);

        let (run_link, answer) = (asked.link.clone(), asked.submitted_answer());
        self.save_solution(&TaskSolution { run_link, answer });
    }

    fn solve(&mut self, task: &str, run_link: String) {
        let Some(asked) = self.open_question.as_mut().filter(|it| it.opened == task) else {
            return;
        };
        // A run goes on solving its task at every later step, but each program is a new solution.
        if asked.solved.is_some() && !asked.asks_for_program() {
            return;
        }

        asked.solved = Some(run_link.clone());
        self.save_solution(&TaskSolution { run_link, answer: String::new() });
    }

    /// Stores the solution of the open question, unless the visitor only views a handed-in one.
    fn save_solution(&mut self, solution: &TaskSolution) {
        if let Some(asked) = self.open_question.as_ref().filter(|asked| !asked.is_handed_in()) {
            progress::save_solution(&asked.link, solution);
            self.reload_solutions();
        }
    }

    fn reload_solutions(&mut self) {
        self.open_question.iter_mut().for_each(OpenQuestion::reload_solution);
        self.open_worksheet.iter_mut().for_each(OpenWorksheet::reload_solutions);
    }
}
