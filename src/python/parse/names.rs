//! Resolves names to local variables, process variables and functions.

use super::bindings::LaterBinding;
use super::hints::{RESERVED_WORDS, find_advice, similar_name};
use super::{ParseResult, Parser, ReferenceKind, ReferenceSource};
use crate::ast::{Expression, ExpressionKind, Function};
use crate::diagnostic::{Diagnostic, SourceLocation, Suggestion, diagnostic};
use crate::lexer::Token;
use crate::library::Builtin;
use crate::value::{Callable, Value};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of local variables of a function.
const MAX_LOCALS: usize = 200;

pub(super) struct Local<'a> {
    pub name: &'a str,
    pub at: SourceLocation,
    /// False if the variable is only assigned, which suggests a misspelling.
    pub is_read: bool,
    /// True if a nested `def` declared the variable.
    pub is_function: bool,
    /// False after the comprehension that declared the variable.
    is_visible: bool,
}

/// The state of the parser in one function.
#[derive(Default)]
pub(super) struct Scope<'a> {
    pub locals: Vec<Local<'a>>,
    /// The names that a `for` or a `def` further down makes local.
    pub later: BTreeMap<&'a str, LaterBinding>,
    /// The names in `global` and `nonlocal` statements.
    pub globals: Vec<&'a str>,
    pub nonlocals: Vec<&'a str>,
    /// True if the function uses a variable of an enclosing function.
    pub captures: bool,
    pub is_async: bool,
    pub height: u32,
    /// The number of loops around the current statement.
    pub loop_depth: u32,
}

impl Scope<'_> {
    pub fn find(&self, name: &str) -> Option<usize> {
        self.locals.iter().rposition(|local| local.is_visible && local.name == name)
    }

    pub fn local_count(&self) -> usize {
        self.locals.len()
    }

    pub fn set_visible(&mut self, locals: Range<usize>, is_visible: bool) {
        self.locals[locals].iter_mut().for_each(|local| local.is_visible = is_visible);
    }
}

impl<'a> Parser<'a> {
    /// True outside all functions and lambdas.
    pub(super) fn is_top_level(&self) -> bool {
        matches!(self.current, Some(ReferenceSource::TopLevel(_))) && self.outer_scopes.is_empty()
    }

    /// Returns the function that is being parsed, unless it is nested in another.
    pub(super) fn top_level_function(&self) -> Option<&Function> {
        match self.current? {
            ReferenceSource::Function(index) if self.outer_scopes.is_empty() => {
                self.output.functions.get(index)
            }
            _ => None,
        }
    }

    /// Returns the index of the `async def` with this name.
    pub(super) fn async_function(&self, name: &str) -> Option<usize> {
        self.functions.get(name).copied().filter(|index| self.output.functions[*index].is_async)
    }

