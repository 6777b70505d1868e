//! Opens a run, and joins it with the caches of the jobs that read it.

mod damaged_link;
mod file;

pub use damaged_link::open_leniently;
pub use file::{export_run_json, import_run, recent_events};

use crate::chapters::{Aftermath, ChapterCache};
use crate::link::{Link, LoadError, SavedTree, find_protocol};
use crate::outcome::{OutcomeCache, Outcomes};
use crate::overlay::{add_node, set_identifiers, set_overlay_parameter};
use crate::perform::{PerformError, perform_move, start_clean_run};
use crate::run::Run;
use crate::switch::{switch_rule, switch_rule_in_free_play};
use crate::view::{PhaseCache, ViewCache, basic_view, headline, network_view, run_ends};
use bivalent_engine::run::RunError;
use bivalent_protocols::python;
use bivalent_wire::link::fragment::pack;
use bivalent_wire::overlays::identifiers::{ADD_NODE, IDENTIFIERS};
use bivalent_wire::words::Language;
use bivalent_wire::{CLEAN_RUN, Move, MoveRules, Outcome, RunEnds, RunView};
use std::ops::{Deref, DerefMut};

/// An open run. The page, the CLI and the tests all work through it.
///
/// It dereferences to its [`Run`], which steps and edits. Its own methods lend that run to the other
/// jobs, each with the cache that it needs.
pub struct OpenRun {
    run: Run,
    outcomes: OutcomeCache,
    chapters: ChapterCache,
    views: ViewCache,
    phases: PhaseCache,
}

impl Deref for OpenRun {
    type Target = Run;

    fn deref(&self) -> &Run {
        &self.run
    }
}

impl DerefMut for OpenRun {
    fn deref_mut(&mut self) -> &mut Run {
        &mut self.run
    }
}

impl OpenRun {
    fn of(run: Run) -> Box<Self> {
        let (outcomes, chapters, views, phases) = Default::default();
        Box::new(Self { run, outcomes, chapters, views, phases })
    }

