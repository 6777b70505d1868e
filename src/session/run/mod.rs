//! A run with its branches, and the edits that need no look ahead.
//!
//! A [`Run`] holds the tree of branches, the `script`, and what the user has `performed`. It gives
//! `names` to the processes and values in all `texts`. A `cursor` is a copy of one of its steps,
//! which can be played on.

mod chosen;
mod comparison;
mod cursor;
mod drawing;
mod event_counts;
mod exempt;
mod failure;
mod names;
mod performed;
mod requests;
mod script;
mod texts;
mod timely;
mod trace;
mod until;

pub use chosen::chosen_steps;
pub(crate) use comparison::{Comparison, FirstDifference, RestoredRule};
pub(crate) use cursor::{Cursor, Tenure, is_goal};
pub(crate) use failure::Failure;
pub(crate) use performed::{NewRun, Performed};
pub(crate) use script::built_in_of;
pub use trace::TracePart;

use crate::actions::parse_actions;
use crate::describe::{describe_trace_event, event_view};
use crate::link::{self, Link, LoadError, MAX_NOTES, SavedTree};
use bivalent_engine::check::{PropertyVerdict, VerdictStatus};
use bivalent_engine::run::{
    Goal, IdSpace, InputError, InputSpec, Intervention, LogReader, MAX_STEPS, Protocol,
    ProtocolText, RunError, RunTree, Scenario, TimeMachine,
};
use bivalent_engine::sim::{Action, Configuration, Engine, ProcessId};
use bivalent_protocols::parts::ID_SPACES;
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::intervention::parse_continuation;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::Language;
use bivalent_wire::{EventBatch, EventView, OperationView, StepNote, StopCondition};
use requests::RequestCache;
use script::Script;
use std::collections::BTreeMap;

/// The maximum number of events in one response.
const MAX_EVENTS: u32 = 5000;

/// The maximum number of user actions, such as injected faults, in a scenario URL that can be
/// undone one by one.
const MAX_UNDO_GROUPS: usize = 50;

/// The configuration before a step, used to show what the step changed.
pub(crate) struct PreviousState {
    pub(crate) branch: u32,
    pub(crate) step: u32,
    pub(crate) configuration: Configuration<AnyProcess>,
}

/// A run with its tree of branches, its script, and the record of the user's actions.
pub struct Run {
    pub(crate) tree: RunTree<AnyProtocol>,
    /// The step at which the run's link opens.
    pub(crate) link_step: u32,
    pub(crate) previous: Option<PreviousState>,
    /// The parse or load error, if the scenario URL was damaged and only part of it was opened.
    pub(crate) damage: Option<LoadError>,
    pub(crate) script: Script,
    /// The actions of the page, by the branch that each has created.
    pub(crate) performed: BTreeMap<u32, Performed>,
    /// The result of the latest switch that restored a rule.
    pub(crate) comparison: Option<Comparison>,
    /// True if all proposals are left to the user, until the rules of an action decide.
    pub(crate) withholds_values: bool,
    /// The index of the only property whose failure the script explains, if one was asked for.
    pub explained_property: Option<u32>,
    /// The diagrams or executions of the imported file, if it has several.
    pub(crate) parts: Vec<TracePart>,
    requests: RequestCache,
}

impl Run {
    /// Opens a link of `protocol` at its first step.
    pub(crate) fn new(protocol: AnyProtocol, link: Link) -> Result<Self, InputError> {
        let checks: Vec<(u32, u16)> = link.checked_steps().collect();
        let link_step = link.scenario.at;
        let undo_steps = undoable_steps(&protocol, &link.scenario);
        let tree = RunTree::with_undo_history(protocol, link.scenario, checks, &undo_steps)?;
        let opened = tree.current_branch();
        let script = Script::new(&protocol, &opened.scenario, Some(opened.id));
        Ok(Self::of_tree(tree, link_step, script).with_whole_trace())
    }

    /// Opens a scenario at its first step, unless it is invalid.
    pub(crate) fn at_start(scenario: Scenario) -> Option<Box<Self>> {
        let protocol = AnyProtocol::from_name(scenario.protocol)?;
        Self::new(protocol, Link { scenario, checks: Vec::new() }).ok().map(Box::new)
    }

    /// Plays a scenario up to its step `at`, unless it is invalid.
    pub(crate) fn replay(scenario: Scenario) -> Option<Box<Self>> {
        let mut run = Self::at_start(scenario)?;
        run.seek(run.link_step);
        Some(run)
    }

