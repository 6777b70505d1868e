//! Pastry's messages.

use super::tables::{Side, Tables};
use crate::Node;
use crate::peer::LookupTrace;
use crate::queue::{HEADER_BYTES, NODE_BYTES, Payload};
use std::sync::Arc;

/// A copy of a node's tables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub owner: Node,
    /// The version of the owner's leaf set.
    pub stamp: u32,
    pub tables: Tables,
}

impl State {
    /// Returns the nodes in the tables, and then the owner.
    pub fn nodes(&self) -> impl Iterator<Item = Node> + '_ {
        self.tables.known().chain([self.owner])
    }
}

/// The reason for a ping. Like [`EntrySearch`], it is the sender's own continuation, and does not
/// count toward the size of the message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Purpose {
    KeepAlive,
    /// The receiver is a candidate leaf. The list holds the next candidates.
    Leaf(Side, Vec<Node>),
    /// The receiver is a candidate for a routing table entry.
    Entry(EntrySearch),
    /// The receiver is a candidate neighbour. The lists hold the next candidates, and the neighbours
    /// that can be asked for more.
    Neighbour(Vec<Node>, Vec<Node>),
}

/// The search for the replacement of a routing table entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EntrySearch {
    pub row: u32,
    pub column: u32,
    /// The nodes to ask next, in order.
    pub remaining: Vec<Node>,
    /// True once any node has replied.
    pub was_answered: bool,
}

/// A message. `attempt` numbers the attempts of a join from 1, and is 0 for a table refresh.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A join request, routed to the joiner's identifier. `hop` is the receiver's index on the route.
    Join {
        joiner: Node,
        attempt: u32,
        hop: u32,
    },
    /// The state of a node on the route of a join.
    JoinState {
        state: Arc<State>,
        attempt: u32,
        hop: u32,
        is_last: bool,
    },
    StateRequest {
        attempt: u32,
    },
    StateReply {
        state: Arc<State>,
        attempt: u32,
    },
    /// The joiner's state, with the stamp of the last state that it got from the receiver.
    Announce {
        state: Arc<State>,
        attempt: u32,
        stamp: Option<u32>,
    },
    /// The reply to `Announce`, with the sender's state if the joiner lacks one of its leaves.
    Welcome {
        state: Option<Arc<State>>,
        attempt: u32,
    },
    /// A request for the leaf set, to fill a vacancy on the given side.
    LeafSetRequest(Side),
    LeafSetReply(Side, Vec<Node>),
    EntryRequest(EntrySearch),
    EntryReply(Option<Node>, EntrySearch),
    /// A request for the neighbourhood set, with the nodes to ask next.
    NeighboursRequest(Vec<Node>),
    /// The neighbourhood set, and the list of the request.
    NeighboursReply(Vec<Node>, Vec<Node>),
    Ping(Purpose),
    Pong(Purpose),
    /// The sender's leaves. It asks the receiver to consider the sender as a leaf.
    Probe(Vec<Node>),
    ProbeReply(Vec<Node>),
    /// A request to confirm that the sender is a ring neighbour.
    LeaseRequest {
        is_retry: bool,
    },
    /// A grant holds for each side on which none of `leaves` lies between the two nodes.
    LeaseReply {
        is_granted: bool,
        leaves: Vec<Node>,
    },
    /// The sender has finished its join.
    Ready,
    /// The sender leaves. The lists are its leaves, by [`Side`].
    Leave([Vec<Node>; 2]),
    Lookup(Box<LookupTrace>),
    /// The join request of a node that others still have in their tables. It waits for no other join.
    Rejoin(JoinRequest),
    /// Asks an admitted node to repeat `Ready` if it has finished its join.
    ReadyRequest,
    /// Asks the receiver to ping one of its leaves, which did not answer the sender.
    Suspect(Node),
}

