//! Finds the functions that use local variables of another, and are stored in a process variable.

use crate::ast::{Expression, ExpressionKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::Method;
use crate::program::Program;
use crate::variables::assignments;
use std::collections::BTreeMap;

/// An expression, with the index of its function in `Program::all_code`.
struct Source<'a> {
    value: &'a Expression,
    function: usize,
}

/// Follows the stored values back through assignments and arguments.
pub fn find(program: &Program) -> Vec<Diagnostic> {
    let mut stored = Vec::new();
    // The values of each local variable, by its function and its index.
    let mut of_locals: BTreeMap<(usize, u16), Vec<Source>> = BTreeMap::new();
    for (function, code) in program.all_code().enumerate() {
        let statements = all_statements(&code.body).into_iter();
        let mut writes: Vec<_> =
            statements.flat_map(|statement| assignments(&statement.kind)).collect();
        code.walk(&mut |call| match (&call.kind, &call.parts[..]) {
            (ExpressionKind::Method(Method::Append), [list, item]) => writes.push((list, item)),
            (ExpressionKind::Call(callee), arguments) if call.is_plain_call() => {
                for (parameter, value) in (0..=u16::MAX).zip(arguments) {
                    let parameter = (usize::from(*callee), parameter);
                    of_locals.entry(parameter).or_default().push(Source { value, function });
                }
            }
            _ => {}
        });
        for (target, value) in writes {
            if matches!(target.variable(), Some(ExpressionKind::Global(_))) {
                stored.push(Source { value, function });
            } else if let ExpressionKind::Local(index) = target.kind {
                of_locals.entry((function, index)).or_default().push(Source { value, function });
            }
        }
    }
    let mut warnings = Vec::new();
    while let Some(Source { value, function }) = stored.pop() {
        match value.kind {
            ExpressionKind::Closure(index) if program.closures[usize::from(index)].captures => {
                warnings.push(diagnostic!(
                    value.at,
                    "This function uses local variables of another, so unlike in Python, storing it is an error. Store those values instead, and pass them as arguments.",
                    "这个函数用到了外层函数的局部变量，与 Python 不同，保存它会出错。请改为保存这些值，再把它们作为参数传入。"
                ));
            }
            ExpressionKind::Collection(_) => {
                stored.extend(value.parts.iter().map(|value| Source { value, function }));
            }
            ExpressionKind::Local(index) => {
                stored.extend(of_locals.remove(&(function, index)).unwrap_or_default());
            }
            _ => {}
        }
    }
    warnings
}
