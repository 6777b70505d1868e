//! Reads the visitor's moves from a run of a challenge.

use super::{Challenge, verdict};
use crate::course::task::LinkInterventions;
use crate::{Link, open_at_start};
use bivalent_engine::run::{Intervention, Scenario};
use bivalent_engine::sim::Action;
use bivalent_wire::words::Language;
use bivalent_wire::{EventView, Gesture};

/// What the visitor has done in a challenge.
#[derive(Clone)]
pub(super) struct Attempt {
    pub scenario: Scenario,
    /// The visitor's interventions.
    pub own: Vec<Intervention>,
    /// The number of moves that they amount to.
    pub spent: u32,
    /// True if the run replays a win with the settings of the challenge's repair.
    pub is_repaired: bool,
}

impl Attempt {
    /// Reads a run. Returns `None` unless it extends the challenge's start, and only by allowed moves.
    pub fn read(challenge: &Challenge, scenario: &Scenario) -> Option<Self> {
        let (spec, start) = (challenge.spec, &challenge.start);
        let settings = |of: &Scenario| LinkInterventions::of_scenario(of).settings;
        let is_repaired = settings(scenario) != settings(start);
        if is_repaired && settings(scenario) != settings(&challenge.with_repair(start)?) {
            return None;
        }

        let added = scenario.interventions.strip_prefix(&start.interventions[..])?;
        let (own, then) = added.split_at(added.len().checked_sub(challenge.then.len())?);
        let has_requests = then.iter().map(|request| &request.action).eq(&challenge.then);
        let is_early = own.first().is_some_and(|first| challenge.is_early_send(first));
        let first_step = if is_early { start.at } else { start.at + 1 };
        let begins_in_time = own.first().is_none_or(|first| first.step >= first_step);
        if !has_requests || !begins_in_time {
            return None;
        }

        let actions: Vec<Action> = own.iter().map(|done| done.action.clone()).collect();
        let spent = (challenge.count_moves(&actions)? - local_deliveries(scenario, own)) as u32;
        if let Some(budget) = spec.budget {
            let is_instant = added.iter().zip(first_step..).all(|(done, step)| done.step == step);
            if spent > budget || !is_instant {
                return None;
            }
        }

        let attempt = Self { scenario: scenario.clone(), own: own.to_vec(), spent, is_repaired };
        (!is_repaired || attempt.wins_without_repair(challenge)).then_some(attempt)
    }

    /// Returns the same moves with the settings of the challenge's start.
    pub fn without_repair(&self, challenge: &Challenge) -> Self {
        let interventions = self.scenario.interventions.clone();
        let scenario = Scenario { interventions, ..challenge.start.clone() };
        Self { scenario, is_repaired: false, ..self.clone() }
    }

    fn wins_without_repair(&self, challenge: &Challenge) -> bool {
        let verdict = verdict::judge(challenge, &self.without_repair(challenge), Language::English);
        verdict.is_some_and(|verdict| verdict.is_solved)
    }

    /// Returns the visitor's actions.
    pub fn actions(&self) -> Vec<Action> {
        self.own.iter().map(|done| done.action.clone()).collect()
    }

    /// Returns the step of the visitor's last intervention, or else `start`.
    pub fn last_step(&self, start: u32) -> u32 {
        self.own.last().map_or(start, |last| last.step)
    }
}

impl Challenge {
    /// Returns the number of moves that actions amount to, or `None` if one is not allowed.
    pub(super) fn count_moves(&self, mut actions: &[Action]) -> Option<usize> {
        let mut count = 0;
        while let Some(first) = actions.first() {
            let length = match self.clicks.iter().find(|click| actions.starts_with(click)) {
                Some(click) => click.len(),
                None if self.allows(first) => 1,
                None => return None,
            };
            actions = &actions[length..];
            count += 1;
        }
        Some(count)
    }

    /// True if the challenge's only move is a message that leaves just before the start's last
    /// delivery. In a diagram, the visitor can draw a send on either side of that receive.
    pub(super) fn is_early_send(&self, send: &Intervention) -> bool {
        let is_single_send = self.spec.gestures == [Gesture::Send] && self.spec.budget == Some(1);
        let is_step_free = self.start.interventions.last().is_some_and(|it| it.step < send.step);
        is_single_send && is_step_free && send.step == self.start.at
    }

    /// True if one of the challenge's gestures consists of this action.
    fn allows(&self, action: &Action) -> bool {
        let gesture = match action {
            Action::Crash(_) | Action::Recover(_, None) => Gesture::Crash,
            Action::Drop(message) if self.is_liar(message.from.0) => Gesture::Lie,
            Action::Drop(_) => Gesture::Drop,
            // Only the lag counts in a challenge with a budget, whose attempts are all tested.
            Action::Move(..) if self.spec.budget.is_none() => Gesture::Drag,
            Action::Lag(..) => Gesture::Drag,
            Action::Forge(..) => Gesture::Lie,
            Action::Deliver(_) => Gesture::Deliver,
            Action::Fire(_) if self.spec.guided && !self.is_in_solution(&action.to_string()) => {
                return false;
            }
            Action::Fire(_) => Gesture::Timeout,
            Action::Input(_, request) if request.starts_with("flip.") => Gesture::Bit,
            Action::Input(..) => Gesture::Send,
            _ => return false,
        };
        self.spec.gestures.contains(&gesture)
    }

    /// True if an action, in the syntax of links, is one of the solution's moves.
    pub(super) fn is_in_solution(&self, action: &str) -> bool {
        self.spec.moves.contains(&action)
    }

    /// True if the start makes this process Byzantine.
    fn is_liar(&self, process: u32) -> bool {
        self.start.interventions.iter().any(|done| match &done.action {
            Action::SetBehaviour(group, _) => group.iter().any(|member| member.0 == process),
            _ => false,
        })
    }
}

/// Counts the interventions that deliver a message which a process has sent to itself.
fn local_deliveries(scenario: &Scenario, own: &[Intervention]) -> usize {
    let is_delivery = |done: &&Intervention| matches!(done.action, Action::Deliver(_));
    let deliveries: Vec<u32> = own.iter().filter(is_delivery).map(|done| done.step).collect();
    let Some(&last) = deliveries.last() else { return 0 };

    let link = Link { scenario: scenario.clone(), checks: Vec::new() };
    let Ok(mut run) = open_at_start(link) else { return 0 };
    run.seek(last);

    let event = |step: u32| run.events(step, step + 1, Language::English).events.pop();
    deliveries.into_iter().filter_map(event).filter(is_local_delivery).count()
}

/// True if a process receives a message that it has sent to itself.
pub(super) fn is_local_delivery(event: &EventView) -> bool {
    event.received.as_ref().is_some_and(|message| message.from == message.to)
}
