//! A register, which also models one key of a key-value store.

use super::DataModel;
use crate::hint::ConflictHint;
use crate::verdict::ConflictReason;
use crate::{History, InitialValueExclusions, greedy, stale, zones};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A value in a register, queue or set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// An integer.
    Number(i64),
    /// A text. The empty text also means "no value", since stores return either for a key that was
    /// never written.
    Text(Arc<str>),
}

impl Value {
    /// Returns the length of a text in bytes; 0 for a number.
    fn length(&self) -> usize {
        match self {
            Self::Number(_) => 0,
            Self::Text(text) => text.len(),
        }
    }

    /// Adds to a number. "No value" counts as 0. Returns `None` for other texts and on overflow.
    pub fn plus(&self, more: i64) -> Option<Value> {
        match self {
            Self::Number(number) => number.checked_add(more).map(Self::Number),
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
            Self::Number(_) => None,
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

/// The data model of a register with read, write, append, add and compare-and-set.
#[derive(Clone, Debug)]
pub struct Register {
    initial: Option<Value>,
    /// Restrictions on an unknown initial value. Only [`DataModel::initial_state_of`] applies them.
    exclusions: Option<Arc<InitialValueExclusions>>,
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
    /// The unknown initial value, possibly modified.
    UnknownInitial(Box<SymbolicValue>),
}

/// The constraints on an unknown initial value, and the modifications applied to it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SymbolicValue {
    /// True if a number was added to the initial value.
    is_number: bool,
    /// The text appended to the initial value.
    suffix: String,
    /// The values that the register is known not to hold now, sorted.
    excluded: Vec<Value>,
    /// Texts that the initial value did not contain.
    lacks: Arc<[Arc<str>]>,
}

impl SymbolicValue {
    fn can_be(&self, value: &Value) -> bool {
        let has_end = match value {
            Value::Number(_) => self.suffix.is_empty(),
            Value::Text(text) => {
                let is_allowed = |first: &str| !self.lacks.iter().any(|it| first.contains(&**it));
                !self.is_number && text.strip_suffix(&*self.suffix).is_some_and(is_allowed)
            }
        };
        has_end && self.excluded.binary_search(value).is_err()
    }

    fn is_not(&self, value: &Value) -> Self {
        let mut other = self.clone();
        if let Err(index) = other.excluded.binary_search(value)
            && self.can_be(value)
        {
            other.excluded.insert(index, value.clone());
        }
        other
    }

    fn add(&self, more: i64) -> RegisterState {
        if !self.suffix.is_empty() {
            return RegisterState::Other;
        }
        // Adding to 0 and to no value gives the same sum.
        let may_be_absent = self.can_be(&Value::default());
        let numbers = self.excluded.iter().filter(|value| match value {
            Value::Number(number) => *number != 0 || !may_be_absent,
            Value::Text(_) => false,
        });
        let excluded = numbers.filter_map(|value| value.plus(more)).collect();
        RegisterState::UnknownInitial(Box::new(Self {
            is_number: true,
            excluded,
            ..Self::default()
        }))
    }

    fn append(&self, suffix: &str) -> RegisterState {
        if self.is_number {
            return RegisterState::Other;
        }
        let appended = |value: &Value| match value {
            Value::Text(text) => Some(Value::from(format!("{text}{suffix}").as_str())),
            Value::Number(_) => None,
        };
        let mut excluded: Vec<Value> = self.excluded.iter().filter_map(appended).collect();
        excluded.sort_unstable();
        let suffix = format!("{}{suffix}", self.suffix);
        let lacks = self.lacks.clone();
        RegisterState::UnknownInitial(Box::new(Self { is_number: false, suffix, excluded, lacks }))
    }
}

impl Default for Register {
    fn default() -> Self {
        Self::new(Value::default())
    }
}

impl Register {
    /// Creates a register with the initial value `initial`.
    pub fn new(initial: Value) -> Self {
        Self { initial: Some(initial), ..Self::with_unknown_initial() }
    }

    /// Creates a register whose initial value is unknown. Each object may start with a different
    /// value.
    pub fn with_unknown_initial() -> Self {
        Self {
            initial: None,
            exclusions: None,
            observed: Vec::new(),
            length: 0,
            has_failed_cas: false,
            has_sums: false,
            is_counter: false,
        }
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

    /// Creates a register that may start with any value that `exclusions` allows.
    pub(crate) fn with_exclusions(exclusions: InitialValueExclusions) -> Self {
        Self { exclusions: Some(Arc::new(exclusions)), ..Self::with_unknown_initial() }
    }

    /// Returns the initial value, if it is known.
    pub fn initial_value(&self) -> Option<&Value> {
        self.initial.as_ref()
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
            RegisterState::UnknownInitial(first) => first.can_be(value),
            RegisterState::Other => false,
            RegisterState::Absent => match value {
                Value::Number(number) => self.is_counter && *number == 0,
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
                RegisterState::UnknownInitial(first) => match first.append(end) {
                    RegisterState::UnknownInitial(first) if !self.is_part(&first.suffix) => {
                        RegisterState::Other
                    }
                    after => after,
                },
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

    fn initial_state(&self) -> RegisterState {
        match &self.initial {
            _ if self.is_counter => RegisterState::Absent,
            Some(initial) => self.state_of(initial),
            None => RegisterState::UnknownInitial(Box::default()),
        }
    }

    fn initial_state_of(&self, object: u32) -> RegisterState {
        match self.exclusions.as_ref().and_then(|all| all.for_object(object)) {
            None => self.initial_state(),
            Some(excluded) if excluded.all => self.state_of(&Value::default()),
            Some(excluded) => RegisterState::UnknownInitial(Box::new(SymbolicValue {
                excluded: excluded.values.iter().cloned().collect(),
                lacks: excluded.parts.iter().cloned().collect(),
                ..SymbolicValue::default()
            })),
        }
    }

    fn apply(
        &self,
        state: &RegisterState,
        _: u32,
        action: &RegisterAction,
    ) -> Option<RegisterState> {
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
                RegisterState::UnknownInitial(first) => first.add(*more),
                _ => RegisterState::Other,
            }),
            RegisterAction::CompareAndSet { expected, new, was_set } => {
                match (self.is(state, expected), was_set) {
                    (true, Some(true) | None) => Some(self.state_of(new)),
                    (false, Some(true)) => None,
                    (_, _) => match state {
                        RegisterState::UnknownInitial(first) => {
                            Some(RegisterState::UnknownInitial(Box::new(first.is_not(expected))))
                        }
                        _ => (!self.is(state, expected)).then(|| state.clone()),
                    },
                }
            }
        }
    }

    /// If the initial value is unknown, a compare-and-set with an unknown result may also have
    /// failed.
    fn alternative_states(
        &self,
        state: &RegisterState,
        _: u32,
        action: &RegisterAction,
    ) -> Vec<RegisterState> {
        match (action, state) {
            (
                RegisterAction::CompareAndSet { expected, was_set: None, .. },
                RegisterState::UnknownInitial(first),
            ) if first.can_be(expected) => {
                vec![RegisterState::UnknownInitial(Box::new(first.is_not(expected)))]
            }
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
            RegisterAction::Add(_) => Some(SymbolicValue::default().add(0)),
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

    /// Appending to an unknown initial value requires a scan of the observed texts.
    fn search_cost(&self, state: Option<&RegisterState>, action: &RegisterAction) -> usize {
        let is_searched = matches!(state, None | Some(RegisterState::UnknownInitial(_)));
        match action {
            RegisterAction::Append { .. } if is_searched => self.length / 64,
            _ => 0,
        }
    }

    /// Guesses that a register with appends starts as the empty text, as most do.
    fn guess_initial_state(history: &History<Self>, all: &[u32]) -> Option<Self> {
        let is_append = |index: &u32| {
            matches!(history.operations[*index as usize].action, RegisterAction::Append { .. })
        };
        let is_open = history.object.initial.is_none();
        (is_open && all.iter().any(is_append)).then(Self::default)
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

    fn with_inferred_initial(&self, actions: &[RegisterAction]) -> Self {
        let mut beginning = InitialValueInference::default();
        actions.iter().for_each(|action| beginning.record(action.clone()));
        let initial = self.initial.clone().or_else(|| beginning.value(|_| true));
        Self { initial, ..self.clone() }
    }

    fn can_explain_results(&self, _: &RegisterAction, after: &RegisterState) -> bool {
        *after != RegisterState::Other || self.has_failed_cas
    }

    fn state_size(state: &RegisterState) -> usize {
        match state {
            RegisterState::UnknownInitial(first) => {
                16 + first.suffix.len() / 4 + 6 * first.excluded.len()
            }
            _ => 4,
        }
    }

    fn fast_check(history: &History<Self>, all: &[u32]) -> Option<Result<Vec<u32>, ConflictHint>> {
        let impossible = stale::find_impossible_result(history, all).map(Err);
        // The other checks assume that a state has only one value.
        if history.object.is_counter {
            return impossible;
        }
        let quick = impossible.or_else(|| zones::linearize_distinct_writes(history, all));
        quick.or_else(|| greedy::linearize_greedily(history, all).map(Ok))
    }

    fn explain_conflict(
        history: &History<Self>,
        all: &[u32],
        conflict: &[u32],
    ) -> Option<ConflictReason> {
        stale::explain_conflict(history, all, conflict)
    }
}

/// Returns the (object, initial value) pairs that `order` requires, for objects whose initial value
/// is unknown and matters.
pub fn required_initial_values(history: &History<Register>, order: &[usize]) -> Vec<(u32, Value)> {
    allowed_initial_values(history, order, |_, _| true)
}

/// Like [`required_initial_values`], but picks only values that `allows` accepts for their object.
pub(crate) fn allowed_initial_values(
    history: &History<Register>,
    order: &[usize],
    allows: impl Fn(u32, &Value) -> bool,
) -> Vec<(u32, Value)> {
    if history.object.initial.is_some() {
        return Vec::new();
    }
    let mut firsts: BTreeMap<u32, InitialValueInference> = BTreeMap::new();
    for operation in order.iter().map(|index| &history.operations[*index]) {
        let action = match operation.end {
            Some(_) => operation.action.clone(),
            None => Register::without_result(&operation.action),
        };
        firsts.entry(operation.object).or_default().record(action);
    }
    let value = |(object, first): (u32, InitialValueInference)| {
        Some((object, first.value(|it| allows(object, it))?))
    };
    firsts.into_iter().filter_map(value).collect()
}

/// Infers an object's initial value from the operations before it is overwritten or observed.
#[derive(Default)]
struct InitialValueInference {
    actions: Vec<RegisterAction>,
    /// The sum added and the text appended so far.
    sum: i64,
    end: String,
    /// The initial values that the results suggest.
    candidates: Vec<Value>,
    /// True if a read or a successful compare-and-set confirmed the last of the `candidates`.
    is_seen: bool,
    is_over: bool,
}

impl InitialValueInference {
    fn record(&mut self, action: RegisterAction) {
        if self.is_over {
            return;
        }
        let (seen, is_certain) = match &action {
            RegisterAction::Read(value) => (value.clone(), true),
            RegisterAction::Append { before, .. } => (before.clone().map(Value::Text), true),
            RegisterAction::CompareAndSet { expected, was_set, .. } => {
                (Some(expected.clone()).filter(|_| *was_set != Some(false)), *was_set == Some(true))
            }
            _ => (None, false),
        };
        let first = seen.and_then(|value| match value {
            Value::Number(number) => number.checked_sub(self.sum).map(Value::Number),
            Value::Text(text) => text.strip_suffix(&*self.end).map(Value::from),
        });
        if let Some(first) = first {
            self.candidates.push(first);
            self.is_seen = is_certain;
        }
        match &action {
            RegisterAction::Write(_) => self.is_over = true,
            RegisterAction::Add(more) => self.sum = self.sum.wrapping_add(*more),
            RegisterAction::Append { end, .. } => self.end += end,
            _ => {}
        }
        self.is_over |= self.is_seen;
        self.actions.push(action);
    }

    /// Returns an initial value that explains the results, or `None` if they do not determine one.
    fn value(self, is_allowed: impl Fn(&Value) -> bool) -> Option<Value> {
        let Self { actions, candidates, is_seen, .. } = self;
        // A compare-and-set of unknown outcome may have replaced the initial value before another
        // one was observed.
        let explains = |first: &&Value| {
            let mut register = Register::new((*first).clone());
            register.prepare(&actions.iter().collect::<Vec<_>>(), &[]);
            let go_on = |state: RegisterState, action| register.apply(&state, 0, action);
            actions.iter().try_fold(register.initial_state(), go_on).is_some()
        };
        if !is_seen {
            return None;
        }
        let empty = Value::default();
        let candidates = candidates.iter().rev().filter(|it| is_allowed(it));
        std::iter::once(&empty).chain(candidates).find(explains).cloned()
    }
}
