//! Peer-to-peer overlays: networks in which any node can find the node responsible for a key.
//!
//! A node's rules are a [`peer::Peer`]. Small overlays run them on the common engine. That engine logs
//! every event, so large overlays run them on [`network::Network`] instead. Both use only integers and
//! keyed random draws, and give the same result natively and in every browser.
//!
//! | Module | Contents |
//! |---|---|
//! | [`peer`] | The interface between a node's rules and a simulator |
//! | [`network`] | The simulator for large overlays |
//! | [`pastry`], [`one_hop`], [`chord`], [`kademlia`] | The four overlays |
//! | [`dht`] | Large Chord and Kademlia: building, churn and lookup statistics |
//! | [`id`] | Identifiers: digits, prefixes and distances |
//! | [`population`] | All nodes, sets of them, and the closest node to a key |
//! | [`plane`] | Positions, distances and nearest neighbours |
//! | [`queue`] | The message queue: latency, timeouts and traffic |
//! | [`agenda`] | The event queue of One-Hop's aggregate model |
//! | [`churn`] | The schedule of arrivals and failures |
//! | [`measure`] | Histograms and lookup statistics |
//! | [`compare`] | All four overlays with the same nodes, keys and failures |
//! | [`open`] | Large overlays opened by a link: actions, undo, jobs and views |
//!
//! Long operations take a budget of steps and report their [`Progress`], so that a worker can run them
//! in slices and cancel them.
#![deny(clippy::float_arithmetic)]

pub mod agenda;
pub mod chord;
pub mod churn;
pub mod compare;
pub mod dht;
pub mod id;
pub mod kademlia;
pub mod measure;
pub mod network;
pub mod one_hop;
pub mod open;
pub mod pastry;
pub mod peer;
pub mod plane;
pub mod population;
pub mod queue;

/// The number of a node. In a large overlay it is the index in the [`population`].
pub type Node = u32;

/// The content of an empty table entry.
pub const NO_NODE: Node = Node::MAX;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    pub done: u64,
    /// An estimate, if the number of steps is not known in advance.
    pub total: u64,
}

impl Progress {
    pub const fn is_done(self) -> bool {
        self.done >= self.total
    }
}
