//! Parses `await`, `spawn` and `try`.

use super::hints::{AWAITABLE_ADVICE, EXCEPTION_ADVICE, LOCK_ADVICE, find_advice};
use super::{ParseResult, Parser};
use crate::ast::{Awaited, Block, Expression, ExpressionKind, Statement, StatementKind};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;

impl Parser<'_> {
    /// Parses the operand of the `await` at `at`.
    pub(super) fn awaited(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        if !self.scope.is_async {
            self.reject_outside_async(at, "await")?;
        }

        self.awaitable(at)
    }

    /// Parses a call that can be awaited, and returns its `await`, which is located at `at`.
    pub(super) fn awaitable(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let start = self.at();
        let has_prefix = self.take_asyncio_prefix()?;
        let (Token::Word(name), Token::Symbol("(")) = (self.token(), self.peek(1)) else {
            let is_acquire = self.rest_of_statement().any(|it| it.1 == Token::Word("acquire"));
            let why = if is_acquire { LOCK_ADVICE } else { AWAITABLE_ADVICE };
            return Err(Diagnostic::from_phrase(start, why));
        };
        self.next += 2;

        let function = if has_prefix { None } else { self.functions.get(name).copied() };
        let (awaited, parts) = match (function, name) {
            (Some(index), _) if self.output.functions[index].is_async => {
                (Awaited::Helper, vec![self.call_function(index, start)?])
            }
            (Some(_), _) => {
                return Err(diagnostic!(
                    at,
                    "`{name}` is no `async def`. Remove `await`, or write `async` before its `def`.",
                    "`{name}` 不是 `async def`。请去掉 `await`，或者在它的 `def` 前加上 `async`。"
                ));
            }
            (None, "call") => (Awaited::Reply, self.operands_of_call(start)?),
            (None, "sleep") => (Awaited::Sleep, self.operands_of_sleep(start)?),
            (None, "wait_until") => (Awaited::Condition, self.operands_of_wait(start)?),
            (None, _) if self.original_name(name) == "gather" => {
                (Awaited::Gather, vec![self.gathered(start)?])
            }
            (None, _) => {
                let why = find_advice(name).unwrap_or(AWAITABLE_ADVICE);
                return Err(Diagnostic::from_phrase(start, why));
            }
        };
        self.node(at, ExpressionKind::Await(awaited), parts)
    }

    /// Parses the rest of `spawn(helper(...))`, after the first `(`.
    pub(super) fn spawned_call(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let usage = || {
            diagnostic!(
                at,
                "Write `spawn(helper(...))`, with one call of an `async def`.",
                "写法是 `spawn(helper(...))`，括号里是对一个 `async def` 的调用。"
            )
        };
        let start = self.at();
        let (Token::Word(name), Token::Symbol("(")) = (self.token(), self.peek(1)) else {
            return Err(usage());
        };
        let index = self.async_function(name).ok_or_else(usage)?;

        self.next += 2;
        let call = self.call_function(index, start)?;
        self.expect(")", usage)?;
        Ok(call)
    }

    /// Reports `word` outside an `async def`. In a top-level function, the rest of the line is still
    /// parsed, so that its other errors are found in the same round.
    pub(super) fn reject_outside_async(
        &mut self,
        at: SourceLocation,
        word: &str,
    ) -> ParseResult<()> {
        let Some(function) = self.top_level_function() else {
            return Err(diagnostic!(
                at,
                "`{word}` works only in an `async def` at the top level, such as `async def on_start():`.",
                "`{word}` 只能用在顶层的 `async def` 里，例如 `async def on_start():`。"
            ));
        };
        let (name, at) = (&function.name, function.at);
        let error = diagnostic!(
            at,
            "`{name}` waits, so write `async def {name}`.",
            "`{name}` 里有等待操作，请写成 `async def {name}`。"
        );
        // The number of errors is limited, so one for each function must suffice.
        if !self.output.diagnostics.contains(&error) {
            self.output.diagnostics.push(error);
        }
        Ok(())
    }

    /// Parses `to, "kind", fields..., timeout=ms)`.
    fn operands_of_call(&mut self, at: SourceLocation) -> ParseResult<Vec<Expression>> {
        let mut arguments = self.arguments()?;
        let is_timeout = |it: &Expression| it.keyword() == Some("timeout");
        let timeout = arguments.iter().position(is_timeout).map(|nth| arguments.remove(nth).parts);

        match self.message(arguments, at) {
            Ok(request) if matches!(request.kind, ExpressionKind::Send(Some(_))) => {
                Ok([request].into_iter().chain(timeout.into_iter().flatten()).collect())
            }
            _ => Err(diagnostic!(
                at,
                "Write `await call(to, \"kind\", arguments)`: one process, then the name of its handler in quotes, without `on_`.",
                "写法是 `await call(to, \"kind\", arguments)`：先写一个进程，再写带引号的处理函数名（不含 `on_`）。"
            )),
        }
    }

    /// Parses `ms)`.
    fn operands_of_sleep(&mut self, at: SourceLocation) -> ParseResult<Vec<Expression>> {
        let arguments = self.arguments()?;
        match &arguments[..] {
            [duration] if !duration.is_starred() && duration.keyword().is_none() => Ok(arguments),
            _ => Err(diagnostic!(
                at,
                "Write `await sleep(100)`, with a duration in milliseconds.",
                "写法是 `await sleep(100)`，时长以毫秒为单位。"
            )),
        }
    }

    /// Parses `lambda: condition, timeout=ms)`. The condition belongs to the enclosing function.
    fn operands_of_wait(&mut self, at: SourceLocation) -> ParseResult<Vec<Expression>> {
        let usage = || {
            diagnostic!(
                at,
                "Write `await wait_until(lambda: condition)`, without `:=` in the condition. It may be followed by `timeout=100`.",
                "写法是 `await wait_until(lambda: 条件)`，条件里不能有 `:=`，后面可以加 `timeout=100`。"
            )
        };
        self.expect("lambda", usage)?;
        self.expect(":", usage)?;
        let condition = self.operand(Self::expression)?;
        self.comma(")")?;

        let assigns = condition.contains(&|it| matches!(it.kind, ExpressionKind::NamedValue));
        match &mut self.arguments()?[..] {
            _ if assigns => Err(usage()),
            [] => Ok(vec![condition]),
            [timeout] if timeout.keyword() == Some("timeout") => {
                Ok(vec![condition, timeout.parts.remove(0)])
            }
            _ => Err(usage()),
        }
    }

    /// Parses `try:`, `except TimeoutError:`, `else:` and `finally:`, with their blocks.
    pub(super) fn try_statement(&mut self, at: SourceLocation) -> StatementKind {
        let unsupported = |at| Diagnostic::from_phrase(at, EXCEPTION_ADVICE);
        let body = self.clause("try", |_| Ok(()));
        if !self.is("except") && !self.is("finally") {
            self.output.diagnostics.push(unsupported(at));
        }

        let mut handler = None;
        while self.is("except") {
            let (start, is_first) = (self.at(), handler.is_none());
            handler = Some(self.clause("except", |parser| {
                parser.take_asyncio_prefix().map_err(|_| unsupported(start))?;
                if !is_first || !parser.take("TimeoutError") || parser.is("as") {
                    return Err(unsupported(start));
                }
                if parser.scope.is_async { Ok(()) } else { parser.reject_outside_async(at, "try") }
            }));
        }

        let tried = match handler {
            Some(handler) => {
                let kind = StatementKind::Try(body, handler, self.else_block());
                if !self.is("finally") {
                    return kind;
                }
                vec![Statement { at, kind }]
            }
            None => body,
        };
        let cleanup =
            if self.is("finally") { self.clause("finally", |_| Ok(())) } else { Block::new() };
        StatementKind::Finally(tried, cleanup)
    }

    /// Parses a block that starts with `word`. `read` parses the rest of its header.
    fn clause(&mut self, word: &str, read: impl FnOnce(&mut Self) -> ParseResult<()>) -> Block {
        self.next += 1;
        let head = self.head(word, read);
        self.block(word, head.is_some())
    }
}