    pub(crate) fn restored(protocol: AnyProtocol, kept: SavedTree) -> Result<Self, LoadError> {
        let mut tree = RunTree::from_branches(protocol, kept.branches, kept.current)?;
        tree.is_authoring = kept.is_authoring;
        tree.current_run_mut().seek(kept.step);
        let link_step = tree.current_branch().scenario.at;
        let first = tree.branches().first().unwrap_or(tree.current_branch());
        let script = Script::new(&protocol, &first.scenario, None);
        Ok(Self::of_tree(tree, link_step, script))
    }

    fn of_tree(tree: RunTree<AnyProtocol>, link_step: u32, script: Script) -> Self {
        Self {
            tree,
            link_step,
            previous: None,
            damage: None,
            script,
            performed: BTreeMap::new(),
            comparison: None,
            withholds_values: false,
            explained_property: None,
            parts: Vec::new(),
            requests: RequestCache::default(),
        }
    }

    /// Takes one step and remembers the configuration before it. Returns false if no step is
    /// possible.
    fn advance(&mut self) -> bool {
        self.remember_previous();
        self.tree.current_run_mut().advance()
    }

    pub(crate) fn remember_previous(&mut self) {
        let branch = self.branch_id();
        let machine = self.machine();
        let configuration = machine.engine().configuration().clone();
        self.previous = Some(PreviousState { branch, step: machine.step(), configuration });
    }

    /// Returns the tree of the run's branches (alternative executions).
    pub fn tree(&self) -> &RunTree<AnyProtocol> {
        &self.tree
    }

    pub fn protocol(&self) -> &AnyProtocol {
        self.tree.protocol()
    }

    pub fn scenario(&self) -> &Scenario {
        &self.tree.current_branch().scenario
    }

    /// Returns the simulator of the current branch.
    pub fn machine(&self) -> &TimeMachine<AnyProtocol> {
        self.tree.current_run()
    }

    /// Returns the engine at the current step.
    pub fn engine(&self) -> &Engine<AnyProcess> {
        self.machine().engine()
    }

    pub fn log(&self) -> LogReader<'_, AnyProtocol> {
        self.machine().log()
    }

    pub(crate) fn branch_id(&self) -> u32 {
        self.tree.current_branch().id
    }

    pub fn goal(&self) -> Goal {
        self.protocol().goal(self.scenario(), self.engine())
    }

    /// True if the protocol reaches one decision, instead of serving requests.
    pub fn decides_once(&self) -> bool {
        self.goal().purpose.decides_once()
    }

    pub(crate) fn last_intervention_step(&self) -> u32 {
        self.scenario().last_intervention_step()
    }

    /// Returns the interventions up to the current step.
    pub(crate) fn past_interventions(&self) -> &[Intervention] {
        let all = &self.scenario().interventions;
        &all[..all.partition_point(|done| done.step <= self.current_step())]
    }

    /// Returns the identifiers of the nodes, if the protocol is an overlay. It is inlined so that
    /// engines without overlays omit the code that uses the result.
    #[inline(always)]
    pub(crate) fn id_space_in(&self, scenario: &Scenario) -> Option<IdSpace> {
        if !ID_SPACES.is_linked() {
            return None;
        }
        self.protocol().id_space(scenario.processes, &scenario.settings)
    }

    #[inline(always)]
    pub(crate) fn id_space(&self) -> Option<IdSpace> {
        self.id_space_in(self.scenario())
    }

    /// Returns the node and the key, if the action is a request with a valid key.
    pub(crate) fn requested_key(
        &self,
        space: &IdSpace,
        action: &Action,
    ) -> Option<(ProcessId, u32)> {
        let Action::Input(p, text) = action else { return None };
        let inputs = self.protocol().inputs(&self.scenario().settings);
        Some((*p, space.key(InputSpec::parse_key(inputs, text).ok()??.1)?))
    }
}

/// Returns the step numbers, up to `scenario.at`, of the actions that the user added to the
/// built-in scenario. At most the last `MAX_UNDO_GROUPS` are returned.
fn undoable_steps(protocol: &AnyProtocol, scenario: &Scenario) -> Vec<u32> {
    let original = built_in_of(protocol, scenario);
    let is_own = |done: &&Intervention| {
        let original = original.as_ref().map(|one| &one.scenario.interventions);
        done.step <= scenario.at && original.is_none_or(|original| !original.contains(done))
    };
    let own: Vec<u32> = scenario.interventions.iter().filter(is_own).map(|it| it.step).collect();
    own[own.len().saturating_sub(MAX_UNDO_GROUPS)..].to_vec()
}

