//! Replays the moves that remain of a counterexample in a [`System`].
//!
//! Every candidate is a run of the model, so the result keeps to the declared assumptions.

use super::fairness::{Ending, Trace};
use super::path::Path;
use super::state::{Cost, Move, MoveKind, State};
use super::system::System;
use crate::explore::shape::ValueShape;
use crate::explore::shrinking::{self, Replayer, ShrinkableMove};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::ProcessId;
use std::rc::Rc;

/// The number of moves by which a candidate may be longer, if it has fewer faults.
const EXTRA_MOVES: usize = 40;

/// Returns a counterexample with as few faults as possible, and then as few moves.
pub fn shrink<P: Protocol>(system: &mut System<P>, trace: Trace) -> Trace {
    let start = Path::start(system);
    let max_len = if trace.ending == Ending::Target { 0 } else { trace.moves.len() + EXTRA_MOVES };
    let mut replayer = PathReplayer { system, max_len, enabled: Vec::new() };
    let moves = shrinking::shrink(&mut replayer, Rc::clone(&start), trace.moves.clone());
    let path = moves.into_iter().try_fold(start, |path, one| path.extend(system, one));
    path.and_then(|it| it.to_trace()).unwrap_or(trace)
}

/// Extends a run by the enabled moves that are most similar to `moves`.
pub fn follow<P: Protocol>(system: &mut System<P>, mut path: Rc<Path>, moves: &[Move]) -> Rc<Path> {
    let mut replayer = PathReplayer { system, max_len: 0, enabled: Vec::new() };
    for one in moves {
        replayer.apply_similar(&mut path, one);
    }
    path
}

struct PathReplayer<'a, P: Protocol> {
    system: &'a mut System<P>,
    /// The length up to which a run processes whatever the removed moves have left pending.
    max_len: usize,
    enabled: Vec<Move>,
}

impl<P: Protocol> Replayer for PathReplayer<'_, P> {
    type Run = Rc<Path>;
    type Move = Move;

    fn apply_similar(&mut self, path: &mut Rc<Path>, one: &Move) -> u64 {
        if path.ending.is_some() {
            return 0;
        }
        self.system.list_moves(&path.state, &mut self.enabled);
        let similar = self.most_similar(&path.state, *one);
        if let Some(next) = similar.and_then(|one| path.extend(self.system, one)) {
            *path = next;
        }
        1
    }

    fn finish(&mut self, mut path: Rc<Path>) -> Option<Vec<Move>> {
        while path.ending.is_none() && path.len < self.max_len && !self.is_exhausted() {
            self.system.list_moves(&path.state, &mut self.enabled);
            let is_due = |one: &&Move| match one.kind {
                MoveKind::Deliver { message, .. } => !message.is_interrupted,
                MoveKind::Fire(_) | MoveKind::Choose(_) | MoveKind::Recover | MoveKind::Resume => {
                    true
                }
                _ => false,
            };
            path = path.extend(self.system, *self.enabled.iter().find(is_due)?)?;
        }
        path.to_trace().map(|trace| trace.moves)
    }

    fn is_exhausted(&self) -> bool {
        self.system.cache.environment.is_out_of_operations()
    }
}

impl ShrinkableMove for Move {
    fn process(&self) -> Option<ProcessId> {
        Some(self.process)
    }

    fn weight(&self) -> usize {
        let own = match self.kind {
            MoveKind::Deliver { forgery, is_duplicate, .. } => {
                usize::from(forgery.is_some()) + usize::from(is_duplicate)
            }
            MoveKind::Crash | MoveKind::BecomeByzantine | MoveKind::Invent(_) => 1,
            _ => 0,
        };
        own + usize::from(self.crash.is_some()) + usize::from(self.cost == Cost::Timeout)
    }

    fn simpler(&self) -> Option<Move> {
        Some(self.without_faults()).filter(|plain| plain != self)
    }
}

impl<P: Protocol> PathReplayer<'_, P> {
    /// Returns the enabled move that is most similar to `wanted`, with the same faults. Removing a
    /// move can change later messages, so another message of the same shape on its link will do.
    fn most_similar(&self, state: &State, wanted: Move) -> Option<Move> {
        let (system, cache) = (&*self.system, &self.system.cache);
        let own = || self.enabled.iter().copied().filter(|it| it.process == wanted.process);
        let MoveKind::Deliver { message: old, forgery, is_duplicate } = wanted.kind else {
            let same = || own().filter(|it| it.kind == wanted.kind);
            let one = same().find(|it| it.waits == wanted.waits).or_else(|| same().next())?;
            return Some(Move { crash: wanted.crash, ..one });
        };
        let deliveries = || {
            own().filter_map(|one| match one.kind {
                MoveKind::Deliver { message, .. } if system.link(message) == system.link(old) => {
                    Some((one, message))
                }
                _ => None,
            })
        };
        let shape = |id| ValueShape::from_value(cache.content(id)).shape;
        let (one, message) = deliveries()
            .find(|(one, it)| it.id == old.id && one.waits == wanted.waits)
            .or_else(|| deliveries().find(|(_, it)| it.id == old.id))
            .or_else(|| deliveries().find(|(_, it)| shape(it.id) == shape(old.id)))?;
        let forgery = forgery.filter(|_| system.is_forgeable(state, message)).and_then(|index| {
            let changes = &cache.forgeries(old.id)[usize::from(index)].changes;
            let same = cache.forgeries(message.id).iter().position(|it| it.changes == *changes);
            same.map(|index| index as u8)
        });
        let is_duplicate = is_duplicate && system.may_duplicate(state);
        let kind = MoveKind::Deliver { message, forgery, is_duplicate };
        Some(Move { kind, crash: wanted.crash, ..one })
    }
}
