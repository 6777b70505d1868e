//! The gallery dialog: recommended scenarios, each algorithm's scenarios by topic, and a search
//! field.

use super::filter::{GalleryMatches, search_gallery};
use super::lesson_entry::{lesson_entry, use_lessons};
use crate::components::{Tabs, icons};
use crate::context::{PageContext, use_page_context};
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_has_been_visible, use_resolved_theme};
use crate::platform::{browser, files};
use crate::session::SessionHandle;
use crate::state::{IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::words::{Phrase, list};
use bivalent_wire::{
    Answer, ColourTheme, Command, ExpectedVerdict, FigureOptions, Gallery, ProtocolView,
    ScenarioView, VerdictStatus,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const WRITE: Phrase = phrase!("Write it yourself", "自己动手写");
const SEARCH: Phrase = phrase!("Search lessons and scenarios", "搜索课程和场景");
const START: Phrase = phrase!("Start here", "从这里开始");
const ALGORITHMS: Phrase = phrase!("All scenarios by algorithm", "按算法浏览全部场景");

#[derive(PartialEq, Properties)]
pub struct GalleryProps {
    pub theme: Theme,
    pub gallery: IdentityRc<Gallery>,
    /// The protocol of the open document.
    pub protocol: AttrValue,
    /// The name of the open scenario.
    pub scenario: Option<AttrValue>,
}

/// Shows the search results, or else the recommended scenarios and those of one algorithm.
#[component]
pub fn GalleryList(props: &GalleryProps) -> Html {
    let page = &use_page_context();
    let list = &GallerySections { page, props, shade: use_resolved_theme(props.theme) };
    let sought = use_state_eq(String::new);
    let chosen = use_state_eq(|| {
        let open = props.gallery.all().position(|protocol| *protocol.name == *props.protocol);
        open.unwrap_or(0)
    });
    let oninput = {
        let sought = sought.setter();
        move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                sought.set(field.value());
            }
        }
    };
    let lessons = use_lessons(page.language);
    let lessons =
        lessons.iter().flatten().flat_map(|all| &all.lessons).cloned().collect::<Vec<_>>();
    let found = search_gallery(&props.gallery, &lessons, &sought);
    let label = SEARCH.say(page.language);
    html! {
        <div class="gallery">
            <input type="search" class="gallery-search" aria-label={label} placeholder={label}
                maxlength="100" {oninput} />
            <p class="quiet found" role="status">
                if let Some(found) = &found { { result_summary(page, &sought, found) } }
            </p>
            if let Some(found) = found {
                if !found.lessons.is_empty() {
                    <h3>{ texts::LESSONS_LABEL.say(page.language) }</h3>
                    <ul class="plain lesson-list">
                        { for found.lessons.into_iter().map(|lesson| lesson_entry(page, lesson)) }
                    </ul>
                }
                { for found.runs.into_iter().map(|(protocol, scenarios)| html! {
                    <section key={protocol.name.clone()}>
                        <h3>{ &protocol.title }</h3>
                        { list.figures(protocol, scenarios) }
                    </section>
                }) }
            } else {
                { list.recommended() }
                { list.algorithms(*chosen, &chosen.setter()) }
            }
        </div>
    }
}

fn result_summary(page: &PageContext, sought: &str, found: &GalleryMatches<'_>) -> String {
    let language = page.language;
    let sought = sought.trim();
    let runs = match found.runs.iter().map(|(_, scenarios)| scenarios.len()).sum::<usize>() {
        0 => None,
        1 => Some(say!(language, "1 scenario", "1 个场景")),
        count => Some(say!(language, "{count} scenarios", "{count} 个场景")),
    };
    let lessons = match found.lessons.len() {
        0 => None,
        1 => Some(say!(language, "1 lesson", "1 课")),
        count => Some(say!(language, "{count} lessons", "{count} 课")),
    };
    let all: Vec<String> = lessons.into_iter().chain(runs).collect();
    if all.is_empty() {
        return say!(
            language,
            "Nothing found for “{sought}”. Try another word, or the name of an algorithm.",
            "没有找到“{sought}”。请换一个词，或输入算法的名称。"
        );
    }
    let all = list(language, all);
    match found.missing {
        Some(missing) => missing.to_owned(),
        None => say!(language, "{all} found", "找到 {all}"),
    }
}

/// The context shared by the gallery's sections.
struct GallerySections<'a> {
    page: &'a PageContext,
    props: &'a GalleryProps,
    shade: ColourTheme,
}

