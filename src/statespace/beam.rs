//! Beam search: breadth-first search that keeps only a random sample of the states at each depth.
//!
//! Different interleavings of the same steps lead to one state, which counts once. So it finds
//! violations that are too deep for exhaustive search and too rare for random walks.

use crate::seen::Seen;
use crate::tables::{Id, Model, Tables, scatter};
use crate::walk::{Move, Row, Step, Walk};
use crate::wander::Wandered;
use std::collections::BTreeMap;

/// The parameters of a beam search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Beam {
    /// The number of states kept at each depth.
    pub width: usize,
    /// The maximum depth.
    pub depth: usize,
    /// The number of model evaluations after which the search goes no deeper.
    pub answers: u64,
    /// The seed of the sample.
    pub seed: u64,
}

/// A back pointer: the index of a state's predecessor at the previous depth, and of the move from
/// there.
#[derive(Clone, Copy)]
struct Origin {
    before: u32,
    by: u32,
}

/// The states of one depth, each prefixed by its length, and their start offsets.
#[derive(Default)]
struct Level {
    rows: Vec<u32>,
    starts: Vec<usize>,
    origins: Vec<Origin>,
}

impl Level {
    fn add(&mut self, origin: Origin, write: impl FnOnce(&mut Vec<u32>)) {
        self.starts.push(self.rows.len());
        self.origins.push(origin);
        write(&mut self.rows);
    }

    /// Returns the `nth` state, including its length prefix.
    fn row(&self, nth: usize) -> &[u32] {
        let start = self.starts[nth];
        &self.rows[start..=start + self.rows[start] as usize]
    }

    /// Returns a level with only the kept candidates.
    fn only(&self, kept: &[Candidate]) -> Self {
        let mut only = Self::default();
        for one in kept {
            only.add(self.origins[one.nth], |rows| rows.extend_from_slice(self.row(one.nth)));
        }
        only
    }
}

/// A state that competes for a place in the beam.
struct Candidate {
    /// The candidates with the lowest ranks are kept.
    rank: u64,
    nth: usize,
    memory: Id,
}

/// Keeps `width` candidates, sampled evenly over the monitor states, because in most states of a
/// depth the monitors have observed nothing yet.
fn thin(candidates: &mut Vec<Candidate>, width: usize) {
    if candidates.len() <= width {
        return;
    }
    candidates.sort_unstable_by_key(|one| one.rank);
    let mut alike = BTreeMap::new();
    for one in candidates.iter_mut() {
        let count = alike.entry(one.memory).or_insert(0);
        *count += 1;
        one.rank = *count << 32 | one.rank >> 32;
    }
    candidates.sort_unstable_by_key(|one| one.rank);
    candidates.truncate(width);
}

impl Walk {
    /// Runs a beam search from the initial state. Messages from a process to itself are delivered
    /// first, so that the search gets deeper with fewer states.
    pub fn beam(&self, model: &mut dyn Model, tables: &mut Tables, beam: Beam) -> Wandered {
        let mut level = Level::default();
        let first = |rows: &mut Vec<u32>| {
            rows.push(self.start.len() as u32);
            rows.extend_from_slice(&self.start);
        };
        level.add(Origin { before: 0, by: 0 }, first);
        let (mut seen, mut possible) = (Seen::default(), Vec::new());
        let (mut steps, mut origins) = (0, Vec::new());
        while origins.len() < beam.depth
            && !level.starts.is_empty()
            && tables.answers() < beam.answers
        {
            let (mut next, mut candidates) = (Level::default(), Vec::new());
            for before in 0..level.starts.len() {
                if model.is_full() {
                    return Wandered { steps, way: None };
                }
                let row = Row::of(&level.row(before)[1..], self.processes);
                row.moves(model, tables, true, &mut possible);
                let print = row.print(tables);
                for (by, one) in possible.iter().enumerate() {
                    steps += 1;
                    let print = print.wrapping_add(one.weight);
                    if !seen.insert(print) {
                        continue;
                    }
                    let origin = Origin { before: before as u32, by: by as u32 };
                    if tables.is_broken(one.memory) {
                        origins.push(level.origins);
                        let way = self.trace(model, tables, &origins, origin);
                        return Wandered { steps, way: Some(way) };
                    }
                    candidates.push(candidate(one, print ^ beam.seed, next.starts.len()));
                    next.add(origin, |rows| row.write(one, tables, rows));
                }
            }
            thin(&mut candidates, beam.width);
            origins.push(std::mem::replace(&mut level, next.only(&candidates)).origins);
        }
        Wandered { steps, way: None }
    }

    /// Reconstructs the trace to the state that `last` leads to.
    fn trace(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        origins: &[Vec<Origin>],
        last: Origin,
    ) -> Vec<Step> {
        let (mut moves, mut at) = (vec![last.by], last.before);
        for level in origins[1..].iter().rev() {
            let Origin { before, by } = level[at as usize];
            moves.push(by);
            at = before;
        }
        moves.reverse();
        self.follow(model, tables, &moves, true)
    }
}

fn candidate(one: &Move, key: u64, nth: usize) -> Candidate {
    Candidate { rank: scatter(key), nth, memory: one.memory }
}
