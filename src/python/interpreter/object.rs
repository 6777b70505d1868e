//! Changes objects, so that every name sees the change.
//!
//! A change builds the object's next version, and *writes it through*: it replaces the old version in
//! all variables of the process and of the calls in progress. A waiting invocation keeps its locals in
//! a variable, so they are covered too.
//!
//! That leaves the values that the interpreter itself holds while it runs more code, such as the left
//! operand of `log + push()`. It takes a [`Mark`] before that code, and calls `refresh` after it.

use super::recorder::Slot;
use super::{EvalResult, EvalStop, Interpreter, MAX_VALUE_DEPTH, size_error};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::order::OrderUse;
use crate::parse::Storage;
use crate::value::{Identity, Measure, Size, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of values that a search for an object may visit for one operation.
const VISITS_PER_OPERATION: usize = 64;

/// The changes that a step has made to objects.
#[derive(Default)]
pub(super) struct Changes {
    count: u32,
    /// The latest version of each changed object. The objects inside it may have changed since.
    versions: BTreeMap<Identity, Value>,
}

/// A moment of a step. A value that was current then is current until the next change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Mark(u32);

impl Mark {
    /// The start of the step.
    pub const START: Self = Self(0);
}

impl Interpreter<'_> {
    #[inline]
    pub(super) fn mark(&self) -> Mark {
        Mark(self.changes.count)
    }

    /// Brings a value up to date that was current at `mark`.
    #[inline]
    pub(super) fn refresh(
        &mut self,
        value: &mut Value,
        mark: Mark,
        at: SourceLocation,
    ) -> EvalResult<()> {
        if mark != self.mark()
            && value.size().is_mutable()
            && let Some(new) = self.newer(value, 0, at)?
        {
            *value = new;
        }
        Ok(())
    }

    #[inline]
    pub(super) fn refresh_all(
        &mut self,
        values: &mut [Value],
        mark: Mark,
        at: SourceLocation,
    ) -> EvalResult<()> {
        if mark == self.mark() {
            return Ok(());
        }
        values.iter_mut().try_for_each(|value| self.refresh(value, mark, at))
    }

    /// Returns the latest version of an object, whose own items may still be out of date.
    pub(super) fn latest<'v>(&'v self, value: &'v Value) -> &'v Value {
        value.identity().and_then(|it| self.changes.versions.get(&it)).unwrap_or(value)
    }

    /// Returns the current form of a value that is nested `depth` levels deep, if it has another.
    #[inline(never)]
    fn newer(&mut self, value: &Value, depth: u8, at: SourceLocation) -> EvalResult<Option<Value>> {
        // No variable may hold this value, so nothing has checked its size since it changed.
        if depth > MAX_VALUE_DEPTH {
            return Err(size_error(Size { depth, ..Size::flat(1) }, at));
        }

        let latest = value.identity().and_then(|it| self.changes.versions.get(&it)).cloned();
        let value = latest.as_ref().unwrap_or(value);
        self.spend_each(1 + value.length().unwrap_or(0) / 8, at)?;
        let new = value.try_replace_parts(&mut |part| self.newer(part, depth + 1, at))?;
        let Some(new) = new.or(latest) else { return Ok(None) };
        self.check_size(new.size(), at).map(|()| Some(new))
    }

    /// Changes an object, of which `value` must be the current version.
    pub(super) fn change<R>(
        &mut self,
        mut value: Value,
        at: SourceLocation,
        change: impl FnOnce(&mut Value) -> EvalResult<R>,
    ) -> EvalResult<R> {
        let result = change(&mut value)?;
        if let Some(constant) = self.write_through(value, at)? {
            return Err(changed_constant_error(&self.program.variables[constant].name, at));
        }
        Ok(result)
    }

    /// Gives an object the items of `new`.
    pub(super) fn overwrite(
        &mut self,
        object: &Value,
        new: Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        self.change(new.into_version_of(object), at, |_| Ok(()))
    }

    /// Replaces an object by its next version. Returns a variable that contains it, although a property
    /// reads that variable as a constant.
    #[inline(never)]
    pub(super) fn write_through(
        &mut self,
        new: Value,
        at: SourceLocation,
    ) -> EvalResult<Option<usize>> {
        let Some(identity) = new.identity() else { return Err(frozen_error(&new, at)) };
        let mut is_cyclic = false;
        new.for_each_inner_object(&mut |inner| is_cyclic |= inner == identity);
        if is_cyclic {
            return fail_at_limit!(
                UnsupportedObject,
                at,
                "This would make a collection contain itself. Store a key or a number that identifies it instead.",
                "这会让容器包含它自己。请改为保存能标识它的键或编号。"
            );
        }

        let mut constant = None;
        let mut is_held = false;
        let (mut is_on_disk, mut is_in_memory) = (false, false);
        for index in 0..self.variables.len() {
            let Some(value) = self.find_object(Slot::Global(index), &new, at)? else { continue };
            self.update_variable(Slot::Global(index), value, at)?;
            is_held = true;

            let variable = &self.program.variables[index];
            if self.allows_effects && variable.is_constant {
                constant = Some(index);
            }
            is_on_disk |= variable.storage == Storage::Disk;
            // A generated variable holds local ones, which are only other names for what is on disk.
            is_in_memory |= variable.storage == Storage::Memory && !variable.is_generated;
        }
        if self.allows_effects && is_on_disk && is_in_memory {
            self.note_difference(at.line, Difference::SharedWithDisk);
        }

        for index in 0..self.locals.len() {
            if let Some(value) = self.find_object(Slot::Local(index), &new, at)? {
                self.update_variable(Slot::Local(index), value, at)?;
                is_held = true;
            }
        }
        self.spend_each((self.variables.len() + self.locals.len()) / VISITS_PER_OPERATION, at)?;
        if !is_held {
            self.charge_change(new.size(), new.size(), at)?;
            self.check_size(new.size(), at)?;
        }

        self.changes.count += 1;
        self.changes.versions.insert(identity, new);
        Ok(constant)
    }

    /// Returns the value of a variable with the next version of an object, if it contains that.
    #[inline]
    fn find_object(
        &mut self,
        slot: Slot,
        new: &Value,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        let Some(value) = self.value_in(slot) else { return Ok(None) };
        let size = value.size();
        if !size.is_mutable() {
            return Ok(None);
        }

        let found = value.with_version(new);
        if size.has_objects {
            self.spend_each(size.values as usize / VISITS_PER_OPERATION, at)?;
        }
        Ok(found)
    }

    #[inline]
    pub(super) fn value_in(&self, slot: Slot) -> Option<&Value> {
        match slot {
            Slot::Global(index) => Some(&self.variables[index]),
            Slot::Local(index) => self.locals[index].as_ref(),
        }
    }

    /// Stores a value that is derived from the variable's old one.
    pub(super) fn update_variable(
        &mut self,
        slot: Slot,
        value: Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        self.store(slot, value, at)?;
        if self.recorder.is_some() {
            self.record_change(slot, at);
        }
        Ok(())
    }

    pub(super) fn store(&mut self, slot: Slot, value: Value, at: SourceLocation) -> EvalResult<()> {
        self.set_order.assignments += 1;
        let before = self.value_in(slot).map_or_default(Value::size);
        let after = value.size();
        self.charge_change(before, after, at)?;

        match slot {
            Slot::Local(index) => {
                self.locals[index] = Some(value);
                self.check_size(after, at)
            }
            Slot::Global(index) => {
                if self.program.variables[index].storage == Storage::Disk {
                    self.begin_disk_write();
                }
                let value = self.without_unused_order(index, value);
                // Assigning an equal simple value needs no copy of the variables.
                let is_simple = after.depth == 0;
                if !is_simple || self.variables[index] != value {
                    Arc::make_mut(&mut self.variables)[index] = value;
                }
                self.track_memory(before, after, at)
            }
        }
    }

    /// Charges for the copy that a change makes.
    fn charge_change(&mut self, before: Size, after: Size, at: SourceLocation) -> EvalResult<()> {
        self.spend(1 + before.values.max(after.values) / 8, at)
    }

    /// Drops the order of a dict that goes into a variable, if the program cannot see it there.
    fn without_unused_order(&self, variable: usize, mut value: Value) -> Value {
        let old = &self.variables[variable];
        match self.program.variables[variable].order_use {
            OrderUse::Any => {}
            OrderUse::Ties if value.size().has_objects => {
                let was_dropped = old.identity() == value.identity() && !old.size().has_objects;
                if was_dropped && old.length() > Some(1) {
                    Difference::LostOrder.note();
                }
            }
            OrderUse::Ties | OrderUse::None => value.forget_order(),
        }
        value
    }
}

#[cold]
fn frozen_error(value: &Value, at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This is {kind} that cannot be changed: a `frozenset`, a key of a dict, or an item of a set. Change a copy, such as `set(x)` or `list(x)`.",
        "这个{kind}不能修改：它是 `frozenset`、字典的键或集合的元素。请修改它的副本，例如 `set(x)` 或 `list(x)`。",
        kind = value.kind()
    )
    .into()
}

#[cold]
fn changed_constant_error(name: &str, at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This changes `{name}`, which a property reads as a constant. Change a copy, or read `p.{name}` of a process in the property.",
        "这里修改了 `{name}`，而性质函数把它当作常量读取。请修改它的副本，或者在性质函数里读取某个进程的 `p.{name}`。"
    )
    .at_limit(Difference::UnsupportedObject)
    .into()
}
