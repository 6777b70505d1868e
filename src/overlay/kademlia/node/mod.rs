//! One Kademlia node, for both the common engine and the simulator of large overlays.
//!
//! The rules follow Maymounkov and Mazières, *Kademlia: A Peer-to-peer Information System Based on
//! the XOR Metric* (IPTPS 2002), with these differences:
//!
//! - A ping from an unknown node causes no further ping. Otherwise pings could circulate forever.
//! - A contact is removed after one timeout, unless it is the node's only contact.
//! - Values do not expire, and a get does not cache them along its path.
//! - A bucket never has more than k contacts, even where the tree is unbalanced (section 2.4).
//! - A bucket is always refreshed with the same key, instead of a new random one.

mod buckets;
mod lookup;
mod messages;
mod storage;
#[cfg(test)]
mod tests;

pub use buckets::{Buckets, level};
pub use lookup::Lookup;
pub use messages::{Command, Message, Output, Purpose, Query, Record};

use crate::Node;
use crate::id::Id;
use crate::peer::{self, Event, LookupTrace, NextHop, Peer};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_wire::phrase;
use buckets::Touch;
use std::collections::VecDeque;
use std::convert::Infallible;
use storage::{PendingPut, Replica};

pub type Context<'a> = peer::Context<'a, KademliaNode>;
type Outbox = peer::Outbox<KademliaNode>;

#[derive(Clone, Debug)]
pub struct Config {
    /// The size of a bucket and of a reply, and the number of replicas of a value. At least 1.
    pub k: u32,
    /// The number of parallel requests of a lookup. At least 1.
    pub alpha: u32,
    /// The period of [`Task::Refresh`].
    pub refresh: Time,
    /// The period of [`Task::Republish`], or [`Time::NEVER`].
    pub republish: Time,
    /// True if a task skips the buckets and values that were used since its last run, as in the paper.
    pub skips_recent: bool,
    /// An injected bug: a new node replaces the oldest contact of a full bucket without a ping.
    pub evicts_live: bool,
}

