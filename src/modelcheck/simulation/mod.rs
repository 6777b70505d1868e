//! Searches that run on the ordinary simulator, because their properties depend on time or on
//! whole runs: termination, the clock condition, the skew bound.
//!
//! Termination is checked as recovery (Killian et al., *Life, Death, and the Critical Transition*,
//! NSDI 2007): faults within the protocol's [`Guarantee`], then healing, then progress.
//!
//! | file | contents |
//! |---|---|
//! | `run` | a simulated run that records its interventions |
//! | `plan` | random faults |
//! | `assumptions` | the assumption that a run breaks |
//! | `recovery` | runs within the assumptions, and stalls |
//! | `proof` | runs that certainly never terminate |
//! | `nontermination` | runs outside the assumptions |
//! | `delays` | the runs of a program with slow messages |
//! | `changes` | the delays, choices and faults of one such run |
//! | `report` | results as text |

mod assumptions;
mod changes;
pub(crate) mod delays;
mod nontermination;
mod plan;
mod proof;
mod recovery;
mod report;
mod run;

use assumptions::Broken;
use bivalent_engine::run::{Guarantee, Scenario, TimeMachine, random_faults};
use bivalent_protocols::AnyProtocol;
use bivalent_session::OpenRun;
use bivalent_wire::FaultBudget;
use run::Run;

/// The search for a run that violates one guarantee.
pub(crate) struct Simulation<'a> {
    open: &'a OpenRun,
    /// The scenario up to the start of the search.
    scenario: &'a Scenario,
    guarantee: Guarantee,
    /// The limits on crashes and Byzantine processes, besides those of the guarantee.
    limits: FaultBudget,
    start: Run,
    /// True if a message was lost or duplicated, or a process restarted, before the start.
    had_loss: bool,
}

/// A run that violates the guarantee, or seems to.
pub(crate) struct Finding {
    run: Run,
    ending: Ending,
    broken: Option<Broken>,
}

impl Finding {
    fn is_conclusive(&self) -> bool {
        !matches!(self.ending, Ending::Stall { without_bug: None })
    }
}

#[derive(Clone, Copy)]
enum Ending {
    Violated,
    Impossible,
    Stuck,
    Loop {
        steps: u32,
    },
    /// `without_bug` is the number of steps in which the correct algorithm recovers.
    Stall {
        without_bug: Option<u32>,
    },
    /// The run stalls without a further fault, for a known reason.
    StalledAtStart,
    ReplayedLoop {
        steps: u32,
        delays_leaders: bool,
    },
}

impl<'a> Simulation<'a> {
    /// Returns `None` if the run has no monitor for the guarantee.
    pub fn new(
        open: &'a OpenRun,
        scenario: &'a Scenario,
        guarantee: Guarantee,
        limits: FaultBudget,
    ) -> Option<Self> {
        // The scenario's random faults occur in every continuation, so the search starts after them.
        let Scenario { seed, processes, random_fault_count, crashes, at, .. } = *scenario;
        let last_fault = random_faults(seed, processes, random_fault_count, crashes.recovery).pop();
        let later = last_fault.filter(|it| it.step > at);
        let later = later.and_then(|it| replay(*open.protocol(), scenario, it.step));
        let machine = later.as_ref().unwrap_or(open.machine());
        let start = Run::new(machine.state(), guarantee.property)?;
        let had_loss = !guarantee.tolerates_loss && assumptions::had_loss(machine);
        Some(Self { open, scenario, guarantee, limits, start, had_loss })
    }

    /// The number of steps simulated so far.
    pub fn steps(&self) -> u64 {
        self.start.cost().steps
    }

    /// The cost so far, in steps of a small system.
    fn work(&self) -> u64 {
        self.start.cost().work
    }

    /// Returns the scenario that replays `run`.
    fn scenario_of(&self, run: &Run) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.interventions.extend(run.interventions.iter().cloned());
        scenario
    }

    /// Replays `run` up to a step, with its event log and all monitors.
    fn replay(&self, run: &Run, step: u32) -> Option<TimeMachine<AnyProtocol>> {
        replay(*self.open.protocol(), &self.scenario_of(run), step)
    }

    /// Replays the interventions of `run` on the correct algorithm, if a bug is injected.
    fn without_bug(&self, run: &Run, step: u32) -> Option<Run> {
        let mut scenario = self.scenario_of(run);
        let bugs = scenario.settings.injected_bugs(Default::default());
        bugs.first()?;
        bugs.iter().try_for_each(|bug| scenario.set(&bug.parameter, &bug.restored)).ok()?;
        Run::new(replay(*self.open.protocol(), &scenario, step)?.state(), self.guarantee.property)
    }
}

fn replay(
    protocol: AnyProtocol,
    scenario: &Scenario,
    step: u32,
) -> Option<TimeMachine<AnyProtocol>> {
    let mut machine = TimeMachine::new(protocol, scenario).ok()?;
    machine.seek(step);
    Some(machine)
}
