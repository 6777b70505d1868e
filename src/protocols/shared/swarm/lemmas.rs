//! The interface through which an algorithm states the steps of its safety proof.

use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Configuration, Process, ProcessId, ProcessSet, ProcessState, Time};

/// The result of checking lemmas. The error is the statement of a lemma that does not hold.
pub type Checked = Result<(), &'static str>;

/// The lemmas of an algorithm's proof, with the history of the run that they refer to.
///
/// A lemma compares what a process does with what has really happened in the run. It must not rely
/// on the process's own bookkeeping, which is what it tests. If a check makes an exception, the
/// outline at the top of its file must say why the proof allows that.
pub trait Lemmas: Sized {
    type Process: Process;
    type Protocol: Protocol<Process = Self::Process> + ProtocolText + Default;

    /// The numbers of servers from which a run draws one. Small clusters have the fewest ways to
    /// mask a mistake.
    const CLUSTER_SIZES: &[u32] = &[3, 3, 4, 5];

    /// The number of periods, as `recovery.rs` counts them, within which the algorithm must make
    /// progress after the faults have ended.
    const RECOVERY_PERIODS: u32 = 30;

    /// Creates the empty history of `n` processes that are configured like `process`.
    fn new(process: &Self::Process, n: u32) -> Self;

    /// False if the settings break a premise of the proof, and so give up safety by design.
    fn has_premises(&self) -> bool {
        true
    }

    /// Returns the part of a process's state that the proof assumes to survive a crash.
    fn must_remember(process: &Self::Process) -> <Self::Process as Process>::Stable;

    /// True if the process waits for something that the algorithm's liveness property leaves out.
    fn is_waiting(_process: &Self::Process) -> bool {
        false
    }

    /// Checks a step, and adds it to the history.
    fn check(&mut self, step: &Transition<'_, Self::Process>) -> Checked;
}

/// The reaction of one process to one event.
pub struct Transition<'a, P: Process> {
    pub me: ProcessId,
    /// The time of the step. A timer may fire late, but never before its deadline.
    pub now: Time,
    /// The state before the step. For the start of the run, it is the state after it.
    pub before: &'a ProcessState<P>,
    /// The states of all processes after the step.
    pub all: &'a Configuration<P>,
    pub received: Option<&'a P::Message>,
    /// The messages sent, in order, with their receivers.
    pub sent: &'a [(ProcessId, P::Message)],
    pub outputs: &'a [P::Output],
}

impl<'a, P: Process> Transition<'a, P> {
    /// Returns the process after the step.
    pub fn after(&self) -> &'a P {
        &self.all.state_of(self.me).process
    }
}

/// Fails with the statement of a lemma unless it `holds`.
pub fn require(holds: bool, lemma: &'static str) -> Checked {
    holds.ok_or(lemma)
}

/// True if `some` includes more than half of `all`.
pub fn is_majority(some: ProcessSet, all: ProcessSet) -> bool {
    2 * some.intersection(all).len() > all.len()
}
