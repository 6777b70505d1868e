//! The view of an overlay that runs on the common engine: its identifier space, and each node's
//! pointers and tables. Large overlays have their own views in [`overlay`](super::overlay).

use crate::compact::CompactSort;
use crate::overlays::routing::{JoinView, RepairView, RoutedHop, SpreadView};
use crate::say;
use crate::words::Language;
use percent_encoding::{CONTROLS, percent_decode_str, utf8_percent_encode};
use serde::{Deserialize, Serialize};

/// The parameter of the `set` command that adds a node with the given identifier and lets it join.
/// The process number of its contact may follow after `&`.
pub const ADD_NODE: &str = "add-node";

/// The parameter of the `set` command that sets `bits`, `ids` and `joins` at once. Its value is
/// their values, joined by `&`. Other parameters may follow, as in `&keys=1,2&base=16`.
pub const IDENTIFIERS: &str = "identifiers";

/// Decodes the names in a link's list of identifiers or keys, such as `8:Alice,24`.
pub fn readable_list(list: &str) -> String {
    percent_decode_str(list).decode_utf8_lossy().into_owned()
}

/// The inverse of [`readable_list`].
pub fn encoded_list(list: &str) -> String {
    utf8_percent_encode(list, CONTROLS).to_string()
}

/// The width and notation of identifiers and keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct IdFormat {
    /// The width in bits, at most 32.
    pub bits: u32,
    /// The base in which identifiers are written: 2, 4, 8, 10 or 16.
    pub radix: u32,
}

impl IdFormat {
    /// The number of identifiers.
    pub fn count(self) -> u64 {
        1 << self.bits
    }

    /// The largest identifier.
    pub fn last(self) -> u32 {
        (self.count() - 1) as u32
    }

    /// Returns the identifier that is `steps` further clockwise.
    pub fn after(self, id: u32, steps: u32) -> u32 {
        id.wrapping_add(steps) & self.last()
    }

    /// Returns the clockwise distance between two identifiers.
    pub fn distance(self, from: u32, to: u32) -> u32 {
        to.wrapping_sub(from) & self.last()
    }

    /// Writes an identifier. In bases other than 10 it has leading zeros, so that prefixes align.
    pub fn write(self, id: u32) -> String {
        if self.radix == 10 {
            return id.to_string();
        }
        let digit_bits = self.radix.ilog2();
        let digit = |index| char::from_digit(id >> (index * digit_bits) & (self.radix - 1), 16);
        (0..self.bits.div_ceil(digit_bits)).rev().filter_map(digit).collect()
    }

    /// Parses an identifier. Returns `None` if it has an invalid digit or is out of range.
    pub fn parse(self, text: &str) -> Option<u32> {
        let append = |id: u32, digit: char| {
            let id = id.checked_mul(self.radix)?.checked_add(digit.to_digit(self.radix)?);
            id.filter(|id| *id <= self.last())
        };
        text.chars().try_fold(0, append).filter(|_| !text.is_empty())
    }
}

/// The state of a small overlay at one step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct IdSpaceView {
    pub format: IdFormat,
    /// True if the identifiers are drawn as a binary tree instead of a ring.
    pub is_tree: bool,
    /// The nodes, by process number.
    pub nodes: Vec<PeerView>,
    /// The keys that are or were stored, in ascending order.
    #[serde(default)]
    pub keys: Vec<StoredKey>,
    /// The link to an overlay of 100,000 nodes with the same settings and lookup.
    #[serde(default)]
    pub large_link: String,
    /// The number of slices and of units per slice, if the ring is divided.
    pub hierarchy: Option<(u32, u32)>,
    /// The lookup that the user requested last.
    pub lookup: Option<LookupTrace>,
    /// The identifiers of the message kinds that only maintain the overlay.
    pub maintenance: Vec<String>,
    /// The bits per digit, if the overlay routes by prefixes.
    #[serde(default)]
    pub digit_bits: Option<u32>,
    /// The requests of the latest lookup.
    #[serde(default)]
    pub route: Vec<RoutedHop>,
    /// The latest join, if it is routed like a lookup and no lookup has started since.
    #[serde(default)]
    pub join: Option<JoinView>,
    /// The process that was asked to join last, if no lookup has started since, except one of its
    /// own identifier.
    #[serde(default)]
    pub newcomer: Option<u32>,
    /// The processes that the verdicts of recently violated properties cite.
    #[serde(default)]
    pub cited: Vec<u32>,
    /// True if the latest lookup has no part in that violation, so that the pictures leave it out.
    #[serde(default)]
    pub is_lookup_aside: bool,
    /// The membership event that is spreading, or that spread last.
    #[serde(default)]
    pub spread: Option<SpreadView>,
    /// The maintenance that has run since the latest lookup or join, if it has changed an entry.
    #[serde(default)]
    pub repair: Option<RepairView>,
}

impl IdSpaceView {
    /// Returns the process numbers in the order of their identifiers.
    pub fn order(&self) -> Vec<u32> {
        let mut order: Vec<u32> = (0..self.nodes.len() as u32).collect();
        order.compact_sort_by_key(|p| self.nodes[*p as usize].id);
        order
    }
}

