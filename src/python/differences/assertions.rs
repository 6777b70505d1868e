//! Warnings about assertions that do not test what they seem to.

use crate::ast::{Collection, Expression, ExpressionKind as Kind, StatementKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::program::Program;
use crate::value::Value;

pub fn find(program: &Program) -> Vec<Diagnostic> {
    let statements = program.all_code().flat_map(|function| all_statements(&function.body));
    let conditions = statements.filter_map(|statement| match &statement.kind {
        StatementKind::Assert(condition, _) => Some(condition),
        _ => None,
    });
    conditions.filter_map(check_condition).collect()
}

fn check_condition(condition: &Expression) -> Option<Diagnostic> {
    let at = condition.at;
    match (&condition.kind, &condition.parts[..]) {
        (Kind::Collection(Collection::Tuple), [_, ..]) => Some(diagnostic!(
            at,
            "This is a tuple, so the assertion always holds. Write `assert condition, \"message\"`, without parentheses around both.",
            "这是一个元组，所以断言总是成立。请写 `assert 条件, \"消息\"`，不要用括号把两者括在一起。"
        )),
        (Kind::Constant(Value::Text(_)) | Kind::FString, _) => Some(diagnostic!(
            at,
            "This is a string, and no condition. Write `assert condition, \"message\"`.",
            "这是字符串，不是条件。请写 `assert 条件, \"消息\"`。"
        )),
        (Kind::Collection(_) | Kind::Comprehension(_), [first, ..]) if is_test(first) => {
            Some(diagnostic!(
                at,
                "This collection counts as true even if a condition in it is false. Put `all(...)` or `any(...)` around it.",
                "即使其中有条件不成立，这个容器也算作真。请在外面加上 `all(...)` 或 `any(...)`。"
            ))
        }
        _ => None,
    }
}

/// True if the value of an expression is `True` or `False`, or is built from such values.
fn is_test(it: &Expression) -> bool {
    match it.kind {
        Kind::Operation(operator) => operator.is_comparison(),
        Kind::Comparisons(_) | Kind::FractionComparisons(_) | Kind::Not => true,
        Kind::And | Kind::Or => it.parts.iter().any(is_test),
        _ => false,
    }
}
