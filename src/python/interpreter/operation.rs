//! Operators, slices and collection construction.

use super::assign::index_number;
use super::text::character;
use super::{EvalResult, EvalStop, Interpreter, MAX_MEMORY};
use crate::ast::{Collection, Expression, ExpressionKind, Operator};
use crate::class::ClassKind;
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::differences::runtime::check_order;
use crate::value::{Items, Measure, Missing, Size, Value, find_dict_entry, text_size, total_size};
use std::sync::Arc;

impl Interpreter<'_> {
    pub(super) fn operate(
        &mut self,
        operator: Operator,
        left: &Value,
        right: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if let (Some(a), Some(b)) = (number(left), number(right)) {
            let value = self.calculate(operator, a, b, at)?;
            let is_logical = matches!((left, right), (Value::Bool(_), Value::Bool(_)))
                && matches!(operator, Operator::Union | Operator::Intersection | Operator::Xor);
            return Ok(if is_logical { Value::Bool(value.is_true()) } else { value });
        }
        self.spend(left.size().values.min(right.size().values), at)?;
        match operator {
            Operator::Equal => Ok(Value::Bool(left.equals(right))),
            Operator::NotEqual => Ok(Value::Bool(!left.equals(right))),
            Operator::In => self.contains(right, left, at).map(Value::Bool),
            Operator::NotIn => self.contains(right, left, at).map(|is| Value::Bool(!is)),
            _ => self.combine(operator, left.plain(), right.plain(), at),
        }
    }

    /// Applies an operator to two numbers, and records the dividend of a remainder or a bit mask.
    #[inline]
    pub(super) fn calculate(
        &mut self,
        operator: Operator,
        left: i64,
        right: i64,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if matches!(operator, Operator::Remainder | Operator::Intersection) {
            self.dividends = self.dividends.wrapping_mul(31).wrapping_add_signed(left);
        }
        calculate(operator, left, right, at)
    }

    fn contains(&mut self, all: &Value, item: &Value, at: SourceLocation) -> EvalResult<bool> {
        match (all.plain(), item.plain()) {
            (Value::Set(items), _) => Ok(items.binary_search(item).is_ok()),
            (Value::Dict(entries), _) if !all.is_process() => {
                Ok(find_dict_entry(entries, item).is_ok())
            }
            (Value::List(items) | Value::Tuple(items), _) => {
                self.spend(all.size().values, at)?;
                Ok(items.iter().any(|it| it.is_same_key(item)))
            }
            (Value::Text(text), Value::Text(part)) => {
                self.spend_each(text.len(), at)?;
                Ok(text.contains(&**part))
            }
            (Value::Function(_), _) if let Some(members) = all.items() => {
                self.spend_each(members.len(), at)?;
                Ok(members.contains(item))
            }
            (Value::Text(_), _) => Err(operand_type_error(all, item, at)),
            _ => fail!(
                at,
                "This is {kind}, which does not support `in`.",
                "这是{kind}，不支持 `in`。",
                kind = all.kind()
            ),
        }
    }

    /// Applies an operator to operands of which at least one is not a number.
    #[inline(never)]
    fn combine(
        &mut self,
        operator: Operator,
        left: &Value,
        right: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        use Operator::{
            Greater, GreaterOrEqual, Intersection, Less, LessOrEqual, Minus, Plus, Remainder,
            Times, Union, Xor,
        };
        // Sets and dicts compare their items, and sequences only copy them.
        let cost = |value: &Value| match value {
            Value::List(items) | Value::Tuple(items) => items.len() as u32,
            Value::Set(items) => (items.len() as u32).max(value.size().values / 8),
            Value::Text(_) | Value::Dict(_) => value.size().values,
            _ => 0,
        };
        self.spend(cost(left).saturating_add(cost(right)), at)?;
        let value = match (left, operator, right) {
            _ if left.is_counter() && right.is_counter() => self
                .combine_counters(operator, left, right, at)?
                .ok_or_else(|| operand_type_error(left, right, at))?,
            // The parser writes `+counts` as `0 + counts`.
            (Value::Int(0), Plus | Minus, _) if right.is_counter() => {
                let empty = Value::dict(Vec::new()).with_missing(Missing::Counter);
                self.combine(operator, &empty, right, at)?
            }
            (Value::List(a), Plus, Value::List(b)) => Value::list([&a[..], &b[..]].concat()),
            (Value::Tuple(a), Plus, Value::Tuple(b)) => Value::tuple([&a[..], &b[..]].concat()),
            (Value::Text(a), Plus, Value::Text(b)) => Value::text(&[&a[..], &b[..]].concat()),
            (Value::List(_) | Value::Tuple(_) | Value::Text(_), Times, _) => {
                self.repeat(left, right, at)?
            }
            (_, Times, Value::List(_) | Value::Tuple(_) | Value::Text(_)) => {
                self.repeat(right, left, at)?
            }
            (Value::Text(template), Remainder, _) => self.interpolate(template, right, at)?,
            (Value::Dict(a), Union, Value::Dict(b)) if left.is_counter() => {
                Value::dict(a.in_order().chain(b.in_order()).cloned().collect())
            }
            (Value::Dict(_), Union, Value::Dict(_)) => self.merge(left, right, at)?,
            (Value::Set(a), Union, Value::Set(b)) => Value::set([&a[..], &b[..]].concat()),
            (Value::Set(a), Intersection, Value::Set(b)) => Value::set(select(a, b, true)),
            (Value::Set(a), Minus, Value::Set(b)) => Value::set(select(a, b, false)),
            (Value::Set(a), Xor, Value::Set(b)) => {
                Value::set([select(a, b, false), select(b, a, false)].concat())
            }
            (Value::Set(a), LessOrEqual, Value::Set(b)) => Value::Bool(is_subset(a, b)),
            (Value::Set(a), GreaterOrEqual, Value::Set(b)) => Value::Bool(is_subset(b, a)),
            (Value::Set(a), Less, Value::Set(b)) => {
                Value::Bool(a.len() != b.len() && is_subset(a, b))
            }
            (Value::Set(a), Greater, Value::Set(b)) => {
                Value::Bool(a.len() != b.len() && is_subset(b, a))
            }
            (_, Less | LessOrEqual | Greater | GreaterOrEqual, _) if are_ordered(left, right) => {
                check_order(left, right);
                // An ordering is -1, 0 or 1, so it compares with 0 as `left` does with `right`.
                calculate(operator, left.cmp(right) as i64, 0, at)?
            }
            _ => return Err(operand_type_error(left, right, at)),
        };
        self.check_size(value.size(), at)?;

        if left.is_deque() || right.is_deque() {
            return Ok(value.into_deque());
        }

        // An operation on sets has the type of its left operand.
        let is_frozen_set = matches!(left, Value::Set(_)) && left.identity().is_none();
        Ok(if is_frozen_set { value.with_identity(None) } else { value })
    }

    /// Evaluates a repetition such as `[0] * n`.
    fn repeat(&mut self, value: &Value, count: &Value, at: SourceLocation) -> EvalResult<Value> {
        let times = number(count).ok_or_else(|| operand_type_error(value, count, at))?;
        let times = usize::try_from(times.max(0)).unwrap_or(usize::MAX);
        let items = match value {
            Value::Text(text) => {
                self.reserve_text(text.len().saturating_mul(times), at)?;
                return Ok(Value::text(&text.repeat(times)));
            }
            Value::List(items) | Value::Tuple(items) => items,
            _ => return Ok(Value::None),
        };
        let length = items.len().saturating_mul(times).min(MAX_MEMORY as usize + 1);
        self.spend_each(length, at)?;
        self.check_size(Size::flat(length as u32), at)?;
        let items = items.iter().cloned().cycle().take(length).collect();
        Ok(if matches!(value, Value::List(_)) { Value::list(items) } else { Value::tuple(items) })
    }

    /// Checks the size of a string of `bytes` bytes before it is built, and charges for it.
    pub(super) fn reserve_text(&mut self, bytes: usize, at: SourceLocation) -> EvalResult<()> {
        self.check_size(Size::flat(text_size(bytes)), at)?;
        self.spend(text_size(bytes), at)
    }

    /// Evaluates the parts of a slice.
    pub(super) fn collection_and_bounds(
        &mut self,
        slice: &Expression,
    ) -> EvalResult<(Value, [Value; 3])> {
        let parts = &slice.parts;
        let mut collection = self.evaluate(&parts[0])?;
        let from = self.evaluate_after(&mut collection, &parts[1])?;
        let to = self.evaluate_after(&mut collection, &parts[2])?;

        // The step is not charged unless it is given, as in version 1.
        let step = match parts[3].kind {
            ExpressionKind::Constant(Value::None) => Value::None,
            _ => self.evaluate_after(&mut collection, &parts[3])?,
        };
        Ok((collection, [from, to, step]))
    }

    /// Evaluates a slice such as `log[from:to]`.
    pub(super) fn slice(&mut self, slice: &Expression) -> EvalResult<Value> {
        let (value, bounds) = self.collection_and_bounds(slice)?;
        self.slice_of(&value, &bounds, slice.at)
    }

    fn slice_of(
        &mut self,
        value: &Value,
        bounds: &[Value; 3],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let items = match value.plain() {
            Value::List(items) | Value::Tuple(items) => items,
            Value::Text(_) => &self.items_of(value, at)?,
            other => {
                return fail!(
                    at,
                    "This is {kind}. Only lists, tuples and strings have slices such as `[2:]`.",
                    "这是{kind}。只有列表、元组和字符串才能取 `[2:]` 这样的切片。",
                    kind = other.kind()
                );
            }
        };
        let (start, step, count) = slice_indexes(bounds, items.len(), at)?;
        self.spend_each(count, at)?;
        let item = |nth: usize| items[(start + nth as i64 * step) as usize].clone();
        let items: Vec<Value> = (0..count).map(item).collect();
        match value {
            Value::List(_) => Ok(Value::list(items)),
            Value::Tuple(_) => Ok(Value::tuple(items)),
            _ => self.join("", &items, at),
        }
    }

    /// Builds a collection from `items`. The items of a dict are pairs.
    pub(super) fn collect(
        &mut self,
        kind: Collection,
        items: Vec<Value>,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.spend_each(items.len(), at)?;
        let value = match kind {
            Collection::Tuple => Value::tuple(items),
            Collection::List => Value::list(items),
            Collection::Set => {
                self.spend(total_size(&items), at)?;
                Value::set(items)
            }
            Collection::Dict => {
                let entries = items.iter().map(|item| entry(item, at));
                self.dict(entries.collect::<EvalResult<_>>()?, at)?
            }
        };
        self.check_size(value.size(), at)?;
        Ok(value)
    }

    /// Builds a dict, and charges for comparing large keys.
    pub(super) fn dict(
        &mut self,
        entries: Vec<(Value, Value)>,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        entries.iter().try_for_each(|(key, _)| self.spend(key.size().values / 8, at))?;
        Ok(Value::dict(entries))
    }

    /// Returns a number's value, or an error for any other type.
    pub(super) fn integer(&self, value: &Value, at: SourceLocation) -> EvalResult<i64> {
        match number(value) {
            Some(number) => Ok(number),
            None => fail!(
                at,
                "A number is needed here, but this is {kind}.",
                "这里需要整数，而这是{kind}。",
                kind = value.kind()
            ),
        }
    }
}

