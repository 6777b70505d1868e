//! What is asked of an overlay and what is seen of it: plain data, the same for all four.

use super::{BrokenRule, ParameterView, Status};
use serde::{Deserialize, Serialize};

/// The names of the overlays in links.
pub const OVERLAY_NAMES: [&str; 4] = ["pastry", "one-hop", "chord", "kademlia"];

/// A command for an open overlay. Those of `Command` work for overlays too.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum OverlayCommand {
    /// Goes on with the work under way, for about so many steps of it: joins, lookups, events.
    Advance { budget: u32 },
    /// Gives up the work under way: what it did so far stays, and so does the act in the link, cut to
    /// what was done; tables that are still being built have nothing that could stay, and go on.
    Cancel,
    /// Asks for everybody's identifiers and places.
    Outline,
    /// Asks for all that one node knows.
    Look { node: u32 },
    /// Asks for the four overlays side by side on nodes like these, with so many of a thousand dead:
    /// work of its own, which leaves the open overlay as it is. `Advance`, or the same again, goes on
    /// with it, a slice each time, until the answer has no work left; `Cancel` leaves it as it is.
    Compare {
        /// How many of a thousand nodes die before the lookups.
        dead: u16,
        lookups: u32,
        /// If nodes come and go, how long one is up on average, in seconds; 0 if they are at rest.
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        session: u32,
        /// How long they come and go, in seconds of virtual time.
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        time: u32,
    },
}

/// What an overlay answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum OverlayAnswer {
    /// The overlay as it is now.
    View(Box<OverlayView>),
    /// Everybody's identifiers and places.
    Outline(OutlineView),
    /// All that one node knows.
    Node(Box<NodeView>),
    /// Overlays side by side, and how far that work is.
    Compared {
        work: Option<WorkView>,
        /// How many nodes each of them has.
        nodes: u32,
        /// What was measured so far, an overlay each.
        overlays: Vec<ComparedView>,
    },
}

/// An overlay at the present moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OverlayView {
    /// The overlay's name in links: `pastry`, `one-hop`, `chord`, `kademlia`.
    pub name: String,
    /// What it is called.
    pub title: String,
    /// What there is to see in it.
    pub about: String,
    /// The rules of the overlay that are switched off.
    pub broken_rules: Vec<BrokenRule>,
    /// The paper that describes it.
    pub paper: String,
    /// The link of exactly this: the fragment, `#` included.
    pub link: String,
    /// What is wrong with the link that it was opened by, if only a part of it could be read.
    pub warnings: Vec<String>,
    pub parameters: Vec<ParameterView>,
    /// How many nodes there are, those that are down included.
    pub nodes: u32,
    /// How many nodes are up.
    pub live: u32,
    /// A bit per node, the lowest of the first byte first: 1 if it is up.
    pub up: Vec<u8>,
    /// The nodes that drop what they should forward.
    pub droppers: Vec<u32>,
    /// The progress of the job under way, if one takes long.
    pub work: Option<WorkView>,
    /// True if a comparison is under way beside it. `advance` goes on with both.
    pub comparing: bool,
    /// Virtual time, in microseconds.
    pub now: u64,
    /// How many messages and timers were handled.
    pub events: u64,
    /// The memory that all routing tables take here, in bytes.
    pub bytes: u64,
    /// True if there is a gesture to undo.
    pub can_undo: bool,
    /// True if there is a gesture to redo.
    pub can_redo: bool,
    /// The verbs that this overlay knows: `kill`, `move`, ...
    pub verbs: Vec<String>,
    /// The properties with their verdicts.
    pub lanes: Vec<LaneView>,
    /// The last lookup made by hand.
    pub route: Option<RouteView>,
    /// The present holder of that lookup, if it is forwarded by hand.
    pub hand: Option<HandView>,
    /// Statistics of all lookups since the last change.
    pub measured: MeasureView,
    /// The same statistics over virtual time, the oldest first.
    pub samples: Vec<SampleView>,
    /// The slices and units of the ring, in One-Hop.
    pub arcs: Vec<ArcView>,
    /// The dissemination of the last membership event, where the overlay tells all nodes: who told whom.
    pub wave: Vec<WaveView>,
    /// The fewest adjacent nodes whose simultaneous failure may break delivery, if the paper gives a bound: half of
    /// `|L|` in Pastry.
    pub breaking: Option<u32>,
}

impl OverlayView {
    /// How many nodes do not answer.
    pub fn silent(&self) -> u64 {
        self.nodes.saturating_sub(self.live).into()
    }

