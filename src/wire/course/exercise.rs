//! The list of exercises. It is generated at build time and fetched by the page on demand.

use crate::Question;
use crate::phrase;
use crate::words::Phrase;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExerciseList {
    pub topics: Vec<ExerciseTopic>,
}

impl ExerciseView {
    /// Returns the word for its kind. Only tasks are fit for grades, because the link of a question
    /// contains the answer.
    pub fn kind_title(&self) -> Phrase {
        if self.is_task { phrase!("Task", "任务") } else { phrase!("Question", "问题") }
    }
}

impl ExerciseList {
    /// Returns the exercises of all topics.
    pub fn all(&self) -> impl Iterator<Item = &ExerciseView> {
        self.topics.iter().flat_map(|topic| &topic.exercises)
    }

    /// Finds an exercise by its URL, in any wording and edition.
    pub fn with_link(&self, link: &str) -> Option<&ExerciseView> {
        let identity = |link: &str| Question::of_link(link).ok()??.identity(link);
        let wanted = identity(link)?;
        let is_same = |link: &String| identity(link).as_ref() == Some(&wanted);
        self.all().find(|it| {
            is_same(&it.link) || it.previous_link.iter().chain(&it.superseded_links).any(is_same)
        })
    }

    /// Returns the other exercises: first those after the one with this name, then those before it.
    pub fn after<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a ExerciseView> {
        let is_other = move |exercise: &&ExerciseView| exercise.name != name;
        self.all().skip_while(is_other).skip(1).chain(self.all().take_while(is_other))
    }

    /// Finds an exercise by its name in URLs.
    pub fn named(&self, name: &str) -> Option<&ExerciseView> {
        self.all().find(|exercise| exercise.name == name)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExerciseTopic {
    pub title: String,
    pub exercises: Vec<ExerciseView>,
}

/// An entry of the exercise list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExerciseView {
    /// The exercise's name in URLs.
    pub name: String,
    pub title: String,
    pub text: String,
    /// The estimated duration, in minutes.
    pub minutes: u32,
    /// True for a task (reach a goal in a run), false for a question.
    pub is_task: bool,
    /// The URL that opens the exercise.
    pub link: String,
    /// The URL of the exercise's first edition, under which browsers may have stored progress.
    pub previous_link: Option<String>,
    /// The URLs of earlier editions whose solutions may not solve this one, in both languages, the
    /// newest first.
    pub superseded_links: Vec<String>,
}
