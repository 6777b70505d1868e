//! Checks where the arrival of a message can be moved while the user drags its arrow.
//!
//! This is a preview based on the loaded events. The engine makes the final decision.

use super::event_cache::EventCache;
use super::layout::DiagramInput;
use bivalent_wire::{DiagramAxis, EventView, RunView, StatusChange};

/// A message whose arrival the user is moving.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovableDelivery {
    pub message: String,
    /// The step in which the message is sent.
    pub sent: u32,
    pub from: u32,
    pub to: u32,
    /// A description of the message's content.
    pub text: String,
    /// The step in which the message arrives; `None` if it is in transit.
    pub arrival: Option<u32>,
}

/// The reason why a message cannot arrive at a given step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeliveryObstacle {
    /// The message would arrive before it is sent. Holds the step in which it is sent.
    BeforeSent(u32),
    /// The receiver is paused at the requested arrival step.
    Paused,
    /// Network links are FIFO, and the move would reorder the message with another one.
    Overtakes,
}

impl MovableDelivery {
    /// Looks up a message that is in transit or arrives in a loaded step.
    pub fn from_message_id(run: DiagramInput<'_>, message: &str) -> Option<Self> {
        Self::find(run.view, run.events, message)
    }

    /// Does the same for a picture other than the diagram.
    pub fn find(view: &RunView, events: &EventCache, message: &str) -> Option<Self> {
        let receives =
            |event: &EventView| event.received.as_ref().is_some_and(|it| it.id == message);
        let arrival = events.values().rfind(|event| receives(event));
        let (sent, from, to, text) = match arrival.and_then(|event| event.received.as_ref()) {
            Some(it) => (it.sent_step, it.from, it.to, it.text.clone()),
            None => {
                view.message(message).map(|it| (it.sent_step, it.from, it.to, it.text.clone()))?
            }
        };
        let arrival = arrival.map(|event| event.step);
        Some(Self { message: message.to_owned(), sent, from, to, text, arrival })
    }

    /// Returns the step at which the message would arrive if its arrow were dropped at `position`
    /// on the time axis.
    pub fn arrival_step_at(&self, run: DiagramInput<'_>, axis: DiagramAxis, position: f64) -> u32 {
        let last = run.view.steps;
        if axis == DiagramAxis::Order {
            return (position.round().max(0.0) as u32).min(last + 1);
        }
        if axis == DiagramAxis::Causal && run.view.trace.is_some() {
            let passed = run.cache.plan.nodes.iter().rfind(|node| node.position <= position);
            let passed = passed.map_or(0, |node| node.step);
            return passed + u32::from(self.arrival.is_none_or(|arrival| passed < arrival));
        }
        // Only the receiver's own events matter: the message arrives before the next one.
        let at_receiver = |process: Option<u32>| process == Some(self.to);
        let mut after = run.events.values().filter(|event| at_receiver(event.process));
        let next = after.find(|event| run.event_axis_position(axis, event) >= position);
        next.map_or(last + 1, |event| event.step)
    }

    /// Returns the reason why the message cannot arrive at `step`, if the loaded events show one.
    pub fn find_obstacle(&self, run: DiagramInput<'_>, step: u32) -> Option<DeliveryObstacle> {
        if step <= self.sent {
            return Some(DeliveryObstacle::BeforeSent(self.sent));
        }
        if self.receiver_is_paused(run, step) {
            return Some(DeliveryObstacle::Paused);
        }
        (run.view.fifo && self.overtakes(run, step)).then_some(DeliveryObstacle::Overtakes)
    }

    /// True if the receiver is paused at `step`. Only steps before both the old and the new arrival
    /// are considered, because moving the message changes the later ones.
    fn receiver_is_paused(&self, run: DiagramInput<'_>, step: u32) -> bool {
        let fixed_until = step.min(self.arrival.unwrap_or(step));
        let events = run.events.status_events().take_while(|event| event.step < fixed_until);
        let own = events.filter(|event| event.process == Some(self.to) && event.turn.is_some());
        own.last().is_some_and(|event| event.turn == Some(StatusChange::Pause))
    }

    fn overtakes(&self, run: DiagramInput<'_>, step: u32) -> bool {
        let Some(own) = send_number(&self.message) else { return false };
        let arrivals = run.events.values().filter_map(|it| Some((it.step, it.received.as_ref()?)));
        let mut same_link = arrivals.filter(|(_, it)| (it.from, it.to) == (self.from, self.to));
        same_link.any(|(arrival, other)| {
            send_number(&other.id).is_some_and(|nth| nth != own && (arrival < step) != (nth < own))
        })
    }
}

/// Parses the send number from a message ID: `2-4`, or `2-4.1` for a duplicate.
fn send_number(message: &str) -> Option<u32> {
    message.split_once('-')?.1.split('.').next()?.parse().ok()
}
