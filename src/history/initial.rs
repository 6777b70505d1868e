//! The initial value of registers whose file states none. All of them start with nil, or all with 0.
//!
//! The choice depends only on the file, and not on a search, so that every consistency model, the
//! picture and the link use the same value.

use crate::action::parse_value;
use crate::edn::EdnForm;
use crate::evidence::ValueAccess;
use crate::failure::FailureKind;
use crate::{RecordedHistory, TypedHistory};
use bivalent_consistency::{Operation, Register, RegisterAction, Value};
use std::collections::{BTreeMap, BTreeSet};

type RegisterOperation = Operation<RegisterAction>;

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

impl RecordedHistory {
    /// Gives the registers the initial value that the operations point to.
    pub(crate) fn assume_initial_value(&mut self) {
        let zero = parse_value(self.model, &EdnForm::Number(0));
        let TypedHistory::Register(history) = &self.operations else { return };
        let starts_with_zero = self.points_to_zero(&history.operations, &zero);

        self.is_initial_assumed = true;
        if starts_with_zero && let TypedHistory::Register(history) = &mut self.operations {
            history.object = Register::new(zero);
        }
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

    /// True if `order` is valid only because the registers are assumed to start with 0.
    pub(crate) fn needs_assumed_zero(&self, order: &[usize]) -> bool {
        let TypedHistory::Register(history) = &self.operations else { return false };
        let initial = history.object.initial_value();
        if !self.is_initial_assumed || *initial == Value::default() {
            return false;
        }

        let mut written: BTreeSet<u32> = BTreeSet::new();
        for operation in order.iter().map(|index| &history.operations[*index]) {
            if may_find(operation, initial) && !written.contains(&operation.object) {
                return true;
            }
            written.extend(operation.action.stored().map(|_| operation.object));
        }
        false
    }
}
