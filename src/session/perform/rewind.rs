//! Rewinds a run that has decided, so that a late action matters.

use super::draft::Draft;
use super::is_request;
use crate::OpenRun;
use crate::run::parse_actions;
use crate::timely::TIMELY;
use bivalent_engine::run::{Intervention, RunError, Scenario};
use bivalent_engine::sim::{Action, GlobalState};
use bivalent_wire::words::Language;
use bivalent_wire::{OutcomeKind, ProcessStatus, Proposal, VerdictStatus};

/// The maximum number of messages that a process sends to itself before the first messages leave.
const MAX_LOCAL_MESSAGES: u32 = 4;

/// The damage that an action does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    None,
    SomeWait,
    AllWait,
    Violation,
}

impl OpenRun {
    /// True if the protocol decides once, and its value is chosen.
    pub(super) fn has_chosen(&self) -> bool {
        self.decides_once() && (self.has_quorum_voted() || self.has_decision() || self.is_settled())
    }

    /// True if a past action is a request, or still affects the processes or the network.
    fn is_standing(&self, action: &Action) -> bool {
        let engine = self.tree.current_run().engine();
        let status = |p| engine.configuration().get(p).map(|process| process.status);
        match action {
            Action::Crash(p) | Action::CrashDuring(p, _) => {
                status(*p).is_some_and(ProcessStatus::is_down)
            }
            Action::Pause(p) => status(*p) == Some(ProcessStatus::Paused),
            Action::Lag(p, _) => engine.network().lags.contains_key(p),
            Action::Cut(..)
            | Action::Partition(_)
            | Action::Mute(_)
            | Action::Deafen(_)
            | Action::Heal(..)
            | Action::HealAll => !engine.network().cuts.is_empty(),
            Action::Input(..)
            | Action::Move(..)
            | Action::Slow(..)
            | Action::SetLink(..)
            | Action::SetClock(..)
            | Action::SetBehaviour(..)
            | Action::SetFailures(..)
            | Action::SetSchedule(_)
            | Action::SetCrashSemantics(_) => true,
            _ => false,
        }
    }

    fn harm(&self) -> Harm {
        match self.outcome(Language::English).map(|outcome| outcome.kind) {
            Some(OutcomeKind::Violated) => Harm::Violation,
            Some(OutcomeKind::Blocked) => Harm::AllWait,
            Some(OutcomeKind::Partial | OutcomeKind::Stalled) => Harm::SomeWait,
            _ => Harm::None,
        }
    }

    /// Delivers the messages that processes have sent to themselves, while those come next.
    fn deliver_local_messages(&mut self) {
        let machine = self.tree.current_run_mut();
        for _ in 0..MAX_LOCAL_MESSAGES * machine.engine().processes() {
            let Some(next) = machine.preview_next() else { break };
            if next.message.is_none_or(|message| Some(message.from) != next.process) {
                break;
            }
            machine.advance();
        }
    }
}

impl Draft {
    /// Repeats the last action of `run` at the step that its outcome proposes.
    pub(super) fn earlier(run: &OpenRun, proposal: &Proposal) -> Result<Self, RunError> {
        let mut draft = Self::at(run, proposal.step)?;
        draft.apply(&parse_actions(&proposal.act)?)?;
        Ok(Self { is_replayed: true, ..draft })
    }

    /// Moves the action that was just applied to the step that its outcome proposes. If it does no
    /// harm there, or more from the first messages on, it applies from those.
    pub(super) fn rewound(self) -> Result<Self, RunError> {
        if self.applied.iter().any(Action::is_repair) || self.run.harm() > Harm::None {
            return Ok(self);
        }
        let proposal = self.run.outcome(Language::English).and_then(|outcome| outcome.earlier);
        let proposed = proposal.map(|proposal| Self::earlier(&self.run, &proposal)).transpose()?;
        if !self.applied.iter().all(|action| self.run.is_standing(action)) {
            return Ok(proposed.unwrap_or(self));
        }
        let from_start = self.replayed(self.run.scenario().clone())?;
        let least = from_start.run.harm().max(Harm::SomeWait);
        Ok(proposed.filter(|draft| draft.run.harm() >= least).unwrap_or(from_start))
    }

    /// Moves the action that was just applied to the last step before any decision, if it has
    /// come too late to matter.
    pub(super) fn rewound_in_script(self) -> Result<Self, RunError> {
        let outcome = self.run.outcome(Language::English);
        let is_too_late = outcome.is_some_and(|outcome| outcome.kind == OutcomeKind::TooLate);
        if !is_too_late || !self.applied.iter().all(|action| self.run.is_standing(action)) {
            return Ok(self);
        }
        Ok(self.back_to_last(|_| true)?.unwrap_or(self))
    }

