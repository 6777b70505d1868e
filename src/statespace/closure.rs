//! An over-approximation of the reachable local states and messages, which ignores the order of
//! deliveries.
//!
//! Before the search, the model is evaluated for every local state and every message that may ever
//! reach it. The state-space reductions are derived from the results.

use crate::Budget;
use crate::tables::{Id, Model, Tables, scatter};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of monitor transitions that are evaluated.
const MOST_HEARD: usize = 100_000;

/// The initial global state: local states, monitor state, messages in transit.
pub type Beginning = (Vec<Id>, Id, Vec<Id>);

/// For each reachable local state or message, the largest fault budget that can remain when it is
/// reached.
#[derive(Default)]
struct Reach(Vec<Option<Budget>>);

impl Reach {
    fn get(&self, id: Id) -> Option<Budget> {
        self.0.get(id as usize).copied().flatten()
    }

    /// Raises the bound of `id` to at least `left`. Returns true if it changed.
    fn raise(&mut self, id: Id, left: Budget) -> bool {
        let place = id as usize;
        if self.0.len() <= place {
            self.0.resize(place + 1, None);
        }
        let more = self.0[place].map_or(left, |known| known.most(left));
        self.0[place].replace(more) != Some(more)
    }
}

/// The outcomes of delivering a message in a local state, or of the process's spontaneous steps if
/// `message` is `None`.
pub(crate) struct Reaction {
    pub state: Id,
    pub message: Option<Id>,
    outcomes: Range<u32>,
}

/// The least fixpoint: all reactions that are reachable within the budget.
#[derive(Default)]
pub struct Closure {
    states: Reach,
    messages: Reach,
    pub(crate) reactions: Vec<Reaction>,
    /// The outcomes of all reactions that are within the budget.
    outcomes: Vec<Id>,
    /// For each transition, a hash of its effect on all monitor states; 0 if the monitors ignore
    /// it.
    pub(crate) deeds: Vec<u64>,
    /// For each transition, the first one that the monitors cannot distinguish from it.
    pub(crate) heard_as: Vec<Id>,
    /// All reachable monitor states; `None` if there are too many.
    pub(crate) memories: Option<Vec<Id>>,
}

impl Closure {
    /// The outcomes of a reaction.
    pub(crate) fn outcomes(&self, reaction: &Reaction) -> &[Id] {
        let Range { start, end } = reaction.outcomes;
        &self.outcomes[start as usize..end as usize]
    }
}

/// A set of messages for each local state, as a bitmap.
pub(crate) struct MessageSets(Vec<Vec<u64>>);

impl MessageSets {
    /// Empty sets.
    pub fn of(tables: &Tables) -> Self {
        let words = tables.messages().div_ceil(64) as usize;
        Self(vec![vec![0; words]; tables.states() as usize])
    }

    pub fn add(&mut self, state: Id, message: Id) {
        self.0[state as usize][message as usize / 64] |= 1 << (message % 64);
    }

    /// True if the set of `state` does not contain `message`.
    #[inline]
    pub fn lacks(&self, state: Id, message: Id) -> bool {
        let word = self.0.get(state as usize).and_then(|set| set.get(message as usize / 64));
        word.is_some_and(|word| word >> (message % 64) & 1 == 0)
    }

    /// True if the set of `state` is a superset of that of `other`.
    pub fn has_all(&self, state: Id, other: Id) -> bool {
        let (all, some) = (&self.0[state as usize], &self.0[other as usize]);
        all.iter().zip(some).all(|(all, some)| some & !all == 0)
    }

    /// True if the sets intersect.
    pub fn meets(&self, state: Id, others: &Self, other: Id) -> bool {
        let (one, two) = (&self.0[state as usize], &others.0[other as usize]);
        one.iter().zip(two).any(|(one, two)| one & two != 0)
    }

    /// Adds to each state's set the sets of its successors under the selected reactions, until a
    /// fixpoint is reached.
    pub fn spread_back(
        &mut self,
        tables: &Tables,
        closure: &Closure,
        is_such: impl Fn(&Reaction) -> bool,
    ) {
        let mut is_news = true;
        while is_news {
            is_news = false;
            let reactions = closure.reactions.iter().rev().filter(|reaction| is_such(reaction));
            for reaction in reactions {
                let state = reaction.state;
                for outcome in closure.outcomes(reaction) {
                    let after = self.0[tables.outcome(*outcome).after as usize].clone();
                    for (word, after) in self.0[state as usize].iter_mut().zip(after) {
                        is_news |= after & !*word != 0;
                        *word |= after;
                    }
                }
            }
        }
    }
}

