//! The route panel: each hop of a lookup, the rule that chose it, and the matched prefix of the
//! key.

use super::units::format_thousandths;
use crate::components::routing::{hop_heading, route_heading};
use crate::context::{PageContext, use_page_context};
use crate::state::overlay::OverlayState;
use bivalent_wire::node_names::NodeNames;
use bivalent_wire::overlay::{HopView, RouteView};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const NONE_YET: Phrase = phrase!(
    "Choose a node. Then type a key, or choose a point on the ring, to see the lookup hop by hop.",
    "先选择一个节点，再输入键或点环上的某处，即可逐跳查看查找过程。"
);
const RESTART: Phrase = phrase!("From the start", "从头看");
const NEXT: Phrase = phrase!("Next hop", "下一跳");
const ALL: Phrase = phrase!("All hops", "所有跳");
const HOPS: Phrase = phrase!("The hops", "每一跳");

#[derive(PartialEq, Properties)]
pub struct RouteProps {
    pub overlay: OverlayState,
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
    let Some(route) = &props.overlay.view.route else {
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
            { route_heading(language, props.overlay.names().marked_key(&route.key, route.bits.map_or(0, |_| route.matched(shown)))) }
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

pub(super) fn route_title(language: Language, names: NodeNames<'_>, route: &RouteView) -> String {
    let (from, key) = (names.name(route.from), names.key(&route.key));
    say!(language, "From node {from} for key {key}", "从节点 {from} 查找键 {key}")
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
    html! {
        <li class={classes!("hop", shown.then_some("shown"))} key={nth}>
            <button type="button" class="row" {onclick} aria-current={(nth + 1 == props.hops).then_some("step")}>
                { heading(language, props.overlay.names(), route, nth) }
            </button>
            <p class="quiet">{ &hop.why }</p>
        </li>
    }
}

/// Renders the ends and the distance of a route's hop.
pub(super) fn heading(
    language: Language,
    names: NodeNames<'_>,
    route: &RouteView,
    nth: usize,
) -> Html {
    let hop = &route.hops[nth];
    let name = |node| {
        let shared =
            route.hops.iter().find(|it| it.to == node).map_or(route.shared, |it| it.shared);
        names.marked(node, route.bits.map_or(0, |_| shared))
    };
    let units = (hop.distance + 500) / 1000;
    hop_heading(
        language,
        nth + 1,
        [hop.from, hop.to].map(name),
        &say!(language, "distance {units}", "距离 {units}"),
    )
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
