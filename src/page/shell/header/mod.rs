//! The header of every screen: the brand, the place and its tabs, and the tools. The static pages
//! repeat its markup; see `tools/site/header.mjs`.

mod place;
mod tabs;
mod tools;

pub use self::place::{Place, heading};

use crate::components::{
    Popover, home_link, icons, labelled, plain_button, session_button, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::gallery::stars::ladder_stars;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_has_room_for_tabs, use_is_narrow_layout};
use crate::platform::{browser, focus};
use crate::rules::RULES;
use crate::search::find_counterexample;
use crate::session::layout::show_menu;
use crate::state::{Dialog, Document, LayoutAction, Menu, PageState, Screen, Tab};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const SKIP_TO_ALGORITHMS: Phrase = phrase!("Skip to the algorithms", "跳到算法列表");
const SKIP_TO_ACTIONS: Phrase = phrase!("Skip to the actions", "跳到操作栏");
const SECTIONS: Phrase = phrase!("Sections", "栏目");
const MORE: Phrase = phrase!("More", "更多");

/// The parts of the page's state that the header shows. They stay the same during playback.
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    place: Place,
    theme: Theme,
    menu: Option<Menu>,
    /// The content of the open list.
    list: Option<Html>,
    /// The stars of the algorithm's challenges, and the name of the first unsolved one.
    stars: Option<Html>,
    next_challenge: Option<String>,
    is_home: bool,
    /// False on the home page, until the visitor has a win to share.
    can_share: bool,
    is_workbench: bool,
    has_settings: bool,
    can_search: bool,
    /// True if the menu offers the rules, because the screen has no button for them.
    has_rules: bool,
}

impl HeaderProps {
    pub fn of(state: &PageState) -> Self {
        let (place, menu) = (Place::of(state), state.layout.menu());
        let is_workbench = state.screen != Screen::Editor && !state.shows_card_at_desk();
        let is_won = state.reached_verdict().is_some_and(|verdict| verdict.is_solved);
        let has_parameters =
            matches!(state.document, Some(Document::Run(_) | Document::Overlay(_)));
        let has_rules = state.run_view().is_some()
            && place.listed(state).is_some_and(|it| !it.rules.rules.is_empty());

        let ladder = place.ladder(state);
        let next = ladder.and_then(|it| it.steps.get(state.challenge.unsolved(it, 0).unwrap_or(0)));
        Self {
            list: tabs::list(&place, state),
            stars: ladder.map(|ladder| ladder_stars(ladder, &state.challenge)),
            next_challenge: next.map(|step| step.name.clone()),
            place,
            theme: state.theme,
            menu,
            is_home: state.screen == Screen::Home,
            can_share: state.screen != Screen::Home || is_won,
            is_workbench,
            has_settings: is_workbench && has_parameters,
            can_search: state.screen == Screen::Play && !is_workbench && state.plays_to_outcome(),
            has_rules: has_rules && !state.plays_to_outcome(),
        }
    }

    fn stars_of(&self, tab: Tab) -> Option<Html> {
        self.stars.clone().filter(|_| tab == Tab::Challenges)
    }
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let has_room = use_has_room_for_tabs();
    let HeaderProps { place, can_share, .. } = props;

    let title = html! { <><span>{ &place.title }</span>{ icons::chevron_down() }</> };
    let open_switcher = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::Gallery));
    html! {
        <header class="top">
            <>{ skip_button(page, props) }</>
            { home_link(&page.session) }
            { plain_button("top-place", title, true, open_switcher) }
            if has_room {
                <nav class="top-tabs" aria-label={SECTIONS.say(page.language)}>
                    { for place.tabs.iter().map(|tab| tab_in_row(page, props, *tab)) }
                </nav>
            }
            <div class="top-tools">
                { tools::language_button(page) }
                { more_menu(page, props, is_narrow, !has_room) }
                if *can_share { { tools::share_button(page) } }
            </div>
        </header>
    }
}

/// Returns the list that a click on a tab opens. Any tab but the current one leads to its place.
fn list_of(tab: Tab, props: &HeaderProps) -> Option<Menu> {
    tab.list().filter(|list| props.place.current == Some(tab) || props.menu == Some(*list))
}