    /// Returns the name that an import has renamed to `name`, or else `name` itself.
    pub(super) fn original_name<'n>(&self, name: &'n str) -> &'n str
    where
        'a: 'n,
    {
        self.aliases.get(name).copied().unwrap_or(name)
    }

    pub(super) fn declare_local(
        &mut self,
        name: &'a str,
        at: SourceLocation,
        is_read: bool,
    ) -> ParseResult<Expression> {
        let index = self.scope.locals.len();
        if index >= MAX_LOCALS {
            return Err(diagnostic!(
                at,
                "This function has too many variables. Split it into several functions.",
                "这个函数的变量太多了。请把它拆成几个函数。"
            ));
        }
        self.scope.locals.push(Local { name, at, is_read, is_function: false, is_visible: true });
        self.node(at, ExpressionKind::Local(index as u16), Vec::new())
    }

    /// Resolves the variable of a loop. It is local unless a `global` statement names it.
    pub(super) fn loop_variable(
        &mut self,
        name: &'a str,
        at: SourceLocation,
        is_inner: bool,
    ) -> ParseResult<Expression> {
        if !is_inner {
            self.scope.later.remove(name);
        }
        let is_known = self.scope.find(name).is_some()
            || self.scope.globals.contains(&name)
            || self.scope.nonlocals.contains(&name);
        if is_inner || !is_known {
            return self.declare_local(name, at, true);
        }
        let variable = self.bind(name, at)?;
        self.check_target(&variable)?;
        Ok(variable)
    }

    /// Declares the variable of a later `for` or `def`, if the code at `at` can see its value. That
    /// code is in a nested function, or in a loop around the statement.
    pub(super) fn declare_early(&mut self, name: &str, at: SourceLocation) {
        let innermost_first =
            std::iter::once(&mut self.scope).chain(self.outer_scopes.iter_mut().rev());
        for (levels, scope) in innermost_first.enumerate() {
            if scope.find(name).is_some() || scope.globals.contains(&name) {
                return;
            }
            let Some((&name, &binding)) = scope.later.get_key_value(name) else { continue };

            let is_repeated =
                scope.loop_depth > 0 && binding.loop_start.is_some_and(|start| start < at);
            if (levels > 0 || is_repeated) && scope.locals.len() < MAX_LOCALS {
                let is_function = binding.is_function;
                scope.locals.push(Local { name, at, is_read: true, is_function, is_visible: true });
            }
            return;
        }
    }

    /// Resolves a name that is assigned to. An unknown name declares a local variable.
    pub(super) fn bind(&mut self, name: &'a str, at: SourceLocation) -> ParseResult<Expression> {
        if let Some(index) = self.scope.find(name) {
            return self.node(at, ExpressionKind::Local(index as u16), Vec::new());
        }
        if self.scope.nonlocals.contains(&name)
            && let Some(outer) = self.find_outer(name)
        {
            return self.node(at, outer, Vec::new());
        }
        match self.variables.get(name) {
            Some(&index) => self.node(at, ExpressionKind::Global(index as u16), Vec::new()),
            None => self.declare_local(name, at, false),
        }
    }

    /// Returns the local variable `name` of this function or of an enclosing one.
    pub(super) fn find_local(&self, name: &str) -> Option<&Local<'a>> {
        let mut scopes = self.outer_scopes.iter().chain([&self.scope]).rev();
        scopes.find_map(|scope| Some(&scope.locals[scope.find(name)?]))
    }

    /// Resolves a variable of an enclosing function, and marks it as captured.
    fn find_outer(&mut self, name: &str) -> Option<ExpressionKind> {
        let mut scopes = self.outer_scopes.iter().enumerate().rev();
        let (level, index) = scopes.find_map(|(level, it)| Some((level, it.find(name)?)))?;
        self.outer_scopes[level].locals[index].is_read = true;
        self.outer_scopes[level + 1..].iter_mut().for_each(|scope| scope.captures = true);
        self.scope.captures = true;
        Some(ExpressionKind::Outer((self.outer_scopes.len() - level) as u8, index as u16))
    }

    /// Resolves a name that is read, if it is a variable.
    pub(super) fn read_variable(
        &mut self,
        name: &str,
        at: SourceLocation,
    ) -> ParseResult<Option<Expression>> {
        self.declare_early(name, at);
        let kind = if let Some(index) = self.scope.find(name) {
            self.scope.locals[index].is_read = true;
            ExpressionKind::Local(index as u16)
        } else if !self.scope.globals.contains(&name)
            && let Some(outer) = self.find_outer(name)
        {
            outer
        } else if let Some(&index) = self.variables.get(name) {
            let is_defined = self.output.variables[index].is_defined;
            if self.is_top_level() && !is_defined && !self.poisoned.contains(name) {
                return Err(diagnostic!(
                    at,
                    "`{name}` has no value yet: top-level variables are initialized in order.",
                    "`{name}` 还没有值：顶层变量从上到下依次初始化。"
                ));
            }
            self.record_reference(at, ReferenceKind::Read(index as u16));
            ExpressionKind::Global(index as u16)
        } else {
            return Ok(None);
        };
        self.node(at, kind, Vec::new()).map(Some)
    }

    /// Resolves the name that was just consumed, and that no `(` follows.
    pub(super) fn resolve_name(
        &mut self,
        name: &'a str,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        let is_assigned = self.next <= self.equals && !self.is("[") && !self.is(".");
        if is_assigned && self.operand_depth == 0 {
            return self.bind(name, at);
        }
        if let Some(variable) = self.read_variable(name, at)? {
            return Ok(variable);
        }
        if let Some(class) = self.find_class(name) {
            return self.class_value(class, at);
        }
        if let Some(member) = self.module_member(name, at)? {
            return Ok(member);
        }
        if self.is_assigned_later(name) {
            return self.declare_local(name, at, true);
        }
        if let Some(callable) = self.function_value(name, at) {
            return Ok(Expression::callable(at, callable));
        }
        if is_assigned {
            return self.declare_local(name, at, true);
        }
        if self.poisoned.contains(name) {
            return Ok(Expression::constant(at, Value::None));
        }
        Err(self.unknown_name(name, at))
    }

    /// True if an assignment further down may run first: `:=` in this statement, or a later line
    /// of the function while in a loop.
    fn is_assigned_later(&self, name: &str) -> bool {
        let assigns = |index: usize, symbol| {
            matches!(&self.tokens[index..], [(Token::Word(word), _), (Token::Symbol(it), _), ..]
                if *word == name && *it == symbol)
        };
        if self.rest_of_statement().any(|(index, ..)| assigns(index, ":=")) {
            return true;
        }
        let next_function = self.starts.iter().find(|start| **start >= self.next);
        let mut rest = self.next..next_function.map_or(self.tokens.len(), |start| *start);
        let starts_line = |index: usize| {
            matches!(self.tokens[index - 1].0, Token::Newline | Token::Indent | Token::Dedent)
        };
        self.scope.loop_depth > 0
            && rest.end <= self.tokens.len()
            && rest.any(|index| assigns(index, "=") && starts_line(index))
    }

    /// Resolves a function that is passed or stored. Elsewhere, as in `if is_leader:`, its
    /// parentheses were probably forgotten.
    fn function_value(&mut self, name: &str, at: SourceLocation) -> Option<Callable> {
        let before = self.next.checked_sub(2).map_or(Token::Newline, |index| self.tokens[index].0);
        let is_passed = matches!(self.token(), Token::Symbol("," | ")" | "]" | "}"))
            && matches!(before, Token::Symbol("(" | "[" | "{" | "," | ":" | "="));
        if let Some(&index) = self.functions.get(name) {
            if !is_passed || self.output.functions[index].is_async {
                return None;
            }
            self.record_reference(at, ReferenceKind::Call(index, None));
            self.record_reference(at, ReferenceKind::FunctionValue);
            return Some(Callable::Function(index as u16));
        }
        let builtin = Builtin::find(self.original_name(name))?;
        let is_compared = matches!(before, Token::Symbol("==" | "!=") | Token::Word("is" | "not"));
        (is_passed && builtin.is_value() || is_compared && builtin.is_type())
            .then_some(Callable::Builtin(builtin))
    }

    pub(super) fn unknown_name(&self, name: &str, at: SourceLocation) -> Diagnostic {
        if let Some(why) = find_advice(name) {
            return Diagnostic::from_phrase(at, why);
        }
        if self.async_function(name).is_some() {
            return diagnostic!(
                at,
                "`{name}` is an `async def`, so it cannot be passed or stored. Write `await {name}(...)`.",
                "`{name}` 是 `async def`，不能作为值传递或保存。请写 `await {name}(...)`。"
            );
        }
        let is_builtin = Builtin::find(name).is_some_and(Builtin::precedes_variables);
        if self.functions.contains_key(name) || is_builtin && !self.is(".") && !self.is("[") {
            return diagnostic!(
                at,
                "To call `{name}`, add parentheses: `{name}()`.",
                "要调用 `{name}`，请在后面加括号：`{name}()`。"
            );
        }
        let locals = self.scope.locals.iter().filter(|it| it.is_visible).map(|it| it.name);
        let words = RESERVED_WORDS.into_iter().filter(|word| word.len() > 3);
        let known = locals.chain(self.variables.keys().copied()).chain(words);
        if let Some(other) = similar_name(name, known) {
            let hint = Suggestion(Some(other));
            return diagnostic!(
                at,
                "`{name}` is not defined.{hint}",
                "`{name}` 未定义。{hint}",
                hint = hint
            );
        }
        diagnostic!(
            at,
            "`{name}` has no value yet. To keep it between events, initialize it at the top level: `{name} = 0`.",
            "`{name}` 还没有值。如果要在事件之间保留它，请在顶层初始化：`{name} = 0`。"
        )
    }
}
