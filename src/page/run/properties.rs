//! The list of properties with their verdicts and explanations.

use crate::components::{
    IconButton, hidden_span, icons, on_escape, plain_list, text_button, verdict_strip,
};
use crate::context::{PageContext, use_page_context};
use crate::gallery::counterexample::{BreakingRun, breaking_run_offer};
use crate::glossary;
use crate::platform::focus;
use crate::session::SessionHandle;
use crate::state::{IdentityRc, PropertyHighlight, SelectionAction};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Gallery, PropertyStatus, RunView, VerdictStatus};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

pub(super) const HISTORY: Phrase =
    phrase!("View and edit the history of operations", "查看并编辑操作历史");

#[derive(PartialEq, Properties)]
pub struct PropertyListProps {
    pub view: IdentityRc<RunView>,
    /// The highlighted property.
    pub highlight: Option<PropertyHighlight>,
}

#[derive(PartialEq, Properties)]
pub struct MainPropertiesProps {
    pub view: IdentityRc<RunView>,
    pub highlight: Option<PropertyHighlight>,
    /// The properties that an author has chosen; `None` for the usual ones.
    pub names: Option<Vec<String>>,
    /// True while playback is on its way to a result.
    #[prop_or_default]
    pub is_passing: bool,
    /// True if no property gets a tick.
    pub is_inconclusive: bool,
    /// The scenarios among which an explanation offers a run that breaks its property, if it may.
    #[prop_or_default]
    pub gallery: Option<IdentityRc<Gallery>>,
}

/// A row of properties by name. Clicking one shows its reason.
#[component]
pub fn MainProperties(props: &MainPropertiesProps) -> Html {
    let page = &use_page_context();

    let shown = props.view.card_properties(props.names.as_deref(), props.is_passing, page.language);
    let find =
        |name: &String| shown.iter().chain(&props.view.properties).find(|it| it.name == *name);
    let expanded = props.highlight.as_ref().filter(|highlight| highlight.is_expanded);
    let qualified = |property: &PropertyStatus| {
        let mut property = property.clone();
        property.is_unproved |= props.is_inconclusive;
        property
    };

    let reason = expanded.and_then(|highlight| {
        let property = qualified(find(&highlight.property)?);
        let gallery = props.gallery.as_ref();
        let run = gallery.and_then(|gallery| BreakingRun::find(gallery, &props.view, &property));
        let offer = run.map(|run| breaking_run_offer(page, &props.view, &run));
        Some(explanation(page, &property, highlight, offer))
    });
    let row =
        |it: &PropertyStatus| entry(page, &props.highlight, &qualified(it), None, Html::default());
    let onkeydown = on_escape(reason.is_some(), page.session.callback(close_explanation));
    html! {
        <section class="verdicts" aria-label={texts::PROPERTIES_TITLE.say(page.language)} {onkeydown}>
            { plain_list(shown.iter().map(row).collect()) }
            <div>{ reason }</div>
        </section>
    }
}

fn close_explanation(session: &SessionHandle) {
    focus::focus(".verdict-counts, .card .lit .lane-head");
    session.dispatch(SelectionAction::SetHighlight(None));
}

/// The maximum number of violated properties that the summary names besides the main ones.
const MAX_NAMED: usize = 2;

/// One line that names the main properties and the violated ones, and counts the others. It opens
/// into the list of all properties with their reasons and their verdicts over time.
#[component]
pub fn PropertySummary(props: &PropertyListProps) -> Html {
    let page = &use_page_context();
    let is_open = use_state_eq(|| false);
    let expanded = props.highlight.as_ref().filter(|highlight| highlight.is_expanded);
    let (main, others): (Vec<_>, Vec<_>) =
        props.view.properties.iter().partition(|it| props.view.main_properties.contains(&it.name));
    let (mut violated, mut counted): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|it| it.verdict == VerdictStatus::Violated);
    counted.splice(0..0, violated.drain(violated.len().min(MAX_NAMED)..));
    let row = |property: &PropertyStatus, class| {
        let highlight = expanded.filter(|highlight| highlight.property == property.name);
        let details = html! {
            <>
                // The extra step gives a verdict that changed in the last step some width.
                if *is_open { { verdict_strip(property, props.view.steps + 1) } }
                if let Some(highlight) = highlight {
                    { explanation(page, property, highlight, None) }
                } else if *is_open {
                    <p class="lane-why">{ glossary::text(page, &property.reason(page.language)) }</p>
                }
            </>
        };
        entry(page, &props.highlight, property, class, details)
    };
    let groups = [(&violated, Some("named")), (&main, Some("named main")), (&counted, None)];
    let rows = groups.iter().flat_map(|(group, class)| group.iter().map(|it| row(it, *class)));
    let counts = counts(&counted, page.language);
    let set_open = {
        let session = page.session.clone();
        let is_open = is_open.setter();
        Callback::from(move |opens: bool| {
            is_open.set(opens);
            if !opens {
                session.dispatch(SelectionAction::SetHighlight(None));
            }
        })
    };
    let covers = *is_open || expanded.is_some();
    let close = set_open.reform(|()| {
        focus::focus(".verdict-counts");
        false
    });
    let onkeydown = on_escape(covers, close);
    let opens = !*is_open;
    let title = texts::PROPERTIES_TITLE.say(page.language);
    html! {
        <section class={classes!("verdicts", "summary", is_open.then_some("open"))} aria-label={title} {onkeydown}>
            { plain_list(rows.collect()) }
            if !props.view.properties.is_empty() {
                <button type="button" class="tool verdict-counts" aria-expanded={is_open.to_string()}
                    {title} onclick={set_open.reform(move |_: MouseEvent| opens)}>
                    <span class="hidden">{ title }{ " " }</span>
                    { for counts }
                    { icons::chevron_down() }
                </button>
            }
        </section>
    }
}