impl Run {
    /// Takes up to `steps` steps and returns the number taken.
    pub fn step(&mut self, steps: u32) -> u32 {
        (0..steps.min(MAX_STEPS)).take_while(|_| self.advance()).count() as u32
    }

    /// Takes up to `steps` steps, stopping as soon as `until` is met. Returns true if it was met.
    pub fn run_until(&mut self, until: &StopCondition, steps: u32, language: Language) -> bool {
        (0..steps.min(MAX_STEPS))
            .map_while(|_| self.advance().then(|| self.is_stop_condition_met(until, language)))
            .any(|holds| holds)
    }

    /// Checks whether the user action in `text`, such as a crash, is possible at the current step.
    ///
    /// # Errors
    /// Returns the reason if it is not.
    pub fn check_action(&self, text: &str) -> Result<(), RunError> {
        self.tree.check_intervention(&text.parse()?)
    }

    /// Serializes the tree of branches for saving.
    pub fn serialize_branches(&self) -> String {
        SavedTree::serialize(&self.tree)
    }

    /// Goes to a step, simulating new steps if needed.
    pub fn seek(&mut self, step: u32) {
        self.tree.current_run_mut().seek(step);
    }

    pub fn current_step(&self) -> u32 {
        self.machine().step()
    }

    /// Returns a message if the run cannot continue past the current step because of a memory
    /// limit.
    pub fn memory_limit_warning(&self, language: Language) -> Option<String> {
        self.machine().describe_memory_limit(language)
    }

    /// Parses user actions, such as injected faults, in the syntax of scenario URLs and applies
    /// them at the current step.
    ///
    /// # Errors
    /// Returns the reason if one is not possible. The run is then unchanged.
    pub fn act(&mut self, text: &str) -> Result<(), RunError> {
        if let Some((interventions, end)) = parse_continuation(text) {
            return self.tree.continue_with(interventions, end);
        }
        self.apply_actions(&parse_actions(text)?)
    }

    /// Applies user actions, such as injected faults, one per step. A single undo reverts them all.
    ///
    /// # Errors
    /// Returns an error if one of them is not possible. The run is then unchanged.
    pub fn apply_actions(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.apply(actions, false)
    }

    /// Replaces the interventions after the current step by `actions`, one per step, and runs to the
    /// last. As in a link, an impossible action takes its step without an effect.
    ///
    /// # Errors
    /// Returns an error if a request is invalid or the run gets too long. The run is then unchanged.
    pub fn replace_future(&mut self, actions: Vec<Action>) -> Result<(), RunError> {
        let now = self.current_step();
        let end = now + actions.len() as u32;
        let planned = (now + 1..).zip(actions).map(|(step, action)| Intervention { step, action });
        self.tree.continue_with(planned.collect(), end)
    }

    /// Applies user actions like [`Self::act`], but keeps the later scripted
    /// interventions that remain possible.
    ///
    /// # Errors
    /// Returns the reason if an action is not possible. The run is then unchanged.
    pub fn intervene(&mut self, text: &str) -> Result<(), RunError> {
        self.apply(&parse_actions(text)?, !self.tree.is_manual())
    }

    /// Returns the script's interventions after the current step that `actions` do not override.
    pub(crate) fn later_script(&self, actions: &[Action]) -> Vec<Intervention> {
        let space = self.id_space();
        let has_key =
            |it: &&Action| space.as_ref().and_then(|ids| self.requested_key(ids, it)).is_some();
        let scripted = self.scenario().interventions.iter().map(|it| &it.action);
        let replaced: Vec<Action> = match actions.iter().any(|it| has_key(&it)) {
            true => scripted.filter(has_key).cloned().collect(),
            false => Vec::new(),
        };
        // The script must not deliver a message that the user has just held or delayed, nor replace
        // the user's lookup with its own.
        let is_overridden = |later: &Action| {
            let message = later.affected_message();
            message.is_some() && actions.iter().any(|now| now.affected_message() == message)
                || replaced.contains(later)
        };
        let later = self.scenario().interventions.iter().filter(|it| it.step > self.current_step());
        let scripted = later.filter(|it| self.script.contains(&it.action));
        scripted.filter(|it| !is_overridden(&it.action)).cloned().collect()
    }

