//! Chord: I. Stoica, R. Morris, D. Karger, M. F. Kaashoek and H. Balakrishnan, *Chord: A Scalable
//! Peer-to-peer Lookup Service for Internet Applications*, SIGCOMM 2001.
//!
//! Nodes and keys share a ring of identifiers, and a key belongs to its *successor*: the first node at
//! or after it. Each node keeps a list of its next successors, its predecessor, and a *finger* for each
//! power of two: the first node at least that far ahead. Correct successors make lookups correct.
//! Fingers only make them fast, by halving the remaining distance with each hop.
//!
//! 1. A lookup moves to the finger that most closely precedes the key, until the key lies between a
//!    node and its successor.
//! 2. A joining node looks up its own identifier, and copies the list of its predecessor.
//! 3. In `stabilize`, a node copies its successor's list and learns its successor's predecessor. If
//!    that node is closer and answers, it becomes the successor. The node then notifies its successor.
//!
//! A join changes no other node. Stabilization alone brings a new node into the ring and closes the gap
//! that a failed one leaves, so it must work however joins and failures interleave.
//!
//! The default rules are the corrected ones of Zave, *Reasoning About Identifier Spaces: How to Make
//! Chord Correct* (IEEE TSE 43(12), 2017). The rules of 2001, as Zave reads them, can break the ring,
//! and are injected bugs.
//!
//! # Model checking
//!
//! The model checker tries up to two crashes and four rounds of stabilization, within Zave's
//! assumptions. The bugs `short-join`, `blind` and `replaces` show only if a node joins, so
//! injecting one of them adds such a node.
//!
//! # Files to read
//!
//! The rules are in `src/overlay/chord/node/`, which is [`bivalent_overlay::chord::node`].
//!
//! 1. `lookup.rs`: `find_successor`, and the joins and finger refreshes that use it.
//! 2. `ring.rs`: `stabilize` and `notify`.
//! 3. `bugs.rs`: the injected bugs.
//! 4. `properties.rs`, in this folder: Zave's invariants.

mod causes;
mod choice;
mod explanation;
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
use bivalent_overlay::chord::node::ChordNode;
use bivalent_overlay::peer::Context;

pub type Chord = OverlayProtocol<ChordNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const Chord: Chord = OverlayProtocol::NEW;

type Cx<'a> = Context<'a, ChordNode>;
