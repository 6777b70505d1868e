//! The state of one node (section 2.1 of the paper): its leaf set, neighbourhood set and routing table.

use super::Cx;
use crate::id::Id;
use crate::pastry::Settings;
use crate::{NO_NODE, Node};
use std::ops::Range;

/// A half of the leaf set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Side {
    Larger,
    Smaller,
}

impl Side {
    pub const BOTH: [Side; 2] = [Side::Larger, Side::Smaller];

    /// Returns the distance on the ring from `from` to `to`, in this direction.
    pub fn distance(self, from: Id, to: Id) -> u128 {
        match self {
            Side::Larger => from.clockwise(to),
            Side::Smaller => to.clockwise(from),
        }
    }
}

/// The three tables, in one allocation so that a hop touches little memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Tables {
    /// The larger leaves, the smaller leaves and the neighbourhood set, each sorted nearest first and
    /// padded with [`NO_NODE`]. The routing table follows, up to the last row that was ever used.
    slots: Vec<Node>,
    bits: u8,
    leaves_per_side: u8,
    neighbours: u8,
}

impl Tables {
    pub fn new(settings: &Settings) -> Self {
        Self::with_rows(settings, 0)
    }

    /// Creates empty tables with `rows` rows.
    pub fn with_rows(settings: &Settings, rows: u32) -> Self {
        let Settings { bits, leaves, neighbours, .. } = *settings;
        Self {
            slots: vec![NO_NODE; (leaves / 2 * 2 + neighbours + (rows << bits)) as usize],
            bits: bits as u8,
            leaves_per_side: (leaves / 2) as u8,
            neighbours: neighbours as u8,
        }
    }

    fn side_range(&self, side: Side) -> Range<usize> {
        let size = usize::from(self.leaves_per_side);
        side as usize * size..(side as usize + 1) * size
    }

    fn neighbours_range(&self) -> Range<usize> {
        let start = 2 * usize::from(self.leaves_per_side);
        start..start + usize::from(self.neighbours)
    }

    fn index(&self, row: u32, column: u32) -> usize {
        self.neighbours_range().end + row as usize * self.width() + column as usize
    }

    /// Returns the number of columns of the routing table.
    pub fn width(&self) -> usize {
        1 << self.bits
    }

    /// Returns the leaves on one side, nearest first.
    pub fn side(&self, side: Side) -> &[Node] {
        filled(&self.slots[self.side_range(side)])
    }

