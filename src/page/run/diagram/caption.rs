//! The caption below the diagram, which describes the causal relations of the hovered event.

use crate::components::fitted::shows_details;
use crate::components::text_button;
use crate::context::{PageContext, use_page_context};
use crate::platform::media;
use crate::state::IdentityRc;
use bivalent_draw::{CausalCone, CausalCounts, CausalRelation, EventCache, Timestamps};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{InputView, RunView};
use std::rc::Rc;
use yew::prelude::*;

const HINT: Phrase = phrase!(
    "Point at an event to see its causes and effects. Drag an arrowhead to move its arrival.",
    "点一个事件，看看它的前因后果；拖动箭头，改变消息到达的时间。"
);
const SEND_HINT: Phrase = phrase!(
    "Drag from one line to another to send a message. Drag an arrowhead to change when it arrives.",
    "从一条线拖到另一条线，就能发送消息；拖动箭头，改变它到达的时间。"
);
const HIDDEN_HINT: Phrase = phrase!(
    "Work out the timestamp of each event, then point at the event to see whether you were right.",
    "先推算每个事件的时间戳，再指向该事件核对。"
);
const DRAW_HINT: Phrase = phrase!(
    "Drag from one line to another to draw a message, or press D and two process numbers. Click a line to add an internal event. Drag an arrowhead to move it.",
    "从一条线拖到另一条线，就画出一条消息；也可以按 D 键再按两个进程的编号。点击一条线可添加内部事件。拖动箭头，改变它到达的位置。"
);
const GO: Phrase = phrase!("Go to this step", "转到这一步");
const CHANGE_ARRIVAL: Phrase = phrase!("Change its arrival", "改变到达时间");

#[derive(PartialEq, Properties)]
pub struct CaptionProps {
    pub view: IdentityRc<RunView>,
    pub events: IdentityRc<EventCache>,
    /// The causal past and future of the hovered event.
    pub cone: Rc<Option<CausalCone>>,
    /// The numbers of drawn events in each relation to it.
    pub counts: CausalCounts,
    pub timestamps: Rc<Timestamps>,
    /// The key: labels with their meanings.
    pub meanings: Vec<(String, String)>,
    /// The description of the cut (a line that splits the events into past and future), if one is
    /// shown.
    #[prop_or_default]
    pub cut: Option<String>,
    /// The label and handler of the button that reorders events so that the cut becomes a vertical
    /// line.
    #[prop_or_default]
    pub bend: Option<(Phrase, Callback<MouseEvent>)>,
    /// Called with a step, to select the message delivered at that step.
    pub carry: Callback<u32>,
}

/// The caption of the space-time diagram. It describes the cut, or how the hovered event is
/// causally related to the others.
#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    if let Some(description) = &props.cut {
        return html! {
            <div class="diagram-caption">
                <p id="diagram-caption" aria-live="polite">{ description }</p>
                // An empty `if` keeps its place, so the live region is updated and not replaced.
                if let Some((word, onclick)) = props.bend.clone() {
                    { text_button("chip", word.say(language), onclick) }
                }
            </div>
        };
    }
    let state = page.session.state();
    let Some(cone) = &*props.cone else {
        // A task that is solved by drawing needs the hint.
        let is_drawing_task = state.is_exercise() && state.course.has_task() && props.view.by_hand;
        if state.shows_card() && !is_drawing_task {
            return html! { <div class="hidden"><p id="diagram-caption" aria-live="polite" /></div> };
        }
        let can_send = props.view.inputs.iter().any(InputView::is_send);
        let hint = match (can_send, props.view.by_hand) {
            _ if props.view.clocks.any() && props.view.clocks.hidden => HIDDEN_HINT,
            (true, true) if !media::has_coarse_pointer() => DRAW_HINT,
            (true, _) => SEND_HINT,
            (false, _) => HINT,
        };
        let hint = hint.say(language);
        return html! {
            <div class="diagram-caption">
                { for props.meanings.iter().map(|(text, meaning)| html! { <p class="diagram-key"><b>{ text }</b>{ " " }{ meaning }</p> }) }
                <p id="diagram-caption" class="quiet" title={hint}>{ hint }</p>
            </div>
        };
    };
    let arrives = props.events.get(&cone.step).is_some_and(|event| event.received.is_some());
    let step = cone.step;
    html! {
        <div class={if shows_details(&state) { "diagram-caption" } else { "hidden" }}>
            <p id="diagram-caption" aria-live="polite" aria-atomic="true">
                { event_label(page, props, cone) }
                <span class="hidden">{ event_text(page, props, cone) }</span>
                <span class="past">{ past_count(language, props.counts.past) }</span>{ comma(language) }
                <span class="future">{ future_count(language, props.counts.future) }</span>{ comma(language) }
                <span class="quiet">{ concurrent_count(language, props.counts.concurrent, &props.view) }</span>
                { relation(page, props, cone) }
                { for clock_comparisons(page, props, cone).into_iter().map(|description| html! { <>{ " " }{ description }</> }) }
            </p>
            if shows_details(&state) {
                <div class="caption-buttons">
                    { text_button("chip", GO.say(language), page.session.callback(move |it| it.seek(step))) }
                    if arrives { { text_button("chip", CHANGE_ARRIVAL.say(language), props.carry.reform(move |_| step)) } }
                </div>
            }
        </div>
    }
}

