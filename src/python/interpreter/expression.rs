//! Evaluates expressions.

use super::assign::{item, lacks_default_key};
use super::iterator::Loop;
use super::{EvalResult, Interpreter, unassigned_error};
use crate::ast::{Collection, Expression, ExpressionKind, Operator};
use crate::calls::Routine;
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::check_identity;
use crate::library::{Builtin, Method};
use crate::process::{EVERYONE, OTHERS};
use crate::value::{Callable, Measure, Value};
use std::sync::Arc;

impl Interpreter<'_> {
    /// Returns the value of a constant or a variable, without copying it or charging for it.
    #[inline]
    fn peek<'v>(&'v self, it: &'v Expression) -> Option<&'v Value> {
        match &it.kind {
            ExpressionKind::Constant(value) => Some(value),
            ExpressionKind::Global(EVERYONE | OTHERS) => None,
            ExpressionKind::Global(index) => Some(&self.variables[usize::from(*index)]),
            ExpressionKind::Local(index) => self.locals[self.base + usize::from(*index)].as_ref(),
            _ => None,
        }
    }

    #[inline]
    pub fn evaluate(&mut self, it: &Expression) -> EvalResult<Value> {
        match self.recorder {
            None => self.evaluate_unrecorded(it),
            Some(_) => self.evaluate_recorded(it),
        }
    }

    /// Evaluates an expression by means of `compute`.
    pub(super) fn evaluate_with(
        &mut self,
        it: &Expression,
        mut compute: impl FnMut(&mut Self) -> EvalResult<Value>,
    ) -> EvalResult<Value> {
        self.spend(1, it.at)?;
        match self.recorder {
            None => compute(self),
            Some(_) => self.record(it, &mut compute),
        }
    }

    #[inline]
    pub(super) fn evaluate_unrecorded(&mut self, it: &Expression) -> EvalResult<Value> {
        self.spend(1, it.at)?;
        match self.peek(it) {
            Some(value) => Ok(value.clone()),
            None => self.evaluate_compound(it),
        }
    }

    /// Evaluates a condition to its truth value.
    pub(super) fn test(&mut self, condition: &Expression) -> EvalResult<bool> {
        if self.recorder.is_some() {
            return self.test_recorded(condition);
        }
        self.spend(1, condition.at)?;
        let parts = &condition.parts;
        match condition.kind {
            ExpressionKind::And => Ok(self.test(&parts[0])? && self.test(&parts[1])?),
            ExpressionKind::Or => Ok(self.test(&parts[0])? || self.test(&parts[1])?),
            _ => match self.peek(condition) {
                Some(value) => Ok(value.is_true()),
                None => Ok(self.evaluate_compound(condition)?.is_true()),
            },
        }
    }

    /// Only dispatches, so that its stack frame is small.
    #[inline(never)]
    fn evaluate_compound(&mut self, it: &Expression) -> EvalResult<Value> {
        let value = match &it.kind {
            ExpressionKind::Operation(operator) => self.operation(*operator, it),
            ExpressionKind::And => self.short_circuit(&it.parts, false),
            ExpressionKind::Or => self.short_circuit(&it.parts, true),
            ExpressionKind::Not => self.test(&it.parts[0]).map(|is| Value::Bool(!is)),
            ExpressionKind::Conditional => self.conditional(&it.parts),
            ExpressionKind::Comparisons(operators) => self.compare(operators, &it.parts),
            ExpressionKind::Subscript => self.subscript(it),
            ExpressionKind::Slice => self.slice(it),
            ExpressionKind::FString => self.f_string(it),
            ExpressionKind::Collection(kind) => self.literal(*kind, it),
            ExpressionKind::Comprehension(kind) => {
                self.comprehension(*kind, it, *kind != Collection::Set)
            }
            ExpressionKind::Generator => self.comprehension(Collection::List, it, true),
            ExpressionKind::Call(index) => self.call_function(*index, it),
            ExpressionKind::CallValue => self.call_expression(it),
            ExpressionKind::Builtin(Builtin::Len) => self.len(it),
            ExpressionKind::Builtin(Builtin::Spawn) => self.spawn(&it.parts[0]),
            ExpressionKind::Builtin(Builtin::CreateTask) => {
                self.call_scheduler(Routine::CreateTask, it)
            }
            ExpressionKind::Builtin(builtin) => self.builtin_call(*builtin, it),
            ExpressionKind::Method(method) => self.method(*method, it),
            ExpressionKind::Send(kind) => self.send(kind.as_ref(), &it.parts, it.at),
            _ => self.evaluate_rare(it),
        };

        // An expression need not stand on the line of the statement that began last.
        if !it.at.is_generated() {
            self.collect_difference_at(it.at.line);
        }
        value
    }

    #[inline(never)]
    fn evaluate_rare(&mut self, it: &Expression) -> EvalResult<Value> {
        match it.kind {
            // After `waiting = others`, a change to `waiting` must not change `others`.
            ExpressionKind::Global(index) => Ok(self.variables[usize::from(index)].shallow_copy()),
            ExpressionKind::Outer(levels, index) => {
                let value = self.locals[self.outer_index(levels, index)].clone();
                value.ok_or_else(|| unassigned_error(it.at))
            }
            ExpressionKind::NamedValue => {
                let value = self.evaluate(&it.parts[1])?;
                self.assign(&it.parts[0], value.clone()).map(|()| value)
            }
            ExpressionKind::FractionComparisons(ref operators) => {
                self.compare_fractions(operators, &it.parts)
            }
            ExpressionKind::Rounding(rounding) => self.round(rounding, &it.parts[0]),
            ExpressionKind::Closure(index) => Ok(self.closure(index)),
            ExpressionKind::Coroutine => self.coroutine(&it.parts[0]),
            ExpressionKind::Release => self.call_scheduler(Routine::Release, it),
            ExpressionKind::IsLocked => self.is_locked(&it.parts[0]),
            ExpressionKind::IsAssigned(index) => {
                Ok(Value::Bool(self.locals[self.base + usize::from(index)].is_some()))
            }
            ExpressionKind::Iterator => {
                let mark = self.mark();
                let Loop { mut iterator, traversal, .. } = self.start_loop(&it.parts[0])?;
                self.note_order(traversal);
                self.refresh(&mut iterator, mark, it.at).map(|()| iterator)
            }
            ExpressionKind::HasItem => Ok(Value::Bool(self.item_of_iterator(it)?.is_some())),
            ExpressionKind::Item => Ok(self.item_of_iterator(it)?.unwrap_or(Value::None)),
            ExpressionKind::BoundMethod(method) => {
                let callable = Callable::Method(method, self.evaluate(&it.parts[0])?);
                self.check_size(callable.size(), it.at)?;
                Ok(Value::Function(Arc::new(callable)))
            }
            _ => Err(unassigned_error(it.at)),
        }
    }

    fn item_of_iterator(&mut self, it: &Expression) -> EvalResult<Option<Value>> {
        let iterator = self.evaluate(&it.parts[0])?;
        let position = self.evaluate(&it.parts[1])?;
        let position = self.integer(&position, it.at)? as usize;

        self.item_of(&iterator, position, it.at)
    }

    /// Evaluates `next`, while `held` is kept up to date.
    #[inline]
    pub(super) fn evaluate_after(
        &mut self,
        held: &mut Value,
        next: &Expression,
    ) -> EvalResult<Value> {
        let mark = self.mark();
        let value = self.evaluate(next)?;
        self.refresh(held, mark, next.at)?;
        Ok(value)
    }

    #[inline(never)]
    fn operation(&mut self, operator: Operator, it: &Expression) -> EvalResult<Value> {
        let [a, b] = [&it.parts[0], &it.parts[1]];
        if let (Some(&Value::Int(left)), Some(&Value::Int(right))) = (self.peek(a), self.peek(b))
            && self.recorder.is_none()
            && !b.follows_is
        {
            self.spend(2, it.at)?;
            return self.calculate(operator, left, right, it.at);
        }

        let mut left = self.evaluate(a)?;
        let right = self.evaluate_after(&mut left, b)?;
        if b.follows_is {
            return Ok(test_identity(operator, &left, &right));
        }
        if let (&Value::Int(left), &Value::Int(right)) = (&left, &right) {
            return self.calculate(operator, left, right, it.at);
        }

        self.operate_on_views(operator, [(a, &left), (b, &right)], it.at)
    }

    /// Applies an operator to two values, each after its expression. Either may be the `.keys()` or
    /// the `.items()` of a dict, which count as sets.
    #[inline]
    pub(super) fn operate_on_views(
        &mut self,
        operator: Operator,
        operands: [(&Expression, &Value); 2],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let [(a, left), (b, right)] = operands;
        if !is_dict_view(a) && !is_dict_view(b) {
            return self.operate(operator, left, right, at);
        }

        let mut convert = |part, value: &Value| match acts_as_set(operator, part) {
            true => self.convert(Collection::Set, value, at),
            false => Ok(value.clone()),
        };
        let (left, right) = (convert(a, left)?, convert(b, right)?);
        self.operate(operator, &left, &right, at)
    }

    /// Evaluates `and` or `or`, which ends at an operand whose truth value is `decisive`.
    fn short_circuit(&mut self, parts: &[Expression], decisive: bool) -> EvalResult<Value> {
        let left = self.evaluate(&parts[0])?;
        if left.is_true() == decisive { Ok(left) } else { self.evaluate(&parts[1]) }
    }

    fn conditional(&mut self, parts: &[Expression]) -> EvalResult<Value> {
        let index = if self.test(&parts[0])? { 1 } else { 2 };
        self.evaluate(&parts[index])
    }

    /// Evaluates `a < b <= c`: each operand once, stopping at the first false comparison.
    #[inline(never)]
    fn compare(&mut self, operators: &[Operator], parts: &[Expression]) -> EvalResult<Value> {
        let mut left = self.evaluate(&parts[0])?;
        for (operator, [previous, part]) in operators.iter().zip(parts.array_windows()) {
            let right = self.evaluate_after(&mut left, part)?;
            let result = if part.follows_is {
                test_identity(*operator, &left, &right)
            } else {
                self.operate_on_views(*operator, [(previous, &left), (part, &right)], part.at)?
            };
            if !result.is_true() {
                return Ok(Value::Bool(false));
            }
            left = right;
        }
        Ok(Value::Bool(true))
    }

    #[inline(never)]
    fn subscript(&mut self, it: &Expression) -> EvalResult<Value> {
        if let (Some(all), Some(key)) = (self.peek(&it.parts[0]), self.peek(&it.parts[1]))
            && self.recorder.is_none()
            && !matches!(all, Value::Text(_) | Value::Member(..) | Value::Function(_))
            && !lacks_default_key(all, key)
        {
            let cost = 2 + key.size().values / 8;
            let value = item(all, key, it.at)?.clone();
            return self.spend(cost, it.at).map(|()| value);
        }

        let (collection, key) = self.collection_and_key(it)?;
        self.item(&collection, &key, it.at)
    }

    fn len(&mut self, call: &Expression) -> EvalResult<Value> {
        if let [part] = &call.parts[..]
            && let Some(Value::List(items) | Value::Set(items)) = self.peek(part)
            && self.recorder.is_none()
        {
            let length = Value::Int(items.len() as i64);
            return self.spend(1, call.at).map(|()| length);
        }
        self.builtin_call(Builtin::Len, call)
    }

    #[inline(never)]
    fn literal(&mut self, kind: Collection, it: &Expression) -> EvalResult<Value> {
        let items = self.arguments(&it.parts)?.positional;
        self.collect(kind, items, it.at)
    }
}

pub(super) fn is_dict_view(it: &Expression) -> bool {
    matches!(it.kind, ExpressionKind::Method(Method::Keys | Method::Items))
}

/// True if an operand of an operation with `.keys()` or `.items()` counts as a set.
fn acts_as_set(operator: Operator, operand: &Expression) -> bool {
    match operator {
        _ if operator.combines_sets() => true,
        Operator::In | Operator::NotIn => false,
        _ => operator.is_comparison() && is_dict_view(operand),
    }
}

/// Evaluates `is` or `is not`, whose operator is `==` or `!=`.
fn test_identity(operator: Operator, left: &Value, right: &Value) -> Value {
    let is_same = match (left.identity(), right.identity()) {
        (None, None) => check_identity(left, right),
        (left, right) => left == right,
    };
    Value::Bool(is_same == (operator == Operator::Equal))
}
