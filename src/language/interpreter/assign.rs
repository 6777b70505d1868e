//! Subscripts, assignments and method calls.

use super::{EvalResult, Interpreter, unassigned_error};
use crate::ast::{Expression, ExpressionKind, Method, Operator};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::value::{Measure, Value, find_dict_entry};
use std::sync::Arc;

impl Interpreter<'_> {
    /// Assigns to a variable, a subscript or a tuple of targets.
    pub(super) fn assign(&mut self, to: &Expression, value: Value) -> EvalResult<()> {
        match &to.kind {
            ExpressionKind::Local(index) => {
                let size = value.size();
                self.locals[self.base + usize::from(*index)] = Some(value);
                return self.check_size(size, to.at);
            }
            ExpressionKind::Collection(_) => return self.unpack(&to.parts, &value, to.at),
            _ => {}
        }
        let (variable, path) = self.locate(to)?;
        self.store(variable, &path, value, to.at)
    }

    /// Executes `target += value` and the other augmented assignments.
    pub(super) fn update(
        &mut self,
        to: &Expression,
        operator: Operator,
        by: &Expression,
    ) -> EvalResult<()> {
        let at = to.at;
        let (variable, path) = self.locate(to)?;
        let mut old = match variable {
            ExpressionKind::Global(index) => self.variables[usize::from(*index)].clone(),
            ExpressionKind::Local(index) => {
                let value = self.locals[self.base + usize::from(*index)].clone();
                value.ok_or_else(|| unassigned_error(at))?
            }
            _ => Value::None,
        };
        for key in &path {
            old = item(&old, key, at)?;
        }
        let value = self.evaluate(by)?;
        let new = self.operate(operator, old, value, at)?;
        self.store(variable, &path, new, at)
    }

    /// Returns the variable of an assignment target, and its evaluated subscripts.
    fn locate<'e>(&mut self, to: &'e Expression) -> EvalResult<(&'e ExpressionKind, Vec<Value>)> {
        let Some((variable, path)) = to.as_target() else { return Err(unassigned_error(to.at)) };
        let path =
            path.into_iter().map(|key| self.evaluate(key)).collect::<EvalResult<Vec<_>>>()?;
        Ok((variable, path))
    }

    fn store(
        &mut self,
        variable: &ExpressionKind,
        path: &[Value],
        value: Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        match path.split_last() {
            None => self.modify(variable, &[], at, |old| {
                *old = value;
                Ok(())
            }),
            Some((last, first)) => {
                self.modify(variable, first, at, |container| put(container, last, value, at))
            }
        }
    }

    fn unpack(
        &mut self,
        names: &[Expression],
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        let items = self.items_of(value, at)?;
        let count = names.len();
        let given = items.len();
        if count != given {
            let value = value.to_short_string();
            return Err(diagnostic!(
                at,
                "Cannot unpack {given} values into {count} variables: {value}.",
                "无法把 {given} 个值解包给 {count} 个变量：{value}。"
            )
            .into());
        }
        names.iter().zip(items.iter()).try_for_each(|(name, item)| self.assign(name, item.clone()))
    }

    /// Mutates a variable, or the element of it at `path`.
    fn modify<R>(
        &mut self,
        variable: &ExpressionKind,
        path: &[Value],
        at: SourceLocation,
        change: impl FnOnce(&mut Value) -> EvalResult<R>,
    ) -> EvalResult<R> {
        let index = match variable {
            ExpressionKind::Global(index) => Ok(usize::from(*index)),
            ExpressionKind::Local(index) => Err(self.base + usize::from(*index)),
            _ => return Err(unassigned_error(at)),
        };
        let value = match index {
            Ok(index) => &mut self.variables[index],
            Err(index) => self.locals[index].as_mut().ok_or_else(|| unassigned_error(at))?,
        };
        let before = value.size();
        let result = modify_at(value, path, at, change)?;
        let after = value.size();
        // Collections are copied on write if they are shared. The cost must not depend on whether
        // they are.
        self.spend(1 + before.values.max(after.values) / 8, at)?;
        match index {
            Ok(index) => {
                self.is_dirty |= self.program.disk.contains(&index);
                self.track_memory(before, after, at)?;
            }
            Err(_) => self.check_size(after, at)?,
        }
        Ok(result)
    }

    /// Calls a method.
    pub(super) fn method(
        &mut self,
        method: Method,
        parts: &[Expression],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let arguments = self.evaluate_all(&parts[1..])?;
        let size = arguments.iter().map(|one| one.size().values).sum();
        self.spend(size, at)?;
        if !method.is_mutating() || parts[0].as_target().is_none() {
            let value = self.evaluate(&parts[0])?;
            return self.call_pure_method(&value, method, &arguments, at);
        }
        let (variable, path) = self.locate(&parts[0])?;
        self.modify(variable, &path, at, |value| {
            call_mutating_method(value, method, &arguments, at)
        })
    }

    /// Calls a non-mutating method.
    fn call_pure_method(
        &mut self,
        value: &Value,
        method: Method,
        arguments: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if method.is_mutating() {
            return Err(diagnostic!(
                at,
                "This would modify a temporary value. Assign it to a variable first.",
                "这会修改一个临时值。请先把它存入变量。"
            )
            .into());
        }
        self.spend(value.length().unwrap_or(0) as u32, at)?;
        match (value, method, arguments) {
            (Value::Dict(entries), Method::Get, [key, other @ ..]) => {
                let found = find_dict_entry(entries, key).ok().map(|index| &entries[index].1);
                Ok(found.or(other.first()).cloned().unwrap_or(Value::None))
            }
            (Value::Dict(entries), Method::Keys, _) => {
                Ok(Value::list(entries.iter().map(|(key, _)| key.clone()).collect()))
            }
            (Value::Dict(entries), Method::Values, _) => {
                Ok(Value::list(entries.iter().map(|(_, value)| value.clone()).collect()))
            }
            (Value::Dict(entries), Method::Items, _) => {
                let pair =
                    |(key, value): &(Value, Value)| Value::tuple(vec![key.clone(), value.clone()]);
                Ok(Value::list(entries.iter().map(pair).collect()))
            }
            (Value::List(items) | Value::Tuple(items), Method::Count, [item]) => {
                self.spend(value.size().values, at)?;
                Ok(Value::Int(items.iter().filter(|one| *one == item).count() as i64))
            }
            _ => Err(unsupported_method_error(value, method, at)),
        }
    }
}

