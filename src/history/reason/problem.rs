//! A history of any data model in one form, with the order that a consistency model imposes.

use crate::{Action, RecordedHistory};
use bivalent_consistency::{
    Operation, OrderConstraint, RegisterAction, SetAction, Value, ValueAccess, WeakModel,
};

/// The pairs of operations whose order is fixed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Constraint {
    Total(OrderConstraint),
    /// The order in which one client sees the writes and its own reads.
    View(WeakModel, u32),
}

impl Constraint {
    pub const REAL_TIME: Self = Self::Total(OrderConstraint::RealTime);
}

pub struct Problem<'a> {
    pub record: &'a RecordedHistory,
    pub operations: Vec<Operation<Action<'a>>>,
    pub constraint: Constraint,
}

impl<'a> Problem<'a> {
    pub fn new(record: &'a RecordedHistory, constraint: Constraint) -> Self {
        let operations = (0..record.len()).map(|index| record.operation(index)).collect();
        Self { record, operations, constraint }
    }

    pub fn is_real_time(&self) -> bool {
        self.constraint == Constraint::REAL_TIME
    }

    /// True if `one` must come before `other`, whatever their results.
    pub fn precedes(&self, one: usize, other: usize) -> bool {
        let (a, b) = (&self.operations[one], &self.operations[other]);
        let Some(end) = a.end else { return false };
        let is_earlier = a.client == b.client && (a.turn(), one) < (b.turn(), other);
        match self.constraint {
            Constraint::Total(OrderConstraint::RealTime) => {
                end < b.start || a.client == b.client && end == b.start && b.end != Some(end)
            }
            Constraint::Total(OrderConstraint::Program) => is_earlier,
            Constraint::View(model, observer) => {
                let is_own = a.client == observer;
                let writes = [one, other].map(|it| self.stored(it).is_some());
                is_earlier
                    && match (model, writes) {
                        (WeakModel::Causal, _) => true,
                        (WeakModel::ReadYourWrites, _) => is_own && writes == [true, false],
                        (_, [false, false]) => is_own,
                        (WeakModel::MonotonicWrites, [true, true]) => true,
                        (WeakModel::WritesFollowReads, [false, true]) => true,
                        _ => false,
                    }
            }
        }
    }

    /// Returns the other operations on the object of `index`.
    pub fn peers(&self, index: usize) -> impl Iterator<Item = usize> + Clone {
        let object = self.operations[index].object;
        (0..self.operations.len())
            .filter(move |it| *it != index && self.operations[*it].object == object)
    }

    pub fn has_returned(&self, index: usize) -> bool {
        self.operations[index].end.is_some()
    }

    /// Returns the value that an operation may have written, enqueued or added to a set.
    pub fn stored(&self, index: usize) -> Option<&'a Value> {
        match self.operations[index].action {
            Action::Register(RegisterAction::CompareAndSet { new, .. })
                if !self.has_returned(index) =>
            {
                Some(new)
            }
            Action::Register(action) => action.stored(),
            Action::Queue(action) => action.stored(),
            Action::Set(SetAction::Add(value)) => Some(value),
            _ => None,
        }
    }

    /// Returns the value that an operation certainly read from a register or took from a queue.
    pub fn observed(&self, index: usize) -> Option<Value> {
        match self.operations[index].action {
            _ if !self.has_returned(index) => None,
            Action::Register(action) => action.observed(),
            Action::Queue(action) => action.observed(),
            _ => None,
        }
    }
}