/// The contents of [`Message::Join`] or [`Message::Rejoin`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct JoinRequest {
    pub joiner: Node,
    pub attempt: u32,
    pub hop: u32,
    pub is_rejoin: bool,
    /// The nodes that have passed a rejoin back because they are not ready.
    pub avoided: Vec<Node>,
}

impl JoinRequest {
    pub(super) fn new(joiner: Node, attempt: u32, hop: u32) -> Self {
        Self { joiner, attempt, hop, is_rejoin: false, avoided: Vec::new() }
    }

    /// Returns the contents of a message, if it is a join request.
    pub fn of(message: &Message) -> Option<Self> {
        match message {
            Message::Join { joiner, attempt, hop } => Some(Self::new(*joiner, *attempt, *hop)),
            Message::Rejoin(request) => Some(request.clone()),
            _ => None,
        }
    }

    /// Returns the message for the node at index `hop` of the route.
    pub(super) fn for_hop(self, hop: u32) -> Message {
        match self.is_rejoin {
            true => Message::Rejoin(Self { hop, ..self }),
            false => Message::Join { joiner: self.joiner, attempt: self.attempt, hop },
        }
    }
}

/// Values of [`Message::kind`].
pub mod kind {
    /// The requests of a join.
    pub const JOIN: [usize; 3] = [0, 2, 4];
    pub const LEAF_SET_REQUEST: usize = 6;
    pub const ENTRY_REQUEST: usize = 8;
    pub const NEIGHBOURS_REQUEST: usize = 10;
    pub const LEAF_PING: usize = 12;
    pub const ENTRY_PING: usize = 13;
    pub const NEIGHBOUR_PING: usize = 14;
    /// An entry request that follows a reply without a usable entry.
    pub const FURTHER_ENTRY_REQUEST: usize = 17;
}

impl Payload for Message {
    const KINDS: usize = 19;

    fn kind(&self) -> usize {
        match self {
            Message::Join { .. } | Message::Rejoin(_) => 0,
            Message::JoinState { .. } => 1,
            Message::StateRequest { .. } => 2,
            Message::StateReply { .. } => 3,
            Message::Announce { .. } => 4,
            Message::Welcome { .. } => 5,
            Message::LeafSetRequest(_) => kind::LEAF_SET_REQUEST,
            Message::LeafSetReply(..) => 7,
            Message::EntryRequest(search) if search.was_answered => kind::FURTHER_ENTRY_REQUEST,
            Message::EntryRequest(_) => kind::ENTRY_REQUEST,
            Message::EntryReply(..) => 9,
            Message::NeighboursRequest(_) => kind::NEIGHBOURS_REQUEST,
            Message::NeighboursReply(..) => 11,
            Message::Ping(Purpose::Leaf(..)) => kind::LEAF_PING,
            Message::Ping(Purpose::Entry(..)) => kind::ENTRY_PING,
            Message::Ping(Purpose::Neighbour(..)) => kind::NEIGHBOUR_PING,
            Message::Ping(Purpose::KeepAlive) => 15,
            Message::Pong(_) => 16,
            _ => 18,
        }
    }

    fn bytes(&self) -> u64 {
        let nodes = match self {
            Message::JoinState { state, .. }
            | Message::StateReply { state, .. }
            | Message::Announce { state, .. }
            | Message::Welcome { state: Some(state), .. } => state.nodes().count(),
            Message::LeafSetReply(_, nodes)
            | Message::NeighboursReply(nodes, _)
            | Message::Probe(nodes)
            | Message::ProbeReply(nodes)
            | Message::LeaseReply { leaves: nodes, .. } => nodes.len(),
            Message::Leave([larger, smaller]) => larger.len() + smaller.len(),
            Message::Join { .. }
            | Message::EntryReply(Some(_), _)
            | Message::Lookup(_)
            | Message::Suspect(_) => 1,
            Message::Rejoin(request) => 1 + request.avoided.len(),
            _ => 0,
        };
        HEADER_BYTES + NODE_BYTES * nodes as u64
    }
}
