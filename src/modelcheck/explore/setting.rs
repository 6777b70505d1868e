//! The part of the model that is constant during a search: the fault model and the network
//! topology.

use super::Aim;
use bivalent_engine::sim::{
    Context, CrashSemantics, Effect, Engine, FailureModel, Keep, Memory, Process, ProcessId,
    ProcessSet, Recovery, Slot, Status, Stimulus,
};
use bivalent_protocols::own;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[derive(Clone)]
pub(super) struct Setting {
    pub aim: Aim,
    contexts: Vec<Context>,
    /// The crash semantics of each process.
    crashes: Vec<CrashSemantics>,
    /// The processes that may crash permanently in a search for deadlocks.
    pub may_stop: ProcessSet,
    /// The processes that the search may make Byzantine.
    pub may_lie: ProcessSet,
    /// The number of Byzantine behaviours that the protocol defines.
    pub conducts: u8,
    /// The links that are cut.
    cuts: BTreeSet<(ProcessId, ProcessId)>,
    /// True if links are FIFO.
    pub fifo: bool,
    /// True if links are FIFO and lossy: any message may be delivered, which drops those ahead of
    /// it.
    pub drops: bool,
    /// The value of [`own::operations`] at which the search gives up.
    pub max_operations: u64,
    /// The first line numbers of the handlers of a user's program that have been executed.
    reached: Arc<Mutex<BTreeSet<u32>>>,
}

impl Setting {
    pub fn of<P: Process>(engine: &Engine<P>, aim: Aim) -> Self {
        let configuration = engine.configuration();
        let conducts = configuration.conducts().len() as u8;
        Self {
            aim,
            contexts: configuration.ids().map(|p| configuration.context(p)).collect(),
            crashes: configuration.ids().map(|p| engine.crashes_of(p)).collect(),
            may_stop: configuration
                .ids()
                .filter(|p| engine.failures(*p) != FailureModel::Correct)
                .filter(|_| aim == Aim::End && engine.crashes().outbound == Keep::Kept)
                .collect(),
            may_lie: configuration
                .ids()
                .filter(|p| conducts > 0 && engine.failures(*p) == FailureModel::Any)
                .collect(),
            conducts,
            cuts: engine.network().cuts.clone(),
            fifo: engine.network().fifo,
            drops: engine.network().fifo && aim != Aim::End,
            max_operations: u64::MAX,
            reached: Arc::default(),
        }
    }

    /// True once a user's program has executed more operations than the search allows.
    pub fn is_out_of_operations(&self) -> bool {
        own::operations() > self.max_operations
    }

    pub fn reached(&self) -> MutexGuard<'_, BTreeSet<u32>> {
        self.reached.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn processes(&self) -> ProcessSet {
        ProcessSet::first(self.contexts.len() as u32)
    }

    pub fn context(&self, p: ProcessId) -> Context {
        self.contexts[p.0 as usize]
    }

    /// True if a message from `from` can reach `to`.
    pub fn links(&self, from: ProcessId, to: ProcessId) -> bool {
        (to.0 as usize) < self.contexts.len() && !self.cuts.contains(&(from, to))
    }

    /// True if the search may crash and recover this process. A permanent crash is equivalent to
    /// delaying its messages forever. A crash that loses the process's outgoing messages cannot be
    /// modelled.
    pub fn can_reboot(&self, p: ProcessId) -> bool {
        let crashes = self.crashes[p.0 as usize];
        self.aim != Aim::End
            && crashes.recovery != Recovery::Never
            && crashes.outbound == Keep::Kept
    }

    /// True if no crash loses outgoing messages, so that the search models all crashes.
    pub fn knows_crashes(&self) -> bool {
        self.crashes.iter().all(|crash| crash.outbound == Keep::Kept)
    }

    /// Runs a process's handler for a stimulus, applies the effects to its state and returns them.
    pub fn follow<P: Process>(
        &self,
        p: ProcessId,
        slot: &mut Slot<P>,
        stimulus: &Stimulus<P>,
    ) -> Vec<Effect<P>> {
        let effects = slot.react(self.context(p), stimulus);
        effects.iter().for_each(|effect| slot.perform(effect));
        if let Some(line) = slot.process.last_handler() {
            self.reached().insert(line);
        }
        effects
    }

    /// Crashes and recovers a process. Returns the effects.
    pub fn reboot<P: Process>(&self, p: ProcessId, slot: &mut Slot<P>) -> Vec<Effect<P>> {
        slot.crash(Status::Crashed, self.crashes[p.0 as usize].timers);
        self.recover(p, slot)
    }

    pub fn recover<P: Process>(&self, p: ProcessId, slot: &mut Slot<P>) -> Vec<Effect<P>> {
        let memory = match self.crashes[p.0 as usize].recovery {
            Recovery::Amnesia => Memory::Nothing,
            Recovery::Stable | Recovery::Never => Memory::Stable,
        };
        self.follow(p, slot, &Stimulus::Recover(memory))
    }

    /// Returns the outcomes of crashing in the middle of a step, just before each write to stable
    /// storage. Any other crash is equivalent to one before or after the step, with some messages
    /// delayed.
    pub fn tears<P: Process>(
        &self,
        p: ProcessId,
        (before, after): (&Slot<P>, &Slot<P>),
        effects: &[Effect<P>],
    ) -> Vec<Tear<P>> {
        let (mut all, mut torn, mut is_begun) = (Vec::new(), before.clone(), false);
        for (done, effect) in effects.iter().enumerate() {
            let is_change = matches!(effect, Effect::Persist(disk) if *disk != torn.stable);
            if is_begun && is_change {
                let (mut slot, mut effects) = (torn.clone(), effects[..done].to_vec());
                slot.process.interrupted(&after.process);
                effects.extend(self.reboot(p, &mut slot));
                all.push(Tear { done: done as u32, slot, effects });
            }
            is_begun |= is_change || matches!(effect, Effect::Send { .. } | Effect::Output(_));
            torn.perform(effect);
        }
        all
    }
}

/// A step that was interrupted by a crash, followed by recovery.
pub(super) struct Tear<P: Process> {
    /// The number of effects performed before the crash.
    pub done: u32,
    /// The state of the process after recovery. `effects` lists everything it did up to then.
    pub slot: Slot<P>,
    pub effects: Vec<Effect<P>>,
}
