//! The open lesson and the position in it.

use crate::platform::browser;
use bivalent_wire::{IdentityRc, Lesson, LessonSection};
use std::collections::BTreeMap;

/// The state of the open lesson.
#[derive(Clone, PartialEq)]
pub struct OpenLesson {
    pub id: String,
    /// The index of the current section of the lesson.
    pub beat: usize,
    /// The lesson, once it is loaded.
    pub lesson: Option<IdentityRc<Lesson>>,
    /// The index of the option that the user chose, by section index.
    pub answers: BTreeMap<usize, usize>,
}

impl OpenLesson {
    /// Creates the state of a lesson that is not loaded yet.
    pub fn new(id: String, beat: usize) -> Self {
        Self { id, beat, lesson: None, answers: BTreeMap::new() }
    }

    /// Returns the current section, once the lesson is loaded.
    pub fn section(&self) -> Option<&LessonSection> {
        self.lesson.as_ref()?.beats.get(self.beat)
    }

    /// Returns the index of the option chosen for the current lesson section's question.
    pub fn current_answer(&self) -> Option<usize> {
        self.answers.get(&self.beat).copied()
    }
}

/// Returns the lesson and section named in the URL, where sections are numbered from 1.
pub fn lesson_from_url() -> Option<OpenLesson> {
    if browser::is_embedded() {
        return None;
    }
    let id = browser::query_parameter("lesson").filter(|id| is_valid_id(id))?;
    let beat =
        browser::query_parameter("beat").and_then(|beat| beat.parse::<usize>().ok()).unwrap_or(1);
    Some(OpenLesson::new(id, beat.saturating_sub(1)))
}

fn is_valid_id(id: &str) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric() || c == '-';
    (1..=40).contains(&id.len()) && id.chars().all(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lesson_id_must_be_a_plain_name() {
        assert!(is_valid_id("what-consensus-asks"));
        for bad in ["", "../index", "a/b", "a%2fb", "a.en", &"a".repeat(41)] {
            assert!(!is_valid_id(bad), "{bad}");
        }
    }
}
