//! Commands and views for peer-to-peer overlay networks. Pastry, One-Hop, Chord and Kademlia use
//! the same types.

use super::node_names::NodeNames;
use crate::overlays::identifiers::PeerTable;
use crate::words::{Language, group_digits};
use crate::{InjectedBug, ParameterView, VerdictStatus, say};
use serde::{Deserialize, Serialize};

/// The identifiers of the overlay networks in scenario URLs.
pub const OVERLAY_NAMES: [&str; 4] = ["pastry", "one-hop", "chord", "kademlia"];

/// The virtual time in which an event reaches all nodes of One-Hop with default parameters, in seconds.
pub const SPREAD_SECONDS: u32 = 60;

/// A command specific to an open overlay network. The general `Command`s work for overlay networks
/// too.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum OverlayCommand {
    /// Continues the current long-running job, such as building the network, for about `budget`
    /// units of work (joins, lookups or events).
    Advance { budget: u32 },
    /// Cancels the current long-running job. Its effects so far remain, and the scenario URL
    /// records only the completed part. Building the routing tables has no partial result, so it
    /// continues.
    Cancel,
    /// Returns the identifiers and positions of all nodes.
    Outline,
    /// Returns the state of one node.
    Look { node: u32 },
    /// Compares the four routing protocols on networks like the open one, which stays unchanged.
    /// This is a separate job: each `Advance`, or repeating this command, does a slice of it until
    /// the answer reports no work left. `Cancel` does not affect it.
    Compare {
        /// The fraction of nodes that fail before the lookups, in thousandths.
        dead: u16,
        lookups: u32,
        /// The mean time that a node stays online under churn, in seconds; 0 for no churn.
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        session: u32,
        /// The duration of the churn, in seconds of virtual time.
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        time: u32,
    },
}

/// The answer to a command for an overlay network.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum OverlayAnswer {
    /// The current state of the overlay network.
    View(Box<OverlayView>),
    /// The identifiers and positions of all nodes.
    Outline(NodePositionsView),
    /// The state of one node.
    Node(Box<NodeView>),
    /// The results and progress of a comparison of overlay networks.
    Compared {
        work: Option<JobProgressView>,
        /// The number of nodes in each compared network.
        nodes: u32,
        /// The measurements so far, one entry per compared network.
        overlays: Vec<OverlayStatsView>,
    },
}

/// The current state of a peer-to-peer overlay network.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OverlayView {
    /// The overlay network's identifier in URLs: `pastry`, `one-hop`, `chord`, `kademlia`.
    pub name: String,
    /// The display name.
    pub title: String,
    /// A description of the scenario.
    pub about: String,
    /// The injected bugs that are enabled.
    pub broken_rules: Vec<InjectedBug>,
    /// The paper that describes the overlay network.
    pub paper: String,
    /// The URL fragment, including `#`, that reopens exactly this state.
    pub link: String,
    /// Warnings about the URL that opened the network, if only part of it could be read.
    pub warnings: Vec<String>,
    pub parameters: Vec<ParameterView>,
    /// The number of nodes, including those that are down.
    pub nodes: u32,
    /// The number of nodes that are up.
    pub live: u32,
    /// A bitmap of the nodes that are up, least significant bit first.
    pub up: Vec<u8>,
    /// The nodes that drop messages instead of forwarding them.
    pub droppers: Vec<u32>,
    /// The progress of the current long-running job, such as building the network, if there is one.
    pub work: Option<JobProgressView>,
    /// True if a comparison of overlay networks is running. `advance` continues it along with the
    /// current job.
    pub comparing: bool,
    /// Virtual time, in microseconds.
    pub now: u64,
    /// The number of messages and timers handled.
    pub events: u64,
    /// The simulator's memory for all routing tables, in bytes.
    pub bytes: u64,
    /// True if there is a user action to undo.
    pub can_undo: bool,
    /// True if there is a user action to redo.
    pub can_redo: bool,
    /// The kinds of user action that this overlay network supports: `kill`, `move`, ...
    pub verbs: Vec<String>,
    /// The properties with their verdicts.
    #[serde(rename = "lanes")]
    pub properties: Vec<OverlayPropertyStatus>,
    /// The last lookup that the user started.
    pub route: Option<RouteView>,
    /// The state of the user's last lookup, if the user forwards it hop by hop.
    pub hand: Option<ManualLookupView>,
    /// Statistics of all lookups since the network last changed.
    pub measured: LookupStatsView,
    /// Lookup statistics for successive intervals of virtual time, oldest first.
    pub samples: Vec<IntervalStatsView>,
    /// In One-Hop, the parts into which the identifier ring is divided: slices, and units within
    /// them.
    pub arcs: Vec<RingUnitView>,
    /// The messages that announced the last join or departure, in networks that notify all nodes.
    /// Of more than 4,000, it has those between slice leaders and those in the event's own slice.
    pub wave: Vec<DisseminationView>,
    /// That join or departure, with the time at which each node learned of it.
    #[serde(default)]
    pub event: Option<MembershipEventView>,
    /// The fewest adjacent nodes whose simultaneous failure may break delivery, if the paper gives
    /// a bound: half the leaf set size in Pastry.
    pub breaking: Option<u32>,
}

