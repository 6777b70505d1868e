//! Explains a violation by a minimal conflict: a few operations that contradict each other
//! regardless of the rest.
//!
//! The set starts with the operation at which the check failed. While the set can be linearized
//! with all other operations relaxed, that linearization ignores some real operation, and the
//! latest such operation is added. Finally, operations that are not needed are removed.

use crate::history::{History, Operation};
use crate::object::Object;
use crate::relaxed::{self, Effect, Outcome};
use crate::verdict::Reason;
use std::collections::BTreeMap;

/// A conflict reported by a checker that does not search. It may be inconclusive or not minimal.
#[derive(Debug)]
pub struct Clash {
    /// The indexes of operations that cannot all be linearized, in increasing order.
    pub(crate) operations: Vec<u32>,
    /// The reason, if it is known.
    pub(crate) reason: Option<Reason>,
    /// True if there is certainly no linearization.
    pub(crate) is_certain: bool,
    /// True if the operations are known to be a minimal conflict, or the reason is more informative
    /// than one.
    pub(crate) is_proven: bool,
}

impl Clash {
    pub(crate) fn new(mut operations: Vec<u32>, reason: Reason) -> Self {
        operations.sort_unstable();
        operations.dedup();
        let reason = Some(reason);
        Self { operations, reason, is_certain: true, is_proven: false }
    }

    /// Creates a hint that this operation certainly cannot be linearized.
    pub(crate) fn at(place: u32) -> Self {
        let operations = vec![place];
        Self { operations, reason: None, is_certain: true, is_proven: false }
    }

    /// Creates an inconclusive hint: no linearization with this operation was found.
    pub(crate) fn suspect(place: u32) -> Self {
        Self { is_certain: false, ..Self::at(place) }
    }

    pub(crate) fn proven(operations: Vec<u32>, reason: Option<Reason>) -> Self {
        Self { operations, reason, is_certain: true, is_proven: true }
    }

    /// Merges the operations of two hints and drops the reason.
    pub(crate) fn and(mut self, other: Self) -> Self {
        self.operations.extend(other.operations);
        self.operations.sort_unstable();
        self.operations.dedup();
        self.without_reason()
    }

    pub(crate) fn without_reason(self) -> Self {
        Self { reason: None, ..self }
    }
}

/// The maximum size of a reported conflict. A larger one would not help the reader.
pub(crate) const MOST: usize = 12;

/// The maximum size of the set before it is minimized.
const WIDEST: usize = 3 * MOST;

/// Finds a minimal conflict among the operations on one object, starting from the operations
/// `first` at which a check failed. Returns `None` if it is too large or the budget runs out.
pub(crate) fn smallest<O: Object>(
    history: &History<O>,
    all: &[u32],
    first: &[u32],
    budget: &mut usize,
) -> Option<Vec<u32>> {
    let operation = |place: u32| &history.operations[place as usize];
    let last = first.iter().filter_map(|it| operation(*it).end).max()?;
    // Try updates before reads, and later operations first.
    let mut candidates: Vec<u32> =
        all.iter().copied().filter(|it| operation(*it).start <= last).collect();
    let order = |it: &u32| (O::is_read(&operation(*it).action), u64::MAX - operation(*it).start);
    candidates.sort_by_key(order);
    let mut object = history.object.clone();
    let actions: Vec<&O::Action> = candidates.iter().map(|it| &operation(*it).action).collect();
    object.prepare(&actions, &[]);

    let mut kept = first.to_vec();
    kept.sort_unstable();
    kept.dedup();
    loop {
        let effects = match relaxed::order(history, all, &kept, budget) {
            Outcome::Nothing => break,
            Outcome::Order(effects) if kept.len() < WIDEST => effects,
            _ => return None,
        };
        let story = Story::new(history, &object, &effects);
        let ignored = candidates.iter().copied().find(|place| {
            *budget = budget.saturating_sub(1);
            kept.binary_search(place).is_err() && story.ignores(*place)
        })?;
        let at = kept.partition_point(|place| *place < ignored);
        kept.insert(at, ignored);
    }

    // Try to remove reads first, because updates make a better explanation.
    let mut leaving = kept.clone();
    leaving.sort_by_key(|it| (!O::is_read(&operation(*it).action), operation(*it).start));
    for place in leaving {
        let fewer: Vec<u32> = kept.iter().copied().filter(|it| *it != place).collect();
        match relaxed::order(history, all, &fewer, budget) {
            Outcome::Nothing => kept = fewer,
            Outcome::Order(_) => {}
            Outcome::Unknown => return None,
        }
    }
    (kept.len() <= MOST).then_some(kept)
}

