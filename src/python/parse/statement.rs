//! Parses blocks and statements.

use super::hints::{find_statement_advice, is_reserved};
use super::{ParseResult, Parser, ends_statement};
use crate::ast::{Block, Collection, Expression, ExpressionKind, Statement, StatementKind};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::value::Value;

impl<'a> Parser<'a> {
    /// Parses a block's header up to its colon. Returns `None` after an error.
    pub(super) fn head<T>(
        &mut self,
        word: &str,
        read: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> Option<T> {
        let start = self.next;
        let head = read(self).and_then(|head| self.colon(word).map(|()| head));
        head.map_err(|why| self.recover(start, why)).ok()
    }

    pub(super) fn colon(&mut self, word: &str) -> ParseResult<()> {
        if self.is("=") {
            return self.end();
        }
        let at = self.at();
        self.expect(":", || {
            diagnostic!(
                at,
                "A line that starts with `{word}` must end with a colon.",
                "以 `{word}` 开头的行要以冒号 `:` 结尾。"
            )
        })
    }

    /// Parses the block after a header: a statement on the same line, or an indented block.
    pub(super) fn block(&mut self, word: &str, is_head_valid: bool) -> Block {
        if self.token() != Token::Newline {
            return self.line(Self::simple_statements);
        }
        self.next += 1;
        if self.token() == Token::Indent {
            return self.body();
        }
        if is_head_valid {
            self.reject_unindented(word);
        }
        Block::new()
    }

    /// Reports an unindented block, and parses the lines that probably belong to it.
    fn reject_unindented(&mut self, word: &str) {
        self.output.diagnostics.push(diagnostic!(
            self.at(),
            "The body of the `{word}` above must be indented by four spaces. For an empty body, write `pass`.",
            "属于上面 `{word}` 的内容要缩进：在前面加四个空格。如果什么都不做，就写 `pass`。"
        ));
        self.in_unindented_body = word == "def";
        if !self.in_unindented_body && self.has_else_at_same_level() {
            // After too many errors, the parser reaches the end before the `else`.
            while !self.is("elif") && !self.is("else") && !self.is_at_end() {
                self.line(Self::statement);
            }
        }
    }

    /// True if an `else` follows at the same indentation, so that the lines before it were meant as
    /// a block.
    fn has_else_at_same_level(&self) -> bool {
        let mut depth = 0;
        let mut is_first = true;
        for (token, _) in self.tokens.iter().skip(self.next) {
            match token {
                Token::Indent => depth += 1,
                Token::Dedent if depth == 0 => return false,
                Token::Dedent => depth -= 1,
                Token::Word("elif" | "else") if depth == 0 && is_first => return true,
                _ => {}
            }
            is_first = matches!(token, Token::Newline | Token::Indent | Token::Dedent);
        }
        false
    }

    /// Parses an indented block.
    pub(super) fn body(&mut self) -> Block {
        self.next += 1;
        let mut all = Block::new();
        let nested = self.nested(|parser| {
            while !parser.is_at_end() && parser.token() != Token::Dedent {
                all.extend(parser.line(Self::statement));
            }
            Ok(())
        });
        if let Err(why) = nested {
            self.output.diagnostics.push(why);
            self.next = self.tokens.len();
        }
        self.next += 1;
        all
    }

    /// Parses the block under a line with an error, only to report further errors.
    pub(super) fn skip_body(&mut self) {
        self.next += 1;
        if self.token() == Token::Indent {
            self.body();
        }
    }

    /// Parses one line. Returns no statement after an error.
    fn line(&mut self, read: impl FnOnce(&mut Self) -> ParseResult<Block>) -> Block {
        let start = self.next;
        match read(self) {
            Ok(statements) => statements,
            Err(why) => {
                self.recover(start, why);
                self.skip_body();
                Block::new()
            }
        }
    }

    pub(super) fn statement(&mut self) -> ParseResult<Block> {
        let at = self.at();
        let kind = match self.token() {
            Token::Indent => {
                self.output.diagnostics.push(diagnostic!(
                    at,
                    "Unexpected indent: the line above does not start a block.",
                    "这一行比上一行缩进得更深，但上一行并没有开始代码块。"
                ));
                self.body();
                StatementKind::Pass
            }
            Token::Symbol("@") => {
                return Err(diagnostic!(
                    at,
                    "The only decorator is `@dataclass`, above a top-level class. A function whose name starts with `on_` needs none.",
                    "装饰器只支持顶层类上的 `@dataclass`。名字以 `on_` 开头的函数不需要装饰器。"
                ));
            }
            Token::Word("if") => self.branches(),
            Token::Word("for") => self.for_loop(),
            Token::Word("while") => self.while_loop(),
            Token::Word("try") => self.try_statement(at),
            Token::Word("async") if self.peek(1) == Token::Word("with") => {
                return Ok(self.async_with(at));
            }
            Token::Word("def") => self.nested_function(at)?,
            _ => return self.simple_statements(),
        };
        Ok(vec![Statement { at, kind }])
    }

    /// Parses an `if` with its `elif` and `else` branches.
    fn branches(&mut self) -> StatementKind {
        let mut branches = Vec::new();
        let mut word = "if";
        while self.is(word) {
            self.next += 1;
            let condition = self.head(word, Self::expression);
            let block = self.block(word, condition.is_some());
            branches.extend(condition.map(|condition| (condition, block)));
            word = "elif";
        }
        StatementKind::If(branches, self.else_block())
    }

    pub(super) fn else_block(&mut self) -> Block {
        if !self.take("else") {
            return Block::new();
        }
        let head = self.head("else", Self::no_condition);
        self.block("else", head.is_some())
    }

    fn no_condition(&mut self) -> ParseResult<()> {
        if !self.is("if") {
            return Ok(());
        }
        Err(diagnostic!(
            self.at(),
            "In Python `else if` is one word: `elif`.",
            "在 Python 中，`else if` 要写成 `elif`。"
        ))
    }

    fn for_loop(&mut self) -> StatementKind {
        self.next += 1;
        let head = self.head("for", |parser| {
            let first = parser.scope.local_count();
            let variables = parser.loop_variables(false)?;
            // In `for log in log`, the items are those of the outer variable.
            let declared = first..parser.scope.local_count();
            parser.scope.set_visible(declared.clone(), false);
            let items = parser.tuple();
            parser.scope.set_visible(declared, true);
            Ok((variables, items?))
        });
        let (body, otherwise) = self.loop_blocks("for", head.is_some());
        head.map_or(StatementKind::Pass, |(variables, items)| {
            StatementKind::For(variables, items, body, otherwise)
        })
    }

    fn while_loop(&mut self) -> StatementKind {
        self.next += 1;
        let head = self.head("while", Self::expression);
        let (body, otherwise) = self.loop_blocks("while", head.is_some());
        head.map_or(StatementKind::Pass, |condition| {
            StatementKind::While(condition, body, otherwise)
        })
    }

    /// Parses the body of a loop, and the block of its `else`.
    fn loop_blocks(&mut self, word: &str, is_valid: bool) -> (Block, Block) {
        self.scope.loop_depth += 1;
        let body = self.block(word, is_valid);
        self.scope.loop_depth -= 1;
        (body, self.else_block())
    }

    /// Parses simple statements that are separated by semicolons, and the end of their line.
    fn simple_statements(&mut self) -> ParseResult<Block> {
        let mut all = Block::new();
        loop {
            let at = self.at();
            all.push(Statement { at, kind: self.simple(at)? });
            if !self.take(";") || self.token() == Token::Newline {
                return self.end().map(|()| all);
            }
        }
    }

    pub(super) fn simple(&mut self, at: SourceLocation) -> ParseResult<StatementKind> {
        self.reject_unsupported_statement(at)?;
        let Token::Word(
            word @ ("pass" | "break" | "continue" | "return" | "assert" | "raise" | "del"
            | "global" | "nonlocal" | "import" | "from"),
        ) = self.token()
        else {
            return self.assignment();
        };
        self.next += 1;
        let is_bare = ends_statement(self.token());
        Ok(match word {
            "break" | "continue" if self.scope.loop_depth == 0 => {
                return Err(diagnostic!(
                    at,
                    "`{word}` works only in a loop. To leave a function, write `return`.",
                    "`{word}` 只能用在循环里。要退出函数，请写 `return`。"
                ));
            }
            "break" => StatementKind::Break,
            "continue" => StatementKind::Continue,
            "return" if self.is_top_level() => {
                return Err(diagnostic!(
                    at,
                    "`return` works only in a function. Indent it under its `def`.",
                    "`return` 只能用在函数里。请把它缩进到所属的 `def` 下面。"
                ));
            }
            "return" if is_bare => StatementKind::Return(Expression::constant(at, Value::None)),
            "return" => StatementKind::Return(self.tuple()?),
            "assert" => {
                let condition = self.expression()?;
                let text = if self.take(",") { Some(self.expression()?) } else { None };
                StatementKind::Assert(condition, text)
            }
            "raise" => self.raise(at)?,
            "del" => {
                let target = self.tuple()?;
                reject_deleted_variable(&target)?;
                self.check_target(&target)?;
                StatementKind::Delete(target)
            }
            "global" | "nonlocal" => self.global_names(word).map(|()| StatementKind::Pass)?,
            "import" | "from" => self.import(word).map(|()| StatementKind::Pass)?,
            _ => StatementKind::Pass,
        })
    }

    /// Parses `raise Error("text")`, which stops the process like a failed assertion.
    fn raise(&mut self, at: SourceLocation) -> ParseResult<StatementKind> {
        if ends_statement(self.token()) {
            return Err(diagnostic!(
                at,
                "An exception cannot be raised again. To pass a timeout on, replace `except` by `finally`. To report a failure, return a value such as `None`.",
                "异常不能重新抛出。要让超时继续向外传递，请把 `except` 改成 `finally`；要报告失败，请返回一个值，例如 `None`。"
            ));
        }
        self.take_asyncio_prefix()?;
        let name = self.name(
            "an exception, as in `ValueError(\"why\")`,",
            "异常，例如 `ValueError(\"why\")`",
        )?;
        if name == "TimeoutError" && self.output.functions.iter().any(|it| it.is_async) {
            return Err(diagnostic!(
                at,
                "Only `timeout=` can raise `TimeoutError`. To report a failure, return a value such as `None`.",
                "只有 `timeout=` 能抛出 `TimeoutError`。要报告失败，请返回一个值，例如 `None`。"
            ));
        }
        let mut pieces = vec![Expression::constant(at, Value::text(name))];
        if self.is("(") {
            pieces.extend([Expression::constant(at, Value::text(": ")), self.expression()?]);
        }
        let text = self.node(at, ExpressionKind::FString, pieces)?;
        Ok(StatementKind::Assert(Expression::constant(at, Value::Bool(false)), Some(text)))
    }

    /// Parses the names after `global` or `nonlocal`.
    fn global_names(&mut self, word: &str) -> ParseResult<()> {
        loop {
            let at = self.at();
            let name = self.name("the name of a variable", "变量名")?;
            self.scope.later.remove(name);
            if word == "nonlocal" {
                self.declare_early(name, at);
            }

            if word == "nonlocal" && self.find_local(name).is_some() {
                self.scope.nonlocals.push(name);
            } else if self.variables.contains_key(name) {
                self.scope.globals.push(name);
            } else {
                return Err(self.unknown_name(name, at));
            }
            if !self.take(",") {
                return Ok(());
            }
        }
    }

    /// Consumes the end of a line.
    pub(super) fn end(&mut self) -> ParseResult<()> {
        let at = self.at();
        Err(match self.token() {
            Token::Newline => {
                self.next += 1;
                return Ok(());
            }
            Token::Symbol("=") => diagnostic!(
                at,
                "`=` assigns a value. To compare, write `==`.",
                "`=` 是给变量赋值。要比较是否相等，请写 `==`。"
            ),
            Token::Symbol(":") => diagnostic!(
                at,
                "No block starts here. Remove the colon.",
                "这里不开始代码块，请去掉冒号。"
            ),
            _ => diagnostic!(
                at,
                "The line should end here. Write one statement per line.",
                "这一行应该在这里结束。一行只写一条语句。"
            ),
        })
    }

    /// Rejects a Python statement that this language does not support.
    pub(super) fn reject_unsupported_statement(&self, at: SourceLocation) -> ParseResult<()> {
        let Token::Word(word) = self.token() else { return Ok(()) };
        // The word may still name a variable, unless Python reserves it.
        let is_variable = match self.peek(1) {
            Token::Symbol("(") => word != "match" || self.functions.contains_key(word),
            Token::Symbol(_) => true,
            _ => false,
        };
        match find_statement_advice(word) {
            Some(why) if !is_variable || is_reserved(word) => Err(Diagnostic::from_phrase(at, why)),
            _ => Ok(()),
        }
    }
}

/// Rejects `del name`. Only items and slices can be deleted.
fn reject_deleted_variable(target: &Expression) -> ParseResult<()> {
    match target.kind {
        ExpressionKind::Subscript | ExpressionKind::Slice => Ok(()),
        ExpressionKind::Collection(Collection::Tuple) => {
            target.parts.iter().try_for_each(reject_deleted_variable)
        }
        _ => Err(diagnostic!(
            target.at,
            "`del` removes items, as in `del votes[key]`. To reset a variable, assign `None` to it.",
            "`del` 用来删除元素，例如 `del votes[key]`。要重置变量，请把它赋值为 `None`。"
        )),
    }
}
