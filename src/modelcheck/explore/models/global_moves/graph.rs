//! The graph of the states that a search has expanded.
//!
//! States that differ only in their number of timeouts are one node, so that a loop with a timer is
//! a cycle. Threads add nodes in any order, and no result depends on that order.

use super::cycles::Cycles;
use super::fairness::{Ending, Repetition, Trace};
use super::state::{Cost, Move, State};
use super::system::System;
use crate::explore::cache::Goal;
use crate::explore::id_map::IdMap;
use bivalent_engine::run::Protocol;
use bivalent_statespace::Id;
use std::collections::BTreeSet;

/// The approximate sizes of a node and an edge, with their share of a search for cycles, in bytes.
const BYTES_PER_NODE: u64 = 200;
const BYTES_PER_EDGE: u64 = 40;

#[derive(Clone, Copy)]
pub struct Edge {
    /// The successor's [`State::loop_fingerprint`].
    pub to: u64,
    pub one: Move,
    pub step: Id,
    pub repetition: Repetition,
}

/// The state with the fewest timeouts among those of a node. It has all the moves of the others.
pub struct Node {
    pub words: Box<[u32]>,
    pub edges: Box<[Edge]>,
    monitors: Id,
    timeouts: u8,
    /// True if the budget forbids a move that matters to the check, such as that of a due timer.
    pub is_cut_off: bool,
}

impl Node {
    pub fn misses<P: Protocol>(&self, system: &System<P>, goal: Goal) -> bool {
        system.cache.monitor_set(self.monitors).unmet.contains(&goal)
    }

    fn bytes(&self) -> u64 {
        BYTES_PER_NODE + 4 * self.words.len() as u64 + BYTES_PER_EDGE * self.edges.len() as u64
    }
}

#[derive(Default)]
pub struct Graph {
    pub nodes: Vec<Node>,
    indices: IdMap,
    /// The approximate memory use, identical on every platform.
    pub bytes: u64,
}

impl Graph {
    pub fn insert(&mut self, state: &State, words: &[u32], edges: Vec<Edge>, is_cut_off: bool) {
        let (monitors, timeouts) = (state.monitors, state.usage.timeouts);
        let node =
            Node { words: words.into(), edges: edges.into(), monitors, timeouts, is_cut_off };
        let index = self.indices.get_or_insert(state.loop_fingerprint(), self.nodes.len() as Id);
        self.bytes += node.bytes();
        match self.nodes.get_mut(index as usize) {
            None => self.nodes.push(node),
            Some(known) if timeouts < known.timeouts => {
                self.bytes -= std::mem::replace(known, node).bytes()
            }
            Some(_) => self.bytes -= node.bytes(),
        }
    }

    /// Returns the index of the node that an edge leads to; `None` if it is not expanded yet.
    pub fn target(&self, edge: &Edge) -> Option<usize> {
        self.indices.get(edge.to).map(|index| index as usize)
    }

    pub fn contains(&self, state: &State) -> bool {
        self.indices.get(state.loop_fingerprint()).is_some()
    }

    /// Returns the reversed edges, without those that need a fault.
    pub fn predecessors(&self) -> Predecessors {
        self.reversed(&|edge| !edge.one.has_fault())
    }

    fn reversed(&self, is_kept: &dyn Fn(&Edge) -> bool) -> Predecessors {
        let mut all = vec![Vec::new(); self.nodes.len()];
        for (from, node) in (0..).zip(&self.nodes) {
            let edges = node.edges.iter().filter(|edge| is_kept(edge));
            edges.filter_map(|edge| self.target(edge)).for_each(|to| all[to].push(from));
        }
        Predecessors(all)
    }

    pub fn goals<P: Protocol>(&self, system: &System<P>) -> BTreeSet<Goal> {
        let mut all = BTreeSet::new();
        all.extend(self.nodes.iter().flat_map(|it| &system.cache.monitor_set(it.monitors).unmet));
        all
    }