/// Splits a pair into a key and a value.
pub(super) fn entry(pair: &Value, at: SourceLocation) -> EvalResult<(Value, Value)> {
    if let Value::Tuple(items) | Value::List(items) = pair
        && let [key, value] = &items[..]
    {
        return Ok((key.clone(), value.clone()));
    }
    if let Value::Text(text) = pair
        && let [key, value] = text.chars().take(3).collect::<Vec<_>>()[..]
    {
        return Ok((character(key), character(value)));
    }
    let pair = pair.to_short_string();
    fail!(
        at,
        "A dict is built from pairs `(key, value)`, but this is {pair}.",
        "字典由 `(key, value)` 二元组构成，而这是 {pair}。"
    )
}

/// Converts an integer or boolean to a number.
#[inline]
pub(super) fn number(value: &Value) -> Option<i64> {
    match value {
        Value::Int(number) => Some(*number),
        Value::Bool(is) => Some((*is).into()),
        Value::Member(..) if let Value::Int(number) = value.plain() => Some(*number),
        _ => None,
    }
}

/// Returns the items of `a` that are in the set `b`, or those that are not.
fn select(a: &[Value], b: &[Value], are_inside: bool) -> Vec<Value> {
    a.iter().filter(|item| b.binary_search(item).is_ok() == are_inside).cloned().collect()
}

