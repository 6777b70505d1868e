//! The list of an algorithm's scenarios by topic, with a filter. A bug's row can also
//! inject it into the user's run.

use super::bugs::{injected_bugs, toggle_button};
use super::data::catalog_notice;
use super::filter::Query;
use super::switcher::search_field;
use crate::components::{Popover, icons, text_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::focus;
use crate::session::SessionHandle;
use crate::session::layout::show_menu;
use crate::state::{Document, LayoutAction, Menu, PageState};
use crate::texts;
use bivalent_wire::navigation::catalog::{Bug, normalize};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    ExpectedVerdict, Gallery, ProtocolView, ScenarioView, VerdictStatus, phrase, say,
};
use yew::prelude::*;

const SCENARIOS: Phrase = phrase!("Scenarios", "场景");
const WRITE: Phrase = phrase!("Program this algorithm", "编程实现这个算法");
const BUGS: Phrase = phrase!("Bugs", "缺陷");
const FILTER: Phrase = phrase!("Filter the scenarios", "筛选场景");
const NO_MATCH: Phrase = phrase!(
    "No scenario of this algorithm matches. To search all algorithms, click its name.",
    "这个算法没有匹配的场景。点击算法的名称，可以在所有算法中查找。"
);

/// Groups start expanded as long as the list has no more scenarios than this.
const EXPANDED_SCENARIOS: usize = 10;

/// Renders the button that lists the scenarios of the open document's algorithm, if it has any.
pub fn scenarios_button(page: &PageContext, state: &PageState) -> Option<Html> {
    let document = state.document.as_ref()?;
    let protocol = document.protocol_name().to_owned();
    // Until the catalog arrives, the list says that it is loading.
    if state.gallery.as_ref().is_some_and(|gallery| gallery.scenarios(&protocol).is_empty()) {
        return None;
    }

    let is_open = state.layout.lists_scenarios();
    let only_bugs = state.layout.menu() == Some(Menu::Bugs);
    let session = page.session.clone();
    let ontoggle = move |opens| show_menu(&session, Menu::Scenarios, opens);
    Some(html! {
        <Popover class="button scenarios-button" icon={icons::chevron_down()} label={SCENARIOS.say(page.language)} {is_open} {ontoggle}>
            if is_open {
                <ScenarioList {protocol} current={document.scenario_name().unwrap_or_default().to_owned()}
                    injected={injected_bugs(document)} is_large={matches!(document, Document::Overlay(_))} {only_bugs} />
            }
        </Popover>
    })
}

#[derive(PartialEq, Properties)]
pub struct ScenarioListProps {
    pub protocol: AttrValue,
    /// The name of the open scenario.
    pub current: AttrValue,
    /// The bugs of the open document, as [`injected_bugs`] returns them.
    pub injected: Vec<[String; 3]>,
    /// True if a large overlay network is open. It has other bugs than the overlay's small runs.
    pub is_large: bool,
    /// True to list only the bugs, by their own titles.
    pub only_bugs: bool,
}

/// A scenario, a bug with the scenario that shows it, or a bug that has none.
struct Row<'a> {
    topic: &'a str,
    title: &'a str,
    scenario: Option<&'a ScenarioView>,
    bug: Option<&'a Bug>,
}

impl Row<'_> {
    /// Returns the text that the filter searches.
    fn text(&self) -> String {
        let about = self.scenario.map_or("", |scenario| &scenario.about);
        let (bug, name) = self.bug.map_or(("", ""), |bug| (&bug.title, &bug.value));
        normalize(&format!("{} {about} {} {bug} {name}", self.title, self.topic))
    }

    fn is_scenario(&self, name: &str) -> bool {
        self.scenario.is_some_and(|scenario| scenario.name == name)
    }
}

fn rows<'a>(
    page: &'a PageContext,
    gallery: &'a Gallery,
    props: &ScenarioListProps,
) -> Vec<Row<'a>> {
    let scenarios = gallery.scenarios(&props.protocol);
    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(&props.protocol));
    let bugs = algorithm.into_iter().flat_map(|algorithm| &algorithm.bugs);
    let bugs: Vec<&Bug> = bugs.filter(|bug| bug.is_large == props.is_large).collect();
    let shows = |scenario: &ScenarioView, bug: &Bug| bug.scenario.as_ref() == Some(&scenario.name);

    let mut rows = Vec::new();
    // An algorithm without bugs has only its scenarios to show what can go wrong.
    if !props.only_bugs || bugs.is_empty() {
        for &scenario in &scenarios {
            let bug = bugs.iter().copied().find(|bug| shows(scenario, bug));
            let (topic, title) = (&scenario.idea, &scenario.title);
            rows.push(Row { topic, title, scenario: Some(scenario), bug });
        }
    }

    for bug in bugs {
        if !rows.iter().any(|row| row.bug == Some(bug)) {
            let scenario = scenarios.iter().copied().find(|scenario| shows(scenario, bug));
            let topic = BUGS.say(page.language);
            rows.push(Row { topic, title: &bug.title, scenario, bug: Some(bug) });
        }
    }
    rows
}

