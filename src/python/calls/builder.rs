//! Constructors for generated syntax trees.

use super::machine::RETURNED;
use crate::ast::{
    Block, Collection, Expression, ExpressionKind, Function, Operator, Statement, StatementKind,
};
use crate::diagnostic::SourceLocation;
use crate::library::{Builtin, Method};
use crate::value::{Callable, Value};

/// The height of generated code, which is added to that of the author's code within it.
pub const GENERATED_HEIGHT: u32 = 10;

/// Builds code whose runtime errors are reported on one of the author's lines.
#[derive(Clone, Copy)]
pub struct Builder {
    pub at: SourceLocation,
}

impl Builder {
    pub fn near(at: SourceLocation) -> Self {
        Self { at: at.generated() }
    }

    pub fn node(self, kind: ExpressionKind, parts: Vec<Expression>) -> Expression {
        Expression { parts, ..Expression::leaf(self.at, kind) }
    }

    pub fn constant(self, value: Value) -> Expression {
        Expression::constant(self.at, value)
    }

    pub fn none(self) -> Expression {
        self.constant(Value::None)
    }

    pub fn int(self, number: i64) -> Expression {
        self.constant(Value::Int(number))
    }

    pub fn function_value(self, index: usize) -> Expression {
        Expression::callable(self.at, Callable::Function(index as u16))
    }

    pub fn local(self, index: u16) -> Expression {
        Expression::leaf(self.at, ExpressionKind::Local(index))
    }

    pub fn global(self, index: u16) -> Expression {
        Expression::leaf(self.at, ExpressionKind::Global(index))
    }

    pub fn tuple(self, items: Vec<Expression>) -> Expression {
        self.node(ExpressionKind::Collection(Collection::Tuple), items)
    }

    /// Returns the outcome of a function that has returned `value`.
    pub fn returned(self, value: Expression) -> Expression {
        self.tuple(vec![self.int(RETURNED), value])
    }

    pub fn subscript(self, collection: Expression, key: Expression) -> Expression {
        self.node(ExpressionKind::Subscript, vec![collection, key])
    }

    /// Returns `local[position]`.
    pub fn item(self, local: u16, position: usize) -> Expression {
        self.subscript(self.local(local), self.int(position as i64))
    }

    pub fn operation(self, left: Expression, operator: Operator, right: Expression) -> Expression {
        self.node(ExpressionKind::Operation(operator), vec![left, right])
    }

    pub fn is_not_none(self, value: Expression) -> Expression {
        self.operation(value, Operator::NotEqual, self.none())
    }

    pub fn builtin(self, builtin: Builtin, arguments: Vec<Expression>) -> Expression {
        self.node(ExpressionKind::Builtin(builtin), arguments)
    }

    pub fn method(self, receiver: Expression, method: Method, argument: Expression) -> Expression {
        self.node(ExpressionKind::Method(method), vec![receiver, argument])
    }

    pub fn call(self, function: usize, arguments: Vec<Expression>) -> Expression {
        self.node(ExpressionKind::Call(function as u16), arguments)
    }

    pub fn statement(self, kind: StatementKind) -> Statement {
        Statement { at: self.at, kind }
    }

    pub fn evaluate(self, value: Expression) -> Statement {
        self.statement(StatementKind::Evaluate(value))
    }

    pub fn assign(self, target: Expression, value: Expression) -> Statement {
        self.statement(StatementKind::Assign(vec![target], value))
    }

    pub fn set(self, local: u16, value: Expression) -> Statement {
        self.assign(self.local(local), value)
    }

    pub fn increase(self, local: u16, by: i64) -> Statement {
        self.set(local, self.operation(self.local(local), Operator::Plus, self.int(by)))
    }

    pub fn delete(self, target: Expression) -> Statement {
        self.statement(StatementKind::Delete(target))
    }

    pub fn branch(self, condition: Expression, then: Block, otherwise: Block) -> Statement {
        self.statement(StatementKind::If(vec![(condition, then)], otherwise))
    }

    pub fn repeat(self, condition: Expression, body: Block) -> Statement {
        self.statement(StatementKind::While(condition, body, Block::new()))
    }

    pub fn give(self, result: Expression) -> Statement {
        self.statement(StatementKind::Return(result))
    }

    /// Returns a function whose first `parameters` local variables are its parameters.
    pub fn function(self, name: &str, parameters: usize, locals: usize, body: Block) -> Function {
        Function {
            name: name.to_owned(),
            at: self.at,
            parameters: vec![String::new(); parameters],
            defaults: vec![None; parameters],
            positional: parameters,
            locals: vec![String::new(); locals],
            body,
            height: GENERATED_HEIGHT,
            ..Function::default()
        }
    }
}
