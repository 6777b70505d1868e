//! The environment of a configuration: time, schedule, network, clocks and randomness.

mod action;
mod happen;
mod queue;

use crate::sim::footprint::Footprint;
use crate::sim::{
    Action, Configuration, CrashSemantics, Digest, Effects, Event, Exceeded, FailureModel,
    LocalClock, Network, Observer, Place, Process, ProcessId, ProcessSet, Recovery, Schedule,
    StateSize, Time,
};
use queue::{Due, Pending, TIDY};
use std::collections::{BTreeMap, BinaryHeap, VecDeque};
use std::hash::{Hash, Hasher};
use std::ops::Deref;

/// The virtual time per step of an asynchronous schedule, where time has no meaning.
const ASYNCHRONOUS_TICK: Time = Time::millis(1);

/// The initial environment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EngineSettings {
    /// The seed of all random choices.
    pub seed: u64,
    /// The positions of the processes.
    pub places: Vec<Place>,
    /// The local clocks that deviate from virtual time.
    pub clocks: BTreeMap<ProcessId, LocalClock>,
    /// Latencies, qualities and cuts.
    pub network: Network,
    /// The timing model.
    pub schedule: Schedule,
    /// The crash semantics.
    pub crashes: CrashSemantics,
}

/// The scheduling state of a message in transit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The send time.
    pub sent: Time,
    /// The scheduled arrival time.
    pub due: Time,
    /// True if an intervention holds it back.
    pub held: bool,
    /// The number of the effect that sent it.
    pub origin: u32,
    ticket: u64,
}

/// The protocol-independent part of an engine: time, network, schedule, clocks and the event queue.
#[derive(Clone, Debug)]
pub struct Surroundings {
    now: Time,
    step: u32,
    seed: u64,
    network: Network,
    schedule: Schedule,
    crashes: CrashSemantics,
    /// The failure models that are not [`FailureModel::Any`].
    failures: BTreeMap<ProcessId, FailureModel>,
    places: Vec<Place>,
    clocks: BTreeMap<ProcessId, LocalClock>,
    flights: Vec<Flight>,
    queue: BinaryHeap<Due>,
    tidy_at: usize,
    next_ticket: u64,
    sent: Vec<u32>,
    timers_set: Vec<u32>,
    choices_made: Vec<u32>,
    copies: BTreeMap<(ProcessId, u32), u16>,
    to_choose: VecDeque<ProcessId>,
    doomed: BTreeMap<ProcessId, u32>,
    /// The number of interventions.
    acts: u32,
    /// True if an intervention ever held or moved a message.
    is_arranged: bool,
    /// Recoveries without stable storage: (step, process).
    forgotten: Vec<(u32, ProcessId)>,
    /// Processes that became Byzantine: (step, process).
    turned: Vec<(u32, ProcessId)>,
    digest: Digest,
    footprint: Footprint,
}

