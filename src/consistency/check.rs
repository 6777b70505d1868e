//! Entry points: checks of linearizability, sequential consistency and proposed orders.

use crate::conflict;
use crate::hint::ConflictHint;
use crate::history::{History, Operation, Subproblem};
use crate::object::DataModel;
use crate::search::{OrderConstraint, OrderSearch, OrderSearchResult, WorkBudget};
use crate::verdict::{Conflict, ConflictReason, ConsistencyVerdict};
use std::collections::BTreeMap;

/// The length up to which a search of the whole history finds a conflict in little time.
const MAX_SHORT_HISTORY: usize = 60;

/// Checks linearizability: each operation must appear to take effect at one instant between its
/// start and its end. Operations whose intervals touch are concurrent, even those of one client.
///
/// The search stores at most `limit` four-byte numbers, besides the history itself.
pub fn check_linearizability<O: DataModel>(
    history: &History<O>,
    limit: usize,
) -> ConsistencyVerdict {
    let mut budget = WorkBudget::new(limit);
    let mut is_known = true;
    let mut order = Vec::with_capacity(history.operations.len());
    // A history is linearizable exactly if that of each object is (Herlihy and Wing 1990).
    for all in history.group_by_object() {
        match check_object(history, &all, &mut budget) {
            Ok(found) => order.extend(linearization_points(history, found)),
            Err(Some(conflict)) => return ConsistencyVerdict::No(conflict),
            Err(None) => is_known = false,
        }
    }
    if !is_known {
        return ConsistencyVerdict::Unknown { visited: budget.visited };
    }
    merge_by_moment(order)
}

/// Returns the verdict whose order follows the operations' linearization points. It is the same for
/// all data models, which therefore share its sort.
fn merge_by_moment(mut points: Vec<(u64, u32)>) -> ConsistencyVerdict {
    points.sort_by_key(|(moment, _)| *moment);
    ConsistencyVerdict::from_order(points.into_iter().map(|(_, index)| index))
}

/// Returns a linearization of the operations on one object. The error holds operations that have no
/// legal order, or is `None` if the work budget ran out.
fn check_object<O: DataModel>(
    history: &History<O>,
    all: &[u32],
    budget: &mut WorkBudget,
) -> Result<Vec<u32>, Option<Conflict>> {
    let conflict_hint = match O::fast_check(history, all) {
        Some(Ok(order)) => return Ok(order),
        Some(Err(conflict_hint)) if conflict_hint.is_certain => conflict_hint,
        quick => {
            // The suspect operation may be in a small conflict, which is faster to find than a full
            // search.
            if let Some(Err(conflict_hint)) = quick
                && let Some(conflict) =
                    minimize_conflict(history, all, &conflict_hint, budget.left / 4)
            {
                return Err(Some(conflict));
            }
            let part = Subproblem { history, all, kept: all };
            match OrderSearch::new(&part, OrderConstraint::RealTime).run(budget) {
                OrderSearchResult::Order(order) => return Ok(order),
                OrderSearchResult::NoOrder(last) => ConflictHint::from_failed_operation(last),
                OrderSearchResult::Unknown(last) => {
                    let conflict_hint = ConflictHint::from_failed_operation(last);
                    return Err(minimize_conflict(history, all, &conflict_hint, budget.limit / 4));
                }
            }
        }
    };
    if let Some(minimal) = minimize_conflict(history, all, &conflict_hint, budget.limit / 2) {
        return Err(Some(minimal));
    }

    let reason = match conflict_hint.reason {
        Some(reason) => reason,
        None if conflict_hint.operations.len() > 1 => ConflictReason::NoOrder,
        None => ConflictReason::LastResponse,
    };
    Err(Some(Conflict::new(&conflict_hint.operations, reason, OrderConstraint::RealTime)))
}

