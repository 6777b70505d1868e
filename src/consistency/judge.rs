//! Entry points: checks of linearizability, sequential consistency and proposed orders.

use crate::conflict::{self, Clash};
use crate::history::{History, Operation, Part};
use crate::object::Object;
use crate::verdict::{Conflict, Reason, Verdict};
use crate::walk::{Budget, Found, Order, Walk};
use std::collections::BTreeMap;

/// Checks linearizability: each operation must appear to take effect at one instant between its
/// start and its end. Operations whose intervals touch are concurrent, even those of one client.
///
/// The search stores at most `limit` four-byte numbers, besides the history itself.
pub fn linearizable<O: Object>(history: &History<O>, limit: usize) -> Verdict {
    each_object(history, limit, |all, budget| judge(history, all, budget))
}

/// Merges the orders that `judge` finds for the operations of each object into one that respects real time.
pub(crate) fn each_object<O: Object>(
    history: &History<O>,
    limit: usize,
    mut judge: impl FnMut(&[u32], &mut Budget) -> Result<Vec<u32>, Option<Conflict>>,
) -> Verdict {
    let mut budget = Budget::new(limit);
    let mut is_known = true;
    let mut order = Vec::with_capacity(history.operations.len());
    // A history is linearizable exactly if that of each object is (Herlihy and Wing 1990).
    for all in history.by_object() {
        match judge(&all, &mut budget) {
            Ok(found) => order.extend(moments(history, found)),
            Err(Some(conflict)) => return Verdict::No(conflict),
            Err(None) => is_known = false,
        }
    }
    if !is_known {
        return Verdict::Unknown { visited: budget.visited };
    }
    order.sort_by_key(|(moment, _)| *moment);
    Verdict::Yes { order: order.into_iter().map(|(_, place)| place as usize).collect() }
}

/// Returns a linearization of the operations on one object. The error is the conflict, or `None` if
/// the budget ran out.
pub(crate) fn judge<O: Object>(
    history: &History<O>,
    all: &[u32],
    budget: &mut Budget,
) -> Result<Vec<u32>, Option<Conflict>> {
    let clash = match O::quick(history, all) {
        Some(Ok(order)) => return Ok(order),
        Some(Err(clash)) if clash.is_certain => clash,
        quick => {
            // The suspect operation may be in a small conflict, which is faster to find than a full
            // search.
            if let Some(Err(clash)) = quick
                && let Some(conflict) = smallest(history, all, &clash, budget.left / 4)
            {
                return Err(Some(conflict));
            }
            let part = Part { history, all, kept: all };
            if let Some(object) = O::guess(history, all) {
                let share = budget.left / 4;
                let mut some = Budget::new(share);
                let found = Walk::of(object, &part, Order::RealTime).run(&mut some);
                budget.left -= share - some.left;
                budget.visited += some.visited;
                if let Found::Order(order) = found {
                    return Ok(order);
                }
            }
            match Walk::new(&part, Order::RealTime).run(budget) {
                Found::Order(order) => return Ok(order),
                Found::Nothing(last) => Clash::at(last),
                Found::Unknown(last) => {
                    return Err(smallest(history, all, &Clash::at(last), budget.limit / 4));
                }
            }
        }
    };
    let conflict = smallest(history, all, &clash, budget.limit / 2).unwrap_or_else(|| {
        let is_told = clash.reason.is_some() || clash.operations.len() > 1;
        let reason = clash.reason.unwrap_or(if is_told { Reason::NoOrder } else { Reason::Last });
        let operations = clash.operations.into_iter().map(|place| place as usize).collect();
        Conflict { operations, is_minimal: false, reason }
    });
    Err(Some(conflict))
}

/// Finds a minimal conflict, starting from a hint.
fn smallest<O: Object>(
    history: &History<O>,
    all: &[u32],
    clash: &Clash,
    mut budget: usize,
) -> Option<Conflict> {
    let operations = match clash.is_proven {
        true => clash.operations.clone(),
        false => conflict::smallest(history, all, &clash.operations, &mut budget)?,
    };
    let simple = O::reason(history, all, &operations);
    let reason = match clash.is_proven {
        true => clash.reason.clone().or(simple),
        false => simple.or_else(|| clash.reason.clone()),
    };
    let operations = operations.into_iter().map(|place| place as usize).collect();
    Some(Conflict { operations, is_minimal: true, reason: reason.unwrap_or(Reason::NoOrder) })
}

