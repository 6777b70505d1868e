//! Operators, slices, f-strings and collection construction.

use super::{EvalResult, EvalStop, Interpreter, MAX_MEMORY};
use crate::ast::{Collection, Expression, Operator};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::value::{Items, Measure, Size, Value, text_size};
use std::fmt::Write;
use std::sync::Arc;

impl Interpreter<'_> {
    pub(super) fn operate(
        &mut self,
        operator: Operator,
        left: Value,
        right: Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if let (Value::Int(left), Value::Int(right)) = (&left, &right) {
            return calculate(operator, *left, *right, at);
        }
        // In Python, True is 1.
        if let (Some(left), Some(right)) = (number(&left), number(&right)) {
            return calculate(operator, left, right, at);
        }
        self.spend(left.size().values.min(right.size().values), at)?;
        match operator {
            Operator::Equal => Ok(Value::Bool(left == right)),
            Operator::NotEqual => Ok(Value::Bool(left != right)),
            Operator::In => self.contains(&right, &left, at).map(Value::Bool),
            Operator::NotIn => self.contains(&right, &left, at).map(|is| Value::Bool(!is)),
            _ => self.combine(operator, left, right, at),
        }
    }

    fn contains(&mut self, all: &Value, item: &Value, at: SourceLocation) -> EvalResult<bool> {
        match all {
            Value::Set(items) => Ok(items.binary_search(item).is_ok()),
            Value::Dict(entries) => Ok(crate::value::find_dict_entry(entries, item).is_ok()),
            Value::List(items) | Value::Tuple(items) => {
                self.spend(all.size().values, at)?;
                Ok(items.contains(item))
            }
            other => Err(diagnostic!(
                at,
                "This is {kind}, which does not support `in`.",
                "这是{kind}，不支持 `in`。",
                kind = other.kind()
            )
            .into()),
        }
    }

    /// Applies an operator to operands of which at least one is not a number.
    fn combine(
        &mut self,
        operator: Operator,
        left: Value,
        right: Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        use Operator::{
            Greater, GreaterOrEqual, Intersection, Less, LessOrEqual, Minus, Plus, Times, Union,
        };
        let copied = |value: &Value| match value {
            Value::Text(_) => value.size().values,
            other => other.length().unwrap_or(0) as u32,
        };
        self.spend(copied(&left) + copied(&right), at)?;
        let value = match (&left, operator, &right) {
            (Value::List(a), Plus, Value::List(b)) => Value::list([&a[..], &b[..]].concat()),
            (Value::Tuple(a), Plus, Value::Tuple(b)) => Value::tuple([&a[..], &b[..]].concat()),
            (Value::Text(a), Plus, Value::Text(b)) => Value::text(&[&a[..], &b[..]].concat()),
            (Value::List(items), Times, Value::Int(count)) => self.repeat(items, *count, at)?,
            (Value::Set(a), Union, Value::Set(b)) => Value::set([&a[..], &b[..]].concat()),
            (Value::Set(a), Intersection, Value::Set(b)) => filter_by_membership(a, b, true),
            (Value::Set(a), Minus, Value::Set(b)) => filter_by_membership(a, b, false),
            (Value::Set(a), LessOrEqual, Value::Set(b)) => Value::Bool(is_subset(a, b)),
            (Value::Set(a), GreaterOrEqual, Value::Set(b)) => Value::Bool(is_subset(b, a)),
            (Value::Set(a), Less, Value::Set(b)) => Value::Bool(a != b && is_subset(a, b)),
            (Value::Set(a), Greater, Value::Set(b)) => Value::Bool(a != b && is_subset(b, a)),
            (Value::Tuple(_), Less | LessOrEqual | Greater | GreaterOrEqual, Value::Tuple(_))
            | (Value::List(_), Less | LessOrEqual | Greater | GreaterOrEqual, Value::List(_))
            | (Value::Text(_), Less | LessOrEqual | Greater | GreaterOrEqual, Value::Text(_)) => {
                Value::Bool(match operator {
                    Less => left < right,
                    LessOrEqual => left <= right,
                    Greater => left > right,
                    _ => left >= right,
                })
            }
            _ => return Err(operand_type_error(&left, &right, at)),
        };
        self.check_size(value.size(), at)?;
        Ok(value)
    }

    /// Evaluates a list repetition such as `[0] * n`.
    fn repeat(
        &mut self,
        items: &Items<Value>,
        count: i64,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let count = usize::try_from(count.max(0)).unwrap_or(usize::MAX);
        let length = items.len().saturating_mul(count).min(MAX_MEMORY as usize + 1);
        self.spend(length as u32, at)?;
        self.check_size(Size { values: length as u32, depth: 0 }, at)?;
        Ok(Value::list(items.iter().cloned().cycle().take(length).collect()))
    }

    /// Evaluates a slice such as `log[from:to]`.
    pub(super) fn slice(&mut self, parts: &[Expression], at: SourceLocation) -> EvalResult<Value> {
        let value = self.evaluate(&parts[0])?;
        let from = self.evaluate(&parts[1])?;
        let to = self.evaluate(&parts[2])?;
        let length = value.length().unwrap_or(0);
        let from = bound(&from, 0, length, at)?;
        let to = bound(&to, length, length, at)?;
        let to = to.max(from);
        self.spend((to - from) as u32, at)?;
        match &value {
            Value::List(items) => Ok(Value::list(items[from..to].to_vec())),
            Value::Tuple(items) => Ok(Value::tuple(items[from..to].to_vec())),
            other => Err(diagnostic!(
                at,
                "This is {kind}. Only a list has slices such as `[2:]`.",
                "这是{kind}。只有列表才能取 `[2:]` 这样的切片。",
                kind = other.kind()
            )
            .into()),
        }
    }

    /// Evaluates an f-string.
    pub(super) fn f_string(
        &mut self,
        pieces: &[Expression],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mut text = String::new();
        for piece in pieces {
            let value = self.evaluate(piece)?;
            self.spend(value.size().values, at)?;
            // Writing to a `String` cannot fail.
            let _ = write!(text, "{value}");
            self.check_size(Size { values: text_size(text.len()), depth: 0 }, at)?;
        }
        Ok(Value::text(&text))
    }

    /// Builds a collection from `items`. The items of a dict are pairs.
    pub(super) fn collect(
        &mut self,
        kind: Collection,
        items: Vec<Value>,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.spend(items.len() as u32, at)?;
        let value = match kind {
            Collection::Tuple => Value::tuple(items),
            Collection::List => Value::list(items),
            Collection::Set => {
                self.spend(
                    items.iter().fold(0, |sum, one| one.size().values.saturating_add(sum)),
                    at,
                )?;
                Value::set(items)
            }
            Collection::Dict => {
                let pair = |item: &Value| match item {
                    Value::Tuple(pair) => Some((pair.first()?.clone(), pair.get(1)?.clone())),
                    _ => None,
                };
                Value::dict(items.iter().filter_map(pair).collect())
            }
        };
        self.check_size(value.size(), at)?;
        Ok(value)
    }
}