impl Default for Config {
    /// Returns the paper's parameters.
    fn default() -> Self {
        let (refresh, republish) = (Time::millis(3_600_000), Time::millis(3_600_000));
        Self { k: 20, alpha: 3, refresh, republish, skips_recent: true, evicts_live: false }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// Looks up a key in the range of each bucket.
    Refresh,
    /// Stores each value again at the k nodes that are now closest to its key.
    Republish,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KademliaNode {
    buckets: Buckets,
    /// The lookups in progress, sorted by query.
    lookups: Vec<Lookup>,
    /// The pending pings of full buckets, sorted: (oldest contact, node that would replace it).
    pings: Vec<(Node, Node)>,
    /// The stored values, sorted by key.
    replicas: Vec<Replica>,
    puts: Vec<PendingPut>,
    /// One bit per level, set if a lookup has used that bucket since the last refresh.
    recent_levels: u128,
    is_member: bool,
    /// True for a Byzantine node that acknowledges every request but reveals no contact or value.
    pub denies: bool,
}

/// A node's answer to `Find`.
enum Answer {
    Nodes(Box<[Node]>),
    Value(Record),
}

impl KademliaNode {
    pub fn buckets(&self) -> &Buckets {
        &self.buckets
    }

    /// Returns the lookups in progress.
    pub fn lookups(&self) -> &[Lookup] {
        &self.lookups
    }

    /// Returns the pending pings of full buckets: (oldest contact, node that would replace it).
    pub fn pings(&self) -> &[(Node, Node)] {
        &self.pings
    }

    /// Runs a lookup against the current tables without changing them. Requests are answered in the
    /// order in which they are sent, and `peer` returns `None` for a node that is down.
    ///
    /// The result's owner is the closest node, or for a get the node that has the value.
    pub fn simulate<'a>(
        &self,
        cx: Context<'_>,
        query: Query,
        peer: impl Fn(Node) -> Option<&'a Self>,
    ) -> LookupTrace {
        let mut lookup = Lookup::new(cx, query, &self.buckets);
        let is_get = query.purpose == Purpose::Get;
        if is_get && self.record(query.key).is_some() {
            return lookup.trace(cx, Some(cx.me));
        }
        let mut pending = VecDeque::new();
        while !lookup.is_done(cx) {
            pending.extend(std::iter::from_fn(|| lookup.next_request(cx)));
            let Some(to) = pending.pop_front() else { break };
            match peer(to).map(|it| it.answer(cx.at(to), cx.me, query)) {
                Some(Answer::Value(_)) => return lookup.trace(cx, Some(to)),
                Some(Answer::Nodes(nodes)) => _ = lookup.on_reply(cx, to, &nodes),
                None => lookup.on_timeout(cx, to, &self.buckets),
            }
        }
        lookup.trace(cx, lookup.closest(cx).next().filter(|_| !is_get))
    }

    fn answer(&self, cx: Context<'_>, origin: Node, Query { key, purpose }: Query) -> Answer {
        match self.record(key) {
            _ if self.denies => Answer::Nodes(Box::default()),
            Some(record) if purpose == Purpose::Get => Answer::Value(record),
            _ => Answer::Nodes(self.buckets.closest(cx, key, |node| node != origin)),
        }
    }

    /// Updates the sender's bucket after a message. If the bucket is full and `may_ping` is true, its
    /// oldest contact is pinged.
    fn see(&mut self, cx: Context<'_>, node: Node, may_ping: bool, out: &mut Outbox) {
        match self.buckets.touch(cx, node) {
            Touch::Known => {}
            Touch::Added => self.transfer_values(cx, node, out),
            Touch::Full { oldest } if cx.config.evicts_live => {
                self.buckets.remove(oldest);
                out.output(Output::Evicted(oldest, node));
                self.see(cx, node, may_ping, out);
            }
            Touch::Full { oldest } => {
                let level_of = |node| level(cx, cx.id(node));
                if may_ping && self.pings.iter().all(|(it, _)| level_of(*it) != level_of(node)) {
                    self.pings
                        .insert(self.pings.partition_point(|it| it.0 < oldest), (oldest, node));
                    out.request(oldest, Message::Ping);
                }
            }
        }
    }

    fn receive(&mut self, cx: Context<'_>, from: Node, message: Message, out: &mut Outbox) {
        self.see(cx, from, !matches!(message, Message::Ping | Message::Pong), out);
        match message {
            Message::Find(query) => out.reply(match self.answer(cx, from, query) {
                Answer::Nodes(nodes) => Message::Nodes(query, nodes),
                Answer::Value(record) => Message::Value(record),
            }),
            Message::Nodes(query, nodes) => {
                if let Ok(index) = self.find_lookup(query)
                    && self.lookups[index].on_reply(cx, from, &nodes)
                {
                    self.advance(cx, index, out);
                }
            }
            Message::Value(Record { key, publisher }) => {
                if let Ok(index) = self.find_lookup(Query { key, purpose: Purpose::Get })
                    && self.lookups[index].on_reply(cx, from, &[])
                {
                    let trace = self.take_lookup(index).trace(cx, Some(from));
                    out.output(Output::Got(trace, Some(publisher)));
                }
            }
            Message::Store(record) => {
                self.store(cx, record);
                out.reply(Message::Stored(record.key));
            }
            Message::Stored(key) => self.end_store(from, key, true, out),
            Message::Ping => out.reply(Message::Pong),
            Message::Pong => self.pings.retain(|(oldest, _)| *oldest != from),
        }
    }

    fn on_timeout(&mut self, cx: Context<'_>, silent: Node, request: &Message, out: &mut Outbox) {
        let ping = self.pings.iter().position(|(oldest, _)| *oldest == silent);
        let replacement = ping.map(|index| self.pings.remove(index).1);
        // The last contact is the only way back for a node whose own link was down.
        let is_needed = replacement.is_none() && self.buckets.contacts().len() == 1;
        if !is_needed && self.buckets.remove(silent) {
            out.output(Output::Removed(silent));
        }
        if let Some(node) = replacement {
            self.see(cx, node, false, out);
        }
        match *request {
            Message::Find(query) => {
                if let Ok(index) = self.find_lookup(query) {
                    self.lookups[index].on_timeout(cx, silent, &self.buckets);
                    self.advance(cx, index, out);
                }
            }
            Message::Store(record) => self.end_store(silent, record.key, false, out),
            _ => {}
        }
    }

    fn find_lookup(&self, query: Query) -> Result<usize, usize> {
        self.lookups.binary_search_by_key(&query, |lookup| lookup.query)
    }

    fn take_lookup(&mut self, index: usize) -> Lookup {
        let lookup = self.lookups.remove(index);
        if self.lookups.is_empty() {
            self.lookups = Vec::new();
        }
        lookup
    }

    /// Starts a lookup, unless the same one is in progress.
    fn start(&mut self, cx: Context<'_>, query: Query, out: &mut Outbox) {
        let Err(index) = self.find_lookup(query) else { return };
        if cx.config.skips_recent && query.purpose != Purpose::Refresh {
            self.recent_levels |= 1_u128.checked_shl(level(cx, query.key)).unwrap_or(0);
        }
        self.lookups.insert(index, Lookup::new(cx, query, &self.buckets));
        self.advance(cx, index, out);
    }

    /// Sends a lookup's next requests, or ends it.
    fn advance(&mut self, cx: Context<'_>, index: usize, out: &mut Outbox) {
        let lookup = &mut self.lookups[index];
        while let Some(node) = lookup.next_request(cx) {
            out.request(node, Message::Find(lookup.query));
        }
        if !lookup.is_done(cx) {
            return;
        }
        let lookup = self.take_lookup(index);
        let closest = lookup.closest(cx).next();
        match lookup.query.purpose {
            Purpose::User => out.found(lookup.trace(cx, closest)),
            Purpose::Get => out.output(Output::Got(lookup.trace(cx, None), None)),
            Purpose::Put | Purpose::Republish => self.replicate(cx, &lookup, out),
            Purpose::Join if closest.is_none() => out.retry_join(),
            Purpose::Join => {
                self.is_member = true;
                self.refresh(cx, self.nearest_level(cx), out);
            }
            Purpose::Refresh => {}
        }
    }

    fn join(&mut self, cx: Context<'_>, contact: Node, out: &mut Outbox) {
        let query = Query { key: cx.my_id(), purpose: Purpose::Join };
        let Err(index) = self.find_lookup(query) else { return };
        let mut lookup = Lookup::new(cx, query, &self.buckets);
        lookup.add(cx, cx.me, &[contact]);
        self.lookups.insert(index, lookup);
        self.advance(cx, index, out);
    }

    /// Returns the level of the nearest bucket that has a contact.
    fn nearest_level(&self, cx: Context<'_>) -> u32 {
        self.buckets.contacts().last().map_or(0, |node| level(cx, cx.id(*node)))
    }

    /// Refreshes the `count` farthest buckets. Each has its own pseudorandom key.
    fn refresh(&mut self, cx: Context<'_>, count: u32, out: &mut Outbox) {
        let recent = std::mem::take(&mut self.recent_levels);
        for level in (0..count).filter(|level| recent >> level & 1 == 0) {
            let mut rng = KeyedRng::keyed(cx.seed, RngStream::Choice, cx.me, level.into());
            let bit = 1 << (Id::BITS - 1 - level);
            let distance = bit | (Id::random(&mut rng).0 & (bit - cx.unit()));
            let key = Id(cx.my_id().0 ^ distance);
            self.start(cx, Query { key, purpose: Purpose::Refresh }, out);
        }
    }

    fn request(&mut self, cx: Context<'_>, key: Id, purpose: Purpose, out: &mut Outbox) {
        let query = Query { key, purpose };
        let is_storing = purpose == Purpose::Put && self.puts.iter().any(|put| put.key == key);
        if is_storing || self.find_lookup(query).is_ok() {
            return out.ignore(phrase!("the same request is in progress", "同样的请求正在进行"));
        }
        if purpose == Purpose::Get {
            out.output(Output::GetStarted(key));
            if let Some(record) = self.record(key) {
                let trace = self.simulate(cx, query, |_| None);
                return out.output(Output::Got(trace, Some(record.publisher)));
            }
        }
        self.start(cx, query, out);
    }
}

impl Peer for KademliaNode {
    type Config = Config;
    type Message = Message;
    type Timer = Infallible;
    type Task = Task;
    type Command = Command;
    type Output = Output;

