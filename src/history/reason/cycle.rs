//! Derives the orders that the results force on a few operations, until they form a cycle.

use super::problem::{Constraint, Problem};
use crate::{Action, TypedHistory};
use bivalent_consistency::{QueueAction, RegisterAction, SetAction, Value};
use std::collections::VecDeque;

/// The maximum number of operations among which a cycle is sought. Each round takes cubic time.
const MAX_OPERATIONS: usize = 48;

/// The reason why one operation must precede another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Real time or program order.
    Order,
    /// The second returned a value that only the first can have supplied.
    Source,
    /// The first saw the initial value, and the second replaces it.
    Initial,
    /// The first read a set without this element, and the second added or saw it.
    Lacks(Value),
    /// Both are writes that precede `read`, which saw the value of the second.
    SeenLast { read: usize },
    /// The first saw the value of `source`, and the second replaces it.
    Replaces { source: usize },
    /// Both are enqueues, and the value of the first was dequeued before the other can have been.
    DequeuedFirst,
    /// The first found the queue empty before the value of the second can have been dequeued.
    Empty,
}

/// An order of two operations that every valid order of the history has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge {
    pub from: usize,
    pub to: usize,
    pub cause: Cause,
    /// The earlier edges that `cause` relies on, as indexes into [`Graph::edges`].
    pub premises: Vec<usize>,
}

/// The origin of a value that was observed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Initial,
    Operation(usize),
}

pub struct Graph<'a> {
    problem: &'a Problem<'a>,
    /// The operations that certainly took effect, in increasing order.
    nodes: Vec<usize>,
    /// The operations whose value has only one possible origin.
    sources: Vec<(usize, Source)>,
    pub edges: Vec<Edge>,
    /// The edge between each two nodes.
    matrix: Vec<Vec<Option<usize>>>,
}

impl<'a> Graph<'a> {
    /// Creates the graph of the `listed` operations, which must be sorted, with the edges that need
    /// no premise.
    pub fn new(problem: &'a Problem<'a>, listed: &[usize]) -> Option<Self> {
        if listed.len() > MAX_OPERATIONS {
            return None;
        }
        let sources = listed.iter().filter_map(|it| Some((*it, only_source(problem, *it)?)));
        let sources: Vec<(usize, Source)> = sources.collect();
        let is_source = |index| sources.iter().any(|(_, it)| *it == Source::Operation(index));
        let nodes = listed.iter().copied().filter(|it| problem.has_returned(*it) || is_source(*it));
        let nodes: Vec<usize> = nodes.collect();
        let matrix = vec![vec![None; nodes.len()]; nodes.len()];
        let mut graph = Self { problem, nodes, sources, edges: Vec::new(), matrix };
        for (from, to) in graph.pairs() {
            if let Some(cause) = graph.direct_cause(from, to) {
                graph.add(Edge { from, to, cause, premises: Vec::new() });
            }
        }
        Some(graph)
    }

    /// Derives edges until there is a cycle, and returns the edges of a shortest one.
    pub fn find_cycle(&mut self) -> Option<Vec<usize>> {
        loop {
            let paths: Vec<_> = (0..self.nodes.len()).map(|it| self.shortest_paths(it)).collect();
            let cycles = paths.iter().enumerate().filter_map(|(at, paths)| paths[at].as_ref());
            if let Some(cycle) = cycles.min_by_key(|cycle| cycle.len()) {
                return Some(cycle.clone());
            }
            let path = |from, to| paths[self.node(from)?][self.node(to)?].clone();
            let mut edges = self.derive(&path);
            edges.retain(|edge| path(edge.from, edge.to).is_none());
            // Orders of writes make the shorter explanation, so they are exhausted first.
            let is_late = |edge: &Edge| matches!(edge.cause, Cause::Replaces { .. });
            if !edges.iter().all(is_late) {
                edges.retain(|edge| !is_late(edge));
            }
            if edges.is_empty() {
                return None;
            }
            edges.into_iter().for_each(|edge| self.add(edge));
        }
    }

    fn pairs(&self) -> Vec<(usize, usize)> {
        let all = self.nodes.iter().flat_map(|from| self.nodes.iter().map(|to| (*from, *to)));
        all.filter(|(from, to)| from != to).collect()
    }

