//! The variables that the text of a program suggests for the bands of its diagram.

use crate::ast::{Awaited, Expression, ExpressionKind, Statement, StatementKind, all_statements};
use crate::parse::PREDEFINED_VARIABLES;
use crate::process::Process;
use crate::program::Program;
use crate::show::Shown;
use crate::value::Value;
use std::collections::BTreeSet;

/// Returns the variables that a statement's own conditions and comparisons read.
fn tested_in(statement: &StatementKind) -> Vec<usize> {
    use ExpressionKind as Kind;
    let expressions = statement.expressions();
    if let StatementKind::If(..) | StatementKind::While(..) | StatementKind::Assert(..) = statement
    {
        return expressions.into_iter().flat_map(Expression::globals).collect();
    }

    let mut all = Vec::new();
    for expression in expressions {
        expression.walk(&mut |part| match part.kind {
            Kind::Operation(operator) if operator.is_comparison() => all.extend(part.globals()),
            Kind::Comparisons(_) | Kind::Not => all.extend(part.globals()),
            Kind::Conditional | Kind::Await(Awaited::Condition) => {
                all.extend(part.parts[0].globals());
            }
            _ => {}
        });
    }
    all
}

/// Returns the functions that a statement's own expressions call.
fn called_in(statement: &StatementKind) -> Vec<usize> {
    let mut all = Vec::new();
    for expression in statement.expressions() {
        expression.walk(&mut |part| {
            if let ExpressionKind::Call(function) = part.kind {
                all.push(usize::from(function));
            }
        });
    }
    all
}

impl Program {
    fn statements(&self) -> impl Iterator<Item = &Statement> {
        self.functions.iter().flat_map(|function| all_statements(&function.body))
    }

    /// Returns the indexes of the variables that a `show` line names, in its order.
    pub fn shown_variables(&self, subject: Shown) -> Vec<usize> {
        let lines = self.shown.iter().filter(|(it, _)| *it == subject);
        let values = lines.flat_map(|(_, code)| &code.body).flat_map(|it| it.kind.expressions());
        let mut seen = BTreeSet::new();
        values.flat_map(Expression::globals).filter(|index| seen.insert(*index)).collect()
    }

    /// Returns each assignment to a whole variable in a function, as (line, index of the variable).
    pub fn assignments(&self) -> Vec<(u32, usize)> {
        let mut all = Vec::new();
        for Statement { at, kind } in self.statements() {
            if let StatementKind::Assign(targets, _) = kind {
                let variables = targets.iter().filter_map(|it| it.kind.global_index());
                all.extend(variables.map(|index| (at.line, index)));
            }
        }
        all
    }

    /// Returns each use of one of `variables` in a function, as (line, index of the variable).
    pub fn uses_of(&self, variables: &[usize]) -> Vec<(u32, usize)> {
        let mut all = Vec::new();
        for Statement { at, kind } in self.statements() {
            let used = kind.expressions().into_iter().flat_map(Expression::globals);
            all.extend(used.filter(|it| variables.contains(it)).map(|index| (at.line, index)));
        }
        all
    }

    /// Returns the variables that are tested on the `lines`, or in the functions that those call.
    pub fn tested_on(&self, lines: &BTreeSet<u32>) -> BTreeSet<usize> {
        let mut pending: Vec<&Statement> =
            self.statements().filter(|it| lines.contains(&it.at.line)).collect();
        let mut visited = BTreeSet::new();
        let mut tested = BTreeSet::new();
        while let Some(Statement { kind, .. }) = pending.pop() {
            tested.extend(tested_in(kind));
            for function in called_in(kind) {
                if visited.insert(function) {
                    pending.extend(all_statements(&self.functions[function].body));
                }
            }
        }
        tested
    }
}

impl Process {
    /// True if a variable still has, or again has, the value that the top level gave it.
    pub fn has_initial_value(&self, index: usize) -> bool {
        self.variables()[index] == self.initial_variables()[index]
    }

    /// True if a function changes a variable by its name, or has changed it through another name.
    pub fn is_mutated(&self, index: usize) -> bool {
        let variable = &self.program().variables[index];
        let is_declared = index >= PREDEFINED_VARIABLES.len() && !variable.is_generated;
        variable.is_mutated || is_declared && !self.has_initial_value(index)
    }

    /// Returns the leases: the variables that the handler of a timer begins by resetting.
    pub fn leases(&self) -> Vec<usize> {
        let program = self.program();
        let is_docstring = |statement: &&Statement| match &statement.kind {
            StatementKind::Evaluate(it) => matches!(it.kind, ExpressionKind::Constant(_)),
            kind => matches!(kind, StatementKind::Pass),
        };
        let lease = |body: &[Statement]| {
            let first = body.iter().find(|statement| !is_docstring(statement))?;
            let StatementKind::Assign(targets, value) = &first.kind else { return None };
            let ExpressionKind::Constant(value) = &value.kind else { return None };
            let index = targets.first()?.kind.global_index()?;
            (self.initial_variables()[index] == *value).then_some(index)
        };
        program.timers.iter().filter_map(|it| lease(&program.functions[it.function].body)).collect()
    }

    /// Returns the variables that a condition tests together with a setting that is on.
    pub fn tested_with_settings(&self) -> BTreeSet<usize> {
        let program = self.program();
        let is_on = |index: &usize| {
            program.variables[*index].default.is_some()
                && self.variables()[*index] == Value::Bool(true)
        };
        let branches = program.statements().filter(|it| matches!(it.kind, StatementKind::If(..)));
        let conditions = branches.flat_map(|it| it.kind.expressions()).map(Expression::globals);
        let tested = conditions.filter(|variables| variables.iter().any(is_on)).flatten();
        tested.filter(|index| self.is_mutated(*index)).collect()
    }
}
