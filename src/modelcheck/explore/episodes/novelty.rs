//! Novelty tracking: abstracts the behaviour of a random run into features (hashes) that can be
//! compared across runs.

use super::run::{Observed, Step};
use super::{EpisodeConfig, Guidance};
use crate::explore::shape::ValueShape;
use bivalent_engine::sim::digest_of;

/// The maximum number of earlier messages and outputs that a new one is compared with.
const MAX_REMEMBERED: usize = 200;

/// A number of steps added to every archived state's cost, so that random runs do not all resume
/// from the earliest states.
const BASE_COST: u64 = 40;

#[derive(Clone)]
pub struct NoveltyTracker {
    guide: Guidance,
    pub observed: Observed,
    seen_shapes: Vec<ValueShape>,
    /// The features of the run so far, sorted.
    features: Vec<u64>,
    /// The features that `take_new_features` has not returned yet, in the order in which they occurred.
    new_features: Vec<u64>,
}

impl NoveltyTracker {
    pub fn new(config: EpisodeConfig) -> Self {
        Self {
            guide: config.guidance,
            observed: match config.guidance {
                Guidance::None => Observed::Nothing,
                Guidance::FieldDifferences if config.is_program => Observed::Storage,
                _ => Observed::Outputs,
            },
            seen_shapes: Vec::new(),
            features: Vec::new(),
            new_features: Vec::new(),
        }
    }

    /// Records the features of a step. `late` is its message, if that was delayed earlier in the run
    /// and has caused more than a reply.
    pub fn observe<M>(&mut self, step: &Step<M>, late: Option<ValueShape>) {
        let statements = step.statements.iter();
        match self.guide {
            Guidance::None => {}
            Guidance::FieldDifferences => {
                let shapes = statements.fold(0, |shapes, one| shapes ^ self.compare(*one));
                if let Some(message) = late {
                    self.add_feature(digest_of(&(message.shape, shapes)) as u64);
                }
            }
            Guidance::FeatureCoverage => {
                let kinds = step.timer.into_iter().chain(statements.map(|one| one.kind));
                kinds.for_each(|kind| self.add_feature(kind));
            }
        }
    }

    /// Records how a message or output differs from each earlier one of its shape. Returns the
    /// shape.
    fn compare(&mut self, statement: ValueShape) -> u64 {
        if !self.seen_shapes.contains(&statement) {
            self.add_feature(statement.shape);
            for nth in 0..self.seen_shapes.len() {
                if self.seen_shapes[nth].shape == statement.shape {
                    let difference = statement.difference_mask(&self.seen_shapes[nth]);
                    self.add_feature(statement.shape ^ difference);
                }
            }
            if self.seen_shapes.len() < MAX_REMEMBERED {
                self.seen_shapes.push(statement);
            }
        }
        statement.shape
    }

    fn add_feature(&mut self, one: u64) {
        if let Err(index) = self.features.binary_search(&one) {
            self.features.insert(index, one);
            self.new_features.push(one);
        }
    }

    /// Returns the features gained since the last call.
    pub fn take_new_features(&mut self) -> Vec<u64> {
        let new = std::mem::take(&mut self.new_features);
        match self.guide {
            Guidance::FeatureCoverage if !new.is_empty() => {
                vec![self.features.iter().copied().fold(0, u64::wrapping_add)]
            }
            _ => new,
        }
    }

    /// Returns the cost of a state reached in `steps` steps; lower is more promising. With
    /// `Guidance::FeatureCoverage`, each kind seen reduces it by a fifth.
    pub fn cost(&self, steps: usize) -> u64 {
        let kinds = if self.guide == Guidance::FeatureCoverage { self.features.len() } else { 0 };
        (0..kinds).fold((steps as u64 + BASE_COST) << 20, |price, _| price - price / 5)
    }
}
