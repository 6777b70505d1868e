//! Checks the positions of `await`, and the ways in which async functions await each other.

use super::{called_helper, started_calls};
use crate::ast::{
    Awaited, Expression, ExpressionKind, Function, Statement, StatementKind, all_statements,
};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::library::Builtin;
use std::collections::BTreeSet;

/// The maximum number of `await`s in a program. The code for each saves all live variables.
const MAX_AWAITS: usize = 200;

/// The maximum number of parts of an expression before one with an `await`.
const MAX_KEPT_PARTS: usize = 20;

/// An `await`, and whether its function catches its timeout.
struct Await<'a> {
    expression: &'a Expression,
    is_in_try: bool,
}

impl Await<'_> {
    /// Returns the `async def`s for which it waits, and whose timeouts it raises.
    fn helpers(&self) -> Vec<usize> {
        let operand = &self.expression.parts[0];
        let mut all = Vec::new();
        match self.expression.kind {
            ExpressionKind::Await(Awaited::Helper) => all.extend(called_helper(operand)),
            ExpressionKind::Await(Awaited::Gather) => operand.walk(&mut |it| {
                if let ExpressionKind::Coroutine = it.kind {
                    all.extend(called_helper(it));
                }
            }),
            _ => {}
        }
        all
    }
}

/// Returns the errors in the use of `await`. The functions may lack their lines with other errors.
pub fn check_awaits(functions: &[Function], closures: &[Function]) -> Vec<Diagnostic> {
    let mut awaits: Vec<Vec<Await>> = functions.iter().map(|_| Vec::new()).collect();
    let mut errors = Vec::new();
    for (function, awaits) in functions.iter().zip(&mut awaits).filter(|it| it.0.is_async) {
        collect(&function.body, false, awaits);
        for default in function.defaults.iter().flatten() {
            reject_awaits(default, &mut errors);
        }
        for statement in all_statements(&function.body) {
            check_statement(&statement.kind, &mut errors);
        }
    }

    if let Some(excess) = awaits.iter().flatten().nth(MAX_AWAITS) {
        return vec![diagnostic!(
            excess.expression.at,
            "A program can have at most {MAX_AWAITS} `await`s. Move repeated ones into a loop or an `async def`.",
            "一个程序最多只能有 {MAX_AWAITS} 个 `await`。请把重复的部分写成循环或 `async def`。"
        )];
    }
    let mut spawned = BTreeSet::new();
    for starter in [Builtin::Spawn, Builtin::CreateTask] {
        let calls = started_calls(functions.iter().chain(closures), starter);
        spawned.extend(calls.into_iter().map(|(helper, _)| helper));
    }
    errors.extend(check_helpers(functions, &awaits, &spawned));
    errors
}

fn collect<'a>(block: &'a [Statement], is_in_try: bool, all: &mut Vec<Await<'a>>) {
    for Statement { kind, .. } in block {
        for expression in kind.expressions() {
            expression.walk(&mut |expression| {
                if expression.is_await() {
                    all.push(Await { expression, is_in_try });
                }
            });
        }
        for (nth, inner) in kind.blocks().into_iter().enumerate() {
            let is_tried = nth == 0 && matches!(kind, StatementKind::Try(..));
            collect(inner, is_in_try || is_tried, all);
        }
    }
}

fn check_statement(statement: &StatementKind, errors: &mut Vec<Diagnostic>) {
    let (value, others) = match statement {
        StatementKind::If(..) | StatementKind::While(..) => {
            return statement.expressions().into_iter().for_each(|it| check_condition(it, errors));
        }
        StatementKind::Evaluate(value) | StatementKind::Return(value) => (Some(value), &[][..]),
        StatementKind::Assign(targets, value) => (Some(value), &targets[..]),
        StatementKind::Update(target, _, value) | StatementKind::For(target, value, ..) => {
            (Some(value), std::slice::from_ref(target))
        }
        StatementKind::Assert(condition, text) => (Some(condition), text.as_slice()),
        StatementKind::Delete(target) => (None, std::slice::from_ref(target)),
        _ => return,
    };
    others.iter().for_each(|it| reject_awaits(it, errors));
    value.into_iter().for_each(|it| check_value(it, errors));
}