    /// The most nodes next to each other around the ring that do not answer.
    pub fn adjacent(&self) -> u64 {
        let nodes = self.nodes as usize;
        let is_up =
            |node: usize| self.up.get(node / 8).is_some_and(|byte| byte >> (node % 8) & 1 == 1);
        let Some(first) = (0..nodes).find(|node| is_up(*node)) else { return self.silent() };
        let (mut run, mut longest) = (0, 0);
        for node in (first..nodes).chain(0..first) {
            run = if is_up(node) { 0 } else { run + 1 };
            longest = longest.max(run);
        }
        longest
    }

    /// The lookup that was made last by hand, if it has ended.
    pub fn ended(&self) -> Option<&RouteView> {
        self.route.as_ref().filter(|_| self.hand.as_ref().is_none_or(|hand| hand.over))
    }
}

/// A lookup that is forwarded by hand.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HandView {
    /// The node that holds it.
    pub at: u32,
    /// How many digits of the key the holder shares.
    pub shared: u32,
    /// The next digit of the key.
    pub next: String,
    /// True if the lookup has ended.
    pub over: bool,
    /// How many hops the overlay itself takes from the same start.
    pub usual: u32,
}

/// The progress of a job.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WorkView {
    /// The job, in words.
    pub what: String,
    /// The steps done.
    pub done: u64,
    /// The steps in all, estimated if the number cannot be known.
    pub total: u64,
    /// True if cancelling keeps what was done.
    pub can_cancel: bool,
}

/// The identifiers and positions of all nodes. Index `i` of each list is node `i`, in ring order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OutlineView {
    /// The 32 highest bits of the identifiers.
    pub ids: Vec<u32>,
    /// The horizontal positions, in thousandths of a unit.
    pub xs: Vec<u32>,
    /// The vertical positions.
    pub ys: Vec<u32>,
}

/// A property of the overlay with its verdict.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LaneView {
    /// Its name in code.
    pub name: String,
    /// The property, in words.
    pub title: String,
    pub status: Status,
    /// The reason, in a sentence.
    pub why: String,
    /// The act that shows the evidence: `route.3.9f2c...`.
    pub witness: Option<String>,
}

/// A lookup, hop by hop.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RouteView {
    /// The node that started it.
    pub from: u32,
    /// The key, in hexadecimal.
    pub key: String,
    /// The 32 highest bits of the key.
    pub at: u32,
    /// The bits per digit of identifiers; null if they are not compared by digits.
    pub bits: Option<u32>,
    /// How many digits of the key the first node shares.
    pub shared: u32,
    /// The hops in order.
    pub hops: Vec<HopView>,
    /// The node at which it ended.
    pub end: u32,
    /// How it ended, in words.
    pub outcome: String,
    /// True if it ended at the owner of the key.
    pub right: bool,
    /// The owner of the key: the live node that is responsible for it.
    pub owner: Option<u32>,
    /// The distance travelled, in thousandths of a unit.
    pub travelled: u64,
    /// The direct distance to where it ended.
    pub direct: u64,
    /// How many timeouts occurred.
    pub timeouts: u32,
    /// How many messages it took, those without an answer included.
    pub messages: u32,
}

/// A hop of a lookup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HopView {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// The routing rule, as in code: `table`, `leaf-set`, `rare`, `finger`, `bucket`, ...
    pub rule: String,
    /// The rule and its reason, in a sentence.
    pub why: String,
    /// How many digits of the key the receiver shares, or bits where there are no digits.
    pub shared: u32,
    /// The entry that was used in the sender's tables: (table, row, column).
    pub used: Option<(u32, u32, u32)>,
    /// The distance, in thousandths of a unit.
    pub distance: u64,
}

/// The state of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeView {
    /// Its number.
    pub node: u32,
    /// Its identifier, in hexadecimal.
    pub id: String,
    /// Its position, in thousandths of a unit.
    pub place: (u32, u32),
    /// True if it is up.
    pub up: bool,
    /// Its roles, in words: joined, joining, unit leader, ...
    pub roles: Vec<String>,
    /// Its tables, as the paper draws them.
    pub tables: Vec<TableView>,
}

/// A routing table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TableView {
    /// Its name, as in code: `leaf-set`, `routing-table`, `neighbourhood`, `fingers`, `buckets`, ...
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// Its purpose, in a sentence.
    pub about: String,
    /// The column headings.
    pub columns: Vec<ColumnView>,
    pub rows: Vec<TableRowView>,
}

