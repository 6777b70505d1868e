//! Performs the page's gestures, buttons and remedies.
//!
//! An action may wait for a moment, start a new run and add requests. All of that happens in a
//! [`Draft`], which then becomes one branch, so that one undo reverts it.
//!
//! The aim is that the user sees the action's effect, and that time only moves forward:
//!
//! - A gesture applies at the step on the screen. The run's planned future is discarded. Only the
//!   workbench keeps the later interventions of the user's own link.
//! - In a `drawing`, a drop keeps all other events, and a button acts after the last of them.
//! - In free play, a fault in One-Hop first lets the opening's join finish.
//! - A log, store, lock or overlay gets a test request, because it looks healthy while it is idle.
//! - In free play, an overlay also gets the maintenance that repairs it.
//! - Outside challenges, a survivor of Paxos that has nothing to propose gets a value.
//! - In free play, a fault in a run that has finished starts a `new_run`. So does a fault or a repair
//!   after a violation.
//! - A named `button` waits for its moment. If that has passed, it starts a new run.
//! - In free play, a gesture on a message that has already arrived starts a new run there.
//!
//! A paused workbench adds only the action's own interventions, so that a scenario can be built
//! step by step. It does not count as paused if the action's own menu or drag has stopped playback.

mod button;
mod draft;
mod new_run;
mod targets;
mod unlisted;

use crate::OpenRun;
use crate::outcome::NewRun;
use crate::run::parse_actions;
use crate::run::timely::TIMELY;
use bivalent_engine::run::{BranchCause, Intervention, RunError};
use bivalent_engine::sim::{Action, MessageId, Schedule};
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::overlays::identifiers::ADD_NODE;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Move, MoveRules, has_graph, phrase};
use draft::Draft;

const NO_BUTTON: Phrase = phrase!(
    "This action does not apply here. Choose one of the buttons that are shown.",
    "这个操作在此不适用，请从显示的按钮中选择。"
);
const NO_REMEDY: Phrase = phrase!(
    "No repair is known for this run. Undo the last action instead.",
    "这次运行没有已知的补救办法，请撤销上一个操作。"
);
const NO_EARLIER_STEP: Phrase = phrase!(
    "No earlier step is on offer. Go back on the timeline and act there.",
    "没有可供选择的更早时机。请在时间轴上后退，再进行操作。"
);

/// The reason why an action cannot be performed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PerformError {
    #[error(transparent)]
    Run(#[from] RunError),
    /// The run offers no such action, or no target for it.
    #[error("{}", .0.en)]
    Unavailable(Phrase),
}

/// The facts about a performed action that its branch's scenario does not record.
#[derive(Clone, Default)]
pub(crate) struct Performed {
    /// The interventions, mostly requests, that were added for the user by this action and earlier ones.
    pub(crate) added_requests: Vec<Intervention>,
    /// The step of the action, if the same run was replayed for it.
    pub(crate) replayed_at: Option<u32>,
    /// The step at which a button was pressed in free play, if it has stayed in the same run.
    pub(crate) pressed_at: Option<u32>,
    /// The number of runs that new ones have replaced so far.
    pub(crate) earlier_runs: u32,
    /// The run that the action has started, if any.
    pub(crate) new_run: Option<NewRun>,
    /// True if the later interventions of the user's own run were kept.
    pub(crate) keeps_script: bool,
    /// True if the action was made outside free play, where an overlay gets no maintenance.
    pub(crate) is_manual: bool,
    /// True if the action's rules leave all proposals to the user.
    pub(crate) withholds_values: bool,
    /// True for a new run with another number of processes.
    pub(crate) is_clean_run: bool,
    /// The message that the action has drawn, moved or dropped in a drawing.
    pub(crate) edited_message: Option<MessageId>,
    /// True if the action has taken the place of later moves of the user.
    pub(crate) removes_moves: bool,
}

