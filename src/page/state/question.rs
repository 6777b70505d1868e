//! The question or task contained in the opened URL, and the user's answer to it.

use bivalent_wire::fragment::LinkFragment;
use bivalent_wire::{FaultBudget, Question, QuestionKind, TaskRestrictions};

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
    /// The scenario URL of the first run that solved the task.
    pub solved: Option<String>,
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
        Self { link, question, answer, typed, solved: None, opened, start: None }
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
        let is_submitted = self.answer.is_some() && self.question.signed.is_some();
        let run_link = self.solved.as_ref().or(is_submitted.then_some(&self.link))?;
        Question::solution(&self.link, run_link, by, &self.submitted_answer())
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
