//! Tests which command applies an action, on each screen and in each mode of playback.

use super::playback::ask;
use crate::state::playback::Chooser;
use crate::state::{
    CourseAction, IdentityRc, LayoutAction, OpenQuestion, PageAction, PageState, PlaybackAction,
    Screen,
};
use bivalent_playground::worker::Worker;
use bivalent_wire::MoveRules::{self, FreePlay, Paused, Workbench};
use bivalent_wire::{Answer, Command, FLP_LINK, HOME_LADDER, Move, Question};
use std::rc::Rc;
use yew::Reducible;

const RUN: &str = "#v1/paxos?n=3";
const LARGE_RUN: &str = "#v1/paxos?n=11";
const CRASH: &str = "crash.0";
const DELIVERY: &str = "next.0-1";

struct Page(Rc<PageState>);

impl Page {
    fn showing(screen: Screen, opening: Command) -> Self {
        let Answer::View(view) = ask(&mut Worker::default(), opening) else {
            panic!("no run opens");
        };
        let view = PageAction::View(IdentityRc::new(*view), None);
        Self(Rc::default()).after(view).after(PageAction::Enter(screen))
    }

    fn at(screen: Screen, link: &str) -> Self {
        Self::showing(screen, Command::Open { link: link.to_owned() })
    }

    fn after(&self, action: impl Into<PageAction>) -> Self {
        Self(self.0.clone().reduce(action.into()))
    }
}

fn perform(act: &str, rules: MoveRules) -> (&str, Command) {
    (act, Command::Perform { action: Move::Gesture(act.to_owned()), rules })
}

fn intervene(act: &str) -> (&str, Command) {
    (act, Command::Intervene { act: act.to_owned() })
}

fn act(act: &str) -> (&str, Command) {
    (act, Command::Act { act: act.to_owned() })
}

#[test]
fn screen_and_playback_choose_the_command_of_an_action() {
    let free_play = Page::at(Screen::Play, RUN);
    let paused = Page::at(Screen::Workbench, RUN);
    let playing = paused.after(PlaybackAction::Play);
    let menu = || PlaybackAction::Choose(Chooser::Menu);

    let first = Command::Challenge { ladder: HOME_LADDER.to_owned(), index: 0, link: None };
    let challenge = Page::showing(Screen::Play, first);
    let question = OpenQuestion::new(RUN, Question::task("Crash one.", "down = 1"));
    let task = free_play.after(CourseAction::SetQuestion(Some(Box::new(question))));

    let cases = [
        ("free play", &free_play, perform(CRASH, FreePlay)),
        ("one step in free play", &free_play, perform(DELIVERY, FreePlay)),
        ("too large for the card", &Page::at(Screen::Play, LARGE_RUN), perform(CRASH, Paused)),
        ("story", &Page::at(Screen::Story, RUN), perform(CRASH, FreePlay)),
        ("large story", &Page::at(Screen::Story, LARGE_RUN), perform(CRASH, Workbench)),
        ("paused workbench", &paused, perform(CRASH, Paused)),
        ("playing workbench", &playing, perform(CRASH, Workbench)),
        ("menu in a pause", &paused.after(menu()), perform(CRASH, Paused)),
        ("menu during playback", &playing.after(menu()), perform(CRASH, Workbench)),
        ("one step in the workbench", &playing, intervene(DELIVERY)),
        ("presented workbench", &paused.after(LayoutAction::Present), perform(CRASH, FreePlay)),
        ("challenge", &challenge, perform(CRASH, FreePlay)),
        ("hidden challenge", &challenge.after(LayoutAction::Present), perform(CRASH, Workbench)),
        ("FLP's game", &Page::at(Screen::Play, FLP_LINK), intervene(CRASH)),
        ("task", &task, act(CRASH)),
    ];
    for (case, Page(state), (act, expected)) in cases {
        assert_eq!(state.action_command(act.to_owned(), state.move_rules()), expected, "{case}");
    }
}