    fn node(&self, index: usize) -> Option<usize> {
        self.nodes.binary_search(&index).ok()
    }

    fn add(&mut self, edge: Edge) {
        if let (Some(from), Some(to)) = (self.node(edge.from), self.node(edge.to))
            && self.matrix[from][to].is_none()
        {
            self.matrix[from][to] = Some(self.edges.len());
            self.edges.push(edge);
        }
    }

    /// Returns the edges of a shortest path from node `start` to each node.
    fn shortest_paths(&self, start: usize) -> Vec<Option<Vec<usize>>> {
        let mut paths = vec![None; self.nodes.len()];
        let mut open = VecDeque::from([(start, Vec::new())]);
        while let Some((from, path)) = open.pop_front() {
            for (to, edge) in self.matrix[from].iter().enumerate() {
                if let (Some(edge), true) = (edge, paths[to].is_none()) {
                    let path = [&path[..], &[*edge]].concat();
                    paths[to] = Some(path.clone());
                    open.push_back((to, path));
                }
            }
        }
        paths
    }

    fn source(&self, read: usize) -> Option<Source> {
        self.sources.iter().find(|(it, _)| *it == read).map(|(_, source)| *source)
    }

    /// True if the order must give `read` the latest value. A client's view has only its own reads.
    fn is_in_view(&self, read: usize) -> bool {
        match self.problem.constraint {
            Constraint::Total(_) => true,
            Constraint::View(_, observer) => self.problem.operations[read].client == observer,
        }
    }

    /// True if `write` certainly changed the register that `read` observed.
    fn is_rival(&self, write: usize, read: usize) -> bool {
        let all = &self.problem.operations;
        let is_source = self.sources.iter().any(|(_, it)| *it == Source::Operation(write));
        write != read
            && all[write].object == all[read].object
            && matches!(all[read].action, Action::Register(_))
            && self.is_in_view(read)
            && (is_source || has_updated(self.problem, write))
    }

    fn direct_cause(&self, from: usize, to: usize) -> Option<Cause> {
        let problem = self.problem;
        if problem.precedes(from, to) {
            return Some(Cause::Order);
        }
        if self.source(to) == Some(Source::Operation(from)) {
            return Some(Cause::Source);
        }
        if self.source(from) == Some(Source::Initial) && self.is_rival(to, from) {
            return Some(Cause::Initial);
        }
        let (one, other) = (&problem.operations[from], &problem.operations[to]);
        match (one.action, other.action) {
            _ if one.object != other.object => None,
            (Action::Set(SetAction::Read(Some(seen))), Action::Set(action)) => match action {
                SetAction::Add(value) => Some(value).filter(|it| !seen.contains(*it)),
                SetAction::Read(more) => more.as_ref()?.difference(seen).next(),
            }
            .map(|value| Cause::Lacks(value.clone())),
            (Action::Set(SetAction::Add(value)), Action::Set(SetAction::Read(Some(seen)))) => {
                let is_only = || problem.peers(from).all(|it| problem.stored(it) != Some(value));
                (seen.contains(value) && is_only()).then_some(Cause::Source)
            }
            _ => None,
        }
    }

    /// Returns the edges that follow from the paths so far.
    fn derive(&self, path: &dyn Fn(usize, usize) -> Option<Vec<usize>>) -> Vec<Edge> {
        let mut edges = Vec::new();
        let mut push = |from, to, cause, premises: Option<Vec<usize>>| {
            edges.extend(premises.map(|premises| Edge { from, to, cause, premises }));
        };
        let is_fifo = matches!(self.problem.record.operations, TypedHistory::Queue(_));
        for (read, other) in self.pairs() {
            let source = match self.source(read) {
                Some(Source::Operation(source)) => {
                    Some(source).filter(|it| *it != other && self.node(*it).is_some())
                }
                _ => None,
            };
            let still_queued = || self.still_queued(other, read, path);
            match (self.problem.operations[read].action, source) {
                (Action::Register(_), Some(source)) if self.is_rival(other, read) => {
                    push(other, source, Cause::SeenLast { read }, path(other, read));
                    push(read, other, Cause::Replaces { source }, path(source, other));
                }
                (Action::Queue(QueueAction::Dequeue(Some(None))), _) => {
                    push(read, other, Cause::Empty, still_queued());
                }
                (Action::Queue(_), Some(source)) if is_fifo => {
                    push(source, other, Cause::DequeuedFirst, still_queued());
                }
                _ => {}
            }
        }
        edges
    }

