//! The panel for a lookup that the user routes by hand: the matched prefix of the key, the current
//! node's routing entries, and the hop that Pastry would have chosen.

use super::node::routing_tables;
use super::route::{explained_hop, route_title};
use super::units::split_key_digits;
use crate::components::quiet_line;
use crate::context::PageContext;
use crate::state::overlay::OverlayState;
use bivalent_wire::overlays::overlay::{ManualLookupView, RouteView};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const MATCHED: Phrase = phrase!("the digits that match so far", "目前匹配的位数");
const INSTRUCTIONS: Phrase = phrase!(
    "Choose the next hop, in a table below or on the ring. Lines lead to every node that the current node knows.",
    "选择下一跳：在下面的表中选，或在环上选。连线指向当前节点认识的所有节点。"
);
const HOPS_SO_FAR: Phrase = phrase!("The hops so far", "已经走过的跳");

/// Renders the lookup that the user routes by hand, if there is one, with the current node's routing
/// tables from which to choose the next hop.
pub fn manual_route_panel(
    page: &PageContext,
    overlay: &OverlayState,
    narrow: bool,
) -> Option<Html> {
    let (hand, route) = (overlay.view.hand.as_ref()?, overlay.view.route.as_ref()?);
    let (names, language) = (overlay.names(), page.language);
    let node = overlay.node.as_ref().filter(|node| node.node == hand.at);
    let session = page.session.clone();
    let onpass =
        &Callback::from(move |node: u32| session.apply_action_text(format!("pass.{node}")));
    // In the wide layout, the caption below the picture announces the lookup's result.
    let role = narrow.then_some("status");
    Some(html! {
        <section key="hand" class="hand" aria-label={route_title(language, names, route)}>
            <p class="route-head">{ route_title(language, names, route) }</p>
            if let Some(bits) = route.bits { { key_digits(language, hand, route, bits) } }
            <p {role} class={if route.right { "hand-told" } else { "warning" }}>{ &route.outcome }</p>
            if !route.hops.is_empty() {
                <div class="hops" role="group" aria-label={HOPS_SO_FAR.say(language)}>
                    { for (0..route.hops.len()).map(|index| explained_hop(language, overlay, route, index).render(language)) }
                </div>
            }
            if let (Some(node), false) = (node, hand.over) {
                { quiet_line(INSTRUCTIONS.say(language)) }
                { routing_tables(language, node, onpass) }
            }
        </section>
    })
}

/// The key, with the prefix shared with the current node and the next digit emphasized.
fn key_digits(language: Language, hand: &ManualLookupView, route: &RouteView, bits: u32) -> Html {
    let [matched, next, rest] = split_key_digits(&route.key, bits, hand.shared);
    html! {
        <p class="hand-digits">
            <span class="hidden">{ MATCHED.say(language) }{ ": " }</span>
            <code translate="no"><b>{ matched }</b><span class="next">{ next }</span>{ rest }{ "…" }</code>
        </p>
    }
}
