//! The first phase of every join (section 2.4 of the paper).
//!
//! A new node X asks a nearby node A to route a join request to X's identifier. The request ends at Z,
//! the numerically closest node. Every node on the route sends X its state. X takes A's neighbourhood
//! set, Z's leaf set, and row `i` from the `i`-th node, which usually shares `i` digits with X.
//! [`announce`](super::announce) and [`probe`](super::probe) are the alternatives for the second phase.

use super::{Cx, JoinRequest, JoinTimer, Message, Out, PastryNode, State};
use crate::pastry::{JoinMode, JoinProtocol};
use crate::population::NodeSet;
use crate::{NO_NODE, Node};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The kind of answers that a joining node awaits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Stage {
    /// The states of the nodes on the route.
    #[default]
    Routing,
    /// The states of the nodes in its tables.
    Fetching,
    Announcing,
    Probing,
    Leasing,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Join {
    pub attempt: u32,
    pub stage: Stage,
    /// The contact of this attempt, unless the attempt is a rejoin.
    contact: Option<Node>,
    /// The states received, by hop.
    route: Vec<Option<Arc<State>>>,
    /// The number of nodes on the route, once the last has answered.
    route_length: Option<usize>,
    /// The last node on the route.
    pub admitted_by: Option<Node>,
    /// The nodes that were asked in this stage and have not answered, or not granted a lease.
    pub awaited: Vec<Node>,
    /// The stamp of the last state from each node.
    pub stamps: BTreeMap<Node, u32>,
    /// True if a welcome has changed the leaf set.
    pub must_announce_again: bool,
    /// The nodes that have granted a lease, sorted, by [`Side`](super::Side).
    pub leases: [Vec<Node>; 2],
    /// The number of times that the probes were repeated after a timeout.
    pub retries: u8,
    pub seen: Seen,
}

/// The nodes that were already considered for the tables. It is only a cache, so all values are equal.
#[derive(Clone, Debug, Default)]
pub(super) struct Seen(pub NodeSet);

impl PartialEq for Seen {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Seen {}

impl Hash for Seen {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl PastryNode {
    /// Returns the stage of the join or table refresh in progress.
    pub fn stage(&self) -> Option<Stage> {
        self.join.as_ref().map(|join| join.stage)
    }

    /// Returns the nodes whose answers or leases are outstanding.
    pub fn awaited(&self) -> Vec<Node> {
        let awaited = self.join.iter().flat_map(|join| &join.awaited);
        super::distinct(awaited.chain(&self.probing).copied())
    }

    pub(super) fn join_at(&mut self, attempt: u32, stage: Stage) -> Option<&mut Join> {
        self.join.as_deref_mut().filter(|join| join.attempt == attempt && join.stage == stage)
    }

    pub(super) fn clear_seen(&mut self) {
        if let Some(join) = &mut self.join {
            join.seen.0.clear();
        }
    }

    pub(super) fn start_join(&mut self, cx: Cx<'_>, contact: Option<Node>, out: &mut Out) {
        let Some(contact) = contact else { return self.become_ready(out) };
        let attempt = self.join.as_ref().map_or(0, |join| join.attempt) + 1;
        let seen = Seen(NodeSet::empty(cx.ids.len() as u32));
        let is_rejoin = self.is_awaited();
        let join =
            Join { attempt, seen, contact: (!is_rejoin).then_some(contact), ..Join::default() };
        self.join = Some(Box::new(join));
        out.set_timer(JoinTimer, cx.config.join_timeout);
        let request = JoinRequest { is_rejoin, ..JoinRequest::new(cx.me, attempt, 0) };
        out.request(contact, request.for_hop(0));
    }

    pub(super) fn become_ready(&mut self, out: &mut Out) {
        self.join = None;
        self.is_ready = true;
        out.cancel_timer(JoinTimer);
    }

    pub(super) fn on_join_timer(&mut self, cx: Cx<'_>, out: &mut Out) {
        let contact = self.join.as_ref().and_then(|join| join.contact);
        match self.stage() {
            // The request may be waiting for a join that waits for this node.
            Some(Stage::Routing) if contact.is_some() && self.is_awaited() => {
                self.start_join(cx, contact, out);
            }
            Some(Stage::Routing) => out.retry_join(),
            Some(Stage::Probing | Stage::Leasing) => self.retry_probing(cx, out),
            // The requests of the other stages have their own timeouts.
            _ => {}
        }
    }

    /// True if a deferred request shows that another node has this one in its tables.
    fn is_awaited(&self) -> bool {
        self.deferred.iter().any(|(_, message)| {
            matches!(
                message,
                Message::Probe(_) | Message::LeaseRequest { .. } | Message::Join { hop: 1.., .. }
            )
        })
    }

    pub(super) fn on_join_state(
        &mut self,
        cx: Cx<'_>,
        state: Arc<State>,
        (attempt, hop, is_last): (u32, u32, bool),
        out: &mut Out,
    ) {
        let protocol = cx.config.protocol;
        if self.is_ready && is_last && protocol == JoinProtocol::OneAtATime {
            // The sender has admitted an earlier attempt, and waits for it to finish.
            out.send(state.owner, Message::Ready);
        }
        let Some(join) = self.join_at(attempt, Stage::Routing) else { return };
        let hop = hop as usize;
        if join.route.len() <= hop {
            join.route.resize(hop + 1, None);
        }
        if protocol == JoinProtocol::Timestamps {
            join.stamps.insert(state.owner, state.stamp);
        }
        if is_last {
            (join.route_length, join.admitted_by) = (Some(hop + 1), Some(state.owner));
        }
        join.route[hop] = Some(state);
        let Some(length) = join.route_length else { return };
        if join.route[..length].iter().any(Option::is_none) {
            return;
        }
        join.route_length = None;
        let route: Vec<Arc<State>> = join.route.drain(..).take(length).flatten().collect();
        self.fill_tables(cx, &route);
        if protocol.uses_probes() {
            self.start_probing(out);
        } else if cx.config.join == JoinMode::WholeTablesAndFetch {
            self.fetch_states(cx, out);
        } else {
            self.announce(cx, out);
        }
    }

    fn fill_tables(&mut self, cx: Cx<'_>, route: &[Arc<State>]) {
        let [first, last] = [route.first(), route.last()];
        let (Some(first), Some(last)) = (first, last) else { return };
        // With probes, leaves come only from the last node.
        let learn = if cx.config.protocol.uses_probes() { Self::learn_route } else { Self::learn };
        for (hop, state) in (0u32..).zip(route) {
            if cx.config.join != JoinMode::SingleLevel {
                self.learn_state(cx, state);
                continue;
            }
            let shared = cx.my_id().shared(cx.id(state.owner), cx.config.bits);
            let row = state.tables.row(hop.min(shared)).iter().filter(|node| **node != NO_NODE);
            row.chain([&state.owner]).for_each(|node| learn(self, cx, *node));
        }
        first.tables.neighbours().iter().for_each(|node| learn(self, cx, *node));
        last.tables.leaves().chain([last.owner]).for_each(|node| self.learn(cx, node));
    }

    /// Considers every node in a state. With probes, none of them becomes a leaf.
    pub(super) fn learn_state(&mut self, cx: Cx<'_>, state: &State) {
        if cx.config.protocol.uses_probes() {
            return state.nodes().for_each(|node| self.learn_route(cx, node));
        }
        let Some(mut join) = self.join.take_if(|_| !self.is_ready) else {
            return state.nodes().for_each(|node| self.learn(cx, node));
        };
        for node in state.nodes() {
            if !join.seen.0.contains(node) && !self.is_suspected(cx, node) {
                join.seen.0.insert(node);
                self.learn(cx, node);
            }
        }
        self.join = Some(join);
    }
}
