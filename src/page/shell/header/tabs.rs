//! The header's tabs: the links to screens, and the lists that open below a tab.

use super::place::{Place, Tab};
use crate::context::PageContext;
use crate::course::exercises::AlgorithmExercises;
use crate::gallery::bugs::injected_bugs;
use crate::gallery::lessons::AlgorithmLessons;
use crate::gallery::scenarios::ScenarioList;
use crate::gallery::switcher::{CASES_ADDRESS, intercept_click};
use crate::manual::ManualPage;
use crate::rules::PlainRules;
use crate::session::SessionHandle;
use crate::session::catalog::OWN_PROTOCOL;
use crate::state::{Dialog, Document, LayoutAction, Menu, OpenLesson, PageState, Screen};
use yew::prelude::*;

/// Renders the content of a list.
pub fn list(menu: Menu, place: &Place, state: &PageState) -> Html {
    let protocol = place.protocol.clone();
    // The run of a lesson or a question is not the user's, and its settings may be the answer.
    let document = state.document.as_ref().filter(|_| !state.is_reading());
    match menu {
        Menu::Lessons => html! { <AlgorithmLessons protocol={place.algorithm.clone()} /> },
        Menu::Scenarios | Menu::Bugs => {
            let current = document.and_then(Document::scenario_name).unwrap_or_default();
            let injected = document.map(injected_bugs).unwrap_or_default();
            let is_large = matches!(document, Some(Document::Overlay(_)));
            html! {
                <ScenarioList {protocol} current={current.to_owned()} {injected} {is_large} only_bugs={menu == Menu::Bugs} />
            }
        }
        Menu::Rules => {
            let off = state.off_switch().filter(|_| state.is_exercise());
            html! { <PlainRules {protocol} off={off.map(|switch| switch.name.clone())} /> }
        }
        Menu::Exercises => html! { <AlgorithmExercises {protocol} /> },
        Menu::More => Html::default(),
    }
}

/// Renders a tab as a link. Without a modifier key, it leads on within this page if it can.
pub fn link(page: &PageContext, place: &Place, tab: Tab) -> Html {
    let (language, algorithm) = (page.language, place.algorithm.clone());
    let href = match tab {
        Tab::Cases => CASES_ADDRESS.say(language).to_owned(),
        Tab::Manual => ManualPage::Contents.path(language).to_owned(),
        Tab::Lessons => "?tab=lessons".to_owned(),
        Tab::Editor => format!("?algorithm={OWN_PROTOCOL}"),
        Tab::Lesson => format!("?lesson={algorithm}"),
        Tab::Workbench => format!("?algorithm={algorithm}&tab=play"),
        _ => format!("?algorithm={algorithm}"),
    };

    let session = page.session.clone();
    let is_other_page = matches!(tab, Tab::Cases | Tab::Manual);
    let onclick = move |event: MouseEvent| {
        if !is_other_page && intercept_click(&event) {
            follow(&session, tab, &algorithm);
        }
    };
    let current = (place.current == Some(tab)).then_some("page");
    html! { <a class="top-tab" {href} aria-current={current} {onclick}>{ tab.label().say(language) }</a> }
}

fn follow(session: &SessionHandle, tab: Tab, algorithm: &str) {
    let state = session.state();
    let reading = state.course.open_lesson.as_ref().or(state.course.suspended_lesson.as_ref());
    session.dispatch(LayoutAction::Close);
    match tab {
        Tab::Lessons => session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)),
        Tab::Editor if state.screen != Screen::Editor => session.go_to_algorithm(OWN_PROTOCOL),
        Tab::Lesson => session.go_to_lesson_of(algorithm),
        Tab::Workbench if state.is_simple_at_desk() => session.move_run_to(Screen::Workbench),
        // A lesson's challenge may have no screen of its own.
        Tab::Play if reading.is_some_and(OpenLesson::has_challenge) => {
            session.go_to_algorithm(algorithm)
        }
        Tab::Play if state.screen == Screen::Workbench && state.fits_simple_screen() => {
            session.move_run_to(Screen::Play);
        }
        // The user may be in the middle of an attempt.
        Tab::Play if state.open_challenge().is_some() => {}
        Tab::Play => session.go_to_algorithm(algorithm),
        _ => {}
    }
}
