//! Finds the `for` loops whose iterations pass nothing on through local variables.
//!
//! If such a loop over a set changes nothing else either, its order cannot matter.

use crate::ast::{Expression, ExpressionKind, Statement, StatementKind, all_statements};
use crate::diagnostic::SourceLocation;
use crate::variables::{Name, Variables, bound_variables};
use std::collections::BTreeSet;

/// The indexes of some local variables.
type Locals = BTreeSet<u16>;

/// Returns the location of the items of each such loop.
pub fn find_independent_loops(variables: &Variables) -> BTreeSet<SourceLocation> {
    let mut all = BTreeSet::new();
    for (id, function) in variables.functions() {
        let mut carried = Locals::new();
        find_carried(&function.body, Locals::new(), &mut carried);

        let is_temporary =
            |index: &u16| !carried.contains(index) && variables.is_private(Name::Local(id, *index));
        for statement in all_statements(&function.body) {
            if let StatementKind::For(_, items, ..) = &statement.kind
                && assigned_in(statement).iter().all(is_temporary)
            {
                all.insert(items.at);
            }
        }
    }
    all
}

/// Adds to `carried` the variables that a block may read from an earlier iteration, or from a loop that
/// has ended. The values of the `fresh` ones come from neither.
fn find_carried(block: &[Statement], mut fresh: Locals, carried: &mut Locals) {
    for statement in block {
        let blocks = statement.kind.blocks();
        if !blocks.is_empty() {
            let assigned = assigned_in(statement);
            fresh.retain(|index| !assigned.contains(index));
        }

        let targets = targets(&statement.kind);
        for expression in statement.kind.expressions() {
            expression.walk(&mut |it| {
                let stale = local_index(it).filter(|index| !fresh.contains(index));
                carried.extend(
                    stale.filter(|_| targets.iter().all(|target| !std::ptr::eq(*target, it))),
                );
            });
        }

        // The variables of a `for` are fresh only in its body.
        let bound = targets.iter().filter_map(|it| local_index(it));
        let Some((first, others)) = blocks.split_first() else {
            fresh.extend(bound);
            continue;
        };
        find_carried(first, fresh.iter().copied().chain(bound).collect(), carried);
        for other in others {
            find_carried(other, fresh.clone(), carried);
        }
    }
}

/// Returns the local variables to which a statement assigns, at any depth.
fn assigned_in(statement: &Statement) -> Locals {
    let mut all = Locals::new();
    for Statement { kind, .. } in all_statements(std::slice::from_ref(statement)) {
        all.extend(targets(kind).into_iter().filter_map(local_index));
        for expression in kind.expressions() {
            expression.walk(&mut |it| {
                if let ExpressionKind::NamedValue = it.kind {
                    all.extend(local_index(&it.parts[0]));
                }
            });
        }
    }
    all
}

/// Returns the variables that an assignment or a `for` binds without reading them.
fn targets(statement: &StatementKind) -> Vec<&Expression> {
    match statement {
        StatementKind::Assign(targets, _) => targets.iter().flat_map(bound_variables).collect(),
        StatementKind::For(target, ..) => bound_variables(target),
        _ => Vec::new(),
    }
}

fn local_index(it: &Expression) -> Option<u16> {
    if let ExpressionKind::Local(index) = it.kind { Some(index) } else { None }
}
