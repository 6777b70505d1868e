//! The public interface of a run: opening, stepping, inspecting and model checking.

use crate::error::OpenError;
use bivalent_engine::check::{PropertyVerdict, VerdictStatus};
use bivalent_engine::run::RunError;
use bivalent_engine::sim::Action;
#[cfg(feature = "cli")]
use bivalent_modelcheck::explore::{Reductions, SearchStrategy};
use bivalent_modelcheck::{Driver, ExhaustiveSearch, flp};
use bivalent_session::{Link, LoadError, OpenRun};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    BranchComparison, DiagnosticView, EventBatch, EventView, ExplorationStatus, FaultBudget,
    MessageMatrix, OperationView, RoundResult, RunView, SearchAssumptions, SearchRound,
    SearchTarget, SideBySideRun, StopCondition, ValenceView,
};

/// An open run of one protocol, with the state of its model checker.
pub struct Session {
    run: Box<OpenRun>,
    assumed: SearchAssumptions,
    /// The search that the next call of [`Session::explore`] continues.
    exploration: Option<ExhaustiveSearch>,
}

fn session(run: Result<Box<OpenRun>, LoadError>) -> Result<Box<Session>, OpenError> {
    Ok(Box::new(Session { run: run?, assumed: SearchAssumptions::default(), exploration: None }))
}

/// Opens a link (a whole URL or its fragment) at step 0.
///
/// # Errors
/// If the link is malformed or contains a request that the protocol does not accept.
pub fn open(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open(text))
}

/// Opens a parsed link at step 0.
///
/// # Errors
/// If it contains a request that the protocol does not accept.
pub fn open_at_start(link: Link) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_at_start(link))
}

/// Opens a parsed link at the step that its `at` field names.
///
/// # Errors
/// If it contains a request that the protocol does not accept.
pub fn open_at_link_step(link: Link) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_at_link_step(link))
}

/// Opens the readable part of a truncated or damaged link. The view then carries a warning.
///
/// # Errors
/// If no part can be read.
pub fn salvage(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::salvage(text))
}

/// Opens the branches that [`Session::keep`] saved.
///
/// # Errors
/// If the text is malformed.
pub fn restore(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::restore(text))
}

/// Opens a run file written by [`json`], or a link, at its saved step.
///
/// # Errors
/// If the text is neither.
pub fn import(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::import(text))
}

/// Returns the run up to its current step as a JSON run file.
pub fn json(session: &mut Session, language: Language) -> String {
    bivalent_session::json(&mut session.run, language)
}

/// Returns the last `most` events up to the current step.
pub fn recent_events(session: &Session, most: u32, language: Language) -> Vec<EventView> {
    bivalent_session::recent_events(&session.run, most, language)
}

/// Stepping and intervening. A method that returns an error leaves the run unchanged.
impl Session {
    /// Takes up to `steps` steps and returns the number taken.
    pub fn step(&mut self, steps: u32) -> u32 {
        self.run.step(steps)
    }

    /// Takes up to `steps` steps and returns true as soon as the condition holds.
    pub fn run_until(&mut self, until: &StopCondition, steps: u32, language: Language) -> bool {
        self.run.run_until(until, steps, language)
    }

    /// Moves to a step, simulating further if necessary.
    pub fn seek(&mut self, step: u32) {
        self.run.seek(step);
    }

    /// Applies interventions in link syntax, such as `crash.0`, as a new branch.
    ///
    /// # Errors
    /// If the text is malformed or an intervention is impossible at this step.
    pub fn act(&mut self, text: &str) -> Result<(), RunError> {
        // A search can hold much memory, and does not apply to the new branch.
        self.exploration = None;
        self.run.act(text)
    }

    /// Applies interventions as a new branch.
    pub(crate) fn apply(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.exploration = None;
        self.run.apply(actions)
    }

