//! Repeats one run's order of events in a program with other settings.
//!
//! A setting may add or remove messages, which changes the ids of all later ones. So a message is
//! recognized by its ends, its kind and its position among such messages. One that the original
//! does not have arrives as early as possible.

use super::failure;
use crate::Session;
use bivalent_engine::run::{LoggedEffect, ProtocolText};
use bivalent_engine::sim::{
    Action, Event, MessageId, Process, ProcessId, SystemModel, Time, TimerId, Timing,
};
use bivalent_protocols::AnyProcess;
use bivalent_wire::ProcessStatus;
use std::collections::{BTreeMap, BTreeSet};

/// The length at which a replay ends, which leaves a figure room to settle.
const MAX_STEPS: u32 = 800;
/// The maximum number of added events between two of the original's. They may never run out.
const MAX_ADDED_STEPS: u32 = 20;
/// The maximum number of steps for which a run is watched after its order has been repeated.
const MAX_SETTLING_STEPS: u32 = 100;

type Timer = <AnyProcess as Process>::Timer;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Channel {
    from: ProcessId,
    to: ProcessId,
    kind: &'static str,
}

/// The identity of a message in runs with different settings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct MessageKey {
    channel: Channel,
    position: u32,
    copy: u16,
}

/// The keys of the messages that a run has sent.
#[derive(Default)]
struct SentMessages {
    keys: BTreeMap<MessageId, MessageKey>,
    counts: BTreeMap<Channel, u32>,
}

impl SentMessages {
    /// Adds the messages of the current step.
    fn add_step(&mut self, run: &Session) {
        let log = run.machine().log();
        for effect in log.effects(run.current_step()) {
            let LoggedEffect::Sent { id, to, message, .. } = effect else { continue };
            let channel = Channel { from: id.from, to: *to, kind: log.protocol().kind(message).0 };
            let position = match self.keys.get(&MessageId { copy: 0, ..*id }) {
                Some(original) => original.position,
                None => *self.counts.entry(channel).and_modify(|count| *count += 1).or_default(),
            };
            self.keys.insert(*id, MessageKey { channel, position, copy: id.copy });
        }
    }
}

/// A step of the original.
#[derive(PartialEq)]
enum OrderedStep {
    Deliver(MessageKey),
    Fire {
        process: ProcessId,
        timer: Timer,
        /// True if timers are assumed to be on time, and this one was.
        is_on_time: bool,
    },
    /// An intervention that names a message.
    Affect(MessageKey, Action),
    Intervene(Action),
}

/// Takes the steps of `original` up to its current one in `run`, as far as they are possible.
pub fn follow(original: &mut Session, run: &mut Session) {
    let (order, sent) = order_of(original);
    let waiting = sent.keys.into_values().collect();
    let mut replay = OrderFollower { run, sent: SentMessages::default(), waiting };
    replay.sent.add_step(replay.run);
    replay.deliver_added();
    for step in order {
        replay.repeat(step);
        replay.deliver_added();
    }
}

/// True if `run` has the steps that following `original` takes from the `start` of that run.
pub fn is_repetition(run: &mut Session, original: &mut Session, start: &mut Session) -> bool {
    let (end, original_end) = (run.current_step(), original.current_step());
    follow(original, start);
    settle(start);
    let is_same =
        order_of(run).0.starts_with(&order_of(start).0) && failure::property(start).is_some();

    run.seek(end);
    original.seek(original_end);
    is_same
}

/// Continues a run until a property is violated or nothing more happens. A run that goes on forever
/// ends as soon as no message is in transit and its goals are reached.
pub fn settle(run: &mut Session) {
    let start = run.current_step();
    let mut calm = None;
    while failure::violated(run).is_none() && !run.machine().is_over() {
        let is_silent = run.machine().engine().configuration().buffer.is_empty();
        if is_silent && failure::open_goals(run).is_empty() {
            calm.get_or_insert(run.current_step());
        }
        if run.current_step() >= start + MAX_SETTLING_STEPS || run.step(1) == 0 {
            return run.seek(calm.unwrap_or(start + MAX_ADDED_STEPS));
        }
    }
}

fn order_of(run: &mut Session) -> (Vec<OrderedStep>, SentMessages) {
    let (end, interventions) =
        (run.current_step().min(MAX_STEPS), run.link().scenario.interventions);
    let (mut order, mut sent) = (Vec::new(), SentMessages::default());
    run.seek(0);
    sent.add_step(run);
    for step in 1..=end {
        let timers = pending_timers(run);
        run.step(1);
        sent.add_step(run);
        let Some(record) = run.machine().log().step_record(step) else { break };
        order.extend(match &record.event {
            Event::Deliver { id, .. } => sent.keys.get(id).copied().map(OrderedStep::Deliver),
            Event::Fire { id, timer, .. } => Some(OrderedStep::Fire {
                process: id.process,
                timer: *timer,
                is_on_time: has_timers_on_time(run) && earlier_timer(&timers, *id).is_none(),
            }),
            Event::Choose { process, option } => {
                Some(OrderedStep::Intervene(Action::Choose(*process, *option)))
            }
            Event::Intervention(_) => {
                let done = interventions.iter().find(|done| done.step == step);
                done.and_then(|done| ordered_intervention(done.action.clone(), &sent))
            }
            Event::Start | Event::Idle | Event::Refused(_) => None,
        });
    }
    (order, sent)
}

