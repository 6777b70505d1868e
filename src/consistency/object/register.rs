//! A register, which also models one key of a key-value store.

use super::{DataModel, ValueAccess};
use crate::hint::FastVerdict;
use crate::verdict::ConflictReason;
use crate::{History, WeakModel, WeakVerdict, check_weak_model, greedy, stale, zones};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A value in a register, queue or set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// An integer.
    Number(i64),
    /// The string `""` as a value of its own, which a client wrote to a register or a collection.
    EmptyString,
    /// A text. The empty text means "no value", which is nil in a register, and `""` in a store
    /// whose keys can be appended to.
    Text(Arc<str>),
    /// Any other number, or a truth value, in its canonical spelling.
    Literal(Arc<str>),
}

impl Value {
    /// Returns the length of a text in bytes; 0 for a number.
    fn length(&self) -> usize {
        match self {
            Self::Number(_) | Self::EmptyString | Self::Literal(_) => 0,
            Self::Text(text) => text.len(),
        }
    }

    /// Adds to a number. "No value" counts as 0. Returns `None` for other texts and on overflow.
    pub fn plus(&self, more: i64) -> Option<Value> {
        match self {
            Self::Number(number) => number.checked_add(more).map(Self::Number),
            Self::EmptyString | Self::Literal(_) => None,
            Self::Text(text) => text.is_empty().then_some(Self::Number(more)),
        }
    }

    fn starts_with(&self, start: &Value) -> bool {
        match (self, start) {
            (Self::Text(text), Self::Text(start)) => text.starts_with(&**start),
            _ => self == start,
        }
    }

    /// Returns the rest of a text after the prefix `start`.
    fn after(&self, start: &str) -> Option<&str> {
        match self {
            Self::Number(_) | Self::EmptyString | Self::Literal(_) => None,
            Self::Text(text) => text.strip_prefix(start),
        }
    }
}

