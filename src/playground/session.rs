//! The public interface of a run: opening, stepping, inspecting and model checking.

use crate::course::challenge::Challenge;
use crate::error::OpenError;
use crate::undelivered::undelivered;
use crate::what_if::failure;
use bivalent_draw::Timestamps;
use bivalent_engine::check::PropertyVerdict;
use bivalent_engine::run::{ProtocolText, RunError, Scenario, TimeMachine};
use bivalent_engine::sim::ProcessId;
use bivalent_modelcheck::{Driver, PausedProof, explore::Limits, flp};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_session::{Link, LoadError, OpenRun, PerformError};
use bivalent_wire::ShownClocks;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{
    DiagnosticView, EventView, GraphView, Move, MoveRules, RoundResult, RunView, RunWarning,
    SearchAssumptions, SearchRound, SearchTarget,
};
use std::ops::{Deref, DerefMut};
use std::sync::{Mutex, PoisonError};

/// An open run of one protocol, with its challenge and the state of its model checker.
///
/// A session dereferences to its [`OpenRun`], which has the methods that involve neither.
/// [`Session::driver`] returns the model checker.
pub struct Session {
    run: Box<OpenRun>,
    assumed: SearchAssumptions,
    /// The proof that the next call of [`Session::search`] may continue.
    proof: Mutex<Option<PausedProof>>,
    /// The searches behind [`Session::graph`]. `None` until its first call.
    graph: Option<Box<flp::GraphSearch>>,
    challenge: Option<Challenge>,
}

impl Deref for Session {
    type Target = OpenRun;

    fn deref(&self) -> &OpenRun {
        &self.run
    }
}

impl DerefMut for Session {
    fn deref_mut(&mut self) -> &mut OpenRun {
        &mut self.run
    }
}