/// Finds a minimal set of operations that have no legal order, starting from the suspects in
/// `conflict_hint`.
fn minimize_conflict<O: DataModel>(
    history: &History<O>,
    all: &[u32],
    conflict_hint: &ConflictHint,
    mut budget: usize,
) -> Option<Conflict> {
    let operations = match conflict_hint.is_proven {
        true => conflict_hint.operations.clone(),
        false => conflict::minimal_conflict(history, all, &conflict_hint.operations, &mut budget)?,
    };
    let simple = O::explain_conflict(history, all, &operations);
    let reason = match conflict_hint.is_proven {
        true => conflict_hint.reason.clone().or(simple),
        false => simple.or_else(|| conflict_hint.reason.clone()),
    };
    let reason = reason.unwrap_or(ConflictReason::NoOrder);
    let conflict = Conflict::new(&operations, reason, OrderConstraint::RealTime);
    Some(Conflict { is_minimal: true, ..conflict })
}

/// Checks linearizability, and keeps a client's operations in order even if their intervals touch.
/// This always takes a search of all objects together, so try [`check_linearizability`] first.
pub fn check_both_orders<O: DataModel>(history: &History<O>, limit: usize) -> ConsistencyVerdict {
    let mut budget = WorkBudget::new(limit);
    let all: Vec<u32> = (0..history.operations.len() as u32).collect();
    let search =
        OrderSearch::new(&Subproblem { history, all: &all, kept: &all }, OrderConstraint::Program);
    match search.with_real_time().run(&mut budget) {
        OrderSearchResult::Order(order) => ConsistencyVerdict::from_order(order),
        OrderSearchResult::NoOrder(last) => {
            let reason = ConflictReason::LastResponse;
            ConsistencyVerdict::No(Conflict::new(&[last], reason, OrderConstraint::RealTime))
        }
        OrderSearchResult::Unknown(_) => ConsistencyVerdict::Unknown { visited: budget.visited },
    }
}

/// Checks sequential consistency: there must be a legal order of all operations that respects each
/// client's program order.
///
/// The search stores at most `limit` four-byte numbers.
pub fn check_sequential_consistency<O: DataModel>(
    history: &History<O>,
    limit: usize,
) -> ConsistencyVerdict {
    let mut budget = WorkBudget::new(limit);
    let all: Vec<u32> = (0..history.operations.len() as u32).collect();
    if all.len() > MAX_SHORT_HISTORY
        && let Some(kept) = O::sequential_suspects(history)
        && let OrderSearchResult::NoOrder(_) = order_by_program(
            &Subproblem { history, all: &all, kept: &kept },
            &mut WorkBudget::new(limit / 4),
        )
    {
        return ConsistencyVerdict::No(sequential_conflict(history, &all, kept, limit));
    }

    let mut parts = history.group_by_object();
    // Check each object first: that is faster, and a violation on one object is a violation
    // overall. The converse does not hold.
    parts.sort_by_key(Vec::len);
    parts.push(all);
    let mut found = OrderSearchResult::Unknown(0);
    for all in &parts {
        found = order_by_program(&Subproblem { history, all, kept: all }, &mut budget);
        if let OrderSearchResult::NoOrder(_) = found {
            return ConsistencyVerdict::No(sequential_conflict(history, all, all.clone(), limit));
        }
    }
    match found {
        OrderSearchResult::Order(order) => ConsistencyVerdict::from_order(order),
        _ => ConsistencyVerdict::Unknown { visited: budget.visited },
    }
}

/// Looks for a legal order that respects program order.
fn order_by_program<O: DataModel>(
    part: &Subproblem<'_, O>,
    budget: &mut WorkBudget,
) -> OrderSearchResult {
    let Some(found) = O::fast_sequential_check(part) else {
        return OrderSearch::new(part, OrderConstraint::Program).run(budget);
    };
    budget.left = budget.left.saturating_sub(part.all.len());
    found.map_or_else(OrderSearchResult::NoOrder, OrderSearchResult::Order)
}

