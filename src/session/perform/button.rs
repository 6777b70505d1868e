//! Presses a named button: finds its moment, and applies its actions there.

use super::draft::Draft;
use super::new_run::{
    Faults, begin_new_run, deliver_local_messages, has_own_rules, is_lasting_fault,
};
use super::targets::{fill, messages_in_flight, satisfies, servers};
use super::{PerformError, after_scripted_requests, unlisted};
use crate::actions::{TIMELY, is_request};
use crate::describe::process_summaries;
use crate::outcome::{OutcomeCache, Outcomes, is_settled, missing_values, violating_variant};
use crate::overlay::{SmallOverlay, add_node, is_overlay_opening};
use crate::run::Run;
use bivalent_engine::run::{BranchCause, IdSpace, Protocol, RunError, Scenario, ScenarioError};
use bivalent_engine::sim::Action;
use bivalent_protocols::shared::screen::{ButtonSpec, Moment};
use bivalent_wire::overlays::identifiers::ADD_NODE;
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::words::Language;
use bivalent_wire::{ActionKind, CLIENTS, MoveRules, OutcomeKind, VerdictStatus};

/// The number of steps for which a button waits for its moment, per process.
const WAITING_STEPS: u32 = 200;

/// Returns the button with this name, if it applies at the current step.
pub(super) fn find_button(run: &Run, name: &str) -> Option<ButtonSpec> {
    let mut all = run.protocol().screen()?.buttons.iter();
    let shown = all.find(|button| button.name == name && satisfies(run, button.guard));
    shown.copied().or_else(|| unlisted::button(name))
}

/// Presses a button in the run on the screen, or in a new one if its moment has passed.
pub(super) fn draft_button(
    outcomes: Outcomes<'_>,
    button: &ButtonSpec,
    rules: MoveRules,
) -> Result<Draft, PerformError> {
    let run = outcomes.run;
    let mut step = after_scripted_requests(run);
    if rules == MoveRules::FreePlay && run.keeps_drawing() && run.has_own_action() {
        step = step.max(run.last_intervention_step());
    }

    let mut draft = Draft::at(outcomes, step)?;
    if rules == MoveRules::FreePlay && run.is_asynchronous_for_script() {
        draft.try_request(TIMELY);
    }
    if let ([(ADD_NODE, id)], Some(space)) = (button.settings, run.id_space()) {
        draft.add_node(button, &space, id)?;
        return Ok(draft);
    }
    if needs_new_run(outcomes, button, rules) {
        return button_in_new_run(outcomes, button, rules);
    }

    // A run that will choose nothing keeps its course, since a new proposal may revive it.
    let is_reached = draft.go_to_moment(button, rules);
    if !is_reached && can_miss(run, button) && button.moment != Moment::Chosen {
        return button_in_new_run(outcomes, button, rules);
    }
    draft.press(button)?;

    let variant =
        (rules == MoveRules::FreePlay).then(|| violating_variant(&draft.run, &draft.applied));
    let Some(variant) = variant.flatten() else { return Ok(draft) };
    if variant.after >= run.current_step() {
        return Ok(draft.with_variant(&variant)?);
    }

    // The step that exposes the missing rule has passed, and a new run may not have it either.
    let again = button_in_new_run(outcomes, button, rules)?;
    let outcome = Outcomes::new(&again.run, &OutcomeCache::default()).outcome(Language::English);
    let is_violated = outcome.is_some_and(|outcome| outcome.kind == OutcomeKind::Violated);
    Ok(if is_violated { again } else { draft })
}

/// True if it is clear without looking ahead that the run has no room for the button.
fn needs_new_run(outcomes: Outcomes<'_>, button: &ButtonSpec, rules: MoveRules) -> bool {
    let run = outcomes.run;
    if !button.settings.is_empty() {
        return true;
    }
    if rules == MoveRules::FreePlay && outcomes.has_violation() && ends_violated_run(run, button) {
        return true;
    }

    match button.moment {
        Moment::Start => run.engine().now().0 > 0 || run.has_scripted_order(),
        _ if !can_miss(run, button) => false,
        Moment::Possible | Moment::Idle => outcomes.is_finished(),
        Moment::Chosen => has_chosen(run) && !has_just_chosen(run),
        Moment::Arrives(_) => has_chosen(run),
    }
}

