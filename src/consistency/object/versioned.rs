//! An entry of a key-value store whose writes name the version that they replace, as in the labs of MIT 6.5840.

use super::{DataModel, Value};

/// An operation on a versioned entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum VersionedAction {
    /// Returns the value and version: `Some(None)` if the key does not exist, `None` if the result
    /// is unknown.
    Get(Option<Option<(Value, u64)>>),
    /// Sets the value and increments the version, if the current version is the expected one.
    Put {
        /// The value to set.
        value: Value,
        /// The expected version; 0 for a key that does not exist yet.
        version: u64,
        /// The result that the client received.
        answer: PutResult,
    },
}

/// The result of a conditional put.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PutResult {
    /// The put took effect.
    Done,
    /// The version did not match.
    Refused,
    /// The put returned, but may or may not have taken effect (`ErrMaybe`).
    Maybe,
}

/// A versioned key-value entry that does not exist initially.
#[derive(Clone, Debug, Default)]
pub struct VersionedEntry {
    /// The version numbers that the recorded operations mention, sorted.
    named: Vec<u64>,
    /// True if some put may have been refused, which any version other than the expected one can
    /// explain.
    has_refusal: bool,
}

impl DataModel for VersionedEntry {
    type Action = VersionedAction;

    /// Value and version; 0 if there is no entry.
    type State = (Value, u64);

    fn initial_state(&self, _: u32) -> Self::State {
        (Value::default(), 0)
    }

    fn apply(&self, state: &Self::State, _: u32, action: &VersionedAction) -> Option<Self::State> {
        let (now, current) = state;
        match action {
            VersionedAction::Get(None) => Some(state.clone()),
            VersionedAction::Get(Some(None)) => (*current == 0).then(|| state.clone()),
            VersionedAction::Get(Some(Some((value, version)))) => {
                (value == now && version == current && *version > 0).then(|| state.clone())
            }
            VersionedAction::Put { value, version, answer } => match version == current {
                true if *answer == PutResult::Refused => None,
                false if *answer == PutResult::Done => None,
                true => Some((value.clone(), version + 1)),
                false => Some(state.clone()),
            },
        }
    }

    /// A put whose recorded result is ignored can succeed in any version.
    fn apply_relaxed(
        &self,
        state: &Self::State,
        _: u32,
        action: &VersionedAction,
    ) -> Option<Self::State> {
        match action {
            VersionedAction::Put { value, version, .. } => Some((value.clone(), version + 1)),
            VersionedAction::Get(_) => Some(state.clone()),
        }
    }

    fn prepare(&mut self, certain: &[&VersionedAction], _: &[&VersionedAction]) {
        for action in certain {
            match action {
                VersionedAction::Get(Some(Some((_, version)))) => self.named.push(*version),
                VersionedAction::Put { version, answer, .. } => {
                    self.named.push(*version);
                    self.has_refusal |= *answer != PutResult::Done;
                }
                VersionedAction::Get(_) => {}
            }
        }
        self.named.sort_unstable();
        self.named.dedup();
    }

    fn affects_results(&self, action: &VersionedAction) -> bool {
        let VersionedAction::Put { version, .. } = action else { return false };
        self.has_refusal || self.named.binary_search(&(version + 1)).is_ok()
    }

    fn without_result(action: &VersionedAction) -> VersionedAction {
        match action.clone() {
            VersionedAction::Get(_) => VersionedAction::Get(None),
            VersionedAction::Put { value, version, .. } => {
                VersionedAction::Put { value, version, answer: PutResult::Maybe }
            }
        }
    }

    fn is_read(action: &VersionedAction) -> bool {
        use VersionedAction::{Get, Put};
        matches!(action, Get(_) | Put { answer: PutResult::Refused, .. })
    }
}
