//! Follows one membership event through the hierarchy.

use super::text::describe_change;
use crate::peers::{self, PeerProcess, World, name};
use bivalent_engine::run::{Step, Trigger};
use bivalent_overlay::Node;
use bivalent_overlay::one_hop::node::{Change, Message, OneHopNode, Output, Route};
use bivalent_wire::overlays::routing::{
    InformedNode, SpreadView, TrailMessage, TrailStage, Transit,
};
use bivalent_wire::say;
use bivalent_wire::words::Language;

type OneHopStep<'a> = Step<'a, PeerProcess<OneHopNode>>;

/// Returns the latest event about a node, even if no member has noticed it yet.
fn latest_event(world: &World<'_, OneHopNode>, node: Node) -> Option<Change> {
    let members = world.members.iter().filter_map(|member| world.peer(*member));
    let known = members.map(|peer| peer.latest(node)).max_by_key(|change| change.version)?;
    let version = known.version + u32::from(known.is_join() && world.peer(node).is_none());
    (version > 1).then_some(Change { node, version })
}

fn learns(step: &OneHopStep<'_>, event: Change) -> bool {
    step.outputs.iter().any(|output| {
        matches!(output, peers::Output::Peer(it) if **it == Output::Learned(event)
            || !event.is_join() && **it == Output::Suspected(event.node))
    })
}

/// Returns the step at which an event happened or, for a join or a false suspicion, became known.
fn start(steps: &[OneHopStep<'_>], event: Change) -> Option<u32> {
    let departs = |step: &&OneHopStep<'_>| {
        step.process.0 == event.node
            && (matches!(step.trigger, Trigger::Crash)
                || step.outputs.contains(&&peers::Output::Left))
    };
    let departure = steps.iter().rfind(departs).filter(|_| !event.is_join());
    departure.or_else(|| steps.iter().find(|step| learns(step, event))).map(|step| step.number)
}

/// Names an event. The end of a false suspicion spreads as a join, although the node never left.
fn title(steps: &[OneHopStep<'_>], event: Change, language: Language) -> String {
    let departure = Change { version: event.version - 1, ..event };
    if event.is_join() && steps.iter().any(|step| learns(step, departure)) {
        let node = name(event.node);
        return say!(language, "{node} is back", "{node} 已恢复联系");
    }
    describe_change(event, language)
}

fn stage(message: &Message, event: Change) -> Option<TrailStage> {
    let Message::Notify { route, changes, .. } = message else { return None };
    changes.contains(&event).then_some(match route {
        Route::Leader => TrailStage::Report,
        Route::Slice(_) => TrailStage::ToSlice,
        Route::Unit(_) => TrailStage::ToUnit,
        Route::Successor | Route::Predecessor => TrailStage::KeepAlive,
    })
}

/// Describes the latest event that some member has not heard of, or else the latest of all.
pub fn view<'a>(
    steps: impl FnOnce() -> Vec<OneHopStep<'a>>,
    world: &World<'_, OneHopNode>,
    language: Language,
) -> Option<SpreadView> {
    let events: Vec<Change> =
        (0..world.setup.count()).filter_map(|node| latest_event(world, node)).collect();
    let steps = (!events.is_empty()).then(steps)?;
    let knows = |node: Node, event: Change| {
        world.peer(node).is_some_and(|peer| peer.latest(event.node).version >= event.version)
    };
    let is_spreading = |event| world.members.iter().any(|node| !knows(*node, event));
    let event = events.into_iter().max_by_key(|it| (is_spreading(*it), start(&steps, *it)))?;

    let learning: Vec<_> = steps.iter().filter(|step| learns(step, event)).collect();
    let informed = world.members.iter().filter(|node| knows(**node, event)).map(|&node| {
        let step = learning.iter().rfind(|step| step.process.0 == node).map(|step| step.number);
        InformedNode { node, step, time: None }
    });
    let delivered = steps.iter().filter_map(|step| {
        step.received().map(|(from, message)| (from, step.process, message, Transit::Delivered))
    });
    let in_flight =
        world.state.messages().map(|(_, it)| (it.id.from, it.to, it.message, Transit::InFlight));
    let trail = delivered.chain(in_flight).filter_map(|(from, to, message, transit)| {
        let stage = stage(message.payload()?, event)?;
        Some(TrailMessage { from: from.0, to: to.0, stage, transit })
    });
    Some(SpreadView {
        title: title(&steps, event, language),
        subject: event.node,
        informed: informed.collect(),
        trail: trail.collect(),
    })
}
