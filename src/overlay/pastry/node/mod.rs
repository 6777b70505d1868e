//! The rules of one Pastry node, for both the common engine and the large simulator.
//!
//! This file has the node's state, and dispatches its events. The rules of section 2 of the paper are
//! in these files:
//!
//! | Section | Rule | File | Start at |
//! |---|---|---|---|
//! | 2.1 | Node state: routing table, neighbourhood set and leaf set | `tables.rs` | `Tables` |
//! | 2.2 | Routing, by table 1 | `routing.rs` | `route` |
//! | 2.4 | Node arrival: the new node fills its tables | `join.rs` | `start_join` |
//! | 2.4 | Node arrival: the nodes on the route send their state | `admission.rs` | `on_join` |
//! | 2.4 | Node arrival: the announcement, and timestamps | `announce.rs` | `announce` |
//! | 2.4 | Node departure: the repair of each table | `repair.rs` | `suspect` |
//! | 2.5 | Locality: each entry is the nearest candidate | `tables.rs` | `insert_entry` |
//! | 2.5 | Locality: the second stage of a join | `announce.rs` | `fetch_states` |
//! | 2.5 | Locality: the nearest of `k` replicas | `routing.rs` | `route_to_replica` |
//! | 2.6 | Arbitrary failures: randomized routing | `routing.rs` | `route_randomized` |
//!
//! The callbacks for applications (section 2.3) and the multicast that reunites a partitioned
//! overlay (section 2.6) are not implemented. `probe.rs` has the joins of later papers, and
//! `bugs.rs` the injected bugs of routing.

mod admission;
mod announce;
mod bugs;
mod join;
mod messages;
mod probe;
mod repair;
mod routing;
mod tables;

pub use bugs::Variant;
pub use join::Stage;
pub use messages::{EntrySearch, JoinRequest, Message, Purpose, State, kind};
pub use routing::{Choice, Router, Rule};
pub use tables::{Side, Tables};

use super::Settings;
use crate::id::Id;
use crate::peer::{Action, Context, Event, LookupTrace, NextHop, Outbox, Peer};
use crate::{NO_NODE, Node};
use bivalent_engine::sim::Time;
use join::Join;
use std::convert::Infallible;
use std::sync::Arc;

pub type Cx<'a> = Context<'a, PastryNode>;
type Out = Outbox<PastryNode>;

/// The number of hops after which a lookup message is assumed to loop.
const MAX_LOOKUP_HOPS: usize = 64;

/// The timer that retries a join.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct JoinTimer;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// Ping the leaf set and the neighbourhood set.
    KeepAlive,
    /// Ask the known nodes for their state, to find nearer entries.
    Refresh,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PastryNode {
    tables: Tables,
    /// The version of the leaf set. Only the join with timestamps increments it.
    stamp: u32,
    is_ready: bool,
    /// The join or table refresh in progress.
    join: Option<Box<Join>>,
    /// The nodes that timed out and have sent nothing since, with the time of the timeout.
    suspects: Vec<(Node, Time)>,
    /// The nodes that have not answered a probe yet, sorted.
    probing: Vec<Node>,
    /// The joining node that this one admits, if it admits one at a time.
    admitting: Option<Node>,
    /// The messages that cannot be handled yet, with their senders.
    deferred: Vec<(Node, Message)>,
}

impl Peer for PastryNode {
    type Config = Settings;
    type Message = Message;
    type Timer = JoinTimer;
    type Task = Task;
    type Command = Infallible;
    type Output = Infallible;

    fn new(cx: Cx<'_>) -> Self {
        Self {
            tables: Tables::new(cx.config),
            stamp: 0,
            is_ready: false,
            join: None,
            suspects: Vec::new(),
            probing: Vec::new(),
            admitting: None,
            deferred: Vec::new(),
        }
    }

    fn converged(cx: Cx<'_>, members: &[Node]) -> Self {
        let mut node = Self { is_ready: true, ..Self::new(cx) };
        for member in members {
            node.tables.insert(cx, *member, [true; 2]);
        }
        node
    }

    fn is_member(&self) -> bool {
        self.is_ready
    }

    fn tasks(settings: &Settings) -> &'static [Task] {
        if settings.refreshes { &[Task::KeepAlive, Task::Refresh] } else { &[Task::KeepAlive] }
    }

    fn period(settings: &Settings, task: Task) -> Time {
        match task {
            Task::KeepAlive => settings.keep_alive,
            Task::Refresh => Time(settings.keep_alive.0 * 4),
        }
    }

    fn next_hop(&self, cx: Cx<'_>, key: Id, silent: &[Node]) -> NextHop {
        match self.router(cx, key, silent).route(None) {
            Choice::Deliver => NextHop::Owner(cx.me),
            Choice::Forward { to, .. } => NextHop::Forward(to),
        }
    }

    fn handle(&mut self, cx: Cx<'_>, event: Event<Self>, out: &mut Out) {
        match event {
            Event::Join(contact) => self.start_join(cx, contact, out),
            Event::Leave => self.leave(out),
            Event::Lookup(key) => {
                let trace =
                    LookupTrace { key, path: vec![cx.me], owner: None, requests: 0, timeouts: 0 };
                self.route_lookup(cx, trace, out);
            }
            Event::Command(never) => match never {},
            Event::Message(from, message) => {
                self.suspects.retain(|(node, _)| *node != from);
                match self.must_defer(cx, &message) {
                    true => self.defer(from, message, out),
                    false => self.on_message(cx, from, message, out),
                }
            }
            Event::Timeout(to, message) => self.on_timeout(cx, to, message, out),
            Event::Timer(JoinTimer) => self.on_join_timer(cx, out),
            Event::Task(Task::KeepAlive) => self.send_keep_alives(cx, out),
            Event::Task(Task::Refresh) | Event::Moved => self.refresh(cx, out),
        }
        self.advance_probing(cx, out);
        self.resume_deferred(cx, out);
    }
}

