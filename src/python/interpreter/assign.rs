//! Assignments, `del`, and access to the items of collections.

use super::expression::is_dict_view;
use super::operation::{number, slice_indexes};
use super::record::{enum_item, field_index};
use super::recorder::Slot;
use super::text::character;
use super::{EvalResult, EvalStop, Interpreter, unassigned_error};
use crate::ast::{Collection, Expression, ExpressionKind, Operator};
use crate::class::ClassKind;
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::value::{Items, Measure, Missing, Value, find_dict_entry};
use std::sync::Arc;

impl Interpreter<'_> {
    /// Executes `a = b = value`.
    pub(super) fn assign_all(&mut self, all: &[Expression], value: &Expression) -> EvalResult<()> {
        if let [target] = all
            && target.is_plain_tuple()
            && value.is_plain_tuple()
            && self.recorder.is_none()
            && target.parts.len() == value.parts.len()
        {
            return self.assign_pairwise(&target.parts, value);
        }

        let mut value = self.evaluate(value)?;
        let Some((last, first)) = all.split_last() else { return Ok(()) };
        for target in first {
            self.spend(1, target.at)?;
            let mark = self.mark();
            self.assign(target, value.clone())?;
            self.refresh(&mut value, mark, target.at)?;
        }
        self.assign(last, value)
    }

    /// Executes `a, b = x, y` without building the tuple. It charges the same operations.
    fn assign_pairwise(&mut self, targets: &[Expression], values: &Expression) -> EvalResult<()> {
        let base = self.locals.len();
        self.spend_each(1 + 2 * targets.len(), values.at)?;
        for part in &values.parts {
            let value = self.evaluate(part)?;
            self.locals.push(Some(value));
        }
        for (index, target) in (base..).zip(targets) {
            let value = self.locals[index].take();
            self.assign(target, value.unwrap_or(Value::None))?;
        }
        self.locals.truncate(base);
        Ok(())
    }

    /// Assigns to a variable, a subscript, a slice or a tuple of targets.
    pub(super) fn assign(&mut self, to: &Expression, mut value: Value) -> EvalResult<()> {
        if let Some(slot) = self.slot(to) {
            return self.assign_variable(slot, value, to.at);
        }

        match to.kind {
            ExpressionKind::Collection(_) => self.unpack(&to.parts, &value, to.at),
            ExpressionKind::Slice => self.replace_slice(to, Some(value)),
            _ => {
                let mark = self.mark();
                let (collection, key) = self.collection_and_key(to)?;
                self.refresh(&mut value, mark, to.at)?;
                self.change(collection, to.at, |it| put(it, &key, value, to.at))
            }
        }
    }

    #[inline]
    fn assign_variable(&mut self, slot: Slot, value: Value, at: SourceLocation) -> EvalResult<()> {
        match slot {
            // Unlike the variables of the process, locals are never copied, so this is free.
            Slot::Local(index) => {
                self.check_size(value.size(), at)?;
                self.locals[index] = Some(value);
                self.set_order.assignments += u32::from(index < self.base);
            }
            Slot::Global(_) => self.store(slot, value, at)?,
        }
        if self.recorder.is_some() {
            self.record_assignment(slot, at);
        }
        Ok(())
    }

    /// Executes `target += value` and the other augmented assignments.
    pub(super) fn update(
        &mut self,
        to: &Expression,
        operator: Operator,
        by: &Expression,
    ) -> EvalResult<()> {
        let Some(slot) = self.slot(to) else { return self.update_item(to, operator, by) };
        let old = self.value_in(slot).cloned().ok_or_else(|| unassigned_error(to.at))?;
        let new = self.updated(old, to, operator, by)?;

        if self.value_in(slot).is_some_and(|current| is_same_object(current, &new)) {
            return Ok(());
        }
        self.update_variable(slot, new, to.at)
    }

    /// Executes `collection[key] += value`.
    fn update_item(
        &mut self,
        to: &Expression,
        operator: Operator,
        by: &Expression,
    ) -> EvalResult<()> {
        let at = to.at;
        let (mut collection, key) = self.collection_and_key(to)?;
        let mark = self.mark();
        let old = self.item(&collection, &key, at)?;
        let new = self.updated(old, to, operator, by)?;
        self.refresh(&mut collection, mark, at)?;

        // Python assigns the item even so, which is an error in a tuple.
        let is_in_place = item(&collection, &key, at).is_ok_and(|it| is_same_object(it, &new));
        if is_in_place && collection.identity().is_some() {
            return Ok(());
        }
        self.change(collection, at, |it| put(it, &key, new, at))
    }

    /// Returns the value that an augmented assignment assigns. An object changes in place.
    fn updated(
        &mut self,
        mut old: Value,
        to: &Expression,
        operator: Operator,
        by: &Expression,
    ) -> EvalResult<Value> {
        let at = to.at;
        let mut operand = self.evaluate_after(&mut old, by)?;

        // In Python, the view computes `waiting -= acks.keys()`. That gives a new set, so other names
        // keep the old one.
        let updates_dict = matches!((&old, operator), (Value::Dict(_), Operator::Union));
        if is_dict_view(by) && operator.combines_sets() && !updates_dict {
            return self.operate_on_views(operator, [(to, &old), (by, &operand)], at);
        }
        // The operators that change an object accept more kinds of operands than the plain ones.
        match (&old, operator, &operand) {
            (Value::List(_), Operator::Plus, Value::List(_)) => {}
            (Value::List(_), Operator::Plus, more) if more.length().is_some() => {
                operand = Value::List(self.items_of(&operand, at)?);
            }
            (_, _, Value::Dict(_)) if old.is_counter() => {
                operand = operand.shallow_copy().with_missing(Missing::Counter);
            }
            (Value::Dict(_), Operator::Union, Value::List(_) | Value::Tuple(_) | Value::Set(_)) => {
                operand = self.merge(&Value::dict(Vec::new()), &operand, at)?;
            }
            _ => {}
        }

        let new = self.operate(operator, &old, &operand, at)?;
        if old.identity().is_none() {
            return Ok(new);
        }
        self.overwrite(&old, new, at)?;
        Ok(self.latest(&old).clone())
    }

    pub(super) fn delete(&mut self, target: &Expression) -> EvalResult<()> {
        let at = target.at;
        match target.kind {
            ExpressionKind::Local(index) => {
                self.locals[self.base + usize::from(index)] = None;
                Ok(())
            }
            ExpressionKind::Slice => self.replace_slice(target, None),
            ExpressionKind::Subscript => {
                let (collection, key) = self.collection_and_key(target)?;
                // Unlike other dicts, a `Counter` ignores a missing key.
                if let Value::Dict(entries) = &collection
                    && collection.is_counter()
                    && find_dict_entry(entries, &key).is_err()
                {
                    return Ok(());
                }
                self.change(collection, at, |it| remove(it, &key, at)).map(drop)
            }
            _ => target.parts.iter().try_for_each(|part| self.delete(part)),
        }
    }

    /// Executes `log[from:to] = new`, or `del log[from:to]` if `new` is `None`.
    fn replace_slice(&mut self, slice: &Expression, mut new: Option<Value>) -> EvalResult<()> {
        let at = slice.at;
        let mark = self.mark();
        let (list, bounds) = self.collection_and_bounds(slice)?;
        self.refresh_all(new.as_mut_slice(), mark, at)?;

        let Value::List(old) = &list else { return Err(immutable_error(&list, at)) };
        let (start, step, count) = slice_indexes(&bounds, old.len(), at)?;
        let new = new.map(|new| self.items_of(&new, at)).transpose()?;
        let position = |nth: usize| (start + nth as i64 * step) as usize;

        let all = match new.as_deref().map(|new| &new[..]) {
            new if step == 1 => {
                [&old[..position(0)], new.unwrap_or_default(), &old[position(count)..]].concat()
            }
            Some(new) if new.len() != count => {
                let given = new.len();
                return fail!(
                    at,
                    "This slice has {count} items, and cannot be replaced by {given}.",
                    "这个切片有 {count} 个元素，不能替换为 {given} 个。"
                );
            }
            new => {
                let mut all: Vec<_> = old.iter().cloned().map(Some).collect();
                for nth in 0..count {
                    all[position(nth)] = new.map(|new| new[nth].clone());
                }
                all.into_iter().flatten().collect()
            }
        };
        let value = self.collect(Collection::List, all, at)?;
        self.overwrite(&list, value, at)
    }

    /// Evaluates the two parts of a subscript, and charges for comparing the key.
    pub(super) fn collection_and_key(&mut self, it: &Expression) -> EvalResult<(Value, Value)> {
        let mut collection = self.evaluate(&it.parts[0])?;
        let key = self.evaluate_after(&mut collection, &it.parts[1])?;
        self.spend(key.size().values / 8, it.at)?;
        Ok((collection, key))
    }

    fn unpack(
        &mut self,
        targets: &[Expression],
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        let (items, node) = (self.items_of(value, at)?, self.latest_node());
        let has_star = targets.iter().any(Expression::is_starred);
        let count = targets.len() - usize::from(has_star);
        let given = items.len();
        if given < count || given > count && !has_star {
            let value = value.to_short_string();
            return fail!(
                at,
                "Cannot unpack {given} values into {count} variables: {value}.",
                "无法把 {given} 个值解包给 {count} 个变量：{value}。"
            );
        }

        let mark = self.mark();
        let mut next = 0;
        for target in targets {
            if target.is_starred() {
                let rest = &items[next..next + given - count];
                next += rest.len();
                let mut list = Value::list(rest.to_vec());
                self.refresh(&mut list, mark, at)?;
                self.assign(&target.parts[0], list)?;
            } else {
                let mut item = items[next].clone();
                self.refresh(&mut item, mark, at)?;
                self.assign_item(target, node, next, &item)?;
                next += 1;
            }
        }
        Ok(())
    }

    /// Evaluates the subscript `value[key]`.
    pub(super) fn item(
        &mut self,
        value: &Value,
        key: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if lacks_default_key(value, key) {
            return self.add_default(value, key, at);
        }
        // A member of a `StrEnum` has characters besides its attributes.
        let value = if number(key).is_some() { value.plain() } else { value };
        let Value::Text(text) = value else {
            return enum_item(value, key, at)?.map_or_else(|| item(value, key, at).cloned(), Ok);
        };
        self.spend(value.size().values, at)?;
        let index = list_index(text.chars().count(), key, at)?;
        Ok(character(text.chars().nth(index).unwrap_or_default()))
    }

    /// Adds a missing key to a `defaultdict`, and returns its value.
    #[cold]
    fn add_default(&mut self, dict: &Value, key: &Value, at: SourceLocation) -> EvalResult<Value> {
        if self.set_order.is_probing {
            return Err(missing_key_error(key, at));
        }

        let default = item(dict, key, at)?.deep_copy();
        let mut dict = dict.clone();
        put(&mut dict, key, default.clone(), at)?;

        // A read is allowed even if a property takes the dict for a constant.
        self.write_through(dict, at)?;
        Ok(default)
    }
}

