//! The header of every screen: the brand, the place and its tabs, and the tools. The static pages
//! repeat its markup; see `tools/header.mjs`.

mod place;
mod tabs;
mod tools;

pub use self::place::{Place, heading};

use self::place::Tab;
use crate::components::{HomeLink, Popover, icons, labelled, session_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_is_narrow_layout, use_is_roomy};
use crate::search::find_counterexample;
use crate::session::SessionHandle;
use crate::state::{Dialog, Document, LayoutAction, Menu, PageState, RulesColumn, Screen};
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
    list: Html,
    is_home: bool,
    /// False on the home page, until the visitor has a win to share.
    can_share: bool,
    is_workbench: bool,
    has_settings: bool,
    can_search: bool,
    /// The state of the rules on the card, if the tab *Rules* toggles them instead of opening a list.
    rules: Option<RulesColumn>,
}

impl HeaderProps {
    pub fn of(state: &PageState) -> Self {
        let (place, menu) = (Place::of(state), state.layout.menu());
        let is_workbench = state.screen != Screen::Editor && !state.is_simple_at_desk();
        let is_won = state.reached_verdict().is_some_and(|verdict| verdict.is_solved);
        let has_parameters =
            matches!(state.document, Some(Document::Run(_) | Document::Overlay(_)));
        Self {
            list: menu.map(|menu| tabs::list(menu, &place, state)).unwrap_or_default(),
            place,
            theme: state.theme,
            menu,
            is_home: state.screen == Screen::Home,
            can_share: state.screen != Screen::Home || is_won,
            is_workbench,
            has_settings: is_workbench && has_parameters,
            can_search: state.screen == Screen::Play && !is_workbench && state.is_free_play(),
            rules: rules_on_card(state),
        }
    }
}

fn rules_on_card(state: &PageState) -> Option<RulesColumn> {
    if state.is_story() && state.fits_simple_screen() {
        // The tab leads to the same step in free play.
        return state.rules().map(|_| RulesColumn::Closed);
    }
    state.card_has_rules().then(|| state.rules_column())
}

/// Renders the tab *Rules* where the card has them.
fn rules_toggle(page: &PageContext, is_open: bool) -> Html {
    let session = page.session.clone();
    html! {
        <button type="button" class="top-tab" aria-pressed={is_open.to_string()} onclick={move |_| session.show_rules(!is_open)}>
            { Tab::Rules.label().say(page.language) }
        </button>
    }
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let is_roomy = use_is_roomy();
    let HeaderProps { place, can_share, .. } = props;

    let title = html! { <><span>{ &place.title }</span>{ icons::chevron_down() }</> };
    let open_switcher =
        |session: &SessionHandle| session.dispatch(LayoutAction::OpenDialog(Dialog::Gallery));
    html! {
        <header class="top">
            <>{ skip_button(page, props) }</>
            <HomeLink />
            { session_button(&page.session, "top-place", title, open_switcher) }
            if !is_narrow {
                <nav class="top-tabs" aria-label={SECTIONS.say(page.language)}>
                    { for place.tabs.iter().map(|tab| tab_in_row(page, props, *tab, is_roomy)) }
                </nav>
            }
            <div class="top-tools">
                { tools::language_button(page) }
                { more_menu(page, props, is_narrow) }
                if *can_share { { tools::share_button(page) } }
            </div>
        </header>
    }
}

/// Returns the list that a click on a tab opens. *Lesson* leads to the lesson, unless that is open.
fn list_of(tab: Tab, props: &HeaderProps) -> Option<Menu> {
    let leads_on =
        tab == Tab::Lesson && props.place.current != Some(tab) && props.menu != tab.list();
    if leads_on { None } else { tab.list() }
}

fn toggle(page: &PageContext, menu: Menu) -> Callback<bool> {
    let session = page.session.clone();
    Callback::from(move |opens: bool| {
        if opens {
            session.dispatch(LayoutAction::OpenDialog(Dialog::Menu(menu)));
        } else if session.state().layout.menu().is_some() {
            // A menu also closes when a dialog takes the focus from it. That dialog stays.
            session.dispatch(LayoutAction::Close);
        }
    })
}

fn tab_in_row(page: &PageContext, props: &HeaderProps, tab: Tab, is_roomy: bool) -> Html {
    let label = tab.label().say(page.language);
    if let Some(column) = props.rules.filter(|_| tab == Tab::Rules) {
        return html! { <div key={label}>{ rules_toggle(page, column.is_open(is_roomy)) }</div> };
    }
    let Some(menu) = list_of(tab, props) else {
        return html! { <div key={label}>{ tabs::link(page, &props.place, tab) }</div> };
    };
    let is_open =
        props.menu == Some(menu) || (menu, props.menu) == (Menu::Scenarios, Some(Menu::Bugs));
    html! {
        <div key={label}>
            <Popover class="top-tab" icon={Html::default()} {label} is_current={props.place.current == Some(tab)}
                {is_open} ontoggle={toggle(page, menu)}>
                { props.list.clone() }
            </Popover>
        </div>
    }
}

/// Renders the menu of the remaining tools. On a phone it also has the tabs, and shows their lists.
fn more_menu(page: &PageContext, props: &HeaderProps, is_narrow: bool) -> Html {
    let language = page.language;
    let shows_list = is_narrow && props.menu.is_some_and(|menu| menu != Menu::More);
    let tab_row = |tab: &Tab| {
        if *tab == Tab::Rules && props.rules.is_some() {
            return rules_toggle(page, false);
        }
        let Some(menu) = list_of(*tab, props) else { return tabs::link(page, &props.place, *tab) };
        let onclick = toggle(page, menu).reform(|_| {
            browser::focus_when_rendered(".top .tab-list :is(summary, button)");
            true
        });
        let current = (props.place.current == Some(*tab)).then_some("page");
        html! {
            <button type="button" class="top-tab" aria-current={current} {onclick}>
                { tab.label().say(language) }{ icons::step_forward() }
            </button>
        }
    };
    // The menu has the manual among its tools.
    let tabs = props.place.tabs.iter().filter(|tab| **tab != Tab::Manual);
    let search = labelled(icons::explore(), texts::FIND_COUNTEREXAMPLE_LABEL.say(language));

    html! {
        <Popover class="top-tool top-more" icon={icons::more()} label={MORE.say(language)}
            is_open={shows_list || props.menu == Some(Menu::More)} ontoggle={toggle(page, Menu::More)}>
            if shows_list {
                { props.list.clone() }
            } else {
                <div class="top-menu">
                    if is_narrow {
                        <nav aria-label={SECTIONS.say(language)}>{ for tabs.map(tab_row) }</nav>
                    }
                    if is_narrow && props.can_search {
                        { session_button(&page.session, "tool", search, find_counterexample) }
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
    let onclick = move |_: MouseEvent| browser::focus(target);
    Some(
        html! { <button type="button" class="button skip" {onclick}>{ label.say(page.language) }</button> },
    )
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