impl OpenRun {
    /// Performs an action of the page, and stops at its step.
    ///
    /// # Errors
    /// Returns the reason if the action is not possible. The run is then unchanged.
    pub fn perform(&mut self, action: &Move, rules: MoveRules) -> Result<(), PerformError> {
        let mut draft = match action {
            Move::Gesture(text)
                if let (Some((ADD_NODE, node)), Some(space)) =
                    (text.split_once('='), self.id_space()) =>
            {
                let mut draft = Draft::at(self, self.current_step())?;
                draft.join_new_node(&space, node)?;
                draft
            }
            Move::Gesture(text)
                if let Ok(Action::Drop(id)) = text.parse::<Action>()
                    && rules == MoveRules::FreePlay
                    && self.keeps_drawing() =>
            {
                return Ok(self.edit_drawing(|tree| tree.drop_message(id).map(|()| Some(id)))?);
            }
            Move::Gesture(_)
                if let Some(gesture) = timed_gesture(action)
                    && rules == MoveRules::FreePlay
                    && gesture.step <= self.current_step() =>
            {
                self.draft_past_gesture(gesture)?
            }
            Move::Gesture(text) => {
                let mut draft = self.draft_gesture(&parse_actions(text)?, rules)?;
                draft.performed.removes_moves =
                    rules == MoveRules::FreePlay && !draft.is_replayed && self.has_later_moves();
                draft
            }
            Move::Button(name) => {
                let button = self.button(name).ok_or(PerformError::Unavailable(NO_BUTTON))?;
                let mut draft = self.draft_button(&button, rules)?;
                if rules == MoveRules::FreePlay && draft.began_at.is_none() {
                    draft.performed.pressed_at = Some(self.current_step());
                }
                draft
            }
            Move::Remedy => self.draft_remedy()?,
            Move::Setting => self.draft_setting()?,
            Move::Earlier => {
                let earlier = self.outcome(Language::English).and_then(|outcome| outcome.earlier);
                let earlier = earlier.ok_or(PerformError::Unavailable(NO_EARLIER_STEP))?;
                let mut draft = Draft::at(self, earlier.step)?;
                draft.apply(&parse_actions(&earlier.act)?)?;
                Draft { is_replayed: true, ..draft }
            }
        };

        if rules != MoveRules::FreePlay && !draft.is_replayed && !self.tree.is_manual() {
            // The scenario's requests that are due now follow a gesture that has not waited for them.
            let due = if rules == MoveRules::Paused { self.after_scripted_requests() } else { 0 };
            let mut later = self.later_script(&draft.applied);
            later
                .retain(|planned| planned.step <= due || !self.script.is_built_in(&planned.action));
            // A remedy comes after the script, which is then in the draft already.
            later.retain(|planned| !draft.run.scenario().interventions.contains(planned));
            draft.keep(later)?;
        }

        Ok(self.adopt(draft, rules)?)
    }

    fn draft_gesture(&self, actions: &[Action], rules: MoveRules) -> Result<Draft, RunError> {
        if rules == MoveRules::FreePlay
            && let Some(faults) = self.new_run_for(actions)
        {
            return self.gesture_in_new_run(actions, faults);
        }

        let is_immediate = rules == MoveRules::Paused || actions.iter().any(is_request);
        let step = if is_immediate { self.current_step() } else { self.after_scripted_requests() };
        let mut draft = Draft::at(self, step)?;

        if rules == MoveRules::FreePlay {
            draft.finish_opening_join(actions);
        }

        // A lag has no effect on an asynchronous network, so it ends the script on any screen.
        let slows = actions.iter().any(|action| matches!(action, Action::Lag(..)));
        let sets_schedule = actions.iter().any(|action| matches!(action, Action::SetSchedule(_)));
        let ends_script = (rules == MoveRules::FreePlay || slows) && !sets_schedule;
        if ends_script && self.is_asynchronous_for_script() {
            draft.try_request(TIMELY);
        }

        draft.apply(actions)?;
        Ok(draft)
    }