/// Mutates the element of `value` at `path`.
fn modify_at<R>(
    value: &mut Value,
    path: &[Value],
    at: SourceLocation,
    change: impl FnOnce(&mut Value) -> EvalResult<R>,
) -> EvalResult<R> {
    let Some((key, rest)) = path.split_first() else { return change(value) };
    match value {
        Value::Dict(entries) => match find_dict_entry(entries, key) {
            Ok(index) => Arc::make_mut(entries)
                .modify_items(|all| modify_at(&mut all[index].1, rest, at, change)),
            Err(_) => Err(missing_key_error(key, at)),
        },
        Value::List(items) => {
            let index = list_index(items.len(), key, at)?;
            Arc::make_mut(items).modify_items(|all| modify_at(&mut all[index], rest, at, change))
        }
        other => Err(immutable_error(other, at)),
    }
}

/// Executes `container[key] = value`.
fn put(container: &mut Value, key: &Value, value: Value, at: SourceLocation) -> EvalResult<()> {
    match container {
        Value::Dict(entries) => {
            let index = find_dict_entry(entries, key);
            Arc::make_mut(entries).modify_items(|all| match index {
                Ok(index) => all[index].1 = value,
                Err(index) => all.insert(index, (key.clone(), value)),
            });
            Ok(())
        }
        Value::List(items) => {
            let index = list_index(items.len(), key, at)?;
            Arc::make_mut(items).modify_items(|all| all[index] = value);
            Ok(())
        }
        other => Err(immutable_error(other, at)),
    }
}

fn immutable_error(value: &Value, at: SourceLocation) -> super::EvalStop {
    diagnostic!(
        at,
        "This is {kind}, which does not support item assignment.",
        "这是{kind}，不支持给元素赋值。",
        kind = value.kind()
    )
    .into()
}

fn missing_key_error(key: &Value, at: SourceLocation) -> super::EvalStop {
    let key = key.to_short_string();
    diagnostic!(
        at,
        "The key {key} is missing. Check first, as in `if key in votes:`, or write `votes.get(key, 0)`.",
        "键 {key} 不存在。请先判断，例如 `if key in votes:`，或者写 `votes.get(key, 0)`。"
    )
    .into()
}

/// Converts a key to a list index. Negative keys count from the end.
fn list_index(length: usize, key: &Value, at: SourceLocation) -> EvalResult<usize> {
    let Value::Int(key) = key else {
        return Err(diagnostic!(
            at,
            "A list index must be a number, but this is {kind}.",
            "列表索引必须是整数，而这是{kind}。",
            kind = key.kind()
        )
        .into());
    };
    let length = length as i64;
    let index = if *key < 0 { key.saturating_add(length) } else { *key };
    if (0..length).contains(&index) {
        return Ok(index as usize);
    }
    if length == 0 {
        return Err(diagnostic!(
            at,
            "Index {key} is out of range: there are no items yet.",
            "索引 {key} 越界：还没有任何元素。"
        )
        .into());
    }
    let last = length - 1;
    Err(diagnostic!(
        at,
        "Index {key} is out of range: indices run from 0 to {last}.",
        "索引 {key} 越界：索引范围是 0 到 {last}。"
    )
    .into())
}

