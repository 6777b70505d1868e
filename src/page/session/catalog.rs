//! Loads the catalog and other static data, and opens algorithms and lessons by any of their names.

use super::{SessionHandle, lesson};
use crate::platform::{boot, location, media};
use crate::state::address::{Address, LESSON, LessonAddress};
use crate::state::{IdentityRc, OpenedText, PageAction, Screen};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::navigation::catalog::{Algorithm, Catalog};
use bivalent_wire::words::{Language, Phrase, clip};
use bivalent_wire::{Answer, Command, Gallery, Ladder, has_graph, phrase, say, unpack};
use serde::de::DeserializeOwned;

pub const CATALOG_UNAVAILABLE: Phrase = phrase!(
    "The catalog could not be loaded. Check the connection and try again.",
    "无法加载目录。请检查网络连接后重试。"
);
const LESSON_UNAVAILABLE: Phrase = phrase!(
    "This lesson could not be loaded. Check the connection and try again.",
    "无法加载这一课。请检查网络连接后重试。"
);

const CATALOG_FILE: &str = "catalog";
/// The catalog with the links and scenarios of the example programs.
const EXAMPLES_FILE: &str = "examples";

/// The names of the pages that are the editor: for programs, and for sequence diagrams.
pub const OWN_PROTOCOL: &str = "own";
const DIAGRAM: &str = "diagram";

/// Fetches the file `NAME.VARIANT.bin` that the build writes beside the lessons.
pub fn fetch_data<T: DeserializeOwned>(
    name: &str,
    variant: &str,
    then: impl FnOnce(Option<T>) + 'static,
) {
    let version = boot::version();
    let then: Box<dyn FnOnce(Option<Vec<u8>>)> =
        Box::new(move |bytes| then(bytes.and_then(|bytes| unpack(&bytes))));
    boot::fetch(&format!("lessons/{name}.{variant}.bin?{version}"), then);
}

/// True for an example program that has a lesson and no challenges. Its page would be source code.
fn opens_as_lesson(catalog: &Catalog, algorithm: &Algorithm) -> bool {
    let is_program = LinkFragment::read(&algorithm.link).is_ok_and(|it| it.name() == OWN_PROTOCOL);
    is_program && !algorithm.lessons.is_empty() && catalog.ladder(&algorithm.name).is_none()
}

/// A function that opens an algorithm, given its entry in the catalog.
type OpenAlgorithm = Box<dyn FnOnce(&SessionHandle, &Catalog, &Algorithm)>;

pub(super) type CatalogCallback = Box<dyn FnOnce(&SessionHandle, Option<&Catalog>)>;

impl SessionHandle {
    /// Loads the catalog into the page's state, unless the page is embedded.
    pub fn load_catalog(&self, language: Language) {
        if !location::is_embedded() {
            self.fetch_catalog(CATALOG_FILE, language, Box::new(|_, _| {}));
        }
    }

    /// Replaces the catalog with the one that has the example programs.
    pub fn load_examples(&self) {
        self.fetch_catalog(EXAMPLES_FILE, self.state().language, Box::new(|_, _| {}));
    }

    fn fetch_catalog(&self, file: &str, language: Language, then: CatalogCallback) {
        self.dispatch(PageAction::CatalogUnavailable(false));
        let session = self.clone();
        fetch_data(file, language.tag(), move |file| {
            let Some((gallery, catalog)): Option<(Gallery, Catalog)> = file else {
                session.dispatch(PageAction::CatalogUnavailable(true));
                return then(&session, None);
            };
            let catalog = IdentityRc::new(catalog);
            // The user may have switched the language again.
            if session.state().language == language {
                session.dispatch(PageAction::Catalog(gallery, catalog.clone()));
            }
            then(&session, Some(&catalog));
        });
    }