impl Default for Value {
    fn default() -> Self {
        Self::from("")
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Self {
        Self::Number(number)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

/// An operation on a register.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegisterAction {
    /// Reads the value; `None` if the result is unknown.
    Read(Option<Value>),
    /// Sets the value.
    Write(Value),
    /// Adds to the end of a text.
    Append {
        /// The appended text.
        end: Arc<str>,
        /// The previous text, if the operation returned it.
        before: Option<Arc<str>>,
    },
    /// Adds to a number. An addition that returns the sum is recorded as a compare-and-set instead.
    Add(i64),
    /// Sets the value if it is the expected one.
    CompareAndSet {
        /// The value that is expected.
        expected: Value,
        /// The value to set.
        new: Value,
        /// True if the comparison succeeded; `None` if that is unknown.
        was_set: Option<bool>,
    },
}

impl RegisterAction {
    /// True if the action has its recorded result on a register that holds `value`. `None` is the
    /// undefined value that follows a type mismatch or an overflow.
    pub fn is_legal_on(&self, value: Option<&Value>) -> bool {
        match self {
            Self::Read(Some(read)) => value == Some(read),
            Self::Append { before: Some(told), .. } => value == Some(&Value::Text(told.clone())),
            Self::CompareAndSet { expected, was_set: Some(was_set), .. } => {
                *was_set == (value == Some(expected))
            }
            _ => true,
        }
    }

    /// Returns the value that follows `value`, whatever the recorded result is. It is `None` after
    /// a type mismatch or an overflow.
    pub fn value_after(&self, value: Option<&Value>) -> Option<Value> {
        match (self, value) {
            (Self::Write(new), _) => Some(new.clone()),
            (Self::CompareAndSet { expected, new, .. }, Some(value)) if value == expected => {
                Some(new.clone())
            }
            (Self::Add(more), _) => value?.plus(*more),
            (Self::Append { end, .. }, Some(Value::Text(text))) => {
                Some(format!("{text}{end}").as_str().into())
            }
            (Self::Append { .. }, _) => None,
            _ => value.cloned(),
        }
    }
}

impl ValueAccess for RegisterAction {
    fn observed(&self) -> Option<Value> {
        match self {
            Self::Read(value) => value.clone(),
            Self::CompareAndSet { expected, was_set: Some(true), .. } => Some(expected.clone()),
            Self::Append { before, .. } => before.clone().map(Value::Text),
            _ => None,
        }
    }

    fn stored(&self) -> Option<&Value> {
        match self {
            Self::CompareAndSet { was_set: Some(false), .. } => None,
            Self::Write(new) | Self::CompareAndSet { new, .. } => Some(new),
            _ => None,
        }
    }
}

/// The data model of a register with read, write, append, add and compare-and-set.
#[derive(Clone, Debug, Default)]
pub struct Register {
    /// The initial value of the objects that have none of their own.
    initial: Value,
    /// The objects' own initial values. Each search clones the register, so they are shared.
    own_initial: Arc<BTreeMap<u32, Value>>,
    /// The values that results depend on, sorted.
    observed: Vec<Value>,
    /// The total length of these values, in bytes.
    length: usize,
    /// True if the history has a failed compare-and-set, which any value other than the expected
    /// one can explain.
    has_failed_cas: bool,
    /// True if the history has additions, which can turn any number into one that was read.
    has_sums: bool,
    /// True if a read may also return "no value" until the first addition.
    is_counter: bool,
}

/// The state of a register, abstracted to what the recorded results can distinguish.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegisterState {
    /// A prefix of an observed value: (index of the first observed value with this prefix, prefix
    /// length).
    Observed(u32, u32),
    /// A number, in a history with additions.
    Number(i64),
    /// No value, in a counter or a history with additions.
    Absent,
    /// A value that is not a prefix of any observed value.
    Other,
    /// Any number but these, which are sorted. Only relaxed additions lead here.
    AnyNumberBut(Vec<i64>),
}

impl RegisterState {
    /// Returns the state after a comparison has shown that the register does not hold `value`.
    fn without(&self, value: &Value) -> Self {
        let mut state = self.clone();
        if let (Self::AnyNumberBut(excluded), Value::Number(number)) = (&mut state, value)
            && let Err(index) = excluded.binary_search(number)
        {
            excluded.insert(index, *number);
        }
        state
    }
}

impl Register {
    /// Creates a register with the initial value `initial`.
    pub fn new(initial: Value) -> Self {
        Self { initial, ..Self::default() }
    }

    /// Creates a counter that starts at 0. Until the first addition, a read may also return "no
    /// value", as stores do for a key that does not exist yet.
    pub fn counter() -> Self {
        Self { is_counter: true, ..Self::new(0.into()) }
    }

    /// Returns whether this is a [counter](Self::counter).
    pub fn is_counter(&self) -> bool {
        self.is_counter
    }

    /// Gives some objects an initial value of their own.
    #[must_use]
    pub fn with_own_initial_values(self, values: BTreeMap<u32, Value>) -> Self {
        Self { own_initial: Arc::new(values), ..self }
    }

    /// Returns the objects that have an initial value of their own, with that value.
    pub fn own_initial_values(&self) -> &BTreeMap<u32, Value> {
        &self.own_initial
    }

    /// Returns the initial value of an object.
    pub fn initial_value(&self, object: u32) -> &Value {
        self.own_initial.get(&object).unwrap_or(&self.initial)
    }

    /// True if an object is a counter that can first be read both as 0 and as "no value".
    pub fn starts_absent(&self, object: u32) -> bool {
        self.is_counter && *self.initial_value(object) == Value::Number(0)
    }

    fn state_of(&self, value: &Value) -> RegisterState {
        match value {
            Value::Number(number) if self.has_sums => return RegisterState::Number(*number),
            Value::Text(text) if self.has_sums && text.is_empty() => return RegisterState::Absent,
            _ => {}
        }
        let index = self.observed.partition_point(|observed| observed < value);
        match self.observed.get(index) {
            Some(observed) if observed.starts_with(value) => {
                RegisterState::Observed(index as u32, value.length() as u32)
            }
            _ => RegisterState::Other,
        }
    }