/// Counts the properties that are not named: those that have failed by verdict, then the rest.
fn counts(properties: &[&PropertyStatus], language: Language) -> Vec<Html> {
    let has_failed = |it: &&PropertyStatus| it.verdict.is_failure();
    let (mut failed, rest): (Vec<_>, Vec<_>) = properties.iter().copied().partition(has_failed);
    let mut counts = Vec::new();
    // The verdict's title tells broken assumptions from guarantees that are impossible.
    while let Some(PropertyStatus { verdict, verdict_title, .. }) = failed.first().copied() {
        let before = failed.len();
        failed.retain(|it| it.verdict_title != *verdict_title);
        let word = say!(language, " {verdict_title} ", " 项{verdict_title} ");
        counts.push(html! {
            <span>{ icons::verdict(*verdict) }{ before - failed.len() }<span class="count-word">{ word }</span></span>
        });
    }
    let text = match (rest.len(), rest.iter().all(|it| it.icon() == VerdictStatus::Holds)) {
        (0, _) => return counts,
        (1, true) => say!(language, "1 more holds", "另有 1 项成立"),
        (count, true) => say!(language, "{count} more hold", "另有 {count} 项成立"),
        (count, false) => say!(language, "{count} more", "另有 {count} 项"),
    };
    counts.push(html! { <span class="count-rest">{ text }</span> });
    counts
}

fn entry(
    page: &PageContext,
    highlight: &Option<PropertyHighlight>,
    property: &PropertyStatus,
    class: Option<&'static str>,
    details: Html,
) -> Html {
    let highlight = highlight.as_ref().filter(|lit| lit.property == property.name);
    let lit = PropertyHighlight::new(property, true);
    let onclick = page.session.on_dispatch(SelectionAction::ToggleHighlight(lit));
    // The icon for "holds" suffices, and that for "pending" where all properties share a row.
    let needs_label = match property.verdict {
        VerdictStatus::Holds => false,
        VerdictStatus::Pending if property.holds_for_running() => true,
        VerdictStatus::Pending => class.is_some() || property.progress.is_some(),
        _ => true,
    };
    let word = classes!(
        "verdict-word",
        format!("verdict-{}", property.icon()),
        (!needs_label).then_some("hidden")
    );

    // The English remark leaves it to the tick to say "holds", and screen readers skip the tick.
    let lacks_verb = property.holds_for_running() && page.language == Language::English;
    html! {
        <li class={classes!("lane", class, highlight.is_some().then_some("lit"))} key={property.name.clone()}>
            <button type="button" class="lane-head" aria-expanded={highlight.is_some_and(|highlight| highlight.is_expanded).to_string()} {onclick}>
                { icons::verdict(property.icon()) }
                <span class="lane-title">{ &property.title }</span>
                if lacks_verb { { hidden_span("holds") } }
                <span class={word}>{ property.remark(page.language) }</span>
            </button>
            { details }
        </li>
    }
}

/// Explains why a property holds or is violated, with the steps that prove it.
fn explanation(
    page: &PageContext,
    property: &PropertyStatus,
    highlight: &PropertyHighlight,
    offer: Option<Html>,
) -> Html {
    let onclick = page.session.callback(close_explanation);
    html! {
        <div class="explanation" key={property.name.clone()}>
            <IconButton class="explanation-close" icon={icons::close()}
                label={texts::CLOSE_LABEL.say(page.language)} {onclick} />
            <p class="lane-why">{ glossary::text(page, &property.reason(page.language)) }</p>
            { evidence(page, highlight) }
            if let Some(history) = &property.history {
                <p><a href={history.clone()}>{ HISTORY.say(page.language) }</a></p>
            }
            { offer }
        </div>
    }
}

/// Buttons that seek to the steps that prove a verdict.
fn evidence(page: &PageContext, highlight: &PropertyHighlight) -> Html {
    let jump = |&step: &u32| {
        let onclick = page.session.callback(move |session| session.go_to_event(step));
        text_button("chip", &texts::format_step_number(page.language, step), onclick)
    };
    if highlight.witness.is_empty() {
        return Html::default();
    }
    html! {
        <p class="jumps">
            <span>{ texts::EVIDENCE_STEPS_LABEL.say(page.language) }</span>
            { for highlight.witness.iter().map(jump) }
        </p>
    }
}
