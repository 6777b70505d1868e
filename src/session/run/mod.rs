//! An open run of one protocol.

pub(crate) mod chosen;
pub(crate) mod cursor;
mod drawing;
mod event_counts;
mod exempt;
pub(crate) mod failure;
mod names;
mod requests;
mod texts;
pub(crate) mod timely;
pub(crate) mod trace;
mod until;

use super::link::{self, Link, MAX_NOTES};
use super::view::matrix::count_messages;
use super::{LoadError, TracePart, event_view};
use crate::chapters::ChapterCache;
use crate::link::saved::SavedTree;
use crate::outcome::OutcomeCache;
use crate::overlay::route::ChoiceCache;
use crate::run::requests::RequestCache;
use crate::script_view::Script;
use crate::switch::{Blame, Comparison};
use crate::view::phases::PhaseCache;
use crate::view::value_bands::BandCache;
use bivalent_engine::check::{PropertyVerdict, VerdictStatus};
use bivalent_engine::run::{
    InputError, Intervention, MAX_STEPS, Protocol, RunError, RunTree, Scenario,
};
use bivalent_engine::sim::{Action, Configuration, MessageId};
use bivalent_protocols::{AnyProcess, AnyProtocol, python};
use bivalent_wire::intervention::parse_continuation;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::pack;
use bivalent_wire::overlays::identifiers::{ADD_NODE, IDENTIFIERS};
use bivalent_wire::words::Language;
use bivalent_wire::{
    CLEAN_RUN, EventBatch, EventView, MessageMatrix, OperationView, StepNote, StopCondition,
};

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

/// An open run with its tree of branches. The page, the CLI and the tests all work through it.
pub struct OpenRun {
    pub(crate) tree: RunTree<AnyProtocol>,
    pub(crate) link_step: u32,
    pub(crate) previous: Option<PreviousState>,
    /// The parse or load error, if the scenario URL was damaged and only part of it was opened.
    pub(crate) damage: Option<LoadError>,
    pub(crate) script: Script,
    pub(crate) choices: ChoiceCache,
    pub(crate) outcomes: OutcomeCache,
    pub(crate) chapters: ChapterCache,
    pub(crate) bands: BandCache,
    pub(crate) requests: RequestCache,
    pub(crate) phases: PhaseCache,
    /// The diagrams or executions of the imported file, if it has several.
    pub(crate) parts: Vec<TracePart>,
    /// The result of the latest switch that restored a rule.
    pub(crate) comparison: Option<Comparison>,
    /// The latest failure that was replayed with the rules restored.
    pub(crate) blame: Option<Blame>,
    /// The lag at the edge of the stage, after the branch for which it was computed.
    pub(crate) known_edge_lag: Option<(u32, u32)>,
    /// The step that shows the outcome without further requests, after the branch of that outcome.
    pub(crate) known_result_step: Option<(u32, u32)>,
}

impl OpenRun {
    pub fn new(
        protocol: AnyProtocol,
        link: Link,
        damage: Option<LoadError>,
    ) -> Result<Self, InputError> {
        let checks: Vec<(u32, u16)> = link.checked_steps().collect();
        let link_step = link.scenario.at;
        let undo_steps = undoable_steps(&protocol, &link.scenario);
        let tree = RunTree::with_undo_history(protocol, link.scenario, checks, &undo_steps)?;
        let opened = tree.current_branch();
        let script = Script::new(&protocol, &opened.scenario, Some(opened.id));
        Ok(Self { damage, ..Self::of_tree(tree, link_step, script) }.with_whole_trace())
    }

    pub(crate) fn restored(protocol: AnyProtocol, kept: SavedTree) -> Result<Self, LoadError> {
        let current = kept.current;
        let step = kept.step;
        let mut tree = RunTree::from_branches(protocol, kept.branches, current)?;
        tree.set_authoring(kept.is_authoring);
        tree.current_run_mut().seek(step);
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
            choices: ChoiceCache::default(),
            chapters: ChapterCache::default(),
            outcomes: OutcomeCache::default(),
            bands: BandCache::default(),
            requests: RequestCache::default(),
            phases: PhaseCache::default(),
            parts: Vec::new(),
            comparison: None,
            blame: None,
            known_edge_lag: None,
            known_result_step: None,
        }
    }

    /// Takes one step and remembers the configuration before it. Returns false if no step is
    /// possible.
    fn advance(&mut self) -> bool {
        self.remember_previous();
        self.tree.current_run_mut().advance()
    }

    pub(crate) fn remember_previous(&mut self) {
        let branch = self.tree.current_branch().id;
        let machine = self.tree.current_run();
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
}

/// Parses actions that are separated by semicolons.
pub(crate) fn parse_actions(text: &str) -> Result<Vec<Action>, RunError> {
    Ok(text.split(';').map(str::parse).collect::<Result<_, _>>()?)
}

