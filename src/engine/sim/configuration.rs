//! A configuration: the states of all processes, their stable storage, and the message buffer.

use super::digest::digest_of;
use super::envelope::Envelope;
use super::process::{Context, Process, ProcessSet};
use super::process_state::{PendingTimer, ProcessState};
use super::{MessageId, ProcessId};
use std::sync::Arc;

/// The messages in transit: a slab whose keys stay valid until the message is removed.
#[derive(Clone, Debug)]
pub struct MessageBuffer<M> {
    slots: Vec<Option<Envelope<M>>>,
    free: Vec<u32>,
}

impl<M> Default for MessageBuffer<M> {
    fn default() -> Self {
        Self { slots: Vec::new(), free: Vec::new() }
    }
}

impl<M> MessageBuffer<M> {
    /// Adds a message. Returns its key.
    pub fn insert(&mut self, envelope: Envelope<M>) -> u32 {
        match self.free.pop() {
            Some(key) => {
                self.slots[key as usize] = Some(envelope);
                key
            }
            None => {
                self.slots.push(Some(envelope));
                self.slots.len() as u32 - 1
            }
        }
    }

    /// Removes a message.
    pub fn remove(&mut self, key: u32) -> Option<Envelope<M>> {
        let taken = self.slots.get_mut(key as usize)?.take()?;
        self.free.push(key);
        Some(taken)
    }

    /// Returns the message that `insert` stored under `key`.
    pub fn get(&self, key: u32) -> Option<&Envelope<M>> {
        self.slots.get(key as usize)?.as_ref()
    }

    /// All messages with their keys, in the order of the keys.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &Envelope<M>)> {
        self.slots.iter().enumerate().filter_map(|(k, slot)| Some((k as u32, slot.as_ref()?)))
    }

    /// Returns the key of the message with this ID.
    pub fn find(&self, id: MessageId) -> Option<u32> {
        self.iter().find(|(_, e)| e.id == id).map(|(key, _)| key)
    }

    /// Returns a number greater than every key in the buffer.
    pub fn key_bound(&self) -> u32 {
        self.slots.len() as u32
    }

    /// The number of messages in transit.
    pub fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// The states of all processes, their stable storage and the message buffer (FLP 1985, section 2).
///
/// Processes are behind an [`Arc`] (copy on write): a clone copies pointers, and a step copies one
/// process. Configurations are equal if they have the same processes and the same *multiset* of
/// messages in transit, regardless of the path that led there.
#[derive(Clone, Debug)]
pub struct Configuration<P: Process> {
    states: Vec<Arc<ProcessState<P>>>,
    /// The processes whose state may have changed since the last `take_touched`. Equality ignores
    /// this field.
    touched: ProcessSet,
    /// The messages in transit.
    pub buffer: MessageBuffer<P::Message>,
}

impl<P: Process> Configuration<P> {
    /// The initial configuration: no process has started, no message is in transit.
    pub fn new(processes: impl IntoIterator<Item = P>) -> Self {
        let slot = |process| Arc::new(ProcessState::new(process));
        let states: Vec<_> = processes.into_iter().map(slot).collect();
        let touched = ProcessSet::from_count(states.len() as u32);
        Self { states, touched, buffer: MessageBuffer::default() }
    }

    /// The number of processes.
    pub fn process_count(&self) -> u32 {
        self.states.len() as u32
    }

    /// The ids of all processes.
    pub fn process_ids(&self) -> impl Iterator<Item = ProcessId> + use<P> {
        (0..self.process_count()).map(ProcessId)
    }

    /// Returns the processes whose state satisfies a predicate.
    pub fn processes_where(&self, is_wanted: impl Fn(&ProcessState<P>) -> bool) -> ProcessSet {
        self.process_ids().filter(|p| is_wanted(self.state_of(*p))).collect()
    }

    /// Returns the names of the Byzantine behaviours that the processes support.
    pub fn byzantine_behaviours(&self) -> &'static [&'static str] {
        self.states.first().map_or(&[], |slot| slot.process.behaviours())
    }

    /// Returns a process with its state and storage.
    ///
    /// # Panics
    ///
    /// Panics if there is no such process. Callers validate external IDs first.
    pub fn state_of(&self, p: ProcessId) -> &ProcessState<P> {
        &self.states[p.0 as usize]
    }

    /// A process with its state and storage, if it exists.
    pub fn get(&self, p: ProcessId) -> Option<&ProcessState<P>> {
        self.states.get(p.0 as usize).map(|slot| &**slot)
    }

    pub(super) fn state_mut(&mut self, p: ProcessId) -> &mut ProcessState<P> {
        // A run never has more processes than a `ProcessSet` holds, but a standalone engine may.
        if p.0 < ProcessSet::CAPACITY {
            self.touched.insert(p);
        }
        Arc::make_mut(&mut self.states[p.0 as usize])
    }

    /// Takes the set of processes whose state may have changed.
    pub(super) fn take_touched(&mut self) -> ProcessSet {
        std::mem::take(&mut self.touched)
    }

    /// Returns the context passed to the handlers of process `p`.
    pub fn context(&self, p: ProcessId) -> Context {
        Context::new(p, self.process_count())
    }

    /// Removes a pending timer.
    pub(super) fn remove_timer(
        &mut self,
        p: ProcessId,
        timer: P::Timer,
    ) -> Option<PendingTimer<P::Timer>> {
        let is_pending = self.state_of(p).timers.iter().any(|t| t.timer == timer);
        is_pending.then(|| self.state_mut(p).remove_timer(timer)).flatten()
    }

    /// Returns the first Byzantine process that has recorded the message `id` for replay, and the
    /// message.
    pub(super) fn find_replayable(&self, id: MessageId) -> Option<(ProcessId, &P::Message)> {
        self.process_ids().find_map(|p| {
            Some((p, self.state_of(p).byzantine.as_ref()?.find_recorded_message(id)?))
        })
    }

    /// A 128-bit fingerprint, equal for equal configurations. Collisions are negligible.
    pub fn fingerprint(&self) -> u128 {
        // A sum, so that the order in the buffer does not matter.
        let digests = self.buffer.iter().map(|(_, e)| digest_of(&(e.id.from, e.to, &e.message)));
        let in_flight = digests.fold(0, u128::wrapping_add);
        let slots: Vec<&ProcessState<P>> = self.states.iter().map(|slot| &**slot).collect();
        digest_of(&(slots, in_flight))
    }
}
