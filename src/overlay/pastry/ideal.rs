//! Builds the tables of a converged overlay from global knowledge, and rates other tables against them.
//!
//! The result equals [`Peer::converged`], which takes quadratic time.
//! Nodes with a common prefix are adjacent in identifier order. Each such group is split by its next
//! digit, and a [`Grid`] per part finds the nearest node in about constant time.

use super::{Pastry, PastryNode, Side, Tables};
use crate::dht::Builder;
use crate::network::Network;
use crate::peer::Peer;
use crate::plane::Grid;
use crate::{Node, Progress};
use std::ops::Range;

type Nodes = Network<PastryNode>;

/// The largest group whose nodes are compared pairwise.
const MAX_PAIRWISE: usize = 24;

/// The job that gives every node that is up its ideal tables, and makes it a member.
#[derive(Clone, Debug)]
pub struct Ideal {
    /// The nodes that are up, in ring order.
    up: Vec<Node>,
    /// The index of the next node that needs its leaf set and neighbourhood set.
    next: usize,
    grid: Grid,
    /// The remaining groups, as (length of the common prefix, range of `up`).
    groups: Vec<(u32, Range<usize>)>,
    current: Option<Group>,
    progress: Progress,
}

/// A group of nodes with a common prefix, whose next row is being filled.
#[derive(Clone, Debug)]
struct Group {
    row: u32,
    /// The nodes, by their next digit.
    parts: Vec<Grid>,
    /// The next node, as (part, index in the part).
    next: (usize, usize),
}

impl Ideal {
    /// Gives the next node its leaf set, its neighbourhood set and an empty routing table.
    fn start_node(&mut self, network: &mut Nodes, nearest: &mut Vec<(u64, Node)>) {
        let (at, count) = (self.next, self.up.len());
        let node = self.up[at];
        let mut tables = Tables::with_rows(network.config(), row_count(network, &self.up, at));
        tables.set_side(Side::Larger, (1..count).map(|step| self.up[(at + step) % count]));
        tables.set_side(Side::Smaller, (1..count).map(|step| self.up[(at + count - step) % count]));
        let size = network.config().neighbours as usize;
        self.grid.nearest_few(network.population().position(node), size, node, nearest);
        tables.set_neighbours(nearest.iter().map(|(_, other)| *other));
        *network.peer_mut(node).0.tables_mut() = tables;
        self.next += 1;
        self.progress.done += 1;
    }

    /// Fills all remaining rows of a small group, or splits a large one.
    fn start_group(&mut self, network: &mut Nodes, row: u32, range: Range<usize>) {
        let members = &self.up[range.clone()];
        if members.len() <= MAX_PAIRWISE {
            for node in members {
                let (peer, cx) = network.peer_mut(*node);
                for other in members.iter().filter(|other| *other != node) {
                    peer.tables_mut().insert_entry(cx, *other);
                }
            }
            let rows = range.map(|at| row_count(network, &self.up, at).saturating_sub(row));
            self.progress.done += rows.map(u64::from).sum::<u64>();
            return;
        }
        let bits = network.config().bits;
        let mut parts = Vec::with_capacity(1 << bits);
        let mut start = range.start;
        for digit in 0..1 << bits {
            let is_in_part = |node: &Node| network.population().id(*node).digit(row, bits) <= digit;
            let end = start + self.up[start..range.end].partition_point(is_in_part);
            parts.push(grid(network, &self.up[start..end]));
            if end - start > 1 {
                self.groups.push((row + 1, start..end));
            }
            start = end;
        }
        self.current = Some(Group { row, parts, next: (0, 0) });
    }
}

impl Group {
    /// Fills the row of up to `budget` nodes. Returns their number, and true if the group is finished.
    fn fill(&mut self, network: &mut Nodes, budget: u64) -> (u64, bool) {
        let mut filled = 0;
        while filled < budget {
            let (part, index) = self.next;
            let Some(members) = self.parts.get(part).map(Grid::points) else {
                return (filled, true);
            };
            let Some(&(position, node)) = members.get(index) else {
                self.next = (part + 1, 0);
                continue;
            };
            let tables = network.peer_mut(node).0.tables_mut();
            for (column, others) in self.parts.iter().enumerate() {
                if column != part
                    && let Some((_, nearest)) = others.nearest(position)
                {
                    tables.set_entry(self.row, column as u32, nearest);
                }
            }
            self.next.1 += 1;
            filled += 1;
        }
        (filled, false)
    }
}

