//! The initial values of registers. Those for which none is stated all start with nil, all with 0,
//! all with "0" or all with the empty string.
//!
//! The choice depends only on the file, and not on a search, so that every consistency model, the
//! picture and the link use the same value.

use crate::action::{parse_value, value_to_edn};
use crate::edn::{EdnForm, parse_all};
use crate::failure::FailureKind;
use crate::source::key_name;
use crate::{DataModelKind, HistoryError, RecordedHistory, TypedHistory};
use bivalent_consistency::{Operation, Register, RegisterAction, Value, ValueAccess};
use bivalent_wire::words::clip;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

type RegisterOperation = Operation<RegisterAction>;

/// An initial value, with the key that it is for. Without a key it is for all other registers.
pub type StatedValue<'a> = (Option<String>, EdnForm<'a>);

/// A time for each register.
struct Earliest(BTreeMap<u32, u64>);

impl Earliest {
    fn of(events: impl Iterator<Item = (u32, u64)>) -> Self {
        let mut times = BTreeMap::new();
        for (object, time) in events {
            let earliest = times.entry(object).or_insert(time);
            *earliest = time.min(*earliest);
        }
        Self(times)
    }

    fn on(&self, object: u32) -> Option<u64> {
        self.0.get(&object).copied()
    }
}

/// True if an operation found `value` in its register, or would have if it took effect.
fn may_find(operation: &RegisterOperation, value: &Value) -> bool {
    match &operation.action {
        RegisterAction::Read(read) => operation.end.is_some() && read.as_ref() == Some(value),
        RegisterAction::CompareAndSet { expected, was_set, .. } => {
            expected == value && *was_set != Some(false)
        }
        _ => false,
    }
}

/// Parses values such as `5`, `x=1, y=2` or `0, x=1`. Returns `None` if the text has another form.
fn parse_stated(text: &str) -> Option<Vec<StatedValue<'_>>> {
    const SIGN: EdnForm = EdnForm::Symbol("=");
    let mut forms = Vec::new();
    for form in parse_all(text)? {
        // EDN takes `x=1` for one symbol.
        if let EdnForm::Symbol(word) = form
            && let Some((key, value)) = word.split_once('=')
        {
            if value.contains('=') {
                return None;
            }
            forms.extend(parse_all(key)?.into_iter().chain([SIGN]).chain(parse_all(value)?));
        } else {
            forms.push(form);
        }
    }

    let mut stated = Vec::new();
    let mut forms = forms.into_iter().peekable();
    while let Some(first) = forms.next() {
        stated.push(match forms.next_if_eq(&SIGN) {
            Some(_) => (Some(key_name(&first)), forms.next()?),
            None if stated.is_empty() && first != SIGN => (None, first),
            None => return None,
        });
    }
    Some(stated).filter(|stated| !stated.is_empty())
}

impl RecordedHistory {
    /// Sets initial values: one for all registers, as in `5`, or those of some, as in `x=1,y=2`.
    /// Keys and values are written as in a history file. Keys that the history does not use are ignored.
    ///
    /// # Errors
    /// Returns an error if the text is malformed or has keys although the history has none, or if the
    /// objects are not registers: all other models have a fixed initial state.
    pub fn beginning_with(mut self, initial: &str) -> Result<Self, HistoryError> {
        if self.register().is_none() {
            return Err(HistoryError::NoInitial { model: self.model });
        }

        let stated = parse_stated(if initial.trim().is_empty() { "nil" } else { initial });
        let stated = stated.ok_or_else(|| HistoryError::InitialValues(clip(initial)))?;
        let has_keys = self.keys.iter().any(|key| !key.is_empty());
        if !has_keys && let Some(key) = stated.iter().find_map(|(key, _)| key.as_ref()) {
            return Err(HistoryError::InitialValues(clip(&format!("{key}=…"))));
        }
        self.state_initial_values(stated);
        Ok(self)
    }

