//! The header's tabs: the links to screens, and the lists that open below a tab.

use super::HeaderProps;
use super::place::Place;
use crate::components::hidden_span;
use crate::context::{PageContext, use_page_context};
use crate::course::exercises::AlgorithmExercises;
use crate::gallery::lessons::AlgorithmLessons;
use crate::gallery::stars::step_mark;
use crate::gallery::switcher::CASES_ADDRESS;
use crate::manual::ManualPage;
use crate::platform::press::intercept_click;
use crate::session::SessionHandle;
use crate::session::catalog::OWN_PROTOCOL;
use crate::state::{ChallengeState, Dialog, LayoutAction, Menu, PageState, Tab};
use crate::texts;
use bivalent_wire::{Ladder, LadderStep};
use yew::prelude::*;

/// Renders the open list, if it belongs to a tab.
pub fn list(place: &Place, state: &PageState) -> Option<Html> {
    match state.layout.menu()? {
        Menu::Lessons => Some(html! { <AlgorithmLessons protocol={place.algorithm.clone()} /> }),
        Menu::Challenges => {
            let ladder = place.ladder(state);
            let current = state.open_challenge().map(|challenge| challenge.name.clone());
            Some(html! {
                <>
                    if let Some(ladder) = ladder.cloned() { <ChallengeList {ladder} {current} progress={state.challenge.clone()} /> }
                    if place.has_exercises(state) || ladder.is_none() { <AlgorithmExercises protocol={place.protocol.clone()} /> }
                </>
            })
        }
        Menu::Scenarios | Menu::Bugs | Menu::More => None,
    }
}

#[derive(PartialEq, Properties)]
struct ChallengeListProps {
    ladder: Ladder,
    /// The name of the open challenge.
    current: Option<String>,
    progress: ChallengeState,
}

#[component]
fn ChallengeList(ChallengeListProps { ladder, current, progress }: &ChallengeListProps) -> Html {
    let page = &use_page_context();
    let row = |(index, step): (usize, &LadderStep)| {
        let (session, name) = (page.session.clone(), step.name.clone());
        let current = (current.as_ref() == Some(&name)).then_some("step");
        html! {
            <button type="button" aria-current={current} onclick={move |_| session.go_to_named_challenge(&name)}>
                { step_mark(ladder, index, progress) }{ &step.title }
                if progress.is_solved(step) { { hidden_span(texts::SOLVED.say(page.language)) } }
            </button>
        }
    };
    html! { <div class="tab-list challenge-list">{ for ladder.steps.iter().enumerate().map(row) }</div> }
}

/// Renders a tab as a link. Without a modifier key, it leads on within this page if it can.
pub fn link(page: &PageContext, props: &HeaderProps, tab: Tab) -> Html {
    let place = &props.place;
    let (language, algorithm) = (page.language, place.algorithm.clone());
    let href = match tab {
        Tab::Cases => CASES_ADDRESS.say(language).to_owned(),
        Tab::Manual => ManualPage::Contents.path(language).to_owned(),
        Tab::Lessons => "?tab=lessons".to_owned(),
        Tab::Editor => format!("?algorithm={OWN_PROTOCOL}"),
        Tab::Lesson => format!("?lesson={algorithm}"),
        Tab::Workbench => format!("?algorithm={algorithm}&tab=play"),
        Tab::Challenges => match &props.next_challenge {
            Some(name) => format!("?exercise={name}"),
            None => format!("?algorithm={algorithm}&tab=exercises"),
        },
        Tab::FreePlay => format!("?algorithm={algorithm}"),
    };

    let session = page.session.clone();
    let is_other_page = matches!(tab, Tab::Cases | Tab::Manual);
    let onclick = move |event: MouseEvent| {
        if !is_other_page && intercept_click(&event) {
            follow(&session, tab, &algorithm);
        }
    };
    let current = (place.current == Some(tab)).then_some("page");
    html! { <a class="top-tab" {href} aria-current={current} {onclick}>{ tab.label().say(language) }{ props.stars_of(tab) }</a> }
}

fn follow(session: &SessionHandle, tab: Tab, algorithm: &str) {
    session.dispatch(LayoutAction::Close);
    match tab {
        Tab::Lesson | Tab::Challenges | Tab::FreePlay | Tab::Workbench => {
            session.go_to_tab(tab, algorithm);
        }
        Tab::Lessons => session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)),
        Tab::Editor if session.state().shown_tab() == Some(tab) => {}
        Tab::Editor => session.go_to_algorithm(OWN_PROTOCOL),
        Tab::Cases | Tab::Manual => {}
    }
}
