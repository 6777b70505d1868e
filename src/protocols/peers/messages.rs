//! The messages, timers, inputs, outputs and reasons of a small overlay on the common engine.

use super::storage;
use bivalent_engine::run::TypedKey;
use bivalent_overlay::Node;
use bivalent_overlay::peer::LookupTrace;
use bivalent_wire::words::Phrase;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The hash of a request's content.
pub type Fingerprint = u32;

/// Matches a reply to its request. A sequence number would make the state space infinite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Tag {
    pub request: Fingerprint,
    /// The number of equal requests that came before this one, since none was pending.
    pub copy: u8,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body<M> {
    Peer(M),
    Storage(Arc<storage::Message>),
}

impl<M> Body<M> {
    pub fn peer(&self) -> Option<&M> {
        if let Self::Peer(message) = self { Some(message) } else { None }
    }

    pub fn storage(&self) -> Option<&storage::Message> {
        if let Self::Storage(message) = self { Some(message) } else { None }
    }
}

impl<M: Hash> Hash for Body<M> {
    /// Adds nothing to the overlay's own messages, as the check digests in links require.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Self::Peer(message) => message.hash(hasher),
            Self::Storage(message) => (u64::MAX, message).hash(hasher),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<M> {
    OneWay(Body<M>),
    Request(Tag, Body<M>),
    Reply(Tag, Body<M>),
    /// The answer to a request that needs no reply.
    Ack(Tag),
}

impl<M> Message<M> {
    /// Returns the overlay's own message, if this is one.
    pub fn payload(&self) -> Option<&M> {
        self.body()?.peer()
    }

    /// Returns the content, or `None` for an acknowledgement.
    pub fn body(&self) -> Option<&Body<M>> {
        match self {
            Self::OneWay(it) | Self::Request(_, it) | Self::Reply(_, it) => Some(it),
            Self::Ack(_) => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T, K> {
    /// The timeout of a request to a node.
    Timeout(Node, Fingerprint),
    Peer(T),
    Task(K),
    /// The start of a join.
    Join,
}

/// A request from the user.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<K> {
    /// Join through the given contact, or through the default one.
    Join(Option<Node>),
    Leave,
    Lookup(TypedKey),
    /// Run every periodic task once.
    Upkeep,
    Task(K),
    /// One of the overlay's own commands: (verb, argument).
    Command(&'static str, Argument<TypedKey>),
}

/// The argument of a command. A request without one has the number 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Argument<K> {
    Key(K),
    /// A number or a node.
    Number(u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output<O> {
    Joined,
    /// No contact has let the node in.
    JoinFailed,
    Left,
    /// A request to this node has timed out.
    Timeout(Node),
    Lookup(Arc<LookupTrace>),
    Peer(Arc<O>),
    /// A request to this node has timed out, and is sent again.
    Retry(Node),
    Storage(Arc<storage::Output>),
}

/// The reason for ignoring a message or rejecting a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason(pub Phrase);

impl Hash for Reason {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.en.hash(hasher);
    }
}
