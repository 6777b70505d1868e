//! Warnings about valid code that is probably unintended. They never change how a program runs.

use crate::ast::{
    Block, Collection, Expression, ExpressionKind, Function, StatementKind, all_statements,
};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::faults::declaration_warnings;
use crate::lexer::MAX_DIAGNOSTICS;
use crate::library::{Builtin, Method};
use crate::parse::{Reference, ReferenceKind, similar_name};
use crate::program::{Program, TemporalOperator, property_operator};
use crate::references::ReferenceIndex;
use crate::value::Value;

/// Returns the warnings about properties that check nothing. They withhold the tick.
pub fn ineffective_properties(program: &Program, uses: &ReferenceIndex) -> Vec<Diagnostic> {
    let warn = |(index, function)| match property_operator(function, uses.called[index]) {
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
    let Function { at, name, parameters, body, .. } = &program.functions[index];
    if name.starts_with("on_") || uses.called[index] {
        return None;
    }

    let lowercase = name.to_ascii_lowercase();
    let prefixes = ["never", "always", "eventually", "leads_to", "reachable"];
    let reads_process = |one: &&Reference| match &one.kind {
        ReferenceKind::Attribute(name) => program.variables.iter().any(|it| it.name == *name),
        _ => false,
    };
    let takes_processes = *parameters == ["processes"]
        || parameters.len() == 1 && uses.reached_from(index).iter().any(reads_process);
    let first_word = lowercase.split('_').next().unwrap_or_default();
    let is_like_property = prefixes.iter().any(|prefix| lowercase.starts_with(prefix))
        || takes_processes
            && (contains(body, &may_check) || similar_name(first_word, prefixes).is_some());
    is_like_property.then(|| {
        let at = *at;
        diagnostic!(
            at,
            "`{name}` is never called, so it is not checked. A property takes `processes`, and its name begins with `never_`, `always_`, `eventually_`, `leads_to_` or `reachable_`.",
            "`{name}` 从未被调用，所以不会被检查。性质函数的参数是 `processes`，名字要以 `never_`、`always_`、`eventually_`、`leads_to_` 或 `reachable_` 开头。"
        )
    })
}

/// True if a statement may check a condition. One that prints or lists values does not.
fn may_check(statement: &StatementKind) -> bool {
    use ExpressionKind as Kind;
    match statement {
        StatementKind::Assert(..) => true,
        StatementKind::Return(value) => match &value.kind {
            Kind::Constant(Value::None | Value::Text(_)) | Kind::FString => false,
            Kind::Builtin(Builtin::Str | Builtin::Repr) | Kind::Method(Method::Join) => false,
            Kind::Collection(Collection::List | Collection::Dict) | Kind::Comprehension(_) => {
                has_condition(value)
            }
            _ => true,
        },
        _ => false,
    }
}

/// True if an expression compares, negates, or filters the items of a comprehension.
fn has_condition(it: &Expression) -> bool {
    use ExpressionKind as Kind;
    it.contains(&|it| match &it.kind {
        Kind::Operation(operator) => operator.is_comparison(),
        Kind::Comparisons(_) | Kind::Not | Kind::And | Kind::Or | Kind::Call(_) => true,
        Kind::Comprehension(_) | Kind::Generator => {
            it.parts[1..].chunks(3).any(|clause| !matches!(clause[2].kind, Kind::Constant(_)))
        }
        _ => false,
    })
}

/// Returns true if any statement of a block matches, at any depth.
fn contains(block: &Block, is_match: &dyn Fn(&StatementKind) -> bool) -> bool {
    all_statements(block).iter().any(|statement| is_match(&statement.kind))
}
