//! The public interface of a run: opening, stepping, inspecting and model checking.

use crate::challenge::Challenge;
use crate::error::OpenError;
use crate::undelivered::undelivered;
use bivalent_draw::Timestamps;
use bivalent_engine::check::{PropertyVerdict, VerdictStatus};
use bivalent_engine::run::{ProtocolText, RunError, Scenario, TimeMachine};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_modelcheck::{Driver, ExhaustiveSearch, PausedProof, explore::Limits, flp};
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::diagram::trace::Trace;
use bivalent_session::TracePart;
use bivalent_session::outcome::RunResult;
use bivalent_session::{Link, LoadError, OpenRun, PerformError, Timing};
use bivalent_wire::ShownClocks;
use bivalent_wire::figure::Figure;
use bivalent_wire::search::series::{SearchPlan, ShownFinding};
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{
    Counterexample, DiagnosticView, EventBatch, EventView, ExplorationStatus, FaultBudget,
    GraphView, MessageMatrix, Move, OperationView, RoundResult, RunView, RunWarning,
    SearchAssumptions, SearchRound, SearchScope, SearchTarget, SideBySideRun, StopCondition,
};
use std::sync::{Arc, Mutex, PoisonError};

/// An open run of one protocol, with the state of its model checker.
pub struct Session {
    run: Box<OpenRun>,
    assumed: SearchAssumptions,
    /// The search that the next call of [`Session::explore`] continues.
    exploration: Option<ExhaustiveSearch>,
    /// The proof that the next call of [`Session::search`] may continue.
    proof: Mutex<Option<PausedProof>>,
    /// The searches behind [`Session::graph`]. `None` until its first call.
    graph: Option<Box<flp::GraphSearch>>,
    challenge: Option<Challenge>,
}

fn session(run: Result<Box<OpenRun>, LoadError>) -> Result<Box<Session>, OpenError> {
    Ok(Box::new(Session {
        run: run?,
        assumed: SearchAssumptions::default(),
        exploration: None,
        proof: Mutex::default(),
        graph: None,
        challenge: None,
    }))
}

/// Opens a scenario link (a whole URL or its fragment) at step 0.
///
/// # Errors
/// If the link is malformed or contains a request that the protocol does not accept.
pub fn open(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_url(text))
}

/// Opens a parsed scenario link at step 0.
///
/// # Errors
/// If the link contains a request that the protocol does not accept.
pub fn open_at_start(link: Link) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_at_start(link))
}

/// Opens a parsed scenario link at the step given in its `at` field.
///
/// # Errors
/// If the link contains a request that the protocol does not accept.
pub fn open_at_link_step(link: Link) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_at_link_step(link))
}

/// Opens the readable part of a truncated or damaged scenario link. The run is then displayed with
/// a warning.
///
/// # Errors
/// If no part can be read.
pub fn salvage(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_readable_part(text))
}

/// Reopens a run, with all its branches, from the text that [`Session::keep`] returned.
///
/// # Errors
/// If the text is malformed.
pub fn restore(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::restore_saved_run(text))
}

/// Opens a run file written by [`json`], or a scenario link, at its saved step.
///
/// # Errors
/// If the text is neither.
pub fn import(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::import_run(text))
}

/// Returns the run up to its current step as a JSON run file.
pub fn json(session: &mut Session, language: Language) -> String {
    session.json_with(ShownClocks::default(), language)
}

/// Traces and timestamps.
impl Session {
    pub(crate) fn trace(&self) -> Option<Arc<Trace>> {
        self.run.trace()
    }

    /// Returns the first and last line of the program or trace that the current step ran at `process`.
    /// At the end of a deadlock, it is the line that waits.
    pub(crate) fn lines_run(&self, process: Option<u32>) -> Option<(u32, u32)> {
        if let Some(trace) = self.trace() {
            return trace.step(self.at()).map(|step| (step.line, step.line));
        }
        if let Some(line) = crate::what_if::failure::blocked_line(self) {
            return Some((line, line));
        }
        let (machine, settings) = (self.machine(), &self.run.scenario().settings);
        let acted = process.map(ProcessId);
        machine.protocol().program(settings, machine.engine(), acted, Language::English)?.ran
    }

    pub(crate) fn offer_parts(&mut self, parts: Vec<TracePart>) {
        self.run.offer_parts(parts);
    }