impl OverlayView {
    /// True if the overlay accepts the actions with this verb.
    pub fn supports(&self, verb: &str) -> bool {
        self.verbs.iter().any(|known| known == verb)
    }

    /// The number of frames that show how a membership event spreads.
    const WAVE_FRAMES: u32 = 12;

    /// Returns the last frame of a figure. A lookup has one for each hop and one for its outcome.
    pub fn last_frame(&self) -> u32 {
        match &self.route {
            Some(route) => route.hops.len() as u32 + 1,
            None if self.wave.is_empty() => 0,
            None => Self::WAVE_FRAMES,
        }
    }

    /// Returns the time at a frame of a membership event's figure, if there is such an event.
    pub fn wave_time(&self, frame: u32) -> Option<u64> {
        let event = self.event.as_ref().filter(|_| !self.wave.is_empty())?;
        let (start, end) = (event.at, event.until);
        Some(start + end.saturating_sub(start) * u64::from(frame) / u64::from(Self::WAVE_FRAMES))
    }

    /// True if nodes have both joined and left while the samples were taken.
    pub fn has_churn(&self) -> bool {
        let live = || self.samples.iter().map(|sample| sample.live);
        !live().is_sorted() && !live().rev().is_sorted()
    }

    /// True if a figure plots the lookups, because no one lookup or event stands for the run.
    pub fn is_measurement(&self) -> bool {
        let has_event = self.route.is_some() || !self.wave.is_empty() && !self.has_churn();
        self.measured.lookups > 0 && !has_event
    }

    pub fn is_up(&self, node: u32) -> bool {
        self.up.get(node as usize / 8).is_some_and(|byte| byte >> (node % 8) & 1 == 1)
    }

    /// Returns the number of nodes that are down.
    pub fn silent(&self) -> u64 {
        self.nodes.saturating_sub(self.live).into()
    }

    /// Returns the length of the longest sequence of adjacent nodes on the ring that are down.
    pub fn adjacent(&self) -> u64 {
        let nodes = self.nodes as usize;
        let is_up = |node: usize| self.is_up(node as u32);
        let Some(first) = (0..nodes).find(|node| is_up(*node)) else { return self.silent() };
        let (mut run, mut longest) = (0, 0);
        for node in (first..nodes).chain(0..first) {
            run = if is_up(node) { 0 } else { run + 1 };
            longest = longest.max(run);
        }
        longest
    }

    /// Returns the last lookup that the user started, if it has ended.
    pub fn ended(&self) -> Option<&RouteView> {
        self.route.as_ref().filter(|_| self.hand.as_ref().is_none_or(|hand| hand.over))
    }
}

/// A lookup that the user forwards hop by hop.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ManualLookupView {
    /// The node that currently holds the lookup.
    pub at: u32,
    /// The length of the prefix that this node shares with the key, in digits.
    pub shared: u32,
    /// The next digit of the key.
    pub next: String,
    /// True if the lookup has ended.
    pub over: bool,
    /// The number of hops that automatic routing takes from the same start node.
    pub usual: u32,
}