impl Surroundings {
    fn new(settings: EngineSettings) -> Self {
        let n = settings.places.len();
        Self {
            now: Time(0),
            step: 0,
            seed: settings.seed,
            network: settings.network,
            schedule: settings.schedule,
            crashes: settings.crashes,
            failures: BTreeMap::new(),
            places: settings.places,
            clocks: settings.clocks,
            flights: Vec::new(),
            queue: BinaryHeap::new(),
            tidy_at: TIDY,
            next_ticket: 0,
            sent: vec![0; n],
            timers_set: vec![0; n],
            choices_made: vec![0; n],
            copies: BTreeMap::new(),
            to_choose: VecDeque::new(),
            doomed: BTreeMap::new(),
            acts: 0,
            is_arranged: false,
            forgotten: Vec::new(),
            turned: Vec::new(),
            digest: Digest::default(),
            footprint: Footprint::default(),
        }
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of steps so far.
    pub fn steps(&self) -> u32 {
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
    pub fn crashes(&self) -> CrashSemantics {
        self.crashes
    }

    /// The failure model of a process.
    pub fn failures(&self, p: ProcessId) -> FailureModel {
        self.failures.get(&p).copied().unwrap_or_default()
    }

    /// Returns the crash semantics of a process: those in force, restricted by its failure model.
    pub fn crashes_of(&self, p: ProcessId) -> CrashSemantics {
        let recovery = match self.failures(p) {
            FailureModel::Any => self.crashes.recovery,
            FailureModel::Amnesia => Recovery::Amnesia,
            FailureModel::Recovery => Recovery::Stable,
            FailureModel::Omission | FailureModel::Stop | FailureModel::Correct => Recovery::Never,
        };
        CrashSemantics { recovery, ..self.crashes }
    }

    /// Returns the recoveries without stable storage, as (step, process). The process is not bound
    /// by its earlier votes afterwards.
    pub fn forgotten(&self) -> &[(u32, ProcessId)] {
        &self.forgotten
    }

    /// Returns the processes that became Byzantine, as (first step, process).
    pub fn turned(&self) -> &[(u32, ProcessId)] {
        &self.turned
    }

    /// Returns the number of interventions. The network and the positions change only when it does.
    pub fn acts(&self) -> u32 {
        self.acts
    }

    /// True if an intervention ever held a message or changed its arrival time.
    pub fn is_arranged(&self) -> bool {
        self.is_arranged
    }

    /// The position of a process.
    pub fn place(&self, p: ProcessId) -> Place {
        self.places[p.0 as usize]
    }

    /// A process's local clock.
    pub fn clock(&self, p: ProcessId) -> LocalClock {
        self.clocks.get(&p).copied().unwrap_or_default()
    }

    /// If the process will crash during its next event, returns the number of effects before the
    /// crash.
    pub fn doom(&self, p: ProcessId) -> Option<u32> {
        self.doomed.get(&p).copied()
    }

    /// Returns the scheduling state of the message with this key.
    pub fn flight(&self, key: u32) -> Flight {
        self.flights[key as usize]
    }

    /// The number of queue entries, which a snapshot copies.
    pub fn queued(&self) -> usize {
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
    around: Surroundings,
    effects: Effects<P>,
}

impl<P: Process> Deref for Engine<P> {
    type Target = Surroundings;

    fn deref(&self) -> &Surroundings {
        &self.around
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
        let n = configuration.processes() as usize;
        assert_eq!(settings.places.len(), n, "each process has a place");
        let around = Surroundings::new(settings);
        let mut engine = Self { configuration, around, effects: Effects::default() };
        engine.around.digest.write_u64(engine.around.seed);
        observer.event(engine.around.now, &Event::Start);
        for p in engine.configuration.ids() {
            let size = engine.configuration.slot(p).process.size();
            engine.around.footprint.resize(StateSize::default(), size);
        }
        for p in engine.configuration.ids() {
            // All processes start in one step, so this step alone could take many times the budget.
            if engine.exceeded().is_some() {
                break;
            }
            engine.react(p, observer, |process, cx, fx| process.start(cx, fx));
        }
        engine
    }

    /// A copy with an asynchronous schedule and another seed.
    pub fn in_another_order(&self, seed: u64) -> Self {
        let mut other = self.clone();
        (other.around.seed, other.around.schedule) = (seed, Schedule::Asynchronous);
        other
    }

    pub fn configuration(&self) -> &Configuration<P> {
        &self.configuration
    }

    /// Returns the main consumer if the run has exceeded its memory budget. The caller must then
    /// stop stepping.
    pub fn exceeded(&self) -> Option<Exceeded> {
        self.around.footprint.exceeded(self.configuration.buffer.len())
    }

    /// The estimated size of a clone, in bytes.
    pub fn snapshot_size(&self) -> u64 {
        let pending = self.around.flights.len().max(self.around.queue.len());
        self.around.footprint.snapshot(pending)
    }

    /// Takes the set of processes whose state may have changed.
    pub fn take_touched(&mut self) -> ProcessSet {
        self.configuration.take_touched()
    }

    /// Takes the next scheduled step. Returns false if nothing is pending.
    pub fn step(&mut self, observer: &mut dyn Observer<P>) -> bool {
        if let Some(p) = self.next_choice().and_then(|first| self.around.to_choose.remove(first)) {
            self.choose(p, observer);
            return true;
        }
        let next = if self.is_timed() { self.earliest() } else { self.any() };
        match next {
            Some((Pending::Message(key), _)) => self.deliver(key, observer),
            Some((Pending::Timer(p), ticket)) => self.fire_ticket(ProcessId(p), ticket, observer),
            None => return false,
        }
        true
    }

    /// Takes a step without an event.
    pub fn idle(&mut self, observer: &mut dyn Observer<P>) {
        self.begin(&Event::Idle, observer);
    }

    /// True if nothing more happens without an intervention.
    pub fn is_quiescent(&self) -> bool {
        self.next_choice().is_none() && self.live().next().is_none()
    }

    /// Applies an intervention as the next step. An impossible one takes a step without effects, so
    /// that links can be replayed on other variants of a protocol.
    pub fn act(&mut self, action: Action<P::Input>, observer: &mut dyn Observer<P>) {
        self.around.acts += 1;
        if let Err(refusal) = self.possible(&action) {
            self.begin(&Event::Refused(Box::new((action, refusal))), observer);
            refusal.hash(&mut self.around.digest);
            return;
        }
        if !self.is_timed() && matches!(action, Action::Deliver(_) | Action::Fire(_)) {
            self.around.now += ASYNCHRONOUS_TICK;
        }
        match action {
            Action::Deliver(id) => {
                let key = self.key(id).expect("a possible action names a message under way");
                self.deliver(key, observer);
            }
            Action::Fire(id) => {
                let timer = self.timer_kind(id).expect("a possible action names a pending timer");
                self.fire(id.process, timer, observer);
            }
            Action::Choose(p, option) => {
                let first = self.around.to_choose.iter().position(|other| *other == p);
                first.and_then(|first| self.around.to_choose.remove(first));
                self.pick(p, |_| option, observer);
            }
            _ => {
                self.begin(&Event::Act(Box::new(action.clone())), observer);
                action.hash(&mut self.around.digest);
                self.enact(action, observer);
            }
        }
    }
}
