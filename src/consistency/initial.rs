//! Registers whose initial value is unknown.
//!
//! A register is taken to start empty whenever that explains the recorded results. Another initial
//! value is assumed only otherwise, and never one that the recording rules out.

use crate::check::{check_each_object, check_object, check_sequential_consistency};
use crate::history::{History, Subproblem};
use crate::object::{DataModel, Register, Value, allowed_initial_values};
use crate::search::{OrderConstraint, OrderSearch, OrderSearchResult};
use crate::verdict::ConsistencyVerdict;
use crate::weaker::{WeakModel, WeakVerdict, check_weak_model_with_initial_filter};
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of registers for which the sequential consistency check retries with an empty
/// initial value. Each takes a separate search.
const MAX_RETRIES: usize = 8;

/// The initial values that are ruled out for each register. The empty value is always allowed.
#[derive(Clone, Debug, Default)]
pub struct InitialValueExclusions(BTreeMap<u32, ExcludedValues>);

/// The initial values that are ruled out for one register.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExcludedValues {
    pub all: bool,
    pub values: BTreeSet<Value>,
    /// Substrings that the initial value cannot contain.
    pub parts: BTreeSet<Arc<str>>,
}

impl InitialValueExclusions {
    /// Rules out every initial value of a register but the empty one.
    pub fn exclude_all(&mut self, object: u32) {
        self.0.entry(object).or_default().all = true;
    }

    /// Rules out `value` as the initial value of register `object`.
    pub fn exclude_value(&mut self, object: u32, value: Value) {
        if value != Value::default() {
            self.0.entry(object).or_default().values.insert(value);
        }
    }

    /// Rules out the initial values that contain `part`.
    pub fn exclude_containing(&mut self, object: u32, part: Arc<str>) {
        if !part.is_empty() {
            self.0.entry(object).or_default().parts.insert(part);
        }
    }

    /// Returns whether a register may have started with `value`.
    pub fn allows_initial_value(&self, object: u32, value: &Value) -> bool {
        let Some(ExcludedValues { all, values, parts }) = self.for_object(object) else {
            return true;
        };
        let has_part =
            || matches!(value, Value::Text(text) if parts.iter().any(|it| text.contains(&**it)));
        *value == Value::default() || !(*all || values.contains(value) || has_part())
    }

    pub(crate) fn for_object(&self, object: u32) -> Option<&ExcludedValues> {
        self.0.get(&object)
    }

    /// Returns the non-empty initial values that `order` needs to be legal, as (register, value)
    /// pairs.
    pub fn assumed_initial_values(
        &self,
        history: &History<Register>,
        order: &[usize],
    ) -> Vec<(u32, Value)> {
        let mut values = allowed_initial_values(history, order, |it, value| {
            self.allows_initial_value(it, value)
        });
        values.retain(|(_, value)| *value != Value::default());
        values
    }

    /// Checks [linearizability](crate::check_linearizability), assuming a non-empty initial value
    /// only for the registers that need one.
    pub fn check_linearizability(
        &self,
        history: &History<Register>,
        limit: usize,
    ) -> ConsistencyVerdict {
        if history.object.initial_value().is_some() {
            return crate::check_linearizability(history, limit);
        }
        let empty = LazyCell::new(|| starting_as(Register::default(), history));
        let restricted = Register::with_exclusions(self.clone());
        check_each_object(history, limit, |all, budget| {
            let object = history.operations[all[0] as usize].object;
            if self.for_object(object).is_some_and(|excluded| excluded.all) {
                return check_object(&empty, all, budget);
            }
            // A conflict found here holds for every initial value, so most histories take a single search.
            let order = check_object(history, all, budget)?;
            if explains(Register::default(), history, &order) {
                return Ok(order);
            }
            let conflict = match check_object(&empty, all, budget) {
                Ok(order) => return Ok(order),
                Err(conflict) => conflict,
            };
            if self.for_object(object).is_none() || explains(restricted.clone(), history, &order) {
                return Ok(order);
            }
            let part = Subproblem { history, all, kept: all };
            match OrderSearch::with_model(restricted.clone(), &part, OrderConstraint::RealTime)
                .run(budget)
            {
                OrderSearchResult::Order(order) => Ok(order),
                OrderSearchResult::NoOrder(_) => Err(conflict),
                OrderSearchResult::Unknown(_) => Err(None),
            }
        })
    }

    /// Checks [sequential consistency](crate::check_sequential_consistency), assuming non-empty
    /// initial values for as few registers as it can.
    pub fn check_sequential_consistency(
        &self,
        history: &History<Register>,
        limit: usize,
    ) -> ConsistencyVerdict {
        if history.object.initial_value().is_some() {
            return check_sequential_consistency(history, limit);
        }
        let mut history = starting_as(Register::with_exclusions(self.clone()), history);
        let mut verdict = check_sequential_consistency(&history, limit);
        let ConsistencyVerdict::Yes { order } = &verdict else { return verdict };
        let assumed = self.assumed_initial_values(&history, order);
        if assumed.is_empty() {
            return verdict;
        }
        history.object = Register::default();
        if let found @ ConsistencyVerdict::Yes { .. } =
            check_sequential_consistency(&history, limit)
        {
            return found;
        }
        let mut exclusions = self.clone();
        for (object, _) in assumed.into_iter().take(MAX_RETRIES) {
            let mut stricter = exclusions.clone();
            stricter.exclude_all(object);
            history.object = Register::with_exclusions(stricter.clone());
            if let found @ ConsistencyVerdict::Yes { .. } =
                check_sequential_consistency(&history, limit / MAX_RETRIES)
            {
                (verdict, exclusions) = (found, stricter);
            }
        }
        verdict
    }

    /// Checks a [weak consistency model](crate::check_weak_model) without assuming an excluded
    /// initial value.
    pub fn check_weak_model(&self, history: &History<Register>, promise: WeakModel) -> WeakVerdict {
        let is_known = history.object.initial_value().is_some();
        check_weak_model_with_initial_filter(history, promise, &|object, value| {
            is_known || self.allows_initial_value(object, value)
        })
    }
}

fn starting_as(object: Register, history: &History<Register>) -> History<Register> {
    History { object, operations: history.operations.clone() }
}

/// Returns whether `register` gives the recorded answers to the operations of one object in this order.
fn explains(mut register: Register, history: &History<Register>, order: &[u32]) -> bool {
    let Some(first) = order.first() else { return true };
    let action = |index: &u32| {
        let operation = &history.operations[*index as usize];
        match operation.end {
            Some(_) => operation.action.clone(),
            None => Register::without_result(&operation.action),
        }
    };
    // No operation after the first write depends on the initial value.
    let is_write = |action: &_| matches!(action, crate::RegisterAction::Write(_));
    let actions: Vec<_> = order.iter().map(action).take_while(|it| !is_write(it)).collect();
    register.prepare(&actions.iter().collect::<Vec<_>>(), &[]);
    let start = register.initial_state_of(history.operations[*first as usize].object);
    actions.iter().try_fold(start, |state, action| register.apply(&state, 0, action)).is_some()
}
