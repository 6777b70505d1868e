//! The route panel: each hop of a lookup, the rule that chose it, and the matched prefix of the
//! key.

use super::units::format_thousandths;
use crate::components::routing::{Route, RouteHop, TableRenderer};
use crate::components::{on_set, plain_button, quiet_line};
use crate::state::overlay::OverlayState;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{HopView, RouteView};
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

/// Renders the user's latest single lookup, with controls that change the number of `hops` shown.
/// `onnode` selects a node.
pub fn route_panel(
    language: Language,
    overlay: &OverlayState,
    hops: &UseStateHandle<usize>,
    onnode: &Callback<u32>,
) -> Html {
    let Some(route) = &overlay.view.route else {
        return quiet_line(NONE_YET.say(language));
    };
    let shown = (**hops).min(route.hops.len());
    let button = |word: Phrase, to: usize, possible: bool| {
        plain_button("chip", word.say(language).into(), possible, on_set(hops, to))
    };
    let hop = |(index, hop): (usize, &HopView)| {
        let (set_hops, onnode, to) = (hops.setter(), onnode.clone(), hop.to);
        let onclick = Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            set_hops.set(index + 1);
            onnode.emit(to);
        });
        RouteHop {
            is_open: index < shown,
            is_ahead: index >= shown,
            is_current: index + 1 == **hops,
            onclick: Some(onclick),
            ..explained_hop(language, overlay, route, index)
        }
    };
    let matched = route.bits.map_or(0, |_| route.matched(shown));
    let panel = Route {
        title: say!(language, "Key", "键"),
        destination: overlay.names().marked_key(&route.key, matched),
        answer: html! {
            <>
                <p class={if route.right { "quiet" } else { "warning" }}>{ &route.outcome }</p>
                <p class="jumps">
                    { button(RESTART, 0, shown > 0) }
                    { button(NEXT, shown + 1, shown < route.hops.len()) }
                    { button(ALL, route.hops.len(), shown < route.hops.len()) }
                </p>
            </>
        },
        hops: route.hops.iter().enumerate().map(hop).collect(),
        footer: quiet_line(&distances(language, route)),
    };
    panel.render(language)
}

pub(super) fn route_title(language: Language, names: NodeNames<'_>, route: &RouteView) -> String {
    let (from, key) = (names.name(route.from), names.key(&route.key));
    say!(language, "From node {from} for key {key}", "从节点 {from} 查找键 {key}")
}

/// Returns a hop of a route, unfolded.
pub(super) fn explained_hop(
    language: Language,
    overlay: &OverlayState,
    route: &RouteView,
    index: usize,
) -> RouteHop {
    let (hop, names) = (&route.hops[index], overlay.names());
    let marked = |node| {
        let shared =
            route.hops.iter().find(|hop| hop.to == node).map_or(route.shared, |hop| hop.shared);
        names.marked(node, route.bits.map_or(0, |_| shared))
    };
    let is_by_xor = hop.rule == "bucket";
    let table = match is_by_xor {
        true => Some(xor_distances(language, names, route, hop)),
        false => route.tables.get(index).filter(|table| !table.rows.is_empty()).cloned(),
    };
    let renderer = TableRenderer {
        language,
        name: &|node, cell| if cell.is_used { marked(node) } else { names.marked(node, 0) },
        is_down: &|node| {
            overlay.view.up.get(node as usize / 8).is_some_and(|byte| byte >> (node % 8) & 1 == 0)
        },
        onnode: None,
    };
    let units = (hop.distance + 500) / 1000;
    let distance = match is_by_xor {
        // The distance in the plane would be mistaken for the XOR distance beside it.
        true => String::new(),
        false => say!(language, "distance {units}", "距离 {units}"),
    };
    RouteHop {
        number: index + 1,
        ends: [hop.from, hop.to].map(marked),
        rule: route.rule_title(hop, language),
        distance,
        why: hop.why.clone(),
        table: table.map_or_default(|table| renderer.render(&table)),
        is_open: true,
        ..RouteHop::default()
    }
}

/// Compares the distance from the key of a contact with that of the node that named it.
fn xor_distances(
    language: Language,
    names: NodeNames<'_>,
    route: &RouteView,
    hop: &HopView,
) -> PeerTable {
    let row = |node| {
        vec![
            PeerCell { is_used: node == hop.to, ..PeerCell::node(node) },
            PeerCell::text(names.xor(node, route.at)),
        ]
    };
    let title = say!(language, "XOR distance", "异或距离");
    let columns = vec![say!(language, "node", "节点"), title.clone()];
    PeerTable { title, columns, rows: vec![row(hop.from), row(hop.to)] }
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