/// True if reading `dict[key]` adds the key.
#[inline]
pub(super) fn lacks_default_key(dict: &Value, key: &Value) -> bool {
    let Value::Dict(entries) = dict else { return false };
    matches!(entries.missing(), Some(Missing::Default(_))) && find_dict_entry(entries, key).is_err()
}

fn is_same_object(a: &Value, b: &Value) -> bool {
    a.identity().is_some() && a.identity() == b.identity()
}

/// Removes `container[key]`, and returns it.
pub(super) fn remove(container: &mut Value, key: &Value, at: SourceLocation) -> EvalResult<Value> {
    match container {
        Value::Dict(entries) => {
            let index = find_dict_entry(entries, key).map_err(|_| missing_key_error(key, at))?;
            Ok(Arc::make_mut(entries).remove(index).1)
        }
        Value::List(items) => {
            let index = list_index(items.len(), key, at)?;
            Ok(Arc::make_mut(items).modify_items(|all| all.remove(index)))
        }
        other => Err(immutable_error(other, at)),
    }
}

/// Executes `container[key] = value`.
pub(super) fn put(
    container: &mut Value,
    key: &Value,
    value: Value,
    at: SourceLocation,
) -> EvalResult<()> {
    match container {
        Value::Dict(entries) => {
            Arc::make_mut(entries).insert(key, value);
            Ok(())
        }
        Value::Tuple(items) | Value::Record(items)
            if let Some(class) = items.class()
                && !matches!(class.kind, ClassKind::Dataclass { is_frozen: false, .. }) =>
        {
            let name = &class.name;
            let call =
                if class.kind == ClassKind::NamedTuple { "x._replace(" } else { "replace(x, " };
            fail!(
                at,
                "`{name}` is immutable. Make a changed copy: `x = {call}field=value)`.",
                "`{name}` 不可修改。请创建修改后的副本：`x = {call}field=value)`。"
            )
        }
        Value::Record(fields) if class_variable(fields, key).is_some() => fail_at_limit!(
            UnsupportedObject,
            at,
            "A `ClassVar` cannot change. Make it a field, or a top-level variable.",
            "`ClassVar` 不能修改。请把它改成字段或顶层变量。"
        ),
        Value::List(items) | Value::Record(items) => {
            let index = item_index(items, key, at)?;
            Arc::make_mut(items).modify_items(|all| all[index] = value);
            Ok(())
        }
        other => Err(immutable_error(other, at)),
    }
}