/// Checks an expression whose `await`s must be evaluated always, and once.
fn check_value(value: &Expression, errors: &mut Vec<Diagnostic>) {
    let leading = value.leading_parts();
    let mut can_wait = true;
    for (index, part) in value.parts.iter().enumerate() {
        if can_wait && leading.contains(&index) {
            check_value(part, errors);
            // The parts before an `await` are kept in variables, where these would become lists.
            can_wait = !part.is_lazy() && index < MAX_KEPT_PARTS;
        } else {
            reject_awaits(part, errors);
        }
    }
}

fn check_condition(condition: &Expression, errors: &mut Vec<Diagnostic>) {
    match condition.kind {
        ExpressionKind::Not | ExpressionKind::And | ExpressionKind::Or => {
            condition.parts.iter().for_each(|part| check_condition(part, errors));
        }
        _ => check_value(condition, errors),
    }
}

fn reject_awaits(expression: &Expression, errors: &mut Vec<Diagnostic>) {
    expression.walk(&mut |it| {
        if it.is_await() {
            errors.push(diagnostic!(
                it.at,
                "An `await` cannot stand here. Give it a line of its own, `result = await ...`, and then use `result`.",
                "这里不能写 `await`。请把它单独写成一行 `result = await ...`，再使用 `result`。"
            ));
        }
    });
}

/// Rejects recursion, and timeouts that no `try` catches.
fn check_helpers(
    functions: &[Function],
    awaits: &[Vec<Await>],
    spawned: &BTreeSet<usize>,
) -> Vec<Diagnostic> {
    let mut is_done: Vec<bool> = awaits.iter().map(Vec::is_empty).collect();
    // For each function, a timeout that it may raise to its caller.
    let mut raised: Vec<Option<SourceLocation>> = vec![None; functions.len()];

    // A function is checked after its helpers. Those that remain await each other.
    loop {
        let is_ready = |index: &usize| {
            let mut helpers = awaits[*index].iter().flat_map(Await::helpers);
            !is_done[*index] && helpers.all(|helper| is_done[helper])
        };
        let Some(index) = (0..functions.len()).find(is_ready) else { break };

        let mut unguarded = awaits[index].iter().filter(|it| !it.is_in_try);
        raised[index] = unguarded.find_map(|it| {
            let own = it.expression.parts.get(1).map(|timeout| timeout.at);
            own.or_else(|| it.helpers().into_iter().find_map(|helper| raised[helper]))
        });
        is_done[index] = true;
    }

    let mut errors = Vec::new();
    for (index, timeout) in raised.into_iter().enumerate() {
        let name = &functions[index].name;
        let has_no_caller = name.starts_with("on_") || spawned.contains(&index);
        if has_no_caller && let Some(at) = timeout {
            errors.push(diagnostic!(
                at,
                "This timeout raises `TimeoutError`, which `{name}` does not catch. Put the `await` under `try:`, and add `except TimeoutError:`.",
                "这个超时会抛出 `TimeoutError`，而 `{name}` 没有捕获它。请把这个 `await` 写在 `try:` 下面，再加上 `except TimeoutError:`。"
            ));
        }
    }
    errors.extend(find_cycle(awaits, &is_done).map(|at| {
        diagnostic!(
            at,
            "An `async def` cannot await itself, directly or through another. Write a loop instead.",
            "`async def` 不能直接或间接地等待自己。请改用循环。"
        )
    }));
    errors
}

/// Returns an `await` in a cycle of the functions that are not done, if there are any.
fn find_cycle(awaits: &[Vec<Await>], is_done: &[bool]) -> Option<SourceLocation> {
    let mut function = is_done.iter().position(|is_done| !is_done)?;
    let mut at = None;
    // Each of these functions awaits another, so a walk that is long enough ends in a cycle.
    for _ in 0..MAX_AWAITS {
        (function, at) = awaits[function].iter().find_map(|it| {
            let helper = it.helpers().into_iter().find(|helper| !is_done[*helper])?;
            Some((helper, Some(it.expression.at)))
        })?;
    }
    at
}
