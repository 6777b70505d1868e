//! The search for a counterexample: what was asked, and how far it has come.

use super::{PageState, TaskSearch, current_branch_id};
use bivalent_portfolio::series::SearchSeries;
use bivalent_wire::{Counterexample, FaultBudget, IdentityRc, RunView};

/// The kind of run that a search looks for.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum SearchGoal {
    #[default]
    Violation,
    /// A run that never terminates, also outside the liveness assumptions.
    Nontermination,
}

/// The parameters of a search.
#[derive(Clone, PartialEq)]
pub struct SearchRequest {
    /// The run as it was shown when the search began, which may be at another step.
    pub view: IdentityRc<RunView>,
    pub step: u32,
    pub goal: SearchGoal,
    /// The maximum number of faults of each kind, if the user has set them.
    pub limits: Option<FaultBudget>,
    /// The programming task that sets the bounds, if one is open.
    pub task: Option<TaskSearch>,
    /// The time after which the search stops, once its essential rounds have ended. That of a task is
    /// limited by its rounds instead.
    pub seconds: u32,
}

#[derive(Clone, PartialEq)]
pub enum SearchStatus {
    /// The search has done this share of its work.
    Running {
        percent: u32,
    },
    Ended,
    /// The user has stopped the search.
    Stopped,
    Failed(String),
    /// The program does not solve its task for this reason, which no run shows.
    Refused(String),
    /// The branch with this id replays a counterexample.
    Shown {
        branch: u32,
        finding: IdentityRc<Counterexample>,
    },
}

#[derive(Clone, PartialEq)]
pub struct SearchState {
    /// The request, whose identity tells this search from earlier ones.
    pub request: IdentityRc<SearchRequest>,
    /// The results so far; `None` until a worker has planned the search.
    pub series: Option<IdentityRc<SearchSeries>>,
    pub status: SearchStatus,
}

impl SearchState {
    pub fn is_running(&self) -> bool {
        matches!(self.status, SearchStatus::Running { .. })
    }

    /// True if the search has ended or was stopped, and shows no run.
    pub fn has_ended(&self) -> bool {
        matches!(self.status, SearchStatus::Ended | SearchStatus::Stopped)
    }

    /// True if `view` shows the run that the search is about. Every action starts another branch.
    pub(super) fn applies_to(&self, view: &RunView) -> bool {
        let searched = &self.request.view;
        match self.status {
            SearchStatus::Shown { branch, .. } => branch == current_branch_id(view),
            // The editor may send the searched program once more.
            _ => {
                current_branch_id(searched) == current_branch_id(view) || searched.link == view.link
            }
        }
    }
}

impl PageState {
    /// Returns the counterexample that the current branch replays, if any.
    pub fn current_counterexample(&self) -> Option<&Counterexample> {
        match &self.search.as_ref()?.status {
            SearchStatus::Shown { finding, .. } => Some(finding),
            _ => None,
        }
    }
}
