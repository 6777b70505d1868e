//! The panel for a lookup that the user routes by hand: the matched prefix of the key, the current
//! node's routing entries, and the hop that Pastry would have chosen.

use super::node::tables_of;
use super::route::asked;
use super::units::compared;
use crate::context::use_page;
use crate::platform::viewport::use_narrow;
use crate::state::Shared;
use bivalent_wire::overlay::{HandView, HopView, NodeView, RouteView};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const MATCHED: Phrase = phrase!("the digits that match so far", "目前匹配的位数");
const HOW: Phrase = phrase!(
    "Choose the next node, in a table below or on the ring. Lines lead to every node that the holder knows.",
    "选择下一个节点：在下面的表中选，或在环上选。连线指向持有者认识的所有节点。"
);
const WAY: Phrase = phrase!("The hops so far", "已经走过的跳");

#[derive(PartialEq, Properties)]
pub struct HandProps {
    /// The current position of the lookup.
    pub hand: HandView,
    /// The hops so far.
    pub route: RouteView,
    /// The state of the node that holds the lookup, once fetched.
    pub node: Option<Shared<NodeView>>,
    /// Called with the node to forward the lookup to.
    pub onpass: Callback<u32>,
}

/// The hand-routed lookup, with the current node's tables to choose the next hop from.
#[component]
pub fn HandPanel(props: &HandProps) -> Html {
    let page = &use_page();
    let HandProps { hand, route, node, onpass } = props;
    let language = page.language;
    // In the wide layout, the caption below the picture announces the outcome.
    let role = use_narrow().then_some("status");
    html! {
        <section class="hand" aria-label={asked(language, route)}>
            <p class="route-head">{ asked(language, route) }</p>
            if let Some(bits) = route.bits { { matching(language, hand, route, bits) } }
            <p {role} class={if route.right { "hand-told" } else { "warning" }}>{ &route.outcome }</p>
            if !route.hops.is_empty() {
                <ol class="plain hops" aria-label={WAY.say(language)}>
                    { for route.hops.iter().enumerate().map(|(nth, hop)| row(nth, hop)) }
                </ol>
            }
            if let (Some(node), false) = (node, hand.over) {
                <p class="quiet">{ HOW.say(language) }</p>
                { tables_of(language, node, onpass) }
            }
        </section>
    }
}

/// The key, with the prefix shared with the current node and the next digit emphasized.
fn matching(language: Language, hand: &HandView, route: &RouteView, bits: u32) -> Html {
    let [matched, next, rest] = compared(&route.key, bits, hand.shared);
    html! {
        <p class="hand-digits">
            <span class="hidden">{ MATCHED.say(language) }{ ": " }</span>
            <code><b>{ matched }</b><span class="next">{ next }</span>{ rest }{ "…" }</code>
        </p>
    }
}

fn row(nth: usize, hop: &HopView) -> Html {
    html! {
        <li class="hop shown" key={nth}>
            <span class="row">
                <span class="hop-number">{ nth + 1 }</span>
                <span class="hop-node">{ format!("#{} → #{}", hop.from, hop.to) }</span>
            </span>
            <p class="quiet">{ &hop.why }</p>
        </li>
    }
}
