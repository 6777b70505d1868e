//! Fairness, and the ways in which a run can be a counterexample.

use super::state::{Move, MoveKind, State};
use super::system::System;
use crate::explore::cache::Goal;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{ProcessId, ProcessStatus};
use bivalent_statespace::Id;

/// The way in which a move can be part of an infinite run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repetition {
    /// It cannot, like a timeout that comes too early or a tie between random timers.
    Never,
    /// Chance picks it, so its alternatives are taken infinitely often too.
    ByChance,
    Forever,
}

/// An event that a fair run cannot postpone forever.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obligation {
    Deliver(Id),
    Fire(ProcessId, Id),
    /// A recovery, a resumption or a random choice.
    Continue(ProcessId),
}

impl<P: Protocol> System<P> {
    /// Returns the events that are pending in a state.
    pub fn obligations<'a>(&'a self, state: &'a State) -> impl Iterator<Item = Obligation> {
        let messages = state.messages.iter().filter(|it| !self.is_optional(state, **it));
        let local = self.locals(state).filter(|(_, it)| !it.is_stopped).flat_map(|(p, local)| {
            let is_waiting = local.status != ProcessStatus::Up || local.choice.is_some();
            let timers = local.timers.iter().map(move |it| Obligation::Fire(p, it.id));
            timers.chain(is_waiting.then_some(Obligation::Continue(p)))
        });
        messages.map(|it| Obligation::Deliver(it.id)).chain(local)
    }

    /// True if an obligation is met or gone after a move. Setting a timer again counts as meeting it.
    pub fn discharges(&self, (one, step): (Move, Id), after: &State, due: Obligation) -> bool {
        let is_met = match (due, one.kind) {
            (Obligation::Deliver(id), MoveKind::Deliver { message, .. }) => message.id == id,
            (Obligation::Continue(p), MoveKind::Choose(_)) => p == one.process,
            (Obligation::Fire(p, timer), _) => {
                p == one.process && self.cache.step(step).timers_set.iter().any(|it| it.0 == timer)
            }
            _ => false,
        };
        is_met || !self.obligations(after).any(|it| it == due)
    }

    /// Returns the goals that must be reached eventually and are not reached in a state.
    pub fn unmet(&self, state: &State) -> &[Goal] {
        &self.cache.monitor_set(state.monitors).unmet
    }

    /// Returns the way in which a run that ends in this state is a counterexample, if it is one.
    pub fn ending(&self, state: &State) -> Option<Ending> {
        if self.cache.monitor_set(state.monitors).is_target {
            return Some(Ending::Target);
        }
        // A program that only waits for its first request has not begun.
        let has_begun = state.has_begun || !self.rules().has_buttons;
        let monitor = self.unmet(state).first()?.monitor;
        let may_be_lost =
            |due| matches!(due, Obligation::Deliver(id) if self.must_survive_loss_of(id));
        (has_begun && self.obligations(state).all(may_be_lost)).then_some(Ending::Stuck { monitor })
    }
}

/// The way in which a run is a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The last state is the target of the search, usually a violation.
    Target,
    /// Nothing more has to happen, and the property of this monitor does not hold.
    Stuck { monitor: usize },
    /// The last `length` moves form a fair cycle that violates the property of this monitor.
    Loop { monitor: usize, length: usize },
}

/// A counterexample, as moves from the start of the search.
#[derive(Clone, Debug)]
pub struct Trace {
    pub moves: Vec<Move>,
    pub ending: Ending,
}