fn comma(language: Language) -> String {
    say!(language, ", ", "，")
}

fn event_label(page: &PageContext, props: &CaptionProps, cone: &CausalCone) -> String {
    let step = cone.step;
    let process = props.events.get(&step).and_then(|event| event.process);
    match process.map(|process| props.view.name(process)) {
        Some(p) => say!(page.language, "Step {step} at {p}: ", "第 {step} 步（{p}）："),
        None => say!(page.language, "Step {step}: ", "第 {step} 步："),
    }
}

/// Returns what the picture shows of the hovered event: what happened, and its timestamps.
fn event_text(page: &PageContext, props: &CaptionProps, cone: &CausalCone) -> String {
    let Some(event) = props.events.get(&cone.step) else { return String::new() };
    let (language, text) = (page.language, &event.text);
    match props.timestamps.format_label(event) {
        Some(stamp) => say!(language, "{text} Timestamp: {stamp}. ", "{text}时间戳：{stamp}。"),
        None => format!("{text}{}", language.gap()),
    }
}

fn past_count(language: Language, count: usize) -> String {
    let verb = if count == 1 { "event leads" } else { "events lead" };
    say!(language, "{count} {verb} to it", "有 {count} 个事件先于它")
}

fn future_count(language: Language, count: usize) -> String {
    let verb = if count == 1 { "follows" } else { "follow" };
    say!(language, "{count} {verb} from it", "{count} 个后于它")
}

fn concurrent_count(language: Language, count: usize, view: &RunView) -> String {
    let verb = if count == 1 { "is" } else { "are" };
    if view.outline.has_branches() {
        return say!(
            language,
            "{count} {verb} concurrent or in another branch",
            "{count} 个与它并发或属于其他分支"
        );
    }
    say!(language, "{count} {verb} concurrent", "{count} 个与它并发")
}

/// Explains how each enabled clock orders the hovered event and the current event.
fn clock_comparisons(page: &PageContext, props: &CaptionProps, cone: &CausalCone) -> Vec<String> {
    let now = props.view.step;
    if cone.relation(now) == CausalRelation::Concurrent && props.view.outline.has_branches() {
        return Vec::new();
    }
    let both = props.events.get(&cone.step).zip(props.events.get(&now));
    let both = both.map(|(one, other)| [&**one, &**other]);
    let description =
        both.map(|both| props.timestamps.explain_order(both, cone.relation(now), page.language));
    description.unwrap_or_default()
}

/// Describes the happened-before relation between the hovered event and the current event.
fn relation(page: &PageContext, props: &CaptionProps, cone: &CausalCone) -> String {
    let language = page.language;
    let now = props.view.step;
    let is_somewhere = props.events.get(&now).is_some_and(|event| event.process.is_some());
    match cone.relation(now) {
        CausalRelation::Future => say!(
            language,
            ". It happened before step {now}, the current one.",
            "。它先于当前的第 {now} 步发生。"
        ),
        CausalRelation::Past => say!(
            language,
            ". Step {now}, the current one, happened before it.",
            "。当前的第 {now} 步先于它发生。"
        ),
        CausalRelation::Concurrent if is_somewhere && props.view.outline.has_branches() => say!(
            language,
            ". Neither it nor step {now}, the current one, happened before the other.",
            "。它与当前的第 {now} 步没有先后关系。"
        ),
        CausalRelation::Concurrent if is_somewhere => say!(
            language,
            ". It and step {now}, the current one, are concurrent.",
            "。它与当前的第 {now} 步并发。"
        ),
        CausalRelation::Concurrent => say!(language, ".", "。"),
        CausalRelation::Same => say!(language, ". It is the current one.", "。它就是当前这一步。"),
    }
}
