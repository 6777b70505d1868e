//! Evaluates comprehensions and generator expressions.

use super::iterator::Loop;
use super::set_order::is_pure;
use super::{EvalResult, Interpreter};
use crate::ast::{Collection, Expression, ExpressionKind};
use crate::library::Builtin;
use crate::value::Value;

/// Receives the next item of an iteration. Returns false to stop it.
pub(super) type Visitor<'v> = &'v mut dyn FnMut(Value) -> bool;

impl Interpreter<'_> {
    /// Evaluates a comprehension. `is_ordered` is false if its use ignores the order of the elements.
    #[inline(never)]
    pub(super) fn comprehension(
        &mut self,
        kind: Collection,
        it: &Expression,
        is_ordered: bool,
    ) -> EvalResult<Value> {
        let mark = self.mark();
        let mut all = Vec::new();
        self.generate(&it.parts[0], &it.parts[1..], is_ordered, &mut |item| {
            all.push(item);
            true
        })?;
        self.refresh_all(&mut all, mark, it.at)?;
        self.collect(kind, all, it.at)
    }

    /// Evaluates an expression for which [`lists_items`] is true, for a use that ignores their order.
    pub(super) fn evaluate_unordered(&mut self, it: &Expression) -> EvalResult<Value> {
        self.evaluate_with(it, |this| {
            let ExpressionKind::Builtin(_) = it.kind else {
                return this.comprehension(Collection::List, it, false);
            };
            let collection = this.evaluate(&it.parts[0])?;
            let items = this.unordered_items_of(&collection, it.at)?;
            this.collect(Collection::List, items.to_vec(), it.at)
        })
    }

    /// Passes the elements of a comprehension to `visit`. `clauses` has the variables, the items
    /// and the condition of each `for`. Returns false if `visit` stopped the iteration.
    pub(super) fn generate(
        &mut self,
        element: &Expression,
        clauses: &[Expression],
        is_ordered: bool,
        visit: Visitor<'_>,
    ) -> EvalResult<bool> {
        let mut items = self.start_loop(&clauses[1])?;
        let is_complete = self.generate_rest(&mut items, element, clauses, is_ordered, visit)?;
        let Some(traversal) = items.traversal else { return Ok(is_complete) };

        let mut parts = clauses.iter().chain([element]);
        let is_order_free = if is_ordered || !self.has_left_no_trace(traversal) {
            false
        } else if is_complete {
            let assigns = |it: &Expression| matches!(it.kind, ExpressionKind::NamedValue);
            !parts.any(|part| part.contains(&assigns))
        } else {
            parts.all(is_pure) && self.probe_rest(&mut items, element, clauses, visit)
        };
        if !is_order_free {
            self.note_order(items.traversal);
        }
        Ok(is_complete)
    }

    /// Continues the loop of the first clause, until `visit` stops it.
    fn generate_rest(
        &mut self,
        items: &mut Loop,
        element: &Expression,
        clauses: &[Expression],
        is_ordered: bool,
        visit: Visitor<'_>,
    ) -> EvalResult<bool> {
        let [variables, _, condition, rest @ ..] = clauses else { return Ok(true) };
        while self.advance(items, variables)? {
            let goes_on = match (self.test(condition)?, rest) {
                (false, _) => true,
                (true, []) => visit(self.evaluate(element)?),
                (true, _) => self.generate(element, rest, is_ordered, visit)?,
            };
            if !goes_on {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Tries the items that `any` or `all` has not needed. Returns true if none of them fails or adds a
    /// key to a `defaultdict`, so that every order gives the same result.
    fn probe_rest(
        &mut self,
        items: &mut Loop,
        element: &Expression,
        clauses: &[Expression],
        visit: Visitor<'_>,
    ) -> bool {
        // An explanation must show only the items that were needed.
        if self.recorder.is_some() {
            return false;
        }

        let outer = std::mem::replace(&mut self.set_order.is_probing, true);
        let mut result = Ok(false);
        while let Ok(false) = result {
            result = self.generate_rest(items, element, clauses, false, visit);
        }
        self.set_order.is_probing = outer;
        result.is_ok()
    }
}

/// True for a list comprehension, a generator expression, or `list(...)` of one value.
pub(super) fn lists_items(it: &Expression) -> bool {
    match it.kind {
        ExpressionKind::Generator | ExpressionKind::Comprehension(Collection::List) => true,
        ExpressionKind::Builtin(Builtin::List) => it.parts.len() == 1 && it.is_plain_call(),
        _ => false,
    }
}
