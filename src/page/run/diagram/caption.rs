//! The caption below the diagram, which describes the causal relations of the hovered event.

use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::state::Shared;
use bivalent_draw::{Cone, Relation, Story, Timestamps};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{InputView, View};
use std::rc::Rc;
use yew::prelude::*;

const HINT: Phrase = phrase!(
    "Point at an event to see its causes and effects. Drag an arrowhead to change when the message arrives.",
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
    "Drag from one line to another to draw a message, or press D and the numbers of two processes. Drag an arrowhead to move it.",
    "从一条线拖到另一条线，就画出一条消息；也可以按 D 键再按两个进程的编号。拖动箭头，改变它到达的位置。"
);
const GO: Phrase = phrase!("Go to this step", "转到这一步");
const CARRY: Phrase = phrase!("Change its arrival", "改变到达时间");

#[derive(PartialEq, Properties)]
pub struct CaptionProps {
    pub view: Shared<View>,
    pub events: Shared<Story>,
    /// The causal past and future of the hovered event.
    pub cone: Rc<Option<Cone>>,
    pub timestamps: Rc<Timestamps>,
    /// The description of the cut, if there is one.
    #[prop_or_default]
    pub cut: Option<String>,
    /// The label and handler of the button that straightens the cut.
    #[prop_or_default]
    pub bend: Option<(Phrase, Callback<MouseEvent>)>,
    /// Seeks to a step.
    pub go: Callback<u32>,
    /// Selects the message that is delivered at a step.
    pub carry: Callback<u32>,
}

/// Describes the cut, or how the hovered event relates to the others and to the current event.
#[component]
pub fn Caption(props: &CaptionProps) -> Html {
    let page = &use_page();
    let language = page.language;
    if let Some(told) = &props.cut {
        return html! {
            <div class="diagram-caption">
                <p id="diagram-caption" aria-live="polite">{ told }</p>
                if let Some((word, onclick)) = props.bend.clone() {
                    <button type="button" class="chip" {onclick}>{ word.say(language) }</button>
                }
            </div>
        };
    }
    let Some(cone) = &*props.cone else {
        let can_send = props.view.inputs.iter().any(InputView::is_send);
        let hint = match (can_send, props.view.by_hand) {
            _ if props.view.clocks.any() && props.view.clocks.hidden => HIDDEN_HINT,
            (true, true) if !browser::coarse() => DRAW_HINT,
            (true, _) => SEND_HINT,
            (false, _) => HINT,
        };
        let hint = hint.say(language);
        return html! {
            <div class="diagram-caption"><p id="diagram-caption" class="quiet">{ hint }</p></div>
        };
    };
    let arrives = props.events.get(&cone.step).is_some_and(|event| event.received.is_some());
    let deed = |word: Phrase, deed: &Callback<u32>| {
        let step = cone.step;
        let onclick = deed.reform(move |_: MouseEvent| step);
        html! { <button type="button" class="chip" {onclick}>{ word.say(language) }</button> }
    };
    html! {
        <div class="diagram-caption">
            <p id="diagram-caption" aria-live="polite">
                { place(page, props, cone) }
                <span class="past">{ led_to_it(language, cone.past) }</span>{ comma(language) }
                <span class="future">{ follow(language, cone.future) }</span>{ comma(language) }
                <span class="quiet">{ concurrent(language, cone.apart) }</span>
                { relation(page, props, cone) }
                { for compared(page, props, cone).into_iter().map(|told| html! { <>{ " " }{ told }</> }) }
            </p>
            <div class="caption-deeds">
                { deed(GO, &props.go) }
                if arrives { { deed(CARRY, &props.carry) } }
            </div>
        </div>
    }
}

fn comma(language: Language) -> String {
    say!(language, ", ", "，")
}

fn place(page: &Page, props: &CaptionProps, cone: &Cone) -> String {
    let step = cone.step;
    let process = props.events.get(&step).and_then(|event| event.process);
    match process.map(|process| props.view.name(process)) {
        Some(p) => say!(page.language, "Step {step} at {p}: ", "第 {step} 步（{p}）："),
        None => say!(page.language, "Step {step}: ", "第 {step} 步："),
    }
}

fn led_to_it(language: Language, count: usize) -> String {
    let verb = if count == 1 { "step leads" } else { "steps lead" };
    say!(language, "{count} {verb} to it", "有 {count} 步先于它")
}

fn follow(language: Language, count: usize) -> String {
    let verb = if count == 1 { "follows" } else { "follow" };
    say!(language, "{count} {verb} from it", "{count} 步后于它")
}

fn concurrent(language: Language, count: usize) -> String {
    let verb = if count == 1 { "is" } else { "are" };
    say!(language, "{count} {verb} concurrent", "{count} 步与它并发")
}

/// Explains how each enabled clock orders the hovered event and the current event.
fn compared(page: &Page, props: &CaptionProps, cone: &Cone) -> Vec<String> {
    let now = props.view.step;
    let both = props.events.get(&cone.step).zip(props.events.get(&now));
    let both = both.map(|(one, other)| [&**one, &**other]);
    let told = both.map(|both| props.timestamps.compared(both, cone.of(now), page.language));
    told.unwrap_or_default()
}

/// Describes the happened-before relation between the hovered event and the current event.
fn relation(page: &Page, props: &CaptionProps, cone: &Cone) -> String {
    let (language, now) = (page.language, props.view.step);
    let is_somewhere = props.events.get(&now).is_some_and(|event| event.process.is_some());
    match cone.of(now) {
        Relation::Future => say!(
            language,
            ". It happened before step {now}, the current one.",
            "。它先于当前的第 {now} 步发生。"
        ),
        Relation::Past => say!(
            language,
            ". Step {now}, the current one, happened before it.",
            "。当前的第 {now} 步先于它发生。"
        ),
        Relation::Apart if is_somewhere => say!(
            language,
            ". It and step {now}, the current one, are concurrent.",
            "。它与当前的第 {now} 步并发。"
        ),
        Relation::Apart => say!(language, ".", "。"),
        Relation::Same => say!(language, ". It is the current one.", "。它就是当前这一步。"),
    }
}