/// Returns the step numbers, up to `scenario.at`, of the actions that the user added to the
/// built-in scenario. At most the last `MAX_UNDO_GROUPS` are returned.
fn undoable_steps(protocol: &AnyProtocol, scenario: &Scenario) -> Vec<u32> {
    let built_in = |name: &str| protocol.scenarios().into_iter().find(|one| one.name == name);
    let original = scenario.name.as_deref().and_then(built_in);
    let is_own = |done: &&Intervention| {
        let original = original.as_ref().map(|one| &one.scenario.interventions);
        done.step <= scenario.at && original.is_none_or(|original| !original.contains(done))
    };
    let own: Vec<u32> = scenario.interventions.iter().filter(is_own).map(|it| it.step).collect();
    own[own.len().saturating_sub(MAX_UNDO_GROUPS)..].to_vec()
}

impl OpenRun {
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

    /// Moves the delivery of a message to another step.
    ///
    /// # Errors
    /// Returns the reason if that is not possible. The run is then unchanged.
    pub fn reschedule_delivery(&mut self, message: &str, step: u32) -> Result<(), RunError> {
        let id = MessageId::parse(message);
        let id = id.ok_or_else(|| RunError::NotAMessage(message.chars().take(40).collect()))?;
        match self.trace() {
            Some(trace) => self.move_arrival(&trace, id, step),
            None => self.edit_drawing(|tree| tree.reschedule_delivery(id, step).map(|()| Some(id))),
        }
    }

    /// Makes one process send a message to another, given as `(from, to)`. In a hand-drawn diagram
    /// it is sent at step `sent` and delivered at step `arrival`.
    ///
    /// # Errors
    /// Returns the reason if that is not possible. The run is then unchanged.
    pub fn send_message(
        &mut self,
        link: (u32, u32),
        sent: u32,
        arrival: u32,
    ) -> Result<(), RunError> {
        self.edit_drawing(|tree| tree.send_message(link, sent, arrival))
    }

    /// Sets a parameter of the scenario, which restarts the run as a new branch.
    ///
    /// # Errors
    /// Returns an error that names the parameter and its allowed values. The run is then unchanged.
    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        match self.id_space() {
            _ if parameter == CLEAN_RUN => self.start_clean_run(value),
            Some(space) if parameter == ADD_NODE => self.add_node(&space, value),
            Some(_) if parameter == IDENTIFIERS => self.set_identifiers(value),
            Some(space) => self.set_overlay_parameter(space, parameter, value),
            None if self.trace().is_some() => self.set_trace_parameter(parameter, value),
            None => self.tree.set_parameter(parameter, value),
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

    /// Returns the message counts between each pair of processes, up to the current step.
    pub fn message_matrix(&self, language: Language) -> MessageMatrix {
        count_messages(self.tree.current_run(), language)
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
        self.tree.current_run().step()
    }

    /// Returns a message if the run cannot continue past the current step because of a memory
    /// limit.
    pub fn memory_limit_warning(&self, language: Language) -> Option<String> {
        self.tree.current_run().describe_memory_limit(language)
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
        let branch = self.tree.current_branch().id;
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
        let log = self.tree.current_run().log();
        let to = to.min(from.saturating_add(MAX_EVENTS));
        let mut events: Vec<EventView> =
            (from..to).map_while(|step| event_view(log, step, language)).collect();
        self.name_arrows(&mut events);
        self.names().apply(&mut events);
        if let Some(trace) = self.trace() {
            events.iter_mut().for_each(|event| self.describe_trace_event(&trace, event, language));
        }
        EventBatch { branch: self.tree.current_branch().id, from, events }
    }

    /// Returns each property's name and verdict at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, PropertyVerdict)> {
        let machine = self.tree.current_run();
        let mut verdicts = machine.verdicts(language);
        let names = self.names();
        verdicts.iter_mut().for_each(|it| names.apply(&mut it.why));
        machine.verdict_timelines().map(|(name, _)| name).zip(verdicts).collect()
    }

    /// Returns the clients' operations up to the current step, with steps as timestamps. Empty if
    /// there are no clients.
    pub fn history(&self) -> Vec<OperationView> {
        self.tree.current_run().operation_history()
    }

    /// Returns the first property to reach `status`, and the step at which it did. `None` if no
    /// property ever reached it.
    pub fn first_property_with_status(&self, status: VerdictStatus) -> Option<(&'static str, u32)> {
        let first = self.tree.current_run().verdict_timelines().filter_map(|(name, timeline)| {
            let (at, _) = timeline.iter().find(|(_, found)| *found == status)?;
            Some((name, *at))
        });
        first.min_by_key(|(_, at)| *at)
    }

    /// Returns a digest of the whole run up to the current step.
    pub fn digest(&self) -> u64 {
        self.tree.current_run().engine().digest()
    }

    /// Returns the scenario link (the content of a shareable URL) that reopens this run at the
    /// current step.
    pub fn link(&self) -> Link {
        let machine = self.tree.current_run();
        let at = machine.step();
        let scenario = Scenario { at, ..self.scenario().clone() };
        let digest = |step| machine.log().digest(step);
        Link { scenario, checks: Link::steps_to_check(at).map(digest).collect() }
    }
}