/// True if `<` compares the two values item by item.
fn are_ordered(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Tuple(_), Value::Tuple(_))
        | (Value::List(_), Value::List(_))
        | (Value::Text(_), Value::Text(_)) => true,
        _ => left.class().is_some_and(|class| {
            matches!(class.kind, ClassKind::Dataclass { is_ordered: true, .. })
                && right.class() == Some(class)
        }),
    }
}

fn is_subset(a: &Arc<Items<Value>>, b: &Arc<Items<Value>>) -> bool {
    a.iter().all(|item| b.binary_search(item).is_ok())
}

/// Resolves the bounds of a slice as Python does. Returns the first index, the step and the number
/// of items.
pub(super) fn slice_indexes(
    [from, to, step]: &[Value; 3],
    length: usize,
    at: SourceLocation,
) -> EvalResult<(i64, i64, usize)> {
    let bound = |value: &Value| match value {
        Value::None => Ok(None),
        _ => index_number(value, at).map(Some),
    };
    let (from, to, step) = (bound(from)?, bound(to)?, bound(step)?.unwrap_or(1));
    let length = length as i64;
    let (low, high) = if step > 0 { (0, length) } else { (-1, length - 1) };
    let clamp = |index: i64| if index < 0 { index + length } else { index }.clamp(low, high);
    let (first, last) = if step > 0 { (low, high) } else { (high, low) };
    let from = from.map_or(first, clamp);
    Ok((from, step, range_length(from, to.map_or(last, clamp), step, at)? as usize))
}

