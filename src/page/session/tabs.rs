//! Opens the tabs of an algorithm, each as the visitor left it.

use super::catalog::OWN_PROTOCOL;
use super::layout::show_menu;
use super::{SessionHandle, lesson};
use crate::state::address::Address;
use crate::state::{CourseAction, Menu, OpenLesson, Route, Screen, Tab, TabAction, progress};

impl SessionHandle {
    /// Shows one of an algorithm's four tabs.
    pub fn go_to_tab(&self, tab: Tab, algorithm: &str) {
        let route = self.state().route_to(tab, algorithm);
        match route {
            Route::Stay => return,
            Route::Move(screen) => return self.move_run_to(screen),
            Route::Resume(reading) => return self.return_to_lesson(reading),
            Route::Reopen(address) => self.return_to(&address),
            Route::Begin if tab == Tab::Lesson => self.go_to_lesson_of(algorithm),
            Route::Begin if tab == Tab::Challenges => self.go_to_first_unsolved(algorithm),
            Route::Begin => self.go_to_opening(algorithm),
        }
        self.dispatch(TabAction::Switch(tab));
    }

    /// Opens an algorithm's first unsolved challenge or, if it has no challenges, exercise.
    pub fn go_to_first_unsolved(&self, algorithm: &str) {
        self.find_algorithm(algorithm, |session, catalog, algorithm| {
            if let Some(ladder) = catalog.ladder(&algorithm.name) {
                return session.go_to_page(&algorithm.link, Some(ladder));
            }

            // A programming exercise leaves the algorithm's tabs, so the visitor must choose it.
            let editor = catalog.algorithm(OWN_PROTOCOL);
            let mut names = algorithm.exercises.clone();
            names.retain(|name| editor.is_none_or(|editor| !editor.exercises.contains(name)));
            if names.is_empty() {
                show_menu(session, Menu::Challenges, true);
            } else {
                session.go_to_first_exercise(names);
            }
        });
    }

    /// Opens the first of these exercises that is not done, or else the first of all.
    fn go_to_first_exercise(&self, names: Vec<String>) {
        let session = self.clone();
        lesson::fetch_exercise_list(self.state().language, move |all| {
            let all = all.unwrap_or_default();
            let is_done = |name: &str| all.named(name).is_some_and(progress::is_exercise_done);
            if let Some(name) = names.iter().find(|name| !is_done(name)).or(names.first()) {
                lesson::go_to_exercise(&session, name);
            }
        });
    }

    /// Shows the workbench's run in the lesson that it comes from.
    fn return_to_lesson(&self, reading: OpenLesson) {
        self.write_lesson_url(reading.address());
        // The user may have switched the language in the workbench.
        lesson::reload_in_language(self, self.state().language, &reading.id);
        self.dispatch(TabAction::ForgetOrigin);
        self.dispatch(CourseAction::SetLesson(reading));
        self.enter(Screen::Lesson);
    }

    fn return_to(&self, address: &Address) {
        self.push_address(address);
        // Branches are saved under the link as the browser spells it.
        self.open_address(self.read_address());
    }
}
