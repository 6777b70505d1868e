//! Finds the cycle of arrows that a picture draws as the reason for a violation.

use super::cycle::{Cause, Edge, Graph, last_update_before};
use super::problem::{Constraint, Problem};
use crate::{Action, RecordedHistory, TypedHistory};
use bivalent_consistency::{Conflict, QueueAction, RegisterAction};
use bivalent_wire::{ArrowCause, OrderArrow};
use std::collections::BTreeSet;

/// The maximum number of arrows in a cycle that a reader can still follow.
const MAX_ARROWS: usize = 6;

/// The maximum number of additions and appends that are cited for one result.
const MAX_PARTS: usize = 4;

impl RecordedHistory {
    /// Returns a cycle of operations of which each must come before the next. It is empty if the
    /// conflict has no simple one, or if its data model is not drawn.
    pub(crate) fn arrows(&self, conflict: &Conflict) -> Vec<OrderArrow> {
        let problem = Problem::new(self, Constraint::Total(conflict.constraint));
        let listed = Vec::from_iter(self.with_sources(&conflict.operations));
        let against_time = || problem.loop_against_time(conflict);
        let cycle = || problem.simple_cycle(&listed);

        let arrows = match self.operations {
            TypedHistory::Register(_) | TypedHistory::Lock(_) => against_time().or_else(cycle),
            // If one value overtakes another, the contradiction is between their enqueues.
            TypedHistory::Queue(_) => cycle().or_else(against_time),
            _ => None,
        };
        arrows.unwrap_or_default()
    }

    /// Adds to `operations` the writes of the values that they observed, until nothing is missing
    /// or there are `limit` operations.
    pub(crate) fn with_all_sources(
        &self,
        mut operations: BTreeSet<usize>,
        limit: usize,
    ) -> BTreeSet<usize> {
        let problem = Problem::new(self, Constraint::REAL_TIME);
        let mut open = Vec::from_iter(operations.iter().copied());
        while let Some(read) = open.pop().filter(|_| operations.len() < limit) {
            open.extend(problem.latest_source(read).filter(|it| operations.insert(*it)));
        }
        operations
    }
}

