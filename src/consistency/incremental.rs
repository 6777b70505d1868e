//! Incremental checker for register histories: checks each response as it arrives.
//!
//! It maintains an order that explains all responses so far. Most operations can be appended to it
//! when they return. Otherwise a suffix of the order is searched again, starting with a short one,
//! since older operations rarely matter. So a response costs about the same late in a history as
//! early.

use crate::{
    ConsistencyVerdict, DataModel, History, Operation, OrderConstraint, Register, RegisterAction,
    Value, check_linearizability, check_sequential_consistency,
};
use std::collections::{BTreeMap, BTreeSet};

/// The number of trailing operations that the checker first tries to reorder. It is multiplied by
/// `GROWTH` after each failure.
const INITIAL_SUFFIX: usize = 8;
const GROWTH: usize = 4;
/// The search budget for each operation that is being reordered.
const LIMIT_PER_OPERATION: usize = 1000;

/// The value of a register. It is `None` after a type mismatch (adding to a text or appending to a
/// number), whose result no response reveals.
type Content = Option<Value>;

#[derive(Clone, Debug)]
struct Placed {
    operation: usize,
    /// The value of the operation's register just before the operation.
    before: Content,
}

/// An incremental checker that maintains a legal order of a growing register history.
///
/// Operations are identified by their index in the history. Invocations and responses must be
/// reported in time order.
#[derive(Clone, Debug)]
pub struct IncrementalChecker {
    constraint: OrderConstraint,
    initial: Value,
    order: Vec<Placed>,
    /// The value of each register after all operations in `order`.
    contents: BTreeMap<u32, Content>,
    /// The operations that were invoked but have not returned, each with a flag that is true if it
    /// is already in `order`.
    pending: BTreeMap<usize, bool>,
    /// The latest operation of each client. An earlier operation that has not returned never will.
    last: BTreeMap<u32, usize>,
    /// The total number of operations passed to searches.
    pub(crate) searched: usize,
}

impl IncrementalChecker {
    /// Creates a checker for an empty history of registers that start with `initial`.
    pub fn new(constraint: OrderConstraint, initial: Value) -> Self {
        let order = Vec::new();
        let contents = BTreeMap::new();
        let pending = BTreeMap::new();
        Self { constraint, initial, order, contents, pending, last: BTreeMap::new(), searched: 0 }
    }

    /// Records the invocation of an operation.
    pub fn record_invocation(&mut self, client: u32, operation: usize) {
        self.pending.insert(operation, false);
        self.last.insert(client, operation);
    }

    /// Records the response of an operation. `all` is the history, including this response.
    ///
    /// # Errors
    /// Returns the verdict on the whole history if no legal order was found. Later responses cannot
    /// change that verdict.
    pub fn record_response(
        &mut self,
        operation: usize,
        all: &[Operation<RegisterAction>],
        limit: usize,
    ) -> Result<(), ConsistencyVerdict> {
        let is_placed = self.pending.remove(&operation) == Some(true);
        if is_placed && self.is_right(operation, all) || !is_placed && self.push(operation, all) {
            return Ok(());
        }
        let mut end = if is_placed { Vec::new() } else { vec![operation] };
        let mut length = INITIAL_SUFFIX;
        loop {
            while end.len() < length || !end.contains(&operation) || self.has_unknown_content() {
                let Some(last) = self.pop(all) else { return self.start_again(all, limit) };
                end.push(last);
            }
            // Try without abandoned operations first: they rarely take effect this late, and make
            // the search much harder.
            let order = self.search(&end, all, false).or_else(|| self.search(&end, all, true));
            if let Some(order) = order {
                self.extend(order, all);
                return Ok(());
            }
            length *= GROWTH;
        }
    }

    /// True if some register's value is undefined, because of a type mismatch or an overflow.
    fn has_unknown_content(&self) -> bool {
        self.contents.values().any(Option::is_none)
    }

    /// Appends an operation to the order, if its result is legal there.
    fn push(&mut self, operation: usize, all: &[Operation<RegisterAction>]) -> bool {
        let Operation { object, end, .. } = all[operation];
        let before = self.contents.get(&object).cloned().unwrap_or(Some(self.initial.clone()));
        let action = Register::known_action(&all[operation]);
        if !action.is_legal_on(before.as_ref()) {
            return false;
        }

        self.contents.insert(object, action.value_after(before.as_ref()));
        self.order.push(Placed { operation, before });
        if end.is_none() {
            self.pending.insert(operation, true);
        }
        true
    }

    fn extend(&mut self, order: Vec<usize>, all: &[Operation<RegisterAction>]) {
        for operation in order {
            let is_right = self.push(operation, all);
            debug_assert!(is_right, "the search found an order that explains {operation}");
        }
    }

