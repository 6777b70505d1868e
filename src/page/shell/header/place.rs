//! The user's place: its name, and the tabs that lead on from it.

use crate::platform::browser;
use crate::rules::RULES;
use crate::session::catalog::OWN_PROTOCOL;
use crate::state::{Document, Menu, PageState, Screen};
use crate::texts;
use bivalent_wire::catalog::Algorithm;
use bivalent_wire::words::Phrase;
use bivalent_wire::{phrase, say};

const COUNTEREXAMPLE: Phrase = phrase!("Counterexample", "反例");
const HISTORIES: Phrase = phrase!("Linearizability", "线性一致性");

/// A tab of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Play,
    Lesson,
    Scenarios,
    Rules,
    Exercises,
    Workbench,
    Cases,
    Lessons,
    Editor,
    Manual,
}

impl Tab {
    const OF_ALGORITHM: [Self; 6] =
        [Self::Play, Self::Lesson, Self::Scenarios, Self::Rules, Self::Exercises, Self::Workbench];
    const OF_SITE: [Self; 4] = [Self::Cases, Self::Lessons, Self::Editor, Self::Manual];
    const OF_SINGLE_FILE: [Self; 2] = [Self::Lessons, Self::Editor];

    pub fn label(self) -> Phrase {
        match self {
            Self::Play => phrase!("Play", "体验"),
            Self::Lesson => phrase!("Lesson", "课程"),
            Self::Scenarios => phrase!("Scenarios", "场景"),
            Self::Rules => RULES,
            Self::Exercises => texts::EXERCISES_LABEL,
            Self::Workbench => texts::WORKBENCH_LABEL,
            Self::Cases => texts::CASES_LABEL,
            Self::Lessons => texts::LESSONS_LABEL,
            Self::Editor => texts::EDITOR_LABEL,
            Self::Manual => texts::MANUAL_LABEL,
        }
    }

    /// Returns the list that can open below the tab.
    pub fn list(self) -> Option<Menu> {
        match self {
            Self::Lesson => Some(Menu::Lessons),
            Self::Scenarios => Some(Menu::Scenarios),
            Self::Rules => Some(Menu::Rules),
            Self::Exercises => Some(Menu::Exercises),
            _ => None,
        }
    }
}

#[derive(Clone, PartialEq)]
pub struct Place {
    pub title: String,
    /// The algorithm's name in the catalog. Empty outside an algorithm.
    pub algorithm: String,
    /// The name of the protocol whose scenarios, rules and exercises are listed. FLP has those of the
    /// protocol against which the user plays.
    pub protocol: String,
    pub tabs: Vec<Tab>,
    pub current: Option<Tab>,
}

impl Place {
    pub fn of(state: &PageState) -> Self {
        let current = current_tab(state);
        let is_outside = matches!(state.screen, Screen::Home | Screen::Editor);
        let Some(document) = state.document.as_ref().filter(|_| !is_outside) else {
            let tabs: &[Tab] =
                if browser::is_single_file() { &Tab::OF_SINGLE_FILE } else { &Tab::OF_SITE };
            return Self {
                title: texts::ALGORITHMS_LABEL.say(state.language).to_owned(),
                algorithm: String::new(),
                protocol: String::new(),
                tabs: tabs.to_vec(),
                current,
            };
        };

        let (title, algorithm, protocol) = match state.lesson_subject() {
            Some(Algorithm { title, name, .. }) => (&**title, &**name, &**name),
            // The rungs of such a ladder run several protocols, so it has the lists of none.
            None if document.ladder_with_page().is_some() && state.open_challenge().is_some() => {
                (algorithm_title(state, document), document.page_name(), document.page_name())
            }
            None => {
                (algorithm_title(state, document), document.page_name(), document.protocol_name())
            }
        };
        let (title, algorithm, protocol) = (title.into(), algorithm.into(), protocol.into());
        let mut place = Self { title, algorithm, protocol, tabs: Vec::new(), current };
        for tab in Tab::OF_ALGORITHM {
            // An address may ask for an empty list, which then says so.
            let is_open = tab.list().is_some() && tab.list() == state.layout.menu();
            if is_open || Some(tab) == current || place.has_content(tab, state) {
                place.tabs.push(tab);
            }
        }
        place
    }

    fn has_content(&self, tab: Tab, state: &PageState) -> bool {
        if tab == Tab::Play {
            // A program or a diagram has nothing to play but its own run.
            let is_written =
                state.run_view().is_some_and(|it| it.program.is_some() || it.trace.is_some());
            let has_challenge = state.run_view().is_some_and(|it| it.challenge.is_some());
            return !is_written || has_challenge || state.screen == Screen::Lesson;
        }
        // Until the catalog arrives, a list says that it is loading.
        let Some((catalog, gallery)) =
            state.navigation.catalog.as_ref().zip(state.gallery.as_ref())
        else {
            return true;
        };

        let listed = catalog.algorithm(&self.protocol);
        match tab {
            Tab::Lesson => {
                let has_own =
                    catalog.algorithm(&self.algorithm).is_some_and(|it| !it.lessons.is_empty());
                has_own || state.course.suspended_lesson.is_some()
            }
            Tab::Scenarios => !gallery.scenarios(&self.protocol).is_empty(),
            Tab::Rules => {
                listed.is_some_and(|it| !it.rules.rules.is_empty())
                    && state.overlay_network().is_none()
            }
            Tab::Exercises => listed.is_some_and(|it| !it.exercises.is_empty()),
            _ => true,
        }
    }
}

fn current_tab(state: &PageState) -> Option<Tab> {
    match state.screen {
        Screen::Home | Screen::Story | Screen::Embed => None,
        Screen::Editor => Some(Tab::Editor),
        Screen::Lesson => Some(Tab::Lesson),
        Screen::Play if state.course.open_question.is_some() => Some(Tab::Exercises),
        Screen::Play if state.fits_simple_screen() => Some(Tab::Play),
        Screen::Play | Screen::Workbench => Some(Tab::Workbench),
    }
}

fn algorithm_title<'a>(state: &'a PageState, document: &'a Document) -> &'a str {
    if let Some(title) = document.ladder_with_page().and_then(|ladder| ladder.title.as_deref()) {
        return title;
    }

    match document {
        Document::Run(view) if view.protocol == OWN_PROTOCOL => {
            texts::EDITOR_LABEL.say(state.language)
        }
        Document::Run(view) => &view.algorithm,
        Document::Overlay(overlay) => {
            let mut all = state.gallery.iter().flat_map(|gallery| &gallery.overlays);
            all.find(|it| it.name == overlay.view.name).map_or(document.title(), |it| &it.title)
        }
        Document::History(_) => HISTORIES.say(state.language),
    }
}

/// Returns the algorithm and what is open of it, as in "Raft › Leader crash". A lesson or a question
/// hides the run's title, which may give away an answer.
pub fn heading(state: &PageState) -> Option<String> {
    let language = state.language;
    let document = state.document.as_ref().filter(|_| state.screen != Screen::Home)?;
    if let Some(reading) = &state.course.open_lesson {
        let title = &reading.lesson.as_ref()?.title;
        return Some(say!(language, "Lessons › {title}", "课程 › {title}"));
    }

    let algorithm = algorithm_title(state, document);
    let detail = if state.course.has_unanswered_question() {
        texts::QUESTION_TITLE.say(language)
    } else if state.current_counterexample().is_some() {
        COUNTEREXAMPLE.say(language)
    } else {
        document.title()
    };
    Some(if detail == algorithm {
        algorithm.to_owned()
    } else {
        format!("{algorithm} › {detail}")
    })
}
