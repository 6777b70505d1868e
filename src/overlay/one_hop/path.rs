//! The messages that carried an event.

use super::{Kind, OneHop, Wave};
use bivalent_engine::sim::Time;

/// A message that carried events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub kind: Kind,
    pub from: u32,
    pub to: u32,
    pub sent: Time,
    /// The time of arrival, which may be in the future. [`Time::NEVER`] if the message was lost.
    pub arrived: Time,
    /// The events that it carried. Within a slice, only a full log lists more than the watched one.
    pub events: Vec<u32>,
}

impl OneHop {
    /// Starts recording the messages that carry `event`, in place of any earlier one.
    pub fn watch(&mut self, event: Option<u32>) {
        self.watched = event;
        if !self.settings.log {
            self.steps.clear();
        }
    }

    /// The event that is watched.
    pub fn watched(&self) -> Option<u32> {
        self.watched
    }

    /// Returns the past and scheduled messages that carry an event, in order of arrival. They are
    /// complete only with [`Settings::log`](super::Settings::log) or for the watched event.
    pub fn path(&self, event: u32) -> Vec<Step> {
        let mut steps = self.steps.clone();
        for (number, unit) in self.units.iter().enumerate() {
            let slice = self.layout.slice_of_unit(number as u32);
            for wave in &unit.waves {
                let events = self.event_numbers(slice, wave.from, wave.to);
                if events.contains(&event) {
                    steps.extend(self.steps_of(wave, &events));
                }
            }
        }
        steps.retain(|step| step.events.contains(&event));
        steps.sort_by_key(|step| (step.arrived, step.to, step.from));
        steps
    }

    /// Returns the messages of a wave: one to the unit leader, then the keep-alives.
    pub(super) fn steps_of(&self, wave: &Wave, events: &[u32]) -> Vec<Step> {
        let is_recorded =
            |event: &u32| self.settings.log || self.watched.is_none_or(|it| it == *event);
        let events: Vec<u32> = events.iter().copied().filter(is_recorded).collect();
        let step = |kind, from, to, arrived: Time| {
            let is_lost = arrived == Time::NEVER;
            let sent = if is_lost { arrived } else { arrived.since(self.latency(from, to)) };
            Step { kind, from, to, sent, arrived, events: events.clone() }
        };
        let mut steps = Vec::new();
        if wave.sender != wave.leader {
            steps.push(step(Kind::ToUnit, wave.sender, wave.leader, wave.start));
        }
        let reached = wave.paths.iter().flatten().filter(|next| next.node != wave.sender);
        steps.extend(
            reached.map(|next| step(Kind::KeepAlive, next.from, next.node, wave.time(next))),
        );
        steps
    }

    /// Records a message that arrives now, if recording is enabled for it.
    pub(super) fn note(
        &mut self,
        kind: Kind,
        from: u32,
        to: u32,
        events: impl FnOnce(&Self) -> Vec<u32>,
    ) {
        if from == to || !self.settings.log && self.watched.is_none() {
            return;
        }
        let events = events(self);
        if self.settings.log || self.watched.is_some_and(|event| events.contains(&event)) {
            let sent = self.now.since(self.latency(from, to));
            self.steps.push(Step { kind, from, to, sent, arrived: self.now, events });
        }
    }
}