    /// Returns the timestamps up to the current step, of the `chosen` clocks or else the link's.
    pub(crate) fn timestamps(&self, chosen: ShownClocks) -> Timestamps {
        let scenario = self.run.scenario();
        let clocks = if chosen.any() { chosen } else { scenario.clocks };
        if !clocks.any() || clocks.hidden {
            return Timestamps::default();
        }
        // A long run needs too much memory with its texts.
        let bare =
            |EventView { step, time, process, causes, lamport, clock, reading, .. }| EventView {
                step,
                time,
                process,
                causes,
                lamport,
                clock,
                reading,
                ..EventView::default()
            };
        let events = (0..=self.at())
            .flat_map(|step| self.run.events(step, step + 1, Language::English).events);
        Timestamps::new(&events.map(bare).collect(), scenario.processes as usize, clocks)
    }

    pub(crate) fn json_with(&mut self, clocks: ShownClocks, language: Language) -> String {
        let timestamps = self.timestamps(clocks);
        let vector = |event: &EventView| timestamps.vector(event).map(<[u32]>::to_vec);
        bivalent_session::export_run_json(&mut self.run, &vector, language)
    }
}

/// Returns the last `most` events up to the current step.
pub fn recent_events(session: &Session, most: u32, language: Language) -> Vec<EventView> {
    bivalent_session::recent_events(&session.run, most, language)
}

/// Methods that advance the run or inject faults. A method that returns an error leaves the run
/// unchanged.
impl Session {
    /// Takes up to `steps` steps and returns the number taken.
    pub fn step(&mut self, steps: u32) -> u32 {
        self.run.step(steps)
    }

    /// Takes up to `steps` steps, stopping early and returning true if `until` becomes true.
    pub fn run_until(&mut self, until: &StopCondition, steps: u32, language: Language) -> bool {
        self.run.run_until(until, steps, language)
    }

    /// Moves to a step, simulating further if necessary.
    pub fn seek(&mut self, step: u32) {
        self.run.seek(step);
    }

    /// Moves to a step. [`Session::intervene`] then keeps all later interventions.
    pub(crate) fn rewind(&mut self, step: u32) {
        self.run.rewind(step);
    }

    /// Applies user actions given as text, such as `crash.0`, on a new branch of the run.
    ///
    /// # Errors
    /// If the text is malformed or an action is impossible at this step.
    pub fn act(&mut self, text: &str) -> Result<(), RunError> {
        // A search can hold much memory, and does not apply to the new branch.
        self.exploration = None;
        self.run.parse_and_apply(text)
    }

    /// Applies user actions like [`Session::act`], but keeps the later scripted faults that remain
    /// possible.
    ///
    /// # Errors
    /// If the text is malformed or an action is impossible at this step.
    pub fn intervene(&mut self, text: &str) -> Result<(), RunError> {
        self.exploration = None;
        self.run.intervene(text)
    }

    /// Acts as the page's gestures and buttons do. See [`bivalent_wire::Command::Perform`].
    ///
    /// # Errors
    /// If the action is not possible, with the reason in `language`. The run is then unchanged.
    pub fn perform(
        &mut self,
        action: &Move,
        is_free_play: bool,
        language: Language,
    ) -> Result<(), String> {
        let timing = if is_free_play { Timing::FreePlay } else { Timing::Insert };
        self.perform_with(action, timing, language)
    }

    /// Acts as a paused workbench does. See [`bivalent_wire::Command::Edit`].
    ///
    /// # Errors
    /// If the action is not possible, with the reason in `language`. The run is then unchanged.
    pub fn edit(&mut self, action: &Move, language: Language) -> Result<(), String> {
        self.perform_with(action, Timing::Exact, language)
    }

    fn perform_with(
        &mut self,
        action: &Move,
        timing: Timing,
        language: Language,
    ) -> Result<(), String> {
        self.exploration = None;

        let done = match &self.challenge {
            Some(challenge) if timing == Timing::FreePlay && self.is_attempt() => {
                challenge.make(&mut self.run, action)
            }
            _ => self.run.perform(action, timing),
        };
        done.map_err(|error| match error {
            PerformError::Run(error) => self.explain(&error, language),
            PerformError::Unavailable(reason) => reason.say(language).to_owned(),
        })
    }

    /// Applies injected faults or other user actions on a new branch of the run.
    pub(crate) fn apply(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.exploration = None;
        self.run.apply_actions(actions)
    }

