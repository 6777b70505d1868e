//! Partial-order reduction: of steps that commute, only one order is explored.

use crate::closure::{Closure, MessageSets, Reaction};
use crate::tables::{Id, Model, Tables};
use crate::walk::{Move, Row};
use std::collections::BTreeSet;

/// The maximum number of checks of whether two transitions commute for the monitors.
const MOST_COMPARED: usize = 1_000_000;

/// The dependencies between steps, computed once before the search.
pub(crate) struct Dependencies {
    /// The messages that a process reacts to in each local state.
    answered: MessageSets,
    /// The messages that a process may send from each local state on. Entry `p` assumes that no
    /// message from process `p` is received; the last entry assumes nothing.
    sent: Vec<MessageSets>,
    /// True for visible transitions: those whose order relative to another process's transition
    /// matters to a monitor.
    is_visible: Vec<bool>,
}

impl Tables {
    /// Turns partial-order reduction on.
    pub fn find_dependencies(&mut self, model: &mut dyn Model, closure: &Closure) {
        let mut answered = MessageSets::of(self);
        for Reaction { state, message, .. } in &closure.reactions {
            if let Some(message) =
                message.filter(|_| !self.react(model, *state, *message).is_empty())
            {
                answered.add(*state, message);
            }
        }
        let processes = (0..self.states()).map(|state| self.process(state) as u32 + 1).max();
        let sent = (0..=processes.unwrap_or_default()).map(|unheard| {
            let can_be = |reaction: &Reaction| {
                reaction.message.is_none_or(|message| self.link(message).0 != unheard)
            };
            let mut sent = MessageSets::of(self);
            for reaction in closure.reactions.iter().filter(|reaction| can_be(reaction)) {
                let all = closure.outcomes(reaction).iter().flat_map(|outcome| self.sent(*outcome));
                all.for_each(|message| sent.add(reaction.state, *message));
            }
            sent.spread_back(self, closure, can_be);
            sent
        });
        let sent = sent.collect();
        let is_visible = self.visible(model, closure);
        self.dependencies = Some(Dependencies { answered, sent, is_visible });
    }

    /// Finds the visible transitions.
    fn visible(&mut self, model: &mut dyn Model, closure: &Closure) -> Vec<bool> {
        let mut is_visible: Vec<bool> = closure.deeds.iter().map(|deed| *deed != 0).collect();
        let Some(memories) = &closure.memories else { return is_visible };
        let outcomes = closure.reactions.iter().flat_map(|one| closure.outcomes(one));
        let heard: BTreeSet<(Id, u32)> = outcomes
            .map(|outcome| self.outcome(*outcome))
            .map(|known| (closure.heard_as[known.deed as usize], known.process))
            .filter(|(deed, _)| is_visible[*deed as usize])
            .collect();
        if heard.len() * heard.len() * memories.len() > MOST_COMPARED {
            return is_visible;
        }
        for (deed, process) in &heard {
            is_visible[*deed as usize] = heard.iter().any(|(other, whose)| {
                let mut both = |memory: Id, first: Id, then: Id| {
                    let between = self.hear(model, memory, first);
                    let is_over = self.is_broken(between);
                    let after = if is_over { between } else { self.hear(model, between, then) };
                    // A violation is final.
                    (!self.is_broken(after)).then_some(after)
                };
                whose != process
                    && memories
                        .iter()
                        .any(|memory| both(*memory, *deed, *other) != both(*memory, *other, *deed))
            });
        }
        closure.heard_as.iter().map(|first| is_visible[*first as usize]).collect()
    }
}

impl Row<'_> {
    /// Returns a process whose enabled moves form an ample set: they stay enabled regardless of
    /// what the other processes do first, and the order does not matter to the monitors.
    pub fn ample(&self, tables: &Tables, possible: &[Move]) -> Option<u32> {
        let dependencies = tables.dependencies.as_ref()?;
        (0..self.states.len()).find_map(|process| {
            let of = |one: &&Move| tables.outcome(one.outcome).process as usize == process;
            let is_quiet = |one: &Move| {
                let deed = tables.outcome(one.outcome).deed;
                self.is_free(one) && !dependencies.is_visible[deed as usize]
            };
            let has_moves = possible.iter().any(|one| of(&one));
            let links = self.messages.iter().map(|message| tables.link(*message));
            let mut senders = links.filter(|(from, to)| from != to).map(|(from, _)| from as usize);
            let unheard =
                if senders.any(|sender| sender == process) { self.states.len() } else { process };
            let may_disturb = |other: &Id| {
                tables.process(*other) != process
                    && dependencies.sent[unheard].meets(
                        *other,
                        &dependencies.answered,
                        self.states[process],
                    )
            };
            let is_ample = has_moves
                && possible.iter().filter(of).all(is_quiet)
                && !self.states.iter().any(may_disturb);
            is_ample.then_some(process as u32)
        })
    }
}
