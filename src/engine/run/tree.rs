//! The tree of runs: branches, undo and redo.

use super::authored::remove_outdated_words;
use super::identifiers::IdSpace;
use super::manual::{ManualRun, is_faultless, sends_on_request};
use super::protocol::{InputError, Protocol};
use super::scenario::{MAX_INTERVENTIONS, Scenario, ScenarioError};
use super::time_machine::{MAX_STEPS, TimeMachine};
use crate::sim::{Action, Event, InterventionRefusal, MessageId, Process, ProcessId};
use bivalent_wire::ShownClocks;
use bivalent_wire::intervention::{Intervention, InterventionError};
use bivalent_wire::link::figure::Figure;
use std::collections::BTreeMap;
use std::fmt;

/// The maximum number of branches. The oldest one that is neither shown nor an ancestor is dropped first.
const MAX_BRANCHES: usize = 500;

/// An error from an operation on a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunError {
    /// The text is not a valid injected fault or other user action.
    #[error(transparent)]
    Text(#[from] InterventionError),
    /// The text is not a request that a process accepts.
    #[error(transparent)]
    Input(#[from] InputError),
    /// The action is not possible at this step.
    #[error(transparent)]
    Refused(#[from] InterventionRefusal),
    /// An invalid scenario.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// Not a message ID.
    #[error("`{0}` is not a message; expected a name such as 2-4")]
    NotAMessage(String),
    /// A message cannot arrive before it was sent.
    #[error("the message is sent in step {sent} and cannot arrive before step {}", sent + 1)]
    BeforeSent {
        message: MessageId,
        /// The step that sends it.
        sent: u32,
    },
    /// The delivery would violate the FIFO order of a link.
    #[error("links are FIFO here, and the message would be reordered with another")]
    Overtakes {
        message: MessageId,
        /// The message on the same network link with which it would change order.
        other: MessageId,
    },
    /// The run has its maximum length.
    #[error("a run has at most {MAX_STEPS} steps; go back to intervene")]
    TooLong,
    /// The run has reached a memory limit.
    #[error("the run has reached its memory limit; go back to intervene")]
    MemoryLimit,
    /// The run already has the maximum number of injected faults and other user actions.
    #[error("a run has at most {MAX_INTERVENTIONS} interventions; go back to intervene")]
    TooMuch,
    #[error("a run has at most {0} notes; remove one")]
    TooManyNotes(usize),
    /// There is no such branch.
    #[error("there is no branch {0}")]
    NoSuchBranch(u32),
}

/// The change by which a branch forked from its parent. As text it is the user action, or `n=4` for
/// a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchCause {
    /// The first branch, or one that only leaves out later interventions of its parent.
    None,
    /// An injected fault or other user action, as written in URLs.
    Intervention(String),
    /// A changed parameter, which restarts the run from step 0.
    Set {
        /// The parameter's name in URLs.
        parameter: String,
        value: String,
    },
}

impl fmt::Display for BranchCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BranchCause::None => Ok(()),
            BranchCause::Intervention(act) => write!(f, "{act}"),
            BranchCause::Set { parameter, value } => write!(f, "{parameter}={value}"),
        }
    }
}

impl BranchCause {
    pub fn parse(text: &str) -> Self {
        match text.split_once('=') {
            Some((parameter, value)) => {
                BranchCause::Set { parameter: parameter.to_owned(), value: value.to_owned() }
            }
            None if text.is_empty() => BranchCause::None,
            None => BranchCause::Intervention(text.to_owned()),
        }
    }
}

/// A branch of a [`RunTree`]: one run, and where it forked from its parent.
#[derive(Clone, Debug)]
pub struct Branch {
    /// The branch's ID, which is never reused.
    pub id: u32,
    /// The ID of the parent branch, if there is one.
    pub parent: Option<u32>,
    /// The step at which the branch forked from its parent.
    pub at: u32,
    /// The change that created the branch.
    pub cause: BranchCause,
    /// The branch's scenario, including its user actions.
    pub scenario: Scenario,
    /// The number of the branch's steps that have been computed.
    pub known_steps: u32,
    /// The expected (step, digest) pairs from the URL that was opened, for the steps that the
    /// branch shares with that URL's run.
    pub checks: Vec<(u32, u16)>,
}

