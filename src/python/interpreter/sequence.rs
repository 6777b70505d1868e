//! The built-in functions on sequences. Where Python returns an iterator, they return a list.

use super::call::Arguments;
use super::effect::nothing_to_choose_error;
use super::iterator::zip_of;
use super::operation::{calculate, number, range_length};
use super::{EvalResult, Interpreter, MAX_MEMORY};
use crate::ast::{Collection, Operator};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::check_order;
use crate::library::Builtin;
use crate::value::{Items, Measure, Value};
use std::sync::Arc;

type Sequence = Arc<Items<Value>>;

impl Interpreter<'_> {
    #[inline(never)]
    pub(super) fn sequence_builtin(
        &mut self,
        builtin: Builtin,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let all = &arguments.positional[..];
        let list = match builtin {
            Builtin::Range => return self.range(all, at),
            Builtin::Zip => self.zip(all, at)?.into_iter().map(Value::tuple).collect(),
            Builtin::Chain => self.sequences(all, at)?.iter().flat_map(|it| it.to_vec()).collect(),
            Builtin::Product => {
                let pools = self.sequences(all, at)?;
                let times = arguments.keyword("repeat").map_or(Ok(1), |it| self.integer(it, at))?;
                let length =
                    usize::try_from(times).unwrap_or(usize::MAX).saturating_mul(pools.len());
                self.spend_each(length, at)?;
                let pools: Vec<Sequence> = pools.into_iter().cycle().take(length).collect();
                self.selections(builtin, &pools, at)?
            }
            // Without a start, only numbers can be added.
            Builtin::Sum | Builtin::Any | Builtin::All if arguments.get(1, "start").is_none() => {
                let items = self.unordered_items_of(&all[0], at)?;
                return self.over_items(builtin, &items, arguments, at);
            }
            _ => {
                let items = self.items_of(&all[0], at)?;
                return self.over_items(builtin, &items, arguments, at);
            }
        };
        self.collect(Collection::List, list, at)
    }

    /// Calls a function of one sequence, whose `items` are those of the first argument.
    fn over_items(
        &mut self,
        builtin: Builtin,
        items: &Sequence,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let second = arguments.get(1, "start");
        let list = match builtin {
            Builtin::Any => return Ok(Value::Bool(items.iter().any(Value::is_true))),
            Builtin::All => return Ok(Value::Bool(items.iter().all(Value::is_true))),
            Builtin::Sum => {
                let add = |sum, item| self.operate(Operator::Plus, &sum, item, at);
                return items.iter().try_fold(second.cloned().unwrap_or(Value::Int(0)), add);
            }
            Builtin::Next => {
                let Some(item) = items.first().or(second) else {
                    return fail!(
                        at,
                        "`next` found no item. Give it a default: `next((...), None)`.",
                        "`next` 没有找到元素。请给出默认值：`next((...), None)`。"
                    );
                };
                return Ok(item.clone());
            }
            Builtin::FromKeys => {
                let value = second.unwrap_or(&Value::None);
                return self.dict(items.iter().map(|it| (it.clone(), value.clone())).collect(), at);
            }
            Builtin::Reversed => items.iter().rev().cloned().collect(),
            Builtin::Enumerate => {
                let start = second.map_or(Ok(0), |it| self.integer(it, at))?;
                calculate(Operator::Plus, start, items.len() as i64, at)?;
                let index = |nth: usize| Value::Int(start + nth as i64);
                let pair = |(nth, item): (_, &Value)| Value::tuple(vec![index(nth), item.clone()]);
                items.iter().enumerate().map(pair).collect()
            }
            Builtin::Combinations | Builtin::Permutations => {
                let count = second.filter(|it| **it != Value::None);
                let count = count.map_or(Ok(items.len() as i64), |it| self.integer(it, at))?;
                match usize::try_from(count).ok().filter(|count| *count <= items.len()) {
                    Some(count) => self.selections(builtin, &vec![items.clone(); count], at)?,
                    None => Vec::new(),
                }
            }
            _ => items.to_vec(),
        };
        self.collect(Collection::List, list, at)
    }

    /// Returns the tuples of `product`, `combinations` or `permutations`, with one item of each pool.
    fn selections(
        &mut self,
        builtin: Builtin,
        pools: &[Sequence],
        at: SourceLocation,
    ) -> EvalResult<Vec<Value>> {
        let mut prefixes: Vec<Vec<usize>> = vec![Vec::new()];
        for (length, pool) in pools.iter().enumerate() {
            let candidates = prefixes.len().saturating_mul(pool.len());
            self.spend_each(candidates.saturating_mul(length + 1), at)?;
            let mut longer = Vec::new();
            for prefix in &prefixes {
                let is_allowed = |index: &usize| match builtin {
                    Builtin::Combinations => prefix.last() < Some(index),
                    Builtin::Permutations => !prefix.contains(index),
                    _ => true,
                };
                let indexes = (0..pool.len()).filter(is_allowed);
                longer.extend(indexes.map(|index| [&prefix[..], &[index]].concat()));
            }
            prefixes = longer;
        }
        let tuple = |indexes: &Vec<usize>| {
            Value::tuple(indexes.iter().zip(pools).map(|(index, it)| it[*index].clone()).collect())
        };
        Ok(prefixes.iter().map(tuple).collect())
    }

    fn sequences(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<Vec<Sequence>> {
        all.iter().map(|one| self.items_of(one, at)).collect()
    }

    fn zip(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<Vec<Vec<Value>>> {
        let all = self.sequences(all, at)?;
        let length = all.iter().map(|items| items.len()).min().unwrap_or(0);
        Ok((0..length).map(|index| all.iter().map(|it| it[index].clone()).collect()).collect())
    }

    /// Converts any collection or string to a collection of the given kind.
    pub(super) fn convert(
        &mut self,
        kind: Collection,
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let items = match kind {
            Collection::Set => self.unordered_items_of(value, at)?,
            _ => self.items_of(value, at)?,
        };
        self.collect(kind, items.to_vec(), at)
    }

    pub(super) fn range(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<Value> {
        let bounds: Option<Vec<i64>> = all.iter().map(number).collect();
        let (from, to, step) = match bounds.as_deref() {
            Some(&[to]) => (0, to, 1),
            Some(&[from, to]) => (from, to, 1),
            Some(&[from, to, step]) => (from, to, step),
            _ => {
                return fail!(
                    at,
                    "`range` takes numbers: `range(3)` is 0, 1, 2.",
                    "`range` 的参数必须是整数：`range(3)` 就是 0、1、2。"
                );
            }
        };
        // A range too large for memory exhausts the operation budget, so it is reported as taking
        // too long.
        let length = range_length(from, to, step, at)?;
        self.spend(if length < MAX_MEMORY.into() { length as u32 } else { u32::MAX }, at)?;
        let item = |nth: i64| Value::Int(from.wrapping_add(nth.wrapping_mul(step)));
        self.collect(Collection::List, (0..length as i64).map(item).collect(), at)
    }

    pub(super) fn min_or_max(
        &mut self,
        builtin: Builtin,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mut traversal = None;
        let options = match &arguments.positional[..] {
            [set @ Value::Set(_)] => {
                let items;
                (items, traversal) = self.traverse(set, at)?;
                Value::list(items.to_vec())
            }
            [one] => self.checked_iterator(one, at)?,
            all => Value::list(all.to_vec()),
        };

        // The best item so far, after its key. Among equal keys, the first one wins.
        let mut best: Option<[Value; 2]> = None;
        let mut is_tied = false;
        let mut position = 0;
        while let Some(mut item) = self.item_of(&options, position, at)? {
            position += 1;
            let mark = self.mark();
            let key = self.key_of(&item, arguments, at)?;
            self.refresh(&mut item, mark, at)?;

            if let Some(best) = &mut best {
                self.refresh_all(best, mark, at)?;
                let (low, high) =
                    if builtin == Builtin::Max { (&best[0], &key) } else { (&key, &best[0]) };
                check_order(low, high);
                let order = low.cmp(high);
                is_tied = order.is_eq() || is_tied && order.is_gt();
                if order.is_ge() {
                    continue;
                }
            }
            best = Some([key, item]);
        }

        if traversal.is_some_and(|it| is_tied || !self.has_left_no_trace(it)) {
            self.note_order(traversal);
        }

        let found = best.map(|[_, item]| item).or_else(|| arguments.keyword("default").cloned());
        found.ok_or_else(|| nothing_to_choose_error(at))
    }

    /// Sorts the items of `value` by the `key` and `reverse` among the arguments.
    pub(super) fn sorted(
        &mut self,
        value: &Value,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mark = self.mark();
        // Only a key can make two items of a set tie.
        let (items, traversal) = match arguments.keyword("key") {
            Some(_) => self.traverse(value, at)?,
            None => (self.unordered_items_of(value, at)?, None),
        };
        let mut items = items.to_vec();
        let mut keys = Vec::with_capacity(items.len());
        for item in &mut items {
            self.refresh(item, mark, at)?;
            keys.push(self.key_of(item, arguments, at)?);
        }
        self.refresh_all(&mut keys, mark, at)?;
        self.refresh_all(&mut items, mark, at)?;

        let has_tie = || Value::set(keys.clone()).length() != Some(keys.len());
        if traversal.is_some_and(|it| has_tie() || !self.has_left_no_trace(it)) {
            self.note_order(traversal);
        }

        let is_reversed = arguments.keyword("reverse").is_some_and(Value::is_true);
        let list = Value::list(sort_by_key(keys.into_iter().zip(items).collect(), is_reversed));
        self.check_size(list.size(), at).map(|()| list)
    }

    /// Returns the `key=` of an item, or the item without such an argument. Charges for comparing it.
    fn key_of(
        &mut self,
        item: &Value,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let key = match arguments.keyword("key") {
            None | Some(Value::None) => item.clone(),
            Some(function) => self.call_value(function, vec![item.clone()].into(), at)?,
        };
        self.spend(key.size().values, at).map(|()| key)
    }

    /// Implements `reduce`.
    pub(super) fn reduce(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<Value> {
        let iterator = self.checked_iterator(&all[1], at)?;
        let mut result = all.get(2).cloned();
        let mut position = 0;
        while let Some(item) = self.item_of(&iterator, position, at)? {
            result = Some(match result {
                Some(result) => self.call_value(&all[0], vec![result, item].into(), at)?,
                None => item,
            });
            position += 1;
        }
        result.ok_or_else(|| nothing_to_choose_error(at))
    }

    /// Implements `map` and `filter`.
    pub(super) fn apply(
        &mut self,
        builtin: Builtin,
        all: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mark = self.mark();
        let (function, sequences) = (&all[0], &all[1..]);
        let iterators = sequences.iter().map(|it| self.checked_iterator(it, at));
        let rows = zip_of(iterators.collect::<EvalResult<_>>()?);

        let mut list = Vec::new();
        let mut position = 0;
        while let Some(Value::Tuple(row)) = self.item_of(&rows, position, at)? {
            let result = match (builtin, function) {
                (Builtin::Filter, Value::None) => row[0].clone(),
                _ => self.call_value(function, row.to_vec().into(), at)?,
            };
            if builtin == Builtin::Map {
                list.push(result);
            } else if result.is_true() {
                list.push(row[0].clone());
            }
            position += 1;
        }

        self.refresh_all(&mut list, mark, at)?;
        self.collect(Collection::List, list, at)
    }
}

/// Sorts pairs of a key and an item by key, stably, and returns the items.
pub(super) fn sort_by_key(mut pairs: Vec<(Value, Value)>, is_reversed: bool) -> Vec<Value> {
    pairs.sort_by(|(a, _), (b, _)| if is_reversed { b.cmp(a) } else { a.cmp(b) });
    pairs.array_windows().for_each(|[a, b]| check_order(&a.0, &b.0));
    pairs.into_iter().map(|(_, item)| item).collect()
}
