//! Finds a fair cycle that violates a liveness property.
//!
//! A cycle is fair if it postpones no obligation forever. Random choices and durations are fair with
//! probability 1, so a cycle counts only if none of their outcomes can leave it.

use super::fairness::Repetition;
use super::graph::{Edge, Graph};
use super::state::{MoveKind, State};
use super::system::System;
use crate::explore::cache::Goal;
use bivalent_engine::run::Protocol;
use std::collections::{BTreeMap, BTreeSet};

/// The component of a state that is not in the subgraph.
const NONE: u32 = u32::MAX;

/// The cycles that could violate one goal.
pub struct Cycles<'a, P: Protocol> {
    graph: &'a Graph,
    system: &'a System<P>,
    goal: Goal,
    /// Each node's strongly connected component, among those that chance cannot leave.
    components: Vec<u32>,
    is_tried: Vec<bool>,
}

impl<'a, P: Protocol> Cycles<'a, P> {
    /// Returns `None` if there is no such cycle.
    pub fn new(graph: &'a Graph, system: &'a System<P>, goal: Goal) -> Option<Self> {
        let mut is_kept: Vec<bool> =
            graph.nodes.iter().map(|node| goal.is_stable || node.misses(system, goal)).collect();
        while is_kept.contains(&true) {
            let components = components(graph, &is_kept);
            let mut has_changed = false;
            for (index, is_kept) in is_kept.iter_mut().enumerate().filter(|(_, it)| **it) {
                let stays = |edge: &Edge| {
                    graph.target(edge).is_some_and(|to| components[to] == components[index])
                };
                let edges = || graph.nodes[index].edges.iter();
                *is_kept = edges().any(|it| it.repetition != Repetition::Never && stays(it))
                    && edges().all(|it| it.repetition != Repetition::ByChance || stays(it));
                has_changed |= !*is_kept;
            }
            if !has_changed {
                let is_tried = vec![false; components.len()];
                return Some(Self { graph, system, goal, components, is_tried });
            }
        }
        None
    }

    /// Returns a fair cycle through `entry`, if that node misses the goal. Tries each component once.
    pub fn fair_cycle_through(&mut self, entry: usize) -> Option<Vec<&'a Edge>> {
        let (graph, system, component) = (self.graph, self.system, self.components[entry]);
        if component == NONE
            || !graph.nodes[entry].misses(system, self.goal)
            || std::mem::replace(&mut self.is_tried[component as usize], true)
        {
            return None;
        }
        let state = |node: usize| State::read(&graph.nodes[node].words);
        let is_inner = |_, edge: &Edge, to: usize| {
            edge.repetition != Repetition::Never && self.components[to] == component
        };
        let (mut cycle, mut end) = (Vec::<&Edge>::new(), entry);
        for due in system.obligations(&state(entry)) {
            let mut discharges =
                |edge: &Edge, to| system.discharges((edge.one, edge.step), &state(to), due);
            if !cycle.iter().any(|edge| graph.target(edge).is_some_and(|to| discharges(edge, to))) {
                cycle.extend(graph.shortest_path(end, &is_inner, &mut discharges)?);
                end = graph.target(cycle.last()?)?;
            }
        }
        if end != entry {
            cycle.extend(graph.shortest_path(end, &is_inner, &mut |_, to| to == entry)?);
        }
        (!cycle.is_empty()).then_some(cycle)
    }
}