    fn new(_: Context<'_>) -> Self {
        Self::default()
    }

    fn converged(cx: Context<'_>, members: &[Node]) -> Self {
        Self { buckets: Buckets::converged(cx, members), is_member: true, ..Self::default() }
    }

    fn is_member(&self) -> bool {
        self.is_member
    }

    fn tasks(config: &Config) -> &'static [Task] {
        match config.republish {
            Time::NEVER => &[Task::Refresh],
            _ => &[Task::Refresh, Task::Republish],
        }
    }

    fn period(config: &Config, task: Task) -> Time {
        match task {
            Task::Refresh => config.refresh,
            Task::Republish => config.republish,
        }
    }

    /// Returns the contact that a lookup asks first. [`KademliaNode::simulate`] runs a whole lookup.
    fn next_hop(&self, cx: Context<'_>, key: Id, silent: &[Node]) -> NextHop {
        match self.buckets.closest(cx, key, |node| !silent.contains(&node)).first() {
            Some(&node) if cx.id(node).xor(key) < cx.my_id().xor(key) => NextHop::Forward(node),
            _ => NextHop::Owner(cx.me),
        }
    }

    fn handle(&mut self, cx: Context<'_>, event: Event<Self>, out: &mut Outbox) {
        match event {
            Event::Join(Some(contact)) => self.join(cx, contact, out),
            Event::Join(None) => self.is_member = true,
            Event::Lookup(key) => self.request(cx, key, Purpose::User, out),
            Event::Command(Command::Put(key)) => self.request(cx, key, Purpose::Put, out),
            Event::Command(Command::Get(key)) => self.request(cx, key, Purpose::Get, out),
            Event::Command(Command::Ping(node)) => out.request(node, Message::Ping),
            Event::Message(from, message) => self.receive(cx, from, message, out),
            Event::Timeout(to, request) => self.on_timeout(cx, to, &request, out),
            Event::Task(Task::Refresh) => self.refresh(cx, self.nearest_level(cx) + 1, out),
            Event::Task(Task::Republish) => self.republish(cx, out),
            Event::Timer(never) => match never {},
            // Kademlia has no message for leaving.
            Event::Leave | Event::Moved => {}
        }
    }
}
