//! Storing values: puts, republishing, and the transfer of values to new nodes.

use super::{Context, KademliaNode, Lookup, Message, Outbox, Output, Purpose, Query, Record};
use crate::Node;
use crate::id::Id;

/// A value that a node stores.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replica {
    record: Record,
    /// True if a `Store` has arrived since the last republishing task.
    is_recent: bool,
}

/// A put whose `Store` requests are pending.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingPut {
    pub key: Id,
    waiting: Vec<Node>,
    /// The receivers that have not timed out, closest to the key first.
    replicas: Vec<Node>,
}

impl KademliaNode {
    /// Returns the stored values, sorted by key.
    pub fn records(&self) -> impl Iterator<Item = Record> {
        self.replicas.iter().map(|replica| replica.record)
    }

    pub fn record(&self, key: Id) -> Option<Record> {
        self.find_replica(key).ok().map(|index| self.replicas[index].record)
    }

    fn find_replica(&self, key: Id) -> Result<usize, usize> {
        self.replicas.binary_search_by_key(&key, |replica| replica.record.key)
    }

    pub(super) fn store(&mut self, cx: Context<'_>, record: Record) {
        let replica = Replica { record, is_recent: cx.config.skips_recent };
        match self.find_replica(record.key) {
            _ if self.denies => {}
            Ok(index) => self.replicas[index] = replica,
            Err(index) => self.replicas.insert(index, replica),
        }
    }

    /// Stores a value if this node is among the k closest `members`. The closest is its publisher.
    pub fn store_if_close(&mut self, cx: Context<'_>, key: Id, members: &[Node]) {
        let distance = |node: &Node| cx.id(*node).xor(key);
        let closer = members.iter().copied().filter(|node| distance(node) < distance(&cx.me));
        if closer.clone().count() < cx.config.k as usize {
            self.store(cx, Record { key, publisher: closer.min_by_key(distance).unwrap_or(cx.me) });
        }
    }

    /// Stores a value at the closest nodes that a put or a republishing lookup has found.
    pub(super) fn replicate(&mut self, cx: Context<'_>, lookup: &Lookup, out: &mut Outbox) {
        let Query { key, purpose } = lookup.query;
        let own = (purpose == Purpose::Put).then_some(Record { key, publisher: cx.me });
        let Some(record) = own.or_else(|| self.record(key)) else { return };
        let waiting: Vec<Node> = lookup.closest(cx).collect();
        for &node in waiting.iter().filter(|node| **node != cx.me) {
            out.request(node, Message::Store(record));
        }
        if purpose == Purpose::Put {
            let is_replica = waiting.contains(&cx.me);
            self.puts.push(PendingPut { key, replicas: waiting.clone(), waiting });
            if is_replica {
                self.store(cx, record);
                self.end_store(cx.me, key, true, out);
            }
        }
    }

    /// Handles the acknowledgement or the timeout of a `Store`.
    pub(super) fn end_store(&mut self, node: Node, key: Id, is_stored: bool, out: &mut Outbox) {
        let awaits = |put: &PendingPut| put.key == key && put.waiting.contains(&node);
        let Some(index) = self.puts.iter().position(awaits) else { return };
        let put = &mut self.puts[index];
        put.waiting.retain(|other| *other != node);
        put.replicas.retain(|other| is_stored || *other != node);
        if put.waiting.is_empty() {
            out.output(Output::Put(key, self.puts.remove(index).replicas));
        }
    }

    pub(super) fn republish(&mut self, cx: Context<'_>, out: &mut Outbox) {
        for index in 0..self.replicas.len() {
            let replica = &mut self.replicas[index];
            if !std::mem::take(&mut replica.is_recent) {
                let query = Query { key: replica.record.key, purpose: Purpose::Republish };
                self.start(cx, query, out);
            }
        }
    }

    /// Sends a new contact the values for which it is among the k closest nodes. Only the closest of
    /// the other nodes does so, which avoids redundant requests.
    pub(super) fn transfer_values(&self, cx: Context<'_>, new: Node, out: &mut Outbox) {
        for record in self.records() {
            let distance = |node: Node| cx.id(node).xor(record.key);
            let others = self.buckets.closest(cx, record.key, |node| node != new);
            let is_closest = others.first().is_none_or(|it| distance(cx.me) < distance(*it));
            let closer = others.iter().chain([&cx.me]).filter(|it| distance(**it) < distance(new));
            if is_closest && closer.count() < cx.config.k as usize {
                out.request(new, Message::Store(record));
            }
        }
    }
}
