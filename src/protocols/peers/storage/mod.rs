//! Key storage on top of an overlay that only routes. Each key has one copy, at its owner.
//!
//! A put or get follows the overlay's routing rule. A node hands a key over when it learns of a
//! neighbour that is closer to the key, and when it leaves. Each handover between members brings a
//! key closer to its owner, so stale tables cannot make it circulate.
//!
//! If a handover times out, the sender takes the key back. Puts and gets are forwarded from node to
//! node even with `routing=iterative`. They avoid nodes that do not answer, but repair no table.

mod retrievable;
mod text;

pub use retrievable::retrievable;
pub use text::KINDS;

use super::{Overlay, name};
use bivalent_engine::sim::ProcessSet;
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{Context, NextHop};
use std::hash::{Hash, Hasher};
use std::mem::take;

/// The number of hops after which an operation is assumed to loop.
const MAX_HOPS: u8 = 128;

/// A put or get on its way to the key's owner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub key: Id,
    pub origin: Node,
    pub is_put: bool,
    /// True if the sender takes the receiver for the owner.
    has_arrived: bool,
    hops: u8,
    /// The nodes that did not answer.
    silent: Vec<Node>,
}

/// The end of a put or get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub key: Id,
    pub is_put: bool,
    /// The node that has the key, if the operation has found one.
    pub holder: Option<Node>,
    /// The node that has answered a get as the key's owner, and has no value.
    pub empty_owner: Option<Node>,
}

impl Hash for Outcome {
    /// Leaves out `empty_owner`, as the digests in published links do. No node acts on it.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.key, self.is_put, self.holder).hash(hasher);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Route(Operation),
    Done(Outcome),
    Handover { keys: Vec<Id>, is_leaving: bool },
}

impl Message {
    /// Returns the key of the put or get to which the message belongs.
    pub fn served_key(&self) -> Option<Id> {
        match self {
            Self::Route(Operation { key, .. }) | Self::Done(Outcome { key, .. }) => Some(*key),
            Self::Handover { .. } => None,
        }
    }

    /// Returns the keys that the message hands over.
    pub fn handed_keys(&self) -> &[Id] {
        if let Self::Handover { keys, .. } = self { keys } else { &[] }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    Stored(Vec<Id>),
    Done(Outcome),
}

/// One node's part of the storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    /// Sorted. A key that is being handed over is in the pending request instead.
    keys: Vec<Id>,
    /// The operations that wait until the node has joined.
    waiting: Vec<Operation>,
    /// The nodes that have left or missed a handover, and have sent nothing since.
    silent: ProcessSet,
}

/// The messages and outputs of one step. Every message is a request.
#[derive(Default)]
pub struct Effects {
    pub messages: Vec<(Node, Message)>,
    pub outputs: Vec<Output>,
}

impl Store {
    pub fn keys(&self) -> &[Id] {
        &self.keys
    }

