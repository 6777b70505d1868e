//! The simulator for large overlays: one [`Peer`] per node, a message queue, and no log.
//!
//! Messages between live nodes always arrive, after a latency proportional to distance. A request to
//! a crashed node returns to its sender as [`Event::Timeout`]. Acknowledgements are implicit and are
//! not counted as traffic. [`Schedule`] adds churn, periodic tasks and a lookup workload.

mod schedule;

pub use schedule::{Schedule, Tick, Turns, Workload};

use crate::Node;
use crate::id::Id;
use crate::peer::{Action, Context, Event, LookupTrace, NextHop, Outbox, Peer};
use crate::plane::Position;
use crate::population::{NodeSet, Population};
use crate::queue::{Arrival, MessageQueue, Payload, Traffic};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use std::collections::BTreeMap;

/// The number of hops after which [`Network::route`] assumes a routing loop.
const MAX_HOPS: usize = 1 << 16;

/// The member that a joining node contacts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Contact {
    /// The nearest member in the plane, and a random one on retries. Takes linear time.
    #[default]
    Nearest,
    /// The nearest of `n` random members.
    NearestOf(u16),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NetworkSettings {
    pub seed: u64,
    /// The time from sending a request until its timeout.
    pub timeout: Time,
    /// The distance that a message travels in a millisecond, in units of the plane.
    pub speed: u64,
    pub contact: Contact,
    /// True if one-way messages and replies to a crashed node also time out, as with a reliable
    /// transport.
    pub reports_all_losses: bool,
}

/// A message in the queue.
#[derive(Clone, Debug)]
enum Item<M> {
    OneWay(M),
    /// A request, with the incarnation of its sender.
    Request(u32, M),
    /// A reply, with the incarnation of its receiver.
    Reply(u32, M),
}

impl<M> Item<M> {
    fn message(&self) -> &M {
        let (Item::OneWay(message) | Item::Request(_, message) | Item::Reply(_, message)) = self;
        message
    }
}

impl<M: Payload> Payload for Item<M> {
    const KINDS: usize = M::KINDS;

    fn kind(&self) -> usize {
        self.message().kind()
    }

    fn bytes(&self) -> u64 {
        self.message().bytes()
    }
}

/// A large overlay. Nodes are numbered in the order of their identifiers.
#[derive(Clone, Debug)]
pub struct Network<P: Peer> {
    settings: NetworkSettings,
    config: P::Config,
    population: Population,
    /// A crashed node keeps its last state, for inspection.
    peers: Vec<P>,
    /// The number of times each node has crashed.
    incarnations: Vec<u32>,
    up: NodeSet,
    members: NodeSet,
    queue: MessageQueue<Item<P::Message>, (u64, P::Timer)>,
    /// The pending timers, each with the serial number of its entry in the queue.
    timers: BTreeMap<Node, Vec<(P::Timer, u64)>>,
    next_serial: u64,
    /// The number of contacts that each joining node has tried.
    attempts: BTreeMap<Node, u32>,
    max_attempts: u32,
    outbox: Outbox<P>,
    results: Vec<LookupTrace>,
    outputs: Vec<(Node, P::Output)>,
}

fn context<'a, P: Peer>(
    me: Node,
    config: &'a P::Config,
    population: &'a Population,
    seed: u64,
    now: Time,
) -> Context<'a, P> {
    let (ids, positions) = (population.ids(), population.positions());
    Context { me, config, ids, positions, bits: Id::BITS, seed, now }
}

impl<P: Peer<Message: Payload>> Network<P> {
    /// Creates a network in which all nodes are down.
    pub fn new(settings: NetworkSettings, config: P::Config, population: Population) -> Self {
        let count = population.len();
        let peer = |node| P::new(context(node, &config, &population, settings.seed, Time(0)));
        Self {
            peers: (0..count).map(peer).collect(),
            incarnations: vec![0; count as usize],
            up: NodeSet::empty(count),
            members: NodeSet::empty(count),
            queue: MessageQueue::new(settings.timeout),
            timers: BTreeMap::new(),
            next_serial: 0,
            attempts: BTreeMap::new(),
            max_attempts: u32::MAX,
            outbox: Outbox::default(),
            results: Vec::new(),
            outputs: Vec::new(),
            settings,
            config,
            population,
        }
    }

