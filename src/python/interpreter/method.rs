//! The methods of lists, sets and dicts.

use super::assign::{put, remove};
use super::call::Arguments;
use super::operation::{entry, number};
use super::{EvalResult, EvalStop, Interpreter};
use crate::ast::{Collection, Expression, Operator};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::library::{Builtin, Method};
use crate::value::{Identity, Items, Measure, Value, find_dict_entry, total_size};
use std::sync::Arc;

impl Interpreter<'_> {
    /// Evaluates a method call.
    pub(super) fn method(&mut self, method: Method, call: &Expression) -> EvalResult<Value> {
        // The receiver is the first argument, as in `set.union(*groups)`.
        let mut arguments = self.arguments(&call.parts)?;
        let is_empty = arguments.positional.is_empty();
        let receiver = if is_empty { Value::None } else { arguments.positional.remove(0) };

        if method.is_mutating() {
            self.mutate(receiver, method, &arguments, call.at)
        } else {
            self.call_method(&receiver, method, &arguments, call.at)
        }
    }

    /// Calls a mutating method.
    fn mutate(
        &mut self,
        receiver: Value,
        method: Method,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        use Method::{
            DifferenceUpdate, Extend, IntersectionUpdate, Sort, SymmetricDifferenceUpdate, Update,
        };
        arguments.check(method.signature(), at)?;
        self.spend(total_size(&arguments.positional), at)?;

        if let (Value::Set(items), Method::Pop, []) = (&receiver, method, &arguments.positional[..])
        {
            let first = items.get(self.set_order.orders.pick(items.len(), at.line)).cloned();
            let first = first.ok_or_else(|| empty_error(at))?;
            let removed = std::slice::from_ref(&first);
            self.change(receiver, at, |it| mutate_in_place(it, Method::Discard, removed, at))?;
            return Ok(first);
        }

        if let Value::List(items) = &receiver
            && method.is_function()
        {
            return self.change_heap(&receiver, items, method, &arguments.positional, at);
        }

        let combines = matches!(
            method,
            Extend | Update | DifferenceUpdate | IntersectionUpdate | SymmetricDifferenceUpdate
        );
        if method != Sort && !combines {
            let arguments = &arguments.positional;
            return self.change(receiver, at, |it| mutate_in_place(it, method, arguments, at));
        }

        let new = self.rebuild(&receiver, method, arguments, at)?;
        self.overwrite(&receiver, new, at).map(|()| Value::None)
    }

    /// Returns the new value of the receiver of a method that may change all its items.
    fn rebuild(
        &mut self,
        old: &Value,
        method: Method,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let all = &arguments.positional[..];
        match (old, method) {
            (Value::List(_), Method::Extend) => {
                let more = Value::List(self.items_of(&all[0], at)?);
                self.operate(Operator::Plus, old, &more, at)
            }
            (Value::List(_), Method::Sort) => self.sorted(old, arguments, at),
            (Value::Set(_), _) if let Some(operator) = set_operator(method) => {
                self.fold_sets(old, operator, all, at)
            }
            (Value::Dict(_), Method::Update) => self.update_dict(old.clone(), arguments, at),
            _ => Err(unsupported_method_error(old, method, at)),
        }
    }

    /// Adds the positional and keyword arguments of `dict(...)` or `.update(...)` to a dict.
    pub(super) fn update_dict(
        &mut self,
        mut dict: Value,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let named =
            arguments.keywords.iter().map(|(key, it)| (Value::Text(key.clone()), it.clone()));
        let named = Value::dict(named.collect());
        for other in arguments.positional.iter().chain(named.is_true().then_some(&named)) {
            dict = self.merge(&dict, other, at)?;
        }
        Ok(dict)
    }

    /// Returns `dict` with the entries of `other`, which is a dict or has pairs. A `Counter` adds
    /// up the counts of a dict, and counts the items of any other collection.
    pub(super) fn merge(
        &mut self,
        dict: &Value,
        other: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let Value::Dict(entries) = dict else { return Ok(Value::None) };
        self.spend(dict.size().values.saturating_add(other.size().values), at)?;
        let more: Vec<(Value, Value)> = match other {
            Value::Dict(more) => more.in_order().cloned().collect(),
            Value::None if dict.is_counter() => Vec::new(),
            _ if dict.is_counter() => {
                self.items_of(other, at)?.iter().map(|it| (it.clone(), Value::Int(1))).collect()
            }
            _ => {
                let pairs = self.items_of(other, at)?;
                pairs.iter().map(|it| entry(it, at)).collect::<EvalResult<_>>()?
            }
        };

        if dict.is_counter() {
            let mut counts = Items::clone(entries);
            for (key, count) in more {
                self.spend_each(1 + counts.len() / 8, at)?;
                let sum = match find_dict_entry(&counts, &key) {
                    Ok(index) => self.operate(Operator::Plus, &counts[index].1, &count, at)?,
                    Err(_) => count,
                };
                counts.insert(&key, sum);
            }
            return Ok(Value::Dict(Arc::new(counts.into_object())));
        }

        let merged = Value::dict(entries.in_order().cloned().chain(more).collect());
        Ok(match entries.missing() {
            Some(missing) => merged.with_missing(missing.clone()),
            None => merged,
        })
    }

    /// Applies a set operator to `set` and to each of `others`, which may be any collections.
    fn fold_sets(
        &mut self,
        set: &Value,
        operator: Operator,
        others: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        others.iter().try_fold(set.shallow_copy(), |set, other| {
            let other = self.convert(Collection::Set, other, at)?;
            self.operate(operator, &set, &other, at)
        })
    }

    /// Calls a method that does not mutate.
    #[inline(never)]
    pub(super) fn call_method(
        &mut self,
        value: &Value,
        method: Method,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        arguments.check(method.signature(), at)?;
        let all = &arguments.positional[..];
        self.spend(total_size(all), at)?;
        if let (Value::Dict(entries), Method::Get) = (value, method) {
            let found = find_dict_entry(entries, &all[0]).ok().map(|index| &entries[index].1);
            return Ok(found.or(all.get(1)).cloned().unwrap_or(Value::None));
        }
        self.spend_each(value.length().unwrap_or(0), at)?;
        let pair = |(key, value): &(Value, Value)| Value::tuple(vec![key.clone(), value.clone()]);
        Ok(match (value.plain(), method) {
            (_, Method::ReplaceFields) => {
                self.convert_record(Builtin::Replace, value, arguments, at)?
            }
            (_, Method::AsDict) => self.convert_record(Builtin::AsDict, value, arguments, at)?,
            (Value::Text(text), _) => self.text_method(text, method, arguments, at)?,
            (Value::Set(_), Method::Copy) => value.shallow_copy(),
            (Value::List(_) | Value::Dict(_), Method::Copy) => {
                value.clone().with_identity(Some(Identity::new()))
            }
            (Value::Dict(entries), Method::Keys) => {
                Value::list(entries.in_order().map(|(key, _)| key.clone()).collect())
            }
            (Value::Dict(entries), Method::Values) => {
                Value::list(entries.in_order().map(|(_, value)| value.clone()).collect())
            }
            (Value::Dict(entries), Method::Items) => {
                Value::list(entries.in_order().map(pair).collect())
            }
            (Value::Dict(entries), Method::MostCommon) if value.is_counter() => {
                self.spend(value.size().values, at)?;
                let counted = entries.in_order().map(|it| (it.1.clone(), pair(it))).collect();
                let count = all.first().filter(|it| **it != Value::None);
                let count = count.map_or(Ok(i64::MAX), |it| self.integer(it, at))?;
                let mut pairs = super::sequence::sort_by_key(counted, true);
                pairs.truncate(count.clamp(0, pairs.len() as i64) as usize);
                Value::list(pairs)
            }
            (Value::Dict(entries), Method::Total) if value.is_counter() => {
                let add = |sum, (_, it): &(_, Value)| self.operate(Operator::Plus, &sum, it, at);
                entries.iter().try_fold(Value::Int(0), add)?
            }
            (Value::List(items) | Value::Tuple(items), Method::Count) => {
                self.spend(value.size().values, at)?;
                Value::Int(items.iter().filter(|one| one.is_same_key(&all[0])).count() as i64)
            }
            (Value::List(items) | Value::Tuple(items), Method::Index) => {
                self.spend(value.size().values, at)?;
                let start = all.get(1).map_or(Ok(0), |it| self.integer(it, at))?;
                let start = clamp_index(start, items.len());
                let index = items[start..].iter().position(|one| one.is_same_key(&all[0]));
                Value::Int((start + index.ok_or_else(|| not_found_error(&all[0], at))?) as i64)
            }
            // The keys and the items of a dict are lists here.
            (Value::List(_), Method::IsDisjoint) => {
                let set = self.convert(Collection::Set, value, at)?;
                self.call_method(&set, method, arguments, at)?
            }
            (Value::Set(_), _) if let Some(operator) = set_operator(method) => {
                let result = self.fold_sets(value, operator, all, at)?;
                if method == Method::IsDisjoint { Value::Bool(!result.is_true()) } else { result }
            }
            (_, Method::BitLength) if let Some(number) = number(value) => {
                Value::Int((64 - number.unsigned_abs().leading_zeros()).into())
            }
            _ => return Err(unsupported_method_error(value, method, at)),
        })
    }
}

