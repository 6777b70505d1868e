//! Shrinks a counterexample by removing faults and moves (delta debugging).

use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_portfolio::tuning::MAX_SHRINK_MOVES;

/// A way to try out what remains of a counterexample.
pub trait Replayer {
    type Run: Clone;
    type Move: ShrinkableMove;

    /// Applies the enabled move that is most similar to `one`, if there is one and the run is no
    /// counterexample yet. Returns the cost in steps.
    fn apply_similar(&mut self, run: &mut Self::Run, one: &Self::Move) -> u64;

    /// Returns the moves of a run, if it is a counterexample.
    fn finish(&mut self, run: Self::Run) -> Option<Vec<Self::Move>>;

    /// True if the replayer has reached a resource limit of its own.
    fn is_exhausted(&self) -> bool {
        false
    }
}

/// A part of a counterexample.
pub trait ShrinkableMove: Clone {
    fn process(&self) -> Option<ProcessId> {
        None
    }

    /// The faults of the move, or another measure that matters more than the number of moves.
    fn weight(&self) -> usize {
        0
    }

    /// Returns a variant of the move with less weight, if it has one.
    fn simpler(&self) -> Option<Self> {
        None
    }
}

impl ShrinkableMove for Intervention {}

/// Shrinks a list that can only be tried as a whole. `check` returns the part of a candidate that
/// is a counterexample, if there is one.
pub fn shrink_list<M: ShrinkableMove>(
    moves: Vec<M>,
    check: &mut dyn FnMut(Vec<M>) -> Option<Vec<M>>,
) -> Vec<M> {
    shrink(&mut ListReplayer(check), Vec::new(), moves)
}

struct ListReplayer<'a, M>(&'a mut dyn FnMut(Vec<M>) -> Option<Vec<M>>);

impl<M: ShrinkableMove> Replayer for ListReplayer<'_, M> {
    type Run = Vec<M>;
    type Move = M;

    fn apply_similar(&mut self, run: &mut Vec<M>, one: &M) -> u64 {
        run.push(one.clone());
        1
    }

    fn finish(&mut self, run: Vec<M>) -> Option<Vec<M>> {
        self.0(run)
    }
}

/// Returns a counterexample with as few faults as it can find, and then as few moves.
pub fn shrink<R: Replayer>(replayer: &mut R, start: R::Run, moves: Vec<R::Move>) -> Vec<R::Move> {
    let mut shrinker = Shrinker { replayer, best: moves, cost: 0 };
    loop {
        let before = size::<R>(&shrinker.best);
        for target in (0..shrinker.best.len()).rev() {
            if let Some(plain) = shrinker.best.get(target).and_then(R::Move::simpler) {
                shrinker.try_edit(&start, &|nth, one| {
                    Some(if nth == target { &plain } else { one }.clone())
                });
            }
        }
        for p in shrinker.best.iter().filter_map(R::Move::process).collect::<ProcessSet>().iter() {
            shrinker.try_edit(&start, &|_, one| (one.process() != Some(p)).then(|| one.clone()));
        }
        let mut chunk = shrinker.best.len().max(2);
        while chunk > 1 {
            chunk = chunk * 2 / 3;
            shrinker.remove_chunks(start.clone(), chunk);
        }
        if size::<R>(&shrinker.best) == before {
            return shrinker.best;
        }
    }
}

fn size<R: Replayer>(moves: &[R::Move]) -> (usize, usize) {
    (moves.iter().map(R::Move::weight).sum(), moves.len())
}

/// A function that changes or removes the move at an index.
type Edit<'a, M> = &'a dyn Fn(usize, &M) -> Option<M>;

struct Shrinker<'a, R: Replayer> {
    replayer: &'a mut R,
    best: Vec<R::Move>,
    cost: u64,
}

impl<R: Replayer> Shrinker<'_, R> {
    fn is_exhausted(&self) -> bool {
        self.cost >= MAX_SHRINK_MOVES || self.replayer.is_exhausted()
    }

    /// Tries to remove `chunk` consecutive moves, at successive positions.
    fn remove_chunks(&mut self, mut run: R::Run, chunk: usize) {
        let mut from = 0;
        while from + chunk <= self.best.len() && !self.is_exhausted() {
            if !self.try_edit(&run, &|nth, one| (nth >= from + chunk).then(|| one.clone())) {
                let to = from + chunk.div_ceil(4);
                for one in &self.best[from..to] {
                    self.replayer.apply_similar(&mut run, one);
                }
                from = to;
            }
        }
    }

    /// Continues `run` with the edited moves. Returns true if that is the new best counterexample.
    fn try_edit(&mut self, run: &R::Run, edit: Edit<'_, R::Move>) -> bool {
        let mut run = run.clone();
        for one in self.best.iter().enumerate().filter_map(|(nth, one)| edit(nth, one)) {
            if self.is_exhausted() {
                return false;
            }
            self.cost += self.replayer.apply_similar(&mut run, &one);
        }
        let smaller = self.replayer.finish(run).filter(|it| size::<R>(it) < size::<R>(&self.best));
        smaller.map(|moves| self.best = moves).is_some()
    }
}