    /// Goes back to the last step at which `is_right` holds, before any decision or violation.
    /// The earlier steps stay as they are, and the user's standing faults apply from there.
    pub(super) fn back_to_last(
        &self,
        is_right: impl Fn(&OpenRun) -> bool,
    ) -> Result<Option<Self>, RunError> {
        let mut probe = Self::new(*self.run.protocol(), self.run.scenario().clone())?.run;
        let mut found = None;
        for step in 0..self.run.current_step() {
            probe.seek(step);
            if probe.has_decision() || probe.failure(VerdictStatus::Violated).is_some() {
                break;
            }
            if is_right(&probe) {
                found = Some(step);
            }
        }
        let Some(step) = found else { return Ok(None) };

        let mut draft = Self::at(&self.run, step)?;
        let script = self.run.script.built_in_interventions();
        let later = self.run.scenario().interventions.iter().filter(|done| done.step > step);
        for Intervention { action, .. } in later.filter(|done| !script.contains(done)) {
            let is_possible = draft.run.tree.check_intervention(action).is_ok();
            if *action == TIMELY {
                draft.try_request(TIMELY);
            } else if is_possible && self.run.is_standing(action) {
                draft.run.tree.intervene(std::slice::from_ref(action))?;
            }
        }

        let (cause, applied) = (self.cause.clone(), self.applied.clone());
        Ok(Some(Self { cause, applied, is_replayed: true, ..draft }))
    }

    /// Applies all standing faults from the first messages on, unless they do the same harm where
    /// they are.
    pub(super) fn independent_of_pace(self) -> Result<Self, RunError> {
        if self.applied.iter().any(Action::is_repair) {
            return Ok(self);
        }

        let from_start = self.replayed_with(self.run.scenario().clone(), |_| Ok(false))?;
        Ok(if from_start.run.harm() == self.run.harm() { self } else { from_start })
    }

    /// Gives the action that was just applied another step or another lie, if a rule is switched off
    /// and only that violates a property.
    pub(super) fn exposing_bug(self) -> Result<Self, RunError> {
        let [action] = &self.applied[..] else { return Ok(self) };
        let Some(variant) = self.run.violating_variant(action) else { return Ok(self) };

        // The variant may come after the action, which must not happen as well.
        let mut draft = Self::at(&self.run, variant.step.min(self.run.current_step()) - 1)?;
        draft.run.seek(variant.step - 1);
        draft.apply(&[variant.action])?;
        let is_replayed = self.is_replayed || variant.step < self.run.current_step();
        Ok(Self { performed: self.performed, is_replayed, ..draft })
    }

    /// Starts again with the parameters of `scenario`. The standing faults apply from the first
    /// messages on. Interventions in single messages and a service's later requests are forgotten.
    pub(super) fn replayed(&self, scenario: Scenario) -> Result<Self, RunError> {
        // Any earlier, a proposer's crash would take the only value with it.
        self.replayed_with(scenario, |done| self.is_earlier_crash_at_choice(done))
    }

    /// Like [`Self::replayed`], with a test for the faults that wait until a value is chosen.
    fn replayed_with(
        &self,
        mut scenario: Scenario,
        awaits_choice: impl Fn(&Intervention) -> Result<bool, RunError>,
    ) -> Result<Self, RunError> {
        scenario.interventions.clear();
        scenario.notes.clear();
        let mut draft = Self::new(*self.run.protocol(), scenario)?;
        let is_service = self.run.goal().purpose.is_service();
        let mut past = self.run.scenario().interventions.iter().peekable();
        let script = self.run.script.built_in_interventions();
        while let Some(done) =
            past.next_if(|done| is_request(&done.action) && script.contains(done))
        {
            draft.try_request(done.action.clone());
        }
        for done in past {
            let action = &done.action;
            if !self.run.is_standing(action) || is_service && is_request(action) {
                continue;
            }
            draft.run.deliver_local_messages();
            if awaits_choice(done)? {
                draft.run.play_until(OpenRun::has_just_chosen);
            }
            // A process that crashed twice, for example, now crashes once.
            if draft.run.tree.check_intervention(action).is_ok() {
                draft.run.tree.intervene(std::slice::from_ref(action))?;
            }
        }
        if self.applied.is_empty() {
            draft.run.deliver_local_messages();
        }
        let (cause, applied) = (self.cause.clone(), self.applied.clone());
        Ok(Self { cause, applied, is_replayed: true, ..draft })
    }

    /// True for a crash by an earlier action, at a step where a value was chosen but not yet known.
    fn is_earlier_crash_at_choice(&self, done: &Intervention) -> Result<bool, RunError> {
        let is_crash = matches!(done.action, Action::Crash(_));
        if !is_crash || self.applied.contains(&done.action) || !self.run.decides_once() {
            return Ok(false);
        }

        let before = Self::at(&self.run, done.step - 1)?;
        Ok(before.run.has_just_chosen())
    }
}
