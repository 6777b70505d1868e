//! Lookups in a large overlay: a loop over the nodes' routing decisions, without the message queue.

use super::node::{Choice, Rule};
use super::{Aim, End, Pastry};
use crate::Node;
use crate::id::Id;
use bivalent_engine::sim::{KeyedRng, RngStream};

/// The number of hops after which a lookup is assumed to loop.
const MAX_HOPS: u32 = 200;

/// The key of a lookup's random draws, together with its number.
const ROUTE: u64 = 0x726f << 40;

/// A lookup in progress.
#[derive(Clone, Debug)]
pub struct Walk {
    pub key: Id,
    pub source: Node,
    /// The number that keys its random choices.
    pub number: u64,
    pub at: Node,
    pub hops: u32,
    /// The distance travelled in the plane, in thousandths of a unit.
    pub travelled: u64,
    pub timeouts: u32,
    /// The number of hops by the rare case.
    pub rare: u32,
    pub end: Option<End>,
    /// True once a replica heuristic has chosen a hop.
    has_switched: bool,
    rng: KeyedRng,
    /// The nodes that hold a replica, if the lookup may end at any of them.
    pub(super) replicas: Vec<Node>,
    /// The nodes that have timed out at the current node.
    silent: Vec<Node>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    pub from: Node,
    pub to: Node,
    pub rule: Rule,
    /// The number of digits that the sender shares with the key.
    pub row: u32,
    /// The key's next digit.
    pub column: u32,
    /// The number of digits that the receiver shares with the key.
    pub shared: u32,
    /// The distance in the plane, in thousandths of a unit.
    pub distance: u64,
    /// The number of nodes that timed out before this one was tried.
    pub timeouts: u32,
}

impl Pastry {
    /// Starts a lookup. `number` keys its random choices.
    pub fn walk(&self, source: Node, key: Id, number: u64) -> Walk {
        let replicas = match self.settings().aim {
            Aim::Closest => Vec::new(),
            Aim::Replica { k, .. } => self.population().closest_few(self.members(), key, k),
        };
        Walk {
            key,
            source,
            number,
            at: source,
            hops: 0,
            travelled: 0,
            timeouts: 0,
            rare: 0,
            end: None,
            has_switched: false,
            rng: KeyedRng::keyed(self.settings().seed, RngStream::Choice, source, ROUTE | number),
            replicas,
            silent: Vec::new(),
        }
    }

    /// Routes a lookup to its end, and returns it with its hops.
    pub fn route(&mut self, source: Node, key: Id, number: u64) -> (Walk, Vec<Hop>) {
        let mut walk = self.walk(source, key, number);
        let mut hops = Vec::new();
        while let Some(hop) = self.forward(&mut walk) {
            hops.push(hop);
        }
        (walk, hops)
    }

    /// Like [`Self::route`], but repairs no table.
    pub fn dry_run(&self, source: Node, key: Id, number: u64) -> (Walk, Vec<Hop>) {
        let (mut walk, mut hops) = (self.walk(source, key, number), Vec::new());
        while walk.end.is_none() {
            match self.choose(&mut walk).and_then(|next| self.try_hop(&mut walk, next)) {
                Ok(hop) => hops.extend(hop),
                Err(end) => walk.end = Some(end),
            }
        }
        (walk, hops)
    }

    /// Advances a lookup by one hop. Returns `None` if the lookup ends instead.
    pub(super) fn forward(&mut self, walk: &mut Walk) -> Option<Hop> {
        let next = self.next_live_hop(walk);
        walk.end = next.err();
        next.ok()
    }

    /// Tries next hops until one is up, and starts the repair of the others' entries.
    fn next_live_hop(&mut self, walk: &mut Walk) -> Result<Hop, End> {
        loop {
            let (to, rule) = self.choose(walk)?;
            if rule == Rule::Table && self.environment.used.is_some() {
                let (row, column) = self.cell_of(walk.at, walk.key);
                self.environment.used.get_or_insert_default().insert((walk.at, row, column));
            }
            if let Some(hop) = self.try_hop(walk, (to, rule))? {
                return Ok(hop);
            }
            if self.settings().repair {
                self.network.update(walk.at, |node, cx, out| node.suspect_next_hop(cx, to, out));
            }
        }
    }

    /// Moves a lookup to the next node. Returns `None` if that node times out.
    fn try_hop(&self, walk: &mut Walk, (to, rule): (Node, Rule)) -> Result<Option<Hop>, End> {
        let (at, key) = (walk.at, walk.key);
        if !self.network.up().contains(to) {
            walk.timeouts += 1;
            walk.silent.push(to);
            return Ok(None);
        }
        if self.environment.droppers.contains(&at) && at != walk.source {
            return Err(End::Dropped);
        }
        let timeouts = walk.silent.drain(..).len() as u32;

        let (row, column) = self.cell_of(at, key);
        let distance = self.population().distance(at, to);
        walk.at = to;
        walk.hops += 1;
        walk.travelled += distance;
        walk.rare += u32::from(rule == Rule::Rare);
        walk.has_switched |= rule == Rule::Replica;
        let shared = self.population().id(to).shared(key, self.settings().bits);
        Ok(Some(Hop { from: at, to, rule, row, column, shared, distance, timeouts }))
    }

    /// Returns the row and column of a node's routing table that a key selects.
    pub(super) fn cell_of(&self, node: Node, key: Id) -> (u32, u32) {
        let bits = self.settings().bits;
        let row = self.population().id(node).shared(key, bits);
        (row, if row < Id::digits(bits) { key.digit(row, bits) } else { 0 })
    }

    /// Returns the next node to try, with its rule.
    fn choose(&self, walk: &mut Walk) -> Result<(Node, Rule), End> {
        if walk.replicas.contains(&walk.at) {
            return Err(End::Delivered);
        }
        if walk.hops >= MAX_HOPS {
            return Err(End::Lost);
        }
        let (network, key) = (&self.network, walk.key);
        let router = network.peer(walk.at).router(network.context(walk.at), key, &walk.silent);
        let covers =
            |node| network.peer(node).router(network.context(node), key, &[]).leaf_set_covers();
        let to_replica = match self.settings().aim {
            Aim::Replica { k, heuristic } => {
                router.route_to_replica((k, heuristic), walk.has_switched, covers)
            }
            Aim::Closest => None,
        };
        match to_replica.unwrap_or_else(|| router.route_randomized(&mut walk.rng)) {
            Choice::Forward { to, rule } => Ok((to, rule)),
            Choice::Deliver => Err(End::Delivered),
        }
    }
}
