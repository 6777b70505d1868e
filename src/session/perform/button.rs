//! Presses a named button: finds its moment, and applies its actions there.

use super::draft::Draft;
use super::{PerformError, is_request, unlisted};
use crate::{OpenRun, process_summaries};
use bivalent_engine::run::{BranchCause, IdSpace, Protocol, RunError, Scenario, ScenarioError};
use bivalent_engine::sim::Action;
use bivalent_protocols::shared::screen::{ButtonSpec, Moment};
use bivalent_wire::identifiers::ADD_NODE;
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::words::Language;
use bivalent_wire::{ActionKind, CLIENTS, VerdictStatus};

/// The number of steps for which a button waits for its moment, per process.
const WAITING_STEPS: u32 = 200;

impl OpenRun {
    /// Returns the button with this name, if it applies at the current step.
    pub(super) fn button(&self, name: &str) -> Option<ButtonSpec> {
        let mut all = self.protocol().screen()?.buttons.iter();
        let shown = all.find(|button| button.name == name && self.satisfies(button.guard));
        shown.copied().or_else(|| unlisted::button(name))
    }

    fn is_at(&self, moment: Moment) -> bool {
        match moment {
            Moment::Possible | Moment::Start => true,
            Moment::Idle => self.is_settled() && !self.is_event_spreading(),
            Moment::Chosen => self.has_just_chosen(),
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

    /// True if a value is chosen, and no process has decided it.
    pub(super) fn has_just_chosen(&self) -> bool {
        self.has_quorum_voted() && !self.has_decision()
    }

    /// True if a quorum has voted for one value. With a rule switched off, that locks no value.
    pub(super) fn has_quorum_voted(&self) -> bool {
        let state = self.tree.current_run().state();
        let one_chosen = state.monitors().iter().find(|monitor| monitor.name() == ONE_CHOSEN);
        let votes = one_chosen.map(|it| it.verdict(state.engine(), Language::English).witness);
        votes.is_some_and(|steps| !steps.is_empty()) || state.locked_value().is_some()
    }

    /// True if some process has decided.
    pub(super) fn has_decision(&self) -> bool {
        let all = self.tree.current_run().engine().configuration();
        let summaries = process_summaries(self.protocol(), all, Language::English);
        summaries.iter().any(|summary| summary.decided.is_some())
    }

    /// Plays on until `is_reached` holds. If it does not, stays at this step and returns false.
    pub(super) fn play_until(&mut self, is_reached: impl Fn(&Self) -> bool) -> bool {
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
    pub(super) fn press(
        &mut self,
        button: &ButtonSpec,
        keeps_deliveries: bool,
    ) -> Result<(), PerformError> {
        if let ([(ADD_NODE, id)], Some(space)) = (button.settings, self.run.id_space()) {
            return self.add_node(button, &space, id);
        }
        if button.moment == Moment::Start || !button.settings.is_empty() {
            if let Some((parameter, value)) = button.settings.first() {
                let value = self.run.fill(value)?;
                self.cause = BranchCause::Set { parameter: (*parameter).to_owned(), value };
            }
            *self = self.replayed(self.run.with_settings_of(button)?)?;
        }
        let templates: Vec<&str> = button.actions.split_terminator(';').collect();
        let Some(first) = templates.first() else { return Ok(()) };
        self.go_to_moment(button, first, keeps_deliveries)?;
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

    /// Lets a new node join. Each of the button's requests follows when the network is empty.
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
        self.join_new_node(space, &node)?;
        let joined = self.run.current_step();
        for template in button.actions.split_terminator(';') {
            self.run.play_until(|run| run.messages_in_flight(None).next().is_none());
            let request: Action = self.run.fill(template)?.parse().map_err(RunError::from)?;
            self.try_request(request);
        }
        self.run.seek(joined);
        Ok(())
    }

    /// Plays on to the button's moment, or rewinds a protocol that decides once if it has passed.
    /// If the moment never comes, the button acts as soon as it can.
    fn go_to_moment(
        &mut self,
        button: &ButtonSpec,
        action: &str,
        keeps_deliveries: bool,
    ) -> Result<(), RunError> {
        let is_ready = |run: &OpenRun| run.is_at(button.moment) && run.fill(action).is_ok();
        let is_in_time = |run: &OpenRun| button.moment == Moment::Chosen || !run.has_chosen();

        // A run that will choose nothing must keep its course, since a new proposal may revive it.
        let awaits_choice = button.moment == Moment::Chosen && !self.run.has_chosen();
        let may_rewind =
            !self.is_replayed && button.kind != ActionKind::Repair && self.run.decides_once();
        if awaits_choice || !may_rewind {
            self.run.play_until(is_ready);
            return Ok(());
        }
        if self.run.play_until(|run| is_ready(run) && is_in_time(run)) {
            return Ok(());
        }

        // Any earlier than necessary, another value could be chosen than the one on the screen.
        if keeps_deliveries && let Some(earlier) = self.back_to_last(is_ready)? {
            *self = earlier;
        } else {
            *self = self.replayed(self.run.scenario().clone())?;
            self.run.play_until(is_ready);
        }
        Ok(())
    }
}
