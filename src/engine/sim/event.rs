//! Events, their effects, and the observers that receive them.

use super::Action;
use super::network::LossReason;
use super::process::Process;
use super::refusal::InterventionRefusal;
use super::{MessageId, ProcessId, Time, TimerId};

/// The event that a simulation step executes. Large variants are boxed to keep the event log small.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event<P: Process> {
    /// All processes started: step 0.
    Start,
    Deliver {
        id: MessageId,
        to: ProcessId,
        /// The index of the effect that sent the message.
        origin: u32,
    },
    Fire {
        id: TimerId,
        timer: P::Timer,
        /// The index of the effect that set the timer.
        origin: u32,
    },
    /// The outcome of a random choice.
    Choose { process: ProcessId, option: u32 },
    /// An injected fault or other action by the user, an adversary or a counterexample.
    Intervention(Box<Action<P::Input>>),
    /// No message or timer was pending, so the run waits for a user action.
    Idle,
    /// A user action that was not possible, with the reason. It had no effect.
    Refused(Box<(Action<P::Input>, InterventionRefusal)>),
}

impl<P: Process> Event<P> {
    /// Returns the process at which the event happened, if any.
    pub fn process(&self) -> Option<ProcessId> {
        match self {
            Event::Deliver { to, .. } => Some(*to),
            Event::Fire { id, .. } => Some(id.process),
            Event::Choose { process, .. } => Some(*process),
            Event::Intervention(action) => action.process(),
            Event::Start | Event::Idle | Event::Refused(..) => None,
        }
    }
}

/// An effect that a step had, as reported to observers.
#[derive(Debug, PartialEq, Eq)]
pub enum ObservedEffect<'a, P: Process> {
    /// A message was sent or duplicated. Duplicates have a copy number above 0.
    Sent {
        id: MessageId,
        to: ProcessId,
        message: &'a P::Message,
        /// The message's scheduled arrival time.
        due: Time,
        /// True if a Byzantine process forged the message or sent it outside the protocol.
        forged: bool,
        /// For a duplicate or a forgery, the index of the effect that sent the original message.
        original: Option<u32>,
    },
    /// A message was lost.
    Lost {
        id: MessageId,
        /// The receiver of the lost message.
        to: ProcessId,
        message: &'a P::Message,
        why: LossReason,
        /// The index of the effect that sent the message; `None` if it was lost while being sent.
        origin: Option<u32>,
    },
    /// A timer was set.
    TimerSet {
        id: TimerId,
        timer: P::Timer,
        /// The timer's scheduled firing time.
        due: Time,
    },
    /// A process cancelled a timer.
    TimerCancelled(ProcessId, P::Timer),
    /// Stable storage was written.
    Persisted(ProcessId, &'a P::Stable),
    /// A process produced an output.
    Output(ProcessId, &'a P::Output),
    /// A process requested a random choice; the number is the count of options.
    Choosing(ProcessId, u32),
    /// A process ignored the event.
    Ignored(ProcessId, &'a P::Reason),
    /// A process rejected a request.
    Rejected(ProcessId, &'a P::Reason),
    /// A process crashed in the middle of the step. Its remaining effects are lost.
    CrashedMidStep(ProcessId),
}

/// An observer of a run: the log, the monitors, a test.
pub trait Observer<P: Process> {
    fn event(&mut self, time: Time, event: &Event<P>);
    /// Reports one effect of the step. Returns the number by which later events name it as their cause (`origin`).
    fn effect(&mut self, what: ObservedEffect<'_, P>) -> u32;
}

pub struct NullObserver;

impl<P: Process> Observer<P> for NullObserver {
    fn event(&mut self, _: Time, _: &Event<P>) {}
    fn effect(&mut self, _: ObservedEffect<'_, P>) -> u32 {
        0
    }
}