/// Evaluates the subscript `value[key]`.
pub(super) fn item(value: &Value, key: &Value, at: SourceLocation) -> EvalResult<Value> {
    match value {
        Value::List(items) | Value::Tuple(items) => {
            Ok(items[list_index(items.len(), key, at)?].clone())
        }
        Value::Dict(entries) => match find_dict_entry(entries, key) {
            Ok(index) => Ok(entries[index].1.clone()),
            Err(_) => Err(missing_key_error(key, at)),
        },
        Value::None => Err(diagnostic!(
            at,
            "This is None: it has no value yet and cannot be indexed.",
            "这是 None：它还没有值，不能按索引取值。"
        )
        .into()),
        other => Err(diagnostic!(
            at,
            "This is {kind}, which cannot be indexed.",
            "这是{kind}，不能按索引取值。",
            kind = other.kind()
        )
        .into()),
    }
}

/// Calls a mutating method.
fn call_mutating_method(
    value: &mut Value,
    method: Method,
    arguments: &[Value],
    at: SourceLocation,
) -> EvalResult<Value> {
    match (&mut *value, method, arguments) {
        (Value::List(items), Method::Append, [item]) => {
            Arc::make_mut(items).modify_items(|all| all.push(item.clone()));
        }
        (Value::Set(items), Method::Add, [item]) => {
            if let Err(index) = items.binary_search(item) {
                Arc::make_mut(items).modify_items(|all| all.insert(index, item.clone()));
            }
        }
        (Value::Set(items), Method::Discard, [item]) => {
            if let Ok(index) = items.binary_search(item) {
                Arc::make_mut(items).modify_items(|all| all.remove(index));
            }
        }
        (Value::Set(items) | Value::List(items), Method::Remove, [item]) => {
            let index = items
                .iter()
                .position(|one| one == item)
                .ok_or_else(|| missing_item_error(item, at))?;
            Arc::make_mut(items).modify_items(|all| all.remove(index));
        }
        (Value::List(items), Method::Pop, [] | [_]) => {
            let index = list_index(items.len(), arguments.first().unwrap_or(&Value::Int(-1)), at)?;
            return Ok(Arc::make_mut(items).modify_items(|all| all.remove(index)));
        }
        (Value::Dict(entries), Method::Pop, [key, other @ ..]) => {
            return match (find_dict_entry(entries, key), other.first()) {
                (Ok(index), _) => {
                    Ok(Arc::make_mut(entries).modify_items(|all| all.remove(index)).1)
                }
                (Err(_), Some(other)) => Ok(other.clone()),
                (Err(_), None) => Err(missing_key_error(key, at)),
            };
        }
        _ => return Err(unsupported_method_error(value, method, at)),
    }
    Ok(Value::None)
}

fn missing_item_error(item: &Value, at: SourceLocation) -> super::EvalStop {
    let item = item.to_short_string();
    diagnostic!(
        at,
        "Cannot remove {item}: there is no such item. Check first, or use `.discard(...)` for a set.",
        "里面没有 {item}，无法删除。如果可能出现这种情况，集合请用 `.discard(...)`，或者先判断。"
    )
    .into()
}

/// Returns the error for a method that the value's type does not have.
fn unsupported_method_error(value: &Value, method: Method, at: SourceLocation) -> super::EvalStop {
    let name = Method::ALL.iter().find(|(_, known, ..)| *known == method).map_or("", |one| one.0);
    match (value, method) {
        (Value::Dict(entries), Method::Add | Method::Append) if entries.is_empty() => diagnostic!(
            at,
            "This is a dict: `{{}}` is an empty dict. An empty set is `set()`, an empty list `[]`.",
            "这是字典：`{{}}` 是空字典。空集合写作 `set()`，空列表写作 `[]`。"
        ),
        (Value::List(_), Method::Add) => diagnostic!(
            at,
            "A list has no `.add`. It has `.append`.",
            "列表没有 `.add`，请用 `.append`。"
        ),
        (Value::Set(_), Method::Append) => diagnostic!(
            at,
            "A set has no `.append`. It has `.add`.",
            "集合没有 `.append`，请用 `.add`。"
        ),
        (Value::None, _) => {
            diagnostic!(at, "This is None: it has no value yet.", "这是 None：它还没有值。")
        }
        _ => diagnostic!(
            at,
            "`.{name}` does not work with {kind}.",
            "`.{name}` 不能用于{kind}。",
            kind = value.kind()
        ),
    }
    .into()
}
