//! The kinds of fault, request and setting change that a user can inject into a run.

use super::{
    CanvasPosition, CrashSemantics, LinkQuality, LocalClock, MessageId, ProcessId, RecoveredState,
    Schedule, Time, TimerId,
};
use crate::FailureModel;

/// The behaviour name that makes a Byzantine process follow its protocol again.
pub const HONEST_BEHAVIOUR: &str = "honest";

/// An event that the user injects into a run, such as a crash, a dropped message or a client
/// request.
///
/// `I` is the type of requests to a process: its own input type, or unparsed text.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action<I = String> {
    /// Crashes the process, with the crash semantics in force.
    Crash(ProcessId),
    /// Crashes the process during its next event, after the given number of effects such as sends.
    CrashDuring(ProcessId, u32),
    /// Recovers the process. With `None`, the crash semantics decide whether it keeps its stable
    /// storage.
    Recover(ProcessId, Option<RecoveredState>),
    /// Pauses the process. It keeps its state, and messages to it wait.
    Pause(ProcessId),
    /// Resumes a paused process.
    Resume(ProcessId),
    /// Drops the message.
    Drop(MessageId),
    /// Duplicates the message.
    Duplicate(MessageId),
    /// Delays the message.
    Delay(MessageId, Time),
    /// Delivers the message next.
    Deliver(MessageId),
    /// Holds the message until it is released.
    Hold(MessageId),
    /// Releases a held message.
    Release(MessageId),
    /// Fires the timer now.
    Fire(TimerId),
    /// Sends a request to the process.
    Input(ProcessId, I),
    /// Moves the process in the drawing, which changes its latency to the others.
    Move(ProcessId, CanvasPosition),
    /// Sets the process's local clock.
    SetClock(ProcessId, LocalClock),
    /// Cuts the network link from the first process to the second.
    Cut(ProcessId, ProcessId),
    /// Restores the network link from the first process to the second.
    Heal(ProcessId, ProcessId),
    /// Partitions the group from all other processes.
    Partition(Vec<ProcessId>),
    /// Restores all network links that were cut.
    HealAll,
    /// Sets the fault rates of one network link (from, to), or with `None` the default rates.
    SetLink(Option<(ProcessId, ProcessId)>, LinkQuality),
    /// Sets the timing model.
    SetSchedule(Schedule),
    /// Sets the crash semantics.
    SetCrashSemantics(CrashSemantics),
    /// Makes the message arrive earlier by this duration, but not before now.
    Hurry(MessageId, Time),
    /// Sets the extra latency of one network link (from, to), or with `None` the default.
    Slow(Option<(ProcessId, ProcessId)>, Time),
    /// Makes the processes Byzantine and colluding, with the named behaviour, or lets them follow
    /// their protocol again (`HONEST_BEHAVIOUR`).
    SetBehaviour(Vec<ProcessId>, String),
    /// Sets a field of a message in transit from a Byzantine process to the given number.
    Forge(MessageId, String, u32),
    /// Makes a Byzantine process replay a recorded message to this receiver.
    Replay(MessageId, ProcessId),
    /// Send omission: cuts all network links from the process.
    Mute(ProcessId),
    /// Receive omission: cuts all network links to the process.
    Deafen(ProcessId),
    /// Picks the given option for the random choice that the process is waiting to make.
    Choose(ProcessId, u32),
    /// Sets the failure model of the process.
    SetFailures(ProcessId, FailureModel),
    /// Makes a Byzantine process send a message of its own: sender, receiver, and the message in
    /// the protocol's syntax.
    Send(ProcessId, ProcessId, String),
    /// Sets the extra latency of all messages to and from the process, including those in transit.
    Lag(ProcessId, Time),
    /// Crashes a crashed process again during its restart, after the given number of effects.
    CrashDuringRestart(ProcessId, u32),
    /// Lets this much time pass, but no more than until the next message or timer is due.
    Wait(Time),
    // New variants come last: their indexes are part of digests.
}

impl<I> Action<I> {
    /// Converts the client request in this action with `read`. Other kinds of action are unchanged.
    ///
    /// # Errors
    /// Returns the error of `read`.
    pub fn try_map_input<J, E>(self, read: impl FnOnce(I) -> Result<J, E>) -> Result<Action<J>, E> {
        Ok(match self {
            Action::Input(p, input) => Action::Input(p, read(input)?),
            Action::Crash(p) => Action::Crash(p),
            Action::CrashDuring(p, after) => Action::CrashDuring(p, after),
            Action::CrashDuringRestart(p, after) => Action::CrashDuringRestart(p, after),
            Action::Recover(p, memory) => Action::Recover(p, memory),
            Action::Pause(p) => Action::Pause(p),
            Action::Resume(p) => Action::Resume(p),
            Action::Drop(id) => Action::Drop(id),
            Action::Duplicate(id) => Action::Duplicate(id),
            Action::Delay(id, by) => Action::Delay(id, by),
            Action::Deliver(id) => Action::Deliver(id),
            Action::Hold(id) => Action::Hold(id),
            Action::Release(id) => Action::Release(id),
            Action::Fire(id) => Action::Fire(id),
            Action::Choose(p, option) => Action::Choose(p, option),
            Action::Move(p, position) => Action::Move(p, position),
            Action::SetClock(p, clock) => Action::SetClock(p, clock),
            Action::Cut(from, to) => Action::Cut(from, to),
            Action::Heal(from, to) => Action::Heal(from, to),
            Action::Partition(group) => Action::Partition(group),
            Action::HealAll => Action::HealAll,
            Action::SetLink(link, quality) => Action::SetLink(link, quality),
            Action::SetSchedule(schedule) => Action::SetSchedule(schedule),
            Action::SetCrashSemantics(semantics) => Action::SetCrashSemantics(semantics),
            Action::Hurry(id, by) => Action::Hurry(id, by),
            Action::Slow(link, by) => Action::Slow(link, by),
            Action::SetBehaviour(group, behaviour) => Action::SetBehaviour(group, behaviour),
            Action::Forge(id, field, value) => Action::Forge(id, field, value),
            Action::Replay(id, to) => Action::Replay(id, to),
            Action::Send(from, to, message) => Action::Send(from, to, message),
            Action::Lag(p, by) => Action::Lag(p, by),
            Action::Wait(duration) => Action::Wait(duration),
            Action::Mute(p) => Action::Mute(p),
            Action::Deafen(p) => Action::Deafen(p),
            Action::SetFailures(p, model) => Action::SetFailures(p, model),
        })
    }

    /// Returns the message in transit whose delivery this action affects, if any. A forgery changes
    /// only its content, and a replay sends a new message.
    pub fn affected_message(&self) -> Option<MessageId> {
        match self {
            Action::Drop(id)
            | Action::Duplicate(id)
            | Action::Delay(id, _)
            | Action::Hurry(id, _)
            | Action::Deliver(id)
            | Action::Hold(id)
            | Action::Release(id) => Some(*id),
            _ => None,
        }
    }

    /// Returns the process whose own event this action is, if any. Actions on messages, links and
    /// groups have none, and neither do `Fire`, `Choose` and `SetFailures`.
    pub fn process(&self) -> Option<ProcessId> {
        match self {
            Action::Crash(p)
            | Action::CrashDuring(p, _)
            | Action::CrashDuringRestart(p, _)
            | Action::Recover(p, _)
            | Action::Pause(p)
            | Action::Resume(p)
            | Action::Input(p, _)
            | Action::Move(p, _)
            | Action::Lag(p, _)
            | Action::SetClock(p, _) => Some(*p),
            _ => None,
        }
    }
}
