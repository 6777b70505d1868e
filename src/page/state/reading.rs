//! The open lesson and the position in it.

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
    pub progress: SectionProgress,
}

/// The reader's progress within the current section.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SectionProgress {
    /// True once the reader has started the run.
    pub has_started: bool,
    /// True once the run has reached the end of the section.
    pub has_arrived: bool,
    pub shows_hint: bool,
    /// True once the task's goals have been met.
    pub is_solved: bool,
}

impl OpenLesson {
    /// Creates the state of a lesson that is not loaded yet.
    pub fn new(id: String, beat: usize) -> Self {
        Self {
            id,
            beat,
            lesson: None,
            answers: BTreeMap::new(),
            progress: SectionProgress::default(),
        }
    }

    /// Returns the current section, once the lesson is loaded.
    pub fn section(&self) -> Option<&LessonSection> {
        self.lesson.as_ref()?.beats.get(self.beat)
    }

    /// Returns the index of the option chosen for the current lesson section's question.
    pub fn current_answer(&self) -> Option<usize> {
        self.answers.get(&self.beat).copied()
    }

    /// True if the section has played, or has nothing to play.
    pub fn has_played(&self) -> bool {
        self.section().is_some_and(|section| self.progress.has_arrived || !section.plays())
    }

    /// True if the section asks for a prediction that has not been made, or is still loading.
    pub fn awaits_prediction(&self) -> bool {
        self.section().is_none_or(|section| section.prediction.is_some())
            && self.current_answer().is_none()
    }

    /// True while the section shows its task or its invitation to experiment.
    pub fn is_readers_turn(&self) -> bool {
        self.section().is_some_and(LessonSection::is_hands_on)
            && self.has_played()
            && !self.awaits_prediction()
    }

    /// Returns the section's stops in a run that opened at step `start`: that step, those that the
    /// text links to, and the last.
    pub fn stops(&self, start: u32) -> Vec<u32> {
        let Some(section) = self.section() else { return Vec::new() };
        let end = section.until.unwrap_or(start).max(start);
        let linked = section.linked_steps().into_iter().filter(|step| (start..end).contains(step));
        let mut stops: Vec<u32> = [start].into_iter().chain(linked).chain([end]).collect();
        stops.dedup();
        stops
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stops_are_the_start_the_linked_steps_after_it_and_the_end() {
        let then = [20, 3, 12, 20].map(|step| format!("<button data-to=\"{step}\">")).concat();
        let section = LessonSection { until: Some(23), then: Some(then), ..Default::default() };
        let lesson = IdentityRc::new(Lesson { beats: vec![section], ..Lesson::default() });
        let reading = OpenLesson { lesson: Some(lesson), ..OpenLesson::new(String::new(), 0) };
        assert_eq!(reading.stops(10), [10, 12, 20, 23]);
        assert_eq!(reading.stops(30), [30]);
    }
}