impl GallerySections<'_> {
    /// The scenarios recommended to newcomers.
    fn recommended(&self) -> Html {
        let gallery = &self.props.gallery;
        let find = |(protocol, name): &(String, String)| {
            let protocol = gallery.all().find(|one| one.name == *protocol)?;
            let scenario = protocol.scenarios.iter().find(|one| one.name == *name)?;
            Some(self.entry(protocol, scenario, true))
        };
        html! {
            <section>
                <h3>{ START.say(self.page.language) }</h3>
                <ul class="plain figures first">{ for gallery.start.iter().filter_map(find) }</ul>
            </section>
        }
    }

    /// The algorithm tabs, and the selected algorithm's scenarios grouped by topic.
    fn algorithms(&self, chosen: usize, choose: &UseStateSetter<usize>) -> Html {
        let all: Vec<&ProtocolView> = self.props.gallery.all().collect();
        let Some(protocol) = all.get(chosen) else { return html! {} };
        let choose = choose.clone();
        let onopen = Callback::from(move |index| choose.set(index));
        let names: Vec<AttrValue> = all.iter().map(|one| one.title.clone().into()).collect();
        let mut ideas: Vec<&str> = Vec::new();
        for scenario in &protocol.scenarios {
            if !ideas.contains(&scenario.idea.as_str()) {
                ideas.push(&scenario.idea);
            }
        }
        let group = |idea: &&str| {
            let scenarios = protocol.scenarios.iter().filter(|scenario| scenario.idea == *idea);
            html! { <><h4>{ *idea }</h4>{ self.figures(protocol, scenarios.collect()) }</> }
        };
        let label = ALGORITHMS.say(self.page.language);
        html! {
            <section class="algorithms">
                <h3>{ label }</h3>
                <Tabs {label} words={names} open={chosen} {onopen} />
                <div role="tabpanel" aria-label={protocol.title.clone()} key={protocol.name.clone()}>
                    <p class="quiet">{ &protocol.about }{ " " }<cite>{ &protocol.paper }</cite></p>
                    { exercise_button(self.page, protocol) }
                    { for ideas.iter().map(group) }
                </div>
            </section>
        }
    }

    fn figures(&self, protocol: &ProtocolView, scenarios: Vec<&ScenarioView>) -> Html {
        let entries = scenarios.into_iter().map(|scenario| self.entry(protocol, scenario, false));
        html! { <ul class="plain figures">{ for entries }</ul> }
    }

    /// A scenario's card. With `show_protocol`, it also names the algorithm.
    fn entry(&self, protocol: &ProtocolView, scenario: &ScenarioView, show_protocol: bool) -> Html {
        let session = self.page.session.clone();
        let link = scenario.link.clone();
        let onclick = Callback::from(move |_: MouseEvent| open_scenario(&session, &link));
        let open = *protocol.name == *self.props.protocol
            && self.props.scenario.as_deref() == Some(&*scenario.name);
        html! {
            <li key={scenario.link.clone()}>
                <button type="button" class="scenario" {onclick} aria-current={open.then_some("true")}>
                    <Thumbnail shade={self.shade} link={scenario.link.clone()} step={scenario.until} />
                    <span class="scenario-title">{ &scenario.title }</span>
                    if show_protocol { <span class="scenario-of">{ &protocol.title }</span> }
                    <span class="scenario-about">{ &scenario.about }</span>
                    <span class="scenario-expect">{ expectations(self.page, scenario) }</span>
                </button>
            </li>
        }
    }
}

/// A button that opens the protocol's programming exercise, if it has one.
pub fn exercise_button(page: &PageContext, protocol: &ProtocolView) -> Html {
    let Some(link) = protocol.exercise.clone() else { return html! {} };
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| open_scenario(&session, &link));
    html! {
        <p><button type="button" class="deed" {onclick}>{ WRITE.say(page.language) }</button></p>
    }
}

/// Closes the open dialog and plays a scenario.
pub fn open_scenario(session: &SessionHandle, link: &str) {
    browser::close_open_dialog();
    session.dispatch(LayoutAction::Close);
    session.navigate_to(link, true);
}

/// The expected verdicts of a scenario. Properties that hold are not listed individually.
fn expectations(page: &PageContext, scenario: &ScenarioView) -> Html {
    let language = page.language;
    let tag = |verdict: VerdictStatus, words: String| {
        html! { <span class="expected">{ icons::verdict(verdict) }{ words }</span> }
    };
    let mut news = scenario
        .expect
        .iter()
        .filter(|expected| expected.verdict != VerdictStatus::Holds)
        .peekable();
    if news.peek().is_none() {
        return tag(VerdictStatus::Holds, texts::ALL_PROPERTIES_HOLD_TEXT.say(language).to_owned());
    }
    let named = |ExpectedVerdict { lane, title, verdict }: &ExpectedVerdict| {
        let word = verdict.title_on(lane).say(language);
        let said = match verdict {
            VerdictStatus::Impossible if lane != ASSUMPTIONS => {
                say!(language, "{title}: {word}", "{title}：已无法实现")
            }
            _ => say!(language, "{title}: {word}", "{title}：{word}"),
        };
        tag(*verdict, said)
    };
    html! { <>{ for news.map(named) }</> }
}

#[derive(PartialEq, Properties)]
pub struct ThumbnailProps {
    pub shade: ColourTheme,
    pub link: AttrValue,
    pub step: u32,
}

/// A scenario's thumbnail, drawn once it scrolls into view. It is decorative: the title is shown
/// beside it.
#[component]
pub fn Thumbnail(props: &ThumbnailProps) -> Html {
    let page = &use_page_context();
    let node = use_node_ref();
    let seen = use_has_been_visible(&node);
    let source = use_state_eq(|| None::<AttrValue>);
    let set_source = source.setter();
    use_effect_with((seen, props.shade, page.language), {
        let session = page.session.clone();
        let link = props.link.to_string();
        let step = props.step;
        move |(seen, shade, _)| {
            let figure = FigureOptions { shade: *shade, small: true, ..FigureOptions::default() };
            let command = Command::Draw { link: Some(link), step: Some(step), figure };
            if *seen {
                session.send_request_then(command, move |answer| {
                    if let Answer::Drawing(picture) = answer {
                        set_source.set(Some(files::svg_data_url(picture).into()));
                    }
                });
            }
        }
    });
    html! {
        <span ref={node} class="figure">
            if let Some(source) = &*source {
                <img class="figure-drawing" src={source.clone()} alt="" width="336" height="168" />
            }
        </span>
    }
}