/// The progress of a long-running job, such as building a network or running many lookups.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JobProgressView {
    /// A description of the job.
    pub what: String,
    /// The steps done.
    pub done: u64,
    /// The total number of steps, estimated if it is not known.
    pub total: u64,
    /// True if cancelling keeps what was done.
    pub can_cancel: bool,
}

/// The identifiers and positions of all nodes. Index `i` of each list is node `i`, in ring order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodePositionsView {
    /// The 32 highest bits of the identifiers.
    pub ids: Vec<u32>,
    /// The nodes' horizontal positions, in thousandths of a distance unit.
    pub xs: Vec<u32>,
    /// The nodes' vertical positions, in thousandths of a distance unit.
    pub ys: Vec<u32>,
    /// The bits per digit in the names of nodes and keys.
    #[serde(default)]
    pub bits: u32,
}

impl NodePositionsView {
    /// Returns the names of the nodes.
    pub fn names(&self) -> NodeNames<'_> {
        NodeNames::new(&self.ids, self.bits)
    }
}

/// A correctness property of an overlay network, with its verdict.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OverlayPropertyStatus {
    /// The property's name in code.
    pub name: String,
    /// The property's display name.
    pub title: String,
    pub status: VerdictStatus,
    /// The reason for the verdict, in one sentence.
    pub why: String,
    /// A user action that demonstrates the verdict, such as the lookup `route.3.9f2c...`.
    pub witness: Option<String>,
}

/// A lookup, hop by hop.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RouteView {
    /// The node that started the lookup.
    pub from: u32,
    /// The key, in hexadecimal.
    pub key: String,
    /// The 32 highest bits of the key.
    pub at: u32,
    /// The bits per digit of identifiers; null if they are not compared by digits.
    pub bits: Option<u32>,
    /// The length of the prefix that the first node shares with the key, in digits.
    pub shared: u32,
    /// The hops in order.
    pub hops: Vec<HopView>,
    /// For each hop, the part of the sender's table that chose it, if it is known.
    #[serde(default)]
    pub tables: Vec<PeerTable>,
    /// The node at which the lookup ended.
    pub end: u32,
    /// A description of how the lookup ended.
    pub outcome: String,
    /// True if the lookup ended at the node responsible for the key.
    pub right: bool,
    /// The owner of the key: the live node that is responsible for it.
    pub owner: Option<u32>,
    /// The distance travelled, in thousandths of a unit.
    pub travelled: u64,
    /// The direct distance from the first node to the last.
    pub direct: u64,
    /// The number of timeouts.
    pub timeouts: u32,
    /// The number of messages, including unanswered ones.
    pub messages: u32,
}

impl RouteView {
    /// Names the rule of a hop in a few words. The name is empty for an unusual rule.
    pub fn rule_title(&self, hop: &HopView, language: Language) -> String {
        match (hop.rule.as_str(), hop.used) {
            ("table", Some((_, row, _))) if self.bits.is_some() => {
                say!(language, "row {row}", "第 {row} 行")
            }
            ("leaf-set", _) => say!(language, "leaf set", "叶集"),
            ("rare", _) => say!(language, "rare case", "罕见情形"),
            ("finger", _) => say!(language, "finger", "指针"),
            ("successor", _) => say!(language, "successor", "后继"),
            ("successor-list", _) => say!(language, "successor list", "后继列表"),
            ("bucket", _) => {
                let exponent = u128::BITS.saturating_sub(hop.shared);
                say!(language, "XOR < 2^{exponent}", "异或 < 2^{exponent}")
            }
            _ => String::new(),
        }
    }

    /// Returns the most digits that the key shares with a node on the first `hops` hops.
    pub fn matched(&self, hops: usize) -> u32 {
        self.hops.iter().take(hops).map(|hop| hop.shared).fold(self.shared, u32::max)
    }
}

/// A hop of a lookup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HopView {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The identifier of the routing rule that chose this hop: `table`, `leaf-set`, `rare`,
    /// `finger`, `bucket`, ...
    pub rule: String,
    /// A sentence that explains why this hop was chosen.
    pub why: String,
    /// The length of the prefix that the receiver shares with the key, in digits (bits if
    /// identifiers have no digits).
    pub shared: u32,
    /// The entry that was used in the sender's tables: (table, row, column).
    pub used: Option<(u32, u32, u32)>,
    /// The distance from sender to receiver, in thousandths of a unit.
    pub distance: u64,
}

