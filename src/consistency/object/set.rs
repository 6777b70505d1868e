//! A grow-only set.

use super::{DataModel, Value};
use crate::hint::FastVerdict;
use crate::history::Subproblem;
use crate::{History, sets};
use std::collections::BTreeSet;
use std::sync::Arc;

/// An operation on a set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SetAction {
    /// Adds a value.
    Add(Value),
    /// Returns all values; `None` if the result is unknown.
    Read(Option<Arc<BTreeSet<Value>>>),
}

/// An initially empty grow-only set.
#[derive(Clone, Copy, Debug, Default)]
pub struct GrowOnlySet;

impl DataModel for GrowOnlySet {
    type Action = SetAction;
    type State = BTreeSet<Value>;

    fn initial_state(&self, _: u32) -> Self::State {
        BTreeSet::new()
    }

    fn apply(&self, state: &Self::State, _: u32, action: &SetAction) -> Option<Self::State> {
        match action {
            SetAction::Add(value) => {
                let mut after = state.clone();
                after.insert(value.clone());
                Some(after)
            }
            SetAction::Read(None) => Some(state.clone()),
            SetAction::Read(Some(values)) => (**values == *state).then(|| state.clone()),
        }
    }

    fn without_result(action: &SetAction) -> SetAction {
        match action {
            SetAction::Add(value) => SetAction::Add(value.clone()),
            SetAction::Read(_) => SetAction::Read(None),
        }
    }

    fn is_read(action: &SetAction) -> bool {
        matches!(action, SetAction::Read(_))
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        Some(sets::linearize_set(history, all))
    }

    fn fast_sequential_check(part: &Subproblem<'_, Self>) -> Option<Result<Vec<u32>, u32>> {
        Some(sets::order_by_program(part))
    }

    fn state_size(state: &Self::State) -> usize {
        1 + 8 * state.len()
    }
}
