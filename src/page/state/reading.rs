//! The open lesson and the position in it.

use super::PageState;
use super::address::LessonAddress;
use bivalent_wire::navigation::catalog::Algorithm;
use bivalent_wire::{ChallengeView, IdentityRc, Lesson, LessonSection, SectionRole};
use std::collections::BTreeMap;

/// The state of the open lesson.
#[derive(Clone, Default, PartialEq)]
pub struct OpenLesson {
    pub id: String,
    /// The name of the algorithm from which the visitor came.
    pub algorithm: Option<String>,
    /// The index of the current section of the lesson.
    pub section: usize,
    /// The lesson, once it is loaded.
    pub lesson: Option<IdentityRc<Lesson>>,
    /// The index of the option that the user chose, by section index.
    pub answers: BTreeMap<usize, usize>,
    pub progress: SectionProgress,
}

/// The reader's progress within the current section.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SectionProgress {
    /// True once the section's run has replaced the one that was open before.
    pub is_loaded: bool,
    /// True once the reader has started the run.
    pub has_started: bool,
    /// True once the run has reached the end of the section.
    pub has_arrived: bool,
    pub shows_hint: bool,
    /// True once the task's goals have been met, or the challenge has been won.
    pub is_solved: bool,
    /// True if the page has played the solution, which earns no tick.
    pub is_shown: bool,
}

impl OpenLesson {
    /// Creates the state of a lesson that is not loaded yet.
    pub fn new(id: String, algorithm: Option<String>) -> Self {
        Self { id, algorithm, ..Self::default() }
    }

    /// Returns the current section, once the lesson is loaded.
    pub fn section(&self) -> Option<&LessonSection> {
        self.lesson.as_ref()?.sections.get(self.section)
    }

    /// Returns the address of the current section.
    pub fn address(&self) -> LessonAddress {
        let section = self.section().map_or("", |section| &section.id);
        LessonAddress { algorithm: self.algorithm.clone(), ..LessonAddress::new(&self.id, section) }
    }

    /// True if a challenge supplies the current section's run and task.
    pub fn has_challenge(&self) -> bool {
        self.section().is_some_and(|section| section.challenge.is_some())
    }

    /// True if the current section is a closing without a picture.
    pub fn is_text_only(&self) -> bool {
        self.section().is_some_and(|it| it.role == Some(SectionRole::Closing) && it.run.is_none())
    }

    /// True if the current section is in a first chapter that others follow.
    pub fn is_in_core(&self) -> bool {
        let Some(lesson) = &self.lesson else { return false };
        let core = lesson.chapter_of(0);
        core.contains(&self.section) && core.end < lesson.sections.len()
    }

    /// Returns the index of the option chosen for the current lesson section's question.
    pub fn current_answer(&self) -> Option<usize> {
        self.answers.get(&self.section).copied()
    }

    /// True if the section has played, or has nothing to play.
    pub fn has_played(&self) -> bool {
        self.section().is_some_and(|section| self.progress.has_arrived || !section.plays())
    }

    /// True from the start of the section's run until it reaches the section's end.
    pub fn is_playing_out(&self) -> bool {
        self.progress.has_started && !self.has_played()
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

impl PageState {
    /// Returns the role of the lesson's section, if it is an opening or a closing.
    pub fn section_role(&self) -> Option<SectionRole> {
        self.course.open_lesson.as_ref()?.section()?.role
    }

    /// Returns the challenge of the lesson's section, once it has replaced the previous section's.
    pub fn section_challenge(&self) -> Option<&ChallengeView> {
        let wanted = self.course.open_lesson.as_ref()?.section()?.challenge.as_ref()?;
        self.open_challenge().filter(|open| open.name == wanted.name)
    }

    /// Returns the properties that the open part of a core is about. It shows no others, because
    /// the reader may not know them yet.
    pub fn core_properties(&self) -> Option<&[String]> {
        let reading = self.course.open_lesson.as_ref().filter(|reading| reading.is_in_core())?;
        Some(&reading.section()?.properties)
    }

    /// Returns the algorithm under whose name the lesson is open: the one from which the visitor
    /// came, else the shown one if the lesson has parts on it, else the lesson's own.
    pub fn lesson_subject(&self) -> Option<&Algorithm> {
        let OpenLesson { id, algorithm, .. } = self.course.open_lesson.as_ref()?;
        let catalog = self.catalog.as_ref()?;

        let origin = algorithm.as_ref().and_then(|name| catalog.algorithm(name));
        let origin = origin.filter(|origin| origin.lesson_ids().any(|listed| listed == id));
        let shown = self.document.as_ref().and_then(|it| catalog.algorithm(it.page_name()));
        let shown = shown.filter(|shown| shown.section_in(id).is_some());
        origin.or(shown).or_else(|| catalog.subject_of(id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stops_are_the_start_the_linked_steps_after_it_and_the_end() {
        let then = [20, 3, 12, 20].map(|step| format!("<button data-to=\"{step}\">")).concat();
        let section = LessonSection { until: Some(23), then: Some(then), ..Default::default() };
        let lesson = IdentityRc::new(Lesson { sections: vec![section], ..Lesson::default() });
        let reading = OpenLesson { lesson: Some(lesson), ..OpenLesson::new(String::new(), None) };
        assert_eq!(reading.stops(10), [10, 12, 20, 23]);
        assert_eq!(reading.stops(30), [30]);
    }
}