/// The state of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeView {
    /// The node's index in ring order.
    pub node: u32,
    /// The node's identifier, in hexadecimal.
    pub id: String,
    /// The node's (x, y) position, in thousandths of a distance unit.
    #[serde(rename = "place")]
    pub position: (u32, u32),
    /// True if the node is up.
    pub up: bool,
    /// The display names of the node's roles: joined, joining, unit leader, ...
    pub roles: Vec<String>,
    /// The node's routing tables, laid out as in the protocol's paper.
    pub tables: Vec<TableView>,
}

/// A routing table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TableView {
    /// The table's identifier: `leaf-set`, `routing-table`, `neighbourhood`, `fingers`, `buckets`,
    /// ...
    pub name: String,
    /// The display name.
    pub title: String,
    /// The table's purpose, in a sentence.
    pub about: String,
    /// The column headings.
    pub columns: Vec<ColumnView>,
    pub rows: Vec<TableRowView>,
}

/// A column heading.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ColumnView {
    /// The text of the column heading: a word or a digit.
    pub title: String,
}

/// A row of a node's routing table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TableRowView {
    /// The row heading.
    pub title: String,
    pub entries: Vec<EntryView>,
}

/// An entry of a node's routing table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EntryView {
    /// The node that the entry points to; null if the entry is empty.
    pub node: Option<u32>,
    /// The prefix that the entry's identifier shares with that of the table's owner.
    pub shared: String,
    /// The first digit of the entry's identifier that differs from that of the table's owner.
    pub digit: String,
    /// The next few digits of the entry's identifier, after `digit`.
    pub rest: String,
    /// True if the node that the entry points to is up.
    pub up: bool,
    /// True if this cell is in the column of the table owner's own digit, and so needs no entry.
    pub own: bool,
}

/// Statistics of lookups.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LookupStatsView {
    /// The number of lookups.
    pub lookups: u64,
    /// The number of lookups delivered to the node responsible for the key.
    pub right: u64,
    /// The number of lookups delivered to a node that is not responsible for the key.
    pub wrong: u64,
    /// The number of lookups that were dropped, lost or given up.
    pub failed: u64,
    /// A histogram: the number of lookups that took 0, 1, 2, ... hops.
    pub hops: Vec<u64>,
    /// The distribution of hops that a paper gives for this setting.
    pub published: Option<PaperFigureView>,
    /// The mean number of hops, in thousandths.
    pub mean: u64,
    /// The distance travelled relative to the direct one, in thousandths.
    pub stretch: u64,
    /// The number of timeouts.
    pub timeouts: u64,
    /// The mean number of entries in a node's tables, in thousandths, from a sample.
    pub state: u64,
    /// The number and size of the messages sent, by kind.
    pub traffic: Vec<TrafficView>,
    /// Bandwidth of a node, by role.
    pub rates: Vec<BandwidthView>,
    /// In One-Hop, the joins and departures per second, in thousandths.
    #[serde(default)]
    pub event_rate: Option<u64>,
}

/// Values from a figure of a paper.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PaperFigureView {
    /// A reference to the figure.
    pub source: String,
    /// The values, in ten thousandths.
    pub values: Vec<u64>,
}

/// The number and total size of the messages of one kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TrafficView {
    /// The display name of the message kind.
    pub kind: String,
    pub messages: u64,
    pub bytes: u64,
}

/// The bandwidth of a node of one role, in thousandths of a byte per second.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BandwidthView {
    /// The display name of the role.
    pub role: String,
    pub measured: u64,
    /// The bandwidth that the paper predicts, in thousandths of a byte per second.
    pub formula: u64,
    /// The formula for the predicted bandwidth, as text.
    pub text: String,
}

/// Statistics of an interval of virtual time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct IntervalStatsView {
    /// The end of the interval, in microseconds.
    pub until: u64,
    pub lookups: u64,
    /// The number of lookups that failed or reached the wrong node. In One-Hop, those whose first
    /// attempt failed.
    pub failed: u64,
    /// The mean number of hops, in thousandths.
    pub hops: u64,
    /// Bytes sent by all nodes.
    pub bytes: u64,
    /// The number of nodes up at the end of the interval.
    pub live: u32,
}

