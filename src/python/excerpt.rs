//! The lines of a program that some of its settings affect.

use crate::ast::{Expression, ExpressionKind, Function, Statement, StatementKind, all_statements};
use crate::program::Program;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The lines to read for a change of settings, counted from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// Each `if` that tests a setting, with its block, and any other statement that reads one.
    pub marked: BTreeSet<u32>,
    /// The functions that contain those lines, and those that advance a variable of such a test.
    pub context: BTreeSet<u32>,
}

impl Program {
    /// Returns the excerpt for the settings with these names. Other names are ignored.
    pub fn excerpt(&self, settings: &[&str]) -> Excerpt {
        let is_setting = |index: &usize| {
            let variable = &self.variables[*index];
            variable.default.is_some() && settings.contains(&variable.name.as_str())
        };
        let lines: Vec<&str> = self.source().lines().collect();
        let has_default = |index: usize| self.variables[index].default.is_some();
        let top_level = self.initializers.iter().filter(|it| !it.declared.is_some_and(has_default));
        let bodies = self.functions.iter().chain(top_level.map(|it| &it.code));
        let (mut marked, mut tested) = (BTreeSet::new(), BTreeSet::new());
        for statement in bodies.flat_map(|function| all_statements(&function.body)) {
            let is_if = matches!(statement.kind, StatementKind::If(..));
            for expression in statement.kind.expressions() {
                let read = expression.globals();
                if read.iter().any(is_setting) {
                    // An `elif` starts on the line of its condition.
                    let start = if is_if { expression.at } else { statement.at };
                    marked.extend(indented_block(&lines, start.line));
                    tested.extend(read.into_iter().filter(|_| is_if));
                }
            }
        }
        let extent = |function: &Function| indented_block(&lines, function.at.line);
        let is_relevant = |function: &&Function| {
            let mut advanced = all_statements(&function.body).into_iter().filter_map(advances);
            extent(function).any(|line| marked.contains(&line))
                || advanced.any(|variable| tested.contains(&variable))
        };
        let context = self.functions.iter().filter(is_relevant).flat_map(extent).collect();
        Excerpt { marked, context }
    }
}

/// Returns the variable that a statement such as `lease += 1` or `keys.add(key)` changes.
fn advances(statement: &Statement) -> Option<usize> {
    let target = match &statement.kind {
        StatementKind::Update(target, ..) => target,
        StatementKind::Evaluate(Expression {
            kind: ExpressionKind::Method(method), parts, ..
        }) if method.is_mutating() => parts.first()?,
        _ => return None,
    };
    target.variable()?.global_index()
}

/// Returns the line `first` together with the lines that are indented below it.
fn indented_block(lines: &[&str], first: u32) -> RangeInclusive<u32> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let numbered = (1..).zip(lines).skip_while(|(number, _)| *number < first);
    let mut code = numbered.filter(|(_, line)| !line.trim().is_empty());
    let depth = code.next().map_or(0, |(_, line)| indent(line));
    let last = code.take_while(|(_, line)| indent(line) > depth).last();
    first..=last.map_or(first, |(number, _)| number)
}