impl Builder<PastryNode> for Ideal {
    fn new(network: &mut Nodes, up: Vec<Node>) -> Self {
        for node in &up {
            network.install(*node, PastryNode::new(network.context(*node)));
        }
        let rows: u64 = (0..up.len()).map(|at| u64::from(row_count(network, &up, at))).sum();
        Self {
            next: 0,
            grid: grid(network, &up),
            groups: vec![(0, 0..up.len())],
            current: None,
            progress: Progress { done: 0, total: rows + up.len() as u64 },
            up,
        }
    }

    fn advance(&mut self, network: &mut Nodes, budget: u64) -> Progress {
        let end = self.progress.done.saturating_add(budget);
        let mut nearest = Vec::new();
        while self.progress.done < end {
            if self.next < self.up.len() {
                self.start_node(network, &mut nearest);
            } else if let Some(group) = &mut self.current {
                let (filled, is_finished) = group.fill(network, end - self.progress.done);
                self.progress.done += filled;
                if is_finished {
                    self.current = None;
                }
            } else if let Some((row, range)) = self.groups.pop() {
                self.start_group(network, row, range);
            } else {
                self.progress.done = self.progress.total;
                break;
            }
        }
        if self.progress.is_done() {
            for node in &self.up {
                network.update(*node, |peer, _, _| peer.set_ready());
            }
        }
        self.progress
    }
}

fn grid(network: &Nodes, nodes: &[Node]) -> Grid {
    Grid::of(nodes.iter().map(|node| (network.population().position(*node), *node)))
}

/// Returns the number of rows of the node `up[at]`. Its longest shared prefix is with an adjacent node.
fn row_count(network: &Nodes, up: &[Node], at: usize) -> u32 {
    let id = |node: &Node| network.population().id(*node);
    let adjacent = at.checked_sub(1).map(|below| &up[below]).into_iter().chain(up.get(at + 1));
    let shared = adjacent.map(|other| id(&up[at]).shared(id(other), network.config().bits));
    shared.max().map_or(0, |shared| shared + 1)
}

/// The entries of one routing table row over all members, compared with the ideal tables.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Quality {
    /// Entries that hold the nearest eligible node.
    pub optimal: u64,
    /// Entries that hold another live node.
    pub suboptimal: u64,
    /// Entries that hold no live node, although an eligible one exists.
    pub missing: u64,
    /// Entries for which no node is eligible.
    pub empty: u64,
}

impl Quality {
    pub fn all(&self) -> u64 {
        self.optimal + self.suboptimal + self.missing + self.empty
    }
}

/// Rates the first `rows` rows. With `only_used`, an entry that has an eligible node counts only if a
/// lookup has tried it.
pub fn quality(pastry: &Pastry, ideal: &Pastry, rows: u32, only_used: bool) -> Vec<Quality> {
    let (population, bits) = (pastry.population(), pastry.settings().bits);
    let mut all = vec![Quality::default(); rows as usize];
    for node in pastry.members().iter() {
        let distance = |other| population.position(node).square(population.position(other));
        for (row, quality) in (0..).zip(&mut all) {
            let own = population.id(node).digit(row, bits);
            for column in (0..1 << bits).filter(|column| *column != own) {
                let entry = pastry.tables(node).entry(row, column);
                let live = entry.filter(|entry| pastry.network.up().contains(*entry));
                match (ideal.tables(node).entry(row, column), live) {
                    (None, _) => quality.empty += 1,
                    _ if only_used && !pastry.was_used(node, row, column) => {}
                    (_, None) => quality.missing += 1,
                    (Some(best), Some(it)) if distance(it) == distance(best) => {
                        quality.optimal += 1
                    }
                    _ => quality.suboptimal += 1,
                }
            }
        }
    }
    all
}
