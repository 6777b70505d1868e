//! Read access to the state of a run, for monitors and protocols.

use super::engine::{Engine, SimEnvironment};
use super::envelope::Envelope;
use super::process::{Process, ProcessSet};
use super::process_state::ProcessState;
use super::{ProcessId, Recovery, Time};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::{FailureModel, ProcessStatus};
use std::collections::BTreeSet;
use std::ops::Deref;

/// The state of a process, with its stable storage.
#[derive(Debug, Hash)]
pub struct LocalState<'a, P: Process> {
    pub process: &'a P,
    pub stable: &'a P::Stable,
    pub status: ProcessStatus,
    /// True if the process is or was Byzantine.
    pub is_byzantine: bool,
    /// The process's current Byzantine behaviour, as an index into its protocol's list.
    pub behaviour: Option<u8>,
}

impl<P: Process> Clone for LocalState<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Process> Copy for LocalState<'_, P> {}

impl<'a, P: Process> LocalState<'a, P> {
    /// Returns the persistent part of the state: the in-memory copy while the process is up, and
    /// the copy in stable storage while it is down.
    pub fn persistent_state(self, memory: impl Fn(&'a P) -> &'a P::Stable) -> &'a P::Stable {
        if self.status.is_down() { self.stable } else { memory(self.process) }
    }
}

impl<P: Process> ProcessState<P> {
    pub fn local_state(&self) -> LocalState<'_, P> {
        let Self { process, stable, status, .. } = self;
        let is_byzantine = self.byzantine.is_some();
        let behaviour = self.behaviour();
        LocalState { process, stable, status: *status, is_byzantine, behaviour }
    }
}

/// The states of all processes, the messages in transit, and their environment.
pub trait GlobalState<P: Process> {
    fn processes(&self) -> u32;

    /// Returns the state of a process.
    ///
    /// # Panics
    /// Panics if there is no such process. Callers validate external IDs first.
    fn state_of(&self, p: ProcessId) -> LocalState<'_, P>;

    /// Returns the processes that have not crashed permanently.
    fn surviving(&self) -> ProcessSet;

    /// True if this timer is pending.
    fn is_timer_set(&self, p: ProcessId, timer: P::Timer) -> bool;

    /// Returns the message in transit with the given key in the message buffer.
    fn message(&self, key: u32) -> Option<Envelope<&P::Message>>;

    /// Returns a number greater than every key in the message buffer.
    fn key_bound(&self) -> u32;

    fn environment(&self) -> &SimEnvironment;

    /// True if nothing more happens unless the user acts: no message, timer or random choice is
    /// enabled.
    fn is_quiescent(&self) -> bool;

    /// Returns the processes that may still recover without their stable storage. The user can make
    /// any recoverable process do so, unless its failure model excludes amnesia.
    fn may_lose_storage(&self) -> ProcessSet {
        let can = |p: &ProcessId| {
            let comes_back = match self.state_of(*p).status {
                ProcessStatus::Stopped => false,
                ProcessStatus::Crashed => true,
                _ => self.environment().crash_semantics_of(*p).recovery != Recovery::Never,
            };
            comes_back && self.environment().failure_model_of(*p) <= FailureModel::Amnesia
        };
        (0..self.processes()).map(ProcessId).filter(can).collect()
    }

    /// True if any process may still recover without its stable storage.
    fn any_may_lose_storage(&self) -> bool {
        !self.may_lose_storage().is_empty()
    }

    /// Returns the network links (from, to) on which messages are lost, blocked, or take longer
    /// than `span`.
    fn untimely_links(&self, span: Time) -> BTreeSet<(ProcessId, ProcessId)> {
        let around = self.environment();
        let network = around.network();
        let is_late = |&(from, to): &(ProcessId, ProcessId)| {
            let distance = around.position(from).distance(around.position(to));
            from != to
                && (network.is_cut(from, to)
                    || network.quality(from, to).loss > 0
                    || network.max_latency(from, to, distance) > span)
        };
        let mut late: BTreeSet<_> = match network.delivers_within(span) {
            true => network.customized_links().filter(is_late).compact_collect(),
            false => {
                let all = || (0..self.processes()).map(ProcessId);
                all()
                    .flat_map(|from| all().map(move |to| (from, to)))
                    .filter(is_late)
                    .compact_collect()
            }
        };
        let in_flight = (0..self.key_bound()).filter(|_| around.has_rescheduled());
        let delayed = in_flight.filter(|key| {
            let flight = around.delivery_state(*key);
            flight.held || flight.due.since(flight.sent) > span
        });
        late.extend(delayed.filter_map(|key| self.message(key)).map(|it| (it.id.from, it.to)));
        late
    }
}

impl<'a, P: Process> dyn GlobalState<P> + 'a {
    /// The ids of all processes.
    pub fn ids(&self) -> impl Iterator<Item = ProcessId> + use<P> {
        (0..self.processes()).map(ProcessId)
    }

    /// Returns the processes that are not down, including those that are paused.
    pub fn running(&self) -> impl Iterator<Item = ProcessId> {
        self.ids().filter(|p| !self.state_of(*p).status.is_down())
    }

    /// Returns the processes that have crashed permanently.
    pub fn stopped(&self) -> ProcessSet {
        ProcessSet::from_count(self.processes()).without(self.surviving())
    }

    /// True if a process is up, and no crash is planned for it.
    pub fn stays_up(&self, p: ProcessId) -> bool {
        self.state_of(p).status == ProcessStatus::Up && self.planned_crash(p).is_none()
    }

    /// The state of a process, if it exists.
    pub fn get(&self, p: ProcessId) -> Option<LocalState<'_, P>> {
        (p.0 < self.processes()).then(|| self.state_of(p))
    }

    /// Returns all messages in transit with their keys in the message buffer.
    pub fn messages(&self) -> impl Iterator<Item = (u32, Envelope<&P::Message>)> {
        (0..self.key_bound()).filter_map(|key| Some((key, self.message(key)?)))
    }

    /// Returns the messages in transit to a process.
    pub fn messages_to(&self, p: ProcessId) -> impl Iterator<Item = Envelope<&P::Message>> {
        self.messages().map(|(_, envelope)| envelope).filter(move |envelope| envelope.to == p)
    }
}

impl<'a, P: Process> Deref for dyn GlobalState<P> + 'a {
    type Target = SimEnvironment;

    fn deref(&self) -> &SimEnvironment {
        self.environment()
    }
}

impl<P: Process> GlobalState<P> for Engine<P> {
    fn processes(&self) -> u32 {
        self.configuration().process_count()
    }

    fn state_of(&self, p: ProcessId) -> LocalState<'_, P> {
        self.configuration().state_of(p).local_state()
    }

    fn surviving(&self) -> ProcessSet {
        self.configuration().processes_where(|state| state.status != ProcessStatus::Stopped)
    }

    fn is_timer_set(&self, p: ProcessId, timer: P::Timer) -> bool {
        self.configuration().state_of(p).timers.iter().any(|pending| pending.timer == timer)
    }

    fn message(&self, key: u32) -> Option<Envelope<&P::Message>> {
        self.configuration().buffer.get(key).map(Envelope::as_ref)
    }

    fn key_bound(&self) -> u32 {
        self.configuration().buffer.key_bound()
    }

    fn environment(&self) -> &SimEnvironment {
        self
    }

    fn is_quiescent(&self) -> bool {
        Engine::is_quiescent(self)
    }
}
