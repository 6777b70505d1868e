//! The states of the monitors, and their steps.

use super::{Cache, Computed, Miss, Monitors, Observation};
use bivalent_engine::check::{GoalKind, Monitor};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Process, ProcessId, ProcessState, digest_of};
use bivalent_statespace::Id;

/// The goal of a liveness property, or one process's part of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Goal {
    /// The index of the property's monitor.
    pub monitor: usize,
    pub process: Option<ProcessId>,
    /// True if a loop violates the property by leaving the goal, and not only by never reaching it.
    pub is_stable: bool,
}

/// A state of all monitors.
pub struct MonitorSet<P: Protocol> {
    pub monitors: Monitors<P>,
    pub fingerprint: u64,
    pub is_target: bool,
    /// The goals that must be reached eventually and are not reached now.
    pub unmet: Vec<Goal>,
}

impl<P: Protocol> Cache<P> {
    /// Returns the id of the monitor set after a step with this observation.
    pub fn observe(&self, monitors: Id, observation: Id) -> Result<Id, Miss> {
        let miss = Miss::Monitors { monitors, observation };
        self.monitor_steps.get(miss.key()).ok_or(miss)
    }

    /// Returns the [next monitor set](Self::observe), which it computes if it is missing.
    pub fn step_monitors(&mut self, monitors: Id, observation: Id) -> Id {
        self.observe(monitors, observation).unwrap_or_else(|miss| {
            self.fill(miss);
            self.step_monitors(monitors, observation)
        })
    }

    /// Returns every computed state of a property's monitor.
    pub fn states_of_monitor(&self, name: &str) -> impl Iterator<Item = &dyn Monitor<P::Process>> {
        let index = self.monitor_set(0).monitors.iter().position(|it| it.name() == name);
        self.monitor_sets.iter().filter_map(move |set| Some(set.monitors[index?].as_ref()))
    }

    /// True if the monitors ignore the steps with this observation.
    pub fn is_silent(&self, observation: Id) -> bool {
        self.observations[observation as usize].is_silent
    }

    /// Returns each monitor's digest of some outputs and a local state.
    pub fn monitor_inputs(
        &self,
        outputs: &[<P::Process as Process>::Output],
        state: &ProcessState<P::Process>,
    ) -> Vec<Option<u128>> {
        let monitors = self.monitor_set(0).monitors.iter();
        monitors.map(|it| it.input_digest(outputs, state.local_state())).collect()
    }

    pub(super) fn compute_monitors(&self, monitors: Id, step: &Observation<P>) -> Computed<P> {
        let mut monitors = self.monitor_set(monitors).monitors.clone();
        let (p, ref state) = *self.locals.values[step.after as usize];
        for monitor in &mut monitors {
            step.outputs.iter().for_each(|output| monitor.on_output(0, p, output));
            if step.turns_byzantine {
                monitor.on_byzantine(0, p);
            }
            monitor.on_state(0, p, state.local_state());
        }
        let fingerprint = fingerprint::<P>(&monitors);
        match self.monitor_sets.id(fingerprint) {
            Some(id) => Computed::KnownMonitors(id),
            None => Computed::NewMonitors(self.evaluate_monitors(monitors, fingerprint)),
        }
    }

    pub(super) fn evaluate_monitors(
        &self,
        monitors: Monitors<P>,
        fingerprint: u64,
    ) -> MonitorSet<P> {
        let (mut is_target, mut unmet) = (false, Vec::new());
        for (index, monitor) in monitors.iter().enumerate() {
            is_target |= self.is_searched[index]
                && self.environment.target.is_reached(monitor.as_ref()) == Some(true);
            if self.rules.requires_goal(monitor.as_ref())
                && monitor.is_goal_reached() == Some(false)
            {
                let is_stable = monitor.search_traits().goal == GoalKind::Stable;
                let waiting = monitor.waiting_processes();
                let parts = waiting.iter().map(Some).chain(waiting.is_empty().then_some(None));
                unmet.extend(parts.map(|process| Goal { monitor: index, process, is_stable }));
            }
        }
        MonitorSet { monitors, fingerprint, is_target, unmet }
    }
}

pub(super) fn fingerprint<P: Protocol>(monitors: &Monitors<P>) -> u64 {
    digest_of(&monitors.iter().map(|it| it.fingerprint()).collect::<Vec<_>>()) as u64
}