    fn is(&self, state: &RegisterState, value: &Value) -> bool {
        match state {
            RegisterState::AnyNumberBut(excluded) => {
                matches!(value, Value::Number(number) if excluded.binary_search(number).is_err())
            }
            RegisterState::Other => false,
            RegisterState::Absent => match value {
                Value::Number(number) => self.is_counter && *number == 0,
                Value::EmptyString | Value::Literal(_) => false,
                Value::Text(text) => text.is_empty(),
            },
            _ => *state == self.state_of(value),
        }
    }

    /// True if `end` is a substring of some text that was read, so that appending it can lead to
    /// such a text.
    fn is_part(&self, end: &str) -> bool {
        let has = |value: &Value| matches!(value, Value::Text(text) if text.contains(end));
        self.observed.iter().any(has)
    }

    fn append(&self, state: &RegisterState, end: &str) -> RegisterState {
        let &RegisterState::Observed(index, length) = state else {
            return match state {
                RegisterState::Absent => self.state_of(&end.into()),
                _ => RegisterState::Other,
            };
        };
        let later = &self.observed[index as usize..];
        let Value::Text(text) = &later[0] else { return RegisterState::Other };
        let start = &text[..length as usize];
        let skipped = later.partition_point(|it| it.after(start).is_some_and(|rest| rest < end));
        match later.get(skipped).and_then(|it| it.after(start)) {
            Some(rest) if rest.starts_with(end) => {
                RegisterState::Observed(index + skipped as u32, length + end.len() as u32)
            }
            _ => RegisterState::Other,
        }
    }
}

impl DataModel for Register {
    type Action = RegisterAction;
    type State = RegisterState;

    fn initial_state(&self, object: u32) -> RegisterState {
        if self.starts_absent(object) {
            return RegisterState::Absent;
        }
        self.state_of(self.initial_value(object))
    }

    fn apply(&self, state: &Self::State, _: u32, action: &Self::Action) -> Option<Self::State> {
        match action {
            RegisterAction::Read(None) => Some(state.clone()),
            RegisterAction::Read(Some(value)) => self.is(state, value).then(|| match state {
                RegisterState::Absent => RegisterState::Absent,
                _ => self.state_of(value),
            }),
            RegisterAction::Write(value) => Some(self.state_of(value)),
            RegisterAction::Append { end, before: None } => Some(self.append(state, end)),
            RegisterAction::Append { end, before: Some(before) } => {
                let before = Value::Text(before.clone());
                self.is(state, &before).then(|| self.append(&self.state_of(&before), end))
            }
            RegisterAction::Add(more) => Some(match state {
                RegisterState::Number(number) => {
                    number.checked_add(*more).map_or(RegisterState::Other, RegisterState::Number)
                }
                RegisterState::Absent => RegisterState::Number(*more),
                RegisterState::AnyNumberBut(excluded) => {
                    let sums = excluded.iter().filter_map(|number| number.checked_add(*more));
                    RegisterState::AnyNumberBut(sums.collect())
                }
                _ => RegisterState::Other,
            }),
            RegisterAction::CompareAndSet { expected, new, was_set } => {
                match (self.is(state, expected), was_set) {
                    (true, Some(true) | None) => Some(self.state_of(new)),
                    (false, Some(true)) => None,
                    (true, Some(false)) if !matches!(state, RegisterState::AnyNumberBut(_)) => None,
                    (_, _) => Some(state.without(expected)),
                }
            }
        }
    }

    /// If the number is unknown, a compare-and-set with an unknown result may also have
    /// failed.
    fn alternative_states(&self, state: &Self::State, action: &Self::Action) -> Vec<Self::State> {
        match (action, state) {
            (
                RegisterAction::CompareAndSet { expected, was_set: None, .. },
                RegisterState::AnyNumberBut(_),
            ) if self.is(state, expected) => vec![state.without(expected)],
            _ => Vec::new(),
        }
    }