    /// Removes the last operation from the order.
    fn pop(&mut self, all: &[Operation<RegisterAction>]) -> Option<usize> {
        let Placed { operation, before } = self.order.pop()?;
        self.contents.insert(all[operation].object, before);
        if let Some(is_placed) = self.pending.get_mut(&operation) {
            *is_placed = false;
        }
        Some(operation)
    }

    /// True if an operation that was ordered before it returned has a legal result at its position.
    fn is_right(&self, operation: usize, all: &[Operation<RegisterAction>]) -> bool {
        let Operation { action, .. } = &all[operation];
        let placed = self.order.iter().rev().find(|placed| placed.operation == operation);
        placed.is_some_and(|placed| action.is_legal_on(placed.before.as_ref()))
    }

    /// Searches for a legal order of the operations `end`, to follow `self.order`. Operations in
    /// progress may take part. Those that their client abandoned do only if `with_lost` is set, in
    /// which case the result is `None` if there are none.
    fn search(
        &mut self,
        end: &[usize],
        all: &[Operation<RegisterAction>],
        with_lost: bool,
    ) -> Option<Vec<usize>> {
        let changes = |operation: &usize| !Register::is_read(&all[*operation].action);
        let open =
            self.pending.iter().filter(|(_, is_placed)| !**is_placed).map(|(index, _)| *index);
        let open = open.filter(|index| changes(index) && !end.contains(index));
        let is_lost = |index: &usize| self.last.get(&all[*index].client) != Some(index);
        let (lost, open): (Vec<usize>, Vec<usize>) = open.partition(is_lost);
        if with_lost && lost.is_empty() {
            return None;
        }
        let lost = lost.into_iter().filter(|_| with_lost);
        let indexes: Vec<usize> = end.iter().copied().chain(open).chain(lost).collect();
        self.searched += indexes.len();

        let mut operations = self.setup_operations(indexes.iter().map(|index| all[*index].client));
        let first = operations.len();
        operations.extend(indexes.iter().map(|index| {
            let operation = all[*index].clone();
            let later = |time| time + SETUP_DURATION;
            Operation { start: later(operation.start), end: operation.end.map(later), ..operation }
        }));
        let history = History { object: Register::new(self.initial.clone()), operations };
        let limit = LIMIT_PER_OPERATION * indexes.len();
        let ConsistencyVerdict::Yes { order } = self.judge(&history, limit) else { return None };
        Some(order.into_iter().filter_map(|at| Some(indexes[at.checked_sub(first)?])).collect())
    }

    /// Returns synthetic operations that set the registers' current values and precede all other
    /// operations of `clients`.
    fn setup_operations(
        &self,
        clients: impl Iterator<Item = u32>,
    ) -> Vec<Operation<RegisterAction>> {
        let operation = |client, object, time, action| Operation {
            client,
            object,
            start: time,
            end: Some(time),
            action,
        };
        let write = |(object, content): (&u32, &Content)| {
            Some(operation(u32::MAX, *object, 0, RegisterAction::Write(content.clone()?)))
        };
        let mut all: Vec<_> = self.contents.iter().filter_map(write).collect();
        if self.constraint == OrderConstraint::Program {
            // Real time does not constrain the order, so make every client first read a flag that
            // is written last.
            let sign = Value::from("written");
            let flag = u32::MAX;
            all.push(operation(u32::MAX, flag, 1, RegisterAction::Write(sign.clone())));
            let clients: BTreeSet<u32> = clients.collect();
            let read = || RegisterAction::Read(Some(sign.clone()));
            all.extend(clients.into_iter().map(|client| operation(client, flag, 2, read())));
        }
        all
    }

    fn judge(&self, history: &History<Register>, limit: usize) -> ConsistencyVerdict {
        match self.constraint {
            OrderConstraint::RealTime => check_linearizability(history, limit),
            OrderConstraint::Program => check_sequential_consistency(history, limit),
        }
    }

    /// Checks the whole history from scratch. `self.order` must be empty.
    fn start_again(
        &mut self,
        all: &[Operation<RegisterAction>],
        limit: usize,
    ) -> Result<(), ConsistencyVerdict> {
        self.searched += all.len();
        let object = Register::new(self.initial.clone());
        match self.judge(&History { object, operations: all.to_vec() }, limit) {
            ConsistencyVerdict::Yes { order } => {
                self.extend(order, all);
                Ok(())
            }
            other => Err(other),
        }
    }
}

/// The time units reserved for the synthetic operations that initialize the registers before a
/// search.
const SETUP_DURATION: u64 = 3;
