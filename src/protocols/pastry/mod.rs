//! Pastry: A. Rowstron and P. Druschel, *Pastry: Scalable, decentralized object location and routing
//! for large-scale peer-to-peer systems*, Middleware 2001.
//!
//! Nodes and keys share a ring of identifiers, and a key belongs to the numerically closest node. No
//! node knows all others, yet any node can reach a key's owner in a logarithmic number of hops.
//! Identifiers are written in base `2^b`, and a node has three tables:
//!
//! * The **routing table** has, in row `i`, nodes that share `i` digits with this one: one for each
//!   other value of the next digit. It keeps routes short.
//! * The **leaf set** has the adjacent nodes on both sides of the ring. It makes the last hop correct.
//! * The **neighbourhood set** has the nearest nodes in the network, which is a plane here. It helps
//!   new nodes to find nearby entries.
//!
//! If the leaf set covers the key, a lookup moves to the closest leaf. Otherwise it moves to the
//! routing table entry that shares one more digit with the key. In the rare case that there is none,
//! it moves to a node that shares at least as many digits and is numerically closer.
//!
//! A new node routes a join request to its own identifier. It takes a row from each node on the
//! route, and the leaf set of the last. It then makes itself known, and becomes *ready*: responsible
//! for keys. The hard part is when. If it is ready before its neighbours on the ring know it, a key has
//! two owners.
//!
//! The default join is therefore not that of 2001, but LuPastry's. The new node probes its leaves and
//! gets a lease from both ring neighbours, and a ready node admits one new node at a time. Azmy, Merz
//! and Weidenbach (ABZ 2016) proved correct delivery for it, for joins without failures. The earlier
//! joins are injected bugs.
//!
//! # Model checking
//!
//! The model checker tries the joins, and one crash with a restart. If no node joins, it also tries
//! one round of keep-alives. It loses no message and fires no join timeout. With `l=2`, Pastry
//! tolerates no crash, so none is tried.
//!
//! # Files to read
//!
//! The rules are in `src/overlay/pastry/node/`. [`bivalent_overlay::pastry::node`] lists them by the
//! paper's sections.
//!
//! 1. `routing.rs`: the choice of the next hop.
//! 2. `join.rs`: how a new node fills its tables. `admission.rs` is the side of the other nodes.
//! 3. `announce.rs` and `probe.rs`: when it becomes ready, in 2001 and in the later protocols.
//! 4. `repair.rs`: how failed nodes are replaced.
//! 5. `bugs.rs`: the injected bugs of routing.
//! 6. `properties.rs`, in this folder: what a run is checked for.

mod causes;
mod choice;
mod claims;
mod convergence;
mod explanation;
mod join;
mod properties;
mod protocol;
mod rules;
mod settings;
#[cfg(test)]
mod tests;
mod text;
mod view;

pub use settings::ABOUT;

use crate::peers::OverlayProtocol;
use bivalent_overlay::pastry::node::PastryNode;

pub type Pastry = OverlayProtocol<PastryNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const Pastry: Pastry = OverlayProtocol::NEW;