/// A linearization of a few operations, replayed to get the object's state after each.
struct Story<'a, O: Object> {
    history: &'a History<O>,
    object: O,
    effects: &'a [Effect],
    /// The initial state, then the state after each effect.
    states: Vec<O::State>,
    /// For each operation: how often it took effect, and its first position.
    uses: BTreeMap<u32, (usize, usize)>,
}

impl<'a, O: Object> Story<'a, O> {
    fn new(history: &'a History<O>, object: &O, effects: &'a [Effect]) -> Self {
        let actions: Vec<O::Action> = effects.iter().map(|it| action(history, it)).collect();
        let object = object.begun(&actions);
        let mut uses: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
        for (at, effect) in effects.iter().enumerate() {
            uses.entry(effect.place).or_insert((0, at)).0 += 1;
        }
        let mut story = Self { history, states: vec![object.start()], object, effects, uses };
        for effect in effects {
            let before = &story.states[story.states.len() - 1];
            let after = story.after(effect, before).unwrap_or_else(|| before.clone());
            story.states.push(after);
        }
        story
    }

    fn after(&self, effect: &Effect, state: &O::State) -> Option<O::State> {
        let client = self.history.operations[effect.place as usize].client;
        let action = action(self.history, effect);
        match effect.other {
            Some(nth) => self.object.others(state, client, &action).into_iter().nth(nth as usize),
            None if effect.is_relaxed => self.object.repeat(state, client, &action),
            None => self.object.apply(state, client, &action),
        }
    }

    /// True if the order ignores an operation: it cannot be inserted with its recorded result at a
    /// point where it changes nothing.
    fn ignores(&self, place: u32) -> bool {
        let Operation { client, start, end, action, .. } = &self.history.operations[place as usize];
        let action = if end.is_some() { action.clone() } else { O::unanswered(action) };
        if let Some(&(uses, at)) = self.uses.get(&place) {
            let after = self.object.apply(&self.states[at], *client, &action);
            return uses > 1 || after.as_ref() != Some(&self.states[at + 1]);
        }
        let Some(end) = *end else { return false };
        // The operation can be inserted only at positions within its interval.
        let first = self.effects.partition_point(|effect| effect.time < *start);
        let last = self.effects.partition_point(|effect| effect.time <= end);
        let fits = |at: usize| {
            let before = &self.states[at];
            self.object.apply(before, *client, &action).is_some_and(|after| {
                // An update also fits just before an effect that hides it, by reaching the same
                // state with its own result.
                let is_hidden = |next: &Effect| {
                    if next.time > end || O::is_read(&action) {
                        return false;
                    }
                    let Operation { client, end, action, .. } =
                        &self.history.operations[next.place as usize];
                    let action = if end.is_some() { action.clone() } else { O::unanswered(action) };
                    let then = self.object.apply(&after, *client, &action);
                    then.as_ref() == Some(&self.states[at + 1])
                };
                after == *before || self.effects.get(at).is_some_and(is_hidden)
            })
        };
        !(first..=last).any(fits)
    }
}

fn action<O: Object>(history: &History<O>, effect: &Effect) -> O::Action {
    let Operation { end, action, .. } = &history.operations[effect.place as usize];
    let is_answered = end.is_some() && !effect.is_relaxed;
    if is_answered { action.clone() } else { O::unanswered(action) }
}
