//! The work in a link that a student has handed in. It may be anybody's, so the browser stores it
//! only on request.

use super::CourseState;
use super::drafts::Draft;
use super::progress::{self, TaskSolution, program_in};
use bivalent_wire::{Question, QuestionKind, Worksheet};

/// The solutions in a link, and the name that they are signed with.
#[derive(Clone, Debug, PartialEq)]
pub struct HandedInWork {
    /// The student's name, which may be empty.
    pub by: String,
    /// The title of the worksheet, or `None` for a single solution.
    title: Option<String>,
    /// The URLs of the solutions, and of a worksheet's unsolved tasks in their places.
    links: Vec<String>,
}

/// A part of the visitor's own work that restoring would replace. Tasks are given by their index.
#[derive(Clone, Debug, PartialEq)]
pub enum ReplacedWork {
    Solution(usize),
    Program(usize),
    Name(String),
}

impl CourseState {
    /// Returns the work in the opened link, if that link was handed in.
    pub fn handed_in_work(&self) -> Option<HandedInWork> {
        let asked = self.open_question.as_ref()?;
        let by = asked.question.solution.as_ref()?.by.clone();

        Some(match self.open_worksheet.as_ref().map(|open| &open.worksheet) {
            Some(sheet) => {
                HandedInWork { by, title: Some(sheet.title.clone()), links: sheet.tasks.clone() }
            }
            None => HandedInWork { by, title: None, links: vec![asked.opened.clone()] },
        })
    }
}

impl HandedInWork {
    pub fn is_worksheet(&self) -> bool {
        self.title.is_some()
    }

    /// Returns the URLs of the tasks, without their solutions.
    fn tasks(&self) -> Vec<String> {
        self.links.iter().filter_map(|link| Question::unsolved_link(link)).collect()
    }

    /// Returns what [`Self::restore`] would replace.
    pub fn replaces(&self) -> Vec<ReplacedWork> {
        let mut replaced = Vec::new();
        for (index, (link, task)) in self.links.iter().zip(self.tasks()).enumerate() {
            let Some(solution) = TaskSolution::in_link(link) else { continue };

            if progress::load_solution(&task).is_some_and(|own| !own.is_same_as(&solution)) {
                replaced.push(ReplacedWork::Solution(index));
            }
            let programs = editable_program(link).zip(progress::load_program_draft(&task));
            if programs.is_some_and(|(handed_in, own)| handed_in != own) {
                replaced.push(ReplacedWork::Program(index));
            }
        }

        let name = progress::load_name().trim().to_owned();
        if !self.by.is_empty() && !name.is_empty() && name != self.by {
            replaced.push(ReplacedWork::Name(name));
        }
        replaced
    }

    /// Stores the work as the visitor's own, and returns the URL at which it continues. The programs
    /// that it replaces stay among the editor's drafts.
    pub fn restore(&self) -> Option<String> {
        let mut tasks = self.tasks();
        for (link, task) in self.links.iter().zip(&tasks) {
            let Some(solution) = TaskSolution::in_link(link) else { continue };

            if let Some(program) = editable_program(link) {
                let accepted =
                    progress::load_solution(task).and_then(|it| program_in(&it.run_link));
                let own = accepted.into_iter().chain(progress::load_program_draft(task));
                for replaced in own.filter(|own| *own != program) {
                    Draft::adopt(&replaced);
                }
                progress::save_program_draft(task, &program);
            }
            progress::save_solution(task, &solution);
        }
        if !self.by.is_empty() {
            progress::save_name(&self.by);
        }

        match self.title.clone() {
            Some(title) => Worksheet { title, tasks }.link(),
            None => tasks.pop(),
        }
    }
}

/// Returns the program in the URL of a solution, if its task lets students edit it.
fn editable_program(link: &str) -> Option<String> {
    let QuestionKind::Task(task) = Question::of_link(link).ok()??.asks else { return None };
    program_in(link).filter(|_| task.means.program.is_some() || task.means.setup)
}
