//! The list of properties with their verdicts and explanations.

use crate::components::{IconButton, VerdictStrip, icons};
use crate::context::{PageContext, use_page_context};
use crate::glossary;
use crate::platform::browser;
use crate::session::SessionHandle;
use crate::state::outcome::failed_property;
use crate::state::{IdentityRc, PropertyHighlight, SelectionAction};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::property::{RING_INVARIANTS, is_assumption};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{PropertyStatus, RunView, VerdictStatus};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

pub(super) const HISTORY: Phrase =
    phrase!("View and edit the history of operations", "查看并编辑操作历史");

const ASSUMPTIONS: Phrase = phrase!("assumptions", "前提");

#[derive(PartialEq, Properties)]
pub struct PropertyListProps {
    pub view: IdentityRc<RunView>,
    /// The highlighted property.
    pub highlight: Option<PropertyHighlight>,
}

/// Returns the properties that a card names: those that the figure's author chose, or else the main
/// ones. Another that has failed comes first, unless a main one has failed too. In passing it is
/// left out, because it may vanish again.
pub fn main_property_names(view: &RunView, figure: &Figure, is_passing: bool) -> Vec<String> {
    if figure.properties.is_some() {
        let chosen = view.lanes.iter().filter(|property| figure.shows(&property.name));
        return chosen.map(|property| property.name.clone()).collect();
    }
    let mut main = view.main_properties.clone();
    if let Some(broken) = ring_invariants(view).find(|it| it.verdict != VerdictStatus::Holds)
        && let Some(ring) = main.iter_mut().find(|name| **name == RING_INVARIANTS[0])
    {
        ring.clone_from(&broken.name);
    }
    let is_told =
        |verdict| view.lanes.iter().any(|it| it.verdict == verdict && main.contains(&it.name));
    let broken = |it: &&PropertyStatus| it.verdict == VerdictStatus::Impossible;
    let failed = failed_property(view).or_else(|| view.lanes.iter().find(broken));
    let other = failed.filter(|it| !is_passing && !is_told(it.verdict)).map(|it| &it.name);
    other.into_iter().chain(&main).cloned().collect()
}

fn ring_invariants(view: &RunView) -> impl Iterator<Item = &PropertyStatus> + Clone {
    let is_invariant = |it: &&PropertyStatus| RING_INVARIANTS.contains(&it.name.as_str());
    view.lanes.iter().filter(|_| view.overlay.is_some()).filter(is_invariant)
}

/// Returns one property for Chord's ring invariants, if they all hold.
fn merged_ring(view: &RunView, language: Language) -> Option<PropertyStatus> {
    let all = ring_invariants(view);
    let first = all.clone().next()?;
    let is_merged = all.clone().all(|it| it.verdict == VerdictStatus::Holds);
    let why = all.map(|it| it.why.as_str()).collect::<Vec<_>>().join(language.gap());
    let title = say!(language, "one ordered ring", "环唯一且有序");
    is_merged.then(|| PropertyStatus { title, why, ..first.clone() })
}

#[derive(PartialEq, Properties)]
pub struct MainPropertiesProps {
    pub view: IdentityRc<RunView>,
    pub highlight: Option<PropertyHighlight>,
    pub names: Vec<String>,
    /// True if Chord's ring invariants share one mark, because no author has chosen among them.
    #[prop_or_default]
    pub merges_ring: bool,
    /// True if no property gets a tick.
    pub is_inconclusive: bool,
}

/// A row of properties by name. Clicking one shows its reason.
#[component]
pub fn MainProperties(props: &MainPropertiesProps) -> Html {
    let page = &use_page_context();
    let list = &PropertyListProps { view: props.view.clone(), highlight: props.highlight.clone() };
    let ring = merged_ring(&props.view, page.language).filter(|_| props.merges_ring);
    let find = |name: &String| {
        ring.iter().chain(&props.view.lanes).find(|property| property.name == *name)
    };
    let expanded = props.highlight.as_ref().filter(|highlight| highlight.is_expanded);
    let reason = expanded.and_then(|it| Some(explanation(page, find(&it.property)?, it)));
    let row = |property: &PropertyStatus| {
        let mut property = property.clone();
        property.is_unproved |= props.is_inconclusive;
        // One-Hop has several assumptions. The reason says which one is broken.
        if is_assumption(&property.name) {
            ASSUMPTIONS.say(page.language).clone_into(&mut property.title);
        }
        entry(page, list, &property, None, Html::default())
    };
    let (session, is_open) = (page.session.clone(), reason.is_some());
    let onkeydown = move |event: KeyboardEvent| {
        if is_open && event.key() == "Escape" {
            event.prevent_default();
            close_explanation(&session);
        }
    };
    html! {
        <section class="verdicts" aria-label={texts::PROPERTIES_TITLE.say(page.language)} {onkeydown}>
            <ul class="plain">{ for props.names.iter().filter_map(find).map(row) }</ul>
            <div>{ reason }</div>
        </section>
    }
}

