//! Parses assignments and expression statements, and checks their targets.

use super::{PREDEFINED_VARIABLES, ParseResult, Parser, ReferenceKind, ends_statement};
use crate::ast::{Collection, Expression, ExpressionKind, Operator, StatementKind};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::value::Value;

/// The augmented assignment operators.
const UPDATES: [(&str, Operator); 11] = [
    ("+=", Operator::Plus),
    ("-=", Operator::Minus),
    ("*=", Operator::Times),
    ("//=", Operator::Divide),
    ("%=", Operator::Remainder),
    ("**=", Operator::Power),
    ("|=", Operator::Union),
    ("&=", Operator::Intersection),
    ("^=", Operator::Xor),
    ("<<=", Operator::ShiftLeft),
    (">>=", Operator::ShiftRight),
];

impl Parser<'_> {
    /// Parses an assignment, an augmented assignment or an expression statement.
    pub(super) fn assignment(&mut self) -> ParseResult<StatementKind> {
        let equals = self.find_equals();
        if let Some(last) = equals.last() {
            // Parse the right side first, so that `count = count + 1` requires an existing `count`.
            let mut start = std::mem::replace(&mut self.next, last + 1);
            let value = self.tuple()?;
            reject_assigned_mutation(&value)?;
            let end = self.next;
            let mut targets = Vec::new();
            for index in equals {
                self.next = std::mem::replace(&mut start, index + 1);
                targets.push(self.target(index)?);
            }
            self.next = end;
            return Ok(StatementKind::Assign(targets, value));
        }
        if matches!((self.token(), self.peek(1)), (Token::Word(_), Token::Symbol(":")))
            && !ends_statement(self.peek(2))
        {
            self.next += 1;
            return self.variable_annotation().map(|()| StatementKind::Pass);
        }
        self.statement_start = self.at();
        let target = self.tuple()?;
        let Some((_, operator)) = UPDATES.iter().find(|(symbol, _)| self.is(symbol)) else {
            return self.expression_statement(target);
        };
        if matches!(target.kind, ExpressionKind::Slice | ExpressionKind::Collection(_)) {
            return Err(invalid_target(target.at));
        }
        self.next += 1;
        self.check_target(&target)?;
        Ok(StatementKind::Update(target, *operator, self.tuple()?))
    }

    /// Parses the target that ends at the `=` with index `equals`.
    fn target(&mut self, equals: usize) -> ParseResult<Expression> {
        self.equals = equals;
        let known = self.scope.local_count();
        let target = self.tuple();
        self.equals = 0;
        let target = target?;
        if self.is(":") {
            self.variable_annotation()?;
        }
        if self.next != equals {
            return Err(invalid_target(self.at()));
        }
        // Unpacking often declares variables that are not needed.
        if matches!(target.kind, ExpressionKind::Collection(_)) {
            self.scope.locals[known..].iter_mut().for_each(|local| local.is_read = true);
        }
        self.check_target(&target)?;
        Ok(target)
    }

    /// Parses `name := value`.
    pub(super) fn named_value(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        let name = self.name("a name", "名字")?;
        self.next += 1;
        let value = self.expression()?;
        let target = self.bind(name, at)?;
        self.check_target(&target)?;
        self.node(at, ExpressionKind::NamedValue, vec![target, value])
    }

    /// Rejects an expression without effect, such as `count + 1`.
    fn expression_statement(&self, value: Expression) -> ParseResult<StatementKind> {
        use ExpressionKind::{Await, Builtin, Call, CallValue, Method, NamedValue, Send};
        let at = value.at;
        let has_call = value.contains(&|it| {
            matches!(
                it.kind,
                Call(_) | CallValue | Builtin(_) | Method(_) | Send(_) | NamedValue | Await(_)
            )
        });
        match value.kind {
            _ if !ends_statement(self.token()) => {}
            // A docstring.
            ExpressionKind::Constant(Value::Text(_)) => return Ok(StatementKind::Pass),
            // Also the placeholder for the call of a function whose definition had an error.
            ExpressionKind::Constant(Value::None) | ExpressionKind::Conditional => {}
            ExpressionKind::Operation(Operator::Equal) => {
                return Err(diagnostic!(
                    at,
                    "`==` compares. To assign a value, write `=`.",
                    "`==` 用来比较。要给变量赋值，请写 `=`。"
                ));
            }
            ref kind if has_call && !matches!(kind, ExpressionKind::Operation(_)) => {}
            _ => {
                return Err(diagnostic!(
                    at,
                    "This line has no effect. To keep the value, assign it: `x = ...`.",
                    "这一行没有任何作用。要保留这个值，请把它存入变量：`x = ...`。"
                ));
            }
        }
        Ok(StatementKind::Evaluate(value))
    }

    /// Returns the indexes of the statement's `=` tokens, outside brackets and lambdas.
    pub(super) fn find_equals(&self) -> Vec<usize> {
        let outside = self.rest_of_statement().filter(|(.., depth)| *depth == 0);
        let before_lambda = outside.take_while(|(_, token, _)| *token != Token::Word("lambda"));
        let equals = before_lambda.filter(|(_, token, _)| *token == Token::Symbol("="));
        equals.map(|(index, ..)| index).collect()
    }

    /// Rejects a second starred target in one list of targets.
    pub(super) fn check_stars(&self, targets: &[Expression]) -> ParseResult<()> {
        match targets.iter().filter(|it| it.is_starred()).nth(1) {
            None => Ok(()),
            Some(second) => Err(diagnostic!(
                second.at,
                "Only one variable can have a `*`.",
                "只能有一个变量带 `*`。"
            )),
        }
    }

    /// Checks that `target` can be assigned to, and records which process variables it writes.
    pub(super) fn check_target(&mut self, target: &Expression) -> ParseResult<()> {
        let at = target.at;
        let collection = match target.kind {
            ExpressionKind::Collection(Collection::Tuple | Collection::List)
            | ExpressionKind::Starred => {
                self.check_stars(&target.parts)?;
                return target.parts.iter().try_for_each(|part| self.check_target(part));
            }
            ExpressionKind::Global(variable) => return self.assign_variable(variable, at),
            ExpressionKind::Local(_) | ExpressionKind::Outer(..) => return Ok(()),
            ExpressionKind::Subscript => {
                self.record_reply(&target.parts[0], &target.parts[1], at);
                &target.parts[0]
            }
            ExpressionKind::Slice => &target.parts[0],
            // A placeholder for a name from a line with an error.
            _ if !self.poisoned.is_empty() => return Ok(()),
            _ => return Err(invalid_target(at)),
        };

        match collection.variable() {
            Some(ExpressionKind::Global(variable)) => self.record_write(*variable, at),
            _ => Ok(()),
        }
    }

    /// Records an assignment to a whole process variable.
    fn assign_variable(&mut self, variable: u16, at: SourceLocation) -> ParseResult<()> {
        let index = usize::from(variable);
        if self.is_top_level() && index >= PREDEFINED_VARIABLES.len() {
            let is_redefined =
                std::mem::replace(&mut self.output.variables[index].is_defined, true);
            if is_redefined && self.output.variables[index].default.is_some() {
                return self.record_write(variable, at);
            }
            self.record_reference(at, ReferenceKind::Define(variable));
            return Ok(());
        }
        let name = &self.output.variables[index].name;
        let is_meant_as_local = self.uses_global || self.scope.later.contains_key(&**name);
        if is_meant_as_local && !self.scope.globals.contains(&&**name) {
            self.output.warnings.push(diagnostic!(
                at,
                "This changes the top-level `{name}`, although in Python it would be a local variable. Add `global {name}`, or choose another name.",
                "这里修改的是顶层变量 `{name}`，而在 Python 中它会是局部变量。请加上 `global {name}`，或者换一个名字。"
            ));
        }
        self.record_write(variable, at)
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
}

fn invalid_target(at: SourceLocation) -> Diagnostic {
    diagnostic!(
        at,
        "The left side of `=` must be a variable or one of its items.",
        "`=` 左边只能是变量或其元素。"
    )
}

/// Rejects `heard = heard.add(p)`, which would set `heard` to None.
fn reject_assigned_mutation(value: &Expression) -> ParseResult<()> {
    if !matches!(value.kind, ExpressionKind::Method(method) if method.returns_nothing()) {
        return Ok(());
    }
    Err(diagnostic!(
        value.at,
        "This modifies a collection in place and returns nothing. Remove the `=` and its left side.",
        "这个方法直接修改原来的值，没有返回值。请去掉前面的变量名和 `=`。"
    ))
}
