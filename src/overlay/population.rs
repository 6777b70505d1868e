//! The identifiers and positions of all nodes, and sets of nodes.

use super::id::Id;
use super::plane::Position;
use super::{NO_NODE, Node};
use bivalent_engine::sim::{KeyedRng, RngStream};

/// The keys of the random draws for a node.
const IDENTIFIER: u64 = 0x6964;
const POSITION: u64 = 0x706c;

/// The nodes, numbered in the order of their identifiers.
#[derive(Clone, Debug)]
pub struct Population {
    ids: Vec<Id>,
    positions: Vec<Position>,
}

impl Population {
    /// Draws `count` nodes with uniform identifiers and positions.
    pub fn random(count: u32, seed: u64) -> Self {
        let rng = |purpose, node| KeyedRng::keyed(seed, RngStream::Workload, node, purpose);
        let mut ids: Vec<Id> =
            (0..count).map(|node| Id::random(&mut rng(IDENTIFIER, node))).collect();
        ids.sort_unstable();
        // A collision is astronomically unlikely, and would only leave one node fewer.
        ids.dedup();
        let positions =
            (0..ids.len()).map(|node| Position::random(&mut rng(POSITION, node as u32))).collect();
        Self { ids, positions }
    }

    /// Creates nodes with the given identifiers and positions.
    pub fn of(mut nodes: Vec<(Id, Position)>) -> Self {
        nodes.sort_unstable();
        nodes.dedup_by_key(|(id, _)| *id);
        let (ids, positions) = nodes.into_iter().unzip();
        Self { ids, positions }
    }

    pub fn len(&self) -> u32 {
        self.ids.len() as u32
    }

    pub fn is_empty(&self) -> bool {
        self.ids.is_empty()
    }

    pub fn id(&self, node: Node) -> Id {
        self.ids[node as usize]
    }

    /// Returns the identifiers in ascending order.
    pub fn ids(&self) -> &[Id] {
        &self.ids
    }

    pub fn position(&self, node: Node) -> Position {
        self.positions[node as usize]
    }

    pub fn positions(&self) -> &[Position] {
        &self.positions
    }

    /// Moves a node in the plane.
    pub fn move_to(&mut self, node: Node, position: Position) {
        self.positions[node as usize] = position;
    }

    /// Returns the distance in the plane, in thousandths of a unit.
    pub fn distance(&self, a: Node, b: Node) -> u64 {
        self.position(a).distance(self.position(b))
    }

    /// Returns the node of `set` nearest to `node` in the plane. Ties go to the lower number.
    pub fn nearest(&self, set: &NodeSet, node: Node) -> Option<Node> {
        let here = self.position(node);
        let (mut nearest, mut bound) = (None, u64::MAX);
        for other in set.iter() {
            let square = here.square(self.position(other));
            // Distances are rounded down, so a later node must be nearer after rounding.
            if square < bound {
                let distance = square.isqrt();
                (nearest, bound) = (Some(other), distance * distance);
            }
        }
        nearest
    }

    /// Returns the number of nodes from `a` to `b` clockwise, which orders them like the distance on
    /// the ring.
    pub fn clockwise(&self, a: Node, b: Node) -> u32 {
        if b >= a { b - a } else { self.len() - a + b }
    }

    /// Returns the first node of `set` at or after `key`.
    pub fn successor(&self, set: &NodeSet, key: Id) -> Option<Node> {
        let at = self.ids.partition_point(|id| *id < key) as Node;
        set.next(at).or_else(|| set.next(0))
    }

    /// Returns the node of `set` that is numerically closest to `key`.
    pub fn closest(&self, set: &NodeSet, key: Id) -> Option<Node> {
        self.closest_few(set, key, 1).first().copied()
    }

    /// Returns the `wanted` nodes of `set` that are numerically closest to `key`, closest first.
    pub fn closest_few(&self, set: &NodeSet, key: Id, wanted: u32) -> Vec<Node> {
        let wanted = wanted.min(set.len());
        let Some(mut up) = self.successor(set, key) else { return Vec::new() };
        let mut down = set.before(up);
        let mut found = Vec::with_capacity(wanted as usize);
        while (found.len() as u32) < wanted {
            let (above, below) = (self.id(up), self.id(down));
            if key.closeness(above) <= key.closeness(below) {
                found.push(up);
                up = set.after(up);
            } else {
                found.push(down);
                down = set.before(down);
            }
        }
        found
    }
}

/// Shuffles nodes with the Fisher-Yates algorithm.
pub fn shuffle(nodes: &mut [Node], rng: &mut KeyedRng) {
    for last in (1..nodes.len()).rev() {
        nodes.swap(last, rng.below(last as u32 + 1) as usize);
    }
}

/// Chooses `wanted` of `count` items uniformly. Returns, for each item, whether it is chosen.
pub fn choose_exactly(mut wanted: u32, count: u32, rng: &mut KeyedRng) -> Vec<bool> {
    let choose = |index| {
        let is_chosen = rng.below(count - index) < wanted;
        wanted -= u32::from(is_chosen);
        is_chosen
    };
    (0..count).map(choose).collect()
}

/// A set of nodes, as a bit vector.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSet {
    words: Vec<u64>,
    len: u32,
}

impl NodeSet {
    /// Creates an empty set for a population of `count`.
    pub fn empty(count: u32) -> Self {
        Self { words: vec![0; count.div_ceil(64) as usize], len: 0 }
    }