    fn apply(&mut self, actions: &[Action], keeps_script: bool) -> Result<(), RunError> {
        self.remember_previous();
        let at = self.current_step();
        let later = if keeps_script { self.later_script(actions) } else { Vec::new() };
        self.tree.intervene_and_keep(actions, later)?;
        // The remembered configuration still precedes this step, which now belongs to a new branch.
        let branch = self.branch_id();
        self.previous = self.previous.take().filter(|earlier| earlier.step == at);
        self.previous.iter_mut().for_each(|earlier| earlier.branch = branch);
        Ok(())
    }

    /// Reverts the user's last change to the run.
    pub fn undo(&mut self) {
        self.tree.undo();
    }

    pub fn redo(&mut self) {
        self.tree.redo();
    }

    /// Opens another scenario of the same protocol as a new branch, at its step.
    ///
    /// # Errors
    /// Returns an error if the scenario contains an invalid request.
    pub fn fork(&mut self, scenario: Scenario) -> Result<(), RunError> {
        self.tree.fork(scenario)
    }

    /// Switches to another branch.
    ///
    /// # Errors
    /// Returns an error if there is no branch with this id.
    pub fn switch_to_branch(&mut self, id: u32) -> Result<(), RunError> {
        self.tree.switch_to(id)
    }

    /// Sets the user's note at the current step, truncated to fit in a scenario URL. An empty text
    /// removes the note.
    ///
    /// # Errors
    /// Returns an error if the run already has the maximum number of notes.
    pub fn set_note(&mut self, text: &str) -> Result<(), RunError> {
        let notes = &self.scenario().notes;
        let fits =
            notes.len() < MAX_NOTES || notes.contains_key(&self.current_step()) || text.is_empty();
        if !fits {
            return Err(RunError::TooManyNotes(MAX_NOTES));
        }
        self.tree.set_note(&link::truncate_note(text));
        Ok(())
    }

    /// Sets the figure. Its captions replace the notes.
    pub fn set_figure(&mut self, figure: Figure) {
        self.tree.set_figure(figure);
    }

    /// Returns the figure, with the notes as its captions.
    pub fn figure(&self) -> Figure {
        let Scenario { figure, notes, .. } = self.scenario();
        let captions =
            notes.iter().map(|(step, text)| StepNote { step: *step, text: text.clone() });
        Figure { captions: captions.collect(), ..figure.clone() }
    }

    /// Returns the events of steps `from..to` that have been simulated, at most 5,000.
    pub fn events(&self, from: u32, to: u32, language: Language) -> EventBatch {
        let log = self.log();
        let to = to.min(from.saturating_add(MAX_EVENTS));
        let mut events: Vec<EventView> =
            (from..to).map_while(|step| event_view(log, step, language)).collect();
        self.name_arrows(&mut events);
        self.names().apply(&mut events);
        if let Some(trace) = self.trace() {
            events.iter_mut().for_each(|event| {
                describe_trace_event(&trace, &self.scenario().figure, event, language)
            });
        }
        EventBatch { branch: self.branch_id(), from, events }
    }

    /// Returns each property's name and verdict at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, PropertyVerdict)> {
        let machine = self.machine();
        let mut verdicts = machine.verdicts(language);
        let names = self.names();
        verdicts.iter_mut().for_each(|it| names.apply(&mut it.why));
        machine.verdict_timelines().map(|(name, _)| name).zip(verdicts).collect()
    }

    /// Returns the clients' operations up to the current step, with steps as timestamps. Empty if
    /// there are no clients.
    pub fn history(&self) -> Vec<OperationView> {
        self.machine().state().operation_history()
    }

    /// Returns the first property to reach `status`, and the step at which it did. `None` if no
    /// property ever reached it.
    pub fn first_property_with_status(&self, status: VerdictStatus) -> Option<(&'static str, u32)> {
        let first = self.machine().verdict_timelines().filter_map(|(name, timeline)| {
            let (at, _) = timeline.iter().find(|(_, found)| *found == status)?;
            Some((name, *at))
        });
        first.min_by_key(|(_, at)| *at)
    }

    /// Returns a digest of the whole run up to the current step.
    pub fn digest(&self) -> u64 {
        self.engine().digest()
    }

    /// Returns the scenario link (the content of a shareable URL) that reopens this run at the
    /// current step.
    pub fn link(&self) -> Link {
        let machine = self.machine();
        let at = machine.step();
        let scenario = Scenario { at, ..self.scenario().clone() };
        let digest = |step| machine.log().digest(step);
        Link { scenario, checks: Link::steps_to_check(at).map(digest).collect() }
    }
}
