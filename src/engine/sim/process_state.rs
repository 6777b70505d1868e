//! The local state of a process, and how it handles an event outside the simulator.

use super::byzantine::ByzantineState;
use super::process::{Context, Effect, Effects, Process, ProcessSet};
use super::{CrashRetention, ProcessId, RecoveredState, Time};
use bivalent_wire::ProcessStatus;
use std::hash::{Hash, Hasher};

/// A timer that is set and has not fired.
///
/// Only its kind belongs to the configuration. Its number, due time and ticket are simulator
/// metadata, and are neither compared nor fingerprinted.
#[derive(Clone, Copy, Debug)]
pub struct PendingTimer<T> {
    pub timer: T,
    /// The timer number, from 1.
    pub nth: u32,
    /// The time at which the timer fires, if the run uses simulated time.
    pub due: Time,
    /// The microseconds by which the timer's range reaches below and above the drawn duration.
    pub slack: [u32; 2],
    pub(super) ticket: u64,
    /// The number of the `SetTimer` effect that set this timer.
    pub origin: u32,
}

impl<T> PendingTimer<T> {
    /// Creates a timer without the simulator's metadata.
    fn unscheduled(timer: T) -> Self {
        Self { timer, nth: 0, due: Time(0), slack: [0; 2], ticket: 0, origin: 0 }
    }
}

impl<T: PartialEq> PartialEq for PendingTimer<T> {
    fn eq(&self, other: &Self) -> bool {
        self.timer == other.timer
    }
}
impl<T: Eq> Eq for PendingTimer<T> {}
impl<T: Hash> Hash for PendingTimer<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.timer.hash(state);
    }
}

/// The local state of a process: volatile state, stable storage, status and timers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ProcessState<P: Process> {
    /// The volatile state.
    pub process: P,
    pub stable: P::Stable,
    /// Up, paused or crashed.
    pub status: ProcessStatus,
    /// The pending timers of the process, ordered by kind.
    pub timers: Vec<PendingTimer<P::Timer>>,
    /// The random choices that the process is waiting for, each stored as its number of options.
    pub choices: Vec<u32>,
    /// The Byzantine behaviour and recorded messages of the process, if it is or was Byzantine.
    pub byzantine: Option<ByzantineState<P::Message>>,
}

/// An event at one process, as the model checker applies it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LocalEvent<P: Process> {
    Receive(ProcessId, P::Message),
    Fire(P::Timer),
    /// The option picked for the process's pending random choice.
    Choose(u32),
    /// Recovery from a crash, with or without stable storage.
    Recover(RecoveredState),
    /// The process becomes Byzantine and colludes with no other. Holds an index into
    /// [`Process::behaviours`].
    BecomeByzantine(u8),
    /// A request from the user.
    Request(P::Input),
}

impl<P: Process> ProcessState<P> {
    pub(super) fn new(process: P) -> Self {
        Self {
            stable: process.empty_storage(),
            process,
            status: ProcessStatus::Up,
            timers: Vec::new(),
            choices: Vec::new(),
            byzantine: None,
        }
    }

    /// Returns the process's current Byzantine behaviour, as an index into [`Process::behaviours`].
    pub fn behaviour(&self) -> Option<u8> {
        self.byzantine.as_ref().and_then(|byzantine| byzantine.behaviour)
    }

    /// Handles an event outside the simulator, as the model checker does. The volatile state
    /// changes at once; the caller must perform the returned effects.
    pub fn handle_event(&mut self, cx: Context, stimulus: &LocalEvent<P>) -> Vec<Effect<P>> {
        let mut fx = Effects::default();
        match stimulus {
            LocalEvent::Receive(from, message) => {
                self.process.receive(cx, *from, message, &mut fx);
            }
            LocalEvent::Fire(timer) => {
                self.remove_timer(*timer);
                self.process.timer(cx, *timer, &mut fx);
            }
            LocalEvent::Choose(option) => {
                self.choices.remove(0);
                self.process.chosen(cx, *option, &mut fx);
            }
            LocalEvent::Recover(memory) => self.recover(cx, *memory, &mut fx),
            LocalEvent::BecomeByzantine(behaviour) => {
                self.set_behaviour(cx, Some(*behaviour), ProcessSet::default(), &mut fx);
            }
            LocalEvent::Request(input) => self.process.input(cx, input, &mut fx),
        }
        fx.list
    }

    /// Applies the part of an effect that changes this process: timers, stable storage and random
    /// choices. Timers get neither numbers nor due times here.
    pub fn apply_effect(&mut self, effect: &Effect<P>) {
        match effect {
            Effect::SetTimer { timer, .. } => self.insert_timer(PendingTimer::unscheduled(*timer)),
            Effect::CancelTimer(timer) => {
                self.remove_timer(*timer);
            }
            Effect::Persist(stable) => self.stable = stable.clone(),
            Effect::Choose(options) => self.choices.push(*options),
            Effect::Send { .. } | Effect::Output(_) | Effect::Ignored(_) | Effect::Rejected(_) => {}
        }
    }

    /// Sets a timer. Replaces a pending one of the same kind.
    pub(super) fn insert_timer(&mut self, pending: PendingTimer<P::Timer>) {
        match self.timers.binary_search_by(|t| t.timer.cmp(&pending.timer)) {
            Ok(position) => self.timers[position] = pending,
            Err(position) => self.timers.insert(position, pending),
        }
    }

    /// Removes a pending timer.
    pub(super) fn remove_timer(&mut self, timer: P::Timer) -> Option<PendingTimer<P::Timer>> {
        let position = self.timers.iter().position(|t| t.timer == timer)?;
        Some(self.timers.remove(position))
    }

    /// Crashes the process. Its volatile state is lost, but can still be inspected.
    pub fn crash(&mut self, status: ProcessStatus, timers: CrashRetention) {
        self.status = status;
        self.choices.clear();
        if timers == CrashRetention::Lost {
            self.timers.clear();
        }
    }

    /// Makes the process Byzantine, or with `None` lets it follow its protocol again. It still
    /// counts as faulty then.
    pub(super) fn set_behaviour(
        &mut self,
        cx: Context,
        behaviour: Option<u8>,
        accomplices: ProcessSet,
        fx: &mut Effects<P>,
    ) {
        self.byzantine.get_or_insert_with(|| ByzantineState::new(None)).behaviour = behaviour;
        self.process.set_behaviour(cx, behaviour, accomplices, fx);
    }

    /// Recovers the process, with or without its stable storage.
    pub(super) fn recover(&mut self, cx: Context, memory: RecoveredState, fx: &mut Effects<P>) {
        if memory == RecoveredState::Nothing {
            self.stable = self.process.empty_storage();
        }
        self.status = ProcessStatus::Up;
        self.process = self.process.rebooted();
        self.process.recover(cx, &self.stable, fx);
    }
}
