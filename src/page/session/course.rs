//! The course: the first chapters ("cores") of the first ten lessons, and the reader's place in it.

use super::SessionHandle;
use super::lesson::{LessonProgress, open_lesson};
use crate::platform::browser;
use crate::state::address::LessonAddress;
use crate::state::{Dialog, LayoutAction};
use bivalent_wire::catalog::Catalog;
use bivalent_wire::words::Language;
use bivalent_wire::{LessonEntry, say};

const COURSE_LENGTH: usize = 10;

/// Returns the lessons of the course, in order.
pub fn course_lessons(catalog: &Catalog) -> &[LessonEntry] {
    &catalog.lessons[..catalog.lessons.len().min(COURSE_LENGTH)]
}

/// The reader's progress in the core of a lesson.
pub struct Core<'a> {
    pub lesson: &'a LessonEntry,
    /// For each part, whether it is completed.
    pub done: Vec<bool>,
    has_begun: bool,
}

impl<'a> Core<'a> {
    pub fn load(lesson: &'a LessonEntry) -> Self {
        let progress = LessonProgress::load(&lesson.id);
        let parts = lesson.names.iter().take(lesson.core as usize);
        let done = parts.map(|names| progress.is_done(names.iter().map(String::as_str))).collect();
        Self { lesson, done, has_begun: progress.has_begun() }
    }

    pub fn is_finished(&self) -> bool {
        !self.done.contains(&false)
    }

    /// Returns the index of the first unfinished part. A finished core starts over.
    fn next_part(&self) -> usize {
        self.done.iter().position(|is_done| !is_done).unwrap_or(0)
    }

    /// Opens the first unfinished part.
    pub fn open(&self, session: &SessionHandle) {
        browser::close_open_dialog();
        let name = &self.lesson.names[self.next_part()][0];
        open_lesson(session, LessonAddress::new(&self.lesson.id, name));
    }
}

/// The reader's progress in all cores.
pub struct Course<'a> {
    pub cores: Vec<Core<'a>>,
}

impl<'a> Course<'a> {
    pub fn load(catalog: &'a Catalog) -> Self {
        Self { cores: course_lessons(catalog).iter().map(Core::load).collect() }
    }

    /// Returns the first unfinished core, preferring one that is begun.
    pub fn current(&self) -> Option<&Core<'a>> {
        let unfinished = || self.cores.iter().filter(|core| !core.is_finished());
        unfinished().find(|core| core.has_begun).or_else(|| unfinished().next())
    }

    /// Names the part at which the reader continues, if the course is begun and unfinished.
    pub fn continue_label(&self, language: Language) -> Option<String> {
        if !self.cores.iter().any(|core| core.has_begun) {
            return None;
        }

        let core = self.current()?;
        let (title, number, total) = (&core.lesson.title, core.next_part() + 1, core.done.len());
        Some(say!(
            language,
            "Continue: {title}, {number} of {total}",
            "继续学习：{title}（{number} / {total}）"
        ))
    }
}

/// Opens the course where the reader left off, or the list of lessons if it is finished.
pub fn continue_course(session: &SessionHandle) {
    session.with_catalog(Box::new(|session, catalog| {
        let course = catalog.map(Course::load);
        match course.as_ref().and_then(Course::current) {
            Some(core) => core.open(session),
            None => session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)),
        }
    }));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn course_continues_at_the_first_gap_of_a_begun_core() {
        let lessons = ["A", "B", "C"]
            .map(|title| LessonEntry { title: title.to_owned(), ..LessonEntry::default() });
        let label = |ticks: [&str; 3]| {
            let cores = lessons.iter().zip(ticks).map(|(lesson, ticks)| Core {
                lesson,
                done: ticks.chars().map(|tick| tick == 'x').collect(),
                has_begun: ticks.contains('x'),
            });
            Course { cores: cores.collect() }.continue_label(Language::English)
        };

        assert_eq!(label(["--", "--", "---"]), None);
        assert_eq!(label(["xx", "--", "---"]).unwrap(), "Continue: B, 1 of 2");
        assert_eq!(label(["xx", "--", "x-x"]).unwrap(), "Continue: C, 2 of 3");
        assert_eq!(label(["xx", "xx", "xxx"]), None);
    }
}
