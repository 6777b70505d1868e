//! Bisimulation reduction: equivalent states count as one.
//!
//! Partition refinement merges local states that react alike, and messages to which every state
//! reacts alike. Dead messages, to which their receiver will never react again, are dropped.

use crate::closure::{MessageSets, ReachableSet, Reaction};
use crate::tables::{Id, Model, TransitionTables, splitmix64};
use std::collections::BTreeSet;

/// A partition: equivalent local states, and equivalent messages, have the same class number.
struct Partition {
    states: Vec<u64>,
    messages: Vec<u64>,
}

impl TransitionTables {
    /// Gives equivalent states and messages the same hash, and drops messages that can no longer
    /// have an effect.
    pub fn merge_bisimilar(&mut self, model: &mut dyn Model, closure: &ReachableSet) {
        let classes = self.refine(closure);
        for reaction in &closure.reactions {
            let outcomes = closure.outcomes(reaction).iter().copied();
            let matters =
                |outcome: &Id| !self.is_stuttering(closure, &classes, reaction.state, *outcome);
            let outcomes: Vec<Id> = outcomes.filter(matters).collect();
            if outcomes.len() < closure.outcomes(reaction).len() {
                self.replace_outcomes(reaction.state, reaction.message, &outcomes);
            }
        }
        self.rehash(&classes.states, &classes.messages);
        self.find_live_messages(model, closure);
    }

    /// Groups equivalent states and messages by partition refinement. Begins with one class for
    /// each process and each network link, and splits classes until nothing changes.
    fn refine(&self, closure: &ReachableSet) -> Partition {
        let states = (0..self.state_count()).map(|state| self.process(state) as u64);
        let link = |message| {
            let (from, to) = self.link(message);
            u64::from(from) << 32 | u64::from(to)
        };
        let messages = (0..self.message_count()).map(link);
        let mut classes = Partition { states: states.collect(), messages: messages.collect() };
        let mut count = 0;
        loop {
            let mut states = classes.states.clone();
            let mut messages = classes.messages.clone();
            for reaction in &closure.reactions {
                let Reaction { state, message, .. } = reaction;
                let matters = |it: &&Id| !self.is_stuttering(closure, &classes, *state, **it);
                let outcomes = closure.outcomes(reaction).iter().filter(matters);
                let signatures = outcomes.map(|it| self.signature(closure, &classes, *it));
                let result = signatures.fold(0, u64::wrapping_add);
                if result == 0 {
                    continue;
                }
                let answer = |to: u64| splitmix64(result ^ splitmix64(to));
                let class = &mut states[*state as usize];
                let column = message.map_or(0, |it| it + 1);
                *class = class.wrapping_add(answer(column.into()));
                if let Some(message) = message {
                    let class = &mut messages[*message as usize];
                    *class = class.wrapping_add(answer((*state).into()));
                }
            }
            let again = |class: &mut u64| *class = splitmix64(*class);
            states.iter_mut().chain(&mut messages).for_each(again);
            let distinct = |classes: &[u64]| classes.iter().collect::<BTreeSet<_>>().len();
            let new_count = distinct(&states) + distinct(&messages);
            classes = Partition { states, messages };
            if new_count == count {
                return classes;
            }
            count = new_count;
        }
    }

    /// True if a transition result has no observable effect (a stuttering step).
    fn is_stuttering(
        &self,
        closure: &ReachableSet,
        classes: &Partition,
        state: Id,
        outcome: Id,
    ) -> bool {
        let known = self.outcome(outcome);
        known.cost == 0
            && self.sent(outcome).is_empty()
            && closure.observations[known.transition as usize] == 0
            && classes.states[known.after as usize] == classes.states[state as usize]
    }

    /// Hashes a transition result by its next state, sent messages, fault cost and outputs, for
    /// partition refinement.
    fn signature(&self, closure: &ReachableSet, classes: &Partition, outcome: Id) -> u64 {
        let known = self.outcome(outcome);
        let class = |message: &Id| splitmix64(classes.messages[*message as usize]);
        let sent = self.sent(outcome).iter().map(class).fold(0, u64::wrapping_add);
        let parts = [classes.states[known.after as usize], sent, known.cost.into()];
        let seen = closure.observations[known.transition as usize];
        parts.into_iter().fold(splitmix64(seen), |sum, part| splitmix64(sum ^ part))
    }

    /// Finds the messages that can still have an effect in each local state, as in a live-variable
    /// analysis.
    fn find_live_messages(&mut self, model: &mut dyn Model, closure: &ReachableSet) {
        let mut alive = MessageSets::handled(self, model, closure);
        alive.propagate_backwards(self, closure, |_| true);
        self.set_live_messages(alive);
    }
}