impl PastryNode {
    pub fn tables(&self) -> &Tables {
        &self.tables
    }

    pub(super) fn tables_mut(&mut self) -> &mut Tables {
        &mut self.tables
    }

    pub(super) fn set_ready(&mut self) {
        self.is_ready = true;
    }

    pub fn admitting(&self) -> Option<Node> {
        self.admitting
    }

    pub fn deferred(&self) -> &[(Node, Message)] {
        &self.deferred
    }

    /// Prepares a routing decision that avoids the nodes in `silent`.
    pub fn router<'a>(&'a self, cx: Cx<'a>, key: Id, silent: &'a [Node]) -> Router<'a> {
        Router { tables: &self.tables, cx, key, silent }
    }

    /// Updates what depends on the distance to a node that has moved.
    pub(super) fn on_moved(&mut self, cx: Cx<'_>, moved: Node) {
        self.clear_seen();
        if moved == cx.me || self.tables.neighbours().contains(&moved) {
            self.tables.sort_neighbours(cx);
        }
    }

    /// Measures the distances again, and puts the nearest known nodes in the routing table and the
    /// neighbourhood set.
    pub fn remeasure(&mut self, cx: Cx<'_>) {
        self.on_moved(cx, cx.me);
        for other in distinct(self.tables.known()) {
            self.learn_route(cx, other);
        }
    }

    fn state(&self, cx: Cx<'_>) -> Arc<State> {
        Arc::new(State { owner: cx.me, stamp: self.stamp, tables: self.tables.clone() })
    }

    /// Considers a node for all three tables.
    fn learn(&mut self, cx: Cx<'_>, other: Node) {
        let may_extend = Side::BOTH.map(|side| self.may_extend(cx, side));
        if !self.is_suspected(cx, other) && self.tables.insert(cx, other, may_extend) {
            self.tables.close_gaps(cx);
            self.leaves_changed(cx);
        }
    }

    /// True if another node would become a leaf on making itself known.
    pub fn would_adopt(&self, cx: Cx<'_>, other: Node) -> bool {
        self.tables.clone().insert(cx, other, Side::BOTH.map(|side| self.may_extend(cx, side)))
    }

    /// Considers a node for the routing table and the neighbourhood set only.
    fn learn_route(&mut self, cx: Cx<'_>, other: Node) {
        if other != cx.me && !self.is_suspected(cx, other) {
            self.tables.insert_neighbour(cx, other);
            self.tables.insert_entry(cx, other);
        }
    }

    /// True if any node may fill a vacancy on a side of the leaf set. That is safe unless the vacancy
    /// is due to a failure, and necessary if probes are to refill an empty side.
    fn may_extend(&self, cx: Cx<'_>, side: Side) -> bool {
        !self.tables.has_vacancy(side)
            || !self.is_ready
            || self.tables.spans_ring(cx)
            || cx.config.protocol.uses_probes() && self.tables.side(side).is_empty()
    }

    fn leaves_changed(&mut self, cx: Cx<'_>) {
        if cx.config.protocol.uses_timestamps() {
            self.stamp = self.stamp.wrapping_add(1);
        }
    }

    /// Forwards a lookup whose path ends with this node, or delivers it.
    fn route_lookup(&self, cx: Cx<'_>, mut trace: LookupTrace, out: &mut Out) {
        match self.router(cx, trace.key, &[]).route(None) {
            Choice::Deliver => out.found(LookupTrace { owner: Some(cx.me), ..trace }),
            _ if trace.path.len() > MAX_LOOKUP_HOPS => out.found(trace),
            Choice::Forward { to, .. } => {
                trace.requests += 1;
                out.request(to, Message::Lookup(Box::new(trace)));
            }
        }
    }

    fn must_defer(&self, cx: Cx<'_>, message: &Message) -> bool {
        match message {
            Message::Lookup(_) => !self.is_ready,
            Message::Probe(_) => self.stage() == Some(Stage::Routing),
            Message::LeaseRequest { .. } => !self.is_ready && self.stage() != Some(Stage::Leasing),
            _ => JoinRequest::of(message).is_some_and(|request| self.must_defer_join(cx, &request)),
        }
    }

    fn defer(&mut self, from: Node, message: Message, out: &mut Out) {
        if let Some(JoinRequest { joiner, attempt: 2.., .. }) = JoinRequest::of(&message) {
            self.deferred.retain(|(_, other)| {
                JoinRequest::of(other).is_none_or(|older| older.joiner != joiner)
            });
            // The joiner has waited long, so the node being admitted may have crashed.
            if let Some(other) = self.admitting {
                out.request(other, Message::Ping(Purpose::KeepAlive));
            }
        }
        self.deferred.push((from, message));
    }

    fn resume_deferred(&mut self, cx: Cx<'_>, out: &mut Out) {
        while let Some(index) = self.deferred.iter().position(|(_, it)| !self.must_defer(cx, it)) {
            let (from, message) = self.deferred.remove(index);
            let start = out.actions.len();
            self.on_message(cx, from, message, out);
            // A reply would go to the sender of the current event.
            for action in &mut out.actions[start..] {
                if let Action::Reply(message) = action {
                    *action = Action::Send(from, message.clone());
                }
            }
            self.advance_probing(cx, out);
        }
    }

    fn on_message(&mut self, cx: Cx<'_>, from: Node, message: Message, out: &mut Out) {
        match message {
            Message::Join { joiner, attempt, hop } => {
                self.on_join(cx, from, JoinRequest::new(joiner, attempt, hop), out);
            }
            Message::Rejoin(request) => self.on_join(cx, from, request, out),
            Message::JoinState { state, attempt, hop, is_last } => {
                self.on_join_state(cx, state, (attempt, hop, is_last), out);
            }
            Message::StateRequest { attempt } => {
                out.reply(Message::StateReply { state: self.state(cx), attempt });
            }
            Message::StateReply { state, attempt } => self.on_state(cx, &state, attempt, out),
            Message::Announce { state, attempt, stamp } => {
                self.on_announce(cx, &state, attempt, stamp, out);
            }
            Message::Welcome { state, attempt } => {
                self.on_welcome(cx, from, state.as_deref(), attempt, out);
            }
            Message::LeafSetRequest(side) => {
                out.reply(Message::LeafSetReply(side, self.tables.leaves().collect()));
            }
            Message::LeafSetReply(side, leaves) => self.on_leaf_set(cx, from, side, &leaves, out),
            Message::EntryRequest(search) => {
                out.reply(Message::EntryReply(
                    self.tables.entry(search.row, search.column),
                    search,
                ));
            }
            Message::EntryReply(entry, search) => self.on_entry(cx, entry, search, out),
            Message::NeighboursRequest(remaining) => {
                out.reply(Message::NeighboursReply(self.tables.neighbours().to_vec(), remaining));
            }
            Message::NeighboursReply(named, remaining) => {
                self.on_neighbours(cx, named, remaining, out);
            }
            Message::Ping(purpose) => self.on_ping(cx, from, purpose, out),
            Message::Pong(purpose) => {
                self.on_pong(cx, from, purpose, out);
                self.check_admitted(from, out);
            }
            Message::Probe(leaves) => {
                self.merge_leaves(cx, from, &leaves, out);
                out.reply(Message::ProbeReply(distinct(self.tables.leaves())));
            }
            Message::ProbeReply(leaves) => {
                self.merge_leaves(cx, from, &leaves, out);
                self.probing.retain(|node| *node != from);
            }
            Message::LeaseRequest { is_retry } => self.on_lease_request(from, is_retry, out),
            Message::LeaseReply { is_granted, leaves } => {
                self.on_lease_reply(cx, from, is_granted, &leaves, out);
            }
            Message::Ready => {
                self.admitting.take_if(|node| *node == from);
                self.learn_route(cx, from);
            }
            Message::ReadyRequest if self.is_ready => out.send(from, Message::Ready),
            Message::ReadyRequest => {}
            Message::Suspect(leaf) => out.request(leaf, Message::Ping(Purpose::KeepAlive)),
            Message::Leave(leaves) => self.on_leave(cx, from, &leaves, out),
            Message::Lookup(mut trace) => {
                trace.path.push(cx.me);
                self.route_lookup(cx, *trace, out);
            }
        }
    }

    fn on_timeout(&mut self, cx: Cx<'_>, to: Node, message: Message, out: &mut Out) {
        if let Some(request) = JoinRequest::of(&message) {
            return self.on_join_timeout(cx, to, request, out);
        }
        match message {
            Message::Lookup(mut trace) => {
                self.suspect_next_hop(cx, to, out);
                trace.timeouts += 1;
                self.route_lookup(cx, *trace, out);
            }
            Message::StateRequest { .. } if cx.config.protocol.uses_probes() => {
                self.suspect_next_hop(cx, to, out);
            }
            Message::StateRequest { attempt } | Message::Announce { attempt, .. } => {
                self.suspect(cx, to, out);
                if self.record_answer(to, attempt, None) {
                    self.advance_announcing(cx, out);
                }
            }
            message => self.on_repair_timeout(cx, to, message, out),
        }
    }
}

/// Returns nodes in the order of their numbers, without repetitions or empty entries.
fn distinct(nodes: impl IntoIterator<Item = Node>) -> Vec<Node> {
    let mut nodes: Vec<Node> = nodes.into_iter().filter(|node| *node != NO_NODE).collect();
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}
