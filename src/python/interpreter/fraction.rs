//! Exact division, inside comparisons and rounding.

use super::operation::{calculate, overflow};
use super::{EvalResult, Interpreter};
use crate::ast::{Expression, ExpressionKind, Operator};
use crate::library::Builtin;
use crate::value::Value;

/// A numerator and a positive denominator. Both fit in 64 bits, so their products do not overflow.
type Fraction = (i128, i128);

impl Interpreter<'_> {
    fn fraction(&mut self, it: &Expression) -> EvalResult<Fraction> {
        let ExpressionKind::Fraction(operator) = it.kind else {
            let value = self.evaluate(it)?;
            return Ok((self.integer(&value, it.at)?.into(), 1));
        };
        let ((a, b), (c, d)) = (self.fraction(&it.parts[0])?, self.fraction(&it.parts[1])?);
        let (numerator, denominator) = match operator {
            Operator::Plus => (a * d + c * b, b * d),
            Operator::Minus => (a * d - c * b, b * d),
            Operator::Times => (a * c, b * d),
            _ if c == 0 => return fail!(it.at, "Division by zero.", "除数为零。"),
            _ => (a * d * c.signum(), b * c.abs()),
        };
        if numerator.abs().max(denominator) > i64::MAX.into() {
            return overflow(it.at);
        }
        Ok((numerator, denominator))
    }

    pub(super) fn compare_fractions(
        &mut self,
        operators: &[Operator],
        parts: &[Expression],
    ) -> EvalResult<Value> {
        let mut left = self.fraction(&parts[0])?;
        for (operator, part) in operators.iter().zip(&parts[1..]) {
            let right = self.fraction(part)?;
            let order = (left.0 * right.1).cmp(&(right.0 * left.1));
            if !calculate(*operator, order as i64, 0, part.at)?.is_true() {
                return Ok(Value::Bool(false));
            }
            left = right;
        }
        Ok(Value::Bool(true))
    }

    pub(super) fn round(&mut self, rounding: Builtin, it: &Expression) -> EvalResult<Value> {
        let (numerator, denominator) = self.fraction(it)?;
        let (floor, rest) = (numerator.div_euclid(denominator), numerator.rem_euclid(denominator));
        let is_raised = match rounding {
            Builtin::Ceil => rest > 0,
            Builtin::Int => rest > 0 && numerator < 0,
            // Python rounds a half to the even neighbour.
            Builtin::Round => 2 * rest + (floor & 1) > denominator,
            _ => false,
        };
        Ok(Value::Int(floor as i64 + i64::from(is_raised)))
    }
}