    /// Returns the outcomes of the run.
    pub fn outcomes(&self) -> Outcomes<'_> {
        Outcomes::new(&self.run, &self.outcomes)
    }

    /// Returns [`Outcomes::outcome`].
    pub fn outcome(&self, language: Language) -> Option<Outcome> {
        self.outcomes().outcome(language)
    }

    /// Leaves all proposals to the user, as a challenge or a task must. This holds until an action
    /// is performed, whose rules then decide.
    pub fn withhold_values(&mut self) {
        self.run.withholds_values = true;
        self.outcomes.forget_trials();
    }

    /// Performs an action of the page, and stops at its step.
    ///
    /// # Errors
    /// Returns the reason if the action is not possible. The run is then unchanged.
    pub fn perform(&mut self, action: &Move, rules: MoveRules) -> Result<(), PerformError> {
        perform_move(&mut self.run, &self.outcomes, action, rules)
    }

    /// Sets a parameter of the scenario, which restarts the run as a new branch.
    ///
    /// # Errors
    /// Returns an error that names the parameter and its allowed values. The run is then unchanged.
    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        let run = &mut self.run;
        match run.id_space() {
            _ if parameter == CLEAN_RUN => start_clean_run(run, value),
            Some(space) if parameter == ADD_NODE => add_node(run, &space, value),
            Some(_) if parameter == IDENTIFIERS => set_identifiers(run, value),
            Some(space) => set_overlay_parameter(run, space, parameter, value),
            None if run.trace().is_some() => run.set_trace_parameter(parameter, value),
            None => run.tree.set_parameter(parameter, value),
        }
    }

    /// Replaces the source of a user-written protocol and goes to the same step of the resulting
    /// run.
    ///
    /// # Errors
    /// Returns an error if the run is of a built-in protocol, or a recorded user action becomes
    /// impossible.
    pub fn set_source_code(&mut self, source: &str) -> Result<(), RunError> {
        let step = self.current_step();
        self.set(python::CODE.name, &pack(source))?;
        self.seek(step);
        Ok(())
    }

    /// Restarts the run in one new branch with other settings. If they restore a rule, its views
    /// then say where it first differs from the branch without that rule.
    ///
    /// # Errors
    /// Returns an error that names the parameter and its allowed values. The run is then unchanged.
    pub fn switch(&mut self, settings: &[(String, String)], is_on: bool) -> Result<(), RunError> {
        switch_rule(&mut self.run, settings, is_on)
    }

    /// Like [`Self::switch`], but leaves nothing behind that only a bug or a script has needed.
    ///
    /// # Errors
    /// The same as for [`Self::switch`].
    pub fn switch_in_free_play(
        &mut self,
        settings: &[(String, String)],
        is_on: bool,
    ) -> Result<(), RunError> {
        switch_rule_in_free_play(&mut self.run, settings, is_on)
    }

    /// Returns the view of the run at its current step.
    pub fn view(&mut self, language: Language) -> RunView {
        let mut view = self.view_without_outcome(language);
        let outcomes = Outcomes::new(&self.run, &self.outcomes);
        outcomes.add_outcome(&mut view, language);
        self.chapters.add_to(outcomes, &mut view, language);
        self.add_ends(&mut view);
        self.phases.add_to(&self.run, &mut view);
        view.screen.headline = headline(&self.run, &view, language);
        view
    }

    /// Returns [`Self::view`] without looking ahead for the outcome, its chapters and the ends.
    pub fn view_without_outcome(&mut self, language: Language) -> RunView {
        basic_view(&mut self.run, &self.outcomes, &mut self.views, language)
    }

    /// Returns the part of [`Self::view`] that is needed to draw the network. Its cost does not
    /// grow with the length of the run.
    pub fn network_view(&mut self, language: Language) -> RunView {
        network_view(&mut self.run, &self.views, language)
    }

    /// Adds the ends to a view that has its outcome and its chapters.
    pub fn add_ends(&self, view: &mut RunView) {
        view.ends = run_ends(self.outcomes(), view, self.run.link_step);
    }

    /// Returns the step at which the link of the current step ends for its readers.
    pub fn shared_end(&mut self) -> u32 {
        let at = self.current_step();
        RunEnds::written(&self.figure(), at).unwrap_or_else(|| {
            let view = self.view(Language::English);
            run_ends(self.outcomes(), &view, at).shared
        })
    }

    /// Keeps PBFT's chart on a sequence number in this branch. `None` returns it to the run's story.
    pub fn follow(&mut self, sequence: Option<u32>) {
        self.phases.follow(&self.run, sequence);
    }

    /// Returns the aftermaths of the latest moves up to the step of `view`, which is this run's.
    pub(crate) fn aftermaths(&self, view: &RunView, language: Language) -> Vec<Aftermath> {
        self.chapters.aftermaths(self.outcomes(), view, language)
    }
}

/// Opens the run that a scenario URL, or just its fragment, describes, at the first step.
///
/// # Errors
/// Returns an error that says what is wrong with the URL and what was expected.
pub fn open_url(text: &str) -> Result<Box<OpenRun>, LoadError> {
    open_at_start(Link::read(text)?)
}

/// Opens the run that a parsed scenario URL describes, at its first step.
///
/// # Errors
/// Returns an error if the scenario contains an input that the protocol does not accept.
pub fn open_at_start(link: Link) -> Result<Box<OpenRun>, LoadError> {
    let protocol = find_protocol(link.scenario.protocol)?;
    Ok(OpenRun::of(Run::new(protocol, link)?))
}

/// Opens the run that a parsed scenario URL describes, at the step given by its `at` field.
///
/// # Errors
/// Returns an error if the scenario contains an input that the protocol does not accept.
pub fn open_at_link_step(link: Link) -> Result<Box<OpenRun>, LoadError> {
    let at = link.scenario.at;
    let mut session = open_at_start(link)?;
    session.seek(at);
    Ok(session)
}

/// Reopens a run, with all its branches, from the text that it was saved as.
///
/// # Errors
/// Returns an error if the text is malformed or contains an input that the protocol does not
/// accept.
pub fn restore_saved_run(text: &str) -> Result<Box<OpenRun>, LoadError> {
    let saved = SavedTree::parse(text)?;
    let protocol = find_protocol(saved.protocol())?;
    Ok(OpenRun::of(Run::restored(protocol, saved)?))
}
