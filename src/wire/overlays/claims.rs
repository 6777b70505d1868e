//! The keys that the nodes of a ring claim, and the evidence that two of them claim the same.

use crate::compact::CompactSort;
use crate::overlays::identifiers::{IdFormat, IdSpaceView, PeerTable};
use crate::words::{Language, list};
use crate::{RunView, say};

/// The most nodes whose tables stand beside a violation.
const MAX_CITED_TABLES: usize = 3;

/// The most ranges that a title names.
const MAX_NAMED_RANGES: usize = 3;

/// Consecutive keys that the same live nodes claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRange {
    pub first: u32,
    pub last: u32,
    pub owners: Vec<u32>,
}

impl KeyRange {
    /// Writes the range: `9–24`.
    pub fn write(&self, format: IdFormat) -> String {
        match self.first == self.last {
            true => format.write(self.first),
            false => format!("{}–{}", format.write(self.first), format.write(self.last)),
        }
    }

    /// True if several of these nodes claim the range.
    pub fn is_disputed_by(&self, nodes: &[u32]) -> bool {
        self.owners.iter().filter(|owner| nodes.contains(owner)).count() > 1
    }
}

/// Names some ranges: `Keys 9–24`.
pub fn name_keys<'a>(
    ranges: impl IntoIterator<Item = &'a KeyRange>,
    format: IdFormat,
    language: Language,
) -> String {
    let ranges = Vec::from_iter(ranges);
    let is_one_key = matches!(ranges[..], [only] if only.first == only.last);
    let plural = if is_one_key { "" } else { "s" };
    let keys = list(language, ranges.iter().map(|range| range.write(format)));
    say!(language, "Key{plural} {keys}", "键 {keys}")
}

impl IdSpaceView {
    /// Divides the ring by the claims of the live nodes. The result is empty if no node has a claim.
    pub fn key_ranges(&self, view: &RunView) -> Vec<KeyRange> {
        let format = self.format;
        let live = view.processes.iter().zip(&self.nodes).filter(|it| !it.0.status.is_down());
        let claims: Vec<(u32, (u32, u32))> =
            live.filter_map(|(process, node)| Some((process.id, node.claim?))).collect();

        let ends = claims.iter().flat_map(|(_, (first, last))| [*first, format.after(*last, 1)]);
        let mut starts: Vec<u32> = ends.collect();
        starts.compact_sort();
        starts.dedup();

        let offset = |from: u32, to: u32| format.distance(from, to);
        let range = |(index, &first): (usize, &u32)| {
            let next = starts[(index + 1) % starts.len()];
            let owners = claims.iter().filter(|(_, it)| offset(it.0, first) <= offset(it.0, it.1));
            let owners = owners.map(|(owner, _)| *owner).collect();
            KeyRange { first, last: format.after(next, format.last()), owners }
        };
        starts.iter().enumerate().map(range).collect()
    }

    /// Names the keys that several of the cited nodes claim, if they form a few ranges.
    pub fn disputed_keys(&self, view: &RunView, language: Language) -> Option<String> {
        let mut ranges = self.key_ranges(view);
        ranges.retain(|range| range.is_disputed_by(&self.cited));
        let are_few = (1..=MAX_NAMED_RANGES).contains(&ranges.len());
        are_few.then(|| name_keys(&ranges, self.format, language))
    }

    /// Returns the table of a node's neighbours on the ring: Pastry's first, and Chord's last.
    fn neighbours(&self, p: u32) -> Option<&PeerTable> {
        let tables = &self.nodes.get(p as usize)?.tables;
        if self.digit_bits.is_some() { tables.first() } else { tables.last() }
    }

    pub fn has_wrong_neighbour(&self, p: u32) -> bool {
        self.neighbours(p)
            .is_some_and(|table| table.rows.iter().flatten().any(|cell| cell.correction.is_some()))
    }

    /// Returns the neighbours of the running members that a violation cites, unless those of all
    /// cited nodes are right.
    pub fn cited_tables(&self, view: &RunView) -> Vec<(u32, &PeerTable)> {
        let is_ring = !self.is_tree && self.hierarchy.is_none();
        if !is_ring || !self.cited.iter().any(|p| self.has_wrong_neighbour(*p)) {
            return Vec::new();
        }

        let is_running = |p: &u32| {
            let is_up = view.process(*p).is_some_and(|process| !process.status.is_down());
            is_up && self.nodes[*p as usize].is_member
        };
        let cited = self.cited.iter().copied().filter(is_running).take(MAX_CITED_TABLES);
        cited.filter_map(|p| Some((p, self.neighbours(p)?))).collect()
    }
}
