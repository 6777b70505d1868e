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
    /// The processes that the system model or their failure model exempts from crashing.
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
        let behaviour_count = u8::try_from(configuration.byzantine_behaviours().len())
            .expect("a protocol has a few behaviours");
        let may_be_byzantine =
            |p: &ProcessId| behaviour_count > 0 && engine.failure_model_of(*p) == FailureModel::Any;
        let is_correct = |p: &ProcessId| {
            engine.failure_model_of(*p) == FailureModel::Correct
                || !configuration.state_of(*p).process.may_crash()
        };
        let crash_semantics = |p| {
            let semantics = engine.crash_semantics_of(p);
            let declared = configuration.state_of(p).process.system_model().crashes;
            let recovers = declared.is_none_or(|it| it.recovers);
            let recovery = if recovers { semantics.recovery } else { Recovery::Never };
            CrashSemantics { recovery, ..semantics }
        };
        // Clocks stand still, as they do while a timed run replays a counterexample.
        let context =
            |p| configuration.context(p).with_clock(engine.clock(p).reading(engine.now()));
        Self {
            target,
            contexts: configuration.process_ids().map(context).collect(),
            crashes: configuration.process_ids().map(crash_semantics).collect(),
            never_crash: configuration.process_ids().filter(is_correct).collect(),
            may_be_byzantine: configuration.process_ids().filter(may_be_byzantine).collect(),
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

    pub fn set_reached_handlers(&self, lines: BTreeSet<u32>) {
        *self.reached_handlers() = lines;
        self.reached_handlers.recent.iter().for_each(|line| line.store(0, Ordering::Relaxed));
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

    /// True if a move of this process alone may crash it. A crash that loses the process's outgoing
    /// messages is a global move.
    pub fn can_crash(&self, p: ProcessId) -> bool {
        !self.never_crash.contains(p) && self.crashes[p.0 as usize].outbound == CrashRetention::Kept
    }

    /// True if a move may crash and recover this process. Between two steps, a permanent crash is
    /// equivalent to delaying its messages forever.
    pub fn can_reboot(&self, p: ProcessId) -> bool {
        self.can_crash(p) && self.crashes[p.0 as usize].recovery != Recovery::Never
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

    pub fn crash<P: Process>(&self, p: ProcessId, slot: &mut ProcessState<P>) {
        let semantics = self.crashes[p.0 as usize];
        let status = match semantics.recovery {
            Recovery::Never => ProcessStatus::Stopped,
            Recovery::Stable | Recovery::Amnesia => ProcessStatus::Crashed,
        };
        slot.crash(status, semantics.timers);
    }

    /// Crashes and recovers a process. Returns the effects.
    pub fn reboot<P: Process>(&self, p: ProcessId, slot: &mut ProcessState<P>) -> Vec<Effect<P>> {
        self.crash(p, slot);
        self.recover(p, slot)
    }

    pub fn recover<P: Process>(&self, p: ProcessId, slot: &mut ProcessState<P>) -> Vec<Effect<P>> {
        let memory = match self.crashes[p.0 as usize].recovery {
            Recovery::Amnesia => RecoveredState::Nothing,
            Recovery::Stable | Recovery::Never => RecoveredState::Stable,
        };
        self.step(p, slot, &LocalEvent::Recover(memory))
    }

    /// Returns the state in which a process begins to restart: it is down, and amnesia has emptied
    /// its disk. A crash inside the restart keeps a prefix of the effects on top of this state.
    pub fn before_restart<P: Process>(
        &self,
        p: ProcessId,
        state: &ProcessState<P>,
    ) -> ProcessState<P> {
        let mut state = state.clone();
        self.crash(p, &mut state);
        if self.crashes[p.0 as usize].recovery == Recovery::Amnesia {
            state.stable = state.process.empty_storage();
        }
        state
    }

    /// Returns the numbers of effects after which a crash may interrupt a step that begins with
    /// `stable` on disk and ends in `after`: just before each write, if something has happened by
    /// then, and just before each message that a change of a variable follows. Any other crash is
    /// equivalent to a later one with some messages delayed, or to one before the step.
    ///
    /// A crash just before an output withholds nothing that a program owes: its decision is a disk
    /// write, and a process that has crashed need not deliver.
    pub fn crash_points<P: Process>(
        &self,
        p: ProcessId,
        (stable, after): (&P::Stable, &P),
        effects: &[Effect<P>],
    ) -> Vec<u32> {
        let semantics = self.crashes[p.0 as usize];
        let recovers = semantics.recovery != Recovery::Never;
        let (mut stable, mut has_begun, mut points) = (stable, false, Vec::new());
        let mut lasting = 0;
        for (done, effect) in (0..).zip(effects) {
            let is_write = match effect {
                Effect::Persist(new) => std::mem::replace(&mut stable, new) != new,
                // Timers that survive a crash are stored like the disk.
                Effect::SetTimer { .. } | Effect::CancelTimer(_) => {
                    recovers && semantics.timers == CrashRetention::Kept
                }
                _ => false,
            };
            let precedes_progress =
                lasting > 0 && effect.is_lasting() && after.has_progress_after(lasting);
            if has_begun && is_write || precedes_progress {
                points.push(done);
            }

            lasting += usize::from(effect.is_lasting());
            // An output without its write matters only if the process can repeat it.
            let is_output = recovers && matches!(effect, Effect::Output(_));
            has_begun |= is_write || is_output || matches!(effect, Effect::Send { .. });
        }
        points
    }

    /// Returns the state of a process that has crashed after the effects `done` of a step from
    /// `before` to `after`. `fired` is the timer that has caused the step, if one has.
    pub fn crash_during<P: Process>(
        &self,
        p: ProcessId,
        (before, after): (&ProcessState<P>, &ProcessState<P>),
        fired: Option<P::Timer>,
        done: &[Effect<P>],
    ) -> ProcessState<P> {
        let mut state = before.clone();
        state.timers.retain(|it| Some(it.timer) != fired);
        done.iter().for_each(|effect| state.apply_effect(effect));

        state.process.interrupted(&after.process);
        let lasting = done.iter().filter(|effect| effect.is_lasting()).count();
        if lasting > 0 {
            state.process.keep_progress(&after.process, lasting);
        }
        self.crash(p, &mut state);
        state
    }
}