/// A column heading.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ColumnView {
    /// A word or a digit.
    pub title: String,
}

/// A row of a table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TableRowView {
    /// The row heading.
    pub title: String,
    pub entries: Vec<EntryView>,
}

/// An entry of a table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EntryView {
    /// The node that it names; null if it is empty.
    pub node: Option<u32>,
    /// The prefix of the identifier that it shares with the owner of the table.
    pub shared: String,
    /// The first digit that differs.
    pub digit: String,
    /// Some of the following digits.
    pub rest: String,
    /// True if the named node is up.
    pub up: bool,
    /// True in the column of the owner's own digit, which needs no entry.
    pub own: bool,
}

/// Statistics of lookups.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MeasureView {
    /// How many there were.
    pub lookups: u64,
    /// Delivered to the owner of the key.
    pub right: u64,
    /// Delivered to another node.
    pub wrong: u64,
    /// Dropped, lost or given up.
    pub failed: u64,
    /// A histogram: how many lookups took 0, 1, 2, ... hops.
    pub hops: Vec<u64>,
    /// The distribution of hops that a paper gives for this setting.
    pub published: Option<PublishedView>,
    /// The mean number of hops, in thousandths.
    pub mean: u64,
    /// The distance travelled relative to the direct one, in thousandths.
    pub stretch: u64,
    /// How many timeouts occurred.
    pub timeouts: u64,
    /// The mean number of entries in a node's tables, in thousandths, from a sample.
    pub state: u64,
    /// Messages by kind.
    pub traffic: Vec<TrafficView>,
    /// Bandwidth of a node, by role.
    pub rates: Vec<RateView>,
}

/// Values from a figure of a paper.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PublishedView {
    /// The figure, in words.
    pub source: String,
    /// The values, in ten thousandths.
    pub values: Vec<u64>,
}

/// The messages of one kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TrafficView {
    /// The kind, in words.
    pub kind: String,
    pub messages: u64,
    pub bytes: u64,
}

/// The bandwidth of a node of one role, in thousandths of a byte per second.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RateView {
    /// The role, in words.
    pub role: String,
    pub measured: u64,
    /// The paper's prediction.
    pub formula: u64,
    /// The formula of that prediction.
    pub text: String,
}

/// Statistics of an interval of virtual time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SampleView {
    /// Its end, in microseconds.
    pub until: u64,
    pub lookups: u64,
    /// Lookups that failed or were delivered to another node. In One-Hop, those whose first attempt failed.
    pub failed: u64,
    /// The mean number of hops, in thousandths.
    pub hops: u64,
    /// Bytes sent by all nodes.
    pub bytes: u64,
    /// How many nodes were up at its end.
    pub live: u32,
}

/// A unit of a slice of the ring.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ArcView {
    pub slice: u32,
    /// Its number within the slice.
    pub unit: u32,
    /// Its first node.
    pub first: u32,
    /// How many nodes it has, up or down.
    pub count: u32,
    /// The unit leader.
    pub leader: Option<u32>,
    /// The slice leader.
    pub slice_leader: Option<u32>,
}

/// A message that disseminated a membership event.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WaveView {
    pub from: u32,
    pub to: u32,
    /// When it was sent, in microseconds.
    pub sent: u64,
    /// When it arrives, in microseconds.
    pub arrived: u64,
    /// Its purpose, as in code: `report`, `across`, `to unit`, `keep-alive`.
    pub kind: String,
}

/// Statistics of one of the overlays that are compared.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ComparedView {
    /// Its name in links.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// A histogram: how many lookups took 0, 1, 2, ... hops.
    pub hops: Vec<u64>,
    /// How many lookups have ended.
    pub lookups: u64,
    /// The mean number of hops, in thousandths.
    pub mean: u64,
    /// The distance travelled relative to the direct one, in thousandths.
    pub stretch: u64,
    /// The mean number of entries in a node's tables, in thousandths.
    pub state: u64,
    /// The mean number of messages per lookup, in thousandths.
    pub messages: u64,
    /// Lookups that met a dead node.
    pub delayed: u64,
    /// Lookups that did not find the live owner of the key.
    pub failed: u64,
    /// Maintenance traffic under churn, in thousandths of a byte per node and second.
    pub upkeep: u64,
    /// Lookup traffic, in the same unit.
    pub looking: u64,
    /// The memory that the tables take here, without churn.
    pub bytes: u64,
    /// The route of the open lookup's key in this overlay.
    pub path: Vec<u32>,
}
