//! Warnings about the factory of a `defaultdict`, which runs only once here.

use super::accesses::{Accesses, LOCALS};
use crate::ast::ExpressionKind;
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::Builtin;

pub fn find(accesses: &Accesses) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();
    for (id, function) in accesses.variables.functions() {
        function.walk_with_defaults(&mut |it| {
            if !matches!(it.kind, ExpressionKind::Builtin(Builtin::DefaultDict)) {
                return;
            }

            let factory = accesses.of_callee(it, id);
            if !factory.is_pure() || factory.reads & (accesses.mutated | LOCALS) != 0 {
                warnings.push(diagnostic!(
                    it.at,
                    "This factory runs only once here, while Python calls it for each missing key. Use a plain dict, and add a key with `if key not in votes:`.",
                    "这个工厂函数在这里只执行一次，而 Python 每遇到一个不存在的键就调用一次。请改用普通字典，并用 `if key not in votes:` 添加键。"
                ));
            }
        });
    }
    warnings
}
