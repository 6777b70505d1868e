//! Parses functions, lambdas and type hints.

use super::hints::similar_name;
use super::names::Scope;
use super::{ParseResult, Parser, ReferenceKind, ReferenceSource};
use crate::ast::{Block, Expression, ExpressionKind, Function, Statement, StatementKind};
use crate::diagnostic::{SourceLocation, Suggestion, diagnostic};
use crate::lexer::Token;
use crate::library::{Builtin, MODULES};
use crate::program::temporal_operator;

impl<'a> Parser<'a> {
    /// Parses a top-level `def`.
    pub(super) fn function(&mut self, at: SourceLocation) {
        self.in_unindented_body = false;
        self.scope.is_async = self.take("async");
        let (Some(function), Some(ReferenceSource::Function(index))) = (self.def(at), self.current)
        else {
            return;
        };
        let name = &function.name;
        if self.functions.get(&**name) != Some(&index) {
            self.output.diagnostics.push(diagnostic!(
                at,
                "The function `{name}` is already defined above.",
                "上面已经有函数 `{name}` 了。"
            ));
        }
        self.output.functions[index] = function;
    }

    /// Parses a `def` in a block, as an assignment to a local variable.
    pub(super) fn nested_function(&mut self, at: SourceLocation) -> ParseResult<StatementKind> {
        let name = if let Token::Word(name) = self.peek(1) { name } else { "" };
        if name.starts_with("on_") || temporal_operator(name).is_some() || self.is_top_level() {
            return Err(diagnostic!(
                at,
                "This function must be at the top level. Remove this line's indentation.",
                "这个函数必须写在顶层。请去掉这一行的缩进。"
            ));
        }
        let variable = self.loop_variable(name, at, false)?;
        if let ExpressionKind::Local(index) = variable.kind {
            self.scope.locals[usize::from(index)].is_function = true;
        }
        let closure = self.closure(at, |parser| Ok(parser.def(at).unwrap_or_default()))?;
        Ok(StatementKind::Assign(vec![variable], closure))
    }

    pub(super) fn lambda(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        self.next += 1;
        self.closure(at, |parser| {
            let head = Function { name: "lambda".to_owned(), at, ..parser.parameters(":")? };
            let kind = StatementKind::Return(parser.expression()?);
            Ok(parser.finish_function(head, vec![Statement { at, kind }]))
        })
    }

    /// Calls `read` in a new scope, and returns the function as a value.
    fn closure(
        &mut self,
        at: SourceLocation,
        read: impl FnOnce(&mut Self) -> ParseResult<Function>,
    ) -> ParseResult<Expression> {
        self.outer_scopes.push(std::mem::take(&mut self.scope));
        let function = self.nested(read);
        self.scope = self.outer_scopes.pop().unwrap_or_default();
        let index = self.output.closures.len() as u16;
        self.output.closures.push(function?);
        self.record_reference(at, ReferenceKind::FunctionValue);
        self.node(at, ExpressionKind::Closure(index), Vec::new())
    }

    /// Parses a `def` in the current scope. Returns `None` if its first line has an error.
    fn def(&mut self, at: SourceLocation) -> Option<Function> {
        self.next += 1;
        let head = self.head("def", Self::signature);
        let summary = self.docstring_summary();
        self.scope.later = self.find_bindings();
        let body = self.block("def", head.is_some());
        let head = Function { at, summary, ..head? };
        self.reject_misspelt();
        Some(self.finish_function(head, body))
    }

    /// Returns the first line of the docstring, if the next block starts with one.
    fn docstring_summary(&self) -> Option<String> {
        let [Token::Newline, Token::Indent, Token::String(literal), Token::Newline] =
            [0, 1, 2, 3].map(|offset| self.peek(offset))
        else {
            return None;
        };
        let first = literal.text.lines().map(str::trim).find(|line| !line.is_empty())?;
        Some(first.replace("\\\"", "\"").replace("\\'", "'"))
    }

    /// Completes a function with its body and the variables of the current scope.
    pub(super) fn finish_function(&self, head: Function, body: Block) -> Function {
        let Scope { ref locals, height, captures, is_async, .. } = self.scope;
        let locals = locals.iter().map(|local| local.name.to_owned()).collect();
        Function { locals, body, height, captures, is_async, ..head }
    }

    /// Reports an unread local whose name resembles a process variable, as in `balot = 1`.
    fn reject_misspelt(&mut self) {
        for local in self.scope.locals.iter().filter(|local| !local.is_read) {
            if let Some(other) = similar_name(local.name, self.variables.keys().copied()) {
                let name = local.name;
                self.output.diagnostics.push(diagnostic!(
                    local.at,
                    "`{name}` is never read.{hint}",
                    "没有地方用到 `{name}`。{hint}",
                    hint = Suggestion(Some(other))
                ));
            }
        }
    }