/// Converts an integer or boolean to a number.
pub(super) fn number(value: &Value) -> Option<i64> {
    match value {
        Value::Int(number) => Some(*number),
        Value::Bool(is) => Some((*is).into()),
        _ => None,
    }
}

/// Returns the intersection of `a` and `b` if `are_inside` is true, and otherwise their difference.
fn filter_by_membership(a: &Items<Value>, b: &Items<Value>, are_inside: bool) -> Value {
    let is_kept = |item: &&Value| b.binary_search(item).is_ok() == are_inside;
    Value::set(a.iter().filter(is_kept).cloned().collect())
}

fn is_subset(a: &Arc<Items<Value>>, b: &Arc<Items<Value>>) -> bool {
    a.iter().all(|item| b.binary_search(item).is_ok())
}

/// Resolves a slice bound as Python does: negative bounds count from the end, and all are clamped.
fn bound(value: &Value, default: usize, length: usize, at: SourceLocation) -> EvalResult<usize> {
    match value {
        Value::None => Ok(default),
        Value::Int(index) => {
            let length = length as i64;
            let index = if *index < 0 { index.saturating_add(length) } else { *index };
            Ok(index.clamp(0, length) as usize)
        }
        other => Err(diagnostic!(
            at,
            "A list index must be a number, but this is {kind}.",
            "列表索引必须是整数，而这是{kind}。",
            kind = other.kind()
        )
        .into()),
    }
}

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
        Operator::Union | Operator::Intersection => {
            return Err(diagnostic!(
                at,
                "`|` and `&` are for sets. Combine conditions with `or` and `and`.",
                "`|` 和 `&` 用于集合。条件之间请用单词 `or` 和 `and`。"
            )
            .into());
        }
        Operator::In | Operator::NotIn => {
            return Err(operand_type_error(&Value::Int(left), &Value::Int(right), at));
        }
    };
    match number {
        Some(number) => Ok(Value::Int(number)),
        None if right == 0 => Err(diagnostic!(at, "Division by zero.", "除数为零。").into()),
        None => Err(diagnostic!(at, "This number is too large.", "这个数太大了。").into()),
    }
}

/// Returns the error for operand types that an operator does not support.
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
