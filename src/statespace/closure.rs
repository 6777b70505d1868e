//! An over-approximation of the reachable local states and messages, which ignores the order of deliveries.
//!
//! Every process is asked beforehand how it reacts to each message that may ever reach it. The reductions of the
//! search follow from the answers.

use crate::Budget;
use crate::tables::{Id, Model, Tables, scatter};
use std::collections::BTreeMap;
use std::ops::Range;

/// Bounds how often the monitors are asked for their reactions.
const MOST_HEARD: usize = 100_000;

/// The initial configuration: local states, state of the monitors, messages in transit.
pub type Beginning = (Vec<Id>, Id, Vec<Id>);

/// For each thing that is reachable, the largest budget that can be left then.
#[derive(Default)]
struct Reach(Vec<Option<Budget>>);

impl Reach {
    fn get(&self, id: Id) -> Option<Budget> {
        self.0.get(id as usize).copied().flatten()
    }

    /// Returns true if the bound rose.
    fn raise(&mut self, id: Id, left: Budget) -> bool {
        let place = id as usize;
        if self.0.len() <= place {
            self.0.resize(place + 1, None);
        }
        let more = self.0[place].map_or(left, |known| known.most(left));
        self.0[place].replace(more) != Some(more)
    }
}

/// The outcomes of a message in a local state, or of the process's own steps there.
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
    /// What the monitors observe of each deed in any state of theirs; 0 if they ignore it.
    pub(crate) deeds: Vec<u64>,
    /// For each deed, the first one that no monitor can tell from it.
    pub(crate) heard_as: Vec<Id>,
    /// All reachable states of the monitors; `None` if there are too many.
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

    /// True if a set lacks a message.
    #[inline]
    pub fn lacks(&self, state: Id, message: Id) -> bool {
        let word = self.0.get(state as usize).and_then(|set| set.get(message as usize / 64));
        word.is_some_and(|word| word >> (message % 64) & 1 == 0)
    }

    /// True if a set is a superset of another.
    pub fn has_all(&self, state: Id, other: Id) -> bool {
        let (all, some) = (&self.0[state as usize], &self.0[other as usize]);
        all.iter().zip(some).all(|(all, some)| some & !all == 0)
    }

    /// True if the sets intersect.
    pub fn meets(&self, state: Id, others: &Self, other: Id) -> bool {
        let (one, two) = (&self.0[state as usize], &others.0[other as usize]);
        one.iter().zip(two).any(|(one, two)| one & two != 0)
    }

    /// Adds to the set of each state those of its successors by some of the reactions, up to a fixpoint.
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
    /// Computes the closure. `None` if that takes more than `most` questions or fills the model, or if links are FIFO.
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

    /// Finds out which deeds the monitors can tell apart. If their state space is too large, deeds are compared by
    /// what the monitors are told.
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