    /// Creates the set of all `count` nodes.
    pub fn full(count: u32) -> Self {
        Self::filtered(count, |_| true)
    }

    /// Creates the set of the nodes that `is_member` selects, testing them in ascending order.
    pub fn filtered(count: u32, mut is_member: impl FnMut(Node) -> bool) -> Self {
        let mut set = Self::empty(count);
        (0..count).filter(|node| is_member(*node)).for_each(|node| set.insert(node));
        set
    }

    pub fn len(&self) -> u32 {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn contains(&self, node: Node) -> bool {
        self.words.get(node as usize / 64).is_some_and(|word| word >> (node % 64) & 1 == 1)
    }

    pub fn insert(&mut self, node: Node) {
        self.len += u32::from(!self.contains(node));
        self.words[node as usize / 64] |= 1 << (node % 64);
    }

    pub fn remove(&mut self, node: Node) {
        self.len -= u32::from(self.contains(node));
        self.words[node as usize / 64] &= !(1 << (node % 64));
    }

    pub fn clear(&mut self) {
        self.words.fill(0);
        self.len = 0;
    }

    /// Returns the lowest node that is at least `from`.
    pub fn next(&self, from: Node) -> Option<Node> {
        let mut index = from as usize / 64;
        let mut word = self.words.get(index)? & (u64::MAX << (from % 64));
        while word == 0 {
            index += 1;
            word = *self.words.get(index)?;
        }
        Some(index as u32 * 64 + word.trailing_zeros())
    }

    /// Returns the highest node below `to`.
    fn previous(&self, to: Node) -> Option<Node> {
        let mut index = (to as usize / 64).min(self.words.len());
        let mut word = self.words.get(index).map_or(0, |word| word & !(u64::MAX << (to % 64)));
        while word == 0 {
            index = index.checked_sub(1)?;
            word = self.words[index];
        }
        Some(index as u32 * 64 + 63 - word.leading_zeros())
    }

    /// Returns the next node clockwise, or `node` if there is no other.
    pub fn after(&self, node: Node) -> Node {
        self.next(node + 1).or_else(|| self.next(0)).unwrap_or(node)
    }

    /// Returns the next node counterclockwise, or `node` if there is no other.
    pub fn before(&self, node: Node) -> Node {
        self.previous(node).or_else(|| self.previous(NO_NODE)).unwrap_or(node)
    }

    /// Returns up to `count` nodes that are next to each other around the ring, from `first` on.
    pub fn adjacent(&self, first: Node, count: u32) -> Vec<Node> {
        let start = if self.contains(first) { first } else { self.after(first) };
        let around = std::iter::successors(Some(start), |node| Some(self.after(*node)));
        around.take(count.min(self.len) as usize).collect()
    }

    /// Returns the nodes in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = Node> + '_ {
        (0..).zip(&self.words).flat_map(|(index, word)| {
            let rest = |word: u64| Some(word).filter(|word| *word != 0);
            let words = std::iter::successors(rest(*word), move |word| rest(word & (word - 1)));
            words.map(move |word| index * 64 + word.trailing_zeros())
        })
    }

    /// Draws a uniformly random node.
    pub fn choose(&self, rng: &mut KeyedRng) -> Option<Node> {
        let count = self.words.len() as u32 * 64;
        if self.is_empty() {
            return None;
        }
        // Rejection sampling is fast unless the set is sparse.
        for _ in 0..64 {
            let node = rng.below(count);
            if self.contains(node) {
                return Some(node);
            }
        }
        let mut nth = rng.below(self.len);
        for (index, word) in self.words.iter().enumerate() {
            let ones = word.count_ones();
            if nth < ones {
                let left = (0..nth).fold(*word, |word, _| word & (word - 1));
                return Some(index as u32 * 64 + left.trailing_zeros());
            }
            nth -= ones;
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn closest_and_nearest_match_brute_force(
            seed: u64, count in 1u32..200, down in proptest::collection::vec(0u32..200, 0..150), key: u128, wanted in 1u32..9
        ) {
            let population = Population::random(count, seed);
            let mut up = NodeSet::full(count);
            down.iter().filter(|node| **node < count).for_each(|node| up.remove(*node));
            let key = Id(key);
            let mut all: Vec<Node> = (0..count).filter(|node| !down.contains(node)).collect();
            prop_assert_eq!(up.iter().collect::<Vec<_>>(), all.clone());
            all.sort_by_key(|node| key.closeness(population.id(*node)));
            all.truncate(wanted as usize);
            prop_assert_eq!(population.closest_few(&up, key, wanted), all);
            let here = |node: &Node| (population.distance(0, *node), *node);
            prop_assert_eq!(population.nearest(&up, 0), up.iter().min_by_key(here));
            let drawn = up.choose(&mut KeyedRng::new(seed, 1));
            prop_assert_eq!(drawn.is_some(), !up.is_empty());
            prop_assert!(drawn.is_none_or(|node| up.contains(node)));
        }
    }

    #[test]
    fn after_and_before_wrap_around() {
        let mut set = NodeSet::empty(300);
        [3, 64, 299].into_iter().for_each(|node| set.insert(node));
        assert_eq!([set.after(3), set.after(64), set.after(299)], [64, 299, 3]);
        assert_eq!([set.before(3), set.before(64), set.before(299)], [299, 3, 64]);
    }
}
