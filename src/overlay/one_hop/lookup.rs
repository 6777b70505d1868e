//! Lookups, which take one request if the table is correct.

use super::{Kind, NONE, OneHop, Task};
use crate::id::Id;
use bivalent_engine::sim::Time;

/// The time after which a lookup is abandoned.
const LOOKUP_TIMEOUT: Time = Time::millis(4_000);

/// Statistics on lookups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lookups {
    /// The number of lookups.
    pub asked: u64,
    /// Lookups whose first request did not go to the key's live owner.
    pub first_try_failed: u64,
    /// Requests to failed nodes.
    pub timeouts: u64,
    /// Lookups that were abandoned.
    pub abandoned: u64,
    /// Lookups that ended at a node that wrongly claimed the key.
    pub wrong: u64,
    /// Successful lookups by their number of hops. The last entry includes longer ones.
    pub hops: [u64; 6],
    /// The total path length of successful lookups.
    pub travelled: u64,
    /// The total direct distance from origin to owner.
    pub direct: u64,
}

impl Lookups {
    /// Returns the total number of hops of successful lookups.
    pub fn all_hops(&self) -> u64 {
        self.hops.iter().zip(0..).map(|(count, hops)| count * hops).sum()
    }

    /// Returns the failed first attempts per million lookups.
    pub fn failed_in_a_million(&self) -> u64 {
        self.first_try_failed * 1_000_000 / self.asked.max(1)
    }
}

/// A lookup in progress.
#[derive(Default)]
struct ActiveLookup {
    at: u32,
    spent: Time,
    hops: u32,
    travelled: u64,
    clean: bool,
    requests: Vec<LookupRequest>,
}

/// The reason for choosing the receiver of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It represents the slice of the key: the first of two hops.
    Representative,
    /// It owns the key according to the sender's table.
    Believed,
    /// The previous receiver named it as the owner.
    Named,
}

/// A request of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LookupRequest {
    /// The sender. In the two-hop scheme, the representative sends the second request.
    pub from: u32,
    pub to: u32,
    pub reason: Reason,
    pub answered: bool,
}

/// The requests and the result of a lookup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    pub requests: Vec<LookupRequest>,
    /// The node that claimed the key, if any.
    pub found: Option<u32>,
    /// True if that node owns the key.
    pub right: bool,
    /// The path length, in thousandths of a unit.
    pub travelled: u64,
}

impl OneHop {
    pub(super) fn random_lookup(&mut self) {
        let every = 1_000_000 / u64::from(self.settings.lookups.max(1));
        self.plan_in(Time(every.max(1)), Task::Lookup);
        let key = Id::random(&mut self.rng);
        if let Some(from) = self.random_member() {
            self.look_up(from, key);
        }
    }

    /// Looks up a key, and returns the node that claims it.
    pub fn look_up(&mut self, from: u32, key: Id) -> Option<u32> {
        self.trace(from, key)?.found
    }

    /// Looks up a key, and returns every request. Returns `None` if no node is up.
    pub fn trace(&mut self, from: u32, key: Id) -> Option<Trace> {
        let owner = self.owner(key)?;
        self.lookups.asked += 1;
        let mut lookup = ActiveLookup { at: from, clean: true, ..ActiveLookup::default() };
        let found = match self.first_hop(&mut lookup, key) {
            true => self.find(&mut lookup, key),
            false => None,
        };
        let right = found == Some(owner);
        self.lookups.first_try_failed += u64::from(!right || !lookup.clean);
        self.lookups.abandoned += u64::from(found.is_none());
        self.lookups.wrong += u64::from(found.is_some() && !right);
        if right {
            let last = self.lookups.hops.len() - 1;
            self.lookups.hops[(lookup.hops as usize).min(last)] += 1;
            self.lookups.travelled += lookup.travelled;
            self.lookups.direct += self.distance(from, owner);
        }
        Some(Trace { requests: lookup.requests, found, right, travelled: lookup.travelled })
    }

    /// Returns the number of failed nodes that the table of `from` lists between a key and its
    /// first live successor.
    pub fn failed_entries_before(&self, from: u32, key: Id) -> u32 {
        let at = self.nodes.partition_point(|node| node.id < key) as u32;
        let believed = (at..self.pool()).chain(0..at).filter(|node| self.believes(from, *node));
        believed.take_while(|node| !self.is_up(*node)).count() as u32
    }

