//! Locks.

use super::DataModel;
use crate::hint::FastVerdict;
use crate::{History, locks};

/// An operation on a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LockAction {
    /// Waits until the lock is free, and takes it.
    Acquire,
    /// Releases the lock.
    Release,
}

/// An initially free lock that any client may release, like Jepsen's `mutex`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Lock;

impl DataModel for Lock {
    type Action = LockAction;

    /// True if the lock is held.
    type State = bool;

    fn initial_state(&self, _: u32) -> bool {
        false
    }

    fn apply(&self, is_held: &bool, _: u32, action: &LockAction) -> Option<bool> {
        let acquires = *action == LockAction::Acquire;
        (acquires != *is_held).then_some(acquires)
    }

    fn without_result(action: &LockAction) -> LockAction {
        *action
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        locks::linearize_lock(history, all)
    }
}

/// An initially free lock that only its holder may release.
#[derive(Clone, Copy, Debug, Default)]
pub struct OwnedLock;

impl DataModel for OwnedLock {
    type Action = LockAction;

    /// The client that holds the lock, if any.
    type State = Option<u32>;

    const HAS_OWNER: bool = true;

    fn initial_state(&self, _: u32) -> Self::State {
        None
    }

    fn apply(&self, state: &Self::State, client: u32, action: &LockAction) -> Option<Self::State> {
        match (action, state) {
            (LockAction::Acquire, None) => Some(Some(client)),
            (LockAction::Release, Some(holder)) if *holder == client => Some(None),
            _ => None,
        }
    }

    fn without_result(action: &LockAction) -> LockAction {
        *action
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        locks::linearize_owned_lock(history, all)
    }
}