/// Returns the operator that a method of a set applies.
fn set_operator(method: Method) -> Option<Operator> {
    Some(match method {
        Method::Union | Method::Update => Operator::Union,
        Method::Intersection | Method::IntersectionUpdate | Method::IsDisjoint => {
            Operator::Intersection
        }
        Method::Difference | Method::DifferenceUpdate => Operator::Minus,
        Method::SymmetricDifference | Method::SymmetricDifferenceUpdate => Operator::Xor,
        Method::IsSubset => Operator::LessOrEqual,
        Method::IsSuperset => Operator::GreaterOrEqual,
        _ => return None,
    })
}

/// Resolves an index that counts from the end if negative, and clamps it to `0..=length`.
pub(super) fn clamp_index(index: i64, length: usize) -> usize {
    let length = length as i64;
    (if index < 0 { index + length } else { index }).clamp(0, length) as usize
}

/// Calls a mutating method that needs neither callbacks nor iteration.
fn mutate_in_place(
    value: &mut Value,
    method: Method,
    arguments: &[Value],
    at: SourceLocation,
) -> EvalResult<Value> {
    match (&mut *value, method, arguments) {
        (Value::List(items), Method::Append, [item]) => {
            Arc::make_mut(items).modify_items(|all| all.push(item.clone()));
        }
        (Value::List(items), Method::AppendLeft, [item]) => {
            Arc::make_mut(items).modify_items(|all| all.insert(0, item.clone()));
        }
        (Value::List(items), Method::Insert, [index, item]) if number(index).is_some() => {
            let index = clamp_index(number(index).unwrap_or(0), items.len());
            Arc::make_mut(items).modify_items(|all| all.insert(index, item.clone()));
        }
        (Value::List(items), Method::Reverse, _) => {
            Arc::make_mut(items).modify_items(|all| all.reverse());
        }
        (Value::List(items) | Value::Set(items), Method::Clear, _) => {
            Arc::make_mut(items).modify_items(Vec::clear);
        }
        (Value::Dict(entries), Method::Clear, _) => Arc::make_mut(entries).clear(),
        (Value::Set(items), Method::Add, [item]) => {
            if let Err(index) = items.binary_search(item) {
                let item = item.clone().into_key();
                Arc::make_mut(items).modify_items(|all| all.insert(index, item));
            }
        }
        (Value::Set(items), Method::Discard, [item]) => {
            if let Ok(index) = items.binary_search(item) {
                Arc::make_mut(items).modify_items(|all| all.remove(index));
            }
        }
        (Value::Set(items) | Value::List(items), Method::Remove, [item]) => {
            let found = items.iter().position(|one| one.is_same_key(item));
            let index = found.ok_or_else(|| missing_item_error(item, at))?;
            Arc::make_mut(items).modify_items(|all| all.remove(index));
        }
        (Value::List(_), Method::Pop, []) => return remove(value, &Value::Int(-1), at),
        (Value::List(_), Method::PopLeft, _) => return remove(value, &Value::Int(0), at),
        (Value::Dict(entries), Method::Pop, [key, default]) => {
            let is_present = find_dict_entry(entries, key).is_ok();
            return if is_present { remove(value, key, at) } else { Ok(default.clone()) };
        }
        (Value::List(_) | Value::Dict(_), Method::Pop, [key]) => return remove(value, key, at),
        (Value::Dict(entries), Method::PopItem, _) => {
            let last = entries.len().checked_sub(1).ok_or_else(|| empty_error(at))?;
            let index = entries.index_of_nth(last);
            let (key, value) = Arc::make_mut(entries).remove(index);
            return Ok(Value::tuple(vec![key, value]));
        }
        (Value::Dict(entries), Method::SetDefault, [key, default @ ..]) => {
            if let Ok(index) = find_dict_entry(entries, key) {
                return Ok(entries[index].1.clone());
            }
            let default = default.first().cloned().unwrap_or(Value::None);
            return put(value, key, default.clone(), at).map(|()| default);
        }
        _ => return Err(unsupported_method_error(value, method, at)),
    }
    Ok(Value::None)
}

pub(super) fn empty_error(at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "There is nothing to remove. Check first, as in `if waiting:`.",
        "没有可以取出的元素。请先判断，例如 `if waiting:`。"
    )
    .into()
}

pub(super) fn not_found_error(item: &Value, at: SourceLocation) -> EvalStop {
    let item = item.to_short_string();
    diagnostic!(
        at,
        "{item} was not found. Check first, as in `if item in items:`.",
        "找不到 {item}。请先判断，例如 `if item in items:`。"
    )
    .into()
}

fn missing_item_error(item: &Value, at: SourceLocation) -> EvalStop {
    let item = item.to_short_string();
    diagnostic!(
        at,
        "Cannot remove {item}: there is no such item. Check first, or use `.discard(...)` for a set.",
        "无法删除 {item}：没有这个元素。请先判断；如果是集合，也可以用 `.discard(...)`。"
    )
    .into()
}

/// Returns the error for a method that the value's type does not have.
pub(super) fn unsupported_method_error(
    value: &Value,
    method: Method,
    at: SourceLocation,
) -> EvalStop {
    let name = method.signature().name;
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