    /// Makes a joining node stay down after it has tried `attempts` contacts. Default: no limit.
    pub fn limit_join_attempts(&mut self, attempts: u32) {
        self.max_attempts = attempts;
    }

    pub fn settings(&self) -> &NetworkSettings {
        &self.settings
    }

    pub fn config(&self) -> &P::Config {
        &self.config
    }

    pub fn config_mut(&mut self) -> &mut P::Config {
        &mut self.config
    }

    pub fn population(&self) -> &Population {
        &self.population
    }

    pub fn peer(&self, node: Node) -> &P {
        &self.peers[node as usize]
    }

    pub fn peers(&self) -> &[P] {
        &self.peers
    }

    pub fn context(&self, node: Node) -> Context<'_, P> {
        context(node, &self.config, &self.population, self.settings.seed, self.now())
    }

    /// Returns a node's state for changes that send no message and do not affect membership.
    pub fn peer_mut(&mut self, node: Node) -> (&mut P, Context<'_, P>) {
        let cx =
            context(node, &self.config, &self.population, self.settings.seed, self.queue.now());
        (&mut self.peers[node as usize], cx)
    }

    /// Returns the nodes that have not crashed, including those that are still joining.
    pub fn up(&self) -> &NodeSet {
        &self.up
    }

    /// Returns the nodes that are up and have joined.
    pub fn members(&self) -> &NodeSet {
        &self.members
    }

    pub fn now(&self) -> Time {
        self.queue.now()
    }

    /// Returns the number of queue entries processed so far.
    pub fn events(&self) -> u64 {
        self.queue.events()
    }

    /// Returns the number of messages, timeouts and timers in the queue.
    pub fn pending(&self) -> u64 {
        self.queue.pending() as u64
    }

    /// Returns the traffic for each [`Payload::kind`].
    pub fn traffic(&self) -> &[Traffic] {
        self.queue.traffic()
    }

    pub fn bytes_sent(&self) -> u64 {
        self.traffic().iter().map(|kind| kind.bytes).sum()
    }

    pub fn reset_traffic(&mut self) {
        self.queue.reset_traffic();
    }

    /// Removes and returns the results of the [`Event::Lookup`]s that have ended.
    pub fn take_results(&mut self) -> impl Iterator<Item = LookupTrace> + use<P> {
        std::mem::take(&mut self.results).into_iter()
    }

    /// Removes and returns the other outputs, each with its node.
    pub fn take_outputs(&mut self) -> impl Iterator<Item = (Node, P::Output)> + use<P> {
        std::mem::take(&mut self.outputs).into_iter()
    }

    /// Starts a node with the given state, without a join.
    pub fn install(&mut self, node: Node, peer: P) {
        self.peers[node as usize] = peer;
        self.up.insert(node);
        self.update_membership(node);
    }

    /// Starts a node with the tables of [`Peer::converged`]. `members` must be sorted.
    pub fn install_converged(&mut self, node: Node, members: &[Node]) {
        self.install(node, P::converged(self.context(node), members));
    }

    /// Starts a node with empty state and begins its join. Does nothing if the node is up.
    pub fn join(&mut self, node: Node) {
        if !self.up.contains(node) {
            self.install(node, P::new(self.context(node)));
            self.try_join(node);
        }
    }

    pub fn crash(&mut self, node: Node) {
        self.up.remove(node);
        self.members.remove(node);
        self.timers.remove(&node);
        self.attempts.remove(&node);
        self.incarnations[node as usize] += 1;
    }

    /// Changes a node's position. The caller decides when to send it [`Event::Moved`].
    pub fn set_position(&mut self, node: Node, position: Position) {
        self.population.move_to(node, position);
    }

    /// Runs each periodic task of a node once, if it is a member.
    pub fn run_tasks(&mut self, node: Node) {
        for task in P::tasks(&self.config) {
            if self.members.contains(node) {
                self.handle(node, Event::Task(*task));
            }
        }
    }

    /// Passes an event to a node and performs its actions. Does nothing if the node is down.
    pub fn handle(&mut self, node: Node, event: Event<P>) {
        self.update(node, |peer, cx, out| peer.handle(cx, event, out));
    }

    /// Like [`Self::handle`], with `handler` in place of [`Peer::handle`].
    pub fn update(
        &mut self,
        node: Node,
        handler: impl FnOnce(&mut P, Context<'_, P>, &mut Outbox<P>),
    ) {
        if self.up.contains(node) {
            self.run(node, (node, None), handler);
        }
    }

    /// Runs a handler. `origin` is the sender of the message, with its incarnation if the message is a
    /// request. Returns true if the node ignored the event.
    fn run(
        &mut self,
        node: Node,
        origin: (Node, Option<u32>),
        handler: impl FnOnce(&mut P, Context<'_, P>, &mut Outbox<P>),
    ) -> bool {
        let mut out = std::mem::take(&mut self.outbox);
        let (peer, cx) = self.peer_mut(node);
        handler(peer, cx, &mut out);
        self.update_membership(node);
        let (mut is_ignored, mut retries_join) = (false, false);
        for action in out.actions.drain(..) {
            match action {
                Action::Send(to, message) => self.send(node, to, Item::OneWay(message)),
                Action::Request(to, message) => {
                    self.send(node, to, Item::Request(self.incarnations[node as usize], message));
                }
                Action::Reply(message) => match origin {
                    (to, Some(incarnation)) => {
                        self.send(node, to, Item::Reply(incarnation, message))
                    }
                    (to, None) => self.send(node, to, Item::OneWay(message)),
                },
                Action::Ignore(_) => is_ignored = true,
                Action::SetTimer(timer, delay) => self.set_timer(node, timer, delay),
                Action::CancelTimer(timer) => {
                    self.remove_timer(node, |(other, _)| *other == timer);
                }
                Action::RetryJoin => retries_join = true,
                Action::Found(trace) => self.results.push(trace),
                Action::Output(output) => self.outputs.push((node, output)),
            }
        }
        self.outbox = out;
        if retries_join {
            self.try_join(node);
        }
        is_ignored
    }

    fn update_membership(&mut self, node: Node) {
        if !self.peer(node).is_member() {
            self.members.remove(node);
        } else if !self.members.contains(node) {
            self.members.insert(node);
            self.attempts.remove(&node);
        }
    }

    fn try_join(&mut self, node: Node) {
        let attempt = self.attempts.entry(node).or_default();
        if *attempt == self.max_attempts {
            return self.crash(node);
        }
        *attempt += 1;
        let attempt = u64::from(*attempt);
        let mut rng = KeyedRng::keyed(self.settings.seed, RngStream::Choice, node, attempt);
        let contact = match self.settings.contact {
            Contact::NearestOf(count) => (0..count.max(1))
                .filter_map(|_| self.members.choose(&mut rng))
                .min_by_key(|other| (self.population.distance(node, *other), *other)),
            Contact::Nearest if attempt > 1 => self.members.choose(&mut rng),
            Contact::Nearest => self.population.nearest(&self.members, node),
        };
        self.handle(node, Event::Join(contact));
    }

    fn latency(&self, from: Node, to: Node) -> Time {
        Time(self.population.distance(from, to) / self.settings.speed)
    }

    fn send(&mut self, from: Node, to: Node, item: Item<P::Message>) {
        self.queue.send(from, to, self.latency(from, to), item);
    }

    fn set_timer(&mut self, node: Node, timer: P::Timer, delay: Time) {
        self.remove_timer(node, |(other, _)| *other == timer);
        self.next_serial += 1;
        self.timers.entry(node).or_default().push((timer, self.next_serial));
        self.queue.after(node, delay, (self.next_serial, timer));
    }

    /// Removes a pending timer, and returns true if there was one. Its queue entry remains, and has no
    /// effect when it is due.
    fn remove_timer(&mut self, node: Node, matches: impl Fn(&(P::Timer, u64)) -> bool) -> bool {
        let Some(timers) = self.timers.get_mut(&node) else { return false };
        let Some(index) = timers.iter().position(matches) else { return false };
        timers.swap_remove(index);
        if timers.is_empty() {
            self.timers.remove(&node);
        }
        true
    }

    /// Processes the queue until it is empty.
    pub fn settle(&mut self) {
        while self.step() {}
    }

    /// Processes the next message, timeout or timer. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        self.step_until(Time::NEVER)
    }

    /// Like [`Self::step`], but only if the entry is due by `until`.
    pub fn step_until(&mut self, until: Time) -> bool {
        let up = &self.up;
        let Some(arrival) = self.queue.next_until(until, |node| up.contains(node)) else {
            return false;
        };
        match arrival {
            Arrival::Message { from, to, message } => self.deliver(from, to, message),
            Arrival::Unanswered { from, to, message } => self.time_out(from, to, message),
            Arrival::Timer { at, timer: (serial, timer) } => {
                if self.remove_timer(at, |(_, other)| *other == serial) {
                    self.handle(at, Event::Timer(timer));
                }
            }
        }
        true
    }

    /// Advances the clock to `until`, or to the next queue entry if that is earlier.
    pub fn wait_until(&mut self, until: Time) {
        self.queue.wait_until(until);
    }

    fn deliver(&mut self, from: Node, to: Node, item: Item<P::Message>) {
        let (message, request) = match item {
            Item::Request(incarnation, message) => (message.clone(), Some((incarnation, message))),
            Item::Reply(incarnation, _) if incarnation != self.incarnations[to as usize] => return,
            Item::OneWay(message) | Item::Reply(_, message) => (message, None),
        };
        let origin = (from, request.as_ref().map(|(incarnation, _)| *incarnation));
        let event = Event::Message(from, message);
        let is_ignored = self.run(to, origin, |peer, cx, out| peer.handle(cx, event, out));
        if is_ignored && let Some((incarnation, message)) = request {
            let delay = Time(self.settings.timeout.0.saturating_sub(self.latency(from, to).0));
            self.queue.time_out(from, to, delay, Item::Request(incarnation, message));
        }
    }

    fn time_out(&mut self, from: Node, to: Node, item: Item<P::Message>) {
        let message = match item {
            Item::Request(sender, message) if sender == self.incarnations[from as usize] => message,
            Item::OneWay(message) | Item::Reply(_, message) if self.settings.reports_all_losses => {
                message
            }
            _ => return,
        };
        self.handle(from, Event::Timeout(to, message));
    }

    /// Routes a lookup over the current tables with [`Peer::next_hop`]. It sends no messages, takes no
    /// time and changes no table.
    ///
    /// A next hop or an owner that is not a member counts as a timeout, and is avoided for the rest of
    /// the lookup. `requests` counts the forwards and the timeouts, but not a last hop to the owner.
    pub fn route(&self, source: Node, key: Id) -> LookupTrace {
        let mut path = Vec::with_capacity(16);
        path.push(source);
        let (mut at, mut silent, mut owner) = (source, Vec::new(), None);
        while owner.is_none() && path.len() + silent.len() <= MAX_HOPS {
            match self.peer(at).next_hop(self.context(at), key, &silent) {
                NextHop::Owner(node) if self.members.contains(node) => owner = Some(node),
                NextHop::Forward(node) if self.members.contains(node) => {
                    path.push(node);
                    at = node;
                }
                NextHop::Owner(node) | NextHop::Forward(node) if !silent.contains(&node) => {
                    silent.push(node);
                }
                _ => break,
            }
        }
        let timeouts = silent.len() as u32;
        LookupTrace { key, requests: path.len() as u32 - 1 + timeouts, timeouts, path, owner }
    }
}