#[component]
pub fn ScenarioList(props: &ScenarioListProps) -> Html {
    let page = &use_page_context();
    let typed = use_state_eq(String::new);
    let state = page.session.state();
    let Some(gallery) = &state.gallery else { return catalog_notice(page) };
    let protocol = gallery.all().find(|it| props.protocol == it.name);
    let Some(protocol) = protocol else { return catalog_notice(page) };

    let query = Query::new(&typed);
    let mut groups: Vec<Vec<Row<'_>>> = Vec::new();
    for row in rows(page, gallery, props) {
        if query.as_ref().is_none_or(|query| query.occurs_in(&[&row.text()])) {
            match groups.iter_mut().find(|group| group[0].topic == row.topic) {
                Some(group) => group.push(row),
                None => groups.push(vec![row]),
            }
        }
    }

    let mut listed = 0;
    let group = |group: &Vec<Row<'_>>| {
        let is_first = listed == 0;
        listed += group.len();
        let has_current = group.iter().any(|row| row.is_scenario(&props.current));
        let open = is_first || listed <= EXPANDED_SCENARIOS || has_current || query.is_some();
        html! {
            <details key={group[0].topic} {open}>
                <summary>{ group[0].topic }<span class="count">{ group.len() }</span></summary>
                <ul class="plain">{ for group.iter().map(|row| entry(page, props, row)) }</ul>
            </details>
        }
    };
    html! {
        <div class="tab-list scenario-list">
            { search_field(FILTER.say(page.language), typed.setter()) }
            <div>{ for groups.iter().map(group) }</div>
            if groups.is_empty() { <p class="quiet list-note" role="status">{ NO_MATCH.say(page.language) }</p> }
            <p class="quiet list-note">{ &protocol.about }{ " " }<cite lang="en">{ &protocol.paper }</cite></p>
        </div>
    }
}

fn entry(page: &PageContext, props: &ScenarioListProps, row: &Row<'_>) -> Html {
    let title = match row.scenario {
        Some(scenario) => {
            let onclick = on_open_scenario(page, &scenario.link);
            let verdicts =
                html! { <span class="scenario-expect">{ expectations(page, scenario) }</span> };
            let is_current = row.is_scenario(&props.current);
            list_button(row.title, &scenario.about, verdicts, is_current, onclick)
        }
        None => html! { <span class="bug-title">{ row.title }</span> },
    };
    let toggle = row.bug.map(|bug| toggle_button(page, bug, &props.injected));
    html! { <li>{ title }{ toggle }</li> }
}

/// A list's button: a title, a description, and `details` such as the duration.
pub fn list_button(
    title: &str,
    about: &str,
    details: Html,
    is_current: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" class="scenario" {onclick} aria-current={is_current.then_some("true")}>
            { described(title, about) }{ details }
        </button>
    }
}

/// Renders the title and the description of a list's entry.
pub(super) fn described(title: &str, about: &str) -> Html {
    html! { <><span class="scenario-title">{ title }</span><span class="scenario-about">{ about }</span></> }
}

/// A button that opens the protocol's programming exercise, if it has one.
pub fn exercise_button(page: &PageContext, protocol: &ProtocolView) -> Html {
    let Some(link) = &protocol.exercise else { return html! {} };
    html! { <p>{ text_button("button", WRITE.say(page.language), on_open_scenario(page, link)) }</p> }
}

/// Returns a click handler that opens a scenario.
pub(super) fn on_open_scenario(page: &PageContext, link: &str) -> Callback<MouseEvent> {
    let link = link.to_owned();
    page.session.callback(move |session| open_scenario(session, &link))
}

/// Closes the open dialog and plays a scenario.
pub fn open_scenario(session: &SessionHandle, link: &str) {
    focus::close_open_dialog();
    // The list that has the focus is about to go.
    focus::focus("h1");
    session.dispatch(LayoutAction::Close);
    session.navigate_to(link, true);
}

/// The expected verdicts of a scenario. Properties that hold are not listed individually.
fn expectations(page: &PageContext, scenario: &ScenarioView) -> Html {
    let language = page.language;
    let tag = |verdict: VerdictStatus, words: String| {
        html! { <span class="expected">{ icons::verdict(verdict) }{ words }</span> }
    };
    let mut news =
        scenario.expect.iter().filter(|it| it.verdict != VerdictStatus::Holds).peekable();
    if news.peek().is_none() {
        return tag(VerdictStatus::Holds, texts::ALL_PROPERTIES_HOLD_TEXT.say(language).to_owned());
    }
    let named = |ExpectedVerdict { property, title, verdict }: &ExpectedVerdict| {
        let word = verdict.title_on(property).say(language);
        let said = match verdict {
            VerdictStatus::Impossible if property != ASSUMPTIONS => {
                say!(language, "{title}: {word}", "{title}：已无法实现")
            }
            _ => say!(language, "{title}: {word}", "{title}：{word}"),
        };
        tag(*verdict, said)
    };
    html! { <>{ for news.map(named) }</> }
}
