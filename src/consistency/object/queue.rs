//! A first-in, first-out queue.

use super::{DataModel, Value, ValueAccess};
use crate::hint::FastVerdict;
use crate::{History, queues};

/// An operation on a queue.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QueueAction {
    /// Adds a value at the back of the queue.
    Enqueue(Value),
    /// Removes the first value: `Some(None)` if the queue was empty, `None` if the result is
    /// unknown.
    Dequeue(Option<Option<Value>>),
}

impl QueueAction {
    pub(super) fn with_unknown_result(&self) -> Self {
        match self {
            Self::Enqueue(value) => Self::Enqueue(value.clone()),
            Self::Dequeue(_) => Self::Dequeue(None),
        }
    }
}

impl ValueAccess for QueueAction {
    fn observed(&self) -> Option<Value> {
        if let Self::Dequeue(Some(value)) = self { value.clone() } else { None }
    }

    fn stored(&self) -> Option<&Value> {
        if let Self::Enqueue(value) = self { Some(value) } else { None }
    }
}

/// An initially empty FIFO queue.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    /// The values that dequeues return, sorted, each with its number of completed enqueues and
    /// dequeues.
    named: Vec<(Value, usize)>,
    /// The number of completed enqueues of values that no dequeue returns.
    unnamed: usize,
    /// The number of completed dequeues with an unknown result.
    unknown: usize,
}

impl Queue {
    fn index_of(&self, value: &Value) -> Option<usize> {
        self.named.binary_search_by(|(named, _)| named.cmp(value)).ok()
    }
}

impl DataModel for Queue {
    type Action = QueueAction;

    /// The elements as indexes into `named`. Values that no dequeue returns are all `None`.
    type State = Vec<Option<usize>>;

    fn initial_state(&self, _: u32) -> Self::State {
        Vec::new()
    }

    fn apply(&self, state: &Self::State, _: u32, action: &QueueAction) -> Option<Self::State> {
        match action {
            QueueAction::Enqueue(value) => {
                let mut after = Vec::with_capacity(state.len() + 1);
                after.extend_from_slice(state);
                after.push(self.index_of(value));
                Some(after)
            }
            QueueAction::Dequeue(None) => Some(state.get(1..).unwrap_or_default().to_vec()),
            QueueAction::Dequeue(Some(None)) => state.is_empty().then(Vec::new),
            QueueAction::Dequeue(Some(Some(value))) => {
                let (first, rest) = state.split_first()?;
                (*first == self.index_of(value)).then(|| rest.to_vec())
            }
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
                QueueAction::Dequeue(Some(Some(value))) => self.named.push((value.clone(), 1)),
                QueueAction::Dequeue(None) => self.unknown += 1,
                _ => {}
            }
        }
        self.named.sort_unstable();
        self.named.dedup_by(|later, first| {
            let is_same = later.0 == first.0;
            first.1 += usize::from(is_same);
            is_same
        });
        for action in certain {
            if let QueueAction::Enqueue(value) = action {
                match self.index_of(value) {
                    Some(index) => self.named[index].1 += 1,
                    None => self.unnamed += 1,
                }
            }
        }
    }

    fn affects_results(&self, action: &QueueAction) -> bool {
        match action {
            QueueAction::Enqueue(value) => self.unknown > 0 || self.index_of(value).is_some(),
            QueueAction::Dequeue(_) => true,
        }
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        queues::linearize_queue(history, all)
    }

    /// An enqueue is useless if there are then more copies of its value than completed operations
    /// on it.
    fn can_explain_results(&self, action: &QueueAction, after: &Self::State) -> bool {
        let QueueAction::Enqueue(value) = action else { return true };
        let index = self.index_of(value);
        let copies = after.iter().filter(|it| **it == index).count();
        match index {
            Some(index) => copies <= self.named[index].1 + self.unknown,
            None => self.unknown > 0 && copies <= self.unnamed + self.unknown,
        }
    }

    fn state_size(state: &Self::State) -> usize {
        1 + 4 * state.len()
    }
}