    /// After any number of additions, the register can hold any number.
    fn apply_relaxed(
        &self,
        state: &RegisterState,
        client: u32,
        action: &RegisterAction,
    ) -> Option<RegisterState> {
        match action {
            RegisterAction::Add(_) => Some(RegisterState::AnyNumberBut(Vec::new())),
            RegisterAction::CompareAndSet { new, .. } => Some(self.state_of(new)),
            _ => self.apply(state, client, action),
        }
    }

    fn without_result(action: &RegisterAction) -> RegisterAction {
        match action.clone() {
            RegisterAction::Read(_) => RegisterAction::Read(None),
            RegisterAction::CompareAndSet { expected, new, .. } => {
                RegisterAction::CompareAndSet { expected, new, was_set: None }
            }
            RegisterAction::Append { end, .. } => RegisterAction::Append { end, before: None },
            other => other,
        }
    }

    fn is_read(action: &RegisterAction) -> bool {
        use RegisterAction::{CompareAndSet, Read};
        matches!(action, Read(_) | CompareAndSet { was_set: Some(false), .. })
    }

    fn prepare(&mut self, certain: &[&RegisterAction], possible: &[&RegisterAction]) {
        for action in certain.iter().chain(possible) {
            match action {
                RegisterAction::Read(Some(value)) => self.observed.push(value.clone()),
                RegisterAction::Append { before: Some(before), .. } => {
                    self.observed.push(Value::Text(before.clone()));
                }
                RegisterAction::CompareAndSet { expected, was_set, .. } => {
                    self.observed.push(expected.clone());
                    self.has_failed_cas |= *was_set == Some(false);
                }
                RegisterAction::Add(_) => self.has_sums = true,
                _ => {}
            }
        }
        self.observed.sort_unstable();
        self.observed.dedup();
        self.length = self.observed.iter().map(Value::length).sum();
    }

    /// An append requires a scan of the observed texts.
    fn search_cost(&self, action: &RegisterAction) -> usize {
        if matches!(action, RegisterAction::Append { .. }) { self.length / 64 } else { 0 }
    }

    fn affects_results(&self, action: &RegisterAction) -> bool {
        self.has_failed_cas
            || match action {
                RegisterAction::Write(new) | RegisterAction::CompareAndSet { new, .. } => {
                    self.state_of(new) != RegisterState::Other
                }
                RegisterAction::Append { end, .. } => self.is_part(end),
                RegisterAction::Read(_) | RegisterAction::Add(_) => true,
            }
    }

    fn can_explain_results(&self, _: &RegisterAction, after: &RegisterState) -> bool {
        *after != RegisterState::Other || self.has_failed_cas
    }

    fn state_size(state: &RegisterState) -> usize {
        match state {
            RegisterState::AnyNumberBut(excluded) => 16 + 2 * excluded.len(),
            _ => 4,
        }
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> FastVerdict {
        let impossible = stale::find_impossible_result(history, all).map(Err);
        // The other checks assume that a state has only one value.
        if history.object.is_counter {
            return impossible;
        }
        let quick = impossible.or_else(|| zones::linearize_distinct_writes(history, all));
        quick.or_else(|| greedy::linearize_greedily(history, all).map(Ok))
    }

    /// Sequential consistency implies causal consistency, which is much faster to check.
    fn sequential_suspects(history: &History<Self>) -> Option<Vec<u32>> {
        match check_weak_model(history, WeakModel::Causal) {
            WeakVerdict::No(conflict) => Some(conflict.into_iter().map(|it| it as u32).collect()),
            WeakVerdict::NeverWritten(read) => Some(vec![read as u32]),
            _ => None,
        }
    }

    fn explain_conflict(
        history: &History<Self>,
        all: &[u32],
        conflict: &[u32],
    ) -> Option<ConflictReason> {
        stale::explain_conflict(history, all, conflict)
    }
}
