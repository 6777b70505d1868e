//! Finds the dicts whose order of insertion no run can see.
//!
//! A search tells dicts apart by their order. Most tables of votes or replies are filled in every
//! order, and are only looked up or counted. Keeping those sorted merges up to three quarters of the
//! states. Any use that is not known to be harmless keeps the order, which costs only states.

use crate::ast::{ExpressionKind, StatementKind, all_statements};
use crate::library::Method;
use crate::mentions::{Mentions, Usage};
use crate::value::Value;
use crate::variables::{Name, Type, Variables, assignments};

/// The way in which a program may depend on the order of the dict in a variable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum OrderUse {
    None,
    /// The order decides between equal values, as in `max(logs.values())`. That matters if they are
    /// objects.
    Ties,
    #[default]
    Any,
}

/// Returns the use of the order for each variable of the process.
pub fn find_order_uses(variables: &Variables, mentions: &Mentions) -> Vec<OrderUse> {
    let new_dicts = count_new_dicts(variables);
    let use_of_variable = |(index, new_dicts): (u16, usize)| {
        let uses = mentions.get(&Name::Global(index)).map_or(&[][..], Vec::as_slice);

        // After any other assignment, the dict may have a second name.
        let assigned = uses.iter().filter(|it| **it == Usage::Target).count();
        if assigned != new_dicts || new_dicts == 0 {
            return OrderUse::Any;
        }
        uses.iter().copied().map(order_use).max().unwrap_or(OrderUse::None)
    };
    (0..).zip(new_dicts).map(use_of_variable).collect()
}

/// Counts the assignments that give each variable `None`, or a dict that has no other name.
fn count_new_dicts(variables: &Variables) -> Vec<usize> {
    let mut counts = vec![0; variables.program.variables.len()];
    for statement in variables.code.iter().flat_map(|function| all_statements(&function.body)) {
        let is_chained = matches!(&statement.kind, StatementKind::Assign(all, _) if all.len() > 1);
        if is_chained {
            continue;
        }

        for (target, value) in assignments(&statement.kind) {
            let is_none = matches!(value.kind, ExpressionKind::Constant(Value::None));
            let is_new = is_none || variables.literal_type(value) == Type::Dict;
            if is_new && let ExpressionKind::Global(index) = target.kind {
                counts[usize::from(index)] += 1;
            }
        }
    }
    counts
}

fn order_use(usage: Usage) -> OrderUse {
    use Method::{Clear, Get, Pop, SetDefault, Update};
    match usage {
        Usage::Target | Usage::Unordered => OrderUse::None,
        Usage::Receiver(Get | Pop | SetDefault | Clear | Update) => OrderUse::None,
        Usage::SortedValues => OrderUse::Ties,
        Usage::Receiver(_) | Usage::Other => OrderUse::Any,
    }
}
