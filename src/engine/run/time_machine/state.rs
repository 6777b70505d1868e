//! The state of a run at one step: the engine and its monitors.

use super::ActionOf;
use super::observers::{ForwardingObserver, MonitorObserver};
use crate::check::{Monitor, Value, VerdictClaim, VerdictStatus};
use crate::run::protocol::Protocol;
use crate::sim::{Engine, ObservedEffect, Observer, ProcessSet, TimerId};
use bivalent_wire::OperationView;
use bivalent_wire::property::{AGREEMENT, NO_ERRORS};

type Monitors<P> = Vec<Box<dyn Monitor<<P as Protocol>::Process>>>;

/// The state of a run at one step, without its log. A clone is independent, so it can be stepped
/// without affecting the run.
#[derive(Clone)]
pub struct RunState<P: Protocol> {
    pub(super) protocol: P,
    pub(super) engine: Engine<P::Process>,
    pub(super) monitors: Monitors<P>,
}

impl<P: Protocol> RunState<P> {
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    pub fn engine(&self) -> &Engine<P::Process> {
        &self.engine
    }

    pub fn monitors(&self) -> &[Box<dyn Monitor<P::Process>>] {
        &self.monitors
    }

    /// Returns the monitor of the property with this name.
    pub fn monitor(&self, property: &str) -> Option<&dyn Monitor<P::Process>> {
        self.monitors.iter().map(Box::as_ref).find(|monitor| monitor.name() == property)
    }

    /// Returns the history of operations, if a monitor checks one. Times are steps.
    pub fn operation_history(&self) -> Vec<OperationView> {
        let mut histories = self.monitors.iter().map(|monitor| monitor.history());
        histories.find(|history| !history.is_empty()).unwrap_or_default()
    }

    /// True if the processes run a program with `assert` statements.
    pub fn has_assertions(&self) -> bool {
        self.monitors.iter().any(|monitor| monitor.search_traits().has_assertions)
    }

    /// True if a program has stopped with an error other than a failed assertion.
    pub fn has_runtime_error(&self) -> bool {
        let errors = self.monitor(NO_ERRORS);
        errors.is_some_and(|it| it.is_violated() == Some(true) && it.failed_assertion().is_none())
    }

    /// Returns the value that the votes of this run have made the only one that can be decided.
    pub fn locked_value(&self) -> Option<Value> {
        self.monitor(AGREEMENT)?.claims(self.engine()).into_iter().find_map(|claim| match claim {
            VerdictClaim::ValueLocked { value } => Some(value),
            _ => None,
        })
    }

    /// Returns a copy with `monitor` as its only monitor.
    pub fn with_only_monitor(&self, monitor: Box<dyn Monitor<P::Process>>) -> Self {
        self.with_monitors(vec![monitor])
    }

    /// Returns a copy with other monitors.
    pub fn with_monitors(&self, monitors: Monitors<P>) -> Self {
        Self { protocol: self.protocol.clone(), engine: self.engine.clone(), monitors }
    }

    /// Returns a copy that continues with negligible latency and another seed.
    pub fn with_negligible_latency(&self, seed: u64) -> Self {
        Self { engine: self.engine.with_negligible_latency(seed), ..self.clone() }
    }

    /// Returns a copy that continues under an asynchronous schedule with another seed.
    pub fn with_random_schedule(&self, seed: u64) -> Self {
        Self { engine: self.engine.with_random_schedule(seed), ..self.clone() }
    }

    /// The status of each property.
    pub fn statuses(&self) -> impl Iterator<Item = (&'static str, VerdictStatus)> {
        self.monitors.iter().map(|monitor| (monitor.name(), monitor.status(&self.engine)))
    }

    /// True unless the algorithm makes no promise about the property with this name.
    pub fn promises(&self, property: &str) -> bool {
        let mut named = self.monitors.iter().filter(|monitor| monitor.name() == property);
        named.all(|monitor| !monitor.search_traits().is_on_request)
    }

    /// Takes the next scheduled step. Returns false if nothing is pending, or a memory limit is exceeded.
    pub fn step(&mut self) -> bool {
        if self.engine.memory_overrun().is_some() {
            return false;
        }
        let step = self.engine.step_count() + 1;
        let mut listener = MonitorObserver { monitors: &mut self.monitors, step, next_number: 0 };
        let moved = self.engine.step(&mut listener);
        self.finish_step();
        moved
    }

    /// Applies an injected fault or other user action as the next step.
    pub fn intervene(&mut self, action: ActionOf<P>) {
        let step = self.engine.step_count() + 1;
        let mut listener = MonitorObserver { monitors: &mut self.monitors, step, next_number: 0 };
        self.engine.intervene(action, &mut listener);
        self.finish_step();
    }

    /// Advances time to the deadline of a pending timer, without taking a step.
    pub fn advance_to_deadline(&mut self, id: TimerId) {
        self.engine.advance_to_deadline(id);
    }

    /// Lets `take` take one step of the engine, and shows its effects to `watch`.
    pub fn step_with<T>(
        &mut self,
        take: impl FnOnce(&mut Engine<P::Process>, &mut dyn Observer<P::Process>) -> T,
        watch: &mut dyn FnMut(&ObservedEffect<'_, P::Process>),
    ) -> T {
        let step = self.engine.step_count() + 1;
        let listener = MonitorObserver { monitors: &mut self.monitors, step, next_number: 0 };
        let result = take(&mut self.engine, &mut ForwardingObserver { listener, watch });
        self.finish_step();
        result
    }

    /// Passes the state after a step to the monitors. Returns the processes that it affected.
    pub(super) fn finish_step(&mut self) -> ProcessSet {
        let step = self.engine.step_count();
        let touched = self.engine.take_touched();
        let configuration = self.engine.configuration();
        for monitor in &mut self.monitors {
            touched
                .iter()
                .for_each(|p| monitor.on_state(step, p, configuration.state_of(p).local_state()));
            monitor.on_step_end(&self.engine);
        }
        touched
    }
}