fn close_explanation(session: &SessionHandle) {
    browser::focus(".verdict-counts, .card .lit .lane-head");
    session.dispatch(SelectionAction::SetHighlight(None));
}

/// Returns the verdict whose icon a property gets.
fn shown_verdict(property: &PropertyStatus) -> VerdictStatus {
    match property.shown_verdict() {
        VerdictStatus::Pending if property.is_shown_as_stuck() => VerdictStatus::Impossible,
        verdict => verdict,
    }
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
        props.view.lanes.iter().partition(|it| props.view.main_properties.contains(&it.name));
    let (mut violated, mut counted): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|it| it.verdict == VerdictStatus::Violated);
    counted.splice(0..0, violated.drain(violated.len().min(MAX_NAMED)..));
    let row = |property: &PropertyStatus, class| {
        let highlight = expanded.filter(|highlight| highlight.property == property.name);
        let details = html! {
            <>
                // The extra step gives a verdict that changed in the last step some width.
                if *is_open { <VerdictStrip lane={property.clone()} steps={props.view.steps + 1} /> }
                if let Some(highlight) = highlight {
                    { explanation(page, property, highlight) }
                } else if *is_open {
                    <p class="lane-why">{ glossary::text(page, &property.why) }</p>
                }
            </>
        };
        entry(page, props, property, class, details)
    };
    let groups = [(&violated, Some("named")), (&main, Some("named main")), (&counted, None)];
    let rows = groups.iter().flat_map(|(group, class)| group.iter().map(|it| row(it, *class)));
    let rows: Vec<Html> = rows.collect();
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
    let close = set_open.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if covers && event.key() == "Escape" {
            event.prevent_default();
            browser::focus(".verdict-counts");
            close.emit(false);
        }
    };
    let opens = !*is_open;
    let title = texts::PROPERTIES_TITLE.say(page.language);
    html! {
        <section class={classes!("verdicts", "summary", is_open.then_some("open"))} aria-label={title} {onkeydown}>
            <ul class="plain">{ for rows }</ul>
            if !props.view.lanes.is_empty() {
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
    let has_failed = |it: &&PropertyStatus| {
        matches!(it.verdict, VerdictStatus::Violated | VerdictStatus::Impossible)
    };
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
    let text = match (rest.len(), rest.iter().all(|it| shown_verdict(it) == VerdictStatus::Holds)) {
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
    props: &PropertyListProps,
    property: &PropertyStatus,
    class: Option<&'static str>,
    details: Html,
) -> Html {
    let highlight = props.highlight.as_ref().filter(|lit| lit.property == property.name);
    let session = page.session.clone();
    let property_name = property.name.clone();
    let witness = property.witness.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let lit = PropertyHighlight {
            property: property_name.clone(),
            witness: witness.clone(),
            is_expanded: true,
        };
        session.dispatch(SelectionAction::ToggleHighlight(lit));
    });
    // The icon for "holds" suffices, and that for "pending" where all properties share a row.
    let needs_label = match property.verdict {
        VerdictStatus::Holds => false,
        VerdictStatus::Pending => class.is_some() || property.progress.is_some(),
        _ => true,
    };
    let word = classes!(
        "verdict-word",
        format!("verdict-{}", shown_verdict(property)),
        (!needs_label).then_some("hidden")
    );
    html! {
        <li class={classes!("lane", class, highlight.is_some().then_some("lit"))} key={property.name.clone()}>
            <button type="button" class="lane-head" aria-expanded={highlight.is_some_and(|highlight| highlight.is_expanded).to_string()} {onclick}>
                { icons::verdict(shown_verdict(property)) }
                <span class="lane-title">{ &property.title }</span>
                <span class={word}>{ property.progress.clone().unwrap_or_else(|| property.shown_verdict_title(page.language)) }</span>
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
) -> Html {
    let session = page.session.clone();
    let onclick = Callback::from(move |()| close_explanation(&session));
    html! {
        <div class="explanation" key={property.name.clone()}>
            <IconButton class="explanation-close" icon={icons::close()}
                label={texts::CLOSE_LABEL.say(page.language)} {onclick} />
            <p class="lane-why">{ glossary::text(page, &property.why) }</p>
            { evidence(page, highlight) }
            if let Some(history) = &property.history {
                <p><a href={history.clone()}>{ HISTORY.say(page.language) }</a></p>
            }
        </div>
    }
}

/// Buttons that seek to the steps that prove a verdict.
fn evidence(page: &PageContext, highlight: &PropertyHighlight) -> Html {
    let jump = |step: &u32| {
        let session = page.session.clone();
        let step = *step;
        let onclick = Callback::from(move |_: MouseEvent| session.go_to_event(step));
        html! {
            <button type="button" class="chip" {onclick}>{ texts::format_step_number(page.language, step) }</button>
        }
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
