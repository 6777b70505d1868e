//! Presses a named button: finds its moment, and applies its actions there.

use super::draft::Draft;
use super::new_run::{Faults, is_lasting_fault};
use super::{PerformError, is_request, unlisted};
use crate::run::timely::TIMELY;
use crate::{OpenRun, process_summaries};
use bivalent_engine::run::{BranchCause, IdSpace, Protocol, RunError, Scenario, ScenarioError};
use bivalent_engine::sim::Action;
use bivalent_protocols::shared::screen::{ButtonSpec, Moment};
use bivalent_wire::overlays::identifiers::ADD_NODE;
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::words::Language;
use bivalent_wire::{ActionKind, CLIENTS, MoveRules, OutcomeKind, VerdictStatus};

/// The number of steps for which a button waits for its moment, per process.
const WAITING_STEPS: u32 = 200;

impl OpenRun {
    /// Returns the button with this name, if it applies at the current step.
    pub(super) fn button(&self, name: &str) -> Option<ButtonSpec> {
        let mut all = self.protocol().screen()?.buttons.iter();
        let shown = all.find(|button| button.name == name && self.satisfies(button.guard));
        shown.copied().or_else(|| unlisted::button(name))
    }

    /// Presses a button in the run on the screen, or in a new one if its moment has passed.
    pub(super) fn draft_button(
        &self,
        button: &ButtonSpec,
        rules: MoveRules,
    ) -> Result<Draft, PerformError> {
        let mut step = self.after_scripted_requests();
        if rules == MoveRules::FreePlay && self.keeps_drawing() && self.has_own_action() {
            step = step.max(self.last_intervention_step());
        }

        let mut draft = Draft::at(self, step)?;
        if rules == MoveRules::FreePlay && self.is_asynchronous_for_script() {
            draft.try_request(TIMELY);
        }
        if let ([(ADD_NODE, id)], Some(space)) = (button.settings, self.id_space()) {
            draft.add_node(button, &space, id)?;
            return Ok(draft);
        }
        if self.needs_new_run(button, rules) {
            return self.button_in_new_run(button, rules);
        }

        // A run that will choose nothing keeps its course, since a new proposal may revive it.
        let is_reached = draft.go_to_moment(button, rules);
        if !is_reached && self.can_miss(button) && button.moment != Moment::Chosen {
            return self.button_in_new_run(button, rules);
        }
        draft.press(button)?;

        let variant =
            (rules == MoveRules::FreePlay).then(|| draft.run.violating_variant(&draft.applied));
        let Some(variant) = variant.flatten() else { return Ok(draft) };
        if variant.after >= self.current_step() {
            return Ok(draft.with_variant(&variant)?);
        }

        // The step that exposes the missing rule has passed, and a new run may not have it either.
        let again = self.button_in_new_run(button, rules)?;
        let outcome = again.run.outcome(Language::English);
        let is_violated = outcome.is_some_and(|outcome| outcome.kind == OutcomeKind::Violated);
        Ok(if is_violated { again } else { draft })
    }

    /// True if it is clear without looking ahead that the run has no room for the button.
    fn needs_new_run(&self, button: &ButtonSpec, rules: MoveRules) -> bool {
        if !button.settings.is_empty() {
            return true;
        }
        if rules == MoveRules::FreePlay && self.has_violation() && self.ends_violated_run(button) {
            return true;
        }

        match button.moment {
            Moment::Start => {
                self.tree.current_run().engine().now().0 > 0 || self.has_scripted_order()
            }
            _ if !self.can_miss(button) => false,
            Moment::Possible | Moment::Idle => self.is_finished(),
            Moment::Chosen => self.has_chosen() && !self.has_just_chosen(),
            Moment::Arrives(_) => self.has_chosen(),
        }
    }

    /// True if the button is a fault or a repair, for which a gesture would also start a new run.
    fn ends_violated_run(&self, button: &ButtonSpec) -> bool {
        let verb = button.actions.split('.').next();
        let heals_overlay = verb == Some("join") && self.id_space().is_some();
        !matches!(verb, Some("ask" | "drop")) && !heals_overlay && !self.has_own_rules()
    }

    /// True if the button's moment may never return. A repair applies at any time.
    fn can_miss(&self, button: &ButtonSpec) -> bool {
        self.decides_once() && button.kind != ActionKind::Repair
    }

    fn button_in_new_run(
        &self,
        button: &ButtonSpec,
        rules: MoveRules,
    ) -> Result<Draft, PerformError> {
        // The point of another setting is to try the same faults against it.
        let is_free_play = rules == MoveRules::FreePlay;
        let forgets = is_free_play && button.settings.is_empty() && self.has_violation();
        let faults = if forgets { Faults::Forgotten } else { Faults::Kept };

        let mut draft = self.new_run(self.with_settings_of(button)?, faults, &[], rules)?;
        draft.has_new_setting = button.kind == ActionKind::Setting && !button.settings.is_empty();
        if let Some((parameter, value)) = button.settings.first() {
            let (parameter, value) = ((*parameter).to_owned(), self.fill(value)?);
            draft.cause = BranchCause::Set { parameter, value };
        }
        // Without the earlier faults, there is nothing to repair.
        if button.kind == ActionKind::Repair {
            return Ok(draft);
        }

        draft.go_to_moment(button, rules);
        draft.press(button)?;
        match is_free_play.then(|| draft.run.violating_variant(&draft.applied)).flatten() {
            Some(variant) => Ok(draft.with_variant(&variant)?),
            None => Ok(draft),
        }
    }

