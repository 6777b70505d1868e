//! The caption below the diagram, which describes the causal relations of the hovered event.

use crate::components::fitted::shows_details;
use crate::components::{hidden_span, quiet_span, text_button};
use crate::context::PageContext;
use crate::platform::media;
use bivalent_draw::{CausalCone, CausalCounts, CausalRelation, DiagramInput, Timestamps};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{InputView, RunView};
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

/// The data that the caption describes.
pub struct Caption<'a> {
    pub run: DiagramInput<'a>,
    /// The causal past and future of the hovered event.
    pub cone: &'a Option<CausalCone>,
    /// The numbers of drawn events in each relation to it.
    pub counts: CausalCounts,
    pub timestamps: &'a Timestamps,
    /// The description of the cut (a line that splits the events into past and future), if one is
    /// shown.
    pub cut: Option<String>,
    /// The label and handler of the button that reorders events so that the cut becomes a vertical
    /// line.
    pub bend: Option<(Phrase, Callback<MouseEvent>)>,
    /// Called with a step, to select the message delivered at that step.
    pub carry: Callback<u32>,
}

/// Renders the caption of the space-time diagram. It describes the cut, or how the hovered event is
/// causally related to the others.
pub fn render_caption(page: &PageContext, caption: &Caption<'_>) -> Html {
    let (language, view) = (page.language, caption.run.view);
    if let Some(description) = &caption.cut {
        return html! {
            <div class="diagram-caption">
                <p id="diagram-caption" aria-live="polite">{ description }</p>
                // An empty `if` keeps its place, so the live region is updated and not replaced.
                if let Some((word, onclick)) = caption.bend.clone() {
                    { text_button("chip", word.say(language), onclick) }
                }
            </div>
        };
    }
    let state = page.session.state();
    let Some(cone) = caption.cone else {
        // A task that is solved by drawing needs the hint.
        let is_drawing_task = state.is_exercise() && state.course.has_task() && view.by_hand;
        if state.shows_card() && !is_drawing_task {
            return html! { <div class="hidden"><p id="diagram-caption" aria-live="polite" /></div> };
        }
        let can_send = view.inputs.iter().any(InputView::is_send);
        let hint = match (can_send, view.by_hand) {
            _ if view.clocks.any() && view.clocks.hidden => HIDDEN_HINT,
            (true, true) if !media::has_coarse_pointer() => DRAW_HINT,
            (true, _) => SEND_HINT,
            (false, _) => HINT,
        };
        let hint = hint.say(language);
        let key = caption.run.cache.plan.explained().into_iter();
        return html! {
            <div class="diagram-caption">
                { for key.map(|(text, meaning)| html! { <p class="diagram-key"><b>{ text }</b>{ " " }{ meaning }</p> }) }
                <p id="diagram-caption" class="quiet" title={hint}>{ hint }</p>
            </div>
        };
    };
    let arrives = caption.run.events.get(&cone.step).is_some_and(|event| event.received.is_some());
    let step = cone.step;
    html! {
        <div class={if shows_details(&state) { "diagram-caption" } else { "hidden" }}>
            <p id="diagram-caption" aria-live="polite" aria-atomic="true">
                { event_label(language, caption, cone) }
                { hidden_span(&event_text(language, caption, cone)) }
                <span class="past">{ past_count(language, caption.counts.past) }</span>{ comma(language) }
                <span class="future">{ future_count(language, caption.counts.future) }</span>{ comma(language) }
                { quiet_span(&concurrent_count(language, caption.counts.concurrent, view)) }
                { relation(language, caption, cone) }
                { for clock_comparisons(language, caption, cone).into_iter().map(|description| html! { <>{ " " }{ description }</> }) }
            </p>
            if shows_details(&state) {
                <div class="caption-buttons">
                    { text_button("chip", GO.say(language), page.session.callback(move |it| it.seek(step))) }
                    if arrives { { text_button("chip", CHANGE_ARRIVAL.say(language), caption.carry.reform(move |_| step)) } }
                </div>
            }
        </div>
    }
}

fn comma(language: Language) -> String {
    say!(language, ", ", "，")
}

fn event_label(language: Language, caption: &Caption<'_>, cone: &CausalCone) -> String {
    let step = cone.step;
    let process = caption.run.events.get(&step).and_then(|event| event.process);
    match process.map(|process| caption.run.view.name(process)) {
        Some(p) => say!(language, "Step {step} at {p}: ", "第 {step} 步（{p}）："),
        None => say!(language, "Step {step}: ", "第 {step} 步："),
    }
}

/// Returns what the picture shows of the hovered event: what happened, and its timestamps.
fn event_text(language: Language, caption: &Caption<'_>, cone: &CausalCone) -> String {
    let Some(event) = caption.run.events.get(&cone.step) else { return String::new() };
    let text = &event.text;
    match caption.timestamps.format_label(event) {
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
fn clock_comparisons(language: Language, caption: &Caption<'_>, cone: &CausalCone) -> Vec<String> {
    let now = caption.run.view.step;
    if cone.relation(now) == CausalRelation::Concurrent && caption.run.view.outline.has_branches() {
        return Vec::new();
    }
    let both = caption.run.events.get(&cone.step).zip(caption.run.events.get(&now));
    let Some((hovered, current)) = both else { return Vec::new() };
    caption.timestamps.explain_order([hovered, current], cone.relation(now), language)
}

/// Describes the happened-before relation between the hovered event and the current event.
fn relation(language: Language, caption: &Caption<'_>, cone: &CausalCone) -> String {
    let DiagramInput { view, events, .. } = caption.run;
    let now = view.step;
    let is_somewhere = events.get(&now).is_some_and(|event| event.process.is_some());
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
        CausalRelation::Concurrent if is_somewhere && view.outline.has_branches() => {
            say!(
                language,
                ". Neither it nor step {now}, the current one, happened before the other.",
                "。它与当前的第 {now} 步没有先后关系。"
            )
        }
        CausalRelation::Concurrent if is_somewhere => say!(
            language,
            ". It and step {now}, the current one, are concurrent.",
            "。它与当前的第 {now} 步并发。"
        ),
        CausalRelation::Concurrent => say!(language, ".", "。"),
        CausalRelation::Same => say!(language, ". It is the current one.", "。它就是当前这一步。"),
    }
}