/// Minimizes `kept`, operations that have no legal order respecting program order even if all others
/// take effect at any time, any number of times, or never. If too many remain, returns the first
/// operation whose response leaves no legal order, or none if the budget does not suffice to find it.
fn sequential_conflict<O: DataModel>(
    history: &History<O>,
    all: &[u32],
    mut kept: Vec<u32>,
    limit: usize,
) -> Conflict {
    let mut budget = WorkBudget::new(limit);
    let mut size = kept.len();
    while size > 1 && budget.left > 0 {
        size = size.div_ceil(2);
        let mut at = 0;
        while at < kept.len() && budget.left > 0 {
            let end = kept.len().min(at + size);
            let fewer = [&kept[..at], &kept[end..]].concat();
            let part = Subproblem { history, all, kept: &fewer };
            match order_by_program(&part, &mut budget) {
                OrderSearchResult::NoOrder(_) => kept = fewer,
                _ => at = end,
            }
        }
    }
    let is_minimal = budget.left > 0;
    let constraint = OrderConstraint::Program;
    if kept.len() <= conflict::MAX_CONFLICT_SIZE
        || is_minimal && kept.len() <= 2 * conflict::MAX_CONFLICT_SIZE
    {
        return Conflict {
            is_minimal,
            ..Conflict::new(&kept, ConflictReason::NoOrder, constraint)
        };
    }
    // Binary search: a longer prefix of the history has fewer legal orders.
    let ends = history.responses(all);
    let mut budget = WorkBudget::new(limit);
    let mut is_exact = true;
    let last = ends.partition_point(|(until, _)| {
        let known = history.truncated_at(*until);
        let is_invoked = |index: &u32| history.operations[*index as usize].start <= *until;
        let all: Vec<u32> = all.iter().copied().filter(is_invoked).collect();
        let part = Subproblem { history: &known, all: &all, kept: &all };
        let found = order_by_program(&part, &mut budget);
        is_exact &= !matches!(found, OrderSearchResult::Unknown(_));
        !matches!(found, OrderSearchResult::NoOrder(_))
    });

    // A prefix that was not decided may already lack an order, so a later response would be blamed.
    match ends.get(last).filter(|_| is_exact) {
        Some((_, last)) => Conflict::new(&[*last], ConflictReason::LastResponse, constraint),
        None => Conflict::new(&[], ConflictReason::Unexplained, constraint),
    }
}

/// An error in a proposed order of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderFlaw {
    /// This operation's result is not legal at its position.
    Answer(usize),
    /// Violates program order: the same client invoked the second operation before the first.
    Program([usize; 2]),
    /// Violates real-time order: the second operation returned before the first was invoked.
    RealTime([usize; 2]),
}

/// Returns the most serious error in a proposed order of operations, which may be incomplete.
/// `None` means that the order is a linearization of the operations in it.
pub fn find_order_flaw<O: DataModel>(history: &History<O>, order: &[usize]) -> Option<OrderFlaw> {
    let all = &history.operations;
    let mut object = history.object.clone();
    let actions: Vec<O::Action> = order.iter().map(|index| O::known_action(&all[*index])).collect();
    object.prepare(&actions.iter().collect::<Vec<_>>(), &[]);
    let mut states: BTreeMap<u32, O::State> = BTreeMap::new();
    for (index, action) in order.iter().zip(&actions) {
        let Operation { client, object: of, .. } = all[*index];
        let state = states.entry(of).or_insert_with(|| object.initial_state(of));
        match object.apply(state, client, action) {
            Some(after) => *state = after,
            None => return Some(OrderFlaw::Answer(*index)),
        }
    }
    let pairs = || {
        order.iter().enumerate().flat_map(|(at, one)| order[at + 1..].iter().map(|it| [*one, *it]))
    };
    let is_turned = |[one, other]: &[usize; 2]| {
        let one = &all[*one];
        let other = &all[*other];
        one.client == other.client && other.turn() < one.turn()
    };
    let is_late =
        |[one, other]: &[usize; 2]| all[*other].end.is_some_and(|end| end < all[*one].start);
    let program = pairs().find(is_turned).map(OrderFlaw::Program);
    program.or_else(|| pairs().find(is_late).map(OrderFlaw::RealTime))
}

/// Assigns non-decreasing linearization points to an order that respects real time.
fn linearization_points<O: DataModel>(
    history: &History<O>,
    order: Vec<u32>,
) -> impl Iterator<Item = (u64, u32)> + '_ {
    order.into_iter().scan(0, |now, index| {
        *now = history.operations[index as usize].start.max(*now);
        Some((*now, index))
    })
}
