//! A copy of a run in which an action is prepared.

use super::Performed;
use crate::{Link, OpenRun};
use bivalent_engine::run::{BranchCause, Intervention, RunError, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;

pub(super) struct Draft {
    pub(super) run: OpenRun,
    pub(super) performed: Performed,
    pub(super) cause: BranchCause,
    /// The interventions that the user's action consists of.
    pub(super) applied: Vec<Action>,
    pub(super) is_replayed: bool,
}

impl Draft {
    /// Opens a scenario at step 0.
    pub(super) fn new(protocol: AnyProtocol, scenario: Scenario) -> Result<Self, RunError> {
        let link = Link { scenario: Scenario { at: 0, ..scenario }, checks: Vec::new() };
        Ok(Self {
            run: OpenRun::new(protocol, link, None)?,
            performed: Performed::default(),
            cause: BranchCause::None,
            applied: Vec::new(),
            is_replayed: false,
        })
    }

    /// Copies a run up to `step`, without its future.
    pub(super) fn at(run: &OpenRun, step: u32) -> Result<Self, RunError> {
        let mut scenario = run.scenario().clone();
        scenario.interventions.retain(|done| done.step <= step);
        scenario.notes.retain(|noted, _| *noted <= step);
        let mut draft = Self::new(*run.protocol(), scenario)?;
        draft.run.seek(step);
        let added = run.performed().into_iter().flat_map(|earlier| &earlier.added_requests);
        draft.performed.added_requests = added.filter(|done| done.step <= step).cloned().collect();
        Ok(draft)
    }

    /// Applies the user's actions at the current step.
    pub(super) fn apply(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.run.tree.intervene(actions)?;
        self.cause = self.run.tree.current_branch().cause.clone();
        self.applied.extend_from_slice(actions);
        Ok(())
    }

    /// Adds a request or a setting on behalf of the user, unless it is impossible.
    pub(super) fn try_request(&mut self, action: Action) {
        if self.run.tree.intervene(std::slice::from_ref(&action)).is_ok() {
            let step = self.run.current_step();
            self.performed.added_requests.push(Intervention { step, action });
        }
    }

    /// Plans those of the `later` interventions that remain possible.
    pub(super) fn keep(&mut self, later: Vec<Intervention>) -> Result<(), RunError> {
        self.performed.keeps_script = !later.is_empty();
        let now = self.run.current_step();
        let last = self.run.scenario().interventions.last().map_or(0, |last| last.step);
        self.run.seek(now.max(last));
        self.run.tree.intervene_and_keep(&[], later)?;
        self.run.seek(now);
        Ok(())
    }
}
