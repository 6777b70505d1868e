//! Static resilience of five routing geometries on the same 2^16 nodes, with 16 neighbours each and
//! no repair. It follows Gummadi et al. (SIGCOMM 2003), as reported in secondary notes on the
//! paper.

use bivalent_engine::sim::{KeyedRng, RngStream};

/// The number of bits in an identifier. Every identifier is a node.
pub(super) const BITS: u32 = 16;

const NODES: u32 = 1 << BITS;

/// A routing geometry: the rules for choosing neighbours and the next hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Geometry {
    /// Kademlia: routes to the neighbour closest to the destination by XOR distance.
    Xor,
    /// Chord: routes to the farthest neighbour that does not overshoot the destination.
    Ring,
    /// Plaxton: routes to the one neighbour that corrects the first bit that differs from the
    /// destination.
    Tree,
    /// CAN with many dimensions: routes to any neighbour that corrects a bit that differs from the
    /// destination.
    Hypercube,
    /// Pastry with one-bit digits: routes as in `Tree`, or else to a numerically closer neighbour.
    Hybrid,
}

impl Geometry {
    pub(super) const ALL: [Geometry; 5] =
        [Geometry::Xor, Geometry::Ring, Geometry::Tree, Geometry::Hypercube, Geometry::Hybrid];

    /// Returns a node's `nth` neighbour, chosen at random where the geometry allows a choice.
    fn neighbour(self, node: u32, nth: u32, rng: &mut KeyedRng) -> u32 {
        let lower = rng.below(1 << nth);
        match self {
            Geometry::Ring => (node + (1 << nth) + lower) % NODES,
            Geometry::Hypercube => node ^ 1 << nth,
            Geometry::Xor | Geometry::Tree | Geometry::Hybrid => {
                (node ^ 1 << nth) & !((1 << nth) - 1) | lower
            }
        }
    }

    /// Ranks `next` as the next hop; lower is better. Returns `None` if it makes no progress.
    fn rank(self, at: u32, next: u32, goal: u32) -> Option<u32> {
        let ahead = |node: u32| goal.wrapping_sub(node) % NODES;
        let apart = |node: u32| ahead(node).min(NODES - ahead(node));
        let before = at ^ goal;
        let after = next ^ goal;
        let shares = |difference: u32| difference.leading_zeros();
        match self {
            Geometry::Xor => (after < before).then_some(after),
            Geometry::Ring => Some(ahead(next)).filter(|&left| left < ahead(at)),
            Geometry::Tree => (shares(after) > shares(before)).then_some(after),
            // Only differing bits are corrected, in any order.
            Geometry::Hypercube => (after.count_ones() < before.count_ones()).then_some(after),
            Geometry::Hybrid if shares(after) > shares(before) => Some(0),
            Geometry::Hybrid => {
                let closer = shares(after) == shares(before) && apart(next) < apart(at);
                closer.then_some(1 + apart(next))
            }
        }
    }
}

/// A network with one geometry, in which some nodes have failed.
pub(super) struct GeometryNetwork {
    geometry: Geometry,
    neighbours: Vec<u16>,
    dead: Vec<bool>,
}

impl GeometryNetwork {
    /// Builds the network, and fails each node with a probability of `per_mille` in 1,000.
    pub(super) fn new(geometry: Geometry, per_mille: u16, seed: u64) -> Self {
        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, geometry as u32, 20);
        let mut neighbours = Vec::with_capacity((NODES * BITS) as usize);
        for node in 0..NODES {
            neighbours.extend((0..BITS).map(|nth| geometry.neighbour(node, nth, &mut rng) as u16));
        }
        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, u32::from(per_mille), 21);
        let dead = (0..NODES).map(|_| rng.chance(per_mille)).collect();
        Self { geometry, neighbours, dead }
    }

    /// Picks two live nodes at random.
    pub(super) fn random_live_pair(&self, rng: &mut KeyedRng) -> (u32, u32) {
        let mut draw = || loop {
            let node = rng.below(NODES);
            if !self.dead[node as usize] {
                return node;
            }
        };
        (draw(), draw())
    }

    /// Returns the hop count from `from` to `goal`, or `None` if routing gets stuck.
    pub(super) fn count_hops(&self, from: u32, goal: u32) -> Option<u32> {
        let mut at = from;
        let mut hops = 0;
        while at != goal {
            let first = (at * BITS) as usize;
            let neighbours = self.neighbours[first..first + BITS as usize].iter();
            let live = neighbours.map(|&next| u32::from(next)).filter(|&n| !self.dead[n as usize]);
            let ranked = live.filter_map(|next| Some((self.geometry.rank(at, next, goal)?, next)));
            at = ranked.min()?.1;
            hops += 1;
        }
        Some(hops)
    }
}