fn immutable_error(value: &Value, at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This is {kind}, which does not support item assignment.",
        "这是{kind}，不支持给元素赋值。",
        kind = value.kind()
    )
    .into()
}

fn missing_key_error(key: &Value, at: SourceLocation) -> EvalStop {
    let key = key.to_short_string();
    diagnostic!(
        at,
        "The key {key} is missing. Check first, as in `if key in votes:`, or write `votes.get(key, 0)`.",
        "键 {key} 不存在。请先判断，例如 `if key in votes:`，或者写 `votes.get(key, 0)`。"
    )
    .into()
}

/// Converts an index or the name of a field to a position.
pub(super) fn item_index(
    items: &Items<Value>,
    key: &Value,
    at: SourceLocation,
) -> EvalResult<usize> {
    match items.class() {
        Some(class) if class.kind != ClassKind::NamedTuple || number(key).is_none() => {
            field_index(class, key, at)
        }
        _ => list_index(items.len(), key, at),
    }
}

/// Returns the number that an index or the bound of a slice must be.
pub(super) fn index_number(key: &Value, at: SourceLocation) -> EvalResult<i64> {
    match number(key) {
        Some(number) => Ok(number),
        None => fail!(
            at,
            "A list index must be a number, but this is {kind}.",
            "列表索引必须是整数，而这是{kind}。",
            kind = key.kind()
        ),
    }
}