    /// Returns a shortest path from `start` along the edges that `is_allowed` accepts with their two
    /// nodes. Its last edge is the first for which `is_last` is true.
    pub fn shortest_path(
        &self,
        start: usize,
        is_allowed: &dyn Fn(usize, &Edge, usize) -> bool,
        is_last: &mut dyn FnMut(&Edge, usize) -> bool,
    ) -> Option<Vec<&Edge>> {
        // Each entry is a node, with the position of its parent and the edge from there.
        let (mut queue, mut positions) = (vec![(start, None::<(usize, &Edge)>)], IdMap::default());
        positions.get_or_insert(start as u64, 0);
        let mut position = 0;
        loop {
            let from = queue.get(position)?.0;
            for edge in &self.nodes[from].edges {
                let Some(to) = self.target(edge).filter(|to| is_allowed(from, edge, *to)) else {
                    continue;
                };
                if is_last(edge, to) {
                    let back = std::iter::successors(Some((position, edge)), |it| queue[it.0].1);
                    let mut path: Vec<_> = back.map(|(_, edge)| edge).collect();
                    path.reverse();
                    return Some(path);
                }
                if positions.get_or_insert(to as u64, queue.len() as Id) as usize == queue.len() {
                    queue.push((to, Some((position, edge))));
                }
            }
            position += 1;
        }
    }

    /// Returns a shortest prefix within the budget, and a fair loop that violates a property.
    pub fn find_fair_loop<P: Protocol>(&self, system: &System<P>) -> Option<Trace> {
        self.goals(system).into_iter().find_map(|goal| {
            let mut cycles = Cycles::new(self, system, goal)?;
            let (mut prefix, mut cycle) = (Vec::new(), cycles.fair_cycle_through(0));
            if cycle.is_none() {
                let is_affordable = |from: usize, edge: &Edge, to: usize| {
                    self.nodes[from].timeouts + u8::from(edge.one.cost == Cost::Timeout)
                        <= self.nodes[to].timeouts
                };
                prefix = self.shortest_path(0, &is_affordable, &mut |_, entry| {
                    cycle = cycles.fair_cycle_through(entry);
                    cycle.is_some()
                })?;
            }
            let cycle = cycle?;
            let ending = Ending::Loop { monitor: goal.monitor, length: cycle.len() };
            let moves = prefix.iter().chain(&cycle).map(|edge| edge.one).collect();
            Some(Trace { moves, ending })
        })
    }

    /// True if the absence of a fair loop proves the properties: no run was cut off, and every goal
    /// can be reached from every state. A run whose timers all fire early could otherwise miss one.
    pub fn is_conclusive<P: Protocol>(&self, system: &System<P>) -> bool {
        if self.nodes.iter().any(|it| it.is_cut_off) {
            return false;
        }

        let predecessors = self.reversed(&|_| true);
        self.goals(system).into_iter().all(|goal| {
            let can_reach = predecessors.reaching(|node| !self.nodes[node].misses(system, goal));
            !can_reach.contains(&false)
        })
    }
}

/// For each node of a graph, the nodes with an edge to it.
pub struct Predecessors(Vec<Vec<Id>>);

impl Predecessors {
    /// Returns for each node whether it can reach a target, or is one.
    pub fn reaching(&self, is_target: impl Fn(usize) -> bool) -> Vec<bool> {
        let mut is_marked = vec![false; self.0.len()];
        for node in (0..self.0.len()).rev() {
            if !is_marked[node] && is_target(node) {
                self.mark_from(node, &mut is_marked);
            }
        }
        is_marked
    }

    /// Marks `target`, and every node that can reach it.
    pub fn mark_from(&self, target: usize, is_marked: &mut [bool]) {
        let mut open = vec![target as Id];
        while let Some(node) = open.pop() {
            if !std::mem::replace(&mut is_marked[node as usize], true) {
                open.extend(&self.0[node as usize]);
            }
        }
    }
}
