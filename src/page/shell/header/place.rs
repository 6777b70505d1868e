//! The user's place: its name, and the tabs that lead on from it.

use crate::platform::location;
use crate::session::catalog::OWN_PROTOCOL;
use crate::state::{Document, Menu, PageState, Screen, Tab};
use crate::texts;
use bivalent_wire::navigation::catalog::Algorithm;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Ladder, phrase, say};

const COUNTEREXAMPLE: Phrase = phrase!("Counterexample", "反例");
const HISTORIES: Phrase = phrase!("Linearizability", "线性一致性");

impl Tab {
    const OF_ALGORITHM: [Self; 4] =
        [Self::Lesson, Self::Challenges, Self::FreePlay, Self::Workbench];
    const OF_SITE: [Self; 4] = [Self::Cases, Self::Lessons, Self::Editor, Self::Manual];
    const OF_SINGLE_FILE: [Self; 2] = [Self::Lessons, Self::Editor];

    pub fn label(self) -> Phrase {
        match self {
            Self::Lesson => phrase!("Lesson", "课程"),
            Self::Challenges => texts::CHALLENGES_LABEL,
            Self::FreePlay => texts::FREE_PLAY_LABEL,
            Self::Workbench => texts::WORKBENCH_LABEL,
            Self::Cases => texts::CASES_LABEL,
            Self::Lessons => texts::LESSONS_LABEL,
            Self::Editor => texts::EDITOR_LABEL,
            Self::Manual => texts::MANUAL_LABEL,
        }
    }

    /// Returns the list that the tab opens once it is the current one.
    pub fn list(self) -> Option<Menu> {
        match self {
            Self::Lesson => Some(Menu::Lessons),
            Self::Challenges => Some(Menu::Challenges),
            _ => None,
        }
    }
}

#[derive(Clone, Default, PartialEq)]
pub struct Place {
    pub title: String,
    /// The algorithm's name in the catalog. Empty outside an algorithm.
    pub algorithm: String,
    /// The name of the protocol whose rules and exercises are listed. FLP has those of the
    /// protocol against which the user plays.
    pub protocol: String,
    pub tabs: Vec<Tab>,
    pub current: Option<Tab>,
}

impl Place {
    pub fn of(state: &PageState) -> Self {
        let current = state.shown_tab();
        let is_outside = matches!(state.screen, Screen::Home | Screen::Editor);
        let Some(document) = state.document.as_ref().filter(|_| !is_outside) else {
            let tabs: &[Tab] =
                if location::is_single_file() { &Tab::OF_SINGLE_FILE } else { &Tab::OF_SITE };
            let title = texts::ALGORITHMS_LABEL.say(state.language).to_owned();
            return Self { title, tabs: tabs.to_vec(), current, ..Self::default() };
        };

        let (title, algorithm, protocol) = match state.lesson_subject() {
            Some(Algorithm { title, name, .. }) => (&**title, &**name, &**name),
            // The rungs of such a ladder run several protocols, so it has the lists of none.
            None if document.ladder_with_page().is_some() && state.open_challenge().is_some() => {
                (algorithm_title(state, document), document.page_name(), document.page_name())
            }
            None if let Some(Algorithm { title, name, .. }) = state.page_of_origin() => {
                (&**title, &**name, document.protocol_name())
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
            let has_document = Some(tab) == state.tab_of_document();
            if is_open || has_document || place.has_content(tab, state) {
                place.tabs.push(tab);
            }
        }
        place
    }

    /// Returns the catalog's entry with the rules and exercises of this place.
    pub fn listed<'a>(&self, state: &'a PageState) -> Option<&'a Algorithm> {
        state.catalog.as_ref()?.algorithm(&self.protocol)
    }

    /// Returns the algorithm's challenges. Until the catalog arrives, the document knows them.
    pub fn ladder<'a>(&self, state: &'a PageState) -> Option<&'a Ladder> {
        match &state.catalog {
            Some(catalog) => catalog.ladder(&self.algorithm),
            None => state.ladder().filter(|ladder| ladder.name == self.algorithm),
        }
    }

    pub fn has_exercises(&self, state: &PageState) -> bool {
        self.listed(state).is_some_and(|algorithm| !algorithm.exercises.is_empty())
    }

    fn has_content(&self, tab: Tab, state: &PageState) -> bool {
        match tab {
            Tab::Lesson => {
                // Most algorithms have a lesson, so the tab does not wait for the catalog.
                let Some(catalog) = &state.catalog else { return true };
                catalog.algorithm(&self.algorithm).is_some_and(|it| !it.lessons.is_empty())
            }
            Tab::Challenges => self.ladder(state).is_some() || self.has_exercises(state),
            Tab::FreePlay => self.has_free_play(state),
            _ => true,
        }
    }

    fn has_free_play(&self, state: &PageState) -> bool {
        if let Some(ladder) = self.ladder(state) {
            // A ladder with a page of its own has no algorithm to play freely.
            return ladder.title.is_none();
        }
        // A program or a diagram has nothing to play but its own run.
        let is_written =
            state.run_view().is_some_and(|it| it.program.is_some() || it.trace.is_some());
        !is_written && self.algorithm != OWN_PROTOCOL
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
