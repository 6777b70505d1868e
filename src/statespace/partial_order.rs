//! Partial-order reduction: of steps that commute, only one order is explored.

use crate::closure::{MessageSets, ReachableSet, Reaction};
use crate::state_vector::{EnabledMove, StateVector};
use crate::tables::{Id, Model, TransitionTables};
use std::collections::BTreeSet;

/// The maximum number of checks, made before the search, of whether the order of two transitions
/// matters to the property monitors.
const MAX_COMMUTATION_CHECKS: usize = 1_000_000;

/// The dependencies between steps, computed once before the search.
pub(crate) struct Dependencies {
    /// The messages that a process reacts to in each local state.
    handled: MessageSets,
    /// The messages that a process may still send from each local state. Entry `p` assumes that no
    /// message from process `p` is received; the last entry assumes nothing.
    sent: Vec<MessageSets>,
    /// True for visible transitions: those whose order relative to another process's transition
    /// matters to a monitor.
    is_visible: Vec<bool>,
}

impl TransitionTables {
    /// Computes which steps depend on each other, which enables partial-order reduction.
    pub fn enable_partial_order_reduction(
        &mut self,
        model: &mut dyn Model,
        closure: &ReachableSet,
    ) {
        let handled = MessageSets::handled(self, model, closure);
        let processes = (0..self.state_count()).map(|state| self.process(state) as u32 + 1).max();
        let sent = (0..=processes.unwrap_or_default()).map(|unheard| {
            let can_be = |reaction: &Reaction| {
                reaction.message.is_none_or(|message| self.link(message).0 != unheard)
            };
            let mut sent = MessageSets::new(self);
            for reaction in closure.reactions.iter().filter(|reaction| can_be(reaction)) {
                let all = closure.outcomes(reaction).iter().flat_map(|outcome| self.sent(*outcome));
                all.for_each(|message| sent.add(reaction.state, *message));
            }
            sent.propagate_backwards(self, closure, can_be);
            sent
        });
        let sent = sent.collect();
        let is_visible = self.find_visible(model, closure);
        self.dependencies = Some(Dependencies { handled, sent, is_visible });
    }

    /// Returns, for each transition, whether its order relative to other processes' transitions
    /// matters to a property monitor.
    fn find_visible(&mut self, model: &mut dyn Model, closure: &ReachableSet) -> Vec<bool> {
        let mut is_visible: Vec<bool> =
            closure.observations.iter().map(|transition| *transition != 0).collect();
        let Some(monitor_states) = &closure.monitor_states else { return is_visible };
        let outcomes = closure.reactions.iter().flat_map(|one| closure.outcomes(one));
        let heard: BTreeSet<(Id, u32)> = outcomes
            .map(|outcome| self.outcome(*outcome))
            .map(|known| (closure.representatives[known.transition as usize], known.process))
            .filter(|(transition, _)| is_visible[*transition as usize])
            .collect();
        if heard.len() * heard.len() * monitor_states.len() > MAX_COMMUTATION_CHECKS {
            return is_visible;
        }
        for (transition, process) in &heard {
            is_visible[*transition as usize] = heard.iter().any(|(other, whose)| {
                let mut both = |monitor_state: Id, first: Id, then: Id| {
                    let between = self.step_monitors(model, monitor_state, first);
                    let is_over = self.is_violation(between);
                    let after =
                        if is_over { between } else { self.step_monitors(model, between, then) };
                    // A violation is final.
                    (!self.is_violation(after)).then_some(after)
                };
                whose != process
                    && monitor_states.iter().any(|monitor_state| {
                        both(*monitor_state, *transition, *other)
                            != both(*monitor_state, *other, *transition)
                    })
            });
        }
        closure.representatives.iter().map(|first| is_visible[*first as usize]).collect()
    }
}

impl StateVector<'_> {
    /// Returns a process whose enabled moves form an ample set: they stay enabled regardless of
    /// what the other processes do first, and the order does not matter to the monitors.
    pub fn ample_process(&self, tables: &TransitionTables, enabled: &[EnabledMove]) -> Option<u32> {
        let dependencies = tables.dependencies.as_ref()?;
        (0..self.states.len()).find_map(|process| {
            let of = |one: &&EnabledMove| tables.outcome(one.outcome).process as usize == process;
            let is_quiet = |one: &EnabledMove| {
                let transition = tables.outcome(one.outcome).transition;
                self.is_fault_free(one) && !dependencies.is_visible[transition as usize]
            };
            let has_moves = enabled.iter().any(|one| of(&one));
            let links = self.messages.iter().map(|message| tables.link(*message));
            let mut senders = links.filter(|(from, to)| from != to).map(|(from, _)| from as usize);
            let unheard =
                if senders.any(|sender| sender == process) { self.states.len() } else { process };
            let may_disturb = |other: &Id| {
                tables.process(*other) != process
                    && dependencies.sent[unheard].intersects(
                        *other,
                        &dependencies.handled,
                        self.states[process],
                    )
            };
            let is_ample = has_moves
                && enabled.iter().filter(of).all(is_quiet)
                && !self.states.iter().any(may_disturb);
            is_ample.then_some(process as u32)
        })
    }
}