    /// Checks whether a user action, such as `crash.0`, is possible now, without applying it.
    ///
    /// # Errors
    /// The error that [`Session::act`] would return.
    pub fn possible(&self, text: &str) -> Result<(), RunError> {
        self.run.check_action(text)
    }

    /// Moves the delivery of a message to another step.
    ///
    /// # Errors
    /// If the message is unknown or cannot arrive then.
    pub fn redeliver(&mut self, message: &str, step: u32) -> Result<(), RunError> {
        self.run.reschedule_delivery(message, step)
    }

    /// Sends a message over the network link `(from, to)`. In a run that the user draws by hand,
    /// the message leaves at step `sent` and arrives at step `arrival`.
    ///
    /// # Errors
    /// If the protocol has no such request, or the steps are impossible.
    pub fn send(&mut self, link: (u32, u32), sent: u32, arrival: u32) -> Result<(), RunError> {
        self.exploration = None;
        self.run.send_message(link, sent, arrival)
    }

    /// Sets a parameter and restarts the scenario as a new branch.
    ///
    /// # Errors
    /// If the parameter is unknown or the value is out of range.
    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        self.run.set_parameter(parameter, value)
    }

    /// Sets several parameters in one new branch. See [`bivalent_wire::Command::Switch`].
    pub(crate) fn switch(
        &mut self,
        settings: &[(String, String)],
        is_on: bool,
    ) -> Result<(), RunError> {
        self.exploration = None;
        if self.is_attempt() {
            self.run.switch(settings, is_on)
        } else {
            self.run.switch_in_free_play(settings, is_on)
        }
    }

    /// Moves to the next use of a rule. Returns false if the run does not use it.
    pub(crate) fn seek_rule(&mut self, key: &str) -> bool {
        self.run.seek_rule(key)
    }

    /// Replaces the source code of the user-written protocol and replays the run up to the current
    /// step.
    ///
    /// # Errors
    /// If the run is of a built-in protocol, or a recorded user action becomes impossible.
    pub fn program(&mut self, source: &str) -> Result<(), RunError> {
        self.run.set_source_code(source)
    }

    /// Undoes the last user action, such as an injected fault or a parameter change.
    pub fn undo(&mut self) {
        let was_attempt = self.is_attempt();
        self.run.undo();

        // To a run, the interventions that set a challenge's scene are the user's too.
        if let Some(challenge) =
            self.challenge.as_ref().filter(|_| was_attempt && !self.is_attempt())
        {
            // The scenario has opened before, so it is valid.
            let _ = self.run.fork(challenge.first_scenario());
        }
    }

    pub fn redo(&mut self) {
        self.run.redo();
    }

    /// Switches to another branch (alternative execution) of the run.
    ///
    /// # Errors
    /// If there is no branch with this id.
    pub fn branch(&mut self, id: u32) -> Result<(), RunError> {
        self.run.switch_to_branch(id)
    }

    /// Opens another scenario of the same protocol as a new branch.
    pub(crate) fn fork(&mut self, scenario: Scenario) -> Result<(), RunError> {
        // A counterexample that the search has found is not the user's solution.
        (self.exploration, self.challenge) = (None, None);
        self.run.fork(scenario)
    }

    pub(crate) fn set_challenge(&mut self, challenge: Challenge) {
        self.challenge = Some(challenge);
        self.withhold_values();
    }

    /// Keeps the outcome from assuming a proposal that the user has not made.
    pub(crate) fn withhold_values(&mut self) {
        self.run.withhold_values();
    }

    pub(crate) fn challenge(&self) -> Option<&Challenge> {
        self.challenge.as_ref()
    }

    /// True if a challenge is open, and the run is an attempt at it.
    pub(crate) fn is_attempt(&self) -> bool {
        self.challenge().is_some_and(|challenge| challenge.applies_to(self.run.scenario()))
    }

    /// Sets the figure. Its captions replace the notes.
    pub(crate) fn set_figure(&mut self, figure: Figure) {
        self.run.set_figure(figure);
    }

    /// Says in a clause which processes never fail, if any are declared correct.
    pub(crate) fn describe_exempt_processes(&self, language: Language) -> Option<String> {
        self.run.describe_exempt_processes(language)
    }

    /// Calls `look` while the processes and values have their default names.
    pub(crate) fn without_names<T>(&mut self, look: impl FnOnce(&mut Self) -> T) -> T {
        let figure = self.run.figure();
        self.set_figure(Figure { names: Vec::new(), values: Vec::new(), ..figure.clone() });
        let seen = look(self);
        self.set_figure(figure);
        seen
    }

    /// Sets the user's note on the current step. An empty text removes the note.
    ///
    /// # Errors
    /// If the run already has as many notes as a scenario link can carry.
    pub fn note(&mut self, text: &str) -> Result<(), RunError> {
        self.run.set_note(text)
    }
}