    /// Starts a new run that repeats this one up to an earlier step, and has the gesture after it.
    fn draft_past_gesture(&mut self, gesture: Intervention) -> Result<Draft, RunError> {
        let now = self.current_step();
        self.seek(gesture.step.saturating_sub(1));
        let draft = self.draft_gesture(&[gesture.action], MoveRules::FreePlay);
        // *Undo* returns to the step that was on the screen.
        self.seek(now);

        let draft = draft?;
        let began_at = draft.began_at.unwrap_or(draft.run.current_step() - 1);
        Ok(Draft { began_at: Some(began_at), ..draft })
    }

    fn draft_remedy(&self) -> Result<Draft, PerformError> {
        let remedy = self.outcome_of_view(Language::English).and_then(|outcome| outcome.remedy);
        let remedy = remedy.ok_or(PerformError::Unavailable(NO_REMEDY))?;
        let mut draft = Draft::at(self, remedy.step.max(self.current_step()))?;
        draft.apply(&parse_actions(&remedy.act)?)?;
        Ok(draft)
    }

    /// Repeats the run up to its last action, with the flag that its outcome offers.
    fn draft_setting(&self) -> Result<Draft, PerformError> {
        let setting = self.outcome(Language::English).and_then(|outcome| outcome.setting);
        let Some((setting, step)) = setting.zip(self.outcome_action_step()) else {
            return Err(PerformError::Unavailable(NO_REMEDY));
        };
        let mut draft = Draft::at(self, step)?;
        draft.run.tree.set_parameter(&setting.parameter, "on")?;
        draft.run.seek(step);
        draft.cause = draft.run.tree.current_branch().cause.clone();
        let last = draft.run.scenario().interventions.last();
        draft.applied.extend(last.map(|last| last.action.clone()));
        Ok(Draft { began_at: Some(step), has_new_setting: true, ..draft })
    }

    /// Returns the step after the built-in scenario's requests that are due now. They take no time,
    /// and without them there might be nothing to disturb.
    fn after_scripted_requests(&self) -> u32 {
        let now = self.current_step();
        let later = self.scenario().interventions.iter().filter(|planned| planned.step > now);
        let script = self.script.built_in_interventions();
        let due = later.zip(now + 1..).take_while(|&(planned, next)| {
            planned.step == next && is_request(&planned.action) && script.contains(planned)
        });
        now + due.count() as u32
    }

    /// True if the user has made moves after the current step, since the run was opened.
    fn has_later_moves(&self) -> bool {
        let Some(performed) = self.performed() else { return false };
        let mut all = self.scenario().interventions.iter();
        all.any(|done| {
            done.step > self.current_step()
                && !performed.added_requests.contains(done)
                && !self.script.built_in_interventions().contains(done)
        })
    }

    /// True if the action of the current branch has taken the place of later moves.
    pub(crate) fn has_removed_moves(&self) -> bool {
        let performed = self.script.performed.get(&self.tree.current_branch().id);
        performed.is_some_and(|performed| performed.removes_moves)
    }

    /// Makes a draft the current branch, with the requests that its outcome needs and `rules` allow.
    fn adopt(&mut self, draft: Draft, rules: MoveRules) -> Result<(), RunError> {
        let new_run = draft.new_run_after(self);
        let Draft { mut run, mut performed, cause, is_replayed, applied, .. } = draft;
        let mut scenario = run.scenario().clone();
        // Whoever builds a network of their own wants to see its tables, and no lookup that tests them.
        let builds_network = run.is_own_network() && applied.iter().all(is_request);
        performed.is_manual = rules != MoveRules::FreePlay && !performed.is_clean_run;
        performed.withholds_values = rules == MoveRules::Paused && !performed.is_clean_run;
        if performed.withholds_values {
            run.withhold_values();
        }
        if !applied.is_empty() && rules != MoveRules::Paused && !builds_network {
            let requests = run.outcome_requests(rules == MoveRules::FreePlay);
            scenario.interventions.extend(requests.iter().cloned());
            performed.added_requests.extend(requests);
        }

        // The workbench shows the action at once. Free play shows the new run on its way there.
        let opening = new_run.as_ref().filter(|_| rules == MoveRules::FreePlay);
        let step = opening.map_or(run.current_step(), |new_run| new_run.step);
        if !performed.is_clean_run {
            performed.earlier_runs = self.run_number() - 1 + u32::from(new_run.is_some());
        }
        performed.replayed_at = (is_replayed && new_run.is_none()).then_some(step);
        performed.new_run = new_run;

        self.tree.branch_to(scenario, cause, step)?;
        self.script.performed.insert(self.tree.current_branch().id, performed);
        Ok(())
    }

