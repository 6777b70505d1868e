//! Parses blocks and statements.

use super::hints::{UNSUPPORTED_STATEMENTS, find_advice};
use super::{PREDEFINED_VARIABLES, ParseResult, Parser, ReferenceKind};
use crate::ast::{
    Block, Collection, Expression, ExpressionKind, Method, Operator, Statement, StatementKind,
};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::value::Value;

/// The augmented assignment operators.
const UPDATES: [(&str, Operator); 6] = [
    ("+=", Operator::Plus),
    ("-=", Operator::Minus),
    ("*=", Operator::Times),
    ("//=", Operator::Divide),
    ("%=", Operator::Remainder),
    ("|=", Operator::Union),
];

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

    fn colon(&mut self, word: &str) -> ParseResult<()> {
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
    pub(super) fn block(&mut self, word: &str, head: SourceLocation, is_head_valid: bool) -> Block {
        if self.token() != Token::Newline {
            return self.line(Self::simple).into_iter().collect();
        }
        self.next += 1;
        if self.token() == Token::Indent {
            return self.body();
        }
        if is_head_valid {
            self.reject_unindented(word, head.line);
        }
        Block::new()
    }

    /// Reports an unindented block, and parses the lines that probably belong to it.
    fn reject_unindented(&mut self, word: &str, line: u32) {
        self.output.diagnostics.push(diagnostic!(
            self.at(),
            "The body of the `{word}` on line {line} must be indented by four spaces. For an empty body, write `pass`.",
            "属于第 {line} 行 `{word}` 的内容要缩进：在前面加四个空格。如果什么都不做，就写 `pass`。"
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

    /// Parses one line. Returns `None` after an error.
    fn line(
        &mut self,
        read: impl FnOnce(&mut Self) -> ParseResult<Statement>,
    ) -> Option<Statement> {
        let start = self.next;
        match read(self) {
            Ok(statement) => Some(statement),
            Err(why) => {
                self.recover(start, why);
                self.skip_body();
                None
            }
        }
    }

    fn statement(&mut self) -> ParseResult<Statement> {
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
            Token::Word("if") => self.branches(),
            Token::Word("for") => self.for_loop(at),
            _ => return self.simple(),
        };
        Ok(Statement { at, kind })
    }

    /// Parses an `if` with its `elif` and `else` branches.
    fn branches(&mut self) -> StatementKind {
        let mut branches = Vec::new();
        let mut word = "if";
        while self.is(word) {
            let at = self.at();
            self.next += 1;
            let condition = self.head(word, Self::expression);
            let block = self.block(word, at, condition.is_some());
            branches.extend(condition.map(|condition| (condition, block)));
            word = "elif";
        }
        let at = self.at();
        let mut otherwise = Block::new();
        if self.take("else") {
            let head = self.head("else", Self::no_condition);
            otherwise = self.block("else", at, head.is_some());
        }
        StatementKind::If(branches, otherwise)
    }

    fn no_condition(&mut self) -> ParseResult<()> {
        if !self.is("if") {
            return Ok(());
        }
        Err(diagnostic!(
            self.at(),
            "In Python `else if` is one word: `elif`.",
            "在 Python 中，`else if` 要写成一个词：`elif`。"
        ))
    }

    fn for_loop(&mut self, at: SourceLocation) -> StatementKind {
        self.next += 1;
        let head = self.head("for", |parser| {
            let variables = parser.loop_variables(false)?;
            Ok((variables, parser.tuple()?))
        });
        let body = self.block("for", at, head.is_some());
        head.map_or(StatementKind::Pass, |(variables, items)| {
            StatementKind::For(variables, items, body)
        })
    }

    /// Parses a simple statement, up to the end of its line.
    fn simple(&mut self) -> ParseResult<Statement> {
        let at = self.at();
        self.reject_unsupported_statement(at)?;
        let kind = match self.token() {
            Token::Word("pass") => {
                self.next += 1;
                StatementKind::Pass
            }
            Token::Word("return") => {
                self.next += 1;
                let is_bare = self.token() == Token::Newline;
                let nothing = Expression::constant(at, Value::None);
                StatementKind::Return(if is_bare { nothing } else { self.tuple()? })
            }
            Token::Word("assert") => {
                self.next += 1;
                let condition = self.expression()?;
                let text = if self.take(",") { Some(self.expression()?) } else { None };
                StatementKind::Assert(condition, text)
            }
            _ => self.assignment()?,
        };
        self.end()?;
        Ok(Statement { at, kind })
    }

    /// Parses an assignment, an augmented assignment or an expression statement.
    fn assignment(&mut self) -> ParseResult<StatementKind> {
        let start = self.next;
        if let Some(equals) = self.find_equals() {
            // Parse the right side first, so that `count = count + 1` requires an existing `count`.
            self.next = equals + 1;
            self.reject_second_equals()?;
            let value = self.tuple()?;
            self.reject_assigned_mutation(&value)?;
            let end = std::mem::replace(&mut self.next, start);
            self.equals = equals;
            let target = self.tuple();
            self.equals = 0;
            let target = target?;
            if self.next != equals {
                return Err(self.invalid_target());
            }
            self.next = end;
            self.check_target(&target)?;
            return Ok(StatementKind::Assign(target, value));
        }
        let target = self.tuple()?;
        let Some((_, operator)) = UPDATES.iter().find(|(symbol, _)| self.is(symbol)) else {
            return self.check_effect(&target).map(|()| StatementKind::Evaluate(target));
        };
        self.next += 1;
        self.check_target(&target)?;
        Ok(StatementKind::Update(target, *operator, self.tuple()?))
    }

    /// Rejects an expression statement without effect, such as `count + 1`.
    fn check_effect(&self, value: &Expression) -> ParseResult<()> {
        let at = value.at;
        match value.kind {
            _ if self.token() != Token::Newline => Ok(()),
            ExpressionKind::Call(_)
            | ExpressionKind::Builtin(_)
            | ExpressionKind::Method(_)
            | ExpressionKind::Send(_)
            | ExpressionKind::Conditional => Ok(()),
            // A placeholder for the call of a function whose definition had an error.
            ExpressionKind::Constant(Value::None) => Ok(()),
            ExpressionKind::Operation(Operator::Equal) => Err(diagnostic!(
                at,
                "`==` compares. To assign a value, write `=`.",
                "`==` 用来比较。要给变量赋值，请写 `=`。"
            )),
            _ => Err(diagnostic!(
                at,
                "This line has no effect. To keep the value, assign it: `x = ...`.",
                "这一行没有任何作用。要保留这个值，请把它存入变量：`x = ...`。"
            )),
        }
    }

    fn invalid_target(&self) -> Diagnostic {
        let at = self.at();
        if self.is(":") {
            return diagnostic!(
                at,
                "Type annotations are not supported: write `count = 0`.",
                "这里的变量不写类型：直接写 `count = 0`。"
            );
        }
        diagnostic!(
            at,
            "The left side of `=` must be a variable or one of its items.",
            "`=` 左边只能是变量或其元素。"
        )
    }

    fn reject_second_equals(&self) -> ParseResult<()> {
        let Some(second) = self.find_equals() else { return Ok(()) };
        Err(diagnostic!(
            self.tokens[second].1,
            "A line can have only one `=`. To compare, write `==`.",
            "一行只写一个 `=`。要比较是否相等，请写 `==`。"
        ))
    }

    /// Returns the index of this line's `=` token outside brackets.
    fn find_equals(&self) -> Option<usize> {
        let mut depth = 0;
        let rest = self.tokens[self.next.min(self.tokens.len())..].iter();
        let index = rest.map(|(token, _)| *token).position(|token| {
            depth += super::expression::depth_change(token);
            depth == 0 && token == Token::Symbol("=") || token == Token::Newline
        });
        index.map(|index| self.next + index).filter(|index| self.tokens[*index].0 != Token::Newline)
    }

    /// Rejects `heard = heard.add(p)`, which would set `heard` to None.
    fn reject_assigned_mutation(&self, value: &Expression) -> ParseResult<()> {
        if !matches!(
            value.kind,
            ExpressionKind::Method(Method::Append | Method::Add | Method::Remove | Method::Discard)
        ) {
            return Ok(());
        }
        Err(diagnostic!(
            value.at,
            "This modifies a list or set in place and returns nothing. Remove the `=` and its left side.",
            "它直接修改列表或集合，没有返回值。请去掉前面的变量名和 `=`。"
        ))
    }

    /// Checks that `target` can be assigned to, and records which process variables it writes.
    fn check_target(&mut self, target: &Expression) -> ParseResult<()> {
        if let ExpressionKind::Collection(Collection::Tuple) = target.kind {
            return target.parts.iter().try_for_each(|part| self.check_target(part));
        }
        if let ExpressionKind::Subscript = target.kind {
            self.record_reply(&target.parts[0], &target.parts[1], target.at);
        }
        match target.as_target() {
            Some((ExpressionKind::Global(variable), _)) => self.record_write(*variable, target.at),
            Some(_) => Ok(()),
            None if matches!(target.kind, ExpressionKind::Slice) => Err(diagnostic!(
                target.at,
                "Slice assignment is not supported. Build a new list: `log = log[:2] + entries`.",
                "不支持给切片赋值。请重新拼接：`log = log[:2] + entries`。"
            )),
            // A placeholder for a name from a line with an error.
            None if !self.poisoned.is_empty() => Ok(()),
            None => Err(diagnostic!(
                target.at,
                "The left side of `=` must be a variable or one of its items.",
                "`=` 左边只能是变量或其元素。"
            )),
        }
    }

    /// Records a write to a process variable. Predefined variables are read-only.
    pub(super) fn record_write(&mut self, variable: u16, at: SourceLocation) -> ParseResult<()> {
        let index = usize::from(variable);
        match PREDEFINED_VARIABLES.get(index).copied() {
            None => {}
            Some(name @ ("decided" | "proposed")) => {
                let verb = if name == "decided" { "decide" } else { "propose" };
                return Err(diagnostic!(
                    at,
                    "`{name}` is set automatically when you call `{verb}(value)`.",
                    "调用 `{verb}(value)` 后，`{name}` 会自动改变。"
                ));
            }
            Some(name) => {
                return Err(diagnostic!(
                    at,
                    "`{name}` is predefined and read-only. Choose another name.",
                    "`{name}` 是预定义的，不能修改。请换一个名字。"
                ));
            }
        }
        self.record_reference(at, ReferenceKind::Write(variable));
        Ok(())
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
        let is_variable = self.tokens.get(self.next + 1).is_some_and(|(token, _)| {
            matches!(token, Token::Symbol("=" | ":" | "+=" | "-=" | "." | "["))
        });
        match find_advice(&UNSUPPORTED_STATEMENTS, word) {
            Some(why) if !is_variable || super::hints::is_reserved(word) => {
                Err(diagnostic!(at, "{why}", "{why}", why = why))
            }
            _ => Ok(()),
        }
    }
}