/// Methods that inspect the run.
impl Session {
    /// Returns the current step.
    pub fn at(&self) -> u32 {
        self.run.current_step()
    }

    /// Returns the simulator of the current branch, with its log.
    pub(crate) fn machine(&self) -> &TimeMachine<AnyProtocol> {
        self.run.tree().current_run()
    }

    /// Returns the data that the page shows for the current step.
    pub fn view(&mut self, language: Language) -> RunView {
        let mut view = self.run.view(language);
        if let Some(challenge) = &mut self.challenge {
            challenge.add_to(&mut view, &self.run, language);
        }

        let scenario = self.run.scenario();
        view.undelivered = undelivered(&view, &scenario.interventions);
        view.hidden.clone_from(&scenario.figure.hidden);
        view
    }

    /// Returns [`Session::view`] without the outcome, which takes a look ahead.
    pub fn view_without_outcome(&mut self, language: Language) -> RunView {
        self.run.view_without_outcome(language)
    }

    /// Returns the outcome of the last intervention. Views of large runs omit it until this is called.
    pub fn outcome(&self, language: Language) -> Option<bivalent_wire::Outcome> {
        self.run.outcome(language)
    }

    /// Returns the view with its outcome worded for the current step: as a forecast until it is a
    /// fact. The view's conclusion then says what the run has come to so far.
    pub fn view_so_far(&mut self, language: Language) -> RunView {
        let outcome = self.run.outcome_so_far(language);
        let mut view = RunView { outcome, ..self.view(language) };
        if let Some(outcome) = &view.outcome {
            let interim = || self.run.interim_conclusion(&view, language);
            view.conclusion = if outcome.is_forecast { interim() } else { None };
        }
        view.outcome.take_if(|outcome| outcome.is_forecast && self.run.is_within_script());
        view
    }

    /// Says what the run has achieved by the current step, or why it is blocked.
    pub(crate) fn ending(&self, language: Language) -> Option<String> {
        self.run.ending(language)
    }

