//! Answers the session's questions about the tables, lookups and joins of any small overlay.

use super::{
    Message, Output, OverlayProtocol, OverlayText, PeerProcess, Scene, State, World, key_ref, name,
    storage, to_id,
};
use bivalent_engine::run::{IdSpace, KeyRef, LookupResult, OverlayEvent, OverlayQueries, Step};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::overlays::identifiers::{IdSpaceView, PeerView};
use bivalent_wire::overlays::routing::{JoinView, RoutingChoice, SpreadView};
use bivalent_wire::words::Language;

impl<P: OverlayText> OverlayQueries<PeerProcess<P>> for OverlayProtocol<P> {
    fn view(
        &self,
        space: &IdSpace,
        state: State<'_, P>,
        key: Option<u32>,
        language: Language,
    ) -> IdSpaceView {
        let world = World::new(state);
        let key = key.map(|number| to_id(space, number));
        let node = |p: ProcessId| {
            let process = state.state_of(p).process;
            let scene = Scene { cx: process.context(), world: &world, language };
            let view = process.peer().map(|peer| peer.view(&scene, key));
            PeerView { is_member: process.is_member(), ..view.unwrap_or_default() }
        };
        IdSpaceView {
            nodes: state.ids().map(node).collect(),
            keys: world.stored_keys(),
            hierarchy: P::hierarchy(world.setup),
            maintenance: P::MAINTENANCE_KINDS.iter().map(|kind| (*kind).to_owned()).collect(),
            digit_bits: P::digit_bits(&world.setup.config),
            ..IdSpaceView::default()
        }
    }

    fn explain_hop(
        &self,
        state: State<'_, P>,
        (from, to): (ProcessId, ProcessId),
        key: u32,
        language: Language,
    ) -> Option<RoutingChoice> {
        let process = state.state_of(from).process;
        let key = to_id(&process.setup.space, key);
        let scene = Scene { cx: process.context(), world: &World::new(state), language };
        process.peer()?.explain_hop(&scene, key, to.0)
    }

    fn joiner(&self, message: &Message<P::Message>) -> Option<ProcessId> {
        P::joiner(message.payload()?).map(name)
    }

    fn routed_join(
        &self,
        steps: Vec<Step<'_, PeerProcess<P>>>,
        state: State<'_, P>,
        language: Language,
    ) -> Option<JoinView> {
        P::routed_join(|| steps, &World::new(state), language)
    }

    fn spread<'a>(
        &self,
        steps: &dyn Fn() -> Vec<Step<'a, PeerProcess<P>>>,
        state: State<'_, P>,
        language: Language,
    ) -> Option<SpreadView> {
        P::spread(steps, &World::new(state), language)
    }

    fn lookup_key(&self, message: &Message<P::Message>) -> Option<KeyRef> {
        match message.body()?.storage() {
            Some(storage::Message::Route(operation)) => Some(key_ref(operation.key)),
            _ => P::lookup_key(message.payload()?).map(key_ref),
        }
    }

    fn lookup_origin(&self, message: &Message<P::Message>) -> Option<ProcessId> {
        match message.body()?.storage() {
            Some(storage::Message::Route(operation)) => Some(name(operation.origin)),
            _ => P::lookup_origin(message.payload()?).map(name),
        }
    }

    fn event(&self, output: &Output<P::Output>) -> Option<OverlayEvent> {
        Some(match output {
            Output::Joined => OverlayEvent::Joined,
            Output::JoinFailed => OverlayEvent::JoinFailed,
            Output::Left => OverlayEvent::Left,
            Output::Timeout(suspect) => OverlayEvent::Timeout(ProcessId(*suspect)),
            Output::Lookup(trace) => OverlayEvent::Finished(LookupResult {
                key: key_ref(trace.key),
                origin: trace.path.first().copied().map(name),
                found: trace.owner.map(name),
                is_replica: false,
                is_absent: false,
                replicas: ProcessSet::default(),
            }),
            Output::Peer(output) => OverlayEvent::Finished(P::lookup_result(output)?),
            Output::Storage(output) => match &**output {
                storage::Output::Done(outcome) => OverlayEvent::Finished(LookupResult {
                    key: key_ref(outcome.key),
                    origin: None,
                    found: outcome.holder.or(outcome.empty_owner).map(name),
                    is_replica: !outcome.is_put,
                    is_absent: outcome.empty_owner.is_some(),
                    replicas: ProcessSet::default(),
                }),
                storage::Output::Stored(keys) => {
                    let [key] = keys[..] else { return None };
                    OverlayEvent::Stored(key_ref(key))
                }
            },
            Output::Retry(_) => return None,
        })
    }

    fn is_lookup_active(&self, space: &IdSpace, state: State<'_, P>, key: u32) -> bool {
        let (world, key) = (World::new(state), to_id(space, key));
        let mut peers = state.ids().filter_map(|p| world.peer(p.0));
        world.sought_keys().contains(&key) || peers.any(|peer| peer.defers_lookup(key))
    }

    fn neighbours(&self, process: &PeerProcess<P>) -> Vec<ProcessId> {
        let member = process.peer().filter(|peer| peer.is_member());
        member.into_iter().flat_map(|peer| peer.neighbours(process.context())).map(name).collect()
    }

    fn changed_entries(
        &self,
        p: ProcessId,
        before: State<'_, P>,
        now: State<'_, P>,
        language: Language,
    ) -> Vec<String> {
        let (before, now) = (before.state_of(p), now.state_of(p));
        let is_member =
            [&before, &now].iter().all(|it| !it.status.is_down() && it.process.is_member());
        match (before.process.peer(), now.process.peer()) {
            (Some(old), Some(new)) if is_member => {
                new.changed_entries(old, now.process.context(), language)
            }
            _ => Vec::new(),
        }
    }

    fn key_owner(&self, space: &IdSpace, key: u32, members: ProcessSet) -> Option<ProcessId> {
        members.iter().min_by_key(|p| P::owner_rank(to_id(space, key), to_id(space, space.id(*p))))
    }
}