    pub(super) fn with_catalog(&self, then: CatalogCallback) {
        let state = self.state();
        match &state.catalog {
            Some(catalog) => then(self, Some(catalog)),
            None => self.fetch_catalog(CATALOG_FILE, state.language, then),
        }
    }

    /// Opens the page of an algorithm, given any of its names, in a new history entry.
    pub fn go_to_algorithm(&self, name: &str) {
        match name {
            OWN_PROTOCOL => self.go_to_editor(self.latest_text()),
            DIAGRAM => self.find_algorithm(name, |session, _, it| session.open_text(&it.link)),
            _ => self.find_algorithm(name, |session, catalog, algorithm| {
                if opens_as_lesson(catalog, algorithm) {
                    return session.go_to_lesson_of(&algorithm.name);
                }

                let ladder = session.state().challenge.ladder_of_tile(catalog, &algorithm.name);
                session.go_to_page(&algorithm.link, ladder);
            }),
        }
    }

    /// Like [`Self::go_to_algorithm`], without a challenge.
    pub(super) fn go_to_opening(&self, name: &str) {
        self.find_algorithm(name, |session, _, algorithm| {
            session.go_to_page(&algorithm.link, None)
        });
    }

    /// Opens the challenge with this name at its start, in a new history entry.
    pub fn go_to_named_challenge(&self, name: &str) {
        let name = name.to_owned();
        self.with_catalog(Box::new(move |session, catalog| {
            let Some((ladder, index)) = catalog.and_then(|it| it.challenge(&name)) else {
                return session.report(CATALOG_UNAVAILABLE);
            };

            session.leave_dialog();
            session.start_challenge(ladder, index);
        }));
    }

    /// Opens the ladder, or else plays the link, in a new history entry.
    pub(super) fn go_to_page(&self, link: &str, ladder: Option<&Ladder>) {
        self.leave_dialog();
        match ladder {
            Some(ladder) => {
                self.push_address(&Address::default());
                self.open_ladder(ladder);
            }
            None => {
                let opened_before = self.opened_count();
                self.navigate_on(Screen::Play, link, false);
                self.play_opening(opened_before);
            }
        }
    }

    /// Opens the page of the algorithm that the address names, and corrects the address.
    pub(super) fn open_algorithm(&self, name: &str, screen: Screen) {
        if name == OWN_PROTOCOL {
            return self.show_editor(self.latest_text());
        }
        if name == DIAGRAM {
            return self.find_algorithm(name, |session, _, Algorithm { link, .. }| {
                session.show_editor(OpenedText { text: link.to_owned(), ..OpenedText::default() });
            });
        }
        self.find_algorithm(name, move |session, catalog, algorithm| {
            let Algorithm { name, link, .. } = algorithm;
            if let Some((toast, _)) = session.state().toast {
                session.dispatch(PageAction::DismissToast(toast));
            }

            // The workbench and an embed have no lessons and no challenges.
            let is_run_only = matches!(screen, Screen::Workbench | Screen::Embed);
            if opens_as_lesson(catalog, algorithm) && !is_run_only {
                return session.open_lesson_of(name.clone(), link.clone());
            }
            if let Some(ladder) = session.state().challenge.ladder_of_tile(catalog, name)
                && !is_run_only
            {
                return session.open_ladder(ladder);
            }

            let opened_before = session.opened_count();
            session.replace_address(&Address::of_link(screen, link));
            session.open_on(screen, link, false);
            session.play_opening(opened_before);
        });
    }

    /// Plays the run that is being opened, unless that fails.
    fn play_opening(&self, opened_before: u32) {
        // The worker answers in order, so the run is open when this answer arrives.
        self.send_request_then(Command::View, move |session, answer| {
            let Answer::View(view) = answer else { return };
            let can_play = !view.quiescent && !view.by_hand && !has_graph(view.scenario.as_deref());
            let is_open = session.opened_count() > opened_before;
            if is_open && can_play && !media::prefers_reduced_motion() {
                session.on_next_frame(Self::play);
            }
        });
    }

