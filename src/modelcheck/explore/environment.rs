//! The part of the model that is constant during a search: the fault model and the network
//! topology.

use super::TargetKind;
use bivalent_engine::sim::{
    Context, CrashRetention, CrashSemantics, Effect, Engine, FailureModel, LocalEvent, Process,
    ProcessId, ProcessSet, ProcessState, ProcessStatus, RecoveredState, Recovery,
};
use bivalent_protocols::python;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[derive(Clone)]
pub struct Environment {
    pub(super) target: TargetKind,
    contexts: Vec<Context>,
    /// The crash semantics of each process.
    crashes: Vec<CrashSemantics>,
    /// The processes that the declared system model exempts from crashing.
    never_crash: ProcessSet,
    /// The processes that the search may make Byzantine.
    pub may_be_byzantine: ProcessSet,
    /// The number of Byzantine behaviours that the protocol defines.
    pub behaviour_count: u8,
    /// The network links that are cut.
    cuts: BTreeSet<(ProcessId, ProcessId)>,
    /// True if network links are FIFO.
    pub fifo: bool,
    /// True if links are FIFO and lossy: any message may be delivered, which drops those ahead of
    /// it.
    pub is_lossy_fifo: bool,
    /// The number of interpreter operations, counted over the whole thread, at which the search of
    /// a user-written program gives up.
    pub max_operations: u64,
    /// The first line numbers of the handlers of a user's program that have been executed.
    reached_handlers: Arc<ReachedHandlers>,
}

#[derive(Default)]
struct ReachedHandlers {
    all: Mutex<BTreeSet<u32>>,
    /// A direct-mapped cache of lines that are in `all`, so that most steps take no lock.
    recent: [AtomicU32; 32],
}

impl Environment {
    pub(super) fn from_engine<P: Process>(engine: &Engine<P>, target: TargetKind) -> Self {
        let configuration = engine.configuration();
        let behaviour_count = configuration.byzantine_behaviours().len() as u8;
        let never_crash: ProcessSet = configuration
            .process_ids()
            .filter(|p| !configuration.state_of(*p).process.may_crash())
            .collect();
        // Clocks stand still, as they do while a timed run replays a counterexample.
        let context =
            |p| configuration.context(p).with_clock(engine.clock(p).reading(engine.now()));
        Self {
            target,
            contexts: configuration.process_ids().map(context).collect(),
            crashes: configuration.process_ids().map(|p| engine.crash_semantics_of(p)).collect(),
            never_crash,
            may_be_byzantine: configuration
                .process_ids()
                .filter(|p| behaviour_count > 0 && engine.failure_model_of(*p) == FailureModel::Any)
                .collect(),
            behaviour_count,
            cuts: engine.network().cuts.clone(),
            fifo: engine.network().fifo,
            is_lossy_fifo: engine.network().fifo,
            max_operations: u64::MAX,
            reached_handlers: Arc::default(),
        }
    }

    /// True once a user's program has executed more operations than the search allows.
    pub fn is_out_of_operations(&self) -> bool {
        python::operation_count() > self.max_operations
    }

    pub fn reached_handlers(&self) -> MutexGuard<'_, BTreeSet<u32>> {
        self.reached_handlers.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn processes(&self) -> ProcessSet {
        ProcessSet::from_count(self.contexts.len() as u32)
    }

    pub fn context(&self, p: ProcessId) -> Context {
        self.contexts[p.0 as usize]
    }

    /// True if a message from `from` can reach `to`.
    pub fn is_connected(&self, from: ProcessId, to: ProcessId) -> bool {
        (to.0 as usize) < self.contexts.len() && !self.cuts.contains(&(from, to))
    }

    /// True if the search may crash and recover this process. A permanent crash is equivalent to
    /// delaying its messages forever. A crash that loses the process's outgoing messages is a
    /// global move.
    pub fn can_reboot(&self, p: ProcessId) -> bool {
        let crashes = self.crashes[p.0 as usize];
        !self.never_crash.contains(p)
            && crashes.recovery != Recovery::Never
            && crashes.outbound == CrashRetention::Kept
    }

    /// Runs a process's handler for an event, applies the effects to its state and returns them.
    pub fn step<P: Process>(
        &self,
        p: ProcessId,
        slot: &mut ProcessState<P>,
        stimulus: &LocalEvent<P>,
    ) -> Vec<Effect<P>> {
        let effects = slot.handle_event(self.context(p), stimulus);
        effects.iter().for_each(|effect| slot.apply_effect(effect));
        if let Some(line) = slot.process.last_handler() {
            let recent = &self.reached_handlers.recent;
            let recent = &recent[line as usize % recent.len()];
            if recent.load(Ordering::Relaxed) != line {
                self.reached_handlers().insert(line);
                recent.store(line, Ordering::Relaxed);
            }
        }
        effects
    }

    /// Crashes and recovers a process. Returns the effects.
    pub fn reboot<P: Process>(&self, p: ProcessId, slot: &mut ProcessState<P>) -> Vec<Effect<P>> {
        slot.crash(ProcessStatus::Crashed, self.crashes[p.0 as usize].timers);
        self.recover(p, slot)
    }

    pub fn recover<P: Process>(&self, p: ProcessId, slot: &mut ProcessState<P>) -> Vec<Effect<P>> {
        let memory = match self.crashes[p.0 as usize].recovery {
            Recovery::Amnesia => RecoveredState::Nothing,
            Recovery::Stable | Recovery::Never => RecoveredState::Stable,
        };
        self.step(p, slot, &LocalEvent::Recover(memory))
    }

    /// Returns the possible results of a crash in the middle of a step, just before each write to
    /// stable storage. Any other crash is equivalent to one before or after the step, with some
    /// messages delayed.
    pub fn mid_step_crashes<P: Process>(
        &self,
        p: ProcessId,
        (before, after): (&ProcessState<P>, &ProcessState<P>),
        effects: &[Effect<P>],
    ) -> Vec<MidStepCrash<P>> {
        let mut all = Vec::new();
        let mut partial = before.clone();
        let mut has_visible_effect = false;
        for (done, effect) in effects.iter().enumerate() {
            let is_change = matches!(effect, Effect::Persist(disk) if *disk != partial.stable);
            if has_visible_effect && is_change {
                let mut state = partial.clone();
                let mut effects = effects[..done].to_vec();
                state.process.interrupted(&after.process);
                effects.extend(self.reboot(p, &mut state));
                all.push(MidStepCrash { effects_done: done as u32, state, effects });
            }
            has_visible_effect |=
                is_change || matches!(effect, Effect::Send { .. } | Effect::Output(_));
            partial.apply_effect(effect);
        }
        all
    }
}

/// A step that was interrupted by a crash, followed by recovery.
pub struct MidStepCrash<P: Process> {
    /// The number of effects performed before the crash.
    pub effects_done: u32,
    /// The state of the process after recovery.
    pub state: ProcessState<P>,
    pub effects: Vec<Effect<P>>,
}
