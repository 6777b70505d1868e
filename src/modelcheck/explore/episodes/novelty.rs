//! Novelty tracking: abstracts a rollout's behaviour into features that can be compared across
//! rollouts.

use super::Guide;
use crate::explore::moves::What;
use crate::explore::outline::Outline;
use bivalent_engine::sim::{Effect, Process, digest_of};

/// The maximum number of earlier messages and outputs that a new one is compared with.
const REMEMBERED: usize = 200;

/// A number of steps added to every state's cost, so that the earliest states do not get all the
/// rollouts.
const HEAD_START: u64 = 40;

#[derive(Clone)]
pub struct Novelty {
    guide: Guide,
    said: Vec<Outline>,
    /// The features of the rollout so far. The first `reported` of them were already returned by
    /// `take_new_features`.
    shown: Vec<u64>,
    old: usize,
}

impl Novelty {
    pub fn new(guide: Guide) -> Self {
        Self { guide, said: Vec::new(), shown: Vec::new(), old: 0 }
    }

    /// Records a move. `is_late` is true if its message is from an earlier episode.
    pub fn hear<P: Process>(&mut self, what: &What<P>, is_late: bool, effects: &[Effect<P>]) {
        let told = effects.iter().filter_map(|effect| match effect {
            Effect::Output(output) => Some(Outline::of(output)),
            _ => None,
        });
        let sent = effects.iter().filter_map(|effect| match effect {
            Effect::Send { message, .. } => Some(Outline::of(message)),
            _ => None,
        });
        let statements = told.chain(sent.take(1));
        match self.guide {
            Guide::None => {}
            Guide::Contrasts => {
                let shapes = statements.fold(0, |shapes, one| shapes ^ self.compare(one));
                if let What::Receive { letter, .. } = what
                    && is_late
                    && is_eventful(effects)
                {
                    self.show(digest_of(&(Outline::of(&letter.message).shape, shapes)) as u64);
                }
            }
            Guide::Variety => {
                if let What::Fire(timer) = what {
                    self.show(digest_of(timer) as u64);
                }
                statements.for_each(|one| self.show(one.kind));
            }
        }
    }

    /// Records how a message or output differs from each earlier one of its shape. Returns the
    /// shape.
    fn compare(&mut self, statement: Outline) -> u64 {
        if !self.said.contains(&statement) {
            self.show(statement.shape);
            for nth in 0..self.said.len() {
                if self.said[nth].shape == statement.shape {
                    self.show(statement.shape ^ statement.contrast(&self.said[nth]));
                }
            }
            if self.said.len() < REMEMBERED {
                self.said.push(statement);
            }
        }
        statement.shape
    }

    fn show(&mut self, one: u64) {
        if !self.shown.contains(&one) {
            self.shown.push(one);
        }
    }

    /// Returns the features gained since the last call.
    pub fn fresh(&mut self) -> Vec<u64> {
        let old = std::mem::replace(&mut self.old, self.shown.len());
        match self.guide {
            Guide::Variety if old < self.shown.len() => {
                vec![self.shown.iter().copied().fold(0, u64::wrapping_add)]
            }
            _ => self.shown[old..].to_vec(),
        }
    }

    /// Returns the cost of a state reached in `steps` steps; lower is more promising. With
    /// `Guidance::FeatureCoverage`, each kind seen reduces it by a fifth.
    pub fn price(&self, steps: usize) -> u64 {
        let kinds = if self.guide == Guide::Variety { self.shown.len() } else { 0 };
        (0..kinds).fold((steps as u64 + HEAD_START) << 20, |price, _| price - price / 5)
    }
}

/// True if the effects are more than a reply: they include an output or several messages.
pub fn is_eventful<P: Process>(effects: &[Effect<P>]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Output(_)))
        || effects.iter().filter(|effect| matches!(effect, Effect::Send { .. })).count() > 1
}
