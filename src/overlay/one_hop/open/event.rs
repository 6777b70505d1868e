//! The view of the watched membership event.

use crate::one_hop::{Kind, NONE, OneHop, Step};
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{DisseminationView, MembershipEventView, OverlayView};

/// The maximum number of messages in a view.
const MAX_MESSAGES: usize = 4000;

/// Adds the watched event to a view, with the messages that have delivered it so far.
pub fn describe(system: &OneHop, view: &mut OverlayView) {
    let Some(number) = system.watched() else { return };
    let (history, layout) = (system.history(), system.layout());
    let event = history.event(number);
    let mut path = system.path(number);
    path.retain(|step| step.arrived <= system.now());

    let initial_delay = |node: u32| {
        let last = history.last(node);
        match system.is_up(node) && (last == NONE || last < number) {
            true => MembershipEventView::UNINFORMED,
            false => MembershipEventView::ABSENT,
        }
    };
    let mut delays: Vec<u32> = (0..view.nodes).map(initial_delay).collect();
    let mut learn = |node: u32, time: Time| {
        let delay = time.since(event.at).0.div_ceil(1000).max(1) as u32;
        delays[node as usize] = delays[node as usize].min(delay);
    };
    if event.noticed <= system.now() {
        learn(event.noticer, event.noticed);
    }
    for step in &path {
        learn(step.from, step.sent);
        learn(step.to, step.arrived);
    }
    view.event = Some(MembershipEventView {
        node: event.node,
        is_join: event.alive,
        at: event.at.0,
        until: path.last().map_or(event.at, |step| step.arrived).0,
        delays,
    });

    if path.len() > MAX_MESSAGES {
        let slice = |node| layout.slice_of(node);
        path.retain(|step| {
            matches!(step.kind, Kind::Report | Kind::ToSlice) || slice(step.to) == slice(event.node)
        });
    }
    let message = |step: &Step| DisseminationView {
        from: step.from,
        to: step.to,
        sent: step.sent.0,
        arrived: step.arrived.0,
        kind: step.kind.name().to_owned(),
    };
    view.wave = path.iter().take(MAX_MESSAGES).map(message).collect();
}
