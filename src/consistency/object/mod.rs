//! What clients can share.

mod bag;
mod lock;
mod queue;
mod register;
mod set;
mod versioned;

pub use bag::Bag;
pub use lock::{Lock, LockAction, OwnedLock};
pub use queue::{Queue, QueueAction};
pub(crate) use register::allowed_first_values;
pub use register::{Register, RegisterAction, Value, first_values};
pub use set::{Set, SetAction};
pub use versioned::{PutAnswer, Versioned, VersionedAction};

use crate::History;
use crate::conflict::Clash;
use crate::verdict::Reason;

/// A kind of object: what can be done with it, and what it answers.
pub trait Object: Clone {
    /// What was done, with the answer as far as it is known.
    type Action: Clone + Ord;
    /// What the object remembers.
    type State: Clone + Ord;

    /// Whether it matters which client does something.
    const HAS_OWNER: bool = false;

    /// The state before the first operation.
    fn start(&self) -> Self::State;

    /// The initial state of one object, where objects differ in it.
    fn start_of(&self, _object: u32) -> Self::State {
        self.start()
    }

    /// The state after an action; nothing if the object cannot give that answer.
    fn apply(&self, state: &Self::State, client: u32, action: &Self::Action)
    -> Option<Self::State>;

    /// The other states that an action of unknown answer may lead to.
    fn others(&self, _state: &Self::State, _client: u32, _: &Self::Action) -> Vec<Self::State> {
        Vec::new()
    }

    /// The state after an action that may have taken effect several times, with any answer. It includes what `apply`
    /// leads to, or else nothing was done.
    fn repeat(
        &self,
        state: &Self::State,
        client: u32,
        action: &Self::Action,
    ) -> Option<Self::State> {
        self.apply(state, client, action)
    }

    /// The action with its answer unknown.
    fn unanswered(action: &Self::Action) -> Self::Action;

    /// Whether the action never changes the object, except for what is known of its first state. Searches are faster if
    /// they know.
    fn is_read(_action: &Self::Action) -> bool {
        false
    }

    /// Called before a search with the actions that took effect and with those that can be left out. The search is
    /// faster if states that no answer tells apart are equal.
    fn prepare(&mut self, _certain: &[&Self::Action], _possible: &[&Self::Action]) {}

    /// What it takes to compare an action with all answers that `prepare` was told of, in units of a budget: in `state`, or
    /// for `matters`.
    fn effort(&self, _state: Option<&Self::State>, _action: &Self::Action) -> usize {
        0
    }

    /// The object with its first state guessed, where that is not known and a guess makes the search much shorter.
    fn guess(_history: &History<Self>, _all: &[u32]) -> Option<Self> {
        None
    }

    /// Whether an action can make a difference to the answers that `prepare` was told of.
    fn matters(&self, _action: &Self::Action) -> bool {
        true
    }

    /// The object with its first state known, if these actions tell it.
    fn begun(&self, _actions: &[Self::Action]) -> Self {
        self.clone()
    }

    /// Whether an action that can be left out may help later answers, if it leads to `after`.
    fn can_help(&self, _action: &Self::Action, _after: &Self::State) -> bool {
        true
    }

    /// The memory that a state takes, in units of four bytes.
    fn size(_state: &Self::State) -> usize {
        1
    }

    /// An order of some operations on one object, or why there is none, where that can be told without a search.
    fn quick(_history: &History<Self>, _all: &[u32]) -> Option<Result<Vec<u32>, Clash>> {
        None
    }

    /// Why operations of a smallest conflict have no order, if there is a simple reason.
    fn reason(_history: &History<Self>, _all: &[u32], _conflict: &[u32]) -> Option<Reason> {
        None
    }
}
