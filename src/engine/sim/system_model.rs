//! The system model: the assumptions about links, crashes, timing and Byzantine processes under
//! which an algorithm claims to be correct.
//!
//! Every search keeps to them. So does an ordinary run, but users can break them by intervening.

use super::ProcessId;

/// The assumptions that a protocol or program declares. The default declares nothing: a search then
/// tries every fault that the run's settings allow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct SystemModel {
    /// True if each link delivers its messages in the order in which they were sent.
    pub fifo: bool,
    /// Whether links lose messages; `None` if undeclared. With `Some(false)`, a search also checks
    /// the properties that [must hold eventually](crate::check::Monitor::must_hold_eventually).
    pub loss: Option<bool>,
    /// Whether links duplicate messages; `None` if undeclared.
    pub duplication: Option<bool>,
    /// The crashes in a run; `None` if undeclared.
    pub crashes: Option<CrashModel>,
    pub timing: Timing,
    /// The maximum number of Byzantine processes. A search gives them the first of
    /// [`Process::behaviours`](super::Process::behaviours). Each of their messages may then be
    /// dropped, or have any of its forgeable fields changed.
    pub byzantine: u8,
    /// The maximum number of periodic rounds in an exhaustive search, over all processes. Random
    /// searches take up to three times as many. See [`TimerRole::Round`].
    pub rounds: u8,
    /// True if handlers may read their clocks. Those stand still in a search, which therefore leaves
    /// liveness to a separate check, and proves nothing once a handler has read one.
    pub reads_clocks: bool,
}

impl SystemModel {
    /// True if any assumption is declared.
    pub fn is_declared(&self) -> bool {
        *self != Self { reads_clocks: self.reads_clocks, ..Self::default() }
    }
}

/// The number and kind of crashes in a run. A crash may interrupt a broadcast, which then reaches
/// any subset of its receivers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CrashModel {
    /// The maximum number of crashes, including those before the start of a search.
    pub max: u8,
    /// True for crash-recovery, false for crash-stop.
    pub recovers: bool,
}

/// The assumption about when timers fire.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Timing {
    /// Asynchronous: a timeout may fire at any time, and counts as a fault.
    #[default]
    Undeclared,
    /// Asynchronous with a perfect failure detector: a [`TimerRole::Awaits`] timer fires only if
    /// the awaited process is down or unreachable, and a [`TimerRole::Timeout`] that would count as
    /// a fault never fires.
    AccurateTimeouts,
    /// Synchronous: time advances only when no message is in transit. The earliest timer fires
    /// first, and timers with the same deadline all fire before the next message arrives. No timer
    /// counts as a fault.
    OnTime,
}

/// The purpose of a pending timer, which determines when a search may fire it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TimerRole {
    /// An ordinary timer. Firing it is a fault, unless it is routine or the process needs it.
    Timeout,
    /// The timeout of a request to this process. Firing it is no fault if that process is down or
    /// a link between the two is cut.
    Awaits(ProcessId),
    /// The start of a periodic round, such as Chord's `stabilize`. It counts toward
    /// [`SystemModel::rounds`].
    Round,
    /// A timer that cannot affect any property, and that a search never fires.
    Irrelevant,
}

/// A request that a search may make as an ordinary move, such as a join.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchRequest {
    /// The request as written in scenario URLs: `join`.
    pub text: String,
    /// True if it starts a periodic round, and so counts toward [`SystemModel::rounds`].
    pub is_round: bool,
}