    /// Parses a function's name, parameters and return type.
    fn signature(&mut self) -> ParseResult<Function> {
        let name = self.name("the name of the function", "函数名")?.to_owned();
        let at = self.at();
        self.expect("(", || {
            diagnostic!(
                at,
                "A function's name is followed by its parameters in parentheses, or by `()`.",
                "函数名后面要有括号，里面写参数；没有参数就写 `()`。"
            )
        })?;
        let function = Function { name, ..self.parameters(")")? };
        if self.take("->") {
            self.skip_type();
        }
        Ok(function)
    }

    /// Parses parameters up to `close`, and declares them.
    fn parameters(&mut self, close: &str) -> ParseResult<Function> {
        let mut function = Function::default();
        let mut positional = None;
        // A default value may declare variables of its own, which must follow the parameters.
        let mut defaults = Vec::new();
        while !self.take(close) {
            let at = self.at();
            if self.is("**") {
                return Err(diagnostic!(
                    at,
                    "`**` parameters are not supported. Pass a dict as one argument.",
                    "不支持 `**` 参数。请把字典作为一个参数传入。"
                ));
            }
            if positional.is_none() && self.take("*") {
                positional = Some(function.parameters.len());
                if self.take(",") {
                    continue;
                }
                function.is_variadic = true;
            }
            let name = self.name("the name of a parameter", "参数名")?;
            self.declare_local(name, at, true)?;
            function.parameters.push(name.to_owned());
            if close == ")" && self.take(":") {
                self.skip_type();
            }
            defaults.push(self.take("=").then(|| (self.next, self.skip_type())));
            let at = self.at();
            if !self.is(close) {
                self.expect(",", || {
                    diagnostic!(at, "Separate parameters with commas.", "两个参数之间要有逗号。")
                })?;
            }
        }
        let (end, count) = (self.next, function.parameters.len());
        self.scope.set_visible(0..count, false);
        let parse = |range: Option<(usize, usize)>| {
            let Some((start, end)) = range else { return Ok(None) };
            self.next = start;
            let value = self.expression()?;
            if self.next != end {
                self.comma(close)?;
            }
            Ok(Some(value))
        };
        let defaults: ParseResult<_> = defaults.into_iter().map(parse).collect();
        self.scope.set_visible(0..count, true);
        function.defaults = defaults?;
        function.positional = positional.unwrap_or(count);
        self.next = end;
        Ok(function)
    }

    /// Skips a type hint or a default value. Returns the index of the token after it.
    pub(super) fn skip_type(&mut self) -> usize {
        let mut in_lambda = false;
        let inside = self.rest_of_statement().take_while(|(_, token, depth)| match token {
            _ if *depth != 0 => *depth > 0,
            Token::Word("lambda") => {
                in_lambda = true;
                true
            }
            Token::Symbol(":") => std::mem::take(&mut in_lambda),
            Token::Symbol("," | "=") => in_lambda,
            _ => true,
        });
        self.next += inside.count();
        self.next
    }

    /// Parses the `: type` of a variable. Type hints are ignored, but an unknown word is probably
    /// a misspelt `disk`.
    pub(super) fn variable_annotation(&mut self) -> ParseResult<()> {
        let at = self.at();
        self.next += 1;
        let is_type = match self.token() {
            Token::Word(word @ ("disk" | "setting" | "assume" | "show")) => {
                return Err(diagnostic!(
                    at,
                    "`{word}` belongs only on a definition at the top level, without indentation.",
                    "`{word}` 只能写在顶层（不缩进）的定义里。"
                ));
            }
            Token::Word(word) => {
                let is_storage = similar_name(word, ["disk", "setting", "assume"]).is_some();
                Builtin::find(word).is_some_and(Builtin::is_type)
                    || ["float", "object", "bytes", "any"].contains(&word)
                    || MODULES.contains(&self.original_name(word))
                    || self.find_class(word).is_some()
                    || word.starts_with(char::is_uppercase) && (!is_storage || word == "Dict")
            }
            other => matches!(other, Token::String(_)),
        };
        if !is_type {
            return Err(diagnostic!(
                at,
                "After the colon, write `disk` (persisted across crashes), `setting` (adjustable on the page), `assume` (an assumption), `show` (the picture) or a type.",
                "冒号后面写 `disk`（崩溃后仍保留）、`setting`（可以在页面上设置）、`assume`（声明假设）、`show`（声明画法）或类型。"
            ));
        }
        self.skip_type();
        Ok(())
    }
}
