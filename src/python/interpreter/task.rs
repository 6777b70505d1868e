//! Starts invocations, and passes tasks and locks to the generated scheduler.

use super::{EvalResult, Interpreter};
use crate::ast::{Expression, ExpressionKind};
use crate::calls::Routine;
use crate::value::Value;

impl Interpreter<'_> {
    /// Evaluates `spawn(call)`: runs an `async def` up to its first wait, and keeps it from there on.
    #[inline(never)]
    pub(super) fn spawn(&mut self, call: &Expression) -> EvalResult<Value> {
        self.require_handler(call.at)?;
        let calls = &self.program.calls;
        let (ExpressionKind::Call(helper), Some(keep)) = (&call.kind, calls.keep_spawned) else {
            return Ok(Value::None);
        };
        let start = calls.starts[&usize::from(*helper)];
        let outcome = self.evaluate_with(call, |this| this.call_function(start as u16, call))?;

        // No call waits for the result, so there is no sender and no number.
        let base = self.locals.len();
        self.locals.extend([Value::None, Value::None, outcome].map(Some));
        self.enter_nested(self.program.function(keep), base, 0)
    }

    /// Evaluates the arguments of a call of an `async def`, without starting it.
    #[inline(never)]
    pub(super) fn coroutine(&mut self, call: &Expression) -> EvalResult<Value> {
        self.require_handler(call.at)?;
        let ExpressionKind::Call(helper) = call.kind else { return Ok(Value::None) };
        let constructor = self.program.calls.coroutine_constructor(helper.into());
        self.call_function(constructor as u16, call)
    }

    /// Calls a function of the scheduler with the parts of an expression.
    #[inline(never)]
    pub(super) fn call_scheduler(
        &mut self,
        routine: Routine,
        call: &Expression,
    ) -> EvalResult<Value> {
        self.require_handler(call.at)?;
        let Some(scheduler) = self.program.calls.scheduler else { return Ok(Value::None) };
        self.call_function(scheduler.index(routine) as u16, call)
    }

    /// Tests whether the operand of `async with` is locked.
    pub(super) fn is_locked(&mut self, lock: &Expression) -> EvalResult<Value> {
        let value = self.evaluate(lock)?;
        match value.as_record() {
            Some((class, [is_locked])) if class.is_lock() => Ok(is_locked.clone()),
            _ => fail!(
                lock.at,
                "`async with` needs a lock, but this is {kind}. Create one at the top level: `lock = asyncio.Lock()`.",
                "`async with` 需要一把锁，而这是{kind}。请在顶层创建：`lock = asyncio.Lock()`。",
                kind = value.kind()
            ),
        }
    }
}
