//! The paths of messages in a small overlay: the hops of a lookup or a join, the spread of a
//! membership event, and the repair of the nodes' tables.

use crate::overlays::identifiers::{IdSpaceView, LookupTrace, PeerTable, PointerKind};
use crate::phrase;
use crate::words::Phrase;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The fate of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Transit {
    #[default]
    InFlight,
    Delivered,
    Lost,
}

/// A request of a lookup or a join, with the reason for its receiver.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoutedHop {
    pub from: u32,
    pub to: u32,
    pub transit: Transit,
    /// The network distance, as the latency without jitter, in microseconds.
    pub latency: u64,
    pub choice: RoutingChoice,
}

/// The way in which a node chose a next hop.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoutingChoice {
    /// The rule in a few words, such as `row 1`.
    pub rule: String,
    /// The rule in a sentence.
    pub why: String,
    /// The surroundings of the entry that was used, as they were then.
    pub table: PeerTable,
    /// The range of the leaf set, if it decided: (first, last), clockwise.
    pub range: Option<(u32, u32)>,
    /// In an iterative lookup, the process whose answer named the receiver.
    #[serde(default)]
    pub referrer: Option<u32>,
}

/// Returns the rows or columns that are shown of a table: up to `count` below `end`, around `index`.
pub fn excerpt_range(index: u32, count: u32, end: u32) -> Range<u32> {
    let start = index.saturating_sub(count / 2).min(end.saturating_sub(count));
    start..end.min(start + count)
}

/// A join whose request is routed to the new node's own identifier.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JoinView {
    /// The process that joins.
    pub node: u32,
    /// The requests so far, starting with that to the contact.
    pub route: Vec<RoutedHop>,
    /// The nodes on the route whose state has reached the new node.
    pub suppliers: Vec<JoinSupplier>,
    /// The new node's tables, with the supplier of each row.
    pub tables: Vec<PeerTable>,
}

/// A node from which a new node has copied a part of its tables.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JoinSupplier {
    pub node: u32,
    /// The part in a few words, such as `row 1`.
    pub part: String,
}

/// The progress of the maintenance after a fault or a join.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RepairView {
    /// The heading, such as `Repair of the ring`.
    pub title: String,
    /// The changes since that fault or join, in the order of the nodes' identifiers. There is at
    /// least one.
    pub changes: Vec<TableChange>,
    /// True if the latest lookup belongs to an earlier move, so that the pictures leave it out.
    #[serde(default)]
    pub hides_lookup: bool,
}

impl RepairView {
    pub fn has_changed(&self, node: u32) -> bool {
        self.changes.iter().any(|change| change.node == node)
    }
}

/// A change of an entry among the neighbours that a node knows.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TableChange {
    pub node: u32,
    /// The change in a few words, such as `N48's successor is now N56`.
    pub text: String,
}

/// The progress of a join or a departure that every node must learn of.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SpreadView {
    /// The event, such as `N4 is gone`.
    pub title: String,
    /// The process that joined or departed.
    pub subject: u32,
    /// The live members that know of the event.
    pub informed: Vec<InformedNode>,
    /// The recent messages that carried it.
    pub trail: Vec<TrailMessage>,
}

impl SpreadView {
    /// Returns the entry of a process that knows of the event.
    pub fn of(&self, node: u32) -> Option<&InformedNode> {
        self.informed.iter().find(|it| it.node == node)
    }
}

/// A node that knows of a membership event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InformedNode {
    pub node: u32,
    /// The step at which it learned; null if that was long ago, or part of its own join.
    pub step: Option<u32>,
    /// The virtual time of that step, in microseconds.
    pub time: Option<u64>,
}

/// A message that carries a membership event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TrailMessage {
    pub from: u32,
    pub to: u32,
    pub stage: TrailStage,
    pub transit: Transit,
}

/// A level of the hierarchy that spreads membership events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum TrailStage {
    Report,
    ToSlice,
    ToUnit,
    KeepAlive,
}

