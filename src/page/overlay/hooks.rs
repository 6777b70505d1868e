//! Hooks that update the overlay page in response to the engine: the selected node, the active tab,
//! the route animation and screen reader announcements.

use super::status_bar::told;
use super::tabs::{MEASURES, NODE, ROUTE};
use crate::platform::browser;
use crate::session::Handle;
use crate::state::Shared;
use crate::state::overlay::Overlay;
use bivalent_wire::overlay::{LaneView, OverlayCommand, OverlayView, RouteView};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::rc::Rc;
use yew::prelude::*;

/// The delay between two hops of a route's animation, in milliseconds.
const HOP_MS: i32 = 550;

/// Selects the node that holds a hand-routed lookup, so that its routing entries are shown.
#[hook]
pub fn use_held(held: Option<u32>, chosen: UseStateSetter<Option<u32>>) {
    use_effect_with(held, move |held| {
        if held.is_some() {
            chosen.set(*held);
        }
    });
}

/// Selects the node that a lesson's beat names, once the lesson is loaded.
#[hook]
pub fn use_begun(
    looked: Option<u32>,
    chosen: UseStateSetter<Option<u32>>,
    tab: UseStateSetter<usize>,
) {
    use_effect_with(looked, move |looked| {
        if looked.is_some() {
            chosen.set(*looked);
            tab.set(NODE);
        }
    });
}

/// Clears the selection if the node does not exist, as after opening a smaller overlay.
#[hook]
pub fn use_present(nodes: u32, chosen: &UseStateHandle<Option<u32>>) {
    let chosen = chosen.clone();
    use_effect_with((nodes, *chosen), move |(nodes, node)| {
        if node.is_some_and(|node| node >= *nodes) {
            chosen.set(None);
        }
    });
}

/// Fetches the selected node's state whenever it may have changed.
#[hook]
pub fn use_look(session: &Handle, overlay: &Overlay, chosen: Option<u32>) {
    let view = &overlay.view;
    let rests = view.work.is_none();
    let chosen = chosen.filter(|node| *node < view.nodes);
    use_effect_with((chosen, view.link.clone(), view.now, rests), {
        let session = session.clone();
        move |(chosen, _, _, rests)| {
            if let Some(node) = chosen.filter(|_| *rests) {
                session.overlay(OverlayCommand::Look { node });
            }
        }
    });
}

/// Opens the route tab for a new route, and the measurements tab after several lookups or new
/// samples.
#[hook]
pub fn use_tab(view: &Shared<OverlayView>, tab: UseStateSetter<usize>) {
    let before = use_mut_ref(|| (0_u64, 0_usize));
    let route = view.route.as_ref().map(|route| (route.from, route.key.clone()));
    use_effect_with((view.measured.lookups, view.samples.len()), {
        let tab = tab.clone();
        move |now| {
            let before = before.replace(*now);
            if now.0 > before.0 + 1 || now.1 > before.1 {
                tab.set(MEASURES);
            }
        }
    });
    use_effect_with(route, move |route| {
        if route.is_some() {
            tab.set(ROUTE);
        }
    });
}

/// Returns the verdicts as a screen reader announcement, updated when no computation is running.
#[hook]
pub fn use_tidings(language: Language, view: &Shared<OverlayView>) -> UseStateHandle<String> {
    let tidings = use_state_eq(String::new);
    use_effect_with((language, view.link.clone(), view.work.is_none()), {
        let (tidings, view) = (tidings.setter(), view.clone());
        move |(language, _, rests)| {
            let verdict = |lane: &LaneView| {
                let stands = lane.status.title().say(*language);
                let LaneView { title, why, .. } = lane;
                say!(*language, "{title}: {stands}, {why}.", "{title}：{stands}，{why}。")
            };
            if *rests {
                let all: Vec<String> = view.lanes.iter().map(verdict).collect();
                tidings.set(format!("{} {}", told(*language, &view), all.join(" ")));
            }
        }
    });
    tidings
}

/// Returns the number of visible hops, which grows one by one for a new route. All hops show at
/// once with reduced motion or a hand-routed lookup.
#[hook]
pub fn use_hops(route: Option<&RouteView>, is_by_hand: bool) -> UseStateHandle<usize> {
    let hops = use_state_eq(|| 0_usize);
    let turn = use_mut_ref(|| 0_u32);
    let known = route.map(|route| (route.from, route.key.clone(), route.hops.len(), route.end));
    use_effect_with(known, {
        let hops = hops.setter();
        move |known| {
            let count = known.as_ref().map_or(0, |(_, _, count, _)| *count);
            *turn.borrow_mut() += 1;
            if browser::still() || is_by_hand {
                hops.set(count);
            } else {
                hops.set(0);
                let now = *turn.borrow();
                walk_on(hops, turn, now, (1, count));
            }
        }
    });
    hops
}

/// Shows the next hop after a delay, unless the route has changed.
fn walk_on(
    hops: UseStateSetter<usize>,
    turn: Rc<std::cell::RefCell<u32>>,
    now: u32,
    (next, count): (usize, usize),
) {
    if next > count {
        return;
    }
    browser::after(HOP_MS, move || {
        if *turn.borrow() == now {
            hops.set(next);
            walk_on(hops, turn, now, (next + 1, count));
        }
    });
}
