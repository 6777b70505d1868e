//! The differences between a simulated run of a program and its ordinary run.

use crate::explore::Replay;
use bivalent_engine::sim::{Action, KeyedRng, MessageId, Time};
use bivalent_protocols::AnyProtocol;
use std::collections::BTreeSet;

/// The latency of a message that overtakes the others, in milliseconds.
pub const FAST_MS: u32 = 1;

/// The maximum number of messages with another latency in a run.
const MAX_SLOW_MESSAGES: usize = 12;

/// A difference from the ordinary run.
#[derive(Clone, Copy)]
pub enum Change {
    /// The message takes this many milliseconds.
    Latency(MessageId, u32),
    /// The run's `nth` random choice picks this option.
    Choice { nth: u32, option: u32 },
}

/// The changes of one run. With a generator, they are drawn as the run needs them.
#[derive(Default)]
pub struct Plan {
    pub changes: Vec<Change>,
    pub generator: Option<Generator>,
}

pub struct Generator {
    pub rng: KeyedRng,
    /// The longest latency, in milliseconds; `None` if latencies stay as they are.
    pub max_latency: Option<u32>,
    pub chance: u16,
}

impl Plan {
    pub fn of(changes: Vec<Change>) -> Self {
        Self { changes, generator: None }
    }

    pub fn latencies(&self) -> impl Iterator<Item = (MessageId, u32)> {
        self.changes.iter().filter_map(|change| match *change {
            Change::Latency(id, millis) => Some((id, millis)),
            Change::Choice { .. } => None,
        })
    }

    pub fn latency(&mut self, message: MessageId) -> Option<u32> {
        let is_full = self.latencies().count() >= MAX_SLOW_MESSAGES;
        let Some(Generator { rng, max_latency, chance }) = &mut self.generator else {
            return self.latencies().find(|(id, _)| *id == message).map(|(_, millis)| millis);
        };
        let max = max_latency.filter(|_| !is_full && rng.chance(*chance))?;

        // Equal delays keep the order of messages, and different ones change it.
        let tenths = if rng.chance(500) { 10 } else { 1 + rng.below(10) };
        let millis = (max / 10 * tenths).max(FAST_MS);
        self.changes.push(Change::Latency(message, millis));
        Some(millis)
    }

    pub fn choice(&mut self, wanted: u32, options: u32) -> Option<u32> {
        let Some(Generator { rng, .. }) = &mut self.generator else {
            return self.changes.iter().find_map(|change| match *change {
                Change::Choice { nth, option } if nth == wanted => Some(option % options),
                _ => None,
            });
        };
        let option = rng.below(options);
        self.changes.push(Change::Choice { nth: wanted, option });
        Some(option)
    }
}

/// Gives each message that is not `seen` yet its latency in `plan`. Returns the last arrival among
/// those that it has changed.
pub fn set_latencies(
    run: &mut Replay<AnyProtocol>,
    plan: &mut Plan,
    seen: &mut BTreeSet<MessageId>,
) -> Option<Time> {
    let engine = run.run.engine();
    // A message from a process to itself does not cross the network.
    let remote = engine.configuration().buffer.iter().filter(|(_, it)| it.id.from != it.to);
    let new = remote.filter(|(_, it)| seen.insert(it.id));
    let new: Vec<_> = new.map(|(key, it)| (it.id, engine.delivery_state(key))).collect();

    let mut last = None;
    for (id, delivery) in new {
        let Some(millis) = plan.latency(id) else { continue };
        let arrival = delivery.sent + Time::millis(millis.into());

        // A link stores whole milliseconds.
        let later = Time::millis(arrival.since(delivery.due).0.div_ceil(1000));
        let earlier = Time::millis(delivery.due.since(arrival).0 / 1000);
        let action = match millis {
            FAST_MS if earlier > Time(0) => Action::Hurry(id, earlier),
            _ if later > Time(0) => Action::Delay(id, later),
            _ => continue,
        };
        last = last.max(run.apply(action).map(|()| arrival));
    }
    last
}