    /// Returns the larger and then the smaller leaves. In a small overlay a node can be both.
    pub fn leaves(&self) -> impl Iterator<Item = Node> + Clone + '_ {
        nodes(&self.slots[..self.neighbours_range().start])
    }

    /// Returns the neighbourhood set, nearest first.
    pub fn neighbours(&self) -> &[Node] {
        filled(&self.slots[self.neighbours_range()])
    }

    /// Returns the routing table in row-major order, with [`NO_NODE`] for empty entries.
    pub fn rows(&self) -> &[Node] {
        &self.slots[self.index(0, 0)..]
    }

    /// Returns one row, or an empty slice if the table is shorter.
    pub fn row(&self, row: u32) -> &[Node] {
        self.slots.get(self.index(row, 0)..self.index(row + 1, 0)).unwrap_or(&[])
    }

    pub fn entry(&self, row: u32, column: u32) -> Option<Node> {
        self.slots.get(self.index(row, column)).copied().filter(|entry| *entry != NO_NODE)
    }

    /// Returns the nodes in the routing table.
    pub fn entries(&self) -> impl Iterator<Item = Node> + Clone + '_ {
        nodes(self.rows())
    }

    /// Returns the nodes in all three tables, with repetitions.
    pub fn known(&self) -> impl Iterator<Item = Node> + Clone + '_ {
        self.leaves().chain(self.entries()).chain(self.neighbours().iter().copied())
    }

    /// Returns the size of the tables in memory.
    pub fn bytes(&self) -> u64 {
        (size_of_val(&self.slots[..]) + size_of_val(&self.slots)) as u64
    }

    /// Returns the row and column in which another node belongs.
    pub fn cell_of(&self, cx: Cx<'_>, other: Node) -> (u32, u32) {
        let (id, bits) = (cx.id(other), self.bits.into());
        let row = cx.my_id().shared(id, bits);
        (row, id.digit(row, bits))
    }

    /// Returns the distance on the ring to the furthest leaf of a side.
    pub fn reach(&self, cx: Cx<'_>, side: Side) -> u128 {
        self.side(side).last().map_or(0, |leaf| side.distance(cx.my_id(), cx.id(*leaf)))
    }

    /// True if a side of the leaf set is not full.
    pub fn has_vacancy(&self, side: Side) -> bool {
        self.slots[self.side_range(side).end - 1] == NO_NODE
    }

    /// True if the leaf set is empty or its sides overlap, so that it holds every node.
    pub fn spans_ring(&self, cx: Cx<'_>) -> bool {
        let [larger, smaller] = Side::BOTH.map(|side| self.reach(cx, side));
        larger.checked_add(smaller).is_none() || larger == 0 && smaller == 0
    }

    /// Inserts a node into every table where it is better than an entry. Returns true if the leaf set
    /// changed. See [`Self::insert_leaf`] for `may_extend`, which is given by side.
    pub fn insert(&mut self, cx: Cx<'_>, other: Node, may_extend: [bool; 2]) -> bool {
        if other == cx.me {
            return false;
        }
        self.insert_neighbour(cx, other);
        self.insert_entry(cx, other);
        let [larger, smaller] =
            Side::BOTH.map(|side| self.insert_leaf(cx, side, other, may_extend[side as usize]));
        larger || smaller
    }

    /// Inserts a node into one side of the leaf set. Returns true if the side changed.
    ///
    /// Without `may_extend`, the node must be closer than the furthest leaf. After a failure, an
    /// arbitrary node in the vacancy would make the leaf set cover nodes that it does not contain.
    pub fn insert_leaf(&mut self, cx: Cx<'_>, side: Side, other: Node, may_extend: bool) -> bool {
        let distance = |leaf: Node| side.distance(cx.my_id(), cx.id(leaf));
        if !may_extend && distance(other) >= self.reach(cx, side) {
            return false;
        }
        let range = self.side_range(side);
        insert(&mut self.slots[range], other, distance)
    }

    /// Fills each side from the other, if they overlap. Any node may then take a vacancy, and would
    /// otherwise leave out those that lie before it.
    pub fn close_gaps(&mut self, cx: Cx<'_>) {
        if !self.spans_ring(cx) {
            return;
        }

        let may_extend = true;
        for leaf in Vec::from_iter(self.leaves()) {
            for side in Side::BOTH {
                self.insert_leaf(cx, side, leaf, may_extend);
            }
        }
    }

    pub fn insert_neighbour(&mut self, cx: Cx<'_>, other: Node) {
        let range = self.neighbours_range();
        insert(&mut self.slots[range], other, |node| proximity(cx, node));
    }

    /// Inserts a node into the routing table if its entry is empty or further away in the plane.
    ///
    /// Any node with the right prefix would do. Keeping the nearest gives routes their locality
    /// (section 2.5).
    pub fn insert_entry(&mut self, cx: Cx<'_>, other: Node) {
        let (row, column) = self.cell_of(cx, other);
        let rank = |node: Node| (proximity(cx, node), node);
        if self.entry(row, column).is_none_or(|entry| rank(other) < rank(entry)) {
            self.set_entry(row, column, other);
        }
    }

    pub fn set_entry(&mut self, row: u32, column: u32, node: Node) {
        let end = self.index(row + 1, 0);
        if self.slots.len() < end {
            self.slots.reserve_exact(end - self.slots.len());
            self.slots.resize(end, NO_NODE);
        }
        let index = self.index(row, column);
        self.slots[index] = node;
    }

    /// Fills one side of the leaf set with nodes that are sorted nearest first.
    pub fn set_side(&mut self, side: Side, leaves: impl Iterator<Item = Node>) {
        let range = self.side_range(side);
        self.slots[range].iter_mut().zip(leaves).for_each(|(slot, leaf)| *slot = leaf);
    }

    /// Fills the neighbourhood set with nodes that are sorted nearest first.
    pub fn set_neighbours(&mut self, neighbours: impl Iterator<Item = Node>) {
        let range = self.neighbours_range();
        self.slots[range].iter_mut().zip(neighbours).for_each(|(slot, node)| *slot = node);
    }

    /// Restores the order of the neighbourhood set after a node has moved.
    pub fn sort_neighbours(&mut self, cx: Cx<'_>) {
        let (neighbours, range) = (self.neighbours().to_vec(), self.neighbours_range());
        self.slots[range].fill(NO_NODE);
        neighbours.into_iter().for_each(|node| self.insert_neighbour(cx, node));
    }

    /// Returns true if the node was a leaf on that side.
    pub fn remove_leaf(&mut self, side: Side, other: Node) -> bool {
        let range = self.side_range(side);
        remove(&mut self.slots[range], other)
    }

    /// Returns true if the node was in the neighbourhood set.
    pub fn remove_neighbour(&mut self, other: Node) -> bool {
        let range = self.neighbours_range();
        remove(&mut self.slots[range], other)
    }

    /// Returns the node's row and column if it was in the routing table.
    pub fn remove_entry(&mut self, cx: Cx<'_>, other: Node) -> Option<(u32, u32)> {
        let (row, column) = self.cell_of(cx, other);
        (self.entry(row, column) == Some(other)).then(|| {
            self.set_entry(row, column, NO_NODE);
            (row, column)
        })
    }
}

/// Returns the squared distance to a node in the plane.
fn proximity(cx: Cx<'_>, other: Node) -> u64 {
    cx.positions[cx.me as usize].square(cx.positions[other as usize])
}

fn nodes(slots: &[Node]) -> impl Iterator<Item = Node> + Clone + '_ {
    slots.iter().copied().filter(|node| *node != NO_NODE)
}

/// Returns a list without its padding.
fn filled(list: &[Node]) -> &[Node] {
    let padding = list.iter().rev().take_while(|node| **node == NO_NODE).count();
    &list[..list.len() - padding]
}

/// Inserts into a sorted, padded list, whose last entry drops out. Returns true if the list changed.
fn insert<K: Ord>(list: &mut [Node], other: Node, distance: impl Fn(Node) -> K) -> bool {
    let rank = (distance(other), other);
    let is_before = |node: &Node| *node != NO_NODE && (distance(*node), *node) < rank;
    // Most candidates are further than the last entry or already present.
    if list.last().is_none_or(is_before) || list.contains(&other) {
        return false;
    }
    let index = list.partition_point(is_before);
    list[index..].rotate_right(1);
    list[index] = other;
    true
}

/// Removes from a padded list. Returns true if the node was in it.
fn remove(list: &mut [Node], other: Node) -> bool {
    let Some(index) = list.iter().position(|node| *node == other) else { return false };
    list[index] = NO_NODE;
    list[index..].rotate_left(1);
    true
}
