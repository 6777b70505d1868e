//! Warnings about code that expects a reply from `send`.

use crate::ast::{Awaited, Expression, ExpressionKind as Kind, StatementKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::program::Program;

/// Finds the calls of `send` whose result is used.
pub fn find(program: &Program) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();
    for function in program.all_code() {
        // In a handler, `return send(...)` only leaves early. A lambda cannot avoid the `return`.
        let discards_result = function.name.starts_with("on_") || function.name == "lambda";
        for statement in all_statements(&function.body) {
            let is_used = match statement.kind {
                StatementKind::Evaluate(_) => false,
                StatementKind::Return(_) => !discards_result,
                _ => true,
            };
            for expression in statement.kind.expressions() {
                visit(expression, is_used, &mut warnings);
            }
        }
    }
    warnings
}

fn visit(it: &Expression, is_used: bool, warnings: &mut Vec<Diagnostic>) {
    if is_used && matches!(it.kind, Kind::Send(_)) {
        warnings.push(diagnostic!(
            it.at,
            "`send` does not wait for a reply, so its result is always `None`. Write `await call(...)` in an `async def`, and let the handler `return` its answer.",
            "`send` 不会等待回复，所以它的结果总是 `None`。请在 `async def` 里写 `await call(...)`，并让处理函数用 `return` 返回结果。"
        ));
    }
    for (index, part) in it.parts.iter().enumerate() {
        if let (Kind::Await(Awaited::Reply), 0) = (&it.kind, index) {
            visit(part, false, warnings);
            continue;
        }
        let is_result = matches!(
            (&it.kind, index),
            (Kind::Conditional, 1 | 2) | (Kind::And | Kind::Or, 1) | (Kind::Comprehension(_), 0)
        );
        visit(part, is_used || !is_result, warnings);
    }
}
