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

pub(crate) use targets::{satisfies, unused_value};

use crate::actions::{TIMELY, is_request, parse_actions};
use crate::outcome::{OutcomeCache, Outcomes, outcome_requests};
use crate::overlay::is_own_network;
use crate::run::Run;
use bivalent_engine::run::{BranchCause, Intervention, RunError};
use bivalent_engine::sim::{Action, Schedule};
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::overlays::identifiers::ADD_NODE;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Move, MoveRules, has_graph, phrase};
use button::{draft_button, find_button};
use draft::Draft;
use new_run::{gesture_in_new_run, new_run_for};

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

/// Performs an action of the page, and stops at its step. If that fails, the run is unchanged.
pub(crate) fn perform_move(
    run: &mut Run,
    cache: &OutcomeCache,
    action: &Move,
    rules: MoveRules,
) -> Result<(), PerformError> {
    let outcomes = Outcomes::new(run, cache);
    let mut draft = match action {
        Move::Gesture(text)
            if let (Some((ADD_NODE, node)), Some(space)) =
                (text.split_once('='), run.id_space()) =>
        {
            let mut draft = Draft::at(outcomes, run.current_step())?;
            draft.join_new_node(&space, node)?;
            draft
        }
        Move::Gesture(text)
            if let Ok(Action::Drop(id)) = text.parse::<Action>()
                && rules == MoveRules::FreePlay
                && run.keeps_drawing() =>
        {
            return Ok(run.edit_drawing(|tree| tree.drop_message(id).map(|()| Some(id)))?);
        }
        Move::Gesture(_)
            if let Some(gesture) = timed_gesture(action)
                && rules == MoveRules::FreePlay
                && gesture.step <= run.current_step() =>
        {
            draft_past_gesture(run, cache, gesture)?
        }
        Move::Gesture(text) => {
            let mut draft = draft_gesture(outcomes, &parse_actions(text)?, rules)?;
            draft.performed.removes_moves =
                rules == MoveRules::FreePlay && !draft.is_replayed && has_later_moves(run);
            draft
        }
        Move::Button(name) => {
            let button = find_button(run, name).ok_or(PerformError::Unavailable(NO_BUTTON))?;
            let mut draft = draft_button(outcomes, &button, rules)?;
            if rules == MoveRules::FreePlay && draft.began_at.is_none() {
                draft.performed.pressed_at = Some(run.current_step());
            }
            draft
        }
        Move::Remedy => draft_remedy(outcomes)?,
        Move::Setting => draft_setting(outcomes)?,
        Move::Earlier => {
            let earlier = outcomes.outcome(Language::English).and_then(|outcome| outcome.earlier);
            let earlier = earlier.ok_or(PerformError::Unavailable(NO_EARLIER_STEP))?;
            let mut draft = Draft::at(outcomes, earlier.step)?;
            draft.apply(&parse_actions(&earlier.act)?)?;
            Draft { is_replayed: true, ..draft }
        }
    };

    if rules != MoveRules::FreePlay && !draft.is_replayed && !run.tree.is_manual() {
        // The scenario's requests that are due now follow a gesture that has not waited for them.
        let due = if rules == MoveRules::Paused { after_scripted_requests(run) } else { 0 };
        let mut later = run.later_script(&draft.applied);
        later.retain(|planned| planned.step <= due || !run.script.is_built_in(&planned.action));
        // A remedy comes after the script, which is then in the draft already.
        later.retain(|planned| !draft.run.scenario().interventions.contains(planned));
        draft.keep(later)?;
    }

    Ok(adopt(run, draft, rules)?)
}

