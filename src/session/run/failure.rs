//! Picks the property to report when several have failed, and tells whether the others are proved.

use super::Run;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, RunState, TimeMachine};
use bivalent_protocols::{AnyProtocol, parts, python};
use bivalent_wire::property::{is_assumption, main_properties};

/// A property that has failed, and the step at which it did.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Failure {
    /// The index of the property's monitor.
    pub property: usize,
    pub step: u32,
}

impl Failure {
    /// Picks the failure to report. A counterexample ends at the step `preferred`.
    pub fn pick(
        state: &RunState<AnyProtocol>,
        failures: impl IntoIterator<Item = Self>,
        preferred: Option<u32>,
    ) -> Option<Self> {
        let monitors = state.monitors();
        let guarantees =
            failures.into_iter().filter(|it| !is_assumption(monitors[it.property].name()));
        guarantees.min_by_key(|failure| {
            let monitor = &monitors[failure.property];
            let traits = monitor.search_traits();
            let is_injected = !monitor.depends_on_algorithm();
            (
                traits.is_on_request,
                is_injected,
                traits.is_precursor,
                Some(failure.step) != preferred,
                failure.is_minor(state),
                failure.step,
            )
        })
    }

    /// True if the simple screen shows the property only when it fails.
    fn is_minor(self, state: &RunState<AnyProtocol>) -> bool {
        let names: Vec<&str> = state.monitors().iter().map(|monitor| monitor.name()).collect();
        let main = main_properties(&names, state.protocol().info().presentation.main_properties);
        main.iter().all(|name| name != names[self.property])
    }

    /// Returns an earlier violation of a minor property. It is closer to the fault, so its cause
    /// is more precise.
    pub fn forerunner(self, machine: &TimeMachine<AnyProtocol>) -> Option<Self> {
        // The properties of a program need not have anything to do with each other.
        if machine.protocol().info().name == python::ABOUT.name {
            return None;
        }

        let state = machine.state();
        let earlier = Self::violations(machine).filter(|it| it.step < self.step);
        let first = Self::pick(state, earlier.filter(|it| it.is_minor(state)), None)?;

        let monitor = &state.monitors()[first.property];
        let is_consequence =
            monitor.depends_on_algorithm() && !monitor.search_traits().is_precursor;
        is_consequence.then_some(first)
    }

    /// Returns the liveness property of a user's program that is false, if the run has ended.
    pub fn missed_goal(machine: &TimeMachine<AnyProtocol>, run: &Run) -> Option<Self> {
        let has_ended = machine.is_over() && machine.engine().is_quiescent() && machine.step() > 0;
        if !has_ended || machine.protocol().info().name != python::ABOUT.name {
            return None;
        }
        let (property, _) =
            machine.state().monitors().iter().enumerate().find(|(index, monitor)| {
                let status = monitor.status(machine.engine());
                run.explains(*index)
                    && monitor.must_hold_eventually()
                    && matches!(status, VerdictStatus::Pending | VerdictStatus::Impossible)
            })?;
        Some(Self { property, step: machine.step() })
    }

    /// Returns the first violation of each property in the steps that were simulated.
    pub fn violations(machine: &TimeMachine<AnyProtocol>) -> impl Iterator<Item = Self> {
        machine.verdict_timelines().enumerate().filter_map(|(property, (_, timeline))| {
            let (step, _) = timeline.iter().find(|(_, it)| *it == VerdictStatus::Violated)?;
            Some(Self { property, step: *step })
        })
    }
}

impl Run {
    /// True if the script may explain a failure of the property with this index.
    pub(crate) fn explains(&self, property: usize) -> bool {
        self.explained_property.is_none_or(|only| only as usize == property)
    }

    /// Returns the failure to report among the properties that now have this verdict.
    pub(crate) fn failure(&self, verdict: VerdictStatus) -> Option<Failure> {
        let (machine, now) = (self.machine(), self.current_step());
        let failures =
            machine.verdict_timelines().enumerate().filter_map(|(property, (_, all))| {
                let &(step, status) = all.iter().rfind(|(step, _)| *step <= now)?;
                (status == verdict).then_some(Failure { property, step })
            });
        Failure::pick(machine.state(), failures, self.last_own_step())
    }

    /// Returns the name of the property to report among those that now have this verdict.
    pub fn failed_property(&self, verdict: VerdictStatus) -> Option<&'static str> {
        let failure = self.failure(verdict)?;
        Some(self.machine().state().monitors()[failure.property].name())
    }

    /// True if the run is of a program whose warning withholds the tick.
    pub(crate) fn is_unproved(&self) -> bool {
        self.difference_line().is_some()
    }

    /// Returns a line of the run's program whose warning withholds the tick.
    pub fn difference_line(&self) -> Option<u32> {
        // The flag keeps the compiler out of the small engines.
        if !parts::python::PART.is_linked() || *self.protocol() != AnyProtocol::Python {
            return None;
        }
        python::warning_line(&python::scripts(self.engine()))
    }
}
