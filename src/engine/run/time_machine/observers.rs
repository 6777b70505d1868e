//! The observers that pass a step on to the monitors, the event log and the preview.

use super::StepPreview;
use crate::check::Monitor;
use crate::run::log::{EventLog, LogPage, LoggedEffect, StepRecord};
use crate::sim::{Action, Event, ObservedEffect, Observer, Process, Time};

/// Passes an effect on to the monitors.
fn notify_effect<P: Process>(
    monitors: &mut [Box<dyn Monitor<P>>],
    step: u32,
    what: &ObservedEffect<'_, P>,
) {
    match what {
        ObservedEffect::Output(p, output) => {
            monitors.iter_mut().for_each(|m| m.on_output(step, *p, output));
        }
        ObservedEffect::Sent { id, .. } => monitors.iter_mut().for_each(|m| m.on_send(step, *id)),
        _ => {}
    }
}

fn notify_event<P: Process>(monitors: &mut [Box<dyn Monitor<P>>], step: u32, event: &Event<P>) {
    monitors.iter_mut().for_each(|m| m.on_step_start(event.process()));
    match event {
        Event::Deliver { id, to, .. } => {
            monitors.iter_mut().for_each(|m| m.on_deliver(step, *id, *to));
        }
        Event::Intervention(action) if let Action::SetBehaviour(group, _) = &**action => {
            for monitor in monitors {
                group.iter().for_each(|p| monitor.on_byzantine(step, *p));
            }
        }
        _ => {}
    }
}

pub(super) struct RecordingObserver<'a, P: Process> {
    pub(super) events: &'a mut EventLog<P>,
    pub(super) monitors: &'a mut [Box<dyn Monitor<P>>],
    pub(super) step: u32,
}

impl<P: Process> Observer<P> for RecordingObserver<'_, P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        notify_event(self.monitors, self.step, event);
        self.events.event(time, event);
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        notify_effect(self.monitors, self.step, &what);
        self.events.effect(what)
    }
}

pub(super) struct MonitorObserver<'a, P: Process> {
    pub(super) monitors: &'a mut [Box<dyn Monitor<P>>],
    pub(super) step: u32,
    pub(super) next_number: u32,
}

impl<P: Process> Observer<P> for MonitorObserver<'_, P> {
    fn event(&mut self, _: Time, event: &Event<P>) {
        notify_event(self.monitors, self.step, event);
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        notify_effect(self.monitors, self.step, &what);
        self.next_number += 1;
        self.next_number - 1
    }
}

/// An observer that also shows each effect to a function.
pub(super) struct ForwardingObserver<'a, P: Process> {
    pub(super) listener: MonitorObserver<'a, P>,
    pub(super) watch: &'a mut dyn FnMut(&ObservedEffect<'_, P>),
}

impl<P: Process> Observer<P> for ForwardingObserver<'_, P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        self.listener.event(time, event);
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        (self.watch)(&what);
        self.listener.effect(what)
    }
}

/// An observer for [`TimeMachine::preview_next`] that records a preview of the next step.
pub(super) struct PreviewObserver<'a, P: Process> {
    pub(super) listener: MonitorObserver<'a, P>,
    pub(super) coming: Option<StepPreview>,
}

impl<P: Process> Observer<P> for PreviewObserver<'_, P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        let (message, timer) = match event {
            Event::Deliver { id, .. } => (Some(*id), None),
            Event::Fire { id, .. } => (None, Some(*id)),
            _ => (None, None),
        };
        let process = event.process();
        let has_effect = !matches!(event, Event::Idle | Event::Refused(_));
        self.coming =
            Some(StepPreview { time, message, timer, process, has_effect, violates: false });
        self.listener.event(time, event);
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        if let Some(next_step) = &mut self.coming {
            match &what {
                ObservedEffect::Ignored(..) => next_step.has_effect = false,
                ObservedEffect::Lost { id, .. } if next_step.message == Some(*id) => {
                    next_step.has_effect = false
                }
                ObservedEffect::CrashedMidStep(_) => next_step.has_effect = true,
                _ => {}
            }
        }
        self.listener.effect(what)
    }
}

/// An observer that writes a page of replayed steps.
pub(super) struct PageObserver<P: Process> {
    pub(super) page: LogPage<P>,
    /// The first step of the page.
    pub(super) start: u32,
    pub(super) step: u32,
    pub(super) next_number: u32,
}

impl<P: Process> Observer<P> for PageObserver<P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        self.step += 1;
        if self.step >= self.start {
            self.page.push_step(StepRecord { time, event: event.clone() });
        }
    }

    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32 {
        if self.step >= self.start {
            self.page.push_effect(LoggedEffect::from(&what));
        }
        self.next_number += 1;
        self.next_number - 1
    }
}
