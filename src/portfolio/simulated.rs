//! The place of simulated rounds in the portfolio.

use crate::SearchPortfolio;
use crate::tuning::{MIN_SIMULATED_ROUNDS, SIMULATED_ROUND_INTERVAL};
use bivalent_wire::{FaultBudget, SearchRound, SearchTarget, SimulatedRuns};

/// The rounds that are simulated.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Simulating {
    #[default]
    Never,
    Sometimes,
    /// Every round, and the first drops the liveness assumptions.
    Always,
}

impl SearchPortfolio {
    /// Adds simulated rounds, which check termination. The other rounds stay the same.
    pub fn with_simulated_rounds(self) -> Self {
        match self.target {
            SearchTarget::Violation => Self { simulating: Simulating::Sometimes, ..self },
            SearchTarget::DecisionOtherThan(_) => self,
        }
    }

    /// Creates a search of simulated rounds only, which may break the liveness assumptions. By
    /// default it allows one crash, as the FLP theorem does.
    pub fn simulation_only(limits: Option<FaultBudget>) -> Self {
        let limits =
            limits.unwrap_or(FaultBudget { crashes: 1, lies: 1, ..FaultBudget::default() });
        let search = Self::new(SearchTarget::Violation, None);
        Self { simulating: Simulating::Always, limits, ..search }
    }

    /// Returns the runs of the simulated rounds so far.
    pub fn simulated(&self) -> Option<&SimulatedRuns> {
        self.simulated.as_ref()
    }

    /// Returns the parameters of the `nth` round.
    pub(super) fn scheduled_round(&self, nth: u32) -> SearchRound {
        let (limits, earlier) = (self.limits, nth / SIMULATED_ROUND_INTERVAL);
        match self.simulating {
            Simulating::Never => self.round(nth),
            Simulating::Sometimes if (nth + 1).is_multiple_of(SIMULATED_ROUND_INTERVAL) => {
                SearchRound::Simulated { nth: earlier, limits, drops_assumptions: false }
            }
            Simulating::Sometimes => self.round(nth - earlier),
            Simulating::Always => SearchRound::Simulated { nth, limits, drops_assumptions: true },
        }
    }

    /// True if no further round is needed.
    pub(super) fn has_enough_rounds(&self) -> bool {
        match self.simulating {
            Simulating::Never => self.is_exhausted(),
            Simulating::Sometimes => {
                self.is_exhausted()
                    && self.next_round >= MIN_SIMULATED_ROUNDS * SIMULATED_ROUND_INTERVAL
            }
            Simulating::Always => self.simulated().is_some_and(|it| it.skipped.is_some()),
        }
    }
}
