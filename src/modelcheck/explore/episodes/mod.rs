//! Random search with rollouts that consist of a few episodes each.
//!
//! A deep violation takes dozens of steps but only a few decisions: a process starts a ballot, just
//! enough others hear of it, and it breaks off halfway. An episode is one such activity, and the
//! search randomizes these decisions instead of single steps. Each rollout draws its own
//! probabilities (swarm testing), and may resume from an archived state that showed rare behaviour.
//!
//! Rollouts seldom visit a local state twice, so they run the processes directly. That is several
//! times faster than filling the transition tables of the other searches.

mod archive;
mod deeds;
mod manner;
mod novelty;
mod play;
#[cfg(test)]
mod tests;

use super::moves::Move;
use super::requests::Requests;
use super::trial::Trial;
use bivalent_engine::sim::{Dice, Process};
use play::Play;

/// The parameters of an episode search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Episodes {
    pub guide: Guide,
    /// The approximate total number of steps. Fewer are taken if they send many messages.
    pub steps: u64,
}

/// The novelty measure that selects the states from which later rollouts resume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guide {
    /// No guidance: every rollout begins at the initial state.
    None,
    /// The pattern of fields in which a message or output differs from an earlier one of the same
    /// shape. Safety is violated where two statements conflict: one ballot with two values, one log
    /// slot with two requests.
    Contrasts,
    /// The set of message, output and timer kinds in a rollout; more is better, since some
    /// violations need several features of a protocol at once.
    Variety,
}

/// The result of an episode search.
pub(super) struct Played<P: Process> {
    pub steps: u64,
    /// The number of steps plus the cost of sending messages and cloning rollouts.
    pub effort: u64,
    /// The moves that reach the search target, if it was reached.
    pub way: Option<Vec<Move<P>>>,
}

impl Episodes {
    /// Runs rollouts until one reaches the search target or the step limit. Deterministic for a
    /// seed.
    pub(super) fn play<'a, P: Process>(
        self,
        trial: Trial<'a, P>,
        requests: &'a Requests<P>,
        seed: u64,
    ) -> Played<P> {
        let mut play = Play::new(trial, requests, self.guide, Dice::new(seed, 1));
        play.most = 2 * self.steps;
        let start = play.at.clone();
        while play.effort() < self.steps
            && !play.at.trial.is_found
            && !start.trial.setting.is_out_of_operations()
        {
            play.again(&start);
        }
        let (steps, effort, trial) = (play.steps, play.effort(), play.at.trial);
        Played { steps, effort, way: trial.is_found.then_some(trial.way) }
    }
}