/// Returns the number of items of `range(from, to, step)`.
pub(super) fn range_length(from: i64, to: i64, step: i64, at: SourceLocation) -> EvalResult<u64> {
    if step == 0 {
        return fail!(at, "The step cannot be zero.", "步长不能为零。");
    }
    let distance = if (from < to) == (step > 0) { from.abs_diff(to) } else { 0 };
    Ok(if step == 1 { distance } else { distance.div_ceil(step.unsigned_abs()) })
}

#[inline]
pub(super) fn calculate(
    operator: Operator,
    left: i64,
    right: i64,
    at: SourceLocation,
) -> EvalResult<Value> {
    let number = match operator {
        Operator::Equal => return Ok(Value::Bool(left == right)),
        Operator::NotEqual => return Ok(Value::Bool(left != right)),
        Operator::Less => return Ok(Value::Bool(left < right)),
        Operator::LessOrEqual => return Ok(Value::Bool(left <= right)),
        Operator::Greater => return Ok(Value::Bool(left > right)),
        Operator::GreaterOrEqual => return Ok(Value::Bool(left >= right)),
        Operator::Plus => left.checked_add(right),
        Operator::Minus => left.checked_sub(right),
        Operator::Times => left.checked_mul(right),
        // Python rounds down, and the remainder has the sign of the divisor.
        Operator::Divide => left
            .checked_div_euclid(right)
            .map(|whole| whole - i64::from(right < 0 && left % right != 0)),
        Operator::Remainder => left
            .checked_rem_euclid(right)
            .map(|rest| if right < 0 && rest != 0 { rest + right } else { rest }),
        Operator::Union => Some(left | right),
        Operator::Intersection => Some(left & right),
        Operator::Xor => Some(left ^ right),
        Operator::Power if right < 0 && left != 0 => {
            return fail_at_limit!(
                UnsupportedNumber,
                at,
                "Only integers are supported, so an exponent or a shift cannot be negative.",
                "这里只有整数，所以指数和移位的位数不能为负。"
            );
        }
        Operator::Power if right < 0 => return fail!(at, "Division by zero.", "除数为零。"),
        Operator::ShiftLeft | Operator::ShiftRight if right < 0 => {
            return fail!(at, "A shift cannot be negative.", "移位的位数不能为负。");
        }
        // Larger exponents overflow, unless the base is -1, 0 or 1 and only their parity matters.
        Operator::Power => left.checked_pow(right.min(64 + right % 2) as u32),
        Operator::ShiftLeft => i64::try_from(i128::from(left) << right.min(64)).ok(),
        Operator::ShiftRight => Some(left >> right.min(63)),
        Operator::In | Operator::NotIn => {
            return Err(operand_type_error(&Value::Int(left), &Value::Int(right), at));
        }
    };
    match number {
        Some(number) => Ok(Value::Int(number)),
        None if right == 0 => fail!(at, "Division by zero.", "除数为零。"),
        None => overflow(at),
    }
}

/// Fails because a result does not fit in 64 bits.
pub(super) fn overflow<T>(at: SourceLocation) -> EvalResult<T> {
    fail_at_limit!(UnsupportedNumber, at, "This number is too large.", "这个数太大了。")
}

/// Returns the error for operand types that an operator does not support.
#[cold]
fn operand_type_error(left: &Value, right: &Value, at: SourceLocation) -> EvalStop {
    match (left, right) {
        (Value::None, _) | (_, Value::None) => diagnostic!(
            at,
            "One operand is None: it has no value yet. Check first, as in `if x is not None:`.",
            "其中一个是 None：它还没有值。请先判断，例如 `if x is not None:`。"
        ),
        (Value::Text(_), _) | (_, Value::Text(_)) => diagnostic!(
            at,
            "A string cannot be combined with another type. Use an f-string: `f\"ballot {{ballot}}\"`.",
            "字符串不能直接和别的值连在一起。请用 f 字符串：`f\"ballot {{ballot}}\"`。"
        ),
        _ => diagnostic!(
            at,
            "This operator does not support {left} and {right}.",
            "这个运算不能用于{left}和{right}。",
            left = left.kind(),
            right = right.kind()
        ),
    }
    .into()
}
