//! The environment of a configuration: time, schedule, network, clocks and randomness.

mod action;
mod execute;
mod invariants;
mod queue;

use crate::sim::footprint::MemoryFootprint;
use crate::sim::{
    Action, CanvasPosition, Configuration, CrashSemantics, Digest, Effects, Event, FailureModel,
    LocalClock, MemoryOverrun, Network, Observer, Process, ProcessId, ProcessSet, Recovery,
    Schedule, StateSize, Time, Timing,
};
use queue::{MIN_COMPACT_SIZE, PendingEvent, QueueEntry};
use std::collections::{BTreeMap, BinaryHeap, VecDeque};
use std::hash::{Hash, Hasher};
use std::ops::Deref;

/// The virtual time per step of an asynchronous schedule, where time has no meaning.
const ASYNCHRONOUS_TICK: Time = Time::millis(1);

/// The initial settings of a simulation: seed, network, clocks, timing model and crash semantics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EngineSettings {
    /// The seed of all random choices.
    pub seed: u64,
    /// The positions of the processes.
    pub positions: Vec<CanvasPosition>,
    /// The local clocks that deviate from virtual time.
    pub clocks: BTreeMap<ProcessId, LocalClock>,
    /// The latencies, loss rates and cuts of the network links.
    pub network: Network,
    /// The timing model.
    pub schedule: Schedule,
    /// The crash semantics.
    pub crashes: CrashSemantics,
}

/// The scheduling state of a message in transit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeliveryState {
    /// The send time.
    pub sent: Time,
    /// The scheduled arrival time.
    pub due: Time,
    /// True if the user has blocked the message's delivery.
    pub held: bool,
    /// True if the user has delayed the message.
    pub is_delayed: bool,
    /// The index of the effect that sent the message.
    pub origin: u32,
    ticket: u64,
}

/// The protocol-independent part of an engine: time, network, schedule, clocks and the event queue.
#[derive(Clone, Debug, Default)]
pub struct SimEnvironment {
    now: Time,
    step: u32,
    seed: u64,
    network: Network,
    schedule: Schedule,
    crashes: CrashSemantics,
    /// The failure model of each process that is restricted, that is, not [`FailureModel::Any`].
    failures: BTreeMap<ProcessId, FailureModel>,
    positions: Vec<CanvasPosition>,
    clocks: BTreeMap<ProcessId, LocalClock>,
    deliveries: Vec<DeliveryState>,
    queue: BinaryHeap<QueueEntry>,
    compact_at: usize,
    next_ticket: u64,
    sent: Vec<u32>,
    timers_set: Vec<u32>,
    choices_made: Vec<u32>,
    copies: BTreeMap<(ProcessId, u32), u16>,
    pending_choosers: VecDeque<ProcessId>,
    planned_crashes: BTreeMap<ProcessId, u32>,
    /// The number of injected faults and other user actions so far.
    interventions: u32,
    /// True if a user action ever blocked a message or changed its arrival time.
    has_rescheduled: bool,
    /// Crashes: (step, process).
    past_crashes: Vec<(u32, ProcessId)>,
    /// Recoveries without stable storage: (step, process).
    storage_losses: Vec<(u32, ProcessId)>,
    /// Processes that became Byzantine: (step, process).
    byzantine_onsets: Vec<(u32, ProcessId)>,
    digest: Digest,
    footprint: MemoryFootprint,
}