/// True if the button is a fault or a repair, for which a gesture would also start a new run.
fn ends_violated_run(run: &Run, button: &ButtonSpec) -> bool {
    let verb = button.actions.split('.').next();
    let heals_overlay = verb == Some("join") && run.id_space().is_some();
    !matches!(verb, Some("ask" | "drop")) && !heals_overlay && !has_own_rules(run)
}

/// True if the button's moment may never return. A repair applies at any time.
fn can_miss(run: &Run, button: &ButtonSpec) -> bool {
    run.decides_once() && button.kind != ActionKind::Repair
}

fn button_in_new_run(
    outcomes: Outcomes<'_>,
    button: &ButtonSpec,
    rules: MoveRules,
) -> Result<Draft, PerformError> {
    let run = outcomes.run;
    // The point of another setting is to try the same faults against it.
    let is_free_play = rules == MoveRules::FreePlay;
    let forgets = is_free_play && button.settings.is_empty() && outcomes.has_violation();
    let faults = if forgets { Faults::Forgotten } else { Faults::Kept };

    let mut draft = begin_new_run(run, with_settings_of(run, button)?, faults, &[], rules)?;
    draft.has_new_setting = button.kind == ActionKind::Setting && !button.settings.is_empty();
    if let Some((parameter, value)) = button.settings.first() {
        let (parameter, value) = ((*parameter).to_owned(), fill(run, value)?);
        draft.cause = BranchCause::Set { parameter, value };
    }
    // Without the earlier faults, there is nothing to repair.
    if button.kind == ActionKind::Repair {
        return Ok(draft);
    }

    draft.go_to_moment(button, rules);
    draft.press(button)?;
    match is_free_play.then(|| violating_variant(&draft.run, &draft.applied)).flatten() {
        Some(variant) => Ok(draft.with_variant(&variant)?),
        None => Ok(draft),
    }
}

fn is_at(run: &Run, moment: Moment) -> bool {
    match moment {
        Moment::Possible | Moment::Start => true,
        Moment::Idle => is_settled(run) && !is_event_spreading(run),
        Moment::Chosen => has_just_chosen(run),
        Moment::Arrives(_) if has_chosen(run) => false,
        Moment::Arrives(kind) => {
            let next = run.machine().preview_next().and_then(|next| next.message);
            messages_in_flight(run, Some(kind)).any(|(message, _)| Some(message) == next)
        }
    }
}

/// True if some member of an overlay has yet to learn of a join or a crash.
fn is_event_spreading(run: &Run) -> bool {
    let Some(news) = run.goal().news else { return false };
    let mut statuses = run.machine().state().statuses();
    let is_in_flight = |kind: &&str| messages_in_flight(run, Some(kind)).next().is_some();
    statuses.any(|it| it == (news.property, VerdictStatus::Pending))
        || news.messages.iter().any(is_in_flight)
}

/// True if the protocol decides once, and its value is chosen.
fn has_chosen(run: &Run) -> bool {
    run.decides_once() && (has_quorum_voted(run) || has_decision(run) || is_settled(run))
}

/// True if a value is chosen, and no process has decided it.
fn has_just_chosen(run: &Run) -> bool {
    has_quorum_voted(run) && !has_decision(run)
}

/// True if a quorum has voted for one value. With a rule switched off, that locks no value.
fn has_quorum_voted(run: &Run) -> bool {
    let state = run.machine().state();
    let one_chosen = state.monitor(ONE_CHOSEN);
    let votes = one_chosen.map(|it| it.verdict(state.engine(), Language::English).witness);
    votes.is_some_and(|steps| !steps.is_empty()) || state.locked_value().is_some()
}

/// True if some process has decided.
fn has_decision(run: &Run) -> bool {
    let all = run.engine().configuration();
    let summaries = process_summaries(run.protocol(), all, Language::English);
    summaries.iter().any(|summary| summary.decided.is_some())
}

