//! The verdicts on lookups in a large overlay, and their statistics.

use crate::Node;
use crate::id::Id;
use crate::measure::{LookupResult, LookupStats};
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The lookup returned a node.
    Delivered,
    /// A malicious node dropped the lookup.
    Dropped,
    /// The lookup looped, or found no way on.
    Lost,
}

/// A lookup that has ended, judged by the members of that moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lookup {
    pub source: Node,
    pub key: Id,
    /// The number that keyed its random choices, if it could make any.
    pub number: Option<u64>,
    /// The last node that it reached.
    pub at: Node,
    pub end: End,
    /// The member that is responsible for the key.
    pub owner: Option<Node>,
    pub result: LookupResult,
}

impl Lookup {
    /// True if the overlay's own rules made the lookup miss an existing owner.
    pub fn is_misrouted(&self) -> bool {
        !self.result.right && self.end != End::Dropped && self.owner.is_some()
    }
}

/// The measurements of a [`Dht`](super::Dht).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stats<C> {
    pub lookups: LookupStats,
    /// The number of failed lookups that returned a node.
    pub wrong: u64,
    /// The number of failed lookups that malicious nodes dropped.
    pub dropped: u64,
    pub timeouts: u64,
    /// The first misrouted lookup, followed by the most recent ones.
    pub misrouted: VecDeque<Lookup>,
    /// The number of joins and crashes caused by churn.
    pub changes: u64,
    /// The joins among them.
    pub joins: u64,
    pub counts: C,
}

impl<C> Stats<C> {
    /// Counts a lookup, and keeps up to `recent` misrouted ones after the first.
    pub(super) fn add(&mut self, lookup: &Lookup, recent: usize) {
        self.lookups.add(&lookup.result);
        self.timeouts += u64::from(lookup.result.timeouts);
        self.dropped += u64::from(lookup.end == End::Dropped);
        if lookup.is_misrouted() {
            self.wrong += u64::from(lookup.end == End::Delivered);
            self.misrouted.push_back(*lookup);
            if self.misrouted.len() > 1 + recent {
                self.misrouted.remove(1);
            }
        }
    }
}
