//! The hops of a small overlay's latest lookup, each with the table entry that chose it.

use super::node_tables::{lookup_path, marked_name, render_table};
use crate::components::fitted::Fitted;
use crate::components::routing::{hop_heading, route_heading};
use crate::context::PageContext;
use crate::state::Selection;
use bivalent_wire::identifiers::IdSpaceView;
use bivalent_wire::routing::{RoutedHop, Transit};
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const NO_LOOKUP: Phrase =
    phrase!("Choose Look up to follow a key hop by hop.", "点击“查找”，即可逐跳跟踪一个键。");
const LOCATIONS: Phrase = phrase!(
    "Here a node's location is its place on the ring. In a large network, locations are random, so the distances differ.",
    "这里节点的位置就是它在环上的位置。大规模网络中节点的位置是随机的，各跳的距离因而不同。"
);

/// The number of latest hops whose tables are unfolded.
const UNFOLDED_HOPS: usize = 3;

/// Renders the hops, or the table of one node if the overlay does not route by prefixes.
pub fn route_panel(
    view: &RunView,
    space: &IdSpaceView,
    page: &PageContext,
    is_narrow: bool,
) -> Html {
    let content = match space.digit_bits {
        Some(_) => hops(view, space, page, is_narrow),
        None => routing_table(view, space, page).unwrap_or_default(),
    };
    html! { <Fitted>{ content }</Fitted> }
}

/// Renders the main table of the selected node, or else of the node that sent the latest hop.
fn routing_table(view: &RunView, space: &IdSpaceView, page: &PageContext) -> Option<Html> {
    let p = match (&page.session.state().selection.selected, &space.lookup) {
        (Some(Selection::Process(p)), _) => *p,
        (_, Some(lookup)) => lookup.hops.last().map_or(lookup.origin, |(sender, _)| *sender),
        _ => 0,
    };
    let mut table = space.nodes.get(p as usize)?.tables.first()?.clone();
    let (title, name) = (&table.title, view.name(p));
    table.title = say!(page.language, "{name}: {title}", "{name}：{title}");
    Some(render_table(view, space, &table, page.language))
}

fn hops(view: &RunView, space: &IdSpaceView, page: &PageContext, is_narrow: bool) -> Html {
    let language = page.language;
    let Some(lookup) = &space.lookup else {
        return html! { <section class="panel"><p class="quiet">{ NO_LOOKUP.say(language) }</p></section> };
    };
    let is_simple = page.session.state().is_simple();
    let unfolded = if is_narrow || is_simple { 1 } else { UNFOLDED_HOPS };
    // The simple screen opens one hop, preferably the one at which the route had to change.
    let failed = space.route.iter().position(|hop| is_simple && hop.transit == Transit::Lost);
    let hop = |(index, hop): (usize, &RoutedHop)| {
        let (ms, choice) = ((hop.latency + 500) / 1000, &hop.choice);
        let is_open =
            failed.map_or(index + unfolded >= space.route.len(), |failed| index == failed);
        let distance = match hop.transit {
            Transit::Delivered => say!(language, "{ms} ms", "{ms} 毫秒"),
            Transit::InFlight => say!(language, "in flight", "传输中"),
            Transit::Lost => say!(language, "not delivered", "未送达"),
        };
        let ends = [hop.from, hop.to].map(|p| marked_name(view, space, p));
        html! {
            <details class="hop shown" open={is_open}>
                <summary class="row">{ hop_heading(language, index + 1, ends, &distance) }</summary>
                <p class="quiet">{ &choice.why }</p>
                if !choice.table.rows.is_empty() { { render_table(view, space, &choice.table, language) } }
            </details>
        }
    };
    html! {
        <section class="panel route" tabindex="0" aria-label={say!(language, "The hops", "每一跳")}>
            { route_heading(language, space.split(lookup.key, space.matched_digits())) }
            <div>{ for space.route.iter().enumerate().map(hop) }</div>
            if !is_simple { { lookup_path(view, space, language) } }
            if !is_simple && space.route.len() > 1 && lookup.owner.is_some() && !space.nodes.iter().any(|node| node.is_moved) {
                <p class="quiet">{ LOCATIONS.say(language) }{ " " }{ large_overlay_link(page, &space.large_link) }</p>
            }
        </section>
    }
}

pub fn large_overlay_link(page: &PageContext, link: &str) -> Html {
    let (session, href) = (page.session.clone(), link.to_owned());
    let link = href.clone();
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        session.navigate_to(&link, false);
    };
    html! {
        <a class="text-link large-overlay" {href} {onclick}>
            { say!(page.language, "The same with 100,000 nodes", "换成 100,000 个节点") }
        </a>
    }
}