/// True if every state can reach the end of a run or a fair cycle.
///
/// A timeout repeats fairly only while no message is in transit. If one always is, no run with a
/// repeating timer is fair, and the absence of a fair counterexample proves nothing.
pub fn can_always_continue_fairly<P: Protocol>(graph: &Graph, system: &System<P>) -> bool {
    let state = |node: usize| State::read(&graph.nodes[node].words);
    let components = components(graph, &vec![true; graph.nodes.len()]);

    // For each component with a cycle, the obligations that none of its edges discharges.
    let mut postponed: BTreeMap<u32, Vec<_>> = BTreeMap::new();
    for (from, node) in graph.nodes.iter().enumerate() {
        for edge in node.edges.iter().filter(|edge| edge.repetition != Repetition::Never) {
            let Some(to) = graph.target(edge).filter(|to| components[*to] == components[from])
            else {
                continue;
            };
            postponed
                .entry(components[from])
                .or_insert_with(|| system.obligations(&state(from)).collect())
                .retain(|due| !system.discharges((edge.one, edge.step), &state(to), *due));
        }
    }

    let is_fair = |node: usize| {
        let is_optional =
            |edge: &Edge| edge.one.has_fault() || matches!(edge.one.kind, MoveKind::Press(_));
        graph.nodes[node].edges.iter().all(is_optional)
            || postponed.get(&components[node]).is_some_and(Vec::is_empty)
    };
    !graph.predecessors().reaching(is_fair).contains(&false)
}

/// True if a Byzantine process can keep choosing the times of its messages, and so the order of
/// timers, while a goal is missed. [`Cycles`] would take that order for chance.
pub fn has_steered_cycle<P: Protocol>(graph: &Graph, system: &System<P>, goal: Goal) -> bool {
    let is_timed_lie =
        |edge: &Edge| edge.one.waits && matches!(edge.one.kind, MoveKind::Deliver { .. });
    if !graph.nodes.iter().flat_map(|node| &node.edges).any(is_timed_lie) {
        return false;
    }

    let is_kept: Vec<_> =
        graph.nodes.iter().map(|node| goal.is_stable || node.misses(system, goal)).collect();
    let components = components(graph, &is_kept);
    let (mut with_lie, mut with_race, mut with_miss) =
        <(BTreeSet<_>, BTreeSet<_>, BTreeSet<_>)>::default();
    for (node, &component) in graph.nodes.iter().zip(&components).filter(|(_, it)| **it != NONE) {
        for edge in &node.edges {
            let stays = graph.target(edge).is_some_and(|to| components[to] == component);
            let is_race = edge.repetition == Repetition::ByChance && edge.one.waits;
            with_lie.extend((stays && is_timed_lie(edge)).then_some(component));
            with_race.extend(is_race.then_some(component));
        }
        with_miss.extend(node.misses(system, goal).then_some(component));
    }
    with_lie.iter().any(|it| with_race.contains(it) && with_miss.contains(it))
}

/// Tarjan's algorithm, without recursion. A component is named by one of its states.
fn components(graph: &Graph, is_kept: &[bool]) -> Vec<u32> {
    let count = graph.nodes.len();
    let (mut components, mut order, mut low) =
        (vec![NONE; count], vec![NONE; count], vec![0; count]);
    let (mut open, mut calls, mut entered) = (Vec::new(), Vec::new(), 0);
    for root in 0..count {
        if is_kept[root] && order[root] == NONE {
            calls.push((root, 0));
        }
        while let Some((state, next_edge)) = calls.pop() {
            if next_edge == 0 {
                (order[state], low[state]) = (entered, entered);
                entered += 1;
                open.push(state);
            }
            if let Some(edge) = graph.nodes[state].edges.get(next_edge) {
                calls.push((state, next_edge + 1));
                if edge.repetition != Repetition::Never
                    && let Some(to) = graph.target(edge)
                    && is_kept[to]
                    && components[to] == NONE
                {
                    match order[to] {
                        NONE => calls.push((to, 0)),
                        earlier => low[state] = low[state].min(earlier),
                    }
                }
            } else if low[state] == order[state] {
                while components[state] == NONE
                    && let Some(member) = open.pop()
                {
                    components[member] = state as u32;
                }
            } else if let Some(&(caller, _)) = calls.last() {
                low[caller] = low[caller].min(low[state]);
            }
        }
    }
    components
}
