//! The work that each tab of an algorithm keeps, and where a click on a tab leads. It uses no
//! browser APIs.
//!
//! The workbench usually shows the run of the tab from which the visitor came. It keeps a run
//! itself only if no other tab would.

use super::address::{Address, Subject, is_same_run};
use super::{ChallengeStage, OpenLesson, PageAction, PageState, Screen};
use bivalent_wire::navigation::catalog::Algorithm;
use std::collections::BTreeMap;
use std::mem;

/// A tab of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Lesson,
    Challenges,
    FreePlay,
    Workbench,
    Cases,
    Lessons,
    Editor,
    Manual,
}

#[derive(Clone, Default, PartialEq)]
pub struct TabState {
    origin: Origin,
    /// The unfinished challenge or exercise of each algorithm.
    challenges: BTreeMap<String, (Address, ChallengeStage)>,
    /// The visitor's own run of each algorithm, or the story that was shared with them.
    free_play: BTreeMap<String, Address>,
    /// The run that only the workbench has, until the visitor acts elsewhere.
    workbench: Option<Address>,
    /// True from a click on a tab until the document of that tab arrives.
    is_switching: bool,
}

/// The tab that the open run comes from, if the run itself does not tell.
#[derive(Clone, Default, PartialEq)]
enum Origin {
    #[default]
    Evident,
    Lesson(OpenLesson, BorrowedRun),
    Challenge(Address, BorrowedRun),
    Workbench,
}

/// The run of a lesson or a challenge, as it was when the workbench took it.
#[derive(Clone, PartialEq)]
struct BorrowedRun {
    link: String,
    /// The name in the catalog of the page that showed it.
    algorithm: String,
}

pub enum TabAction {
    /// Records the address of the open document as that to which its tab returns.
    Remember(Address),
    /// Records that the open run is about to move to the workbench.
    MoveToWorkbench,
    /// Records that this tab has requested its document.
    Switch(Tab),
    /// Records that the workbench's run is closed, or is back in its lesson.
    ForgetOrigin,
}

impl From<TabAction> for PageAction {
    fn from(action: TabAction) -> Self {
        Self::Tabs(action)
    }
}

/// The effect of a click on a tab.
pub enum Route {
    Stay,
    /// The open run moves to another screen.
    Move(Screen),
    /// The open run returns to its lesson.
    Resume(OpenLesson),
    Reopen(Address),
    /// The tab has nothing to return to, and opens what it would for a new visitor.
    Begin,
}

impl TabState {
    /// Returns the stage at which the visitor left this attempt at the challenge `name`.
    pub fn stage_of(&self, name: &str, link: &str) -> Option<ChallengeStage> {
        let subject = Subject::Exercise(name.to_owned());
        let (address, stage) = self.challenges.values().find(|it| it.0.subject == subject)?;
        is_same_run(&address.link, link).then_some(*stage)
    }

    /// Follows a change of the open document's link. Unless a click on a tab has caused it, the
    /// visitor has acted, and expects the workbench to show the result.
    pub(super) fn follow_link(&mut self, before: &str, now: &str) {
        let is_relevant = self.is_switching || self.workbench.is_some();
        if !is_relevant || before == now || is_same_run(before, now) {
            return;
        }
        if !mem::take(&mut self.is_switching) {
            self.workbench = None;
        }
    }

    /// Returns the address of the workbench with an algorithm's free run, or else with its opening.
    fn workbench_of(&self, algorithm: &str) -> Address {
        match self.free_play.get(algorithm) {
            Some(run) => Address::of_link(Screen::Workbench, &run.link),
            None => {
                let subject = Subject::Algorithm(algorithm.to_owned());
                Address { subject, ..Address::of_link(Screen::Workbench, "") }
            }
        }
    }

    fn borrowed_run(&self) -> Option<&BorrowedRun> {
        match &self.origin {
            Origin::Lesson(_, run) | Origin::Challenge(_, run) => Some(run),
            Origin::Evident | Origin::Workbench => None,
        }
    }
}

impl PageState {
    /// Returns the tab that the open document belongs to, even while the workbench shows it.
    pub fn tab_of_document(&self) -> Option<Tab> {
        let has_goal = self.has_challenge() || self.course.open_question.is_some();
        Some(match (self.screen, &self.tabs.origin) {
            (Screen::Home | Screen::Embed, _) => return None,
            (Screen::Editor, _) => Tab::Editor,
            (Screen::Lesson, _) | (Screen::Workbench, Origin::Lesson(..)) => Tab::Lesson,
            (Screen::Workbench, Origin::Challenge(..)) => Tab::Challenges,
            (Screen::Workbench, Origin::Workbench) => Tab::Workbench,
            _ if has_goal => Tab::Challenges,
            _ if self.fits_simple_screen() => Tab::FreePlay,
            _ => Tab::Workbench,
        })
    }

    /// Returns the tab that the header highlights.
    pub fn shown_tab(&self) -> Option<Tab> {
        if self.screen == Screen::Workbench { Some(Tab::Workbench) } else { self.tab_of_document() }
    }