    /// Checks an intervention without applying it.
    ///
    /// # Errors
    /// The error that [`Session::act`] would return.
    pub fn possible(&self, text: &str) -> Result<(), RunError> {
        self.run.possible(text)
    }

    /// Moves the delivery of a message to another step.
    ///
    /// # Errors
    /// If the message is unknown or cannot arrive then.
    pub fn redeliver(&mut self, message: &str, step: u32) -> Result<(), RunError> {
        self.run.redeliver(message, step)
    }

    /// Sends a message along `(from, to)`. In a hand-drawn run it leaves and arrives at the given steps.
    ///
    /// # Errors
    /// If the protocol has no such request, or the steps are impossible.
    pub fn send(&mut self, link: (u32, u32), sent: u32, arrival: u32) -> Result<(), RunError> {
        self.exploration = None;
        self.run.send(link, sent, arrival)
    }

    /// Sets a parameter and restarts the scenario as a new branch.
    ///
    /// # Errors
    /// If the parameter is unknown or the value is out of range.
    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        self.run.set(parameter, value)
    }

    /// Replaces the user's program and replays up to the current step.
    ///
    /// # Errors
    /// If the run is of a built-in protocol, or an intervention becomes impossible.
    pub fn program(&mut self, source: &str) -> Result<(), RunError> {
        self.run.program(source)
    }

    /// Undoes the last intervention or parameter change.
    pub fn undo(&mut self) {
        self.run.undo();
    }

    pub fn redo(&mut self) {
        self.run.redo();
    }

    /// Switches to another branch.
    ///
    /// # Errors
    /// If there is no branch with this id.
    pub fn branch(&mut self, id: u32) -> Result<(), RunError> {
        self.run.branch(id)
    }

    /// Sets the note of the current step. An empty text removes it.
    ///
    /// # Errors
    /// If the run already has as many notes as a link can carry.
    pub fn note(&mut self, text: &str) -> Result<(), RunError> {
        self.run.note(text)
    }
}

/// Inspecting.
impl Session {
    /// Returns the current step.
    pub fn at(&self) -> u32 {
        self.run.at()
    }

    /// Returns the data that the page shows for the current step.
    pub fn view(&mut self, language: Language) -> RunView {
        self.run.view(language)
    }

    /// Returns only the stage's part of [`Session::view`].
    pub(crate) fn stage_view(&mut self, language: Language) -> RunView {
        self.run.stage_view(language)
    }

    /// Returns the events of the steps `from..to` that have been simulated.
    pub fn events(&self, from: u32, to: u32, language: Language) -> EventBatch {
        self.run.events(from, to, language)
    }

    /// Returns each property's name and verdict at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, PropertyVerdict)> {
        self.run.verdicts(language)
    }

    /// Returns the first property that had this status, and the step.
    pub fn first(&self, status: VerdictStatus) -> Option<(&'static str, u32)> {
        self.run.first(status)
    }

    /// Returns the clients' operations up to the current step. Times are steps.
    pub fn history(&self) -> Vec<OperationView> {
        self.run.history()
    }

    /// Returns the message counts per sender and receiver up to the current step.
    pub fn matrix(&self, language: Language) -> MessageMatrix {
        self.run.matrix(language)
    }

    /// Returns the number of events of each kind in the simulated steps.
    pub fn tally(&self) -> Vec<(&'static str, u64)> {
        self.run.tally()
    }

    /// Returns the digest of the run up to the current step.
    pub fn digest(&self) -> u64 {
        self.run.digest()
    }

    /// Returns the link that replays this run to the current step.
    pub fn link(&self) -> Link {
        self.run.link()
    }

    /// Serializes all branches, for [`restore`].
    pub fn keep(&self) -> String {
        self.run.keep()
    }

    /// Returns the message to show if a memory limit ends the run at the current step.
    pub fn memory_limit(&self, language: Language) -> Option<String> {
        self.run.memory_limit(language)
    }

    /// Compares two branches.
    ///
    /// # Errors
    /// If either id is unknown.
    pub fn compare(
        &self,
        left: u32,
        right: u32,
        language: Language,
    ) -> Result<BranchComparison, RunError> {
        self.run.compare(left, right, language)
    }

    /// Plays this scenario and its counterpart in another protocol. Empty if it has none.
    pub fn side_by_side(&self, language: Language) -> Vec<SideBySideRun> {
        self.run.side_by_side(language)
    }

    /// Continues from `step` with random schedules, and returns the number of runs that violate the
    /// property and the number of all runs.
    pub fn retry(&mut self, property: &str, step: u32) -> (u32, u32) {
        self.run.retry(property, step)
    }

    /// Returns the warnings about the user's program, if the run has one.
    pub fn program_warnings(&self, language: Language) -> Vec<DiagnosticView> {
        self.driver().program_warnings(language)
    }
}

