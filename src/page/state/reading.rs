//! The open lesson and the position in it.

use crate::platform::browser;
use bivalent_wire::{Lesson, Shared};
use std::collections::BTreeMap;

/// The state of the open lesson.
#[derive(Clone, PartialEq)]
pub struct Reading {
    pub id: String,
    /// The index of the current beat (page) of the lesson.
    pub beat: usize,
    /// The lesson, once it is loaded.
    pub lesson: Option<Shared<Lesson>>,
    /// The index of the chosen option, by beat index.
    pub answers: BTreeMap<usize, usize>,
}

impl Reading {
    /// Creates the state of a lesson that is not loaded yet.
    pub fn new(id: String, beat: usize) -> Self {
        Self { id, beat, lesson: None, answers: BTreeMap::new() }
    }

    /// Returns the answer given to the current beat's question.
    pub fn answer(&self) -> Option<usize> {
        self.answers.get(&self.beat).copied()
    }
}

/// Returns the lesson and beat named in the URL, where beats are numbered from 1.
pub fn asked() -> Option<Reading> {
    if browser::is_embedded() {
        return None;
    }
    let id = browser::query("lesson").filter(|id| is_name(id))?;
    let beat = browser::query("beat").and_then(|beat| beat.parse::<usize>().ok()).unwrap_or(1);
    Some(Reading::new(id, beat.saturating_sub(1)))
}

fn is_name(id: &str) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric() || c == '-';
    (1..=40).contains(&id.len()) && id.chars().all(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_of_the_address_is_a_plain_name() {
        assert!(is_name("what-consensus-asks"));
        for bad in ["", "../index", "a/b", "a%2fb", "a.en", &"a".repeat(41)] {
            assert!(!is_name(bad), "{bad}");
        }
    }
}
