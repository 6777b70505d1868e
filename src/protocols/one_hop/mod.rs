//! One-Hop lookups: A. Gupta, B. Liskov and R. Rodrigues, *Efficient Routing for Peer-to-Peer
//! Overlays*, NSDI 2004.
//!
//! Every node keeps the whole membership, so a lookup is one request to the key's successor. If the
//! table is outdated, the request times out or is redirected, and the lookup takes another hop.
//!
//! In return, every join and departure must reach every node, quickly and without overloading any.
//! A hierarchy does that. The ring is divided into slices, and each slice into units. The leader of
//! each is its first node at or after the midpoint, or else its last node, so there is no election.
//!
//! 1. A node that notices an event reports it to its slice leader.
//! 2. The slice leader notifies each other slice leader, once every `t_big`.
//! 3. Each slice leader batches events for `t_wait`, and sends them to its unit leaders.
//! 4. From a unit leader, events travel outwards on the keep-alives, up to the unit's borders.
//!
//! Longer waits save messages, but leave tables outdated for longer. To keep runs short, `t_wait` is
//! two keep-alive periods here, and `t_big` is four.
//!
//! Without failures, an event travels to each node along one path. A node that fails can therefore
//! take events with it, and those must be sent again to the node that replaces it. One injected bug
//! omits that. The other lets a node lead a slice to which it does not belong.
//!
//! # Files to read
//!
//! The rules are in `src/overlay/one_hop/node/`, which is [`bivalent_overlay::one_hop::node`].
//!
//! 1. `dissemination.rs`: the four steps, and the recovery of lost events.
//! 2. `mod.rs`: the membership table, joins, failure detection and lookups.
//! 3. `config.rs`: slices, units and leaders, and the injected bugs.
//! 4. `properties.rs`, in this folder: what a run is checked for.

mod causes;
mod choice;
mod explanation;
mod properties;
mod protocol;
mod rules;
mod settings;
mod spread;
#[cfg(test)]
mod tests;
mod text;
mod view;

pub use settings::ABOUT;

use crate::peers::OverlayProtocol;
use bivalent_overlay::one_hop::node::OneHopNode;
use bivalent_overlay::peer::Context;

pub type OneHop = OverlayProtocol<OneHopNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const OneHop: OneHop = OverlayProtocol::NEW;

type Cx<'a> = Context<'a, OneHopNode>;
