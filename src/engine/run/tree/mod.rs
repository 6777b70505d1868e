//! The tree of runs: branches, undo and redo.

mod branch;
mod drawing;
mod error;
mod invariants;
mod parameters;
mod undo;

pub use branch::{Branch, BranchCause};
pub use error::RunError;

use super::authored::remove_outdated_words;
use super::protocol::{InputError, Protocol};
use super::scenario::{MAX_INTERVENTIONS, Scenario};
use super::time_machine::{MAX_STEPS, TimeMachine};
use crate::sim::{Action, InterventionRefusal};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::intervention::Intervention;
use bivalent_wire::link::figure::Figure;
use std::collections::BTreeMap;
use undo::{UndoEntry, undo_history};

/// The maximum number of branches. The oldest one that is neither shown nor an ancestor is dropped first.
const MAX_BRANCHES: usize = 500;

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
    pub is_authoring: bool,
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
        let tree = Self { branches, current, next_id, machine, undo, redo, is_authoring: false };
        tree.check_invariants();
        Ok(tree)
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

    /// Returns the branches that are distinct runs: those with steps, planned interventions or notes
    /// that no child shares, and those that [`Self::fork`] has left. The others only mark where the
    /// user acted at the last step.
    pub fn distinct_branches(&self) -> impl Iterator<Item = &Branch> {
        self.branches.iter().filter(|branch| {
            let mut children = self.branches.iter().filter(|b| b.parent == Some(branch.id));
            let is_forked = children.clone().any(|it| it.at == 0 && it.cause == BranchCause::None);
            let is_continued = children
                .any(|child| self.known_steps(branch) <= child.at && child.has_work_of(branch));
            branch.id == self.current || is_forked || !is_continued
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

    fn current_branch_mut(&mut self) -> &mut Branch {
        let shown = self.branches.iter_mut().find(|branch| branch.id == self.current);
        shown.expect("the branch that is shown is kept")
    }

    /// Returns the number of a branch's steps that have been computed.
    pub fn known_steps(&self, branch: &Branch) -> u32 {
        if branch.id == self.current { self.machine.log().last_step() } else { branch.known_steps }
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
        let first = interventions.first().map(|it| it.action.to_string());
        let cause = first.map_or(BranchCause::None, BranchCause::Intervention);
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
        self.check_invariants();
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
        self.current_branch_mut().known_steps = self.machine.log().last_step();
    }

    fn prune(&mut self) {
        while self.branches.len() > MAX_BRANCHES {
            let has_child = |id| self.branches.iter().any(|b| b.parent == Some(id));
            let leaf = |b: &&Branch| b.id != self.current && !has_child(b.id);
            let Some(oldest) = self.branches.iter().find(leaf).map(|b| b.id) else { return };
            self.branches.retain(|b| b.id != oldest);
            self.undo.retain(|before| before.branch != oldest);
            self.redo.retain(|before| before.branch != oldest);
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
        self.check_invariants();
        Ok(())
    }

    /// Sets the figure of every branch. Its captions replace the notes of the current branch. Other
    /// branches keep their title and description unless it changes those.
    pub fn set_figure(&mut self, mut figure: Figure) {
        let captions = std::mem::take(&mut figure.captions);
        let notes: BTreeMap<_, _> =
            captions.into_iter().map(|it| (it.step, it.text)).compact_collect();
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
        let is_refused = |it: &Intervention| it.step > after && machine.log().is_refused(it.step);
        let Some(refused) = scenario.interventions.iter().position(is_refused) else { break };
        // Later interventions may be possible without it. Finding out takes a replay, so the total
        // work is bounded.
        match taken < MAX_STEPS {
            true => drop(scenario.interventions.remove(refused)),
            false => scenario.interventions.truncate(refused),
        }
    }
    Ok(scenario)
}
