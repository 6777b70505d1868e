//! The hints that name the gestures of a picture.

use crate::components::icons;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RunView, phrase};
use yew::prelude::*;

// Asterisks enclose the verb.
const CRASH: Phrase = phrase!("Click a process to *crash* it", "点击进程使其*崩溃*");
const CRASH_NODE: Phrase = phrase!("Click a node to *crash* it", "点击节点使其*崩溃*");
const OPEN_MENU: Phrase =
    phrase!("*Click* a process or a message for its menu", "*点击*进程或消息，打开它的菜单");
const OPEN_NODE_MENU: Phrase =
    phrase!("*Click* a node or a message for its menu", "*点击*节点或消息，打开它的菜单");
const BRIEF_MENU: Phrase = phrase!("*Click* for a menu, or *drag*", "*点击*打开菜单，或*拖动*");
const DROP: Phrase = phrase!("Click a message to *drop* it", "点击消息将其*丢弃*");
const DRAG: Phrase = phrase!("*Drag* a process to slow it", "*拖动*进程使其变慢");
const DRAG_NODE: Phrase = phrase!("*Drag* a node to slow it", "*拖动*节点使其变慢");
const PARTITION: Phrase = phrase!("Draw a line to *partition*", "画线制造*网络分区*");
const SUMMARY: Phrase = phrase!(
    "Click to *crash* or *drop*. *Drag* a process to slow it. Draw a line to *partition*.",
    "点进程*崩溃*，点消息*丢弃*，*拖动*进程变慢，画线*分区*"
);
const BRIEF: Phrase = phrase!("*Crash*, *drop* or *drag*", "点进程*崩溃*，点消息*丢弃*");
const DELAY_ARROW: Phrase = phrase!("*Drag* an arrowhead to delay it", "*拖动*箭头以延迟消息");
const SEND: Phrase = phrase!("Drag between lines to *send*", "在两条线之间拖动以*发送*");
const DROP_ARROW: Phrase = phrase!("Click an arrow to *drop* it", "点击箭头将其*丢弃*");
const BRIEF_ARROW: Phrase = phrase!("Drag to *send* or *delay*", "拖动以*发送*或*延迟*");

/// Renders the hints of the workbench's network, where a click opens a menu.
pub fn workbench_hints(view: &RunView, language: Language) -> Html {
    let (click, drag) =
        if view.overlay.is_some() { (OPEN_NODE_MENU, DRAG_NODE) } else { (OPEN_MENU, DRAG) };
    render_hints(vec![(icons::more(), click), (icons::drag(), drag)], None, BRIEF_MENU, language)
}

/// Renders the hints of a picture in which a click acts at once.
pub fn gesture_hints(picture: ViewKind, view: &RunView, language: Language) -> Html {
    let (crash, drag) =
        if view.overlay.is_some() { (CRASH_NODE, DRAG_NODE) } else { (CRASH, DRAG) };
    match picture {
        ViewKind::Network => {
            let hints = vec![
                (icons::crash(), crash),
                (icons::close(), DROP),
                (icons::drag(), drag),
                (icons::cut_link(), PARTITION),
            ];
            render_hints(hints, Some(SUMMARY), BRIEF, language)
        }
        ViewKind::Diagram if view.screen.pictures == [ViewKind::Diagram] => {
            let hints = vec![
                (icons::drag(), DELAY_ARROW),
                (icons::zoom_in(), SEND),
                (icons::close(), DROP_ARROW),
            ];
            render_hints(hints, None, BRIEF_ARROW, language)
        }
        _ => Html::default(),
    }
}

/// Renders the hints of an embed's pictures, where a diagram may have no network beside it.
pub fn figure_hints(pictures: &[ViewKind], view: &RunView, language: Language) -> Html {
    if pictures.contains(&ViewKind::Network) {
        return gesture_hints(ViewKind::Network, view, language);
    }
    if !pictures.contains(&ViewKind::Diagram) {
        return Html::default();
    }

    let own = match view.trace {
        Some(_) => DELAY_ARROW,
        None if view.screen.pictures == [ViewKind::Diagram] => SEND,
        None => DROP_ARROW,
    };
    render_hints(vec![(Html::default(), own)], None, own, language)
}

/// Renders hints. Where they do not fit, a `summary` replaces them, or else a few `brief` words.
fn render_hints(
    hints: Vec<(Html, Phrase)>,
    summary: Option<Phrase>,
    brief: Phrase,
    language: Language,
) -> Html {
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
            { for hints.into_iter().map(|(icon, text)| hint("gesture", icon, text)) }
            { for summary.map(|summary| hint("gestures-summary", Html::default(), summary)) }
            { hint("gestures-brief", Html::default(), brief) }
        </p>
    }
}
