//! The operators of `Counter`, in which a missing key counts as zero.

use super::operation::calculate;
use super::{EvalResult, Interpreter};
use crate::ast::Operator;
use crate::diagnostic::SourceLocation;
use crate::value::{Missing, Value, find_dict_entry};

impl Interpreter<'_> {
    /// Applies an operator to two counters. Returns `None` if they do not support it.
    #[cold]
    pub(super) fn combine_counters(
        &mut self,
        operator: Operator,
        left: &Value,
        right: &Value,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        use Operator::{
            Greater, GreaterOrEqual, Intersection, Less, LessOrEqual, Minus, Plus, Union,
        };
        let (Value::Dict(left), Value::Dict(right)) = (left, right) else { return Ok(None) };

        let only_right = right.in_order().filter(|(key, _)| find_dict_entry(left, key).is_err());
        let mut counts = Vec::new();
        for (key, _) in left.in_order().chain(only_right) {
            let count = |entries: &[(Value, Value)]| match find_dict_entry(entries, key) {
                Ok(index) => self.integer(&entries[index].1, at),
                Err(_) => Ok(0),
            };
            counts.push((key, count(left)?, count(right)?));
        }

        let is_included = counts.iter().all(|(_, a, b)| a <= b);
        let includes = counts.iter().all(|(_, a, b)| a >= b);
        match operator {
            LessOrEqual => return Ok(Some(Value::Bool(is_included))),
            GreaterOrEqual => return Ok(Some(Value::Bool(includes))),
            Less => return Ok(Some(Value::Bool(is_included && !includes))),
            Greater => return Ok(Some(Value::Bool(includes && !is_included))),
            Plus | Minus | Union | Intersection => {}
            _ => return Ok(None),
        }

        // The result keeps only the positive counts.
        let mut entries = Vec::new();
        for (key, a, b) in counts {
            let count = match operator {
                Union => Value::Int(a.max(b)),
                Intersection => Value::Int(a.min(b)),
                _ => calculate(operator, a, b, at)?,
            };
            if matches!(count, Value::Int(1..)) {
                entries.push((key.clone(), count));
            }
        }
        Ok(Some(Value::dict(entries).with_missing(Missing::Counter)))
    }
}