    /// Starts a run without interventions, with other parameters: `n=6&clients=2`. If nothing would
    /// happen in it, it keeps the requests that its built-in scenario begins with.
    pub(crate) fn start_clean_run(&mut self, fields: &str) -> Result<(), RunError> {
        let mut scenario = self.scenario().clone();
        let planned = std::mem::take(&mut scenario.interventions);
        scenario.clear_words();
        if self.has_asynchronous_script() {
            scenario.schedule = Schedule::Timed;
        }
        // Other names promise a particular course of events.
        let is_editor = self.protocol().screen().is_none();
        scenario.name.take_if(|name| !is_editor && name != OPENING && !has_graph(Some(name)));
        let mut draft = Draft::new(*self.protocol(), scenario)?;
        for field in fields.split('&') {
            let (parameter, value) = field.split_once('=').unwrap_or((field, ""));
            let size = value.parse().ok().filter(|_| parameter == "n");
            let kept = size.map(|n| self.switches_at_size(n)).unwrap_or_default();
            let kept: Vec<_> = kept.iter().map(|(name, value)| (*name, value.as_str())).collect();
            draft.run.tree.set_parameters(&kept, parameter, value)?;
            draft.cause = BranchCause::parse(field);
        }
        if draft.run.tree.current_run().is_over() && !is_editor && self.id_space().is_none() {
            let actions = planned.into_iter().map(|planned| planned.action);
            for request in actions.take_while(|it| is_request(it) && self.script.is_built_in(it)) {
                draft.try_request(request);
            }
            draft.run.seek(0);
        }
        draft.performed.is_clean_run = true;
        self.adopt(draft, MoveRules::Paused)
    }

    /// Returns the settings with which the clauses that are switched off stay off among `n` processes.
    fn switches_at_size(&self, n: u32) -> Vec<(&'static str, String)> {
        let scenario = self.scenario();
        // Quorum sizes that the user has typed are not those of a switch.
        let is_set = |(name, value): (&str, u32)| scenario.settings.number(name) == Some(value);
        let switches = self.protocol().setting_switches().iter();
        switches
            .filter(|switch| switch.off_settings(scenario.processes).all(is_set))
            .flat_map(|switch| switch.off_settings(n))
            .map(|(name, value)| (name, value.to_string()))
            .collect()
    }

    /// Returns the number of the current run: 1, until an action starts a new one.
    pub(crate) fn run_number(&self) -> u32 {
        let performed = self.script.performed.get(&self.tree.current_branch().id);
        performed.map_or(0, |performed| performed.earlier_runs) + 1
    }

    /// Returns the run that the action of the current branch has started, if any.
    pub(crate) fn new_run_of_branch(&self) -> Option<&NewRun> {
        self.script.performed.get(&self.tree.current_branch().id)?.new_run.as_ref()
    }

    /// True if an action has created the current branch of a run with properties. It has an outcome
    /// even if it only changes a parameter, or does what the built-in scenario does.
    pub(crate) fn has_acted(&self) -> bool {
        let performed = self.script.performed.get(&self.tree.current_branch().id);
        performed.is_some_and(|performed| !performed.is_clean_run)
            && !self.tree.current_run().state().monitors().is_empty()
    }
}

/// Parses a gesture of the form `STEP:ACTION`, which names the step that its action takes.
pub fn timed_gesture(gesture: &Move) -> Option<Intervention> {
    let Move::Gesture(text) = gesture else { return None };
    let (step, action) = text.split_once(':')?;
    Some(Intervention { step: step.parse().ok()?, action: action.parse().ok()? })
}

pub(crate) fn is_request(action: &Action) -> bool {
    matches!(action, Action::Input(..))
}
