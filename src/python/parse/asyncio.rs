//! Parses the supported part of `asyncio`: `create_task`, `gather`, and `async with` on a `Lock`.

use super::hints::{ASYNCIO_ADVICE, LOCK_ADVICE, find_advice};
use super::{ParseResult, Parser, ReferenceKind, ends_statement};
use crate::ast::{Awaited, Block, Collection, Expression, ExpressionKind, Function, StatementKind};
use crate::calls::Builder;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::library::Builtin;

/// The names that can be imported from `asyncio`. Its `sleep` is not among them, because that takes
/// seconds.
const MEMBERS: [&str; 4] = ["Lock", "TimeoutError", "create_task", "gather"];

/// Rejects a member of `asyncio` that is not supported.
pub(super) fn check_member(name: &str, at: SourceLocation) -> ParseResult<()> {
    if MEMBERS.contains(&name) {
        return Ok(());
    }
    let why = find_advice(name).unwrap_or(ASYNCIO_ADVICE);
    Err(Diagnostic::from_phrase(at, why))
}

impl Parser<'_> {
    /// Consumes `asyncio.`, if it is next. Fails unless a supported member follows.
    pub(super) fn take_asyncio_prefix(&mut self) -> ParseResult<bool> {
        let [Token::Word(name), Token::Symbol("."), Token::Word(member)] =
            [0, 1, 2].map(|offset| self.peek(offset))
        else {
            return Ok(false);
        };
        if self.original_name(name) != "asyncio" {
            return Ok(false);
        }
        check_member(member, self.at())?;
        self.next += 2;
        Ok(true)
    }

    /// Parses the rest of `create_task(helper(...))`, after the first `(`. Returns the coroutine.
    pub(super) fn created_task(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let usage = || {
            diagnostic!(
                at,
                "Write `asyncio.create_task(helper(...))`, with one call of an `async def`.",
                "写法是 `asyncio.create_task(helper(...))`，括号里是对一个 `async def` 的调用。"
            )
        };
        let coroutine = self.coroutine(&usage)?;
        self.take(",");
        self.expect(")", usage)?;

        let is_whole_statement = at == self.statement_start && ends_statement(self.token());
        if !is_whole_statement {
            return Err(diagnostic!(
                at,
                "A task cannot be stored, awaited or cancelled. Give `asyncio.create_task(...)` a line of its own. To wait for results, write `await asyncio.gather(first(), second())`.",
                "任务不能保存、等待或取消。请把 `asyncio.create_task(...)` 单独写成一行。要等待结果，请写 `await asyncio.gather(first(), second())`。"
            ));
        }
        Ok(coroutine)
    }

    /// Parses the rest of `gather(...)`, after the `(`. Returns the list of its coroutines.
    pub(super) fn gathered(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let usage = || {
            diagnostic!(
                at,
                "Write the calls inside `gather`: `asyncio.gather(first(), second())` or `asyncio.gather(*[call(p, \"get\") for p in others])`. Each is a `call`, a `sleep` or an `async def`, without `await`.",
                "请把调用直接写在 `gather` 的括号里：`asyncio.gather(first(), second())` 或 `asyncio.gather(*[call(p, \"get\") for p in others])`。每一项是 `call`、`sleep` 或 `async def`，前面不加 `await`。"
            )
        };
        let mut items = Vec::new();
        while !self.take(")") {
            if self.is("return_exceptions") {
                return Err(diagnostic!(
                    self.at(),
                    "There is no `return_exceptions`. Gather an `async def` that catches `TimeoutError`, and returns a value such as `None`.",
                    "不支持 `return_exceptions`。请另写一个 `async def` 交给 `gather`，让它捕获 `TimeoutError` 并返回 `None` 之类的值。"
                ));
            }
            // Without a `*`, a generator would be a single argument.
            if self.find_for().is_some() {
                return Err(usage());
            }
            let is_starred = self.take("*");
            let item =
                if is_starred { self.starred_coroutines(&usage) } else { self.coroutine(&usage) };
            items.push(item?);
            if !self.is(")") {
                self.expect(",", usage)?;
            }
        }
        self.node(at, ExpressionKind::Collection(Collection::List), items)
    }

    /// Parses the comprehension or the generator expression of coroutines that follows a `*`.
    fn starred_coroutines(&mut self, usage: &dyn Fn() -> Diagnostic) -> ParseResult<Expression> {
        let at = self.at();
        let close = match self.token() {
            Token::Symbol("[") => "]",
            Token::Symbol("(") => ")",
            _ => return Err(usage()),
        };
        self.next += 1;

        let first_for = self.find_for().ok_or_else(usage)?;
        let generator = self.generator(first_for, |parser| parser.coroutine(usage))?;
        self.expect(close, usage)?;

        let list =
            Expression { kind: ExpressionKind::Comprehension(Collection::List), ..generator };
        self.node(at, ExpressionKind::Starred, vec![list])
    }

    /// Parses a call that a task will run: that of an `async def`, of `call` or of `sleep`.
    fn coroutine(&mut self, usage: &dyn Fn() -> Diagnostic) -> ParseResult<Expression> {
        let at = self.at();
        self.take_asyncio_prefix()?;
        let (Token::Word(name), Token::Symbol("(")) = (self.token(), self.peek(1)) else {
            return Err(usage());
        };
        let is_supported = match self.functions.get(name) {
            Some(&index) => self.output.functions[index].is_async,
            None => matches!(name, "call" | "sleep"),
        };
        if !is_supported {
            return Err(usage());
        }

        let mut wait = self.nested(|parser| parser.awaitable(at))?;
        let call = match wait.kind {
            ExpressionKind::Await(Awaited::Helper) => wait.parts.remove(0),
            _ => self.wrap_in_function(name, wait)?,
        };
        self.node(at, ExpressionKind::Coroutine, vec![call])
    }

    /// Adds an `async def` that consists of one `await` of `call` or `sleep`, and returns its call.
    /// The operands become arguments, so that they are evaluated before the task starts.
    fn wrap_in_function(&mut self, name: &str, mut wait: Expression) -> ParseResult<Expression> {
        let (at, height) = (wait.at, wait.height);
        let mut arguments = Vec::new();
        for part in &mut wait.parts {
            // A request is sent by the task, and a random duration is left to its timer.
            let is_deferred = matches!(
                part.kind,
                ExpressionKind::Send(_) | ExpressionKind::Builtin(Builtin::RandInt)
            );
            let operands =
                if is_deferred { &mut part.parts[..] } else { std::slice::from_mut(part) };
            operands.iter_mut().for_each(|it| turn_into_parameter(it, &mut arguments));
        }

        let (index, count) = (self.output.functions.len(), arguments.len());
        let code = Builder { at };
        let function = code.function(name, count, count, vec![code.give(wait)]);
        self.output.functions.push(Function { height, is_async: true, ..function });
        self.record_reference(at, ReferenceKind::Call(index, None));
        self.node(at, ExpressionKind::Call(index as u16), arguments)
    }

    /// Parses `async with lock:` and its block, as these statements:
    ///
    /// ```python
    /// held = lock
    /// await acquire(held)
    /// try:
    ///     block
    /// finally:
    ///     release(held)
    /// ```
    pub(super) fn async_with(&mut self, at: SourceLocation) -> Block {
        self.next += 2;
        let locks = self.head("async with", |parser| {
            if !parser.scope.is_async {
                parser.reject_outside_async(at, "async with")?;
            }
            parser.locks()
        });

        // Each lock after the first nests the block one level deeper.
        let levels = locks.as_ref().map_or(0, |locks| locks.len() as u32 - 1);
        self.nesting += levels;
        let mut block = self.block("async with", locks.is_some());
        self.nesting -= levels;

        let code = Builder { at };
        for (held, lock) in locks.into_iter().flatten().rev() {
            let on_lock = |code: Builder, kind| code.evaluate(code.node(kind, vec![held.clone()]));
            // The release must not count as a return to the first line.
            let release = on_lock(Builder::near(at), ExpressionKind::Release);
            block = vec![
                code.assign(held.clone(), lock),
                on_lock(code, ExpressionKind::Await(Awaited::Lock)),
                code.statement(StatementKind::Finally(block, vec![release])),
            ];
        }
        block
    }

    /// Parses the operands of `async with`. Returns each after the unnamed variable that holds it.
    fn locks(&mut self) -> ParseResult<Vec<(Expression, Expression)>> {
        let at = self.at();
        let lock = self.expression()?;
        if self.is("as") {
            return Err(Diagnostic::from_phrase(self.at(), LOCK_ADVICE));
        }
        if let Some(ExpressionKind::Global(variable)) = lock.variable() {
            self.record_write(*variable, at)?;
        }

        let mut all = vec![(self.declare_local("", at, true)?, lock)];
        if self.take(",") {
            all.extend(self.nested(Self::locks)?);
        }
        Ok(all)
    }
}

/// Replaces an operand by the next parameter, and adds it to the `arguments`.
fn turn_into_parameter(operand: &mut Expression, arguments: &mut Vec<Expression>) {
    match operand.kind {
        ExpressionKind::Constant(_) => {}
        ExpressionKind::Keyword(_) => turn_into_parameter(&mut operand.parts[0], arguments),
        ExpressionKind::Starred => {
            // The items are those that the collection has now.
            let mut items = Expression::leaf(operand.at, ExpressionKind::Builtin(Builtin::Tuple));
            items.parts.append(&mut operand.parts);
            turn_into_parameter(&mut items, arguments);
            operand.parts.push(items);
        }
        _ => {
            let parameter = ExpressionKind::Local(arguments.len() as u16);
            arguments.push(std::mem::replace(operand, Expression::leaf(operand.at, parameter)));
        }
    }
}
