//! The header of the simple screen. On a phone, most of it is in one menu.

use super::menus::{bug_menu, scenario_menu};
use crate::components::{HomeLink, Popover, icons, session_button};
use crate::context::use_page_context;
use crate::platform::browser;
use crate::platform::viewport::use_is_narrow_layout;
use crate::search::find_counterexample;
use crate::session::{SessionHandle, lesson};
use crate::shell::header::{
    Location, MORE, algorithm_crumb, dialog_button, language_button, screen_switch, use_tab_title,
};
use crate::state::{Dialog, PageState};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const SCENARIOS: Phrase = phrase!("Scenarios", "场景");
const BUGS: Phrase = phrase!("Bugs", "缺陷");
const LESSON: Phrase = phrase!("Lesson", "课程");

#[derive(Clone, Copy, PartialEq)]
enum Menu {
    Scenarios,
    Bugs,
    More,
}

#[derive(PartialEq, Properties)]
pub struct HeaderProps {
    location: Location,
    lesson: Option<String>,
    has_bugs: bool,
    can_search: bool,
    is_story: bool,
}

impl HeaderProps {
    pub fn of(state: &PageState) -> Self {
        let is_story = state.figure.is_story;
        let view = state.run_view().filter(|_| !is_story);
        let can_search = view.is_some() && state.is_free_play();
        Self {
            location: Location::of(state),
            lesson: view.and_then(|view| view.lesson.clone()),
            has_bugs: can_search && view.is_some_and(|view| view.actions.has_bugs),
            can_search,
            is_story,
        }
    }
}

#[component]
pub fn ScreenHeader(props: &HeaderProps) -> Html {
    let page = &use_page_context();
    let (session, language) = (&page.session, page.language);
    let is_narrow = use_is_narrow_layout();
    let open = use_state_eq(|| None::<Menu>);
    use_tab_title((!props.is_story).then(|| props.location.tab_title()));
    let set_open = open.setter();
    let show = Callback::from(move |menu| set_open.set(menu));
    let close = show.reform(|()| None);

    let lists = [(Menu::Scenarios, SCENARIOS, !props.is_story), (Menu::Bugs, BUGS, props.has_bugs)];
    let lists =
        lists.into_iter().filter_map(|(menu, label, exists)| exists.then_some((menu, label)));
    let lesson = props.lesson.clone().map(|id| {
        let start = move |session: &SessionHandle| lesson::open_lesson(session, &id, 0);
        session_button(session, "tool", LESSON.say(language).into(), start)
    });
    let submenu = |(menu, label): (Menu, Phrase)| {
        let onclick = show.reform(move |_| {
            browser::focus_when_rendered(".screen-menu .row");
            Some(menu)
        });
        html! { <button type="button" class="tool" {onclick}>{ label.say(language) }{ icons::step_forward() }</button> }
    };
    let content = open.map(|menu| match menu {
        Menu::Scenarios => scenario_menu(page, &close),
        Menu::Bugs => bug_menu(page, &close),
        Menu::More => html! {
            <>
                { for lists.clone().map(submenu) }
                <div onclick={close.reform(|_| ())}>
                    { lesson.clone() }
                    if props.can_search {
                        { session_button(session, "tool", texts::FIND_COUNTEREXAMPLE_LABEL.say(language).into(), find_counterexample) }
                    }
                    { screen_switch(page, true) }
                </div>
            </>
        },
    });
    let popover = |(menu, label): (Menu, Phrase)| {
        let is_more = menu == Menu::More;
        html! {
            <Popover class="tool" icon={if is_more { icons::more() } else { Html::default() }} label={label.say(language)}
                is_open={open.is_some_and(|open| is_more || open == menu)} ontoggle={show.reform(move |opens: bool| opens.then_some(menu))}>
                <div class="screen-menu">{ content.clone() }</div>
            </Popover>
        }
    };
    html! {
        <header class="top screen-top">
            <HomeLink />
            <div class="crumbs">
                { algorithm_crumb(page, &props.location.algorithm) }
                if !is_narrow { { for lists.clone().map(&popover) }{ lesson.clone() } }
            </div>
            <div class="top-tools">
                { dialog_button(page, icons::share(), texts::SHARE_LABEL, Dialog::Share) }
                { language_button(session, language) }
                if is_narrow { { popover((Menu::More, MORE)) } } else { { screen_switch(page, true) } }
            </div>
        </header>
    }
}
