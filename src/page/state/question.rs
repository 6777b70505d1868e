//! The question or task of the opened link, and the user's answer to it.

use bivalent_wire::{Asks, Question};

/// What the link asks of the reader.
#[derive(Clone, Debug, PartialEq)]
pub struct Asked {
    /// The link, with the question.
    pub link: String,
    pub question: Question,
    /// The places of the answers that were given; none if what was typed was not expected.
    pub answer: Option<Vec<usize>>,
    /// What was typed.
    pub typed: String,
    /// The link of the first run that solved the task.
    pub solved: Option<String>,
    /// The link that was opened: `link`, or a solution of it.
    pub opened: String,
    /// The run of that link, once the engine has opened it.
    pub start: Option<Start>,
}

/// The run at which a question begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Start {
    pub step: u32,
    pub program: Option<String>,
}

impl Asked {
    /// Creates the state of a link's question: unanswered, unless the link is a solution.
    pub fn new(link: &str, question: Question) -> Self {
        let (mut answer, mut typed) = (None, String::new());
        if let (Some(solution), Asks::Answers(answers)) = (&question.solution, &question.asks) {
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

    /// Whether the task lets its solver edit the program.
    pub fn allows_editing(&self) -> bool {
        matches!(&self.question.asks, Asks::Task(it) if it.means.program.is_some() || it.means.setup)
    }

    /// The answer as it is handed in.
    pub fn given(&self) -> String {
        if !self.typed.is_empty() {
            return self.typed.clone();
        }
        let places = self.answer.iter().flatten().map(|place| (place + 1).to_string());
        places.collect::<Vec<_>>().join(" ")
    }

    /// Whether the search would solve a task for the reader.
    pub fn forbids_search(&self) -> bool {
        matches!(&self.question.asks, Asks::Task(task) if !task.means.search)
    }

    /// Whether an answer is still to be chosen. Until then the run does not go on.
    pub fn waits(&self) -> bool {
        matches!(self.question.asks, Asks::Answers(_)) && self.answer.is_none()
    }
}
