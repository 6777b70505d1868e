//! The event log: the effects of each step, and their causes.

mod event_log;
mod index;
mod pages;

use super::explanation::Transition;
use super::presentation::OutputOf;
use super::protocol::Protocol;
use super::standing::StandingChange;
use super::step::Trigger;
use super::time_machine::TimeMachine;
use crate::sim::{
    Action, Event, GlobalState, LossReason, MessageId, ObservedEffect, Process, ProcessId, Time,
};
use bivalent_wire::words::Language;

pub(super) use event_log::EventLog;
pub(super) use pages::LogPage;

/// An effect of a step, as stored in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoggedEffect<P: Process> {
    /// A message was sent.
    Sent {
        id: MessageId,
        to: ProcessId,
        message: P::Message,
        /// True if a Byzantine process forged the message or sent it outside the protocol.
        forged: bool,
    },
    /// A message was lost.
    Lost {
        id: MessageId,
        /// The receiver of the lost message.
        to: ProcessId,
        message: P::Message,
        why: LossReason,
        /// The index of the effect that sent the message; `None` if it was lost while being sent.
        origin: Option<u32>,
    },
    /// A timer was set.
    TimerSet,
    /// A timer was cancelled.
    TimerCancelled(ProcessId, P::Timer),
    /// Stable storage was written.
    Persisted(ProcessId),
    /// A process produced an output.
    Output(ProcessId, P::Output),
    /// A process asked for a random choice.
    Choosing(ProcessId, u32),
    /// A process ignored the event.
    Ignored(ProcessId, P::Reason),
    /// A process rejected a request.
    Rejected(ProcessId, P::Reason),
    /// A process crashed in the middle of the step.
    CrashedMidStep(ProcessId),
}

impl<P: Process> From<&ObservedEffect<'_, P>> for LoggedEffect<P> {
    fn from(performed: &ObservedEffect<'_, P>) -> Self {
        match *performed {
            ObservedEffect::Sent { id, to, message, forged, .. } => {
                LoggedEffect::Sent { id, to, message: message.clone(), forged }
            }
            ObservedEffect::Lost { id, to, message, why, origin } => {
                LoggedEffect::Lost { id, to, message: message.clone(), why, origin }
            }
            ObservedEffect::TimerSet { .. } => LoggedEffect::TimerSet,
            ObservedEffect::TimerCancelled(p, timer) => LoggedEffect::TimerCancelled(p, timer),
            ObservedEffect::Persisted(p, _) => LoggedEffect::Persisted(p),
            ObservedEffect::Output(p, output) => LoggedEffect::Output(p, output.clone()),
            ObservedEffect::Choosing(p, options) => LoggedEffect::Choosing(p, options),
            ObservedEffect::Ignored(p, reason) => LoggedEffect::Ignored(p, reason.clone()),
            ObservedEffect::Rejected(p, reason) => LoggedEffect::Rejected(p, reason.clone()),
            ObservedEffect::CrashedMidStep(p) => LoggedEffect::CrashedMidStep(p),
        }
    }
}

/// The time and event of a step, as stored in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepRecord<P: Process> {
    pub time: Time,
    pub event: Event<P>,
}

/// A message with the step that sent it.
#[derive(Clone, Copy, Debug)]
pub struct SentMessage<'a, P: Process> {
    /// The step that sent the message.
    pub step: u32,
    pub message: &'a P::Message,
    /// True if a Byzantine process forged the message or sent it outside the protocol.
    pub forged: bool,
}

/// Read access to the event log. Step 0 is the start.
///
/// The causal order is always in memory. Old pages of events are evicted while they are not read,
/// and replayed from a snapshot on demand.
pub struct LogReader<'a, P: Protocol> {
    events: &'a EventLog<P::Process>,
    machine: &'a TimeMachine<P>,
}

impl<P: Protocol> Clone for LogReader<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for LogReader<'_, P> {}