fn ordered_intervention(mut action: Action, sent: &SentMessages) -> Option<OrderedStep> {
    match named_message(&mut action).copied() {
        Some(id) => Some(OrderedStep::Affect(*sent.keys.get(&id)?, action)),
        // The others that affect a message only change its place in the order.
        None if action.affected_message().is_some() => None,
        None => Some(OrderedStep::Intervene(action)),
    }
}

fn named_message(action: &mut Action) -> Option<&mut MessageId> {
    match action {
        Action::Drop(id)
        | Action::Duplicate(id)
        | Action::Forge(id, ..)
        | Action::Replay(id, _) => Some(id),
        _ => None,
    }
}

struct PendingTimer {
    id: TimerId,
    timer: Timer,
    due: Time,
}

/// Returns the timers that can fire.
fn pending_timers(run: &Session) -> Vec<PendingTimer> {
    let all = run.machine().engine().configuration();
    let running = all.process_ids().filter(|p| all.state_of(*p).status == ProcessStatus::Up);
    let timers = |process| {
        all.state_of(process).timers.iter().map(move |pending| PendingTimer {
            id: TimerId { process, nth: pending.nth },
            timer: pending.timer,
            due: pending.due,
        })
    };
    running.flat_map(timers).collect()
}

/// Returns the first of the timers that are due before the timer `id`.
fn earlier_timer(timers: &[PendingTimer], id: TimerId) -> Option<TimerId> {
    let due = timers.iter().find(|pending| pending.id == id)?.due;
    let earlier = timers.iter().filter(|pending| pending.due < due);
    earlier.min_by_key(|pending| pending.due).map(|pending| pending.id)
}

pub fn system_model(run: &Session) -> SystemModel {
    run.machine().engine().configuration().state_of(ProcessId(0)).process.system_model()
}

pub fn has_timers_on_time(run: &Session) -> bool {
    system_model(run).timing == Timing::OnTime
}

/// True if an intervention would let a timer run out while a clock that the program reads stands
/// still. A failure after that says nothing about the program.
pub fn stops_clocks(run: &Session, action: &Action) -> bool {
    matches!(action, Action::Fire(_)) && system_model(run).reads_clocks
}

struct OrderFollower<'a> {
    run: &'a mut Session,
    sent: SentMessages,
    /// The original's messages whose turn has not come.
    waiting: BTreeSet<MessageKey>,
}

impl OrderFollower<'_> {
    fn repeat(&mut self, step: OrderedStep) {
        match step {
            OrderedStep::Deliver(key) => _ = self.waiting.remove(&key),
            OrderedStep::Fire { process, timer, is_on_time } => {
                self.fire(process, timer, is_on_time);
            }
            OrderedStep::Affect(key, mut action) => {
                let sent = self.sent.keys.iter().find(|(_, known)| **known == key);
                if let Some(((id, _), named)) = sent.zip(named_message(&mut action)) {
                    *named = *id;
                    self.take(action);
                }
            }
            OrderedStep::Intervene(action) => _ = self.take(action),
        }
    }

    /// Fires a timer if it is set. With `is_on_time`, those that are due earlier fire first.
    fn fire(&mut self, process: ProcessId, timer: Timer, is_on_time: bool) {
        for _ in 0..MAX_ADDED_STEPS {
            let timers = pending_timers(self.run);
            let wanted = timers.iter().find(|it| it.id.process == process && it.timer == timer);
            let Some(wanted) = wanted else { return };
            let earlier = earlier_timer(&timers, wanted.id).filter(|_| is_on_time);
            if !self.take(Action::Fire(earlier.unwrap_or(wanted.id))) || earlier.is_none() {
                return;
            }
            self.deliver_added();
        }
    }

    /// Delivers the messages that do not wait for their turn.
    fn deliver_added(&mut self) {
        for _ in 0..MAX_ADDED_STEPS {
            let buffer = &self.run.machine().engine().configuration().buffer;
            let in_transit: BTreeSet<_> = buffer.iter().map(|(_, envelope)| envelope.id).collect();
            let is_free =
                |id: &MessageId| self.sent.keys.get(id).is_none_or(|it| !self.waiting.contains(it));
            let free: Vec<_> = in_transit.into_iter().filter(is_free).collect();
            if !free.into_iter().any(|id| self.take(Action::Deliver(id))) {
                return;
            }
        }
    }

    /// Takes one step. Returns false if it is impossible, or if the replay has ended.
    fn take(&mut self, action: Action) -> bool {
        if self.run.current_step() >= MAX_STEPS || failure::violated(self.run).is_some() {
            return false;
        }
        // Clocks advance only in a step that needs no intervention.
        let is_next = self.run.machine().preview_next().is_some_and(|next| match &action {
            Action::Deliver(id) => next.message == Some(*id),
            Action::Fire(id) => next.timer == Some(*id),
            _ => false,
        });
        if !is_next && stops_clocks(self.run, &action) {
            return false;
        }
        let is_taken =
            if is_next { self.run.step(1) == 1 } else { self.run.apply_actions(&[action]).is_ok() };
        if is_taken {
            self.sent.add_step(self.run);
        }
        is_taken
    }
}