    pub(crate) fn register(&self) -> Option<&Register> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        Some(&history.object)
    }

    /// Returns the value with which all registers start, if there is one.
    pub(crate) fn common_initial_value(&self) -> Option<&Value> {
        let register = self.register()?;
        let first = register.initial_value(0);
        (0..self.keys.len() as u32).all(|it| register.initial_value(it) == first).then_some(first)
    }

    /// Writes the initial values as [`Self::beginning_with`] reads them. Empty for other objects.
    pub(crate) fn initial_text(&self) -> String {
        let Some(register) = self.register() else { return String::new() };
        let text = |object| value_to_edn(register.initial_value(object)).to_text("nil");
        if self.common_initial_value().is_some() {
            return text(0);
        }

        let pair = |(object, key): (u32, &String)| {
            let is_word = !key.is_empty() && key.chars().all(char::is_alphanumeric);
            let key = if is_word { key.clone() } else { EdnForm::Symbol(key).to_text("nil") };
            format!("{key}={}", text(object))
        };
        Vec::from_iter((0..).zip(&self.keys).map(pair)).join(", ")
    }

    /// Applies stated values. One without a key replaces all that were stated before.
    pub(crate) fn state_initial_values(&mut self, mut stated: Vec<StatedValue>) {
        let TypedHistory::Register(history) = &mut self.operations else { return };
        let objects: BTreeMap<&String, u32> = self.keys.iter().zip(0..).collect();
        // A map is a value like any other, unless it names a register.
        if let [(None, EdnForm::Map(map))] = &stated[..]
            && map.fields.iter().any(|(key, _)| objects.contains_key(&key_name(key)))
        {
            stated = map.fields.iter().map(|(key, it)| (Some(key_name(key)), it.clone())).collect();
        }

        let is_counter = self.model == DataModelKind::Counter;
        let value = |form: &EdnForm| match form {
            EdnForm::Nil if is_counter => Value::Number(0),
            _ => parse_value(self.model, form),
        };
        if let Some((_, common)) = stated.iter().find(|(key, _)| key.is_none()) {
            self.is_initial_assumed = false;
            history.object = match value(common) {
                Value::Number(0) if is_counter => Register::counter(),
                common => Register::new(common),
            };
        }

        let mut own = history.object.own_initial_values().clone();
        for (key, form) in &stated {
            own.extend(key.as_ref().and_then(|key| objects.get(key)).map(|it| (*it, value(form))));
        }
        self.is_initial_assumed &= own.len() < objects.len();
        let common = if self.is_initial_assumed { self.assumed_register(&own) } else { None };
        if let TypedHistory::Register(history) = &mut self.operations {
            history.object = common.unwrap_or(history.object.clone()).with_own_initial_values(own);
        }
    }

    /// Returns the register with the initial value that the operations point to, leaving out the
    /// objects whose value is `stated`.
    fn assumed_register(&self, stated: &BTreeMap<u32, Value>) -> Option<Register> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        let mut operations = Cow::from(&history.operations);
        if !stated.is_empty() {
            operations.to_mut().retain(|it| !stated.contains_key(&it.object));
        }

        let zeros = [EdnForm::Number(0), EdnForm::Text("0".into()), EdnForm::Text("".into())];
        let mut zeros = zeros.iter().map(|zero| parse_value(self.model, zero));
        let is_found = |zero: &Value| operations.iter().any(|it| may_find(it, zero));
        let zero = zeros.find(|zero| is_found(zero) && self.points_to_zero(&operations, zero));
        Some(Register::new(zero.unwrap_or_default()))
    }

    fn points_to_zero(&self, operations: &[RegisterOperation], zero: &Value) -> bool {
        let nil = &Value::default();
        let has_appends =
            operations.iter().any(|it| matches!(it.action, RegisterAction::Append { .. }));
        let has_absent_key = self.failures.iter().any(|it| it.kind == FailureKind::Absent);
        if has_appends || has_absent_key || self.unwritten_reads(operations, nil).next().is_some() {
            return false;
        }

        // A 0 that may come from a failed write is an aborted read, which must not be explained away.
        let failed = self.failures.iter().filter(|it| it.kind.would_write(zero));
        let failed = Earliest::of(failed.map(|it| (it.object, it.start)));
        let is_clean = |read: &RegisterOperation| self.ends_before(read, &failed);
        if self.unwritten_reads(operations, zero).any(is_clean) {
            return true;
        }

        // Each 0 may have been written. An initial 0 then explains all that an initial nil does,
        // unless an operation tells the two apart.
        let tells_apart = |it: &RegisterOperation| match &it.action {
            RegisterAction::CompareAndSet { expected, was_set: Some(false), .. } => {
                expected == zero
            }
            _ => may_find(it, nil),
        };
        let writes = operations.iter().filter(|it| it.action.stored().is_some());
        let overwritten = Earliest::of(writes.filter_map(|it| Some((it.object, it.end?))));
        let is_early = |it: &RegisterOperation| {
            self.is_untimed || overwritten.on(it.object).is_none_or(|end| it.start <= end)
        };
        !operations.iter().any(tells_apart)
            && operations.iter().any(|it| may_find(it, zero) && is_early(it) && is_clean(it))
    }

    /// Returns the operations that found `value` before any write of it had begun.
    fn unwritten_reads<'a>(
        &'a self,
        operations: &'a [RegisterOperation],
        value: &'a Value,
    ) -> impl Iterator<Item = &'a RegisterOperation> {
        let writes = operations.iter().filter(|it| it.action.stored() == Some(value));
        let written = Earliest::of(writes.map(|it| (it.object, it.start)));
        let reads = operations.iter().filter(move |it| it.end.is_some() && may_find(it, value));
        reads.filter(move |it| self.ends_before(it, &written))
    }

    /// True if an operation ended before its register's time in `times`, or if there is none.
    fn ends_before(&self, operation: &RegisterOperation, times: &Earliest) -> bool {
        let Some(time) = times.on(operation.object) else { return true };
        !self.is_untimed && operation.end.is_some_and(|end| end < time)
    }

    /// Returns the value that an object is only assumed to start with.
    pub(crate) fn assumed_value(&self, object: u32) -> Option<&Value> {
        let register = self.register().filter(|_| self.is_initial_assumed)?;
        let is_stated = register.own_initial_values().contains_key(&object);
        (!is_stated).then(|| register.initial_value(object))
    }

    /// Returns the assumed initial value, other than nil, without which `order` would not be valid.
    pub(crate) fn needed_assumption(&self, order: &[usize]) -> Option<&Value> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        let nil = Value::default();
        let mut written: BTreeSet<u32> = BTreeSet::new();
        for operation in order.iter().map(|index| &history.operations[*index]) {
            let Some(initial) = self.assumed_value(operation.object).filter(|it| **it != nil)
            else {
                continue;
            };
            if may_find(operation, initial) && !written.contains(&operation.object) {
                return Some(initial);
            }
            written.extend(operation.action.stored().map(|_| operation.object));
        }
        None
    }
}
