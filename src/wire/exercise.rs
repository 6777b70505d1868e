//! The list of exercises. It is generated at build time and fetched by the page on demand.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExerciseList {
    pub topics: Vec<ExerciseTopic>,
}

impl ExerciseList {
    fn all(&self) -> impl Iterator<Item = &ExerciseView> {
        self.topics.iter().flat_map(|topic| &topic.exercises)
    }

    /// Finds an exercise by its URL, or by the URL of its earlier version.
    pub fn with_link(&self, link: &str) -> Option<&ExerciseView> {
        self.all().find(|it| it.link == link || it.previous_link.as_deref() == Some(link))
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
    /// The URL of the exercise's earlier version, if it was revised.
    pub previous_link: Option<String>,
}