impl Branch {
    /// Replays the branch to its last known step.
    ///
    /// # Errors
    ///
    /// Returns an error if the scenario contains an invalid request to a process.
    pub fn replay<P: Protocol>(&self, protocol: P) -> Result<TimeMachine<P>, InputError> {
        let mut machine = TimeMachine::new(protocol, &self.scenario)?;
        machine.add_check_digests(self.checks.iter().copied());
        machine.seek(self.known_steps);
        Ok(machine)
    }
}

/// A position in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TreePosition {
    branch: u32,
    step: u32,
}

/// An undo entry: a position, and the note there if that was changed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct UndoEntry {
    position: TreePosition,
    note: Option<String>,
}

/// The tree of all runs that branched off one scenario, with the current branch and the undo
/// history.
pub struct RunTree<P: Protocol> {
    branches: Vec<Branch>,
    current: u32,
    next_id: u32,
    machine: TimeMachine<P>,
    undo: Vec<UndoEntry>,
    redo: Vec<UndoEntry>,
    /// True once the user has written a title, a description or a caption. An author who is still
    /// changing the run keeps them.
    is_authoring: bool,
}

impl<P: Protocol> RunTree<P> {
    /// Creates a tree with one branch, at step 0. Its run is compared with the digests in `checks`.
    ///
    /// # Errors
    ///
    /// Returns an error if the scenario contains an invalid request to a process.
    pub fn new(
        protocol: P,
        scenario: Scenario,
        checks: Vec<(u32, u16)>,
    ) -> Result<Self, InputError> {
        Self::with_undo_history(protocol, scenario, checks, &[])
    }

    /// Creates a tree in which the scenario's user actions at `undo_steps` can be undone.
    ///
    /// # Errors
    ///
    /// Returns an error if the scenario contains an invalid request to a process.
    pub fn with_undo_history(
        protocol: P,
        scenario: Scenario,
        checks: Vec<(u32, u16)>,
        undo_steps: &[u32],
    ) -> Result<Self, InputError> {
        let mut branches: Vec<Branch> = Vec::new();
        let mut at = 0;
        let mut cause = BranchCause::None;
        let is_undoable = |done: &&Intervention| undo_steps.contains(&done.step);
        for done in scenario.interventions.iter().filter(is_undoable) {
            let known_steps = done.step - 1;
            let (id, parent) = next_in_chain(&branches);
            let (scenario, checks) = truncated(&scenario, &checks, known_steps);
            branches.push(Branch { id, parent, at, cause, scenario, known_steps, checks });
            (at, cause) = (known_steps, BranchCause::Intervention(done.action.to_string()));
        }
        let (id, parent) = next_in_chain(&branches);
        branches.push(Branch { id, parent, at, cause, scenario, known_steps: 0, checks });
        Self::from_branches(protocol, branches, id)
    }

    /// Restores a tree from its branches, with branch `current` at its last known step. The
    /// interventions that led there can be undone.
    ///
    /// # Errors
    ///
    /// Returns an error if a scenario contains an invalid request to a process.
    ///
    /// # Panics
    ///
    /// Panics if `current` is not among the branches.
    pub fn from_branches(
        protocol: P,
        branches: Vec<Branch>,
        current: u32,
    ) -> Result<Self, InputError> {
        let shown = branches.iter().find(|branch| branch.id == current);
        let machine = shown.expect("the branch that is shown is among them").replay(protocol)?;
        let next_id = branches.iter().map(|branch| branch.id + 1).max().unwrap_or_default();
        let undo = undo_history(&branches, current);
        let redo = Vec::new();
        Ok(Self { branches, current, next_id, machine, undo, redo, is_authoring: false })
    }

    pub fn protocol(&self) -> &P {
        self.machine.protocol()
    }

    /// The run of the current branch.
    pub fn current_run(&self) -> &TimeMachine<P> {
        &self.machine
    }