    /// True if the node has no key and no operation.
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty() && self.waiting.is_empty()
    }

    /// Returns the keys of the operations that wait at this node.
    pub fn deferred_keys(&self) -> impl Iterator<Item = Id> {
        self.waiting.iter().map(|operation| operation.key)
    }

    pub fn insert(&mut self, keys: &[Id]) {
        for key in keys {
            if let Err(index) = self.keys.binary_search(key) {
                self.keys.insert(index, *key);
            }
        }
    }

    pub fn start(&mut self, origin: Node, key: Id, is_put: bool) {
        let silent = Vec::new();
        self.waiting.push(Operation { key, origin, is_put, has_arrived: false, hops: 0, silent });
    }

    /// Notes that a node has sent a message, so that it may get keys again.
    pub fn hear_from(&mut self, node: Node) {
        self.silent.remove(name(node));
    }

    pub fn receive(&mut self, from: Node, message: &Message) -> Option<Output> {
        match message {
            Message::Route(operation) => {
                self.waiting.push(operation.clone());
                None
            }
            Message::Done(outcome) => Some(Output::Done(*outcome)),
            Message::Handover { keys, is_leaving } => {
                self.insert(keys);
                if *is_leaving {
                    self.silent.insert(name(from));
                }
                Some(Output::Stored(keys.clone()))
            }
        }
    }

    pub fn on_timeout(&mut self, to: Node, request: &Message) {
        self.silent.insert(name(to));
        self.insert(request.handed_keys());
        if let Message::Route(operation) = request {
            let silent = [&operation.silent[..], &[to]].concat();
            self.waiting.push(Operation { silent, has_arrived: false, ..*operation });
        }
    }

    /// Routes a member's operations, and hands over the keys that it no longer owns. `outgoing` are
    /// the keys of its unacknowledged handovers.
    pub fn advance<P: Overlay>(
        &mut self,
        peer: &P,
        cx: Context<'_, P>,
        outgoing: &[Id],
    ) -> Effects {
        let mut effects = Effects::default();
        for operation in take(&mut self.waiting) {
            let Operation { key, origin, is_put, hops, .. } = operation;
            let is_found = !is_put && (self.keys.contains(&key) || outgoing.contains(&key));
            let hop = next_hop(peer, cx, &operation);
            let holder = match hop {
                _ if is_found => Some(cx.me),
                NextHop::Owner(owner) if owner == cx.me => is_put.then_some(owner),
                NextHop::Owner(to) | NextHop::Forward(to) if hops < MAX_HOPS => {
                    let has_arrived = hop == NextHop::Owner(to);
                    let next = Operation { has_arrived, hops: hops + 1, ..operation };
                    effects.messages.push((to, Message::Route(next)));
                    continue;
                }
                _ => None,
            };
            if is_put && holder.is_some() {
                self.insert(&[key]);
                effects.outputs.push(Output::Stored(vec![key]));
            }
            let is_absent = holder.is_none() && hop == NextHop::Owner(cx.me);
            let outcome = Outcome { key, is_put, holder, empty_owner: is_absent.then_some(cx.me) };
            match origin == cx.me {
                true => effects.outputs.push(Output::Done(outcome)),
                false => effects.messages.push((origin, Message::Done(outcome))),
            }
        }
        effects.messages.extend(self.hand_over(peer, cx, false));
        effects
    }

    /// Removes each key to which a neighbour is closer, or every key if the node is leaving. Returns
    /// the messages that carry them.
    pub fn hand_over<P: Overlay>(
        &mut self,
        peer: &P,
        cx: Context<'_, P>,
        is_leaving: bool,
    ) -> Vec<(Node, Message)> {
        let mut nodes = peer.neighbours(cx);
        nodes.retain(|node| *node != cx.me && !self.silent.contains(name(*node)));
        let candidates = nodes.iter().copied().chain((!is_leaving).then_some(cx.me));
        let handover = |&to: &Node| {
            let moves = |key: &mut Id| closest(cx, *key, candidates.clone()) == Some(to);
            let keys: Vec<Id> = self.keys.extract_if(.., moves).collect();
            (!keys.is_empty()).then_some((to, Message::Handover { keys, is_leaving }))
        };
        nodes.iter().filter_map(handover).collect()
    }
}

/// Returns the one of `nodes` that should own a key.
pub fn closest<P: Overlay>(
    cx: Context<'_, P>,
    key: Id,
    nodes: impl Iterator<Item = Node>,
) -> Option<Node> {
    nodes.min_by_key(|node| P::owner_rank(key, cx.id(*node)))
}

/// Applies the routing rule. From the supposed owner, an operation follows the key's handovers.
fn next_hop<P: Overlay>(peer: &P, cx: Context<'_, P>, operation: &Operation) -> NextHop {
    let Operation { key, silent, has_arrived, .. } = operation;
    let hop = if *has_arrived { NextHop::Owner(cx.me) } else { peer.next_hop(cx, *key, silent) };
    if hop != NextHop::Owner(cx.me) {
        return hop;
    }
    let neighbours = peer.neighbours(cx).into_iter().filter(|node| !silent.contains(node));
    closest(cx, *key, neighbours.chain([cx.me])).map_or(hop, NextHop::Owner)
}
