//! Beam search: breadth first, with a random sample of each depth kept.
//!
//! Different orders of the same steps lead to one configuration, which counts once. That is why it finds violations
//! that lie deeper than an exhaustive search gets, and are rarer than those that random walks find.

use crate::seen::Seen;
use crate::tables::{Id, Model, Tables, scatter};
use crate::walk::{Move, Row, Step, Walk};
use crate::wander::Wandered;
use std::collections::BTreeMap;

/// The parameters of a beam search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Beam {
    /// How many configurations of each depth are kept.
    pub width: usize,
    /// The maximum depth.
    pub depth: usize,
    /// It goes no deeper once the model has given so many answers.
    pub answers: u64,
    /// The seed of the sample.
    pub seed: u64,
}

/// The predecessor of a configuration at the depth before, and the move from there.
#[derive(Clone, Copy)]
struct Origin {
    before: u32,
    by: u32,
}

/// The configurations of one depth, each after its length, and where each begins.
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

    /// A configuration after its length.
    fn row(&self, nth: usize) -> &[u32] {
        let start = self.starts[nth];
        &self.rows[start..=start + self.rows[start] as usize]
    }

    /// Only the candidates that were kept.
    fn only(&self, kept: &[Candidate]) -> Self {
        let mut only = Self::default();
        for one in kept {
            only.add(self.origins[one.nth], |rows| rows.extend_from_slice(self.row(one.nth)));
        }
        only
    }
}

/// A configuration that may be kept.
struct Candidate {
    /// Those of the lowest rank are kept.
    rank: u64,
    nth: usize,
    memory: Id,
}

/// Keeps `width` candidates, sampled evenly over the states of the monitors: in most configurations of a depth,
/// nothing that they observe has happened.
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
    /// Runs a beam search from the initial configuration. Messages from a process to itself arrive first, so that it
    /// gets deeper in fewer steps.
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

    /// The steps that lead to the last configuration.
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