/// A segment of One-Hop's identifier ring. The ring is divided into slices, and each slice into
/// such units.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RingUnitView {
    pub slice: u32,
    /// The unit's index within its slice.
    pub unit: u32,
    /// The first node of the unit.
    pub first: u32,
    /// The number of nodes in the unit, up or down.
    pub count: u32,
    /// The node that leads this unit of the ring, if any.
    pub leader: Option<u32>,
    /// The node that leads the slice containing this unit, if any.
    pub slice_leader: Option<u32>,
}

/// A join or departure that every node must learn of.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MembershipEventView {
    pub node: u32,
    pub is_join: bool,
    /// The time of the event, in microseconds.
    pub at: u64,
    /// The time of its latest delivery, in microseconds.
    pub until: u64,
    /// For each node, the milliseconds after which it learned of the event. It is 4294967295 if the
    /// node has not, and 0 unless the node has been up since before the event.
    pub delays: Vec<u32>,
}

impl MembershipEventView {
    pub const ABSENT: u32 = 0;
    pub const UNINFORMED: u32 = u32::MAX;

    /// True if a node knows of the event at a time. `None` if it has not been up throughout.
    pub fn knows(&self, node: u32, time: u64) -> Option<bool> {
        let delay = *self.delays.get(node as usize).filter(|delay| **delay != Self::ABSENT)?;
        Some(u64::from(delay) <= time.min(self.until).saturating_sub(self.at).div_ceil(1000))
    }

    /// Returns how many of these nodes know of the event at a time, and how many should.
    pub fn count_informed(&self, nodes: std::ops::Range<u32>, time: u64) -> (u32, u32) {
        let states = nodes.filter_map(|node| self.knows(node, time));
        states.fold((0, 0), |(informed, all), knows| (informed + u32::from(knows), all + 1))
    }

    /// Says how far the event has spread at a time.
    pub fn describe(&self, time: u64, language: Language) -> String {
        let (informed, all) = self.count_informed(0..self.delays.len() as u32, time);
        let [informed, all] = [informed, all].map(|count| group_digits(count.into()));
        let tenths = time.saturating_sub(self.at) / 100_000;
        let seconds = format!("{}.{}", tenths / 10, tenths % 10);
        let event = match self.is_join {
            true => say!(language, "join", "加入"),
            false => say!(language, "crash", "崩溃"),
        };
        say!(
            language,
            "{seconds} s after the {event}, {informed} of {all} nodes know.",
            "节点{event} {seconds} 秒后，{all} 个节点中有 {informed} 个已得知。"
        )
    }
}

/// A message that announced a node's join or departure.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DisseminationView {
    pub from: u32,
    pub to: u32,
    /// The send time, in microseconds.
    pub sent: u64,
    /// The arrival time, in microseconds.
    pub arrived: u64,
    /// The identifier of the message's purpose: `report`, `across`, `to unit`, `keep-alive`.
    pub kind: String,
}

/// Statistics of one overlay network in a comparison.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OverlayStatsView {
    /// The overlay network's identifier in URLs, such as `chord`.
    pub name: String,
    /// The display name.
    pub title: String,
    /// A histogram: the number of lookups that took 0, 1, 2, ... hops.
    pub hops: Vec<u64>,
    /// The number of lookups that have ended.
    pub lookups: u64,
    /// The mean number of hops, in thousandths.
    pub mean: u64,
    /// The distance travelled relative to the direct one, in thousandths.
    pub stretch: u64,
    /// The mean number of entries in a node's tables, in thousandths.
    pub state: u64,
    /// The mean number of messages per lookup, in thousandths.
    pub messages: u64,
    /// The number of lookups that tried to contact a failed node.
    pub delayed: u64,
    /// Lookups that did not find the live owner of the key.
    pub failed: u64,
    /// Maintenance traffic under churn, in thousandths of a byte per node and second.
    pub upkeep: u64,
    /// Lookup traffic, in thousandths of a byte per node and second.
    pub looking: u64,
    /// The simulator's memory for the tables without churn, in bytes.
    pub bytes: u64,
}
