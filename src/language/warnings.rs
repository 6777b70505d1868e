//! Warnings about valid code that is probably unintended. They never change how a program runs.

use crate::mistake::{Mistake, mistake};
use crate::parse::Used;
use crate::program::{Demand, Program, demand};
use crate::token::MOST_MISTAKES;
use crate::tree::{Action, Block, Function, Kind};
use crate::uses::Uses;
use crate::value::Value;

/// Finds properties that check nothing, in the order of the source.
pub fn warnings(program: &Program, uses: &Uses) -> Vec<Mistake> {
    let warn = |(index, function): (usize, &Function)| match demand(&function.name) {
        Some(demand) => missing_result(function, demand),
        None => uncalled_property(function, index, uses),
    };
    let mut all: Vec<_> = program.functions.iter().enumerate().filter_map(warn).collect();
    all.sort();
    all.truncate(MOST_MISTAKES);
    all
}

fn missing_result(function: &Function, demand: Demand) -> Option<Mistake> {
    let returns_value = |action: &Action| match action {
        Action::Return(value) => !matches!(value.kind, Kind::Constant(Value::None)),
        _ => false,
    };
    if contains(&function.body, &returns_value) {
        return None;
    }
    let (at, name) = (function.at, &function.name);
    match demand {
        // A failing assertion violates the property.
        Demand::Never if contains(&function.body, &|it| matches!(it, Action::Assert(..))) => None,
        Demand::Never => Some(mistake!(
            at,
            "`{name}` returns nothing, so it holds in every run. Write `return` before its condition.",
            "`{name}` 没有返回值，所以在任何运行中都成立。请在条件前写上 `return`。"
        )),
        Demand::Always | Demand::Eventually => Some(mistake!(
            at,
            "`{name}` returns nothing, so it is never true. Write `return` before its condition.",
            "`{name}` 没有返回值，所以永远不为真。请在条件前写上 `return`。"
        )),
    }
}

fn uncalled_property(function: &Function, index: usize, uses: &Uses) -> Option<Mistake> {
    let (at, name) = (function.at, &function.name);
    let lowercase = name.to_ascii_lowercase();
    let is_like_property = function.parameters == ["processes"]
        || ["never", "always", "eventually"].iter().any(|word| lowercase.starts_with(word))
        || uses.of(index).iter().any(|one| matches!(one.what, Used::Attribute(_)));
    (is_like_property && !name.starts_with("on_") && !uses.called[index]).then(|| {
        mistake!(
            at,
            "`{name}` is never called, so it is not checked. The name of a property begins with `never_`, `always_` or `eventually_`.",
            "`{name}` 从未被调用，所以不会被检查。性质函数的名字要以 `never_`、`always_` 或 `eventually_` 开头。"
        )
    })
}

/// Returns true if any statement of a block matches, at any depth.
fn contains(block: &Block, is_match: &dyn Fn(&Action) -> bool) -> bool {
    block.iter().any(|statement| match &statement.kind {
        Action::If(branches, otherwise) => branches
            .iter()
            .map(|(_, body)| body)
            .chain([otherwise])
            .any(|it| contains(it, is_match)),
        Action::For(_, _, body) => contains(body, is_match),
        action => is_match(action),
    })
}