/// Plays on until `is_reached` holds. If it does not, stays at this step and returns false.
fn play_until(run: &mut Run, is_reached: impl Fn(&Run) -> bool) -> bool {
    let start = run.current_step();
    for _ in 0..WAITING_STEPS * run.scenario().processes {
        if is_reached(run) {
            return true;
        }
        if !run.tree.current_run_mut().advance() {
            break;
        }
    }
    run.seek(start);
    false
}

/// Returns the scenario with a button's settings. The number of servers stays the same.
fn with_settings_of(run: &Run, button: &ButtonSpec) -> Result<Scenario, PerformError> {
    let mut scenario = run.scenario().clone();
    for (parameter, value) in button.settings {
        let value = fill(run, value)?;
        scenario.set(parameter, &value).map_err(RunError::from)?;
        if let (CLIENTS, Ok(clients)) = (*parameter, value.parse::<usize>()) {
            let processes = servers(run).count() + clients;
            scenario.set("n", &processes.to_string()).map_err(RunError::from)?;
        }
    }
    let given: Vec<&str> = button.settings.iter().map(|(parameter, _)| *parameter).collect();
    let settled = run.protocol().settle(&mut scenario, &given);
    settled.map_err(|error| RunError::from(ScenarioError::from(error)))?;
    Ok(scenario)
}

impl Draft {
    /// Applies the button's actions, each as soon as its targets exist.
    fn press(&mut self, button: &ButtonSpec) -> Result<(), PerformError> {
        let templates: Vec<&str> = button.actions.split_terminator(';').collect();
        for (index, template) in templates.iter().enumerate() {
            play_until(&mut self.run, |run| fill(run, template).is_ok());
            let action: Action = fill(&self.run, template)?.parse().map_err(RunError::from)?;
            if is_request(&action) && index + 1 < templates.len() {
                self.try_request(action);
            } else {
                self.apply(&[action])?;
            }
        }
        Ok(())
    }

    /// Adds a node and asks it to join. `node` is a value of [`ADD_NODE`].
    pub(super) fn join_new_node(&mut self, space: &IdSpace, node: &str) -> Result<(), RunError> {
        add_node(&mut self.run, space, node)?;
        self.cause = self.run.tree.current_branch().cause.clone();
        let join = self.run.scenario().interventions.last();
        self.applied.extend(join.map(|join| join.action.clone()));
        Ok(())
    }

    /// Lets a new node join at the button's moment.
    fn add_node(
        &mut self,
        button: &ButtonSpec,
        space: &IdSpace,
        id: &str,
    ) -> Result<(), PerformError> {
        play_until(&mut self.run, |run| is_at(run, button.moment));
        let mut node = fill(&self.run, id)?;
        let contact = |id| SmallOverlay::of(&self.run)?.distant_contact(id);
        if let Some(contact) = space.format.parse(&node).and_then(contact) {
            node += &format!("&{}", contact.0);
        }
        Ok(self.join_new_node(space, &node)?)
    }

    /// Lets the join of an opening spread before the first fault, which is among `actions`. The
    /// overlay assumes that no other event overlaps with a join.
    pub(super) fn finish_opening_join(&mut self, actions: &[Action]) {
        let is_fault = |it: &Action| is_lasting_fault(it) && !matches!(it, Action::Move(..));
        let run = &mut self.run;
        let mut earlier = run.scenario().interventions.iter().map(|done| &done.action);
        let has_fault = earlier.any(|it| !is_request(it) && !matches!(it, Action::Move(..)));

        if is_overlay_opening(run) && !has_fault && actions.iter().any(is_fault) {
            play_until(run, |run| !is_event_spreading(run));
        }
    }

    /// Plays on to the button's moment. If that never comes, stays at this step and returns false.
    fn go_to_moment(&mut self, button: &ButtonSpec, rules: MoveRules) -> bool {
        if button.moment == Moment::Chosen && rules != MoveRules::Paused {
            for request in missing_values(&self.run) {
                self.run.seek(request.step - 1);
                self.try_request(request.action);
            }
        }
        if button.moment == Moment::Start {
            deliver_local_messages(&mut self.run);
        }
        let first = button.actions.split(';').next().unwrap_or_default();
        play_until(&mut self.run, |run| is_at(run, button.moment) && fill(run, first).is_ok())
    }
}