impl SimEnvironment {
    fn new(settings: EngineSettings) -> Self {
        let n = settings.positions.len();
        Self {
            seed: settings.seed,
            network: settings.network,
            schedule: settings.schedule,
            crashes: settings.crashes,
            positions: settings.positions,
            clocks: settings.clocks,
            compact_at: MIN_COMPACT_SIZE,
            sent: vec![0; n],
            timers_set: vec![0; n],
            choices_made: vec![0; n],
            ..Self::default()
        }
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of steps so far.
    pub fn step_count(&self) -> u32 {
        self.step
    }

    /// The current network settings.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The timing model in force.
    pub fn schedule(&self) -> Schedule {
        self.schedule
    }

    /// True if pending events happen in the order of their due times.
    pub fn is_timed(&self) -> bool {
        match self.schedule {
            Schedule::Timed => true,
            Schedule::Asynchronous => false,
            Schedule::PartiallySynchronous { gst } => self.now >= gst,
        }
    }

    /// The crash semantics in force.
    pub fn crash_semantics(&self) -> CrashSemantics {
        self.crashes
    }

    /// The failure model of a process.
    pub fn failure_model_of(&self, p: ProcessId) -> FailureModel {
        self.failures.get(&p).copied().unwrap_or_default()
    }

    /// Returns the run's crash semantics, restricted by the failure model of process `p`.
    pub fn crash_semantics_of(&self, p: ProcessId) -> CrashSemantics {
        let recovery = match self.failure_model_of(p) {
            FailureModel::Any => self.crashes.recovery,
            FailureModel::Amnesia => Recovery::Amnesia,
            FailureModel::Recovery => Recovery::Stable,
            FailureModel::Omission | FailureModel::Stop | FailureModel::Correct => Recovery::Never,
        };
        CrashSemantics { recovery, ..self.crashes }
    }

    /// Returns the crashes so far, as (step, process).
    pub fn past_crashes(&self) -> &[(u32, ProcessId)] {
        &self.past_crashes
    }

    /// Returns the recoveries without stable storage, as (step, process). The process is not bound
    /// by its earlier votes afterwards.
    pub fn storage_losses(&self) -> &[(u32, ProcessId)] {
        &self.storage_losses
    }

    /// Returns the processes that became Byzantine, as (first step, process).
    pub fn byzantine_onsets(&self) -> &[(u32, ProcessId)] {
        &self.byzantine_onsets
    }

    /// Returns the number of injected faults and other user actions so far. Only these change the
    /// network settings and the positions.
    pub fn intervention_count(&self) -> u32 {
        self.interventions
    }

    /// True if a user action ever blocked a message or changed its arrival time.
    pub fn has_rescheduled(&self) -> bool {
        self.has_rescheduled
    }

    /// The position of a process.
    pub fn position(&self, p: ProcessId) -> CanvasPosition {
        self.positions[p.0 as usize]
    }

    /// A process's local clock.
    pub fn clock(&self, p: ProcessId) -> LocalClock {
        self.clocks.get(&p).copied().unwrap_or_default()
    }

    /// If the process will crash during its next event, returns the number of effects before the
    /// crash.
    pub fn planned_crash(&self, p: ProcessId) -> Option<u32> {
        self.planned_crashes.get(&p).copied()
    }

    /// Returns the send time, arrival time and blocked state of the message with the given buffer
    /// key.
    pub fn delivery_state(&self, key: u32) -> DeliveryState {
        self.deliveries[key as usize]
    }

    /// Returns the number of entries in the event queue and the table of duplicates, which a
    /// snapshot copies.
    pub fn queue_size(&self) -> usize {
        self.queue.len() + self.copies.len()
    }

    /// The digest of the run so far.
    pub fn digest(&self) -> u64 {
        self.digest.finish()
    }
}

/// A simulation in progress: a configuration and its environment. A clone is a snapshot.
#[derive(Clone, Debug)]
pub struct Engine<P: Process> {
    configuration: Configuration<P>,
    env: SimEnvironment,
    effects: Effects<P>,
}

impl<P: Process> Deref for Engine<P> {
    type Target = SimEnvironment;

    fn deref(&self) -> &SimEnvironment {
        &self.env
    }
}

impl<P: Process> Engine<P> {
    /// Creates an engine and starts all `processes`, which is step 0.
    ///
    /// # Panics
    ///
    /// Panics if the numbers of positions and processes differ.
    pub fn new(
        settings: EngineSettings,
        processes: impl IntoIterator<Item = P>,
        observer: &mut dyn Observer<P>,
    ) -> Self {
        let configuration = Configuration::new(processes);
        let n = configuration.process_count() as usize;
        assert_eq!(settings.positions.len(), n, "each process has a place");
        let env = SimEnvironment::new(settings);
        let mut engine = Self { configuration, env, effects: Effects::default() };
        engine.env.digest.write_u64(engine.env.seed);
        observer.event(engine.env.now, &Event::Start);
        for p in engine.configuration.process_ids() {
            let size = engine.configuration.state_of(p).process.size();
            engine.env.footprint.update_state_size(StateSize::default(), size);
        }
        for p in engine.configuration.process_ids() {
            // All processes start in one step, so this step alone could take many times the budget.
            if engine.memory_overrun().is_some() {
                break;
            }
            engine.run_handler(p, observer, |process, cx, fx| process.start(cx, fx));
        }
        engine
    }