fn draft_gesture(
    outcomes: Outcomes<'_>,
    actions: &[Action],
    rules: MoveRules,
) -> Result<Draft, RunError> {
    let run = outcomes.run;
    if rules == MoveRules::FreePlay
        && let Some(faults) = new_run_for(outcomes, actions)
    {
        return gesture_in_new_run(run, actions, faults);
    }

    let is_immediate = rules == MoveRules::Paused || actions.iter().any(is_request);
    let step = if is_immediate { run.current_step() } else { after_scripted_requests(run) };
    let mut draft = Draft::at(outcomes, step)?;

    if rules == MoveRules::FreePlay {
        draft.finish_opening_join(actions);
    }

    // A lag has no effect on an asynchronous network, so it ends the script on any screen.
    let slows = actions.iter().any(|action| matches!(action, Action::Lag(..)));
    let sets_schedule = actions.iter().any(|action| matches!(action, Action::SetSchedule(_)));
    let ends_script = (rules == MoveRules::FreePlay || slows) && !sets_schedule;
    if ends_script && run.is_asynchronous_for_script() {
        draft.try_request(TIMELY);
    }

    draft.apply(actions)?;
    Ok(draft)
}

/// Starts a new run that repeats this one up to an earlier step, and has the gesture after it.
fn draft_past_gesture(
    run: &mut Run,
    cache: &OutcomeCache,
    gesture: Intervention,
) -> Result<Draft, RunError> {
    let now = run.current_step();
    run.seek(gesture.step.saturating_sub(1));
    let draft = draft_gesture(Outcomes::new(run, cache), &[gesture.action], MoveRules::FreePlay);
    // *Undo* returns to the step that was on the screen.
    run.seek(now);

    let draft = draft?;
    let began_at = draft.began_at.unwrap_or(draft.run.current_step() - 1);
    Ok(Draft { began_at: Some(began_at), ..draft })
}

fn draft_remedy(outcomes: Outcomes<'_>) -> Result<Draft, PerformError> {
    let remedy = outcomes.outcome_of_view(Language::English).and_then(|outcome| outcome.remedy);
    let remedy = remedy.ok_or(PerformError::Unavailable(NO_REMEDY))?;
    let mut draft = Draft::at(outcomes, remedy.step.max(outcomes.run.current_step()))?;
    draft.apply(&parse_actions(&remedy.act)?)?;
    Ok(draft)
}

/// Repeats the run up to its last action, with the flag that its outcome offers.
fn draft_setting(outcomes: Outcomes<'_>) -> Result<Draft, PerformError> {
    let setting = outcomes.outcome(Language::English).and_then(|outcome| outcome.setting);
    let Some((setting, step)) = setting.zip(outcomes.outcome_action_step()) else {
        return Err(PerformError::Unavailable(NO_REMEDY));
    };
    let mut draft = Draft::at(outcomes, step)?;
    draft.run.tree.set_parameter(&setting.parameter, "on")?;
    draft.run.seek(step);
    draft.cause = draft.run.tree.current_branch().cause.clone();
    let last = draft.run.scenario().interventions.last();
    draft.applied.extend(last.map(|last| last.action.clone()));
    Ok(Draft { began_at: Some(step), has_new_setting: true, ..draft })
}

/// Returns the step after the built-in scenario's requests that are due now. They take no time,
/// and without them there might be nothing to disturb.
fn after_scripted_requests(run: &Run) -> u32 {
    let now = run.current_step();
    let later = run.scenario().interventions.iter().filter(|planned| planned.step > now);
    let script = run.script.built_in_interventions();
    let due = later.zip(now + 1..).take_while(|&(planned, next)| {
        planned.step == next && is_request(&planned.action) && script.contains(planned)
    });
    now + due.count() as u32
}

/// True if the user has made moves after the current step, since the run was opened.
fn has_later_moves(run: &Run) -> bool {
    let Some(performed) = run.performed() else { return false };
    let mut all = run.scenario().interventions.iter();
    all.any(|done| {
        done.step > run.current_step()
            && !performed.added_requests.contains(done)
            && !run.script.built_in_interventions().contains(done)
    })
}

