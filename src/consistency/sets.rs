//! Linearizability and sequential consistency of grow-only sets without search: reads are ordered
//! by inclusion, and each value is added between two reads.

use crate::hint::ConflictHint;
use crate::history::{History, Subproblem};
use crate::object::{GrowOnlySet, SetAction, Value};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Returns a linearization, or a conflict of one or two operations.
pub(crate) fn linearize_set(
    history: &History<GrowOnlySet>,
    all: &[u32],
) -> Result<Vec<u32>, ConflictHint> {
    let operation = |index: u32| &history.operations[index as usize];
    let start = |index: u32| operation(index).start;
    let end = |index: u32| operation(index).end.unwrap_or(u64::MAX);
    let mut reads = Vec::new();
    let mut adds = Vec::new();
    let mut unknown = Vec::new();
    for index in all.iter().copied() {
        match &operation(index).action {
            SetAction::Read(Some(values)) if operation(index).end.is_some() => {
                reads.push((values.len(), start(index), index, &**values));
            }
            SetAction::Read(_) if operation(index).end.is_some() => unknown.push(index),
            SetAction::Read(_) => {}
            SetAction::Add(value) => adds.push((value, start(index), index)),
        }
    }
    reads.sort_unstable_by_key(|(count, start, index, _)| (*count, *start, *index));
    // Among additions of the same value, the earliest invocation comes first.
    adds.sort_unstable();
    let first = |value: &Value| {
        let at = adds.partition_point(|(other, ..)| *other < value);
        adds.get(at).filter(|(other, ..)| *other == value).map(|(.., index)| *index)
    };

    // A read of a value that was not added yet is a conflict on its own.
    let is_alone = |index: &u32| match &operation(*index).action {
        SetAction::Read(Some(values)) => {
            values.iter().any(|value| first(value).is_none_or(|add| start(add) > end(*index)))
        }
        _ => false,
    };
    let between = |one: u32, other: u32| match [one, other].into_iter().find(is_alone) {
        Some(alone) => ConflictHint::from_minimal_conflict(vec![alone], None),
        None => ConflictHint::from_minimal_conflict(vec![one.min(other), one.max(other)], None),
    };

    // Reads of the same values form a stage. The reads of stage n have position 2n + 1, and the
    // additions that they need have position 2n.
    let mut stages: Vec<u32> = Vec::new();
    let mut order: Vec<(usize, u64, u32)> = Vec::with_capacity(all.len());
    let nothing = BTreeSet::new();
    let mut known = &nothing;
    // The operation that added each value that was read, and its stage.
    let mut needed: Vec<(u32, usize)> = Vec::new();
    let mut last_added = 0;
    for (_, at, index, values) in reads {
        if stages.is_empty() || values != known {
            if !known.is_subset(values) {
                return Err(between(stages[stages.len() - 1], index));
            }
            for value in values.difference(known) {
                let add = first(value)
                    .ok_or_else(|| ConflictHint::from_minimal_conflict(vec![index], None))?;
                last_added = last_added.max(start(add));
                needed.push((add, stages.len()));
            }
            stages.push(index);
            known = values;
        }
        if end(index) < last_added {
            return Err(ConflictHint::from_minimal_conflict(vec![index], None));
        }
        order.push((2 * stages.len() - 1, at, index));
    }
    needed.sort_unstable();
    order.extend(needed.iter().map(|(add, stage)| (2 * stage, start(*add), *add)));
    // For each position: the latest invocation time at or before it.
    let mut begun = vec![0; 2 * stages.len() + 1];
    for (at, start, _) in &order {
        begun[*at] = (*start).max(begun[*at]);
    }
    for at in 1..begun.len() {
        begun[at] = begun[at].max(begun[at - 1]);
    }
    let earliest = |index: u32| begun.partition_point(|begun| *begun < start(index));
    for same in adds.chunk_by(|a, b| a.0 == b.0) {
        let needed = needed.binary_search_by_key(&same[0].2, |(add, _)| *add).map(|at| needed[at]);
        let stage = needed.map_or(stages.len(), |(_, stage)| stage);
        for (_, at, index) in &same[usize::from(needed.is_ok())..] {
            // Once a value is in the set, it can be added again at any time.
            if operation(*index).end.is_some() {
                order.push(((2 * stage).max(earliest(*index)), *at, *index));
            }
        }
    }
    order.extend(unknown.into_iter().map(|index| (earliest(index), start(index), index)));
    order.sort_unstable();

    // An operation that returned before another one was called cannot come after it.
    let mut latest: Option<(u64, u32)> = None;
    for (stage, at, index) in &order {
        match latest {
            // Skip reads with an unknown result: an earlier operation in the order was invoked at
            // least as late.
            _ if operation(*index).action == SetAction::Read(None) => {}
            Some((begun, before)) if end(*index) < begun => {
                let is_read = matches!(operation(before).action, SetAction::Read(_));
                // The conflict is with the last read before the addition, which lacks the value
                // although it is late enough to see it.
                let read = if is_read { before } else { stages[stage / 2 - 1] };
                return Err(between(read, *index));
            }
            Some((begun, _)) if *at <= begun => {}
            _ => latest = Some((*at, *index)),
        }
    }
    Ok(order.into_iter().map(|(.., index)| index).collect())
}

