//! Opens the tabs *Challenges* and *Free play*, each as the visitor left it.

use super::catalog::OWN_PROTOCOL;
use super::layout::show_menu;
use super::{SessionHandle, lesson};
use crate::state::address::Address;
use crate::state::{Menu, PageState, Screen, progress};
use std::collections::BTreeMap;

/// The address that each of the two tabs showed last, by the algorithm's name.
#[derive(Default)]
pub(super) struct LastVisits {
    challenges: BTreeMap<String, Address>,
    free_play: BTreeMap<String, Address>,
}

/// The tab that a document belongs to, even while the workbench shows it.
#[derive(PartialEq)]
enum Owner {
    Challenges,
    FreePlay,
}

/// Returns `None` for the run of a lesson, and for a document that only the workbench can show.
fn owner(state: &PageState) -> Option<Owner> {
    let shows_run = matches!(state.screen, Screen::Play | Screen::Workbench | Screen::Story);
    if !shows_run || state.course.suspended_lesson.is_some() {
        None
    } else if state.has_challenge() || state.course.open_question.is_some() {
        Some(Owner::Challenges)
    } else {
        state.fits_simple_screen().then_some(Owner::FreePlay)
    }
}

impl SessionHandle {
    /// Records the address of the open document as that to which its tab returns.
    pub(super) fn remember_visit(&self, address: &Address) {
        let state = self.state();
        let Some((document, owner)) = state.document.as_ref().zip(owner(&state)) else { return };
        let algorithm = document.page_name().to_owned();
        let address = Address { screen: Screen::Play, dialog: None, ..address.clone() };

        let mut visits = self.last_visits.borrow_mut();
        match owner {
            Owner::FreePlay => visits.free_play.insert(algorithm, address),
            // The workbench's address does not name the challenge.
            Owner::Challenges if state.screen != Screen::Play => None,
            // After a win, the tab leads on to the first unsolved challenge.
            Owner::Challenges if state.has_won_challenge() => visits.challenges.remove(&algorithm),
            Owner::Challenges => visits.challenges.insert(algorithm, address),
        };
    }

    /// Shows the visitor's own run of an algorithm, or else its opening.
    pub fn go_to_free_play(&self, algorithm: &str) {
        if owner(&self.state()) == Some(Owner::FreePlay) {
            return self.move_run_to(Screen::Play);
        }

        let last = self.last_visits.borrow().free_play.get(algorithm).cloned();
        match last {
            Some(address) => self.return_to(&address),
            None => self.go_to_opening(algorithm),
        }
    }

    /// Shows the challenge or exercise that the visitor has begun, or else the first unsolved one.
    pub fn go_to_challenges(&self, algorithm: &str) {
        if owner(&self.state()) == Some(Owner::Challenges) {
            return self.move_run_to(Screen::Play);
        }

        let last = self.last_visits.borrow().challenges.get(algorithm).cloned();
        match last {
            Some(address) => self.return_to(&address),
            None => self.go_to_first_unsolved(algorithm),
        }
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

    fn return_to(&self, address: &Address) {
        self.push_address(address);
        // Branches are saved under the link as the browser spells it.
        self.open_address(self.read_address());
    }
}
