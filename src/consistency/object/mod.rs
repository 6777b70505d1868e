//! Data models (sequential specifications): register, queue, bag, set, lock and versioned entry.

mod bag;
mod lock;
mod queue;
mod register;
mod set;
mod versioned;

pub use bag::Bag;
pub use lock::{Lock, LockAction, OwnedLock};
pub use queue::{Queue, QueueAction};
pub use register::{Register, RegisterAction, Value};
pub use set::{GrowOnlySet, SetAction};
pub use versioned::{PutResult, VersionedAction, VersionedEntry};

use crate::hint::FastVerdict;
use crate::history::Subproblem;
use crate::verdict::ConflictReason;
use crate::{History, Operation};

/// An action that may return or store a value.
pub trait ValueAccess {
    /// Returns the value that the action found in its object, according to its result.
    fn observed(&self) -> Option<Value>;

    /// Returns the value that the action stores, unless its result says that it did not.
    fn stored(&self) -> Option<&Value>;
}

/// The sequential specification of a data type: its operations and their legal results.
pub trait DataModel: Clone {
    /// An operation, with its result if that is known.
    type Action: Clone + Ord;
    /// The state of one object.
    type State: Clone + Ord;

    /// True if an operation's effect depends on its client.
    const HAS_OWNER: bool = false;

    /// Returns the initial state of an object.
    fn initial_state(&self, object: u32) -> Self::State;

    /// Returns the state after an action, or `None` if its result is not legal in `state`.
    fn apply(&self, state: &Self::State, client: u32, action: &Self::Action)
    -> Option<Self::State>;

    /// Returns the states, other than the one from `apply`, that an action with an unknown result
    /// may lead to.
    fn alternative_states(&self, _state: &Self::State, _: &Self::Action) -> Vec<Self::State> {
        Vec::new()
    }

    /// Returns the state after an action that may have taken effect several times, with any result.
    /// It must cover the state from `apply`, unless the action had no effect.
    fn apply_relaxed(
        &self,
        state: &Self::State,
        client: u32,
        action: &Self::Action,
    ) -> Option<Self::State> {
        self.apply(state, client, action)
    }

    /// Returns the action with its result unknown.
    fn without_result(action: &Self::Action) -> Self::Action;

    /// Returns an operation's action, without its result if it has not returned.
    fn known_action(operation: &Operation<Self::Action>) -> Self::Action {
        let action = &operation.action;
        if operation.end.is_some() { action.clone() } else { Self::without_result(action) }
    }

    /// True if the action never modifies the object. It may still narrow down an unknown state.
    /// Searches use this as a shortcut.
    fn is_read(_action: &Self::Action) -> bool {
        false
    }

    /// Called before a search, with the actions that took effect and those that may be omitted. A
    /// model can use them to merge states that no result distinguishes, which speeds up the search.
    fn prepare(&mut self, _certain: &[&Self::Action], _possible: &[&Self::Action]) {}

    /// Returns the work to charge to the search budget for calling `affects_results`.
    fn search_cost(&self, _action: &Self::Action) -> usize {
        0
    }

    /// True if `action` can affect any of the recorded results that were passed to `prepare`.
    fn affects_results(&self, _action: &Self::Action) -> bool {
        true
    }

    /// True if an optional action that leads to `after` may help to explain later results.
    fn can_explain_results(&self, _action: &Self::Action, _after: &Self::State) -> bool {
        true
    }

    /// Returns the memory that a state takes, in units of four bytes.
    fn state_size(_state: &Self::State) -> usize {
        1
    }

    /// Checks linearizability of the operations on one object without search, if the model can.
    fn fast_check(_history: &History<Self>, _all: &[u32]) -> FastVerdict {
        None
    }

    /// Checks sequential consistency without search, if the model can. Returns a legal order, or an
    /// operation that no order can include.
    fn fast_sequential_check(_part: &Subproblem<'_, Self>) -> Option<Result<Vec<u32>, u32>> {
        None
    }

    /// Returns the sorted indexes of a few operations that probably violate sequential consistency,
    /// if the model can find some without search.
    fn sequential_suspects(_history: &History<Self>) -> Option<Vec<u32>> {
        None
    }

    /// Returns a simple reason why the operations in `conflict` cannot be linearized, if there is
    /// one.
    fn explain_conflict(
        _history: &History<Self>,
        _all: &[u32],
        _conflict: &[u32],
    ) -> Option<ConflictReason> {
        None
    }
}
