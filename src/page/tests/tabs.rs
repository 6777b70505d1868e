//! Tests against the real worker that each tab keeps its work during a visit to the others.

use super::playback::ask;
use crate::state::address::{Address, Subject};
use crate::state::{
    ChallengeAction, ChallengeStage, CourseAction, IdentityRc, OpenLesson, PageAction, PageState,
    Route, Screen, Tab, TabAction,
};
use bivalent_playground::worker::Worker;
use bivalent_wire::{Answer, Command, Move};
use std::rc::Rc;
use yew::Reducible;

const TABS: [Tab; 4] = [Tab::Lesson, Tab::Challenges, Tab::FreePlay, Tab::Workbench];
const PAXOS: &str = "paxos";
const OPENING: &str = "#v1/paxos?name=opening";
const LESSON_RUN: &str = "#v1/paxos?n=3&seed=2";
const SHARED_RUN: &str = "#v1/paxos?n=3&do=2:crash.1;crash.2&at=8";
const LARGE_RUN: &str = "#v1/paxos?n=11&at=3";

/// The page's state and worker, with a session that needs no browser.
#[derive(Default)]
struct Page {
    worker: Worker,
    state: Rc<PageState>,
}

impl Page {
    fn at(screen: Screen, link: &str) -> Self {
        let mut page = Self::default();
        page.send(Command::OpenLeniently { link: link.to_owned() });
        page.dispatch(PageAction::Enter(screen));
        page
    }

    fn dispatch(&mut self, action: impl Into<PageAction>) {
        self.state = self.state.clone().reduce(action.into());
    }

    fn send(&mut self, command: Command) {
        match ask(&mut self.worker, command) {
            Answer::View(view) => self.dispatch(PageAction::View(IdentityRc::new(*view), None)),
            other => panic!("{other:?}"),
        }
    }

    fn link(&self) -> String {
        self.state.scenario_url().unwrap().clone()
    }

    fn crash(mut self, process: u32) -> Self {
        let action = Move::Gesture(format!("crash.{process}"));
        self.send(Command::Perform { action, rules: self.state.move_rules() });
        self
    }

    fn click(mut self, tab: Tab) -> Self {
        let route = self.state.route_to(tab, PAXOS);
        self.dispatch(TabAction::Remember(self.state.address_of_run(&self.link())));

        match route {
            Route::Stay => {}
            Route::Move(Screen::Workbench) => {
                self.dispatch(TabAction::MoveToWorkbench);
                self.dispatch(PageAction::Enter(Screen::Workbench));
                if self.state.has_challenge() {
                    self.send(Command::OpenLeniently { link: self.link() });
                }
            }
            Route::Move(screen) => self.dispatch(PageAction::Enter(screen)),
            Route::Resume(reading) => {
                self.dispatch(TabAction::ForgetOrigin);
                self.dispatch(CourseAction::SetLesson(reading));
                self.dispatch(PageAction::Enter(Screen::Lesson));
            }
            Route::Reopen(address) => self.open(tab, address),
            Route::Begin if tab == Tab::Lesson => {
                self.dispatch(CourseAction::SetLesson(OpenLesson::new(PAXOS.to_owned(), None)));
                self.open(tab, Address::of_link(Screen::Lesson, LESSON_RUN));
            }
            Route::Begin if tab == Tab::Challenges => self.open(tab, Address::of_challenge("", "")),
            Route::Begin => self.open(tab, Address::of_link(Screen::Play, OPENING)),
        }
        assert_eq!(self.state.shown_tab(), Some(tab));
        self
    }

    fn open(&mut self, tab: Tab, Address { screen, subject, link, .. }: Address) {
        self.dispatch(TabAction::ForgetOrigin);
        self.dispatch(TabAction::Switch(tab));
        self.dispatch(PageAction::Enter(screen));
        if subject == Subject::Link {
            return self.send(Command::OpenLeniently { link });
        }

        let link = Some(link).filter(|link| !link.is_empty());
        self.send(Command::Challenge { ladder: PAXOS.to_owned(), index: 0, link });
    }
}

fn opening() -> Page {
    Page::at(Screen::Play, OPENING)
}

#[test]
fn work_survives_a_visit_to_every_pair_of_other_tabs() {
    let starts: [fn() -> Page; 7] = [
        || opening().crash(1),
        || Page::at(Screen::Story, SHARED_RUN),
        || Page::at(Screen::Story, LARGE_RUN),
        || Page::at(Screen::Workbench, LARGE_RUN),
        || opening().click(Tab::Challenges).crash(1),
        || opening().click(Tab::Challenges).click(Tab::Workbench).crash(1),
        || opening().click(Tab::Lesson).click(Tab::Workbench).crash(1),
    ];
    for start in starts {
        let home = start().state.shown_tab().unwrap();
        let others = TABS.into_iter().filter(|tab| *tab != home);
        for first in others.clone() {
            for second in others.clone() {
                let page = start();
                let link = page.link();
                let page = page.click(first).click(second).click(home);
                assert_eq!(page.link(), link, "{home:?}, {first:?}, {second:?}");
            }
        }
    }
}

#[test]
fn workbench_shows_the_run_on_which_the_visitor_acted_last() {
    for tab in [Tab::Lesson, Tab::Challenges, Tab::FreePlay] {
        let page = Page::at(Screen::Workbench, LARGE_RUN).click(tab).crash(1);
        assert_eq!(page.link(), page.click(Tab::Workbench).link(), "{tab:?}");
    }

    let page = opening().click(Tab::Lesson).click(Tab::Workbench).click(Tab::FreePlay);
    assert_eq!(page.link(), page.click(Tab::Workbench).link());
}

#[test]
fn run_of_the_workbench_does_not_replace_that_of_free_play() {
    let page = opening().crash(2);
    let link = page.link();
    let page = page.click(Tab::Lesson).click(Tab::Workbench).crash(1);
    let page = page.click(Tab::FreePlay).click(Tab::Workbench).click(Tab::FreePlay);
    assert_eq!(page.link(), link);
}

#[test]
fn challenge_remembers_whether_its_moves_were_the_visitors() {
    for stage in [ChallengeStage::Attempt, ChallengeStage::Demonstration] {
        for tab in [Tab::Lesson, Tab::FreePlay, Tab::Workbench] {
            let mut page = opening().click(Tab::Challenges).crash(1);
            page.dispatch(ChallengeAction::Enter(stage));
            let page = page.click(tab).click(Tab::Challenges);

            let name = &page.state.open_challenge().unwrap().name;
            assert!(page.state.tabs.stage_of(name, &page.link()) == Some(stage), "{tab:?}");
            assert!(page.state.tabs.stage_of(name, SHARED_RUN).is_none());
        }
    }
}
