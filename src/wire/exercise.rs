//! Exercises as the page lists them: made at build time, fetched when somebody opens them.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exercises {
    pub topics: Vec<Topic>,
}

impl Exercises {
    fn all(&self) -> impl Iterator<Item = &ExerciseView> {
        self.topics.iter().flat_map(|topic| &topic.exercises)
    }

    /// Finds an exercise by its link, or by that of its earlier version.
    pub fn with_link(&self, link: &str) -> Option<&ExerciseView> {
        self.all().find(|it| it.link == link || it.previous_link.as_deref() == Some(link))
    }

    /// Finds an exercise by its name in addresses.
    pub fn named(&self, name: &str) -> Option<&ExerciseView> {
        self.all().find(|exercise| exercise.name == name)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Topic {
    pub title: String,
    pub exercises: Vec<ExerciseView>,
}

/// An exercise, as a list names it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExerciseView {
    /// Its name in addresses.
    pub name: String,
    pub title: String,
    pub text: String,
    /// How many minutes it takes.
    pub minutes: u32,
    /// True if something is to be brought about, false if a question is to be answered.
    pub is_task: bool,
    /// The link that asks it.
    pub link: String,
    /// The link of its earlier version, if it was revised.
    pub previous_link: Option<String>,
}