/// Checks sequential consistency: there must be a legal order of all operations that respects each
/// client's program order.
///
/// The search stores at most `limit` four-byte numbers.
pub fn sequential<O: Object>(history: &History<O>, limit: usize) -> Verdict {
    let mut budget = Budget::new(limit);
    let all: Vec<u32> = (0..history.operations.len() as u32).collect();
    let mut parts = history.by_object();
    // Check each object first: that is faster, and a violation on one object is a violation
    // overall. The converse does not hold.
    parts.sort_by_key(Vec::len);
    parts.push(all);
    let mut found = Found::Unknown(0);
    for all in &parts {
        found = Walk::new(&Part { history, all, kept: all }, Order::Program).run(&mut budget);
        if let Found::Nothing(_) = found {
            return Verdict::No(out_of_program(history, all, limit));
        }
    }
    match found {
        Found::Order(order) => {
            Verdict::Yes { order: order.into_iter().map(|place| place as usize).collect() }
        }
        _ => Verdict::Unknown { visited: budget.visited },
    }
}

/// Finds operations that have no legal order respecting program order, even if all others take
/// effect at any time, any number of times, or never. If there are too many, returns the first
/// operation whose response leaves no legal order.
fn out_of_program<O: Object>(history: &History<O>, all: &[u32], limit: usize) -> Conflict {
    let mut budget = Budget::new(limit);
    let mut kept = all.to_vec();
    let mut size = kept.len();
    while size > 1 && budget.left > 0 {
        size = size.div_ceil(2);
        let mut at = 0;
        while at < kept.len() && budget.left > 0 {
            let end = kept.len().min(at + size);
            let fewer = [&kept[..at], &kept[end..]].concat();
            let part = Part { history, all, kept: &fewer };
            match Walk::new(&part, Order::Program).run(&mut budget) {
                Found::Nothing(_) => kept = fewer,
                _ => at = end,
            }
        }
    }
    let is_minimal = budget.left > 0;
    if kept.len() <= conflict::MOST || is_minimal && kept.len() <= 2 * conflict::MOST {
        let operations = kept.into_iter().map(|place| place as usize).collect();
        return Conflict { operations, is_minimal, reason: Reason::NoOrder };
    }
    // Binary search: a longer prefix of the history has fewer legal orders.
    let mut ends: Vec<(u64, u32)> = all
        .iter()
        .filter_map(|place| Some((history.operations[*place as usize].end?, *place)))
        .collect();
    ends.sort_unstable();
    let mut budget = Budget::new(limit);
    let last = ends.partition_point(|(until, _)| {
        let known = history.until(*until);
        let all: Vec<u32> = all.iter().copied().filter(|it| known.is_called(*it, *until)).collect();
        let part = Part { history: &known, all: &all, kept: &all };
        !matches!(Walk::new(&part, Order::Program).run(&mut budget), Found::Nothing(_))
    });
    let last = ends[last.min(ends.len() - 1)].1 as usize;
    Conflict { operations: vec![last], is_minimal: false, reason: Reason::Last }
}

/// An error in a proposed order of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// This operation's result is not legal at its position.
    Answer(usize),
    /// Violates program order: the same client invoked the second operation before the first.
    Program([usize; 2]),
    /// Violates real-time order: the second operation returned before the first was invoked.
    RealTime([usize; 2]),
}

/// Returns the most serious flaw of a proposed order, which may omit operations. `None` means that
/// the order is a linearization of the operations in it.
pub fn flaw<O: Object>(history: &History<O>, order: &[usize]) -> Option<Flaw> {
    let (all, mut object) = (&history.operations, history.object.clone());
    let action = |place: &usize| {
        let operation = &all[*place];
        operation.end.map_or_else(|| O::unanswered(&operation.action), |_| operation.action.clone())
    };
    let actions: Vec<O::Action> = order.iter().map(action).collect();
    object.prepare(&actions.iter().collect::<Vec<_>>(), &[]);
    let mut states: BTreeMap<u32, O::State> = BTreeMap::new();
    for (place, action) in order.iter().zip(&actions) {
        let Operation { client, object: of, .. } = all[*place];
        let state = states.entry(of).or_insert_with(|| object.start_of(of));
        match object.apply(state, client, action) {
            Some(after) => *state = after,
            None => return Some(Flaw::Answer(*place)),
        }
    }
    let pairs = || {
        order.iter().enumerate().flat_map(|(at, one)| order[at + 1..].iter().map(|it| [*one, *it]))
    };
    let is_turned = |[one, other]: &[usize; 2]| {
        let (one, other) = (&all[*one], &all[*other]);
        one.client == other.client && other.start < one.start
    };
    let is_late =
        |[one, other]: &[usize; 2]| all[*other].end.is_some_and(|end| end < all[*one].start);
    let program = pairs().find(is_turned).map(Flaw::Program);
    program.or_else(|| pairs().find(is_late).map(Flaw::RealTime))
}

/// Assigns non-decreasing linearization points to an order that respects real time.
fn moments<O: Object>(
    history: &History<O>,
    order: Vec<u32>,
) -> impl Iterator<Item = (u64, u32)> + '_ {
    order.into_iter().scan(0, |now, place| {
        *now = history.operations[place as usize].start.max(*now);
        Some((*now, place))
    })
}
