//! The hints below the network, which name its three gestures.

use crate::components::icons;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

// Asterisks enclose the verb.
const DRAG: Phrase = phrase!("*Drag* a process to add latency", "*拖动*进程可改变延迟");
const DROP: Phrase = phrase!("Click a message to *drop* it", "点击消息可将其*丢弃*");
const CRASH: Phrase = phrase!("Click a process to *crash* it", "点击进程可使其*崩溃*");
const BRIEF: Phrase = phrase!(
    "*Drag* a process, *drop* a message or *crash* a process.",
    "可以*拖动*进程、*丢弃*消息，或使进程*崩溃*。"
);

/// Renders the hints, and one sentence that replaces them in a narrow pane.
pub fn gesture_hints(language: Language) -> Html {
    let hint = |class: &'static str, icon: Html, text: Phrase| {
        let part = |(nth, part): (usize, &str)| match nth % 2 {
            0 => html! { { part } },
            _ => html! { <b>{ part }</b> },
        };
        let parts = text.say(language).split('*').enumerate().map(part);
        html! { <span {class}>{ icon }<span>{ for parts }</span></span> }
    };
    html! {
        <p class="gestures">
            { hint("gesture", icons::drag(), DRAG) }
            { hint("gesture", icons::close(), DROP) }
            { hint("gesture", icons::crash(), CRASH) }
            { hint("gestures-brief", Html::default(), BRIEF) }
        </p>
    }
}
