//! The menus of an algorithm's scenarios and bugs.

use crate::context::PageContext;
use crate::gallery::bugs::injected_bugs;
use crate::gallery::data::catalog_notice;
use crate::gallery::scenarios::open_scenario;
use crate::state::{Document, PageState};
use bivalent_wire::catalog::Bug;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, ScenarioView, phrase};
use yew::prelude::*;

const ABOUT_BUGS: Phrase =
    phrase!("Inject a bug, and watch what it breaks", "注入一个缺陷，看看会出什么问题");
const NO_BUG: Phrase = phrase!("No bug", "没有缺陷");

fn protocol(state: &PageState) -> &str {
    state.document.as_ref().map_or("", Document::protocol_name)
}

fn bugs<'a>(page: &'a PageContext, state: &PageState) -> Vec<&'a Bug> {
    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(protocol(state)));
    algorithm.into_iter().flat_map(|it| &it.bugs).filter(|bug| !bug.is_large).collect()
}

/// Returns the catalog's entry of the bug that the open run has.
pub fn injected_bug<'a>(page: &'a PageContext, state: &PageState) -> Option<&'a Bug> {
    let injected = injected_bugs(state.document.as_ref()?);
    let [parameter, value, _] = injected.first()?;
    bugs(page, state).into_iter().find(|bug| bug.parameter == *parameter && bug.value == *value)
}

fn item(title: &str, is_current: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="row" aria-current={is_current.then_some("true")} {onclick}>{ title }</button> }
}

/// Lists the scenarios by topic. `close` closes the menu.
pub fn scenario_menu(page: &PageContext, close: &Callback<()>) -> Html {
    let state = &*page.session.state();
    let Some(gallery) = &state.gallery else { return catalog_notice(page) };
    let current = state.document.as_ref().and_then(Document::scenario_name);
    let bugs = bugs(page, state);
    let mut scenarios = gallery.scenarios(protocol(state));
    scenarios.retain(|it| bugs.iter().all(|bug| bug.scenario.as_ref() != Some(&it.name)));
    let mut topics = Vec::new();
    for scenario in &scenarios {
        if !topics.contains(&&scenario.idea) {
            topics.push(&scenario.idea);
        }
    }
    let entry = |scenario: &&ScenarioView| {
        let (session, link) = (page.session.clone(), scenario.link.clone());
        let open = close.reform(move |_| open_scenario(&session, &link));
        item(&scenario.title, current == Some(&scenario.name), open)
    };
    let group = |topic: &String| {
        html! { <><p>{ topic }</p>{ for scenarios.iter().filter(|it| it.idea == *topic).map(entry) }</> }
    };
    topics.into_iter().map(group).collect()
}

/// Lists the bugs. A choice plays the bug's prepared run.
pub fn bug_menu(page: &PageContext, close: &Callback<()>) -> Html {
    let state = &*page.session.state();
    let Some(gallery) = &state.gallery else { return catalog_notice(page) };
    let scenarios = gallery.scenarios(protocol(state));
    let injected = injected_bug(page, state);
    let entry = |bug: &Bug| {
        let prepared = scenarios.iter().find(|it| Some(&it.name) == bug.scenario.as_ref());
        let (session, link) = (page.session.clone(), prepared.map(|it| it.link.clone()));
        let inject = Command::Set { parameter: bug.parameter.clone(), value: bug.value.clone() };
        let open = close.reform(move |_| match &link {
            Some(link) => open_scenario(&session, link),
            None => session.execute_command(inject.clone()),
        });
        item(&bug.title, injected == Some(bug), open)
    };
    let (session, name) = (page.session.clone(), protocol(state).to_owned());
    let remove = close.reform(move |_| session.go_to_free_play(&name));
    html! {
        <>
            <p>{ ABOUT_BUGS.say(page.language) }</p>
            if injected.is_some() { { item(NO_BUG.say(page.language), false, remove) } }
            { for bugs(page, state).into_iter().map(entry) }
        </>
    }
}
