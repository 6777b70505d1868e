//! A copy of a run in which an action is prepared.

use crate::link::Link;
use crate::outcome::{Outcomes, Variant, decided_value};
use crate::run::{NewRun, Performed, Run};
use bivalent_engine::run::{BranchCause, Intervention, RunError, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;

pub(super) struct Draft {
    pub(super) run: Run,
    pub(super) performed: Performed,
    pub(super) cause: BranchCause,
    /// The interventions that the user's action consists of.
    pub(super) applied: Vec<Action>,
    /// True if the draft takes back steps of the run that it was made from.
    pub(super) is_replayed: bool,
    /// The step at which a new run has its standing faults.
    pub(super) began_at: Option<u32>,
    pub(super) has_new_setting: bool,
}

impl Draft {
    /// Opens a scenario at step 0.
    pub(super) fn new(protocol: AnyProtocol, scenario: Scenario) -> Result<Self, RunError> {
        let link = Link { scenario: Scenario { at: 0, ..scenario }, checks: Vec::new() };
        Ok(Self {
            run: Run::new(protocol, link)?,
            performed: Performed::default(),
            cause: BranchCause::None,
            applied: Vec::new(),
            is_replayed: false,
            began_at: None,
            has_new_setting: false,
        })
    }

    /// Copies a run up to `step`, without its future.
    pub(super) fn at(outcomes: Outcomes<'_>, step: u32) -> Result<Self, RunError> {
        let mut draft = Self::cut(outcomes.run, step)?;
        draft.performed.added_requests = outcomes.added_requests();
        draft.performed.added_requests.retain(|done| done.step <= step);
        Ok(draft)
    }

    /// Like [`Self::at`], without the record of the requests that were added for the user.
    fn cut(run: &Run, step: u32) -> Result<Self, RunError> {
        let mut scenario = run.scenario().clone();
        scenario.interventions.retain(|done| done.step <= step);
        scenario.keep_words_until(step);
        let mut draft = Self::new(*run.protocol(), scenario)?;
        draft.run.seek(step);
        Ok(draft)
    }

    /// Applies the user's actions at the current step.
    pub(super) fn apply(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.run.tree.intervene(actions)?;
        self.cause = self.run.tree.current_branch().cause.clone();
        self.applied.extend_from_slice(actions);
        Ok(())
    }

    /// Replaces the actions that were just applied.
    pub(super) fn with_variant(self, variant: &Variant) -> Result<Self, RunError> {
        // The variant may come after the actions, which must not happen as well.
        let before_actions = self.run.current_step() - self.applied.len() as u32;
        let mut draft = Self::cut(&self.run, variant.after.min(before_actions))?;
        draft.run.seek(variant.after);
        draft.apply(&variant.actions)?;
        Ok(Self { run: draft.run, cause: draft.cause, applied: draft.applied, ..self })
    }

    /// Describes the new run that this draft begins in place of `previous`, if it does.
    pub(super) fn new_run_after(&self, previous: &Run) -> Option<NewRun> {
        let (began_at, now) = (self.began_at?, self.run.current_step());
        let is_action_ahead = now > began_at + self.applied.len() as u32;
        Some(NewRun {
            step: if is_action_ahead { began_at } else { now },
            action: self.applied.last().cloned(),
            is_action_ahead,
            has_new_setting: self.has_new_setting,
            previous_value: decided_value(previous),
        })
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
        self.run.seek(now.max(self.run.last_intervention_step()));
        self.run.tree.intervene_and_keep(&[], later)?;
        self.run.seek(now);
        Ok(())
    }
}