/// Model checking. Every search starts at the current step. An error says why none can start there.
impl Session {
    fn driver(&self) -> Driver<'_> {
        Driver::new(&self.run, self.assumed)
    }

    /// Restricts later searches of this run.
    pub fn assume(&mut self, assumed: SearchAssumptions) {
        self.assumed = assumed;
        self.exploration = None;
    }

    /// Starts or continues an exhaustive search within a fault budget, for `more` configurations.
    pub fn explore(
        &mut self,
        sought: SearchTarget,
        faults: FaultBudget,
        more: u32,
        language: Language,
    ) -> Result<ExplorationStatus, Phrase> {
        let driver = Driver::new(&self.run, self.assumed);
        driver.explore(&mut self.exploration, sought, faults, more, language)
    }

    /// Runs one round of the search portfolio.
    pub fn search(
        &self,
        sought: SearchTarget,
        round: SearchRound,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        self.driver().search(sought, round, language)
    }

    /// Describes the properties that are already violated, which a search ignores.
    pub fn already_violated(&self, language: Language) -> Option<String> {
        self.driver().already_violated(language)
    }

    /// True if a search can make a process Byzantine.
    pub fn can_lie(&self) -> bool {
        self.driver().can_lie()
    }

    /// Returns the decision that follows from silencing each process. With `advise`, also the choice
    /// that keeps the run bivalent.
    pub fn foresee(&self, advise: bool) -> ValenceView {
        flp::foresee(&self.run, advise)
    }

    /// Fixes the order and the reductions of the next [`Session::explore`], and returns the
    /// reductions that apply.
    #[cfg(feature = "cli")]
    pub fn plan(
        &mut self,
        sought: SearchTarget,
        faults: FaultBudget,
        plan: SearchStrategy,
    ) -> Result<Reductions, Phrase> {
        let (exploration, reductions) = self.driver().plan(sought, faults, plan)?;
        self.exploration = Some(exploration);
        Ok(reductions)
    }

    /// Describes the part of the fault budget that a search can use.
    #[cfg(feature = "cli")]
    pub fn search_limits(&self, faults: FaultBudget, language: Language) -> Result<String, Phrase> {
        self.driver().search_limits(faults, language)
    }

    /// Runs one short random walk, determined by the seed.
    #[cfg(feature = "cli")]
    pub fn wander(
        &self,
        faults: FaultBudget,
        seed: u64,
        language: Language,
    ) -> Result<ExplorationStatus, Phrase> {
        self.driver().wander(faults, seed, language)
    }

    /// Prepares an exhaustive search that several workers share.
    #[cfg(feature = "cluster")]
    pub fn share(&self, faults: FaultBudget) -> Result<Box<dyn crate::DistributedSearch>, Phrase> {
        self.driver().share(faults)
    }

    /// Plays the adversary of the FLP proof for up to `stages` stages, without changing the run.
    #[cfg(feature = "cli")]
    pub fn resist(
        &self,
        stages: u32,
        language: Language,
    ) -> Result<bivalent_wire::AdversaryResult, Phrase> {
        flp::resist(&self.run, stages, language)
    }
}