    /// Returns the name of the property to report among those that now have this verdict.
    pub(crate) fn failed_property(&self, verdict: VerdictStatus) -> Option<&'static str> {
        self.run.failed_property(verdict)
    }

    /// Returns the last step of the run's figure, unless the run ends earlier.
    pub(crate) fn figure_end(&self) -> u32 {
        bivalent_session::outcome::figure_end(self.link().scenario)
    }

    /// Returns the result that the run reaches without further requests.
    pub(crate) fn result(&self) -> RunResult {
        self.run.result()
    }

    /// Says how the run's result differs from `original`, if it does.
    pub(crate) fn difference_from(
        &self,
        original: &RunResult,
        language: Language,
    ) -> Option<String> {
        self.run.difference_from(original, language)
    }

    /// Returns the step at which the run shows what comes of its interventions.
    pub(crate) fn ending_step(&self) -> u32 {
        self.run.ending_step()
    }

    /// Returns only the part of [`Session::view`] that is needed to draw the network.
    pub(crate) fn network_view(&mut self, language: Language) -> RunView {
        self.run.network_view(language)
    }

    /// Replaces `p0`, `p1`, ... in a text by the names of the processes.
    pub fn with_names(&self, text: String) -> String {
        self.run.with_names(text)
    }

    /// Explains an error with the run's names, unless it quotes what the user typed.
    pub(crate) fn explain(&self, error: &RunError, language: Language) -> String {
        let text = error.explain(language);
        if matches!(error, RunError::Refused(_)) { self.with_names(text) } else { text }
    }

    /// Returns the names of proposed values, by number. A value past the end has none.
    pub fn value_names(&self, language: Language) -> Vec<String> {
        self.run.value_names(language)
    }

    /// Returns the events of the steps `from..to` that have been simulated.
    pub fn events(&self, from: u32, to: u32, language: Language) -> EventBatch {
        self.run.events(from, to, language)
    }

    /// Returns those events with `p0`, `p1`, ... in place of the processes' names.
    pub(crate) fn unnamed_events(&self, from: u32, to: u32, language: Language) -> Vec<EventView> {
        self.run.unnamed_events(from, to, language)
    }

    /// Returns each property's name and verdict at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, PropertyVerdict)> {
        self.run.verdicts(language)
    }

    /// Returns the name of the first property whose verdict became `status`, and the step at which
    /// it did.
    pub fn first(&self, status: VerdictStatus) -> Option<(&'static str, u32)> {
        self.run.first_property_with_status(status)
    }

    /// Returns the clients' operations up to the current step. Times are steps.
    pub fn history(&self) -> Vec<OperationView> {
        self.run.history()
    }

    /// Returns the message counts per sender and receiver up to the current step.
    pub fn matrix(&self, language: Language) -> MessageMatrix {
        self.run.message_matrix(language)
    }

    /// Returns the number of events of each kind in the simulated steps.
    pub fn tally(&self) -> Vec<(&'static str, u64)> {
        self.run.event_counts()
    }

    /// Returns a hash of the run up to the current step, for checking that a replay is identical.
    pub fn digest(&self) -> u64 {
        self.run.digest()
    }

    /// Returns the scenario link (URL) that replays this run to the current step.
    pub fn link(&self) -> Link {
        self.run.scenario_link()
    }

    /// Serializes the run with all its branches, in the format that [`restore`] reads.
    pub fn keep(&self) -> String {
        self.run.serialize_branches()
    }

    /// Returns the message to show if a memory limit ends the run at the current step.
    pub fn memory_limit(&self, language: Language) -> Option<String> {
        self.run.memory_limit_warning(language)
    }

    /// Runs this scenario and the matching scenario of another protocol, for comparison. Empty if
    /// there is no matching scenario.
    pub fn side_by_side(&self, language: Language) -> Vec<SideBySideRun> {
        self.run.run_side_by_side(language)
    }

    /// Returns the warnings about the user's program, if the run has one.
    pub fn program_warnings(&self, language: Language) -> Vec<DiagnosticView> {
        self.driver().program_warnings(language)
    }

    /// Returns those of the warnings that the run and its searches have met.
    pub fn run_warnings(&self, language: Language) -> Vec<RunWarning> {
        self.driver().observations(language).warnings
    }

    /// Returns a line of the user's program whose warning withholds the tick.
    pub fn difference_line(&self) -> Option<u32> {
        self.run.difference_line()
    }

    /// True if the program has stopped with an error other than a failed assertion.
    pub fn has_runtime_error(&self) -> bool {
        self.machine().state().has_runtime_error()
    }

    /// Returns the runtime error of a goal that still cannot be evaluated, if the run has ended.
    pub fn goal_error(&self, language: Language) -> Option<DiagnosticView> {
        let machine = self.machine();
        if !machine.is_over() || !machine.engine().is_quiescent() {
            return None;
        }
        machine.state().monitors().iter().find_map(|monitor| monitor.goal_error(language))
    }
}

