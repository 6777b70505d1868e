//! A single run of a declared model, which notices when it has become a counterexample.

use super::fairness::{Ending, Repetition, Trace};
use super::state::{Move, State};
use super::system::System;
use bivalent_engine::run::Protocol;
use bivalent_statespace::Id;
use std::rc::Rc;

/// A run, as its last state and the run before it. Runs share their common prefix.
pub struct Path {
    pub state: State,
    /// The number of moves.
    pub len: usize,
    pub ending: Option<Ending>,
    last: Option<LastMove>,
    /// The state's [`State::loop_fingerprint`], if a liveness property is unmet.
    fingerprint: u64,
}

struct LastMove {
    before: Rc<Path>,
    one: Move,
    step: Id,
    may_repeat: bool,
}

impl Drop for Path {
    /// Frees the prefix in a loop, because recursion could overflow the stack.
    fn drop(&mut self) {
        let mut last = self.last.take();
        while let Some(mut path) = last.and_then(|it| Rc::into_inner(it.before)) {
            last = path.last.take();
        }
    }
}

impl Path {
    pub fn start<P: Protocol>(system: &System<P>) -> Rc<Self> {
        let state = system.start.clone();
        let (ending, fingerprint) = (system.ending(&state), state.loop_fingerprint());
        Rc::new(Self { state, len: 0, ending, last: None, fingerprint })
    }

    /// Returns the run after an enabled move; `None` if the move is redundant or breaks an assumption.
    pub fn extend<P: Protocol>(
        self: &Rc<Self>,
        system: &mut System<P>,
        one: Move,
    ) -> Option<Rc<Self>> {
        let next = system.apply(&self.state, one)?;
        // One run cannot show that every option of a random choice stays in a loop.
        let may_repeat = next.repetition == Repetition::Forever;
        let is_unmet = !system.unmet(&next.state).is_empty();
        let mut path = Self {
            len: self.len + 1,
            ending: system.ending(&next.state),
            last: Some(LastMove { before: Rc::clone(self), one, step: next.step, may_repeat }),
            fingerprint: if is_unmet { next.state.loop_fingerprint() } else { 0 },
            state: next.state,
        };
        if is_unmet && path.ending.is_none() {
            path.ending = path.find_loop(system);
        }
        Some(Rc::new(path))
    }

    /// Returns the moves from the last to the first, each with the run that it ends.
    fn backwards(&self) -> impl Iterator<Item = (&Self, &LastMove)> {
        let paths = std::iter::successors(Some(self), |it| Some(&*it.last.as_ref()?.before));
        paths.filter_map(|path| Some((path, path.last.as_ref()?)))
    }

    /// Returns the shortest fair loop at the end of the run that violates a property.
    fn find_loop<P: Protocol>(&self, system: &System<P>) -> Option<Ending> {
        let mut unmet = system.unmet(&self.state).to_vec();
        let mut open = None;
        let mut checked = 0;
        for (length, (_, last)) in (1..).zip(self.backwards()) {
            unmet.retain(|goal| goal.is_stable || system.unmet(&last.before.state).contains(goal));
            if unmet.is_empty() || !last.may_repeat {
                return None;
            }
            if last.before.fingerprint == self.fingerprint {
                let open: &mut Vec<_> =
                    open.get_or_insert_with(|| system.obligations(&self.state).collect());
                for (path, last) in self.backwards().take(length).skip(checked) {
                    open.retain(|due| !system.discharges((last.one, last.step), &path.state, *due));
                }
                checked = length;
                if open.is_empty() {
                    return Some(Ending::Loop { monitor: unmet[0].monitor, length });
                }
            }
        }
        None
    }

    /// Returns the last move's step in the cache.
    pub fn last_step(&self) -> Option<Id> {
        self.last.as_ref().map(|last| last.step)
    }

    /// Returns the moves from the last to the first.
    pub fn recent_moves(&self) -> impl Iterator<Item = Move> {
        self.backwards().map(|(_, last)| last.one)
    }

    pub fn moves(&self) -> Vec<Move> {
        let mut moves: Vec<_> = self.recent_moves().collect();
        moves.reverse();
        moves
    }

    /// Returns the run of the first `len` moves.
    pub fn prefix(self: &Rc<Self>, len: usize) -> Rc<Self> {
        let mut earlier = self.backwards().map(|(_, last)| &last.before);
        Rc::clone(earlier.find(|it| it.len == len).unwrap_or(self))
    }

    /// Returns the counterexample that this run is, if it is one.
    pub fn to_trace(&self) -> Option<Trace> {
        self.ending.map(|ending| Trace { moves: self.moves(), ending })
    }
}
