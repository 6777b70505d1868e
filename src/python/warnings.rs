//! Warnings about valid code that is probably unintended. They never change how a program runs.

use crate::ast::{Block, ExpressionKind, Function, StatementKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::faults::declaration_warnings;
use crate::lexer::MAX_DIAGNOSTICS;
use crate::parse::{Reference, ReferenceKind};
use crate::program::{Program, TemporalOperator, property_operator};
use crate::references::ReferenceIndex;
use crate::value::Value;

/// Returns the warnings about properties that check nothing. They withhold the tick.
pub fn ineffective_properties(program: &Program, uses: &ReferenceIndex) -> Vec<Diagnostic> {
    let warn = |(index, function): (usize, &Function)| match property_operator(
        function,
        uses.called[index],
    ) {
        Some(operator) => missing_result(function, operator),
        None => uncalled_property(program, index, uses),
    };
    program.functions.iter().enumerate().filter_map(warn).collect()
}

/// Returns the warnings that the program has so far and those about its declarations, in source order.
pub fn find_warnings(program: &Program) -> Vec<Diagnostic> {
    let mut all = declaration_warnings(program);
    all.extend(program.warnings.iter().cloned());
    all.sort();
    all.dedup_by(|a, b| a.at.line == b.at.line && a.has_same_message(b));
    all.truncate(MAX_DIAGNOSTICS);
    all
}

fn missing_result(function: &Function, operator: TemporalOperator) -> Option<Diagnostic> {
    let returns_value = |action: &StatementKind| match action {
        StatementKind::Return(value) => {
            !matches!(value.kind, ExpressionKind::Constant(Value::None))
        }
        _ => false,
    };
    if contains(&function.body, &returns_value) {
        return None;
    }
    let at = function.at;
    let name = &function.name;
    match operator {
        // A failing assertion violates the property.
        TemporalOperator::Never
            if contains(&function.body, &|it| matches!(it, StatementKind::Assert(..))) =>
        {
            None
        }
        TemporalOperator::Never => Some(diagnostic!(
            at,
            "`{name}` returns nothing, so it holds in every run. Write `return` before its condition.",
            "`{name}` 没有返回值，所以在任何运行中都成立。请在条件前写上 `return`。"
        )),
        _ => Some(diagnostic!(
            at,
            "`{name}` returns nothing, so it is never true. Write `return` before its condition.",
            "`{name}` 没有返回值，所以永远不为真。请在条件前写上 `return`。"
        )),
    }
}

fn uncalled_property(program: &Program, index: usize, uses: &ReferenceIndex) -> Option<Diagnostic> {
    let Function { at, name, parameters, .. } = &program.functions[index];
    if name.starts_with("on_") || uses.called[index] {
        return None;
    }

    let lowercase = name.to_ascii_lowercase();
    let prefixes = ["never", "always", "eventually", "leads_to", "reachable"];
    let reads_process = |one: &&Reference| match &one.kind {
        ReferenceKind::Attribute(name) => program.variables.iter().any(|it| it.name == *name),
        _ => false,
    };
    let is_like_property = *parameters == ["processes"]
        || prefixes.iter().any(|prefix| lowercase.starts_with(prefix))
        || parameters.len() == 1 && uses.reached_from(index).iter().any(reads_process);
    is_like_property.then(|| {
        let at = *at;
        diagnostic!(
            at,
            "`{name}` is never called, so it is not checked. A property takes `processes`, and its name begins with `never_`, `always_`, `eventually_`, `leads_to_` or `reachable_`.",
            "`{name}` 从未被调用，所以不会被检查。性质函数的参数是 `processes`，名字要以 `never_`、`always_`、`eventually_`、`leads_to_` 或 `reachable_` 开头。"
        )
    })
}

/// Returns true if any statement of a block matches, at any depth.
fn contains(block: &Block, is_match: &dyn Fn(&StatementKind) -> bool) -> bool {
    all_statements(block).iter().any(|statement| is_match(&statement.kind))
}