/// A set while operations are put in order.
#[derive(Default)]
struct GrowingSet<'a> {
    values: BTreeSet<&'a Value>,
    /// The results of the reads that are still to come, by their size and index.
    awaited: BTreeMap<(usize, u32), &'a BTreeSet<Value>>,
}

impl<'a> GrowingSet<'a> {
    /// Applies an operation and returns true, unless it is illegal or would spoil a later read.
    fn take(&mut self, index: u32, action: &'a SetAction) -> bool {
        match action {
            SetAction::Add(value) => {
                let is_harmless = self.awaited.values().next().is_none_or(|it| it.contains(value));
                self.values.extend(is_harmless.then_some(value));
                is_harmless
            }
            SetAction::Read(None) => true,
            SetAction::Read(Some(seen)) => {
                let is_legal =
                    seen.len() == self.values.len() && seen.iter().eq(self.values.iter().copied());
                is_legal && self.awaited.remove(&(seen.len(), index)).is_some()
            }
        }
    }
}

/// Returns a legal order of a subproblem that respects program order, or an operation that is
/// blocked in all of them.
///
/// An addition must wait for each read that lacks its value, and otherwise never needs to. So it is
/// safe to take any operation as soon as it is possible.
pub(crate) fn order_by_program(part: &Subproblem<'_, GrowOnlySet>) -> Result<Vec<u32>, u32> {
    let operation = |index: u32| &part.history.operations[index as usize];
    let mut sets: BTreeMap<u32, GrowingSet> = BTreeMap::new();
    let mut programs: BTreeMap<u32, VecDeque<u32>> = BTreeMap::new();
    let mut kept = part.kept.to_vec();
    kept.sort_by_key(|index| operation(*index).turn());
    for index in kept {
        let one = operation(index);
        programs.entry(one.client).or_default().push_back(index);
        if let (SetAction::Read(Some(seen)), Some(_)) = (&one.action, one.end) {
            sets.entry(one.object).or_default().awaited.insert((seen.len(), index), seen);
        }
    }

    let is_addition = |index: &u32| matches!(operation(*index).action, SetAction::Add(_));
    let relaxed = part.all.iter().copied().filter(|it| part.kept.binary_search(it).is_err());
    // The additions that may take effect from now on, but need not.
    let mut optional: Vec<u32> = relaxed.filter(is_addition).collect();
    let mut take = |index: u32| {
        let one = operation(index);
        sets.entry(one.object).or_default().take(index, &one.action)
    };

    let mut order = Vec::new();
    loop {
        let taken_before = order.len();
        for program in programs.values_mut() {
            while let Some(index) =
                program.pop_front_if(|it| operation(*it).end.is_none() || take(*it))
            {
                if operation(index).end.is_some() {
                    order.push(index);
                } else if is_addition(&index) {
                    optional.push(index);
                }
            }
        }

        programs.retain(|_, program| !program.is_empty());
        let Some(blocked) = programs.values().next() else { return Ok(order) };
        order.extend(optional.extract_if(.., |index| take(*index)));
        if order.len() == taken_before {
            return Err(blocked[0]);
        }
    }
}