/// Converts a key to a list index. Negative keys count from the end.
fn list_index(length: usize, key: &Value, at: SourceLocation) -> EvalResult<usize> {
    let key = index_number(key, at)?;
    let length = length as i64;
    let index = if key < 0 { key.saturating_add(length) } else { key };
    if (0..length).contains(&index) {
        return Ok(index as usize);
    }
    if length == 0 {
        return fail!(
            at,
            "Index {key} is out of range: there are no items yet.",
            "索引 {key} 越界：还没有任何元素。"
        );
    }
    let last = length - 1;
    fail!(
        at,
        "Index {key} is out of range: indices run from 0 to {last}.",
        "索引 {key} 越界：索引范围是 0 到 {last}。"
    )
}

/// Returns the `ClassVar` that `key` names in a record with these fields.
fn class_variable<'v>(fields: &'v Items<Value>, key: &Value) -> Option<&'v Value> {
    let Value::Text(name) = key else { return None };
    fields.class()?.constant(name)
}

/// Returns `value[key]` for a list, a tuple or a dict.
pub(super) fn item<'v>(value: &'v Value, key: &Value, at: SourceLocation) -> EvalResult<&'v Value> {
    match value {
        Value::List(items) | Value::Tuple(items) | Value::Record(items) => {
            match class_variable(items, key) {
                Some(constant) => Ok(constant),
                None => Ok(&items[item_index(items, key, at)?]),
            }
        }
        Value::Dict(entries) => match (find_dict_entry(entries, key), entries.missing()) {
            (Ok(index), _) => Ok(&entries[index].1),
            (Err(_), Some(missing)) => Ok(missing.value()),
            (Err(_), None) => Err(missing_key_error(key, at)),
        },
        Value::None => fail!(
            at,
            "This is None: it has no value yet and cannot be indexed.",
            "这是 None：它还没有值，不能按索引取值。"
        ),
        other => fail!(
            at,
            "This is {kind}, which cannot be indexed.",
            "这是{kind}，不能按索引取值。",
            kind = other.kind()
        ),
    }
}