    pub(super) fn find_algorithm(
        &self,
        name: &str,
        open: impl FnOnce(&Self, &Catalog, &Algorithm) + 'static,
    ) {
        self.with_catalog(Self::algorithm_opener(name.to_owned(), Box::new(open)));
    }

    fn algorithm_opener(name: String, open: OpenAlgorithm) -> CatalogCallback {
        Box::new(move |session, catalog| {
            let language = session.state().language;
            let Some(catalog) = catalog else {
                return session.fall_back(CATALOG_UNAVAILABLE.say(language).to_owned());
            };
            let Some(algorithm) = catalog.algorithm(&name) else {
                let name = clip(&name);
                return session.fall_back(say!(
                    language,
                    "There is no algorithm named “{name}”. If you followed a link, it may have been truncated. Open Algorithms to see them all.",
                    "没有名为“{name}”的算法。如果你是通过链接打开的，链接可能被截断了。打开“算法”可以看到全部算法。"
                ));
            };
            if algorithm.link.is_empty() && catalog.lacks_examples {
                let again = Self::algorithm_opener(name, open);
                return session.fetch_catalog(EXAMPLES_FILE, language, again);
            }
            open(session, catalog, algorithm);
        })
    }

    /// Opens an algorithm's lesson in the current history entry or, if it has none, the algorithm.
    pub(super) fn open_lesson_of(&self, algorithm: String, link: String) {
        self.with_catalog(Box::new(move |session, catalog| {
            match catalog.and_then(|catalog| catalog.lesson(&algorithm)) {
                Some(found) => {
                    session.set_query_parameter(LESSON, &found.id);
                    let subject = catalog.and_then(|catalog| catalog.algorithm(&algorithm));
                    lesson::resume_lesson(session, &found.id, subject);
                }
                None if link.starts_with("#v1/") => session.open_link(Screen::Play, link),
                None => session.open_algorithm(&algorithm, Screen::Play),
            }
        }));
    }

    /// Opens an algorithm's lesson in a new history entry.
    pub fn go_to_lesson_of(&self, algorithm: &str) {
        let algorithm = algorithm.to_owned();
        self.with_catalog(Box::new(move |session, catalog| {
            let subject = catalog.and_then(|catalog| catalog.algorithm(&algorithm));
            match subject.and_then(|subject| subject.lesson_ids().next()) {
                Some(id) => lesson::resume_lesson(session, id, subject),
                None => session.report(LESSON_UNAVAILABLE),
            }
        }));
    }

    /// Handles a lesson whose file could not be loaded: its name may be an algorithm's.
    pub(super) fn open_lesson_by_alias(
        &self,
        LessonAddress { id: name, section, .. }: LessonAddress,
    ) {
        self.with_catalog(Box::new(move |session, catalog| {
            let language = session.state().language;
            let subject = catalog.and_then(|catalog| catalog.algorithm(&name));
            let message = match catalog.map(|catalog| catalog.lesson(&name)) {
                Some(Some(found)) if found.id != name => {
                    session.set_query_parameter(LESSON, &found.id);
                    let start = lesson::start_for(&found.id, subject);
                    let part =
                        if section.is_empty() { start } else { LessonAddress { section, ..start } };
                    return lesson::open_lesson(session, part);
                }
                // No lesson treats this algorithm.
                Some(None) if subject.is_some() => {
                    session.leave_lesson();
                    return session.open_algorithm(&name, Screen::Play);
                }
                Some(None) => say!(
                    language,
                    "There is no lesson named “{name}”. Open Lessons to see them all.",
                    "没有名为“{name}”的课程。打开“课程”可以看到全部课程。"
                ),
                _ => LESSON_UNAVAILABLE.say(language).to_owned(),
            };
            session.leave_lesson();
            session.fall_back(message);
        }));
    }

    fn fall_back(&self, message: String) {
        self.report_error(message);
        self.open_fallback_run();
    }
}
