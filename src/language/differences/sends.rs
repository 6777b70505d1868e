//! Warnings about code that expects a reply from `send`.

use crate::ast::{Expression, ExpressionKind as Kind, StatementKind, all_statements};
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
            "`send` does not wait for a reply, so its result is always `None`. Let the receiver answer with `send(sender, ...)`, and continue in the handler of that message.",
            "`send` 不会等待回复，所以它的结果总是 `None`。请让接收方用 `send(sender, ...)` 回复，再在那条消息的处理函数里继续。"
        ));
    }
    for (index, part) in it.parts.iter().enumerate() {
        let is_result = matches!(
            (&it.kind, index),
            (Kind::Conditional, 1 | 2) | (Kind::And | Kind::Or, 1) | (Kind::Comprehension(_), 0)
        );
        visit(part, is_used || !is_result, warnings);
    }
}