    /// Returns the page from which the workbench took its run, unless that is the run's own.
    pub fn page_of_origin(&self) -> Option<&Algorithm> {
        let name = &self.tabs.borrowed_run()?.algorithm;
        let is_other = self.document.as_ref()?.page_name() != name;
        self.catalog.as_ref()?.algorithm(name).filter(|_| is_other)
    }

    /// Returns the effect of a click on one of an algorithm's tabs.
    pub fn route_to(&self, tab: Tab, algorithm: &str) -> Route {
        // The tab of a story makes its run the reader's own.
        let is_shown = self.shown_tab() == Some(tab);
        if is_shown && !self.is_story() {
            return Route::Stay;
        }

        let tabs = &self.tabs;
        let is_open =
            |it: &Address| self.scenario_url().is_some_and(|now| is_same_run(now, &it.link));
        let reopen =
            |address: Option<&Address>| address.cloned().map_or(Route::Begin, Route::Reopen);
        match (tab, &tabs.origin) {
            (Tab::Workbench, _) => match &tabs.workbench {
                Some(kept) if !is_shown && !is_open(kept) => Route::Reopen(kept.clone()),
                _ if self.shows_illustration() => Route::Reopen(tabs.workbench_of(algorithm)),
                _ => Route::Move(Screen::Workbench),
            },
            // The tools of the workbench are no moves of a challenge, so its run does not return.
            (Tab::Challenges, Origin::Challenge(address, _)) => Route::Reopen(address.clone()),
            (Tab::Lesson, Origin::Lesson(reading, _)) if reading.has_challenge() => {
                Route::Reopen(Address::of_lesson(reading.address()))
            }
            (Tab::Lesson, Origin::Lesson(reading, _)) => Route::Resume(reading.clone()),
            _ if self.tab_of_document() == Some(tab) => Route::Move(Screen::Play),
            (Tab::Challenges, _) => reopen(tabs.challenges.get(algorithm).map(|it| &it.0)),
            (Tab::FreePlay, _) => reopen(tabs.free_play.get(algorithm)),
            _ => Route::Begin,
        }
    }

    /// True if a lesson shows a written diagram, which is no run of its algorithm.
    fn shows_illustration(&self) -> bool {
        self.lesson_subject().is_some() && self.run_view().is_some_and(|view| view.trace.is_some())
    }

    /// Returns the address of the open run on the simple screen or in the workbench.
    pub fn address_of_run(&self, link: &str) -> Address {
        match self.open_challenge() {
            // Until the visitor acts, the name says it all.
            Some(challenge) if challenge.spent == 0 => Address::of_challenge(&challenge.name, ""),
            Some(challenge) => Address::of_challenge(&challenge.name, link),
            None => Address::of_link(self.screen, link),
        }
    }

    pub(super) fn apply_tab_action(&mut self, action: TabAction) {
        match action {
            TabAction::Remember(address) => self.remember(Address { dialog: None, ..address }),
            TabAction::MoveToWorkbench => {
                self.tabs.origin = self.origin_for_workbench();
                (self.tabs.workbench, self.tabs.is_switching) = (None, false);
            }
            TabAction::Switch(tab) => {
                self.tabs.is_switching = true;
                if tab == Tab::Workbench && self.tabs.workbench.is_some() {
                    self.tabs.origin = Origin::Workbench;
                }
            }
            TabAction::ForgetOrigin => self.tabs.origin = Origin::Evident,
        }
    }

    fn origin_for_workbench(&self) -> Origin {
        let Some(document) = &self.document else { return Origin::Evident };
        let link = document.scenario_url();
        let algorithm = self.lesson_subject().map_or(document.page_name(), |it| it.name.as_str());
        let run = BorrowedRun { link: link.clone(), algorithm: algorithm.to_owned() };

        match &self.course.open_lesson {
            Some(reading) => Origin::Lesson(reading.clone(), run),
            None if self.open_challenge().is_some() => {
                Origin::Challenge(self.address_of_run(link), run)
            }
            None => Origin::Evident,
        }
    }

    fn remember(&mut self, address: Address) {
        if let Some(borrowed) = self.tabs.borrowed_run() {
            let is_changed = !is_same_run(&borrowed.link, &address.link);
            self.tabs.workbench = is_changed.then_some(address);
            return;
        }

        let Some(document) = &self.document else { return };
        let algorithm = document.page_name().to_owned();
        let is_story = self.is_story();
        let on =
            |screen| Address { screen: if is_story { Screen::Story } else { screen }, ..address };

        match self.tab_of_document() {
            Some(Tab::Workbench) => self.tabs.workbench = Some(on(Screen::Workbench)),
            Some(Tab::FreePlay) => _ = self.tabs.free_play.insert(algorithm, on(Screen::Play)),
            // The address of a presentation does not name its challenge.
            Some(Tab::Challenges) if self.has_challenge() && self.open_challenge().is_none() => {}
            // After a win, the tab leads on to the first unsolved challenge.
            Some(Tab::Challenges) if self.has_won_challenge() => {
                self.tabs.challenges.remove(&algorithm);
            }
            Some(Tab::Challenges) => {
                self.tabs.challenges.insert(algorithm, (on(Screen::Play), self.challenge.stage));
            }
            _ => {}
        }
    }
}
