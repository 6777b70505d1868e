//! Random runs that consist of a few episodes each.
//!
//! A deep violation takes dozens of steps, but only a few decisions: somebody begins a ballot, just enough others hear
//! of it, and it breaks off halfway. So these decisions are drawn, and not the steps. Such runs seldom meet a local state
//! twice, so they run the processes themselves: that is several times as fast as filling the tables of the other searches.
//!
//! | file | what it holds |
//! |---|---|
//! | `manner` | the chances by which one run is drawn |
//! | `play` | the episodes of one run: who begins what, and who hears of it |
//! | `deeds` | single moves in them: what a process does by itself, lies, and messages from long ago |
//! | `novelty` | what a run has shown that others may not have |
//! | `archive` | the places where runs showed something rare, from which later ones go on |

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

/// The parameters of a search by episodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Episodes {
    pub guide: Guide,
    /// About so many steps are taken in all; fewer if they send many messages.
    pub steps: u64,
}

/// What makes a place rare, so that later runs go on from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guide {
    /// Nothing: each run begins anew.
    None,
    /// Which numbers of a message or an output differ from those of an earlier one of its shape. Safety breaks where two
    /// statements differ that should not: one ballot with two values, one place with two requests.
    Contrasts,
    /// Which kinds of messages, outputs and timers a run has had, and the more the better: some violations take several
    /// features of a protocol at once.
    Variety,
}

/// The result of a search by episodes.
pub(super) struct Played<P: Process> {
    pub steps: u64,
    /// The steps, and as much as it took to send messages and to copy runs.
    pub effort: u64,
    /// The moves to the aim of the search, if it was reached.
    pub way: Option<Vec<Move<P>>>,
}

impl Episodes {
    /// Plays runs until one reaches the aim of the search. Deterministic for a seed.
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