fn session(run: Result<Box<OpenRun>, LoadError>) -> Result<Box<Session>, OpenError> {
    Ok(Box::new(Session {
        run: run?,
        assumed: SearchAssumptions::default(),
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

/// Opens a scenario link at its step. If the link is truncated or damaged, opens its readable part
/// with a warning.
///
/// # Errors
/// If no part can be read.
pub fn open_leniently(text: &str) -> Result<Box<Session>, OpenError> {
    session(bivalent_session::open_leniently(text))
}

/// Reopens a run, with all its branches, from the text that [`bivalent_session::Run::serialize_branches`] returned.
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

/// Returns the field `code` of a link, if the link is valid and runs a user's program.
pub(crate) fn packed_program(link: &str) -> Option<String> {
    let Link { scenario, .. } = Link::read(link).ok()?;
    let code = || scenario.settings.text_value(&python::CODE).to_owned();
    python::is_user_program(&scenario).then(code)
}

/// Returns the run up to its current step as a JSON run file.
pub fn json(session: &mut Session, language: Language) -> String {
    session.json_with(ShownClocks::default(), language)
}

/// Traces and timestamps.
impl Session {
    /// Returns the first and last line of the program or trace that the current step ran at `process`.
    /// At the end of a deadlock, it is the line that waits.
    pub(crate) fn lines_run(&self, process: Option<u32>) -> Option<(u32, u32)> {
        if let Some(trace) = self.trace() {
            return trace.step(self.current_step()).map(|step| (step.line, step.line));
        }
        if let Some(line) = failure::blocked_line(self) {
            return Some((line, line));
        }
        let (machine, settings) = (self.machine(), &self.run.scenario().settings);
        let acted = process.map(ProcessId);
        machine.protocol().program(settings, machine.engine(), acted, Language::English)?.ran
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
        let events = (0..=self.current_step())
            .flat_map(|step| self.run.events(step, step + 1, Language::English).events);
        Timestamps::new(&events.map(bare).collect(), scenario.processes as usize, clocks)
    }

    pub(crate) fn json_with(&mut self, clocks: ShownClocks, language: Language) -> String {
        let timestamps = self.timestamps(clocks);
        let vector = |event: &EventView| timestamps.vector(event).map(<[u32]>::to_vec);
        bivalent_session::export_run_json(&mut self.run, &vector, language)
    }
}

/// Methods that advance the run or inject faults. A method that returns an error leaves the run
/// unchanged.
impl Session {
    /// Takes up to `steps` steps and returns the number taken.
    pub fn step(&mut self, steps: u32) -> u32 {
        self.run.step(steps)
    }

    /// Moves to a step, simulating further if necessary.
    pub fn seek(&mut self, step: u32) {
        self.run.seek(step);
    }

    /// Applies user actions given as text, such as `crash.0`, on a new branch of the run.
    ///
    /// # Errors
    /// If the text is malformed or an action is impossible at this step.
    pub fn act(&mut self, text: &str) -> Result<(), RunError> {
        self.run.act(text)
    }

    /// Acts as the page's gestures and buttons do. See [`bivalent_wire::Command::Perform`].
    ///
    /// # Errors
    /// If the action is not possible, with the reason in `language`. The run is then unchanged.
    pub fn perform(
        &mut self,
        action: &Move,
        rules: MoveRules,
        language: Language,
    ) -> Result<(), String> {
        let done = match &self.challenge {
            Some(challenge) if rules == MoveRules::FreePlay && self.is_attempt() => {
                challenge.make(&mut self.run, action)
            }
            _ => self.run.perform(action, rules),
        };
        done.map_err(|error| match error {
            PerformError::Run(error) => self.explain(&error, language),
            PerformError::Unavailable(reason) => reason.say(language).to_owned(),
        })
    }

    /// Sets several parameters in one new branch. See [`bivalent_wire::Command::Switch`].
    pub(crate) fn switch(
        &mut self,
        settings: &[(String, String)],
        is_on: bool,
    ) -> Result<(), RunError> {
        if self.is_attempt() {
            self.run.switch(settings, is_on)
        } else {
            self.run.switch_in_free_play(settings, is_on)
        }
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

    /// Opens another scenario of the same protocol as a new branch.
    pub(crate) fn fork(&mut self, scenario: Scenario) -> Result<(), RunError> {
        // A counterexample that the search has found is not the user's solution.
        self.challenge = None;
        self.run.fork(scenario)
    }

    pub(crate) fn set_challenge(&mut self, challenge: Challenge) {
        self.challenge = Some(challenge);
        self.withhold_values();
    }

    pub(crate) fn challenge(&self) -> Option<&Challenge> {
        self.challenge.as_ref()
    }

    /// True if a challenge is open, and the run is an attempt at it.
    pub(crate) fn is_attempt(&self) -> bool {
        self.challenge().is_some_and(|challenge| challenge.applies_to(self.run.scenario()))
    }

    /// Calls `look` while the processes and values have their default names.
    pub(crate) fn without_names<T>(&mut self, look: impl FnOnce(&mut Self) -> T) -> T {
        let figure = self.run.figure();
        self.set_figure(Figure { names: Vec::new(), values: Vec::new(), ..figure.clone() });
        let seen = look(self);
        self.set_figure(figure);
        seen
    }
}

/// Methods that inspect the run.
impl Session {
    /// Returns the simulator of the current branch, with its log.
    pub(crate) fn machine(&self) -> &TimeMachine<AnyProtocol> {
        self.run.tree().current_run()
    }

    /// Returns the data that the page shows for the current step.
    pub fn view(&mut self, language: Language) -> RunView {
        let mut view = self.run.view(language);
        if let Some(challenge) = &mut self.challenge {
            challenge.add_to(&mut view, &self.run, language);
            // The timeline must not give away the chapters that the challenge has removed.
            self.run.add_ends(&mut view);
        }

        let scenario = self.run.scenario();
        view.undelivered = undelivered(&view, &scenario.interventions);
        view.hidden.clone_from(&scenario.figure.hidden);
        view
    }

    /// Returns the view with its outcome worded for the current step: as a forecast until it is a
    /// fact. The view's conclusion then says what the run has come to so far.
    pub fn view_so_far(&mut self, language: Language) -> RunView {
        let outcome = self.run.outcomes().outcome_so_far(language);
        let mut view = RunView { outcome, ..self.view(language) };
        if let Some(outcome) = &view.outcome {
            let interim = || self.run.outcomes().interim_conclusion(&view, language);
            view.conclusion = if outcome.is_forecast { interim() } else { None };
        }
        view.outcome.take_if(|outcome| outcome.is_forecast && self.run.is_within_script());
        view
    }

    /// Explains an error with the run's names, unless it quotes what the user typed.
    pub(crate) fn explain(&self, error: &RunError, language: Language) -> String {
        let text = error.explain(language);
        if matches!(error, RunError::Refused(_)) { self.with_names(text) } else { text }
    }

    /// Returns each property's name and verdict at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, PropertyVerdict)> {
        self.run.verdicts(language)
    }

    /// Returns those of the warnings that the run and its searches have met.
    pub fn run_warnings(&self, language: Language) -> Vec<RunWarning> {
        self.driver().observations(language).warnings
    }

    /// True if the program has stopped with an error other than a failed assertion.
    pub fn has_runtime_error(&self) -> bool {
        self.machine().state().has_runtime_error()
    }

    /// Returns the runtime error of a goal that still cannot be evaluated, if the run has ended.
    pub fn goal_error(&self, language: Language) -> Option<DiagnosticView> {
        if !failure::has_ended(self) {
            return None;
        }
        self.machine().state().monitors().iter().find_map(|monitor| monitor.goal_error(language))
    }
}

/// Model checking. Every search starts at the current step. An error says why none can start there.
impl Session {
    /// Returns the model checker for the current step.
    pub fn driver(&self) -> Driver<'_> {
        Driver::new(&self.run, self.assumed)
    }

    /// Sets the assumptions that limit which executions the model checker explores from now on.
    pub fn assume(&mut self, assumed: SearchAssumptions) {
        self.assumed = assumed;
    }

    /// Runs one batch of a counterexample search, with the strategy and limits given in `round`.
    pub fn search(
        &self,
        target: SearchTarget,
        round: SearchRound,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        self.search_with_memory(target, round, Limits::ROUND.bytes, language)
    }

    /// Like [`Self::search`], but a program's proof may use `bytes` of memory.
    pub fn search_with_memory(
        &self,
        target: SearchTarget,
        round: SearchRound,
        bytes: u64,
        language: Language,
    ) -> Result<RoundResult, Phrase> {
        let mut proof = self.proof.lock().unwrap_or_else(PoisonError::into_inner);
        let driver = self.driver().with_limits(Limits { bytes, ..Limits::ROUND });
        driver.run_search_round(&mut proof, target, round, language)
    }

    /// Returns the graph of configurations at the current step, after visiting about `more` further
    /// states to determine their valencies. Call it again while [`GraphView::is_searching`] is true.
    pub fn graph(&mut self, more: u32, language: Language) -> GraphView {
        self.graph.get_or_insert_default().advance(&self.run, more, language)
    }
}
