//! Consistency checkers: can the results that clients observed be explained by a single copy of the
//! object that executes one operation at a time?
//!
//! A [`History`] records each operation's client, interval and result. [`check_linearizability`]
//! looks for an order of the operations that respects real time, [`check_sequential_consistency`]
//! for one that respects each client's program order. [`check_weak_model`] checks a weaker model
//! ([`WeakModel`]): causal consistency or a session guarantee. A new data type implements
//! [`DataModel`].
//!
//! Registers with distinct writes, locks, queues and sets have specialized O(n log n) checkers.
//! Everything else falls back to a general search.
//!
//! This is a separate crate because it is optimized for speed, while the rest of the web page is
//! optimized for size.
#![warn(missing_docs)]

mod bags;
mod check;
mod conflict;
mod greedy;
mod hint;
mod history;
mod incremental;
mod locks;
mod object;
mod precedence;
mod queues;
mod relaxed;
mod search;
mod sets;
mod stale;
mod verdict;
mod visited;
mod weaker;
mod zones;

#[cfg(test)]
mod tests;

pub use check::{
    OrderFlaw, check_both_orders, check_linearizability, check_sequential_consistency,
    find_order_flaw,
};
pub use history::{History, Operation};
pub use incremental::IncrementalChecker;
pub use object::{
    Bag, DataModel, GrowOnlySet, Lock, LockAction, OwnedLock, PutResult, Queue, QueueAction,
    Register, RegisterAction, SetAction, Value, ValueAccess, VersionedAction, VersionedEntry,
};
pub use search::OrderConstraint;
pub use verdict::{Conflict, ConflictReason, ConsistencyVerdict, DEFAULT_LIMIT};
pub use weaker::{WeakModel, WeakVerdict, check_weak_model};