impl Problem<'_> {
    /// Returns the two arrows of a conflict whose later operation has a result that is impossible
    /// after the earlier one.
    fn loop_against_time(&self, conflict: &Conflict) -> Option<Vec<OrderArrow>> {
        let [one, other] = conflict.operations[..] else { return None };
        let [first, second] = if self.precedes(one, other) { [one, other] } else { [other, one] };
        let is_proven = conflict.is_minimal && self.is_real_time();
        if !is_proven || !self.precedes(first, second) || !self.has_result(second) {
            return None;
        }

        let source = self.latest_source(second);
        let is_initial = source.is_none() && self.saw_initial_value(second);
        let cause = if is_initial { ArrowCause::InitialValue } else { ArrowCause::Result };
        let support = source.into_iter().chain(self.latest_source(first)).chain(self.parts(second));
        let forward = arrow(first, second, ArrowCause::RealTime, []);
        Some(vec![forward, arrow(second, first, cause, support)])
    }

    /// True if an operation returned something that depends on the state of its object.
    fn has_result(&self, index: usize) -> bool {
        use RegisterAction::{Add, Append, Write};
        let is_blind = matches!(
            self.operations[index].action,
            Action::Register(Write(_) | Add(_) | Append { .. })
                | Action::Queue(QueueAction::Enqueue(_))
        );
        self.has_returned(index) && !is_blind
    }

    fn saw_initial_value(&self, read: usize) -> bool {
        let object = self.operations[read].object;
        let initial = self.record.register().map(|register| register.initial_value(object));
        initial.is_some() && self.observed(read).as_ref() == initial
    }

    /// Returns the last operation to begin that can have supplied the value which `read` observed.
    fn latest_source(&self, read: usize) -> Option<usize> {
        let value = self.observed(read)?;
        let is_source = |it: &usize| self.stored(*it) == Some(&value) && !self.precedes(read, *it);

        // A compare-and-set without a response may well have found another value.
        let is_doubtful = |index: usize| {
            let action = self.operations[index].action;
            !self.has_returned(index)
                && matches!(action, Action::Register(RegisterAction::CompareAndSet { .. }))
        };
        let sources = self.peers(read).filter(is_source);
        sources.max_by_key(|it| (!is_doubtful(*it), self.operations[*it].start))
    }

    /// Returns an earlier operation which shows that `read` saw a write of the initial value, and not
    /// that value itself.
    fn witness_of_change(&self, read: usize) -> Option<usize> {
        let value = self.observed(read).filter(|_| self.saw_initial_value(read))?;
        self.peers(read).find(|it| self.stored(*it) == Some(&value))?;

        let saw_another = |it: usize| self.observed(it).is_some_and(|seen| seen != value);
        let earlier_read = self.peers(read).find(|it| self.precedes(*it, read) && saw_another(*it));
        last_update_before(self, read).or(earlier_read)
    }

    /// Returns the additions and appends that `read` can have seen, unless there are many.
    fn parts(&self, read: usize) -> Vec<usize> {
        use RegisterAction::{Add, Append};
        let is_part = |it: &usize| {
            matches!(self.operations[*it].action, Action::Register(Add(_) | Append { .. }))
                && !self.precedes(read, *it)
        };
        let parts: Vec<usize> = self.peers(read).filter(is_part).collect();
        if parts.len() <= MAX_PARTS { parts } else { Vec::new() }
    }

    /// Returns a short cycle in which no arrow rests on another derived one.
    fn simple_cycle(&self, listed: &[usize]) -> Option<Vec<OrderArrow>> {
        let mut listed = listed.to_vec();
        for _ in 0..MAX_ARROWS {
            let mut graph = Graph::new(self, &listed)?;
            let cycle = graph.find_cycle().filter(|cycle| cycle.len() <= MAX_ARROWS)?;
            let cycle = || cycle.iter().map(|edge| &graph.edges[*edge]);
            let Some((write, read)) = cycle().find_map(|edge| self.repeated_write(edge)) else {
                return cycle().map(|edge| self.arrow_of(edge, &graph.edges, &listed)).collect();
            };

            // That write would seem to explain the read, so the one that overwrote it takes its place.
            let last = last_update_before(self, read)?;
            listed.retain(|it| *it != write && *it != last);
            listed.insert(listed.partition_point(|it| *it < last), last);
        }
        None
    }

    /// Returns a write and a read, if an edge says that the write hides the value which the read
    /// observed, although it has the same value.
    fn repeated_write(&self, edge: &Edge) -> Option<(usize, usize)> {
        let (write, read) = match edge.cause {
            Cause::SeenLast { read } => (edge.from, read),
            Cause::Replaces { .. } | Cause::Initial => (edge.to, edge.from),
            _ => return None,
        };
        (self.stored(write) == self.observed(read).as_ref()).then_some((write, read))
    }

    fn arrow_of(&self, edge: &Edge, edges: &[Edge], listed: &[usize]) -> Option<OrderArrow> {
        let mut support = Vec::new();
        for premise in edge.premises.iter().map(|it| &edges[*it]) {
            if !matches!(premise.cause, Cause::Order | Cause::Source) {
                return None;
            }
            support.extend([premise.from, premise.to]);
        }

        let dequeues_of = |enqueue: usize| {
            let value = self.stored(enqueue).cloned();
            let object = self.operations[enqueue].object;
            let is_taker = move |it: &usize| {
                self.operations[*it].object == object && self.observed(*it) == value
            };
            listed.iter().copied().filter(is_taker)
        };
        let cause = match edge.cause {
            Cause::Order if self.is_real_time() => ArrowCause::RealTime,
            Cause::Order => ArrowCause::ProgramOrder,
            Cause::Source => ArrowCause::Source,
            Cause::Initial => ArrowCause::InitialValue,
            Cause::Replaces { .. } => ArrowCause::Result,
            Cause::Empty => {
                support.extend(dequeues_of(edge.to));
                ArrowCause::Result
            }
            Cause::SeenLast { read } => {
                support.retain(|it| *it != read);
                support.insert(0, read);
                match self.earlier_read(edges, edge) {
                    Some(_) => ArrowCause::SeenInTurn,
                    None => ArrowCause::SeenLast,
                }
            }
            Cause::DequeuedFirst => {
                support.extend(dequeues_of(edge.from).chain(dequeues_of(edge.to)));
                ArrowCause::DequeuedFirst
            }
            Cause::Lacks(_) => return None,
        };

        if edge.cause != Cause::Order {
            let reads = support.iter().copied().chain([edge.from, edge.to]);
            let witnesses: Vec<usize> = reads.filter_map(|it| self.witness_of_change(it)).collect();
            support.extend(witnesses);
        }
        Some(arrow(edge.from, edge.to, cause, support))
    }
}

fn arrow(
    from: usize,
    to: usize,
    cause: ArrowCause,
    cited: impl IntoIterator<Item = usize>,
) -> OrderArrow {
    let mut support = Vec::new();
    for index in cited {
        if index != from && index != to && !support.contains(&(index as u32)) {
            support.push(index as u32);
        }
    }
    OrderArrow { from: from as u32, to: to as u32, cause, support }
}
