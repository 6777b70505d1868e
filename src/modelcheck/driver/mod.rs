//! Runs searches from the current step of an open run, and describes their results.
//!
//! A search is either one with *explicit bounds* (`Driver::search_in_parallel`, which only the
//! command runs) or a *search round* ([`Driver::run_search_round`]: one of a sequence of bounded
//! searches with growing budgets). [`bivalent_portfolio`] schedules the rounds, and its
//! `tuning` module holds the budgets of both.
//!
//! | file | contents |
//! |---|---|
//! | `query` | the start, target and fault budget of a search |
//! | `plan` | the systems that the app searches |
//! | `scope` | the assumptions of a search, and what it leaves out |
//! | `assumptions` | the system model as text, and the runs that it leaves out |
//! | `breach` | the faults before the start that a program's assumptions rule out |
//! | `suggestions` | the declarations that would rule out a counterexample to a program |
//! | `exhaustive` | the resumable exhaustive search |
//! | `reduction` | reduced searches, and what they may claim to have reached |
//! | `parallel`, `passes`, `bounded_report` | the search with explicit bounds: its workers, its restarts and its result |
//! | `random` | guided random runs |
//! | `rounds` | the exhaustive rounds, and the turns of a program's proof |
//! | `progress` | the checks of a program for deadlocks and missed goals |
//! | `stopped_clock` | the second search of a program that calls `now()` |
//! | `liveness` | the liveness checks of built-in protocols, and traps |
//! | `simulation` | the rounds that run on the simulator |
//! | `delays` | the simulated runs of a program with slow messages |
//! | `timing` | the slow messages and the timers of a program's failing run |
//! | `properties` | the result for each property, and the result table |
//! | `doubts` | the reasons to withhold the tick from a program that violates nothing |
//! | `values` | small values in place of those that a search has made up |
//! | `refinement` | the continuation and the cause of a counterexample |
//! | `causes` | the race or the fault that makes a program's run fail |
//! | `report` | results as text |
//! | `errors` | why a search cannot start or continue |

mod assumptions;
#[cfg(feature = "cli")]
mod bounded_report;
mod breach;
mod causes;
mod delays;
mod doubts;
mod errors;
mod exhaustive;
mod liveness;
#[cfg(feature = "cli")]
mod parallel;
#[cfg(feature = "cli")]
mod passes;
mod plan;
mod progress;
mod properties;
mod query;
mod random;
mod reduction;
mod refinement;
mod report;
mod rounds;
mod scope;
mod simulation;
mod stopped_clock;
mod suggestions;
mod timing;
mod values;

#[cfg(feature = "cli")]
pub use parallel::{EarlyStop, ParallelOptions, ParallelResult, SearchProgress};
pub use rounds::PausedProof;

use crate::explore::Limits;
use crate::simulation::delays::DelayEffort;
use bivalent_engine::run::RunState;
use bivalent_protocols::AnyProtocol;
use bivalent_session::OpenRun;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Observations, RoundResult, SearchAssumptions, SearchRound, SearchTarget};

/// Runs model-checking searches from the current step of an open run, under the given assumptions.
#[derive(Clone)]
pub struct Driver<'a> {
    run: &'a OpenRun,
    assumed: SearchAssumptions,
    /// The start with only the selected property and the assumptions, if a property is selected.
    narrowed: Option<RunState<AnyProtocol>>,
    limits: Limits,
}

impl<'a> Driver<'a> {
    pub fn new(run: &'a OpenRun, assumed: SearchAssumptions) -> Self {
        let state = run.machine().state();
        let selected = assumed.property.and_then(|index| state.monitors().get(index as usize));
        let narrowed = selected.map(|selected| {
            // An error in a program ends its run, so it counts against every property.
            let is_needed = |name| {
                name != selected.name()
                    && (is_assumption(name) || name == bivalent_wire::property::NO_ERRORS)
            };
            let others = state.monitors().iter().filter(|it| is_needed(it.name()));
            let mut selected = selected.clone();
            selected.select();
            state.with_monitors([selected].into_iter().chain(others.cloned()).collect())
        });
        Self { run, assumed, narrowed, limits: Limits::ROUND }
    }

    /// Sets the resources of a program's proof, and of the checks of progress in any round.
    pub fn with_limits(self, limits: Limits) -> Self {
        Self { limits, ..self }
    }

    /// The state from which searches start.
    fn start(&self) -> &RunState<AnyProtocol> {
        self.narrowed.as_ref().unwrap_or(self.run.machine().state())
    }

    /// Runs one bounded search, exhaustive or random, out of a sequence of searches with growing
    /// budgets. A turn of a proof continues `paused` if it can, and stores its search there.
    ///
    /// # Errors
    /// Returns an error if no search can start from the current step, or if a counterexample does
    /// not replay.
    pub fn run_search_round(
        &self,
        paused: &mut Option<PausedProof>,
        target: SearchTarget,
        round: SearchRound,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        if target == SearchTarget::Violation && self.describe_breach(language).is_some() {
            return Ok(self.completed(RoundResult::default(), language));
        }
        let mut result = self.search_round(paused, target, round, language)?;

        let second = match round {
            _ if target != SearchTarget::Violation => None,
            SearchRound::Delays | SearchRound::MoreDelays => None,
            // No turn follows that of a proof which has ended.
            SearchRound::Proof { faults, .. } if paused.is_none() => {
                Some(SearchRound::Proof { faults, work: u32::MAX })
            }
            _ => Some(round),
        };
        if let Some(round) = second {
            self.add_failure_with_stopped_clock(&mut result, |stopped| {
                stopped.search_round(&mut None, target, round, language)
            });
        }
        Ok(self.completed(result, language))
    }

    fn search_round(
        &self,
        paused: &mut Option<PausedProof>,
        target: SearchTarget,
        round: SearchRound,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        Ok(match round {
            SearchRound::Simulated { nth, limits, drops_assumptions } => {
                let mut result = self.simulated_round(nth, limits, drops_assumptions, language);
                result.finding = result.finding.or_else(|| self.find_trap(nth, limits, language));
                RoundResult { unreached: self.unreached_handlers(&Default::default()), ..result }
            }
            SearchRound::Delays => self.delay_round(language),
            SearchRound::MoreDelays => self.simulate_program(DelayEffort::Thorough, language),
            _ if target == SearchTarget::Violation && self.needs_simulation() => {
                RoundResult::default()
            }
            SearchRound::Exhaustive { faults, most } => {
                self.exhaustive_round(self.query(target, faults), most as usize, language)?
            }
            SearchRound::Proof { faults, work } => {
                self.proof_round(paused, self.query(target, faults), work.into(), language)?
            }
            SearchRound::Random { limits, from, work } => {
                self.random_round(self.query(target, limits), from, work, language)?
            }
        })
    }

    /// Adds the scope, and all that the program's processes have observed, to the result of a round.
    fn completed(&self, result: RoundResult, language: Language) -> RoundResult {
        let observed = self.program().map(|_| {
            let unanswered_call_line =
                result.observed.as_ref().and_then(|it| it.unanswered_call_line);
            Observations { unanswered_call_line, ..self.observations(language) }
        });
        RoundResult { scope: self.scope(language), observed, ..result }
    }
}