/// Makes a draft the current branch, with the requests that its outcome needs and `rules` allow.
fn adopt(run: &mut Run, draft: Draft, rules: MoveRules) -> Result<(), RunError> {
    let new_run = draft.new_run_after(run);
    let Draft { run: mut drafted, mut performed, cause, is_replayed, applied, .. } = draft;
    let mut scenario = drafted.scenario().clone();
    // Whoever builds a network of their own wants to see its tables, and no lookup that tests them.
    let builds_network = is_own_network(&drafted) && applied.iter().all(is_request);
    performed.is_manual = rules != MoveRules::FreePlay && !performed.is_clean_run;
    performed.withholds_values = rules == MoveRules::Paused && !performed.is_clean_run;
    drafted.withholds_values |= performed.withholds_values;
    if !applied.is_empty() && rules != MoveRules::Paused && !builds_network {
        let requests = outcome_requests(&drafted, rules == MoveRules::FreePlay);
        scenario.interventions.extend(requests.iter().cloned());
        performed.added_requests.extend(requests);
    }

    // The workbench shows the action at once. Free play shows the new run on its way there.
    let opening = new_run.as_ref().filter(|_| rules == MoveRules::FreePlay);
    let step = opening.map_or(drafted.current_step(), |new_run| new_run.step);
    if !performed.is_clean_run {
        performed.earlier_runs = run.run_number() - 1 + u32::from(new_run.is_some());
    }
    performed.replayed_at = (is_replayed && new_run.is_none()).then_some(step);
    performed.new_run = new_run;

    run.tree.branch_to(scenario, cause, step)?;
    run.performed.insert(run.branch_id(), performed);
    Ok(())
}

/// Starts a run without interventions, with other parameters: `n=6&clients=2`. If nothing would
/// happen in it, it keeps the requests that its built-in scenario begins with.
pub(crate) fn start_clean_run(run: &mut Run, fields: &str) -> Result<(), RunError> {
    let mut scenario = run.scenario().clone();
    let planned = std::mem::take(&mut scenario.interventions);
    scenario.clear_words();
    if run.has_asynchronous_script() {
        scenario.schedule = Schedule::Timed;
    }
    // Other names promise a particular course of events.
    let is_editor = run.protocol().screen().is_none();
    scenario.name.take_if(|name| !is_editor && name != OPENING && !has_graph(Some(name)));
    let mut draft = Draft::new(*run.protocol(), scenario)?;
    for field in fields.split('&') {
        let (parameter, value) = field.split_once('=').unwrap_or((field, ""));
        let size = value.parse().ok().filter(|_| parameter == "n");
        let kept = size.map_or_default(|n| switches_at_size(run, n));
        let kept: Vec<_> = kept.iter().map(|(name, value)| (*name, value.as_str())).collect();
        draft.run.tree.set_parameters(&kept, parameter, value)?;
        draft.cause = BranchCause::parse(field);
    }
    if draft.run.machine().is_over() && !is_editor && run.id_space().is_none() {
        let actions = planned.into_iter().map(|planned| planned.action);
        for request in actions.take_while(|it| is_request(it) && run.script.is_built_in(it)) {
            draft.try_request(request);
        }
        draft.run.seek(0);
    }
    draft.performed.is_clean_run = true;
    adopt(run, draft, MoveRules::Paused)
}

/// Returns the settings with which the clauses that are switched off stay off among `n` processes.
fn switches_at_size(run: &Run, n: u32) -> Vec<(&'static str, String)> {
    let scenario = run.scenario();
    // Quorum sizes that the user has typed are not those of a switch.
    let is_set = |(name, value): (&str, u32)| scenario.settings.number(name) == Some(value);
    let switches = run.protocol().setting_switches().iter();
    switches
        .filter(|switch| switch.off_settings(scenario.processes).all(is_set))
        .flat_map(|switch| switch.off_settings(n))
        .map(|(name, value)| (name, value.to_string()))
        .collect()
}

/// Parses a gesture of the form `STEP:ACTION`, which names the step that its action takes.
pub fn timed_gesture(gesture: &Move) -> Option<Intervention> {
    let Move::Gesture(text) = gesture else { return None };
    let (step, action) = text.split_once(':')?;
    Some(Intervention { step: step.parse().ok()?, action: action.parse().ok()? })
}
