//! The route panel: each hop of a lookup, the rule that chose it, and the matched prefix of the
//! key.

use super::units::{format_thousandths, split_key_digits};
use crate::context::{PageContext, use_page_context};
use crate::state::IdentityRc;
use bivalent_wire::overlay::{HopView, OverlayView, RouteView};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const NONE_YET: Phrase = phrase!(
    "Choose a node, then a point on the ring as the key: the lookup goes from the node to the key, hop by hop.",
    "先点一个节点，再点环上的某处作为键：查找会从该节点一跳一跳地走向这个键。"
);
const RESTART: Phrase = phrase!("From the start", "从头看");
const NEXT: Phrase = phrase!("Next hop", "下一跳");
const ALL: Phrase = phrase!("All hops", "所有跳");
const HOPS: Phrase = phrase!("The hops", "每一跳");

#[derive(PartialEq, Properties)]
pub struct RouteProps {
    pub view: IdentityRc<OverlayView>,
    /// The number of hops shown.
    pub hops: usize,
    /// Called with the number of hops to show.
    pub onhops: Callback<usize>,
    /// Called to select a node.
    pub onnode: Callback<u32>,
}

/// The user's latest single lookup, with controls to step through its hops.
#[component]
pub fn RoutePanel(props: &RouteProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let Some(route) = &props.view.route else {
        return html! { <p class="quiet">{ NONE_YET.say(language) }</p> };
    };
    let shown = props.hops.min(route.hops.len());
    let button = |word: Phrase, to: usize, possible: bool| {
        let onhops = props.onhops.clone();
        let onclick = Callback::from(move |_: MouseEvent| onhops.emit(to));
        html! {
            <button type="button" class="chip" disabled={!possible} {onclick}>{ word.say(language) }</button>
        }
    };
    html! {
        <section class="route" aria-label={HOPS.say(language)}>
            <p class="route-head">{ route_title(language, route) }</p>
            <p class={if route.right { "quiet" } else { "warning" }}>{ &route.outcome }</p>
            <p class="jumps">
                { button(RESTART, 0, shown > 0) }
                { button(NEXT, shown + 1, shown < route.hops.len()) }
                { button(ALL, route.hops.len(), shown < route.hops.len()) }
            </p>
            <ol class="plain hops">
                { for route.hops.iter().enumerate().map(|(nth, hop)| row(page, props, route, nth, hop)) }
            </ol>
            <p class="quiet">{ distances(language, route) }</p>
        </section>
    }
}

pub(super) fn route_title(language: Language, route: &RouteView) -> String {
    let from = route.from;
    let key = short_id(&route.key);
    // The overlay routes by digits that are not hexadecimal, so show the key in that base too.
    if let Some(bits) = route.bits.filter(|bits| *bits != 4) {
        let [_, next, rest] = split_key_digits(&route.key, bits, 0);
        let digits: String = (next + &rest).chars().take(8).collect();
        let base = 1_u32 << bits;
        return say!(
            language,
            "From node #{from} for key {key}, in base {base} {digits}…",
            "从节点 #{from} 查找键 {key}（{base} 进制为 {digits}…）"
        );
    }
    say!(language, "From node #{from} for key {key}", "从节点 #{from} 查找键 {key}")
}

/// Abbreviates an identifier to its first eight digits.
fn short_id(id: &str) -> String {
    let first: String = id.chars().take(8).collect();
    if id.chars().count() > 8 { first + "…" } else { first }
}

fn row(
    page: &PageContext,
    props: &RouteProps,
    route: &RouteView,
    nth: usize,
    hop: &HopView,
) -> Html {
    let language = page.language;
    let onhops = props.onhops.clone();
    let onnode = props.onnode.clone();
    let to = hop.to;
    let onclick = Callback::from(move |_: MouseEvent| {
        onhops.emit(nth + 1);
        onnode.emit(to);
    });
    let shown = nth < props.hops;
    // An overlay that does not route by digits shows the plain key.
    let digits = match route.bits {
        Some(bits) => {
            let [matched, next, rest] = split_key_digits(&route.key, bits, hop.shared);
            html! { <><b>{ matched }</b>{ next }{ rest }</> }
        }
        None => html! { short_id(&route.key) },
    };
    html! {
        <li class={classes!("hop", shown.then_some("shown"))} key={nth}>
            <button type="button" class="row" {onclick} aria-current={(nth + 1 == props.hops).then_some("step")}>
                <span class="hop-number">{ nth + 1 }</span>
                <span class="hop-node">{ say!(language, "to #{to}", "到 #{to}") }</span>
                <code class="hop-digits">{ digits }</code>
            </button>
            <p class="quiet">{ &hop.why }</p>
        </li>
    }
}

fn distances(language: Language, route: &RouteView) -> String {
    let travelled = format_thousandths(route.travelled);
    let direct = format_thousandths(route.direct);
    let messages = route.messages;
    let timeouts = route.timeouts;
    let sent = if messages == 1 { "message" } else { "messages" };
    let waits = match timeouts {
        0 => say!(language, "no timeouts", "没有超时"),
        1 => say!(language, "1 timeout", "1 次超时"),
        _ => say!(language, "{timeouts} timeouts", "{timeouts} 次超时"),
    };
    say!(
        language,
        "{travelled} units travelled, {direct} in a straight line; {messages} {sent}, {waits}",
        "共走 {travelled} 个单位，直线距离 {direct}；{messages} 条消息，{waits}",
    )
}