    /// A copy with an asynchronous schedule and another seed.
    pub fn with_random_schedule(&self, seed: u64) -> Self {
        let mut other = self.clone();
        (other.env.seed, other.env.schedule) = (seed, Schedule::Asynchronous);
        other
    }

    /// A copy with another seed, whose messages take at most 0.2 ms. They still take time, so that
    /// they cannot starve the timers.
    pub fn with_negligible_latency(&self, seed: u64) -> Self {
        let mut other = self.clone();
        let network = &mut other.env.network;
        (network.base, network.per_unit, network.jitter) = (Time(100), Time(0), Time(100));
        other.env.seed = seed;
        other
    }

    pub fn configuration(&self) -> &Configuration<P> {
        &self.configuration
    }

    /// Returns what uses the most memory if the run has exceeded its memory budget. The caller must
    /// then stop stepping.
    pub fn memory_overrun(&self) -> Option<MemoryOverrun> {
        self.env.footprint.find_overrun(self.configuration.buffer.len())
    }

    /// The estimated size of a clone, in bytes.
    pub fn snapshot_size(&self) -> u64 {
        let pending = self.env.deliveries.len().max(self.env.queue.len());
        self.env.footprint.snapshot_bytes(pending)
    }

    /// Takes the set of processes whose state may have changed.
    pub fn take_touched(&mut self) -> ProcessSet {
        self.configuration.take_touched()
    }

    /// Takes the next scheduled step. Returns false if nothing is pending.
    pub fn step(&mut self, observer: &mut dyn Observer<P>) -> bool {
        if let Some(p) =
            self.next_choice().and_then(|first| self.env.pending_choosers.remove(first))
        {
            self.choose_randomly(p, observer);
            return true;
        }
        if self.has_timers_on_time() {
            self.postpone_timers();
        }
        let next = if self.is_timed() { self.pop_earliest() } else { self.pick_random_event() };
        match next {
            Some((PendingEvent::Message(key), _)) => self.deliver(key, observer),
            Some((PendingEvent::Timer(p), ticket)) => {
                self.fire_queued_timer(ProcessId(p), ticket, observer)
            }
            None => return false,
        }
        self.check_invariants_periodically();
        true
    }

    fn has_timers_on_time(&self) -> bool {
        let model = self.configuration.state_of(ProcessId(0)).process.system_model();
        model.timing == Timing::OnTime && self.is_timed()
    }

    /// Takes a step without an event.
    pub fn take_idle_step(&mut self, observer: &mut dyn Observer<P>) {
        self.begin_step(&Event::Idle, observer);
    }

    /// True if nothing more happens unless the user acts: no message, timer or random choice is
    /// enabled.
    pub fn is_quiescent(&self) -> bool {
        self.next_choice().is_none() && self.enabled_events().next().is_none()
    }

    /// Applies an injected fault or other user action as the next step. An impossible action takes
    /// a step without effects, so that scenarios can be replayed on other variants of a protocol.
    pub fn intervene(&mut self, mut action: Action<P::Input>, observer: &mut dyn Observer<P>) {
        self.env.interventions += 1;
        // The log tells the time that has really passed.
        if let Action::Wait(duration) = &mut action {
            *duration = self.possible_wait(*duration);
        }
        if let Err(refusal) = self.check_action(&action) {
            self.begin_step(&Event::Refused(Box::new((action, refusal))), observer);
            refusal.hash(&mut self.env.digest);
            return;
        }
        if !self.is_timed() && matches!(action, Action::Deliver(_) | Action::Fire(_)) {
            self.env.now += ASYNCHRONOUS_TICK;
        }
        match action {
            Action::Deliver(id) => {
                let key =
                    self.buffer_key_of(id).expect("a possible action names a message in flight");
                self.deliver(key, observer);
            }
            Action::Fire(id) => {
                let timer = self.timer_kind(id).expect("a possible action names a pending timer");
                if self.has_timers_on_time() {
                    self.advance_to_earliest_timer(id);
                }
                self.fire_timer(id.process, timer, observer);
            }
            Action::Choose(p, option) => {
                let first = self.env.pending_choosers.iter().position(|other| *other == p);
                first.and_then(|first| self.env.pending_choosers.remove(first));
                self.resolve_choice(p, |_| option, observer);
            }
            _ => {
                self.begin_step(&Event::Intervention(Box::new(action.clone())), observer);
                action.hash(&mut self.env.digest);
                self.apply_action(action, observer);
                return self.check_invariants();
            }
        }
        self.check_invariants_periodically();
    }
}
