//! Histories of client operations on shared objects.

use crate::DataModel;

/// One client operation in a history: who invoked it, on which object, when, and with what result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<A> {
    /// The client that invoked the operation.
    pub client: u32,
    /// The object that the operation accesses: the key in a store, or 0 if there is only one
    /// object.
    pub object: u32,
    /// The invocation time.
    pub start: u64,
    /// The response time. `None` means that the outcome is unknown: the operation takes effect at
    /// any time after its start, or never. An operation that certainly failed does not belong in a
    /// history.
    pub end: Option<u64>,
    /// The request and its result.
    pub action: A,
}

impl<A> Operation<A> {
    /// Returns a key that sorts a client's operations in program order. Of two that start at the
    /// same time, the first took no time. Operations with equal keys keep their order in the history.
    pub fn turn(&self) -> (u64, u64) {
        (self.start, self.end.unwrap_or(u64::MAX))
    }
}

/// A history of operations on objects of one data type.
#[derive(Clone, Debug)]
pub struct History<O: DataModel> {
    /// The data model, including the initial state of each object.
    pub object: O,
    /// The operations, in any order.
    pub operations: Vec<Operation<O::Action>>,
}

/// Sorts indexes stably. A closure that depends on the data model would add a copy of the sort to the
/// page's download for each model, so the key is a trait object.
pub(crate) fn sort_indexes<K: Ord>(indexes: &mut [u32], key: &dyn Fn(u32) -> K) {
    indexes.sort_by_key(|index| key(*index));
}

impl<O: DataModel> History<O> {
    /// Returns the operation indexes, grouped by object.
    pub(crate) fn group_by_object(&self) -> Vec<Vec<u32>> {
        let object = |index: u32| self.operations[index as usize].object;
        let mut indexes: Vec<u32> = (0..self.operations.len() as u32).collect();
        sort_indexes(&mut indexes, &object);
        indexes.chunk_by(|a, b| object(*a) == object(*b)).map(<[u32]>::to_vec).collect()
    }

    /// Returns the end time and the index of each completed operation in `all`, earliest first.
    pub(crate) fn responses(&self, all: &[u32]) -> Vec<(u64, u32)> {
        let response = |index: &u32| Some((self.operations[*index as usize].end?, *index));
        let mut responses: Vec<(u64, u32)> = all.iter().filter_map(response).collect();
        responses.sort_unstable();
        responses
    }

    /// Returns the history as known at `time`: operations that return later have an unknown
    /// outcome.
    pub(crate) fn truncated_at(&self, time: u64) -> Self {
        let known = |one: &Operation<O::Action>| {
            let end = one.end.filter(|end| *end <= time);
            Operation { end, ..one.clone() }
        };
        let operations = self.operations.iter().map(known).collect();
        Self { object: self.object.clone(), operations }
    }

    /// Returns the object of operations that all have the same.
    pub(crate) fn object_of(&self, all: &[u32]) -> u32 {
        all.first().map_or(0, |index| self.operations[*index as usize].object)
    }
}

/// A checking problem: can the operations in `kept` be ordered, if each other operation in `all`
/// may take effect at any time, any number of times, or never?
///
/// Keeping fewer operations only makes ordering easier, so a violation has a minimal set that
/// cannot be ordered.
pub struct Subproblem<'a, O: DataModel> {
    pub(crate) history: &'a History<O>,
    /// The indexes of all operations under consideration, in increasing order.
    pub(crate) all: &'a [u32],
    /// The operations that must be ordered with their recorded results; a subsequence of `all`.
    pub(crate) kept: &'a [u32],
}

impl<'a, O: DataModel> Subproblem<'a, O> {
    pub(crate) fn kept_operations(&self) -> impl Iterator<Item = (u32, &'a Operation<O::Action>)> {
        let operations = &self.history.operations;
        self.kept.iter().map(|index| (*index, &operations[*index as usize]))
    }

    pub(crate) fn relaxed_operations(&self) -> impl Iterator<Item = &'a Operation<O::Action>> {
        let operations = &self.history.operations;
        let kept = self.kept;
        let all = if kept.len() == self.all.len() { &[] } else { self.all };
        let others = all.iter().filter(|index| kept.binary_search(index).is_err());
        others.map(|index| &operations[*index as usize])
    }
}
