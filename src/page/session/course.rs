//! The course: the first chapters ("cores") of the first ten lessons, and the reader's place in it.

use super::SessionHandle;
use super::lesson::{LessonProgress, resume_lesson};
use crate::platform::storage;
use crate::state::{Dialog, LayoutAction};
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::words::Language;
use bivalent_wire::{Lesson, LessonEntry, say};

const COURSE_LENGTH: usize = 10;

/// The storage key of the course's lesson that was open last.
const LAST_LESSON_KEY: &str = "bivalent.course";

/// Returns the lessons of the course, in order.
pub fn course_lessons(catalog: &Catalog) -> &[LessonEntry] {
    &catalog.lessons[..catalog.lessons.len().min(COURSE_LENGTH)]
}

/// Makes *Continue* return to a lesson, if it belongs to the course.
pub(super) fn remember_lesson(lesson: &Lesson) {
    // The catalog may still be loading, but only the lessons of the course have an opening.
    if lesson.sections.first().is_some_and(|section| section.role.is_some()) {
        storage::save_local(LAST_LESSON_KEY, &lesson.id);
    }
}

/// The reader's progress in the core of a lesson.
pub struct Core<'a> {
    pub lesson: &'a LessonEntry,
    /// For each part, whether it is completed.
    pub done: Vec<bool>,
    has_begun: bool,
    /// The index of the part that was open last, if that is a numbered part of the core.
    position: Option<usize>,
}

impl<'a> Core<'a> {
    pub fn load(lesson: &'a LessonEntry) -> Self {
        let progress = LessonProgress::load(&lesson.id);
        let parts = || lesson.names.iter().take(lesson.core as usize);
        let done =
            parts().map(|names| progress.is_done(names.iter().map(String::as_str))).collect();
        let position = parts().position(|names| names.contains(&progress.last_beat()));
        Self { lesson, done, has_begun: progress.has_begun(), position }
    }

    pub fn is_finished(&self) -> bool {
        !self.done.contains(&false)
    }
}

/// The reader's progress in all cores.
pub struct Course<'a> {
    pub cores: Vec<Core<'a>>,
    /// The identifier of the lesson that was open last.
    last_lesson: Option<String>,
}

impl<'a> Course<'a> {
    pub fn load(catalog: &'a Catalog) -> Self {
        let cores = course_lessons(catalog).iter().map(Core::load).collect();
        Self { cores, last_lesson: storage::load_local(LAST_LESSON_KEY) }
    }

    /// Returns the core of the lesson in which the reader stopped, unless the course is finished.
    pub fn current(&self) -> Option<&Core<'a>> {
        let unfinished = || self.cores.iter().filter(|core| !core.is_finished());
        let first = unfinished().next()?;

        let last =
            self.cores.iter().find(|core| Some(&core.lesson.id) == self.last_lesson.as_ref());
        // Stored progress need not name the last lesson.
        let farthest = unfinished().rfind(|core| core.has_begun);
        last.or(farthest).or(Some(first))
    }

    /// Names the part at which the reader continues, if the course is begun and unfinished.
    pub fn continue_label(&self, language: Language) -> Option<String> {
        if !self.cores.iter().any(|core| core.has_begun) {
            return None;
        }

        let core = self.current()?;
        let title = &core.lesson.title;
        let Some(position) = core.position else {
            return Some(say!(language, "Continue: {title}", "继续学习：{title}"));
        };

        let (number, total) = (position + 1, core.done.len());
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
            Some(core) => resume_lesson(session, &core.lesson.id, None),
            None => session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)),
        }
    }));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn course_continues_where_the_reader_stopped() {
        let lessons = ["A", "B", "C"].map(|name| LessonEntry {
            id: name.to_owned(),
            title: name.to_owned(),
            ..LessonEntry::default()
        });
        // `x` is a finished part, and `o` the one that was open last.
        let label = |parts: [&str; 3], last: Option<&str>| {
            let cores = lessons.iter().zip(parts).map(|(lesson, parts)| Core {
                lesson,
                done: parts.chars().map(|part| part == 'x').collect(),
                has_begun: parts.contains(['x', 'o']),
                position: parts.find('o'),
            });
            let course = Course { cores: cores.collect(), last_lesson: last.map(str::to_owned) };
            course.continue_label(Language::English)
        };

        assert_eq!(label(["--", "--", "---"], None), None);
        assert_eq!(label(["xx", "--", "---"], None).unwrap(), "Continue: B");
        assert_eq!(label(["-x", "-o", "x-o"], None).unwrap(), "Continue: C, 3 of 3");
        assert_eq!(label(["-x", "-o", "x-o"], Some("B")).unwrap(), "Continue: B, 2 of 2");
        assert_eq!(label(["xx", "xx", "xxx"], Some("C")), None);
    }
}