impl TrailStage {
    /// The stages in the order in which an event passes them.
    pub const ALL: [Self; 4] = [Self::Report, Self::ToSlice, Self::ToUnit, Self::KeepAlive];

    pub const fn title(self) -> Phrase {
        match self {
            Self::Report => phrase!("report", "上报"),
            Self::ToSlice => phrase!("slice update", "切片通报"),
            Self::ToUnit => phrase!("unit update", "单元通报"),
            Self::KeepAlive => phrase!("keep-alive", "保活"),
        }
    }
}

/// The loss of a contact from a bucket, by process numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Eviction {
    /// The owner of the bucket.
    pub node: u32,
    pub contact: u32,
}

impl IdSpaceView {
    /// Returns the eviction that a recent violation is about.
    pub fn eviction(&self) -> Option<Eviction> {
        (0..).zip(&self.nodes).find_map(|(node, peer)| {
            let evicted = peer.pointers.iter().find(|it| it.kind == PointerKind::Evicted)?;
            Some(Eviction { node, contact: evicted.to })
        })
    }

    /// Returns the latest lookup, unless a join, a repair or a violation has taken its place.
    pub fn shown_lookup(&self) -> Option<&LookupTrace> {
        let is_hidden = self.repair.as_ref().is_some_and(|repair| repair.hides_lookup);
        self.lookup.as_ref().filter(|_| self.join.is_none() && !is_hidden && !self.is_lookup_aside)
    }

    /// Returns the repair, unless the spread of an event shows it better.
    pub fn shown_repair(&self) -> Option<&RepairView> {
        self.repair.as_ref().filter(|_| self.spread.is_none())
    }

    /// Returns the hops of the latest join or lookup.
    pub fn shown_route(&self) -> &[RoutedHop] {
        match &self.join {
            Some(join) => &join.route,
            None if self.is_lookup_aside => &[],
            None => &self.route,
        }
    }

    /// Returns the identifier to which [`Self::shown_route`] leads.
    pub fn destination(&self) -> Option<u32> {
        let joining = self.join.as_ref().map(|join| self.nodes[join.node as usize].id);
        joining.or(self.shown_lookup().map(|lookup| lookup.key))
    }

    /// Returns the process that a violation, or else the latest join or lookup, is about.
    pub fn main_node(&self) -> Option<u32> {
        let joining = self.join.as_ref().map(|join| join.node).or(self.newcomer);
        let origin = self.lookup.as_ref().map(|lookup| lookup.origin);
        let evicting = self.eviction().map(|eviction| eviction.node);
        evicting.or(self.cited.first().copied()).or(joining).or(origin)
    }

    /// Returns the number of leading digits that an identifier shares with the route's destination,
    /// or 0 if the overlay does not route by prefixes.
    pub fn shared_digits(&self, id: u32) -> u32 {
        let digit_bits = self.digit_bits.or((self.is_tree && self.format.radix == 2).then_some(1));
        self.destination().zip(digit_bits).map_or(0, |(key, digit)| {
            ((id ^ key).leading_zeros() - (u32::BITS - self.format.bits)) / digit
        })
    }

    /// Returns the most digits that a node on the route shares with its destination.
    pub fn matched_digits(&self) -> u32 {
        let reached = self.shown_route().iter().filter(|hop| hop.transit != Transit::Lost);
        let origin = self.shown_lookup().map(|lookup| lookup.origin);
        let nodes = reached.map(|hop| hop.to).chain(origin);
        nodes.map(|p| self.shared_digits(self.nodes[p as usize].id)).max().unwrap_or(0)
    }

    /// Writes an identifier in two parts: its first `digits` digits, and the rest.
    pub fn split(&self, id: u32, digits: u32) -> [String; 2] {
        let mut prefix = self.format.write(id);
        let rest = prefix.split_off(prefix.len().min(digits as usize));
        [prefix, rest]
    }
}