    fn is_at(&self, moment: Moment) -> bool {
        match moment {
            Moment::Possible | Moment::Start => true,
            Moment::Idle => self.is_settled() && !self.is_event_spreading(),
            Moment::Chosen => self.has_just_chosen(),
            Moment::Arrives(_) if self.has_chosen() => false,
            Moment::Arrives(kind) => {
                let next = self.tree.current_run().preview_next().and_then(|next| next.message);
                self.messages_in_flight(Some(kind)).any(|(message, _)| Some(message) == next)
            }
        }
    }

    /// True if some member of an overlay has yet to learn of a join or a crash.
    fn is_event_spreading(&self) -> bool {
        let Some(news) = self.goal().news else { return false };
        let mut statuses = self.tree.current_run().state().statuses();
        let is_in_flight = |kind: &&str| self.messages_in_flight(Some(kind)).next().is_some();
        statuses.any(|it| it == (news.property, VerdictStatus::Pending))
            || news.messages.iter().any(is_in_flight)
    }

    /// True if the protocol decides once, and its value is chosen.
    fn has_chosen(&self) -> bool {
        self.decides_once() && (self.has_quorum_voted() || self.has_decision() || self.is_settled())
    }

    /// True if a value is chosen, and no process has decided it.
    fn has_just_chosen(&self) -> bool {
        self.has_quorum_voted() && !self.has_decision()
    }

    /// True if a quorum has voted for one value. With a rule switched off, that locks no value.
    fn has_quorum_voted(&self) -> bool {
        let state = self.tree.current_run().state();
        let one_chosen = state.monitors().iter().find(|monitor| monitor.name() == ONE_CHOSEN);
        let votes = one_chosen.map(|it| it.verdict(state.engine(), Language::English).witness);
        votes.is_some_and(|steps| !steps.is_empty()) || state.locked_value().is_some()
    }

    /// True if some process has decided.
    fn has_decision(&self) -> bool {
        let all = self.tree.current_run().engine().configuration();
        let summaries = process_summaries(self.protocol(), all, Language::English);
        summaries.iter().any(|summary| summary.decided.is_some())
    }

    /// Plays on until `is_reached` holds. If it does not, stays at this step and returns false.
    fn play_until(&mut self, is_reached: impl Fn(&Self) -> bool) -> bool {
        let start = self.current_step();
        for _ in 0..WAITING_STEPS * self.scenario().processes {
            if is_reached(self) {
                return true;
            }
            if !self.tree.current_run_mut().advance() {
                break;
            }
        }
        self.seek(start);
        false
    }

    /// Returns the scenario with a button's settings. The number of servers stays the same.
    fn with_settings_of(&self, button: &ButtonSpec) -> Result<Scenario, PerformError> {
        let mut scenario = self.scenario().clone();
        for (parameter, value) in button.settings {
            let value = self.fill(value)?;
            scenario.set(parameter, &value).map_err(RunError::from)?;
            if let (CLIENTS, Ok(clients)) = (*parameter, value.parse::<usize>()) {
                let processes = self.servers().count() + clients;
                scenario.set("n", &processes.to_string()).map_err(RunError::from)?;
            }
        }
        let given: Vec<&str> = button.settings.iter().map(|(parameter, _)| *parameter).collect();
        let settled = self.protocol().settle(&mut scenario, &given);
        settled.map_err(|error| RunError::from(ScenarioError::from(error)))?;
        Ok(scenario)
    }
}

impl Draft {
    /// Applies the button's actions, each as soon as its targets exist.
    fn press(&mut self, button: &ButtonSpec) -> Result<(), PerformError> {
        let templates: Vec<&str> = button.actions.split_terminator(';').collect();
        for (index, template) in templates.iter().enumerate() {
            self.run.play_until(|run| run.fill(template).is_ok());
            let action: Action = self.run.fill(template)?.parse().map_err(RunError::from)?;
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
        self.run.add_node(space, node)?;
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
        self.run.play_until(|run| run.is_at(button.moment));
        let mut node = self.run.fill(id)?;
        if let Some(contact) =
            space.format.parse(&node).and_then(|id| self.run.distant_contact(space, id))
        {
            node += &format!("&{}", contact.0);
        }
        Ok(self.join_new_node(space, &node)?)
    }

    /// Lets the join of an opening spread before the first fault, which is among `actions`. The
    /// overlay assumes that no other event overlaps with a join.
    pub(super) fn finish_opening_join(&mut self, actions: &[Action]) {
        let is_fault = |it: &Action| is_lasting_fault(it) && !matches!(it, Action::Move(..));
        let run = &mut self.run;
        let has_fault = run
            .scenario()
            .interventions
            .iter()
            .any(|done| !is_request(&done.action) && !matches!(done.action, Action::Move(..)));

        if run.is_overlay_opening() && !has_fault && actions.iter().any(is_fault) {
            run.play_until(|run| !run.is_event_spreading());
        }
    }

    /// Plays on to the button's moment. If that never comes, stays at this step and returns false.
    fn go_to_moment(&mut self, button: &ButtonSpec, rules: MoveRules) -> bool {
        if button.moment == Moment::Chosen && rules != MoveRules::Paused {
            for request in self.run.missing_values() {
                self.run.seek(request.step - 1);
                self.try_request(request.action);
            }
        }
        if button.moment == Moment::Start {
            self.run.deliver_local_messages();
        }
        let first = button.actions.split(';').next().unwrap_or_default();
        self.run.play_until(|run| run.is_at(button.moment) && run.fill(first).is_ok())
    }
}
