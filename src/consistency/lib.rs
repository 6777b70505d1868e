//! Consistency checkers: can the results that clients observed be explained by a single copy of the
//! object that executes one operation at a time?
//!
//! A [`History`] records each operation's client, interval and result. [`linearizable`] looks for
//! an order of the operations that respects real time, [`sequential`] for one that respects each
//! client's program order. [`kept`] checks a weaker model ([`Promise`]): causal consistency or a
//! session guarantee. A new data type implements [`Object`].
//!
//! Registers with distinct writes, locks, queues and sets have specialized O(n log n) checkers.
//! Everything else falls back to a general search.
//!
//! This is a separate crate because it is optimized for speed, while the rest of the page is
//! optimized for size.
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