    /// Returns the number of timeouts after which a lookup is abandoned.
    pub fn max_timeouts() -> u32 {
        LOOKUP_TIMEOUT.0.div_ceil(super::slice::RETRY.0) as u32
    }

    /// Takes the first hop of the two-hop scheme, to the nearest representative of the key's slice.
    /// Returns false if none replies.
    fn first_hop(&mut self, lookup: &mut ActiveLookup, key: Id) -> bool {
        let Some(points) = self.settings.representatives else { return true };
        let slice = self.layout.slice_at(super::position(key));
        if slice == self.layout.slice_of(lookup.at) {
            return true;
        }
        let known = (1..=points).map(|point| self.believed_representative(lookup.at, slice, point));
        let mut known: Vec<u32> = known.filter(|&name| name != NONE).collect();
        known.sort_by_key(|&name| (self.distance(lookup.at, name), name));
        known.dedup();
        known.retain(|&name| self.is_unsuspected(lookup.at, name));
        for name in known {
            if lookup.spent >= LOOKUP_TIMEOUT {
                return false;
            }
            if self.send_request(lookup, name, Reason::Representative) {
                return true;
            }
        }
        false
    }

    /// False if `node` has itself detected the failure of the representative `name`.
    fn is_unsuspected(&self, node: u32, name: u32) -> bool {
        self.is_up(name) || !self.learned.contains(&(node, self.history.last(name)))
    }

    /// Continues a lookup until a node claims the key. A receiver redirects to any closer node in
    /// its table, unless the sender knows that this node has failed.
    fn find(&mut self, lookup: &mut ActiveLookup, key: Id) -> Option<u32> {
        let origin = lookup.at;
        let mut named = None;
        while lookup.spent < LOOKUP_TIMEOUT {
            let (next, reason) = match named.take() {
                Some(next) => (next, Reason::Named),
                None => (self.believed_owner(origin, key)?, Reason::Believed),
            };
            if next == origin {
                return Some(next);
            }
            lookup.at = origin;
            if !self.send_request(lookup, next, reason) {
                continue;
            }
            let owner = self.first_after(key, |other| {
                self.believes(next, other) && !self.corrects(origin, next, other)
            })?;
            if owner == next {
                return Some(next);
            }
            lookup.clean = false;
            self.learn(origin, owner, next);
            named = Some(owner);
        }
        None
    }

    /// Sends one request, and returns true if it is answered. After a timeout, the sender removes
    /// the receiver from its table, and later reports the failure unless dissemination has
    /// delivered it.
    fn send_request(&mut self, lookup: &mut ActiveLookup, next: u32, reason: Reason) -> bool {
        let origin = lookup.at;
        let answered = self.is_up(next);
        lookup.requests.push(LookupRequest { from: origin, to: next, reason, answered });
        let span = self.send(Kind::Lookup, origin, next, 0);
        if !answered {
            lookup.spent += super::slice::RETRY;
            lookup.clean = false;
            self.lookups.timeouts += 1;
            self.remove_failed(origin, next);
            let event = self.history.last(next);
            let wait = Time(2 * self.settings.t_big.0);
            self.plan_in(wait, Task::Report { event, reporter: origin });
            return false;
        }
        self.send(Kind::Lookup, next, origin, 0);
        lookup.hops += 1;
        lookup.travelled += self.distance(origin, next);
        lookup.spent += span;
        lookup.at = next;
        true
    }

    /// True if `node` knows that `other` has failed, and `listener` has no newer event.
    fn corrects(&self, node: u32, listener: u32, other: u32) -> bool {
        let known = self.last_known(node, other);
        known.is_some_and(|event| !self.history.event(event).alive)
            && known >= self.last_known(listener, other)
    }

    /// Copies the latest event about `other` from the table of `reporter`.
    fn learn(&mut self, node: u32, other: u32, reporter: u32) {
        if let Some(event) = self.last_known(reporter, other) {
            self.learned.insert((node, event));
        }
    }

    /// The first live node at or after a key.
    pub fn owner(&self, key: Id) -> Option<u32> {
        self.first_after(key, |node| self.nodes[node as usize].live)
    }

    /// Returns the key's owner according to the table of `node`.
    pub fn believed_owner(&self, node: u32, key: Id) -> Option<u32> {
        self.first_after(key, |other| self.believes(node, other))
    }

    fn first_after(&self, key: Id, members: impl Fn(u32) -> bool) -> Option<u32> {
        let at = self.nodes.partition_point(|node| node.id < key) as u32;
        (at..self.pool()).chain(0..at).find(|&node| members(node))
    }
}
