//! The header's list of the bugs that can be injected into an algorithm.

use super::data::catalog_notice;
use super::filter::Query;
use super::scenarios::open_scenario;
use super::switcher::search_field;
use crate::context::{PageContext, use_page_context};
use crate::session::search::find_counterexample;
use crate::state::{Document, LayoutAction, PageState};
use bivalent_wire::catalog::{Bug, normalize};
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, InjectedBug, ScenarioView, phrase, say};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "Choose a bug to watch what it breaks, or inject it into your own run.",
    "选择一个缺陷，看看会出什么问题；也可以把它注入你自己的运行。"
);
const NO_BUGS: Phrase = phrase!(
    "This algorithm has no bugs to inject. Its scenarios show what can go wrong.",
    "这个算法没有可注入的缺陷。可以通过场景了解可能出现的问题。"
);
const FILTER: Phrase = phrase!("Filter the bugs", "筛选缺陷");
const NO_MATCH: Phrase = phrase!("No bug matches.", "没有匹配的缺陷。");
const INJECT: Phrase = phrase!("Inject", "注入");
const REMOVE: Phrase = phrase!("Remove", "移除");
const SEARCH: Phrase = phrase!("Search for a violation", "搜索违反性质的运行");

/// Longer lists have a filter.
const UNFILTERED_BUGS: usize = 6;

#[derive(PartialEq, Properties)]
pub struct BugListProps {
    pub protocol: AttrValue,
    /// The injected bugs: the parameter, its value, and the value that removes the bug.
    pub injected: Vec<[String; 3]>,
    /// True if a large overlay network is open. It has other bugs than the overlay's small runs.
    pub is_large: bool,
}

#[component]
pub fn BugList(props: &BugListProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let typed = use_state_eq(String::new);
    let state = page.session.state();
    let scenarios = state.gallery.as_ref().map(|gallery| gallery.scenarios(&props.protocol));
    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(&props.protocol));
    let (Some(scenarios), Some(algorithm)) = (scenarios, algorithm) else {
        return catalog_notice(page);
    };
    let query = Query::new(&typed);
    let row = |bug: &Bug| {
        let scenario = scenarios.iter().copied().find(|it| Some(&it.name) == bug.scenario.as_ref());
        let about = scenario.map_or("", |it| &it.about);
        let text = normalize(&format!("{} {} {about}", bug.title, bug.value));
        let injected =
            props.injected.iter().find(|it| it[0] == bug.parameter && it[1] == bug.value);
        let is_shown = query.as_ref().is_none_or(|query| query.occurs_in(&[&text]));
        is_shown.then(|| entry(page, &props.protocol, bug, scenario, injected.map(|it| &it[2])))
    };
    let bugs = algorithm.bugs.iter().filter(|bug| bug.is_large == props.is_large);
    let count = bugs.clone().count();
    let rows: Vec<Html> = bugs.filter_map(row).collect();
    let note = match (count == 0, rows.is_empty()) {
        (true, _) => NO_BUGS,
        (false, true) => NO_MATCH,
        (false, false) => ABOUT,
    };
    html! {
        <div class="tab-list bug-list">
            if count > UNFILTERED_BUGS { { search_field(FILTER.say(language), typed.setter()) } }
            <p class="quiet list-note">{ note.say(language) }</p>
            <ul class="plain">{ for rows }</ul>
        </div>
    }
}

/// Returns the value of [`BugListProps::injected`] for a document.
pub fn injected_bugs(document: &Document) -> Vec<[String; 3]> {
    let (bugs, parameters) = match document {
        Document::Run(view) => (&view.broken_rules, &view.parameters),
        Document::Overlay(overlay) => (&overlay.view.broken_rules, &overlay.view.parameters),
        Document::History(_) => return Vec::new(),
    };
    let setting = |bug: &InjectedBug| {
        let parameter = parameters.iter().find(|it| it.name == bug.parameter)?;
        Some([bug.parameter.clone(), parameter.value.clone(), bug.restored.clone()])
    };
    bugs.iter().filter_map(setting).collect()
}

/// Returns the catalog's entry of the bug that the open run has.
pub fn injected_bug<'a>(page: &'a PageContext, state: &PageState) -> Option<&'a Bug> {
    let document = state.document.as_ref()?;
    let injected = injected_bugs(document);
    let [parameter, value, _] = injected.first()?;
    let bugs = &page.catalog.as_ref()?.algorithm(document.protocol_name())?.bugs;
    bugs.iter().find(|bug| !bug.is_large && bug.parameter == *parameter && bug.value == *value)
}

/// A bug's row. Its title plays its scenario. If the bug is injected, `restored` is the parameter value that removes it.
fn entry(
    page: &PageContext,
    protocol: &AttrValue,
    bug: &Bug,
    scenario: Option<&ScenarioView>,
    restored: Option<&String>,
) -> Html {
    let language = page.language;
    let title = &bug.title;
    let button = |label: Phrase, onclick: Callback<MouseEvent>| {
        let label = label.say(language);
        let name = say!(language, "{label}: {title}", "{label}：{title}");
        html! { <button type="button" class="text-link" aria-label={name} {onclick}>{ label }</button> }
    };
    let (session, protocol) = (page.session.clone(), protocol.clone());
    let value = restored.unwrap_or(&bug.value).clone();
    let setting = Command::Set { parameter: bug.parameter.clone(), value };
    let toggle = Callback::from(move |_| {
        session.dispatch(LayoutAction::Close);
        session.set_in_own_run(&protocol, setting.clone());
    });
    let can_search = !bug.is_large;
    let search = restored.filter(|_| can_search).map(|_| {
        let session = page.session.clone();
        button(SEARCH, Callback::from(move |_| find_counterexample(&session)))
    });
    let watch = match scenario {
        Some(scenario) => {
            let (session, link) = (page.session.clone(), scenario.link.clone());
            Callback::from(move |_| open_scenario(&session, &link))
        }
        None => toggle.clone(),
    };
    html! {
        <li key={bug.value.clone()} aria-current={restored.map(|_| "true")}>
            <button type="button" class="scenario-title" onclick={watch}>{ title }</button>
            { button(if restored.is_some() { REMOVE } else { INJECT }, toggle) }
            if let (Some(_), Some(scenario)) = (restored, scenario) {
                <p class="scenario-about">{ crate::glossary::text(page, &scenario.about) }</p>
            }
            { search }
        </li>
    }
}