fn toggle(page: &PageContext, menu: Menu) -> Callback<bool> {
    let session = page.session.clone();
    Callback::from(move |opens| show_menu(&session, menu, opens))
}

fn tab_in_row(page: &PageContext, props: &HeaderProps, tab: Tab) -> Html {
    let label = tab.label().say(page.language);
    let Some(menu) = list_of(tab, props) else {
        return html! { <div key={label}>{ tabs::link(page, props, tab) }</div> };
    };
    let icon = html! { <>{ icons::chevron_down() }{ props.stars_of(tab) }</> };
    html! {
        <div key={label}>
            <Popover class="top-tab" {icon} {label} is_current={props.place.current == Some(tab)}
                is_open={props.menu == Some(menu)} ontoggle={toggle(page, menu)}>
                { props.list.clone().unwrap_or_default() }
            </Popover>
        </div>
    }
}

/// Renders the menu of the remaining tools. With `has_tabs`, as on a phone, it also has the tabs
/// and their lists, and its button names the current one.
fn more_menu(page: &PageContext, props: &HeaderProps, is_narrow: bool, has_tabs: bool) -> Html {
    let language = page.language;
    let list = props.list.clone().filter(|_| has_tabs);
    let is_open = list.is_some() || props.menu == Some(Menu::More);
    let is_in_algorithm = !props.place.algorithm.is_empty();
    let (class, label) = match props.place.current {
        Some(tab) if has_tabs && is_in_algorithm => ("top-tool top-more names-tab", tab.label()),
        _ => ("top-tool top-more", MORE),
    };

    let tab_row = |tab: &Tab| {
        let Some(menu) = list_of(*tab, props) else { return tabs::link(page, props, *tab) };
        let onclick = toggle(page, menu).reform(|_| {
            focus::focus_when_rendered(".top .tab-list button");
            true
        });
        let current = (props.place.current == Some(*tab)).then_some("page");
        html! {
            <button type="button" class="top-tab" aria-current={current} {onclick}>
                { tab.label().say(language) }{ props.stars_of(*tab) }{ icons::step_forward() }
            </button>
        }
    };
    // The menu has the manual among its tools.
    let tabs = props.place.tabs.iter().filter(|tab| **tab != Tab::Manual);
    let search = labelled(icons::explore(), texts::FIND_COUNTEREXAMPLE_LABEL.say(language));

    html! {
        <Popover {class} icon={icons::more()} label={label.say(language)} {is_open} ontoggle={toggle(page, Menu::More)}>
            if let Some(list) = list {
                { list }
            } else {
                <div class="top-menu">
                    if has_tabs {
                        <nav aria-label={SECTIONS.say(language)}>{ for tabs.map(tab_row) }</nav>
                    }
                    if is_narrow && is_open {
                        { tools::playback_rows(page, toggle(page, Menu::More).reform(|()| false)) }
                    }
                    if is_narrow && props.can_search {
                        { session_button(&page.session, "tool", search, find_counterexample) }
                    }
                    if props.has_rules {
                        { tools::dialog_row(page, icons::columns(), RULES, Dialog::Rules) }
                    }
                    if props.has_settings {
                        { tools::dialog_row(page, icons::setup(), texts::SETTINGS_LABEL, Dialog::Setup) }
                    }
                    { tools::common_rows(page, props.theme) }
                </div>
            }
        </Popover>
    }
}

/// Renders the first tab stop, which is visible only while it has the focus.
fn skip_button(page: &PageContext, props: &HeaderProps) -> Option<Html> {
    let (label, target) = if props.is_home {
        (SKIP_TO_ALGORITHMS, ".tiles a")
    } else if props.is_workbench {
        (SKIP_TO_ACTIONS, ".actions button, .places button")
    } else {
        return None;
    };
    let onclick = Callback::from(move |_| focus::focus(target));
    Some(text_button("button skip", label.say(page.language), onclick))
}

/// Sets the title of the browser's tab, if there is one.
#[hook]
pub fn use_tab_title(title: Option<String>) {
    use_effect_with(title, |title| {
        if let Some((document, title)) = browser::document().zip(title.as_ref()) {
            document.set_title(title);
        }
    });
}
