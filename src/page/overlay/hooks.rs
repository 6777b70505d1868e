//! Hooks that update the overlay page in response to the engine: the selected node, the active tab,
//! the route animation and screen reader announcements.

use super::status_bar::describe_live_nodes;
use super::tabs::{MEASUREMENTS_TAB, NODE_TAB, ROUTE_TAB};
use crate::platform::{media, timers};
use crate::session::SessionHandle;
use crate::state::IdentityRc;
use crate::state::overlay::OverlayState;
use bivalent_wire::overlays::overlay::{
    OverlayCommand, OverlayPropertyStatus, OverlayView, RouteView,
};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The delay between two hops of a route's animation, in milliseconds.
const HOP_MS: i32 = 550;

/// Selects the node at which a manually routed lookup waits, so that its routing entries are shown.
#[hook]
pub fn use_follow_manual_lookup(held: Option<u32>, selected: UseStateSetter<Option<u32>>) {
    use_effect_with(held, move |held| {
        if held.is_some() {
            selected.set(*held);
        }
    });
}

/// Selects the node that the current lesson section is about, once the lesson is loaded.
#[hook]
pub fn use_node_selection_from_lesson(
    lesson_node: Option<u32>,
    selected: UseStateSetter<Option<u32>>,
    tab: UseStateSetter<usize>,
) {
    use_effect_with(lesson_node, move |lesson_node| {
        if lesson_node.is_some() {
            selected.set(*lesson_node);
            tab.set(NODE_TAB);
        }
    });
}

/// Clears the node selection if that node does not exist, as after opening a smaller overlay
/// network.
#[hook]
pub fn use_clear_invalid_selection(nodes: u32, selected: &UseStateHandle<Option<u32>>) {
    let selected = selected.clone();
    use_effect_with((nodes, *selected), move |(nodes, node)| {
        if node.is_some_and(|node| node >= *nodes) {
            selected.set(None);
        }
    });
}

/// Fetches the selected node's state whenever it may have changed.
#[hook]
pub fn use_fetch_node(session: &SessionHandle, overlay: &OverlayState, selected: Option<u32>) {
    let view = &overlay.view;
    let is_idle = view.work.is_none();
    let selected = selected.filter(|node| *node < view.nodes);
    use_effect_with((selected, view.link.clone(), view.now, is_idle), {
        let session = session.clone();
        move |(selected, _, _, is_idle)| {
            if let Some(node) = selected.filter(|_| *is_idle) {
                session.send_overlay_command(OverlayCommand::Look { node });
            }
        }
    });
}

/// Opens the route tab after a single lookup, and the measurements tab after a batch of lookups or
/// new statistics.
#[hook]
pub fn use_automatic_tab_switch(view: &IdentityRc<OverlayView>, tab: UseStateSetter<usize>) {
    let before = use_mut_ref(|| (0_u64, 0_usize));
    let route = view.route.as_ref().map(|route| (route.from, route.key.clone()));
    use_effect_with((view.measured.lookups, view.samples.len()), {
        let tab = tab.clone();
        move |now| {
            let before = before.replace(*now);
            if now.0 > before.0 + 1 || now.1 > before.1 {
                tab.set(MEASUREMENTS_TAB);
            }
        }
    });
    use_effect_with(route, move |route| {
        if route.is_some() {
            tab.set(ROUTE_TAB);
        }
    });
}

/// Returns the verdicts as a screen reader announcement, updated when no computation is running.
#[hook]
pub fn use_verdict_announcement(
    language: Language,
    view: &IdentityRc<OverlayView>,
) -> UseStateHandle<String> {
    let announcement = use_state_eq(String::new);
    use_effect_with((language, view.link.clone(), view.work.is_none()), {
        let announcement = announcement.setter();
        let view = view.clone();
        move |(language, _, is_idle)| {
            let verdict = |property: &OverlayPropertyStatus| {
                let stands = property.status.title().say(*language);
                let OverlayPropertyStatus { title, why, .. } = property;
                say!(*language, "{title}: {stands}, {why}.", "{title}：{stands}，{why}。")
            };
            if *is_idle {
                let all: Vec<String> = view.properties.iter().map(verdict).collect();
                let live = describe_live_nodes(*language, &view);
                announcement.set(format!("{live} {}", all.join(" ")));
            }
        }
    });
    announcement
}

/// Animates a lookup's route: returns the number of hops to show, which grows one by one. All hops
/// show at once with reduced motion or a manually routed lookup.
#[hook]
pub fn use_visible_hops(route: Option<&RouteView>, is_by_hand: bool) -> UseStateHandle<usize> {
    let hops = use_state_eq(|| 0_usize);
    let known = route.map(|route| (route.from, route.key.clone(), route.hops.len(), route.end));
    let set_hops = hops.setter();
    use_effect_with(known, move |known| {
        let count = known.as_ref().map_or(0, |(_, _, count, _)| *count);
        let first = if media::prefers_reduced_motion() || is_by_hand { count } else { 0 };
        set_hops.set(first);

        let schedule = |hop: usize| {
            let set_hops = set_hops.clone();
            timers::set_cancellable_timeout(HOP_MS * hop as i32, move || set_hops.set(hop))
        };
        let timers: Vec<_> = (first + 1..=count).map(schedule).collect();
        move || drop(timers)
    });
    hops
}
