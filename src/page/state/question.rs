//! The question or task contained in the opened URL, and the user's answer to it.

use super::drafts::Draft;
use super::progress::{self, TaskSolution, program_in};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::{FaultBudget, Question, QuestionKind, TaskRestrictions, without_question};

/// The question or task contained in the opened URL, and the user's progress on it.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenQuestion {
    /// The scenario URL, including the question.
    pub link: String,
    pub question: Question,
    /// The indices of the given answers, or `None` until answered. Empty if typed text matched no
    /// expected answer.
    pub answer: Option<Vec<usize>>,
    /// The text that the user typed.
    pub typed: String,
    /// The scenario URL of the first run that solved the task, or of the last accepted program,
    /// unless one has been refused since.
    pub solved: Option<String>,
    /// The scenario URL of the last refused program, if the search found its counterexample.
    pub refuted: Option<String>,
    /// The visitor's stored solution, which may be from an earlier visit.
    pub saved: Option<TaskSolution>,
    /// True while the editor has a text with errors, so that the run shows an older program.
    pub has_program_errors: bool,
    /// The URL that was opened: that of the question, or of a solution to it.
    pub opened: String,
    /// The initial state of the opened run, once the engine has loaded it.
    pub start: Option<QuestionStart>,
}

/// The step and the program with which a question starts.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionStart {
    pub step: u32,
    pub program: Option<String>,
}

/// The search that grades a programming task.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskSearch {
    /// The URL of the task.
    pub link: String,
    pub step: u32,
    pub faults: FaultBudget,
}

impl OpenQuestion {
    /// Creates the state of the question in the URL `link`: unanswered, unless the URL contains a
    /// solution.
    pub fn new(link: &str, question: Question) -> Self {
        let mut answer = None;
        let mut typed = String::new();
        if let (Some(solution), QuestionKind::Answers(answers)) =
            (&question.solution, &question.asks)
        {
            answer = Some(answers.given(&solution.answer));
            if answers.is_typed {
                typed.clone_from(&solution.answer);
            }
        }
        let opened = link.to_owned();
        let unsolved = question.solution.as_ref().and_then(|_| Question::unsolved_link(link));
        let link = unsolved.unwrap_or_else(|| opened.clone());
        let mut asked = Self {
            link,
            question,
            answer,
            typed,
            solved: None,
            refuted: None,
            saved: None,
            has_program_errors: false,
            opened,
            start: None,
        };
        asked.reload_solution();

        // The editor comes back with its draft, which may be the accepted program. A run starts anew.
        if asked.asks_for_program() {
            let is_of_this_edition = |link: &String| without_question(link) == link;
            asked.solved = asked.saved.clone().map(|it| it.run_link).filter(is_of_this_edition);
        }
        // Earlier versions stored the edits of a handed-in program, which is now read-only.
        if asked.is_handed_in()
            && let Some(edited) = progress::load_program_draft(&asked.opened)
        {
            Draft::adopt(&edited);
            progress::remove_program_draft(&asked.opened);
        }
        asked
    }

    /// True if the opened URL is that of a solution, which may be somebody else's.
    pub fn is_handed_in(&self) -> bool {
        self.question.solution.is_some()
    }

    /// Loads the stored solution, which another tab may have changed.
    pub(super) fn reload_solution(&mut self) {
        if !self.is_handed_in() {
            self.saved = progress::load_solution(&self.link);
        }
    }

    pub fn asks_for_program(&self) -> bool {
        self.restrictions().is_some_and(|means| means.program.is_some())
    }

    /// True if the task counts as solved while the run with URL `shown` is open. A program does so
    /// only until it is edited.
    pub fn is_solved_in(&self, shown: &str) -> bool {
        let Some(solved) = &self.solved else { return false };
        !self.asks_for_program() || self.shows_program_of(solved, shown)
    }

    /// True if the search has refuted the program of the run with URL `shown`.
    pub fn is_refuted_in(&self, shown: &str) -> bool {
        self.refuted.as_ref().is_some_and(|refuted| self.shows_program_of(refuted, shown))
    }

    /// True if the solution to hand in is not the one on the screen, where the run with URL `shown`
    /// is open.
    pub fn hands_in_earlier_work(&self, shown: &str) -> bool {
        match &self.saved {
            Some(saved) if self.asks_for_program() => {
                !self.shows_program_of(&saved.run_link, shown)
            }
            Some(saved) if self.restrictions().is_some() => {
                self.solved.as_ref() != Some(&saved.run_link)
            }
            _ => false,
        }
    }

    fn shows_program_of(&self, link: &str, shown: &str) -> bool {
        !self.has_program_errors && program_in(link) == program_in(shown)
    }

    /// Returns the restrictions of a task, or `None` for a question.
    pub fn restrictions(&self) -> Option<TaskRestrictions> {
        let QuestionKind::Task(task) = &self.question.asks else { return None };
        Some(task.means)
    }

    /// Returns true if the task allows editing the program or the parameters.
    pub fn allows_editing(&self) -> bool {
        self.restrictions().is_some_and(|means| means.program.is_some() || means.setup)
    }

    /// Returns the answer as it is submitted: the typed text, or the option numbers counted from 1.
    pub fn submitted_answer(&self) -> String {
        if !self.typed.is_empty() {
            return self.typed.clone();
        }
        let places = self.answer.iter().flatten().map(|place| (place + 1).to_string());
        places.collect::<Vec<_>>().join(" ")
    }

    /// Returns the URL that submits the solution under the name `by`, or `None` if there is nothing
    /// to hand in. An answer is handed in only if the question asks for a name.
    pub fn submission_url(&self, by: &str) -> Option<String> {
        let is_wanted = self.restrictions().is_some() || self.question.signed.is_some();
        self.saved.as_ref().filter(|_| is_wanted)?.submission_url(&self.link, by)
    }

    /// Returns true if this is a task that does not allow the counterexample search.
    pub fn forbids_search(&self) -> bool {
        self.restrictions().is_some_and(|means| !means.search && means.program.is_none())
    }

    /// Returns the search that grades this task, if it asks for a program.
    pub fn task_search(&self) -> Option<TaskSearch> {
        let faults = self.restrictions()?.program?;
        let fragment = LinkFragment::read(&self.link).ok()?;
        let step = fragment.field("at").and_then(|step| step.parse().ok()).unwrap_or(0);
        Some(TaskSearch { link: self.link.clone(), step, faults })
    }

    /// Returns true if the question is unanswered. The run cannot advance until then.
    pub fn is_unanswered(&self) -> bool {
        matches!(self.question.asks, QuestionKind::Answers(_)) && self.answer.is_none()
    }
}
