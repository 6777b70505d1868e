//! Random search with runs that consist of a few episodes each.
//!
//! A deep violation takes dozens of steps but only a few decisions: a process starts a ballot, just
//! enough others hear of it, and it breaks off halfway. An episode is one such activity, and the
//! search randomizes these decisions instead of single steps. Each run draws its own
//! probabilities (swarm testing), and may resume from an archived state that showed rare behaviour.
//!
//! The generator decides what to try next, and a [`Run`] decides what the system model allows.

mod direct;
mod generator;
mod global;
mod lockstep;
mod moves;
mod novelty;
pub(super) mod run;
mod swarm;
#[cfg(test)]
pub(super) mod tests;

pub(super) use direct::DirectRun;

use bivalent_engine::sim::KeyedRng;
use bivalent_portfolio::tuning::WORK_PER_EPISODE_STEP;
use generator::EpisodeGenerator;
use run::{Run, RunStatus};

/// The parameters of a random search whose runs consist of episodes: one process's action and the
/// messages it causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpisodeConfig {
    pub guidance: Guidance,
    /// The approximate total number of steps. Fewer are taken if they send many messages.
    pub steps: u64,
    /// True for a user's program. Its steps are slower than those of a built-in protocol, and it has
    /// no outputs that report its progress.
    pub is_program: bool,
    /// True if the runs consist of rounds in which all timers fire, instead of episodes.
    pub is_lockstep: bool,
}

/// The novelty measure that selects the states from which later random runs resume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guidance {
    /// No guidance: every random run begins at the initial state.
    None,
    /// The pattern of fields in which a message or output differs from an earlier one of the same
    /// shape. Safety is violated where two statements conflict: one ballot with two values, one log
    /// slot with two requests.
    FieldDifferences,
    /// The set of message, output and timer kinds in a random run; more is better, since some
    /// violations need several features of a protocol at once.
    FeatureCoverage,
}

/// The result of [`EpisodeConfig::search`]: its cost, and the run to the target if one was found.
pub(super) struct EpisodeResult<R> {
    pub steps: u64,
    /// The cost of the steps, of sending messages and of cloning states, in cached steps.
    pub work: u64,
    pub found: Option<R>,
}

impl EpisodeConfig {
    /// Returns the parameters for episodes of a built-in protocol without guidance.
    pub(super) fn unguided(steps: u64) -> Self {
        Self { guidance: Guidance::None, steps, is_program: false, is_lockstep: false }
    }

    /// Returns the parameters for runs of a program in lockstep.
    pub fn lockstep(steps: u64) -> Self {
        Self { is_program: true, is_lockstep: true, ..Self::unguided(steps) }
    }

    /// Generates random runs until one reaches the search target or the step limit. Deterministic
    /// for a seed.
    pub(super) fn search<R: Run>(self, start: R, seed: u64) -> EpisodeResult<R> {
        let mut generator = EpisodeGenerator::new(start, self, KeyedRng::new(seed, 1));
        generator.max_effort = 2 * self.steps;
        let start = generator.state.clone();
        while generator.effort() < self.steps
            && matches!(generator.state.run.status(), RunStatus::Open | RunStatus::Untimely)
        {
            match self.is_lockstep {
                true => generator.generate_lockstep_run(&start),
                false => generator.generate_run(&start),
            }
        }
        EpisodeResult {
            steps: generator.steps,
            work: WORK_PER_EPISODE_STEP * generator.effort(),
            found: Some(generator.state.run).filter(|run| run.status() == RunStatus::Found),
        }
    }
}
