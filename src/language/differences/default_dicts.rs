//! Warnings about a `defaultdict`, whose factory runs once here, and whose keys a read never adds.

use super::accesses::{Accesses, LOCALS, bit};
use super::assignments;
use super::mentions::{Mention, Mentions, Usage};
use super::runtime::Difference;
use super::variables::Name;
use crate::ast::{Expression, ExpressionKind, all_statements};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::Builtin;
use std::collections::BTreeSet;

pub struct Findings {
    pub warnings: Vec<Diagnostic>,
    /// True if the program may see which keys a `defaultdict` has.
    pub observes_keys: bool,
}

pub fn find(accesses: &Accesses, mentions: &Mentions) -> Findings {
    let variables = accesses.variables;
    let is_creation =
        |it: &Expression| matches!(it.kind, ExpressionKind::Builtin(Builtin::DefaultDict));
    let mutated = (0..).zip(&variables.program.variables).filter(|(_, it)| it.is_mutated);
    let changing = mutated.fold(0, |all, (index, _)| all | bit(Name::Global(index)));

    let mut warnings = Vec::new();
    let mut created = 0;
    let mut holders = Vec::new();
    for (id, function) in variables.functions() {
        function.walk_with_defaults(&mut |it| {
            if !is_creation(it) {
                return;
            }
            created += 1;
            let factory = accesses.of_callee(it, id);
            if !factory.is_pure() || factory.reads & (changing | LOCALS) != 0 {
                warnings.push(diagnostic!(
                    it.at,
                    "This factory runs only once here, while Python calls it for each missing key. Use a plain dict, and add a key with `if key not in votes:`.",
                    "这个工厂函数在这里只执行一次，而 Python 每遇到一个不存在的键就调用一次。请改用普通字典，并用 `if key not in votes:` 添加键。"
                ));
            }
        });
        for statement in all_statements(&function.body) {
            let all = assignments(&statement.kind).into_iter().filter(|(_, it)| is_creation(it));
            holders.extend(all.take(1).filter_map(|(target, _)| variables.name(target, id)));
        }
    }

    // Nothing is known about the uses of a dict that is not assigned to a variable.
    let mut observes_keys = holders.len() < created;
    for name in BTreeSet::from_iter(holders) {
        let mentions = mentions.get(&name).map_or(&[][..], Vec::as_slice);
        if !mentions.iter().any(|it| it.keys.is_empty() && it.usage != Usage::Target) {
            continue;
        }
        observes_keys = true;

        // A function that writes an entry usually reads the same one. If not, the run tells.
        let entries = || mentions.iter().filter(|it| !it.keys.is_empty());
        let writers: BTreeSet<_> =
            entries().filter(|it| is_write(it)).map(|it| it.function).collect();
        let reads = entries().filter(|it| !writers.contains(&it.function));
        warnings.extend(reads.map(|it| Difference::MissingKey.warning(it.at)));
    }
    Findings { warnings, observes_keys }
}

fn is_write(mention: &Mention) -> bool {
    match mention.usage {
        Usage::Receiver(method) => method.is_mutating(),
        usage => usage == Usage::Target,
    }
}