/// Model checking. Every search starts at the current step. An error says why none can start there.
impl Session {
    pub(crate) fn driver(&self) -> Driver<'_> {
        Driver::new(&self.run, self.assumed)
    }

    /// Sets the assumptions that limit which executions the model checker explores from now on.
    pub fn assume(&mut self, assumed: SearchAssumptions) {
        self.assumed = assumed;
        self.exploration = None;
    }

    /// Starts or continues an exhaustive search with at most `faults`, visiting up to `more`
    /// further global states.
    pub fn explore(
        &mut self,
        sought: SearchTarget,
        faults: FaultBudget,
        more: u32,
        language: Language,
    ) -> Result<ExplorationStatus, Phrase> {
        let driver = Driver::new(&self.run, self.assumed);
        driver.advance_exhaustive(&mut self.exploration, sought, faults, more, language)
    }

    /// Runs one batch of a counterexample search, with the strategy and limits given in `round`.
    pub fn search(
        &self,
        sought: SearchTarget,
        round: SearchRound,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        self.search_with_memory(sought, round, Limits::ROUND.bytes, language)
    }

    /// Like [`Self::search`], but a program's proof may use `bytes` of memory.
    pub fn search_with_memory(
        &self,
        sought: SearchTarget,
        round: SearchRound,
        bytes: u64,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        let mut proof = self.proof.lock().unwrap_or_else(PoisonError::into_inner);
        let driver = self.driver().with_limits(Limits { bytes, ..Limits::ROUND });
        driver.run_search_round(&mut proof, sought, round, language)
    }

    /// Returns the runs and properties that a search covers, besides its fault budget.
    pub fn search_scope(&self, language: Language) -> SearchScope {
        self.driver().scope(language)
    }

    /// Returns the faults with which to verify the protocol early, if it is small and likely correct.
    pub fn early_proof(&self) -> Option<FaultBudget> {
        self.driver().early_proof()
    }

    /// Returns the systems in which the app looks for a counterexample.
    pub fn plan_search(&self, language: Language) -> SearchPlan {
        self.driver().plan(language)
    }

    /// Continues a counterexample until a main property fails, if one does, and finds its cause.
    pub fn refine(&self, finding: Counterexample, language: Language) -> ShownFinding {
        self.driver().refine(finding, language)
    }

    /// Describes the properties that are already violated, which a search ignores.
    pub fn already_violated(&self, language: Language) -> Option<String> {
        self.driver().describe_existing_violations(language)
    }

    /// Says that the target of a search is reached before it starts, if it is.
    pub fn already_reached(&self, sought: SearchTarget, language: Language) -> Option<String> {
        self.driver().describe_start(sought, language)
    }

    /// True if `value` is chosen, so that no search can find a decision on another value.
    pub fn is_final(&self, value: u32) -> bool {
        self.driver().is_final(value)
    }

    /// True if only [simulated rounds](SearchRound::Simulated) can check the properties.
    pub fn needs_simulation(&self) -> bool {
        self.driver().needs_simulation()
    }

    /// True if a search can make a process Byzantine.
    pub fn can_lie(&self) -> bool {
        self.driver().has_byzantine_candidate()
    }

    /// Returns the graph of configurations at the current step, after visiting about `more` further
    /// states to determine their valencies. Call it again while [`GraphView::is_searching`] is true.
    pub fn graph(&mut self, more: u32, language: Language) -> GraphView {
        self.graph.get_or_insert_default().advance(&self.run, more, language)
    }

    /// Describes which of the allowed `faults` a search can inject in this run.
    #[cfg(feature = "cli")]
    pub fn search_limits(&self, faults: FaultBudget, language: Language) -> Result<String, Phrase> {
        self.driver().describe_search_limits(faults, language)
    }

    /// Searches for a counterexample along one short random execution, determined by `seed`.
    #[cfg(feature = "cli")]
    pub fn wander(
        &self,
        faults: FaultBudget,
        seed: u64,
        language: Language,
    ) -> Result<ExplorationStatus, Phrase> {
        self.driver().run_random_search(faults, seed, language)
    }

    /// Returns the result table of calls of [`Self::wander`], given a seed that has found a counterexample.
    #[cfg(feature = "cli")]
    pub fn random_search_table(
        &self,
        faults: FaultBudget,
        violating_seed: Option<u64>,
        language: Language,
    ) -> Result<bivalent_wire::ResultTable, Phrase> {
        self.driver().random_search_table(faults, violating_seed, language)
    }

    /// Runs an exhaustive search to its end, on the threads of the current `rayon` pool and the
    /// processes of `cluster`. Stops early if `on_progress` returns false.
    #[cfg(feature = "cli")]
    pub fn explore_in_parallel(
        &self,
        options: crate::ParallelOptions,
        cluster: crate::Cluster,
        language: Language,
        on_progress: &mut dyn FnMut(crate::SearchProgress) -> bool,
    ) -> Result<crate::ParallelResult, Phrase> {
        self.driver().search_in_parallel(options, cluster, language, on_progress)
    }

    /// Prepares one worker of an exhaustive search that the caller schedules.
    /// [`Session::explore_in_parallel`] is much faster.
    #[cfg(feature = "cluster")]
    pub fn share(&self, faults: FaultBudget) -> Result<Box<dyn crate::DistributedSearch>, Phrase> {
        self.driver().start_distributed(faults)
    }

    /// Simulates the adversarial scheduler of the FLP impossibility proof for up to `stages` stages
    /// of its construction, without changing the run.
    #[cfg(feature = "cli")]
    pub fn resist(
        &self,
        stages: u32,
        language: Language,
    ) -> Result<bivalent_wire::AdversaryResult, Phrase> {
        flp::play_adversary(&self.run, stages, language)
    }
}
