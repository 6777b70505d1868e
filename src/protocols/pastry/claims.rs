//! The keys that a node would deliver itself, computed from its routing rule.

use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Cx, PastryNode};
use bivalent_overlay::peer::{NextHop, Peer};
use std::collections::BTreeSet;

/// The first and the last key of a range.
pub type KeyRange = (u32, u32);

/// Returns the keys that a ready node delivers, as sorted ranges that do not wrap around.
pub fn claims(node: &PastryNode, cx: Cx<'_>) -> Vec<KeyRange> {
    let mut ranges: Vec<KeyRange> = Vec::new();
    if !node.is_member() {
        return ranges;
    }
    let starts = boundaries(node, cx);
    let ends = starts.iter().skip(1).copied().chain([1 << cx.bits]);
    for (start, end) in starts.iter().zip(ends) {
        if node.next_hop(cx, Id(u128::from(*start) * cx.unit()), &[]) == NextHop::Owner(cx.me) {
            let (start, end) = (*start as u32, (end - 1) as u32);
            match ranges.last_mut() {
                Some((_, last)) if *last + 1 == start => *last = end,
                _ => ranges.push((start, end)),
            }
        }
    }
    ranges
}

/// Returns the keys at which the decision to deliver can change: at known nodes, halfway to them in
/// either direction, and between the cells of the routing table.
fn boundaries(node: &PastryNode, cx: Cx<'_>) -> BTreeSet<u64> {
    let number = |node| (cx.id(node).0 >> (Id::BITS - cx.bits)) as u64;
    let (size, me, b) = (1 << cx.bits, number(cx.me), cx.config.bits);
    let mut keys = BTreeSet::from([0]);
    for other in node.tables().known().map(number).chain([me]) {
        let middle = (me + other) / 2;
        for key in [other, middle, middle + size / 2] {
            keys.extend([key % size, (key + 1) % size]);
        }
    }
    for row in 0..cx.bits.div_ceil(b) {
        let row_width: u64 = size >> (row * b);
        let (first, cell_width) = (me / row_width * row_width, (row_width >> b).max(1));
        keys.extend((0..=1 << b).map(|column| (first + column * cell_width) % size));
    }
    keys
}

/// Returns the claimed arc around the key `own`, clockwise and inclusive.
pub fn arc_around(ranges: &[KeyRange], own: u32, largest: u32) -> Option<KeyRange> {
    let range = *ranges.iter().find(|(first, last)| (*first..=*last).contains(&own))?;
    let (low, high) = (*ranges.first()?, *ranges.last()?);
    let wraps = low != high && low.0 == 0 && high.1 == largest && [low, high].contains(&range);
    Some(if wraps { (high.0, low.1) } else { range })
}
