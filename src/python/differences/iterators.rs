//! Warnings about iterators and views of dicts, which are lists here and lazy in Python.
//!
//! The two agree if the iterator is consumed where it is created, and nothing that it reads changes
//! meanwhile. A loop also notices, as it runs, changes that are made through another name.

use super::accesses::{Access, Accesses};
use super::runtime::Difference;
use crate::ast::{
    Expression, ExpressionKind as Kind, Operator, Statement, StatementKind, all_statements,
};
use crate::diagnostic::{Diagnostic, diagnostic};
use crate::library::{Builtin, Method};
use crate::variables::FunctionId;

/// The way in which a value is used.
#[derive(Clone, Copy)]
enum Use {
    /// It may be stored, or be used as a list.
    Kept,
    /// All its items are taken at once.
    Drained,
    /// Its items are taken one by one, or not all of them, while other code has this access.
    Interleaved(Access),
}

struct Finder<'a> {
    accesses: &'a Accesses<'a>,
    function: FunctionId,
    warnings: Vec<Diagnostic>,
}

pub fn find(accesses: &Accesses) -> Vec<Diagnostic> {
    let mut finder = Finder { accesses, function: 0, warnings: Vec::new() };
    for (id, function) in accesses.variables.functions() {
        finder.function = id;
        function.defaults.iter().flatten().for_each(|it| finder.visit(it, Use::Kept));
        all_statements(&function.body).into_iter().for_each(|it| finder.statement(it));
    }
    finder.warnings
}

impl Finder<'_> {
    fn statement(&mut self, statement: &Statement) {
        let (accesses, function) = (self.accesses, self.function);
        let (value, usage) = match &statement.kind {
            StatementKind::For(variables, items, body, _) if items.is_lazy() => {
                let mut access = accesses.of_block(body, function);
                access.writes |= accesses.of_target(variables, function);
                (Some(items), Use::Interleaved(access))
            }
            StatementKind::Assign(targets, value) => {
                let is_unpacked =
                    matches!(&targets[..], [it] if matches!(it.kind, Kind::Collection(_)));
                (Some(value), if is_unpacked { Use::Drained } else { Use::Kept })
            }
            StatementKind::Update(target, operator, value) => {
                if matches!(operator, Operator::Plus | Operator::Union) {
                    self.check_extension(target, value);
                }
                (Some(value), Use::Drained)
            }
            _ => (None, Use::Kept),
        };
        for it in statement.kind.expressions() {
            let is_value = value.is_some_and(|value| std::ptr::eq(value, it));
            self.visit(it, if is_value { usage } else { Use::Kept });
        }
    }

    fn visit(&mut self, it: &Expression, usage: Use) {
        match usage {
            Use::Kept if it.is_lazy() => self.warnings.push(diagnostic!(
                it.at,
                "This is a list here, but in Python it is computed only when it is used. Put `list(...)` around it.",
                "这里得到的是列表，而在 Python 中它要到使用时才求值。请在外面加上 `list(...)`。"
            )),
            Use::Interleaved(other) if it.defers_code() => {
                let own = self.accesses.of_expressions([it], self.function);
                if !own.is_pure() || own.reads & other.writes != 0 {
                    self.warn_of_early_items(it);
                }
            }
            _ => {}
        }

        if let Kind::Method(Method::Extend | Method::Update) = it.kind {
            it.parts[1..].iter().for_each(|items| self.check_extension(&it.parts[0], items));
        }

        // Computing this only for an iterator among the parts keeps the analysis linear.
        let has_iterator = it.parts.iter().any(Expression::is_lazy);
        let mut later = Access::default();
        if has_iterator && matches!(it.kind, Kind::Comprehension(_) | Kind::Generator) {
            later = self.accesses.of_expressions(&it.parts, self.function);
        }
        for (index, part) in it.parts.iter().enumerate().rev() {
            let usage =
                if part.is_lazy() { use_of_part(it, index, usage, later) } else { Use::Kept };
            self.visit(part, usage);
            if has_iterator {
                later |= self.accesses.of_expressions([part], self.function);
            }
        }
    }

    /// Warns if a collection is extended by an iterator that reads it.
    fn check_extension(&mut self, collection: &Expression, items: &Expression) {
        if !items.is_lazy() {
            return;
        }
        let reads = self.accesses.of_expressions([items], self.function).reads;
        if reads & self.accesses.of_target(collection, self.function) != 0 {
            self.warn_of_early_items(items);
        }
    }

    fn warn_of_early_items(&mut self, it: &Expression) {
        self.warnings.push(Difference::EagerItems.warning_at(it.at));
    }
}

/// Returns the use of an iterator that is a part of `whole`. `later` is the access of the code in
/// `whole` that may run after the iterator is created.
fn use_of_part(whole: &Expression, index: usize, use_of_whole: Use, later: Access) -> Use {
    use Builtin::{
        All, Any, Counter, DefaultDict, Deque, Dict, FromKeys, FrozenSet, Len, List, Max, Min,
        Next, Reduce, Sample, Set, Sorted, Sum, Tuple,
    };
    let part = &whole.parts[index];
    let is_view = matches!(part.kind, Kind::Method(_));
    let is_last = index + 1 == whole.parts.len();
    let consumed = if is_last { Use::Drained } else { Use::Interleaved(later) };
    let is_items_of_clause = index % 3 == 2;

    match whole.kind {
        Kind::Comprehension(_) | Kind::Generator if is_items_of_clause => Use::Interleaved(later),
        Kind::Builtin(_) if whole.is_lazy() => match use_of_whole {
            Use::Interleaved(mut access) => {
                access |= later;
                Use::Interleaved(access)
            }
            _ => Use::Interleaved(later),
        },
        Kind::Starred => Use::Drained,
        // These stop a generator expression early here too.
        Kind::Builtin(Any | All | Next) if index == 0 && matches!(part.kind, Kind::Generator) => {
            consumed
        }
        Kind::Builtin(Any | All | Next) if index == 0 => Use::Interleaved(later),
        Kind::Builtin(
            List | Tuple | Set | FrozenSet | Deque | Dict | Counter | FromKeys | Sorted | Sum | Min
            | Max | Sample | Len,
        ) if index == 0 => consumed,
        Kind::Builtin(DefaultDict) if index == 1 => consumed,
        Kind::Builtin(Reduce) if index == 1 => Use::Interleaved(Access { writes: !0, ..later }),
        Kind::Method(method) if index > 0 && takes_collection(method) => consumed,
        Kind::Send(_) if index == 0 => Use::Interleaved(later),
        Kind::Operation(Operator::In | Operator::NotIn) if index == 1 => Use::Interleaved(later),
        Kind::Operation(operator) if is_view && works_on_views(operator, whole) => Use::Drained,
        Kind::Comparisons(_) if is_view && works_on_views(Operator::Equal, whole) => Use::Drained,
        _ => Use::Kept,
    }
}

fn takes_collection(method: Method) -> bool {
    matches!(method, Method::Extend | Method::Join)
        || (Method::Update..=Method::SymmetricDifferenceUpdate).contains(&method)
        || (Method::Union..=Method::IsDisjoint).contains(&method)
}

/// True if an operator treats its operands as Python does, although views are lists here.
fn works_on_views(operator: Operator, operation: &Expression) -> bool {
    let has_values =
        operation.parts.iter().any(|it| matches!(it.kind, Kind::Method(Method::Values)));
    let is_on_sets = operator.is_comparison() || operator.combines_sets();
    is_on_sets && !has_values
}
