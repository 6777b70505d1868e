//! Warnings about code that Python evaluates in another order.
//!
//! Python fetches a collection before it evaluates the arguments or keys that follow it. Here the
//! collection is fetched last, because a change needs its place.

use super::accesses::Accesses;
use super::variables::FunctionId;
use crate::ast::{Expression, ExpressionKind as Kind, StatementKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::Method;

pub fn find(accesses: &Accesses) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    for (id, function) in accesses.variables.functions() {
        function.walk_with_defaults(&mut |it| {
            let Kind::Method(method) = it.kind else { return };
            let (receiver, arguments) = it.parts.split_at(1);
            let is_reordered = accesses
                .of_expressions(receiver, id)
                .conflicts_with(accesses.of_expressions(arguments, id));
            if is_reordered
                || method.is_mutating() && has_disturbing_key(&receiver[0], id, accesses)
            {
                found.push(it.at);
            }
        });

        for statement in all_statements(&function.body) {
            let disturbs = |target| has_disturbing_key(target, id, accesses);
            let is_reordered = match &statement.kind {
                StatementKind::Assign(targets, _) => targets.iter().any(disturbs),
                StatementKind::Delete(target) => disturbs(target),
                StatementKind::Update(target, _, value)
                    if matches!(target.kind, Kind::Subscript) =>
                {
                    let writes = accesses.of_expressions([value], id).writes;
                    disturbs(target) || writes & accesses.of_target(target, id) != 0
                }
                _ => false,
            };
            found.extend(is_reordered.then_some(statement.at));
        }
    }

    let warn = |at| {
        diagnostic!(
            at,
            "One part of this line changes what another part uses, and Python evaluates them in another order. Store the argument, key or value in a variable first.",
            "这一行的某一部分会修改另一部分用到的值，而 Python 的求值顺序与这里不同。请先把实参、键或值存入变量。"
        )
    };
    found.into_iter().map(warn).collect()
}

/// True if evaluating a key of the target writes the variable that the target is part of.
fn has_disturbing_key(target: &Expression, function: FunctionId, accesses: &Accesses) -> bool {
    match target.kind {
        Kind::Collection(_) | Kind::Starred => {
            target.parts.iter().any(|part| has_disturbing_key(part, function, accesses))
        }
        Kind::Subscript | Kind::Slice | Kind::Method(Method::Get | Method::SetDefault) => {
            let writes = accesses.of_expressions(&target.parts[1..], function).writes;
            writes & accesses.of_target(target, function) != 0
                || has_disturbing_key(&target.parts[0], function, accesses)
        }
        _ => false,
    }
}
