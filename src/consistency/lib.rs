//! Consistency checkers: can the answers that clients got be explained by one copy of the object, used by one client
//! at a time?
//!
//! A [`History`] says who did what, when, and with which answer. [`linearizable`] looks for an order of its operations
//! that respects real time, [`sequential`] for one that keeps each client's own order.
//! [`kept`] asks whether a store kept a weaker [`Promise`].
//!
//! | file | what it holds |
//! |---|---|
//! | `history` | operations |
//! | `object/` | registers and entries of key-value stores, queues, locks, sets; a new one implements [`Object`] |
//! | `judge` | the questions |
//! | `initial` | registers whose initial value is unknown |
//! | `zones` | registers whose writes are all different |
//! | `eager` | registers whose writes overlap widely |
//! | `stale` | answers of registers that nobody can have given, and simple reasons |
//! | `locks`, `queues`, `bags`, `sets` | the objects of these names, like registers in O(n log n) |
//! | `conflict` | which few operations contradict each other |
//! | `relaxed` | whether some operations have an order if the others can do as they like |
//! | `incremental` | registers judged while their history grows |
//! | `weaker` | causal consistency and the session guarantees |
//! | `walk`, `rows` | everything else: a search over how far each client is |
//!
//! This is a crate of its own because it is compiled for speed where the rest of the page is compiled to be small.
#![warn(missing_docs)]

mod bags;
mod conflict;
mod eager;
mod history;
mod incremental;
mod initial;
mod judge;
mod locks;
mod object;
mod queues;
mod relaxed;
mod rows;
mod sets;
mod stale;
mod verdict;
mod walk;
mod weaker;
mod zones;

#[cfg(test)]
mod tests;

pub use history::{History, Operation};
pub use incremental::Incremental;
pub use initial::Exclusions;
pub use judge::{Flaw, flaw, linearizable, sequential};
pub use object::{
    Bag, Lock, LockAction, Object, OwnedLock, PutAnswer, Queue, QueueAction, Register,
    RegisterAction, Set, SetAction, Value, Versioned, VersionedAction, first_values,
};
pub use verdict::{Conflict, Reason, USUAL_LIMIT, Verdict};
pub use walk::Order;
pub use weaker::{Kept, Promise, kept};
pub use zones::{Zone, zones};