impl Tables {
    /// Computes the reachable set. Returns `None` if that takes more than `max_calls` model calls
    /// or too much memory, or if links are FIFO.
    pub fn close(
        &mut self,
        model: &mut dyn Model,
        (states, memory, messages): &Beginning,
        budget: Budget,
        most: usize,
    ) -> Option<Closure> {
        let mut it = Closure::default();
        states.iter().for_each(|state| _ = it.states.raise(*state, budget));
        messages.iter().for_each(|message| _ = it.messages.raise(*message, budget));
        let mut is_news = !self.is_ordered();
        while is_news {
            is_news = false;
            it.reactions.clear();
            it.outcomes.clear();
            let (mut state, mut asked) = (0, 0);
            while state < self.states() {
                let left = it.states.get(state);
                let all = std::iter::once(None).chain((0..self.messages()).map(Some));
                let all: Vec<Option<Id>> = if left.is_some() { all.collect() } else { Vec::new() };
                for message in all {
                    let reached = message.map_or(left, |message| {
                        let is_for_it = self.receiver(message).0 == self.process(state);
                        it.messages.get(message).filter(|_| is_for_it)
                    });
                    let Some(left) = left.zip(reached).map(|(a, b)| a.least(b)) else { continue };
                    asked += 1;
                    let first = it.outcomes.len() as u32;
                    for outcome in self.react(model, state, message) {
                        let known = self.outcome(outcome);
                        let Some(left) = left.pay(Budget::unpack(known.cost)) else { continue };
                        it.outcomes.push(outcome);
                        is_news |= it.states.raise(known.after, left);
                        for sent in self.sent(outcome) {
                            is_news |= it.messages.raise(*sent, left);
                        }
                    }
                    let outcomes = first..it.outcomes.len() as u32;
                    if !outcomes.is_empty() {
                        it.reactions.push(Reaction { state, message, outcomes });
                    }
                }
                if asked > most || model.is_full() {
                    return None;
                }
                state += 1;
            }
        }
        if self.is_ordered() {
            return None;
        }
        self.observe(model, *memory, &mut it, most);
        Some(it)
    }

    /// Determines which transitions the monitors can distinguish. If the monitors have too many
    /// states, transitions are compared by the monitors' inputs instead.
    fn observe(&mut self, model: &mut dyn Model, memory: Id, closure: &mut Closure, most: usize) {
        let outcomes = closure.outcomes.iter();
        let deeds: Vec<Id> = outcomes.map(|outcome| self.outcome(*outcome).deed).collect();
        let last = deeds.iter().max().map_or(0, |deed| *deed + 1);
        closure.deeds = (0..last).map(|deed| model.heard(deed)).collect();
        closure.heard_as = (0..last).collect();
        let mut heard = BTreeMap::new();
        for deed in deeds.into_iter().map(|deed| deed as usize) {
            if closure.deeds[deed] != 0 {
                closure.heard_as[deed] = *heard.entry(closure.deeds[deed]).or_insert(deed) as Id;
            }
        }
        let mut seen = vec![0u64; last as usize];
        let (mut known, mut at) = (vec![memory], 0);
        let mut is_known = vec![true; memory as usize + 1];
        while let Some(&memory) = known.get(at) {
            at += 1;
            if self.is_broken(memory) {
                continue;
            }
            if known.len() * heard.len() > most.min(MOST_HEARD) || model.is_full() {
                return;
            }
            for &deed in heard.values() {
                let after = self.hear(model, memory, deed as Id);
                if after != memory {
                    let change = scatter(u64::from(memory) << 32 | u64::from(after));
                    seen[deed] = seen[deed].wrapping_add(change);
                    let size = is_known.len().max(after as usize + 1);
                    is_known.resize(size, false);
                    if !std::mem::replace(&mut is_known[after as usize], true) {
                        known.push(after);
                    }
                }
            }
        }
        closure.deeds = closure.heard_as.iter().map(|first| seen[*first as usize]).collect();
        closure.memories = Some(known);
    }
}