/// A key that is or was stored in a small overlay.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StoredKey {
    pub key: u32,
    pub name: Option<String>,
    /// The live processes that store it.
    pub holders: Vec<u32>,
    /// The handover in progress, as (from, to).
    pub transfer: Option<(u32, u32)>,
    /// The live member that should store it.
    pub owner: Option<u32>,
}

impl StoredKey {
    /// True if no live node has the key, and none is about to receive it.
    pub fn is_lost(&self) -> bool {
        self.holders.is_empty() && self.transfer.is_none()
    }
}

/// One node of a small overlay.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PeerView {
    /// The node's identifier.
    pub id: u32,
    /// False before the node has joined and after it has left. A crash does not change it.
    pub is_member: bool,
    /// True if the user has dragged the node away from its initial position.
    pub is_moved: bool,
    /// True if the node has a name besides its identifier.
    #[serde(default)]
    pub is_named: bool,
    /// The nodes that this one knows. Pointers of one kind are in order of preference.
    pub pointers: Vec<PeerPointer>,
    /// The keys that the node believes it owns: (first, last), clockwise and inclusive.
    pub claim: Option<(u32, u32)>,
    /// A short remark that is marked at the node, such as `has not heard yet`.
    pub mark: Option<String>,
    pub tables: Vec<PeerTable>,
}

/// A reference from one node to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PeerPointer {
    /// The process number of the target.
    pub to: u32,
    pub kind: PointerKind,
    /// The number of the finger or routing table row, as the node's table shows it.
    pub index: u32,
}

/// The table that a pointer comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum PointerKind {
    /// An entry of the successor list, or a clockwise leaf. The first live one is always drawn.
    Successor,
    /// A counterclockwise leaf. The first live one is always drawn.
    Leaf,
    /// A finger. Like the following kinds, it is drawn only for the selected node.
    Finger,
    /// An entry of a prefix routing table.
    Row,
    /// A contact in a bucket.
    Contact,
    /// A contact that the node replaced in the step of a recent violation.
    Evicted,
}

/// The progress of a lookup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LookupTrace {
    pub key: u32,
    /// The process that started the lookup.
    pub origin: u32,
    /// The requests that have been delivered, as (from, to).
    pub hops: Vec<(u32, u32)>,
    /// The process that the lookup returned, once it has finished.
    pub owner: Option<u32>,
    #[serde(default)]
    pub status: LookupStatus,
    /// The process that a misdelivered lookup should have returned.
    #[serde(default)]
    pub true_owner: Option<u32>,
    /// True if a get was answered that the key has no value.
    #[serde(default)]
    pub is_absent: bool,
}

/// The verdict on a lookup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum LookupStatus {
    /// It is in progress.
    #[default]
    Running,
    /// It returned a node that owned the key at some step of the lookup, or that has the value.
    /// A get may also learn that no node has one.
    Correct,
    /// It returned another node.
    Misdelivered,
    /// It ended without a result, or was lost.
    Failed,
}

/// A table of one node, such as its finger table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PeerTable {
    /// The display name.
    pub title: String,
    /// The column headings; empty if the table has none.
    pub columns: Vec<String>,
    pub rows: Vec<Vec<PeerCell>>,
}

/// A cell of a node's table.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PeerCell {
    pub text: String,
    /// The process that the cell names. It is struck through if that process is down.
    pub node: Option<u32>,
    /// True if the node routes the latest lookup's key through this entry.
    pub is_used: bool,
    /// The correct content, if the entry is stale.
    pub correction: Option<String>,
    /// True for the heading of a row.
    #[serde(default)]
    pub is_heading: bool,
    /// A remark below the text.
    #[serde(default)]
    pub note: Option<String>,
}

impl PeerCell {
    /// Creates a cell that names no node.
    pub fn text(text: impl ToString) -> Self {
        Self { text: text.to_string(), ..Self::default() }
    }

    /// Creates the heading of a row.
    pub fn heading(text: impl ToString) -> Self {
        Self { is_heading: true, ..Self::text(text) }
    }

    /// Creates the cell that stands for the owner of the table.
    pub fn itself(language: Language) -> Self {
        Self::text(say!(language, "itself", "自身"))
    }

    /// Creates a cell that names a process.
    pub fn node(process: u32) -> Self {
        Self { text: format!("p{process}"), node: Some(process), ..Self::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifiers_are_written_and_parsed_in_their_base() {
        let cases = [(6, 10, 54, "54"), (4, 2, 5, "0101"), (16, 4, 19_410, "10233102")];
        for (bits, radix, id, text) in cases {
            let format = IdFormat { bits, radix };
            assert_eq!((format.write(id).as_str(), format.parse(text)), (text, Some(id)));
        }
        let format = IdFormat { bits: 4, radix: 2 };
        for text in ["", "2", "10000", "-1", "+1", &"1".repeat(99)] {
            assert_eq!(format.parse(text), None, "{text}");
        }
    }
}