    /// Returns the edges which show that no dequeue up to `dequeue` can have removed the value of
    /// `enqueue`.
    fn still_queued(
        &self,
        enqueue: usize,
        dequeue: usize,
        path: &dyn Fn(usize, usize) -> Option<Vec<usize>>,
    ) -> Option<Vec<usize>> {
        let problem = self.problem;
        let value = problem.stored(enqueue)?;
        if problem.operations[enqueue].object != problem.operations[dequeue].object {
            return None;
        }
        let may_remove = |it: &usize| match problem.operations[*it].action {
            Action::Queue(QueueAction::Dequeue(Some(taken))) if problem.has_returned(*it) => {
                taken.as_ref() == Some(value)
            }
            action => matches!(action, Action::Queue(QueueAction::Dequeue(_))),
        };
        let mut premises = Vec::new();
        for remover in problem.peers(enqueue).filter(may_remove) {
            if !problem.precedes(dequeue, remover) {
                premises.extend(path(dequeue, remover)?);
            }
        }
        Some(premises)
    }
}

impl Problem<'_> {
    /// Returns the first of two reads by one client, if they alone order the writes of `edge`.
    pub fn earlier_read(&self, edges: &[Edge], edge: &Edge) -> Option<usize> {
        let (Cause::SeenLast { read }, &[one, other]) = (&edge.cause, &edge.premises[..]) else {
            return None;
        };
        let all = &self.operations;
        let first = edges[one].to;
        let is_direct = edges[one].cause == Cause::Source && edges[other].cause == Cause::Order;
        (is_direct && all[first].client == all[*read].client).then_some(first)
    }
}

/// True if an operation certainly changed a register.
fn has_updated(problem: &Problem, index: usize) -> bool {
    use RegisterAction::{Add, CompareAndSet, Write};
    let action = problem.operations[index].action;
    problem.has_returned(index)
        && matches!(
            action,
            Action::Register(Write(_) | Add(_) | CompareAndSet { was_set: Some(true), .. })
        )
}

/// Returns the last operation to begin that certainly changed the register before `read`.
pub fn last_update_before(problem: &Problem, read: usize) -> Option<usize> {
    let is_update = |it: &usize| problem.precedes(*it, read) && has_updated(problem, *it);
    problem.peers(read).filter(is_update).max_by_key(|it| problem.operations[*it].start)
}

/// Returns the origin of the value that `read` observed, if only one is possible.
fn only_source(problem: &Problem, read: usize) -> Option<Source> {
    let value = problem.observed(read)?;
    let peers = problem.peers(read);
    let may_compute = |it: usize| match problem.operations[it].action {
        Action::Register(RegisterAction::Add(_)) => matches!(value, Value::Number(_)),
        action => matches!(action, Action::Register(RegisterAction::Append { .. })),
    };
    if peers.clone().any(may_compute) {
        return None;
    }
    let writes = peers.clone().filter(|it| problem.stored(*it) == Some(&value));
    let initial =
        is_initial(problem, problem.operations[read].object, &value).then_some(Source::Initial);
    let mut sources: Vec<Source> = writes.map(Source::Operation).chain(initial).collect();
    if sources.len() > 1 {
        let earlier = peers.filter(|it| problem.precedes(*it, read));
        let last = last_update_before(problem, read);
        let saw_another = |it| problem.observed(it).is_some_and(|seen| seen != value);
        if last.is_some() || earlier.clone().any(saw_another) {
            sources.retain(|source| *source != Source::Initial);
        }
        let is_too_late_or_early = |write| {
            problem.precedes(read, write) || last.is_some_and(|it| problem.precedes(write, it))
        };
        // A single source stays even if it is out of order, because that is the cycle to report.
        if sources.len() > 1 {
            sources.retain(|it| !matches!(*it, Source::Operation(it) if is_too_late_or_early(it)));
        }
    }
    sources.pop().filter(|_| sources.is_empty())
}

/// True if a register starts with `value`.
fn is_initial(problem: &Problem, object: u32, value: &Value) -> bool {
    let Some(register) = problem.record.register() else { return false };
    register.initial_value(object) == value
        || register.starts_absent(object) && *value == Value::default()
}
