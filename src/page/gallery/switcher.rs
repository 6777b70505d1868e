//! The switcher: a search field above all algorithms in their groups.

use super::data::catalog_notice;
use super::fault_tolerance::FAULT_TABLE_LABEL;
use super::filter::Query;
use super::results::SearchResults;
use super::stars::{ladder_progress, ladder_stars, total};
use crate::components::{ProtocolProps, icons, on_text, subheading, text_button};
use crate::context::{PageContext, use_page_context};
use crate::manual::ManualPage;
use crate::platform::press::intercept_click;
use crate::platform::{browser, focus, location, media, timers};
use crate::session::SessionHandle;
use crate::state::{Dialog, LayoutAction};
use crate::texts;
use bivalent_wire::navigation::catalog::{Algorithm, PAPERS_TITLE};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub const SWITCHER_TITLE: Phrase = phrase!("Algorithms and search", "算法与搜索");
pub const CASES_ADDRESS: Phrase = phrase!("cases/", "cases/zh-Hans.html");
const POST: Phrase = phrase!("Post", "文章");
const POST_ADDRESS: Phrase = phrase!("post/", "post/zh-Hans.html");
pub const ALL_LESSONS: Phrase = phrase!("All lessons", "全部课程");
pub const ALL_EXERCISES: Phrase = phrase!("All exercises", "全部练习");
const PLACEHOLDER: Phrase = phrase!(
    "Search algorithms, scenarios and terms: split vote, view change, FLP …",
    "搜索算法、场景和术语：选举超时、视图切换、FLP……"
);

#[component]
pub fn Switcher(props: &ProtocolProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let query = use_state_eq(String::new);
    // The dialog opens after this effect. On a touch screen, the keyboard would cover the list.
    use_effect_with((), |()| {
        if !media::has_coarse_pointer() {
            focus::focus_when_rendered(".switcher input");
        }
    });
    let algorithms = page.catalog.as_ref().map_or(&[][..], |catalog| &catalog.algorithms);
    let link = |algorithm: &Algorithm| algorithm_link(page, algorithm, &props.protocol);
    let groups = algorithms.chunk_by(|a, b| a.group == b.group);
    let group = |members: &[Algorithm]| {
        html! {
            <section>
                { subheading(&members[0].group) }
                { for members.iter().map(link) }
            </section>
        }
    };
    let is_site = !location::is_single_file();
    html! {
        <div class="switcher" onkeydown={handle_key}>
            { search_field(PLACEHOLDER.say(language), query.setter()) }
            <div class="switcher-total">
                if let Some(catalog) = &page.catalog { { total(&catalog.ladders, &page.session.state().challenge, language) } }
            </div>
            <div class="switcher-body">
                <SearchResults query={(*query).clone()} />
                if Query::new(&query).is_none() {
                    if algorithms.is_empty() { { catalog_notice(page) } }
                    <nav class="algorithm-groups" aria-label={texts::ALGORITHMS_LABEL.say(language)}>
                        { for groups.filter(|members| !members[0].group.is_empty()).map(group) }
                    </nav>
                }
            </div>
            <div class="switcher-more">
                if is_site { <a href={CASES_ADDRESS.say(language)}>{ texts::CASES_LABEL.say(language) }</a> }
                { dialog_link(page, texts::LESSONS_LABEL, Dialog::Lessons) }
                { dialog_link(page, texts::EXERCISES_LABEL, Dialog::Exercises) }
                { for algorithms.iter().filter(|it| it.group.is_empty()).map(link) }
                if is_site {
                    <a href={POST_ADDRESS.say(language)}>{ POST.say(language) }</a>
                    <a href={ManualPage::Contents.path(language)}>{ texts::MANUAL_LABEL.say(language) }</a>
                }
                { dialog_link(page, FAULT_TABLE_LABEL, Dialog::FaultTolerance) }
                { dialog_link(page, PAPERS_TITLE, Dialog::Papers) }
            </div>
        </div>
    }
}

/// A field for a search or a filter.
pub fn search_field(label: &'static str, query: UseStateSetter<String>) -> Html {
    let oninput = on_text(move |typed| query.set(typed));
    html! {
        <label class="search-field">
            { icons::search() }
            <input type="search" aria-label={label} placeholder={label} maxlength="100" {oninput} />
        </label>
    }
}

/// A button that opens a dialog and looks like a link.
pub fn dialog_link(page: &PageContext, label: Phrase, dialog: Dialog) -> Html {
    let onclick = page.session.callback(move |session| open_dialog(session, dialog));
    text_button("text-link", label.say(page.language), onclick)
}

/// Opens a dialog, and moves the focus there, because the clicked button may be in another dialog.
pub(super) fn open_dialog(session: &SessionHandle, dialog: Dialog) {
    session.dispatch(LayoutAction::OpenDialog(dialog));
    timers::next_frame(|_| focus::focus("dialog[open] button"));
}

fn algorithm_link(page: &PageContext, algorithm: &Algorithm, current: &str) -> Html {
    let (session, name) = (page.session.clone(), algorithm.name.clone());
    let href = format!("?algorithm={name}");
    let is_current = name == current;
    let state = page.session.state();
    let ladder = page.catalog.as_ref().and_then(|catalog| catalog.ladder(&name));
    let title = ladder.map(|ladder| ladder_progress(ladder, &state.challenge, page.language));

    let onclick = move |event: MouseEvent| {
        if intercept_click(&event) {
            session.go_to_algorithm(&name);
        }
    };
    html! {
        <a {href} {onclick} {title} aria-current={is_current.then_some("page")}>
            { &algorithm.title }
            if let Some(ladder) = ladder { { ladder_stars(ladder, &state.challenge) } }
        </a>
    }
}

/// Moves the focus with the up and down arrow keys. Enter in the field opens the first result.
fn handle_key(event: KeyboardEvent) {
    let stops = ".switcher input, .switcher-body :is(a, button)";
    let stops = browser::document().and_then(|page| page.query_selector_all(stops).ok());
    let (Some(stops), Some(target)) = (stops, event.target_dyn_into::<Element>()) else { return };
    let at = (0..stops.length()).find(|index| target.is_same_node(stops.get(*index).as_ref()));
    let Some(at) = at.filter(|_| !event.is_composing()) else { return };
    let stop = |index| stops.get(index).and_then(|it| it.dyn_into::<HtmlElement>().ok());
    match event.key().as_str() {
        "ArrowDown" => stop(at + 1).iter().for_each(|next| focus::focus_on(next)),
        "ArrowUp" => stop(at.saturating_sub(1)).iter().for_each(|next| focus::focus_on(next)),
        "Enter" if at == 0 && browser::has_element(".results .scenario") => {
            stop(1).iter().for_each(HtmlElement::click);
        }
        _ => return,
    }
    event.prevent_default();
}