impl<'a, P: Protocol> LogReader<'a, P> {
    pub(super) fn new(events: &'a EventLog<P::Process>, machine: &'a TimeMachine<P>) -> Self {
        Self { events, machine }
    }

    pub fn protocol(self) -> &'a P {
        self.machine.protocol()
    }

    /// Returns the state at the run's current step.
    pub fn current_state(self) -> &'a dyn GlobalState<P::Process> {
        self.machine.engine()
    }

    /// Shows `read` the reaction in a step after the start, with the states around it. Returns `None`
    /// if its process crashes in it: the state after a crash does not show what the process was doing.
    pub(super) fn read_transition<T>(
        self,
        number: u32,
        language: Language,
        read: impl FnOnce(&Transition<'_, P::Process>) -> T,
    ) -> Option<T> {
        let step = self.reactions(number).next().filter(|_| number > 0)?;
        let mut effects = self.effects(number).iter();
        let is_interrupted = effects.any(|it| matches!(it, LoggedEffect::CrashedMidStep(_)));
        let is_completed = !is_interrupted && !matches!(step.trigger, Trigger::Crash);
        is_completed.then(|| self.machine.around_step(&step, language, read))
    }

    pub fn process_count(self) -> u32 {
        self.machine.engine().configuration().process_count()
    }

    /// Returns the last step that has been computed.
    pub fn last_step(self) -> u32 {
        self.events.last_step()
    }

    /// The previous step of the same process, if the step has a process: its direct predecessor in the
    /// happened-before order (Lamport 1978).
    pub fn previous_step_of_process(self, step: u32) -> Option<u32> {
        self.events.index.previous_step_of_process(step)
    }

    /// Returns the Lamport time of a step: its process's clock after the step if the protocol keeps
    /// one, otherwise one more than the maximum of its direct predecessors. A step without a
    /// process has the time of the previous step, and a user action that duplicates or forges a
    /// message has the time of the original. Neither advances any process's time.
    pub fn lamport_time(self, step: u32) -> u32 {
        self.events.index.lamport_time(step)
    }

    /// The reading of the clock of a step's process.
    pub fn clock_reading(self, step: u32) -> Option<Time> {
        let record = self.step_record(step)?;
        Some(self.machine.clock(record.event.process()?, step).reading(record.time))
    }

    /// Returns the minimum latency that the distance between two processes causes at a step.
    pub fn latency(self, a: ProcessId, b: ProcessId, step: u32) -> Time {
        self.machine.latency(a, b, step)
    }

    /// Returns the time from the sending of a message to the arrival that is scheduled for it after a
    /// step. Returns `None` if it is not in transit then, or if the schedule ignores latencies.
    pub fn scheduled_latency(self, message: MessageId, step: u32) -> Option<Time> {
        let engine = self.machine.engine_at(step);
        let delivery = engine.delivery_state(engine.configuration().buffer.find(message)?);
        engine.is_timed().then(|| delivery.due.since(delivery.sent))
    }

    /// Returns the digest of the run up to and including a step, truncated to 16 bits as in
    /// scenario URLs.
    pub fn digest(self, step: u32) -> u16 {
        self.events.index.digest(step)
    }

    /// Returns the step that had the effect with index `origin`.
    pub fn step_of_effect(self, origin: u32) -> u32 {
        self.events.index.step_of_effect(origin)
    }

    fn page(self, step: u32) -> Option<&'a LogPage<P::Process>> {
        self.events.pages.page(step, |start| self.machine.replay_page(start))
    }

    /// Returns the time and event of a step, if it has been computed.
    pub fn step_record(self, step: u32) -> Option<&'a StepRecord<P::Process>> {
        self.page(step)?.record(step)
    }

    /// Returns the event of a step, if it has been computed.
    pub fn event(self, step: u32) -> Option<&'a Event<P::Process>> {
        Some(&self.step_record(step)?.event)
    }

    /// Returns the intervention that has taken effect in a step, unless it only chose the event.
    pub fn intervention(self, step: u32) -> Option<&'a Action<<P::Process as Process>::Input>> {
        let Event::Intervention(action) = self.event(step)? else { return None };
        Some(action)
    }

    /// True if the step is an intervention that was not possible.
    pub fn is_refused(self, step: u32) -> bool {
        matches!(self.event(step), Some(Event::Refused(_)))
    }

    /// The effects of a step.
    pub fn effects(self, step: u32) -> &'a [LoggedEffect<P::Process>] {
        let numbers = self.events.index.first_effect(step)
            ..self.events.index.first_effect(step.saturating_add(1));
        self.page(step).map_or(&[], |page| page.effects(numbers))
    }

    /// Returns the outputs of a step, each with its process.
    pub fn outputs(self, step: u32) -> impl Iterator<Item = (ProcessId, &'a OutputOf<P>)> {
        self.effects(step).iter().filter_map(|effect| match effect {
            LoggedEffect::Output(p, output) => Some((*p, output)),
            _ => None,
        })
    }

    /// Returns the changes of role, term, view or ballot in a step after the start.
    pub fn standing_changes(self, step: u32) -> impl Iterator<Item = StandingChange> {
        self.page(step).into_iter().flat_map(move |page| page.changes(step))
    }

    /// Returns the effect with index `origin` in the run.
    fn effect(self, origin: u32) -> Option<&'a LoggedEffect<P::Process>> {
        let step = self.step_of_effect(origin);
        self.effects(step).get((origin - self.events.index.first_effect(step)) as usize)
    }

    /// Returns the last send of this message before step `end`, and its receiver. A forgery counts
    /// as a send.
    pub fn last_send(
        self,
        name: MessageId,
        end: u32,
    ) -> Option<(ProcessId, SentMessage<'a, P::Process>)> {
        let sent = |step: u32, done: &'a LoggedEffect<P::Process>| match done {
            LoggedEffect::Sent { id, to, message, forged } if *id == name => {
                Some((*to, SentMessage { step, message, forged: *forged }))
            }
            _ => None,
        };
        (0..end).rev().find_map(|step| self.effects(step).iter().find_map(|done| sent(step, done)))
    }

    /// The last step before `end` that sent a message, duplicated it or forged it.
    pub fn send_step_before(self, message: MessageId, end: u32) -> Option<u32> {
        self.last_send(message, end).map(|(_, sent)| sent.step)
    }

    /// The last step that sent a message, duplicated it or forged it.
    pub fn send_step(self, message: MessageId) -> Option<u32> {
        self.send_step_before(message, self.last_step() + 1)
    }

    /// The receiver of a message.
    pub fn receiver(self, message: MessageId) -> Option<ProcessId> {
        self.last_send(message, self.last_step() + 1).map(|(to, _)| to)
    }

    /// The step in which a message arrived or was lost at its receiver.
    pub fn arrival_step(self, message: MessageId) -> Option<u32> {
        self.arrivals().find(|(id, ..)| *id == message).map(|(.., step)| step)
    }

    /// The messages that arrived or were lost at their receivers: (message, receiver, step).
    pub fn arrivals(self) -> impl Iterator<Item = (MessageId, ProcessId, u32)> {
        (0..=self.last_step()).filter_map(move |step| match self.step_record(step)?.event {
            Event::Deliver { id, to, .. } => Some((id, to, step)),
            _ => None,
        })
    }

    /// Returns the message sent by the effect with index `origin`.
    pub fn sent_message(self, origin: u32) -> Option<SentMessage<'a, P::Process>> {
        match self.effect(origin)? {
            LoggedEffect::Sent { message, forged, .. } => {
                Some(SentMessage { step: self.step_of_effect(origin), message, forged: *forged })
            }
            _ => None,
        }
    }

    /// The mean size of an event in the log, in bytes.
    pub fn bytes_per_event(self) -> u64 {
        let size = self.events.index.size_in_bytes() + self.events.pages.size_in_bytes();
        size as u64 / u64::from(self.last_step() + 1)
    }
}
