//! An unordered queue (multiset).

use super::{DataModel, QueueAction, Value};
use crate::hint::FastVerdict;
use crate::{History, bags};
use std::collections::BTreeMap;

/// An initially empty queue from which a dequeue may remove any element.
#[derive(Clone, Debug, Default)]
pub struct Bag {
    /// The number of completed dequeues of each value.
    taken: BTreeMap<Value, usize>,
    /// The number of completed dequeues with an unknown result.
    unknown: usize,
}

fn without(state: &BTreeMap<Value, usize>, value: &Value) -> Option<BTreeMap<Value, usize>> {
    let mut after = state.clone();
    let copies = after.get_mut(value)?;
    *copies -= 1;
    if *copies == 0 {
        after.remove(value);
    }
    Some(after)
}

impl DataModel for Bag {
    type Action = QueueAction;

    /// The number of copies of each value.
    type State = BTreeMap<Value, usize>;

    fn initial_state(&self, _: u32) -> Self::State {
        BTreeMap::new()
    }

    fn apply(&self, state: &Self::State, _: u32, action: &QueueAction) -> Option<Self::State> {
        match action {
            QueueAction::Enqueue(value) => {
                let mut after = state.clone();
                *after.entry(value.clone()).or_default() += 1;
                Some(after)
            }
            QueueAction::Dequeue(None) => match state.keys().next() {
                Some(first) => without(state, first),
                None => Some(BTreeMap::new()),
            },
            QueueAction::Dequeue(Some(None)) => state.is_empty().then(BTreeMap::new),
            QueueAction::Dequeue(Some(Some(value))) => without(state, value),
        }
    }

    fn alternative_states(&self, state: &Self::State, action: &QueueAction) -> Vec<Self::State> {
        match action {
            QueueAction::Dequeue(None) => {
                state.keys().skip(1).filter_map(|value| without(state, value)).collect()
            }
            _ => Vec::new(),
        }
    }

    fn without_result(action: &QueueAction) -> QueueAction {
        action.with_unknown_result()
    }

    fn is_read(action: &QueueAction) -> bool {
        matches!(action, QueueAction::Dequeue(Some(None)))
    }

    fn prepare(&mut self, certain: &[&QueueAction], _: &[&QueueAction]) {
        for action in certain {
            match action {
                QueueAction::Dequeue(Some(Some(value))) => {
                    *self.taken.entry(value.clone()).or_default() += 1;
                }
                QueueAction::Dequeue(None) => self.unknown += 1,
                _ => {}
            }
        }
    }

    fn affects_results(&self, action: &QueueAction) -> bool {
        match action {
            QueueAction::Enqueue(value) => self.unknown > 0 || self.taken.contains_key(value),
            QueueAction::Dequeue(_) => true,
        }
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        bags::linearize_bag(history, all)
    }

    /// An enqueue is useless if there are then more copies of its value than dequeues that can
    /// remove one.
    fn can_explain_results(&self, action: &QueueAction, after: &Self::State) -> bool {
        let QueueAction::Enqueue(value) = action else { return true };
        let taken = self.taken.get(value).copied().unwrap_or_default();
        after.get(value).is_some_and(|copies| *copies <= taken + self.unknown)
    }

    fn state_size(state: &Self::State) -> usize {
        1 + 8 * state.len()
    }
}
