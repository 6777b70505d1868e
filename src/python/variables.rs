//! The variables of a program: who captures them, and what they always hold.

use crate::ast::{Collection, Expression, ExpressionKind, Function, StatementKind, all_statements};
use crate::library::Builtin;
use crate::program::Program;
use crate::value::{Callable, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The index of a function in [`Program::all_code`].
pub type FunctionId = u16;

/// A variable of the source code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Name {
    Global(u16),
    Local(FunctionId, u16),
}

/// The type that a value certainly has, unless it is `None`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Dict,
    Function(FunctionId),
    Unknown,
}

pub struct Variables<'a> {
    pub program: &'a Program,
    pub code: Vec<&'a Function>,
    /// The function around each closure.
    parents: Vec<Option<FunctionId>>,
    captured: BTreeSet<Name>,
    types: BTreeMap<Name, Type>,
}

impl<'a> Variables<'a> {
    pub fn new(program: &'a Program) -> Self {
        let code: Vec<_> = program.all_code().collect();
        let mut parents = vec![None; code.len()];
        for (id, function) in (0..).zip(&code) {
            function.walk_with_defaults(&mut |it| {
                if let ExpressionKind::Closure(index) = it.kind {
                    parents[program.functions.len() + usize::from(index)] = Some(id);
                }
            });
        }

        let mut variables =
            Self { program, code, parents, captured: BTreeSet::new(), types: BTreeMap::new() };
        for (id, function) in variables.functions() {
            variables.add_function(id, function);
        }
        variables
    }

    pub fn functions(&self) -> Vec<(FunctionId, &'a Function)> {
        (0..).zip(self.code.iter().copied()).collect()
    }

    /// Returns the variable that an expression of `function` names.
    pub fn name(&self, it: &Expression, function: FunctionId) -> Option<Name> {
        match it.kind {
            ExpressionKind::Global(index) => Some(Name::Global(index)),
            ExpressionKind::Local(index) => Some(Name::Local(function, index)),
            ExpressionKind::Outer(levels, index) => {
                let parent = |inner: FunctionId, _| self.parents[usize::from(inner)];
                Some(Name::Local((0..levels).try_fold(function, parent)?, index))
            }
            _ => None,
        }
    }

    /// True if only its own function uses the variable.
    pub fn is_private(&self, name: Name) -> bool {
        matches!(name, Name::Local(..)) && !self.captured.contains(&name)
    }

    pub fn type_of(&self, it: &Expression, function: FunctionId) -> Type {
        match self.name(it, function) {
            Some(name) => self.types.get(&name).copied().unwrap_or(Type::Unknown),
            None => self.literal_type(it),
        }
    }

    /// Returns the type of an expression, as far as it does not depend on variables.
    pub fn literal_type(&self, it: &Expression) -> Type {
        use Builtin::{Counter, DefaultDict, Dict, FromKeys};
        use ExpressionKind as Kind;
        let closure = |index: usize| Type::Function((self.program.functions.len() + index) as u16);
        match &it.kind {
            Kind::Constant(Value::Function(callable)) => match &**callable {
                Callable::Function(index) => Type::Function(*index),
                Callable::Class(class) => closure(class.constructor),
                _ => Type::Unknown,
            },
            Kind::Closure(index) => closure(usize::from(*index)),
            Kind::Collection(Collection::Dict)
            | Kind::Comprehension(Collection::Dict)
            | Kind::Builtin(Dict | DefaultDict | Counter | FromKeys) => Type::Dict,
            _ => Type::Unknown,
        }
    }

    fn add_function(&mut self, id: FunctionId, function: &Function) {
        for index in 0..function.parameters.len() as u16 {
            self.add_type(Name::Local(id, index), Type::Unknown);
        }

        for statement in all_statements(&function.body) {
            for (target, value) in assignments(&statement.kind) {
                self.add_assignment(target, value, id);
            }
            if let StatementKind::For(target, ..) = &statement.kind {
                self.add_unknown(target, id);
            }
        }

        function.walk_with_defaults(&mut |it| match it.kind {
            ExpressionKind::Outer(..) => self.captured.extend(self.name(it, id)),
            ExpressionKind::NamedValue => self.add_assignment(&it.parts[0], &it.parts[1], id),
            ExpressionKind::Comprehension(_) | ExpressionKind::Generator => {
                it.parts[1..].chunks(3).for_each(|clause| self.add_unknown(&clause[0], id));
            }
            _ => {}
        });
    }

    fn add_assignment(&mut self, target: &Expression, value: &Expression, function: FunctionId) {
        let Some(name) = self.name(target, function) else {
            return self.add_unknown(target, function);
        };
        if !matches!(value.kind, ExpressionKind::Constant(Value::None)) {
            self.add_type(name, self.literal_type(value));
        }
    }

    fn add_unknown(&mut self, target: &Expression, function: FunctionId) {
        for variable in bound_variables(target) {
            if let Some(name) = self.name(variable, function) {
                self.add_type(name, Type::Unknown);
            }
        }
    }

    fn add_type(&mut self, name: Name, new: Type) {
        let known = self.types.entry(name).or_insert(new);
        if *known != new {
            *known = Type::Unknown;
        }
    }
}

/// Returns the variables to which an assignment to `target` gives a new value.
pub fn bound_variables(target: &Expression) -> Vec<&Expression> {
    match target.kind {
        ExpressionKind::Collection(_) | ExpressionKind::Starred => {
            target.parts.iter().flat_map(bound_variables).collect()
        }
        ExpressionKind::Subscript | ExpressionKind::Slice => Vec::new(),
        _ => vec![target],
    }
}

/// Returns the targets of an assignment with their values, splitting `a, b = x, y`.
pub fn assignments(statement: &StatementKind) -> Vec<(&Expression, &Expression)> {
    let StatementKind::Assign(targets, value) = statement else { return Vec::new() };
    match &targets[..] {
        [target] if target.is_plain_tuple() && value.is_plain_tuple() => {
            target.parts.iter().zip(&value.parts).collect()
        }
        _ => targets.iter().map(|target| (target, value)).collect(),
    }
}
