//! The record of the user's actions, beyond the interventions that they have added.

use super::Run;
use bivalent_engine::check::Value;
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, MessageId};

/// The facts about a performed action that its branch's scenario does not record.
#[derive(Clone, Default)]
pub(crate) struct Performed {
    /// The interventions, mostly requests, that were added for the user by this action and earlier ones.
    pub added_requests: Vec<Intervention>,
    /// The step of the action, if the same run was replayed for it.
    pub replayed_at: Option<u32>,
    /// The step at which a button was pressed in free play, if it has stayed in the same run.
    pub pressed_at: Option<u32>,
    /// The number of runs that new ones have replaced so far.
    pub earlier_runs: u32,
    /// The run that the action has started, if any.
    pub new_run: Option<NewRun>,
    /// True if the later interventions of the user's own run were kept.
    pub keeps_script: bool,
    /// True if the action was made outside free play, where an overlay gets no maintenance.
    pub is_manual: bool,
    /// True if the action's rules leave all proposals to the user.
    pub withholds_values: bool,
    /// True for a new run with another number of processes.
    pub is_clean_run: bool,
    /// The message that the action has drawn, moved or dropped in a drawing.
    pub edited_message: Option<MessageId>,
    /// True if the action has taken the place of later moves of the user.
    pub removes_moves: bool,
}

/// The beginning of a run that an action has started in place of the one on the screen.
#[derive(Clone)]
pub(crate) struct NewRun {
    /// The step at which the run opens, after the faults that apply from its first messages on.
    pub step: u32,
    /// The last intervention of the action that has started the run.
    pub action: Option<Action>,
    /// True if that action waits for a later step.
    pub is_action_ahead: bool,
    pub has_new_setting: bool,
    /// The decision of the previous run.
    pub previous_value: Option<Value>,
}

impl Run {
    /// Returns the latest action of the page that led to the current branch.
    pub(crate) fn performed(&self) -> Option<&Performed> {
        self.tree.ancestry().find_map(|branch| self.performed.get(&branch.id))
    }

    /// Returns the action of the page that has created the current branch itself.
    pub(crate) fn action_of_branch(&self) -> Option<&Performed> {
        self.performed.get(&self.branch_id())
    }

    /// True if the action of the current branch has taken the place of later moves.
    pub(crate) fn has_removed_moves(&self) -> bool {
        self.action_of_branch().is_some_and(|performed| performed.removes_moves)
    }

    /// Returns the number of the current run: 1, until an action starts a new one.
    pub(crate) fn run_number(&self) -> u32 {
        self.action_of_branch().map_or(0, |performed| performed.earlier_runs) + 1
    }

    /// Returns the run that the action of the current branch has started, if any.
    pub(crate) fn new_run_of_branch(&self) -> Option<&NewRun> {
        self.action_of_branch()?.new_run.as_ref()
    }

    /// True if an action has created the current branch of a run with properties. It has an outcome
    /// even if it only changes a parameter, or does what the built-in scenario does.
    pub(crate) fn has_acted(&self) -> bool {
        self.action_of_branch().is_some_and(|performed| !performed.is_clean_run)
            && !self.machine().state().monitors().is_empty()
    }
}
