//! The warnings that withhold a tick: about code that means something else in Python, and about
//! slips that make a check pass for the wrong reason.
//!
//! Differences that depend on values are collected in the [`Observations`](crate::Observations) of
//! a process as it runs.

mod accesses;
mod assertions;
mod closures;
mod default_dicts;
mod iterators;
pub mod runtime;
mod sends;

use crate::ast::{Collection, Expression, ExpressionKind};
use crate::class::ClassKind;
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::Builtin;
use crate::program::Program;
use crate::value::{Callable, Value};
use crate::variables::Variables;
use accesses::Accesses;

/// Returns the differences that the source shows.
pub fn find_differences(variables: &Variables) -> Vec<Diagnostic> {
    let program = variables.program;
    let accesses = Accesses::new(variables);

    let mut all = default_dicts::find(&accesses);
    all.extend(closures::find(program));
    all.extend(iterators::find(&accesses));
    all.extend(sends::find(program));
    all.extend(assertions::find(program));
    for (index, function) in program.all_code().enumerate() {
        function.walk_with_defaults(&mut |it| all.extend(check_hash(it)));

        let has_factories = is_constructor_of_dataclass(index, program);
        for default in function.defaults.iter().flatten() {
            let is_shared = !has_factories && default.contains(&creates_object);
            if is_shared || may_change(default, program) {
                all.push(diagnostic!(
                    default.at,
                    "This default is evaluated at each call, while Python evaluates it once. Pass the value as an argument.",
                    "这个默认值在每次调用时求值，而 Python 只求值一次。请把这个值作为参数传入。"
                ));
            }
        }
    }
    all
}

/// True for the function whose defaults stand for the `default_factory` of each field.
fn is_constructor_of_dataclass(function: usize, program: &Program) -> bool {
    let closure = function.checked_sub(program.functions.len());
    let mut dataclasses =
        program.classes.iter().filter(|class| matches!(class.kind, ClassKind::Dataclass { .. }));
    dataclasses.any(|class| Some(class.constructor) == closure)
}

/// True if an expression itself may create an object, or run code of the program.
fn creates_object(it: &Expression) -> bool {
    use Builtin::{Counter, DefaultDict, Deque, Dict, List, Set};
    match it.kind {
        ExpressionKind::Collection(kind) => kind != Collection::Tuple,
        ExpressionKind::Comprehension(_) | ExpressionKind::Call(_) => true,
        ExpressionKind::CallValue => !is_immutable_class(&it.parts[0]),
        ExpressionKind::Builtin(builtin) => {
            matches!(builtin, List | Set | Dict | Deque | DefaultDict | Counter)
        }
        _ => false,
    }
}

fn is_immutable_class(it: &Expression) -> bool {
    let ExpressionKind::Constant(Value::Function(callable)) = &it.kind else { return false };
    let Callable::Class(class) = &**callable else { return false };
    !matches!(class.kind, ClassKind::Dataclass { is_frozen: false, .. })
}

/// True if a default value may change between the definition and a call.
fn may_change(default: &Expression, program: &Program) -> bool {
    default.contains(&|it| match it.kind {
        ExpressionKind::Global(index) => program.variables[usize::from(index)].is_mutated,
        ExpressionKind::Outer(..) => true,
        _ => false,
    })
}

fn check_hash(it: &Expression) -> Option<Diagnostic> {
    let is_hash = match &it.kind {
        ExpressionKind::Builtin(builtin) => *builtin == Builtin::Hash,
        ExpressionKind::Constant(Value::Function(it)) => **it == Callable::Builtin(Builtin::Hash),
        _ => false,
    };
    is_hash.then(|| {
        diagnostic!(
            it.at,
            "`hash` gives other numbers than in Python, where they may change from run to run. Compute the number yourself, as in `sum(ord(c) for c in key)`.",
            "`hash` 的结果与 Python 不同，而且在 Python 中每次运行都可能变化。请自己计算这个数，例如 `sum(ord(c) for c in key)`。"
        )
    })
}