    /// The run of the current branch, for stepping and seeking.
    pub fn current_run_mut(&mut self) -> &mut TimeMachine<P> {
        &mut self.machine
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the branches that are distinct runs: those with steps that no child shares, and those
    /// that [`Self::fork`] has left. The others only mark where the user acted at the last step.
    pub fn distinct_branches(&self) -> impl Iterator<Item = &Branch> {
        self.branches.iter().filter(|branch| {
            let children = self.branches.iter().filter(|b| b.parent == Some(branch.id));
            let is_forked = children.clone().any(|it| it.at == 0 && it.cause == BranchCause::None);
            let last_left = children.map(|child| child.at).max();
            branch.id == self.current
                || is_forked
                || last_left.is_none_or(|at| self.known_steps(branch) > at)
        })
    }

    /// Returns the current branch.
    ///
    /// # Panics
    ///
    /// Never: the current branch is never pruned.
    pub fn current_branch(&self) -> &Branch {
        let shown = self.branches.iter().find(|branch| branch.id == self.current);
        shown.expect("the branch that is shown is kept")
    }

    /// Returns the number of a branch's steps that have been computed.
    pub fn known_steps(&self, branch: &Branch) -> u32 {
        if branch.id == self.current { self.machine.log().last_step() } else { branch.known_steps }
    }

    /// Parses an injected fault or other user action for this protocol.
    pub fn parse_action(&self, text: &str) -> Option<Action<<P::Process as Process>::Input>> {
        text.parse::<Action>().ok()?.try_map_input(|input| self.protocol().parse_input(&input)).ok()
    }

    /// Checks that an injected fault or other user action is possible at the current step.
    ///
    /// # Errors
    ///
    /// Returns the reason if it is not possible.
    pub fn check_intervention(&self, action: &Action) -> Result<(), RunError> {
        let typed = action.clone().try_map_input(|input| self.protocol().parse_input(&input))?;
        self.check_not_recorded()?;
        self.machine.engine().check_action(&typed)?;
        Ok(())
    }

    fn check_not_recorded(&self) -> Result<(), InterventionRefusal> {
        if self.machine.is_recorded() { Err(InterventionRefusal::Recorded) } else { Ok(()) }
    }

    /// Applies injected faults or other user actions, one per step. Each starts a new branch, and
    /// all are undone together.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if one of them is not possible.
    pub fn intervene(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.undo_group(|tree| actions.iter().try_for_each(|action| tree.branch_with(action)))
    }

    /// Applies actions like [`Self::intervene`], but keeps the `later` interventions,
    /// unless they become impossible. One whose step is taken moves to the next step.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if one of `actions` is not possible.
    pub fn intervene_and_keep(
        &mut self,
        actions: &[Action],
        later: Vec<Intervention>,
    ) -> Result<(), RunError> {
        self.undo_group(|tree| {
            actions.iter().try_for_each(|action| tree.branch_with(action))?;
            if later.is_empty() {
                return Ok(());
            }
            let now = tree.machine.step();
            let mut scenario = tree.current_branch().scenario.clone();
            let mut previous = now;
            for Intervention { step, action } in later {
                previous = step.max(previous + 1);
                if previous <= MAX_STEPS && scenario.interventions.len() < MAX_INTERVENTIONS {
                    scenario.interventions.push(Intervention { step: previous, action });
                }
            }
            let scenario = without_refused(tree.protocol(), scenario, now)?;
            tree.machine.replace_plan(&scenario.interventions)?;
            // The new branch is the last one.
            if let Some(branch) = tree.branches.last_mut() {
                branch.scenario = scenario;
            }
            Ok(())
        })
    }

    /// Replaces the interventions after the current step, in a new branch, and runs to step `end`.
    /// As in a link, an impossible intervention takes its step without an effect.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if a request is invalid or the run gets too long.
    pub fn continue_with(
        &mut self,
        interventions: Vec<Intervention>,
        end: u32,
    ) -> Result<(), RunError> {
        self.check_not_recorded()?;
        let (at, now) = (self.machine.step(), self.current_branch());
        let (mut scenario, checks) = truncated(&now.scenario, &now.checks, at);
        if end > MAX_STEPS {
            return Err(RunError::TooLong);
        }
        if scenario.interventions.len() + interventions.len() > MAX_INTERVENTIONS {
            return Err(RunError::TooMuch);
        }
        let cause = interventions
            .first()
            .map_or(BranchCause::None, |it| BranchCause::Intervention(it.action.to_string()));
        for Intervention { step, action } in interventions {
            action.clone().try_map_input(|input| self.protocol().parse_input(&input))?;
            if (at + 1..=end).contains(&step) {
                scenario.intervene(step, action);
            }
        }
        self.undo_group(|tree| {
            if scenario.interventions != tree.current_branch().scenario.interventions {
                tree.save_known_steps();
                tree.machine.discard_future();
                tree.machine.replace_plan(&scenario.interventions)?;
                tree.branch_off(at, cause, scenario, checks);
            }
            tree.machine.seek(end);
            Ok(())
        })
    }

    /// Switches to a new branch with another scenario, at `step`. Undo returns to the current step.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if a request is invalid or the run gets too long.
    pub fn branch_to(
        &mut self,
        scenario: Scenario,
        cause: BranchCause,
        step: u32,
    ) -> Result<(), RunError> {
        if scenario.interventions.len() > MAX_INTERVENTIONS {
            return Err(RunError::TooMuch);
        }
        let now = self.current_branch();
        let shared = now.scenario.parts_from(&scenario).unwrap_or(step).saturating_sub(1);
        let (_, checks) = truncated(&now.scenario, &now.checks, shared);
        let mut machine = TimeMachine::new(self.protocol().clone(), &scenario)?;
        machine.add_check_digests(checks.iter().copied());
        machine.seek(step);
        self.push_undo(self.here());
        // A branch forks at a step that its parent knows.
        self.machine.seek(shared);
        self.save_known_steps();
        self.branch_off(shared, cause, scenario, checks);
        self.machine = machine;
        Ok(())
    }

    /// Returns the current branch and its ancestors, the latest first.
    pub fn ancestry(&self) -> impl Iterator<Item = &Branch> {
        // A parent precedes its children, so one pass finds them all.
        let mut older = self.branches.iter().rev();
        std::iter::successors(Some(self.current_branch()), move |child| {
            older.find(|branch| Some(branch.id) == child.parent)
        })
    }

    /// Runs a transaction that is one undo entry. Rolls back if it fails.
    fn undo_group(
        &mut self,
        act: impl FnOnce(&mut Self) -> Result<(), RunError>,
    ) -> Result<(), RunError> {
        let here = self.here();
        let next_id = self.next_id;
        let done = act(self);
        match done {
            Ok(()) => self.push_undo(here),
            Err(_) => {
                self.go(here);
                self.branches.retain(|branch| branch.id < next_id);
            }
        }
        done
    }

    /// Moves the arrival of a message to `step`, in a new branch. Earlier steps are unchanged. To
    /// arrive later, the message is held at its old step and delivered at the new one. In a manual
    /// run, all other events keep their order instead.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if that is not possible.
    pub fn reschedule_delivery(&mut self, message: MessageId, step: u32) -> Result<(), RunError> {
        let log = self.machine.log();
        let sent = log.send_step(message).ok_or(InterventionRefusal::NoSuchMessage(message))?;
        if step <= sent {
            return Err(RunError::BeforeSent { message, sent });
        }
        let arrival = log.arrival_step(message);
        if arrival == Some(step) {
            return Ok(());
        }
        if let Some(mut drawing) = self.manual_run() {
            drawing.move_arrival(message, step);
            return self.branch_with_manual_run(drawing, &Action::Deliver(message));
        }
        self.check_fifo(message, step)?;
        self.undo_group(|tree| tree.move_arrival(message, arrival, step))
    }

    /// True for a run that the user draws by hand: it has no faults, and no event happens by itself.
    pub fn is_manual(&self) -> bool {
        is_faultless(&self.current_branch().scenario) && self.is_manual_so_far()
    }

    /// True if [`RunTree::send_message`] can insert a message anywhere. The run may have faults.
    pub fn can_be_drawn_in(&self) -> bool {
        sends_on_request(self.protocol()) && self.is_manual_so_far()
    }

    fn is_manual_so_far(&self) -> bool {
        ManualRun::from_run(&self.machine, &self.current_branch().scenario, self.machine.step())
            .is_some()
    }

    /// Returns the whole run as a manual run, if it is one.
    fn manual_run(&mut self) -> Option<ManualRun> {
        let here = self.machine.step();
        let scenario = &self.current_branch().scenario;
        let last = scenario.interventions.last().map_or(0, |last| last.step);
        self.machine.seek(last.max(self.machine.log().last_step()));
        let last = self.machine.log().last_step();
        let drawing = ManualRun::from_run(&self.machine, &self.current_branch().scenario, last);
        self.machine.seek(here);
        drawing
    }

    /// Makes `from` send a message to `to`. In a manual run it is sent as step `sent` and arrives
    /// as step `arrival`, all other events keep their order, and its name is returned. In other
    /// runs it is sent now and arrives when it is due.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if the protocol or the process does not accept the
    /// request.
    pub fn send_message(
        &mut self,
        (from, to): (u32, u32),
        sent: u32,
        arrival: u32,
    ) -> Result<Option<MessageId>, RunError> {
        let request = Action::Input(ProcessId(from), format!("send.{to}"));
        let Some(mut drawing) = self.manual_run() else {
            return self.intervene(&[request]).map(|()| None);
        };

        // The sender would ignore the request, but the drawing would count a message.
        let (process, processes) = (ProcessId(to), self.current_branch().scenario.processes);
        if to >= processes {
            return Err(InterventionRefusal::NoSuchProcess { process, processes }.into());
        }

        if from == to && self.protocol().parse_input("event").is_ok() {
            let event = Action::Input(ProcessId(from), "event".to_owned());
            drawing.insert_event(event.clone(), sent);
            return self.branch_with_manual_run(drawing, &event).map(|()| None);
        }

        let message = drawing.insert_message(ProcessId(from), request.clone(), sent, arrival);
        self.branch_with_manual_run(drawing, &request)?;
        Ok(Some(message))
    }

    /// Drops a message. In a manual run the drop replaces its arrival, and all other events keep
    /// their order. In other runs it is dropped now.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if there is no such message to drop.
    pub fn drop_message(&mut self, message: MessageId) -> Result<(), RunError> {
        let action = Action::Drop(message);
        let Some(mut drawing) = self.manual_run() else { return self.intervene(&[action]) };
        drawing.drop_message(message);
        self.branch_with_manual_run(drawing, &action)
    }

    /// Switches to a new branch with an edited manual run, at its last step.
    fn branch_with_manual_run(
        &mut self,
        drawing: ManualRun,
        intervention: &Action,
    ) -> Result<(), RunError> {
        let now = self.current_branch();
        let (scenario, machine) = drawing.play(self.protocol(), &now.scenario)?;
        // An arrival that was due differs from a chosen one in its time, and so in its digest.
        let same = now.scenario.parts_from(&scenario).map_or(machine.step(), |step| step - 1);
        let (_, checks) = truncated(&now.scenario, &now.checks, same);

        self.push_undo(self.here());
        self.save_known_steps();
        self.branch_off(
            same,
            BranchCause::Intervention(intervention.to_string()),
            scenario,
            checks,
        );
        self.machine = machine;
        Ok(())
    }

    fn move_arrival(
        &mut self,
        message: MessageId,
        arrival: Option<u32>,
        step: u32,
    ) -> Result<(), RunError> {
        if let Some(arrival) = arrival.filter(|arrival| *arrival < step) {
            self.machine.seek(arrival - 1);
            self.branch_with(&Action::Hold(message))?;
        }
        self.machine.seek(step - 1);
        self.branch_with(&Action::Deliver(message))
    }

    /// Checks that links stay FIFO if `message` arrives as step `step`.
    fn check_fifo(&self, message: MessageId, step: u32) -> Result<(), RunError> {
        if !self.machine.engine().network().fifo {
            return Ok(());
        }
        let log = self.machine.log();
        let receiver = log.receiver(message);
        let same_link = |other: MessageId, to| other.from == message.from && Some(to) == receiver;
        for (other, _, arrival) in log.arrivals().filter(|(id, to, _)| same_link(*id, *to)) {
            let is_before = arrival < step;
            if other.nth != message.nth && is_before != (other.nth < message.nth) {
                return Err(RunError::Overtakes { message, other });
            }
        }
        Ok(())
    }

    /// Restarts the run in a new branch with another value of a parameter. User actions that become
    /// impossible are removed. The choice of displayed clocks is an exception: it changes in all
    /// branches, without a restart.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the allowed values, and changes nothing, if the value is
    /// invalid.
    pub fn set_parameter(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        self.set_parameters(&[], parameter, value)
    }

    /// Sets the parameters in `others`, and then one like [`Self::set_parameter`], in one branch.
    ///
    /// # Errors
    ///
    /// Returns an error, and changes nothing, if a value is invalid.
    pub fn set_parameters(
        &mut self,
        others: &[(&str, &str)],
        parameter: &str,
        value: &str,
    ) -> Result<(), RunError> {
        let mut scenario = self.current_branch().scenario.clone();
        for (name, value) in others {
            scenario.set(name, value)?;
        }
        scenario.set(parameter, value)?;
        if parameter == ShownClocks::FIELD {
            let changes_monitors =
                scenario.clocks.hybrid != self.current_branch().scenario.clocks.hybrid;
            // Timestamps are derived from the run, so the setting applies to every branch.
            self.branches.iter_mut().for_each(|branch| branch.scenario.clocks = scenario.clocks);
            if changes_monitors {
                let step = self.machine.step();
                self.save_known_steps();
                self.machine = self.current_branch().replay(self.protocol().clone())?;
                self.machine.seek(step);
            }
            return Ok(());
        }
        for (name, value) in self.protocol().implied_settings(parameter, value) {
            scenario.set(name, value)?;
        }
        let given: Vec<&str> = others.iter().map(|other| other.0).chain([parameter]).collect();
        self.protocol().settle(&mut scenario, &given).map_err(ScenarioError::from)?;
        let [old, new] = [&self.current_branch().scenario, &scenario]
            .map(|it| self.protocol().id_space(it.processes, &it.settings));
        // Interventions name nodes by number, so they mean something else on another ring.
        if let Some((old, new)) = old.zip(new)
            && (parameter == IdSpace::IDS.name || new.renames(&old))
        {
            (scenario.name, scenario.interventions) = (None, Vec::new());
            scenario.clear_words();
        }
        scenario.at = 0;
        let scenario = without_refused(self.protocol(), scenario, 0)?;
        let machine = TimeMachine::new(self.protocol().clone(), &scenario)?;
        self.push_undo(self.here());
        self.save_known_steps();
        let departure =
            BranchCause::Set { parameter: parameter.to_owned(), value: value.to_owned() };
        self.branch_off(0, departure, scenario, Vec::new());
        self.machine = machine;
        Ok(())
    }

    /// Starts a branch with a user action at the current step.
    fn branch_with(&mut self, action: &Action) -> Result<(), RunError> {
        self.check_intervention(action)?;
        let at = self.machine.step();
        if at >= MAX_STEPS {
            return Err(RunError::TooLong);
        }
        if self.machine.engine().memory_overrun().is_some() {
            return Err(RunError::MemoryLimit);
        }
        let typed = action.clone().try_map_input(|input| self.protocol().parse_input(&input))?;
        let now = self.current_branch();
        let (mut scenario, checks) = truncated(&now.scenario, &now.checks, at);
        if scenario.interventions.len() >= MAX_INTERVENTIONS {
            return Err(RunError::TooMuch);
        }
        scenario.intervene(at + 1, action.clone());
        self.save_known_steps();
        self.branch_off(at, BranchCause::Intervention(action.to_string()), scenario, checks);
        self.machine.replace_future_with(typed);
        self.machine.advance();
        Ok(())
    }

    /// Adds a changed copy of the current branch as its child, and makes that current.
    fn branch_off(
        &mut self,
        at: u32,
        cause: BranchCause,
        mut scenario: Scenario,
        checks: Vec<(u32, u16)>,
    ) {
        let parent = self.current_branch();
        scenario.figure.title.clone_from(&parent.scenario.figure.title);
        scenario.figure.about.clone_from(&parent.scenario.figure.about);
        if !self.is_authoring {
            let length = parent.known_steps.max(parent.scenario.at);
            remove_outdated_words(self.protocol(), &parent.scenario, length, &mut scenario);
        }
        self.add_child(at, cause, scenario, checks);
    }

    /// Adds a child of the current branch and makes it current.
    fn add_child(
        &mut self,
        at: u32,
        cause: BranchCause,
        scenario: Scenario,
        checks: Vec<(u32, u16)>,
    ) {
        let id = self.next_id;
        let parent = Some(self.current);
        self.next_id += 1;
        self.branches.push(Branch { id, parent, at, cause, scenario, known_steps: at, checks });
        self.current = id;
        self.prune();
    }

    /// Saves the known length of the current branch before switching to another.
    fn save_known_steps(&mut self) {
        let current = self.current;
        let known = self.machine.log().last_step();
        if let Some(branch) = self.branches.iter_mut().find(|branch| branch.id == current) {
            branch.known_steps = known;
        }
    }

    fn prune(&mut self) {
        while self.branches.len() > MAX_BRANCHES {
            let has_child = |id| self.branches.iter().any(|b| b.parent == Some(id));
            let leaf = |b: &&Branch| b.id != self.current && !has_child(b.id);
            let Some(oldest) = self.branches.iter().find(leaf).map(|b| b.id) else { return };
            self.branches.retain(|b| b.id != oldest);
            self.undo.retain(|before| before.position.branch != oldest);
            self.redo.retain(|before| before.position.branch != oldest);
        }
    }

    /// Starts a branch with another scenario of the same protocol, and goes to its step.
    ///
    /// # Errors
    ///
    /// Returns an error, and changes nothing, if the scenario contains an invalid request.
    pub fn fork(&mut self, scenario: Scenario) -> Result<(), RunError> {
        let mut machine = TimeMachine::new(self.protocol().clone(), &scenario)?;
        machine.seek(scenario.at);
        self.push_undo(self.here());
        self.save_known_steps();
        self.add_child(0, BranchCause::None, scenario, Vec::new());
        self.machine = machine;
        Ok(())
    }

    /// Switches to another branch, at its last known step.
    ///
    /// # Errors
    ///
    /// Returns an error if there is no such branch.
    pub fn switch_to(&mut self, id: u32) -> Result<(), RunError> {
        let Some(branch) = self.branches.iter().find(|branch| branch.id == id) else {
            return Err(RunError::NoSuchBranch(id));
        };
        let step = branch.known_steps;
        self.push_undo(self.here());
        self.go(TreePosition { branch: id, step });
        Ok(())
    }

    /// True if there is a change to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    /// True if there is a change to redo.
    pub fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    /// Undoes the last change. The branch that it created stays in the tree.
    pub fn undo(&mut self) {
        if let Some(before) = self.undo.pop() {
            let now = self.return_to(before);
            self.redo.push(now);
        }
    }

    /// Redoes the last undone change.
    pub fn redo(&mut self) {
        if let Some(before) = self.redo.pop() {
            let now = self.return_to(before);
            self.undo.push(now);
        }
    }

    /// Restores an undo entry, and returns the one that reverses it.
    fn return_to(&mut self, before: UndoEntry) -> UndoEntry {
        let Some(note) = before.note else {
            let now = UndoEntry { position: self.here(), note: None };
            self.go(before.position);
            return now;
        };
        self.go(before.position);
        let note = Some(self.replace_note(&note));
        UndoEntry { position: before.position, note }
    }

    fn here(&self) -> TreePosition {
        TreePosition { branch: self.current, step: self.machine.step() }
    }

    /// Adds an undo entry for `position`.
    fn push_undo(&mut self, position: TreePosition) {
        self.undo.push(UndoEntry { position, note: None });
        self.redo.clear();
    }

    fn go(&mut self, TreePosition { branch, step }: TreePosition) {
        if branch != self.current
            && let Some(target) = self.branches.iter().find(|b| b.id == branch)
            && let Ok(machine) = target.replay(self.protocol().clone())
        {
            self.save_known_steps();
            self.current = branch;
            self.machine = machine;
        }
        self.machine.seek(step);
    }

    /// Sets the figure of every branch. Its captions replace the notes of the current branch. Other
    /// branches keep their title and description unless it changes those.
    pub fn set_figure(&mut self, mut figure: Figure) {
        let captions = std::mem::take(&mut figure.captions);
        let notes: BTreeMap<_, _> = captions.into_iter().map(|it| (it.step, it.text)).collect();
        let now = &self.current_branch().scenario;
        let has_new_heading = figure.title != now.figure.title || figure.about != now.figure.about;
        self.is_authoring |= has_new_heading || notes != now.notes;

        for branch in &mut self.branches {
            let old = std::mem::replace(&mut branch.scenario.figure, figure.clone());
            if !has_new_heading {
                (branch.scenario.figure.title, branch.scenario.figure.about) =
                    (old.title, old.about);
            }
            if branch.id == self.current {
                branch.scenario.notes.clone_from(&notes);
            } else {
                branch.scenario.figure.points = old.points;
            }
        }
    }

    /// True if the user has written a title, a description or a caption, which changes to the run
    /// then keep.
    pub fn is_authoring(&self) -> bool {
        self.is_authoring
    }

    pub fn set_authoring(&mut self, is_authoring: bool) {
        self.is_authoring = is_authoring;
    }

    /// Sets the note at the current step. An empty text removes it.
    pub fn set_note(&mut self, text: &str) {
        self.is_authoring = true;
        let before = self.replace_note(text);
        self.undo.push(UndoEntry { position: self.here(), note: Some(before) });
        self.redo.clear();
    }

    /// Sets the note at the current step, and returns the old one.
    fn replace_note(&mut self, text: &str) -> String {
        let step = self.machine.step();
        let current = self.current;
        let Some(branch) = self.branches.iter_mut().find(|branch| branch.id == current) else {
            return String::new();
        };
        let notes = &mut branch.scenario.notes;
        let before = match text.is_empty() {
            true => notes.remove(&step),
            false => notes.insert(step, text.to_owned()),
        };
        before.unwrap_or_default()
    }
}

/// Returns the ID and parent of the next branch in a linear chain.
fn next_in_chain(line: &[Branch]) -> (u32, Option<u32>) {
    let id = line.len() as u32;
    (id, id.checked_sub(1))
}

/// Returns a scenario and its expected digests, both cut off after `step`.
fn truncated(scenario: &Scenario, checks: &[(u32, u16)], step: u32) -> (Scenario, Vec<(u32, u16)>) {
    let mut scenario = scenario.clone();
    scenario.interventions.retain(|done| done.step <= step);
    scenario.keep_words_until(step);
    (scenario, checks.iter().copied().filter(|(checked, _)| *checked <= step).collect())
}

/// Rebuilds the undo history of a restored branch from the points at which it and its ancestors
/// forked.
fn undo_history(branches: &[Branch], current: u32) -> Vec<UndoEntry> {
    let find = |id: u32| branches.iter().find(|branch| branch.id == id);
    let left = |branch: &Branch| {
        let parent = find(branch.parent?)?;
        // A parameter change applies from the start, regardless of the step at which it was made.
        let step = match branch.cause {
            BranchCause::Set { .. } => parent.known_steps,
            _ => branch.at,
        };
        Some(UndoEntry { position: TreePosition { branch: parent.id, step }, note: None })
    };
    let ancestors = std::iter::successors(find(current), |branch| find(branch.parent?));
    let mut undo: Vec<UndoEntry> = ancestors.filter_map(left).collect();
    undo.reverse();
    undo
}

/// Removes the user actions after step `after` that are impossible when their step comes.
fn without_refused<P: Protocol>(
    protocol: &P,
    mut scenario: Scenario,
    after: u32,
) -> Result<Scenario, RunError> {
    let mut taken = 0;
    while let Some(last) = scenario.interventions.last().map(|last| last.step) {
        let mut machine = TimeMachine::new(protocol.clone(), &scenario)?;
        taken += machine.seek(last);
        let is_refused = |step| {
            let record = machine.log().step_record(step);
            record.is_some_and(|record| matches!(record.event, Event::Refused(_)))
        };
        let refused =
            scenario.interventions.iter().position(|it| it.step > after && is_refused(it.step));
        let Some(refused) = refused else { break };
        // Later interventions may be possible without it. Finding out takes a replay, so the total
        // work is bounded.
        match taken < MAX_STEPS {
            true => drop(scenario.interventions.remove(refused)),
            false => scenario.interventions.truncate(refused),
        }
    }
    Ok(scenario)
}
