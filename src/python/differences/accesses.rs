//! The variables that code may read and write, directly or through calls.

use crate::ast::{Expression, ExpressionKind as Kind, Statement, StatementKind, all_statements};
use crate::library::Builtin::{DefaultDict, Filter, Map, Reduce};
use crate::variables::{FunctionId, Name, Type, Variables};
use std::ops::BitOrAssign;

/// A set of variables, as bits: the lower half for process variables, and the upper half for local
/// ones. Variables may share a bit, which can only add warnings.
pub type VariableSet = u128;

pub const LOCALS: VariableSet = VariableSet::MAX << 64;

fn bit(name: Name) -> VariableSet {
    match name {
        Name::Global(index) => 1 << (index % 64),
        Name::Local(function, index) => {
            1 << (64 + (u32::from(function) * 23 + u32::from(index)) % 64)
        }
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Access {
    pub reads: VariableSet,
    /// The variables that are assigned to or changed in place.
    pub writes: VariableSet,
    /// True for sending a message, a random choice and the like.
    pub has_effect: bool,
}

impl Access {
    pub fn is_pure(self) -> bool {
        self.writes == 0 && !self.has_effect
    }
}

impl BitOrAssign for Access {
    fn bitor_assign(&mut self, other: Self) {
        self.reads |= other.reads;
        self.writes |= other.writes;
        self.has_effect |= other.has_effect;
    }
}

pub struct Accesses<'a> {
    pub variables: &'a Variables<'a>,
    /// The access of a call of each function. The last entry stands for any function value.
    calls: Vec<Access>,
    /// The process variables that handlers write, as others may during an `await`.
    pub mutated: VariableSet,
}

impl<'a> Accesses<'a> {
    pub fn new(variables: &'a Variables<'a>) -> Self {
        let count = variables.code.len();
        let mut mutated = 0;
        for (index, variable) in (0..).zip(&variables.program.variables) {
            mutated |= if variable.is_mutated { bit(Name::Global(index)) } else { 0 };
        }

        let mut accesses = Self { variables, calls: vec![Access::default(); count + 1], mutated };
        let mut callers = vec![Vec::new(); count + 1];
        for (id, function) in variables.functions() {
            let mut own = Access::default();
            let is_shared = |name| !variables.is_private(name);
            for statement in all_statements(&function.body) {
                own.writes |= accesses.assigned(&statement.kind, id, &is_shared);
            }
            function.walk_with_defaults(&mut |it| {
                own |= accesses.of_node(it, id, &is_shared);
                if let Some(callee) = accesses.callee(it, id) {
                    callers[callee].push(usize::from(id));
                }
                if let Type::Function(value) = variables.literal_type(it) {
                    callers[usize::from(value)].push(count);
                }
            });
            accesses.calls[usize::from(id)] = own;
        }

        // An access grows at most once for each bit.
        let mut grown: Vec<usize> = (0..count).collect();
        while let Some(callee) = grown.pop() {
            let access = accesses.calls[callee];
            for &caller in &callers[callee] {
                let before = accesses.calls[caller];
                accesses.calls[caller] |= access;
                if accesses.calls[caller] != before {
                    grown.push(caller);
                }
            }
        }
        accesses
    }

    /// Returns the access of expressions in `function`.
    pub fn of_expressions<'e>(
        &self,
        all: impl IntoIterator<Item = &'e Expression>,
        function: FunctionId,
    ) -> Access {
        let mut access = Access::default();
        for expression in all {
            expression.walk(&mut |it| {
                access |= self.of_node(it, function, &|_| true);
                if let Some(callee) = self.callee(it, function) {
                    access |= self.calls[callee];
                }
            });
        }
        access
    }

    /// Returns the access of the function that `call` calls, or passes as a callback.
    pub fn of_callee(&self, call: &Expression, function: FunctionId) -> Access {
        self.callee(call, function).map_or_default(|callee| self.calls[callee])
    }

    pub fn of_block(&self, block: &[Statement], function: FunctionId) -> Access {
        let mut access = Access::default();
        for statement in all_statements(block) {
            access |= self.of_expressions(statement.kind.expressions(), function);
            access.writes |= self.assigned(&statement.kind, function, &|_| true);
        }
        access
    }

    /// Returns the variables that an assignment to `target` writes.
    pub fn of_target(&self, target: &Expression, function: FunctionId) -> VariableSet {
        self.written(target, function, &|_| true)
    }

    /// Returns the index in `calls` of the code that an expression itself may run.
    fn callee(&self, it: &Expression, function: FunctionId) -> Option<usize> {
        let callback = match &it.kind {
            Kind::Call(index) => return Some(usize::from(*index)),
            Kind::CallValue | Kind::Builtin(Map | Filter | Reduce | DefaultDict) => &it.parts[0],
            Kind::Keyword(name) if &**name == "key" => &it.parts[0],
            _ => return None,
        };
        match (self.variables.type_of(callback, function), &callback.kind) {
            (Type::Function(id), _) => Some(id.into()),
            (_, Kind::Constant(_) | Kind::BoundMethod(_)) => None,
            _ => Some(self.calls.len() - 1),
        }
    }

    /// Returns the access of an expression without its parts and calls, to the variables that count.
    fn of_node(
        &self,
        it: &Expression,
        function: FunctionId,
        counts: &dyn Fn(Name) -> bool,
    ) -> Access {
        let name = self.variables.name(it, function);
        let writes = match it.kind {
            Kind::NamedValue => self.written(&it.parts[0], function, counts),
            Kind::Method(method) if method.is_mutating() => {
                self.written(&it.parts[0], function, counts)
            }
            Kind::Await(_) => self.mutated,
            _ => 0,
        };
        let has_effect = match it.kind {
            Kind::Send(_) | Kind::Await(_) => true,
            Kind::Builtin(builtin) => builtin.has_effect(),
            _ => false,
        };
        Access { reads: name.filter(|name| counts(*name)).map_or(0, bit), writes, has_effect }
    }

    fn assigned(
        &self,
        statement: &StatementKind,
        function: FunctionId,
        counts: &dyn Fn(Name) -> bool,
    ) -> VariableSet {
        let targets = match statement {
            StatementKind::Assign(targets, _) => &targets[..],
            StatementKind::Update(target, ..)
            | StatementKind::Delete(target)
            | StatementKind::For(target, ..) => std::slice::from_ref(target),
            _ => &[],
        };
        targets.iter().fold(0, |all, target| all | self.written(target, function, counts))
    }

    fn written(
        &self,
        target: &Expression,
        function: FunctionId,
        counts: &dyn Fn(Name) -> bool,
    ) -> VariableSet {
        match target.kind {
            Kind::Collection(_) | Kind::Starred => {
                target.parts.iter().fold(0, |all, part| all | self.written(part, function, counts))
            }
            Kind::Subscript | Kind::Slice | Kind::Method(_) => {
                self.written(&target.parts[0], function, counts)
            }
            _ => self.variables.name(target, function).filter(|it| counts(*it)).map_or(0, bit),
        }
    }
}
